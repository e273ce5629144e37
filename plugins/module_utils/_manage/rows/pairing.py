# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pair desired rows with existing ones, if nothing identifies them uniquely. Pure."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Optional, TypeVar

Wanted = TypeVar("Wanted")
Found = TypeVar("Found")


def match(
    wanted: Sequence[Wanted], found: Sequence[Found], fits: Callable[[Wanted, Found], bool], change: bool = False
) -> list[Optional[Found]]:
    """Return for each desired row an existing row that fits, or `None`. As many as possible get one.

    A partial description can fit several existing rows. Taking the first one could leave another desired row without
    its only match, and so change rows without need.

    :param change: the rows have no identity. Pair the remaining ones too, so that existing rows are changed rather than
        replaced.
    """
    taken: dict[int, int] = {}  # position in found to position in wanted

    def place(index: int, seen: set[int]) -> bool:
        """Give a desired row a free row that fits; or a taken one, whose desired row then gets another one."""
        fitting = [position for position, row in enumerate(found) if fits(wanted[index], row)]
        for position in fitting:
            if position not in taken:
                taken[position] = index
                return True
        for position in fitting:
            if position not in seen:
                seen.add(position)
                if place(taken[position], seen):
                    taken[position] = index
                    return True
        return False

    for index in range(len(wanted)):
        place(index, set())
    pairs: list[Optional[Found]] = [None] * len(wanted)
    for position, index in taken.items():
        pairs[index] = found[position]
    if change:
        _fill_gaps(pairs, [row for position, row in enumerate(found) if position not in taken])
    return pairs


def _fill_gaps(pairs: list[Optional[Found]], remaining: list[Found]) -> None:
    gaps = [index for index, row in enumerate(pairs) if row is None]
    for index, row in zip(gaps, remaining):
        pairs[index] = row
