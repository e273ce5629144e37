# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect several transactions into one, and read the database as if they had been committed."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from typing import Any
from uuid import NAMESPACE_OID, UUID, uuid4, uuid5

from ..errors import GuardFailed
from .cache import RowCache
from .changes import Changes, Operation, Values, selected_uuid, uuids_in
from .client import Client, Select
from .remotes import Server
from .removals import Removals
from .reused_rows import reuse_row
from .schema import Schema, SchemaColumn
from .shared_rows import SharedRows, with_columns
from .staged_table import StagedTable
from .wire import with_uuids

RowsByTable = Mapping[str, set[str]]  # uuids

_WRITES = ("insert", "update", "mutate", "delete")
_NO_VERSION = ["uuid", str(UUID(int=0))]


class StagedClient(Client):
    """A client that writes nothing. `operations` is the transaction that would write everything it was given.

    The server evaluates the guards in that transaction after the operations before them, so they see the same rows as
    `select` did. All plans share the rows that were read.

    :param reusing: tables with unique names, in which a new row takes over the deleted row with its name.
    """

    def __init__(self, client: Client, reusing: Collection[str] = ()) -> None:  # pylint: disable=super-init-not-called
        self.database = client.database
        self.deadline = client.deadline
        self.operations: list[Operation] = []
        self.deleted: dict[str, set[str]] = defaultdict(set)
        self.hidden: RowsByTable = {}  # selects and guards ignore these rows
        self.seed = ""  # equal seeds give equal uuids to the rows of equal transactions
        self._client = client
        self._tables: dict[str, StagedTable] = {}
        self._inserted: set[str] = set()
        self._reusable: dict[str, dict[str, str]] = {table: {} for table in reusing}  # uuids of deleted rows, by name
        self._stored = SharedRows(client)

    @property
    def remote(self) -> str | None:
        """The current server."""
        return self._client.remote

    @property
    def unstaged(self) -> Client:
        """The client that sees none of the operations."""
        return self._client.unstaged

    def server(self) -> Server:
        """Return the server of the other client."""
        return self._client.server()

    @property
    def schema(self) -> Schema:
        """The schema of the current server."""
        return self._client.schema

    @property
    def writes(self) -> list[Operation]:
        """The operations without guards and comments."""
        return [operation for operation in self.operations if operation["op"] in _WRITES]

    def close(self) -> None:
        """Close the connection; the next call reconnects."""
        self._client.close()

    def select(self, *selects: Select) -> list[list[dict[str, Any]]]:
        """Return the rows of each select after the staged operations."""
        self._client.deadline = self.deadline
        differing = {table for table in {select.table for select in selects} if self._differs(table)}
        results: list[list[dict[str, Any]]] = [[] for _select in selects]
        asked = {}
        for index, select in enumerate(selects):
            if select.table not in differing:
                asked[index] = select
            elif selected_uuid(select.where) not in self._table(select.table).rows:
                asked[index] = _with_uuid_column(select)
        for index, rows in zip(asked, self._stored.select([*asked.values()])):
            results[index] = rows
        for index, select in enumerate(selects):
            if select.table in differing and select.can_match(self.schema):
                results[index] = self._overlay(select, results[index])
        return results

    def unchanged(self) -> StagedClient:
        """Return a client without the staged operations, which shares the rows that this one has read."""
        client = StagedClient(self._client)
        client.deadline = self.deadline
        client._stored = self._stored
        return client

    def forget_results(self) -> None:
        """Read all rows from the server again."""
        self._stored = SharedRows(self._client)

    def _table(self, name: str) -> StagedTable:
        if name not in self._tables:
            self._tables[name] = StagedTable(self.schema, name)
        return self._tables[name]

    def _differs(self, table: str) -> bool:
        return bool(self._table(table).rows or self.deleted[table] or self.hidden.get(table))

    def _overlay(self, select: Select, stored: list[dict[str, Any]]) -> list[dict[str, Any]]:
        staged = self._table(select.table)
        hidden = self.hidden.get(select.table, ())
        replaced = (staged.rows, self.deleted[select.table], hidden)
        rows = [row for row in stored if not any(row["_uuid"][1] in uuids for uuids in replaced)]

        columns = [name for name in select.columns if name != "_version"]
        for uuid in staged.matching(select):
            if uuid not in hidden:
                rows.append({**staged.wire(uuid, columns), "_version": _NO_VERSION})
        return with_columns(rows, select.columns)

    def transact(self, operations: list[Operation]) -> list[dict[str, Any]]:
        """Stage a transaction. Its writes must select one row each, by uuid or as the only one of its table.

        :raises GuardFailed: a row that it changes no longer exists.
        """
        operations = self._resolved(operations)
        changes = Changes(self.schema, operations)
        garbage = list(self._garbage(changes))
        self._stage([*operations, *garbage])
        tables = {operation["table"] for operation in [*operations, *garbage] if operation["op"] == "delete"}
        self._stage(list(self._dangling_references(tables)))
        return [{"uuid": ["uuid", operation["uuid"]]} if "uuid" in operation else {} for operation in operations]

    def _resolved(self, operations: list[Operation]) -> list[Operation]:
        """Return the operations with a uuid for each new row, and with guards that ignore the hidden rows."""
        inserts = [operation for operation in operations if "uuid-name" in operation]
        uuids = {insert["uuid-name"]: self._uuid_for(insert) for insert in inserts}
        only_rows: dict[str, str] = {}

        resolved = []
        for given in operations:
            operation = with_uuids(given, uuids)
            table = operation.get("table", "")
            if operation["op"] == "insert":
                operation["uuid"] = uuids.get(operation.pop("uuid-name", "")) or str(uuid4())
                only_rows[table] = operation["uuid"]
            elif operation["op"] == "wait":
                operation["where"] += [["_uuid", "!=", ["uuid", uuid]] for uuid in self.hidden.get(table, ())]
            elif operation["op"] in _WRITES and not operation["where"]:
                operation["where"] = _by_uuid(only_rows.get(table) or self._only_row(table))
            resolved.append(operation)
        return resolved

    def _uuid_for(self, insert: Operation) -> str:
        if self.schema.has_one_row(insert["table"]):
            return str(uuid4())  # it identifies the database
        if deleted := self._reusable.get(insert["table"], {}).get(insert["row"].get("name")):
            return deleted
        identity = [self.seed, insert["table"], insert["uuid-name"], insert["row"].get("name")]
        return str(uuid5(NAMESPACE_OID, ascii(identity)))

    def _only_row(self, table: str) -> str:
        (rows,) = self.select(Select(table, (), ("_uuid",)))
        if len(rows) != 1:
            raise GuardFailed(f"{table} has {len(rows)} rows", table=table)
        return str(rows[0]["_uuid"][1])

    def _garbage(self, changes: Changes) -> Iterator[Operation]:
        """Delete the rows that lose their last reference. The server would only do so when it commits."""
        if not changes.can_drop_references():
            return
        removals = Removals(RowCache(self, {}, None, scans=True), changes)
        for table in self.schema.tables():
            for uuid in sorted(removals.unreferenced(table)):
                yield {"op": "delete", "table": table, "where": _by_uuid(uuid)}

    def _dangling_references(self, targets: set[str]) -> Iterator[Operation]:
        """Remove the weak references to deleted rows, which the server also does only when it commits."""
        for column in self._weak_columns(targets):
            in_use = ((column.name, "!=", ["set", []]),)
            (rows,) = self.select(Select(column.table, in_use, ("_uuid", column.name)))
            for row in rows:
                referred = uuids_in(column.to_native(row[column.name]))
                if dangling := self.deleted[str(column.ref_table)].intersection(referred):
                    mutation = [column.name, "delete", ["set", [["uuid", uuid] for uuid in sorted(dangling)]]]
                    where = _by_uuid(row["_uuid"][1])
                    yield {"op": "mutate", "table": column.table, "where": where, "mutations": [mutation]}

    def _weak_columns(self, targets: set[str]) -> Iterator[SchemaColumn]:
        if not targets:
            return
        for table in self.schema.tables():
            for name in self.schema.columns(table):
                column = self.schema.column(table, name)
                if column.ref_table in targets and not column.is_strong and (column.is_set or column.is_optional):
                    yield column

    def _stage(self, operations: list[Operation]) -> None:
        changes = Changes(self.schema, operations)
        written = {table: self._rows_after(changes, table) for table in changes.tables}
        for table in changes.tables.intersection(self._reusable):
            self._reusable[table].update(self._uuids_by_name(table, changes.deleted(table)))
        for operation in operations:
            self._append(operation)
        for table, rows in written.items():
            for uuid, values in rows.items():
                self._table(table).put(uuid, values)
            for uuid in changes.deleted(table):
                self._table(table).rows.pop(uuid, None)
                self.deleted[table].add(uuid)

    def _uuids_by_name(self, table: str, uuids: Collection[str]) -> dict[str, str]:
        results = self.select(*(Select(table, (("_uuid", "==", ["uuid", uuid]),), ("_uuid", "name")) for uuid in uuids))
        return {row["name"]: row["_uuid"][1] for rows in results for row in rows}

    def _append(self, operation: Operation) -> None:
        if self._guards_new_row(operation):
            return
        if operation["op"] != "insert":
            self.operations.append(operation)
            return
        table = operation["table"]
        if self._reusable.get(table, {}).pop(operation["row"].get("name"), None):
            self.deleted[table].remove(operation["uuid"])
            self.operations.append(reuse_row(self.schema, self.operations, operation))
        else:
            self._inserted.add(operation["uuid"])
            self.operations.append(operation)

    def _guards_new_row(self, operation: Operation) -> bool:
        """Whether an operation guards a row that this transaction inserts, and that no other client can change."""
        return operation["op"] == "wait" and selected_uuid(operation["where"]) in self._inserted

    def _rows_after(self, changes: Changes, table: str) -> dict[str, Values]:
        columns = [self.schema.column(table, name) for name in self.schema.columns(table)]
        empty = {column.name: column.empty for column in columns}
        before = dict.fromkeys(changes.inserted(table), empty)

        names = ("_uuid", *self.schema.columns(table))
        existing = [uuid for uuid in changes.updated(table) if uuid not in before]
        for wires in self.select(*(Select(table, (("_uuid", "==", ["uuid", uuid]),), names) for uuid in existing)):
            if not wires:
                raise GuardFailed(f"a row of {table} has been removed", table=table)
            before.update(self.schema.rows(table, wires))

        after: dict[str, Values] = {}
        for uuid, old in before.items():
            values = {column.name: changes.value_after(column, uuid, old[column.name]) for column in columns}
            after[uuid] = {"_uuid": uuid, **values}
        return after


def _with_uuid_column(select: Select) -> Select:
    return select if "_uuid" in select.columns else select._replace(columns=("_uuid", *select.columns))


def _by_uuid(uuid: str) -> list[list[Any]]:
    return [["_uuid", "==", ["uuid", uuid]]]
