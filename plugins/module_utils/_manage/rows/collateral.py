# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rows and references that disappear with a change, for its diff. The schema alone determines them."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Any, NamedTuple

from ..._base.ovsdb.changes import Changes, Operation, uuids_in
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.schema import Schema, SchemaColumn
from ..._base.ovsdb.view import View
from ..._base.text import and_more
from ..._ovn.tables.declare import Entity
from ..._ovn.tables.named import label_of
from .current import Current, StoredRow
from .names import names_of, naming
from .stored import columns_of

SHOWN = 20  # entries of one list; the others are counted

Uuids = dict[str, set[str]]  # by table


class Reference(NamedTuple):
    """A column of the `source` row contains the `target` row. Both are uuids."""

    column: SchemaColumn
    source: str
    target: str


def collateral(client: Client, entity: Entity, current: Current, operations: list[Operation]) -> dict[str, Any]:
    """Return what operations destroy besides the options of the task's row, as keys for the `before` side of a diff."""
    row = current.row
    changes = Changes(client.schema, operations)
    if row is None or not changes.can_drop_references():
        return {}
    after = View(client, {}, changes)
    before = after.before()
    removed = {table: after.removed(table) for table in client.schema.tables()}

    references = []
    for reference in _references_to(before, removed):
        if not _is_option(reference, entity, current, row):
            references.append(reference)
    if row.uuid in removed[entity.table]:
        references += _references_from(before, entity, row, removed)
    shown_rows = {row.uuid, *(child.uuid for children in row.children.values() for child in children)}

    lost: dict[str, Any] = {}
    for table, uuids in removed.items():
        labels = _labels(client, table, uuids - shown_rows)
        if labels:
            lost.setdefault("dependent_rows", {})[table] = _screenful(list(labels.values()))
    if references:
        lost["references"] = _screenful(_describe(client, references))
    return lost


def _reference_columns(schema: Schema, table: str) -> list[SchemaColumn]:
    columns = [schema.column(table, name) for name in schema.columns(table)]
    return [column for column in columns if column.ref_table]


def _references_to(before: View, removed: Uuids) -> Iterator[Reference]:
    """Return the references from remaining rows to removed ones."""
    for table in removed:
        for column in _reference_columns(before.schema, table):
            yield from _references_in(before, column, removed[str(column.ref_table)], removed[table])


def _references_in(before: View, column: SchemaColumn, targets: set[str], ignored: set[str]) -> Iterator[Reference]:
    if not targets:
        return
    if column.is_map:  # the server cannot search for the values of a map
        sources = before.having(column.table, column.name)
    else:
        sources = before.find(column.table, column.name, targets)
    sources = [source for source in sources if source.uuid not in ignored]
    before.read(sources, column.name)
    for source in sources:
        for target in targets.intersection(uuids_in(source[column.name])):
            yield Reference(column, source.uuid, target)


def _references_from(before: View, entity: Entity, row: StoredRow, removed: Uuids) -> Iterator[Reference]:
    """Return the references to remaining rows that a removed row has in columns without an option."""
    with_options = columns_of(entity, before.schema)
    for source in before.get(entity.table, [row.uuid]):
        for column in _reference_columns(before.schema, entity.table):
            if column.name in with_options:
                continue
            for target in set(uuids_in(source[column.name])) - removed[str(column.ref_table)]:
                yield Reference(column, row.uuid, target)


def _is_option(reference: Reference, entity: Entity, current: Current, row: StoredRow) -> bool:
    """Whether the diff already shows a reference: as a column of the row, as its parent, or as an attachment."""
    if reference.source == row.uuid:
        return True
    if reference.target != row.uuid:
        return False
    place = (reference.column.table, reference.column.name)
    if any(place == (attachment.table, attachment.column) for attachment in entity.attachments):
        return True
    return reference.source == current.parent


def _describe(client: Client, references: list[Reference]) -> list[str]:
    uuids: Uuids = {}
    for column, source, target in references:
        uuids.setdefault(column.table, set()).add(source)
        uuids.setdefault(str(column.ref_table), set()).add(target)
    labels: dict[str, str] = {}
    for table, wanted in uuids.items():
        labels.update(_labels(client, table, wanted))
    return [
        f"{labels[target]} in {column.name} of {column.table} {labels[source]}" for column, source, target in references
    ]


def _labels(client: Client, table: str, uuids: Collection[str]) -> dict[str, str]:
    """Return the name of each row, or else its values, by uuid."""
    if not uuids:
        return {}
    schema = client.schema
    ref = naming(schema, table)
    if ref:
        labels = names_of(client, [(ref, uuid) for uuid in uuids])
    else:
        columns = [schema.column(table, name) for name in schema.columns(table)]
        scalars = [column.name for column in columns if not (column.ref_table or column.is_set or column.is_map)]
        rows = View(client, {table: scalars}).values(table, uuids)
        labels = {uuid: _label(schema, table, dict(values)) for uuid, values in rows.items()}
    return {uuid: labels.get(uuid) or uuid for uuid in uuids}


def _label(schema: Schema, table: str, values: dict[str, Any]) -> str:
    name = values.pop("name", None)  # optional, and not unique
    label = label_of(table, values) if schema.name == "OVN_Northbound" else ""
    if not label:
        label = " ".join(f"{column}={value}" for column, value in sorted(values.items()) if value)
    return f"{name}: {label}" if name else label


def _screenful(labels: list[str]) -> list[str]:
    shown = sorted(labels)[:SHOWN]
    if len(labels) > SHOWN:
        shown.append(f"{and_more(len(labels) - SHOWN)}, {len(labels)} in total")
    return shown
