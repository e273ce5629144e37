# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A relay in front of a server that closes the connection at a chosen moment."""

from __future__ import annotations

import contextlib
import socket
import threading
from pathlib import Path
from types import TracebackType
from typing import Any
from unittest import mock

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import ConnectFailed
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb import client as _client
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.connection import Connection
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT


class Relay:
    """Forwards a loopback TCP port to a unix socket.

    The relay closes the connection on the first `times` requests that contain `cut_at`. With `forward`, the server has
    carried out the request, but its reply is lost; otherwise the server does not receive the request.

    :param hang: keep the connection open instead, but send nothing more.
    :param refuse: after a cut, stop listening until a client in this process has failed to connect.
    """

    def __init__(
        self,
        target: Path,
        *,
        cut_at: bytes | None = None,
        forward: bool = True,
        times: int = 1,
        hang: bool = False,
        refuse: bool = False,
        address: str = "127.0.0.1",
    ) -> None:
        self._target = str(target)
        self._cut_at = cut_at
        self._forward = forward
        self._times = times
        self._hang = hang
        self._refuse = refuse
        self._refused = threading.Event()
        self._patches = contextlib.ExitStack()
        self.cuts = 0
        self._family = socket.AF_INET6 if ":" in address else socket.AF_INET
        self._socket = socket.create_server((address, 0), family=self._family)
        self._name = self._socket.getsockname()[:2]
        self.remote = f"tcp:[{address}]:{self._name[1]}" if ":" in address else f"tcp:{address}:{self._name[1]}"
        self._over = threading.Event()
        self._thread = threading.Thread(target=self._serve, daemon=True)

    def __enter__(self) -> Relay:
        if self._refuse:
            self._patches.enter_context(mock.patch.object(_client, "Connection", self._observed_connection))
        self._thread.start()
        return self

    def __exit__(self, kind: type[BaseException] | None, value: BaseException | None, tb: TracebackType | None) -> None:
        self._patches.close()
        self._over.set()
        self._socket.shutdown(socket.SHUT_RDWR)
        self._socket.close()
        self._thread.join(5)

    def _observed_connection(self, *arguments: Any) -> Connection:
        try:
            return Connection(*arguments)
        except ConnectFailed:
            self._refused.set()
            raise

    def _serve(self) -> None:
        while True:
            try:
                client, _address = self._socket.accept()
            except OSError:
                return
            cuts = self.cuts
            with client, socket.socket(socket.AF_UNIX) as server:
                with contextlib.suppress(OSError):
                    server.connect(self._target)
                    self._talk(client, server)
                must_refuse = self._refuse and self.cuts > cuts
                if must_refuse:
                    self._socket.close()  # before the client learns of the cut
            if must_refuse:
                self._refused.wait(EVENT_TIMEOUT)
                self._refused.clear()
                self._socket = socket.create_server(self._name, family=self._family)

    def _talk(self, client: socket.socket, server: socket.socket) -> None:
        """Forward one request at a time, as the client of the collection sends them."""
        client.settimeout(EVENT_TIMEOUT)
        server.settimeout(EVENT_TIMEOUT)
        while request := client.recv(1 << 20):
            cut = self._cut_at is not None and self._cut_at in request and self.cuts < self._times
            self.cuts += cut
            if cut and not self._forward:
                return
            server.sendall(request)
            reply = server.recv(1 << 20)
            while not _whole(reply):
                reply += server.recv(1 << 20)
            if cut and self._hang:
                self._over.wait(EVENT_TIMEOUT)
            if cut:
                return
            client.sendall(reply)


def _whole(reply: bytes) -> bool:
    return reply.count(b"{") == reply.count(b"}")
