# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find written rows that claim what another row claims as well, such as an address, although OVN gives it to only one of them."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from .._addresses import ips_of, macs_of
from .._ovsdb._client import MANY, Client, Select
from .._tables._named import NAME_KEY
from ._read import Row, native_rows, rows_of, where

PORTS, ROUTER_PORTS = "Logical_Switch_Port", "Logical_Router_Port"
BINDINGS = Select("Port_Binding", (), ("logical_port", "type", "datapath", "mac", "options"))
_KEYS = {"Logical_Switch": "other_config", "Logical_Router": "options"}


class Shared(NamedTuple):
    """A table whose rows are attached to switches or routers, which use each key of a map once.

    :param holders: by table, the column that refers to the rows.
    """

    column: str
    holders: Mapping[str, str]
    what: str


SHARED = {
    "Load_Balancer": Shared("vips", {"Logical_Switch": "load_balancer", "Logical_Router": "load_balancer"}, "virtual address"),
    "DNS": Shared("records", {"Logical_Switch": "dns_records"}, "name"),
}
CLAIMING = (*_KEYS, *SHARED)


def taken_tunnel_keys(northbound: Client, rows: Mapping[str, Collection[str]]) -> Iterator[str]:
    """Return a warning for each switch and router that requests the same tunnel key as another one. OVN gives the key to either.

    :param rows: the uuids of the written rows by table.
    """
    written = {uuid for table in _KEYS for uuid in rows.get(table, ())}
    selects = [Select(table, (), ("_uuid", "name", column)) for table, column in _KEYS.items()] if written else []
    found: dict[str, list[tuple[str, str]]] = {}
    for select, some in zip(selects, native_rows(northbound, *selects)):
        for row in some:
            found.setdefault(row[select.columns[2]].get("requested-tnl-key", ""), []).append((row["_uuid"], f"{select.table} {row['name']}"))
    for key, holders in found.items():
        for uuid, label in holders if key and len(holders) > 1 else ():
            if uuid in written:
                (other, *_more) = (name for holder, name in holders if holder != uuid)
                yield f"{label}: requested-tnl-key: {key} is also the key of {other}, so OVN uses another one for either of them"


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
        known = {row["_uuid"]: row for row in rows_of(northbound, every, {uuid for _holder, uuids in groups for uuid in uuids})}
        for holder, uuids in groups:
            first: dict[tuple[Any, ...], str] = {}
            for uuid in sorted(known.keys() & set(uuids), key=lambda uuid: uuid in written):
                for key in known[uuid][shared.column]:
                    other = first.setdefault((key, known[uuid].get("protocol") or "tcp"), uuid)
                    if other != uuid and uuid in written and not key.startswith("^"):
                        text = f"has the {shared.what} {key}, which {_name(known[other])} has as well in {holder}; OVN uses either of them"
                        yield f"{table} {_name(known[uuid])} {text}"


def _name(row: Row) -> str:
    return str(row.get("name") or row["external_ids"].get(NAME_KEY) or row["_uuid"])


def taken_addresses(southbound: Client, ports: Mapping[str, str]) -> Iterator[str]:
    """Return a warning for each address that another port in the same switch has as well.

    :param ports: the table of each written port, by name.
    """
    everything: list[Row] = []

    def bindings(column: str, values: Iterable[str]) -> list[Row]:
        wanted = set(values)
        if len(ports) > MANY and not everything:
            everything.extend(native_rows(southbound, BINDINGS)[0])
        if everything or len(wanted) > MANY:
            return [row for row in everything or native_rows(southbound, BINDINGS)[0] if row[column] in wanted]
        selects = [where(BINDINGS, column, ["uuid", value] if column == "datapath" else value) for value in wanted]
        return [row for some in native_rows(southbound, *selects) for row in some]

    if not ports:
        return
    ends = {row["options"].get("peer", "") if ports[row["logical_port"]] == ROUTER_PORTS else row["logical_port"] for row in bindings("logical_port", ports)}
    inside = [row for row in bindings("datapath", {row["datapath"] for row in bindings("logical_port", ends)}) if row["type"] != "chassisredirect"]
    # A switch port with the address "router" has the addresses of its router port.
    peers = {row["options"].get("peer", "") for row in inside if "router" in row["mac"]}
    routers = {row["logical_port"]: row["mac"] for row in bindings("logical_port", peers)}
    holders: dict[tuple[str, str], list[str]] = {}
    for row in inside:
        peer = row["options"].get("peer", "")
        name = peer if peer in routers else row["logical_port"]
        entries = [*row["mac"], *routers.get(peer, ())]
        for address in {*macs_of(entries), *ips_of(entries)}:
            holders.setdefault((row["datapath"], address), []).append(name)
    for (_switch, address), names in holders.items():
        for name in names if len(names) > 1 else ():
            other = next((other for other in names if other != name), None)
            if name in ports and other:
                text = f"has the address {address}, which {other} in the same switch has as well; use different addresses, or packets can reach either"
                yield f"{ports[name]} {name} {text}"
