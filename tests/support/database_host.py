# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts with a database server, whose files and sockets have the names that ovn-ctl uses, and clusters of such
hosts.
"""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path
from typing import Any

import yaml
from ansible_collections.northbound.ovn.tests.support.ovsdb import answers, free_port
from ansible_collections.northbound.ovn.tests.support.playbooks import ansible
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program, program_of
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT, EVENT_TIMEOUT

DB = "OVN_Northbound"


class DatabaseHost:
    """A host with a database file and its server, from the installed release or from a Debian suite."""

    def __init__(self, directory: Path, suite: str | None = None) -> None:
        directory.mkdir()
        self._program = program_of(suite, "ovsdb-server") if suite else program("ovsdb-server")
        self.directory = directory
        self.file = directory / "ovnnb_db.db"
        self.socket = directory / "ovnnb_db.sock"
        self.control = directory / "ovnnb_db.ctl"
        self.raft = f"tcp:127.0.0.1:{free_port()}"
        self.port = free_port()
        self.server: Daemon | None = None

    @property
    def remote(self) -> str:
        """The remote for clients."""
        return f"tcp:127.0.0.1:{self.port}"

    def module(self, name: str, *, check: bool = False, fails: str = "", warnings: bool = False, **args: Any) -> Result:
        """Run a module on this host."""
        given = {"database": DB, "run_directory": str(self.directory), **args}
        return run_module(name, given, check=check, fails=fails, warnings=warnings)

    def start(self) -> None:
        """Start the server."""
        argv: list[str | Path] = [self._program, f"--unixctl={self.control}", f"--remote=punix:{self.socket}"]
        argv += [f"--remote=ptcp:{self.port}:127.0.0.1", self.file]
        self.server = Daemon(argv, self.directory, "server", lambda: answers(self.socket) and answers(self.control))

    def stop(self) -> None:
        """Stop the server."""
        if self.server:
            self.server.stop()
            self.server = None

    def appctl(self, *command: str) -> str:
        """Run a command of ovs-appctl on the server, and return its output."""
        return run(program("ovs-appctl"), "-T", str(EVENT_TIMEOUT), "-t", self.control, *command)

    def status(self) -> str:
        """Return the server's cluster status."""
        return self.appctl("cluster/status", DB)

    @property
    def leads(self) -> bool:
        """Whether the server is the leader of its cluster."""
        return "\nRole: leader\n" in self.status()

    @property
    def sid(self) -> str:
        """The server id of this host in its cluster."""
        return self.appctl("cluster/sid", DB).strip()

    def rows(self, table: str) -> dict[str, str]:
        """Return the uuids of a table's rows by name."""
        with Rpc(self.socket) as rpc:
            return {row["name"]: row["_uuid"][1] for row in rpc.select(DB, table)}

    def insert(self, *switches: str) -> None:
        """Create logical switches."""
        with Rpc(self.socket) as rpc:
            rpc.transact(DB, *({"op": "insert", "table": "Logical_Switch", "row": {"name": name}} for name in switches))


def standalone(directory: Path, schema: Path) -> DatabaseHost:
    """Return a host with a running standalone database."""
    host = DatabaseHost(directory)
    run(program("ovsdb-tool"), "create", host.file, schema)
    host.start()
    return host


def cluster(directory: Path, schema: Path, size: int, suite: str | None = None) -> list[DatabaseHost]:
    """Return hosts whose servers are members of one cluster. The first one is the leader."""
    hosts = [DatabaseHost(directory / f"c{number}", suite) for number in range(1, size + 1)]
    for host in hosts:
        if host is hosts[0]:
            run(program("ovsdb-tool"), "create-cluster", host.file, schema, host.raft)
        else:
            run(program("ovsdb-tool"), "join-cluster", host.file, DB, host.raft, hosts[0].raft)
        host.start()
        wait_for(lambda host=host: "Status: cluster member" in host.status(), f"{host.raft} joined the cluster")  # type: ignore[misc]
    wait_for(lambda: hosts[0].leads, "the first member leads")
    for host in hosts:
        wait_for(lambda host=host: host.status().count(" at tcp:") == size, f"{host.raft} sees all members")  # type: ignore[misc]
    return hosts


def play(directory: Path, hosts: list[DatabaseHost], task: dict[str, Any]) -> str:
    """Run a task on several hosts in parallel with ansible-playbook, and return the output.

    In the task, `directory` is the directory of each host.
    """
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    inventory = {
        "all": {"vars": local, "hosts": {host.directory.name: {"directory": str(host.directory)} for host in hosts}}
    }
    (directory / "hosts.yml").write_text(yaml.safe_dump(inventory))
    (directory / "play.yml").write_text(yaml.safe_dump([{"hosts": "all", "gather_facts": False, "tasks": [task]}]))
    environment = ansible(directory)
    command = [program("ansible-playbook"), "-i", "hosts.yml", "play.yml"]
    done = subprocess.run(
        command, cwd=directory, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout
