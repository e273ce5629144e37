# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The document of a network: the key from which each row was made, and the raw rows of the option `document`. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ...._ovn.values import listed
from ...security_groups.text import Row

PHYSICAL_SWITCH_KEY = "uplink.network"  # the key of the switch that networks share


class SourcedDocument:
    """A document that knows the key of the options from which each row was made."""

    def __init__(self) -> None:
        self.document: dict[str, Any] = {}
        # All of these have the id of a row's dictionary.
        self._keys: dict[int, str] = {}
        self._additions: dict[int, list[str]] = {}  # the places in `document` that add to a row
        self._raw_rows: set[int] = set()  # those that only `document` has
        self._raw_parts: dict[int, Row] = {}  # the options that `document` adds to a row
        self._canonical: dict[int, Any] = {}  # keeps the values alive, so that their ids stay unique

    def of(self, key: str, row: Row) -> Row:
        """Record the key of a row that is nested in another one, and return the row."""
        self._keys[id(row)] = key
        return row

    def add(self, table: str, key: str, row: Row) -> Row:
        """Add a row of a root table, and return it."""
        self.document.setdefault(table, []).append(self.of(key, row))
        return row

    def mark_validated(self, value: Any) -> None:
        """Record that a generated row or value is valid, and spelled as the database stores it."""
        self._canonical[id(value)] = value

    def is_canonical(self, value: Any) -> bool:
        """Whether a row or value is marked as validated, and `document` has not changed it since."""
        return id(value) in self._canonical and id(value) not in self._additions

    def key_of(self, row: Row) -> str:
        """Return the key of a row; it is empty for a row that is part of another one."""
        return self._keys.get(id(row), "")

    def additions_to(self, row: Row) -> Sequence[str]:
        """Return the places in `document` that add to a row."""
        return self._additions.get(id(row), ())

    def generated(self, rows: Any) -> list[Row]:
        """Return those of some rows that were made from other keys than `document`."""
        if not isinstance(rows, list):
            return []
        return [row for row in rows if id(row) in self._keys and id(row) not in self._raw_rows]

    def has_raw_values(self, row: Row) -> bool:
        """Whether `document` gives a row more than its name and its ports."""
        return bool(self._raw_parts.get(id(row), {}).keys() - {"name", "ports"})

    def raw_part(self, row: Mapping[str, Any]) -> Mapping[str, Any]:
        """Return the options that `document` adds to a row, or the row itself if only `document` has it."""
        if id(row) in self._raw_rows:
            return row
        return self._raw_parts.get(id(row), {})

    def merge(self, raw: Mapping[str, Any]) -> None:
        """Add raw rows. One with the name of a row of the network adds to this row."""
        self._merge(self.document, raw, "document")

    def _merge(self, target: dict[str, Any], raw: Mapping[str, Any], path: str) -> None:
        for option, value in raw.items():
            old = target.get(option)
            if isinstance(value, list) and all(isinstance(entry, dict) for entry in value):
                target[option] = self._merged_rows(listed(old), value, f"{path}.{option}")
            else:
                target[option] = _merged_value(old, value)
                if isinstance(value, dict) and old is None:  # it can be a single row, such as an ACL's sample
                    self._raw_rows.add(id(value))

    def _merged_rows(self, rows: list[Any], raw_rows: list[Row], path: str) -> list[Any]:
        by_name = {row["name"]: row for row in rows if isinstance(row, dict) and row.get("name")}
        for index, raw_row in enumerate(raw_rows):
            place = f"{path}[{index}]"
            row = by_name.get(str(raw_row.get("name")))
            if row is None:
                row = self.of(place, {})
                self._raw_rows.add(id(row))
                rows.append(row)
            else:
                self._additions.setdefault(id(row), []).append(place)
            part = self._raw_parts.setdefault(id(row), {})
            for option, value in raw_row.items():
                part[option] = _merged_value(part.get(option), value)
            self._merge(row, raw_row, place)
        return rows


def _merged_value(old: Any, raw: Any) -> Any:
    """Return the value of a column: raw values add to maps and lists, and replace others."""
    if raw is None:
        return old
    if isinstance(old, dict) and isinstance(raw, dict):
        return {**old, **raw}
    if isinstance(old, list):
        return old + [entry for entry in listed(raw) if entry not in old]
    return raw
