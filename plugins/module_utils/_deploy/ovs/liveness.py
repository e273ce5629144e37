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

SHORT = 2  # seconds for the first question
LONG = 10  # seconds for the second one, to a daemon that is working
# Why a daemon does not reply. These values are part of the results of modules.
STOPPED = "stopped"
SUSPENDED = "suspended"
FROZEN = "frozen"
BUSY = "busy"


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
    if name.startswith("ovn"):
        return os.environ.get("OVN_RUNDIR", "/var/run/ovn")
    return os.environ.get("OVS_RUNDIR", "/var/run/openvswitch")


def _process(pidfile: str) -> Optional[_Process]:
    try:
        pid = int(read_text(pidfile))
        status = read_text(f"/proc/{pid}/status")
        after_name = read_text(f"/proc/{pid}/task/{pid}/stat").rpartition(") ")[2].split()
    except (OSError, ValueError):
        return None
    # another program has the ID of a daemon that has left its pidfile
    if not re.match(r"Name:\tov[ns]", status) or after_name[0] == "Z":
        return None
    cpu_times = after_name[11:13]
    context_switches = re.findall(r"ctxt_switches:\t(\d+)", status)
    return _Process(pid, state=after_name[0], progress=(*cpu_times, *context_switches))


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
            evidence = "It accepts no connection" if after else "It has no process"
            return DaemonReply(STOPPED, f"{evidence}: {answer.text}.")
        if not after:
            return DaemonReply(FROZEN, f"It accepts connections, but did not reply in {seconds} seconds.")
        if before and _has_not_run(before, after, seconds):
            evidence = (
                f"It did not reply in {seconds} seconds, "
                f"and its process {after.pid} did not run in this time (state {after.state})."
            )
            return DaemonReply(FROZEN, evidence)
        before = after
    return DaemonReply(BUSY, f"It did not reply in {SHORT + long} seconds, although its process was running.")


def _has_not_run(before: _Process, after: _Process, seconds: int) -> bool:
    """Return whether a process made no progress, although it waits neither for the CPU nor briefly for a disk."""
    if after.state == "R" or (after.state == "D" and seconds == SHORT):
        return False
    return after.progress == before.progress


def _appctl(run: Run, program: str, target: str, command: str) -> Callable[[int], DaemonReply]:
    def question(seconds: int) -> DaemonReply:
        code, out, error = run([program, f"--timeout={seconds}", "-t", target, command])
        refused = "server returned an error" in error  # an older release does not have every command
        if code == 0 or refused:
            return DaemonReply("", out.strip())
        return DaemonReply(STOPPED, error.strip().rpartition("\n")[2])

    return question


def control(run: Run, name: str, command: str) -> DaemonReply:
    """Send a command to the control socket of a daemon."""
    program = "ovn-appctl" if name.startswith("ovn") else "ovs-appctl"
    return ask(f"{directory(name)}/{name}.pid", _appctl(run, program, name, command))


def at_socket(run: Run, pidfile: str, socket: str, long: int = LONG) -> DaemonReply:
    """Ask the daemon at a control socket for its version."""
    return ask(pidfile, _appctl(run, "ovs-appctl", socket, "version"), long)
