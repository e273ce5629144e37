# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rows that a document refers to."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator
from typing import Optional

from ...._base.errors import Ambiguous, InvalidValue, NotFound
from ...._base.ovsdb.client import Client
from ...._base.ovsdb.schema import Schema, is_uuid
from ...._ovn.tables.declare import Ref
from ...._ovn.tables.text_references import TEXT_REFERENCES
from ...rows.expected import ExpectedRows
from ...rows.names import NameSearch, lookup, name_in
from ...rows.text_names import TextNames, text_references
from ..document.kinds import Kind
from ..document.nodes import DocumentProblem, Kinds, Node, Problems, nodes_of


def referred(node: Node, schema: Schema) -> Iterator[tuple[Ref, str, str]]:
    """Return the rows that must exist before this one: the kind of reference, the name, and the path of the option."""
    yield from _by_uuid(node)
    yield from text_references(node.desired, schema, vital=True, path=f"{node.path}.")


def _by_uuid(node: Node) -> Iterator[tuple[Ref, str, str]]:
    for option, names in node.desired.attachments.items():
        for name in names:
            yield Ref(node.kind.attachments[option].table), name, f"{node.path}.{option}"
    for option, column in node.kind.references:
        value = node.desired.columns.get(column.name)
        if not value or not column.ref:
            continue
        names = value if isinstance(value, list) else [value]
        for name in names:
            yield column.ref, name, f"{node.path}.{option}"


def references(kinds: Kinds, problems: Problems) -> dict[tuple[Ref, str], str]:
    """Return the references to rows outside the document, with the path of the first one for each row."""
    all_references: list[tuple[Ref, str, str]] = []
    for kind, rows in kinds.items():
        for node in _referring(kind, rows):
            all_references += _by_uuid(node)
    in_document, ambiguous = _names_in_document(kinds, {ref.table for ref, _name, _path in all_references})
    outside: dict[tuple[Ref, str], str] = {}
    for ref, name, path in all_references:
        if (ref.table, name) in ambiguous:
            problem = f'several rows of {ref.table} in the document are named "{name}"'
            problems.add(path, problem, "set their uuid, and refer to one of them by uuid")
        elif (ref.table, name) not in in_document:
            outside.setdefault((ref, name), path)
    return outside


def _referring(kind: Kind, rows: list[Node]) -> Iterator[Node]:
    """Return the rows that may refer to others."""
    columns = {column.name for _option, column in kind.references}
    return (node for node in rows if node.desired.attachments or not columns.isdisjoint(node.desired.columns))


def _names_in_document(kinds: Kinds, tables: set[str]) -> tuple[Container[tuple[str, str]], set[tuple[str, str]]]:
    """Return table and name of the document's rows in some tables, and those that several of them have."""
    first_rows: dict[tuple[str, str], Node] = {}
    ambiguous = set()
    for kind, rows in kinds.items():
        table = kind.entity.table
        if table not in tables:
            continue
        for node in rows:
            for name in node.names:
                if first_rows.setdefault((table, name), node) is not node and not kind.entity.unique:
                    ambiguous.add((table, name))
    return first_rows, ambiguous


def texts(kinds: Kinds, schema: Schema) -> list[tuple[Ref, str, str]]:
    """Return the rows outside the document that strings name, with the path of the option."""
    named: list[tuple[Ref, str, str]] = []
    for kind, rows in kinds.items():
        columns = {reference.name for reference in TEXT_REFERENCES.get(kind.entity.table, ())}
        for node in rows:
            if not columns.isdisjoint(node.desired.columns):
                named += text_references(node.desired, schema, vital=False, path=f"{node.path}.")
                named += text_references(node.desired, schema, vital=True, path=f"{node.path}.")
    in_document: dict[Ref, set[Optional[str]]] = {}
    for ref in {ref for ref, _name, _path in named}:
        in_document[ref] = {name_in(ref, node.desired.columns) for node in nodes_of(kinds, ref.table)}
    return [(ref, name, path) for ref, name, path in named if name not in in_document[ref]]


def refuse_without_vital_rows(
    kinds: Kinds,
    schema: Schema,
    missing: Container[tuple[Ref, str]],
    problems: Problems,
    expected: Optional[ExpectedRows],
) -> None:
    """Report new rows without another row that they need, or `ovn-northd` would crash.

    Existing ones are only a warning.
    """
    if not missing:
        return
    for kind, rows in kinds.items():
        if kind.entity.table not in TEXT_REFERENCES:
            continue
        for node in rows:
            for ref, name, path in text_references(node.desired, schema, vital=True, path=f"{node.path}."):
                if node.row or (ref, name) not in missing:
                    continue
                if expected:
                    expected.uuid(ref.table, name, path, _missing_row(path, ref, name).problem)
                else:
                    problems.append(_missing_row(path, ref, name))


def _missing_row(path: str, ref: Ref, name: str) -> DocumentProblem:
    return DocumentProblem(path, f'no {ref.table} named "{name}" in the database or the document')


def find(
    client: Client,
    wanted: dict[tuple[Ref, str], str],
    problems: Problems,
    expected: Optional[ExpectedRows],
    texts: TextNames,
) -> dict[tuple[str, str], str]:
    """Return the uuids of the rows that the document refers to. Report each wrong name, and search again without it."""
    remaining = dict(wanted)
    while True:
        try:
            return lookup(client, [(ref, name, path) for (ref, name), path in remaining.items()], expected, texts)
        except (NotFound, Ambiguous, InvalidValue) as e:
            wrong = {(ref, name) for ref, name in remaining if ref.table == e.table and name == e.object}
            if isinstance(e, NotFound) and expected is None:
                wrong |= _all_missing(client, remaining, e.table)
            if not wrong:
                raise
            for ref, name in [target for target in remaining if target in wrong]:
                path = remaining.pop((ref, name))
                if isinstance(e, NotFound):
                    problems.append(_missing_row(path, ref, name))
                else:
                    problems.add_wrong_value(path, e)


def _all_missing(client: Client, wanted: Iterable[tuple[Ref, str]], table: Optional[str]) -> set[tuple[Ref, str]]:
    """Return the references to missing rows of a table, so that a search does not find them one by one."""
    by_name = [
        (ref, name) for ref, name in wanted if ref.table == table and len(ref.columns()) == 1 and not is_uuid(name)
    ]
    search = NameSearch((ref, name, "") for ref, name in by_name)
    uuids = search.found(client.select(*search.selects))
    return {target for target in by_name if not uuids.get(target)}
