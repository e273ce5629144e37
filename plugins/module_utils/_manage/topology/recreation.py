# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that an export could recreate its rows, by planning it for an empty database."""

from __future__ import annotations

from typing import Any, cast

from ..._base.diagnostic import Diagnostic
from ..._base.errors import TaskError
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.schema import Schema, is_uuid
from ..._ovn.match.task import Matches
from ..rows.expected import ExpectedRows
from .checks.ignored_values import match_warnings
from .document.nodes import Node, Problems, nodes
from .ownership.options import Ownership
from .planning import plan_topology

_PLAIN_COLUMNS = frozenset({"name", "addresses", "port_security", "external_ids"})
_MANY_ROWS = 1000


class _EmptyDatabase:
    """The part of a client that planning uses."""

    def __init__(self, schema: Schema) -> None:
        self.schema = schema
        self.database = schema.name

    def select(self, *selects: Select) -> list[list[dict[str, Any]]]:
        return [[] for _select in selects]


class _RowsOutside(ExpectedRows):
    """The rows that an export refers to. Those without a name are given by their uuid."""

    def __contains__(self, uuid: str) -> bool:
        return is_uuid(uuid)


def recreation_warnings(client: Client, document: dict[str, Any]) -> list[Diagnostic]:
    """Name the rows that the `topology` module would refuse to create. They may refer to rows outside the export."""
    empty = cast("Client", _EmptyDatabase(client.schema))
    matches = Matches()
    problems = Problems(matches)
    try:
        roots = [root for root in nodes(document, problems) if not root.kind.entity.singleton]
        problems.raise_if_any()
        match_warnings(empty, roots, matches)
        if problems.rows > _MANY_ROWS:
            _skip_plain_ports(roots)
        plan_topology(empty, roots, Ownership(), _RowsOutside(), {})
    except TaskError as e:
        reasons = (e.details or e.message).splitlines()
        return [
            Diagnostic(
                "export_not_recreatable", "", f"the export cannot recreate this row until you correct it: {reason}"
            )
            for reason in reasons
        ]
    return []


def _skip_plain_ports(roots: list[Node]) -> None:
    """Save the time for the bulk of a large network, whose values are already checked."""
    for root in roots:
        for branch, rows in root.branches.items():
            if branch.kind.entity.table == "Logical_Switch_Port":
                rows[:] = [row for row in rows if row.suspects or not _PLAIN_COLUMNS.issuperset(row.desired.columns)]
