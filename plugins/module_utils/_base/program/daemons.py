# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The daemons of a sandbox or a scratch site.

They cannot change the host's network. Those of a sandbox end with the task, and leave no files behind.
"""

from __future__ import annotations

import os
import shlex
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from glob import glob
from typing import Any, Optional

from ..errors import ConnectFailed, TaskError, Timeout
from ..ovsdb import known_servers
from ..ovsdb.connection import Connection
from ..time_limit import wait_until
from ..untrusted_files import open_file, read_text
from .shell import DaemonFailed, Shell

__all__ = ["PATIENCE", "DaemonFailed", "Daemons", "NotIsolated", "is_running"]

# Runs a command in a network namespace of its own, or else without capabilities, or not at all: ovn-controller writes
# routes, and Open vSwitch reads them.
_ISOLATE = """for way in "unshare --user --map-root-user --net" "unshare --net"; do
    $way true && exec $way "$@"
done
drop="setpriv --no-new-privs --inh-caps=-all"
for way in "$drop --bounding-set=-all" "$drop" env; do
    $way grep -q '^CapPrm:[[:space:]]*0*$' /proc/self/status && exec $way "$@"
done
exec env OVN_NOT_ISOLATED=1 "$@"
"""
_LATE = "does not respond in time"
_RAISE_TIMEOUT = "raise timeout"
_NICE = 5  # the real daemons of the host get the CPU first, and the OOM killer takes those of the sandbox first
_PATH = 80  # characters: a socket can have 107
_LOG = 1000  # characters of a log in an error
_SANDBOX = "in the sandbox"
PATIENCE = 0.1  # seconds between two checks of the daemons during a wait


class NotIsolated(TaskError):
    """The daemons would run with privileges in the network of the host."""

    code = "not_isolated"


class Daemons:
    """Running programs, and the temporary directory `folder` for their files.

    As a context manager, it explains errors and closes itself.

    :param run: `run_command` of a module.
    :param deadline: `time.monotonic()` until which the programs must respond.
    :param folder: an existing directory to use instead, which is not removed.
    """

    def __init__(self, run: Callable[..., Any], deadline: float, folder: str = "") -> None:
        self.deadline = deadline
        self._run = run
        self._logs: dict[int, str] = {}
        self._inner: list[Daemons] = []
        self._watched = 0.0
        self._shell = Shell(run, "ovn-twin", ["sh", "-c", _ISOLATE, "sh"], folder)
        self.folder = self._shell.folder
        if self._shell.ask('echo "$OVN_NOT_ISOLATED"\n'):
            self.close()
            raise NotIsolated(
                (
                    "the sandbox could change the routes of this host, "
                    "which allows it neither to create a network namespace nor to drop its capabilities"
                ),
                remedy="install unshare and setpriv (util-linux), or run the task without root privileges",
            )
        if not folder and len(self.folder) > _PATH:
            self.close()
            error = DaemonFailed(
                f"the path {self.folder} is too long for sockets",
                remedy="set the environment variable TMPDIR to a shorter one",
            )
            _mark(error)
            raise error

    def __enter__(self) -> Daemons:
        return self

    def __exit__(self, kind: object, error: Optional[BaseException], traceback: object) -> None:
        try:
            if error:
                self._explain(error)
        finally:
            self.close()

    @contextmanager
    def explained(self) -> Iterator[None]:
        """Mark the sandbox's errors as such. If the directory is full or a daemon has ended, raise that instead."""
        try:
            yield
        except (OSError, TaskError) as e:
            self._explain(e)
            raise

    def _explain(self, error: BaseException) -> None:
        if not isinstance(error, (OSError, TaskError)):
            return
        self._check_space(str(error))
        if isinstance(error, OSError):
            self._check_daemons()
        elif isinstance(error, DaemonFailed):
            _mark(error)
        # not the options, and not the databases of the site
        elif self.folder in (error.remote or "") or (isinstance(error, Timeout) and not error.remote):
            self._check_daemons()
            if isinstance(error, ConnectFailed) and self.left <= 0:
                error.contexts = []
                error.option = None
                error.problem = f"a daemon {_LATE}"
                error.remedy = _RAISE_TIMEOUT
            _mark(error)

    @contextmanager
    def inner(self) -> Iterator[Daemons]:
        """Return further daemons that end earlier. Until then, `watch` includes them."""
        with Daemons(self._run, self.deadline) as daemons:
            self._inner.append(daemons)
            try:
                yield daemons
            finally:
                self._inner.remove(daemons)

    def watch(self) -> None:
        """Check that a wait can still succeed. Frequent calls cost nothing.

        :raises DaemonFailed: a program has ended, or the directory is full.
        """
        if time.monotonic() - self._watched >= PATIENCE:
            for daemons in (self, *self._inner):
                daemons._check_space()
                daemons._check_daemons()
            self._watched = time.monotonic()

    def _check_space(self, *texts: str) -> None:
        try:
            self._shell.check_space(*texts, *map(_end, self._logs.values()))
        except DaemonFailed as e:
            _mark(e)
            raise

    def _check_daemons(self) -> None:
        for pid in self._logs:
            if not is_running(pid):
                raise self.failed(pid)

    def start(self, folder: str, *commands: Sequence[str], name: str = "") -> int:
        """Start a program in the foreground, and return its process ID.

        :param folder: the directory for its sockets and its log.
        :param commands: the program, after those that must succeed before.
        :param name: its name in errors and for its log; by default the program's.
        """
        *before, program = map(shlex.join, commands)
        log = f"{folder}/{name or os.path.basename(commands[-1][0])}.log"
        directories = " ".join(f"{project}_RUNDIR={shlex.quote(folder)}" for project in ("OVS", "OVN"))
        steps = " && ".join([f"export {directories}", *before, f"exec nice -n {_NICE} {program}"])
        in_background = f"(echo 1000 >/proc/self/oom_score_adj; {steps}) >{shlex.quote(log)} 2>&1 &"
        pid = int(self._shell.ask(f'{in_background} daemons="$daemons $!"; echo $!\n'))
        self._logs[pid] = log
        return pid

    @property
    def left(self) -> float:
        """The seconds until the deadline."""
        return self.deadline - time.monotonic()

    def connect(self, pid: int, path: str) -> Connection:
        """Return a connection to a program, as soon as it has created its socket."""
        known_servers.note_private(f"unix:{path}")

        def attempt() -> Optional[Connection]:
            try:
                return Connection(f"unix:{path}", self.deadline)
            except ConnectFailed as e:
                if not is_running(pid):
                    raise self.failed(pid) from e
                return None

        connection = wait_until(attempt, self.deadline, 0.001)
        if connection is None:
            raise self.failed(pid)
        return connection

    def failed(self, pid: int) -> DaemonFailed:
        """Return the error for a program that has ended or does not respond."""
        log = self._logs[pid]
        program = os.path.basename(log).removesuffix(".log")
        if is_running(pid):
            problem = f"{program} {_LATE}; {_RAISE_TIMEOUT}"
        else:
            problem = f"{program} has ended"
        last_lines = _end(log)
        if last_lines:
            problem += f": {last_lines}"
        error = DaemonFailed(problem, object=log)
        _mark(error)
        return error

    def are_busy(self) -> bool:
        """Return whether a program has work: one of its threads runs, or waits for a CPU or a disk.

        :raises DaemonFailed: a program has ended, or the deadline has passed.
        """
        for pid in self._logs:
            if self.left < 0 or not is_running(pid):
                raise self.failed(pid)
            for path in glob(f"/proc/{pid}/task/*/stat"):
                with suppress(FileNotFoundError, ProcessLookupError):  # the thread can have ended
                    if read_text(path).rpartition(")")[2].split()[0] in "RD":
                        return True
        return False

    def detach(self, paths: Sequence[str]) -> None:
        """Keep the programs running after the task, until one of them ends or one of the paths disappears."""
        self._shell.detach([*paths, *map(_executable_of, self._logs)])

    def close(self) -> None:
        """End all programs and remove their files."""
        self._shell.close()


def _mark(error: TaskError) -> None:
    """Begin a message with the sandbox, so that it is not taken for one about the site."""
    if _SANDBOX not in error.contexts:
        error.add_context(_SANDBOX)


def _end(log: str) -> str:
    """Return the last lines of a log."""
    with suppress(OSError), open_file(log) as file:
        file.seek(max(0, file.seek(0, os.SEEK_END) - _LOG))
        return file.read().decode(errors="replace").strip()
    return ""


def _executable_of(pid: int) -> str:
    """Return a path that exists while a program runs. An ended one remains a process until its parent waits for it."""
    return f"/proc/{pid}/exe"


def is_running(pid: int) -> bool:
    """Return whether a program runs."""
    return os.path.exists(_executable_of(pid))
