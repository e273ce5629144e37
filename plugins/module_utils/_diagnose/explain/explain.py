# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the first cause why one host cannot reach another, as far as the databases show it.

question.py finds the ends, follow.py reads the path between them, and causes.py has the list of what can be wrong.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Optional

from ..._base.errors import Ambiguous, InvalidValue, NotFound
from ..._ovn.fault import Fault, Trait
from ..._ovn.graph.ports import Network
from ..._verify.reachability.outcomes import Tools
from ..._verify.trace.addressing import Request
from ..._verify.trace.causes import NoSourceAddress
from ..._verify.trace.verdict import UNKNOWN
from .causes.steps import first_cause, other_faults
from .causes.sync import SyncState
from .ends.containers import Hosts
from .ends.errors import cause_of_error
from .ends.phrases import service_name
from .ends.resolve import means_internet
from .follow import follow_path
from .path.connection import ConnectionPath
from .path.question import read_question
from .report.healthy_steps import healthy_steps
from .report.results import NO_PATH, path_results
from .report.summary import Summary, for_platform


def explain(
    tools: Tools, sync: SyncState, request: Request, hosts: Hosts, no_quorum: Sequence[Fault], only_drops: bool
) -> dict[str, Any]:
    """Return the result of the module.

    :param request: the packet. Its ends have the names that people use.
    :param hosts: those whose containers can be ends.
    :param no_quorum: the fault if a database has no quorum. Then no daemon can apply changes, and none is blamed for
        it.
    :param only_drops: whether a sandbox only verifies packets that the trace drops.
    """
    request.check()
    network = Network(tools.southbound, tools.northbound)
    title = f"{request.sender} -> {request.to}, {service_name(request.protocol, request.destination_port)}"
    faults = list(no_quorum)
    path: Optional[ConnectionPath] = None

    try:
        question = read_question(tools.southbound, network, request, hosts)
        faults += question.faults
        if question.forwarded:
            packet = question.packet
            title += f", which {question.forwarded.chassis} forwards to {packet.to} port {packet.destination_port}"
        path = follow_path(tools, network, question, only_drops)
    except NoSourceAddress as e:
        raise InvalidValue(
            f"OVN does not know the address that {request.sender} uses for this packet",
            option="from",
            remedy="add it to addresses of the port, or set source and source_mac",
            object=request.sender,
        ) from e
    except (Ambiguous, NotFound) as e:
        if e.option == "gateway":  # the question is incomplete
            raise
        results = NO_PATH
        cause = None if no_quorum else sync.port_is_not_copied(e.object)
        cause = cause or cause_of_error(e)
    else:
        results = path_results(tools.southbound, path)
        cause = first_cause(path)
        faults += other_faults(path, cause)

    if not no_quorum:
        faults += sync.late_daemons(path)
    to_internet = means_internet(network, str(request.to))
    return {**results, "to_internet": to_internet, **_conclusion(title, path, cause, _distinct(faults, cause))}


def _distinct(faults: list[Fault], cause: Optional[Fault]) -> list[Fault]:
    """Return each fault once, without those that the cause tells already."""
    faults = [fault for fault in dict.fromkeys(faults) if fault != cause]
    if cause and cause.code.has(Trait.TOLD_ONCE):
        return [fault for fault in faults if fault.code is not cause.code]
    return faults


def _conclusion(
    title: str, path: Optional[ConnectionPath], cause: Optional[Fault], faults: list[Fault]
) -> dict[str, Any]:
    """Return the results that answer the question. Without a path, there always is a cause."""
    connects = _connects(path, cause, faults)
    fine = healthy_steps(path, cause) if path else []
    ports = [port.result for port in path.ports.values()] if path else []
    cause = for_platform(cause, ports) if cause else None
    faults = [for_platform(fault, ports) for fault in faults]

    notes = []
    if path and not cause and path.answer.verdict == UNKNOWN:
        notes.append(path.answer.summary)
    notes += [fault.text.removesuffix(".") for fault in faults]

    summary = Summary(f"{title}: {_verdict(connects, cause, faults)}.", ports)
    if cause:
        summary.add_cause(cause)
    summary.add("Fine", "; ".join(fine))
    summary.add("Note", "; ".join(notes))
    return {
        "question": title,
        "connects": connects,
        "cause": cause.to_result() if cause else None,
        "faults": [fault.to_result() for fault in faults],
        "fine": fine,
        "summary": summary.lines,
    }


def _verdict(connects: Optional[bool], cause: Optional[Fault], faults: list[Fault]) -> str:
    if cause:
        return "does not connect"
    if _some_connections_fail(faults):
        return "some connections fail"
    return "connects" if connects else "no cause found"


def _connects(path: Optional[ConnectionPath], cause: Optional[Fault], faults: list[Fault]) -> Optional[bool]:
    if cause or not path:
        return False
    if _some_connections_fail(faults):
        return None
    return path.connects


def _some_connections_fail(faults: list[Fault]) -> bool:
    return any(fault.code.has(Trait.SOME_CONNECTIONS_FAIL) for fault in faults)
