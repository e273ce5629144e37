# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse plans with which ovn-northd would stop, or could no longer apply changes; for one row as for a document.

Each rule compares what the database would contain after the operations with what it contains now. So existing problems
do not prevent other changes.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable

from ..._base.errors import Conflict
from ..._base.ovsdb.changes import Changes, Operation
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.view import View
from ..._ovn.southbound.equal_routes import COLUMNS, CONCERNED, equal_routes, repeated_addresses
from .plan_problem import PlanProblem

_PORT = "Logical_Switch_Port"


def problems_and_warnings(
    client: Client, operations: list[Operation], tables: Collection[str]
) -> tuple[list[PlanProblem], list[str]]:
    """Return the problems that operations cause, and warnings about existing equal routes and about side effects.

    :param tables: those of the task, which may change nothing.
    """
    if client.database != "OVN_Northbound":
        return [], []
    changes = Changes(client.schema, operations)
    new_routes, existing_routes = _equal_routes(client, changes, tables)
    if not operations:
        return [], existing_routes
    from .side_effects import side_effects
    from .unsupported import unsupported_rows

    problems = [*unsupported_rows(client, changes), *map(PlanProblem, new_routes)]
    if problems:
        return problems, existing_routes
    return [], [*existing_routes, *side_effects(client, changes)]


def refuse_problems(problems: Iterable[PlanProblem], what: str) -> None:
    """Refuse the first problem.

    :param what: the object in the message.
    """
    for problem in problems:
        raise Conflict(f"{what}: {problem.text}", object=what)


def _equal_routes(client: Client, changes: Changes, tables: Collection[str]) -> tuple[list[str], list[str]]:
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
