# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A scripted OVSDB server. It sends what a test needs, such as the replies of a faulty server."""

from __future__ import annotations

import contextlib
import json
import socket
import ssl
import threading
from collections.abc import Callable
from types import TracebackType
from typing import Any

from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT

DATABASE = "OVN_Northbound"
SCHEMA = {
    "name": DATABASE,
    "version": "7.0.0",
    "tables": {
        "Logical_Switch": {
            "isRoot": True,
            "columns": {
                "name": {"type": "string"},
                "external_ids": {"type": {"key": "string", "value": "string", "min": 0, "max": "unlimited"}},
            },
        }
    },
}


class Session:
    """The server's end of a connection."""

    def __init__(self, stream: socket.socket) -> None:
        self._stream = stream
        self._text = ""

    def receive(self) -> dict[str, Any]:
        """Return the next message of the client."""
        while True:
            try:
                message, end = json.JSONDecoder().raw_decode(self._text)
            except json.JSONDecodeError:
                chunk = self._stream.recv(1 << 24)
                if not chunk:
                    raise ConnectionError("the client hung up") from None
                self._text += chunk.decode()
            else:
                self._text = self._text[end:]
                return dict(message)

    def wait_for_data(self) -> None:
        """Wait until the client has begun to send."""
        self._stream.recv(1, socket.MSG_PEEK)

    def send(self, data: bytes) -> None:
        """Send bytes unchanged."""
        self._stream.sendall(data)

    def respond(self, request: dict[str, Any], *results: Any) -> None:
        """Reply to a request."""
        self.send(reply(request, *results))

    def close_connection(self) -> None:
        """Close the connection."""
        self._stream.close()

    def send_status(self, **changes: Any) -> None:
        """Reply to the client's first request: the server's database, and whether the server is the leader."""
        status = {"model": "clustered", "connected": True, "leader": True, "schema": json.dumps(SCHEMA)}
        request = self.receive()
        assert request["params"][0] == "_Server", request
        self.send_tables(request, {"Database": {"1": {"initial": {**status, **changes}}}})

    def send_tables(self, request: dict[str, Any], tables: dict[str, Any]) -> None:
        """Reply to a monitor request."""
        self.send(json.dumps({"id": request["id"], "error": None, "result": tables}).encode())

    def report_change(self, **columns: Any) -> None:
        """Notify the client of a change of the database's row in `_Server`."""
        row = {"modify": columns}
        self.send(json.dumps({"id": None, "method": "update2", "params": [None, {"Database": {"1": row}}]}).encode())


def reply(request: dict[str, Any], *results: Any) -> bytes:
    """Return the reply to a request as bytes."""
    return json.dumps({"id": request["id"], "error": None, "result": list(results)}, ensure_ascii=False).encode()


Script = Callable[[Session], None]


class ScriptedServer:
    """Listens on the loopback address and runs one script for each connection.

    The last script also serves all later connections.
    """

    def __init__(self, *scripts: Script, context: ssl.SSLContext | None = None) -> None:
        self._scripts = scripts
        self._context = context
        self._socket = socket.create_server(("127.0.0.1", 0))
        self._threads = [threading.Thread(target=self._accept, daemon=True)]
        self.port = int(self._socket.getsockname()[1])
        self.connections = 0
        self._streams: list[socket.socket] = []
        self.failures: list[AssertionError] = []

    def __enter__(self) -> ScriptedServer:
        self._threads[0].start()
        return self

    def __exit__(self, kind: type[BaseException] | None, value: BaseException | None, tb: TracebackType | None) -> None:
        self._socket.shutdown(socket.SHUT_RDWR)
        self._socket.close()
        for stream in self._streams:
            with contextlib.suppress(OSError):  # the client has already closed the connection
                stream.shutdown(socket.SHUT_RDWR)
        for thread in self._threads:
            thread.join(EVENT_TIMEOUT)
        if kind is None and self.failures:
            raise self.failures[0]

    @property
    def remote(self) -> str:
        """The remote of the server."""
        return f"{'ssl' if self._context else 'tcp'}:127.0.0.1:{self.port}"

    def _accept(self) -> None:
        while True:
            try:
                stream, _address = self._socket.accept()
            except OSError:  # the test has ended
                return
            script = self._scripts[min(self.connections, len(self._scripts) - 1)]
            self.connections += 1
            thread = threading.Thread(target=self._play, args=(script, stream), daemon=True)
            self._threads.append(thread)
            thread.start()

    def _play(self, script: Script, stream: socket.socket) -> None:
        stream.settimeout(EVENT_TIMEOUT)
        stream.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        try:
            if self._context:
                stream = self._context.wrap_socket(stream, server_side=True)
            self._streams.append(stream)
            with stream:
                script(Session(stream))
        except OSError:
            return  # some tests expect that the client disconnects; they check its result
        except AssertionError as error:  # raised again at the end of the test
            self.failures.append(error)
