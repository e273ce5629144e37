# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of the daemons on a real hypervisor, and with an ovn-northd whose program was replaced."""

from __future__ import annotations

import datetime
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module

SILENT = {"running": False, "release": None, "replaced": False, "status": None}


@pytest.fixture(name="host")
def _host(directory: Path, sb: Ovsdb) -> Iterator[IsolatedChassis]:
    host = IsolatedChassis(directory, sb, "h1")
    yield host
    host.stop()


@pytest.mark.slow
def test_chassis(host: IsolatedChassis, sb: Ovsdb) -> None:
    ahead = datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(hours=1)

    def info() -> Result:
        arguments = {"directory": str(host.directory), "now": ahead.strftime("%Y-%m-%dT%H:%M:%S.%f")}
        return host.module("internal_host_info", {"name": "daemons", "arguments": arguments})

    wait_for(lambda: info()["daemons"]["ovn-controller"]["status"] == "connected", "ovn-controller is connected")
    found = info()
    release = run(program("ovn-controller"), "--version").split()[1]
    assert found["daemons"]["ovn-northd"] == SILENT
    assert found["daemons"]["ovn-controller"] == {
        "running": True,
        "release": release,
        "replaced": False,
        "status": "connected",
    }
    assert found["daemons"]["ovs-vswitchd"] == {
        "running": True,
        "release": run(program("ovs-vswitchd"), "--version").splitlines()[0].split()[-1],
        "replaced": False,
        "status": None,
    }
    assert (found["system_id"], found["encap_ips"]) == ("h1", ["127.0.0.1"])
    assert 3600 <= found["clock"] < 3700
    assert 0 < found["disk_free"] <= 100
    sb.stop()
    wait_for(
        lambda: info()["daemons"]["ovn-controller"]["status"] == "not connected",
        "the lost connection to the Southbound is reported",
    )
    host.controller.stop()
    assert info()["daemons"]["ovn-controller"] == SILENT


def test_replaced_program(directory: Path, nb: Ovsdb, sb: Ovsdb, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("OVN_RUNDIR", str(directory))
    copy = directory / "ovn-northd"
    shutil.copy2(program("ovn-northd"), copy)
    pidfile = directory / "ovn-northd.pid"
    command = [str(copy), f"--pidfile={pidfile}", f"--ovnnb-db={nb.unix}", f"--ovnsb-db={sb.unix}"]
    northd = Daemon(command, directory, "northd", pidfile.exists)
    try:
        commands = {"ovn-northd": [*command[:-1], "--n-threads=4"], "ovn-ic": ["ovn-ic"]}
        args = {"commands": commands}
        wait_for(
            lambda: run_module("internal_daemon_info", args)["daemons"]["ovn-northd"]["status"] == "active",
            "ovn-northd is active",
        )
        found = run_module("internal_daemon_info", args)
        missing = {"db": f"unix:{directory}/none", "arguments": {"directory": str(directory / "none")}}
        host = run_module("internal_host_info", {"name": "daemons", **missing})
        assert (host["system_id"], host["encap_ips"], host["clock"], host["disk_free"]) == (None, [], None, None)
        assert found["daemons"]["ovn-northd"]["replaced"] is False
        wait_for(
            lambda: run_module("internal_daemon_info", args)["daemons"]["ovn-northd"]["disconnected"] == [],
            "ovn-northd is connected",
        )
        assert found["others"] == {"ovn-northd": ["--n-threads=4", command[-1]]}
        assert run_module("internal_daemon_info", {"commands": {"ovn-northd": command}})["others"] == {}
        shutil.copy2(copy, directory / "new")
        (directory / "new").replace(copy)
        assert run_module("internal_daemon_info", args)["daemons"]["ovn-northd"]["replaced"] is True
    finally:
        northd.stop()


def test_invalid_time() -> None:
    options = {"name": "daemons", "arguments": {"now": "noon"}}
    assert "write it as" in run_module("internal_host_info", options, fails="invalid_value")["msg"]


def test_northd_without_its_northbound(directory: Path, sb: Ovsdb, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("OVN_RUNDIR", str(directory))
    pidfile = directory / "ovn-northd.pid"
    command = [
        program("ovn-northd"),
        f"--ovnnb-db=unix:{directory}/none",
        f"--ovnsb-db={sb.unix}",
        f"--pidfile={pidfile}",
    ]
    northd = Daemon(command, directory, "northd", pidfile.exists)
    try:
        wait_for(
            lambda: (
                run_module("internal_daemon_info", {})["daemons"]["ovn-northd"].get("disconnected")
                == ["OVN_Northbound"]
            ),
            "only one connection is missing",
        )
    finally:
        northd.stop()
