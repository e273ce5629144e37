# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the expectations that a large site only simulates, because a change does not concern their networks."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import Any, Optional

from ..._base.ovsdb.changes import Operation, selected_uuid
from ..._base.ovsdb.staged import StagedClient
from ..._ovn.slice.change import Uuids, concerned_islands
from ..._ovn.slice.finder import IslandFinder
from ..._ovn.slice.island import Island
from ..._ovn.slice.outline import NoSlice, SiteOutline
from ..._verify.reachability.islands import NamedIslands
from ..sandbox_site import MOST_PORTS


def unaffected_expectations(staged: StagedClient, expectations: Sequence[dict[str, Any]]) -> list[int]:
    """Return their numbers, or none if a sandbox can hold the networks of all expectations."""
    after = SiteOutline(staged)
    if len(after.datapath_of) <= MOST_PORTS:
        return []
    names = NamedIslands(IslandFinder(after), None)
    named = [_islands_of(names, entry, number) for number, entry in enumerate(expectations)]
    if all(named) and sum(island.size for island in set[Island]().union(*filter(None, named))) <= MOST_PORTS:
        return []

    try:
        concerned = concerned_islands(SiteOutline(staged.unchanged()), after, _written_rows(staged.writes))
    except NoSlice:
        return []
    return [number for number, islands in enumerate(named) if islands and islands.isdisjoint(concerned)]


def _islands_of(names: NamedIslands, expectation: dict[str, Any], number: int) -> Optional[set[Island]]:
    """Return the islands that an expectation names; `None` if its packets can pass any."""
    try:
        return names.of_expectation(expectation, number)
    except NoSlice:
        return None


def _written_rows(writes: Iterable[Operation]) -> Uuids:
    rows: Uuids = defaultdict(set)
    for operation in writes:
        rows[operation["table"]].add(operation.get("uuid") or selected_uuid(operation["where"]))
    return rows
