# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse plans with which ovn-northd would stop, or could no longer apply changes; for one row as for a document.

Each rule compares what the database would contain after the operations with what it contains now. So existing problems
do not prevent other changes.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

from ..._base.diagnostic import Diagnostic
from ..._base.errors import Conflict
from ..._base.ovsdb.changes import Changes, Operation
from ..._base.ovsdb.client import Client
from .plan_problem import PlanProblem


def problems_and_warnings(
    client: Client, operations: list[Operation], tables: Collection[str]
) -> tuple[list[PlanProblem], list[Diagnostic]]:
    """Return the problems that operations cause, and warnings about existing equal routes and about side effects.

    :param tables: those of the task, which may change nothing.
    """
    if client.database != "OVN_Northbound":
        return [], []
    if not operations and set(tables) <= {"Logical_Switch", "Logical_Switch_Port"}:
        return [], []  # no rule concerns an unchanged switch or port
    from .repeated_routes import repeated_routes

    changes = Changes(client.schema, operations)
    new_routes, repeated = repeated_routes(client, changes, tables)
    existing_routes = [Diagnostic("route_repeated", "", message) for message in repeated]
    if not operations:
        return [], existing_routes
    from .side_effects import side_effects
    from .unsupported import unsupported_rows

    problems = [*unsupported_rows(client, changes), *map(PlanProblem, new_routes)]
    if problems:
        return problems, existing_routes
    warnings = [*existing_routes, *side_effects(client, changes), *_duplicate_claims(client, changes)]
    if changes.touches("Load_Balancer", "Load_Balancer_Health_Check"):
        from .health_check_sources import changed_check_sources
        from .health_checks import incomplete_health_checks

        warnings += incomplete_health_checks(client, changes)
        warnings += changed_check_sources(client, changes)
    return [], warnings


def _duplicate_claims(client: Client, changes: Changes) -> Iterator[Diagnostic]:
    """Return the warnings about tunnel keys, virtual addresses and DNS names that two rows have."""
    from ..._ovn.relations import BALANCER_COLUMNS
    from .side_effects import ROUTER, SWITCH, TUNNEL_KEY, TUNNEL_KEY_COLUMNS

    if any(TUNNEL_KEY in changes.keys_written(table, column) for table, column in TUNNEL_KEY_COLUMNS.items()):
        from .tunnel_keys import taken_tunnel_keys

        yield from taken_tunnel_keys(client, changes)
    attaches = changes.writes(SWITCH, "dns_records", *BALANCER_COLUMNS) or changes.writes(ROUTER, *BALANCER_COLUMNS)
    if attaches or changes.touches("Load_Balancer", "Load_Balancer_Group", "DNS"):
        from .taken_entries import taken_entries

        yield from taken_entries(client, changes)


def refuse_problems(problems: Iterable[PlanProblem], what: str) -> None:
    """Refuse the first problem.

    :param what: the object in the message.
    """
    for problem in problems:
        raise Conflict(f"{what}: {problem.text}", object=what)
