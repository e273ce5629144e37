# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find rows by their names, and the names of rows."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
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
    """Return (reference, name, option) for each row that the desired row refers to; if not `present`, only for those
    that identify it.
    """
    entity = desired.entity
    if desired.parent:
        parent, name = desired.parent
        yield parent.ref(), name, parent.option
    for column in entity.columns:
        if column.ref and desired.columns.get(column.name) and (present or column.option in desired.identity):
            value = desired.columns[column.name]
            names = value.values() if isinstance(value, dict) else value if isinstance(value, list) else [value]
            for name in names:
                if name is not None:
                    yield column.ref, name, column.option
    for attachment in entity.attachments if present else ():
        for name in desired.attachments.get(attachment.option, []):
            yield Ref(attachment.table, attachment.key), name, attachment.option
    for option, children in desired.children.items() if present else ():
        for child in children:
            for ref, name, child_option in references(child, present):
                yield ref, name, f"{option}: {child_option}"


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
    for key in ([["name"]] if schema.has(table, "name") else []) + schema.indexes(table):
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
    return {
        wire["_uuid"][1]: name_of(ref, wire) or wire["_uuid"][1]
        for (ref, _select), rows in zip(selects, results)
        for wire in rows
    }


def names_of(client: Client, targets: Iterable[tuple[Ref, str]]) -> dict[str, str]:
    """Read the names of rows, and return them by uuid."""
    selects = naming_selects(targets)
    return names_in(selects, client.select(*(select for _ref, select in selects)))


class NameSearch(Search):
    """The search for the rows with certain names: one select for each name, or one for the whole table if there are
    many.
    """

    def __init__(self, wanted: Iterable[tuple[Ref, str, str]]) -> None:
        wanted = list(wanted)
        counts = Counter(ref for ref, _name, _option in wanted)
        self._singly = [(ref, name) for ref, name, _option in wanted if counts[ref] <= MANY]
        self._scanned = [ref for ref, count in counts.items() if count > MANY]
        super().__init__(
            [named(ref, name, option) for ref, name, option in wanted if counts[ref] <= MANY]
            + [scan(ref) for ref in self._scanned]
        )

    def found(self, results: list[list[WireRow]]) -> dict[tuple[Ref, str], list[str]]:
        """Return the uuids of the rows for each name.

        :param results: the results of `selects`, and possibly of others after them.
        """
        found = {target: [row["_uuid"][1] for row in rows] for target, rows in zip(self._singly, results)}
        for ref, rows in zip(self._scanned, results[len(self._singly) :]):
            for row in rows:
                found.setdefault((ref, name_of(ref, row) or ""), []).append(row["_uuid"][1])
        return found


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
    by_uuid = [(ref, name) for ref, name, _option in wanted if is_uuid(name)]
    names = NameSearch([item for item in wanted if not is_uuid(item[1])])
    results = client.select(
        *(of_uuid(ref, name) for ref, name in by_uuid), *names.selects, *(also.selects if also else ())
    )
    found = {target: [row["_uuid"][1] for row in rows] for target, rows in zip(by_uuid, results)}
    found.update(names.found(results[len(by_uuid) :]))
    if also:
        also.results = results[len(by_uuid) + len(names.selects) :]
    # OpenStack names ports like uuids, which are not those of the rows
    unknown = NameSearch(
        [item for item in wanted if found.get(item[:2]) == [] and is_uuid(item[1]) and item[0].columns() == ("name",)]
    )
    found.update(unknown.found(client.select(*unknown.selects)))
    uuids = {}
    for ref, name, option in wanted:
        rows_found = found.get((ref, name), [])
        if not rows_found and not ref.key and not name:
            continue
        if not rows_found:
            missing = f"{option}: no {ref.table} named {name!r}"
            if expected and name in expected:
                rows_found = [name]
            elif expected and can_be_named(ref.table, name) and not is_uuid(name):
                rows_found = [expected.uuid(ref.table, name, missing)]
            else:
                raise NotFound(missing, remedy="create it first, or check the spelling", table=ref.table, object=name)
        if len(rows_found) > 1:
            all_of = ", ".join(rows_found)
            raise Ambiguous(
                f"{len(rows_found)} rows of {ref.table} are named {name!r} ({all_of})",
                option=option,
                remedy="use the uuid instead",
                table=ref.table,
                object=name,
                details=all_of,
            )
        uuids[ref.table, name] = rows_found[0]
    return uuids
