# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the running daemons of OVN and Open vSwitch, their releases, and what takes effect only when they restart."""

from __future__ import annotations

import glob
import os
import re
from collections.abc import Iterable
from typing import Any

from ..._base.program.run import Run
from ..._base.untrusted_files import read_process, read_text
from . import liveness


def daemons(run: Run, directories: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Return the running daemons that have a pidfile in these directories, by the name of the pidfile."""
    found = {}
    for directory in directories:
        for file in sorted(os.listdir(directory)) if os.path.isdir(directory) else []:
            name, extension = os.path.splitext(file)
            if extension == ".pid":
                found[name] = daemon(run, directory, name)
    return {name: state for name, state in found.items() if state}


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
    # The socket names of the OVN database servers have no process id, all others do.
    control = next(
        (path for path in (f"{directory}/{name}.ctl", f"{directory}/{name}.{pid}.ctl") if os.path.exists(path)), ""
    )
    answer = (
        liveness.at_socket(run, f"{directory}/{name}.pid", control)
        if control
        else liveness.DaemonReply(liveness.STOPPED, "")
    )
    release = None if answer.fault else re.search(r"\d+\.\d+(\.\d+)*", answer.text)
    # After a package upgrade, a daemon that has not been restarted runs a program file that has been deleted.
    return {
        "release": release[0] if release else None,
        "replaced": program.endswith(" (deleted)"),
        **({"fault": answer.fault} if answer.fault else {}),
    }


def other_options(pidfile: str, wanted: Iterable[str], pattern: str = "") -> list[str]:
    """Return the options in which a running daemon differs from a command line; empty if it does not run.

    :param pattern: a regular expression for the options that are compared.
    """
    try:
        running = set(read_text(f"/proc/{int(read_text(pidfile))}/cmdline").rstrip("\0").split("\0"))
    except (OSError, ValueError):
        return []
    return sorted(option for option in running ^ set(wanted) if re.match(pattern, option))


def waiting(run: Run, directories: Iterable[str]) -> dict[str, dict[str, list[str]]]:
    """Return the daemons whose systemd unit has had other settings since their start, by the name of the unit."""
    found = {}
    for pidfile in (path for directory in directories for path in sorted(glob.glob(f"{directory}/*.pid"))):
        try:
            process = read_process(int(read_text(pidfile)))
            limits = read_text(f"/proc/{process.pid}/limits")
        except (OSError, ValueError):
            continue  # the daemon has exited without removing its pidfile
        if process.unit:
            settings = run(["systemctl", "show", "--property=ExecStart,LimitNOFILE", process.unit])[1]
            difference = compare(process.argv, limits, settings, read_text("/proc/1/limits"))
            found.update({process.unit.removesuffix(".service"): difference} if difference else {})
    return found


def compare(running: list[str], limits: str, settings: str, possible: str) -> dict[str, list[str]]:
    """Return the options and the file limit in which a process and the settings of its unit differ; empty if there is
    no difference.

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
    wanted = re.search(r"^LimitNOFILE=(\d+)$", settings, re.MULTILINE)
    now, most = (
        int(found[1]) if (found := re.search(r"^Max open files +\d+ +(\d+)", text, re.MULTILINE)) else None
        for text in (limits, possible)
    )
    if wanted and now is not None:
        running = [*running, f"LimitNOFILE={now}"]
        configured.append(f"LimitNOFILE={min(int(wanted[1]), most or int(wanted[1]))}")
    result = {
        "running": [option for option in running if option not in configured],
        "configured": [option for option in configured if option not in running],
    }
    return result if any(result.values()) else {}
