# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guards of the apply playbook, on real daemons. Its steps run in this process, so a test can act between them."""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import ConnectFailed
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.responsive import wait_for_others
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository import change
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.task import RepositoryTask
from ansible_collections.northbound.ovn.tests.support.ovn import Site, late_chassis
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import nbctl, simulation
from ansible_collections.northbound.ovn.tests.support.sandboxes import install
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT

CONNECTS = [{"from": {"ports": ["web-1"]}, "to": {"ports": ["web-2"]}, "expect": "allow"}]


def shop(**second_port: Any) -> dict[str, Any]:
    ports = [{"name": f"web-{number}", "addresses": [f"02:00:00:00:00:0{number} 10.1.0.{number}"]} for number in (1, 2)]
    ports[1].update(second_port)
    return {"logical_switches": [{"name": "web", "ports": ports}]}


CHANGED = shop(external_ids={"note": "changed"})


def runs_of(site: Site, document: dict[str, Any]) -> RepositoryRuns:
    runs = RepositoryRuns(site.nb, site.sb, site.directory)
    runs.documents["shop"] = document
    runs.test_options = simulation(site)
    return runs


def apply(site: Site, document: dict[str, Any], *meanwhile: str, fails: str = "", **settings: Any) -> None:
    """Just before the write, another team runs the ovn-nbctl commands in `meanwhile`."""
    runs = runs_of(site, document)
    if meanwhile:
        runs.before_write = lambda: nbctl(site, *meanwhile)
    runs.apply(fails, **{"wait": "sb", **settings})


def second_port(site: Site) -> dict[str, Any]:
    return site.nb.row("Logical_Switch_Port", ["name", "==", "web-2"])


@pytest.fixture
def site(directory: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    release = max(suites())
    install(release, monkeypatch)
    site = Site(directory, release)
    apply(site, shop())
    yield site
    site.stop()


def test_unreviewed_change_is_not_written(site: Site) -> None:
    apply(site, CHANGED, digests="0123456789ab", fails="the change is not the reviewed one")
    assert "note" not in dict(second_port(site)["external_ids"][1])


def test_manual_change_after_the_plan_is_not_overwritten(site: Site) -> None:
    apply(site, CHANGED, "lsp-set-addresses web-2 unknown", fails="digest")
    assert second_port(site)["addresses"] == "unknown"


def test_failed_test_on_the_site_rolls_back(site: Site) -> None:
    other_team = ("pg-add other web-2", "acl-add other to-lport 2000 ip drop")
    apply(site, CHANGED, *other_team, expectations=CONNECTS, fails="The test on the site failed")
    assert "note" not in dict(second_port(site)["external_ids"][1])


def test_same_change_that_another_run_rolls_back_is_no_success(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    other = runs_of(site, CHANGED)
    runs = runs_of(site, CHANGED)
    runs.before_write = other.apply

    def undo_and_wait(*arguments: Any) -> int:
        nbctl(site, "remove Logical_Switch_Port web-2 external_ids note")
        return wait_for_others(*arguments)

    monkeypatch.setattr(change, "wait_for_others", undo_and_wait)
    assert not runs.apply("but it was rolled back or replaced since", wait="sb").changed


def test_error_during_the_test_is_no_failed_test(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    runs = runs_of(site, CHANGED)

    def cannot_test(*_arguments: Any) -> None:
        raise ConnectFailed("cannot connect")

    runs.before_write = lambda: monkeypatch.setattr(RepositoryTask, "test", cannot_test)
    answer = runs.apply("The expectations could not be tested on the site", expectations=CONNECTS, wait="sb")
    assert "shop: the change was rolled back." in answer.lines
    assert "Correct the document" not in answer.lines[-1]


def test_lost_binding_rolls_back(site: Site) -> None:
    site.add("h1")
    site.plug("h1", "web-2")
    site.until("web-2", "chassis", site.uuid("h1"))
    moved = shop(options={"iface-id-ver": "another interface"})
    apply(site, moved, expectations=CONNECTS, wait="hv", fails="no longer bound to a chassis")
    site.until("web-2", "chassis", site.uuid("h1"))


def test_only_own(site: Site) -> None:
    crm = {"logical_switches": [{"name": "crm"}]}
    run_module("topology", {"remotes": site.nb.remotes, "owner": "crm", "document": crm})
    document = shop()
    acl = {"direction": "to-lport", "priority": 7, "match": "ip", "action": "allow"}
    document["logical_switches"].append({"name": "crm", "acls": [acl]})
    apply(site, document, fails="add -e ovn_apply_only_own=false")
    assert site.nb.rows("ACL") == []


def test_prune_limit(site: Site) -> None:
    document = shop()
    document["logical_switches"][0]["ports"].pop()
    apply(site, document, prune_limit="20%", fails="prune_limit: 20% of")
    assert len(site.nb.rows("Logical_Switch_Port")) == 2
    apply(site, document, prune_limit="50%")
    assert site.nb.row("Logical_Switch_Port")["name"] == "web-1"


def test_chassis_that_is_down_blocks_nothing(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(change, "_PATIENCE", 1)
    late_chassis(site.sb, "powered-off")
    answer = runs_of(site, CHANGED).apply(wait="hv")
    assert [line for line in answer.lines if "already unresponsive" in line and line.endswith(": powered-off")]
    assert "note" in dict(second_port(site)["external_ids"][1])


@pytest.mark.slow
def test_chassis_that_stops_after_the_write_is_waited_for_once(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    waits = []

    def wait_briefly(northbound: Client, *arguments: Any) -> int:
        waits.append(arguments)
        late_chassis(site.sb, "crashed", "192.0.2.201")
        northbound.deadline = time.monotonic() + EXPIRING_TIMEOUT
        return wait_for_others(northbound, *arguments)

    monkeypatch.setattr(change, "_PATIENCE", 1)
    monkeypatch.setattr(change, "wait_for_others", wait_briefly)
    late_chassis(site.sb, "powered-off")
    answer = runs_of(site, CHANGED).apply("The change was not confirmed to be in effect: wait: ", wait="hv")
    assert "powered-off" not in answer.lines[0]
    assert "shop: the change was rolled back." in answer.lines
    assert "The rollback is in the Northbound, but not confirmed to be in effect." in answer.lines
    assert len(waits) == 1
