# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read only the rows that a task needs, with targeted selects in two round trips."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Any, Optional

from ..._base.errors import Ambiguous, Conflict, NotFound
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Column, Entity, Parent, Ref
from .current import Current, StoredRow
from .desired import Desired, within
from .expected import ExpectedRows
from .names import WireRow, lookup, name_of, names_in, names_of, naming_selects, references
from .other_owners import owner
from .parents import held, holding, places, uuids_in
from .text_names import TextNames, text_references
from .validate import check_choices, check_release


def columns_of(entity: Entity, schema: Schema) -> list[str]:
    """Return the declared columns that this server has."""
    names = [c.name for c in entity.columns] + [c.column for c in entity.children]
    return [name for name in dict.fromkeys(names) if schema.has(entity.table, name)]


def read(client: Client, desired: Desired, present: bool = True, expected: Optional[ExpectedRows] = None) -> Current:
    """Read everything that the plan for `desired` needs.

    :param present: create or update the row. To remove it, its references are not needed, and without its parent it
        does not exist either.
    :param expected: collects missing parents and references in check mode.
    :raises NotFound: a parent or a referenced row does not exist.
    :raises Ambiguous: several rows match a name or the desired identity.
    :raises Conflict: the row is in another parent.
    """
    schema = client.schema
    check_release(desired, schema)
    check_choices(desired, schema)
    texts = TextNames(text_references(desired, schema) if present else ())
    try:
        current = find(
            client, desired, present, expected, text_references(desired, schema, vital=True) if present else (), texts
        )
    except NotFound:
        if present:
            raise
        return Current()
    if desired.uuid and not current.row and present:
        raise NotFound(
            f"no row {desired.uuid} in {desired.entity.table}",
            option="uuid",
            table=desired.entity.table,
            object=desired.uuid,
        )
    if present:
        _read_shared(client, desired, current)
        current.warnings += texts.warnings(client)
    return current


def find(
    client: Client,
    desired: Desired,
    present: bool = True,
    expected: Optional[ExpectedRows] = None,
    also: Iterable[tuple[Ref, str, str]] = (),
    texts: Optional[TextNames] = None,
) -> Current:
    """Find the row and what it refers to.

    :param also: further rows that must exist.
    :param texts: another search, which takes place in the same transaction.
    """
    schema = client.schema
    current = Current()
    current.uuids = lookup(
        client, dict.fromkeys([*references(desired, present), *also]), expected if present else None, texts
    )
    if desired.parent:
        parent, name = desired.parent
        current.holder, current.parent = parent, current.uuids.get((parent.table, name))
    if current.holder and not current.parent:  # the single row of its table, which is created with its first child
        current.found, candidates = (Select(current.holder.table, (), ("_uuid",)), []), []
    else:
        candidates = _candidates(client, desired, current, present)
    if len(candidates) > 1:
        uuids = ", ".join(row["_uuid"][1] for row in candidates)
        raise Ambiguous(
            f"{desired}: {len(candidates)} rows match ({uuids})",
            remedy="set uuid to select one",
            table=desired.entity.table,
            object=str(desired),
            details=uuids,
        )
    if candidates:
        current.row = row_of(desired.entity, candidates[0], schema)
        _read_around(client, desired, current)
    return current


def _candidates(client: Client, desired: Desired, current: Current, present: bool) -> list[WireRow]:
    """Return the rows that match the desired identity, with all declared columns.

    Store the select in `current.found`.
    """
    entity, schema = desired.entity, client.schema
    columns = ("_uuid", *columns_of(entity, schema))
    placed = _needs_siblings(desired)
    if placed and desired.parent:
        parent, _name = desired.parent
        select = Select(parent.table, (("_uuid", "==", ["uuid", current.parent]),), (parent.column,))
        found = client.select(select)[0]
        members = [
            uuid
            for row in found
            for uuid in held(parent, schema.column(parent.table, parent.column).to_native(row[parent.column]))
        ]
        results = client.select(
            *(Select(entity.table, (("_uuid", "==", ["uuid", uuid]),), columns) for uuid in members)
        )
        rows = [row for result in results for row in result]
        current.found = (select, found)
    else:
        select = Select(entity.table, tuple(conditions(desired, schema)), columns)
        rows = client.select(select)[0]
        current.found = (select._replace(columns=("_uuid",)), [{"_uuid": row["_uuid"]} for row in rows])
    fitting = [row for row in rows if matches(desired, row, current, schema) and not _is_ignored(desired, row, schema)]
    if placed and present and not fitting:
        _refuse_rival(desired, rows, current, schema)
    return fitting if placed or desired.is_unique else _members(client, desired, current, fitting)


def _refuse_rival(desired: Desired, siblings: list[WireRow], current: Current, schema: Schema) -> None:
    """Refuse a new row if a sibling has values that must be unique for OVN."""
    entity = desired.entity
    rival = replace(desired, identity=entity.rivals(desired.columns) if entity.rivals else {})
    for row in siblings if rival.identity else []:
        if matches(rival, row, current, schema):
            uuid = row["_uuid"][1]
            raise Conflict(
                f"{desired}: row {uuid} already has "
                f"{' '.join(str(value) for value in rival.identity.values() if value)}; "
                "OVN would apply either of them. Remove that row first, or set uuid to change it",
                table=entity.table,
                object=str(desired),
                details=uuid,
            )


def _needs_siblings(desired: Desired) -> bool:
    """Whether all rows of the parent must be read to find the desired one."""
    identity = [desired.entity.column(option) for option in desired.entity.identity]
    no_identity = not identity and not desired.conditions
    return (
        desired.parent is not None
        and not desired.uuid
        and (no_identity or any(column.spellings for column in identity))
    )


def _is_ignored(desired: Desired, wire: WireRow, schema: Schema) -> bool:
    """Whether a row with the desired identity belongs to another program, and the task can create its own beside it."""
    foreign = None if desired.uuid else owner(desired, row_of(desired.entity, wire, schema).values)
    return bool(foreign and foreign.beside)


def conditions(desired: Desired, schema: Schema) -> Iterable[tuple[str, str, Any]]:
    """Return the conditions of the identity that the server can check."""
    yield from desired.conditions
    if desired.uuid:
        yield ("_uuid", "==", ["uuid", desired.uuid])
    for option, value in desired.identity.items():
        column = desired.entity.column(option)
        if column.key and column.empty is None:
            yield (column.name, "includes", ["map", [[column.key, value]]])
        elif column.empty is None and not column.ref and not column.spellings:
            yield (column.name, "==", schema.column(desired.entity.table, column.name).to_wire(value))


def matches(desired: Desired, wire: WireRow, current: Current, schema: Schema) -> bool:
    """Whether a row has the desired identity."""
    entity = desired.entity
    for option, value in desired.identity.items():
        column = entity.column(option)
        if not schema.has(entity.table, column.name):
            continue
        actual = schema.column(entity.table, column.name).to_native(wire[column.name])
        if column.key:
            actual = column.out_of_map(actual)
        elif value == "":
            if actual and canonical_or_raw(column, actual):
                return False
            continue
        elif column.ref:
            value = current.uuids[column.ref.table, value]
        elif actual is None:
            actual = column.empty
        if canonical_or_raw(column, actual) != value:
            return False
    return True


def canonical_or_raw(column: Column, value: Any) -> Any:
    """Return the canonical form of a value from the database, or an invalid value unchanged."""
    try:
        return column.canonical(value)
    except ValueError:
        return value


def _members(client: Client, desired: Desired, current: Current, candidates: list[WireRow]) -> list[WireRow]:
    """Return the candidates that are in the desired parent."""
    if not desired.parent or not candidates:
        return candidates
    parent, _name = desired.parent
    selects = [
        Select(
            parent.table,
            (("_uuid", "==", ["uuid", current.parent]), (parent.column, "includes", row["_uuid"])),
            ("_uuid",),
        )
        for row in candidates
    ]
    return [row for row, rows in zip(candidates, client.select(*selects)) if rows]


def row_of(entity: Entity, wire: WireRow, schema: Schema) -> StoredRow:
    """Return the native values of a row that was read with all declared columns."""
    values = {name: schema.column(entity.table, name).to_native(wire[name]) for name in columns_of(entity, schema)}
    return StoredRow(wire["_uuid"][1], values)


def _read_shared(client: Client, desired: Desired, current: Current) -> None:
    """Read the existing rows that match desired inline rows, in any parent."""
    schema = client.schema
    wanted = [
        (child, row)
        for child in desired.entity.children
        if child.shared
        for row in desired.children.get(child.option, [])
    ]
    selects = []
    for child, row in wanted:
        with within(child.option):
            selects.append(
                Select(child.entity.table, tuple(conditions(row, schema)), ("_uuid", *columns_of(child.entity, schema)))
            )
    for (child, dummy), select, rows in zip(wanted, selects, client.select(*selects)):
        current.shared.setdefault(child.option, []).extend(row_of(child.entity, row, schema) for row in rows)
        current.looked_up.append((select._replace(columns=("_uuid",)), [{"_uuid": row["_uuid"]} for row in rows]))
    targets = [
        target
        for child, dummy in wanted
        for row in current.shared[child.option]
        for target in referred(child.entity, row.values)
    ]
    current.names.update(names_of(client, targets))


def _read_around(client: Client, desired: Desired, current: Current) -> None:
    """Read the row's parents and children, and the names of the rows that it refers to, in a second round trip."""
    entity, row, schema = desired.entity, current.row, client.schema
    if row is None:
        return
    own = ["uuid", row.uuid]
    holders = [holding(parent, row.uuid, schema) for parent in entity.parents]
    attached = [Select(a.table, ((a.column, "includes", own),), ("_uuid", a.key)) for a in entity.attachments]
    children = [
        (
            child,
            Select(
                child.entity.table, (("_uuid", "==", ["uuid", uuid]),), ("_uuid", *columns_of(child.entity, schema))
            ),
        )
        for child in entity.children
        if schema.has(entity.table, child.column)
        for uuid in uuids_in(row.values[child.column])
    ]
    names = naming_selects(referred(entity, row.values))
    results = iter(client.select(*holders, *attached, *(s for _child, s in children), *(s for _ref, s in names)))
    _find_parents(
        desired,
        current,
        [holder for parent in entity.parents for wire in next(results) for holder in places(parent, wire, row.uuid)],
    )
    for attachment in entity.attachments:
        rows = next(results)
        current.attached[attachment.option] = [r["_uuid"][1] for r in rows]
        current.names.update({r["_uuid"][1]: r[attachment.key] for r in rows})
    row.children = {child.option: [] for child in entity.children}
    for child, _select in children:
        row.children[child.option] += [row_of(child.entity, wire, schema) for wire in next(results)]
    current.names.update(names_in(names, results))
    targets = [
        target
        for child in entity.children
        for inline in row.children[child.option]
        for target in referred(child.entity, inline.values)
    ]
    current.names.update(names_of(client, targets))


def referred(entity: Entity, values: dict[str, Any]) -> Iterable[tuple[Ref, str]]:
    """Return the rows that a row refers to."""
    for column in entity.columns:
        if column.ref:
            for uuid in uuids_in(values.get(column.name)):
                yield column.ref, uuid


def _find_parents(desired: Desired, current: Current, holders: list[tuple[Parent, WireRow]]) -> None:
    """Store the row's parents in `current`, and refuse to move it to another one."""
    others = []
    for parent, wire in holders:
        uuid, name = wire["_uuid"][1], name_of(parent.ref(), wire) or ""
        if desired.parent is None or (desired.parent[0] == parent and current.parent == uuid):
            current.holders.append((parent, uuid))
            current.names[uuid] = name or uuid
        else:
            others.append(f"{parent.option} {name or uuid}")
    current.has_other_parents = bool(others)
    if current.holders:
        current.holder, current.parent = current.holders[-1]
    elif others and desired.parent and desired.is_unique:
        raise Conflict(
            f"{desired} is already in {others[0]}; rows cannot be moved, so remove it there first",
            option=desired.parent[0].option,
            table=desired.entity.table,
            object=str(desired),
        )
