# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A shell with a temporary directory.

It ends its processes and removes the directory when the task ends, however it ends. Only `detach` lets them outlive the
task.
"""

from __future__ import annotations

import errno
import os
import shlex
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any

from ..errors import TaskError

# Starts a shell in a session of its own, in which it gets no signal of a terminal, with two pipes.
_START = """commands=/proc/self/fd/$1 answers=/proc/self/fd/$2
shift 2
setsid "$@" sh <$commands >$answers 2>/dev/null &
"""
# The shell runs the commands that it reads. Its input ends when this process closes it, or is killed.
# If it cannot create the directory, it ends without an answer, which `ask` reports.
# Its last command ends its own process group, which has the children of the daemons.
_BEGIN = """trap '' HUP INT TERM
folder=$({create}) || exit
trap 'exec 2>/dev/null; kill -KILL $daemons $(cat "$folder/{pidfile}"); wait; {remove} "$folder"; kill -KILL 0' EXIT
echo "$folder"
"""
PIDFILE = "detached.pid"  # of a daemon that is not a child of the shell
_FULL = (os.strerror(errno.ENOSPC), os.strerror(errno.EDQUOT))
# bytes, with less of which a directory counts as full: programs remove what they have written in part
_RESERVE = 1 << 16


class DaemonFailed(TaskError):
    """A daemon has ended or does not respond, or has no space for its files."""

    code = "daemon_failed"


class Shell:
    """The shell, and its temporary directory `folder`.

    It ends the processes in its variable `daemons`, and the one in `PIDFILE`.

    :param run: `run_command` of a module.
    :param name: the beginning of the directory's name.
    :param wrapper: the command that starts the shell.
    :param folder: an existing directory to use instead, which the shell does not remove.
    """

    def __init__(self, run: Callable[..., Any], name: str, wrapper: Sequence[str] = (), folder: str = "") -> None:
        self._parent = folder or os.environ.get("TMPDIR") or "/tmp"
        shell_input, commands = os.pipe()
        answers, shell_output = os.pipe()
        run(
            ["sh", "-c", _START, "sh", str(shell_input), str(shell_output), *wrapper],
            pass_fds=[shell_input, shell_output],
        )
        os.close(shell_input)
        os.close(shell_output)
        self._commands = os.fdopen(commands, "w")
        self._answers = os.fdopen(answers)
        template = shlex.quote(f"{self._parent}/{name}-XXXXXX")  # for mktemp
        if folder:
            begin = _BEGIN.format(create=f"printf %s {shlex.quote(folder)}", remove=":", pidfile=PIDFILE)
        else:
            begin = _BEGIN.format(create=f"mktemp -d {template}", remove="rm -rf", pidfile=PIDFILE)
        try:
            self.folder = self.ask(begin)
        except DaemonFailed:
            self.close()
            raise DaemonFailed(
                f"cannot create a temporary directory in {self._parent}",
                remedy="set the environment variable TMPDIR to one with free space",
                object=self._parent,
            ) from None

    def ask(self, commands: str) -> str:
        """Run commands, and return the line that they print."""
        with suppress(BrokenPipeError):
            self._commands.write(commands)
            self._commands.flush()
        line = self._answers.readline()
        if not line:
            raise DaemonFailed("the shell that starts the daemons has ended")
        return line.rstrip("\n")

    def check_space(self, *texts: str) -> None:
        """Check that the directory has free space, and that none of the errors or logs in `texts` reports a lack of it.

        :raises DaemonFailed: the directory is full.
        """
        if any(map(_reports_no_space, texts)) or _is_full(self.folder):
            remedy = "free some, or set the environment variable TMPDIR to another directory"
            raise DaemonFailed(
                f"the temporary directory {self._parent} has too little space", remedy=remedy, object=self._parent
            )

    def detach(self, paths: Sequence[str]) -> None:
        """Keep the processes running after the task, as long as all paths exist."""
        condition = " && ".join(f"[ -e {shlex.quote(path)} ]" for path in paths)
        self.ask(f"cd /; echo; while {condition}; do sleep 0.5; done\n")
        self._commands.close()
        self._answers.close()

    def close(self) -> None:
        """End the processes and remove the directory."""
        if not self._answers.closed:
            with suppress(BrokenPipeError):
                self._commands.close()
            self._answers.read()  # until the shell has ended
            self._answers.close()


def _reports_no_space(text: str) -> bool:
    return any(words in text for words in _FULL)


def _is_full(directory: str) -> bool:
    """Whether a file system lacks free blocks or inodes. Some have no limit for one of them, and report 0 in all."""
    try:
        disk = os.statvfs(directory)
    except OSError:
        return False
    free_blocks = disk.f_bavail if os.geteuid() else disk.f_bfree
    if disk.f_blocks > 0 and free_blocks * disk.f_frsize < _RESERVE:
        return True
    return disk.f_files > 0 and not disk.f_ffree
