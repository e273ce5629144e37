# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each code with the level `stop` or `error` stops the tasks that cause it, and no others.

Add the cases of a new code to stopping_codes.yml.
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.project.warning_codes import LEVELS
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_codes
from ansible_collections.northbound.ovn.tests.support.steps import Bench

Task = dict[str, dict[str, Any]]  # the arguments by the name of the module, as in a playbook

CASES = yaml.safe_load((Path(__file__).parent / "stopping_codes.yml").read_text())
STOPPING = [code for code, level in LEVELS.items() if level == "stop"]
# The place of a module's row in a document: the option with its parent, and the parent's list.
BRANCHES = {
    "acl": ("switch", "acls"),
    "logical_router_policy": ("router", "policies"),
    "logical_router_port": ("router", "ports"),
    "logical_router_static_route": ("router", "static_routes"),
    "logical_switch_port": ("switch", "ports"),
    "nat": ("router", "nat"),
}
LISTS = {"switch": "logical_switches", "router": "logical_routers", "dhcp_options": "dhcp_options", "dns": "dns"}
DUPLICATE = "02:00:00:00:01:13 10.1.0.11"


def _stopped_cases() -> Iterator[Any]:
    for code, cases in CASES["stopped"].items():
        marks = [pytest.mark.also_on_sid] if code in CASES["since"] else []
        for name in cases:
            yield pytest.param(code, name, marks=marks)


def _document(module: str, row: dict[str, Any]) -> dict[str, Any]:
    if module not in BRANCHES:
        return {LISTS.get(module.removeprefix("logical_"), f"{module}s"): [row]}
    parent, branch = BRANCHES[module]
    options = {option: value for option, value in row.items() if option != parent}
    return {LISTS[parent]: [{"name": row[parent], branch: [options]}]}


def _run(bench: Bench, writer: str, task: Task, accepted: Any = (), **how: Any) -> dict[str, Any]:
    ((module, row),) = task.items()
    if writer == "topology":
        module, row = writer, {"document": _document(module, row)}
    return bench.module(module, {**row, "accept_warnings": accepted}, warnings=True, **how)


def _prepare(bench: Bench, tasks: list[Task]) -> None:
    bench.module("topology", {"document": CASES["site"]})
    for task in tasks:
        _run(bench, "module", task, STOPPING)


def _with_ticket(task: Task) -> Task:
    ((module, row),) = task.items()
    if module == "load_balancer_group":  # it has no external_ids
        return task
    return {module: {**row, "external_ids": {"ticket": "7"}}}


@pytest.mark.parametrize("writer", ["module", "topology"])
@pytest.mark.parametrize(("code", "name"), list(_stopped_cases()))
def test_stopped(bench: Bench, code: str, name: str, writer: str) -> None:
    *earlier, task = CASES["stopped"][code][name]
    if not bench.has(CASES["since"].get(code, "22.03")):
        assert "needs OVN" in _run(bench, "module", earlier[0], fails=None)["msg"]
        return
    _prepare(bench, earlier)
    stamp = bench.db.stamp()
    for check in (True, False):
        result = _run(bench, writer, task, check=check, fails="stopped")
        assert set(warning_codes(result)) == {code}
    if LEVELS[code] == "error":
        _run(bench, writer, task, [code], fails="stopped")
    assert bench.db.stamp() == stamp
    if LEVELS[code] == "error":
        return

    entries = yaml.safe_load(result["msg"].rpartition("accept_warnings: ")[2])
    assert _run(bench, writer, task, entries)["changed"]
    assert not _run(bench, writer, task)["changed"]
    assert _run(bench, writer, _with_ticket(task))["changed"] == (_with_ticket(task) != task)
    export = bench.export()
    export["logical_switches"].append({"name": "unrelated", "ports": [{"name": "other", "addresses": [DUPLICATE]}]})
    assert bench.module("topology", {"document": export}, warnings=True)["changed"]


@pytest.mark.parametrize("writer", ["module", "topology"])
@pytest.mark.parametrize("name", CASES["allowed"])
def test_allowed(bench: Bench, name: str, writer: str) -> None:
    *earlier, task = CASES["allowed"][name]
    _prepare(bench, earlier)
    assert _run(bench, writer, task)["changed"]


@pytest.mark.parametrize("batch", [None, 1])
def test_a_document_swaps_addresses(bench: Bench, batch: int | None) -> None:
    _prepare(bench, [])
    _router, one, other = CASES["site"]["logical_switches"][0]["ports"]
    ports = [{**one, "addresses": other["addresses"]}, {**other, "addresses": one["addresses"]}]
    document = {"logical_switches": [{"name": "web", "ports": ports}]}
    assert bench.module("topology", {"document": document, "batch": batch})["changed"]


def test_renaming_causes_no_conflict(bench: Bench) -> None:
    _prepare(bench, CASES["stopped"]["duplicate_address"]["IP address of a port"])
    uuid = bench.module("logical_switch_port", {"name": "copy"})["uuid"]
    result = bench.module("logical_switch_port", {"uuid": uuid, "name": "renamed"}, warnings=True)
    assert (result["changed"], warning_codes(result)) == (True, ["duplicate_address"])


@pytest.mark.parametrize(
    ("code", "table", "name", "columns"),
    [
        ("duplicate_address", "Logical_Switch_Port", "web-2", {"addresses": [DUPLICATE]}),
        ("tunnel_key_taken", "Logical_Router", "edge", {"options": {"requested-tnl-key": "77"}}),
        ("vip_ignored", "Load_Balancer", "www", {"options": {"template": "true"}}),
    ],
)
def test_row(bench: Bench, code: str, table: str, name: str, columns: dict[str, Any]) -> None:
    _prepare(bench, [])
    arguments = {"table": table, "where": {"name": name}, "columns": columns}
    stamp = bench.db.stamp()
    for check in (True, False):
        assert warning_codes(bench.module("row", arguments, check=check, warnings=True, fails="stopped")) == [code]
    assert bench.db.stamp() == stamp
    assert bench.module("row", {**arguments, "accept_warnings": [code]}, warnings=True)["changed"]


def test_port_pool(nb, sb) -> None:
    databases = {"remotes": nb.remotes, "sb_remotes": sb.remotes}
    run_module("topology", {"remotes": nb.remotes, "document": CASES["site"]})
    pool = {**databases, "name": "pods", "switch": "public", "chassis": ["h1"], "size": 1}
    run_module("port_pool", {**pool, "addresses": "192.0.2.100-192.0.2.109"})
    floating = {**pool, "addresses": "192.0.2.20-192.0.2.29"}
    stamp = nb.stamp()
    for check in (True, False):
        result = run_module("port_pool", floating, check=check, warnings=True, fails="stopped")
        assert warning_codes(result) == ["duplicate_address"]
    assert nb.stamp() == stamp
    assert run_module("port_pool", {**floating, "accept_warnings": ["duplicate_address"]}, warnings=True)["changed"]
    assert run_module("port_pool", {**floating, "size": 2})["changed"]


@pytest.mark.parametrize("writer", ["network", "apply"])
def test_network(nb, sb, tmp_path, writer: str) -> None:
    """The raw rows of a definition can take the address of a workload."""
    runs = RepositoryRuns(nb, sb, tmp_path)

    def run(workloads: list[str], accepted: list[str], **how: Any) -> None:
        network = {
            "name": "shop",
            "subnets": {"web": {"cidr": "10.1.0.0/24"}},
            "workloads": {"web-1": {"address": "10.1.0.11"}, **{name: {} for name in workloads}},
            "document": {
                "logical_switches": [{"name": "shop-web", "ports": [{"name": "x", "addresses": [DUPLICATE]}]}]
            },
        }
        if writer == "network":
            databases = {"remotes": nb.remotes, "sb_remotes": sb.remotes}
            run_module("network", {**databases, **network, "accept_warnings": accepted}, warnings=True, **how)
        else:
            runs.commit(network)
            runs.options["accepted"] = accepted
            runs.apply(**how)

    run([], [], fails="duplicate_address")
    assert nb.rows("Logical_Switch") == []
    run([], ["duplicate_address"])
    run(["web-2"], [])
    assert len(nb.rows("Logical_Switch_Port")) == 4
