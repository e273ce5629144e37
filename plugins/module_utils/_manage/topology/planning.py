# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the rows that a document concerns, plan its changes, and run the checks on the plan."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Optional

from ..._base.errors import SchemaMismatch, few
from ..._base.ovsdb.client import Client, guard_existence
from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Ref
from ..rows.current import Current
from ..rows.expected import ExpectedRows
from ..rows.removal import Removed, dependents, warnings
from ..rows.rules import PlanProblem, judge, refuse_problems
from ..rows.templates import missing_variables
from ..rows.text_names import TextNames
from ..rows.validate import check_release
from .assigned import keep_assigned
from .attachments import attached
from .borders import check_borders
from .claims import Claims, claims_of
from .diff import read_names
from .document import Kinds, Node, Problems, by_kind
from .duplicates import refuse_clashes, refuse_duplicates
from .exact import ExactState
from .journal import Journal
from .kinds import Kind
from .losses import check_losses, lost_protections, running_ports
from .noncanonical import ignored, unstored
from .options import Ownership
from .ownership import find_own, leave_to_others, unset_again, update_owner_list
from .plan import TreePlan, TreePlanner
from .pool_ports import keep_pool_ports
from .prune import Pruner
from .references import find, references, refuse_without_vital_rows, texts
from .snapshot import Snapshot
from .taken_names import refuse_taken_names, reused_port_names
from .unowned import added_by_hand, left_alone

PRUNED = '{} "{}" is not in the document, so prune would remove it; add it to the document'


def plan_topology(
    client: Client, nodes: list[Node], ownership: Ownership, expected: Optional[ExpectedRows] = None
) -> TreePlan:
    """Read the rows that the document concerns, and plan the changes."""
    problems = Problems()
    current = Current()
    journal = Journal(client)
    owner = ownership.owner
    claims = journal.claims(owner) if owner else frozenset()
    for node in nodes:
        node.reset()
    plan = TreePlan(current, journal, ownership, nodes)
    nodes, read_guards = attached(client, nodes, ownership, claims)
    plan.nodes = nodes
    kinds = by_kind(nodes)
    for kind, rows in kinds.items():
        _check_release(kind, rows, client.schema, problems)
    problems.raise_if_any()
    snapshot = Snapshot(client, current, kinds, owner, ownership.exact)
    pruner = (
        Pruner(client, owner, kinds, snapshot, problems, journal, ownership.exact, ownership.among)
        if owner and ownership.prune
        else None
    )
    wanted = references(kinds, problems)
    names = TextNames(texts(kinds, client.schema))
    current.uuids = find(client, wanted, problems, expected, names)
    problems.raise_if_any()
    referred = list(current.uuids.items())
    snapshot.locate(nodes, problems)
    if pruner:
        pruner.find()
        pruner.take_out_moved(plan)
    removed = pruner.removed if pruner else {}
    current.warnings += keep_assigned(client, kinds, removed, ownership.restored is not None)
    keep_pool_ports(client, kinds, current, removed)
    if owner:
        find_own(owner, kinds, plan, ownership.adopt)
        read_guards += refuse_taken_names(client, kinds, ownership)
        if ownership.restored:
            current.warnings += leave_to_others(kinds, ownership.restored.borrowed)
            unset_again(kinds, ownership.restored.unset)
        plan.claims = _claims(kinds, wanted, ownership, claims)
        if ownership.exact:
            ExactState(client, current, owner, claims, ownership.elsewhere, problems).complete(nodes)
    for (ref, name), path in wanted.items():
        if current.uuids.get((ref.table, name)) in removed:
            problems.add(path, PRUNED.format(ref.table, name))
    for (table, name), path in ownership.sets.items():
        if any(row.label == name and row.kind.entity.table == table for row in removed.values()):
            problems.add(path, PRUNED.format(table, name))
    planner = TreePlanner(client.schema, plan, owner, ownership.adopt, problems, removed)
    problems.is_unchanged = planner.is_unchanged
    refuse_without_vital_rows(kinds, client.schema, names.missing(removed), problems, expected)
    refuse_duplicates(client, kinds, removed, problems)
    name_guards = refuse_clashes(client, kinds, removed, problems)
    planner.rows(kinds)
    # only now is the existing row of each inline row known
    known = _check_suspects(kinds, problems, ownership.restored is not None)
    plan.guards += [*read_guards, *name_guards] if plan.operations else []
    if pruner:
        _prune(client, pruner, plan, ownership, problems)
    if owner:
        if ownership.checks_borders:
            crossings = check_borders(client, owner, kinds, plan, problems)
            plan.crosses_border = bool(crossings)
            current.warnings += [*crossings, *reused_port_names(owner, plan)]
        update_owner_list(owner, kinds, plan, ownership.prune, ownership.adopt)
    problems.raise_if_any()
    found, plan.effects = judge(client, plan.operations, {kind.entity.table for kind in kinds})
    for problem in found:
        if problem.table:
            problems.add(_path(kinds, problem), problem.text)
    problems.raise_if_any()
    refuse_problems(found, "topology")
    # the server would silently drop a reference to a row that has been removed in the meantime
    for table, uuid in sorted({(table, uuid) for (table, _name), uuid in referred}):
        plan.guards.append(guard_existence(table, uuid))
    read_names(client, plan.changes, current)
    variables = [name for node in nodes for name in node.desired.columns.get("variables", {})]
    balancers = [(f"{node.path}.", node.desired) for node in nodes if node.kind.entity.table == "Load_Balancer"]
    current.warnings += [
        *known,
        *problems.existing,
        *names.warnings(client, removed),
        *missing_variables(client, balancers, variables, removed),
    ]
    return plan


def _claims(kinds: Kinds, wanted: Iterable[tuple[Ref, str]], ownership: Ownership, before: Claims) -> Claims:
    """Return the claims of the owner after the change.

    :param wanted: the references to rows outside the document.
    """
    if ownership.restored:
        claims = ownership.restored.claims
    else:
        others = {
            (kind.entity.table, name)
            for kind, nodes in kinds.items()
            for node in nodes
            if not node.own
            for name in node.names
        }
        claims = claims_of(kinds, others | {(ref.table, name) for ref, name in wanted})
    return claims if ownership.exact and ownership.prune else claims | before


def _prune(client: Client, pruner: Pruner, plan: TreePlan, ownership: Ownership, problems: Problems) -> None:
    """Plan the removals, with their checks and warnings."""
    removed, found = pruner.removed, plan.current.warnings
    plan.owned = pruner.owned if ownership.owned is None else ownership.owned
    found += check_losses(removed, plan.owned, ownership.limit, ownership.exact, ownership.valueless)
    pruner.add_to(plan)
    gone = {uuid: Removed(row.kind.entity.table, row.label) for uuid, row in removed.items()}
    for dependent in dependents(client, gone):
        problems.add(
            "prune",
            (
                f"{dependent.names} still has a {dependent.table}, with which ovn-northd would stop; "
                f"remove the {dependent.table} first"
            ),
        )
    found += warnings(client, gone)
    plan.stopped_ports = running_ports(
        client, removed, only_workloads=ownership.derived or bool(ownership.restored and ownership.restored.is_network)
    )
    if plan.stopped_ports:
        found.append(f"prune removes ports that are up, so their traffic stops: {few(plan.stopped_ports)}")
    if not ownership.derived:
        found += lost_protections(client, removed, plan.changes)
    if ownership.exact:
        plan.unowned = added_by_hand(client, pruner.kinds, pruner.known, ownership.elsewhere)
        # a backup has rows of others on purpose
        found += left_alone(pruner.kinds if ownership.restored is None else {}, plan.unowned, plan.journal)


def _path(kinds: Kinds, problem: PlanProblem) -> str:
    """Return the path of the row that leads to a problem."""
    rows = (node for kind, rows in kinds.items() if kind.entity.table == problem.table for node in rows)
    return next((node.path for node in rows if node.desired.columns.get(problem.column) == problem.value), "topology")


def _check_release(kind: Kind, rows: list[Node], schema: Schema, problems: Problems) -> None:
    """Report the tables and columns that this server lacks for the rows of one kind."""
    table = kind.entity.table
    lacking = [branch for branch in kind.branches.values() if not schema.has(table, branch.column)]
    has_all = schema.has_all(table, set().union(*[node.desired.columns for node in rows]))
    for node in rows:
        if has_all and not node.branches:
            continue
        try:
            check_release(node.desired, schema)
        except SchemaMismatch as e:
            problems.add(node.path, e.message)
        for branch in lacking:
            if node.branches.get(branch) == []:
                del node.branches[branch]  # an empty list needs no column


def _check_suspects(kinds: Kinds, problems: Problems, restoring: bool) -> list[str]:
    """Report the invalid values that the document would write; return warnings about those that the database contains,
    or had at a backup.
    """
    known = []
    for kind, node in ((kind, node) for kind, rows in kinds.items() for node in rows if node.suspects):
        values = node.row.values if node.row else None
        refused = [] if restoring else unstored(node.suspects, values)
        for suspect in refused:
            problems.add(f"{node.path}.{suspect.option}", suspect.message)
        for suspect in node.suspects:
            if suspect.message and suspect not in refused:
                known.append(
                    f"{node.path}.{suspect.option}: {suspect.message}; the database already contains this value, "
                    "which remains"
                )
        for suspect in ignored(kind.entity, node.suspects, values or {}):
            stored, read = (
                f"{key}: {value}" if key else str(value)
                for key, value in ((suspect.key, suspect.value), (suspect.written_key, suspect.written))
            )
            known.append(
                f'{node.path}.{suspect.option}: OVN does not read "{stored}", which the database already contains; '
                f'write "{read}"'
            )
    return known
