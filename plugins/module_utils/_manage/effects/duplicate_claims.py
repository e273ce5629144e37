# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find written rows that claim what another row has as well, such as a tunnel key. OVN gives it to only one of them."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from itertools import chain

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.query import all_rows, including
from ..._base.ovsdb.view import Row, View
from ..._ovn.relations import BALANCER_COLUMNS, load_balancers_of
from ..._ovn.tables.named import NAME_KEY

_KEYS = {"Logical_Switch": "other_config", "Logical_Router": "options"}  # the columns with requested-tnl-key
_BALANCER = "Load_Balancer"
_GROUP = "Load_Balancer_Group"
CLAIMING = (*_KEYS, _BALANCER, "DNS")


def taken_tunnel_keys(northbound: Client, rows: Mapping[str, Collection[str]]) -> Iterator[Diagnostic]:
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
                yield Diagnostic(
                    "tunnel_key_taken",
                    f"{datapath.table} {datapath.name}",
                    f"requested-tnl-key: {key} is also the key of {other.table} {other.name}, so OVN uses "
                    "another one for either of them",
                )


def taken_keys(northbound: Client, rows: Mapping[str, Collection[str]]) -> Iterator[Diagnostic]:
    """Return a warning for each virtual address and each name that two rows of one switch or router have."""
    if balancers := set(rows.get(_BALANCER, ())):
        yield from _taken_vips(northbound, balancers)
    if records := set(rows.get("DNS", ())):
        yield from _taken_names(northbound, records)


def _taken_vips(northbound: Client, written: set[str]) -> Iterator[Diagnostic]:
    columns = dict.fromkeys(_KEYS, ("name", *BALANCER_COLUMNS))
    view = View(
        northbound, {**columns, _GROUP: ("load_balancer",), _BALANCER: ("name", "external_ids", "protocol", "vips")}
    )
    written_groups = [group.uuid for group in view.find(_GROUP, "load_balancer", written)]
    for table in _KEYS:
        directly, through_group = view.search(
            including(table, "load_balancer", written), including(table, "load_balancer_group", written_groups)
        )
        holders = list(dict.fromkeys(directly + through_group))
        groups = {group.uuid: group for group in view.follow(holders, "load_balancer_group")}
        view.follow(holders, "load_balancer")
        for holder in holders:
            balancers = view.get(_BALANCER, load_balancers_of(holder, groups))
            yield from _taken_in(holder, balancers, "vips", "virtual address", written)


def _taken_names(northbound: Client, written: set[str]) -> Iterator[Diagnostic]:
    view = View(northbound, {"Logical_Switch": ("name", "dns_records"), "DNS": ("external_ids", "records")})
    switches = view.find("Logical_Switch", "dns_records", written)
    view.follow(switches, "dns_records")
    for switch in switches:
        yield from _taken_in(switch, switch.dns_records, "records", "name", written)


def _taken_in(holder: Row, attached: list[Row], column: str, what: str, written: set[str]) -> Iterator[Diagnostic]:
    """Return a warning for each key of a written row that another row of the same switch or router has."""
    first_with: dict[tuple[str, str], Row] = {}  # by key and protocol
    for row in sorted(attached, key=lambda row: row.uuid in written):  # written rows last
        for key in row[column]:
            other = first_with.setdefault((key, row.protocol or "tcp"), row)
            is_template = key.startswith("^")
            if other is not row and row.uuid in written and not is_template:
                yield Diagnostic(
                    "name_or_vip_taken",
                    f"{row.table} {_name(row)}",
                    f"has the {what} {key}, which {_name(other)} has as well in {holder.table} {holder.name}; "
                    "OVN uses either of them",
                )


def _name(row: Row) -> str:
    return str(row.name or row.external_ids.get(NAME_KEY) or row.uuid)
