# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the running daemons of OVN and Open vSwitch, their releases, and what takes effect only when they restart."""

from __future__ import annotations

import glob
import os
import re
from collections.abc import Iterable, Sequence
from typing import Any, Optional

from ..._base.program.run import Run
from ..._base.untrusted_files import read_process, read_text
from ..._ovn.tables.releases import version_in
from ..difference import Difference, DifferenceKind
from . import liveness


def daemons(run: Run, directories: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Return the running daemons that have a pidfile in these directories, by the name of the pidfile."""
    states = {}
    for directory in directories:
        if not os.path.isdir(directory):
            continue
        for file in sorted(os.listdir(directory)):
            name, extension = os.path.splitext(file)
            if extension == ".pid":
                states[name] = daemon(run, directory, name)
    return {name: state for name, state in states.items() if state}


def daemon(run: Run, directory: str, name: str) -> dict[str, Any]:
    """Return the release of a daemon and whether its program file has been replaced.

    If the daemon does not respond, the release is `None`, and `fault` tells why. The result is empty if the daemon does
    not run.
    """
    try:
        pid = int(read_text(f"{directory}/{name}.pid"))
        program = os.readlink(f"/proc/{pid}/exe")
    except (OSError, ValueError):
        return {}  # the daemon has exited without removing its pidfile
    # After a package upgrade, a daemon that has not been restarted runs a program file that has been deleted.
    replaced = program.endswith(" (deleted)")
    reply = _ask_for_version(run, directory, name, pid)
    if reply.fault:
        return {"release": None, "replaced": replaced, "fault": reply.fault}
    return {"release": version_in(reply.text) or None, "replaced": replaced}


def _ask_for_version(run: Run, directory: str, name: str, pid: int) -> liveness.DaemonReply:
    # The socket names of the OVN database servers have no process id, all others do.
    for socket in (f"{directory}/{name}.ctl", f"{directory}/{name}.{pid}.ctl"):
        if os.path.exists(socket):
            return liveness.at_socket(run, f"{directory}/{name}.pid", socket)
    return liveness.DaemonReply(liveness.STOPPED, "")


def other_options(pidfile: str, wanted: Iterable[str], pattern: str = "") -> list[str]:
    """Return the options in which a running daemon differs from a command line; empty if it does not run.

    :param pattern: a regular expression for the options that are compared.
    """
    try:
        running = set(read_text(f"/proc/{int(read_text(pidfile))}/cmdline").rstrip("\0").split("\0"))
    except (OSError, ValueError):
        return []
    return sorted(option for option in running ^ set(wanted) if re.match(pattern, option))


def option_differences(name: str, command: Sequence[str], pidfile: str = "", pattern: str = "") -> list[Difference]:
    """Return a difference for each of the `other_options` of a daemon.

    :param pidfile: needed if the command names none.
    """
    for word in command:
        if word.startswith("--pidfile="):
            pidfile = word.partition("=")[2]
    differences = []
    for option in other_options(pidfile, command, pattern):
        kind = DifferenceKind.OPTION_MISSING if option in command else DifferenceKind.OPTION_UNWANTED
        differences.append(Difference(kind, name, option))
    return differences


def waiting(run: Run, directories: Iterable[str]) -> dict[str, dict[str, list[str]]]:
    """Return the daemons whose systemd unit has had other settings since their start, by the name of the unit."""
    pidfiles = []
    for directory in directories:
        pidfiles += sorted(glob.glob(f"{directory}/*.pid"))
    differences = {}
    for pidfile in pidfiles:
        try:
            process = read_process(int(read_text(pidfile)))
            limits = read_text(f"/proc/{process.pid}/limits")
        except (OSError, ValueError):
            continue  # the daemon has exited without removing its pidfile
        if process.unit:
            settings = run(["systemctl", "show", "--property=ExecStart,LimitNOFILE", process.unit])[1]
            difference = compare(process.argv, limits, settings, read_text("/proc/1/limits"))
            if difference:
                differences[process.unit.removesuffix(".service")] = difference
    return differences


def compare(running: list[str], limits: str, settings: str, possible: str) -> dict[str, list[str]]:
    """Return the options and the file limit in which a process and its unit differ; empty if there are none.

    A unit that starts its daemon through another program, as those of the packages do, is not compared.

    :param running: the command line of the process.
    :param limits: `/proc/PID/limits`.
    :param settings: the output of `systemctl show` for the properties ExecStart and LimitNOFILE.
    :param possible: the limits of systemd itself, which may not be able to grant more.
    """
    start = re.search(r"^ExecStart=.* argv\[\]=(.*?) ; ", settings, re.MULTILINE)
    configured = start[1].split(" ") if start else []
    if running[:1] != configured[:1]:
        return {}
    limit_of_unit = re.search(r"^LimitNOFILE=(\d+)$", settings, re.MULTILINE)
    limit_of_process = _max_open_files(limits)
    if limit_of_unit and limit_of_process is not None:
        wanted = int(limit_of_unit[1])
        granted = min(wanted, _max_open_files(possible) or wanted)
        running = [*running, f"LimitNOFILE={limit_of_process}"]
        configured.append(f"LimitNOFILE={granted}")
    result = {
        "running": [option for option in running if option not in configured],
        "configured": [option for option in configured if option not in running],
    }
    return result if any(result.values()) else {}


def _max_open_files(limits: str) -> Optional[int]:
    """Return the hard limit in `/proc/PID/limits`; `None` if there is none."""
    line = re.search(r"^Max open files +\d+ +(\d+)", limits, re.MULTILINE)
    return int(line[1]) if line else None
