# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start and stop the daemons of the tests. They run in the foreground, and are ready when they respond."""

from __future__ import annotations

import contextlib
import os
import shutil
import signal
import subprocess
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT, EVENT_TIMEOUT

# The daemons stop with the test run, even if it is killed. A paused daemon would not handle SIGTERM.
LEASH = ["setpriv", "--pdeathsig", "KILL"] if shutil.which("setpriv") else []
_started: list[Daemon] = []


class MissingRow(LookupError):
    """A table does not have the row yet."""


def wait_for(ready: Callable[[], Any], what: str, seconds: float = EVENT_TIMEOUT, pause: float = 0.01) -> Any:
    """Return the first true result of ready(). A connection error or a missing row counts as false."""
    deadline = time.monotonic() + seconds
    while True:
        with contextlib.suppress(ConnectionError, MissingRow):
            if result := ready():
                return result
        if time.monotonic() > deadline:
            raise TimeoutError(f"{what}: not within {seconds} s")
        time.sleep(pause)


def run(*argv: str | Path, env: dict[str, str] | None = None, check: bool = True) -> str:
    """Run a program and return its standard output. If it fails, the exception has its error message."""
    done = subprocess.run(
        [str(a) for a in argv], capture_output=True, text=True, env=env, timeout=COMMAND_TIMEOUT, check=False
    )
    if check and done.returncode != 0:
        raise RuntimeError(f"{' '.join(map(str, argv))}: exit code {done.returncode}\n{done.stderr}{done.stdout}")
    return done.stdout


class Daemon:
    """A running program, whose output goes to a file. Errors show the end of this file."""

    def __init__(self, argv: Sequence[str | Path], directory: Path, name: str, ready: Callable[[], object]) -> None:
        self.argv = [str(a) for a in argv]
        self.name = name
        self.output = directory / f"{name}.out"
        # Each daemon has its own runtime directory, so the tests never touch the Open vSwitch of the machine.
        self.env = dict(os.environ)
        for prefix in ("OVS", "OVN"):
            for kind in ("RUNDIR", "LOGDIR", "DBDIR", "SYSCONFDIR"):
                self.env[f"{prefix}_{kind}"] = str(directory)
        self._ready = ready
        self._process: subprocess.Popen[bytes] | None = None
        self._is_paused = False
        self._signals = threading.Lock()  # `stalled` runs in another thread
        self.start()

    def start(self) -> None:
        """Start the program, and wait until it is ready."""
        with self.output.open("ab") as output:
            self._process = subprocess.Popen(
                [*LEASH, *self.argv], env=self.env, stdout=output, stderr=output, stdin=subprocess.DEVNULL
            )
        self._is_paused = False
        if self not in _started:
            _started.append(self)
        try:
            wait_for(self._ready_or_dead, f"{self.name} is ready")
        except TimeoutError as error:
            self.kill()
            raise TimeoutError(f"{error}\n{self.log()}") from error

    def _ready_or_dead(self) -> bool:
        assert self._process is not None
        if self._process.poll() is not None:
            raise RuntimeError(f"{self.name} ended with code {self._process.returncode}\n{self.log()}")
        return bool(self._ready())

    def log(self) -> str:
        """Return the end of the output."""
        return self.output.read_text(errors="replace")[-4000:]

    @property
    def code(self) -> int | None:
        """The exit code; `None` while the program is running."""
        assert self._process is not None
        return self._process.poll()

    @property
    def is_running(self) -> bool:
        """Whether the program has neither ended nor been stopped."""
        process = self._process  # another thread can stop it
        return process is not None and process.poll() is None

    @property
    def pid(self) -> int:
        """The process id."""
        assert self._process is not None
        return self._process.pid

    def stop(self, how: signal.Signals = signal.SIGTERM) -> None:
        """Stop the program, and wait until it has ended."""
        if self._process is None:
            return
        with self._signals:
            _started.remove(self)
        if self._process.poll() is None:
            self._process.send_signal(signal.SIGCONT)
            self._process.send_signal(how)
            with contextlib.suppress(subprocess.TimeoutExpired):
                self._process.wait(timeout=5)
        if self._process.poll() is None:
            self._process.kill()
            self._process.wait()
        self._process = None

    def kill(self) -> None:
        """Kill the program, as in a power failure."""
        self.stop(signal.SIGKILL)

    def pause(self) -> None:
        """Suspend the program: its sockets stay open, but do not respond."""
        with self._signals:
            self._is_paused = True
            os.kill(self.pid, signal.SIGSTOP)

    def resume(self) -> None:
        """Resume the program after pause()."""
        with self._signals:
            self._is_paused = False
            os.kill(self.pid, signal.SIGCONT)

    @contextlib.contextmanager
    def stalled(self) -> Iterator[None]:
        """Suspend the program during a block, unless the test has paused or stopped it. The test's signals wait."""
        with self._signals:
            if self._is_paused or self not in _started:
                yield
                return
            assert self._process is not None
            self._process.send_signal(signal.SIGSTOP)
            try:
                yield
            finally:
                self._process.send_signal(signal.SIGCONT)


def running_daemons() -> list[Daemon]:
    """Return the daemons that this process has started, except those of a test whose directory is already deleted."""
    return [daemon for daemon in list(_started) if daemon.is_running and daemon.output.exists()]
