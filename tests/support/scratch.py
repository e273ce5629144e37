# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the daemons of scratch sites."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path


def daemons_in(directory: Path, name: str = "") -> list[int]:
    """Return the processes whose control socket is in a directory, or below it. With a name, only that daemon."""
    pids = []
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            if f"--unixctl={directory}/{name}".encode() in (process / "cmdline").read_bytes():
                pids.append(int(process.name))
    return sorted(pids)
