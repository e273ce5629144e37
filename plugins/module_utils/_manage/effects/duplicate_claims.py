# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find written rows that claim what another row claims as well, such as a tunnel key, although OVN gives it to only one
of them.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any, NamedTuple

from ..._base.ovsdb.client import Client, Select
from ..._ovn.southbound.read import Row, native_rows, rows_of
from ..._ovn.tables.named import NAME_KEY

_KEYS = {"Logical_Switch": "other_config", "Logical_Router": "options"}


class AttachedTable(NamedTuple):
    """A table whose rows are attached to switches or routers, which use each key of a map once.

    :param holders: by table, the column that refers to the rows.
    """

    column: str
    holders: Mapping[str, str]
    what: str


SHARED = {
    "Load_Balancer": AttachedTable(
        "vips", {"Logical_Switch": "load_balancer", "Logical_Router": "load_balancer"}, "virtual address"
    ),
    "DNS": AttachedTable("records", {"Logical_Switch": "dns_records"}, "name"),
}
CLAIMING = (*_KEYS, *SHARED)


def taken_tunnel_keys(northbound: Client, rows: Mapping[str, Collection[str]]) -> Iterator[str]:
    """Return a warning for each switch and router that requests the same tunnel key as another one.

    OVN gives the key to either.

    :param rows: the uuids of the written rows by table.
    """
    written = {uuid for table in _KEYS for uuid in rows.get(table, ())}
    selects = [Select(table, (), ("_uuid", "name", column)) for table, column in _KEYS.items()] if written else []
    found: dict[str, list[tuple[str, str]]] = {}
    for select, some in zip(selects, native_rows(northbound, *selects)):
        for row in some:
            found.setdefault(row[select.columns[2]].get("requested-tnl-key", ""), []).append(
                (row["_uuid"], f"{select.table} {row['name']}")
            )
    for key, holders in found.items():
        for uuid, label in holders if key and len(holders) > 1 else ():
            if uuid in written:
                (other, *_more) = (name for holder, name in holders if holder != uuid)
                yield (
                    f"{label}: requested-tnl-key: {key} is also the key of {other}, "
                    "so OVN uses another one for either of them"
                )


def taken_keys(northbound: Client, rows: Mapping[str, Collection[str]]) -> Iterator[str]:
    """Return a warning for each virtual address and each name that two rows of one switch or router have."""
    for table, shared in SHARED.items():
        written = set(rows.get(table, ()))
        selects = [Select(holder, (), ("name", column)) for holder, column in shared.holders.items()] if written else []
        groups = [
            (f"{select.table} {row['name']}", row[select.columns[1]])
            for select, some in zip(selects, native_rows(northbound, *selects))
            for row in some
            if not written.isdisjoint(row[select.columns[1]])
        ]
        every = Select(table, (), tuple(northbound.schema.columns(table)))
        known = {
            row["_uuid"]: row
            for row in rows_of(northbound, every, {uuid for _holder, uuids in groups for uuid in uuids})
        }
        for holder, uuids in groups:
            first: dict[tuple[Any, ...], str] = {}
            for uuid in sorted(known.keys() & set(uuids), key=lambda uuid: uuid in written):
                for key in known[uuid][shared.column]:
                    other = first.setdefault((key, known[uuid].get("protocol") or "tcp"), uuid)
                    if other != uuid and uuid in written and not key.startswith("^"):
                        text = (
                            f"has the {shared.what} {key}, which {_name(known[other])} has as well in {holder}; "
                            "OVN uses either of them"
                        )
                        yield f"{table} {_name(known[uuid])} {text}"


def _name(row: Row) -> str:
    return str(row.get("name") or row["external_ids"].get(NAME_KEY) or row["_uuid"])
