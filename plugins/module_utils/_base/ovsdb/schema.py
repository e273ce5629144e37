# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The server's schema, and the conversion of values between native and wire format.

Native values: a scalar is itself, an optional column is `None` or its value, a set is a sorted list, a map is a dict,
and a uuid is a string. The wire format is the JSON of RFC 7047 section 5.1.
"""

from __future__ import annotations

import contextlib
import json
import re
import uuid
from collections.abc import Iterable, Iterator
from typing import Any

# the module reports a missing library when it runs; its documentation does not need one
with contextlib.suppress(ImportError):
    import ovs.db.data
    import ovs.db.schema
    import ovs.db.types
    from ovs.db.error import Error

from ..errors import InvalidValue, SchemaMismatch

_SURROGATE = re.compile("[\ud800-\udfff]")
NO_UUID = "00000000-0000-0000-0000-000000000000"  # the default of a column with a uuid


class Named(str):
    """The symbolic uuid of a row that is inserted in the same transaction."""


def is_uuid(text: str) -> bool:
    """Whether a text is a uuid."""
    try:
        return str(uuid.UUID(text)) == text.lower()
    except ValueError:
        return False


def _atom_to_wire(base: Any, value: Any) -> Any:
    if base.type == ovs.db.types.UuidType:
        return ["named-uuid" if isinstance(value, Named) else "uuid", str(value)]
    return value


def _atom_to_native(base: Any, wire: Any) -> Any:
    return wire[1] if base.type == ovs.db.types.UuidType else wire


def _is_text(value: Any) -> bool:
    return isinstance(value, str) and "\0" not in value and (value.isascii() or not _SURROGATE.search(value))


def check_text(value: Any) -> None:
    """Refuse text that makes a server close the connection.

    :raises InvalidValue: contains the text.
    """
    if isinstance(value, dict):
        check_text([*value, *value.values()])
    elif isinstance(value, (list, tuple)):
        for item in value:
            check_text(item)
    elif isinstance(value, str) and not _is_text(value):
        raise InvalidValue(
            f"{value!r} is not valid in OVSDB",
            remedy="remove the null character or the incomplete surrogate pair",
            details=repr(value),
        )


class SchemaColumn:
    """A column of the server's schema.

    :param mutable: its value can change after the row has been created.
    :param ephemeral: its value is not stored: it is a state, not a configuration.
    """

    def __init__(self, table: str, name: str, type_: Any, mutable: bool = True, ephemeral: bool = False) -> None:
        self.table = table
        self.name = name
        self.mutable = mutable
        self.ephemeral = ephemeral
        self.type = type_
        self.is_map = type_.is_map()
        self.is_set = not self.is_map and type_.n_max != 1
        self.is_optional = not self.is_map and type_.n_max == 1 and type_.n_min == 0
        self.is_plain = not self.is_map and not self.is_set and not self.is_optional
        self.atomic_type: str = type_.key.type.to_string()
        self.value_type: str | None = type_.value.type.to_string() if self.is_map else None
        holder = type_.value if self.is_map else type_.key
        self.ref_table: str | None = holder.ref_table_name
        self.is_strong: bool = holder.is_strong_ref()  # referenced rows exist at least as long as the reference
        # the minimum number of elements of a set, or 1 for a required reference
        self.least: int = type_.n_min if self.is_set or (self.ref_table and not self.is_map) else 0
        self._plain_map = self.is_map and ovs.db.types.UuidType not in (type_.key.type, type_.value.type)
        bases = [type_.key, type_.value] if self.is_map else [type_.key]
        self._any_texts = all(base.type == ovs.db.types.StringType and not base.has_constraints() for base in bases)

    @property
    def choices(self) -> frozenset[Any] | None:
        """The allowed values (elements of a set, keys of a map); `None` if all are allowed."""
        enum = self.type.key.enum
        return None if enum is None else frozenset(atom.value for atom in enum.values)

    @property
    def empty(self) -> Any:
        """The native value of the column in a row where it was never set."""
        if self.is_map:
            return {}
        if self.is_set:
            return []
        if self.is_optional:
            return None
        return {"integer": 0, "real": 0.0, "boolean": False, "string": "", "uuid": NO_UUID}[self.atomic_type]

    @property
    def has_default(self) -> bool:
        """Whether a row can be created without a value for this column."""
        if self.ref_table and not self.is_map:
            return not self.least
        try:
            self.to_wire(self.empty)
        except InvalidValue:
            return False
        return True

    def to_native(self, wire: Any) -> Any:
        """Convert a value from wire format."""
        if self._plain_map:
            return dict(wire[1])
        if not isinstance(wire, list):
            return [wire] if self.is_set else wire
        uuids = self.atomic_type == "uuid"
        if self.is_map:
            return {_atom_to_native(self.type.key, k): _atom_to_native(self.type.value, v) for k, v in wire[1]}
        if wire[0] == "set":
            atoms = [atom[1] for atom in wire[1]] if uuids else wire[1]
        else:  # a single uuid
            atoms = [wire[1]]
        if self.is_set:
            return sorted(atoms)
        return atoms[0] if atoms else None

    def to_wire(self, value: Any) -> Any:
        """Convert a value to wire format, and check it against the schema's enumerations and ranges.

        :raises InvalidValue: the schema does not allow the value.
        """
        key = self.type.key
        if self.is_map:
            wire = ["map", [[_atom_to_wire(key, k), _atom_to_wire(self.type.value, v)] for k, v in value.items()]]
        elif self.is_set:
            if len(value) < self.least:
                raise InvalidValue(
                    f"{self.name}: must have at least {self.least} elements on this server",
                    table=self.table,
                    column=self.name,
                )
            wire = ["set", [_atom_to_wire(key, v) for v in value]]
        elif self.least and not value:
            raise InvalidValue(f"{self.name}: must not be empty on this server", table=self.table, column=self.name)
        elif value is None:
            wire = ["set", []]
        else:
            wire = _atom_to_wire(key, value)
        if self.atomic_type != "uuid" and not (self._any_texts and self._is_texts(value)):
            self._check(value, wire)
        return wire

    def _is_texts(self, value: Any) -> bool:
        """Whether a value consists only of valid texts.

        Most values of a large document do, and need no further check if all texts are allowed.
        """
        if not (self.is_map or self.is_set):
            return _is_text(value)
        if not self.type.n_min <= len(value) <= self.type.n_max:
            return False
        if self.is_map:
            return all(_is_text(key) and _is_text(text) for key, text in value.items())
        return all(_is_text(text) for text in value) and len(set(value)) == len(value)

    def _check(self, value: Any, wire: Any) -> None:
        check_text(wire)
        try:
            ovs.db.data.Datum.from_json(self.type, wire)
        except Error as e:
            raise InvalidValue(
                f"{self.name}: {value!r} is not allowed: {e.args[0] if e.args else e}",
                table=self.table,
                column=self.name,
                details=str(e),
            ) from e


class Schema:
    """The schema of a database.

    :param text: the JSON text from `_Server` or `get_schema`.
    :raises ValueError: it is not a schema.
    """

    def __init__(self, text: str) -> None:
        try:
            schema = ovs.db.schema.DbSchema.from_json(json.loads(text))
        except Error as e:
            raise ValueError(f"it sent a schema that is not valid: {e}") from e
        self.text = text
        self.name: str = schema.name
        self.version: str = schema.version
        self._tables = schema.tables
        self._columns: dict[tuple[str, str], SchemaColumn] = {}
        self._needed: dict[str, frozenset[str]] = {}

    def tables(self) -> list[str]:
        """Return the sorted names of all tables."""
        return sorted(self._tables)

    def columns(self, table: str) -> list[str]:
        """Return the sorted names of a table's columns.

        :raises SchemaMismatch: the server lacks the table.
        """
        return sorted(self._table(table).columns)

    def has(self, table: str, column: str | None = None) -> bool:
        """Whether the server has the table, or this column of it."""
        return table in self._tables and (column is None or column in self._tables[table].columns)

    def has_all(self, table: str, columns: Iterable[str]) -> bool:
        """Whether the server has the table and all these columns of it."""
        return table in self._tables and set(columns) <= set(self._tables[table].columns)

    def least(self, table: str, name: str) -> int:
        """Return the minimum number of elements in a column; 0 if the server lacks it.

        OVSDB fills omitted elements with empty ones.
        """
        return self.column(table, name).least if self.has(table, name) else 0

    def needed(self, table: str) -> frozenset[str]:
        """Return the columns that must not be empty on this server."""
        if table not in self._needed:
            self._needed[table] = frozenset(name for name in self.columns(table) if self.column(table, name).least)
        return self._needed[table]

    def column(self, table: str, name: str) -> SchemaColumn:
        """Return a column.

        :raises SchemaMismatch: the server lacks the table or the column.
        """
        column = self._columns.get((table, name))
        if column is None:
            if name in ("_uuid", "_version"):
                type_ = ovs.db.types.Type(ovs.db.types.BaseType(ovs.db.types.UuidType))
                column = SchemaColumn(table, name, type_)
            elif name in self._table(table).columns:
                found = self._table(table).columns[name]
                column = SchemaColumn(table, name, found.type, found.mutable, not found.persistent)
            else:
                raise SchemaMismatch(
                    (
                        f"{table} has no column {name} in {self.name} {self.version}; it has: "
                        f"{', '.join(self.columns(table))}"
                    ),
                    table=table,
                    column=name,
                )
            self._columns[table, name] = column
        return column

    def rows(self, table: str, wires: list[dict[str, Any]]) -> Iterator[tuple[str, dict[str, Any]]]:
        """Return the uuid and the other native values of each row.

        This empties the list, so that a large table is not in memory twice.
        """
        if not wires:
            return
        columns = [self.column(table, name) for name in wires[0] if name != "_uuid"]
        converted = [(column.name, column.to_native) for column in columns if column.ref_table or not column.is_plain]
        wires.reverse()
        while wires:
            values = wires.pop()
            uuid = values.pop("_uuid")[1]
            for name, to_native in converted:
                values[name] = to_native(values[name])
            yield uuid, values

    def indexes(self, table: str) -> list[list[str]]:
        """Return the groups of columns whose values must be unique in a table."""
        return [[column.name for column in index] for index in self._table(table).indexes]

    def is_root(self, table: str) -> bool:
        """Whether rows of a table exist without references to them."""
        return bool(self._table(table).is_root)

    def has_one_row(self, table: str) -> bool:
        """Whether a table has at most one row."""
        return bool(self._table(table).max_rows == 1)

    def holders(self, table: str) -> list[tuple[str, str]]:
        """Return the columns, as (table, column), that rows of a non-root table can be added to and removed from."""
        if self.is_root(table):
            return []
        return [
            (column.table, column.name)
            for column in self._keeping(table)
            if column.mutable and (column.is_map or column.is_set or column.is_optional)
        ]

    def strong_references(self, table: str) -> set[tuple[str, str]]:
        """Return all columns, as (table, column), with strong references to rows of a table."""
        return {(column.table, column.name) for column in self._keeping(table)}

    def _keeping(self, table: str) -> list[SchemaColumn]:
        keeping = []
        for other in self.tables():
            for name in self.columns(other):
                column = self.column(other, name)
                if column.is_strong and column.ref_table == table:
                    keeping.append(column)
        return keeping

    def _table(self, name: str) -> Any:
        if name not in self._tables:
            raise SchemaMismatch(
                f"{self.name} {self.version} has no table {name}; it has: {', '.join(self.tables())}", table=name
            )
        return self._tables[name]
