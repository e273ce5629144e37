# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waiting for ovn-northd and chassis: the module sync, and the option wait of other modules."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Chassis, Site, late_chassis, northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import Daemon
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT


@pytest.fixture
def ovn(directory: Path, nb: Ovsdb, sb: Ovsdb) -> Iterator[Daemon]:
    """An ovn-northd between the two databases."""
    daemon = northd(directory, nb, sb)
    yield daemon
    daemon.stop()


def run(name: str, nb: Ovsdb, sb: Ovsdb, args: dict[str, Any], **how: Any) -> Result:
    return run_module(name, {"remotes": nb.remotes, "sb_remotes": sb.remotes, **args}, **how)


def names(sb: Ovsdb) -> list[str]:
    return sorted(dict(row["external_ids"][1]).get("name", "") for row in sb.rows("Datapath_Binding"))


def test_wait_for_northd(ovn: Daemon, nb: Ovsdb, sb: Ovsdb) -> None:
    assert run("logical_switch", nb, sb, {"name": "web", "wait": "sb"})["changed"] is True
    assert names(sb) == ["web"]
    reached = nb.row("NB_Global")["nb_cfg"]
    assert nb.row("NB_Global")["sb_cfg"] == reached == 1
    # nothing is written, so the task does not wait for the stopped daemon
    ovn.pause()
    assert run("logical_switch", nb, sb, {"name": "web", "wait": "hv"})["changed"] is False
    assert run("logical_switch", nb, sb, {"name": "app", "wait": "hv"}, check=True)["changed"] is True
    assert nb.row("NB_Global")["nb_cfg"] == reached
    ovn.resume()
    result = run("sync", nb, sb, {"wait": "sb"})
    assert (result["changed"], result["nb_cfg"]) == (False, reached + 1)


def test_check_mode_writes_nothing(ovn: Daemon, nb: Ovsdb, sb: Ovsdb) -> None:
    nb.ctl("--wait=hv", "sync")  # ovn-northd writes to the Northbound, too
    stamp = nb.stamp()
    result = run("sync", nb, sb, {"wait": "sb"}, check=True)
    assert (result["changed"], result["nb_cfg"]) == (False, None)
    assert nb.stamp() == stamp


def test_no_northd(nb: Ovsdb, sb: Ovsdb) -> None:
    for module, args in (("sync", {"wait": "sb"}), ("logical_switch", {"name": "web", "wait": "sb"})):
        result = run(module, nb, sb, {**args, "timeout": EXPIRING_TIMEOUT}, fails="timeout")
        assert result["failure"]["code"] == "timeout"
        assert "ovn-northd" in result["msg"]
    # the row exists: the next run changes nothing and does not wait
    assert run("logical_switch", nb, sb, {"name": "web", "wait": "sb"})["changed"] is False


def test_wait_for_hypervisors(ovn: Daemon, directory: Path, nb: Ovsdb, sb: Ovsdb) -> None:
    chassis = Chassis(directory, sb, "hv1")
    try:
        result = run("sync", nb, sb, {})
        assert nb.row("NB_Global")["hv_cfg"] == result["nb_cfg"]
        assert sb.row("Chassis_Private")["nb_cfg"] == result["nb_cfg"]
    finally:
        chassis.stop()


@pytest.mark.parametrize("release", suites())
@pytest.mark.also_on_sid
def test_chassis_that_do_not_report(directory: Path, release: str) -> None:
    """OVN 25.09 and newer have an option that stops the reports of all chassis."""
    site = Site(directory, release)
    try:
        site.add("hv1", suites()[release])
        site.nb.ctl("set", "NB_Global", ".", "options:enable_chassis_nb_cfg_update=false")
        site.settle()
        silent = release > "25.03"
        for module, args in (("sync", {}), ("logical_switch", {"name": "web"})):
            result = run(
                module, site.nb, site.sb, {**args, "wait": "hv"}, fails="chassis do not report" if silent else ""
            )
            assert not silent or (result["failure"]["code"], "use wait: sb" in result["msg"]) == ("invalid_value", True)
        assert run("logical_switch", site.nb, site.sb, {"name": "app", "wait": "sb"})["changed"] is True
    finally:
        site.stop()


def timed_out(module: str, nb: Ovsdb, sb: Ovsdb, args: dict[str, Any], late: str) -> dict[str, Any]:
    """Let a task time out. While the message lacks `late` or names hv1, running daemons were slow and get more time."""
    for timeout in (1, 4, 16, 64):
        nb.transact({"op": "delete", "table": "Logical_Switch", "where": []})  # only a change waits
        result = run(module, nb, sb, {**args, "timeout": timeout}, fails="timeout")
        if late in result["msg"] and not re.search(r"\bhv1\b", result["msg"]):
            break
    return result


def test_late_chassis_are_named(ovn: Daemon, directory: Path, nb: Ovsdb, sb: Ovsdb) -> None:
    chassis = Chassis(directory, sb, "hv1")
    try:
        late_chassis(sb, "sleepy")
        for module, args in (("sync", {"wait": "hv"}), ("logical_switch", {"name": "web", "wait": "hv"})):
            result = timed_out(module, nb, sb, args, "sleepy")
            assert result["failure"]["code"] == "timeout"
            assert "sleepy" in result["msg"]
            assert "sleepy" in result["failure"]["details"]
            assert "hv1" not in result["msg"]
        assert run("sync", nb, sb, {"wait": "sb"})["changed"] is False
    finally:
        chassis.stop()


def test_many_late_chassis_stay_readable(ovn: Daemon, nb: Ovsdb, sb: Ovsdb) -> None:
    for number in range(30):
        late_chassis(sb, f"hv{number:02}", f"192.0.2.{number + 1}")
    result = timed_out("sync", nb, sb, {}, "hv00")
    assert "hv00" in result["msg"]
    assert "10 more" in result["msg"]
    assert result["failure"]["details"].count("hv") == 30


def test_unreachable_southbound(ovn: Daemon, directory: Path, nb: Ovsdb, sb: Ovsdb) -> None:
    late_chassis(sb, "sleepy")
    absent = f"unix:{directory}/absent.sock"
    result = timed_out("sync", nb, sb, {"sb_remotes": [absent]}, absent)
    assert result["failure"]["code"] == "timeout"
    assert absent in result["msg"]


def test_missing_global_row(nb: Ovsdb, sb: Ovsdb) -> None:
    nb.wipe(init=False)
    result = run("sync", nb, sb, {"timeout": EXPIRING_TIMEOUT}, fails="not_found")
    assert "NB_Global" in result["msg"]
