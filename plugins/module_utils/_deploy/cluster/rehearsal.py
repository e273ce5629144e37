# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check a schema conversion beforehand: its direction, and its result on a copy with a temporary server."""

from __future__ import annotations

import contextlib
import os
import signal

from ..._base.program.run import Run
from ..._base.untrusted_files import read_text
from ..._ovn.tables.releases import parse_version
from .member import run_tool


def is_downgrade(version: str, wanted: str) -> bool:
    """Whether the wanted schema is older than that of the database."""
    return parse_version(wanted) < parse_version(version)


def rehearse(run: Run, program: str, directory: str, database: str, schema: str, timeout: int) -> None:
    """Start a server for the file `copy` in `directory`, convert its database, and stop the server."""
    control, socket, pid_file = (f"{directory}/{name}" for name in ("ctl", "sock", "pid"))
    quiet = ["-vsyslog:off", "-vconsole:off", "-vfile:off"]
    client = ["ovsdb-client", "-t", str(timeout)]
    try:
        run_tool(
            run,
            [
                program,
                "--detach",
                "--no-chdir",
                *quiet,
                f"--pidfile={pid_file}",
                f"--unixctl={control}",
                f"--remote=punix:{socket}",
                f"{directory}/copy",
            ],
        )
        # A new server answers its first request before _Server lists the database, and then `convert` crashes.
        run_tool(run, [*client, "wait", f"unix:{socket}", database, "added"])
        run_tool(run, [*client, "convert", f"unix:{socket}", schema])
    finally:
        _stop(run, control, pid_file)


def _stop(run: Run, control: str, pid_file: str) -> None:
    if not os.path.exists(pid_file):
        return
    pid = int(read_text(pid_file))
    code, dummy, dummy = run(["ovs-appctl", "-T", "10", "-t", control, "exit"])
    if code != 0:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
