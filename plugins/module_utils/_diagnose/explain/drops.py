# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the rule behind the logical flow that drops a packet."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from ..._base.errors import few
from ..._base.ovsdb.client import Select
from ..._ovn.fault import Code, Fault
from ..._ovn.graph.ports import SECURED
from ..._ovn.graph.routers import localnet
from ..._ovn.southbound.read import native_rows, where
from ..._verify.reachability.explanation import disabled_routers
from ..._verify.trace.verdict import DropKind
from .balancers import without_backend
from .hops import Row, Way
from .report import capitalized
from .steps import ROUTE, destination, destination_mac, next_hop, title
from .sync import northd_late

Rule = Callable[[Way, Row], Fault]
_OPTIONS = Select("NB_Global", (), ("options",))


def dropped(way: Way, last: Row) -> Fault:
    """Return the cause for a packet that a logical flow drops."""
    name = last["outport"] if last["pipeline"] == "egress" else last["inport"]
    if name in way.disabled:
        return _disabled(way, name, last["datapath_type"])
    rule = next((rule for piece, rule in _RULES if piece in last["stage"]), _other)
    return rule(way, last)


def _name(last: Row) -> str:
    row = last["row"]
    return f"{row['name']} of {row['of']['name']}" if row and row["of"] else row["name"] if row else ""


def _acl(way: Way, last: Row) -> Fault:
    if not last["row"] or last["row"]["table"] != "ACL":
        if (
            "default_acl_drop" not in (way.traced["reason"] or "") + way.traced["summary"]
            or way.network.northbound is None
        ):
            return replace(_other(way, last), code=Code.ACL)
        if native_rows(way.network.northbound, _OPTIONS)[0][0]["options"].get("default_acl_drop", "").lower() != "true":
            return _without_row(way, last, "an ACL")
        text = f"No ACL of {last['datapath']} allows the packet."
        after = " and apply_after_lb" if "after_lb" in last["stage"] else ""
        direction = "from-lport" if last["pipeline"] == "ingress" else "to-lport"
        return Fault(
            Code.ACL,
            text,
            way.traced["summary"],
            f"Add an ACL that allows it, with the direction {direction}{after}: northbound.ovn.acl.",
        )
    remedy = (
        "If the packet should pass, correct this ACL, or add one with a higher priority that allows it: "
        "northbound.ovn.acl."
    )
    text = (
        f"The ACL {_name(last)} {way.traced['verdict'].replace('dropped', 'drops').replace('rejected', 'rejects')} "
        "the packet."
    )
    return Fault(Code.ACL, text, way.traced["summary"], remedy)


def _without_row(way: Way, last: Row, kind: str) -> Fault:
    """Return the cause for a flow whose rule the Northbound does not have."""
    # then a copy of the Northbound has this flow as well
    if way.answered["answered_by"] == "packets" or way.network.northbound is None:
        return _other(way, last)
    return northd_late(
        f"The flow of {kind} of {last['datapath']} drops the packet, but the Northbound no longer has this rule."
    )


def _port_security(way: Way, last: Row) -> Fault:
    if "port security" not in way.traced["summary"]:
        return _other(way, last)
    name, packet = last["outport"] if last["pipeline"] == "egress" else last["inport"], way.traced["packet"]
    used = (
        f"{packet['source_mac']} {packet['source']}"
        if last["pipeline"] == "ingress"
        else f"{destination_mac(way.traced)} {destination(way.traced)}"
    )
    rows = native_rows(way.network.northbound, where(SECURED, "name", name))[0] if way.network.northbound else []
    seen = f"It allows {few(rows[0]['port_security'])}." if rows and rows[0]["port_security"] else way.traced["summary"]
    text = f"Port security of {name} does not allow the address {used.strip()}."
    return Fault(
        Code.PORT_SECURITY,
        text,
        seen,
        "If the port may use this address, add it to port_security. Otherwise correct its addresses.",
    )


def _route(way: Way, last: Row) -> Fault:
    reason, row = way.traced["reason"] or "", last["row"]
    if row and row["table"] == ROUTE and row["row"]["nexthop"] == "discard":
        remedy = "Correct or remove it: northbound.ovn.logical_router_static_route."
        return Fault(Code.NO_ROUTE, f"{capitalized(title(row))} discards the packet.", way.traced["summary"], remedy)
    if "BFD" in reason:
        remedy = (
            "Check whether the next hop runs BFD with the router, and the link to it: "
            "northbound.ovn.nb_info shows the status in the table BFD."
        )
        reason = reason.rpartition("; ")[2]
        return Fault(Code.BFD_DOWN, f"{capitalized(reason)}.", way.traced["summary"], remedy)
    if "no route" not in reason + way.traced["summary"]:
        return _other(way, last)
    text = f"The router {last['datapath']} has no route to {destination(way.traced)}."
    return Fault(
        Code.NO_ROUTE,
        text,
        way.traced["summary"],
        "Check the address, or add a route with northbound.ovn.logical_router_static_route.",
    )


def _policy(way: Way, last: Row) -> Fault:
    if not last["row"]:
        return _without_row(way, last, "a routing policy") if last["priority"] else _other(way, last)
    remedy = "If the packet should pass, correct or remove this policy: northbound.ovn.logical_router_policy."
    return Fault(Code.POLICY, f"The routing policy {_name(last)} drops the packet.", way.traced["summary"], remedy)


def _balancer(way: Way, last: Row) -> Fault:
    return next(without_backend(way), None) or _other(way, last)


def _unknown(way: Way, last: Row) -> Fault:
    if way.traced["drop"] is DropKind.NAT_NOT_APPLIED:
        remedy = "Check its type, allowed_ext_ips, exempted_ext_ips and match: northbound.ovn.nat."
        return Fault(
            Code.DROPPED, f"The NAT rule {_name(last)} does not translate the packet.", way.traced["summary"], remedy
        )
    if routers := disabled_routers(way.network, last["stage"], last["inport"]):
        remedy = "Set enabled to true with northbound.ovn.logical_router."
        return Fault(
            Code.ROUTER_DISABLED, f"The router {' and '.join(routers)} is disabled.", way.traced["summary"], remedy
        )
    return _without_port(way, last) if "MAC address" in (way.traced["reason"] or "") else _other(way, last)


def _disabled(way: Way, name: str, kind: str = "switch") -> Fault:
    text = f"The {'router port' if kind == 'router' else 'port'} {name} is disabled."
    return Fault(
        Code.PORT_DISABLED,
        text,
        way.traced["summary"],
        f"If it should be in use, set enabled to true with northbound.ovn.logical_{kind}_port.",
    )


def without_unknown(physical: Row) -> Fault:
    """Return the cause if a port of type localnet only gets broadcasts."""
    text = f"The port {physical['logical_port']} gets no packets for hosts of the physical network."
    return Fault(
        Code.NO_NEIGHBOR,
        text,
        "Its column addresses lacks the value unknown.",
        "Set its addresses to unknown: northbound.ovn.logical_switch_port.",
    )


def _without_port(way: Way, last: Row) -> Fault:
    """Return the cause if no port of a switch takes the packet, or the router's request for the MAC address of the next
    hop.
    """
    network, hop = way.network, next_hop(way.traced)
    port = network.find(last["inport"]) if last["datapath_type"] == "switch" else None
    switch = port["datapath"] if port else way.meant.owners.switch_of(hop)
    if switch is None:
        return _other(way, last)
    mac, physical = destination_mac(way.traced), localnet(network, switch)
    links = (
        [
            router["options"].get("peer", "")
            for router, own in network.routers(switch)
            if any(one.mac == mac for one in own)
        ]
        if port
        else []
    )
    for name in links or ([physical["logical_port"]] if physical else []):
        if name in way.disabled:
            return _disabled(way, name)
        if links:
            text = f"The port {name} does not have {mac}, the MAC address of its router port."
            return Fault(
                Code.NO_NEIGHBOR,
                text,
                way.traced["summary"],
                f"Set addresses of {name} to router: northbound.ovn.logical_switch_port.",
            )
    if physical and "unknown" not in physical["mac"]:
        return without_unknown(physical)
    if port is None:
        return _other(way, last)
    text = f"No port of the switch {last['datapath']} has {mac}, the MAC address of the next hop."
    remedy = (
        "Compare it with the addresses of the ports, and with the MAC bindings of the router. "
        "A host outside OVN needs a port of type localnet."
    )
    return Fault(Code.NO_NEIGHBOR, text, way.traced["summary"], remedy)


def _other(way: Way, last: Row) -> Fault:
    reason = str(way.traced["reason"])
    if "an address of the router itself" in way.traced["summary"]:
        text = f"{destination(way.traced)} is an address of the router {last['datapath']}, which only answers ping."
        return Fault(
            Code.NO_SERVICE,
            text,
            way.traced["summary"],
            "Ask without a port to test the router, or use the address of the service.",
        )
    return Fault(
        Code.DROPPED,
        f"{last['datapath']} drops the packet: {reason}.",
        way.traced["summary"],
        "Follow its steps with northbound.ovn.trace_info.",
    )


# By a part of the name of the logical flow table. The first match counts.
_RULES: tuple[tuple[str, Rule], ...] = (
    ("port_sec", _port_security),
    ("acl", _acl),
    ("ip_routing", _route),
    ("lr_in_policy", _policy),
    ("l2_", _unknown),
    ("arp_re", _unknown),
    ("lb", _balancer),
    ("dnat", _balancer),
)
