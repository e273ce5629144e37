# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the existing row that a task means, although the row does not have the task's identity. Pure."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Iterator, Mapping
from dataclasses import replace
from ipaddress import ip_network
from typing import Any, NamedTuple, Optional

from ..._base.diagnostic import Diagnostic
from ..._base.errors import Conflict
from ..._base.text import few
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.connection import listening_port
from ..._ovn.tables.declare import Entity, Likeness, Similar
from .current import StoredRow
from .desired import Desired, put_option
from .other_owners import is_ignored
from .result import identity_label, options
from .stored import comparable, option_of

_NARROWER = (Likeness.NARROWER_MATCH, Likeness.NARROWER_NETWORK)


class Lookalikes(NamedTuple):
    """Existing rows, and the way in which they resemble a desired one."""

    similar: Similar
    rows: list[StoredRow]


class SimilarRows:
    """The existing rows of one parent, which desired rows are compared with.

    :param uuids: the uuid of each row that the desired rows name, by table and name.
    :param owner: the owner of the desired rows.
    """

    def __init__(
        self, rows: Iterable[StoredRow], uuids: Mapping[tuple[str, str], str], owner: Optional[str] = None
    ) -> None:
        self._rows = list(rows)
        self._uuids = uuids
        self._owner = owner
        self._indexes: dict[tuple[str, ...], dict[Hashable, list[StoredRow]]] = {}  # by their options

    def replaced(self, desired: Desired) -> Optional[StoredRow]:
        """Return the row that an edited task replaces: the only one that it can mean, unless that is someone else's."""
        key = desired.entity.key
        if key is None:
            return None
        rows = self._find(desired, key, present=True)
        if len(rows) != 1 or not self._is_own(desired, rows[0]):
            return None
        if key.is_risky and key.is_risky(desired.columns, rows[0].values):
            return None
        return rows[0]

    def beside_new(self, desired: Desired) -> Optional[Lookalikes]:
        """Return the rows that a new row was probably meant to replace."""
        kinds = [similar for similar in desired.entity.similar if similar.on_creation]
        return self._first(desired, kinds, present=True)

    def beside_existing(self, desired: Desired, row: StoredRow) -> Optional[Lookalikes]:
        """Return the rows that already have the key which a task gives to another row."""
        key = desired.entity.key
        if key is None or not changes_key(desired, row):
            return None
        return self._first(desired, [key], present=True)

    def instead_of_missing(self, desired: Desired) -> Optional[Lookalikes]:
        """Return the rows that a task probably means to remove."""
        kinds = [similar for similar in desired.entity.similar if similar.on_removal]
        return self._first(desired, kinds, present=False)

    def _first(self, desired: Desired, kinds: list[Similar], present: bool) -> Optional[Lookalikes]:
        for similar in kinds:
            rows = self._find(desired, similar, present)
            if rows:
                return Lookalikes(similar, rows)
        return None

    def _find(self, desired: Desired, similar: Similar, present: bool) -> list[StoredRow]:
        columns = self._with_uuids(desired)
        given = {**desired.identity, **columns}
        first = similar.options[0]
        if not given.get(first):
            return []
        equal = similar.options if similar.likeness is Likeness.EQUAL else similar.options[1:]
        if not present:
            equal = tuple(option for option in equal if option in given)
        values = tuple(comparable(desired.entity.column(option), given.get(option)) for option in equal)
        rows = []
        for row in self._index(desired.entity, equal).get(values, []):
            if not self._resembles(similar.likeness, given[first], row, first, present):
                continue
            if similar.unless and similar.unless(columns, row.values):
                continue
            if not is_ignored(desired, row.values):
                rows.append(row)
        return rows

    def _with_uuids(self, desired: Desired) -> dict[str, Any]:
        """Return the desired columns, with uuids in single references."""
        columns = dict(desired.columns)
        for column in desired.entity.columns:
            name = columns.get(column.name)
            if column.ref and isinstance(name, str):
                columns[column.name] = self._uuids.get((column.ref.table, name), name)
        return columns

    def _index(self, entity: Entity, equal: tuple[str, ...]) -> dict[Hashable, list[StoredRow]]:
        if equal not in self._indexes:
            index = self._indexes[equal] = {}
            columns = [entity.column(option) for option in equal]
            for row in self._rows:
                values = tuple(comparable(column, option_of(column, row.values)) for column in columns)
                index.setdefault(values, []).append(row)
        return self._indexes[equal]

    def _resembles(self, likeness: Likeness, new: str, row: StoredRow, option: str, present: bool) -> bool:
        existing = row.values.get(option) or ""
        if likeness is Likeness.SAME_LISTENING_PORT:
            return listening_port(new) == listening_port(existing) != ""
        if likeness not in _NARROWER:
            return True  # the index has compared them
        if not present:  # a rule is often removed because a wider or narrower one has taken over
            return _is_within(likeness, new, existing) and _is_within(likeness, existing, new)
        if _owner_of(row) not in (None, self._owner):
            return False
        if likeness is Likeness.NARROWER_MATCH:
            from ..._ovn.match.normal_form import exchanges_values

            if exchanges_values(new, existing):
                return True
        return _is_within(likeness, new, existing)

    def _is_own(self, desired: Desired, row: StoredRow) -> bool:
        """Whether a row has the owner's mark, or else no mark that the task would not write itself."""
        if _owner_of(row):
            return _owner_of(row) == self._owner
        return bool(row.values["external_ids"].items() <= desired.columns.get("external_ids", {}).items())


def _owner_of(row: StoredRow) -> Optional[str]:
    owner: Optional[str] = row.values["external_ids"].get(OWNER_KEY)
    return owner


def _is_within(likeness: Likeness, narrow: str, wide: str) -> bool:
    if likeness is Likeness.NARROWER_MATCH:
        from ..._ovn.match.implication import implies

        return implies(narrow, wide)
    try:
        inner, outer = ip_network(narrow, strict=False), ip_network(wide, strict=False)
    except ValueError:
        return False
    return inner.network_address in outer and inner.prefixlen >= outer.prefixlen


def key_of(desired: Desired) -> Hashable:
    """Return the values that identify a row even after an edit."""
    given = {**desired.identity, **desired.columns}
    return tuple(given.get(option) for option in _key_options(desired.entity))


def changes_key(desired: Desired, row: StoredRow) -> bool:
    """Whether a task changes the key of the row that has its identity, as by renaming an ACL."""
    for option in _key_options(desired.entity):
        if option not in desired.identity and desired.columns.get(option) not in (None, "", row.values.get(option)):
            return True
    return False


def _key_options(entity: Entity) -> tuple[str, ...]:
    return entity.key.options if entity.key else ()


def replacing(desired: Desired, row: StoredRow) -> Desired:
    """Return the desired row that also resets what the task omits of the replaced row's identity."""
    entity = desired.entity
    columns = dict(desired.columns)
    for option, value in _implied_values(desired):
        column = entity.column(option)
        if option not in columns and comparable(column, option_of(column, row.values)) != comparable(column, value):
            if column.key:
                columns[column.name] = dict(columns.get(column.name, {}))
            put_option(column, value, columns, set())
    return replace(desired, columns=columns)


def _implied_values(desired: Desired) -> Iterator[tuple[str, Any]]:
    yield from desired.identity.items()
    if desired.entity.key:
        for option in desired.entity.key.resets:
            yield option, ""


def stays_in_effect(entity: Entity, place: str, lookalikes: Lookalikes, remedy: str) -> Diagnostic:
    """Return the warning about a row that is written beside its lookalikes."""
    similar = lookalikes.similar
    likeness = "the same" if similar.likeness is Likeness.EQUAL else "an overlapping"
    message = f"the change leaves {_labels(entity, lookalikes)} with {likeness} {similar.options[0]} in effect."
    return Diagnostic("similar_row", place, message, remedy)


def not_removed(desired: Desired, lookalikes: Lookalikes) -> Conflict:
    """Return the error of a task that only finds lookalikes of the row to remove."""
    return Conflict(
        f"{desired} does not exist, but the similar {_labels(desired.entity, lookalikes)} does, and stays in effect",
        remedy="to remove that row, give its values or its uuid; if it is meant to stay, set additional: true",
        table=desired.entity.table,
        object=str(desired),
        details=", ".join(row.uuid for row in lookalikes.rows),
    )


def _labels(entity: Entity, lookalikes: Lookalikes) -> str:
    return few(sorted(_label(entity, row) for row in lookalikes.rows))


def _label(entity: Entity, row: StoredRow) -> str:
    shown = options(entity, row.values, {})
    details = [f"uuid {row.uuid}"]
    for option in entity.identity:
        empty = entity.column(option).empty
        if empty is not None and shown.get(option) not in (None, "", empty):
            details.append(f"{option} {shown.pop(option)}")
    if _owner_of(row):
        details.append(f"owner {_owner_of(row)}")
    elif row.values["external_ids"]:
        details.append(f"external_ids {few(sorted(row.values['external_ids']))}")
    return f"{identity_label(entity, shown)!r} ({', '.join(details)})"
