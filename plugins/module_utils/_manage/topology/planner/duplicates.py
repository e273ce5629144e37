# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find conflicting rows: two with the same unique values, or an inline row that is described in different ways.

The server also rejects duplicates, but only when a transaction is committed, which check mode does not do.
"""

from __future__ import annotations

from collections.abc import Container, Iterator
from dataclasses import replace
from typing import Any, NamedTuple

from ...._base.ovsdb.client import Client, Select
from ...._base.ovsdb.schema import Schema
from ...rows.operations import Operation
from ..document.nodes import Kinds, Node, Problems
from .owners import name_of_row
from .snapshot import MANY_NAMES

_ByValues = dict[tuple[Any, ...], Node]  # the rows of a document by their values in the columns of an index


class _Index(NamedTuple):
    """Columns whose values must be unique together."""

    table: str
    columns: tuple[str, ...]


def refuse_duplicates(client: Client, kinds: Kinds, removed: Container[str], problems: Problems) -> None:
    """Report duplicates within the document, and between the document and the database.

    :param removed: the uuids of rows that the same transaction removes.
    """
    _refuse_contradictions(kinds, problems)
    for index, by_values in _refuse_duplicates_in_document(client.schema, kinds, problems).items():
        _refuse_duplicates_of_existing_rows(client, index, by_values, removed, problems)


def _refuse_duplicates_in_document(schema: Schema, kinds: Kinds, problems: Problems) -> dict[_Index, _ByValues]:
    """Report rows with the unique values of an earlier one, and return the others for each index."""
    indexed: dict[_Index, _ByValues] = {}
    for kind, rows in kinds.items():
        if kind.inline:  # they are compared together with the row that contains them
            continue
        all_exist = all(node.row and not node.desired.uuid for node in rows)
        for columns in map(tuple, schema.indexes(kind.entity.table)):
            if all_exist and set(columns) == set(kind.entity.identity):
                continue  # the values are those of different existing rows
            by_values = indexed.setdefault(_Index(kind.entity.table, columns), {})
            for node in rows:
                values = _values(node, columns)
                if values is None:
                    continue
                first = by_values.setdefault(values, node)
                if first is not node:
                    problems.add(node.path, f"{first.path} has the same {_text(columns, values)}, which must be unique")
    return indexed


def _refuse_duplicates_of_existing_rows(
    client: Client, index: _Index, by_values: _ByValues, removed: Container[str], problems: Problems
) -> None:
    wanted = {}
    for values, node in by_values.items():
        was_found_by_them = node.row and not node.desired.uuid and set(index.columns) == set(node.desired.identity)
        if not was_found_by_them:
            wanted[values] = node
    for values, uuid in _existing(client, index, wanted):
        node = wanted[values]
        is_same_row = node.row is not None and node.row.uuid == uuid
        if uuid in removed or is_same_row or _is_rewritten(by_values, uuid):
            continue
        existing_row = f"{index.table} {name_of_row(client, index.table, uuid)}"
        problem = f"{existing_row} in the database has the same {_text(index.columns, values)}, which must be unique"
        problems.add(node.path, problem, "remove that row first")


def refuse_clashes(client: Client, kinds: Kinds, removed: Container[str], problems: Problems) -> list[Operation]:
    """Report new rows whose name in the Southbound another row has; return the guards against concurrent changes."""
    unsettled: list[Node] = []
    for kind, rows in kinds.items():
        if not kind.inline:
            unsettled += [node for node in rows if not node.settled]
    if all(node.row and node.desired.is_in(node.row.values) for node in unsettled):
        return []  # no row gets a new name
    from ...rows.clashes import clashes

    found, guards = clashes(client, ((node.path, node.desired, node.row) for node in unsettled), removed)
    for path, message in found:
        problems.add(path, message)
    return guards


def _values(node: Node, columns: tuple[str, ...]) -> tuple[Any, ...] | None:
    """Return the row's values in the columns; `None` if the document does not contain all of them."""
    desired = node.desired
    values = tuple([desired.columns.get(column, desired.identity.get(column)) for column in columns])
    return None if None in values else values


def _existing(client: Client, index: _Index, wanted: _ByValues) -> Iterator[tuple[tuple[Any, ...], str]]:
    """Return the rows in the database that have wanted values: these values, and the uuid."""
    table, columns = index
    values_by_wire = {}
    for values in wanted:
        wire = tuple(client.schema.column(table, column).to_wire(value) for column, value in zip(columns, values))
        values_by_wire[wire] = values
    selects = []
    if len(values_by_wire) > MANY_NAMES:
        selects.append(Select(table, (), ("_uuid", *columns)))
    else:
        for wire in values_by_wire:
            where = tuple((column, "==", value) for column, value in zip(columns, wire))
            selects.append(Select(table, where, ("_uuid", *columns)))
    for rows in client.select(*selects):
        for row in rows:
            wire = tuple(row[column] for column in columns)
            if wire in values_by_wire:
                yield values_by_wire[wire], row["_uuid"][1]


def _is_rewritten(by_values: _ByValues, uuid: str) -> bool:
    """Whether the document sets the columns of the index in an existing row."""
    return any(node.row is not None and node.row.uuid == uuid for node in by_values.values())


def _text(columns: tuple[str, ...], values: tuple[Any, ...]) -> str:
    return ", ".join(f"{column} {value!r}" for column, value in zip(columns, values))


def _refuse_contradictions(kinds: Kinds, problems: Problems) -> None:
    """Report shared inline rows that the document describes in different ways."""
    first_descriptions: dict[tuple[Any, ...], Node] = {}
    for node in _shared_inline_rows(kinds):
        table = node.kind.entity.table
        first = first_descriptions.setdefault((table, *node.desired.identity.items()), node)
        merged = first.desired.columns
        different = [name for name, value in node.desired.columns.items() if merged.setdefault(name, value) != value]
        for name in different:
            problem = f"{name} differs from {first.path}, which describes the same {table}"
            problems.add(node.path, problem, "set it once, or to the same value")
        if not different:
            # each description gets the columns of all, whichever is written
            node.desired = replace(node.desired, columns=merged)


def _shared_inline_rows(kinds: Kinds) -> Iterator[Node]:
    for kind, rows in kinds.items():
        for branch in kind.branches.values():
            if branch.child and branch.child.shared:
                for node in rows:
                    yield from node.branches.get(branch, [])
