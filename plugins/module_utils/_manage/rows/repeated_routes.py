# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the routes that ovn-northd would write twice after a plan."""

from __future__ import annotations

from collections.abc import Collection

from ..._base.ovsdb.changes import Changes
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.view import View
from ..._ovn.southbound.equal_routes import COLUMNS, CONCERNED, equal_routes, repeated_addresses

_PORT = "Logical_Switch_Port"


def repeated_routes(client: Client, changes: Changes, tables: Collection[str]) -> tuple[list[str], list[str]]:
    """Return the routes that ovn-northd would write twice because of the changes, and those that it already does."""
    concerned = CONCERNED.intersection(tables)
    if not concerned:
        return [], []
    if concerned == {_PORT} and not _can_repeat_route(changes):
        return [], []  # most ports are not announced
    with_hosts = not concerned.isdisjoint(("Logical_Router", "Logical_Router_Port", _PORT))
    view = View(client, COLUMNS, changes)
    routes = equal_routes(view, with_hosts)
    if not routes or not changes.tables:
        return [], sorted(routes)
    existing = equal_routes(view.before(), with_hosts)
    return sorted(routes - existing), sorted(routes & existing)


def _can_repeat_route(changes: Changes) -> bool:
    """Whether a switch port is connected to a router, or gets an address twice."""
    if "router-port" in changes.keys_written(_PORT, "options"):
        return True
    return any(map(repeated_addresses, changes.assigned(_PORT, "addresses").values()))
