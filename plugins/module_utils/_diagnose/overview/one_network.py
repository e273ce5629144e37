# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the Northbound for the overview of one network, without the workloads and rules of all others."""

from __future__ import annotations

from typing import Optional

from ..._base.ovsdb.client import Client
from ..._manage.address_conflicts.rows import PORT, SWITCH, Table
from ..._ovn.network.row_marks import owner_of
from ..._ovn.southbound.read import by_uuid, rows_of, with_external_id
from ..._ovn.tables.columns import OWNER_KEY
from .read import SELECTS, NorthboundRows, read_tables
from .scope import OverviewScope

_LARGE = (PORT, "ACL", "DNS")  # the tables of which only the needed rows are read


def read_northbound(client: Client, network: Optional[str]) -> NorthboundRows:
    """Return the rows for the overview of a network, or of the whole site."""
    of_network = _of_network(client, network) if network else None
    return of_network or NorthboundRows(client, read_tables(client, SELECTS.values()))


def _of_network(client: Client, network: str) -> Optional[NorthboundRows]:
    """Return all routers, and the contents of the switches that matter; `None` if a row has gone meanwhile."""
    selects = [select for table, select in SELECTS.items() if table not in _LARGE]
    selects.append(SELECTS[PORT]._replace(where=(("type", "!=", ""),)))
    selects.append(with_external_id(SELECTS[PORT], OWNER_KEY, network))
    tables = read_tables(client, selects)
    scope = OverviewScope(_with_known_ports(client, tables), network)
    for table, uuids in _needed_rows(scope, tables).items():
        without_uuid = SELECTS[table]._replace(columns=SELECTS[table].columns[1:])
        missing = uuids.difference(tables[table])
        tables[table].update(by_uuid(rows_of(client, without_uuid, missing)))
        if not missing.issubset(tables[table]):
            return None
    return _with_known_ports(client, tables)


def _needed_rows(scope: OverviewScope, tables: dict[str, Table]) -> dict[str, set[str]]:
    """Return the uuids in each large table. All switches of a physical network share its addresses."""
    needed: dict[str, set[str]] = {table: set() for table in _LARGE}
    physical = set()
    for switch in scope.switches:
        physical |= switch.physical
        needed[PORT].update(tables[SWITCH][switch.uuid]["ports"])
        needed["ACL"].update(switch.row["acls"])
        needed["DNS"].update(switch.row["dns_records"])
    for group in tables["Port_Group"].values():
        is_own = scope.network and owner_of(group) == scope.network
        if is_own or not needed[PORT].isdisjoint(group["ports"]):
            needed["ACL"].update(group["acls"])
    for switch in scope.site.switches.values():
        if switch.physical & physical:
            needed[PORT].update(tables[SWITCH][switch.uuid]["ports"])
    return needed


def _with_known_ports(client: Client, tables: dict[str, Table]) -> NorthboundRows:
    """Return the rows, with switches that have only the ports that were read."""
    ports = tables[PORT]
    switches: Table = {}
    for uuid, row in tables[SWITCH].items():
        switches[uuid] = {**row, "ports": [port for port in row["ports"] if port in ports]}
    return NorthboundRows(client, {**tables, SWITCH: switches})
