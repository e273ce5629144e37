# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Export the Northbound as a document."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from typing import Any, Optional

from ...._base.diagnostic import Diagnostic
from ...._base.errors import InvalidValue, NotFound
from ...._base.ovsdb.changes import uuids_in
from ...._base.ovsdb.client import MANY_UUIDS, Client, Select
from ...._ovn.marks import HASHES
from ...._ovn.sentinels import IS_NO_SENTINEL
from ...._ovn.tables.check_gaps import check_gaps
from ...._ovn.tables.columns import JOURNAL_KEY, OWNER_KEY
from ...._ovn.tables.declare import Column, Ref
from ...._ovn.tables.named import NAMED
from ...rows.names import names_of
from ...rows.other_owners import is_made_by_program, is_marked
from ...rows.stored import canonical_or_raw, columns_of
from ..document.kinds import BY_TABLE, DYNAMIC_ADDRESSES, ROOTS, UUID, Branch, Kind

Document = dict[str, Any]
Values = dict[str, Any]  # a row's native values by column
_PORTS = "Logical_Switch_Port"
_PLAIN = ("name", "addresses", "port_security", "external_ids")  # a plain port has values only in these columns


def export(
    client: Client,
    owner: Optional[str] = None,
    roots: Optional[Mapping[str, list[str]]] = None,
    warnings: Optional[list[Diagnostic]] = None,
) -> Document:
    """Return the database as a document.

    :param owner: only export the rows of this owner, and the identity of other rows that contain some of them.
    :param roots: only export these rows of root tables, by the table's name in documents.
    :param warnings: gets the warnings about related rows that `roots` omits.
    :raises InvalidValue: `roots` contains an unknown table.
    :raises NotFound: `roots` contains a row that does not exist.
    """
    for table in roots or {}:
        if table not in ROOTS:
            remedy = f"it must be one of {', '.join(ROOTS)}"
            raise InvalidValue(f"{table} is not a table in documents", option="roots", remedy=remedy)
    exported = Export(client, owner, roots)
    document = exported.document()
    if roots is not None and warnings is not None:
        warnings += exported.omission_warnings()
    return document


class Export:
    """Reads the database, and makes one document of it.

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
        self._plain_ports: set[str] = set()
        self._exported: dict[str, Kind] = {}  # the rows whose values are in the document, by uuid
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
            from ..ownership.journal import Journal
            from ..planner.owned_rows import owned_names

            self._listed = owned_names(Journal(self._client).keys, self._owner)
            self._name_ports_of_others()
        document: Document = {}
        for name, kind in ROOTS.items():
            if self._roots is not None and name not in self._roots:
                continue
            if rows := self._root_table(name, kind):
                document[name] = rows
        return document

    def omission_warnings(self) -> Iterator[Diagnostic]:
        """Name the related rows that `document` has omitted."""
        from .omissions import ExportedRows, omission_warnings

        return omission_warnings(ExportedRows(self._rows, self._names, self._exported), self._owner is not None)

    def _root_table(self, name: str, kind: Kind) -> Document | list[Document]:
        """Return the rows of a root table, or its only row."""
        rows = [self._row(kind, uuid, values) for uuid, values in self._wanted(name, kind)]
        shown = [row for row in rows if row is not None]
        if kind.entity.singleton and shown:
            return shown[0]
        return _sorted(kind, shown)

    def _read(self, kind: Kind) -> None:
        """Read the tables one by one from the roots downwards. A single consistent view would be one huge reply."""
        schema = self._client.schema
        table = kind.entity.table
        if table not in self._rows and schema.has(table):
            branches = [branch.column for branch in kind.branches.values() if schema.has(table, branch.column)]
            columns = list(dict.fromkeys([*columns_of(kind.entity, schema), *branches]))
            if table == _PORTS and self._owner is None:
                self._rows[table] = self._read_all_ports(columns)
            else:
                self._rows[table] = self._read_table(table, columns)
        for branch in kind.branches.values():
            self._read(branch.kind)

    def _read_table(self, table: str, columns: list[str]) -> dict[str, Values]:
        selects = [Select(table, where, ("_uuid", *columns)) for where in self._conditions(table)]
        rows: dict[str, Values] = {}
        for wires in self._client.select(*selects):
            rows.update(self._client.schema.rows(table, wires))
        return rows

    def _read_all_ports(self, columns: list[str]) -> dict[str, Values]:
        """Read the ports, and note the plain ones. Most columns are empty, so only those with a value are requested."""
        schema = self._client.schema
        empty = {name: schema.column(_PORTS, name).empty for name in columns if name not in _PLAIN}
        selects = [Select(_PORTS, (), ("_uuid", *_PLAIN))]
        for name, value in empty.items():
            has_value = (name, "!=", schema.column(_PORTS, name).to_wire(value))
            selects.append(Select(_PORTS, (has_value,), ("_uuid", name)))
        all_ports, *by_column = self._client.select(*selects)
        ports = {uuid: {**empty, **values} for uuid, values in schema.rows(_PORTS, all_ports)}
        self._plain_ports = set(ports)
        for wires in by_column:
            for uuid, values in schema.rows(_PORTS, wires):
                ports[uuid].update(values)
                self._plain_ports.discard(uuid)
        return ports

    def _conditions(self, table: str) -> list[tuple[tuple[str, str, Any], ...]]:
        """Return the conditions of the selects for a table.

        The export of one owner does not read the ports of all others.
        """
        if table == "Copp":  # without the rows that hold the owners' hashes
            return [(("external_ids", "excludes", ["map", [[HASHES, "true"]]]),)]
        if table in ("Logical_Switch", "HA_Chassis_Group"):  # ovn-watcher creates its rows again
            return [(IS_NO_SENTINEL,)]
        if self._owner is None or table != _PORTS or len(self._also) > MANY_UUIDS:
            return [()]
        return [
            (("external_ids", "includes", ["map", [[OWNER_KEY, self._owner]]]),),
            *((("_uuid", "==", ["uuid", uuid]),) for uuid in self._also),
        ]

    def _name_ports_of_others(self) -> None:
        """Read the names of the ports that the owner's rows refer to, and that were not read."""
        ports: set[str] = set()
        for kind in BY_TABLE.values():
            for _option, column in kind.references:
                if column.ref and column.ref.table == _PORTS:
                    ports.update(self._referred_by_exported_rows(kind, column))
        unread = ports - self._rows[_PORTS].keys()
        self._names.update(names_of(self._client, [(Ref(_PORTS), uuid) for uuid in unread]))

    def _referred_by_exported_rows(self, kind: Kind, column: Column) -> Iterator[str]:
        for uuid, values in self._rows.get(kind.entity.table, {}).items():
            if uuid in self._also or not self._is_theirs(kind, uuid, values):
                yield from uuids_in(values.get(column.name))

    def _name(self, table: str) -> None:
        """Find the name by which a document can refer to each row. Without a unique one, it uses the uuid."""
        ref = NAMED.get(table, Ref(table))
        if not all(self._client.schema.has(table, column) for column in ref.columns()):
            return
        column, _sep, key = ref.key.partition(":")
        columns = ref.columns()
        rows = self._rows[table]
        names = {}
        for uuid, values in rows.items():
            if key:
                names[uuid] = values[column].get(key, "")
            else:
                names[uuid] = " ".join([str(values.get(part) or "") for part in columns])
        counts = Counter(names.values())
        for uuid, name in names.items():
            if name and counts[name] == 1 and name not in rows:  # the uuid of another row has precedence
                self._names[uuid] = name
            elif key or columns == ("name",):
                self._nameless.add(uuid)

    def _wanted(self, table_name: str, kind: Kind) -> list[tuple[str, Values]]:
        """Return the rows of a root table that `roots` selects."""
        table = kind.entity.table
        rows = self._rows.get(table, {})
        if self._roots is None or not self._roots[table_name]:
            return list(rows.items())
        wanted = set(self._roots[table_name])
        missing = set(wanted)
        selected = []
        for uuid, values in rows.items():
            names = {uuid, self._names.get(uuid, uuid)}
            if names & wanted:
                selected.append((uuid, values))
                missing -= names
        if missing:
            problem = f"{table_name}: no {table} named {', '.join(sorted(missing))}"
            raise NotFound(problem, option="roots", table=table, object=min(missing))
        return selected

    def _row(
        self, kind: Kind, uuid: str, values: Values, branch: Optional[Branch] = None, alike: bool = False
    ) -> Optional[Document]:
        """Return one row with all rows below it; `None` if neither belongs to the owner.

        :param alike: another row beside it has the same identity.
        """
        if uuid in self._plain_ports and uuid in self._names:
            self._exported[uuid] = kind
            return self._plain_port(kind, values)
        if is_made_by_program(kind.entity, values):
            return None
        is_theirs = not kind.inline and self._is_theirs(kind, uuid, values)
        if not is_theirs:
            self._exported[uuid] = kind
        shown = self._uuid(kind, uuid, alike or self._has_check_gaps(kind, values))
        shown.update(self._options(kind, values, only_identity=is_theirs))
        if not shown and branch and branch.is_single:  # an empty dictionary would remove the row
            option = next(option for option, column in kind.options.items() if column.name in values)
            shown[option] = self._value(kind, option, values[kind.options[option].name])
        branches = self._branches(kind, values, with_inline_rows=not is_theirs)
        if is_theirs and not branches and uuid not in self._also:
            return None
        shown.update(branches)
        return shown

    def _has_check_gaps(self, kind: Kind, values: Values) -> bool:
        """Whether `topology` would refuse to create a load balancer. With its uuid, it counts as restored."""
        if kind.entity.table != "Load_Balancer":
            return False
        checks = self._rows["Load_Balancer_Health_Check"]
        return bool(check_gaps(values, [checks[uuid]["vip"] for uuid in values["health_check"] if uuid in checks]))

    def _plain_port(self, kind: Kind, values: Values) -> Document:
        """Return a port whose columns are its options. Most rows of a large network take this path."""
        marks = values["external_ids"]
        if marks.keys() - {OWNER_KEY}:
            values = {**values, "external_ids": self._value(kind, "external_ids", marks)}
        return {name: values[name] for name in _PLAIN if values[name]}

    def _options(self, kind: Kind, values: Values, only_identity: bool) -> Document:
        """Return the options of a row that have a value, or that a document needs."""
        identity = kind.entity.identity
        unset = self._unset.get(kind)
        if unset is None:
            unset = self._unset[kind] = self._omitted(kind)
        shown = {}
        for option, column in kind.options.items():
            if option in unset and values.get(column.name) == unset[option]:
                continue
            if column.name not in values or (only_identity and option not in identity) or _is_omitted(column, values):
                continue
            value = self._value(kind, option, values[column.name])
            if _is_needed(identity, option, column, value) or value not in (self._empty(kind, option), None, {}):
                shown[option] = value
        return shown

    def _branches(self, kind: Kind, values: Values, with_inline_rows: bool) -> Document:
        """Return the rows below a row, by option."""
        shown: Document = {}
        for branch in kind.branches.values():
            if branch.child and not with_inline_rows:
                continue
            if rows := self._below(branch, values):
                shown[branch.option] = rows[0] if branch.is_single else _sorted(branch.kind, rows)
        return shown

    def _uuid(self, kind: Kind, uuid: str, alike: bool) -> Document:
        """Return the uuid as an option, if nothing else identifies the row."""
        lacks_name = uuid in self._nameless and "name" in kind.entity.identity and not kind.inline
        return {UUID: uuid} if alike or lacks_name else {}

    def _is_theirs(self, kind: Kind, uuid: str, values: Values) -> bool:
        """Whether the values of a row do not belong in the document."""
        if any(foreign.keys and is_marked(foreign, values) for foreign in kind.entity.foreign):
            return True
        if self._owner is None or values.get("external_ids", {}).get(OWNER_KEY) == self._owner:
            return False
        return not self._is_listed(kind, values)

    def _below(self, branch: Branch, values: Values) -> list[Document]:
        known = self._rows.get(branch.kind.entity.table, {})
        rows = [(uuid, known[uuid]) for uuid in uuids_in(values.get(branch.column)) if uuid in known]
        alike = self._alike(branch.kind, rows) if branch.parent and not branch.kind.entity.unique else set()
        shown = []
        for uuid, values_below in rows:
            row = self._row(branch.kind, uuid, values_below, branch, uuid in alike)
            if row is not None:
                shown.append(row)
        return shown

    def _alike(self, kind: Kind, rows: list[tuple[str, Values]]) -> set[str]:
        """Return the rows of one parent that their identity does not distinguish in a document."""
        options = kind.entity.identity
        # an omitted option means the empty value, or any value if the column has no empty one
        with_empty_value = {option for option in options if kind.entity.column(option).empty is not None}
        identities = {}
        by_compared_options: dict[tuple[str, ...], list[str]] = {}
        for uuid, values in rows:
            identity = identities[uuid] = {option: self._identifying(kind, option, values) for option in options}
            compared = [
                option for option in options if option in with_empty_value or identity[option] not in ("", None)
            ]
            by_compared_options.setdefault(tuple(compared), []).append(uuid)
        alike: set[str] = set()
        for compared_options, uuids in by_compared_options.items():
            keys = {uuid: _picked(identity, compared_options) for uuid, identity in identities.items()}
            counts = Counter(keys.values())
            alike.update(uuid for uuid in uuids if counts[keys[uuid]] > 1)
        return alike

    def _identifying(self, kind: Kind, option: str, values: Values) -> Any:
        column = kind.options[option]
        value = self._value(kind, option, values[column.name]) if column.name in values else None
        if value in (None, ""):
            return "" if column.empty is None else column.empty
        return value if column.ref else canonical_or_raw(column, value)

    def _is_listed(self, kind: Kind, values: Values) -> bool:
        name = " ".join(str(values.get(option, "")) for option in kind.entity.identity)
        return name in self._listed.get(kind.entity.table, ())

    def _value(self, kind: Kind, option: str, value: Any) -> Any:
        """Return the value of an option, given that of its column."""
        column = kind.options[option]
        if column.key:
            return column.out_of_map(value)
        if column.ref and isinstance(value, list):
            return sorted(self._names.get(uuid, uuid) for uuid in value)
        if column.ref:
            return self._names.get(value, value)
        if isinstance(value, dict):
            keys_with_options = {other.key for other in kind.entity.columns if other.name == column.name and other.key}
            hidden = column.daemon_keys | keys_with_options
            return {key: item for key, item in value.items() if key not in hidden and not key.startswith(self._hidden)}
        return value

    def _omitted(self, kind: Kind) -> dict[str, Any]:
        """Return the empty value of each option that a row does not show if it has this value."""
        empty_values = {}
        for option, column in kind.options.items():
            if option in kind.entity.identity or column.required or column.key:
                continue
            if self._client.schema.has(kind.entity.table, column.name):
                empty_values[option] = self._empty(kind, option)
        return empty_values

    def _empty(self, kind: Kind, option: str) -> Any:
        column = kind.options[option]
        return column.empty if column.key else self._client.schema.column(kind.entity.table, column.name).empty


def _picked(identity: Mapping[str, Any], options: tuple[str, ...]) -> tuple[Any, ...]:
    return tuple(identity[option] for option in options)


def _is_needed(identity: tuple[str, ...], option: str, column: Column, value: Any) -> bool:
    """Whether a document needs an option even if its value is empty."""
    if column.required:
        return True
    if option not in identity or value is None:
        return False
    return option == identity[0] or (column.empty is None and value != "")


def _is_omitted(column: Column, values: Values) -> bool:
    """Whether a daemon derives a value.

    Dynamic addresses and VLANs are kept, since ovn-northd could choose other ones for a copy of the row.
    """
    if column.name == DYNAMIC_ADDRESSES:
        return not values[DYNAMIC_ADDRESSES]
    is_chosen = column.name == "tag" and values["tag_request"] == 0 and values["parent_name"]
    return bool(column.derived and column.derived(values) and not is_chosen)


def _sorted(kind: Kind, rows: list[Document]) -> list[Document]:
    """Sort rows by their identity and then by their values, so that the same rows always give the same document."""

    def order(row: Document) -> tuple[list[str], str]:
        identity = [str(row.get(option, "")) for option in kind.entity.identity or row]
        return identity, str(row)

    return sorted(rows, key=order)
