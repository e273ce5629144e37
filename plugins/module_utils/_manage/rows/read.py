# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read only the rows that a task needs, with targeted selects in two round trips."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Optional

from ..._base.errors import Ambiguous, Conflict, NotFound
from ..._base.ovsdb.changes import uuids_in
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.query import by_uuid
from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Attachment, Child, Entity, Parent, Ref
from .current import Current, StoredRow
from .desired import Desired, within
from .expected import ExpectedRows
from .names import WireRow, lookup, name_of, names_in, names_of, naming_selects, references, uuids_of
from .other_owners import is_ignored
from .parents import holding, places
from .siblings import read_siblings, whole_rows
from .stored import canonical_or_raw, conditions, is_same_match, referred, row_of
from .text_names import TextNames, text_references
from .validate import check_choices, check_release


def read(client: Client, desired: Desired, present: bool = True, expected: Optional[ExpectedRows] = None) -> Current:
    """Read everything that the plan for `desired` needs.

    :param present: create or update the row. To remove it, its references are not needed, and without its parent it
        does not exist either.
    :param expected: collects missing parents and references in check mode.
    :raises NotFound: a parent or a referenced row does not exist.
    :raises Ambiguous: several rows match a name or the desired identity.
    :raises Conflict: the row is in another parent, or only a lookalike of the row to remove exists.
    """
    schema = client.schema
    check_release(desired, schema)
    check_choices(desired, schema)
    if not present:
        try:
            return find(client, desired, present=False)
        except NotFound:
            return Current()
    texts = TextNames(text_references(desired, schema))
    current = find(client, desired, True, expected, text_references(desired, schema, vital=True), texts)
    if desired.uuid and not current.row:
        raise NotFound(
            f"no row {desired.uuid} in {desired.entity.table}",
            option="uuid",
            table=desired.entity.table,
            object=desired.uuid,
        )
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
    wanted = dict.fromkeys([*references(desired, present), *also])
    current.uuids = lookup(client, wanted, expected if present else None, texts)
    if desired.parent:
        parent, name = desired.parent
        current.holder = parent
        current.parent = current.uuids.get((parent.table, name))
    if current.holder and not current.parent:  # the single row of its table, which is created with its first child
        current.found = (Select(current.holder.table, (), ("_uuid",)), [])
        return current
    rows = _candidates(client, desired, current)
    if len(rows) > 1:
        uuids = ", ".join(uuids_of(rows))
        raise Ambiguous(
            f"{desired}: {len(rows)} rows match ({uuids})",
            remedy="set uuid to select one",
            table=desired.entity.table,
            object=str(desired),
            details=uuids,
        )
    if rows:
        current.row = row_of(desired.entity, rows[0], schema)
    elif desired.entity.similar:
        _find_similar(client, desired, current, present)
    if current.row:
        _read_around(client, desired, current, current.row)
    elif present:
        _refuse_rival(client, desired, current.siblings or [], current)
    return current


def _candidates(client: Client, desired: Desired, current: Current) -> list[WireRow]:
    """Return the rows that match the desired identity, with all declared columns.

    Store the select in `current.found`.
    """
    schema = client.schema
    if _needs_siblings(desired):
        read_siblings(client, desired, current)
    if current.siblings is not None:
        return _fitting(desired, current.siblings, current, schema)
    select = whole_rows(desired.entity, conditions(desired, schema), schema)
    (rows,) = client.select(select)
    current.found = _only_uuids(select, rows)
    fitting = _fitting(desired, rows, current, schema)
    if desired.is_unique:
        return fitting
    members = _members(client, desired, current, fitting)
    if members or "match" not in desired.identity:
        return members
    return _in_other_spelling(client, desired, current)


def _in_other_spelling(client: Client, desired: Desired, current: Current) -> list[WireRow]:
    """Search the parent's rows for a match that the server has not found as text."""
    search = current.found
    read_siblings(client, desired, current)
    fitting = _fitting(desired, current.siblings or [], current, client.schema)
    if desired.additional or not desired.columns.get("name"):
        current.found = search  # only a name must be unique among all siblings, so other new rows are no conflict
    return fitting


def _find_similar(client: Client, desired: Desired, current: Current, present: bool) -> None:
    """Store the row that an edited task replaces in `current`, or refuse to overlook the row to remove."""
    from .lookalikes import refuse_lookalikes, replaced_row

    if present:
        current.row = replaced_row(client, desired, current)
        current.is_replaced = current.row is not None
    else:
        refuse_lookalikes(client, desired, current)


def _only_uuids(select: Select, rows: list[WireRow]) -> tuple[Select, list[WireRow]]:
    """Return a select and its result for a guard that only fails if other rows match."""
    return select._replace(columns=("_uuid",)), [{"_uuid": row["_uuid"]} for row in rows]


def _fitting(desired: Desired, rows: list[WireRow], current: Current, schema: Schema) -> list[WireRow]:
    """Return the rows with the desired identity. Another spelling of the match counts if no row has the task's."""
    fitting = [row for row in rows if matches(desired, row, current, schema) and not _is_ignored(desired, row, schema)]
    literal = [row for row in fitting if row.get("match") == desired.identity.get("match")]
    return literal or fitting


def _refuse_rival(client: Client, desired: Desired, siblings: list[WireRow], current: Current) -> None:
    """Refuse a new row if a sibling has values that must be unique for OVN."""
    entity = desired.entity
    unique_values = entity.rivals(desired.columns) if entity.rivals and siblings else {}
    if not unique_values:
        return
    rival = replace(desired, identity=unique_values)
    for row in siblings:
        if matches(rival, row, current, client.schema) and not _is_at_other_port(client, desired, row, current):
            uuid = row["_uuid"][1]
            values = " ".join(str(value) for value in unique_values.values() if value)
            raise Conflict(
                f"{desired}: row {uuid} already has {values}; "
                "OVN would apply either of them. Remove that row first, or set uuid to change it",
                table=entity.table,
                object=str(desired),
                details=uuid,
            )


def _is_at_other_port(client: Client, desired: Desired, sibling: WireRow, current: Current) -> bool:
    """Whether two rows are NAT rules that OVN applies at different gateway ports."""
    if desired.entity.table != "NAT" or desired.columns.get("gateway_port"):
        return False
    from ..._base.ovsdb.view import View
    from ..._ovn.nat_ports import ROUTER_COLUMNS, are_at_different_ports, gateway_ports

    routers = View(client, ROUTER_COLUMNS).get("Logical_Router", [str(current.parent)])
    addresses = (desired.columns["external_ip"], sibling["external_ip"])
    return any(are_at_different_ports(gateway_ports(router), *addresses) for router in routers)


def _needs_siblings(desired: Desired) -> bool:
    """Whether all rows of the parent must be read to find the desired one."""
    if desired.uuid:
        return False
    identity = [desired.entity.column(option) for option in desired.entity.identity]
    if not identity:
        return not desired.conditions
    return any(column.spellings for column in identity)


def _is_ignored(desired: Desired, wire: WireRow, schema: Schema) -> bool:
    """Whether a row with the desired identity belongs to another program, and the task can create its own beside it."""
    return not desired.uuid and is_ignored(desired, row_of(desired.entity, wire, schema).values)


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
        if canonical_or_raw(column, actual) != value and not is_same_match(column, value, actual):
            return False
    return True


def _members(client: Client, desired: Desired, current: Current, rows: list[WireRow]) -> list[WireRow]:
    """Return those of some rows that are in the desired parent."""
    if not desired.parent or not rows:
        return rows
    parent, _name = desired.parent
    is_parent = ("_uuid", "==", ["uuid", current.parent])
    selects = []
    for row in rows:
        selects.append(Select(parent.table, (is_parent, (parent.column, "includes", row["_uuid"])), ("_uuid",)))
    return [row for row, parents in zip(rows, client.select(*selects)) if parents]


def _read_shared(client: Client, desired: Desired, current: Current) -> None:
    """Read the existing rows that match desired inline rows, in any parent."""
    schema = client.schema
    searches: list[tuple[Child, Select]] = []
    for child in desired.entity.children:
        if child.shared:
            with within(child.option):
                for row in desired.children.get(child.option, []):
                    searches.append((child, whole_rows(child.entity, conditions(row, schema), schema)))
    targets: list[tuple[Ref, str]] = []
    for (child, select), wires in zip(searches, client.select(*(select for _child, select in searches))):
        current.looked_up.append(_only_uuids(select, wires))
        for wire in wires:
            stored = row_of(child.entity, wire, schema)
            current.shared.setdefault(child.option, []).append(stored)
            targets += referred(child.entity, stored.values)
    current.names.update(names_of(client, targets))


def _read_around(client: Client, desired: Desired, current: Current, row: StoredRow) -> None:
    """Read the row's parents and children, and the names of the rows that it refers to, in a second round trip."""
    entity = desired.entity
    schema = client.schema
    parents = [holding(parent, row.uuid, schema) for parent in entity.parents]
    attached = [_attached_to(attachment, row.uuid) for attachment in entity.attachments]
    children = _selects_of_children(entity, row, schema)
    names = naming_selects(referred(entity, row.values))
    results = iter(client.select(*parents, *attached, *(select for _owner, select in [*children, *names])))

    holders: list[tuple[Parent, WireRow]] = []
    for parent in entity.parents:
        for wire in next(results):
            holders += places(parent, wire, row.uuid)
    _find_parents(desired, current, holders)
    for attachment in entity.attachments:
        wires = next(results)
        current.attached[attachment.option] = uuids_of(wires)
        current.names.update({wire["_uuid"][1]: wire[attachment.key] for wire in wires})
    row.children = {child.option: [] for child in entity.children}
    targets: list[tuple[Ref, str]] = []
    for child, _select in children:
        for wire in next(results):
            inline = row_of(child.entity, wire, schema)
            row.children[child.option].append(inline)
            targets += referred(child.entity, inline.values)
    current.names.update(names_in(names, results))
    current.names.update(names_of(client, targets))


def _attached_to(attachment: Attachment, uuid: str) -> Select:
    """Return the select for the rows that refer to a row."""
    return Select(attachment.table, ((attachment.column, "includes", ["uuid", uuid]),), ("_uuid", attachment.key))


def _selects_of_children(entity: Entity, row: StoredRow, schema: Schema) -> list[tuple[Child, Select]]:
    """Return a select for each inline row."""
    selects = []
    for child in entity.children:
        for uuid in uuids_in(row.values.get(child.column)):
            selects.append((child, whole_rows(child.entity, by_uuid(uuid), schema)))
    return selects


def _find_parents(desired: Desired, current: Current, holders: list[tuple[Parent, WireRow]]) -> None:
    """Store the row's parents in `current`, and refuse to move it to another one."""
    others = []
    for parent, wire in holders:
        uuid = wire["_uuid"][1]
        name = name_of(parent.ref(), wire) or uuid
        if desired.parent is None or (desired.parent[0] == parent and current.parent == uuid):
            current.holders.append((parent, uuid))
            current.names[uuid] = name
        else:
            others.append(f"{parent.option} {name}")
    current.has_other_parents = bool(others)
    if current.holders:
        current.holder, current.parent = current.holders[-1]
    elif others and desired.parent and desired.is_unique:
        raise Conflict(
            f"{desired} is already in {others[0]}",
            option=desired.parent[0].option,
            remedy="rows cannot be moved, so remove it there first",
            table=desired.entity.table,
            object=str(desired),
        )
