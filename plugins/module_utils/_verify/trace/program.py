# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run ovn-trace: once for one packet, or as a daemon that reads the database once and traces many packets."""

from __future__ import annotations

import os
import re
import shutil
import socket
import time
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Optional

from ..._base.errors import ConnectFailed, ConnectionLost, InvalidValue, TaskError, Timeout
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.connection import Connection, Tls
from ..._base.ovsdb.remotes import parse_remotes
from ..._base.program.run import Run
from ..._base.program.shell import PIDFILE, Shell
from ..._base.untrusted_files import open_file
from ..._ovn.southbound.read import GLOBAL, Progress, native_rows

# ovn-trace reads the connection tracking states from its command line, and uses up one each time that a packet enters
# connection tracking. A daemon never starts again from the first one, so it receives enough states for thousands of
# packets.
STATES = 50000
EXHAUSTED = "/* default (use --ct to customize) */"
TEMPLATE = re.compile(r"\^([A-Za-z_]\w*)")  # a variable of Chassis_Template_Var
# Warnings of ovn-trace that are not about rows: about its connection or a busy host, and tables that an older
# Southbound does not have yet.
_UNRELATED = re.compile(
    r"[^|]*\|\d+\|(?:timeval|ovs_rcu|reconnect|jsonrpc|socket_util|stream_\w+|ovsdb_cs)\||\(database needs upgrade\?\)$"
)
FLAGS = ("new", "est", "rel", "rpl", "inv", "snat", "dnat")


class ProgramMissing(TaskError):
    """ovn-trace is not installed on the host that runs the module."""

    code = "program_missing"


class TraceFailed(TaskError):
    """ovn-trace exited with an error."""

    code = "trace_failed"


class Crashed(TraceFailed):
    """ovn-trace was terminated by a signal, as happens for packets that it cannot simulate."""


class OtherRelease(TraceFailed):
    """ovn-trace cannot read all rows of the Southbound, and is not of the release that has written them."""

    code = "other_release"


@dataclass(frozen=True)
class TracedServer:
    """The Southbound server that ovn-trace reads."""

    remotes: tuple[str, ...]
    tls: Optional[Tls] = None
    leader_only: bool = False

    def arguments(self) -> list[str]:
        """Return the connection options for ovn-trace."""
        options = [f"--db={','.join(self.remotes)}"]
        if self.tls:
            options += [
                f"--private-key={self.tls.private_key}",
                f"--certificate={self.tls.certificate}",
                f"--ca-cert={self.tls.ca_cert}",
            ]
        return options if self.leader_only else [*options, "--no-leader-only"]


def find(executable: Optional[str]) -> str:
    """Return the path of ovn-trace.

    :raises ProgramMissing: ovn-trace is not installed.
    """
    path = _which(executable or "ovn-trace")
    if path is None:
        where = executable or "PATH"
        raise ProgramMissing(
            f"ovn-trace is not installed on {socket.gethostname()} (searched: {where})",
            remedy=(
                "install the package ovn-common (Debian, Ubuntu) or ovn (Fedora, RHEL) there, "
                "or use delegate_to to run the task on a host that has ovn-trace"
            ),
            object=where,
        )
    return path


def _which(name: str) -> Optional[str]:
    return shutil.which(name, path=os.pathsep.join([os.environ.get("PATH", ""), "/usr/bin", "/usr/local/bin"]))


def checked_states(states: list[str]) -> list[str]:
    """Return connection tracking states as ovn-trace reads them: flags separated by commas.

    :raises InvalidValue: a flag does not exist, or the flags exclude each other.
    """
    checked = []
    for state in states:
        flags = state.replace("|", ",").replace(" ", ",").split(",")
        flags = [flag for flag in flags if flag not in ("", "trk")]
        for flag in flags:
            if flag not in FLAGS:
                raise InvalidValue(f"flags must be one of {', '.join(FLAGS)}, not {flag!r}", option="ct_states")
        if not flags or sum(flag in flags for flag in ("new", "est", "inv")) > 1 or ("new" in flags and "rpl" in flags):
            raise InvalidValue(
                f"{state!r} is not a valid state",
                option="ct_states",
                remedy="use at least one flag, at most one of new, est and inv, and not rpl with new",
            )
        checked.append(",".join(flags))
    if not checked:
        raise InvalidValue("empty", option="ct_states", remedy="set at least one state")
    return checked


class Program:
    """ovn-trace on this host, for one Southbound."""

    def __init__(self, run_command: Run, executable: Optional[str], server: TracedServer, southbound: Client) -> None:
        self.path = find(executable)
        self.deadline = southbound.deadline
        self._run_command = run_command
        self._server = server
        self._southbound = southbound

    def command(
        self, flow: str, states: list[str], repeat: int = 64, member: int = 1, server: Optional[TracedServer] = None
    ) -> list[str]:
        """Return the command line for one packet.

        The last state also applies each further time that the packet enters connection tracking.

        :param server: another server than that of the module.
        """
        tracking = [f"--ct={state}" for state in [*states, *[states[-1]] * repeat]]
        return [
            self.path,
            *(server or self._resolved_server()).arguments(),
            "--no-friendly-names",
            *tracking,
            f"--select-id={member}",
            flow,
        ]

    def _resolved_server(self) -> TracedServer:
        """Return the remotes for ovn-trace. If it cannot choose among them, it gets the server that the module uses."""
        remotes = parse_remotes(self._server.remotes)
        if remotes.suit_programs:
            return replace(self._server, remotes=tuple(remotes.servers))
        return replace(self._server, remotes=(self._southbound.server().numeric,))

    def run(self, command: list[str]) -> tuple[str, list[str]]:
        """Return the output of ovn-trace, and its warnings about flows that it cannot parse.

        :raises TraceFailed: ovn-trace exited with an error.
        :raises Timeout: ovn-trace did not finish in time.
        """
        try:
            return self._run_once(command)
        except (Crashed, OtherRelease):
            raise
        except TraceFailed:  # ovn-trace exits if its connection breaks, and its exit code does not show the reason
            self.wait_for_database()
        return self._run_once(command)

    def wait_for_database(self) -> None:
        """Wait until the Southbound responds, in case it is restarting."""
        self._southbound.select(GLOBAL)

    def _run_once(self, command: list[str]) -> tuple[str, list[str]]:
        left = max(self.deadline - time.monotonic(), 0.1)
        code, output, errors = self._run_command(
            [_which("timeout") or "timeout", "--kill-after=2", f"{left:.1f}", *command], errors="replace"
        )
        if code in (124, 137):
            raise Timeout(
                "ovn-trace did not finish in time",
                remedy="it reads the whole Southbound database, so raise timeout if the database is large",
                remote=",".join(self._server.remotes),
            )
        if code:
            error = Crashed if code < 0 or code > 128 else TraceFailed
            raise error(f"ovn-trace failed with exit code {code}: {errors.strip()[-1000:]}", details=errors.strip())
        return output, self.complaints(errors)

    def complaints(self, log: str) -> list[str]:
        """Return the warnings in a log of ovn-trace about rows that it cannot read.

        An ovn-controller of the same release ignores these rows as well.

        :raises OtherRelease: ovn-trace has another release, so ovn-controller may well read them.
        """
        warnings = complaints(log)
        if not warnings:
            return []
        version_words = self._run_command([self.path, "--version"], errors="replace")[1].split()
        installed = version_words[1] if version_words else ""
        (global_rows,) = native_rows(self._southbound, GLOBAL)
        deployed = Progress.of(global_rows, []).northd_version or "of an unknown release"
        if deployed.startswith(f"{installed}-"):
            return warnings
        raise OtherRelease(
            f"ovn-trace {installed} on {socket.gethostname()} cannot read all rows of ovn-northd "
            f"{deployed.partition('-')[0]}, so its answers can be wrong",
            remedy=(
                "use the ovn-trace of that release: run the task on a central host with delegate_to, "
                f"or set executable. The first unreadable row: {warnings[0]:.300}"
            ),
            object=self.path,
            details="\n".join(warnings),
        )

    def shell(self) -> Shell:
        """Return a shell that removes a temporary directory, and ends the ovn-trace in it, when the task ends."""
        return Shell(self._run_command, "ovn-trace")

    def daemon(
        self, states: list[str], member: int = 1, server: Optional[TracedServer] = None, repeat: int = STATES
    ) -> Daemon:
        """Start an ovn-trace daemon, which has then read the database. The parameters are those of `command`."""
        return Daemon(self, self.command("", states, repeat, member, server)[:-1])


class Daemon:
    """An ovn-trace daemon that traces packets on request.

    It reads the database once, so all traces see the same state. If its connection breaks, it exits, and is restarted.
    """

    def __init__(self, program: Program, command: list[str]) -> None:
        self._program = program
        self._command = command
        self._deadline = program.deadline
        self._connection: Optional[Connection] = None
        self.complaints: list[str] = []
        self._start()

    def _start(self) -> None:
        self._shell = self._program.shell()
        # warnings go to a file, since a pipe would stay open as long as the daemon runs
        log = f"{self._shell.folder}/log"
        pidfile = f"{self._shell.folder}/{PIDFILE}"
        options = [
            "-vconsole:off",
            "-vfile:warn",
            f"--log-file={log}",
            "--detach",
            "--no-chdir",
            f"--unixctl={self._control}",
            f"--pidfile={pidfile}",
        ]
        try:
            self._shell.check_space()  # a log that ovn-trace cannot write would hide its warnings
            self._program.run([*self._command, *options])
            try:
                with open_file(log) as file:
                    self.complaints = self._program.complaints(file.read().decode(errors="replace"))
            except OSError as e:
                raise TraceFailed(f"ovn-trace has written no log: {e}", details=str(e)) from e
        except BaseException:
            self.close()
            raise

    def _restart(self) -> None:
        self.close()
        self._start()

    @property
    def _control(self) -> str:
        return f"{self._shell.folder}/ctl"

    def trace(self, flow: str) -> str:
        """Return the output of ovn-trace for a packet.

        :raises Crashed: the packet has terminated ovn-trace. It is started again for other packets.
        """
        try:
            text = self._ask_with_restart(flow)
        except ConnectionLost as e:
            self._restart()
            raise Crashed(
                f"ovn-trace crashed while it traced the packet {flow}, so its path is unknown",
                remedy="test another packet",
                object=flow,
            ) from e
        if EXHAUSTED in text:  # the daemon has used up all states
            self._restart()
            text = self._ask_with_restart(flow)
        return text

    def _ask_with_restart(self, flow: str) -> str:
        """Ask a new daemon if this one has ended, since that need not be due to the packet."""
        with suppress(ConnectFailed):
            return self._ask(flow)
        self._program.wait_for_database()
        self._restart()
        return self._ask(flow)

    def _ask(self, flow: str) -> str:
        if self._connection is None:
            self._connection = Connection(f"unix:{self._control}", self._deadline)
        return str(self._connection.call("trace", [flow], self._deadline))

    def close(self) -> None:
        """Stop the daemon and remove its files."""
        if self._connection is not None:
            self._connection.close()
            self._connection = None
        self._shell.close()


def complaints(text: str) -> list[str]:
    """Return the warnings in a log of ovn-trace, without timestamps and sequence numbers, each once.

    Flows with template variables are left out: each chassis inserts its own values, which ovn-trace does not know.
    """
    warnings = []
    for line in text.splitlines():
        if ("|WARN|" in line or "|ERR|" in line) and not _UNRELATED.search(line):
            warnings.append(line.split("|", 4)[-1])
    return [line for line in dict.fromkeys(warnings) if not TEMPLATE.search(line)]
