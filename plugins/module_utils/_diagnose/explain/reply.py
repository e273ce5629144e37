# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find rules that drop the reply to a packet that arrives, and routes that send it elsewhere."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Optional

from ..._base.errors import Ambiguous, InvalidValue, NotFound
from ..._base.ovsdb.client import Select
from ..._ovn.fault import Code, Fault, Trait
from ..._ovn.southbound.read import native_rows
from ..._verify.trace.addressing import Request
from ..._verify.trace.neighbors import STRANGER
from ..._verify.trace.packet import EPHEMERAL
from .drops import dropped
from .hops import Row, Way
from .internet import OUTSIDE
from .platforms import in_words_of_owner
from .routes import detour
from .steps import destination, entered, own_steps, source, source_mac

Trace = Callable[[Request], Row]  # traces a packet of an established connection


def traced_reply(trace: Trace, request: Request) -> Optional[Row]:
    """Return the trace of a reply; `None` if the receiver can use several routers, or OVN does not know its
    addresses.
    """
    try:
        return trace(request)
    except (Ambiguous, InvalidValue, NotFound):
        return None


def replies(way: Way) -> Iterator[Request]:
    """Yield the reply where it starts.

    A simulation cannot undo NAT, so it also starts the reply again in the switch of the sender.
    """
    traced = way.resolved
    packet, to = traced["packet"], destination(traced)

    def reply(
        port: str,
        address: str,
        number: Optional[int],
        client: str,
        mac: Optional[str] = None,
        client_mac: Optional[str] = None,
    ) -> Request:
        return Request(
            port,
            client,
            packet["protocol"],
            number,
            EPHEMERAL if number else None,
            source=address,
            source_mac=mac,
            destination_mac=client_mac,
        )

    for one in way.meant.receivers:
        if one.port and one.address == to:
            yield reply(one.port, to, one.destination_port, source(traced))
    for output, _chassis in way.exits:
        yield reply(output["port"], to, packet["destination_port"], source(traced), STRANGER, source_mac(traced))
    for router in entered(way.network, traced, "router")[:1] if traced["nat"] or way.exits else ():
        if peer := router["options"].get("peer"):
            yield reply(
                peer,
                packet["destination"],
                packet["destination_port"],
                packet["source"],
                packet["destination_mac"],
                packet["source_mac"],
            )


def reply_causes(way: Way, trace: Trace) -> Iterator[Fault]:
    """Yield the cause if the reply does not reach the sender."""
    traced = way.traced
    if traced["verdict"] not in ("delivered", "unresolved"):
        return
    is_plain = not (traced["nat"] or traced["load_balancing"] or way.exits or way.entrances or way.meant.via)
    for request in replies(way):
        is_needed = (
            is_plain
            or (way.entrances and request.sender in way.ends)
            or (_is_stateless(way, request.sender) and _has_dropping_acls(way))
        )
        reply = traced_reply(trace, request) if is_needed else None
        if reply and reply["verdict"] in ("dropped", "rejected") and (last := reply["decided_by"]):
            cause = _cause(way, reply)
            # later, the addresses depend on NAT
            if is_plain or (cause.code == Code.ACL and last["datapath"] == reply["steps"][0]["datapath"]):
                yield cause
            # routes do not depend on tracked connections
            elif way.entrances and request.sender in way.ends and cause.code.has(Trait.OF_ROUTING):
                hint = " If no host of the internet must connect, ask with from=ADDRESS of one that must."
                yield (
                    replace(cause, remedy=cause.remedy + hint)
                    if cause.code == Code.NO_ROUTE and request.to in OUTSIDE.values()
                    else cause
                )
        elif reply and is_plain and way.ports[way.sender]["type"] == "":
            yield from detour(way.network, reply, way.network.port(way.sender, "from"), "reply")


def _is_stateless(way: Way, port: str) -> bool:
    """Return whether a port is on the switch of an end, and this switch has not tracked the request.

    Its ACLs then treat the reply as any other packet.
    """
    switch = way.network.port(port, "from")["datapath"]
    if port not in way.ends and switch != way.network.port(way.sender, "from")["datapath"]:
        return False
    steps = [
        step
        for step in own_steps(way.resolved)
        if (step["datapath"], step["datapath_type"]) == way.network.datapath(switch)[:2]
    ]
    return not any("ct_commit" in action or "ct_lb" in action for step in steps for action in step["actions"])


def _has_dropping_acls(way: Way) -> bool:
    """Return whether any ACL can drop a packet. This saves a trace, and the server returns equal rows only once."""
    if way.network.northbound is None:
        return True
    acls, (row,) = native_rows(
        way.network.northbound, Select("ACL", (), ("action",)), Select("NB_Global", (), ("options",))
    )
    return "default_acl_drop" in row["options"] or any(acl["action"] in ("drop", "reject") for acl in acls)


def seen_reply_cause(way: Way) -> Optional[Fault]:
    """Return the cause if a real request has arrived, and a flow has stopped its reply."""
    answered, sent = way.answered, way.traced["packet"]
    if answered["verdict"] != "delivered" or not answered["decided_by"]:
        return None
    packet = {
        **sent,
        "source": destination(way.traced),
        "destination": sent["source"],
        "source_mac": "",
        "destination_mac": "",
        "destination_port": None,
    }
    return _cause(
        way, {**answered, "verdict": "dropped", "packet": packet, "steps": [], "nat": [], "load_balancing": []}
    )


def _cause(way: Way, reply: Row) -> Fault:
    back = replace(way, traced=reply)
    cause = in_words_of_owner(back, dropped(back, reply["decided_by"]), is_reply=True)
    return replace(cause, text=cause.text.replace("the packet", "the reply"))
