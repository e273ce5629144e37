# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare each question about one of many networks on an uplink with the same question to that network alone.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_questions.py [--networks 100] [--runs 3]`.
"""

from __future__ import annotations

import argparse
import copy
import os
import signal
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.tests.benchmark.payload import build
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import program_of, suites
from ansible_collections.northbound.ovn.tests.support.samples.tenants import (
    add_chassis,
    apply,
    bind_ports,
    remotes,
    tenant,
)
from ansible_collections.northbound.ovn.tests.support.timeouts import TASK_TIMEOUT


class Work(NamedTuple):
    """A task, and the greatest ratio of its CPU time in the large site to that in the small one."""

    title: str
    module: str
    options: dict[str, Any]
    limit: float = 2.0


def expectation(expect: str, sender: str, receiver: str, port: int) -> dict[str, Any]:
    """Return an expectation about the first network."""
    special = {"internet": {"internet": True}, "website": {"load_balancers": ["n0/website"]}}
    source, target = (special.get(name, {"workloads": [f"n0-{name}"]}) for name in (sender, receiver))
    return {"expect": expect, "from": source, "to": target, "protocol": "tcp", "destination_ports": [port]}


def with_rule(group: str, rule: dict[str, Any]) -> dict[str, Any]:
    """Return the first network with one more rule."""
    network = copy.deepcopy(tenant(0))
    network["security_groups"][group].append({"direction": "ingress", "protocol": "tcp", **rule})
    return network


TEN = [
    expectation("allow", "app-4", "db-1", 5432),
    expectation("deny", "app-4", "db-1", 22),
    expectation("deny", "web-0", "db-1", 80),
    expectation("allow", "web-10", "web-0", 80),
    expectation("deny", "web-10", "web-0", 22),
    expectation("deny", "db-1", "web-0", 80),
    expectation("allow", "internet", "website", 80),
    expectation("deny", "internet", "db-1", 5432),
    expectation("allow", "web-0", "internet", 443),
    expectation("deny", "db-1", "internet", 443),
]
PROOF = [{"expect": "deny", "from": {"internet": True}, "to": {"groups": ["n0/db"]}, "packets": "any"}]
INSIDE = with_rule("db", {"ports": [22], "from": {"group": "web"}})
CONNECTION = {"from": "n0-web-0", "to": "n0-db-1", "destination_port": 5432}
QUESTIONS = [
    Work("ten expectations, simulated", "reachability", {"expectations": TEN, "answer_by": "simulation"}),
    Work("ten expectations, by packets", "reachability", {"expectations": TEN, "answer_by": "packets"}, 2.5),
    Work("the same with a change", "reachability", {"expectations": TEN, "answer_by": "packets", "with": INSIDE}, 2.5),
    Work("a proof", "reachability", {"expectations": PROOF}),
    Work("preview of a rule", "topology_preview", {"document": INSIDE}),
    Work("preview of a public port", "topology_preview", {"document": with_rule("web", {"ports": [443]})}),
    Work("failure_test", "failure_test", {"only": ["n0"]}, 2.5),
    Work("path_info, simulated", "path_info", {**CONNECTION, "answer_by": "simulation"}),
    Work("path_info, by packets", "path_info", {**CONNECTION, "answer_by": "packets"}, 2.5),
    Work("network_info", "network_info", {"network": "n0"}),
]


def start_site(stack: ExitStack, release: str, networks: int) -> Site:
    """Return a compiled site with three gateways and twenty hypervisors."""
    site = Site(Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/tmp"))), release)
    stack.callback(site.stop)
    add_chassis(site, 3, 20)
    os.kill(site.northd.pid, signal.SIGSTOP)  # it would compile the site after each network
    try:
        for number in range(networks):
            apply(site, tenant(number))
    finally:
        os.kill(site.northd.pid, signal.SIGCONT)
    bind_ports(site)
    site.northd.stop()  # its work is not that of a task
    return site


def cpu_seconds(site: Site, work: Work) -> float:
    """Return the CPU time of a task, with all its processes and the servers of the site."""
    servers = [site.nb.daemon.pid, site.sb.daemon.pid]
    figure, _result = build(work.module).run(
        {**work.options, **remotes(site, work.module), "timeout": TASK_TIMEOUT}, servers
    )
    if work.module == "network":
        apply(site, {"name": work.options["name"], "state": "absent", "prune_limit": "100%"})
    return figure.work


def main() -> int:
    """Print the results, and fail if they exceed a limit."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--networks", type=int, default=100)
    parser.add_argument("--runs", type=int, default=3)
    given = parser.parse_args()
    release = max(suites())
    os.environ["PATH"] = f"{Path(program_of(suites()[release], 'ovn-northd')).parent}:{os.environ['PATH']}"
    exceeded = False
    with ExitStack() as stack:
        sites = [start_site(stack, release, networks) for networks in (1, given.networks)]
        print(f"| OVN {release} | alone | among {given.networks} | ratio |")
        for work in (*QUESTIONS, Work("create one more network", "network", tenant(given.networks))):
            pairs = [[cpu_seconds(site, work) for site in sites] for _run in range(given.runs)]
            alone, among_many = map(median, zip(*pairs))
            print(f"| {work.title} | {alone:.1f} s | {among_many:.1f} s | {among_many / alone:.2f} |", flush=True)
            exceeded |= among_many > work.limit * alone
    return exceeded


if __name__ == "__main__":
    sys.exit(main())
