# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Proxies in front of database servers that break the connection at every request."""

from __future__ import annotations

import json
import os
import random
import select
import socket
import struct
import threading
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from enum import Enum
from pathlib import Path
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.connection import CHUNK, Framer

Message = dict[str, Any]
_WRITES = {"insert", "update", "mutate", "delete"}
_HANDSHAKE_SHARE = 0.1  # after each of these faults, the client pauses


class Moment(Enum):
    """When a connection breaks."""

    BEFORE = "before the server gets the request"
    INSTEAD = "instead of the reply"
    AFTER = "after the reply"


class Kind(Enum):
    """A kind of request."""

    HANDSHAKE = "handshake"
    READ = "read"
    WRITE = "write"
    PROGRAM = "request of ovn-trace or ovsdb-client for the rows"


class Fault(NamedTuple):
    """What happens to one request."""

    moment: Moment
    replaces_leader: bool


class FaultPlan:
    """Chooses the faults of one task. Only the repetition of a request passes.

    :param at_writes: the fault of each write. Other requests get a random one.
    :param elections: the share of the other faults that replace the leader.
    """

    def __init__(self, seed: str, at_writes: Fault, elections: float) -> None:
        self.counts: Counter[Kind] = Counter()
        self._dice = random.Random(seed)
        self._at_writes = at_writes
        self._elections = elections
        self._unanswered: set[tuple[Kind, str]] = set()

    def fault(self, kind: Kind, server: str) -> Optional[Fault]:
        """Return the fault of the next request."""
        request = (kind, server if kind is Kind.HANDSHAKE else "")  # the others can be repeated on any server
        if request in self._unanswered:
            self._unanswered.remove(request)
            return None
        if self.counts[kind] and kind is Kind.PROGRAM:  # ovn-trace pauses for a second
            return None
        if self.counts[kind] and kind is Kind.HANDSHAKE and self._dice.random() > _HANDSHAKE_SHARE:
            return None
        fault = Fault(self._dice.choice(list(Moment)), self._dice.random() < self._elections)
        if kind is Kind.WRITE:
            fault = self._at_writes
        if fault.moment is not Moment.AFTER or kind is Kind.HANDSHAKE:
            self._unanswered.add(request)
        self.counts[kind] += 1
        return fault


class BreakingProxy:
    """Forwards a unix socket to another one. Without a `plan`, it breaks nothing.

    :param replace_leader: for the member of a cluster.
    """

    def __init__(self, target: Path, replace_leader: Optional[Callable[[], None]] = None) -> None:
        self.plan: Optional[FaultPlan] = None
        self.remote = f"unix:{target}.proxy"
        self._target = str(target)
        self._replace_leader = replace_leader
        self._listener = socket.create_server(f"{target}.proxy", family=socket.AF_UNIX)
        threading.Thread(target=self._accept, daemon=True).start()

    def close(self) -> None:
        """Stop listening."""
        self._listener.shutdown(socket.SHUT_RDWR)
        self._listener.close()

    def _accept(self) -> None:
        with suppress(OSError):
            while True:
                threading.Thread(target=self._serve, args=(self._listener.accept()[0],), daemon=True).start()

    def _serve(self, client: socket.socket) -> None:
        with client, socket.socket(socket.AF_UNIX) as server, suppress(OSError):
            server.connect(self._target)
            self._forward(client, server)

    def _forward(self, client: socket.socket, server: socket.socket) -> None:
        """Forward data in both directions until a fault, or until one side closes its connection."""
        requests = Framer()
        is_program = _process_of(client) != os.getpid()
        while True:
            source = select.select([client, server], [], [])[0][0]
            data = source.recv(CHUNK)
            if not data:
                return
            if source is server:
                client.sendall(data)
                continue
            for request in [*requests.feed(data), *requests.flush()]:
                kind = _kind_of(request, is_program)
                fault = self.plan.fault(kind, self._target) if self.plan and kind else None
                if fault:
                    self._break(fault, request, client, server)
                    return
                server.sendall(json.dumps(request).encode())

    def _break(self, fault: Fault, request: Message, client: socket.socket, server: socket.socket) -> None:
        replies = b""
        if fault.moment is not Moment.BEFORE:
            server.sendall(json.dumps(request).encode())
            replies = _until_reply(server, request)
        if fault.replaces_leader and self._replace_leader:
            self._replace_leader()
        if fault.moment is Moment.AFTER:
            client.sendall(replies)


def _process_of(client: socket.socket) -> int:
    pid, _user, _group = struct.unpack("3i", client.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))
    return int(pid)


def _kind_of(request: Message, is_program: bool) -> Optional[Kind]:
    method = request.get("method", "")
    if method != "transact" and not method.startswith("monitor"):
        return None
    database, *operations = request["params"]
    if is_program:
        return None if database == "_Server" else Kind.PROGRAM
    if database == "_Server":
        return Kind.HANDSHAKE
    return Kind.WRITE if any(operation["op"] in _WRITES for operation in operations) else Kind.READ


def _until_reply(server: socket.socket, request: Message) -> bytes:
    """Return all data up to the reply to a request."""
    framer = Framer()
    received = b""
    while data := server.recv(CHUNK):
        received += data
        if any(message.get("id") == request["id"] for message in [*framer.feed(data), *framer.flush()]):
            break
    return received
