# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A connection to a local database server."""

from __future__ import annotations

import time
from collections.abc import Sequence
from typing import Any

import ovs.jsonrpc
import ovs.poller
import ovs.stream

Row = dict[str, Any]
Operation = dict[str, Any]
Condition = Sequence[Any]
_PAUSE = 1  # seconds between two attempts to connect


class Disconnected(Exception):
    """The server has closed the connection, or does not serve the database yet."""


class Database:
    """One database of a server.

    :ivar changed: the names of the subscriptions whose rows have changed. The reader removes them.
    """

    def __init__(self, name: str, remote: str) -> None:
        self.name = name
        self.changed: set[str] = set()
        while True:
            error, stream = ovs.stream.Stream.open_block(ovs.stream.Stream.open(remote))
            if not error:
                break
            time.sleep(_PAUSE)  # the server has not started yet
        self._connection = ovs.jsonrpc.Connection(stream)

    def subscribe(self, name: str, table: str, columns: Sequence[str], *where: Condition) -> None:
        """Note each change of some columns in `changed`."""
        request = {"columns": columns, "where": where or [True], "select": {"initial": False}}
        self._call("monitor_cond", self.name, name, {table: [request]})
        self.changed.add(name)

    def select(self, table: str, columns: Sequence[str], *where: Condition) -> list[Row]:
        """Return rows with native values. An empty optional value is an empty list."""
        operation = {"op": "select", "table": table, "where": where, "columns": ["_uuid", *columns]}
        (result,) = self._call("transact", self.name, operation)
        return [{column: _native(value) for column, value in row.items()} for row in result["rows"]]

    def write(self, operations: list[Operation]) -> str:
        """Run a transaction, and return its error; empty if there is none."""
        for result in self._call("transact", self.name, *operations):
            if result and "error" in result:
                return str(result["error"])
        return ""

    def is_current(self) -> bool:
        """Whether the server is in contact with its cluster."""
        where = [["name", "==", self.name], ["connected", "==", True]]
        (result,) = self._call(
            "transact", "_Server", {"op": "select", "table": "Database", "where": where, "columns": []}
        )
        return bool(result["rows"])

    def receive(self, poller: ovs.poller.Poller) -> None:
        """Read the notifications that have arrived, and let the next one wake the poller."""
        while True:
            _error, message = self._connection.recv()
            if message is None:
                break
            self._note(message)
        if self._connection.get_status():
            raise Disconnected(f"{self.name}: the server has closed the connection")
        self._connection.recv_wait(poller)

    def _call(self, method: str, *params: Any) -> Any:
        request = ovs.jsonrpc.Message.create_request(method, list(params))
        self._connection.send_block(request)
        while True:
            error, message = self._connection.recv_block()
            if error:
                raise Disconnected(f"{self.name}: the server has closed the connection")
            if message.type == ovs.jsonrpc.Message.T_ERROR:
                raise Disconnected(f"{self.name}: {message.error}")
            if message.type == ovs.jsonrpc.Message.T_REPLY:
                return message.result
            self._note(message)

    def _note(self, message: ovs.jsonrpc.Message) -> None:
        if message.method == "update2":
            self.changed.add(message.params[0])


def elements(value: Any) -> list[Any]:
    """Return a set as a list. The server sends a single element without its set."""
    return value if isinstance(value, list) else [value]


def by_uuid(uuid: str) -> list[Condition]:
    """Return the conditions for one row."""
    return [["_uuid", "==", ["uuid", uuid]]]


def guard(table: str, where: Sequence[Condition], columns: Sequence[str], rows: list[Row]) -> Operation:
    """Return the operation that fails a transaction unless these rows, in wire format, are all that match."""
    return {"op": "wait", "table": table, "where": where, "columns": columns, "until": "==", "rows": rows, "timeout": 0}


def _native(value: Any) -> Any:
    if not isinstance(value, list):
        return value
    tag, content = value
    if tag == "map":
        return dict(content)
    if tag == "set":
        return [_native(element) for element in content]
    return content
