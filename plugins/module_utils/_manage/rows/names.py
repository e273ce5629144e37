# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find rows by their names, and the names of rows."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from itertools import islice
from typing import TYPE_CHECKING, Any, Optional

from ..._base.errors import Ambiguous, InvalidValue, NotFound
from ..._base.ovsdb.client import MANY, Client, Select
from ..._base.ovsdb.schema import Schema, is_uuid
from ..._ovn.tables.declare import Ref
from ..._ovn.tables.named import NAMED, can_be_named
from .expected import ExpectedRows

if TYPE_CHECKING:  # modules that only read rows load faster without it
    from .desired import Desired

WireRow = dict[str, Any]


@dataclass
class Search:
    """Selects, and their results."""

    selects: list[Select]
    results: list[list[WireRow]] = field(default_factory=list)


def references(desired: Desired, present: bool) -> Iterable[tuple[Ref, str, str]]:
    """Return (reference, name, option) for each row that the desired row refers to.

    :param present: if not, return only those that identify it.
    """
    entity = desired.entity
    if desired.parent:
        parent, name = desired.parent
        yield parent.ref(), name, parent.option
    for column in entity.columns:
        if column.ref and (present or column.option in desired.identity):
            for name in _names_in_column(desired.columns.get(column.name)):
                yield column.ref, name, column.option
    if not present:
        return
    for attachment in entity.attachments:
        for name in desired.attachments.get(attachment.option, []):
            yield Ref(attachment.table, attachment.key), name, attachment.option
    for option, children in desired.children.items():
        for child in children:
            for ref, name, child_option in references(child, present):
                yield ref, name, f"{option}: {child_option}"


def _names_in_column(value: Any) -> list[str]:
    """Return the names in the desired value of a column of references. In a map, `None` removes a key."""
    if not value:
        return []
    if isinstance(value, dict):
        return [name for name in value.values() if name is not None]
    if isinstance(value, list):
        return [name for name in value if name is not None]
    return [value]


def uuids_of(wires: Iterable[WireRow]) -> list[str]:
    """Return the uuids of rows that a select has found."""
    return [wire["_uuid"][1] for wire in wires]


def name_of(ref: Ref, wire: WireRow) -> Optional[str]:
    """Return the name of a row that was read with the columns of `ref`."""
    column, _sep, key = ref.key.partition(":")
    if not key:
        return " ".join(str(wire[column]) for column in ref.columns())
    return dict(wire[column][1]).get(key)


def name_in(ref: Ref, columns: Mapping[str, Any]) -> Optional[str]:
    """Return the name of a row from its native values."""
    column, _colon, key = ref.key.partition(":")
    value = columns.get(column)
    return (value or {}).get(key) if key else value


def naming(schema: Schema, table: str) -> Optional[Ref]:
    """Return the columns that name the rows of a table; `None` if they have only uuids."""
    if schema.name == "OVN_Northbound" and table in NAMED:
        return NAMED[table]
    keys = schema.indexes(table)
    if schema.has(table, "name"):
        keys.insert(0, ["name"])
    for key in keys:
        columns = [schema.column(table, name) for name in key]
        if all(column.is_plain and column.atomic_type == "string" for column in columns):
            return Ref(table, " ".join(key))
    return None


def with_names(value: Any, names: Mapping[str, str]) -> Any:
    """Return a column's value with names in place of uuids, where they are known."""
    if isinstance(value, dict):
        return {key: names.get(uuid, uuid) for key, uuid in value.items()}
    if isinstance(value, list):
        return sorted(names.get(uuid, uuid) for uuid in value)
    return names.get(value, value)


def scan(ref: Ref) -> Select:
    """Return the select that reads the names of a whole table."""
    return Select(ref.table, (), ("_uuid", *ref.columns()))


def of_uuid(ref: Ref, uuid: str) -> Select:
    """Return the select that reads one row's name."""
    return Select(ref.table, (("_uuid", "==", ["uuid", uuid]),), ("_uuid", *ref.columns()))


def named(ref: Ref, name: str, option: str) -> Select:
    """Return the select that finds a row by its name.

    :raises InvalidValue: the name must consist of several columns, and has another number of parts.
    """
    column, _sep, key = ref.key.partition(":")
    columns = ref.columns()
    parts = name.split() if len(columns) > 1 else [name]
    if key:
        where: tuple[tuple[str, str, Any], ...] = ((column, "includes", ["map", [[key, name]]]),)
    elif columns and len(parts) != len(columns):
        raise InvalidValue(
            f"{name!r} is not a valid name for {ref.table}",
            option=option,
            remedy=f"write its {' and '.join(columns)}, separated by a space, or its uuid",
            table=ref.table,
            object=name,
        )
    else:
        where = tuple((column, "==", part) for column, part in zip(columns, parts))
    return Select(ref.table, where, ("_uuid",))


def naming_selects(targets: Iterable[tuple[Ref, str]]) -> list[tuple[Ref, Select]]:
    """Return the selects that read the names of rows, given their uuids."""
    targets = list(dict.fromkeys(targets))
    if len(targets) > MANY:
        return [(ref, scan(ref)) for ref in dict.fromkeys(ref for ref, _uuid in targets)]
    return [(ref, of_uuid(ref, uuid)) for ref, uuid in targets]


def names_in(selects: Iterable[tuple[Ref, Select]], results: Iterable[list[WireRow]]) -> dict[str, str]:
    """Return the names of rows by uuid, from the results of these selects. Rows without a name get their uuid."""
    names = {}
    for (ref, _select), wires in zip(selects, results):
        for wire in wires:
            uuid = wire["_uuid"][1]
            names[uuid] = name_of(ref, wire) or uuid
    return names


def names_of(client: Client, targets: Iterable[tuple[Ref, str]]) -> dict[str, str]:
    """Read the names of rows, and return them by uuid."""
    selects = naming_selects(targets)
    return names_in(selects, client.select(*(select for _ref, select in selects)))


class NameSearch(Search):
    """The search for rows by name: one select for each name, or one for the whole table if there are many."""

    def __init__(self, wanted: Iterable[tuple[Ref, str, str]]) -> None:
        wanted = list(wanted)
        counts = Counter(ref for ref, _name, _option in wanted)
        self._singly = [(ref, name) for ref, name, _option in wanted if counts[ref] <= MANY]
        self._scanned = [ref for ref, count in counts.items() if count > MANY]
        selects = [named(ref, name, option) for ref, name, option in wanted if counts[ref] <= MANY]
        super().__init__([*selects, *map(scan, self._scanned)])

    def found(self, results: list[list[WireRow]]) -> dict[tuple[Ref, str], list[str]]:
        """Return the uuids of the rows for each name.

        :param results: the results of `selects`, and possibly of others after them.
        """
        uuids = {target: uuids_of(rows) for target, rows in zip(self._singly, results)}
        for ref, rows in zip(self._scanned, results[len(self._singly) :]):
            for row in rows:
                uuids.setdefault((ref, name_of(ref, row) or ""), []).append(row["_uuid"][1])
        return uuids


def lookup(
    client: Client,
    wanted: Iterable[tuple[Ref, str, str]],
    expected: Optional[ExpectedRows] = None,
    also: Optional[Search] = None,
) -> dict[tuple[str, str], str]:
    """Return the uuid of each name.

    The single row of a table such as NB_Global has no name. It is left out if it does not exist yet.

    :param expected: collects the missing rows in check mode; without it, they are errors.
    :param also: another search, which takes place in the same transaction.
    :raises NotFound: a row does not exist.
    :raises Ambiguous: several rows have the name.
    """
    wanted = list(wanted)
    matching = _matching_rows(client, wanted, also or Search([]))
    uuids = {}
    for ref, name, option in wanted:
        candidates = matching.get((ref, name), [])
        if len(candidates) > 1:
            raise _ambiguous(ref, name, option, candidates)
        if candidates:
            uuids[ref.table, name] = candidates[0]
        elif ref.key or name:
            uuids[ref.table, name] = _expected_uuid(ref, name, option, expected)
    return uuids


def _matching_rows(
    client: Client, wanted: list[tuple[Ref, str, str]], also: Search
) -> dict[tuple[Ref, str], list[str]]:
    """Return the uuids of the rows that have each name or uuid, and run another search in the same transaction."""
    by_uuid = [(ref, name, option) for ref, name, option in wanted if is_uuid(name)]
    by_name = NameSearch((ref, name, option) for ref, name, option in wanted if not is_uuid(name))
    uuid_selects = [of_uuid(ref, uuid) for ref, uuid, _option in by_uuid]
    results = iter(client.select(*uuid_selects, *by_name.selects, *also.selects))
    matching = {(ref, uuid): uuids_of(next(results)) for ref, uuid, _option in by_uuid}
    matching.update(by_name.found(list(islice(results, len(by_name.selects)))))
    also.results = list(results)

    # OpenStack names ports like uuids, which are not those of the rows
    like_uuids = NameSearch(
        (ref, name, option) for ref, name, option in by_uuid if not matching[ref, name] and ref.columns() == ("name",)
    )
    matching.update(like_uuids.found(client.select(*like_uuids.selects)))
    return matching


def _expected_uuid(ref: Ref, name: str, option: str, expected: Optional[ExpectedRows]) -> str:
    """Return the uuid that check mode gives to a missing row.

    :raises NotFound: no earlier task can have been meant to create it.
    """
    problem = f"no {ref.table} named {name!r}"
    if expected and name in expected:
        return name
    if expected and can_be_named(ref.table, name) and not is_uuid(name):
        return expected.uuid(ref.table, name, option, problem)
    remedy = "create it first, or check the spelling"
    raise NotFound(problem, option=option, remedy=remedy, table=ref.table, object=name)


def _ambiguous(ref: Ref, name: str, option: str, uuids: list[str]) -> Ambiguous:
    listed = ", ".join(uuids)
    return Ambiguous(
        f"{len(uuids)} rows of {ref.table} are named {name!r} ({listed})",
        option=option,
        remedy="use the uuid instead",
        table=ref.table,
        object=name,
        details=listed,
    )
