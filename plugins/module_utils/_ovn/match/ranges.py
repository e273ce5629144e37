# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sets of numbers, as ascending ranges that do not touch: ((lowest, highest), ...)."""

from __future__ import annotations

from collections.abc import Iterable

Ranges = tuple[tuple[int, int], ...]


def compared(relation: str, given: Iterable[tuple[int, int]], whole: int) -> Ranges:
    """Return the numbers from 0 to `whole` for which a comparison is true.

    :param given: the ranges to compare with: `==` needs to be true for one of them, `!=` for all. Other relations take
        a single number.
    """
    ranges = _merged(given)
    if relation == "==":
        return ranges
    if relation == "!=":
        return _others(ranges, whole)
    ((number, _same),) = ranges
    below, above = ((0, number),), ((number, whole),)
    return {"<=": below, ">=": above, "<": _others(above, whole), ">": _others(below, whole)}[relation]


def common(one: Ranges, other: Ranges) -> Ranges:
    """Return the numbers that are in both sets."""
    found = []
    first, second = 0, 0
    while first < len(one) and second < len(other):
        lowest, highest = max(one[first][0], other[second][0]), min(one[first][1], other[second][1])
        if lowest <= highest:
            found.append((lowest, highest))
        if one[first][1] < other[second][1]:
            first += 1
        else:
            second += 1
    return tuple(found)


def fixed(ranges: Ranges, whole: int) -> int:
    """Return a mask of the bits that all numbers in the ranges have in common."""
    first, mask = ranges[0][0], whole
    for lowest, highest in ranges:
        mask &= ~(first ^ lowest) & (-1 << (lowest ^ highest).bit_length())
    return mask


def _merged(given: Iterable[tuple[int, int]]) -> Ranges:
    found: list[tuple[int, int]] = []
    for lowest, highest in sorted(given):
        if found and lowest <= found[-1][1] + 1:
            found[-1] = found[-1][0], max(found[-1][1], highest)
        else:
            found.append((lowest, highest))
    return tuple(found)


def _others(ranges: Ranges, whole: int) -> Ranges:
    edges = [-1, *(edge for pair in ranges for edge in pair), whole + 1]
    return tuple([(low + 1, high - 1) for low, high in zip(edges[::2], edges[1::2]) if low + 1 < high])
