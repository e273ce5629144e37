# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the rule behind the logical flow that drops a packet."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from typing import Optional

from ...._base.ovsdb.client import Client, Select
from ...._base.text import few
from ...._ovn.command import Command, nbctl
from ...._ovn.fault import Code, Fault
from ...._ovn.graph.ports import SECURED, Row
from ...._ovn.graph.routers import localnet
from ...._ovn.southbound.read import native_rows, where
from ...._verify.acls.stored import groups_of_port
from ...._verify.reachability.explanation import disabled_routers
from ...._verify.reachability.rule import PACKETS
from ...._verify.trace.causes import routes_down_reason
from ...._verify.trace.verdict import REJECTED, UNRESOLVED, DropKind
from ..ends.phrases import capitalized
from ..path.connection import ConnectionPath
from ..path.repairs import enable, remove_next_hop
from ..path.trace import ROUTE, PacketTrace, TraceStep
from . import duplicate_addresses
from .default_deny import default_drop
from .load_balancers import without_backend
from .physical import localnet_lacks_unknown
from .ports import receiver_is_down
from .routes import next_hop_has_no_port
from .sync import northd_late

THE_PACKET = "the packet"
THE_REPLY = "the reply"
_OPTIONS = Select("NB_Global", (), ("options",))
_OF_SECURITY_GROUP = re.compile(r"\((?:in|out)port == @([\w.]+_sg_[\w.]+) && ")
_LOOKUP_STAGES = ("l2_", "arp_re")  # in these tables, a packet ends because nothing has its address
_NO_MAC_ADDRESS = (DropKind.UNKNOWN_MAC, DropKind.RECEIVER_DISABLED, DropKind.UNKNOWN_NEXT_HOP)
_TO_THE_ROUTER = (DropKind.ROUTER_ADDRESS_WITHOUT_SNAT, DropKind.ROUTER_ADDRESS_WITHOUT_DNAT)


def receiver_is_disabled(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if a flow drops a packet whose receiver is disabled anyway."""
    if path.answer.stopped_by:
        yield from (fault for fault in receiver_is_down(path) if fault.code is Code.PORT_DISABLED)


def receiver_is_missing(path: ConnectionPath) -> Iterator[Fault]:
    """Yield why a switch or router finds no port for the packet."""
    step = path.answer.stopped_by
    if step is None or not step.is_in(*_LOOKUP_STAGES):
        return
    cause = cause_of_drop(path, path.answer, step)
    if cause.code is Code.ROUTER_DISABLED:
        yield cause
    yield from receiver_is_down(path)
    yield from next_hop_has_no_port(path)


def other_port_has_the_address(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the cause if the rule that drops the packet is that of another port than the receiver's."""
    step = path.answer.stopped_by
    if step is None or step.outport not in path.ends:
        return
    if all(workload.port != step.outport for workload in (*path.targets.via, *path.targets.receivers)):
        yield from duplicate_addresses.of_ends(path)


def flow_drops_request(path: ConnectionPath) -> Iterator[Fault]:
    """Yield the rule that drops the packet."""
    step = path.answer.stopped_by
    if step is None:
        return
    waits_for_next_hop = path.trace.verdict == UNRESOLVED and step.stage.endswith("arp_request")
    if not waits_for_next_hop:
        yield cause_of_drop(path, path.answer, step)


def rules_are_ignored(path: ConnectionPath) -> Iterator[Fault]:
    """Yield a fault if OVN cannot parse the matches of some rules."""
    complaints = [complaint[:200] for complaint in path.trace.complaints if _can_apply(path, complaint)]
    if complaints and not _cause_names_ignored_rule(path):
        yield Fault(
            Code.RULE_IGNORED,
            "OVN ignores rules that it cannot parse, and one of them may be meant to allow the packet: "
            f"{complaints[0]}",
            few(complaints),
            "Correct these matches, or add the address sets and port groups they name.",
        )


def _cause_names_ignored_rule(path: ConnectionPath) -> bool:
    step = path.answer.stopped_by
    missing = default_drop(path, path.answer, step) if step else None
    return bool(missing and missing.nearest and missing.nearest.is_ignored)


def _can_apply(path: ConnectionPath, complaint: str) -> bool:
    """Return whether a rule that OVN cannot parse can concern the port at which the packet ends.

    OVN ignores a part of a network's rule while a peer lacks the group that it names. This concerns no other network.
    """
    step = path.answer.decided_by
    group = _OF_SECURITY_GROUP.search(complaint)
    if group is None or step is None or path.network.northbound is None:
        return True
    return group[1] in groups_of_port(path.network.northbound, step.port).groups


@dataclass(frozen=True)
class _Drop:
    """A step of a trace drops a packet of a connection. `noun` is what the cause calls this packet."""

    path: ConnectionPath
    trace: PacketTrace
    step: TraceStep
    noun: str

    @property
    def rule_name(self) -> str:
        """The name of the Northbound row; empty if it is unknown."""
        return self.step.rule.full_name if self.step.rule else ""

    def fault(self, code: Code, text: str, remedy: str, *commands: Command) -> Fault:
        """Return a cause whose evidence is the trace."""
        return Fault(code, text, self.trace.summary, remedy, commands=commands)


def cause_of_drop(path: ConnectionPath, trace: PacketTrace, step: TraceStep, noun: str = THE_PACKET) -> Fault:
    """Return why a step of a trace drops its packet.

    :param noun: what the cause calls the packet.
    """
    drop = _Drop(path, trace, step, noun)
    if step.port in path.disabled:
        return _disabled(drop, step.port, step.datapath_type)
    for stage, explain in _EXPLANATIONS:
        if stage in step.stage:
            return explain(drop) or _unexplained(drop)
    return _unexplained(drop)


def _port_security(drop: _Drop) -> Optional[Fault]:
    trace = drop.trace
    if trace.drop is not DropKind.PORT_SECURITY:
        return None
    if drop.step.is_egress:
        used = f"{trace.destination_mac} {trace.destination}"
    else:
        used = f"{trace.packet.source_mac} {trace.packet.source}"

    allowed = _allowed_addresses(drop.path.network.northbound, drop.step.port)
    return Fault(
        Code.PORT_SECURITY,
        f"Port security of {drop.step.port} does not allow the address {used.strip()}.",
        f"It allows {few(allowed)}." if allowed else trace.summary,
        "If the port may use this address, add it to port_security. Otherwise correct its addresses.",
    )


def _allowed_addresses(northbound: Optional[Client], port: str) -> list[str]:
    if northbound is None:
        return []
    (rows,) = native_rows(northbound, where(SECURED, "name", port))
    return list(rows[0]["port_security"]) if rows else []


def _acl(drop: _Drop) -> Optional[Fault]:
    if drop.step.rule and drop.step.rule.table == "ACL":
        verb = "rejects" if drop.trace.verdict == REJECTED else "drops"
        return _missing_rule(drop) or drop.fault(
            Code.ACL,
            f"The ACL {drop.rule_name} {verb} {drop.noun}.",
            "If the packet should pass, correct this ACL, or add one with a higher priority that allows it: "
            "northbound.ovn.acl.",
        )

    northbound = drop.path.network.northbound
    if drop.trace.drop is not DropKind.DEFAULT_ACL or northbound is None:
        return replace(_unexplained(drop), code=Code.ACL)
    if not _drops_by_default(northbound):
        return _removed_rule(drop, "an ACL")
    return _missing_rule(drop)


def _missing_rule(drop: _Drop) -> Optional[Fault]:
    """Return the cause if a default drop stops the packet."""
    missing = default_drop(drop.path, drop.trace, drop.step, is_reply=drop.noun == THE_REPLY)
    if missing is None:
        return None
    seen = missing.nearest_text or f"The default drop stops it in the switch {drop.step.datapath}."
    remedy = missing.remedy
    sent = drop.trace.packet
    if missing.packet.arrives and drop.noun == THE_PACKET and drop.trace.source != sent.source:
        seen += f" {drop.trace.source} is the address of {drop.path.sender.name} after NAT."
        remedy += f" Or ask about the receiver's own address, {drop.trace.destination}, which may need no NAT."
    return Fault(Code.ACL, missing.text, seen, remedy, commands=missing.commands)


def _drops_by_default(northbound: Client) -> bool:
    (settings,) = native_rows(northbound, _OPTIONS)
    return bool(settings[0]["options"].get("default_acl_drop", "").lower() == "true")


def _removed_rule(drop: _Drop, kind: str) -> Optional[Fault]:
    """Return the cause for a flow whose rule the Northbound does not have."""
    # if real packets have met the flow, a copy of the Northbound has it as well
    if drop.path.answer.answered_by == PACKETS or drop.path.network.northbound is None:
        return None
    return northd_late(
        f"The flow of {kind} of {drop.step.datapath} drops the packet, but the Northbound no longer has this rule."
    )


def _route(drop: _Drop) -> Optional[Fault]:
    rule = drop.step.rule
    if rule and rule.table == ROUTE and rule.columns["nexthop"] == "discard":
        return drop.fault(
            Code.NO_ROUTE,
            f"{capitalized(rule.route_title)} discards {drop.noun}.",
            "Correct or remove it: northbound.ovn.logical_router_static_route.",
            *remove_next_hop(rule, "discard"),
        )
    if drop.trace.routes_down:
        return drop.fault(
            Code.BFD_DOWN,
            f"{capitalized(routes_down_reason(drop.trace.routes_down))}.",
            "Check whether the next hop runs BFD with the router, and the link to it: "
            "northbound.ovn.nb_info shows the status in the table BFD.",
        )
    if drop.trace.drop is DropKind.NO_ROUTE:
        return drop.fault(
            Code.NO_ROUTE,
            f"The router {drop.step.datapath} has no route to {drop.trace.destination}.",
            "Check the address, or add a route with northbound.ovn.logical_router_static_route.",
        )
    return None


def _policy(drop: _Drop) -> Optional[Fault]:
    if drop.step.rule:
        return drop.fault(
            Code.POLICY,
            f"The routing policy {drop.rule_name} drops {drop.noun}.",
            "If the packet should pass, correct or remove this policy: northbound.ovn.logical_router_policy.",
        )
    if drop.step.priority:
        return _removed_rule(drop, "a routing policy")
    return None


def _balancer(drop: _Drop) -> Optional[Fault]:
    return without_backend(drop.path, drop.trace)


def _lookup(drop: _Drop) -> Optional[Fault]:
    """Return the cause if a switch finds no port for the packet, or a router no MAC address."""
    if drop.trace.drop is DropKind.NAT_NOT_APPLIED:
        return drop.fault(
            Code.DROPPED,
            f"The NAT rule {drop.rule_name} does not translate {drop.noun}.",
            "Check its type, allowed_ext_ips, exempted_ext_ips and match: northbound.ovn.nat.",
        )
    routers = disabled_routers(drop.path.network, drop.step.stage, drop.step.inport)
    if routers:
        return drop.fault(
            Code.ROUTER_DISABLED,
            f"The router {' and '.join(routers)} is disabled.",
            "Set enabled to true with northbound.ovn.logical_router.",
            *enable("Logical_Router", *routers),
        )
    if drop.trace.drop not in _NO_MAC_ADDRESS:
        return None

    inport = drop.path.network.find(drop.step.inport) if drop.step.datapath_type == "switch" else None
    if inport:
        return _no_port_takes_packet(drop, inport["datapath"])
    # no port has taken the router's request for the MAC address of the next hop
    switch = drop.path.targets.owners.switch_of(drop.trace.next_hop)
    return _closed_localnet(drop, switch) if switch else None


def _no_port_takes_packet(drop: _Drop, switch: str) -> Fault:
    mac = drop.trace.destination_mac
    for router_port, addresses in drop.path.network.routers(switch):
        if any(address.mac == mac for address in addresses):
            return _closed_router_link(drop, router_port, mac)

    return _closed_localnet(drop, switch) or drop.fault(
        Code.NO_NEIGHBOR,
        f"No port of the switch {drop.step.datapath} has {mac}, the MAC address of the next hop.",
        "Compare it with the addresses of the ports, and with the MAC bindings of the router. "
        "A host outside OVN needs a port of type localnet.",
    )


def _closed_router_link(drop: _Drop, router_port: Row, mac: str) -> Fault:
    """Return why the switch port of a router does not take the packets for this router."""
    name = router_port["options"].get("peer", "")
    if name in drop.path.disabled:
        return _disabled(drop, name, "switch")
    return drop.fault(
        Code.NO_NEIGHBOR,
        f"The port {name} does not have {mac}, the MAC address of its router port.",
        f"Set addresses of {name} to router: northbound.ovn.logical_switch_port.",
        nbctl("lsp-set-addresses", name, "router"),
    )


def _closed_localnet(drop: _Drop, switch: str) -> Optional[Fault]:
    """Return the cause if a switch has a port of type localnet that does not take the packets for other hosts."""
    port = localnet(drop.path.network, switch)
    if port is None:
        return None
    if port["logical_port"] in drop.path.disabled:
        return _disabled(drop, port["logical_port"], "switch")
    if "unknown" not in port["mac"]:
        return localnet_lacks_unknown(port)
    return None


def _disabled(drop: _Drop, port: str, datapath_type: str) -> Fault:
    kind = "router port" if datapath_type == "router" else "port"
    return drop.fault(
        Code.PORT_DISABLED,
        f"The {kind} {port} is disabled.",
        f"If it should be in use, set enabled to true with northbound.ovn.logical_{datapath_type}_port.",
        *enable(f"Logical_{datapath_type.capitalize()}_Port", port),
    )


def _unexplained(drop: _Drop) -> Fault:
    """Return the cause if no row is to blame."""
    if drop.trace.drop in _TO_THE_ROUTER:
        return drop.fault(
            Code.NO_SERVICE,
            f"{drop.trace.destination} is an address of the router {drop.step.datapath}, which only answers ping.",
            "Ask without a port to test the router, or use the address of the service.",
        )
    reason = drop.trace.reason.replace(THE_PACKET, drop.noun)  # a trace does not know what its packet is for
    return drop.fault(
        Code.DROPPED,
        f"{drop.step.datapath} drops {drop.noun}: {reason}.",
        "Follow its steps with northbound.ovn.trace_info.",
    )


# By a part of the name of the logical flow table. The first match counts.
_EXPLANATIONS: tuple[tuple[str, Callable[[_Drop], Optional[Fault]]], ...] = (
    ("port_sec", _port_security),
    ("acl", _acl),
    ("ip_routing", _route),
    ("lr_in_policy", _policy),
    ("l2_", _lookup),
    ("arp_re", _lookup),
    ("lb", _balancer),
    ("dnat", _balancer),
)
