# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure how long a sandbox of two chassis needs until it is ready, and how many questions it then answers in a
second, beside ovn-trace.

Each workload asks one on the other chassis, through a router, for an open port and for one that an ACL closes. Run it
with `make bench`, or `tools/env python tests/benchmark/bench_sandbox.py [--ports N] [--acls N]`.
"""

from __future__ import annotations

import argparse
import sys
import time
from contextlib import closing
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.ports import Network
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.conversation import Question
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.hosts import Population
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.placement import layout
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.sandbox import Sandbox
from ansible_collections.northbound.ovn.tests.support.programs import schemas, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import programs, site

OPEN, CLOSED = 80, 8000
GROUP = 10  # ports in a port group


def address(switch: int, number: int) -> str:
    """Return the IP address of a workload."""
    return f"10.{switch}.{(number + 10) >> 8}.{(number + 10) & 255}"


def network(ports: int, acls: int) -> dict[str, Any]:
    """Return a document with two switches behind a router, whose workloads request different chassis."""
    switches, names = [], []
    for switch in (1, 2):
        rows = [
            {
                "name": f"vm{switch}-{number}",
                "addresses": [f"02:00:{switch:02x}:00:{number >> 8:02x}:{number & 255:02x} {address(switch, number)}"],
                "options": {"requested-chassis": f"h{switch}"},
            }
            for number in range(ports // 2)
        ]
        names += [row["name"] for row in rows]
        router = {
            "name": f"s{switch}-r",
            "type": "router",
            "addresses": ["router"],
            "options": {"router-port": f"r-s{switch}"},
        }
        switches.append({"name": f"s{switch}", "ports": [*rows, router]})
    groups = [
        {
            "name": f"g{start}",
            "ports": names[start : start + GROUP],
            "acls": [
                {
                    "direction": "to-lport",
                    "priority": 1,
                    "match": f"outport == @g{start} && tcp.dst == {CLOSED + number}",
                    "action": "drop",
                }
                for number in range(acls * GROUP // ports)
            ],
        }
        for start in range(0, ports, GROUP)
    ]
    routers = [
        {"name": f"r-s{switch}", "mac": f"02:00:00:00:00:0{switch}", "networks": [f"10.{switch}.0.1/16"]}
        for switch in (1, 2)
    ]
    return {
        "port_groups": groups,
        "logical_switches": switches,
        "logical_routers": [{"name": "r", "ports": routers}],
    }


def simulate(release: str, remote: str, questions: list[Question]) -> float:
    """Return the seconds that the module reachability needs without packets."""
    expectations = [
        {
            "from": {"ports": [question.sender]},
            "to": {"addresses": [question.destination]},
            "protocol": "tcp",
            "destination_ports": [question.destination_port],
            "expect": "allow" if question.destination_port == OPEN else "deny",
        }
        for question in questions
    ]
    options = {
        "remotes": [remote],
        "nb_remotes": [remote],
        "executable": ovn_trace(release),
        "answer_by": "simulation",
        "timeout": 300,
    }
    begin = time.monotonic()
    run_module("reachability", {**options, "expectations": expectations})
    return time.monotonic() - begin


def main() -> None:
    """Measure each release."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--ports", type=int, default=100)
    parser.add_argument("--acls", type=int, default=100)
    given = parser.parse_args()
    names = [[f"vm{switch}-{number}" for number in range(given.ports // 2)] for switch in (1, 2)]
    questions = [
        Question(name, None, address(2, number), "tcp", port)
        for number, name in enumerate(names[0])
        for port in (OPEN, CLOSED)
    ]
    print(f"Two chassis with {given.ports} ports and {given.acls} ACLs:")
    for release in suites():
        with site(release, network(given.ports, given.acls)) as (daemons, databases):
            begin = time.monotonic()
            databases.start()
            with (
                closing(databases.client("OVN_Southbound")) as southbound,
                closing(databases.client("OVN_Northbound")) as northbound,
            ):
                rows = Network(southbound)
                places = layout(southbound, rows, [*names[0], *names[1]])
                with closing(
                    Sandbox(daemons, programs(release), str(schemas("vswitch")[0]), databases, places)
                ) as sandbox:
                    hosts = Population(northbound, rows, places, []).hosts()
                    ready = time.monotonic()
                    sandbox.ask(hosts, questions)
                    blind = time.monotonic()
                    answers = sandbox.examine(hosts, questions)
                    end = time.monotonic()
            simulated = simulate(release, databases.remote, questions)
        assert all(
            answer.connects if question.destination_port == OPEN else answer.end
            for question, (answer,) in zip(questions, answers)
        )
        print(
            f"  OVN {release}: ready after {ready - begin:.1f} s, "
            f"{len(questions) / (end - blind):.0f} TCP connections per second"
        )
        print(f"    without watching the flows: {len(questions) / (blind - ready):.0f} per second")
        print(f"    ovn-trace: {simulated:.2f} s for the same questions")


if __name__ == "__main__":
    main()
