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
        fitting = [position for position, row in enumerate(found) if fits(wanted[index], row)]
        free = next((position for position in fitting if position not in taken), None)
        for position in [free] if free is not None else fitting:
            if position not in seen:
                seen.add(position)
                # the desired row that has it takes another one, if possible
                if position not in taken or place(taken[position], seen):
                    taken[position] = index
                    return True
        return False

    for index in range(len(wanted)):
        place(index, set())
    pairs: list[Optional[Found]] = [None] * len(wanted)
    for position, index in taken.items():
        pairs[index] = found[position]
    rest = iter([row for position, row in enumerate(found) if change and position not in taken])
    return [next(rest, None) if row is None else row for row in pairs]
