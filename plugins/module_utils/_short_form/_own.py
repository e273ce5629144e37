# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what a network has in the Northbound, and refuse names that others have."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from .. import _marks as marks
from .._addresses import parse_numbers
from .._ovsdb._client import Client, Select
from .._ovsdb._errors import Conflict
from .._policy._text import Row
from .._rows._names import NameSearch
from .._tables._columns import OWNER_KEY
from .._tables._declare import Ref
from .._tables._named import NAME_KEY, NAMED
from .._topology._kinds import ROOTS
from .._topology._owners import describe
from ._choices import UPLINK, Held, Holdings
from ._raw import Rows

PORTS, SWITCHES, ROUTERS = "Logical_Switch_Port", "Logical_Switch", "Logical_Router"
_COLUMNS = {
    PORTS: ("name", "type", "addresses", "up"),
    **dict.fromkeys((SWITCHES, ROUTERS, "Logical_Router_Port", "Load_Balancer", "Port_Group", "Address_Set"), ("name",)),
    **dict.fromkeys(("DHCP_Options", "DNS"), ()),
}


class Own(NamedTuple):
    """The rows of a network's owner.

    :param names: the names of rows by table.
    :param ports: the uuids of its switch ports; `running` has the names of those that are up.
    :param is_network: the module `network` has made them, not `topology`.
    """

    holdings: Holdings
    names: dict[str, set[str]]
    ports: set[str]
    running: set[str]
    is_network: bool


def read_own(client: Client, owner: str) -> Own:
    """Read the rows of an owner in one consistent view."""
    marked = (("external_ids", "includes", ["map", [[OWNER_KEY, owner]]]),)
    results = dict(zip(_COLUMNS, client.select(*(Select(table, marked, ("_uuid", "external_ids", *columns)) for table, columns in _COLUMNS.items()))))
    holdings, names, is_network = Holdings(), {table: set[str]() for table in _COLUMNS}, False
    addresses = client.schema.column(PORTS, "addresses")
    for table, wires in results.items():
        for wire in wires:
            ids = dict(wire["external_ids"][1])
            names[table].add(wire.get("name") or ids.get(NAME_KEY, ""))
            is_network = is_network or marks.SUBNET in ids or marks.UPLINK in ids
            if table == PORTS and not wire["type"] and marks.WORKLOAD not in ids:  # a port that `topology` has made keeps its addresses too
                ids = {marks.WORKLOAD: wire["name"], marks.ADDRESSES: next(iter(sorted(addresses.to_native(wire["addresses"]))), "")}
            _note(holdings, table, wire.get("name", ""), ids)
    running = {wire["name"] for wire in results[PORTS] if wire["up"] is True}
    return Own(holdings, names, {wire["_uuid"][1] for wire in results[PORTS]}, running, is_network)


def _note(holdings: Holdings, table: str, name: str, ids: Mapping[str, str]) -> None:
    """Add what the marks of one row say."""
    if marks.ADDRESSES not in ids:
        return
    held = Held(ids.get(marks.SUBNET, "" if table == PORTS else "uplink"), *parse_numbers(ids[marks.ADDRESSES]))
    if table == PORTS and marks.WORKLOAD in ids:
        workload = holdings.ports[name] = ids[marks.WORKLOAD]
        holdings.held["workloads", workload] = held
        if marks.FLOATING_IPS in ids:
            holdings.held["floating_ips", workload] = Held("uplink", *parse_numbers(ids[marks.FLOATING_IPS]))
    elif table == ROUTERS:
        holdings.held[UPLINK], holdings.switch, holdings.chassis = held, ids.get(marks.UPLINK), ids.get(marks.CHASSIS, "").split()
    elif table == SWITCHES:
        holdings.held["subnets", held.where] = held
    elif marks.LOAD_BALANCER in ids:
        holdings.held["load_balancers", ids[marks.LOAD_BALANCER]] = held


def refuse_names_of_others(client: Client, rows: Rows, own: Own) -> None:
    """Fail if a row that the network would create exists. Names are global, and `topology` would change the row of the other owner."""
    new = {(NAMED.get(table, Ref(table)), row["name"]): key for table, row, key in _generated(rows) if row["name"] not in own.names[table]}
    search = NameSearch((ref, name, key) for (ref, name), key in new.items())
    found = search.found(client.select(*search.selects))
    for (ref, name), key in new.items():
        for known in describe(client, ref.table, found.get((ref, name), ())).values():
            whose = f"belongs to {known.owner}" if known.owner else "exists without an owner"
            remedy = f"set {key}.port to another name" if ref.table == PORTS and key.startswith("workloads.") else "rename the entry or the network"
            raise Conflict(f'{key}: the {ref.table} "{name}" {whose}, and names are global; {remedy}', table=ref.table, object=name)


def _generated(rows: Rows) -> Iterator[tuple[str, Row, str]]:
    """Return the named rows that were made from the user's keys, except for the switch of the physical network."""
    for option, some in rows.document.items():
        kind = ROOTS.get(option)
        for row in some if kind and isinstance(some, list) else ():
            key = rows.key_of(row).partition(" with ")[0]
            if kind and key and not key.startswith("document"):
                yield from [] if key == "uplink.network" else [(kind.entity.table, row, key)]
                for port in row["ports"] if kind.entity.table in (SWITCHES, ROUTERS) else ():
                    inner = rows.key_of(port).partition(" with ")[0]
                    yield from [(kind.branches["ports"].kind.entity.table, port, inner)] if inner and not inner.startswith("document") else []
