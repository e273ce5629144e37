# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option `managed_elsewhere`: columns and keys that `exact` leaves alone in existing rows. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import NamedTuple

from ..._base.errors import InvalidValue
from .kinds import BY_TABLE, Kind, plural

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
    found: set[ColumnKey] = set()
    for entry in entries:
        form = _FORM.fullmatch(entry)
        if not form:
            raise InvalidValue(
                f'"{entry}" is not valid',
                option="managed_elsewhere",
                remedy="write [TABLE.]COLUMN[:KEY], such as options:requested-chassis",
            )
        table, option, key = form.groups("")
        kinds = [kind for name, kind in BY_TABLE.items() if table.lower() in ("", name.lower(), plural(name))]
        if not kinds:
            raise InvalidValue(
                f'managed_elsewhere: "{entry}": {table} is not a table; it must be one of {", ".join(sorted(BY_TABLE))}'
            )
        some = {
            ColumnKey(kind.entity.table, column, key) for kind in kinds if (column := _column(kind, option, bool(key)))
        }
        if not some:
            what = "a map" if key else "a column"
            raise InvalidValue(
                f'managed_elsewhere: "{entry}": {option} is not {what} of {table or "any table"}; check the spelling'
            )
        found |= some
    return frozenset(found)


def _column(kind: Kind, option: str, is_map: bool) -> str:
    """Return the column for an option; empty if there is none."""
    column = kind.options.get(option)
    if column and not column.key and (column.type == "dict" or not is_map):
        return column.name
    return kind.branches[option].column if option in kind.branches and not is_map else ""
