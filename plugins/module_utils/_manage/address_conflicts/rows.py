# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows with addresses, from a view of the Northbound.

The rules look at each port of a switch, of which there can be thousands. So they get plain dictionaries, and indexes.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable
from typing import Any, Optional

from ..._base.ovsdb.changes import Changes, Operation, Values, columns_written
from ..._base.ovsdb.client import MANY, Client
from ..._base.ovsdb.query import Query, all_rows, having, including
from ..._base.ovsdb.schema import is_uuid
from ..._base.ovsdb.view import View
from ..._ovn.relations import ADDRESS_COLUMNS, BALANCER_COLUMNS, GATEWAY_COLUMNS

Row = Values
Table = dict[str, Row]  # by uuid

SWITCH = "Logical_Switch"
PORT = "Logical_Switch_Port"
ROUTER = "Logical_Router"
ROUTER_PORT = "Logical_Router_Port"
NAT = "NAT"
ROUTE = "Logical_Router_Static_Route"
POLICY = "Logical_Router_Policy"
DHCP = "DHCP_Options"
BALANCER = "Load_Balancer"
GROUP = "Load_Balancer_Group"
FORWARDING = "Forwarding_Group"
DHCP_COLUMNS = ("dhcpv4_options", "dhcpv6_options")
_NESTING = ("parent_name", "tag", "tag_request")
COLUMNS = {
    SWITCH: ("name", "ports", "other_config", *BALANCER_COLUMNS, "forwarding_groups", "external_ids"),
    PORT: (
        "name",
        "type",
        *ADDRESS_COLUMNS,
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
        *BALANCER_COLUMNS,
    ),
    ROUTER_PORT: ("name", "mac", "networks", "enabled", "options", "peer", *GATEWAY_COLUMNS),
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
    POLICY: ("priority", "match", "action", "nexthop", "nexthops", "output_port"),
    DHCP: ("cidr", "options", "external_ids"),
    BALANCER: ("name", "vips", "external_ids"),
    GROUP: ("load_balancer",),
    FORWARDING: ("vip",),
}
PEER = "options:router-port"  # the key by which a switch port is found from its router port
# several rows can have the same value
_SHARED = (*BALANCER_COLUMNS, *DHCP_COLUMNS, "external_ip", "type")
_SEARCHES = 4 * MANY  # in a table other than that of switch ports, above which it is read completely


class _Index:
    """The uuids of the known rows of a table, by the value of a column or of `PEER`.

    :ivar is_complete: the server has no further rows with a value.
    """

    def __init__(self, key: str) -> None:
        self._key = key
        self.uuids: dict[str, tuple[str, ...]] = {}
        self.is_complete = False

    def add(self, rows: Table) -> None:
        """Add rows."""
        column = self._key.partition(":")[0]
        for uuid, row in rows.items():
            value = row.get(column)
            if not value:
                continue
            if self._key in _SHARED:
                for element in self._elements(value):
                    self.uuids[element] = (*self.uuids.get(element, ()), uuid)
            else:
                self.uuids.update(dict.fromkeys(self._elements(value), (uuid,)))

    def to_search(self, values: Collection[str]) -> Collection[str]:
        """Return those of some values for which the server can have further rows."""
        if self.is_complete:
            return ()
        if self._key in _SHARED:
            return values
        return [value for value in values if value not in self.uuids]

    def _elements(self, value: Any) -> list[Any]:
        if self._key == PEER:
            return [value.get("router-port")]
        return value if isinstance(value, list) else [value]


class AddressRows:
    """The rows of the tables in `COLUMNS`, as some operations will leave them. Each is read when it is first needed.

    :param guards: gets an operation for each search, which fails a transaction if the result has changed.
    :ivar changes: those of the operations that concern addresses.
    """

    def __init__(
        self, client: Client, operations: Iterable[Operation] = (), guards: Optional[list[Operation]] = None
    ) -> None:
        self.changes = Changes(client.schema, map(_with_reset, filter(concerns_addresses, operations)))
        self._view = View(client, COLUMNS, self.changes, guards, scans=False)  # `_search` decides on scans
        self._tables: dict[str, Table] = {}
        self._indexes: dict[str, dict[str, _Index]] = {table: {} for table in COLUMNS}
        self._searches: Counter[str] = Counter()
        self._complete: set[str] = set()  # the tables of which all rows are known

    def take(self, table: str, rows: Table) -> None:
        """Use stored rows that were read before, all with the same columns. Call this before any search."""
        self._view.remember(table, rows)
        self._tables[table] = self._view.values(table, [*rows, *self.changes.written(table)])

    def get(self, table: str, uuids: Collection[str]) -> Table:
        """Return the existing rows with these uuids."""
        if not uuids:
            return {}
        known = self._known(table)
        try:
            return {uuid: known[uuid] for uuid in uuids}
        except KeyError:
            self._add(table, uuids)
        return {uuid: known[uuid] for uuid in uuids if uuid in known}

    def find(self, table: str, key: str, values: Collection[str]) -> Table:
        """Return the rows in which a column, or `PEER`, has one of the values."""
        if not values:
            return {}
        index = self._index(table, key)
        if table not in self._complete:
            self._search(table, key, index.to_search(values))
        uuids: list[str] = []
        for value in values:
            uuids += index.uuids.get(value, ())
        return self.get(table, dict.fromkeys(uuids))

    def everything(self, table: str) -> Table:
        """Return all rows of a table."""
        if table not in self._complete:
            self._add_result(all_rows(table))
            self._complete.add(table)
        return self._known(table)

    def _known(self, table: str) -> Table:
        """Return the rows that were read so far, which include those that the operations write."""
        if table not in self._tables:
            self._tables[table] = self._view.values(table, self.changes.written(table))
        return self._tables[table]

    def _index(self, table: str, key: str) -> _Index:
        indexes = self._indexes[table]
        if key not in indexes:
            indexes[key] = _Index(key)
            indexes[key].add(self._known(table))
        return indexes[key]

    def _search(self, table: str, key: str, values: Collection[str]) -> None:
        """Read the rows with one of the values; after many searches in a table, all that could have one."""
        column, _colon, map_key = key.partition(":")
        if self._view.schema.column(table, column).ref_table:
            values = [value for value in values if is_uuid(value)]  # no stored row refers to a new one
        if not values:
            return
        self._searches[table] += len(values)
        if self._searches[table] <= (MANY if table == PORT else _SEARCHES):
            self._add_result(including(table, column, values, map_key))
        elif table == PORT:
            self._add_result(including(PORT, "type", ["router"]) if key == PEER else having(PORT, column))
            self._indexes[PORT][key].is_complete = True
        else:
            self.everything(table)

    def _add_result(self, query: Query) -> None:
        self._add(query.table, self._view.search_uuids(query)[0])

    def _add(self, table: str, uuids: Iterable[str]) -> None:
        known = self._known(table)
        new = self._view.values(table, [uuid for uuid in uuids if uuid not in known])
        known.update(new)
        for index in self._indexes[table].values():
            index.add(new)


def concerns_addresses(operation: Operation) -> bool:
    """Whether an operation writes a column that a rule reads."""
    columns = COLUMNS.get(operation.get("table", ""))
    if columns is None:
        return False
    if operation["op"] in ("insert", "delete"):
        return True
    return any(name in columns and name != "external_ids" for name in columns_written(operation))


def _with_reset(operation: Operation) -> Operation:
    """Add what ovn-northd does when a port gets other addresses: it replaces those that it has assigned."""
    if operation["op"] != "update" or "addresses" not in operation["row"]:
        return operation
    return {**operation, "row": {"dynamic_addresses": ["set", []], **operation["row"]}}
