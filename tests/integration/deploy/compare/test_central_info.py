# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The internal_central_info module on a host with a real database server, in its own mount namespace."""

from __future__ import annotations

import os
import shlex
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.module_server import ModuleServer
from ansible_collections.northbound.ovn.tests.support.ovsdb import answers, free_port
from ansible_collections.northbound.ovn.tests.support.process import Daemon
from ansible_collections.northbound.ovn.tests.support.programs import program, schemas
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module

DB = "OVN_Northbound"


class Host:
    """A central host whose /run/ovn and /var/lib/ovn are one directory of the test."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.listener = {"targets": [f"ptcp:{free_port()}:127.0.0.1"], "role": "", "inactivity_probe": 60000}
        self.server: Daemon | None = None
        script = f"""
            for parent in /run /var/lib; do
                mount -t tmpfs tmpfs $parent
                mkdir $parent/ovn
                mount --bind {shlex.quote(str(directory))} $parent/ovn
            done
            exec "$@"
        """
        self.modules = ModuleServer(["unshare", "--user", "--map-root-user", "--mount", "sh", "-ec", script, "sh"])

    def start(self) -> None:
        """Create the Northbound as the role does, and serve it."""
        directories = {"data_directory": str(self.directory), "run_directory": str(self.directory)}
        database = {"database": DB, "schema": str(schemas("ovn-nb")[0]), "listeners": [self.listener], "create": True}
        run_module("internal_ovsdb_member", {**database, **directories})
        socket = self.directory / "ovnnb_db.sock"
        command = [
            program("ovsdb-server"),
            f"--unixctl={self.directory}/ovnnb_db.ctl",
            f"--remote=punix:{socket}",
            "--remote=db:Local_Config,Config,connections",
            self.directory / "ovnnb_db.db",
            self.directory / "ovnnb_listeners.db",
        ]
        self.server = Daemon(command, self.directory, "server", lambda: answers(socket))

    def info(self, **options: Any) -> Result:
        args = {"listeners": {DB: [self.listener]}, "backup_directory": str(self.directory / "backups"), **options}
        result = self.modules.run({"name": "internal_central_info", "args": args, "check": True}, dict(os.environ))
        assert result["changed"] is False
        return result


@pytest.fixture
def host(directory: Path) -> Iterator[Host]:
    host = Host(directory)
    yield host
    host.modules.stop()
    if host.server:
        host.server.stop()


def test_new_running_and_stopped_host(host: Host) -> None:
    new = host.info()
    assert (new["new"], new["backed_up"], new["members"][DB]["storage"]) == (True, False, "none")
    host.start()
    member = host.info()["members"][DB]
    assert (member["storage"], member["running"]) == ("standalone", True)
    host.server.stop()
    stopped = host.info()
    assert (stopped["new"], stopped["members"][DB]["running"]) == (False, False)


def test_differences(host: Host) -> None:
    host.start()
    file = host.directory / "settings"
    file.write_text("wanted")
    file.chmod(0o644)
    settings = {"files": {str(file): "wanted"}, "addresses": ["127.0.0.1"]}
    assert "central" not in host.info(**settings)["differences"]

    file.write_text("edited")
    host.listener["inactivity_probe"] = 61000
    assert host.info(**settings)["differences"]["central"] == [f"{file} differs", f"the listeners of {DB} change"]
    assert host.info(**settings, partial=True)["differences"] is None
