# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A backup server, which replicates the active one, in the info modules and in the backup script."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.database_host import DB, DatabaseHost, standalone
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, schemas
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT


def state(host: DatabaseHost) -> str:
    """Return what both modules say of the server."""
    member = run_module(
        "internal_ovsdb_member_info",
        {"databases": [DB], "run_directory": str(host.directory), "data_directory": str(host.directory)},
    )
    found = {member["members"][DB]["replication"], host.module("ovsdb_cluster_info")["cluster"]["replication"]}
    return "/".join(sorted(found))


def back_up(host: DatabaseHost) -> int:
    """Return the exit code of the backup script."""
    command = ["sh", str(ROOT / "roles/ovn_databases/files/ovn-backup.sh"), DB, str(host.directory / "kept"), "7"]
    return subprocess.run(
        command,
        env={**os.environ, "OVN_RUNDIR": str(host.directory)},
        capture_output=True,
        timeout=COMMAND_TIMEOUT,
        check=False,
    ).returncode


@pytest.mark.slow
def test_backup_server(directory: Path) -> None:
    active, backup = (standalone(directory / name, schemas("ovn-nb")[0]) for name in ("c1", "c2"))
    try:
        assert state(backup) == "active"
        active.insert("web")
        active.stop()
        backup.appctl("ovsdb-server/set-active-ovsdb-server", f"unix:{active.socket}")
        backup.appctl("ovsdb-server/connect-active-ovsdb-server")
        wait_for(lambda: state(backup) == "disconnected", "the backup server has no contact")
        assert back_up(backup) == 1, "its data may be old"

        active.start()
        wait_for(lambda: state(backup) == "replicating", "the backup server replicates the active one")
        assert "web" in backup.rows("Logical_Switch")
        assert (state(active), back_up(backup)) == ("active", 0)
    finally:
        active.stop()
        backup.stop()
