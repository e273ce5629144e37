# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sets of packets, and how logical flows handle them."""

from __future__ import annotations

import math
from collections.abc import Callable
from itertools import product
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.lexer import tokens
from ansible_collections.northbound.ovn.plugins.module_utils._verify.proof.bdd import ALL, NOTHING, Sets, TooLarge
from ansible_collections.northbound.ovn.plugins.module_utils._verify.proof.model import (
    DatapathPort,
    LogicalFlow,
    Model,
    datapaths_between,
)
from ansible_collections.northbound.ovn.plugins.module_utils._verify.proof.question import (
    Example,
    IsolationQuestion,
    many_frames,
)
from hypothesis import given
from hypothesis import strategies as st

BITS = (3, 5, 8, 9)
PACKETS = [dict(zip(BITS, values)) for values in product((0, 1), repeat=len(BITS))]
NUMBERS = st.frozensets(st.integers(0, len(PACKETS) - 1))


def members(sets: Sets, some: int) -> frozenset[int]:
    """The numbers of the packets in a set."""
    return frozenset(number for number, packet in enumerate(PACKETS) if sets.both(some, sets.where(packet)) != NOTHING)


@given(NUMBERS, NUMBERS, st.sets(st.sampled_from(BITS)))
def test_sets(one: frozenset[int], other: frozenset[int], forgotten: set[int]) -> None:
    sets = Sets()
    first, second = (
        sets.rows(PACKETS[number] for number in one),
        sets.any_of(sets.where(PACKETS[number]) for number in other),
    )
    assert (members(sets, first), members(sets, second)) == (one, other)
    assert members(sets, sets.both(first, second)) == one & other
    assert members(sets, sets.either(first, second)) == one | other
    assert members(sets, sets.without(first, second)) == one - other
    assert (first == second) is (one == other), "equal sets have equal numbers"
    kept = [{bit: value for bit, value in PACKETS[number].items() if bit not in forgotten} for number in one]
    assert members(sets, sets.forget(first, forgotten)) == {
        n for n, packet in enumerate(PACKETS) if any(some.items() <= packet.items() for some in kept)
    }
    if one:
        example = sets.example(first)
        assert any(example.items() <= PACKETS[number].items() for number in one)
        assert sets.only(first) == (example if len(one) == 2 ** (len(BITS) - len(example)) else None)
    for number in range(16):
        assert members(sets, sets.below(list(reversed(BITS)), number)) == frozenset(range(number + 1))


def test_too_large() -> None:
    sets = Sets(limit=10)
    with pytest.raises(TooLarge, match="10 nodes"):
        sets.where(dict.fromkeys(range(20), 1))


MAC = {"a": "02:00:00:00:00:0a", "b": "02:00:00:00:00:0b"}
IP = {"a": "10.0.0.10", "b": "10.0.0.11"}


def port(name: str, **more: Any) -> DatapathPort:
    """A port of the only switch."""
    return DatapathPort(
        name, more.pop("type", ""), "s", addresses=(f"{MAC[name]} {IP[name]}",) if name in MAC else (), **more
    )


def flow(priority: int, match: str, actions: str) -> LogicalFlow:
    return LogicalFlow(priority, match, actions, "stage", "")


def examples(
    *flows: tuple[int, str, str],
    ports: Callable[[], list[DatapathPort]] = lambda: [port("a"), port("b")],
    version: int = 4,
    **more: Any,
) -> list[Example]:
    """The packets that seem to go from port a to port b if the switch has these flows before it outputs the packet.

    Only the first two are returned.
    """
    stages = {
        ("s", "ingress", 0): sorted((flow(*one) for one in flows), key=lambda one: -one.priority),
        ("s", "ingress", 1): [flow(1, f"eth.dst == {MAC['b']}", 'outport = "b"; output;')],
        ("s", "egress", 0): [flow(1, "1", "output;")],
    }
    model = Model({one.name: one for one in ports()}, flows={**stages, **more.pop("flows", {})}, **more)
    with many_frames():
        question = IsolationQuestion(model, ["a"], ["b"], version, math.inf)
        found = []
        for example, _more in zip(question.examples(), range(2)):
            found.append(example)
        assert not question.obstacles or any("strange" in one[2] for one in flows)
        return found


ALLOW, DROP = "next;", "drop;"
SET = {"addresses": {"some": [], "six": [tokens("2001:db8::1")[0].value]}, "groups": {"s": {"group": {"a"}}}}


@pytest.mark.parametrize(
    "flows",
    [
        [],
        [(1, "1", DROP)],
        [(2, "ip4", DROP), (1, "1", ALLOW)],
        [(2, "ip4.src == 10.0.0.0/8", DROP), (2, "ip4.src != 10.0.0.0/8", DROP), (1, "1", ALLOW)],
        [(2, "tcp", DROP), (1, "tcp.dst == 80", ALLOW)],
        [(2, "tcp.dst < 80", DROP), (2, "80 <= tcp.dst <= 90", DROP), (2, "tcp.dst > 90", DROP), (1, "tcp", ALLOW)],
        [(1, "ip6 || arp", ALLOW)],
        [(1, 'inport == "b"', ALLOW)],
        [(2, "inport == @group", DROP), (1, "1", ALLOW)],
        [(1, "ip4.src == $some", ALLOW)],
        [(1, "tcp || ip4.src == $unknown", ALLOW)],  # OVN skips the whole flow
        [(1, "ct.est", ALLOW)],
        [(1, "1", "reject { outport <-> inport; next(pipeline=egress,table=0); };")],
        [(1, "icmp4", "ip4.dst <-> ip4.src; icmp4.type = 0; flags.loopback = 1; next;")],
        [(1, "1", "outport = inport; output;")],
        [(1, "1", "eth.dst = 02:00:00:00:00:0c; next;")],
    ],
)
def test_proven(flows: list[tuple[int, str, str]]) -> None:
    assert examples(*flows, **SET) == []


@pytest.mark.parametrize(
    ("flows", "words"),
    [
        ([(1, "1", ALLOW)], "tcp from 10.0.0.10 port 49152 to 10.0.0.11 port 80"),
        ([(2, "tcp", DROP), (1, "1", ALLOW)], "udp from 10.0.0.10 port 49152 to 10.0.0.11"),
        ([(2, "tcp.dst != 7", DROP), (1, "tcp", ALLOW)], "port 7"),
        ([(1, "ip4.src == 192.0.2.9 && ip.proto == 47", ALLOW)], "ip protocol 47 from 192.0.2.9 to 10.0.0.11"),
        ([(1, "tcp", ALLOW), (1, "ip4", DROP)], "tcp"),  # OVN applies any one of equal priority
        ([(2, 'is_chassis_resident("x")', DROP), (1, "1", ALLOW)], "tcp"),
        ([(2, "ip4.dst == ^TEMPLATE", DROP), (1, "1", ALLOW)], "tcp"),
        ([(2, "ip4.src != $unknown", DROP), (1, "1", ALLOW)], "tcp"),  # OVN skips the first flow
        ([(2, "ip4.src != $six", DROP), (1, "1", ALLOW)], "tcp"),  # OVN skips the first flow
        ([(2, "ip4.src != $some", ALLOW)], "tcp"),
        ([(2, "outport == {@elsewhere, @here} && ip", DROP), (1, "1", ALLOW)], "tcp"),  # OVN skips the first flow
        ([(1, "ip4.dst == 10.9.9.9", "ct_lb_mark(backends=10.0.0.11:80);")], "to 10.9.9.9"),
        (
            [(1, "ip4.dst == 10.9.9.9", 'ct_lb_mark(backends=10.0.0.11:80; hash_fields="ip_src,ip_dst"; skip_snat);')],
            "to 10.9.9.9",
        ),
        ([(1, "ip4.dst == 10.9.9.9", 'ct_lb_mark_local(backends="a,1":10.0.0.9,"b":10.0.0.11);')], "to 10.9.9.9"),
        (
            [(1, "ip4.dst == 10.9.9.9", "reg1 = ^NODE; reg2[0..15] = ^PORT; ct_lb_mark(backends=^BACKENDS);")],
            "to 10.9.9.9",
        ),
        ([(1, "ip4.dst == 10.9.9.9", "ct_dnat(10.0.0.11);")], "to 10.9.9.9"),
        (
            [
                (
                    1,
                    "1",
                    (
                        "reg0[3] = put_dhcp_opts(offerip = 10.0.0.9, dns_server = {192.0.2.53, 192.0.2.54}, "
                        'domain_name = "a}; b("); /* { */ next;'
                    ),
                )
            ],
            "tcp",
        ),
        ([(1, "1", 'reg9[0..15] = select(values=(1=50, 2); hash_fields="ip_src");')], "tcp"),
        ([(1, "1", f"eth.dst = {MAC['b']}; next;")], "tcp"),
        ([(1, "1", "get_arp(outport, reg0); next;")], "tcp"),
        ([(1, "1", 'clone { outport = "b"; output; }; drop;')], "tcp"),
        ([(1, "1", 'outport = "_MC_flood"; output;')], "tcp"),
        ([(1, "1", "reg0[3] = 1; next(pipeline=ingress, table=1);")], "tcp"),
        ([(1, "1", 'fwd_group(liveness="true", childports="b");')], "tcp"),
        ([(1, "1", 'mirror("b"); drop;')], "tcp"),
        ([(1, "ct.new", DROP), (0, "1", "ct_next;")], "tcp"),
    ],
)
def test_found(flows: list[tuple[int, str, str]], words: str) -> None:
    found = examples(*flows, **SET, multicast={"s": {"_MC_flood": ["a", "b"]}})
    assert words in str(found[0])


@pytest.mark.parametrize("loopback", [0, 1])
def test_router_returns_packets_to_their_subnet(loopback: int) -> None:
    """No later table reads the flag that permits it."""
    links = [port("to-r", type="patch", peer="to-s"), DatapathPort("to-s", "patch", "r", peer="to-r")]
    router = {
        ("r", "ingress", 0): [flow(1, "1", f'outport = "to-s"; flags.loopback = {loopback}; next;')],
        ("r", "ingress", 1): [flow(1, "1", "output;")],
        ("r", "egress", 0): [flow(1, "1", "output;")],
    }
    only_by_router = ((2, 'inport == "a"', 'outport = "to-r"; output;'), (1, "1", ALLOW))
    found = examples(*only_by_router, ports=lambda: [port("a"), port("b"), *links], flows=router)
    assert bool(found) is bool(loopback)


def test_registers_and_connection_tracking() -> None:
    """Later tables read what earlier ones have written."""
    later = {("s", "ingress", 1): [flow(2, "reg0[1] == 1 && ct.new", 'outport = "b"; output;')]}
    assert examples((1, "tcp", "reg0[1] = 1; ct_next;"), flows=later)
    assert not examples((1, "tcp", "reg0[1] = 1; next;"), flows=later)
    assert not examples((1, "tcp", "reg0[2] = 1; ct_next;"), flows=later)
    copied = {("s", "ingress", 1): [flow(2, "reg0 == 10.0.0.99", 'outport = "b"; output;')]}
    (found, *_more) = examples((1, "ip4", "reg0 = ip4.dst; next;"), flows=copied)
    assert "to 10.0.0.99" in str(found)


def test_port_security() -> None:
    check = (2, "1", "reg0[15] = check_in_port_sec(); next;")
    later = {("s", "ingress", 1): [flow(2, "reg0[15] == 0 && ip4.src == 192.0.2.1", 'outport = "b"; output;')]}
    for rule, spoofed in (
        ((), True),
        ((MAC["a"],), True),
        ((f"{MAC['a']} {IP['a']}",), False),
        ((f"{MAC['a']} 192.0.2.0/24",), True),
    ):
        assert (
            bool(examples(check, ports=lambda rule=rule: [port("a", security=rule), port("b")], flows=later)) is spoofed
        )


def test_port_security_accepts_dhcp_requests() -> None:
    """A host has no address yet when it sends them."""
    check = (2, "1", "reg0[15] = check_in_port_sec(); next;")
    later = {("s", "ingress", 1): [flow(2, "reg0[15] == 0 && ip4.src == 0.0.0.0", 'outport = "b"; output;')]}
    found = examples(check, ports=lambda: [port("a", security=(f"{MAC['a']} {IP['a']}",)), port("b")], flows=later)
    assert {str(one) for one in found} == {"udp from 0.0.0.0 port 68 to 255.255.255.255 port 67"}


@pytest.mark.parametrize(("ports", "arrives"), [("22", True), ("23", False), ("20-30", True)])
def test_port_range_of_dnat_changes_each_port(ports: str, arrives: bool) -> None:
    later = {("s", "ingress", 1): [flow(2, "tcp.dst == 22", 'outport = "b"; output;')]}
    assert bool(examples((1, "tcp.dst == 80", f"ct_dnat({IP['b']},{ports});"), flows=later)) is arrives


@pytest.mark.parametrize(
    "backends", ["2001:db8::b", "[2001:db8::b]:80", '"b":2001:db8::b', "2001:db8::9,2001:db8::b; force_snat"]
)
def test_ipv6_backend(backends: str) -> None:
    """A host that has only the address of the backend."""
    balancer = (2, "ip6.dst == 2001:db8::100", f"ct_lb_mark(backends={backends});")
    later = {("s", "ingress", 1): [flow(1, "ip6.dst == 2001:db8::b", 'outport = "b"; output;')]}
    (found, *_more) = examples(balancer, flows=later, version=6)
    assert "2001:db8::100" in str(found)


@pytest.mark.parametrize(
    "actions",
    [
        "strange_action(1); next;",
        "reg0[1] = strange_function(eth.dst); next;",
        "reg0 = strange_field;",
        "next(stage=strange);",
    ],
)
def test_unknown_action(actions: str) -> None:
    model = Model({name: port(name) for name in "ab"}, flows={("s", "ingress", 0): [flow(1, "tcp", actions)]})
    with many_frames():
        assert [one.match for one in IsolationQuestion(model, ["a"], ["b"], 4, math.inf).obstacles] == ["tcp"]


def test_microflow() -> None:
    (found, *_more) = examples((1, "tcp.dst == 22 && ip4.src == 10.0.0.10", ALLOW))
    ends = f"eth.src == {MAC['a']} && eth.dst == {MAC['b']} && ip4.src == 10.0.0.10 && ip4.dst == 10.0.0.11"
    assert found.match == (
        f'inport == "a" && {ends} && ip.ttl == 64 && ip.proto == 6 && tcp.src == 49152 && tcp.dst == 22 && '
        "tcp.flags == 2"
    )


def test_datapaths_between() -> None:
    def link(one: str, other: str) -> list[DatapathPort]:
        return [
            DatapathPort(f"{one}-{other}", "patch", one, f"{other}-{one}"),
            DatapathPort(f"{other}-{one}", "patch", other, f"{one}-{other}"),
        ]

    ports = [*link("dev", "r"), *link("prod", "r"), *link("leaf", "r"), *link("alone", "r2")]
    switches = {"dev", "prod", "leaf", "alone"}
    assert datapaths_between(ports, switches, {"dev"}, {"prod"}) == {"dev", "r", "prod"}
    assert datapaths_between(ports, switches, {"dev"}, {"dev"}) == {"dev", "r"}, "a router can return packets"
    assert datapaths_between(ports, switches, {"dev"}, {"alone"}) == set()
    transit = [*ports, *link("transit", "r"), *link("transit", "r2")]
    assert datapaths_between(transit, {*switches, "transit"}, {"dev"}, {"alone"}) == {
        "dev",
        "r",
        "transit",
        "r2",
        "alone",
    }
    outside = [DatapathPort(f"{name}-net", "localnet", name) for name in ("dev", "alone")]
    assert datapaths_between([*ports, *outside], switches, {"dev"}, {"alone"}) >= {"dev", "alone"}


def test_no_members() -> None:
    assert Sets().any_of([]) == NOTHING
    assert Sets().where({}) == ALL
