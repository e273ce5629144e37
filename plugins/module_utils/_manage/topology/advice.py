# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about values in a document that OVN ignores."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import cache
from typing import Any

from ..._base.ovsdb.client import Client
from ..._base.ovsdb.schema import Schema
from ..._ovn.match.task import Matches
from ..._ovn.tables.needs import NEEDS
from ..rows.advice import spaces, summary
from ..rows.typed import FromNumber
from .document import Node
from .kinds import Kind
from .unsupported import doubt_fields


def document_advice(roots: Iterable[Node], schema: Schema) -> list[str]:
    """Return the warnings for all rows of a document that has been applied."""
    own = [node for root in roots for node in root.walk() if not node.settled and node.child is None]
    invisible = [text for node in own if node.row is None for text in spaces(node.desired, f"{node.path}.name")]
    return [
        *_numbers(own),
        *invisible,
        *summary(((node.path, node.desired, _afterwards(node)) for node in own), schema),
    ]


def match_warnings(client: Client, rows: list[Node], matches: Matches) -> list[str]:
    """Check the match expressions against the server's release, and return warnings about the rows that they name."""
    doubt_fields(rows, matches.unsupported(client.schema))
    own = {(row.kind.entity.table, name) for root in rows for row in root.walk() for name in row.names}
    lists = {"Address_Set": "addresses", "Port_Group": "ports"}
    named = [(row, lists[row.kind.entity.table]) for row in rows if row.kind.entity.table in lists]
    members = {
        (row.kind.entity.table, row.label): row.desired.columns[option]
        for row, option in named
        if option in row.desired.columns
    }
    return matches.warnings(client, own, members)


def _numbers(nodes: list[Node]) -> Iterator[str]:
    """Warn about new names that YAML may have turned into a number: it reads 12:30:45 without quotes as 45045."""
    found = [
        (node.path, int(name))
        for node in nodes
        if node.row is None and isinstance(name := node.desired.columns.get("name"), FromNumber)
    ]
    long = [(path, number) for path, number in found if number >= 3600]
    if long:
        path, number = long[0]
        text = f"{number // 3600}:{number // 60 % 60:02}:{number % 60:02}"
        more = f" (and {len(long) - 1} more names are numbers)" if long[1:] else ""
        yield f"{path}.name: {number} is a number{more}; if this name is {text} in the task, write it in quotes"


@cache
def _new(kind: Kind) -> dict[str, Any]:
    """Return the columns of a new row without values."""
    empty: dict[str, Any] = {"dict": {}, "list": []}
    return {column.name: empty.get(column.type) for column in kind.entity.columns}


def _afterwards(node: Node) -> dict[str, Any]:
    """Return the options of a row after the task. Those of an existing row that were not read are missing."""
    desired, row = node.desired, node.row
    if node.kind.entity.table not in NEEDS:
        return {}
    if (
        row
        and not row.children
        and not desired.children
        and not desired.cleared
        and desired.columns.items() <= row.values.items()
    ):
        return row.values
    before = {**row.values, **row.children} if row else _new(node.kind)
    after = {**before, **desired.columns, **desired.children}
    for name, value in desired.columns.items():
        if isinstance(value, dict):
            kept = {} if name in desired.cleared else before.get(name) or {}
            after[name] = {key: text for key, text in {**kept, **value}.items() if text is not None}
    return after
