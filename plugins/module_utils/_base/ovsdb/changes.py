# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The operations of a transaction, by the row that they write, and their effect on its values. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from .schema import Schema, SchemaColumn

Operation = dict[str, Any]
Values = Mapping[str, Any]  # the native values of a row, by column; an empty column can be missing


class Changes:
    """The changes that operations make. A new row goes by its symbolic name (`uuid-name`), if it has one.

    Operations that select their rows in another way than by uuid are ignored; no planner creates them.
    """

    def __init__(self, schema: Schema, operations: Iterable[Operation] = ()) -> None:
        self.schema = schema
        self._inserts: dict[str, dict[str, Operation]] = {}  # by table and uuid
        self._updates: dict[str, dict[str, list[Operation]]] = {}  # with the mutations
        self._deleted: dict[str, set[str]] = {}
        for operation in operations:
            kind = operation["op"]
            if kind == "insert":
                uuid = operation.get("uuid-name") or operation.get("uuid") or f"unnamed{id(operation)}"
                self._inserts.setdefault(operation["table"], {})[uuid] = operation
            elif kind in ("update", "mutate"):
                self._updates.setdefault(operation["table"], {}).setdefault(
                    selected_uuid(operation["where"]), []
                ).append(operation)
            elif kind == "delete":
                self._deleted.setdefault(operation["table"], set()).add(selected_uuid(operation["where"]))
        self.tables = {*self._inserts, *self._updates, *self._deleted}

    def touches(self, *tables: str) -> bool:
        """Whether a row of one of the tables is inserted, changed or deleted."""
        return not self.tables.isdisjoint(tables)

    def inserted(self, table: str) -> Mapping[str, Operation]:
        """Return the `insert` operations of a table, by the uuid of the new row."""
        return self._inserts.get(table, {})

    def updated(self, table: str) -> Mapping[str, list[Operation]]:
        """Return the `update` and `mutate` operations of a table, by the uuid of their row."""
        return self._updates.get(table, {})

    def written(self, table: str) -> list[str]:
        """Return the uuids of the rows that are changed or inserted."""
        return list({**self.updated(table), **self.inserted(table)})

    def deleted(self, table: str) -> set[str]:
        """Return the uuids of the rows that `delete` operations remove."""
        return self._deleted.get(table, set())

    def updated_in(self, table: str, column: str) -> list[str]:
        """Return the uuids of the rows in which an `update` or `mutate` operation writes a column."""
        uuids = []
        for uuid, operations in self.updated(table).items():
            if any(column in columns_written(operation) for operation in operations):
                uuids.append(uuid)
        return uuids

    def writes(self, table: str, *columns: str) -> bool:
        """Whether one of the columns is written, in a new or an existing row."""
        wanted = set(columns)
        return any(not wanted.isdisjoint(columns_written(operation)) for _uuid, operation in self._writes(table))

    def assigned(self, table: str, column: str) -> dict[str, Any]:
        """Return the native values that `insert` and `update` operations give to a column, by the uuid of the row."""
        if table not in self.tables or not self.schema.has(table, column):
            return {}
        to_native = self.schema.column(table, column).to_native
        values = {}
        for uuid, operation in self._writes(table):
            if column in operation.get("row", ()):
                values[uuid] = to_native(operation["row"][column])
        return values

    def keys_written(self, table: str, column: str) -> set[Any]:
        """Return the keys of a map column that are set or removed in any row."""
        keys: set[Any] = set()
        for value in self.assigned(table, column).values():
            keys.update(value)
        for _uuid, _mutator, wire in self._mutations(table, column):
            keys.update(_keys_of(wire))
        return keys

    def added(self, table: str, column: str) -> dict[str, list[str]]:
        """Return the references that are written into a column, by the uuid of the row."""
        references = {uuid: list(uuids_in(value)) for uuid, value in self.assigned(table, column).items()}
        for uuid, mutator, wire in self._mutations(table, column):
            if mutator == "insert":
                references.setdefault(uuid, []).extend(uuids_in(self.schema.column(table, column).to_native(wire)))
        return references

    def taken_out(self, table: str, column: str) -> dict[str, list[Any]]:
        """Return the elements that mutations delete from a set column, by the uuid of the row."""
        elements: dict[str, list[Any]] = {}
        for uuid, mutator, wire in self._mutations(table, column):
            if mutator == "delete":
                elements.setdefault(uuid, []).extend(self.schema.column(table, column).to_native(wire))
        return elements

    def can_drop_references(self) -> bool:
        """Whether a row is deleted, or a column of strong references is changed other than by adding to it."""
        if self._deleted:
            return True
        for table in self._updates:
            for _uuid, operation in self._updates_of(table):
                replaced = list(operation.get("row", ()))
                reduced = [name for name, mutator, _wire in operation.get("mutations", ()) if mutator == "delete"]
                if any(self.schema.column(table, name).is_strong for name in replaced + reduced):
                    return True
        return False

    def value_after(self, column: SchemaColumn, uuid: str, value: Any) -> Any:
        """Return the value of a column after the operations, given the one before; for a new row, the empty one."""
        insert = self.inserted(column.table).get(uuid)
        if insert and column.name in insert["row"]:
            value = column.to_native(insert["row"][column.name])
        for operation in self.updated(column.table).get(uuid, ()):
            if column.name in operation.get("row", ()):
                value = column.to_native(operation["row"][column.name])
            for name, mutator, wire in operation.get("mutations", ()):
                if name == column.name:
                    value = _mutated(column, value, mutator, wire)
        return value

    def _writes(self, table: str) -> Iterator[tuple[str, Operation]]:
        """Return the operations of a table except `delete`, each with the uuid of its row."""
        yield from self.inserted(table).items()
        yield from self._updates_of(table)

    def _updates_of(self, table: str) -> Iterator[tuple[str, Operation]]:
        for uuid, operations in self.updated(table).items():
            for operation in operations:
                yield uuid, operation

    def _mutations(self, table: str, column: str) -> Iterator[tuple[str, str, Any]]:
        """Return the uuid of the row, the mutator and its argument for each mutation of a column."""
        for uuid, operation in self._updates_of(table):
            for name, mutator, wire in operation.get("mutations", ()):
                if name == column:
                    yield uuid, mutator, wire


def columns_written(operation: Operation) -> list[str]:
    """Return the columns that an operation writes."""
    mutated = [column for column, _mutator, _argument in operation.get("mutations", ())]
    return [*operation.get("row", ()), *mutated]


def uuids_in(value: Any) -> list[str]:
    """Return the uuids in the native value of a column of references."""
    if isinstance(value, dict):
        return list(value.values())
    if isinstance(value, list):
        return value
    return [value] if value else []


def selected_uuid(where: Iterable[Sequence[Any]]) -> str:
    """Return the uuid of the row that conditions select; empty if they select rows in another way."""
    for column, function, wire in where:
        if column == "_uuid" and function == "==":
            return str(wire[1])
    return ""


def _keys_of(wire: Any) -> list[Any]:
    """Return the keys in the argument of a map's mutation, which is a map or a set of keys."""
    kind, items = wire
    if kind == "map":
        return [key for key, _value in items]
    return list(items)


def _mutated(column: SchemaColumn, value: Any, mutator: str, wire: Any) -> Any:
    """Return a value after the mutation `insert` or `delete` (RFC 7047 section 5.1)."""
    if column.is_map:
        return _mutated_map(column, value, mutator, wire)
    argument = column.to_native(wire)
    if column.is_set:
        if mutator == "insert":
            return sorted({*value, *argument})
        deleted = set(argument)
        return [element for element in value if element not in deleted]
    if mutator == "insert":
        return argument
    return None if value == argument else value


def _mutated_map(column: SchemaColumn, value: dict[Any, Any], mutator: str, wire: Any) -> dict[Any, Any]:
    if mutator == "insert":
        return {**column.to_native(wire), **value}  # an existing key keeps its value
    if wire[0] == "map":
        pairs = column.to_native(wire).items()
        return {key: item for key, item in value.items() if (key, item) not in pairs}
    keys = set(_keys_of(wire))
    return {key: item for key, item in value.items() if key not in keys}
