# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module stale_chassis with running, stopped and unknown chassis."""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound import running_chassis
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.wait import request_report
from ansible_collections.northbound.ovn.tests.support.ovn import Site, late_chassis
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import TASK_TIMEOUT


@pytest.fixture(params=suites(), name="site")
def _site(request: pytest.FixtureRequest, directory: Path) -> Iterator[Site]:
    """The databases and ovn-northd of a release, a running chassis, and a stopped one with a port."""
    site = Site(directory, request.param)
    try:
        for name in ("hv1", "hv2"):
            site.add(name)
        site.nb.ctl("ls-add", "web", "--", "lsp-add", "web", "web-1")
        site.plug("hv2", "web-1")
        site.until("web-1", "chassis", site.uuid("hv2"))
        site.settle("hv")
        site.chassis["hv2"].controller.kill()
        yield site
    finally:
        site.stop()


def remove(site: Site, name: str, **how: Any) -> Result:
    """Run the module, also on a chassis that has just reported."""
    args = {key: how.pop(key) for key in ("min_age", "release_ports") if key in how}
    remotes = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes}
    return run_module("stale_chassis", {"name": name, "min_age": 0, **remotes, **args}, **how)


def shorten_the_wait_for_reports(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let tasks wait only briefly for a stopped chassis, counted from when the Southbound has their request."""

    def requested_in_the_southbound(*arguments: Any) -> int:
        nb_cfg = request_report(*arguments)
        wait_for(lambda: site.sb.row("SB_Global")["nb_cfg"] >= nb_cfg, "ovn-northd has updated the Southbound")
        return nb_cfg

    monkeypatch.setattr(running_chassis, "request_report", requested_in_the_southbound)
    monkeypatch.setattr(running_chassis, "WAIT_SHARE", 1 / TASK_TIMEOUT)


@pytest.mark.slow
def test_no_minimum_age_with_a_clock_that_is_ahead(site: Site) -> None:
    site.sb.ctl("set", "Chassis_Private", "hv2", f"nb_cfg_timestamp={(int(time.time()) + 3600) * 1000}")
    assert remove(site, "hv2", release_ports=True, check=True)["changed"]


@pytest.mark.slow
def test_remove_only_stopped_chassis(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    before = site.sb.stamp()
    for check in (True, False):
        assert "hv2 last reported" in remove(site, "hv2", min_age=600, check=check, fails="conflict")["msg"]
        assert "hv2 still has ports: web-1" in remove(site, "hv2", check=check, fails="conflict")["msg"]
    assert site.sb.stamp() == before
    assert "hv1 is still running" in remove(site, "hv1", fails="conflict")["msg"]

    shorten_the_wait_for_reports(site, monkeypatch)
    predicted = remove(site, "hv2", release_ports=True, check=True)
    assert len(site.sb.rows("Chassis")) == 2
    done = remove(site, "hv2", release_ports=True)
    assert predicted == done
    assert (done["changed"], done["ports"]) == (True, ["web-1"])
    for table, column in (("Chassis", "name"), ("Chassis_Private", "name"), ("Encap", "chassis_name")):
        assert [row[column] for row in site.sb.rows(table)] == ["hv1"], table
    site.until("web-1", "chassis", ["set", []])
    for check in (True, False):
        assert remove(site, "hv2", check=check)["changed"] is False


def test_partly_removed_chassis(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """Only the row in Chassis was deleted. Tasks that wait for all chassis still wait for this one."""
    late_chassis(site.sb, "hv3")
    site.sb.transact({"op": "delete", "table": "Chassis", "where": [["name", "==", "hv3"]]})
    shorten_the_wait_for_reports(site, monkeypatch)
    assert remove(site, "hv3")["diff"]["before"] == {"Chassis_Private": "hv3"}
    assert sorted(row["name"] for row in site.sb.rows("Chassis_Private")) == ["hv1", "hv2"]


def test_chassis_of_other_daemons(site: Site) -> None:
    late_chassis(site.sb, "far")
    site.sb.transact(
        {
            "op": "update",
            "table": "Chassis",
            "where": [["name", "==", "far"]],
            "row": {"other_config": ["map", [["is-remote", "true"]]]},
        }
    )
    assert "far belongs to ovn-ic" in remove(site, "far", fails="conflict")["msg"]
