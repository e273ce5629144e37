# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The check of ACLs for `refuse` agrees with OVN's own parser on the packets that several rules match."""

from __future__ import annotations

import itertools
import random
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.acl_conflicts import (
    AclRule,
    contradictions,
    unprotected,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.lexer import tokens
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.satisfiable import Contents
from ansible_collections.northbound.ovn.tests.integration.ovn.match.test_match_oracle import SEED
from ansible_collections.northbound.ovn.tests.support.judges.match_oracle import ADDRESS_SETS, PORT_GROUPS, Oracle
from ansible_collections.northbound.ovn.tests.support.programs import suites

RULES = 60
CONTENTS = Contents(
    {name: frozenset(ports) for name, ports in PORT_GROUPS.items()},
    {name: name for name in ("p", "q", "r")},
    {name: [tokens(address)[0].value for address in addresses] for name, addresses in ADDRESS_SETS.items()},
)
# The parts of rules. The packets below cover every combination of two parts.
PORTS = ("", 'outport == "p"', 'outport == {"p", "r"}', "outport == @pg", 'outport == "q"')
SOURCES = (
    *("", "", "ip4", "ip6", "ip", "ip6.src == $v6"),
    *("ip4.src == $v4", "ip4.src == 10.0.0.0/16", "ip4.src != 10.0.0.0/24", "ip4.src == {10.0.0.1, 192.0.2.1}"),
)
PROTOCOLS = (
    *("", "tcp", "udp", "icmp4", "icmp", "udp.dst == 53"),
    *("tcp.dst == 22", "tcp.dst == {22, 443}", "20 <= tcp.dst < 100", "tcp.dst != 80", "!(tcp.dst == 22)"),
)


def packets() -> Iterator[str]:
    for port in "pqrs":
        at = f'outport == "{port}"'
        yield f"{at} && eth.type == 0x806"
        for source in (
            "10.0.0.1",
            "10.0.0.9",
            "10.0.1.7",
            "10.0.9.9",
            "192.0.2.1",
            "198.51.100.1",
            "2001:db8::1",
            "2001:db8:9::1",
        ):
            six = ":" in source
            ip = f"{at} && eth.type == {'0x86dd' if six else '0x800'} && ip{6 if six else 4}.src == {source}"
            yield f"{ip} && ip.proto == {58 if six else 1}"
            yield from (f"{ip} && ip.proto == 6 && tcp.dst == {number}" for number in (22, 53, 80, 443, 8080))
            yield from (f"{ip} && ip.proto == 17 && udp.dst == {number}" for number in (22, 53))


@pytest.fixture(scope="module", params=suites(), name="oracle")
def _oracle(request: pytest.FixtureRequest, session_directory: Path) -> Iterator[Oracle]:
    oracle = Oracle(session_directory, request.param)
    yield oracle
    oracle.stop()


def rule(match: str, action: str) -> AclRule:
    row = {"direction": "to-lport", "priority": 1, "match": match, "action": action, "name": None, "options": {}}
    return AclRule("home", match, row, CONTENTS)


@pytest.mark.slow
@pytest.mark.generated
def test_rules_and_packets(oracle: Oracle) -> None:
    dice = random.Random(SEED)
    all_of = [" && ".join(filter(None, terms)) or "1" for terms in itertools.product(PORTS, SOURCES, PROTOCOLS)]
    matches = ["1", "ip", "outport == @pg", *dice.sample(all_of, RULES)]
    taken = {
        match: {packet for packet in packets() if not oracle.verdict(f"({match}) && {packet}").contradictory}
        for match in matches
    }
    seen = set()
    for one, other in itertools.permutations(matches, 2):
        shares = bool(list(contradictions([rule(one, "allow"), rule(other, "drop")])))
        assert shares is bool(taken[one] & taken[other]), f"seed {SEED}: {one} and {other}"
        covered = not list(unprotected([rule(one, "allow"), rule(other, "drop")], ["home"]))
        assert covered is (taken[one] <= taken[other]), f"seed {SEED}: {one} within {other}"
        seen.add((shares, covered))
    for _case in range(2000):
        one, *others = dice.sample(matches, 4)
        covered = not list(unprotected([rule(one, "allow"), *(rule(other, "reject") for other in others)], ["home"]))
        assert covered is (taken[one] <= set().union(*(taken[other] for other in others))), (
            f"seed {SEED}: {one} within {others}"
        )
    assert len(seen) >= 3, "there are rules of every kind"
