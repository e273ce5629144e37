# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The OpenFlow groups of load balancers in the sandbox: those that are too large for one message, and their
selection methods.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.conversation import Question
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.ip_stack import Host
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import install, running_sandbox

NUMBERS = {"client": 10, "web-1": 11, "web-2": 12}
PORTS = [{"name": name, "addresses": [f"02:00:00:00:01:{number} 10.1.0.{number}"]} for name, number in NUMBERS.items()]
TO_ROUTER = {"name": "web-r", "type": "router", "addresses": ["router"], "options": {"router-port": "r-web"}}
ROUTER = {"name": "r", "ports": [{"name": "r-web", "mac": "02:00:00:00:01:01", "networks": ["10.1.0.1/24"]}]}


def network(*balancers: dict[str, Any]) -> dict[str, Any]:
    switch = {
        "name": "web",
        "load_balancer": [balancer["name"] for balancer in balancers],
        "ports": [*PORTS, TO_ROUTER],
    }
    return {"load_balancers": [*balancers], "logical_switches": [switch], "logical_routers": [ROUTER]}


def allowed(address: str) -> dict[str, Any]:
    return {
        "expect": "allow",
        "from": {"ports": ["client"]},
        "to": {"addresses": [address]},
        "protocol": "tcp",
        "destination_ports": [80],
    }


@pytest.mark.parametrize("release", suites())
@pytest.mark.slow
def test_large_load_balancer(release: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """All its backends work, which no packet proves. Questions about other addresses get their answers."""
    install(release, monkeypatch)
    backends = ",".join(f"10.1.0.11:{port}" for port in range(1000, 2000))
    large = {"name": "large", "protocol": "tcp", "vips": {"10.96.0.1:80": backends}}
    small = {"name": "small", "protocol": "tcp", "vips": {"10.96.0.2:80": "10.1.0.11:80,10.1.0.12:80"}}
    file = tmp_path / "network.json"
    file.write_text(json.dumps(network(large, small)))
    options = {"src": str(file), "answer_by": "packets", "executable": ovn_trace(release)}
    expectations = [allowed("10.1.0.12"), allowed("10.96.0.2"), allowed("10.96.0.1")]
    result = run_module("reachability", {**options, "expectations": expectations}, fails=UNMET, warnings=True)
    assert "checks" in result, result["msg"]
    direct, to_small, to_large = result["checks"]
    assert direct["passed"]
    assert to_small["passed"]
    assert to_large["verdict"] == "unknown"
    assert "at most 512 backends" in to_large["summary"]
    assert "more than 256 paths" in result["simulated_because"]


@pytest.mark.parametrize("release", suites())
def test_selection_fields_apply_after_each_backend_was_tested(release: str) -> None:
    sticky = {
        "name": "sticky",
        "protocol": "tcp",
        "selection_fields": ["ip_src"],
        "vips": {"10.96.0.1:80": "10.1.0.11:80,10.1.0.12:80"},
    }
    hosts = {
        name: [Host(f"02:00:00:00:01:{number}", [f"10.1.0.{number}/24"], ["10.1.0.1"])]
        for name, number in NUMBERS.items()
    }
    question = Question("client", None, "10.96.0.1", "tcp", 80)
    with running_sandbox(release, network(sticky), [*NUMBERS]) as (running, dummy, _layout):
        (paths,) = running.examine(hosts, [question])
        assert {answer.answered_by for answer in paths} == {"web-1", "web-2"}
        answers = running.ask(hosts, [question] * 30)
        assert {answer.answered_by for answer in answers} in ({"web-1"}, {"web-2"})
