# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small network on two chassis, with parts that can be switched on and off to get changes for previews."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any, NamedTuple

Document = dict[str, Any]

WORKLOADS = {"a1": "10.1.0.11", "a2": "10.1.0.12", "a3": "10.1.0.13", "b1": "10.2.0.11", "b2": "10.2.0.12"}
FREE, FAR, ROUTED, FLOATING = "10.2.0.100", "10.9.0.1", "198.51.100.7", "192.0.2.50"
SUBNETS = {"a": "10.1.0.1/24", "b": "10.2.0.1/24", "public": "192.0.2.1/24"}
_ON_SECOND_CHASSIS = ("a3", "b2")


class Part(NamedTuple):
    """A row in a column of a switch or of the router."""

    holder: str
    column: str
    row: Any


def _acl(switch: str, priority: int, match: str, action: str) -> Part:
    direction = "to-lport" if "outport" in match else "from-lport"
    return Part(switch, "acls", {"direction": direction, "priority": priority, "match": match, "action": action})


_BALANCERS = {
    "free": {f"{FREE}:80": "10.2.0.11:80"},
    "far": {f"{FAR}:80": "10.1.0.12:80"},
    "reserved": {"10.2.0.12:22": "10.2.0.11:22"},
    "forward": {ROUTED: "10.1.0.11"},
}
PARTS = {
    "free address": Part("r", "load_balancer", "free"),
    "reserved address": Part("r", "load_balancer", "reserved"),
    "forward": Part("r", "load_balancer", "forward"),
    "switch balancer": Part("a", "load_balancer", "far"),
    "route to itself": Part("r", "static_routes", {"ip_prefix": f"{ROUTED}/32", "nexthop": "10.1.0.1"}),
    "default route": Part("r", "static_routes", {"ip_prefix": "0.0.0.0/0", "nexthop": "192.0.2.254"}),
    "snat": Part("r", "nat", {"type": "snat", "external_ip": "192.0.2.1", "logical_ip": "10.1.0.0/24"}),
    "floating": Part("r", "nat", {"type": "dnat_and_snat", "external_ip": FLOATING, "logical_ip": "10.2.0.11"}),
    "policy": Part("r", "policies", {"priority": 9, "match": 'inport == "r-b" && tcp.dst == 22', "action": "drop"}),
    "drop by address": _acl("a", 9, "ip4.dst == 10.2.0.11 && tcp.dst == {22, 80}", "drop"),
    "drop by port": _acl("a", 5, 'outport == @ends && inport == "a1" && tcp.dst == 80', "drop"),
    "drop by group": _acl("a", 4, "outport == @ends && inport == @first && tcp.dst == 80", "drop"),
    "allow by group": _acl("a", 3, "outport == @ends && inport == @first && tcp.dst == 22", "allow-related"),
    "allow by address": _acl("a", 2, "outport == @ends && ip4.src == 10.1.0.11 && tcp.dst == 22", "allow-related"),
    "drop ssh": _acl("a", 1, "outport == @ends && tcp.dst == 22", "drop"),
    "allow replies": _acl("a", 6, "outport == @ends && tcp.src == 443", "allow-stateless"),
}
FEATURES = (*PARTS, "port security", "gateway router")


def network(features: Collection[str]) -> Document:
    """Return the network with some of `FEATURES`."""
    router: Document = {"name": "r", "ports": []}
    switches: dict[str, Document] = {}
    for number, (name, subnet) in enumerate(SUBNETS.items(), 1):
        router["ports"].append({"name": f"r-{name}", "mac": f"02:00:00:00:0{number}:01", "networks": [subnet]})
        link = {"name": f"{name}-r", "type": "router", "addresses": ["router"], "options": {"router-port": f"r-{name}"}}
        switches[name] = {"name": name, "ports": [link]}
    world = {"name": "world", "type": "localnet", "addresses": ["unknown"], "options": {"network_name": "public"}}
    switches["public"]["ports"].append(world)
    for name in WORKLOADS:
        switches[name[0]]["ports"].append(_workload(name, "port security" in features))
    if "gateway router" in features:
        router["options"] = {"chassis": "h1"}
    else:
        router["ports"][-1]["gateway_chassis"] = [{"chassis_name": "h1", "priority": 1}]
    holders = {**switches, "r": router}
    for name, part in PARTS.items():
        if name in features:
            holders[part.holder].setdefault(part.column, []).append(part.row)
    return {
        "logical_switches": list(switches.values()),
        "logical_routers": [router],
        "load_balancers": [{"name": name, "vips": vips} for name, vips in _BALANCERS.items()],
        "port_groups": [{"name": "first", "ports": ["a1"]}, {"name": "ends", "ports": ["a2", "a3"]}],
    }


def ports_of(labels: Collection[str]) -> set[str]:
    """Return the ports for which some names in a preview stand."""
    members = {"a": ["a1", "a2", "a3"], "b": ["b1", "b2"], "ends": ["a2", "a3"]}
    return {port for label in labels for port in members.get(label, [label])}


def _workload(name: str, is_secured: bool) -> Document:
    addresses = [f"02:00:00:00:00:{name} {WORKLOADS[name]}"]
    chassis = "h2" if name in _ON_SECOND_CHASSIS else "h1"
    port = {"name": name, "addresses": addresses, "options": {"requested-chassis": chassis}}
    if is_secured:
        port["port_security"] = addresses
    return port
