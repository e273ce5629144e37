# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The placements with which a sandbox tests workloads whose chassis is unknown."""

from __future__ import annotations

from itertools import combinations

from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.chassis import Place
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.other_placements import (
    chassis_of_ports,
    other_placements,
    shares_chassis,
)
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.placement import HYPERVISOR, Layout

FREE = [f"vm-{number}" for number in range(30)]
PLACES = Layout(
    [Place(HYPERVISOR, [*FREE, "metadata"], [], HYPERVISOR), Place("hv1", ["db", "web", "metadata"], [], "hv1")],
    movable=frozenset(FREE),
    everywhere=frozenset({"metadata"}),
)


def test_each_pair_is_together_and_apart_in_few_layouts() -> None:
    pairs = list(combinations([*FREE, "db"], 2))
    layouts = [PLACES, *other_placements(PLACES, pairs)]
    homes = [chassis_of_ports(places) for places in layouts]
    for pair in pairs:
        assert {shares_chassis(of_layout, pair) for of_layout in homes} == {True, False}
    assert {of_layout["db"] for of_layout in homes} == {"hv1"}
    assert all("metadata" in place.ports for places in layouts for place in places.chassis)
    assert len(layouts) <= 6


def test_placed_ports_need_no_other_layout() -> None:
    assert not list(other_placements(PLACES, [("db", "web"), ("metadata", "vm-1")]))
