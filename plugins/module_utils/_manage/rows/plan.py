# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the operations that turn the current row into the desired one. Pure: no I/O, no clock, no Ansible."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import Any, Optional

from ..._base.errors import InvalidValue, SchemaMismatch
from ..._base.ovsdb.client import guard, guard_existence
from ..._base.ovsdb.schema import Named, Schema
from ..._ovn.tables.declare import Child, Entity, Parent
from .compare import RowComparison
from .current import Current, StoredRow
from .desired import Desired, ListAction, within
from .names import with_names
from .operations import Operation, changed_values, delete, mutate, unchanged, update_references, writes
from .other_owners import refuse_change, refuse_removal
from .pairing import match
from .parents import holding
from .result import ResultFormatter
from .stored import columns_of
from .validate import completed, refuse_incomplete, too_new

NEW = Named("row")  # the symbolic uuid of the row that a plan creates


@dataclass
class Plan:
    """The operations of a task, and the changes that they make.

    :param operations: the changes; empty if the row is already as desired.
    :param guards: `wait` operations to send first. They fail if the rows that were read have changed.
    :param before: the current values of the managed options; empty if the row does not exist.
    :param after: their new values.
    :param row: the new values of all options; `None` if the row will not exist.
    :param needs_new_row: OVN would mishandle the change of the existing row, so a copy must replace it.
    """

    operations: list[Operation] = field(default_factory=list)
    guards: list[Operation] = field(default_factory=list)
    before: dict[str, Any] = field(default_factory=dict)
    after: dict[str, Any] = field(default_factory=dict)
    row: Optional[dict[str, Any]] = None
    needs_new_row: bool = False

    @property
    def changed(self) -> bool:
        """Whether the task changes the database."""
        return bool(self.operations)


def plan(desired: Desired, current: Current, schema: Schema, present: bool = True) -> Plan:
    """Return the plan that turns `current` into `desired`.

    :raises InvalidValue: the schema or the rules of the declaration reject a value.
    :raises SchemaMismatch: the server's release ignores a value.
    """
    if present:
        problem = too_new(desired, current.row, schema)
        if problem:
            raise SchemaMismatch(problem, table=desired.entity.table)
        desired = completed(desired, current.row, current.warnings)
    return Planner(desired, current, schema).plan(present)


def with_complete_lists(desired: Desired, current: Current, schema: Schema) -> Desired:
    """Return the desired row to plan for a task that can add or remove single entries."""
    if current.row is None:
        return desired
    complete = desired
    if desired.list_action is not ListAction.REPLACE:
        from .list_entries import complete_lists

        complete = complete_lists(desired, current, current.row, schema)
    if desired.entity.table == "Load_Balancer" and desired.entity.identity:  # `row` writes only what it is given
        from .balancer_leftovers import without_leftovers

        complete = without_leftovers(desired, complete, current.row)
    return complete


class Planner:
    """The computation of one plan."""

    def __init__(self, desired: Desired, current: Current, schema: Schema) -> None:
        self.desired = desired
        self.entity = desired.entity
        self.current = current
        self.schema = schema
        self.formatter = ResultFormatter(self.desired, current)
        self.compare = RowComparison(current, schema)
        # by table and identity: uuid on the wire, and the new row
        self._shared: dict[tuple[Any, ...], tuple[list[str], StoredRow]] = {}
        self.result = Plan()

    def plan(self, present: bool) -> Plan:
        """Compute the plan for `state: present` or `absent`."""
        row = self.current.row
        if present and row:
            self._update(row)
        elif present:
            self._create()
        elif row:
            self._delete(row)
        return self.result

    # -- create ------------------------------------------------------------------------

    def _create(self) -> None:
        entity = self.entity
        result = self.result
        missing_parent = ""
        if not self.current.holder:
            missing_parent = " or ".join(parent.option or "parent" for parent in entity.parents)
        refuse_incomplete(self.desired, self.desired.columns, self.schema, missing_parent)
        if self.current.found:
            result.guards.append(guard(*self.current.found))
        values = self.compare.new(self.entity, self.desired.columns)
        wire = self._to_wire(entity, values)
        row = self._new_row(entity, values)
        for child in entity.children:
            for desired, actual in self._pairs(child, self.current.shared.get(child.option, [])):
                _set, members = wire.setdefault(child.column, ["set", []])
                members.append(self._put_child(child, desired, actual, row))
        result.operations.append({"op": "insert", "table": entity.table, "row": wire, "uuid-name": str(NEW)})
        if self.current.holder:
            self._insert_into_parent(self.current.holder, self.current.parent)
        attached = self._attach(["named-uuid", str(NEW)])
        self._guard_references()
        result.row = {**self.formatter.row(row), **attached}
        result.after = self.formatter.managed(result.row)

    def _new_row(self, entity: Entity, values: dict[str, Any]) -> StoredRow:
        """Return a new row with these values, and the schema's defaults for other columns."""
        defaults = {name: self.schema.column(entity.table, name).empty for name in columns_of(entity, self.schema)}
        return StoredRow("", {**defaults, **values})

    # -- inline rows -------------------------------------------------------------------

    def _pairs(self, child: Child, rows: list[StoredRow]) -> list[tuple[Desired, Optional[StoredRow]]]:
        """Return every desired inline row with its existing row, if there is one among `rows`."""
        wanted = self.desired.children.get(child.option, [])
        if child.entity.identity:
            existing = match(wanted, rows, self.compare.identifies)
        else:
            existing = match(wanted, rows, self.compare.holds, change=True)
        return list(zip(wanted, existing))

    def _put_child(self, child: Child, desired: Desired, actual: Optional[StoredRow], parent: StoredRow) -> list[str]:
        """Insert or update an inline row, and return its uuid on the wire.

        :param parent: the new state of the row, to which the inline row is added.
        """
        key = (child.entity.table, *desired.identity.items())
        with within(child.option):
            if child.shared and key in self._shared:
                uuid, row = self._shared[key]
            elif actual is None:
                uuid, row = self._insert_child(child, desired, parent)
            else:
                values = self._update_columns(child.entity, actual, desired)
                if values or child.shared:
                    self.result.guards.append(unchanged(self.schema, child.entity.table, actual, desired.columns))
                uuid = ["uuid", actual.uuid]
                row = replace(actual, values={**actual.values, **values})
        if child.shared:
            self._shared[key] = uuid, row
        parent.children.setdefault(child.option, []).append(row)
        return uuid

    def _insert_child(self, child: Child, desired: Desired, parent: StoredRow) -> tuple[list[str], StoredRow]:
        if child.shared:
            for select, rows in self.current.looked_up:
                if select.table == child.entity.table and not rows:
                    self.result.guards.append(guard(select, rows))
        values = self.compare.new(child.entity, desired.columns)
        if child.derive:
            values.update(child.derive({**parent.values, "_uuid": parent.uuid or NEW}, values))
        refuse_incomplete(desired, values, self.schema)
        name = f"{child.column}_{len(self.result.operations)}"
        self.result.operations.append(
            {"op": "insert", "table": child.entity.table, "row": self._to_wire(child.entity, values), "uuid-name": name}
        )
        return ["named-uuid", name], self._new_row(child.entity, values)

    def _update_children(self, row: StoredRow, after: StoredRow) -> None:
        """Insert, update and remove inline rows, and add their new state to `after`."""
        for child in self.entity.children:
            if child.option in self.desired.children:
                self._update_child_option(child, row, after)
        # another option can have changed a shared row
        changed = {shared.uuid: shared for _uuid, shared in self._shared.values() if shared.uuid}
        for option, rows in after.children.items():
            after.children[option] = [changed.get(inline.uuid, inline) for inline in rows]

    def _update_child_option(self, child: Child, row: StoredRow, after: StoredRow) -> None:
        members = row.children.get(child.option, [])
        stored = [["uuid", member.uuid] for member in members]
        others = [other for other in self.current.shared.get(child.option, []) if ["uuid", other.uuid] not in stored]
        after.children[child.option] = []
        wanted = []
        for desired, actual in self._pairs(child, [*members, *others]):
            wanted.append(self._put_child(child, desired, actual, after))
        table = self.entity.table
        least = self.schema.least(table, child.column)
        if len(wanted) < least:
            raise InvalidValue(
                f"must contain at least {least}", option=child.option, table=table, object=str(self.desired)
            )
        added = [uuid for uuid in wanted if uuid not in stored]
        gone = [uuid for uuid in stored if uuid not in wanted]
        self.result.operations += update_references(table, row.uuid, child.column, added, gone, child.single)

    # -- update ------------------------------------------------------------------------

    def _update(self, row: StoredRow) -> None:
        result = self.result
        before = self.formatter.row(row)
        self._restore_parent(row, before)
        values = self._update_columns(self.entity, row, self.desired)
        if values:
            from .replacement import needs_new_row

            result.needs_new_row = needs_new_row(self.schema, row, self.desired, values)
        after = StoredRow(row.uuid, {**row.values, **values}, dict(row.children))
        self._update_children(row, after)
        attached = self._attach(["uuid", row.uuid])
        if result.operations:
            compared = list(self.desired.columns)
            compared += [child.column for child in self.entity.children if child.option in self.desired.children]
            result.guards.insert(0, unchanged(self.schema, self.entity.table, row, compared))
            if self.current.is_replaced and self.current.found:
                result.guards.append(guard(*self.current.found))
            self._guard_references()
        else:
            result.guards.clear()
        result.row = {**self.formatter.row(after), **attached}
        result.before = self.formatter.managed(before)
        result.after = self.formatter.managed(result.row)

    def _restore_parent(self, row: StoredRow, before: dict[str, Any]) -> None:
        """Insert a row into its parent if it has none.

        A reference from another row can keep such a row in the database.
        """
        if not self.entity.placed or not self.entity.parents or self.current.holders:
            return
        if not self.current.holder or not self.current.parent:
            options = " or ".join(parent.option for parent in self.entity.parents)
            raise InvalidValue(
                f"needed, because {self.desired} no longer has a parent",
                option=options,
                table=self.entity.table,
                object=str(self.desired),
            )
        reference = ["uuid", row.uuid]
        before[self.current.holder.option] = None
        self.result.guards += [
            guard(holding(parent, row.uuid, self.schema), []) for parent in self.entity.parents if parent.at is None
        ]
        self._mutate_parent(self.current.holder, self.current.parent, "insert", reference)

    def _update_columns(self, entity: Entity, row: StoredRow, desired: Desired) -> dict[str, Any]:
        """Add the operations for a row's own columns, and return the new values."""
        update, keys = self.compare.differences(entity, row, desired)
        refuse_change(desired, row.values, set(update).union(*keys.values()))
        self.result.operations += writes(self.schema, entity.table, row, update, keys)
        return changed_values(row, update, keys)

    # -- delete ------------------------------------------------------------------------

    def _delete(self, row: StoredRow) -> None:
        refuse_removal(self.desired, row.values)
        reference = ["uuid", row.uuid]
        self.result.before = self.formatter.row(row)
        self.result.guards.append(guard_existence(self.entity.table, row.uuid))
        for holder, parent in self.current.holders:
            self._mutate_parent(holder, parent, "delete", reference)
        of_parents = {(parent.table, parent.column) for parent in self.entity.parents}
        others_can_refer = bool(self.schema.strong_references(self.entity.table) - of_parents)
        # Without an explicit delete, a row that others still refer to would stay, but without a parent. With it, the
        # server rejects the transaction.
        if not self.current.holders or (others_can_refer and not self.current.has_other_parents):
            self.result.operations.append(delete(self.entity.table, row.uuid))
        self.result.operations += [delete(table, uuid) for table, uuid in self.current.dependents]

    # -- shared ------------------------------------------------------------------------

    def _attach(self, reference: list[str]) -> dict[str, list[str]]:
        """Add the operations that add or remove references from other rows to this one; return these options."""
        options = {}
        for attachment in self.entity.attachments:
            if attachment.option not in self.desired.attachments:
                continue
            names = self.desired.attachments[attachment.option]
            wanted = {self.current.uuid_of(attachment.table, name) for name in names}
            options[attachment.option] = with_names(list(wanted), self.current.all_names())
            actual = set(self.current.attached.get(attachment.option, []))
            for uuid in sorted(wanted - actual):
                self.result.operations += update_references(attachment.table, uuid, attachment.column, [reference], [])
            for uuid in sorted(actual - wanted):
                self.result.operations += update_references(attachment.table, uuid, attachment.column, [], [reference])
        return options

    def _insert_into_parent(self, holder: Parent, uuid: Optional[str]) -> None:
        """Insert the new row into its parent.

        If the parent is the single row of its table and does not exist, create it.
        """
        reference = ["named-uuid", str(NEW)]
        if uuid:
            self._mutate_parent(holder, uuid, "insert", reference)
        else:
            self.result.operations.append(
                {"op": "insert", "table": holder.table, "row": {holder.column: ["set", [reference]]}}
            )

    def _mutate_parent(self, holder: Parent, uuid: str, mutator: str, reference: list[str]) -> None:
        """Insert the row into a parent, or remove it from there."""
        members = ["set", [reference]] if holder.at is None else ["map", [[holder.at, reference]]]
        self.result.operations.append(mutate(holder.table, uuid, [holder.column, mutator, members]))

    def _guard_references(self) -> None:
        """Add guards that fail if a row that was found by name is gone, or if another row takes this one's name."""
        for table, uuid in sorted({(table, uuid) for (table, _name), uuid in self.current.uuids.items()}):
            self.result.guards.append(guard_existence(table, uuid))
        self.result.guards += self.current.name_guards

    def _to_wire(self, entity: Entity, values: dict[str, Any]) -> dict[str, Any]:
        wire = {}
        for name, value in values.items():
            if value is not None:
                wire[name] = self.schema.column(entity.table, name).to_wire(value)
        return wire
