# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Daemons that end with the task, however it ends, and leave no files behind."""

from __future__ import annotations

import os
import shlex
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from glob import glob
from typing import Any

from .._foreign import read_text
from .._ovsdb._connection import Connection
from .._ovsdb._errors import ConnectFailed, OvsdbError

# Without this, changes of the machine's routes would reach Open vSwitch. Not every container allows it.
_ALONE = ("unshare", "--user", "--map-root-user", "--net")
# Starts a shell in a session of its own, in which it gets no signal of a terminal, with two pipes.
_START = """commands=/proc/self/fd/$1 answers=/proc/self/fd/$2
shift 2
"$@" true && set -- "$@" sh || set -- sh
setsid "$@" <$commands >$answers 2>/dev/null &
"""
# The shell is the parent of the daemons, and runs the commands that it reads. Its input ends when this process closes it, or is killed.
# If it cannot create the directory, it ends without an answer, which C<_ask> reports.
_BEGIN = """trap '' HUP INT TERM
folder=$(mktemp -d "${TMPDIR:-/tmp}/ovn-twin-XXXXXX") || exit
trap 'exec 2>/dev/null; kill -KILL $daemons; wait; rm -rf "$folder"' EXIT
echo "$folder"
"""
_PATH = 80  # characters: a socket can have 107
_LOG = 1000  # characters of a log in an error


class DaemonFailed(OvsdbError):
    """A daemon has ended or does not respond."""

    code = "daemon_failed"


class Daemons:
    """Running programs, and the temporary directory C<folder> for their files.

    :param run: C<run_command> of a module.
    :param deadline: C<time.monotonic()> until which the programs must respond.
    """

    def __init__(self, run: Callable[..., Any], deadline: float) -> None:
        self.deadline = deadline
        self._logs: dict[int, str] = {}
        (commands, own), (answers, its) = os.pipe(), os.pipe()
        run(["sh", "-c", _START, "sh", str(commands), str(its), *_ALONE], pass_fds=[commands, its])
        os.close(commands)
        os.close(its)
        self._commands, self._answers = os.fdopen(own, "w"), os.fdopen(answers)
        self.folder = self._ask(_BEGIN)
        if len(self.folder) > _PATH:
            self.close()
            raise DaemonFailed(f"the path {self.folder} is too long for sockets; set the environment variable TMPDIR to a shorter one")

    def _ask(self, commands: str) -> str:
        """Let the shell run commands, and return the line that they print."""
        self._commands.write(commands)
        self._commands.flush()
        line = self._answers.readline()
        if not line:
            raise DaemonFailed("cannot create a temporary directory; set the environment variable TMPDIR to one with free space")
        return line.rstrip("\n")

    def start(self, folder: str, *commands: Sequence[str]) -> int:
        """Start a program in the foreground, and return its process ID.

        :param folder: the directory for its sockets and its log.
        :param commands: the program, after those that must succeed before.
        """
        *before, program = map(shlex.join, commands)
        log = f"{folder}/{os.path.basename(commands[-1][0])}.log"
        directories = " ".join(f"{name}_RUNDIR={shlex.quote(folder)}" for name in ("OVS", "OVN"))
        steps = " && ".join([f"export {directories}", *before, f"exec {program}"])
        pid = int(self._ask(f'({steps}) >{shlex.quote(log)} 2>&1 & daemons="$daemons $!"; echo $!\n'))
        self._logs[pid] = log
        return pid

    @property
    def left(self) -> float:
        """The seconds until the deadline."""
        return self.deadline - time.monotonic()

    def connect(self, pid: int, path: str) -> Connection:
        """Return a connection to a program, as soon as it has created its socket."""
        while True:
            try:
                return Connection(f"unix:{path}", self.deadline)
            except ConnectFailed as e:
                if self.left < 0 or not is_running(pid):
                    raise self.failed(pid) from e
                time.sleep(0.001)  # nothing else tells when a program has created its socket

    def failed(self, pid: int) -> DaemonFailed:
        """Return the error for a program that has ended or does not respond."""
        log = self._logs[pid]
        what = "does not respond in time; raise timeout" if is_running(pid) else "has ended"
        return DaemonFailed(f"{os.path.basename(log)[:-4]} {what}: {read_text(log)[-_LOG:].strip()}", object=log)

    def are_busy(self) -> bool:
        """Return whether a program has work: one of its threads runs, or waits for a processor or a disk.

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

    def close(self) -> None:
        """End all programs and remove their files."""
        self._commands.close()
        self._answers.read()  # until the shell has ended
        self._answers.close()


def is_running(pid: int) -> bool:
    """Return whether a program runs. One that has ended remains a process without a file until its parent ends."""
    return os.path.exists(f"/proc/{pid}/exe")
