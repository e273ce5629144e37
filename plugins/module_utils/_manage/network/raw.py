# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Merge the option `document` into the rows of a network, and lead the places in messages back to the user's keys.

Pure.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from ..._base.addresses import host, number_of
from ..._ovn.values import listed
from ..security_groups.text import Row

_WITH_ADDRESSES = ("addresses", "networks", "external_ip", "vips", "virtual-ip")
_PATH = re.compile(r"(?<![\w.])[a-z_]+\[\d+\](?:\.[a-z_]+\[\d+\])*")
_STEP = re.compile(r"([a-z_]+)\[(\d+)\]")


class SourcedDocument:
    """A document that knows the key of the options from which each row was made."""

    def __init__(self) -> None:
        self.document: dict[str, Any] = {}
        self._keys: dict[int, str] = {}
        self._extended: dict[int, list[str]] = {}  # the places in `document` that add to a row
        self._with_raw_values: set[int] = set()

    def of(self, key: str, row: Row) -> Row:
        """Record the key of a row that is nested in another one, and return the row."""
        self._keys[id(row)] = key
        return row

    def add(self, table: str, key: str, row: Row) -> Row:
        """Add a row of a root table, and return it."""
        self.document.setdefault(table, []).append(self.of(key, row))
        return row

    def key_of(self, row: Row) -> str:
        """Return the key of a row; it is empty for a row that is part of another one."""
        return self._keys.get(id(row), "")

    def generated(self, rows: Any) -> list[Row]:
        """Return those of some rows that were made from other keys than `document`."""
        if not isinstance(rows, list):
            return []
        return [row for row in rows if self.key_of(row) and not self.key_of(row).startswith("document")]

    def has_raw_values(self, row: Row) -> bool:
        """Whether `document` gives a row more than its name and its ports."""
        return id(row) in self._with_raw_values

    def merge(self, raw: Mapping[str, Any]) -> None:
        """Add raw rows. One with the name of a row of the network adds to this row."""
        self._merge(self.document, raw, "document")

    def _merge(self, own: dict[str, Any], raw: Mapping[str, Any], path: str) -> None:
        for option, value in raw.items():
            old = own.get(option)
            if isinstance(value, list) and all(isinstance(one, dict) for one in value):
                rows = own[option] = [*listed(old)]
                named = {row.get("name"): row for row in rows if isinstance(row, dict) and row.get("name")}
                for index, row in enumerate(value):
                    where = f"{path}.{option}[{index}]"
                    same = named.get(str(row.get("name")))
                    if same is None:
                        same = self.of(where, {})
                        rows.append(same)
                    else:
                        self._extended.setdefault(id(same), []).append(where)
                    if row.keys() - {"name", "ports"}:
                        self._with_raw_values.add(id(same))
                    self._merge(same, row, where)
            elif isinstance(old, dict) and isinstance(value, dict):
                own[option] = {**old, **value}
            elif isinstance(old, list) and value is not None:
                own[option] = [*old, *(one for one in listed(value) if one not in old)]
            elif value is not None or old is None:
                own[option] = value

    def in_keys(self, text: str) -> str:
        """Return a message with the user's keys in place of the paths of rows."""
        return _PATH.sub(self._key, text)

    def _key(self, path: re.Match[str]) -> str:
        row: Any = self.document
        found = path[0]
        for option, index in _STEP.findall(path[0]):
            rows = row.get(option) if isinstance(row, dict) else None
            if not isinstance(rows, list) or int(index) >= len(rows):
                break
            row = rows[int(index)]
            found = " with ".join([self._keys.get(id(row), found), *self._extended.get(id(row), ())])
        return found


def raw_addresses(raw: Any, wanted: bool = False) -> Iterator[int]:
    """Return the IP addresses that raw rows give to ports, routers and load balancers."""
    if isinstance(raw, Mapping):
        for option, value in raw.items():
            yield from (
                raw_addresses(option if wanted else value, wanted or option in _WITH_ADDRESSES)
                if option != "address_sets"
                else ()
            )
    elif isinstance(raw, list):
        for one in raw:
            yield from raw_addresses(one, wanted)
    elif wanted and isinstance(raw, str):
        yield from filter(None, (number_of(host(word)) for word in raw.split()))
