# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Export the Northbound as a document."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping
from typing import Any, Optional

from ..._base.errors import InvalidValue, NotFound
from ..._base.ovsdb.client import MANY_UUIDS, Client, Select
from ..._ovn.tables.columns import JOURNAL_KEY, OWNER_KEY
from ..._ovn.tables.declare import Column, Ref
from ..._ovn.tables.named import NAMED
from ..rows.names import names_of
from ..rows.other_owners import is_made_by_program, is_marked
from ..rows.parents import uuids_in
from ..rows.read import canonical_or_raw, columns_of
from .document import UUID
from .journal import Journal
from .kinds import BY_TABLE, DYNAMIC_ADDRESSES, ROOTS, Branch, Kind
from .ownership import owned_names

Document = dict[str, Any]
Values = dict[str, Any]  # a row's native values by column
_PORTS = "Logical_Switch_Port"


def export(client: Client, owner: Optional[str] = None, roots: Optional[Mapping[str, list[str]]] = None) -> Document:
    """Return the database as a document.

    :param owner: only export the rows of this owner, and the identity of other rows that contain some of them.
    :param roots: only export these rows of root tables, by the table's name in documents.
    :raises InvalidValue: `roots` contains an unknown table.
    :raises NotFound: `roots` contains a row that does not exist.
    """
    for table in roots or {}:
        if table not in ROOTS:
            raise InvalidValue(
                f"{table} is not a table in documents; it must be one of {', '.join(ROOTS)}", option="roots"
            )
    return Export(client, owner, roots).document()


class Export:
    """The making of one document.

    :param also: the uuids of rows of others that must be read.
    """

    def __init__(
        self, client: Client, owner: Optional[str], roots: Optional[Mapping[str, list[str]]], also: Collection[str] = ()
    ) -> None:
        self._also = also
        self._client = client
        self._owner = owner
        self._roots = roots
        self._hidden = (JOURNAL_KEY, OWNER_KEY) if owner else (JOURNAL_KEY,)  # prefixes of keys
        self._rows: dict[str, dict[str, Values]] = {}
        self._names: dict[str, str] = {}  # unique names by uuid
        self._nameless: set[str] = set()
        # the options that a row does not show if their column has this value
        self._unset: dict[Kind, dict[str, Any]] = {}
        self._listed: dict[str, list[str]] = {}  # the owner's rows in tables without external_ids

    def document(self) -> Document:
        """Read the database, and return the document."""
        for kind in ROOTS.values():
            self._read(kind)
        for table in self._rows:
            self._name(table)
        if self._owner is not None:
            self._listed = owned_names(Journal(self._client).keys, self._owner)
            self._name_ports_of_others()
        document: Document = {}
        for name, kind in ROOTS.items():
            if self._roots is not None and name not in self._roots:
                continue
            rows = self._wanted(name, kind)
            shown = [row for uuid, values in rows if (row := self._row(kind, uuid, values)) is not None]
            if kind.entity.singleton:
                if shown and shown[0]:
                    document[name] = shown[0]
            elif shown:
                document[name] = _sorted(kind, shown)
        return document

    def _read(self, kind: Kind) -> None:
        """Read the tables one by one from the roots downwards, since a single consistent view would be one huge
        reply.
        """
        schema, table = self._client.schema, kind.entity.table
        if table not in self._rows and schema.has(table):
            branches = [branch.column for branch in kind.branches.values() if schema.has(table, branch.column)]
            names = list(dict.fromkeys([*columns_of(kind.entity, schema), *branches]))
            results = self._client.select(
                *(Select(table, where, ("_uuid", *names)) for where in self._conditions(table))
            )
            self._rows[table] = {uuid: values for wires in results for uuid, values in schema.rows(table, wires)}
        for branch in kind.branches.values():
            self._read(branch.kind)

    def _conditions(self, table: str) -> list[tuple[tuple[str, str, Any], ...]]:
        """Return the conditions of the selects for a table.

        The export of one owner does not read the ports of all others.
        """
        if self._owner is None or table != _PORTS or len(self._also) > MANY_UUIDS:
            return [()]
        return [
            (("external_ids", "includes", ["map", [[OWNER_KEY, self._owner]]]),),
            *((("_uuid", "==", ["uuid", uuid]),) for uuid in self._also),
        ]

    def _name_ports_of_others(self) -> None:
        """Read the names of the ports that the owner's rows refer to, and that were not read."""
        columns = [
            (table, column)
            for table, kind in BY_TABLE.items()
            for _option, column in kind.references
            if column.ref and column.ref.table == _PORTS
        ]
        rows = [
            (uuid, values, table, column)
            for table, column in columns
            for uuid, values in self._rows.get(table, {}).items()
        ]
        own = [
            values.get(column.name)
            for uuid, values, table, column in rows
            if uuid in self._also or not self._is_theirs(BY_TABLE[table], uuid, values)
        ]
        ports = {uuid for value in own for uuid in uuids_in(value)} - self._rows[_PORTS].keys()
        self._names.update(names_of(self._client, [(Ref(_PORTS), uuid) for uuid in ports]))

    def _name(self, table: str) -> None:
        """Find the name by which a document can refer to each row; a row without a unique name is referred to by its
        uuid.
        """
        ref = NAMED.get(table, Ref(table))
        column, _sep, key = ref.key.partition(":")
        rows = self._rows[table]
        if not all(self._client.schema.has(table, column) for column in ref.columns()):
            return
        names = {}
        for uuid, values in rows.items():
            names[uuid] = (
                values[column].get(key, "") if key else " ".join(str(values.get(part) or "") for part in ref.columns())
            )
        counts = Counter(names.values())
        for uuid, name in names.items():
            if name and counts[name] == 1 and name not in rows:  # the uuid of another row has precedence
                self._names[uuid] = name
            elif key or ref.columns() == ("name",):
                self._nameless.add(uuid)

    def _wanted(self, name: str, kind: Kind) -> list[tuple[str, Values]]:
        rows = list(self._rows.get(kind.entity.table, {}).items())
        if self._roots is None:
            return rows
        wanted = set(self._roots[name] or [])
        found = [
            (uuid, values)
            for uuid, values in rows
            if not wanted or self._names.get(uuid, uuid) in wanted or uuid in wanted
        ]
        missing = sorted(
            wanted - {self._names.get(uuid, uuid) for uuid, _values in found} - {uuid for uuid, _values in found}
        )
        if missing:
            raise NotFound(
                f"{name}: no {kind.entity.table} named {', '.join(missing)}",
                option="roots",
                table=kind.entity.table,
                object=missing[0],
            )
        return found

    def _row(
        self, kind: Kind, uuid: str, values: Values, branch: Optional[Branch] = None, alike: bool = False
    ) -> Optional[Document]:
        """Return one row with all rows below it; `None` if neither belongs to the owner.

        :param alike: another row beside it has the same identity.
        """
        entity = kind.entity
        if is_made_by_program(entity, values):
            return None
        theirs = not kind.inline and self._is_theirs(kind, uuid, values)
        unset = self._unset.get(kind)
        if unset is None:
            unset = self._unset[kind] = self._omitted(kind)
        shown: Document = self._uuid(kind, uuid, alike)
        for option, column in kind.options.items():
            if option in unset and values.get(column.name) == unset[option]:
                continue
            if column.name not in values or (theirs and option not in entity.identity) or _is_omitted(column, values):
                continue
            value = self._value(kind, option, values[column.name])
            essential = (
                option in entity.identity
                and value is not None
                and (option == entity.identity[0] or (column.empty is None and value != ""))
            )
            if essential or column.required or value not in (self._empty(kind, option), None, {}):
                shown[option] = value
        if branch and branch.child and branch.child.single and not shown:  # an empty dictionary would remove the row
            option, column = next(item for item in kind.options.items() if item[1].name in values)
            shown[option] = self._value(kind, option, values[column.name])
        below = False
        for inner in kind.branches.values():
            if theirs and inner.child:
                continue
            rows = self._below(inner, values)
            if rows:
                below = True
                shown[inner.option] = rows[0] if inner.child and inner.child.single else _sorted(inner.kind, rows)
        return None if theirs and not below and uuid not in self._also else shown

    def _uuid(self, kind: Kind, uuid: str, alike: bool) -> Document:
        """Return the uuid as an option, if nothing else identifies the row."""
        return (
            {UUID: uuid}
            if alike or (uuid in self._nameless and "name" in kind.entity.identity and not kind.inline)
            else {}
        )

    def _is_theirs(self, kind: Kind, uuid: str, values: Values) -> bool:
        """Whether the values of a row do not belong in the document."""
        if any(foreign.keys and is_marked(foreign, values) for foreign in kind.entity.foreign):
            return True
        return (
            self._owner is not None
            and values.get("external_ids", {}).get(OWNER_KEY) != self._owner
            and not self._is_listed(kind, values)
        )

    def _below(self, branch: Branch, values: Values) -> list[Document]:
        known = self._rows.get(branch.kind.entity.table, {})
        rows = [(uuid, known[uuid]) for uuid in uuids_in(values.get(branch.column)) if uuid in known]
        alike = self._alike(branch.kind, rows) if branch.parent and not branch.kind.entity.unique else set()
        return [
            row
            for uuid, inner in rows
            if (row := self._row(branch.kind, uuid, inner, branch, uuid in alike)) is not None
        ]

    def _alike(self, kind: Kind, rows: list[tuple[str, Values]]) -> set[str]:
        """Return the rows of one parent that their identity does not distinguish in a document."""
        options = {option: kind.entity.column(option) for option in kind.entity.identity}
        known = {uuid: {option: self._identifying(kind, option, values) for option in options} for uuid, values in rows}
        by_given: dict[tuple[str, ...], list[str]] = {}
        for uuid, values in known.items():
            # an omitted option means the empty value, or any value if the column has no empty one
            by_given.setdefault(
                tuple(o for o, column in options.items() if column.empty is not None or values[o] not in ("", None)), []
            ).append(uuid)
        alike: set[str] = set()
        for given, uuids in by_given.items():
            counts = Counter(tuple(values[option] for option in given) for values in known.values())
            alike.update(uuid for uuid in uuids if counts[tuple(known[uuid][option] for option in given)] > 1)
        return alike

    def _identifying(self, kind: Kind, option: str, values: Values) -> Any:
        column = kind.options[option]
        value = self._value(kind, option, values[column.name]) if column.name in values else None
        if value in (None, ""):
            return "" if column.empty is None else column.empty
        return value if column.ref else canonical_or_raw(column, value)

    def _is_listed(self, kind: Kind, values: Values) -> bool:
        return " ".join(str(values.get(option, "")) for option in kind.entity.identity) in self._listed.get(
            kind.entity.table, ()
        )

    def _value(self, kind: Kind, option: str, value: Any) -> Any:
        column = kind.options[option]
        if column.key:
            return column.out_of_map(value)
        if column.ref:
            return (
                sorted(self._names.get(uuid, uuid) for uuid in value)
                if isinstance(value, list)
                else self._names.get(value, value)
            )
        if isinstance(value, dict):
            own = {other.key for other in kind.entity.columns if other.name == column.name and other.key}
            hidden = column.daemon_keys | own
            return {key: item for key, item in value.items() if key not in hidden and not key.startswith(self._hidden)}
        return value

    def _omitted(self, kind: Kind) -> dict[str, Any]:
        """Return the values with which most rows have most columns, by option."""
        entity = kind.entity
        own = [
            (option, column)
            for option, column in kind.options.items()
            if option not in entity.identity and not (column.required or column.key)
        ]
        return {
            option: self._empty(kind, option)
            for option, column in own
            if self._client.schema.has(entity.table, column.name)
        }

    def _empty(self, kind: Kind, option: str) -> Any:
        column = kind.options[option]
        return column.empty if column.key else self._client.schema.column(kind.entity.table, column.name).empty


def _is_omitted(column: Column, values: Values) -> bool:
    """Whether a daemon derives a value.

    Dynamic addresses and VLANs are kept, since ovn-northd could choose other ones for a copy of the row.
    """
    if column.name == DYNAMIC_ADDRESSES:
        return not values[DYNAMIC_ADDRESSES]
    is_chosen = column.name == "tag" and values["tag_request"] == 0 and values["parent_name"]
    return bool(column.derived and column.derived(values) and not is_chosen)


def _sorted(kind: Kind, rows: list[Document]) -> list[Document]:
    """Sort rows by their identity, so that the same database always gives the same document."""
    return sorted(rows, key=lambda row: [str(row.get(option, "")) for option in kind.entity.identity or row])
