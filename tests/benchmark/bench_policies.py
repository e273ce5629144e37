# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure what the NetworkPolicies of a large cluster cost: the filter kubernetes_objects, and ovn-northd, which
compiles its document.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_policies.py [--policies N] [--against CHECKOUT]`.
With another checkout of the collection, the same run also measures that one, and prints the ratio.
"""

from __future__ import annotations

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.tests.benchmark.payload import cpu_seconds
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module

NAMESPACES, APPS, REPLICAS, SWITCHES = 20, 10, 25, 50
WANTED = 6.0  # CPU seconds of ovn-northd for 1000 policies, on a busy machine
FILTER = """
import json, sys
from ansible_collections.northbound.ovn.plugins.filter.kubernetes_objects import kubernetes_objects
print(json.dumps(kubernetes_objects(*json.load(sys.stdin))))
"""


def workloads() -> list[dict[str, Any]]:
    """Return the workloads of all namespaces."""
    return [
        {
            "port": f"p{space}-{app}-{replica}",
            "namespace": f"ns{space}",
            "labels": {"app": f"app{app}", "replica": str(replica)},
        }
        for space in range(NAMESPACES)
        for app in range(APPS)
        for replica in range(REPLICAS)
    ]


def policies(count: int) -> list[dict[str, Any]]:
    """Return policies, each about one application, with two rules for clients and one for servers."""

    def some(first: int, number: int) -> dict[str, Any]:
        values = [f"app{(first + place) % APPS}" for place in range(number)]
        return {"podSelector": {"matchExpressions": [{"key": "app", "operator": "In", "values": values}]}}

    found = []
    for number in range(count):
        space, app = number % NAMESPACES, number // NAMESPACES
        ingress = [
            {"from": [some(app + 1, 1)], "ports": [{"port": 80 + app}]},
            {"from": [some(app + 2, 4)], "ports": [{"port": 443}]},
        ]
        spec = {
            "podSelector": {"matchLabels": {"app": f"app{app % APPS}"}},
            "policyTypes": ["Ingress", "Egress"],
            "ingress": ingress,
        }
        egress = [{"to": [some(app + 3, 2)], "ports": [{"port": 5432}]}]
        metadata = {"name": f"policy-{number}", "namespace": f"ns{space}"}
        found.append(
            {
                "apiVersion": "networking.k8s.io/v1",
                "kind": "NetworkPolicy",
                "metadata": metadata,
                "spec": {**spec, "egress": egress},
            }
        )
    return found


def network() -> dict[str, Any]:
    """Return the switches, each with workloads of all namespaces."""
    ports: list[list[dict[str, Any]]] = [[] for dummy in range(SWITCHES)]
    for number, one in enumerate(workloads()):
        place, switch = divmod(number, SWITCHES)
        ports[switch].append(
            {"name": one["port"], "addresses": [f"02:00:00:00:{switch:02x}:{place:02x} 10.{switch}.0.{place + 2}"]}
        )
    return {"logical_switches": [{"name": f"s{number}", "ports": some} for number, some in enumerate(ports)]}


def measure(checkout: Path, count: int) -> tuple[float, float]:
    """Return the CPU time of the filter in a checkout, and of ovn-northd for its document."""
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    (directory / "ansible_collections/northbound").mkdir(parents=True)
    (directory / "ansible_collections/northbound/ovn").symlink_to(checkout)
    site = Site(directory, list(suites())[-1])
    try:
        given = json.dumps([policies(count), workloads()])
        before = os.times()
        command = [sys.executable, "-c", FILTER]
        done = subprocess.run(
            command,
            env={**os.environ, "PYTHONPATH": str(directory)},
            input=given,
            capture_output=True,
            text=True,
            check=True,
        )
        spent = os.times().children_user - before.children_user
        document = json.loads(done.stdout)
        run_module("topology", {"remotes": site.nb.remotes, "document": network()})
        site.settle()
        started = cpu_seconds(site.northd.pid)
        run_module(
            "topology",
            {"remotes": site.nb.remotes, "document": document, "owner": "policies", "wait": "sb", "timeout": 900},
        )
        compiled = cpu_seconds(site.northd.pid) - started
        members = sum(len(row["ports"]) for row in document["port_groups"])
        print(
            f"{checkout.name}: {len(document['port_groups'])} port groups with {members} members; "
            f"filter {spent:.1f} s, ovn-northd {compiled:.1f} s"
        )
        return spent, compiled
    finally:
        site.stop()
        shutil.rmtree(directory)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--policies", type=int, default=1000)
    parser.add_argument("--against", type=Path, help="another checkout of the collection")
    given = parser.parse_args()
    spent, compiled = measure(ROOT, given.policies)
    if given.against:
        other_spent, other = measure(given.against.resolve(), given.policies)
        print(f"ratios: filter {spent / other_spent:.2f}, ovn-northd {compiled / other:.2f}")
    return int(compiled > WANTED * given.policies / 1000)


if __name__ == "__main__":
    sys.exit(main())
