# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask all members of a cluster at once which of them can answer queries."""

from __future__ import annotations

import queue
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, suppress
from typing import Any, NamedTuple

from ..errors import ConnectFailed, ConnectionLost, NameNotResolved, NotLeader, TaskError
from . import known_servers
from .connection import Connection
from .remotes import Server, check_cluster, combined, parse_remotes, servers_of

PATIENCE = 2  # seconds for the other members, if one has answered


class Member(NamedTuple):
    """A server that has the database.

    :param changes: the number of its last change.
    :param server_id: its `sid` in wire format. Several remotes can lead to one server.
    """

    server: Server
    has_quorum: bool
    is_leader: bool
    changes: int
    server_id: Any = None


class Poll:
    """The question to all members, which starts at once. TLS must be installed.

    :param deadline: `time.monotonic()` until which a member must answer.
    """

    def __init__(self, database: str, remotes: Sequence[str], deadline: float) -> None:
        self._database = database
        servers, self._cluster_id = parse_remotes(remotes)
        self._expected = len(servers)  # answers; it grows before the addresses of a host name are asked
        self._lock = threading.Lock()
        self._deadline = deadline
        self._patience = min(time.monotonic() + PATIENCE, deadline)
        self._answers: queue.SimpleQueue[Member | ConnectFailed] = queue.SimpleQueue()
        self._members: list[Member] = []
        self._errors: list[ConnectFailed] = []
        for remote in servers:
            threading.Thread(target=self._collect, args=(remote,), daemon=True).start()

    def _collect(self, remote: str) -> None:
        try:
            first, *others = servers_of(remote, self._deadline)
        except NameNotResolved as e:
            self._answers.put(e)
            return
        with self._lock:
            self._expected += len(others)
        for server in others:
            threading.Thread(target=self._collect_from, args=(server,), daemon=True).start()
        self._collect_from(first)

    def _collect_from(self, server: Server) -> None:
        self._answers.put(self._ask(server))

    def _ask(self, server: Server) -> Member | ConnectFailed:
        remote = server.remote
        try:
            row = self._read_row(server)
            check_cluster(server, row, self._cluster_id)
        except TaskError as e:
            return e if isinstance(e, ConnectFailed) else ConnectFailed(e.message, remote=remote)
        if not isinstance(row.get("schema"), str):
            return NotLeader(
                f"{server} has no data of {self._database}",
                remedy="check the port, and whether it has joined its cluster",
                remote=remote,
            )
        known_servers.note_reached(remote)
        index = row.get("index")
        changes = index if isinstance(index, int) else 0
        return Member(server, bool(row.get("connected")), bool(row.get("leader")), changes, row.get("sid"))

    def _read_row(self, server: Server) -> dict[str, Any]:
        """Return the database's row in `_Server`. Ask again if the connection breaks, or if the server is starting."""
        with suppress(ConnectionLost):
            row = self._read_row_once(server)
            if row:
                return row
        return self._read_row_once(server)

    def _read_row_once(self, server: Server) -> dict[str, Any]:
        columns = ("model", "leader", "schema", "cid", "sid")
        with closing(Connection(server.remote, self._deadline, server.address)) as connection:
            return connection.monitor_database(self._database, columns, self._deadline)

    def best(self, leader_only: bool) -> Member:
        """Return the first member with a quorum, or else the one with the latest state.

        :param leader_only: whether to wait for the leader, if other members have a quorum.
        :raises ConnectFailed: no member answers.
        """
        for member in self._further_members():
            if member.has_quorum and (member.is_leader or not leader_only):
                return member
        if not self._members:
            raise combined(self._database, self._errors)
        return max(self._members, key=lambda member: (member.has_quorum, member.changes))

    def responding(self) -> list[str]:
        """Return the remotes of all members that answer in time."""
        members = [*self._members, *self._further_members()]
        return list(dict.fromkeys(member.server.remote for member in members))

    def _further_members(self) -> Iterator[Member]:
        """Yield the members as they answer. After the first one, the others have only a short time."""
        while len(self._members) + len(self._errors) < self._expected:
            end = self._patience if self._members else self._deadline + 1
            try:
                answer = self._answers.get(timeout=max(end - time.monotonic(), 0))
            except queue.Empty:
                return
            if isinstance(answer, ConnectFailed):
                self._errors.append(answer)
            else:
                self._members.append(answer)
                yield answer


def has_other_leader(database: str, remotes: Sequence[str], server_id: Any, deadline: float) -> bool:
    """Whether a cluster is known to have another leader than the server with this `sid`."""
    try:
        member = Poll(database, remotes, min(time.monotonic() + PATIENCE, deadline)).best(leader_only=True)
    except ConnectFailed:
        return False
    return member.has_quorum and member.is_leader and member.server_id != server_id
