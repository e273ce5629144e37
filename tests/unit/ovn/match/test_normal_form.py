# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Spellings of one match have the same normal form, and different matches do not."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.normal_form import normal_form
from ansible_collections.northbound.ovn.tests.support.generators.spellings import MATCHES

SPELLINGS = [
    *MATCHES,
    ("ip4 || (tcp || udp)", "udp || ip4 || tcp"),
    ("ip4 && tcp && udp",),
    ("ct.est", "ct.est == 1", "ct.est != 0", "!(!ct.est)"),
    ("!ct.est", "ct.est == 0"),
    ("!(ct.est && ct.rpl)", "!ct.rpl || !ct.est"),
    ("!ct.est && !ct.rpl",),
    ("tcp.src < 80", "!(tcp.src >= 80)", "80 > tcp.src"),
    ("tcp.src <= 80",),
    ("reg0[1]",),
    ("reg0[2]",),
    ("1", "!0"),
    ("0",),
    ('inport == "a b"', 'inport == "a\\u0020b"'),
    ('inport == "ab"',),
    ('inport == "AB"',),
    ("inport == @ab",),
    ('is_chassis_resident("a")',),
    ('!is_chassis_resident("a")',),
    ("ip4.src == ^office", "ip4.src==^office /* a template */"),
    ("ip4.src == ^home",),
    ("no.such.field == 1", "no.such.field==1"),
    ("ip4 & tcp",),
    ("ip4 & udp",),
]


@pytest.mark.parametrize("spellings", SPELLINGS, ids=lambda spellings: spellings[0])
def test_spellings_are_equal(spellings: tuple[str, ...]) -> None:
    assert len(set(map(normal_form, spellings))) == 1


def test_other_matches_differ() -> None:
    assert len({normal_form(spellings[0]) for spellings in SPELLINGS}) == len(SPELLINGS)
