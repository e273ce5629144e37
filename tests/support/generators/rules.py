# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate small networks with random rules, and every packet of a small header space."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from hypothesis import strategies as st

Document = dict[str, Any]

SWITCHES = {"a": 1, "b": 2}
SENDERS, RECEIVERS = ("a1", "a2"), ("b1", "b2")
PORTS = (*SENDERS, *RECEIVERS)
VIP, PUBLIC = "10.9.0.1", "10.9.0.2"


def mac(port: str) -> str:
    """Return the MAC address of a port."""
    return f"02:00:00:00:0{SWITCHES[port[0]]}:0{port[1]}"


def ip(port: str) -> str:
    """Return the IP address of a port."""
    return f"10.{SWITCHES[port[0]]}.0.1{port[1]}"


def _rules(tiers: bool) -> st.SearchStrategy[Document]:
    """Generate ACLs that can decide whether a packet arrives.

    Their parts are those in which the packets below differ.
    """
    sources = [f"ip4.src == {value}" for value in (*map(ip, SENDERS), ip("b2"), "10.1.0.0/24", "$some")]
    targets = [f"ip4.dst == {value}" for value in (*map(ip, RECEIVERS), "{10.1.0.11, 10.2.0.11}")]
    addresses = st.none() | st.sampled_from([*sources, *targets, "!(ip4.src == 10.1.0.11)"])
    protocols = st.none() | st.sampled_from(
        ["tcp", "udp", "icmp4", "tcp.dst == 1", "tcp.dst == {1, 2}", "tcp.dst != 1", "tcp.dst >= 2"]
    )
    known_actions = ["drop", "reject", "allow", "allow-related", "allow-stateless"]
    if tiers:
        known_actions.append("pass")
    actions = st.sampled_from(known_actions)

    def rule(port: str, address: str | None, protocol: str | None, action: str, tier: int, late: bool) -> Document:
        to = port.startswith("outport")
        row: Document = {"direction": "to-lport" if to else "from-lport", "action": action}
        row["match"] = " && ".join(filter(None, [port, address, protocol or (None if address else "ip")]))
        if tiers:
            row["tier"] = tier
        if late and not to:
            row["apply_after_lb"] = True
        return row

    ends = (
        [f'outport == "{port}"' for port in RECEIVERS]
        + [f'inport == "{port}"' for port in SENDERS]
        + ["outport == @one", "inport == @other"]
    )
    return st.builds(rule, st.sampled_from(ends), addresses, protocols, actions, st.integers(0, 1), st.booleans())


@st.composite
def networks(draw: st.DrawFn, tiers: bool) -> Document:
    """Generate a topology document: two switches, usually with a router between them, ACLs, and sometimes a load
    balancer, NAT or routing policies.
    """
    # OVN applies any one of several rules with the same priority.
    rules = [{**rule, "priority": number} for number, rule in enumerate(draw(st.lists(_rules(tiers), max_size=7)), 1)]
    if draw(st.integers(0, 3)):  # most real networks drop by default
        rules.append(
            {
                "direction": "to-lport",
                "priority": 0,
                "match": "outport == @one && ip",
                "action": "drop",
                **({"tier": 1} if tiers else {}),
            }
        )
    holders: dict[str, list[Document]] = {name: [] for name in ("a", "b", "one", "other")}
    for rule in rules:
        holders[
            draw(
                st.sampled_from(
                    [
                        "b" if rule["direction"] == "to-lport" else "a",
                        "one" if rule["direction"] == "to-lport" else "other",
                    ]
                )
            )
        ].append(rule)
    secured = draw(st.sets(st.sampled_from(PORTS)))
    joined = draw(st.integers(0, 5)) > 0
    switches = []
    for name in SWITCHES:
        ports: list[Document] = [
            {
                "name": port,
                "addresses": [f"{mac(port)} {ip(port)}"],
                "port_security": [f"{mac(port)} {ip(port)}"] if port in secured else [],
            }
            for port in PORTS
            if port[0] == name
        ]
        if joined:
            ports.append(
                {
                    "name": f"{name}-up",
                    "type": "router",
                    "addresses": ["router"],
                    "options": {"router-port": f"r-{name}"},
                }
            )
        switches.append({"name": name, "ports": ports, "acls": holders[name], "load_balancer": []})
    document: Document = {
        "logical_switches": switches,
        "port_groups": [
            {"name": name, "ports": sorted(draw(st.sets(st.sampled_from(PORTS), min_size=1))), "acls": holders[name]}
            for name in ("one", "other")
        ],
        "address_sets": [
            {
                "name": "some",
                "addresses": sorted(draw(st.sets(st.sampled_from([ip(port) for port in PORTS]), min_size=1))),
            }
        ],
    }
    if joined:
        document["logical_routers"] = [_router(draw)]
        if draw(st.integers(0, 3)) == 0:
            document["load_balancers"] = [{"name": "lb", "protocol": "tcp", "vips": {f"{VIP}:1": f"{ip('b1')}:2"}}]
            switches[0]["load_balancer"] = ["lb"]
    return document


def _router(draw: st.DrawFn) -> Document:
    router: Document = {
        "name": "r",
        "ports": [
            {"name": f"r-{name}", "mac": mac(f"{name}9"), "networks": [f"10.{number}.0.1/24"]}
            for name, number in SWITCHES.items()
        ],
    }
    policies = st.sampled_from(["ip4.src == 10.1.0.11", "tcp", "ip4.dst == 10.2.0.12 && tcp.dst == 1"])
    if draw(st.integers(0, 2)) == 0:
        router["policies"] = [{"priority": 10, "match": draw(policies), "action": "drop"}]
    if draw(st.integers(0, 3)) == 0:
        router["options"] = {"chassis": "gw"}
        router["nat"] = [{"type": "dnat_and_snat", "external_ip": PUBLIC, "logical_ip": ip("b1")}]
    return router


def packets() -> Iterator[str]:
    """Return every packet of the header space from one of the senders, as a match expression."""
    for sender in SENDERS:
        for source in (ip(sender), ip("a1" if sender == "a2" else "a2"), ip("b2")):
            for target, address in (("a9", ip("b1")), ("a9", ip("b2")), ("a9", VIP), ("a9", PUBLIC), ("b1", ip("b1"))):
                start = f'inport == "{sender}" && eth.src == {mac(sender)} && eth.dst == {mac(target)} && ip.ttl == 64'
                start += f" && ip4.src == {source} && ip4.dst == {address}"
                yield from (f"{start} && tcp.src == 5 && tcp.dst == {number}" for number in (1, 2, 3))
                yield f"{start} && udp.src == 5 && udp.dst == 1"
                yield f"{start} && icmp4.type == 8 && icmp4.code == 0"


def neighbors() -> Iterator[str]:
    """Return packets between the senders, which have a switch in common."""
    for sender, receiver in zip(SENDERS, reversed(SENDERS)):
        start = f'inport == "{sender}" && eth.src == {mac(sender)} && eth.dst == {mac(receiver)} && ip.ttl == 64'
        start += f" && ip4.src == {ip(sender)} && ip4.dst == {ip(receiver)}"
        yield from (f"{start} && tcp.src == 5 && tcp.dst == {number}" for number in (1, 2, 3))
        yield f"{start} && udp.src == 5 && udp.dst == 1"
