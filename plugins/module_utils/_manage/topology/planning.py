# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the rows that a document concerns, plan its changes, and run the checks on the plan."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, Optional

from ..._base.diagnostic import Diagnostic
from ..._base.errors import SchemaMismatch
from ..._base.ovsdb.client import Client, guard_existence
from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Ref
from ..rows.current import Current
from ..rows.expected import ExpectedRows
from ..rows.map_entries import ENTRY_MAPS
from ..rows.plan_problem import PlanProblem
from ..rows.rules import problems_and_warnings, refuse_problems
from ..rows.templates import missing_variables
from ..rows.text_names import TextNames
from ..rows.validate import check_release
from .document.diff import read_names
from .document.kinds import Kind
from .document.nodes import Kinds, Node, Problems, by_kind, nodes_of, walk
from .document.suspect_values import SuspectValue, ignored, unstored
from .ownership.claims import Claims, claims_of
from .ownership.journal import Journal
from .ownership.options import Ownership
from .planner.ambiguous_rows import refuse_rivals
from .planner.assigned_values import keep_assigned
from .planner.attachments import attached
from .planner.drained_backends import keep_drains
from .planner.duplicates import refuse_clashes, refuse_duplicates
from .planner.owned_rows import find_own, leave_to_others, unset_again, update_owner_list
from .planner.plan import TreePlan, TreePlanner
from .planner.pool_ports import keep_pool_ports
from .planner.prune import Pruner
from .planner.pruned_row import PrunedRow
from .planner.references import find, references, refuse_without_vital_rows, texts
from .planner.snapshot import KnownRows, Snapshot

if TYPE_CHECKING:
    from .planner.edited_rows import EditedRows


def plan_topology(
    client: Client, nodes: list[Node], ownership: Ownership, expected: Optional[ExpectedRows], known: KnownRows
) -> TreePlan:
    """Read the rows that the document concerns, and plan the changes."""
    planning = _Planning(client, nodes, ownership, expected)
    planning.check_release()
    planning.find_existing_rows(known)
    planning.keep_values_of_others()
    if ownership.owner:
        planning.apply_ownership(ownership.owner)
    planning.settle_unlisted()
    planning.refuse_references_to_pruned_rows()
    planning.plan_rows()
    planning.plan_removals()
    if ownership.owner:
        planning.check_against_other_owners(ownership.owner)
    planning.check_operations()
    return planning.finish()


class _Planning:
    """The steps of `plan_topology` in their order, and what they pass on to each other."""

    def __init__(
        self, client: Client, nodes: list[Node], ownership: Ownership, expected: Optional[ExpectedRows]
    ) -> None:
        self._client = client
        self._ownership = ownership
        self._expected = expected
        self._problems = Problems(wording=ownership.wording)
        self._current = Current()
        self._plan = TreePlan(self._current, Journal(client), ownership, nodes)
        self._old_claims = ownership.joint_references
        if ownership.owner:
            self._old_claims |= self._plan.journal.claims(ownership.owner)
        for node in nodes:
            node.reset()
        # The guards for what was read are only sent if there is something to write.
        self._plan.nodes, self._read_guards = attached(client, nodes, ownership, self._old_claims)
        self._kinds = by_kind(self._plan.nodes)
        self._pruner: Optional[Pruner] = None
        self._removed: dict[str, PrunedRow] = {}  # by uuid
        self._unlisted: dict[str, PrunedRow] = {}  # the rows that prune would remove, if the task does not state it
        self._outside_references: dict[tuple[Ref, str], str] = {}  # each with its path
        self._outside_rows: set[tuple[str, str]] = set()  # table and uuid of the rows that they lead to
        self._text_names = TextNames([])
        self._suspect_warnings: list[Diagnostic] = []

    def check_release(self) -> None:
        """Fail if the server lacks a table or column."""
        for kind, rows in self._kinds.items():
            _check_release(kind, rows, self._client.schema, self._problems)
        self._problems.raise_if_any()

    def find_existing_rows(self, known: KnownRows) -> None:
        """Find the rows that the document refers to, its own existing rows, and those that prune removes."""
        ownership = self._ownership
        snapshot = Snapshot(self._client, self._current, self._kinds, ownership.owner, ownership.exact, known)
        pruner = None
        if ownership.owner and (ownership.prune or ownership.refuses_unlisted_rows):
            pruner = Pruner(  # it reads the owner's rows before all others
                client=self._client,
                owner=ownership.owner,
                kinds=self._kinds,
                snapshot=snapshot,
                problems=self._problems,
                journal=self._plan.journal,
                exact=ownership.exact,
                among=ownership.among,
            )
        self._find_outside_rows()
        snapshot.locate(self._plan.nodes, self._problems)
        edited = self._find_edited_rows(snapshot)
        if pruner and ownership.prune:
            pruner.find()
            pruner.take_out_moved(self._plan)
            self._pruner = pruner
            self._removed = pruner.removed
        elif pruner:
            pruner.find_unlisted()
            self._unlisted = pruner.removed
        if edited:
            self._current.warnings += edited.warnings(self._removed)

    def _find_edited_rows(self, snapshot: Snapshot) -> Optional[EditedRows]:
        ownership = self._ownership
        if ownership.derived or ownership.restored:  # their texts and names are exact
            return None
        if not any(kind.entity.similar or "match" in kind.entity.identity for kind in self._kinds):
            return None
        from .planner.edited_rows import EditedRows

        edited = EditedRows(self._kinds, snapshot, self._current, ownership.owner, self._problems)
        edited.find_other_spellings()
        if not ownership.prune and not ownership.prunes_later:
            edited.find_replaced_rows()
        return edited

    def _find_outside_rows(self) -> None:
        self._outside_references = references(self._kinds, self._problems)
        self._text_names = TextNames(texts(self._kinds, self._client.schema))
        uuids = find(self._client, self._outside_references, self._problems, self._expected, self._text_names)
        self._problems.raise_if_any()
        self._current.uuids = uuids
        self._outside_rows = {(table, uuid) for (table, _name), uuid in uuids.items()}

    def keep_values_of_others(self) -> None:
        """Keep the addresses that ovn-northd has assigned, the ports that pools have put into groups, and drains."""
        is_backup = self._ownership.restored is not None
        self._current.warnings += keep_assigned(self._client, self._kinds, self._removed, is_backup)
        keep_pool_ports(self._client, self._kinds, self._current, self._removed)
        self._current.warnings += keep_drains(self._client, self._kinds, self._removed)

    def apply_ownership(self, owner: str) -> None:
        """Decide which rows are the owner's, and with `exact`, complete them."""
        ownership = self._ownership
        find_own(owner, self._kinds, self._plan, ownership.adopt)
        if ownership.new_names or ownership.restored:
            from .checks.taken_names import refuse_taken_names

            self._read_guards += refuse_taken_names(self._client, self._kinds, ownership)
        if ownership.restored:
            self._current.warnings += leave_to_others(self._kinds, ownership.restored.borrowed)
            unset_again(self._kinds, ownership.restored.unset)
        self._plan.claims = ownership.restored.claims if ownership.restored else self._claims_of_document()
        if not (ownership.exact and ownership.prune):
            self._plan.claims |= self._old_claims
        if ownership.exact:
            from .planner.exact import ExactState

            exact = ExactState(
                self._client, self._current, owner, self._old_claims, ownership.elsewhere, self._problems
            )
            exact.complete(self._plan.nodes)

    def _claims_of_document(self) -> Claims:
        others = {(ref.table, name) for ref, name in self._outside_references}
        for kind, nodes in self._kinds.items():
            for node in nodes:
                if not node.own:
                    others.update((kind.entity.table, name) for name in node.names)
        return claims_of(self._kinds, others)

    def settle_unlisted(self) -> None:
        """Decide about the rows and map entries that the document does not list."""
        if not self._unlisted and not any(kind.entity.table in ENTRY_MAPS for kind in self._kinds):
            return
        from .planner.unlisted import refuse_unlisted_rows, settle_entries

        refuse_unlisted_rows(str(self._ownership.owner), self._unlisted.values(), self._problems)
        settle_entries(self._kinds, self._ownership, self._old_claims, self._problems)

    def refuse_references_to_pruned_rows(self) -> None:
        """Report columns and matches that name a row which prune removes."""
        for (ref, name), path in self._outside_references.items():
            if self._current.uuids.get((ref.table, name)) in self._removed:
                self._refuse_pruned(path, ref.table, name)
        for (table, name), path in self._ownership.sets.items():
            if any(row.label == name and row.kind.entity.table == table for row in self._removed.values()):
                self._refuse_pruned(path, table, name)

    def _refuse_pruned(self, path: str, table: str, name: str) -> None:
        problem = f'{table} "{name}" is not in the document, so prune would remove it'
        self._problems.add(path, problem, "add it to the document")

    def plan_rows(self) -> None:
        """Check the rows of the document against each other and the database, and plan their operations."""
        client = self._client
        problems = self._problems
        ownership = self._ownership
        planner = TreePlanner(client.schema, self._plan, ownership.owner, ownership.adopt, problems, self._removed)
        problems.is_unchanged = planner.is_unchanged
        missing = self._text_names.missing(self._removed)
        refuse_without_vital_rows(self._kinds, client.schema, missing, problems, self._expected)
        refuse_duplicates(client, self._kinds, self._removed, problems)
        self._read_guards += refuse_clashes(client, self._kinds, self._removed, problems)
        planner.rows(self._kinds)
        refuse_rivals(client, planner.rivalries, self._plan.operations, self._removed, problems)
        # only now is the existing row of each inline row known
        for rows in self._kinds.values():
            for node in rows:
                if node.suspects:
                    self._suspect_warnings += _check_suspects(node, problems, ownership.restored is not None)
        if self._plan.operations:
            self._plan.guards += self._read_guards

    def plan_removals(self) -> None:
        """Plan what prune removes, with its checks and warnings."""
        if self._pruner is None:
            return
        plan = self._plan
        ownership = self._ownership
        plan.owned = self._pruner.owned if ownership.owned is None else ownership.owned
        self._check_losses()
        self._pruner.add_to(plan)
        self._check_effects_of_removals()
        if ownership.exact:
            from .checks.unowned import added_by_hand, added_by_hand_warning, rows_not_reset

            plan.unowned = added_by_hand(self._client, self._kinds, self._pruner.known, ownership.elsewhere)
            self._current.warnings += added_by_hand_warning(plan.unowned, ownership.wording)
            if ownership.restored is None:  # a backup has rows of others on purpose
                self._current.warnings += rows_not_reset(self._kinds, plan.journal, ownership)

    def _check_losses(self) -> None:
        if not self._removed:
            return
        from .checks.losses import check_losses

        created = Counter(node.kind.entity.table for node in walk(self._plan.nodes) if node.row is None)
        check_losses(self._removed, created, self._plan.owned, self._ownership)

    def _check_effects_of_removals(self) -> None:
        if not self._removed:
            return
        from ..rows.removal import Removed, dependents, warnings
        from .checks.losses import running_ports

        client = self._client
        gone = {uuid: Removed(row.kind.entity.table, row.label) for uuid, row in self._removed.items()}
        for dependent in dependents(client, gone):
            problem = f"{dependent.names} still has a {dependent.table}, with which ovn-northd would stop"
            self._problems.add("prune", problem, f"remove the {dependent.table} first")
        self._current.warnings += warnings(client, gone, self._rewritten_columns())
        self._plan.stopped_ports = running_ports(client, self._removed)

    def _rewritten_columns(self) -> set[tuple[str, str]]:
        """Return the uuid and name of each column that the plan changes in an existing row."""
        columns: set[tuple[str, str]] = set()
        for change in self._plan.changes:
            if change.before and change.after:
                columns.update((change.uuid, column) for column in change.after)
        return columns

    def check_against_other_owners(self, owner: str) -> None:
        """Find where the plan reaches into the rows of others, and record the owner's rows that have no mark."""
        if self._ownership.checks_borders and self._plan.changes:
            from .checks.borders import check_borders
            from .checks.taken_names import reused_port_names

            crossings = check_borders(self._client, owner, self._kinds, self._plan, self._problems)
            self._plan.crosses_border = bool(crossings)
            self._current.warnings += [*crossings, *reused_port_names(self._client, owner, self._plan)]
        update_owner_list(owner, self._kinds, self._plan, self._ownership.prune, self._ownership.adopt)

    def check_operations(self) -> None:
        """Fail if an earlier step has found errors, or if the rows after the plan would break a rule."""
        self._problems.raise_if_any()
        tables = {kind.entity.table for kind in self._kinds}
        broken_rules, self._plan.effects = problems_and_warnings(self._client, self._plan.operations, tables)
        for problem in broken_rules:
            if problem.table:
                self._problems.add(_path(self._kinds, problem), problem.text)
        self._problems.raise_if_any()
        refuse_problems(broken_rules, "topology")
        if not self._plan.operations:
            self._warn_of_existing_gaps()

    def _warn_of_existing_gaps(self) -> None:
        for node in nodes_of(self._kinds, "Load_Balancer"):
            if node.row and node.row.children.get("health_checks"):
                from ..rows.health_checks import existing_gaps

                self._current.warnings += existing_gaps(node.row)

    def finish(self) -> TreePlan:
        """Add the last guards and warnings, and return the plan."""
        plan = self._plan
        # the server would silently drop a reference to a row that has been removed in the meantime
        plan.guards += [guard_existence(table, uuid) for table, uuid in sorted(self._outside_rows)]
        read_names(self._client, plan.changes, self._current)
        self._current.warnings += [
            *self._suspect_warnings,
            *(problem.warning_about_existing_row for problem in self._problems.existing),
            *self._text_names.warnings(self._client, self._removed),
            *self._missing_template_variables(),
        ]
        return plan

    def _missing_template_variables(self) -> list[Diagnostic]:
        written: list[str] = []
        for node in self._plan.nodes:
            written += node.desired.columns.get("variables", {})
        balancers = [(f"{node.path}.", node.desired) for node in nodes_of(self._kinds, "Load_Balancer")]
        return missing_variables(self._client, balancers, written, self._removed)


def _path(kinds: Kinds, problem: PlanProblem) -> str:
    """Return the path of the row that leads to a problem."""
    for node in nodes_of(kinds, problem.table):
        if node.desired.columns.get(problem.column) == problem.value:
            return node.path
    return "topology"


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
            problems.add_error(node.path, e)
        for branch in lacking:
            if node.branches.get(branch) == []:
                del node.branches[branch]  # an empty list needs no column


def _check_suspects(node: Node, problems: Problems, restoring: bool) -> Iterator[Diagnostic]:
    """Report the invalid values that a row would get, and return warnings about those that it has.

    :param restoring: the document is a backup, so the row had its values at that time.
    """
    values = node.row.values if node.row else None
    refused = [] if restoring else unstored(node.suspects, values)
    for suspect in node.suspects:
        path = f"{node.path}.{suspect.option}"
        if suspect in refused and _is_harmless_name(node, suspect):
            if suspect.value:
                yield Diagnostic("name_not_canonical", path, suspect.explanation)
        elif suspect in refused:
            problems.add(path, suspect.explanation)
        elif suspect.explanation:
            yield Diagnostic(
                "existing_row_invalid",
                path,
                f"{suspect.explanation}; the database already contains this value, which remains",
            )
    for suspect in ignored(node.kind.entity, node.suspects, values or {}):
        yield _ignored_spelling(node, suspect)


def _is_harmless_name(node: Node, suspect: SuspectValue) -> bool:
    """Whether a row works despite its name, as those of ovn-nbctl do. A match that uses the name is still refused."""
    if suspect.option != "name":
        return False
    if not suspect.value:
        return bool(node.desired.uuid)
    return node.kind.entity.table in ("Port_Group", "Address_Set")


def _ignored_spelling(node: Node, suspect: SuspectValue) -> Diagnostic:
    stored = _with_key(suspect.key, suspect.value)
    canonical = _with_key(suspect.written_key, suspect.written)
    problem = f'OVN does not read "{stored}", which the database already contains'
    return Diagnostic("existing_row_invalid", f"{node.path}.{suspect.option}", problem, f'write "{canonical}"')


def _with_key(key: Optional[str], value: Any) -> str:
    return f"{key}: {value}" if key else str(value)
