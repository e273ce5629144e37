# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Access to the local Open vSwitch database and ovn-controller of this host."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from ..._base.ovsdb.client import Client
from ..._base.program.run import Run
from ..._base.untrusted_files import read_text
from ..._ovn.tables.releases import version_in

DB = "unix:/var/run/openvswitch/db.sock"
PID_FILE = "/var/run/ovn/ovn-controller.pid"
LOCAL_SPEC: dict[str, Any] = {
    "db": {"type": "str", "default": DB},
    "timeout": {"type": "int", "default": 30},
}


@contextmanager
def open_vswitch(params: Mapping[str, Any]) -> Iterator[Client]:
    """Open a connection to the local Open vSwitch database, and close it afterwards."""
    client = Client("Open_vSwitch", [params["db"]], timeout=params["timeout"])
    try:
        yield client
    finally:
        client.close()


def running_release(run: Run) -> str:
    """Return the OVN release that is installed on this host, such as `25.03`, or an empty string."""
    return running_version(run).rpartition(".")[0]


def running_version(run: Run) -> str:
    """Return the version of OVN that is installed on this host, such as `25.03.1`, or an empty string."""
    program = shutil.which("ovn-controller", path=f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:/usr/local/sbin")
    if not program:
        return ""
    _rc, out, _err = run([program, "--version"])
    return version_in(out)


def controller_runs(params: Mapping[str, Any]) -> bool:
    """Return whether ovn-controller of this host is running.

    If `db` is not the default database, it belongs to another one.
    """
    try:
        return params["db"] == DB and os.path.isdir(f"/proc/{int(read_text(PID_FILE))}")
    except (OSError, ValueError):
        return False
