# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Combine what the databases, the chassis and the test packets show into one answer.

What packets did counts more than what should happen to them.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import chain
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.cause import Cause, labeled, parts_of
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.cluster_names import with_names
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.probe import SMALL

from . import physical, quality, workloads
from .findings import HARMLESS, PathFindings
from .losses import cause_at, checksums
from .options import sending_chassis
from .sightings import TUNNELS, Observed

Row = Mapping[str, Any]
_UNCERTAIN = (*HARMLESS, "port_moves", "conntrack_full")  # findings with which packets can pass
_LIKE_CLIENTS = ("own", "usual")  # roles of packets
# causes in the databases with which test packets get answers
_UNREFUTED = ("wrong_receiver", "data_dropped", "no_forward", "forward_elsewhere")
_FOLLOW = ("port_down", "chassis_late")  # the databases only show the effect of a fault on a chassis


@dataclass
class Answer:
    """The verdict.

    :param connects: whether the right receiver has answered.
    :param is_partial: whether the sender's own packets or the receiver could not be observed.
    :param faults: what is wrong, but does not stop all packets.
    """

    connects: bool = False
    is_partial: bool = False
    cause: Optional[Cause] = None
    faults: list[Cause] = field(default_factory=list)
    measured: str = ""
    untested: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)


def explained(path: Row, answers: Mapping[str, Row], tests: Mapping[str, Row], without_packets: str) -> dict[str, Any]:
    """Return the result of path_info with what the chassis add to it.

    :param answers: the results of controller_info, and `tests` those of packet_test, by chassis.
    :param without_packets: why no packets were to be sent; empty if they were.
    """
    findings, predicted = PathFindings(path, answers), [Cause(**path["cause"])] if path["cause"] else []
    if predicted and predicted[0].code in _FOLLOW:
        predicted = [*findings.of(predicted[0].chassis, "packets", "some", "changes"), *predicted][:1]
    complete = {name: test for name, test in tests.items() if "places" in test}
    sent = complete.get(sending_chassis(path) or "")
    seen = Observed(path, complete) if sent and sent["answered"] is not None else None
    if seen and seen.own:
        answer = _with_packets(seen, findings, predicted)
    else:
        answer = Answer(cause=next(chain(findings.of(None, "packets"), predicted, _certain(findings)), None))
        failure = next(
            (test["msg"] for test in tests.values() if "msg" in test), "no interface of the sender could be observed"
        )
        answer.untested += (
            [] if answer.cause else [f"whether packets arrive, since none was sent: {without_packets or failure}"]
        )
        answer.notes += (
            ["packets get a reply in a copy of the network"] if path["connects"] and not answer.cause else []
        )
    return _shown(path, findings, answer)


def _certain(findings: PathFindings) -> Iterator[Cause]:
    """Yield the findings that stop this packet, whatever else happens."""
    return (one for one in findings.of(None, "some") if one.code not in _UNCERTAIN)


def _with_packets(seen: Observed, findings: PathFindings, predicted: Sequence[Cause]) -> Answer:
    answer = Answer(measured=quality.measured(seen))
    has_connected = "answered" in seen.sent["own"] or bool(physical.attempts(seen)[0])
    at_sender = [] if seen.entrance or has_connected else list(workloads.sender(seen).faults())
    if not has_connected and not seen.answers(SMALL):
        located = (cause_at(seen, findings, end, True) for end, _count in seen.ends(SMALL))
        blocked = workloads.blocked_sender(seen) if seen.packet["protocol"] == "udp" and not seen.entrance else ()
        answer.cause = next(
            filter(
                None, chain(findings.of(None, "packets"), at_sender, _not_refuted(seen, predicted), located, blocked)
            ),
            None,
        )
        answer.notes += [] if answer.cause else _datagrams(seen)
        return answer
    answer.cause = next((next(iter(predicted), one) for one in quality.wrong_receiver(seen)), None) or next(
        iter(at_sender), None
    )
    answer.cause = answer.cause or next(
        (one for one in predicted if one.code in _UNREFUTED and not findings.of(None, "changes")), None
    )
    if not answer.cause and not has_connected:
        answer.cause = next(_own_packets(seen, findings, predicted), None)
    answer.connects = not answer.cause
    if answer.connects:
        answer.faults += [*predicted, *quality.losses(seen, findings), *quality.slowness(seen)]
        _large_packets(seen, findings, answer)
        _untested_receivers(seen, answer)
    if answer.connects and has_connected and seen.packet["protocol"] == "tcp":
        answer.untested.append("the data of the application, since the connections had none")
    if answer.connects and not has_connected:
        (_untested_outside if seen.entrance else _untested_sender)(seen, answer)
    if answer.connects and quality.is_refused_at_times(seen):
        answer.connects = False
        answer.untested.append(
            "whether single connections pass: a firewall rule that rejects with a rate limit lets a burst of test "
            "packets through"
        )
    return answer


def _datagrams(seen: Observed) -> Iterator[str]:
    """Yield where datagrams without an answer have arrived."""
    for one in {
        one.spot: one for one in seen.find(SMALL, ("request",), False) if one.place["kind"] not in TUNNELS
    }.values():
        listens = (seen.inside(one) or {}).get("listens")
        service = (
            "a UDP service need not answer them"
            if listens is None
            else "a service listens there, but need not answer"
            if listens
            else "nothing listens"
        )
        yield f"the datagrams have passed {one.where} on {one.chassis}; {service}"


def _not_refuted(seen: Observed, predicted: Sequence[Cause]) -> Sequence[Cause]:
    """Return the cause that the databases show, unless it is about one of several backends, and packets have reached
    another.
    """
    is_reached = len(seen.path["receivers"]) > 1 and any(
        one.place["port"] for one in seen.find(SMALL, ("request",), False)
    )
    return [] if is_reached and not any(one.code == "wrong_receiver" for one in predicted) else predicted


def _own_packets(seen: Observed, findings: PathFindings, predicted: Sequence[Cause]) -> Iterator[Cause]:
    """Yield why the packets of the sender itself fail, although those of the test have got answers."""
    failed = physical.attempts(seen)[1]
    is_lossless = len(seen.answers(("small",))) == len(seen.numbers(("small",)))
    if seen.entrance:
        yield from physical.link_faults(seen, seen.entrance)
        yield from (
            cause
            for one in (*failed, *physical.call_backs(seen))[:1]
            for cause in physical.misaddressed(seen.entrance, one)
        )
    else:
        yield from (
            workloads.blocked_sender(seen)
            if is_lossless or not seen.find(("own",), ("request",), True, seen.own)
            else ()
        )
        yield from (
            cause
            for one in failed[:1]
            for cause in workloads.sender(seen).misdirected(one.packet, (seen.packet["destination_mac"],))
        )
    yield from checksums(seen, [*failed, *seen.find(("own",), ("request",), True, seen.own)])
    if is_lossless:  # otherwise a few packets can fail by chance
        for end, _count in (
            found for role in _LIKE_CLIENTS if not seen.answers((role,)) for found in seen.ends((role,))
        ):
            located = cause_at(seen, findings, end, False)
            yield from predicted
            if located:
                which = (
                    "the sender's own packets"
                    if seen.answers(("usual",))
                    else "packets with the source ports of clients"
                )
                yield located._replace(seen=f"{located.seen} This only happens to {which}.")
        if any(one.packet["number"] in seen.answers(("attempt",)) for one in failed):
            yield workloads.stalls(
                "The server repeats its answer to the sender's own attempt, "
                "so the end of the handshake does not reach it."
            )
        for one in failed[:1]:
            evidence = (
                f"One from {one.packet['source']} has passed {one.where} on {one.chassis}. "
                f"Test packets from {seen.packet['source']} get answers."
            )
            remedy = "Ask again with its address as the sender, and check the rules that depend on the source port."
            yield Cause("lost", "The sender's own packets reach OVN, and get no answer.", evidence, remedy, one.chassis)


def _large_packets(seen: Observed, findings: PathFindings, answer: Answer) -> None:
    end = quality.lost_large(seen)
    told = [one.packet for one in seen.find(("large", "large_ping"), ("too_big",), False, seen.own)]
    answer.notes += (
        [f"{told[0]['source']} tells the sender to use packets of at most {told[0]['mtu']} bytes"] if told else []
    )
    if end and quality.uses_size(seen, end):
        answer.cause, answer.connects = quality.large_packets(seen, findings, end), False
    elif end and (seen.entrance or seen.sent["workloads"].get(seen.own[0]["port"])):
        answer.faults.append(quality.large_packets(seen, findings, end))
    elif end:
        answer.untested.append(
            f"the MTU inside {seen.sender}, which must be below {seen.sent['size']}, "
            "since packets of this size get lost"
        )
    elif not told and not seen.answers(("large", "large_ping")):
        answer.untested.append("large packets")
    elif not told and seen.packet["protocol"] != "icmp" and not seen.answers(("large_ping",)):
        answer.untested.append("whether large replies pass, since pings get no reply")


def _untested_receivers(seen: Observed, answer: Answer) -> None:
    counts = quality.answering(seen)
    for one in seen.path["receivers"]:
        name = one["port"] or one["address"]
        if name not in counts:
            answer.is_partial = True
            answer.untested.append(f"whether {name} has answered, since it could not be observed")
        elif one["online"] is not False and not seen.find(
            SMALL, ("request",), False, seen.at_port(name, one["chassis"])
        ):
            answer.untested.append(f"the backend {name}, which no test packet has reached")


def _untested_sender(seen: Observed, answer: Answer) -> None:
    host = workloads.sender(seen)
    if host.inside and seen.sent["own"]:  # its few connections were lost like some of the test
        return
    answer.is_partial = True
    # it can have another gateway that works
    for reaction in seen.find((*SMALL, "far"), ("reset", "answered"), True, seen.own)[:1]:
        misdirected = list(host.misdirected(reaction.packet, (seen.packet["destination_mac"],)))
        answer.faults, answer.connects = [*misdirected, *answer.faults], not misdirected
    if host.answers_only_nearby:
        answer.connects = False
        answer.notes.append(
            f"{host.name} answers pings from its gateway, but nothing from {host.far}: check its route to {host.far}"
        )
    parts = "the firewall" if host.has_sent(*SMALL, "far") else "the firewall and the routes"
    answer.untested.append(f"{parts} inside {host.name}{_later(seen)}; {_watch(seen, host.name)}")


def _untested_outside(seen: Observed, answer: Answer) -> None:
    answer.is_partial, is_back = True, physical.is_called_back(seen)
    answer.connects = is_back and not seen.sent["watched"] and not seen.sent["wrong_checksums"]
    answer.notes += (
        []
        if answer.connects
        else [f"OVN and the receiver answer packets that arrive at Open vSwitch on {seen.chassis}"]
    )
    way = (
        f"the {'firewalls' if is_back else 'way'} between the sender and {seen.chassis}, "
        "the host's own rules before Open vSwitch"
    )
    answer.untested.append(f"{way}{_later(seen)}; {_watch(seen, 'the sender')}")
    if seen.sent["userspace"] and seen.packet["protocol"] != "icmp":
        found = ", and has dropped such packets in the last minute" if seen.sent["wrong_checksums"] else ""
        note = (
            f"{seen.chassis} has the userspace datapath, "
            f"which fails if a sender leaves checksums to a virtual network card{found}"
        )
        answer.notes.append(f"{note} (turn this off there: ethtool -K INTERFACE tx off)")


def _later(seen: Observed) -> str:
    return ", and the data and large packets after the handshake" if seen.packet["protocol"] == "tcp" else ""


def _watch(seen: Observed, name: str) -> str:
    if seen.sent["watched"]:
        return f"no packet of {name} for this service has reached Open vSwitch in {seen.sent['watched']} seconds"
    return f"to test this, add {physical.WATCH}, and connect from {name} meanwhile"


def _faults(path: Row, findings: PathFindings, answer: Answer) -> list[Cause]:
    """Return the faults, each once, and without those that only follow from another."""
    known = [Cause(**one) for one in path["faults"]]
    of_chassis = findings.of(None, "packets", "some", "changes")
    if any(one.code == "no_quorum" for one in known):
        explained_by_it = findings.without_southbound()
        of_chassis = [one for one in of_chassis if one not in explained_by_it]
    known = [one for one in known if one.code != "chassis_late" or not findings.of(one.chassis, "packets", "changes")]
    unreachable = (one for chassis in path["chassis"] for one in findings.unreachable(chassis["name"]))
    faults: list[Cause] = []
    for one in (*of_chassis, *answer.faults, *unreachable, *known):
        faults += [] if any(one.text in other.text for other in (answer.cause, *faults) if other) else [one]
    return faults


def _sentences(fault: Cause) -> str:
    return " ".join(filter(None, (fault.text, fault.seen and f"{fault.seen.rstrip('.')}.", fault.remedy)))


def _shown(path: Row, findings: PathFindings, answer: Answer) -> dict[str, Any]:
    """Return the result, with the report as lines."""
    cause = answer.cause
    faults = _faults(path, findings, answer)
    notes = [*answer.notes, *(f"the path has {rule['text']}" for rule in path["qos"])]
    others = [f"{subject} on {name}" for name, subject in findings.others.items() if not findings.of(name, "packets")]
    notes += [f"northbound.ovn.health shows faults outside this path: {few(others)}"] if others else []
    untested, fine = [*answer.untested, *findings.unknown()], [*path["fine"], *findings.healthy_steps()]
    verdict = (
        "does not connect"
        if cause
        else "no cause found"
        if not answer.connects
        else "connects as far as tested"
        if answer.is_partial
        else "connects"
    )
    verdict += f", but with {'a fault' if len(faults) == 1 else 'faults'}" if faults and not cause else ""
    measured = f"inside OVN, {answer.measured}" if answer.measured and (cause or answer.is_partial) else answer.measured
    parts = [*parts_of(cause and cause._asdict()), *(("Fault", _sentences(one)) for one in faults), ("Test", measured)]
    parts += [("Fine", "; ".join(fine)), ("Unknown", "; ".join(untested)), ("Note", "; ".join(notes))]
    return {
        **path,
        "connects": False if cause else answer.connects or None,
        "cause": cause and cause._asdict(),
        "faults": [one._asdict() for one in faults],
        "fine": fine,
        "untested": untested,
        "notes": notes,
        "summary": with_names(labeled(f"{path['question']}: {verdict}.", parts), path["ports"]),
    }
