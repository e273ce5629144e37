# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ranges in names, as in an inventory: `web-[1:3]`, `node-[01:12]`, `db-[a:c]`. Pure."""

from __future__ import annotations

import re
from collections.abc import Collection
from itertools import product
from typing import Any

from .values import InvalidPolicy, excerpt, expect

MOST_NAMES = 100_000
_RANGE = re.compile(r"\[([^\[\]]*)\]")
_NUMBERS = re.compile(r"([0-9]{1,9}):([0-9]{1,9})(?::([1-9][0-9]{0,8}))?")
_LETTERS = re.compile(r"[a-z]:[a-z]|[A-Z]:[A-Z]")


def has_range(name: Any) -> bool:
    """Whether a name stands for several."""
    return isinstance(name, str) and "[" in name


def names_in_range(name: str, place: str) -> list[str]:
    """Return the names for which a name stands; without a range, only itself."""
    parts: list[Collection[str]] = []
    count = 1
    for index, part in enumerate(_RANGE.split(name)):
        is_range = index % 2 == 1
        parts.append(_members(part, name, place) if is_range else [part])
        count *= len(parts[-1])
        _expect_few(count, name, place)
    return ["".join(words) for words in product(*parts)]


def _members(written: str, name: str, place: str) -> list[str]:
    """Return the texts for which the inside of one pair of brackets stands."""
    numbers = _NUMBERS.fullmatch(written)
    if numbers:
        first, last, step = numbers.groups("1")
        counted = range(int(first), int(last) + 1, int(step))
        _expect_few(len(counted), name, place)
        width = len(first) if first.startswith("0") else 0
        members = [str(number).zfill(width) for number in counted]
    elif _LETTERS.fullmatch(written):
        members = [chr(code) for code in range(ord(written[0]), ord(written[-1]) + 1)]
    else:
        raise InvalidPolicy(
            f"{excerpt(name)} has no valid range", option=place, remedy="write it as [1:20], [01:20] or [a:f]"
        )
    expect(bool(members), place, f"{name} must have a range from a lower to a higher value")
    return members


def _expect_few(count: int, name: str, place: str) -> None:
    expect(
        count <= MOST_NAMES, place, f"{excerpt(name)} must stand for at most {MOST_NAMES:,} names", "shorten the range"
    )
