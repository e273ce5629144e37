# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses that contradict each other are named by topology, by the modules for single rows, and by
address_conflict_info.

Right networks get no warning.
"""

from __future__ import annotations

import copy
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.checks import addresses
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from ansible_collections.northbound.ovn.tests.support.stored_rows import restore

Row = dict[str, Any]

HERE = Path(__file__).parent
CASES = yaml.safe_load((HERE / "address_conflicts.yml").read_text())
SHOP: Row = CASES["shop"]
# The keys of a case: the module for each of its rows, and their place in a document.
KINDS = {
    "dhcp": ("dhcp_options", "dhcp_options", "", ""),
    "switches": ("logical_switch", "logical_switches", "", ""),
    "routers": ("logical_router", "logical_routers", "", ""),
    "links": ("logical_router_port", "logical_routers", "ports", "router"),
    "ports": ("logical_switch_port", "logical_switches", "ports", "switch"),
    "forwarding": ("forwarding_group", "logical_switches", "forwarding_groups", "switch"),
    "routes": ("logical_router_static_route", "logical_routers", "static_routes", "router"),
    "policies": ("logical_router_policy", "logical_routers", "policies", "router"),
    "balancers": ("load_balancer", "load_balancers", "", ""),
    "nat": ("nat", "logical_routers", "nat", "router"),
}
PARENTS = {"router": "edge", "switch": "web"}


def _tasks(case: Row) -> list[tuple[str, Row]]:
    return [
        (module, {**({parent: PARENTS[parent]} if parent else {}), **row})
        for key, (module, *_place, parent) in KINDS.items()
        for row in case.get(key, ())
    ]


def _document(case: Row) -> Row:
    roots: dict[str, dict[str, Row]] = {}
    for key, (_module, table, branch, parent) in KINDS.items():
        for row in copy.deepcopy(case.get(key, [])):
            name = row.pop(parent, PARENTS[parent]) if parent else row["name"]
            root = roots.setdefault(table, {}).setdefault(name, {"name": name})
            root.update({branch: [*root.get(branch, ()), row]} if parent else row)
    return {table: list(rows.values()) for table, rows in roots.items()}


def _warnings(bench: Bench, module: str, args: Row, check: bool = False) -> list[str]:
    return bench.accepting(module, args, check=check)


def _merging(row: Row) -> Row:
    """Return a task that keeps the other virtual addresses of its load balancer, as the document does."""
    return {**row, "list_action": "add"} if "vips" in row else row


def _shop(bench: Bench) -> None:
    assert not _warnings(bench, "topology", {"owner": "shop", "document": SHOP})


@pytest.mark.parametrize("name", [*CASES["wrong"], *CASES["right"]])
@pytest.mark.slow
def test_all_modules_agree(bench: Bench, name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    case = CASES["wrong"].get(name) or CASES["right"][name]
    _shop(bench)
    args = {"owner": "shop", "prune": False, "document": _document(case)}
    found = _warnings(bench, "topology", args, check=True)
    assert bool(found) == (name in CASES["wrong"]), found
    assert [word for word in case.get("names", ()) if word not in " ".join(found)] == [], found
    assert len(found) == case.get("warnings", bool(found)), found
    monkeypatch.setattr(addresses, "_LARGE", 0)  # a large document uses the rows that the planner has read
    assert _warnings(bench, "topology", args, check=True) == found
    assert [text for module, row in _tasks(case) for text in _warnings(bench, module, _merging(row))] == (
        [] if case.get("beyond_the_switch") else found
    )
    assert bench.module("address_conflict_info", {})["summary"] == found


def test_unchanged_document_repeats_only_its_own_conflicts(bench: Bench) -> None:
    _shop(bench)
    wrong = {"document": _document(CASES["wrong"]["duplicate IP address"])}
    (warning,) = _warnings(bench, "topology", wrong)
    assert _warnings(bench, "topology", wrong) == [warning]
    port = {"name": "web-3", "addresses": ["02:00:00:00:01:13 10.1.0.13"]}
    assert not _warnings(bench, "topology", {"document": _document({"ports": [port]})}, check=True)
    assert not _warnings(bench, "logical_switch_port", {"switch": "web", **port})


def test_assigned_address(bench: Bench) -> None:
    _shop(bench)
    bench.module("logical_switch_port", {"switch": "web", "name": "web-2", "addresses": ["dynamic"]})
    bench.db.ctl("set", "Logical_Switch_Port", "web-2", 'dynamic_addresses="0a:00:00:01:00:02 10.1.0.2"')
    assert not _warnings(bench, "nat", {"router": "edge", **CASES["floating"], "logical_ip": "10.1.0.2"})
    (warning,) = _warnings(
        bench, "logical_switch_port", {"switch": "web", "name": "web-3", "addresses": ["02:00:00:00:01:13 10.1.0.2"]}
    )
    assert 'port "web-2" has the address 10.1.0.2, which port "web-3"' in warning


def test_pruned_rows(bench: Bench) -> None:
    """A new port can take the address of a pruned one. Without it, the floating IP of another owner leads nowhere."""
    _shop(bench)
    floating = {"owner": "other", "only_own": False, "document": _document({"nat": [CASES["floating"]]})}
    (border,) = _warnings(bench, "topology", floating)
    assert "other adds the NAT" in border
    document = copy.deepcopy(SHOP)
    args = {"owner": "shop", "prune": True, "document": document}
    ports = document["logical_switches"][1]["ports"]
    ports[1]["name"] = "db-2"
    assert not _warnings(bench, "topology", args)
    del ports[1]
    (warning,) = _warnings(bench, "topology", args, check=True)
    assert "no port has the address 10.2.0.11 (logical_ip of floating IP 192.0.2.21)" in warning


def test_network_built_step_by_step(bench: Bench) -> None:
    """Services come before their workloads and are removed after them.

    The first run is in check mode, in which each task misses the earlier rows.
    """
    (router,) = SHOP["logical_routers"]
    ports = [{"switch": switch["name"], **port} for switch in SHOP["logical_switches"] for port in switch["ports"]]
    first = {
        "dhcp": SHOP["dhcp_options"],
        "switches": [{"name": switch["name"]} for switch in SHOP["logical_switches"]],
        "routers": [{"name": "edge"}],
        "links": router["ports"],
        "ports": [port for port in ports if "type" in port],
        "routes": router["static_routes"],
        "balancers": [{**SHOP["load_balancers"][0], "routers": ["edge"]}],
        "nat": router["nat"],
    }
    tasks = [*_tasks(first), *_tasks({"ports": [port for port in ports if "type" not in port]})]
    assert all(
        "an earlier task" in text or "does not exist" in text
        for module, row in tasks
        for text in _warnings(bench, module, row, check=True)
    )
    assert not [text for module, row in tasks for text in _warnings(bench, module, row)]
    assert not _warnings(bench, "logical_switch_port", {"name": "web-1", "state": "absent"})


def test_many_equal_conflicts_are_counted(bench: Bench) -> None:
    _shop(bench)
    ports = [{"name": f"vm-{number}", "addresses": [f"02:00:00:00:99:99 10.3.0.{number}"]} for number in range(200)]
    warnings = _warnings(bench, "topology", {"document": _document({"ports": ports})})
    *outside, more, duplicate = warnings
    assert (len(outside), more) == (10, "190 more warnings of this kind")
    assert "and 194 more" in duplicate
    assert max(map(len, warnings)) < 500
    assert len(bench.module("address_conflict_info", {})["conflicts"]) == 201


@pytest.mark.parametrize("switch", ["web", "public"])
def test_task_for_a_port_reads_only_its_switch(bench: Bench, switch: str, monkeypatch: pytest.MonkeyPatch) -> None:
    _shop(bench)
    replies = []
    transact = Client.transact

    def recorded(client: Client, operations: list[Row]) -> list[Row]:
        results = transact(client, operations)
        replies.append(str(results))
        return results

    monkeypatch.setattr(Client, "transact", recorded)
    for host in (30, 31):
        address = f"{'10.1.0' if switch == 'web' else '192.0.2'}.{host}"
        bench.module(
            "logical_switch_port", {"switch": switch, "name": "new", "addresses": [f"02:00:00:00:01:12 {address}"]}
        )
    read = " ".join(replies)
    assert f"edge-{switch}" in read
    assert [
        word for word in ("db-1", "db-edge", "edge-db", "10.2.0.", "192.0.2.20", "192.0.2.80") if word in read
    ] == []


def test_neutron_and_incus(bench: Bench) -> None:
    restore(bench.db, ROOT / "tests/support/northbounds/neutron-and-incus.json")
    assert bench.module("address_conflict_info", {})["conflicts"] == []
    bench.db.ctl(
        "set",
        "Logical_Switch_Port",
        "4a54b118-7d59-4e53-84b1-00e7cdb74aaa",
        'addresses="FA:16:3E:03:B1:D3 10.0.1.21"',
        "port_security=[]",
    )
    assert [conflict["kind"] for conflict in bench.module("address_conflict_info", {})["conflicts"]] == [
        "duplicate IP addresses"
    ]
