# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Priorities of gateway chassis when chassis are drained and restored in any order."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.columns import DRAIN_KEY
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.priorities import GatewayMember, arrange
from hypothesis import given
from hypothesis import strategies as st

NAMES = ["gw1", "gw2", "gw3", "gw4", "gw5"]
ORIGINALS = st.lists(st.integers(0, 8) | st.integers(0, 32000), min_size=1, max_size=len(NAMES))


def members(originals: list[int]) -> list[GatewayMember]:
    return [GatewayMember(name, name, priority, {"rack": "7"}) for name, priority in zip(NAMES, originals)]


def drained(rows: list[GatewayMember], names: set[str]) -> list[GatewayMember]:
    """Return the rows while exactly these chassis are drained."""
    wanted = arrange(rows, names)
    kept = [{key: value for key, value in row.external_ids.items() if key != DRAIN_KEY} for row in rows]
    notes = [{} if wanted[row.uuid][1] is None else {DRAIN_KEY: str(wanted[row.uuid][1])} for row in rows]
    return [
        GatewayMember(row.uuid, row.chassis, wanted[row.uuid][0], {**ids, **note})
        for row, ids, note in zip(rows, kept, notes)
    ]


@given(ORIGINALS, st.lists(st.sets(st.sampled_from(NAMES)), max_size=4))
def test_drained_chassis_are_last_and_can_be_restored(originals: list[int], history: list[set[str]]) -> None:
    before = rows = members(originals)
    for names in history:
        rows = drained(rows, names)
        assert {row.chassis for row in rows if row.drained} == names & {row.chassis for row in rows}
        assert [row.original for row in rows] == originals
        there = [row for row in rows if not row.drained]
        assert all(row.priority < other.priority for row in rows if row.drained for other in there)
        for one in there:
            assert 0 <= one.priority <= 32767
            for other in there:  # the order of the others remains, with equal priorities
                assert (one.original > other.original) == (one.priority > other.priority)
        assert drained(rows, names) == rows
    assert drained(rows, set()) == before


def test_priorities_of_others_remain() -> None:
    rows = drained(members([20, 0]), {"gw1"})
    assert [(row.priority, row.external_ids[DRAIN_KEY]) for row in rows] == [(0, "drained 20 0"), (1, "raised 0 1")]
    rows = [GatewayMember(row.uuid, row.chassis, 50 + row.priority, row.external_ids) for row in rows]
    assert [row.drained for row in rows] == [False, False]
    assert [(row.priority, row.external_ids) for row in drained(rows, set())] == [
        (50, {"rack": "7"}),
        (51, {"rack": "7"}),
    ]
