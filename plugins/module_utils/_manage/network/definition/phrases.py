# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The words for lists of names and ports. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from itertools import groupby

from ...._ovn.network.records import PortForward
from ...._ovn.network.rule_text import range_text

MANY = 10  # longer lists of names use ranges, and more changes of the same kind share a line
_NUMBERED = re.compile(r"(.*?)([0-9]{1,18})", re.DOTALL)


def natural_order(name: str) -> tuple[str, int, str]:
    """Return the key that sorts web-2 before web-10."""
    numbered = _NUMBERED.fullmatch(name)
    return (numbered[1], int(numbered[2]), name) if numbered else (name, -1, name)


def _runs(numbers: Iterable[int]) -> Iterator[tuple[int, int]]:
    """Return the first and the last number of each run in ascending numbers."""
    for _offset, run in groupby(enumerate(numbers), lambda entry: entry[1] - entry[0]):
        members = [number for _position, number in run]
        yield members[0], members[-1]


def names_text(names: Iterable[str]) -> str:
    """Return a list of names. A long one has ranges such as `web-[1:20]`."""
    ordered = sorted(map(natural_order, names))
    if len(ordered) <= MANY:
        return ", ".join(name for _stem, _number, name in ordered)
    parts = []
    for (stem, _width), entries in groupby(ordered, lambda key: (key[0], _padded_width(*key))):
        by_number = {number: name for _stem, number, name in entries}
        for first, last in _runs(by_number):
            if first == last:
                parts.append(by_number[first])
            else:
                parts.append(f"{stem}[{by_number[first].removeprefix(stem)}:{by_number[last].removeprefix(stem)}]")
    return ", ".join(parts)


def difference_text(old: Iterable[str], new: Iterable[str]) -> str:
    """Return the entries that a list gains and loses."""
    before = set(old)
    after = set(new)
    differences = {"with": after - before, "without": before - after}
    return ", ".join(f"{word} {names_text(names)}" for word, names in differences.items() if names)


def _padded_width(stem: str, number: int, name: str) -> int:
    """Return the number of digits of a name with leading zeros, and otherwise 0."""
    return 0 if name == f"{stem}{number}" else len(name) - len(stem)


def ports_text(ports: Iterable[int]) -> str:
    """Return ascending ports, with ranges."""
    return ", ".join(range_text(*run) for run in _runs(ports))


def forward_texts(forwards: Iterable[PortForward]) -> Iterator[str]:
    """Return the words for forwards, one text for each range."""
    for (protocol, shift), alike in groupby(sorted(forwards), lambda port: (port.protocol, port.inner - port.outer)):
        for first, last in _runs(forward.outer for forward in alike):
            yield f"{protocol} {range_text(first, last)} to port {range_text(first + shift, last + shift)}"
