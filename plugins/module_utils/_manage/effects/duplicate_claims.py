# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find written rows that claim what another row has as well, such as a tunnel key. OVN gives it to only one of them."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from itertools import chain
from typing import NamedTuple

from ..._base.ovsdb.client import Client
from ..._base.ovsdb.query import all_rows, including
from ..._base.ovsdb.view import Row, View
from ..._ovn.tables.named import NAME_KEY

_KEYS = {"Logical_Switch": "other_config", "Logical_Router": "options"}  # the columns with requested-tnl-key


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
    if not written:
        return
    view = View(northbound, {table: ("name", column) for table, column in _KEYS.items()})
    requesting: dict[str, list[Row]] = {}  # by key
    for datapath in chain(*view.search(*map(all_rows, _KEYS))):
        key = datapath[_KEYS[datapath.table]].get("requested-tnl-key")
        if key:
            requesting.setdefault(key, []).append(datapath)
    for key, datapaths in requesting.items():
        if len(datapaths) == 1:
            continue
        for datapath in datapaths:
            if datapath.uuid in written:
                other = datapaths[1] if datapath is datapaths[0] else datapaths[0]
                yield (
                    f"{datapath.table} {datapath.name}: requested-tnl-key: {key} is also the key of "
                    f"{other.table} {other.name}, so OVN uses another one for either of them"
                )


def taken_keys(northbound: Client, rows: Mapping[str, Collection[str]]) -> Iterator[str]:
    """Return a warning for each virtual address and each name that two rows of one switch or router have."""
    for table, shared in SHARED.items():
        written = set(rows.get(table, ()))
        if not written:
            continue
        columns = {holder: ("name", column) for holder, column in shared.holders.items()}
        view = View(northbound, {**columns, table: ("name", "external_ids", "protocol", shared.column)})
        results = view.search(*(including(holder, column, written) for holder, column in shared.holders.items()))
        for column, holders in zip(shared.holders.values(), results):
            view.follow(holders, column)
            for holder in holders:
                yield from _taken_in(holder, getattr(holder, column), shared, written)


def _taken_in(holder: Row, attached: list[Row], shared: AttachedTable, written: set[str]) -> Iterator[str]:
    """Return a warning for each key of a written row that another row of the same switch or router has."""
    first_with: dict[tuple[str, str], Row] = {}  # by key and protocol
    for row in sorted(attached, key=lambda row: row.uuid in written):  # written rows last
        for key in row[shared.column]:
            other = first_with.setdefault((key, row.protocol or "tcp"), row)
            is_template = key.startswith("^")
            if other is not row and row.uuid in written and not is_template:
                yield (
                    f"{row.table} {_name(row)} has the {shared.what} {key}, which {_name(other)} has as well in "
                    f"{holder.table} {holder.name}; OVN uses either of them"
                )


def _name(row: Row) -> str:
    return str(row.name or row.external_ids.get(NAME_KEY) or row.uuid)
