# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the daemons of a central host with what the roles ovn_databases and ovn_northd would leave there.

It only reads.
"""

from __future__ import annotations

import hashlib
import os
import shutil
import stat
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ..._base.program.run import Run
from ..._base.untrusted_files import read_file
from ..cluster.listeners import listener_operations, listener_rows, read_listeners, served
from ..cluster.member import database
from ..ovs import daemons as _daemons
from . import host

_RUN_DIRECTORY = "/var/run/ovn"


def files(texts: Mapping[str, str], checksums: Mapping[str, str], links: Mapping[str, str]) -> list[str]:
    """Return the files and links that differ.

    :param texts: the content of each file; an empty one if the file must not exist. Programs have the mode 0755, and
        other files 0644.
    """
    found = host.files(
        {**checksums, **{path: text and hashlib.sha256(text.encode()).hexdigest() for path, text in texts.items()}}
    )
    for path in filter(os.path.isfile, texts):
        mode = stat.S_IMODE(os.stat(path).st_mode)
        if mode != (0o755 if read_file(path).startswith(b"#!") else 0o644):
            found.append(f"{path} has the mode {mode:04o}")
    return found + [
        f"{path} is not a link to {target}"
        for path, target in links.items()
        if not (os.path.islink(path) and os.readlink(path) == target)
    ]


def daemons(run: Run, units: Mapping[str, str]) -> Iterator[str]:
    """Yield the options in which running daemons differ from their units.

    An interrupted run may have written a unit without restarting its daemon.

    :param units: the text of each unit, by the name of its daemon.
    """
    waiting = _daemons.waiting(run, [_RUN_DIRECTORY])
    for name, text in units.items():
        command = text.replace("\\\n", "").rpartition("\nExecStart=")[2].partition("\n")[0].split()
        pidfile = next((word.partition("=")[2] for word in command if word.startswith("--pidfile=")), "")
        others = _daemons.other_options(pidfile, command)
        yield from (f"the running {name} {'lacks' if option in command else 'has'} {option}" for option in others)
        if name in waiting and not others:
            yield f"{name} has settings that take effect when it restarts"


def listeners(
    run: Run, members: Mapping[str, Mapping[str, Any]], wanted: Mapping[str, Iterable[Mapping[str, Any]]]
) -> Iterator[str]:
    """Yield the databases whose running servers have other listeners."""
    for name, member in members.items():
        db = database(name)
        if member["running"] and (
            not served(run, db) or listener_operations(read_listeners(run, db, True), listener_rows(wanted[name]))
        ):
            yield f"the listeners of {name} change"


def labels(run: Run, wanted: list[str]) -> list[str]:
    """Return a difference if SELinux is enabled and lacks one of these lines of `semanage export`."""
    if not wanted or not shutil.which("selinuxenabled") or run(["selinuxenabled"])[0]:
        return []
    known = run(["semanage", "export"])[1].splitlines() if shutil.which("semanage") else []
    return [] if set(wanted) <= set(known) else ["the SELinux labels change"]


def northd(run: Run) -> str:
    """Return the status of ovn-northd, such as `active`; empty if it does not respond."""
    text = run(["ovn-appctl", "--timeout=10", "-t", "ovn-northd", "status"])[1] if shutil.which("ovn-appctl") else ""
    return text.strip().removeprefix("Status: ")
