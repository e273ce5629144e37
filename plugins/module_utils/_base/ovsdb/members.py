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

from ..errors import ConnectFailed, NotLeader, OvsdbError
from .client import combined
from .connection import Connection

PATIENCE = 2  # seconds for a member with a quorum, if one without has answered


class Member(NamedTuple):
    """A server that has the database.

    :param changes: the number of its last change.
    """

    remote: str
    has_quorum: bool
    is_leader: bool
    changes: int


class Poll:
    """The question to all members, which starts at once. TLS must be installed.

    :param deadline: `time.monotonic()` until which a member must answer.
    """

    def __init__(self, database: str, remotes: Sequence[str], deadline: float) -> None:
        self._database = database
        self._remotes = remotes
        self._deadline = deadline
        self._patience = min(time.monotonic() + PATIENCE, deadline)
        self._answers: queue.SimpleQueue[Member | ConnectFailed] = queue.SimpleQueue()
        for remote in remotes:
            threading.Thread(target=self._collect, args=(remote,), daemon=True).start()

    def _collect(self, remote: str) -> None:
        self._answers.put(self._ask(remote))

    def _ask(self, remote: str) -> Member | ConnectFailed:
        try:
            with closing(Connection(remote, self._deadline)) as connection:
                row = connection.monitor_database(
                    self._database, ("model", "leader", "schema", "index"), self._deadline
                )
        except OvsdbError as e:
            return e if isinstance(e, ConnectFailed) else ConnectFailed(e.message, remote=remote)
        if not isinstance(row.get("schema"), str):
            return NotLeader(
                f"{remote} has no data of {self._database}",
                remedy="check the port, and whether it has joined its cluster",
                remote=remote,
            )
        index = row.get("index")
        return Member(
            remote, bool(row.get("connected")), bool(row.get("leader")), index if isinstance(index, int) else 0
        )

    def best(self, leader_only: bool) -> Member:
        """Return the first member with a quorum, or else the one with the latest state.

        :param leader_only: whether to wait for the leader, if other members have a quorum.
        :raises ConnectFailed: no member answers.
        """
        members: list[Member] = []
        errors: list[ConnectFailed] = []
        for _remote in self._remotes:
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
