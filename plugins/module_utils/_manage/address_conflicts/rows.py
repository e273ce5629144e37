# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows with addresses, as they will be after some operations.

Each is read when it is first needed. Only this file of the package uses the client.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from typing import Any, Optional

from ..._base.ovsdb.client import MANY, Client, Select, guard
from ..._base.ovsdb.schema import SchemaColumn, is_uuid

Row = Mapping[str, Any]  # native values; an empty column can be missing
Table = dict[str, Row]  # by uuid
Operation = Mapping[str, Any]

SWITCH, PORT, ROUTER, ROUTER_PORT = "Logical_Switch", "Logical_Switch_Port", "Logical_Router", "Logical_Router_Port"
NAT, ROUTE, POLICY, DHCP = "NAT", "Logical_Router_Static_Route", "Logical_Router_Policy", "DHCP_Options"
BALANCER, GROUP, FORWARDING = "Load_Balancer", "Load_Balancer_Group", "Forwarding_Group"
DHCP_COLUMNS = ("dhcpv4_options", "dhcpv6_options")
_NESTING = ("parent_name", "tag", "tag_request")
COLUMNS = {
    SWITCH: ("name", "ports", "other_config", "load_balancer", "load_balancer_group", "forwarding_groups"),
    PORT: (
        "name",
        "type",
        "addresses",
        "dynamic_addresses",
        "port_security",
        "options",
        "enabled",
        *_NESTING,
        *DHCP_COLUMNS,
        "external_ids",
    ),
    ROUTER: (
        "name",
        "ports",
        "enabled",
        "options",
        "nat",
        "static_routes",
        "policies",
        "load_balancer",
        "load_balancer_group",
    ),
    ROUTER_PORT: ("name", "mac", "networks", "enabled", "options", "peer", "gateway_chassis", "ha_chassis_group"),
    NAT: (
        "type",
        "external_ip",
        "logical_ip",
        "external_mac",
        "gateway_port",
        "match",
        "allowed_ext_ips",
        "exempted_ext_ips",
        "external_ids",
    ),
    ROUTE: ("ip_prefix", "nexthop", "output_port", "policy"),
    POLICY: ("priority", "action", "nexthop", "nexthops", "output_port"),
    DHCP: ("cidr", "options", "external_ids"),
    BALANCER: ("name", "vips", "external_ids"),
    GROUP: ("load_balancer",),
    FORWARDING: ("vip",),
}
PEER = "options:router-port"  # the key by which a switch port is found from its router port
# several rows can have the same value
_SHARED = ("load_balancer", "load_balancer_group", *DHCP_COLUMNS, "external_ip", "type")
_SEARCHES = 4 * MANY  # in a table other than that of switch ports, above which it is read completely


class AddressRows:
    """The rows of the tables in `COLUMNS`. A new row has its symbolic name as uuid.

    :param guards: gets an operation for each search, which fails a transaction if the result has changed.
    """

    def __init__(self, client: Client, guards: Optional[list[dict[str, Any]]] = None) -> None:
        self._guards = guards
        self._client = client
        self._schema = client.schema
        self._tables: dict[str, Table] = {table: {} for table in COLUMNS}
        self._gone: set[str] = set()
        # tables and keys for which the server has no further rows; an empty key stands for all
        self._complete: set[tuple[str, str]] = set()
        self._searches: Counter[str] = Counter()
        self._indexes: dict[str, dict[str, dict[str, tuple[str, ...]]]] = {table: {} for table in COLUMNS}

    def take(self, table: str, rows: Table) -> None:
        """Use rows that were read before, all with the same columns.

        Each other column is read from the rows in which it is not empty.
        """
        first = next(iter(rows.values()))
        columns = [self._schema.column(table, name) for name in self._columns(table)[1:] if name not in first]
        selects = [
            Select(
                table,
                ((column.name, "!=", column.to_wire(column.empty)),) if column.has_default else (),
                ("_uuid", column.name),
            )
            for column in columns
        ]
        known = self._tables[table] = dict(rows)
        for wires in self._client.select(*selects):
            for uuid, values in self._schema.rows(table, wires):
                if uuid in known:
                    known[uuid] = {**known[uuid], **values}

    def apply(self, operations: Collection[Operation]) -> None:
        """Change the rows as the server would. Call this before any search."""
        changes = [operation for operation in operations if operation["op"] in ("update", "mutate")]
        for table in COLUMNS:
            self.get(table, [uuid_of(operation) for operation in changes if operation["table"] == table])
        columns = {
            table: {name: self._schema.column(table, name) for name in self._columns(table)[1:]} for table in COLUMNS
        }
        for operation in operations:
            uuid, known, own = uuid_of(operation), self._tables[operation["table"]], columns[operation["table"]]
            if operation["op"] == "delete":
                known.pop(uuid, None)
                self._gone.add(uuid)
            elif operation["op"] == "insert" or uuid in known:
                row = {
                    name: own[name].to_native(wire) for name, wire in operation.get("row", {}).items() if name in own
                }
                if uuid in known:
                    row = {**known[uuid], **({"dynamic_addresses": None} if "addresses" in row else {}), **row}
                for name, mutator, wire in operation.get("mutations", ()):
                    if name in own:
                        row[name] = _mutated(own[name], row.get(name), mutator, wire)
                known[uuid] = row

    def get(self, table: str, uuids: Collection[str]) -> Table:
        """Return the existing rows with these uuids."""
        known = self._tables[table]
        try:
            return {uuid: known[uuid] for uuid in uuids}
        except KeyError:
            missing = [uuid for uuid in uuids if uuid not in known and uuid not in self._gone and is_uuid(uuid)]
        if missing and (table, "") not in self._complete:
            self._read(table, [(("_uuid", "==", ["uuid", uuid]),) for uuid in missing])
        return {uuid: known[uuid] for uuid in uuids if uuid in known}

    def find(self, table: str, key: str, values: Collection[str]) -> Table:
        """Return the rows in which a column, or `PEER`, has one of the values."""
        if not values:
            return {}
        if key not in self._indexes[table]:
            self._indexes[table][key] = {}
            self._index(table, key, self._tables[table])
        index = self._indexes[table][key]
        if self._complete.isdisjoint([(table, ""), (table, key)]):
            unknown = values if key in _SHARED else [value for value in values if value not in index]
            if unknown:
                self._search(table, key, unknown)
        return self.get(table, {uuid: None for value in values for uuid in index.get(value, ())})

    def everything(self, table: str) -> Table:
        """Return all rows of a table."""
        if (table, "") not in self._complete:
            self._read(table, [()])
            self._complete.add((table, ""))
        return self._tables[table]

    def _search(self, table: str, key: str, values: Collection[str]) -> None:
        wires: list[Any]
        if key == PEER:
            wires = [["map", [["router-port", value]]] for value in values]
        elif self._schema.column(table, key).ref_table:
            wires = [["uuid", value] for value in values if is_uuid(value)]
        else:
            wires = list(values)
        self._searches[table] += len(wires)
        column = key.partition(":")[0]
        if self._searches[table] <= (MANY if table == PORT else _SEARCHES):
            self._read(table, [((column, "includes", wire),) for wire in wires])
        elif wires and table == PORT:
            self._read(table, [(("type", "==", "router") if key == PEER else (column, "!=", ["set", []]),)])
            self._complete.add((table, key))
        elif wires:
            self.everything(table)

    def _read(self, table: str, wheres: Iterable[tuple[tuple[str, str, Any], ...]]) -> None:
        known, columns = self._tables[table], self._columns(table)
        selects = [Select(table, where, columns) for where in wheres]
        results = self._client.select(*selects)
        if self._guards is not None:
            # copies, since the rows are converted in place
            self._guards += [guard(select, [*map(dict, rows)]) for select, rows in zip(selects, results)]
        wires = [wire for some in results for wire in some]
        new: Table = {
            uuid: values
            for uuid, values in self._schema.rows(table, wires)
            if uuid not in known and uuid not in self._gone
        }
        known.update(new)
        for key in self._indexes[table]:
            self._index(table, key, new)

    def _index(self, table: str, key: str, rows: Table) -> None:
        index = self._indexes[table][key]
        column = key.partition(":")[0]
        for uuid, row in rows.items():
            value = row.get(column)
            if value:
                values = [value.get("router-port")] if key == PEER else value if isinstance(value, list) else [value]
                index.update(
                    {one: (*index.get(one, ()), uuid) for one in values}
                    if key in _SHARED
                    else dict.fromkeys(values, (uuid,))
                )

    def _columns(self, table: str) -> tuple[str, ...]:
        return ("_uuid", *(name for name in COLUMNS[table] if self._schema.has(table, name)))


def uuid_of(operation: Operation) -> str:
    """Return the uuid of the row that an operation writes; empty if it selects rows in another way."""
    if operation["op"] == "insert":
        return str(operation.get("uuid-name", ""))
    where = operation["where"]
    return str(where[0][2][1]) if where and where[0][0] == "_uuid" else ""


def _mutated(column: SchemaColumn, value: Any, mutator: str, wire: Any) -> Any:
    if not column.is_map and not column.is_set:
        return column.to_native(wire) if mutator == "insert" else None
    if mutator == "insert":
        return (
            {**column.to_native(wire), **(value or {})}
            if column.is_map
            else [*dict.fromkeys([*(value or ()), *column.to_native(wire)])]
        )
    if column.is_map:
        keys = wire[1] if wire[0] == "set" else dict(wire[1])
        return {key: item for key, item in (value or {}).items() if key not in keys}
    gone = set(column.to_native(wire))
    return [item for item in value or () if item not in gone]
