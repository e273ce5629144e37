# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the first cause why one host cannot reach another, as far as the databases show it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from itertools import chain
from typing import Any, NamedTuple, Optional

from ..._base.errors import Ambiguous, InvalidValue, NotFound, OvsdbError, few
from ..._base.ovsdb.client import Client
from ..._ovn.fault import Code, Fault, Trait
from ..._ovn.graph.ports import Network, is_address
from ..._verify.reachability.one_packet import OnePacket
from ..._verify.reachability.outcomes import BEHIND, Outcome, Tools
from ..._verify.trace.addressing import Request
from ..._verify.trace.neighbors import STRANGER
from ..._verify.trace.verdict import UNKNOWN
from . import duplicates, through_host
from .balancers import obstacle, partial_faults, taken_address, unused
from .cluster_names import node_with, with_names
from .containers import HostFailed, Hosts, port_of
from .databases import causes, crossing_causes, stopped
from .ends import receiver, sender
from .entrance import UnknownAddress, enter
from .exits import resolved
from .healthy_steps import healthy_steps
from .hops import Way, read_way
from .internet import OUTSIDE
from .platforms import in_words_of_owner
from .receivers import meant
from .reply import Trace, reply_causes, seen_reply_cause
from .report import capitalized, lines
from .results import NOTHING, results
from .routes import without_snat
from .segments import dropped_data
from .sync import Sync, northd_late

_DIFFERS = "A copy of the Northbound treats the packet differently from the Southbound."
# Remedies for errors of the trace, whose own remedies name options of another module; by a part of the message.
_REMEDIES = (
    (
        "not connected to a router",
        "Check the address. If it is in another subnet, check the port of type router of the switch, or add one.",
    ),
    (
        "no parent of the virtual port",
        "Check which parent should hold the address, and the service that moves it, such as keepalived.",
    ),
    (
        "which OVN only announces",
        "Add the load balancer to a router of the switch, or give it an address outside the subnet.",
    ),
    (
        "address in the Southbound; set",
        "Both hosts need an address of the same IP version in the column addresses of their ports.",
    ),
    (
        "set destination_mac",
        "Correct the address, or set the column addresses of the port to those that its host uses.",
    ),
)


class _Asked(NamedTuple):
    """The packet of a question, the port that it names as the receiver, the faults of its names, and the host that
    forwards it.
    """

    packet: Request
    named: Optional[str]
    faults: Sequence[Fault]
    forwarded: Optional[through_host.Forwarded] = None


def explain(
    tools: Tools, request: Request, hosts: Hosts, no_quorum: Sequence[Fault], only_drops: bool
) -> dict[str, Any]:
    """Return the result of the module.

    :param request: the packet. Its ends have the names that people use.
    :param hosts: those whose containers can be ends.
    :param no_quorum: the fault if a database has no quorum. Then no daemon can apply changes, and none is blamed for
        it.
    :param only_drops: whether a copy of the network only verifies packets that the trace drops.
    """
    request.check()
    question = f"{request.sender} -> {request.to}, {request.protocol}" + (
        f" {request.destination_port}" if request.destination_port else ""
    )
    network, sync = Network(tools.southbound, tools.northbound), Sync(tools.southbound, tools.northbound)
    way: Optional[Way] = None
    found, faults = NOTHING, [*no_quorum]
    try:
        asked = _ask(tools.southbound, network, request, hosts)
        faults += asked.faults
        if asked.forwarded:
            question += (
                f", which {asked.forwarded.chassis} forwards to {asked.packet.to} port {asked.packet.destination_port}"
            )
        way = _way(tools, network, asked, only_drops)
    except InvalidValue as e:
        if not e.message.startswith(("source: missing", "source_mac")):
            raise
        text = (
            f"from: OVN does not know the address that {request.sender} uses for this packet; "
            "add it to addresses of the port, or set source and source_mac"
        )
        raise InvalidValue(text, object=request.sender) from e
    except (Ambiguous, NotFound) as e:
        if e.message.startswith("gateway: "):  # the question is incomplete
            raise
        cause: Optional[Fault] = next(chain(() if no_quorum else sync.missing(e.object), [_of_error(e)]))
    else:
        trace = cache(lambda packet, state="est,rpl": _result(_follow(tools, network, packet, state)))
        found = results(tools.southbound, way, trace)
        taken = [*taken_address(way, asked.named)]
        first = chain(
            through_host.causes(way, asked.forwarded), (one for one in taken if one.code == Code.WRONG_RECEIVER)
        )
        cause = next(chain(first, _causes(way, trace), dropped_data(way, asked.packet, trace)), None)
        faults += [*taken, *_faults(way, cause)]
    faults += [] if no_quorum else _late(sync, way)
    faults = [
        fault
        for fault in dict.fromkeys(faults)
        if not cause or (fault != cause and not (fault.code == cause.code and fault.code.has(Trait.TOLD_ONCE)))
    ]
    works = healthy_steps(way, cause) if way else []
    is_partial = any(fault.code.has(Trait.SOME_CONNECTIONS_FAIL) for fault in faults)
    connects = False if cause or not way else None if is_partial else way.connects
    shown = cause.to_result() if cause else None
    doubts = [way.answered["summary"]] if way and not cause and way.answered["verdict"] == UNKNOWN else []
    return {
        **found,
        "question": question,
        "connects": connects,
        "cause": shown,
        "faults": [fault.to_result() for fault in faults],
        "fine": works,
        "summary": with_names(
            lines(question, connects, cause, works, [*doubts, *(fault.text.removesuffix(".") for fault in faults)]),
            found["ports"],
        ),
    }


def _ask(southbound: Client, network: Network, request: Request, hosts: Hosts) -> _Asked:
    """Return the packet with the port that sends it.

    If its sender is outside OVN, this is the port of a physical network.
    """
    start = sender(southbound, network, port_of(hosts, network, "from", request.sender))
    source = start.address or request.source
    to, faults = receiver(
        southbound, network, port_of(hosts, network, "to", str(request.to)), start._replace(address=source), request
    )
    named = None if is_address(to) else to
    if start.port:
        return _Asked(replace(request, sender=start.port, to=to, source=source), named, faults)
    if node_with(southbound, to):
        remedy = "for a node port, ask for its Service with this port, which uses the address of the uplink"
        raise InvalidValue(
            f"{request.to} is a Kubernetes node, which hosts outside reach without OVN",
            option="to",
            remedy=remedy,
            object=to,
        )
    forwarded = None
    try:
        entrance = enter(network, to, str(request.to), source, request.gateway)
    except UnknownAddress:
        if not (forwarded := through_host.forwarded(southbound, to, request)):
            raise
        try:
            entrance = enter(network, forwarded.forward.to, forwarded.forward.to, source, request.gateway)
        except UnknownAddress:
            raise through_host.unused_target(forwarded) from None
        request = replace(request, destination_port=forwarded.forward.to_port)
    source = source or OUTSIDE[6 if ":" in entrance.to else 4]
    mac = request.source_mac or STRANGER
    packet = replace(
        request,
        sender=entrance.port,
        to=entrance.to,
        source=source,
        source_mac=mac,
        destination_mac=entrance.mac,
        gateway=None,
    )
    return _Asked(packet, named, faults, forwarded)


def _follow(
    tools: Tools, network: Network, packet: Request, state: str = "new", backend: Optional[str] = None
) -> OnePacket:
    """Trace the packet. Hosts that OVN does not know can be behind ports with the address `unknown`."""
    try:
        return OnePacket(tools, packet, [state], backend)
    except NotFound:
        own = network.port(packet.sender, "from")
        if not any("unknown" in row["mac"] for row in network.members(own["datapath"])):
            raise
        return OnePacket(tools, replace(packet, destination_mac=STRANGER), [state], backend)


def _result(followed: OnePacket, outcome: Optional[Outcome] = None) -> dict[str, Any]:
    verdict, result = followed.explained(outcome)
    return {**result, "drop": verdict.drop}


def _way(tools: Tools, network: Network, asked: _Asked, only_drops: bool) -> Way:
    """Return the path of the packet; with a load balancer, to a backend that can receive it, if there is one."""

    def read(backend: Optional[str]) -> tuple[OnePacket, Way]:
        followed = _follow(tools, network, asked.packet, backend=backend)
        traced = _result(followed)
        return followed, read_way(
            tools.southbound,
            network,
            asked.packet.sender,
            traced,
            meant(tools.southbound, network, traced, asked.named),
        )

    followed, way = read(None)
    broken = {one.backend for one in way.meant.receivers if one.backend and obstacle(way, one)}
    usable = [
        backend for entry in way.traced["load_balancing"][:1] for backend in entry["backends"] if backend not in broken
    ]
    if usable and way.traced["load_balancing"][0]["backend"] in broken:
        followed, way = read(usable[0])
    way = replace(
        way,
        resolved=resolved(
            tools.southbound, way, lambda view: _result(_follow(tools._replace(southbound=view), network, asked.packet))
        ),
    )
    is_forwarded = any(one.port for one in way.meant.via)  # the hosts of a copy do not forward packets
    if not tools.observe or is_forwarded or (only_drops and not stopped(way)):
        return way
    return replace(way, answered=_result(followed, followed.worst([*broken, None] if usable and broken else ())))


def _causes(way: Way, trace: Trace) -> Iterator[Fault]:
    first = next(causes(way.network, way), None)
    if first and way.answered["simulated_because"] == BEHIND and stopped(way) and not first.code.has(Trait.OF_A_PORT):
        yield northd_late(_DIFFERS)
    if not way.connects and (first is None or first.code == Code.LOST):
        seen = seen_reply_cause(way)
        # ovn-trace knows more about routes
        yield from (cause for cause in reply_causes(way, trace) if not seen or (cause.code == seen.code != Code.ACL))
        yield from filter(None, [seen])
    if first:
        yield in_words_of_owner(stopped(way) or way, first)


def _faults(way: Way, cause: Optional[Fault]) -> Iterator[Fault]:
    """Yield what is wrong on the path, and need not stop this packet."""
    yield from chain(
        duplicates.of_ends(way),
        duplicates.of_routers(way),
        partial_faults(way),
        unused(way),
        () if cause else without_snat(way),
    )
    for crossing in way.crossings:
        yield from crossing_causes(way, crossing)
    if cause and cause.code in (Code.ACL, Code.POLICY) and (complaints := way.traced["complaints"]):
        text = (
            "OVN ignores rules that it cannot parse, and one of them may be meant to allow the packet: "
            f"{complaints[0]:.200}"
        )
        yield Fault(
            Code.RULE_IGNORED,
            text,
            few(f"{one:.200}" for one in complaints),
            "Correct these matches, or add the address sets and port groups they name.",
        )


def _late(sync: Sync, way: Optional[Way]) -> list[Fault]:
    """Return the daemons that do not apply changes. The flows that they have installed keep working."""
    northd = [*sync.northd()]
    if way and not northd and way.answered["simulated_because"] == BEHIND:
        northd = [northd_late(_DIFFERS)]
    return [
        *northd,
        *(cause for chassis in (way.chassis.values() if way else ()) for cause in sync.controller(chassis)),
    ]


def _of_error(error: OvsdbError) -> Fault:
    """Return the cause if an end does not exist, or is not unique.

    The message names the option, the problem and the remedy.
    """
    text, dummy, remedy = error.message.partition(": ")[2].partition("; ")
    remedy = next((own for words, own in _REMEDIES if words in error.message and error.code == NotFound.code), remedy)
    begins_with_name = error.object and text.startswith(error.object)
    seen = str(error.details) if isinstance(error, HostFailed) else ""
    return Fault(Code(error.code), f"{text if begins_with_name else capitalized(text)}.", seen, capitalized(remedy))
