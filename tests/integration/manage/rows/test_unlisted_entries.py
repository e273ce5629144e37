# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a user has deleted from a task or a document does not stay in effect, and nothing else is deleted."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.steps import Bench

WEB, SSH = "192.0.2.80:80", "[2001:db8::80]:22"
BALANCER = ("load_balancer", "Load_Balancer", "vips", {WEB: "10.1.0.11:80"}, {SSH: "[2001:db8::b]:22"})
RECORDS = ("dns", "DNS", "records", {"www": "10.1.0.11"}, {"retired": "10.1.0.12"})
GATEWAYS = [{"chassis_name": "gw1", "priority": 2}, {"chassis_name": "gw2", "priority": 1}]
each_map = pytest.mark.parametrize(("module", "table", "column", "kept", "other"), [BALANCER, RECORDS])
Map = dict[str, Any]


def _stored(bench: Bench, table: str, column: str) -> Map:
    (row,) = bench.db.rows(table)
    return dict(row[column][1])


@each_map
def test_single_table_module(bench: Bench, module: str, table: str, column: str, kept: Map, other: Map) -> None:
    bench.module(module, {"name": "a", column: kept | other})
    bench.refused(module, {"name": "a", column: kept}, *other, '"*": null', "list_action: add", code="ambiguous")
    clear_intents: list[Map] = [
        {},
        {column: kept | other},
        {column: kept, "list_action": "add"},
        {column: {}, "list_action": "add"},
        {column: {}, "list_action": "remove"},
        {column: dict.fromkeys(["192.0.2.99:1" if column == "vips" else "none"])},
    ]
    for task in clear_intents:
        assert not bench.module(module, {"name": "a", **task})["changed"]
    bench.module(module, {"name": "a", column: {**kept, "*": None}})
    assert _stored(bench, table, column) == kept


@each_map
def test_tasks_share_a_row(bench: Bench, module: str, table: str, column: str, kept: Map, other: Map) -> None:
    bench.module(module, {"name": "a", column: other})
    bench.refused(module, {"name": "a", column: kept}, '"*": keep')
    bench.module(module, {"name": "a", column: {**kept, "*": "keep"}})
    edited = {key: value.replace(".11", ".77") for key, value in kept.items()}
    bench.module(module, {"name": "a", column: {**edited, "*": "keep"}})
    assert not bench.module(module, {"name": "a", column: {"*": "keep"}})["changed"]
    assert _stored(bench, table, column) == edited | other


@pytest.mark.parametrize(
    ("module", "column", "some", "both"),
    [
        ("load_balancer", "vips", BALANCER[3], BALANCER[3] | BALANCER[4]),
        ("load_balancer", "vips", {WEB: "10.1.0.11:80"}, {WEB: "10.1.0.11:80,10.1.0.12:80"}),
        ("load_balancer", "switches", ["web"], ["web", "db"]),
        ("dns", "records", RECORDS[3], RECORDS[3] | RECORDS[4]),
        ("dns", "records", {"www": "10.1.0.11"}, {"www": "10.1.0.11 10.1.0.12"}),
        ("address_set", "addresses", ["10.9.0.1"], ["10.9.0.1", "10.9.0.2"]),
        ("port_group", "ports", ["one"], ["one", "two"]),
        ("ha_chassis_group", "ha_chassis", [GATEWAYS[0]], GATEWAYS),
    ],
)
def test_removal_that_lists_only_some_entries(bench: Bench, module: str, column: str, some: Any, both: Any) -> None:
    bench.both("ls-add web", "ls-add db", "lsp-add web one", "lsp-add web two")
    task = {"name": "a", column: both}
    bench.module(module, task)
    bench.refused(module, {"name": "a", column: some, "state": "absent"}, "1 of the 2 entries", code="ambiguous")
    bench.refused(module, {"name": "a", column: type(some)(), "state": "absent"}, "0 of the 2 entries")
    assert bench.module(module, {"name": "a", column: some, "list_action": "remove"})["changed"]
    bench.module(module, task)
    assert bench.module(module, {**task, "state": "absent"})["changed"]


def test_row_with_an_invalid_entry(bench: Bench) -> None:
    bench.db.ctl("create", "Load_Balancer", "name=a", "vips:www=x", "vips:10.9.0.1=10.1.0.1", "vips:10.9.0.2=10.1.0.2")
    vips = {"www": "x", "10.9.0.1": "10.1.0.7"}
    bench.refused("load_balancer", {"name": "a", "vips": vips}, "10.9.0.2", code="ambiguous")
    assert bench.module("load_balancer", {"name": "a", "vips": vips | {"10.9.0.2": "10.1.0.2"}}, warnings=True)[
        "changed"
    ]


def test_row_module(bench: Bench) -> None:
    bench.db.ctl("lb-add", "a", "10.9.0.1", "10.1.0.1")
    vips = {"10.9.0.2": "10.1.0.2"}
    task = {"table": "Load_Balancer", "where": {"name": "a"}, "columns": {"vips": vips}}
    bench.refused("row", task, "10.9.0.1", code="ambiguous")
    bench.module("row", {**task, "list_action": "add"})
    assert len(_stored(bench, "Load_Balancer", "vips")) == 2
    bench.module("row", {**task, "columns": {"vips": {**vips, "*": None}}})
    assert _stored(bench, "Load_Balancer", "vips") == vips


@pytest.mark.parametrize(
    ("options", "keeping", "removal"),
    [
        ({}, {"prune": False}, '"*": null'),
        ({"owner": "shop"}, {"prune": False}, "exact: true"),
        ({"owner": "shop", "prune": True}, {"exact": False}, "exact: true"),
    ],
)
def test_entries_in_a_document(bench: Bench, options: Map, keeping: Map, removal: str) -> None:
    def task(records: Map) -> Map:
        return {**options, "backup": False, "document": {"dns": [{"name": "a", "records": records}]}}

    bench.module("topology", task({"www": "10.1.0.11", "retired": "10.1.0.12"}))
    bench.refused("topology", task({"WWW.": "10.1.0.11"}), "(retired)", removal, f"{next(iter(keeping))}: false")
    assert not bench.module("topology", task({"www": "10.1.0.11"}) | keeping)["changed"]
    bench.module("topology", task({"www": "10.1.0.11", "*": None}))
    assert _stored(bench, "DNS", "records") == {"www": "10.1.0.11"}


def test_owner_loses_only_its_own_entries_in_a_shared_row(bench: Bench, tmp_path: Path) -> None:
    def task(*names: str, **options: Any) -> Map:
        document = {"dns": [{"name": "a", "records": dict.fromkeys(names, "10.1.0.11")}]}
        return {"owner": "shop", "backup_dir": str(tmp_path), "document": document, **options}

    bench.module("dns", {"name": "a", "records": {"theirs": "10.2.0.1"}})
    bench.module("topology", task("www", "retired"), warnings=True)
    bench.refused("topology", task("www"), "(retired)", "exact: true")
    bench.module("topology", task("www", exact=True), warnings=True)
    assert _stored(bench, "DNS", "records").keys() == {"theirs", "www"}
    bench.module("topology", {"owner": "shop", "backup_dir": str(tmp_path), "undo": True}, warnings=True)
    assert _stored(bench, "DNS", "records").keys() == {"theirs", "www", "retired"}


@pytest.mark.parametrize("batch", [None, 1])
def test_rows_of_an_owner(bench: Bench, batch: int | None) -> None:
    def task(*ports: str, groups: tuple[str, ...] = ("all",)) -> Map:
        document = {
            "logical_switches": [{"name": "web", "ports": [{"name": port} for port in ports]}, {"name": "app"}],
            "load_balancer_groups": [{"name": group} for group in groups],
        }
        return {"owner": "shop", "backup": False, "batch": batch, "document": document}

    bench.module("topology", task("a"))
    bench.db.ctl("lsp-add", "web", "by-hand")
    assert bench.module("topology", task("a", "b"))["changed"]
    bench.refused("topology", task("a"), "(Logical_Switch_Port b)", "prune: true", "prune: false")
    bench.refused("topology", task("a", "b", groups=()), "(Load_Balancer_Group all)")
    for partial in ({"prune": False}, {"exact": False}):
        assert not bench.module("topology", task("a") | partial)["changed"]
    assert bench.module("topology", {**task("a"), "prune": True})["counts"]["removed"] == {"Logical_Switch_Port": 1}
