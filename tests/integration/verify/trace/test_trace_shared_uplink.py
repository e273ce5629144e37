# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Traces on an uplink with several IPv6 routers."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install


@pytest.mark.parametrize("release", suites())
def test_only_one_router_asks_for_a_neighbor(release: str, monkeypatch: pytest.MonkeyPatch) -> None:
    install(release, monkeypatch)

    def link(port: str) -> dict[str, object]:
        return {"name": f"to-{port}", "type": "router", "addresses": ["router"], "options": {"router-port": port}}

    routers = []
    for number in (1, 2, 3):
        port = {"name": f"up{number}", "mac": f"02:00:00:00:00:0{number}", "networks": [f"2001:db8::{number}/64"]}
        routers.append({"name": f"r{number}", "ports": [port]})
    routers[0]["ports"].append({"name": "inside", "mac": "02:00:00:00:01:01", "networks": ["fd00::1/64"]})
    switches = [
        {"name": "public", "ports": [link("up1"), link("up2"), link("up3")]},
        {"name": "lan", "ports": [link("inside"), {"name": "vm", "addresses": ["02:00:00:00:01:05 fd00::5"]}]},
    ]
    # The small hop limit bounds the trace if the routers do ask each other.
    packet = {"from": "vm", "to": "2001:db8::99", "protocol": "tcp", "destination_port": 80, "ttl": 5}
    result = run_module(
        "trace_info", {"document": {"logical_routers": routers, "logical_switches": switches}, **packet}
    )
    assert [step["datapath"] for step in result["steps"] if step["stage"] == "lr_in_arp_request"] == ["r1"]
