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
    ranges = merged(given)
    if relation == "==":
        return ranges
    if relation == "!=":
        return _others(ranges, whole)
    ((number, _same),) = ranges
    below = ((0, number),)
    above = ((number, whole),)
    return {"<=": below, ">=": above, "<": _others(above, whole), ">": _others(below, whole)}[relation]


def common(one: Ranges, other: Ranges) -> Ranges:
    """Return the numbers that are in both sets."""
    shared = []
    first = 0
    second = 0
    while first < len(one) and second < len(other):
        lowest = max(one[first][0], other[second][0])
        highest = min(one[first][1], other[second][1])
        if lowest <= highest:
            shared.append((lowest, highest))
        if one[first][1] < other[second][1]:
            first += 1
        else:
            second += 1
    return tuple(shared)


def fixed(ranges: Ranges, whole: int) -> int:
    """Return a mask of the bits that all numbers in the ranges have in common."""
    first = ranges[0][0]
    mask = whole
    for lowest, highest in ranges:
        mask &= ~(first ^ lowest) & (-1 << (lowest ^ highest).bit_length())
    return mask


def merged(given: Iterable[tuple[int, int]]) -> Ranges:
    """Return ranges in any order as a set."""
    ranges: list[tuple[int, int]] = []
    for lowest, highest in sorted(given):
        if ranges and lowest <= ranges[-1][1] + 1:
            ranges[-1] = ranges[-1][0], max(ranges[-1][1], highest)
        else:
            ranges.append((lowest, highest))
    return tuple(ranges)


def _others(ranges: Ranges, whole: int) -> Ranges:
    """Return the numbers from 0 to `whole` that are not in the ranges."""
    gaps = []
    start = 0
    for lowest, highest in ranges:
        if start < lowest:
            gaps.append((start, lowest - 1))
        start = highest + 1
    if start <= whole:
        gaps.append((start, whole))
    return tuple(gaps)
