# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Raft cluster of one database on the loopback address."""

from __future__ import annotations

import json
import resource
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.ovsdb import GLOBAL, answers, free_port
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program
from ansible_collections.northbound.ovn.tests.support.rpc import Row, Rpc


@dataclass
class Member:
    """A server of the cluster."""

    daemon: Daemon
    socket: Path
    port: int

    @property
    def remote(self) -> str:
        """The remote for clients."""
        return f"tcp:127.0.0.1:{self.port}"

    def fill_disk(self) -> None:
        """Let every further write to a file fail."""
        resource.prlimit(self.daemon.pid, resource.RLIMIT_FSIZE, (0, 0))


class Cluster:
    """Several servers of one database. `members` has them in the order in which they joined."""

    def __init__(self, directory: Path, schema: Path, size: int = 3) -> None:
        self.database: str = json.loads(schema.read_text())["name"]
        self.members: list[Member] = []
        addresses = [f"tcp:127.0.0.1:{free_port()}" for dummy in range(size)]
        for number, address in enumerate(addresses):
            file = directory / f"m{number}.db"
            if number == 0:
                run(program("ovsdb-tool"), "create-cluster", file, schema, address)
            else:
                run(program("ovsdb-tool"), "join-cluster", file, self.database, address, addresses[0])
            self.members.append(self._member(directory, number, file))
        try:
            self._begin()
        except BaseException:
            self.stop()
            raise

    def _begin(self) -> None:
        for member in self.members:
            # After it has joined, a server receives the schema and closes its client connections.
            wait_for(lambda m=member: self._status(m)["connected"], f"{member.remote} joined the cluster")
        leader = self.leader()
        with Rpc(leader.socket) as rpc:
            if not rpc.select(self.database, GLOBAL[self.database]):
                rpc.transact(self.database, {"op": "insert", "table": GLOBAL[self.database], "row": {}})

    @staticmethod
    def _member(directory: Path, number: int, file: Path) -> Member:
        socket, port = directory / f"m{number}.sock", free_port()
        argv: list[str | Path] = [
            *("sh", "-c", "trap '' XFSZ; exec \"$@\"", "sh"),  # for fill_disk()
            program("ovsdb-server"),
            f"--unixctl={directory / f'm{number}.ctl'}",
            f"--remote=punix:{socket}",
            f"--remote=ptcp:{port}:127.0.0.1",
            file,
        ]
        return Member(Daemon(argv, directory, f"member{number}", lambda: answers(socket)), socket, port)

    @property
    def unix(self) -> str:
        """The unix sockets of all members, as one remote."""
        return ",".join(f"unix:{member.socket}" for member in self.members)

    @property
    def remotes(self) -> list[str]:
        """The remotes for clients."""
        return [member.remote for member in self.members]

    def _status(self, member: Member) -> Row:
        with Rpc(member.socket) as rpc:
            (row,) = rpc.select("_Server", "Database", ["name", "==", self.database])
        return row

    def leader(self) -> Member:
        """Wait until there is a leader, and return it."""
        leaders: list[Member] = []

        def found() -> bool:
            states = {m.port: self._status(m) for m in self.members if answers(m.socket)}
            # A leader with a full disk still reports that it leads.
            leaders[:] = [
                m for m in self.members if m.port in states and states[m.port]["leader"] and states[m.port]["connected"]
            ]
            return bool(leaders)

        wait_for(found, "a leader is elected")
        return leaders[0]

    def replace_leader(self) -> None:
        """Restart the leader, which hands over to another member as it exits. Do not wait for the new one."""
        for member in self.members:
            wait_for(lambda m=member: self._status(m)["connected"], f"{member.remote} is in the cluster")
        leader = self.leader()
        with Rpc(leader.socket.with_suffix(".ctl")) as control:
            control.call("exit")
        wait_for(lambda: not leader.daemon.is_running, "the leader has ended")
        leader.daemon.stop()
        leader.daemon.start()

    def rows(self, table: str) -> list[Row]:
        """Return the rows of a table from the leader."""
        with Rpc(self.leader().socket) as rpc:
            return rpc.select(self.database, table)

    def stop(self) -> None:
        """Stop every member."""
        for member in self.members:
            member.daemon.stop()
