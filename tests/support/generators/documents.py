# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate topology documents from the declarations: the network of referenced_rows.py, with random rows of any
kind.
"""

from __future__ import annotations

import copy
import random
from collections.abc import Iterator
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import (
    ROOTS,
    Branch,
    Kind,
    plural,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.declare import Entity
from ansible_collections.northbound.ovn.tests.support.generators.options import identity, options
from hypothesis import strategies as st

Document = dict[str, Any]
Schema = dict[str, Any]

# The lists of rows that have their own module, by path. A list appears under each of its parents.
PLACES: dict[str, tuple[Kind, Branch | None]] = {
    **{name: (kind, None) for name, kind in ROOTS.items() if not kind.entity.singleton},
    **{
        f"{name}.{branch.option}": (kind, branch)
        for name, kind in ROOTS.items()
        for branch in kind.branches.values()
        if branch.parent
    },
}


def has(place: str, schema: Schema) -> bool:
    """Return whether a release supports the rows of a list."""
    kind, branch = PLACES[place]
    tables = schema["tables"]
    if kind.entity.table not in tables:
        return False
    return branch is None or (
        branch.column in tables[kind.entity.table]["columns"] and branch.kind.entity.table in tables
    )


def rows(kind: Kind, schema: Schema, *, least: int = 0, required: bool = True) -> st.SearchStrategy[list[Document]]:
    """Generate rows of one kind, without the lists below them."""
    entity = kind.entity
    parents = {parent.option for parent in entity.parents}
    who = identity(entity, schema).map(
        lambda drawn: {option: value for option, value in drawn.items() if option not in parents}
    )
    row = st.builds(lambda one, other: {**one, **other}, who, options(entity, schema, required=required))
    return st.lists(
        row, min_size=least, max_size=3, unique_by=lambda one: repr([one.get(option) for option in entity.identity])
    )


def with_random_rows(data: st.DataObject, network: Document, schema: Schema, place: str) -> Document:
    """Add random rows to one list of the network, and to some other lists."""
    document = copy.deepcopy(network)
    others = data.draw(
        st.lists(st.sampled_from([other for other in PLACES if has(other, schema)]), max_size=2, unique=True)
    )
    for other in (place, *(other for other in others if other != place)):
        kind, branch = PLACES[other]
        holders = document.setdefault(other.partition(".")[0], [])
        if branch is None:
            holders += data.draw(rows(kind, schema, least=other == place))
        elif holders:
            data.draw(st.sampled_from(holders)).setdefault(branch.option, []).extend(
                data.draw(rows(branch.kind, schema, least=other == place))
            )
    return document


def _change_row(data: st.DataObject, kind: Kind, row: Document, schema: Schema) -> None:
    for option, value in data.draw(options(kind.entity, schema, required=False)).items():
        if option in kind.branches and option in row:  # inline rows keep the columns that are not given
            continue
        if _is_map(kind, option) and value:
            row[option] = {**dict.fromkeys(row.get(option, {})), **value}
        else:
            row[option] = value


def _change_inline_rows(data: st.DataObject, kind: Kind, row: Document, schema: Schema) -> None:
    for branch in kind.branches.values():
        if branch.child and row.get(branch.option):
            children = [row[branch.option]] if branch.child.single else row[branch.option]
            for child in children:
                child.update(data.draw(options(branch.kind.entity, schema, required=False)))


def changed(data: st.DataObject, document: Document, schema: Schema, inline: bool = False) -> Document:
    """Generate a later version of a document: some rows are removed, others are changed.

    A changed row keeps all its options.

    :param inline: also change inline rows.
    """
    later = copy.deepcopy(document)
    lists = list(_lists(later))
    some = st.sampled_from(range(len(lists)))
    for number in data.draw(st.lists(some, max_size=2)):
        _kind, siblings = lists[number]
        if siblings:
            siblings.remove(data.draw(st.sampled_from(siblings)))
    for number in data.draw(st.lists(some, max_size=3)):
        kind, siblings = lists[number]
        if siblings:
            _change_row(data, kind, data.draw(st.sampled_from(siblings)), schema)
    if inline:
        for kind, siblings in lists:
            for row in siblings:
                _change_inline_rows(data, kind, row, schema)
    return later


def _is_map(kind: Kind, option: str) -> bool:
    column = kind.options.get(option)
    return column is not None and column.type == "dict"


def _lists(document: Document) -> Iterator[tuple[Kind, list[Document]]]:
    """Return the lists of rows that have their own module."""
    for name, value in document.items():
        kind = ROOTS[name]
        if kind.entity.singleton:
            continue
        for row in value:
            for branch in kind.branches.values():
                if branch.parent and branch.option in row:
                    yield branch.kind, row[branch.option]
        yield kind, value


def shuffled(value: Any, dice: random.Random) -> Any:
    """Return the same document in another order."""
    if isinstance(value, dict):
        items = [(key, shuffled(inner, dice)) for key, inner in value.items()]
        dice.shuffle(items)
        return dict(items)
    if isinstance(value, list):
        copied = [shuffled(inner, dice) for inner in value]
        dice.shuffle(copied)
        return copied
    return value


def paths_in(value: Any, path: tuple[Any, ...] = ()) -> Iterator[tuple[Any, ...]]:
    """Return the path of every value that a test can replace."""
    if path:
        yield path
    items = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for key, inner in items:
        yield from paths_in(inner, (*path, key))


def replaced(document: Document, path: tuple[Any, ...], value: Any) -> Document:
    """Return the document with another value at one path."""
    copied = copy.deepcopy(document)
    inner: Any = copied
    for step in path[:-1]:
        inner = inner[step]
    inner[path[-1]] = value
    return copied


def as_document(entity: Entity, *tasks: dict[str, Any]) -> dict[str, Any]:
    """Return the document with the rows of some tasks of a module. They must have the same parent."""
    for parent in entity.parents:
        if parent.option in tasks[0]:
            rows = [{option: task[option] for option in task if option != parent.option} for task in tasks]
            return {plural(parent.table): [{"name": tasks[0][parent.option], parent.column: rows}]}
    return {plural(entity.table): tasks[0] if entity.singleton else list(tasks)}
