# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find conflicting rows: two with the same unique values, or an inline row that is described in different ways.

The server also rejects duplicates, but only when a transaction is committed, which check mode does not do.
"""

from __future__ import annotations

from collections.abc import Container, Iterator
from dataclasses import replace
from typing import Any

from ..._base.ovsdb.client import Client, Select
from ..._ovn.tables.southbound_names import TABLES
from ..rows.clashes import clashes
from ..rows.desired import Desired
from ..rows.operations import Operation
from .document import Kinds, Node, Problems
from .owners import name_of_row
from .snapshot import MANY_NAMES


def refuse_duplicates(client: Client, kinds: Kinds, removed: Container[str], problems: Problems) -> None:
    """Report duplicates within the document, and between the document and the database.

    :param removed: the uuids of rows that the same transaction removes.
    """
    _refuse_contradictions(kinds, problems)
    new: dict[tuple[str, tuple[str, ...]], dict[tuple[Any, ...], Node]] = {}
    for kind, rows in kinds.items():
        # inline rows are compared together with the row that contains them
        exist = all(node.row and not node.desired.uuid for node in rows)
        for index in [] if kind.inline else map(tuple, client.schema.indexes(kind.entity.table)):
            if exist and set(index) == set(kind.entity.identity):
                continue  # the values are those of different existing rows
            known = new.setdefault((kind.entity.table, index), {})
            for node in rows:
                values = _values(node, index)
                if values is not None and (first := known.setdefault(values, node)) is not node:
                    problems.add(node.path, f"{first.path} has the same {_text(index, values)}, which must be unique")
    for (table, columns), found in new.items():
        wanted = {
            values: node
            for values, node in found.items()
            if node.row is None or node.desired.uuid or set(columns) != set(node.desired.identity)
        }
        for values, uuid in _existing(client, table, columns, wanted):
            node = wanted[values]
            if uuid not in removed and (node.row is None or node.row.uuid != uuid) and not _changes(found, uuid):
                name = name_of_row(client, table, uuid)
                problems.add(
                    node.path,
                    (
                        f"{table} {name} in the database has the same {_text(columns, values)}, which must be unique; "
                        "remove that row first"
                    ),
                )


def refuse_clashes(client: Client, kinds: Kinds, removed: Container[str], problems: Problems) -> list[Operation]:
    """Report new rows whose name in the Southbound another row already has; return the guards against concurrent
    changes.
    """
    concerned = [rows for kind, rows in kinds.items() if not kind.inline and kind.entity.table in TABLES]
    found, guards = clashes(
        client,
        ((node.path, node.desired, node.row) for rows in concerned for node in rows if not node.settled),
        removed,
    )
    for path, message in found:
        problems.add(path, message)
    return guards


def _values(node: Node, columns: tuple[str, ...]) -> tuple[Any, ...] | None:
    """Return the row's values in the columns; `None` if the document does not contain all of them."""
    desired = node.desired
    values = tuple([desired.columns.get(column, desired.identity.get(column)) for column in columns])
    return None if None in values else values


def _existing(
    client: Client, table: str, columns: tuple[str, ...], wanted: dict[tuple[Any, ...], Node]
) -> Iterator[tuple[tuple[Any, ...], str]]:
    """Return the rows in the database that have wanted values."""
    schema = client.schema
    wires = {
        tuple(schema.column(table, column).to_wire(value) for column, value in zip(columns, values)): values
        for values in wanted
    }
    if len(wires) > MANY_NAMES:
        selects = [Select(table, (), ("_uuid", *columns))]
    else:
        selects = [
            Select(table, tuple((column, "==", value) for column, value in zip(columns, wire)), ("_uuid", *columns))
            for wire in wires
        ]
    for rows in client.select(*selects):
        for row in rows:
            values = wires.get(tuple(row[column] for column in columns))
            if values is not None:
                yield values, row["_uuid"][1]


def _changes(found: dict[tuple[Any, ...], Node], uuid: str) -> bool:
    """Whether the document changes these values of a row."""
    return any(node.row is not None and node.row.uuid == uuid for node in found.values())


def _text(columns: tuple[str, ...], values: tuple[Any, ...]) -> str:
    return ", ".join(f"{column} {value!r}" for column, value in zip(columns, values))


def _refuse_contradictions(kinds: Kinds, problems: Problems) -> None:
    """Report shared inline rows that the document describes in different ways."""
    known: dict[tuple[Any, ...], tuple[Desired, str]] = {}
    shared = [
        (branch, rows)
        for kind, rows in kinds.items()
        for branch in kind.branches.values()
        if branch.child and branch.child.shared
    ]
    for branch, rows in shared:
        for inner in (inner for node in rows for inner in node.branches.get(branch, [])):
            one, first = known.setdefault(
                (inner.kind.entity.table, *inner.desired.identity.items()), (inner.desired, inner.path)
            )
            contradictions = [
                name for name, value in inner.desired.columns.items() if one.columns.setdefault(name, value) != value
            ]
            for name in contradictions:
                problems.add(
                    inner.path,
                    (
                        f"{name} differs from {first}, which describes the same {inner.kind.entity.table}; "
                        "set it once, or to the same value"
                    ),
                )
            if not contradictions:
                # each description gets the columns of all, whichever is written
                inner.desired = replace(inner.desired, columns=one.columns)
