# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rows of others that refer to pruned rows by name or with weak references. The server protects neither."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ..._base.errors import few
from ..._base.ovsdb.client import Client, Select
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.declare import Ref
from ..._ovn.tables.text_references import TEXT_REFERENCES
from ..rows.parents import uuids_in
from .document import Kinds, Node, Problems
from .kinds import BY_TABLE
from .losses import PrunedRow
from .owners import describe


def lost_references(
    client: Client,
    owner: str,
    removed: Mapping[str, PrunedRow],
    kept: Mapping[str, Node],
    exact: bool,
    problems: Problems,
) -> Iterator[str]:
    """Return warnings about the references that others lose.

    With `exact`, a row that would lose the only one of a column is an error.

    :param kept: the rows of the document, by uuid.
    """
    schema, tables = client.schema, {pruned.kind.entity.table for pruned in removed.values()}
    declared = [
        (table, column.name)
        for table, kind in BY_TABLE.items()
        for _option, column in kind.references
        if column.ref and column.ref.table in tables
    ]
    for column in (
        schema.column(*place) for place in declared if schema.has(*place) and not schema.column(*place).is_strong
    ):
        table, name = column.table, column.name
        users: dict[str, list[str]] = {}
        for user, values in _rows_of_others(client, owner, table, name):
            lost = [removed[uuid].label for uuid in uuids_in(values[name]) if uuid in removed]
            if lost and user not in removed and not (user in kept and name in kept[user].desired.columns):
                users[user] = lost
        if not users:
            continue
        rows, targets = _named(client, table, users)
        if exact and not column.is_set:
            remedy = "clear this column, or keep the row in the document"
            problems.add(
                "prune",
                (
                    f"{column.ref_table} {targets} cannot be removed, "
                    f"since {name} of {table} {rows} still refers to it; {remedy}"
                ),
            )
        else:
            yield f"prune removes {column.ref_table} {targets}, which {table} {rows} loses from {name}"


def lost_names(client: Client, owner: str, removed: Mapping[str, PrunedRow], kinds: Kinds) -> Iterator[str]:
    """Return warnings about the rows of others that name a removed port in a text, such as `parent_name`."""
    for target in ("Logical_Switch_Port", "Logical_Router_Port"):
        gone = {pruned.label for pruned in removed.values() if pruned.kind.entity.table == target}
        gone -= {
            node.label
            for kind, nodes in kinds.items()
            if gone and kind.entity.table == target
            for node in nodes
            if node.row is None
        }
        texts = [
            (table, text)
            for table, some in TEXT_REFERENCES.items()
            for text in some
            if gone and text.target == Ref(target)
        ]
        for table, text in (
            pair for pair in texts if client.schema.has(pair[0], pair[1].name) and BY_TABLE[pair[0]].has_owner
        ):
            found = _rows_of_others(client, owner, table, text.name, *filter(None, text.only[:1]))
            users = {user: lost for user, values in found if (lost := sorted(gone.intersection(text.found(values))))}
            if users:
                rows, names = _named(client, table, users)
                yield (
                    f"prune removes {target} {names}, which {table} {rows} names in {text.column}; "
                    "OVN ignores this value from now on"
                )


def _rows_of_others(
    client: Client, owner: str, table: str, column: str, *more: str
) -> Iterable[tuple[str, dict[str, Any]]]:
    """Read the rows in which a column is not empty, except those with the owner's mark."""
    stored = client.schema.column(table, column)
    conditions = [(column, "!=", stored.to_wire(stored.empty))] if stored.has_default else []
    conditions += [("external_ids", "excludes", ["map", [[OWNER_KEY, owner]]])] if BY_TABLE[table].has_owner else []
    return client.schema.rows(table, client.select(Select(table, tuple(conditions), ("_uuid", column, *more)))[0])


def _named(client: Client, table: str, users: Mapping[str, list[str]]) -> tuple[str, str]:
    """Return the names of the referring rows, and of the rows that they lose."""
    rows = sorted(row.with_owner for row in describe(client, table, users).values())
    return few(rows), few(sorted({label for labels in users.values() for label in labels}))
