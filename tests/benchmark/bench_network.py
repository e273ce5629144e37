# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the module network with topology for the same rows, each with its own database, and a change with a backup
with one without.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_network.py [--workloads 10000]`.
"""

from __future__ import annotations

import argparse
import json
import sys
import tempfile
from collections.abc import Iterable
from contextlib import ExitStack
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.tests.benchmark.competitors import Competitor, Topology
from ansible_collections.northbound.ovn.tests.benchmark.payload import Argv, Figure
from ansible_collections.northbound.ovn.tests.support.network_databases import add_site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import schemas

LIMIT = 2.0  # the maximum ratio of network to topology
BACKUP_LIMIT = 1.5  # and that of one more workload with a backup to one without
SUBNET = 200  # workloads in each


def options(numbers: Iterable[int]) -> dict[str, Any]:
    """Return a network with two groups, a floating IP for one workload in a hundred, and a load balancer."""
    workloads = {
        f"vm-{n}": {
            "subnet": f"s{n // SUBNET}",
            "groups": ["web" if n % 50 == 0 else "app"],
            "floating_ip": n % 100 == 1,
        }
        for n in numbers
    }
    return {
        "name": "shop",
        "uplink": {"network": "public", "gateway": "198.18.0.1/16", "addresses": "198.18.0.0/16", "dns": []},
        "subnets": {
            name: {"cidr": f"10.{int(name[1:]) // 256}.{int(name[1:]) % 256}.0/24"}
            for name in {str(one["subnet"]) for one in workloads.values()}
        },
        "workloads": workloads,
        "load_balancers": {"website": {"port": 80, "to": {"group": "web"}}},
        "security_groups": {
            "web": [{"direction": "ingress", "protocol": "tcp", "ports": [80]}, {"direction": "egress"}],
            "app": [{"direction": "egress"}],
        },
    }


class Task(Topology):
    """One task of any module."""

    task: tuple[str, dict[str, Any]]

    def commands(self, step: str) -> Iterable[Argv]:
        """Return its command line."""
        yield self.module(*self.task)

    def run(self, name: str, arguments: dict[str, Any]) -> tuple[Figure, dict[str, Any]]:
        """Return the cost and the result of a task."""
        self.task = name, arguments
        return Competitor.step(self, name), json.loads(self.output)


def main() -> int:
    """Print the results, and fail if they exceed the limit."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--workloads", type=int, default=10000)
    size = parser.parse_args().workloads
    steps = {"create": range(size), "again": range(size), "replace 1 %": range(size // 100, size + size // 100)}
    ratios = []
    with ExitStack() as stack:
        servers = [
            Ovsdb(Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/tmp"))), schemas(f"ovn-{name}")[0])
            for name in ("nb", "nb", "sb")
        ]
        for server in servers:
            stack.callback(server.stop)
        add_site(servers[2])
        print("| step | network | topology | ratio |\n| --- | ---: | ---: | ---: |")
        for step, numbers in steps.items():
            short, made = Task(servers[0], size).run(
                "network", {**options(numbers), "sb_remotes": servers[2].remotes, "backup": False}
            )
            whole, applied = Task(servers[1], size).run(
                "topology", {"owner": "shop", "exact": True, "document": made["document"], "backup": False}
            )
            if made["counts"] != applied["counts"]:
                raise RuntimeError(f"{step}: network has changed {made['counts']}, and topology {applied['counts']}")
            ratios.append(short.work / whole.work)
            print(f"| {step} | {short.work:.2f} s | {whole.work:.2f} s | {ratios[-1]:.2f} |", flush=True)
        existing = steps["replace 1 %"]
        task = {
            "sb_remotes": servers[2].remotes,
            "backup_dir": stack.enter_context(tempfile.TemporaryDirectory(dir="/tmp")),
        }
        plain, _result = Task(servers[0], size).run(
            "network", {**options(range(existing.start, existing.stop + 1)), **task, "backup": False}
        )
        saved, _result = Task(servers[0], size).run(
            "network", {**options(range(existing.start, existing.stop + 2)), **task, "backup": True}
        )
        print(
            f"\nOne more workload: {saved.work:.2f} s with a backup, {plain.work:.2f} s without, "
            f"ratio {saved.work / plain.work:.2f}"
        )
    return max(ratios) > LIMIT or saved.work / plain.work > BACKUP_LIMIT


if __name__ == "__main__":
    sys.exit(main())
