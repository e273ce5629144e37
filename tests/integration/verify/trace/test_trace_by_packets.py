# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module trace where real packets and ovn-trace do not agree, or only packets know the answer."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.integration.verify.reachability.test_reachability_by_packets import (
    ROUTER,
    acl,
    expect,
)
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

Result = dict[str, Any]
GATEWAY = "02:00:00:00:04:01"


def hosts(switch: str, network: int) -> list[Result]:
    """Return three ports."""
    return [
        {"name": f"{switch}-{number}", "addresses": [f"02:00:00:00:0{network}:1{number} 10.{network}.0.1{number}"]}
        for number in (1, 2, 3)
    ]


NETWORK = {
    "load_balancers": [{"name": "www", "protocol": "tcp", "vips": {"10.3.0.100:80": "10.3.0.12:80"}}],
    # It may open connections, and accepts none.
    "port_groups": [
        {
            "name": "quiet",
            "ports": ["lab-1"],
            "acls": [acl("inport == @quiet", "allow-related", 2, "from-lport"), acl("outport == @quiet && ip", "drop")],
        },
        {
            "name": "mute",
            "ports": ["lab-3"],
            "acls": [
                acl("inport == @mute && udp", "drop", 2, "from-lport"),
                acl("outport == @mute", "allow-stateless", 2),
            ],
        },
    ],
    "logical_switches": [
        {
            "name": "lab",
            "load_balancer": ["www"],
            "ports": [{"name": "lab-r", **ROUTER, "options": {"router-port": "r-lab"}}, *hosts("lab", 3)],
        },
        {"name": "far", "ports": [{"name": "far-r", **ROUTER, "options": {"router-port": "r-far"}}, *hosts("far", 4)]},
    ],
    "logical_routers": [
        {
            "name": "r",
            "ports": [
                {"name": "r-lab", "mac": "02:00:00:00:03:01", "networks": ["10.3.0.1/24"]},
                {"name": "r-far", "mac": GATEWAY, "networks": ["10.4.0.1/32"]},
            ],
            # The router knows every host by a route, and asks the switch for its MAC address.
            "static_routes": [
                {"ip_prefix": f"10.4.0.1{number}/32", "nexthop": f"10.4.0.1{number}", "output_port": "r-far"}
                for number in (1, 2, 3)
            ],
        }
    ],
}


@pytest.fixture(name="options", params=suites())
def _options(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Result:
    install(request.param, monkeypatch)
    path = tmp_path / "network.json"
    path.write_text(json.dumps(NETWORK))
    return {"src": str(path), "executable": ovn_trace(request.param)}


@pytest.mark.slow
def test_answer_in_a_known_connection(options: Result) -> None:
    found = run_module("trace_info", {**options, "from": "lab-1", "to": "10.3.0.1"})
    assert (found["verdict"], found["answer"], found["connects"]) == ("answered", "echo", True)
    assert (found["answered_by"], found["simulated_because"]) == ("packets", None)
    assert (
        run_module("trace_info", {**options, "from": "lab-1", "to": "10.3.0.1", "answer_by": "simulation"})["connects"]
        is None
    )


def test_lost_reply(options: Result) -> None:
    found = run_module(
        "trace_info", {**options, "from": "lab-2", "to": "lab-3", "protocol": "udp", "destination_port": 53}
    )
    assert (found["verdict"], found["connects"]) == ("delivered", False)
    assert found["summary"].startswith(
        "lab-2 to lab-3: the request arrived at lab-3, but its reply was lost: dropped in switch lab"
    )
    assert found["decided_by"]["row"]["of"]["name"] == "mute"


def test_request_that_the_switch_answers(options: Result) -> None:
    """Only a simulation has packets for a chosen MAC address."""
    found = run_module("trace_info", {**options, "from": "far-2", "to": "far-3", "destination_mac": GATEWAY})
    assert (found["verdict"], found["answered_by"]) == ("unresolved", "simulation")
    assert found["simulated_because"].startswith("destination_mac: only a simulation has such packets")


@pytest.mark.slow
def test_load_balancer_that_no_router_announces(options: Result) -> None:
    words = (
        "10.3.0.100 is an address of load balancer www, which OVN only announces if a router of the switch has it too"
    )
    assert (
        words
        in run_module(
            "reachability",
            {**options, "expectations": [expect("allow", {"ports": ["lab-2"]}, "10.3.0.100", 80)]},
            fails=UNMET,
        )["msg"]
    )
    found = run_module(
        "trace_info",
        {**options, "from": "lab-2", "to": "10.3.0.100", "protocol": "tcp", "destination_port": 80},
        fails="not_found",
    )
    assert words in found["msg"]
