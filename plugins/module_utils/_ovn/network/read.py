# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a stored network from the Northbound."""

from __future__ import annotations

from collections.abc import Iterator

from ..._base.ovsdb.client import Client, Select
from .. import marks
from ..southbound.read import of_uuid, with_external_id
from .rows import PORTS, ROUTER_PORTS, ROUTERS, SWITCHES, NetworkRow, NetworkRows, marked_by
from .stored import StoredNetwork

# The tables in which a network definition creates rows with an owner, and the columns that the decoder needs.
COLUMNS = {
    "ACL": ("direction", "priority", "tier", "match", "action", "name", "log", "severity", "meter"),
    "Address_Set": ("name", "addresses"),
    "Copp": ("name",),
    "DHCP_Options": ("options",),
    "DNS": (),
    "Load_Balancer": ("name", "protocol", "vips", "health_check"),
    ROUTERS: ("name", "ports", "static_routes"),
    "Logical_Router_Policy": ("priority", "match", "action"),
    ROUTER_PORTS: ("name", "mac", "networks", "options", "ipv6_ra_configs", "gateway_chassis"),
    "Logical_Router_Static_Route": ("ip_prefix", "nexthop", "policy", "route_table"),
    SWITCHES: ("name", "ports", "load_balancer", "dns_records"),
    PORTS: ("name", "type", "addresses", "port_security", "options", "tag_request", "up"),
    "Meter": ("name", "bands"),
    "NAT": ("type", "external_ip", "logical_ip", "allowed_ext_ips"),
    "Port_Group": ("name", "ports", "acls"),
}
_HOLDING_COLUMNS = {
    ROUTERS: ("ports", "static_routes"),
    ROUTER_PORTS: ("gateway_chassis",),
    SWITCHES: ("ports",),
    "Meter": ("bands",),
    "Port_Group": ("acls",),
}
# The rows without an owner of their own, by the table that holds them.
_INLINE = {
    ROUTER_PORTS: Select("Gateway_Chassis", (), ("_uuid", "chassis_name", "priority")),
    "Meter": Select("Meter_Band", (), ("_uuid", "rate")),
}


def read_stored_network(client: Client, name: str, with_workloads: bool = True) -> StoredNetwork:
    """Return a network. It is empty if the owner has no rows.

    :param with_workloads: read the workloads' ports, which are most of a large network.
    """
    selects: list[Select] = []
    for table, columns in COLUMNS.items():
        if client.schema.has(table, "external_ids"):
            existing = [column for column in columns if client.schema.has(table, column)]
            select = Select(table, marked_by(name), ("_uuid", "external_ids", *existing))
            selects += _port_selects(select, with_workloads) if table == PORTS else [select]
    rows = _read(client, selects)

    inline = []
    for row in rows.values():
        if row.table in _INLINE:
            inline += [of_uuid(_INLINE[row.table], uuid) for uuid in _held_uuids(row)]
    rows.update(_read(client, inline))
    return StoredNetwork(NetworkRows(name, rows, _held_uuids))


def ports_towards(network: str) -> Select:
    """Return the select for the router ports with which other networks consent to a link to this one."""
    return with_external_id(Select(ROUTER_PORTS, (), ("name", "networks", "external_ids")), marks.PEER, network)


def _port_selects(ports: Select, with_workloads: bool) -> Iterator[Select]:
    """Split the select for switch ports, so that the server need not send the empty columns of most workloads."""
    yield ports._replace(where=(("type", "!=", ""), *ports.where))
    if with_workloads:
        workloads = (("type", "==", ""), *ports.where)
        yield ports._replace(where=(("options", "!=", ["map", []]), *workloads))
        columns = tuple(column for column in ports.columns if column not in ("type", "options", "tag_request"))
        yield Select(PORTS, (("options", "==", ["map", []]), *workloads), columns)


def _read(client: Client, selects: list[Select]) -> dict[str, NetworkRow]:
    rows = {}
    for select, wires in zip(selects, client.select(*selects)):
        for uuid, values in client.schema.rows(select.table, wires):
            if select.table == PORTS and "type" not in values:
                values.update(type="", options={})
            rows[uuid] = NetworkRow(select.table, uuid, values)
    return rows


def _held_uuids(row: NetworkRow) -> Iterator[str]:
    for column in _HOLDING_COLUMNS.get(row.table, ()):
        yield from row.values[column]
