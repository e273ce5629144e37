# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask a daemon of this host a question, and tell a stopped, a frozen and a busy daemon apart."""

from __future__ import annotations

import os
import re
import time
from collections.abc import Callable
from typing import NamedTuple, Optional

from ..._base.program.run import Run
from ..._base.untrusted_files import read_text

SHORT, LONG = 2, 10  # seconds for the first question, and for the second one to a daemon that is working
STOPPED, SUSPENDED, FROZEN, BUSY = "stopped", "suspended", "frozen", "busy"


class DaemonReply(NamedTuple):
    """The reply of a daemon, or why there is none.

    :param fault: empty if the daemon has replied.
    :param text: the reply, or the evidence of the fault as a sentence.
    """

    fault: str
    text: str


class _Process(NamedTuple):
    pid: int
    state: str
    progress: tuple[str, ...]  # changes whenever the main thread runs


def directory(name: str) -> str:
    """Return the directory with the pidfile of a daemon."""
    return (
        os.environ.get("OVN_RUNDIR", "/var/run/ovn")
        if name.startswith("ovn")
        else os.environ.get("OVS_RUNDIR", "/var/run/openvswitch")
    )


def _process(pidfile: str) -> Optional[_Process]:
    try:
        pid = int(read_text(pidfile))
        status, stat = (
            read_text(f"/proc/{pid}/status"),
            read_text(f"/proc/{pid}/task/{pid}/stat").rpartition(") ")[2].split(),
        )
    except (OSError, ValueError):
        return None
    # another program has the ID of a daemon that has left its pidfile
    if not re.match(r"Name:\tov[ns]", status) or stat[0] == "Z":
        return None
    return _Process(pid, stat[0], (*stat[11:13], *re.findall(r"ctxt_switches:\t(\d+)", status)))


def ask(pidfile: str, question: Callable[[int], DaemonReply], long: int = LONG) -> DaemonReply:
    """Ask a daemon. Only one that is working gets a second question, with more time.

    :param question: takes the seconds to wait. Any fault in its result means that there was no reply.
    """
    before = _process(pidfile)
    if before and before.state == "T":
        return DaemonReply(SUSPENDED, f"Its process {before.pid} has the state T: a signal has suspended it.")
    for seconds in (SHORT, long):
        began = time.monotonic()
        answer = question(seconds)
        if not answer.fault:
            return answer
        after = _process(pidfile)
        if time.monotonic() - began < seconds / 2:
            return DaemonReply(
                STOPPED, f"It accepts no connection: {answer.text}." if after else f"It has no process: {answer.text}."
            )
        waits_for_disk = after and after.state == "D" and seconds == SHORT
        if after and before and after.state != "R" and not waits_for_disk and after.progress == before.progress:
            return DaemonReply(
                FROZEN,
                (
                    f"It did not reply in {seconds} seconds, "
                    f"and its process {after.pid} did not run in this time (state {after.state})."
                ),
            )
        if not after:
            return DaemonReply(FROZEN, f"It accepts connections, but did not reply in {seconds} seconds.")
        before = after
    return DaemonReply(BUSY, f"It did not reply in {SHORT + long} seconds, although its process was running.")


def _appctl(run: Run, program: str, target: str, command: str) -> Callable[[int], DaemonReply]:
    def question(seconds: int) -> DaemonReply:
        code, out, error = run([program, f"--timeout={seconds}", "-t", target, command])
        refused = "server returned an error" in error  # an older release does not have every command
        return (
            DaemonReply("", out.strip())
            if code == 0 or refused
            else DaemonReply(STOPPED, error.strip().rpartition("\n")[2])
        )

    return question


def control(run: Run, name: str, command: str) -> DaemonReply:
    """Send a command to the control socket of a daemon."""
    return ask(
        f"{directory(name)}/{name}.pid",
        _appctl(run, "ovn-appctl" if name.startswith("ovn") else "ovs-appctl", name, command),
    )


def at_socket(run: Run, pidfile: str, socket: str, long: int = LONG) -> DaemonReply:
    """Ask the daemon at a control socket for its version."""
    return ask(pidfile, _appctl(run, "ovs-appctl", socket, "version"), long)
