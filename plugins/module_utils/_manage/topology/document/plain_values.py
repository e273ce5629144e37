# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize options that need no conversion. Most values of a large document take this path. Pure."""

from __future__ import annotations

from typing import Any, Callable, Optional

from ...._ovn.match.columns import matches_in
from ...._ovn.tables.declare import Column, Entity
from ...._ovn.tables.forms import Check
from ...rows import typed
from ...rows.desired import OTHERS

Test = Callable[[Any], bool]
_TYPES = {"int": int, "bool": bool}


def test_of(entity: Entity, column: Column) -> Optional[Test]:
    """Return a test for the values that are stored as they are; `None` if an option always needs conversion.

    The test raises ValueError for some of the invalid values.
    """
    check: Optional[Check] = column.ref.check if column.ref else column.check
    check = getattr(check, "write", check)  # avoids a call for most checks
    if column.key or column.match or column.option != column.name:
        return None
    if column.type in _TYPES and not check:
        return lambda value: value.__class__ is _TYPES[column.type]
    if column.type == "str":
        return _text(column.choices, check)
    if column.type == "list" and column.elements == "str" and not column.choices:
        return _list(check)
    if column.type == "dict" and column.values == "str" and not (column.choices or column.key_check or column.ref):
        return _map(column, _special_keys(entity, column))
    return None


def _special_keys(entity: Entity, column: Column) -> frozenset[str]:
    """Return the keys of a map that are not simply stored: those of daemons, and those with their own option."""
    with_options = [other.key or "" for other in entity.columns if other.name == column.name]
    return frozenset({OTHERS, *column.daemon_keys, *with_options})


def _text(choices: tuple[str, ...], check: Optional[Check]) -> Test:
    if choices:
        return lambda value: value.__class__ is str and value in choices
    if check:
        return lambda value: value.__class__ is str and value != "" and check(value) == value
    return lambda value: value.__class__ is str


def _list(check: Optional[Check]) -> Test:
    def test(value: Any) -> bool:
        if value.__class__ is not list or len(value) > typed.MOST_ELEMENTS:
            return False
        for text in value:
            if text.__class__ is not str or (check and check(text) != text):
                return False
        return len(value) == 1 or value == sorted(set(value))

    return test


def _map(column: Column, special_keys: frozenset[str]) -> Test:
    def test(value: Any) -> bool:
        if (
            value.__class__ is not dict
            or not 0 < len(value) <= typed.MOST_ELEMENTS
            or not special_keys.isdisjoint(value)
        ):
            return False
        for key, text in value.items():
            if key.__class__ is not str or text.__class__ is not str:
                return False
            check = column.check_of(key)
            if check and check(text) != text:
                return False
        return not matches_in(column, value)

    return test
