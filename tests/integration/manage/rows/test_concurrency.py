# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Many concurrent runs: no duplicate rows, no lost changes, and no failed runs."""

from __future__ import annotations

import threading
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.concurrent_runs import run_concurrently
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
from ansible_collections.northbound.ovn.tests.support.steps import Bench

RUNS = 20


@pytest.mark.slow
def test_twenty_runs_create_the_same_network(bench: Bench) -> None:
    remotes = {"remotes": bench.db.remotes}
    acl = {"switch": "web", "direction": "to-lport", "action": "drop"}
    checked = {"health_checks": [{"vip": "10.9.0.1:80"}], "ip_port_mappings": {"10.1.0.11": "web-1:10.1.0.2"}}
    tasks: list[tuple[str, dict[str, Any]]] = [
        ("logical_switch", {"name": "web", "other_config": {"subnet": "10.1.0.0/24"}}),
        ("logical_switch_port", {"switch": "web", "name": "web-1", "addresses": ["02:00:00:00:00:01 10.1.0.11"]}),
        ("logical_switch_port", {"switch": "web", "name": "web-2", "addresses": ["02:00:00:00:00:02 10.1.0.12"]}),
        ("acl", {**acl, "priority": 1, "match": "ip4"}),
        ("acl", {**acl, "priority": 2, "match": "ip6", "log": True}),
        ("port_group", {"name": "web", "ports": ["web-1", "web-2"]}),
        ("logical_router", {"name": "edge"}),
        ("nat", {"router": "edge", "type": "snat", "external_ip": "192.0.2.10", "logical_ip": "10.1.0.0/24"}),
        ("load_balancer", {"name": "www", "vips": {"10.9.0.1:80": "10.1.0.11:80"}, "switches": ["web"], **checked}),
    ]
    results = run_concurrently([[(name, {**remotes, **args}) for name, args in tasks] for dummy in range(RUNS)])
    for number, (name, args) in enumerate(tasks):
        changed = [run[number]["changed"] for run in results]
        assert changed.count(True) == 1, f"{name} {args}: {changed}"
        assert len({run[number]["uuid"] for run in results}) == 1
    tables = {
        "Logical_Switch": 1,
        "Logical_Switch_Port": 2,
        "ACL": 2,
        "Port_Group": 1,
        "NAT": 1,
        "Load_Balancer": 1,
        "Load_Balancer_Health_Check": 1,
    }
    assert {table: len(bench.db.rows(table)) for table in tables} == tables


@pytest.mark.slow
def test_twenty_runs_add_to_one_switch(bench: Bench) -> None:
    bench.db.ctl("ls-add", "web")
    remotes = {"remotes": bench.db.remotes}
    ports = [{**remotes, "switch": "web", "name": f"p{number}"} for number in range(RUNS)]
    run_concurrently([[("logical_switch_port", port)] for port in ports])
    assert len(bench.db.row("Logical_Switch")["ports"][1]) == RUNS
    run_concurrently([[("logical_switch_port", {**port, "state": "absent"})] for port in ports])
    assert bench.db.rows("Logical_Switch_Port") == []


def test_twenty_runs_set_a_key_each(bench: Bench) -> None:
    bench.db.ctl("ls-add", "web")
    args = {"remotes": bench.db.remotes, "name": "web"}
    run_concurrently(
        [[("logical_switch", {**args, "external_ids": {f"key{number}": number}})] for number in range(RUNS)]
    )
    assert len(bench.db.row("Logical_Switch")["external_ids"][1]) == RUNS


def test_ten_runs_create_while_ten_remove(bench: Bench) -> None:
    """Half of the runs remove the rows that the others create. All remaining rows are complete."""
    remotes = {"remotes": bench.db.remotes}
    make = [
        ("logical_switch", {**remotes, "name": "web"}),
        ("logical_switch", {**remotes, "name": "web", "external_ids": {"a": "b"}}),
    ]
    clear = [("logical_switch", {**remotes, "name": "web", "state": "absent"})] * 2
    run_concurrently([make if number % 2 else clear for number in range(RUNS)])
    assert len(bench.db.rows("Logical_Switch")) <= 1


def _create_change_and_remove(number: int, remotes: dict[str, Any]) -> list[tuple[str, dict[str, Any]]]:
    """In one process, create, change and remove children, and change rows that all processes share."""
    port = {**remotes, "switch": "web"}
    mine = [{**port, "name": f"p{number}-{index}"} for index in range(3)]
    rule = {**remotes, "switch": "web", "direction": "to-lport", "action": "drop", "additional": True}
    return [
        *(("logical_switch_port", {**one, "addresses": ["unknown"]}) for one in mine),
        ("acl", {**rule, "priority": number, "match": "ip4"}),
        ("acl", {**rule, "priority": 1000, "match": "ip6", "external_ids": {f"key{number}": "made"}}),
        ("logical_switch_port", {**port, "name": "common", "options": {f"vif-plug:key{number}": "made"}}),
        ("logical_switch_port", {**mine[0], "addresses": [f"02:00:00:00:00:{number:02x}"], "external_ids": {"a": "b"}}),
        ("logical_switch_port", {**mine[1], "state": "absent"}),
        ("acl", {**rule, "priority": number, "match": "ip4", "log": True}),
        ("acl", {**rule, "priority": 1000, "match": "ip6", "external_ids": {f"key{number}": "changed"}}),
        ("acl", {**rule, "priority": number, "match": "ip4", "state": "absent" if number % 2 else "present"}),
        ("port_group", {**remotes, "name": f"g{number}", "ports": [mine[0]["name"], mine[2]["name"]]}),
        ("logical_switch_port", {**mine[2], "state": "absent"}),
    ]


@pytest.mark.nightly
def test_twenty_runs_change_children_of_one_switch(bench: Bench) -> None:
    bench.db.ctl("ls-add", "web")
    results = run_concurrently(
        [_create_change_and_remove(number, {"remotes": bench.db.remotes}) for number in range(RUNS)]
    )
    for position, (module, args) in enumerate(_create_change_and_remove(0, {})):
        if module == "logical_switch_port" and "state" in args:  # the removals
            assert all(run[position]["changed"] for run in results)

    ports = {row["name"]: row for row in bench.db.rows("Logical_Switch_Port")}
    assert set(ports) == {"common", *(f"p{number}-0" for number in range(RUNS))}
    assert all(ports[f"p{number}-0"]["addresses"] == f"02:00:00:00:00:{number:02x}" for number in range(RUNS))
    keys = {f"key{number}" for number in range(RUNS)}
    assert dict(ports["common"]["options"][1]) == {f"vif-plug:{key}": "made" for key in keys}

    acls = {row["priority"]: row for row in bench.db.rows("ACL")}
    assert sorted(acls) == [*range(0, RUNS, 2), 1000]
    assert len(bench.db.rows("ACL")) == len(acls), "there are no duplicates"
    assert all(row["log"] for priority, row in acls.items() if priority != 1000)
    assert dict(acls[1000]["external_ids"][1]) == dict.fromkeys(keys, "changed")

    switch = bench.db.row("Logical_Switch")
    assert (len(switch["ports"][1]), len(switch["acls"][1])) == (len(ports), len(acls))
    groups = bench.db.rows("Port_Group")
    assert {row["name"]: row["ports"] for row in groups} == {
        f"g{number}": ports[f"p{number}-0"]["_uuid"] for number in range(RUNS)
    }


@pytest.mark.slow
def test_contradictory_runs(bench: Bench) -> None:
    """If two switches claim a port, one of them gets it, and the other runs fail with its location."""
    for number in range(RUNS):
        bench.db.ctl("ls-add", f"s{number}")
    args = {"remotes": bench.db.remotes, "name": "wanted"}
    results = run_concurrently(
        [[("logical_switch_port", {**args, "switch": f"s{number}"})] for number in range(RUNS)], fails=None
    )
    made = [run[0] for run in results if not run[0].get("failed")]
    assert len(made) == 1
    assert len(bench.db.rows("Logical_Switch_Port")) == 1
    for (result,) in results:
        assert result in made or (result["failure"]["code"] == "conflict" and "is already in switch s" in result["msg"])


@pytest.mark.slow
def test_leader_killed_during_two_hundred_writes(directory: Path) -> None:
    cluster = Cluster(directory, schemas("ovn-nb")[0])
    try:
        common = {"remotes": cluster.remotes}
        tasks = []
        for number in range(4):
            names = [f"w{number}-{index}" for index in range(25)]
            switches = [("logical_switch", {**common, "name": name}) for name in names]
            ports = [("logical_switch_port", {**common, "switch": name, "name": name}) for name in names]
            tasks.append([*switches, *ports])
        killer = threading.Thread(target=_kill_leader_after, args=(cluster, 30))
        killer.start()
        results = run_concurrently(tasks)
        killer.join()
        assert all(result["changed"] for run in results for result in run), "each run succeeded and created its row"
        for table in ("Logical_Switch", "Logical_Switch_Port"):
            names = sorted(row["name"] for row in cluster.rows(table))
            assert names == sorted(f"w{number}-{index}" for number in range(4) for index in range(25)), (
                "each row exists once"
            )
    finally:
        cluster.stop()


def _kill_leader_after(cluster: Cluster, rows: int) -> None:
    leader = cluster.leader()
    wait_for(lambda: len(cluster.rows("Logical_Switch")) >= rows, "the first switches exist")
    leader.daemon.kill()


@pytest.mark.parametrize("column", ["name", "external_ids"])
def test_change_between_reading_and_writing(bench: Bench, column: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Another client writes just before the transaction.

    The guard prevents the write, and the second plan includes the change.
    """
    from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client

    bench.db.ctl("ls-add", "web", "--", "set", "Logical_Switch", "web", "external_ids:ours=old")
    writes = []
    transact = Client.transact

    def with_concurrent_write(self: Client, operations: list[dict[str, Any]]) -> list[dict[str, Any]]:
        if any(operation["op"] in ("insert", "update", "mutate") for operation in operations):
            writes.append(operations)
            if len(writes) == 1 and column == "name":
                bench.db.ctl("ls-add", "app")
            elif len(writes) == 1:
                bench.db.ctl("set", "Logical_Switch", "web", "external_ids:ours=theirs", "external_ids:other=key")
        return transact(self, operations)

    monkeypatch.setattr(Client, "transact", with_concurrent_write)
    if column == "name":
        result = bench.module("logical_switch", {"name": "app"})
        assert result["changed"] is False
        assert len(bench.db.rows("Logical_Switch", ["name", "==", "app"])) == 1
    else:
        result = bench.module("logical_switch", {"name": "web", "external_ids": {"ours": "new"}})
        assert result["changed"] is True
        assert result["diff"]["before"]["external_ids"] == {"ours": "theirs", "other": "key"}
        assert dict(bench.db.row("Logical_Switch")["external_ids"][1]) == {"ours": "new", "other": "key"}
        assert len(writes) == 2
