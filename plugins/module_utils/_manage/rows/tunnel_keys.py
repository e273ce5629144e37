# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find written rows that request the same tunnel key as another row. OVN gives it to either."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.changes import Changes
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.view import Row, View
from .side_effects import PORT, ROUTER, ROUTER_PORT, SWITCH, TUNNEL_KEY, TUNNEL_KEY_COLUMNS, Findings, with_existing

_PARENTS = {PORT: SWITCH, ROUTER_PORT: ROUTER}


def taken_tunnel_keys(client: Client, changes: Changes) -> Iterator[Diagnostic]:
    """Switches and routers share one range of keys. Each of them has its own range for its ports."""
    view = View(client, {table: ("name", column) for table, column in TUNNEL_KEY_COLUMNS.items()}, changes)
    if datapaths := _written(view, SWITCH) | _written(view, ROUTER):
        yield from with_existing(partial(_keys_of_datapaths, written=datapaths), view)
    for table in _PARENTS:
        if ports := _written(view, table):
            yield from with_existing(partial(_keys_of_ports, table=table, written=ports), view)


def _written(view: View, table: str) -> dict[str, str]:
    """Return the keys that the written rows of a table request, by uuid."""
    if TUNNEL_KEY not in view.changes.keys_written(table, TUNNEL_KEY_COLUMNS[table]):
        return {}
    return {row.uuid: _key_of(row) for row in view.get(table, view.changes.written(table)) if _key_of(row)}


def _key_of(row: Row) -> str:
    return str(row[TUNNEL_KEY_COLUMNS[row.table]].get(TUNNEL_KEY, ""))


def _requesting(view: View, table: str, written: dict[str, str]) -> list[Row]:
    return view.find(table, TUNNEL_KEY_COLUMNS[table], written.values(), TUNNEL_KEY)


def _keys_of_datapaths(view: View, written: dict[str, str]) -> Findings:
    return _shared_keys(_requesting(view, SWITCH, written) + _requesting(view, ROUTER, written), written)


def _keys_of_ports(view: View, table: str, written: dict[str, str]) -> Findings:
    ports = {port.uuid: port for port in _requesting(view, table, written)}
    parents = view.find(_PARENTS[table], "ports", written)
    view.read(parents, "ports")
    findings: Findings = {}
    for parent in parents:
        findings.update(_shared_keys([ports[uuid] for uuid in parent["ports"] if uuid in ports], written))
    return findings


def _shared_keys(rows: list[Row], written: dict[str, str]) -> Findings:
    """Return a warning for each written row whose key another of some rows requests too."""
    requesting: dict[str, list[Row]] = {}
    for row in sorted(rows, key=lambda row: str(row.name)):
        requesting.setdefault(_key_of(row), []).append(row)
    findings: Findings = {}
    for row in rows:
        key = _key_of(row)
        if row.uuid in written and len(requesting[key]) > 1:
            other = next(rival for rival in requesting[key] if rival is not row)
            findings[row.uuid, key] = Diagnostic(
                "tunnel_key_taken",
                f"{row.table} {row.name}",
                f"{TUNNEL_KEY}: {key} is also the key of {other.table} {other.name}, so OVN uses another one for "
                "either of them",
                "choose a free key",
            )
    return findings
