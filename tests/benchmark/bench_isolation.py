# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure how long the module reachability takes to prove that no packet goes from one half of a network to the other.

Each port group has 20 ports and 100 ACLs: one drops everything, the others allow a TCP port from a port group of the
same half. The task asks for IPv4 and IPv6. Run it with `make bench`, or `tools/env python
tests/benchmark/bench_isolation.py [--groups N]`.
"""

from __future__ import annotations

import argparse
import shutil
import sys
import tempfile
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.tests.benchmark.payload import build
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace

SIZE, RULES, PER_SWITCH = 20, 100, 100
WANTED = 60.0  # CPU seconds, on a busy machine


def network(groups: int, size: int = SIZE) -> dict[str, Any]:
    """Return the document of a network with this number of port groups, each with `size` ports."""
    switches, ends = [], []
    for number in range(groups * size // PER_SWITCH):
        ports: list[dict[str, Any]] = []
        for place in range(PER_SWITCH):
            address = f"02:00:00:00:{number:02x}:{place:02x} 10.{number}.0.{place + 10}"
            ports.append(
                {"name": f"p{number * PER_SWITCH + place}", "addresses": [address], "port_security": [address]}
            )
        ports.append(
            {"name": f"up{number}", "type": "router", "options": {"router-port": f"r{number}"}, "addresses": ["router"]}
        )
        switches.append({"name": f"s{number}", "ports": ports})
        ends.append({"name": f"r{number}", "mac": f"02:00:00:01:00:{number:02x}", "networks": [f"10.{number}.0.1/24"]})
    half = groups // 2
    return {
        "logical_switches": switches,
        "logical_routers": [{"name": "r", "ports": ends}],
        "port_groups": [
            {
                "name": f"g{group}",
                "ports": [f"p{group * size + place}" for place in range(size)],
                "acls": list(rules(group, half)),
            }
            for group in range(groups)
        ],
    }


def rules(group: int, half: int) -> list[dict[str, Any]]:
    """Return the ACLs of a port group."""
    found = [{"direction": "to-lport", "priority": 1000, "match": f"outport == @g{group} && ip", "action": "drop"}]
    for number in range(RULES - 1):
        other = (group + number) % half + half * (group // half)
        match = f"outport == @g{group} && ip4 && ip4.src == $g{other}_ip4 && tcp.dst == {1000 + number}"
        found.append({"direction": "to-lport", "priority": 1001, "match": match, "action": "allow-related"})
    return found


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--groups", type=int, default=50, help="port groups, a multiple of 10")
    groups = parser.parse_args().groups
    release = list(suites())[-1]
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    site = Site(directory, release)
    try:
        run_module(
            "topology", {"remotes": site.nb.remotes, "document": network(groups), "owner": "bench", "timeout": 300}
        )
        site.nb.ctl("--timeout=300", "--wait=sb", "sync")
        halves = [
            {"port_groups": [f"g{group}" for group in some]}
            for some in (range(groups // 2), range(groups // 2, groups))
        ]
        expectation = {"from": halves[0], "to": halves[1], "packets": "any", "expect": "deny"}
        options = {
            "remotes": site.sb.remotes,
            "nb_remotes": site.nb.remotes,
            "executable": ovn_trace(release),
            "timeout": 1200,
        }
        figure, answer = build("reachability").run({**options, "expectations": [expectation]}, may_fail=True)
    finally:
        site.stop()
        shutil.rmtree(directory)
    (result,) = answer["checks"]
    print(f"OVN {release}, {groups * SIZE} ports, {groups * RULES} ACLs: {result['verdict']}")
    print(f"  {figure.cpu:.1f} CPU seconds, {figure.wall:.1f} s elapsed, {figure.peak / 1e6:.0f} MB")
    good = result["verdict"] == "proven" and figure.cpu < WANTED
    print("reached" if good else "MISSED", f"the wanted proof in {WANTED:.0f} CPU seconds")
    return int(not good)


if __name__ == "__main__":
    sys.exit(main())
