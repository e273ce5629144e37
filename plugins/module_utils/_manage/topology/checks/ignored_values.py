# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about values in a document that OVN ignores."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import cache
from typing import Any, Optional

from ...._base.diagnostic import Diagnostic
from ...._base.errors import SchemaMismatch
from ...._base.ovsdb.client import Client
from ...._base.ovsdb.schema import Schema
from ...._base.text import and_more
from ...._ovn.match.columns import matches_in
from ...._ovn.match.task import Matches
from ...._ovn.tables.needs import NEEDS
from ...rows.advice import advice_for, spaces
from ...rows.typed import FromNumber
from ..document.kinds import Kind
from ..document.nodes import Node, walk
from ..document.suspect_values import SuspectValue

_MEMBERS = {"Address_Set": "addresses", "Port_Group": "ports"}  # the column with the members, by table
_STRING = re.compile('"[^"]*"')


def document_advice(roots: Iterable[Node], schema: Schema) -> list[Diagnostic]:
    """Return the warnings for all rows of a document that has been planned."""
    unsettled = [node for node in walk(roots) if not node.settled and node.child is None]
    new = [node for node in unsettled if node.row is None]
    warnings = list(_names_read_as_numbers(new))
    for node in new:
        warnings += spaces(node.desired, f"{node.path}.name")
    for node in unsettled:
        warnings += advice_for(node.path, node.desired, schema, _afterwards(node), node.row)
    return warnings


def match_warnings(
    client: Client, roots: list[Node], matches: Matches, awaited: Iterable[tuple[str, str]] = ()
) -> list[Diagnostic]:
    """Check the match expressions against the server's release, and return warnings about the rows that they name.

    :param awaited: table and name of the rows that need not exist yet.
    """
    for error in matches.unsupported(client.schema):
        _suspect_matches_with_field(roots, error)
    names = set(awaited)
    for node in walk(roots):
        for name in node.names:
            names.add((node.kind.entity.table, name))
    members = {}
    for root in roots:
        table = root.kind.entity.table
        if table in _MEMBERS and _MEMBERS[table] in root.desired.columns:
            members[table, root.label] = root.desired.columns[_MEMBERS[table]]
    return matches.warnings(client, names, members, _port_types(roots) if matches.with_sender_groups else None)


def _port_types(roots: list[Node]) -> dict[str, str]:
    """Return the types that a document gives to switch ports."""
    types = {}
    for node in walk(roots):
        if node.kind.entity.table == "Logical_Switch_Port" and "type" in node.desired.columns:
            types.update(dict.fromkeys(node.names, node.desired.columns["type"]))
    return types


def _suspect_matches_with_field(roots: list[Node], error: SchemaMismatch) -> None:
    """Make each match with a field that the server lacks a suspect, so that only an existing row can have it."""
    field = re.compile(rf"(?<![\w.]){re.escape(error.object or '')}(?![\w.])")
    for node in walk(roots):
        for option, column in node.kind.options.items():
            for key, text in matches_in(column, node.desired.columns.get(column.name) or {}):
                if text and field.search(_STRING.sub("", text)):
                    suspect = SuspectValue(option, error.explanation, column.name, text, key or None, written_key=key)
                    node.suspects = [*node.suspects, suspect]


def _names_read_as_numbers(new: list[Node]) -> Iterator[Diagnostic]:
    """Warn about new names that YAML may have turned into a number: it reads 12:30:45 without quotes as 45045."""
    numbered = []
    for node in new:
        name = node.desired.columns.get("name")
        if isinstance(name, FromNumber) and int(name) >= 3600:
            numbered.append(node)
    if not numbered:
        return
    first = numbered[0]
    number = int(first.desired.columns["name"])
    text = f"{number // 3600}:{number // 60 % 60:02}:{number % 60:02}"
    more = f" ({and_more(len(numbered) - 1)} names are numbers)" if len(numbered) > 1 else ""
    yield Diagnostic(
        "name_not_canonical",
        f"{first.path}.name",
        f"{number} is a number{more}",
        f"if this name is {text} in the task, write it in quotes",
    )


@cache
def _new(kind: Kind) -> dict[str, Any]:
    """Return the columns of a new row without values."""
    empty: dict[str, Any] = {"dict": {}, "list": []}
    return {column.name: empty.get(column.type) for column in kind.entity.columns}


def _afterwards(node: Node) -> dict[str, Any]:
    """Return the options of a row after the task. Those of an existing row that were not read are missing."""
    if node.kind.entity.table not in NEEDS:
        return {}
    desired = node.desired
    row = node.row
    sets_only_columns = not desired.children and not desired.cleared
    if row and not row.children and sets_only_columns and desired.columns.items() <= row.values.items():
        return row.values
    before = {**row.values, **row.children} if row else _new(node.kind)
    after = {**before, **desired.columns, **desired.children}
    for name, value in desired.columns.items():
        if isinstance(value, dict):
            after[name] = _merged(None if name in desired.cleared else before.get(name), value)
    return after


def _merged(old: Optional[dict[str, Any]], desired: dict[str, Any]) -> dict[str, Any]:
    """Return a map after its desired keys are written. `None` removes a key."""
    keys = {**(old or {}), **desired}
    return {key: text for key, text in keys.items() if text is not None}
