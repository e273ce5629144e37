# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rows of others that refer to pruned rows by name or with weak references. The server protects neither."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ...._base.diagnostic import Diagnostic
from ...._base.ovsdb.changes import uuids_in
from ...._base.ovsdb.client import Client, Select
from ...._base.ovsdb.schema import Schema
from ...._base.text import few
from ...._ovn.tables.columns import OWNER_KEY
from ...._ovn.tables.declare import Ref
from ...._ovn.tables.text_references import TEXT_REFERENCES, TextReference
from ..document.kinds import BY_TABLE
from ..document.nodes import Kinds, Node, Problems, nodes_of
from .owners import describe
from .pruned_row import PrunedRow


def lost_references(
    client: Client,
    owner: str,
    removed: Mapping[str, PrunedRow],
    kept: Mapping[str, Node],
    problems: Problems,
) -> Iterator[Diagnostic]:
    """Return warnings about the references that others lose.

    A row that would lose the only one of a column is an error.

    :param kept: the rows of the document, by uuid.
    """
    for table, name in _weak_references(client.schema, removed):
        users: dict[str, list[str]] = {}
        for user, values in _rows_of_others(client, owner, table, name):
            lost = [removed[uuid].label for uuid in uuids_in(values[name]) if uuid in removed]
            is_rewritten = user in kept and name in kept[user].desired.columns
            if lost and user not in removed and not is_rewritten:
                users[user] = lost
        if not users:
            continue
        column = client.schema.column(table, name)
        rows, targets = _named(client, table, users)
        if not column.is_set:
            problem = (
                f"{column.ref_table} {targets} cannot be removed, since {name} of {table} {rows} still refers to it"
            )
            problems.add("prune", problem, "clear this column, or keep the row in the document")
        else:
            yield Diagnostic(
                "prune_breaks_reference",
                "",
                f"prune removes {column.ref_table} {targets}, which {table} {rows} loses from {name}",
            )


def _weak_references(schema: Schema, removed: Mapping[str, PrunedRow]) -> Iterator[tuple[str, str]]:
    """Return table and column of the weak references to the tables of the removed rows."""
    targets = {pruned.kind.entity.table for pruned in removed.values()}
    for table, kind in BY_TABLE.items():
        for _option, column in kind.references:
            if not column.ref or column.ref.table not in targets or not schema.has(table, column.name):
                continue
            if not schema.column(table, column.name).is_strong:
                yield table, column.name


def lost_names(client: Client, owner: str, removed: Mapping[str, PrunedRow], kinds: Kinds) -> Iterator[Diagnostic]:
    """Return warnings about the rows of others that name a removed port in a string, such as `parent_name`."""
    for target in ("Logical_Switch_Port", "Logical_Router_Port"):
        gone = _vanishing_names(target, removed, kinds)
        if not gone:
            continue
        for table, text in _texts_that_name(client.schema, target):
            users = {}
            for user, values in _rows_of_others(client, owner, table, text.name, *text.further_columns):
                if lost := gone.intersection(text.found(values)):
                    users[user] = sorted(lost)
            if users:
                rows, names = _named(client, table, users)
                yield Diagnostic(
                    "prune_breaks_reference",
                    "",
                    f"prune removes {target} {names}, which {table} {rows} names in {text.column}; OVN ignores "
                    "this value from now on",
                )


def _vanishing_names(table: str, removed: Mapping[str, PrunedRow], kinds: Kinds) -> set[str]:
    """Return the names of the removed rows of a table that no new row gets."""
    names = {pruned.label for pruned in removed.values() if pruned.kind.entity.table == table}
    if not names:
        return names
    return names - {node.label for node in nodes_of(kinds, table) if node.row is None}


def _texts_that_name(schema: Schema, target: str) -> Iterator[tuple[str, TextReference]]:
    """Return the strings that can name a row of `target`, each with its table, if its rows can have an owner."""
    for table, texts in TEXT_REFERENCES.items():
        for text in texts:
            if text.target == Ref(target) and schema.has(table, text.name) and BY_TABLE[table].has_owner:
                yield table, text


def _rows_of_others(
    client: Client, owner: str, table: str, column: str, *more: str
) -> Iterable[tuple[str, dict[str, Any]]]:
    """Read the rows in which a column is not empty, except those with the owner's mark."""
    stored = client.schema.column(table, column)
    conditions = []
    if stored.has_default:
        conditions.append((column, "!=", stored.to_wire(stored.empty)))
    if BY_TABLE[table].has_owner:
        conditions.append(("external_ids", "excludes", ["map", [[OWNER_KEY, owner]]]))
    (wires,) = client.select(Select(table, tuple(conditions), ("_uuid", column, *more)))
    return client.schema.rows(table, wires)


def _named(client: Client, table: str, users: Mapping[str, list[str]]) -> tuple[str, str]:
    """Return the names of the referring rows, and of the rows that they lose."""
    rows = sorted(row.with_owner for row in describe(client, table, users).values())
    lost: set[str] = set()
    for labels in users.values():
        lost.update(labels)
    return few(rows), few(sorted(lost))
