# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kill or stall a daemon of the sandbox that a module of this process runs."""

from __future__ import annotations

import ctypes
import os
import random
import signal
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from threading import Event

DAEMONS = ("ovs-vswitchd", "ovn-controller", "ovn-northd", "ovsdb-server")
_PIDFD_SEND_SIGNAL = 424  # the number of the system call


@dataclass
class Disturbance:
    """What happens to a daemon.

    :param delay: the seconds after which it happens, if such a daemon runs by then.
    :param stall: the seconds for which the daemon stands still; 0 if it is killed.
    """

    daemon: str
    delay: float
    stall: float
    has_happened: bool = False

    def __str__(self) -> str:
        return (
            f"{self.daemon} is {f'stalled for {self.stall:.1f} s' if self.stall else 'killed'} after {self.delay:.1f} s"
        )


def _running(name: str, directory: Path) -> Iterator[int]:
    """Return the daemons with sockets in a directory."""
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):  # the process can have ended
            words = (process / "cmdline").read_text(errors="replace").split("\0")
            if name in map(os.path.basename, words) and any(f"unix:{directory}/" in word for word in words):
                yield int(process.name)


def _send(process: int, number: signal.Signals) -> None:
    """Send a signal to the process of a file descriptor. The Python of conda-forge lacks `signal.pidfd_send_signal`."""
    if ctypes.CDLL(None, use_errno=True).syscall(_PIDFD_SEND_SIGNAL, process, int(number), None, 0):
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


@contextmanager
def disturbed(disturbance: Disturbance, directory: Path, dice: random.Random) -> Iterator[None]:
    """Disturb a daemon in the meantime.

    :param directory: the value of TMPDIR, which only copies of this test use.
    """
    done = Event()

    def disturb() -> None:
        done.wait(disturbance.delay)
        while not done.wait(0.01) and not disturbance.has_happened:
            if found := sorted(_running(disturbance.daemon, directory)):
                with suppress(FileNotFoundError, ProcessLookupError):
                    _signal(dice.choice(found))

    def _signal(pid: int) -> None:
        process = os.open(f"/proc/{pid}", os.O_RDONLY)  # no other process can get this number
        try:
            _send(process, signal.SIGSTOP if disturbance.stall else signal.SIGKILL)
            disturbance.has_happened = True
            done.wait(disturbance.stall)
            _send(process, signal.SIGCONT)
        finally:
            os.close(process)

    with ThreadPoolExecutor(1) as pool:
        disturbing = pool.submit(disturb)
        try:
            yield
        finally:
            done.set()
    disturbing.result()
