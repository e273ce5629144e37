# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backends, mappings and health checks of a load balancer stay in step."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.runner import warning_codes
from ansible_collections.northbound.ovn.tests.support.steps import Bench, Step

MODULE = "load_balancer"
VIP, OTHER = "10.9.0.1:80", "[2001:db8::1]:80"
MAPPINGS = {"10.1.0.11": "a:10.1.0.2", "[2001:db8:1::b]": "a:[2001:db8:1::2]"}
WWW: dict[str, Any] = {
    "name": "www",
    "vips": {VIP: "10.1.0.11:80", OTHER: "[2001:db8:1::b]:80"},
    "ip_port_mappings": MAPPINGS,
    "health_checks": [{"vip": VIP}, {"vip": OTHER}],
}


@pytest.fixture(autouse=True)
def _balancer(bench: Bench) -> None:
    bench.both("ls-add web", "lsp-add web a", "lsp-add web b")
    bench.module(MODULE, WWW)


def _checked(bench: Bench) -> set[str]:
    return {row["vip"] for row in bench.db.rows("Load_Balancer_Health_Check")}


def _document(**balancer: Any) -> dict[str, Any]:
    return {"prune": False, "document": {"load_balancers": [{"name": "www", **balancer}]}}


@pytest.mark.parametrize(
    ("vips", "entry"),
    [
        ({VIP: "10.1.0.12:80"}, '"10.1.0.12": "PORT:SOURCE_ADDRESS"'),
        ({OTHER: "[2001:db8:1::c]:80"}, '"[2001:db8:1::c]": "PORT:[SOURCE_ADDRESS]"'),
    ],
)
def test_backend_needs_a_mapping(bench: Bench, vips: dict[str, str], entry: str) -> None:
    bench.refused(MODULE, {"name": "www", "vips": vips, "list_action": "add"}, entry, code="stopped")
    bench.refused("topology", _document(vips=vips), entry, code="stopped")
    bench.refused("topology", _document(**WWW | {"name": "new", "vips": WWW["vips"] | vips}), entry, code="stopped")
    row = {"table": "Load_Balancer", "where": {"name": "www"}, "columns": {"vips": vips}, "list_action": "add"}
    bench.refused("row", row, entry, code="stopped")


def test_mapping_of_a_backend_is_not_removed(bench: Bench) -> None:
    bench.refused(MODULE, {"name": "www", "ip_port_mappings": {}}, "10.1.0.11", code="stopped")
    assert bench.module(MODULE, {"name": "www", "ip_port_mappings": {}, "health_checks": []})["changed"]


def test_ovn_ignores_the_checks_of_sctp(bench: Bench) -> None:
    bench.module(MODULE, {"name": "www", "ip_port_mappings": {}, "protocol": "sctp"}, warnings=True)
    bench.refused(MODULE, {"name": "www", "protocol": "tcp"}, "10.1.0.11", code="stopped")


def test_mappings_of_removed_backends(bench: Bench) -> None:
    mapping = {"10.1.0.12": "b:10.1.0.2"}
    backend = {"name": "www", "vips": {VIP: "10.1.0.12:80"}}
    both = {"ip_port_mappings": MAPPINGS | mapping}
    bench.run(
        MODULE,
        [
            Step({**backend, "ip_port_mappings": mapping, "list_action": "add"}, row=both),
            Step({**backend, "list_action": "remove"}, row=both),
            Step({**backend, "list_action": "add"}, row=both),
            Step({**backend, "ip_port_mappings": mapping, "list_action": "remove"}, row={"ip_port_mappings": MAPPINGS}),
            Step({**backend, "ip_port_mappings": mapping, "list_action": "add"}, row=both),
            Step(WWW, row={"ip_port_mappings": MAPPINGS}),
        ],
    )


@pytest.mark.parametrize(
    "task",
    [
        {"vips": {"[2001:DB8:0::1]:80": None}},
        {"vips": {VIP: "10.1.0.11:80", "*": None}},
        {"vips": {OTHER: None}, "health_checks": [{"vip": VIP}], "list_action": "add"},
    ],
)
def test_health_check_goes_with_its_virtual_address(bench: Bench, task: dict[str, Any]) -> None:
    bench.run(MODULE, [Step({"name": "www", **task})])
    assert _checked(bench) == {VIP}


def test_document_removes_the_health_check_and_undo_restores_it(bench: Bench, tmp_path: Path) -> None:
    owner = {"owner": "shop", "backup": True, "backup_dir": str(tmp_path)}
    bench.module("topology", _document(vips={OTHER: None}) | owner, warnings=True)
    assert _checked(bench) == {VIP}
    bench.module("topology", {**owner, "undo": True}, warnings=True)
    assert _checked(bench) == {VIP, OTHER}


@pytest.mark.parametrize("command", ["remove Load_Balancer www ip_port_mappings 10.1.0.11", f"lb-del www {VIP}"])
def test_existing_gap_stops_nothing(bench: Bench, command: str) -> None:
    bench.db.ctl(*command.split())
    edited = bench.module(MODULE, {"name": "www", "options": {"reject": True}}, warnings=True)
    assert warning_codes(edited) == ["health_check_incomplete"]
    another_gap = {"name": "www", "vips": {OTHER: "[2001:db8:1::c]:80"}, "list_action": "add"}
    bench.refused(MODULE, another_gap, "1::c]", code="stopped")

    document = bench.module("topology_info", {})["document"]
    bench.db.ctl("lb-del", "www")
    bench.module("topology", {"document": document}, warnings=True)
    assert bench.module("topology_info", {})["document"] == document
    bench.module("topology", {"document": document, "owner": "shop", "adopt": True}, warnings=True)
    assert _checked(bench) == {VIP, OTHER}
