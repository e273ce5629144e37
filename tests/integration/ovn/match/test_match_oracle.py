# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The collection's parser for matches agrees with OVN's own parser, in each release.

`make fuzz` compares many more expressions. MATCHES sets their number, and MATCHES_SEED the seed.
"""

from __future__ import annotations

import os
import random
from collections.abc import Iterator
from itertools import islice
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.check import KnownSets, MatchError, check
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.fields import FIELDS
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.warnings import never
from ansible_collections.northbound.ovn.tests.support.generators.matches import Writer
from ansible_collections.northbound.ovn.tests.support.judges.match_oracle import ADDRESS_SETS, PORT_GROUPS, Oracle
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.unit.ovn.match.test_match import VALID, WRONG

COUNT = int(os.environ.get("MATCHES") or 1500)
SEED = int(os.environ.get("MATCHES_SEED") or random.randrange(10**9))
NAMES = KnownSets(ADDRESS_SETS, PORT_GROUPS)


@pytest.fixture(scope="module", params=suites(), name="oracle")
def _oracle(request: pytest.FixtureRequest, session_directory: Path) -> Iterator[Oracle]:
    oracle = Oracle(session_directory, request.param)
    yield oracle
    oracle.stop()


def complaint(text: str, release: str) -> str:
    """Return the error message of the collection's parser."""
    try:
        check(text, NAMES, release)
    except MatchError as e:
        return str(e)
    return ""


def test_every_field(oracle: Oracle) -> None:
    """Each field has the width and the type of the table, in the releases of the table."""
    for field in FIELDS.values():
        there = not field.lacks(oracle.release)
        answer = oracle.verdict(f"{field.name}[{field.width or 1}] == 1").complaint
        assert ("expecting field name" not in answer) is there, f"{field.name}: {answer}"
        if there:
            assert (f"of {field.width}-bit field" if field.width else "subfield of string field") in answer, (
                f"{field.name}: {answer}"
            )
            answer = oracle.verdict(f"{field.name} < {1 if field.width else chr(34) * 2}").complaint
            assert (f"with {field.level} field" in answer) is (field.level != "ordinal"), f"{field.name}: {answer}"


@pytest.mark.parametrize("valid", [True, False])
def test_cases(oracle: Oracle, valid: bool) -> None:
    for text in VALID if valid else [text for text, _column, _words in WRONG]:
        # these sets and groups do not exist, so OVN must reject them
        known = text.replace("@web", "@pg").replace("$admins", "$v4").replace("@admins", "@pg")
        verdict = oracle.verdict(known)
        assert verdict.valid is valid, f"{text}: {verdict}"


@pytest.mark.slow
@pytest.mark.generated
def test_random_expressions(oracle: Oracle) -> None:
    """Both parsers accept the same expressions, and the collection warns only about those that no packet can match."""
    valid = 0
    for text in islice((text for text in Writer(SEED).texts() if "^" not in text), COUNT):
        verdict = oracle.verdict(text)
        ours = complaint(text, oracle.release)
        assert verdict.valid is not bool(ours), (
            f"seed {SEED}: {text!r}: OVN {oracle.release} returns {verdict.complaint!r}, and the collection {ours!r}"
        )
        if verdict.valid and text not in oracle.daemon_failures:
            valid += 1
            node = check(text, NAMES)
            assert node is not None
            assert verdict.contradictory or not never(node), f"seed {SEED}: {text!r} can match a packet"
    assert COUNT * 0.2 < valid < COUNT * 0.8, "there are valid and invalid expressions"
    assert len(oracle.daemon_failures) <= COUNT // 500, oracle.daemon_failures


def test_daemon_agrees_with_logical_flows(oracle: Oracle) -> None:
    """The fast way to OVN's result is reliable."""
    texts = islice((text for text in Writer(SEED + 1).texts() if "^" not in text), max(40, COUNT // 100))
    for text in ["ip4", "ip4 &&", "inport == @pg && ip4.src == $v4", "inport == @web", *texts]:
        assert oracle.verdict(text).valid is oracle.logical_flow(text).valid, f"seed {SEED}: {text!r}"


def test_contradictions(oracle: Oracle) -> None:
    """OVN detects the same contradictions."""
    for text in (
        "ip4.src == 10.0.0.1 && ip6.dst == ::1",
        "tcp && udp",
        "ct.new && !ct.new",
        "80 >= tcp.dst >= 90",
        'inport == "a" && inport == "b"',
    ):
        assert oracle.verdict(text).contradictory, text
    assert not oracle.verdict("!ip.later_frag && arp").contradictory
