# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask all members of a cluster at once which of them can answer queries."""

from __future__ import annotations

import queue
import threading
import time
from collections.abc import Sequence
from contextlib import closing
from typing import NamedTuple

from ..errors import ConnectFailed, NameNotResolved, NotLeader, TaskError
from .client import check_cluster, combined
from .connection import Connection
from .remotes import Server, parse_remotes, servers_of

PATIENCE = 2  # seconds for a member with a quorum, if one without has answered


class Member(NamedTuple):
    """A server that has the database.

    :param changes: the number of its last change.
    """

    server: Server
    has_quorum: bool
    is_leader: bool
    changes: int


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
            with closing(Connection(remote, self._deadline, server.address)) as connection:
                row = connection.monitor_database(
                    self._database, ("model", "leader", "schema", "index", "cid"), self._deadline
                )
            check_cluster(server, row, self._cluster_id)
        except TaskError as e:
            return e if isinstance(e, ConnectFailed) else ConnectFailed(e.message, remote=remote)
        if not isinstance(row.get("schema"), str):
            return NotLeader(
                f"{server} has no data of {self._database}",
                remedy="check the port, and whether it has joined its cluster",
                remote=remote,
            )
        index = row.get("index")
        return Member(
            server, bool(row.get("connected")), bool(row.get("leader")), index if isinstance(index, int) else 0
        )

    def best(self, leader_only: bool) -> Member:
        """Return the first member with a quorum, or else the one with the latest state.

        :param leader_only: whether to wait for the leader, if other members have a quorum.
        :raises ConnectFailed: no member answers.
        """
        members: list[Member] = []
        errors: list[ConnectFailed] = []
        while len(members) + len(errors) < self._expected:
            if members:
                seconds = max(self._patience - time.monotonic(), 0)
            else:
                seconds = self._deadline + 1 - time.monotonic()
            try:
                answer = self._answers.get(timeout=seconds)
            except queue.Empty:
                break
            if isinstance(answer, ConnectFailed):
                errors.append(answer)
            elif answer.has_quorum and (answer.is_leader or not leader_only):
                return answer
            else:
                members.append(answer)
        if not members:
            raise combined(self._database, errors)
        return max(members, key=lambda member: (member.has_quorum, member.changes))
