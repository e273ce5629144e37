# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find rules that drop the reply to a packet that arrives, and routes that send it elsewhere."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Optional

from ...._base.ovsdb.client import Select
from ...._ovn.fault import Code, Fault, Trait
from ...._ovn.southbound.read import native_rows
from ...._verify.trace.addressing import Request
from ...._verify.trace.neighbors import STRANGER
from ...._verify.trace.packet import EPHEMERAL
from ...._verify.trace.verdict import DELIVERED, DROPPED, UNRESOLVED
from ..ends.internet import is_internet
from ..path.connection import ConnectionPath
from ..path.trace import PacketTrace, SentPacket, TraceStep
from .drops import THE_REPLY, cause_of_drop
from .platforms import in_words_of_owner
from .routes import detour

_ACTIONS = Select("ACL", (), ("action",))
_OPTIONS = Select("NB_Global", (), ("options",))
_ASK_WITH_ADDRESS = "If no host of the internet must connect, ask with from=ADDRESS of one that must."


def reply_is_stopped(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if the reply does not reach the sender."""
    observed = _observed_cause(path)
    for simulated in _simulated_causes(path):
        # ovn-trace knows more about routes than real packets do, but less about ACLs
        if observed is None or (simulated.code is observed.code and simulated.code is not Code.ACL):
            yield simulated
    if observed:
        yield observed


def replies(path: ConnectionPath) -> Iterator[Request]:
    """Yield the reply where it starts.

    A simulation cannot undo NAT, so it also starts the reply again in the switch of the sender.
    """
    trace = path.trace_to_exit
    sent = trace.packet
    for receiver in path.targets.receivers:
        if receiver.port and receiver.address == trace.destination:
            arrived = SentPacket(sent.protocol, trace.source, trace.destination, receiver.destination_port)
            yield _reply_to(arrived, receiver.port)

    for border in path.exits:
        leaving = replace(
            sent,
            source=trace.source,
            destination=trace.destination,
            source_mac=trace.source_mac,
            destination_mac=STRANGER,
        )
        yield _reply_to(leaving, border.port)

    if trace.translations or path.exits:
        router_port = trace.first_router_port(path.network)
        if router_port and router_port["options"].get("peer"):
            yield _reply_to(sent, router_port["options"]["peer"])


def _reply_to(packet: SentPacket, port: str) -> Request:
    """Return the reply that a port sends. The MAC addresses that the packet lacks are chosen automatically."""
    return Request(
        port,
        packet.source,
        packet.protocol,
        source_port=packet.destination_port,
        destination_port=EPHEMERAL if packet.destination_port else None,
        source=packet.destination,
        source_mac=packet.destination_mac or None,
        destination_mac=packet.source_mac or None,
    )


def _observed_cause(path: ConnectionPath) -> Optional[Fault]:
    """Return the cause if a real request has arrived, and a flow has stopped its reply."""
    answer = path.answer
    if answer.verdict != DELIVERED or answer.decided_by is None:
        return None
    sent = path.trace.packet
    packet = SentPacket(sent.protocol, source=path.trace.destination, destination=sent.source)
    reply = replace(answer, verdict=DROPPED, packet=packet, steps=[], translations=[], balancing=[])
    return _cause_of_drop(path, reply, answer.decided_by)


def _simulated_causes(path: ConnectionPath) -> Iterator[Fault]:
    """Yield what stops the replies in ovn-trace, as far as that does not depend on tracked connections."""
    if path.trace.verdict not in (DELIVERED, UNRESOLVED):
        return
    if _is_plain(path):
        for request in replies(path):
            yield from _causes_on_plain_path(path, request)
    else:
        for request in replies(path):
            yield from _causes_before_nat(path, request)


def _is_plain(path: ConnectionPath) -> bool:
    """Return whether the packet stays inside OVN, goes straight to its receiver, and keeps its addresses."""
    return not (path.trace.translations or path.trace.balancing or path.borders or path.targets.via)


def _causes_on_plain_path(path: ConnectionPath, request: Request) -> Iterator[Fault]:
    reply = path.tracer.later_packet(request)
    if reply is None:
        return
    if reply.stopped_by:
        yield _cause_of_drop(path, reply, reply.stopped_by)
    elif path.sender.type == "":
        yield from detour(path.network, reply, path.network.port(path.sender.name, "from"), "reply")


def _causes_before_nat(path: ConnectionPath, request: Request) -> Iterator[Fault]:
    """Yield the ACLs of the first switch that drop a reply, and missing routes to a sender outside OVN."""
    goes_outside = path.entrance is not None and request.sender in path.ends
    if not goes_outside and not (_is_stateless(path, request.sender) and _has_dropping_acls(path)):
        return
    reply = path.tracer.later_packet(request)
    if reply is None or reply.stopped_by is None:
        return

    cause = _cause_of_drop(path, reply, reply.stopped_by)
    # in later switches, the addresses depend on NAT
    if cause.code is Code.ACL and reply.stopped_by.datapath == reply.steps[0].datapath:
        yield cause
    # routes do not depend on tracked connections
    elif goes_outside and cause.code.has(Trait.OF_ROUTING):
        if cause.code is Code.NO_ROUTE and is_internet(str(request.to)):
            cause = replace(cause, remedy=f"{cause.remedy} {_ASK_WITH_ADDRESS}")
        yield cause


def _is_stateless(path: ConnectionPath, port: str) -> bool:
    """Return whether a port is on the switch of an end, and this switch has not tracked the request.

    Its ACLs then treat the reply as any other packet.
    """
    network = path.network
    switch = network.port(port, "from")["datapath"]
    if port not in path.ends and switch != network.port(path.sender.name, "from")["datapath"]:
        return False

    datapath = network.datapath(switch)
    for step in path.trace_to_exit.own_steps:
        if step.datapath == datapath.name and step.datapath_type == datapath.kind and _commits(step):
            return False
    return True


def _commits(step: TraceStep) -> bool:
    return any("ct_commit" in action or "ct_lb" in action for action in step.actions)


def _has_dropping_acls(path: ConnectionPath) -> bool:
    """Return whether any ACL can drop a packet. This saves a trace, and the server returns equal rows only once."""
    if path.network.northbound is None:
        return True
    acls, (settings,) = native_rows(path.network.northbound, _ACTIONS, _OPTIONS)
    return "default_acl_drop" in settings["options"] or any(acl["action"] in ("drop", "reject") for acl in acls)


def _cause_of_drop(path: ConnectionPath, reply: PacketTrace, step: TraceStep) -> Fault:
    return in_words_of_owner(path, reply, cause_of_drop(path, reply, step, THE_REPLY), is_reply=True)
