# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Named rows keep their effect when one run of apply moves them to another owner, or two tasks create them again."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.time_limit import wait_until
from ansible_collections.northbound.ovn.plugins.module_utils._manage.effects import ineffective
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound import lost_groups
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.wait import wait_for
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_texts

pytestmark = pytest.mark.also_on_sid

SWITCH = {"name": "main", "ports": [{"name": "db-1", "addresses": ["02:00:00:00:00:12 10.63.0.12"]}]}
DROP = {"direction": "to-lport", "priority": 1000, "match": "outport == @servers && tcp.dst == 22", "action": "drop"}
STAYING = {"address_sets": [{"name": "partners", "addresses": ["10.63.9.1"]}]}
MOVING = {
    "port_groups": {"name": "servers", "ports": ["db-1"], "acls": [DROP]},
    "address_sets": {"name": "admins", "addresses": ["10.63.8.1"]},
    "meters": {"name": "logs", "unit": "pktps", "bands": [{"rate": 10}]},
    "load_balancers": {"name": "web", "vips": {"10.63.0.100:80": ["10.63.0.12:80"]}, "switches": ["main"]},
}


@pytest.fixture(name="site")
def _site(directory: Path) -> Iterator[Site]:
    site = Site(directory, max(suites()))
    yield site
    site.stop()


def compiled(site: Site) -> dict[str, list[str]]:
    """The Southbound's rows, without uuids."""
    columns = {
        "Port_Group": ("name", "ports"),
        "Address_Set": ("name", "addresses"),
        "Meter": ("name", "unit"),
        "Load_Balancer": ("name", "vips"),
        "Logical_Flow": ("table_id", "priority", "match", "actions"),
    }
    return {
        table: sorted(str([row[name] for name in names]) for row in site.sb.rows(table))
        for table, names in columns.items()
    }


def with_row(document: dict[str, Any], key: str) -> dict[str, Any]:
    return {**document, key: [*document.get(key, []), MOVING[key]]}


@pytest.mark.parametrize("key", MOVING)
def test_row_moves_to_another_owner_and_back(site: Site, key: str) -> None:
    runs = RepositoryRuns(site.nb, site.sb, site.directory)
    blue = {"logical_switches": [SWITCH]}
    runs.documents = {"blue": blue, "red": with_row(STAYING, key)}
    runs.apply(wait="sb", only_own=False)
    before = compiled(site)
    groups = [row["_uuid"] for row in site.nb.rows("Port_Group")]

    runs.documents = {"blue": with_row(blue, key), "red": STAYING}
    runs.apply(wait="sb", only_own=False)
    assert compiled(site) == before
    assert [row["_uuid"] for row in site.nb.rows("Port_Group")] == groups
    runs.drift()

    runs.undo("blue", "red", only_own=False)
    site.settle()
    assert compiled(site) == before


def owning(name: str, *groups: str) -> dict[str, Any]:
    """A document with port groups, whose address set changes with them."""
    address_set = {"name": name, "external_ids": {"groups": " ".join(groups)}}
    return {"address_sets": [address_set], "port_groups": [{"name": group} for group in groups]}


@pytest.mark.parametrize(
    "groups",
    [
        {"a": ["one", "two"], "b": [], "c": ["three"]},
        {"a": ["one"], "b": ["two", "three"], "c": []},
        {"a": ["one", "two"], "b": ["three"], "c": []},
        {"a": [], "b": ["one"], "c": ["two", "three"]},
    ],
)
def test_new_owner_has_other_changes(site: Site, groups: dict[str, list[str]]) -> None:
    runs = RepositoryRuns(site.nb, site.sb, site.directory)
    first = {"a": owning("a", "one"), "b": owning("b", "two"), "c": owning("c", "three")}
    runs.documents = first
    runs.apply()
    before = {row["name"]: row["_uuid"] for row in site.nb.rows("Port_Group")}

    runs.documents = {owner: owning(owner, *names) for owner, names in groups.items()}
    runs.apply(only_own=False)
    assert {row["name"]: row["_uuid"] for row in site.nb.rows("Port_Group")} == before
    runs.drift()

    runs.undo(*(owner for owner in first if runs.documents[owner] != first[owner]), only_own=False)
    runs.documents = first
    runs.drift()


def test_exchange_of_rows_is_refused(site: Site) -> None:
    runs = RepositoryRuns(site.nb, site.sb, site.directory)
    runs.documents = {"a": owning("a", "one"), "b": owning("b", "two")}
    runs.apply()

    runs.documents = {"a": owning("a", "two"), "b": owning("b", "one")}
    runs.apply(only_own=False, fails="move those of one owner in each run")
    assert len(site.nb.rows("Port_Group")) == 2


def test_task_notices_a_group_that_ovn_northd_has_lost(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """The daemon is busy until the task waits for it. Only some releases then lose the group."""
    site.nb.ctl("--wait=sb", "ls-add", "main", "--", "lsp-add", "main", "db-1", "--", "pg-add", "servers", "db-1")
    site.northd.pause()
    site.nb.ctl("pg-del", "servers")

    def resume_and_wait(*arguments: Any) -> None:
        site.northd.resume()
        wait_for(*arguments)

    monkeypatch.setattr(ineffective, "wait_for", resume_and_wait)
    task = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes, "wait": "sb"}
    result = run_module("port_group", {**task, "name": "servers", "ports": ["db-1"]}, warnings=True)
    is_lost = not site.sb.rows("Port_Group")
    assert any("inc-engine/recompute" in text for text in warning_texts(result)) is is_lost


def test_unchanged_task_notices_a_lost_group(site: Site) -> None:
    document = {"logical_switches": [SWITCH], "port_groups": [{"name": "servers", "ports": ["db-1"]}]}
    task = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes, "document": document}
    run_module("topology", {**task, "wait": "sb"})
    site.northd.pause()
    site.nb.ctl("pg-del", "servers")
    run_module("topology", {**task, "wait": "none"})
    site.northd.resume()
    site.settle()
    result = run_module("topology", {**task, "wait": "sb"}, warnings=True)
    is_lost = not site.sb.rows("Port_Group")
    assert not result["changed"]
    assert any("inc-engine/recompute" in text for text in warning_texts(result)) is is_lost


def test_lost_group_is_reported_when_the_southbound_becomes_slow(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    site.nb.ctl("--wait=sb", "ls-add", "main", "--", "lsp-add", "main", "db-1", "--", "pg-add", "servers", "db-1")
    site.northd.pause()
    site.sb.transact({"op": "delete", "table": "Port_Group", "where": []})
    northbound, southbound = site.nb.client(), site.sb.client()

    def wait_without_replies(*arguments: Any) -> None:
        southbound.deadline = 0
        with site.sb.daemon.stalled():
            wait_until(*arguments)

    monkeypatch.setattr(lost_groups, "wait_until", wait_without_replies)
    with closing(northbound), closing(southbound):
        assert lost_groups.lost_port_groups(northbound, southbound) == ["servers"]
    site.northd.resume()


def test_unchanged_apply_notices_a_lost_group(site: Site) -> None:
    runs = RepositoryRuns(site.nb, site.sb, site.directory)
    runs.documents = {"blue": with_row({"logical_switches": [SWITCH]}, "port_groups")}
    runs.apply(wait="sb")
    runs.apply(wait="sb")
    assert runs.repeated == []

    site.northd.pause()
    site.sb.transact({"op": "delete", "table": "Port_Group", "where": []})
    runs.apply(wait="sb")
    site.northd.resume()
    assert runs.repeated == ["port_group_lost"] * (max(suites()) >= "25.09")
