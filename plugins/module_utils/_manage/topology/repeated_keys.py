# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse a key that is written twice in a document. Parsers of JSON and YAML keep the last value without a warning."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

_TOKEN = r'("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|[{}]'  # a text, which is a key if a colon follows, or a brace


class RepeatedKey(ValueError):
    """A dictionary has different values for one key."""

    def __init__(self, key: str, first: int, second: int) -> None:
        lines = f"line {first}" if first == second else f"lines {first} and {second}"
        super().__init__(
            f"the key {json.dumps(key, ensure_ascii=False)} is written twice, in {lines}; merge the two values, "
            "or remove one"
        )


def same(one: Any, other: Any) -> bool:
    """Return whether two values are equal, also as texts: for Python, 1.10 equals 1.1, and true equals 1."""
    if isinstance(one, dict) and isinstance(other, dict):
        return one.keys() == other.keys() and all(same(value, other[key]) for key, value in one.items())
    if isinstance(one, list) and isinstance(other, list):
        return len(one) == len(other) and all(map(same, one, other))
    return str(one) == str(other)


def json_load(text: str) -> Any:
    """Return the value of a JSON document.

    :raises RepeatedKey: a value would be lost.
    """
    count = 0

    def dictionary(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        nonlocal count
        count += 1
        found = dict(pairs)
        if len(found) < len(pairs):
            places: dict[str, int] = {}
            for place, (key, value) in enumerate(pairs):
                first = places.setdefault(key, place)
                if first != place and not same(pairs[first][1], value):
                    offsets = next(offsets for number, offsets in enumerate(_key_offsets(text), 1) if number == count)
                    raise RepeatedKey(key, *(text.count("\n", 0, offsets[index]) + 1 for index in (first, place)))
        return found

    return json.loads(text, object_pairs_hook=dictionary)


def _key_offsets(text: str) -> Iterator[list[int]]:
    """Yield the offsets of the keys of each JSON object, in the order in which the objects end."""
    unfinished: list[list[int]] = []
    for token in re.finditer(_TOKEN, text):
        if token[0] == "{":
            unfinished.append([])
        elif token[0] == "}":
            yield unfinished.pop()
        elif token[2]:
            unfinished[-1].append(token.start())
