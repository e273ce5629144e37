# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse a key that is written twice in a document. Parsers of JSON and YAML keep the last value without a warning."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from itertools import islice
from typing import Any

_TOKEN = r'("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|[{}]'  # a string, which is a key if a colon follows, or a brace


class RepeatedKey(ValueError):
    """A dictionary has different values for one key."""

    def __init__(self, key: str, first: int, second: int) -> None:
        lines = f"line {first}" if first == second else f"lines {first} and {second}"
        super().__init__(
            f"the key {json.dumps(key, ensure_ascii=False)} is written twice, in {lines}; merge the two values, "
            "or remove one"
        )


def same(first: Any, second: Any) -> bool:
    """Return whether two values are equal, also as strings: for Python, 1.10 equals 1.1, and true equals 1."""
    if isinstance(first, dict) and isinstance(second, dict):
        return first.keys() == second.keys() and all(same(value, second[key]) for key, value in first.items())
    if isinstance(first, list) and isinstance(second, list):
        return len(first) == len(second) and all(map(same, first, second))
    return str(first) == str(second)


def json_load(text: str) -> Any:
    """Return the value of a JSON document.

    :raises RepeatedKey: a value would be lost.
    """
    finished_objects = 0

    def dictionary(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        nonlocal finished_objects
        values = dict(pairs)
        if len(values) < len(pairs):
            _refuse_different_values(pairs, text, finished_objects)
        finished_objects += 1
        return values

    return json.loads(text, object_pairs_hook=dictionary)


def _refuse_different_values(pairs: list[tuple[str, Any]], text: str, earlier_objects: int) -> None:
    """Fail if a JSON object has different values for one key.

    :param earlier_objects: the number of objects in `text` that end before this one.
    """
    first_entries: dict[str, tuple[int, Any]] = {}
    for position, (key, value) in enumerate(pairs):
        first_position, first_value = first_entries.setdefault(key, (position, value))
        if first_position != position and not same(first_value, value):
            offsets = next(islice(_key_offsets(text), earlier_objects, None))
            raise RepeatedKey(key, _line_at(text, offsets[first_position]), _line_at(text, offsets[position]))


def _line_at(text: str, offset: int) -> int:
    return text.count("\n", 0, offset) + 1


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
