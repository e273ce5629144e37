# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the rows that a document refers to."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator
from typing import Optional

from ..._base.errors import Ambiguous, InvalidValue, NotFound
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.schema import Schema, is_uuid
from ..._ovn.tables.declare import Ref
from ..._ovn.tables.text_references import TEXT_REFERENCES
from ..rows.expected import ExpectedRows
from ..rows.names import NameSearch, lookup, name_in
from ..rows.text_names import TextNames, text_references
from .document import Kinds, Node, Problems
from .kinds import Kind

MISSING = 'no {} named "{}" in the database or the document'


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
        if value and column.ref:
            for name in value if isinstance(value, list) else [value]:
                yield column.ref, name, f"{node.path}.{option}"


def references(kinds: Kinds, problems: Problems) -> dict[tuple[Ref, str], str]:
    """Return the references to rows outside the document, with the path of the first one for each row."""
    found = [item for kind, rows in kinds.items() for node in _referring(kind, rows) for item in _by_uuid(node)]
    tables = {ref.table for ref, _name, _path in found}
    own: dict[tuple[str, str], Node] = {}
    ambiguous: set[tuple[str, str]] = set()
    for kind, rows in kinds.items():
        table = kind.entity.table
        for node in rows if table in tables else ():
            for name in node.names:
                if own.setdefault((table, name), node) is not node and not kind.entity.unique:
                    ambiguous.add((table, name))
    wanted: dict[tuple[Ref, str], str] = {}
    for ref, name, path in found:
        if (ref.table, name) in ambiguous:
            problems.add(
                path,
                (
                    f'several rows of {ref.table} in the document are named "{name}"; set their uuid, '
                    "and refer to one of them by uuid"
                ),
            )
        elif (ref.table, name) not in own:
            wanted.setdefault((ref, name), path)
    return wanted


def _referring(kind: Kind, rows: list[Node]) -> Iterator[Node]:
    """Return the rows that may refer to others."""
    columns = {column.name for _option, column in kind.references}
    return (node for node in rows if node.desired.attachments or not columns.isdisjoint(node.desired.columns))


def texts(kinds: Kinds, schema: Schema) -> list[tuple[Ref, str, str]]:
    """Return the rows outside the document that texts name, with the path of the option."""
    found = [
        item
        for kind, rows in kinds.items()
        for columns in [{reference.name for reference in TEXT_REFERENCES.get(kind.entity.table, ())}]
        for node in rows
        if not columns.isdisjoint(node.desired.columns)
        for vital in (False, True)
        for item in text_references(node.desired, schema, vital, f"{node.path}.")
    ]
    own = {
        (ref, name_in(ref, node.desired.columns))
        for ref in {ref for ref, _name, _path in found}
        for node in _rows_of(kinds, ref.table)
    }
    return [item for item in found if item[:2] not in own]


def _rows_of(kinds: Kinds, table: str) -> Iterator[Node]:
    return (node for kind, rows in kinds.items() if kind.entity.table == table for node in rows)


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
    for kind, rows in kinds.items():
        for node in rows if missing and kind.entity.table in TEXT_REFERENCES else ():
            for ref, name, path in text_references(node.desired, schema, vital=True, path=f"{node.path}."):
                if (ref, name) in missing and node.row is None:
                    if expected:
                        expected.uuid(ref.table, name, f"{path}: {MISSING.format(ref.table, name)}")
                    else:
                        problems.add(path, MISSING.format(ref.table, name))


def find(
    client: Client,
    wanted: dict[tuple[Ref, str], str],
    problems: Problems,
    expected: Optional[ExpectedRows],
    texts: TextNames,
) -> dict[tuple[str, str], str]:
    """Return the uuids of the rows that the document refers to."""
    wanted = dict(wanted)
    while True:
        try:
            return lookup(client, [(ref, name, path) for (ref, name), path in wanted.items()], expected, texts)
        except (NotFound, Ambiguous, InvalidValue) as e:
            alike = _missing(client, wanted, e.table) if isinstance(e, NotFound) and expected is None else set()
            wrong = [
                (ref, name)
                for ref, name in wanted
                if (ref.table == e.table and name == e.object) or (ref, name) in alike
            ]
            for ref, name in wrong:
                path = wanted.pop((ref, name))
                missing = isinstance(e, NotFound)
                problems.add(path, MISSING.format(ref.table, name) if missing else e.message.replace(f"{path}: ", ""))
            if not wrong:
                raise


def _missing(client: Client, wanted: Iterable[tuple[Ref, str]], table: Optional[str]) -> set[tuple[Ref, str]]:
    """Return the references to missing rows of a table, so that a search does not find them one by one."""
    some = [(ref, name) for ref, name in wanted if ref.table == table and len(ref.columns()) == 1 and not is_uuid(name)]
    search = NameSearch((ref, name, "") for ref, name in some)
    found = search.found(client.select(*search.selects))
    return {target for target in some if not found.get(target)}
