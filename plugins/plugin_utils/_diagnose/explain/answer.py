# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Combine what the databases, the chassis and the test packets show into one answer.

What packets did counts more than what should happen to them. Each decision is an ordered list of steps, and the first
step that finds a fault decides. The steps lead from here to losses.py, and from there to the file of the place where a
packet ends. To add a cause, write a step that returns its fault, and add it there: to the list of steps, or
if the place has only a few, to the function that losses.py calls.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.daemon_findings import lacks_southbound
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import (
    ANY_SMALL,
    PacketKind,
    PacketRole,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Terminal, nbctl
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault, Stops, Trait

from . import quality, workloads
from .clues import Clues
from .conclusion import Conclusion, Gap, Hint, Untested
from .findings import ChassisCheck, PathFindings
from .losses import cause_of
from .own_packets import cause_of_own_packets
from .packet_tests import PacketTest, complete_tests, first_error
from .path import PathInfo
from .receiver import hung_services
from .report import PathReport
from .sender import blocked_sender
from .sightings import Observed
from .steps import first, first_fault
from .working import judge_working_connection

Row = Mapping[str, Any]


def explained(
    path_info: Row,
    checks: Mapping[str, Row],
    tests: Mapping[str, Row],
    without_packets: str,
    terminal: Optional[Terminal] = None,
) -> dict[str, Any]:
    """Return the result of path_info with what the chassis add to it.

    :param checks: the results of controller_info, and `tests` those of internal_packet_test, by chassis.
    :param without_packets: why no packets were to be sent; empty if they were.
    """
    path = PathInfo(path_info)
    terminal = terminal or Terminal()
    by_chassis = {name: ChassisCheck(result, terminal.hosts.get(name, name)) for name, result in checks.items()}
    findings = PathFindings(path, by_chassis)
    predicted = _predicted_cause(path, findings)
    observed = _observed(path, complete_tests(tests))
    if observed:
        conclusion = _conclude(Clues(observed, findings, predicted))
    else:
        conclusion = Conclusion(cause=_cause_without_packets(findings, predicted))
    conclusion.faults = _all_faults(path, findings, conclusion)
    return PathReport(path, findings, observed, conclusion, without_packets or first_error(tests)).to_result(terminal)


def _predicted_cause(path: PathInfo, findings: PathFindings) -> Optional[Fault]:
    """Return the cause that the databases show, or the fault of a chassis that is its reason."""
    if path.cause and path.cause.code.has(Trait.EFFECT_OF_A_CHASSIS):
        for finding in findings.stopping(*Stops, on=path.cause.chassis):
            if not finding.code.has(Trait.HARMLESS):
                return finding
    return _interface_is_on_another_chassis(path, findings) or path.cause


def _interface_is_on_another_chassis(path: PathInfo, findings: PathFindings) -> Optional[Fault]:
    port = path.misplaced_port
    if not path.cause or not port:
        return None
    holders = [chassis for chassis, check in findings.checks.items() if port.name in check.unclaimed.values()]
    if len(holders) != 1 or holders[0] in port.requested:
        return None
    chassis = holders[0]
    return replace(
        path.cause,
        text=f"The interface of {port.name} is on {chassis}, but its port is reserved for {', '.join(port.requested)}.",
        remedy=f"If {port.name} should run on {chassis}, correct options:requested-chassis.",
        commands=(nbctl("set", "Logical_Switch_Port", port.name, f"options:requested-chassis={chassis}"),),
    )


def _observed(path: PathInfo, tests: Mapping[str, PacketTest]) -> Optional[Observed]:
    """Return what the chassis have observed; `None` if no packets were sent, or the sender could not be observed."""
    chassis = path.sending_chassis
    if chassis is None or chassis not in tests or not tests[chassis].has_sent:
        return None
    observed = Observed(path, tests, chassis)
    return observed if observed.at_sender else None


def _cause_without_packets(findings: PathFindings, predicted: Optional[Fault]) -> Optional[Fault]:
    certain = [finding for finding in findings.stopping(Stops.SOME) if not finding.code.has(Trait.PACKETS_CAN_PASS)]
    return first(findings.stopping(Stops.PACKETS)) or _moving_port(findings) or predicted or first(certain)


def _conclude(clues: Clues) -> Conclusion:
    """Return what follows from the test packets."""
    if clues.observed.sender_has_connected() or clues.observed.answers(*ANY_SMALL):
        cause = first_fault(STEPS_AFTER_AN_ANSWER, clues)
        return Conclusion(cause=cause) if cause else judge_working_connection(clues)
    cause = first_fault(STEPS_WITHOUT_AN_ANSWER, clues)
    if cause and cause.code is Code.OUTSIDE_SILENT and clues.observed.path.to_internet:
        return Conclusion(untested=[Untested(Gap.REAL_DESTINATION, clues.observed.packet.destination)])
    if cause and cause.code is Code.OUTSIDE_SILENT and not clues.observed.answers(PacketRole.PING):
        cause = first(fault for fault in clues.observed.path.faults if fault.code is Code.NO_TRANSIT) or cause
    return Conclusion(cause=cause) if cause else Conclusion(hints=[Hint.DATAGRAMS_ARRIVE])


def _chassis_forwards_nothing(clues: Clues) -> Optional[Fault]:
    return first(clues.findings.stopping(Stops.PACKETS))


def _port_moves(clues: Clues) -> Optional[Fault]:
    return _moving_port(clues.findings)


def _moving_port(findings: PathFindings) -> Optional[Fault]:
    """Test packets reach only one of two machines with the same port, so they tell nothing about the other."""
    return first(finding for finding in findings.stopping(Stops.SOME) if finding.code is Code.PORT_MOVES)


def _sender_is_misconfigured(clues: Clues) -> Optional[Fault]:
    if clues.observed.path.entrance or clues.observed.sender_has_connected():
        return None
    return workloads.wrong_configuration(workloads.sender(clues.observed))


def _databases_show_a_cause(clues: Clues) -> Optional[Fault]:
    """Accept the predicted cause, unless it is about one of several backends, and packets have reached another."""
    if not clues.predicted or clues.predicted.code is Code.WRONG_RECEIVER:
        return clues.predicted
    has_reached_workload = any(request.place.port for request in clues.observed.leaving(ANY_SMALL, PacketKind.REQUEST))
    if len(clues.observed.path.receivers) > 1 and has_reached_workload:
        return None
    return clues.predicted


def _packets_end_somewhere(clues: Clues) -> Optional[Fault]:
    for end in clues.observed.dead_ends(*ANY_SMALL):
        cause = cause_of(clues.loss_at(end.sighting, is_total=True))
        if cause:
            return cause
    return None


def _sender_blocks_datagrams(clues: Clues) -> Optional[Fault]:
    if clues.observed.packet.protocol != "udp" or clues.observed.path.entrance:
        return None
    return blocked_sender(clues.observed)


STEPS_WITHOUT_AN_ANSWER = (
    _chassis_forwards_nothing,
    _port_moves,
    _sender_is_misconfigured,
    _databases_show_a_cause,
    _packets_end_somewhere,
    _sender_blocks_datagrams,
)


def _another_host_answers(clues: Clues) -> Optional[Fault]:
    fault = quality.wrong_receiver(clues.observed)
    if not fault:
        return None
    return clues.predicted or fault  # the databases know why


def _test_packets_cannot_show_the_cause(clues: Clues) -> Optional[Fault]:
    if not clues.predicted or not clues.predicted.code.has(Trait.HIDDEN_FROM_TEST_PACKETS):
        return None
    if clues.findings.stopping(Stops.CHANGES):  # the flows need not be those of the databases
        return None
    return clues.predicted


def _service_does_not_accept(clues: Clues) -> Optional[Fault]:
    hung = hung_services(clues.observed)
    if clues.observed.sent.has_reply or len(hung) < len(clues.observed.path.receivers):
        return None
    return first(hung)


# An answer does not rule these out.
STEPS_AFTER_AN_ANSWER = (
    _port_moves,
    _another_host_answers,
    _sender_is_misconfigured,
    _test_packets_cannot_show_the_cause,
    _service_does_not_accept,
    cause_of_own_packets,
)


def _all_faults(path: PathInfo, findings: PathFindings, conclusion: Conclusion) -> list[Fault]:
    """Return the faults of the chassis, the test and the databases, without those that follow from another."""
    of_chassis = findings.stopping(*Stops)
    if any(fault.code is Code.NO_QUORUM for fault in path.faults):
        of_chassis = [finding for finding in of_chassis if not lacks_southbound(finding)]
    faults = of_chassis + conclusion.faults
    for chassis in path.chassis:
        failure = findings.failed_host(chassis.name)
        if failure:
            faults.append(failure)
    for fault in path.faults:
        is_effect = fault.code is Code.CHASSIS_LATE and findings.stopping(
            Stops.PACKETS, Stops.CHANGES, on=fault.chassis
        )
        if not is_effect:
            faults.append(fault)
    return faults
