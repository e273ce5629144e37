# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Serve a corrected view of the Southbound to ovn-trace, over a unix socket. The Southbound itself is not changed."""

from __future__ import annotations

import contextlib
import json
import socket
import threading
from collections.abc import Callable
from typing import Any, Optional

from ..._base.errors import ConnectionLost, TaskError
from ..._base.ovsdb.connection import CHUNK, Connection, Framer
from ..._base.ovsdb.remotes import Server

Tables = dict[str, dict[str, dict[str, Any]]]  # the columns of each row (in wire format) by table and uuid


class CorrectingProxy:
    """Forwards the requests of ovn-trace to a server, and corrects the rows in its replies.

    Clients accept the server even if it has no quorum.

    :param server: returns the server that has the database now.
    :param folder: the directory for the socket.
    :param correct: changes the rows in place, unless it is `None`.
    :param deadline: `time.monotonic()` until which ovn-trace must have read the database.
    """

    def __init__(
        self, server: Callable[[], Server], folder: str, correct: Optional[Callable[[Tables], None]], deadline: float
    ) -> None:
        self._correct = correct
        self._deadline = deadline
        self._server = server
        path = f"{folder}/sb"
        self.remote = f"unix:{path}"
        self._listener = socket.socket(socket.AF_UNIX)
        self._listener.bind(path)
        self._listener.listen()
        self._thread = threading.Thread(target=self._serve, daemon=True)
        self._thread.start()

    def __enter__(self) -> CorrectingProxy:
        return self

    def __exit__(self, *dummy: object) -> None:
        with contextlib.suppress(OSError):
            self._listener.shutdown(socket.SHUT_RDWR)
        self._thread.join()
        self._listener.close()

    def _serve(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self._connect, args=(self._listener.accept()[0],), daemon=True).start()

    def _connect(self, client: socket.socket) -> None:
        with client, contextlib.suppress(OSError, TaskError):
            # not earlier: a server disconnects clients that wait for ovn-trace to start
            remote, address = self._server()
            server = Connection(remote, self._deadline, address)
            with contextlib.closing(server):
                self._forward(client, server)

    def _forward(self, client: socket.socket, server: Connection) -> None:
        framer = Framer()
        while chunk := client.recv(CHUNK):
            for message in framer.feed(chunk):
                if message.get("id") is not None and "method" in message:
                    client.sendall(json.dumps(self._reply(message, server)).encode())

    def _reply(self, message: dict[str, Any], server: Connection) -> dict[str, Any]:
        try:
            result = server.call(message["method"], message["params"], self._deadline)
        except ConnectionLost:  # ovn-trace exits, and is started again
            raise
        except TaskError as e:
            return {"id": message["id"], "result": None, "error": e.message}
        if message["method"].startswith("monitor_cond"):
            updates = result[-1] if isinstance(result, list) else result
            if updates:
                self._change(message["params"][0], updates)
        return {"id": message["id"], "result": result, "error": None}

    def _change(self, database: str, updates: dict[str, Any]) -> None:
        """Correct the initial rows in the reply to a monitor request."""
        if database == "_Server":
            for row in updates["Database"].values():
                row["initial"].update(connected=True, leader=True)
        elif self._correct:
            tables: Tables = {}
            for name, rows in updates.items():
                tables[name] = {uuid: row["initial"] for uuid, row in rows.items()}
            self._correct(tables)
            for name, rows in tables.items():
                updates[name] = {uuid: {"initial": row} for uuid, row in rows.items()}
