# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option `managed_elsewhere`: columns and keys that `exact` leaves alone in existing rows. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import NamedTuple

from ...._base.errors import InvalidValue
from ..document.kinds import BY_TABLE, Kind, plural

_FORM = re.compile(r"(?:(\w+)\.)?(\w+)(?::(.+))?")


class ColumnKey(NamedTuple):
    """A column of a table, or one key in it."""

    table: str
    column: str
    key: str = ""


def places(entries: Iterable[str]) -> frozenset[ColumnKey]:
    """Return the places that entries such as `Logical_Switch_Port.options:requested-chassis` name.

    :raises InvalidValue: an entry names no column of a document.
    """
    named: set[ColumnKey] = set()
    for entry in entries:
        named.update(_places_of(entry))
    return frozenset(named)


def _places_of(entry: str) -> list[ColumnKey]:
    form = _FORM.fullmatch(entry)
    if not form:
        raise _invalid(f'"{entry}" is not valid', "write [TABLE.]COLUMN[:KEY], such as options:requested-chassis")
    table, option, key = form.groups("")
    kinds = [kind for name, kind in BY_TABLE.items() if table.lower() in ("", name.lower(), plural(name))]
    if not kinds:
        raise _invalid(f'"{entry}": {table} is not a table', f"it must be one of {', '.join(sorted(BY_TABLE))}")
    named = []
    for kind in kinds:
        if column := _column(kind, option, is_map=bool(key)):
            named.append(ColumnKey(kind.entity.table, column, key))
    if not named:
        what = "a map" if key else "a column"
        raise _invalid(f'"{entry}": {option} is not {what} of {table or "any table"}', "check the spelling")
    return named


def _invalid(problem: str, remedy: str) -> InvalidValue:
    return InvalidValue(problem, option="managed_elsewhere", remedy=remedy)


def _column(kind: Kind, option: str, is_map: bool) -> str:
    """Return the column for an option; empty if there is none."""
    column = kind.options.get(option)
    if column and not column.key and (column.type == "dict" or not is_map):
        return column.name
    return kind.branches[option].column if option in kind.branches and not is_map else ""
