# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the operations that change the existing rows to those of a document. Pure."""

from __future__ import annotations

from collections.abc import Container
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any, Optional

from ...._base.diagnostic import Diagnostic
from ...._base.errors import Conflict, InvalidValue, SchemaMismatch
from ...._base.ovsdb.client import Select, guard
from ...._base.ovsdb.schema import Named, Schema
from ...._ovn.tables.columns import OWNER_KEY
from ...rows.compare import KeyChanges, RowComparison, Update
from ...rows.current import Current, StoredRow
from ...rows.desired import Desired
from ...rows.operations import Operation, Wire, changed_values, unchanged, update_references, writes
from ...rows.other_owners import owner as foreign_owner
from ...rows.other_owners import refuse_change
from ...rows.pairing import match
from ...rows.stored import conditions
from ...rows.validate import check_choices, completed, refuse_incomplete, second_row, too_new
from ..document.diff import RowChange, label
from ..document.kinds import Branch
from ..document.nodes import DocumentProblem, Kinds, Node, Problems, listed_twice
from ..document.suspect_values import changed
from ..ownership.claims import Claims
from ..ownership.journal import Journal
from ..ownership.options import Ownership
from ..ownership.shared_switches import is_shared
from .ambiguous_rows import Rivalry
from .snapshot import RowIndex
from .unowned_row import UnownedRow

if TYPE_CHECKING:
    from ...effects.address_moves import AddressMoves


@dataclass
class TreePlan:
    """The operations of a transaction, and the changes that they make.

    :param current: the rows that were read, with the names of others.
    :param effects: the warnings about what the operations cause.
    :param journal: NB_Global before the rows were read.
    :param document: the rows of the root tables. `nodes` also has those whose references change.
    :param notes: the operations on the owner's keys in NB_Global.
    :param claims: those of the owner after the change.
    :param unowned: with exact, the rows without an owner in those of the owner.
    :param stopped_ports: the names of the switch ports that are removed while they are up.
    :param moves: the addresses that change their holder, if the plan is written and the Southbound is known.
    :param crosses_border: it changes what the rows of another owner do.
    """

    current: Current
    journal: Journal
    ownership: Ownership
    document: list[Node]
    nodes: list[Node] = field(default_factory=list)
    notes: list[Operation] = field(default_factory=list)
    claims: Claims = frozenset()
    moved: dict[str, str] = field(default_factory=dict)  # the name of the old parent of each port that moves, by uuid
    # the uuids of the shared switches with ports of the owner, and of their shared ports
    shared: set[str] = field(default_factory=set)
    unowned: list[UnownedRow] = field(default_factory=list)
    stopped_ports: list[str] = field(default_factory=list)
    moves: Optional[AddressMoves] = None
    crosses_border: bool = False
    effects: list[Diagnostic] = field(default_factory=list)
    guards: list[Operation] = field(default_factory=list)
    operations: list[Operation] = field(default_factory=list)
    acl_guards: list[Operation] = field(default_factory=list)  # follow the operations
    changes: list[RowChange] = field(default_factory=list)
    # removed inline rows: uuid of the parent, column, uuid of the row
    dropped: set[tuple[str, str, str]] = field(default_factory=set)
    taken: set[str] = field(default_factory=set)  # inline rows that a parent holds
    symbols: dict[int, Named] = field(default_factory=dict)  # the symbolic uuids of new rows, by the id of the node
    owned: int = 0  # with prune, the number of rows that the owner had before the task

    @property
    def empties_owner(self) -> bool:
        """Whether the owner has no rows afterwards."""
        return self.ownership.prune and all(map(self.ownership.is_open_set, self.document))


class TreePlanner:
    """Plans the rows of one document.

    :param removed: the uuids of rows that the same transaction removes.
    """

    def __init__(
        self,
        schema: Schema,
        plan: TreePlan,
        owner: Optional[str],
        adopt: bool,
        problems: Problems,
        removed: Container[str] = (),
    ) -> None:
        self.schema = schema
        self.plan = plan
        self.current = plan.current
        self.owner = owner
        self.adopt = adopt
        self.problems = problems
        self.removed = removed
        self.rivalries: list[Rivalry] = []
        self.compare = RowComparison(plan.current, schema)
        self._literally = RowComparison(plan.current, schema, literal=True)
        self._shared: dict[tuple[Any, ...], Wire] = {}

    def rows(self, kinds: Kinds) -> None:
        """Plan every row of the document."""
        for kind, nodes in kinds.items():
            for node in nodes:
                if node.row is None:
                    symbol = self.plan.symbols[id(node)] = Named(f"r{len(self.plan.symbols)}")
                    for name in node.names:
                        self.current.uuids.setdefault((kind.entity.table, name), symbol)
        for node in self.plan.nodes:
            self._put(node, None)

    def _put(self, node: Node, parent: Optional[dict[str, Any]]) -> Optional[Wire]:
        """Plan one row and all rows below it; return its uuid in wire format.

        :param parent: the columns of the row above it.
        """
        child = node.child
        key = (node.kind.entity.table, *node.desired.identity.items()) if child and child.shared else None
        if key is not None and key in self._shared:
            return self._shared[key]
        if node.duplicate_of:
            self.problems.refuse(listed_twice(node, node.duplicate_of), node, node.duplicate_of)
        try:
            if node.row is None:
                uuid: Wire = ["named-uuid", self._create(node, parent)]
            else:
                self._update(node, node.row)
                uuid = ["uuid", node.row.uuid]
        except (InvalidValue, Conflict) as e:
            self.problems.refuse(DocumentProblem.from_error(node.path, e), node)
            return ["uuid", node.row.uuid] if node.row else None
        if key is not None:
            self._shared[key] = uuid
            self.plan.taken.add(uuid[1])
        return uuid

    def is_unchanged(self, node: Node) -> bool:
        """Whether the database already contains a row of the document, with all of its inline rows."""
        row = node.row
        if row is None:
            return False
        columns = changed(node.desired, node.suspects, row.values)
        if not self.compare.holds(replace(node.desired, columns=columns), row):
            return False
        for branch, below in node.branches.items():
            members = row.children.get(branch.option, [])
            if branch.child and (len(below) != len(members) or None in match(below, members, self._holds)):
                return False
        return True

    def _holds(self, node: Node, row: StoredRow) -> bool:
        return self.compare.holds(node.desired, row)

    # -- new rows ----------------------------------------------------------------------

    def _create(self, node: Node, parent: Optional[dict[str, Any]]) -> str:
        """Plan a new row and all rows below it, and return its symbolic uuid."""
        entity = node.kind.entity
        symbol = self.plan.symbols[id(node)]
        self._refuse_newer(node, node.desired, None)
        desired = completed(node.desired, None, self.current.warnings)
        values = self._new_values(node, desired, parent)
        refuse_incomplete(desired, values, self.schema)
        wire = {}
        for name, value in values.items():
            if value is not None:
                wire[name] = self.schema.column(entity.table, name).to_wire(value)
        self.plan.changes.append(RowChange(entity, node.where, None, desired.columns))
        if not entity.unique and not node.parent and not entity.singleton:
            same_identity = Select(entity.table, tuple(conditions(desired, self.schema)), ("_uuid",))
            self.plan.guards.append(guard(same_identity, []))
        for branch, below in node.branches.items():
            self._check_siblings(str(symbol), branch, below, [])
            wire[branch.column] = ["set", self._put_all(below, {**values, "_uuid": symbol})]
        insert = {"op": "insert", "table": entity.table, "row": wire, "uuid-name": str(symbol)}
        if desired.uuid:
            insert["uuid"] = desired.uuid
        self.plan.operations.append(insert)
        return symbol

    def _new_values(self, node: Node, desired: Desired, parent: Optional[dict[str, Any]]) -> dict[str, Any]:
        """Return the native values of a new row, with the owner's mark and with those that follow from its parent."""
        columns = desired.columns
        if self.owner and node.kind.has_owner and not is_shared(node):
            external_ids = _without_marks(columns.get("external_ids", {}))
            external_ids[OWNER_KEY] = self.owner
            columns = {**columns, "external_ids": external_ids}
        values = self.compare.new(node.kind.entity, columns)
        child = node.child
        if child and child.derive:
            values.update(child.derive({**(parent or {})}, values))
        return values

    def _put_all(self, nodes: list[Node], parent: dict[str, Any]) -> list[Wire]:
        """Plan the rows of one branch, and return the uuids of those that will exist."""
        return [uuid for node in nodes if (uuid := self._put(node, parent))]

    # -- existing rows -----------------------------------------------------------------

    def _update(self, node: Node, row: StoredRow) -> None:
        """Plan the changes of an existing row, and all rows below it."""
        desired = node.desired
        update: Update = {}
        keys: KeyChanges = {}
        columns = changed(desired, node.suspects, row.values)
        if columns or desired.children:
            if not node.exact and not self.plan.ownership.restored:
                completed(desired, row, [])  # an edit can contradict an option that keeps its value
            desired = replace(desired, columns=columns)
            self._refuse_newer(node, desired, row)
            desired = completed(desired, row, self.current.warnings)
            comparison = self._literally if node.exact else self.compare
            update, keys = comparison.differences(node.kind.entity, row, desired)
        else:
            self._warn_of_problems(node, row)
        self._mark(node, row, keys)
        if update or keys or row.uuid in self.plan.moved:
            self._write(node, row, desired, update, keys)
        for branch, below in node.branches.items():
            self._members(node, row, branch, below)

    def _write(self, node: Node, row: StoredRow, desired: Desired, update: Update, keys: KeyChanges) -> None:
        """Add the operations, the change and the guard for a row that differs."""
        from ...rows.replacement import needs_new_row

        entity = node.kind.entity
        if not node.exact:
            refuse_change(desired, row.values, set(update).union(*keys.values()))
        self.plan.operations += writes(self.schema, entity.table, row, update, keys)
        after = changed_values(row, update, keys)
        before = {name: row.values[name] for name in after}
        for _option, column in node.kind.references:
            if column.name in update:  # the diff has the names of the document, not uuids
                after[column.name] = desired.columns[column.name]
        if node.parent and row.uuid in self.plan.moved:
            parent_option = entity.parents[0].option
            before[parent_option] = self.plan.moved[row.uuid]
            after[parent_option] = node.parent.label
        is_replaced = needs_new_row(self.schema, row, desired, after, is_backup=bool(self.plan.ownership.restored))
        self.plan.changes.append(RowChange(entity, node.where, before, after, row.uuid, is_replaced))
        compared_columns = [*node.desired.columns, *desired.columns, *keys]
        self.plan.guards.append(unchanged(self.schema, entity.table, row, compared_columns))

    def _refuse_newer(self, node: Node, desired: Desired, row: Optional[StoredRow]) -> None:
        """Refuse values that this release does not have, unless the existing row has them."""
        try:
            check_choices(desired, self.schema)
            problem = too_new(desired, row, self.schema)
        except SchemaMismatch as e:
            problem = e.message
        if not problem:
            return
        if not self.problems.is_unchanged(node):
            raise InvalidValue(problem)  # the schema would report the same value again
        self.problems.existing.append(DocumentProblem(node.path, problem))

    def _warn_of_problems(self, node: Node, row: StoredRow) -> None:
        """Warn about an existing row that the rules would refuse if it were new."""
        try:
            completed(node.desired, row, self.current.warnings)
        except InvalidValue as e:
            self.current.warnings.append(DocumentProblem.from_error(node.path, e).warning_about_existing_row)

    def _mark(self, node: Node, row: StoredRow, keys: dict[str, dict[str, Any]]) -> None:
        """Mark adopted rows with the owner. Marks in the document itself, as in exports, are ignored."""
        if not self.owner or not node.kind.has_owner or not node.written:
            return
        present_owner = row.values["external_ids"].get(OWNER_KEY)
        if not keys and (present_owner is not None or not self.adopt):
            return
        changes = _without_marks(keys.get("external_ids", {}))
        if present_owner is None and self.adopt and not foreign_owner(node.desired, row.values):
            changes[OWNER_KEY] = self.owner
        if changes:
            keys["external_ids"] = changes
        else:
            keys.pop("external_ids", None)

    def _members(self, node: Node, row: StoredRow, branch: Branch, below: list[Node]) -> None:
        """Plan the rows below an existing row, and the column that holds them.

        Inline rows that the document does not contain are removed.
        """
        members = row.children.get(branch.option, [])
        if not branch.kind.entity.identity and not node.exact:
            for inline_row, member in zip(below, match(below, members, self._holds, change=True)):
                inline_row.row = member
        self._check_siblings(row.uuid, branch, below, members)
        if branch.parent and not self.adopt:  # settled rows are already below their parent
            below = [inner for inner in below if not inner.settled]
        wanted = self._put_all(below, {**row.values, "_uuid": row.uuid})
        self._set_members(node, row, branch, wanted)

    def _set_members(self, node: Node, row: StoredRow, branch: Branch, wanted: list[Wire]) -> None:
        """Plan the column of an existing row that holds the rows of a branch."""
        members = row.children.get(branch.option, [])
        held = {member.uuid for member in members}
        added = [reference for reference in wanted if reference[1] not in held]
        removed = []
        if branch.child:
            kept = {uuid for _kind, uuid in wanted}
            removed = [member for member in members if member.uuid not in kept]
        if not added and not removed:
            return
        table = node.kind.entity.table
        least = self.schema.least(table, branch.column)
        if branch.child and len(wanted) < least:
            raise InvalidValue(f"must have at least {least} rows", option=branch.option)
        self.plan.guards.append(unchanged(self.schema, table, row, [branch.column]))
        dropped = [["uuid", member.uuid] for member in removed]
        self.plan.operations += update_references(table, row.uuid, branch.column, added, dropped, branch.is_single)
        for member in removed:
            self.plan.dropped.add((row.uuid, branch.column, member.uuid))
            where = (*node.where, branch.option, label(branch.kind.entity, member))
            self.plan.changes.append(RowChange(branch.kind.entity, where, member.values, None))

    def _check_siblings(self, parent: str, branch: Branch, below: list[Node], members: list[StoredRow]) -> None:
        """Refuse new rows that this release supports only once, and note those that OVN may not tell apart."""
        entity = branch.kind.entity
        new = [node for node in below if node.row is None]
        if new and (problem := second_row(entity, len(members) + len(new), self.schema)):
            self.problems.add(new[-1].path, problem)
        if entity.rivals is None:
            return
        existing = RowIndex(members, self.current, any_spelling=True)
        listed = RowIndex([self._as_row(node, position) for position, node in enumerate(below)], self.current)
        for position, node in enumerate(below):
            rival = replace(node.desired, uuid=None, identity=entity.rivals(node.desired.columns))
            if not rival.identity:
                continue
            earlier = [below[int(row.uuid)] for row in listed.find(rival) if int(row.uuid) < position]
            remaining = []
            if node.row is None:
                remaining = [row for row in existing.find(rival) if row.uuid not in self.removed]
            if earlier or remaining:
                self.rivalries.append(Rivalry(node, parent, rival.identity, earlier, remaining))

    def _as_row(self, node: Node, position: int) -> StoredRow:
        """Return a row of the document as if it existed, with its position in its list as uuid."""
        entity = node.kind.entity
        values = {}
        for column in entity.columns:
            values[column.name] = self.compare.native(entity, column.name, node.desired.columns.get(column.name))
        return StoredRow(str(position), values)


def _without_marks(external_ids: dict[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in external_ids.items() if not key.startswith(OWNER_KEY)}
