# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure ovn-watcher and its rows, and how long a new backend is in the logical flows before it is set offline.

The databases and ovn-northd are real; the chassis are only rows. Run it with
`tools/env python tests/benchmark/bench_backends.py [--chassis N] [--ports N] [--release R]`.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from threading import Thread

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "roles/ovn_northd/files"))

import ovs.poller
from ansible_collections.northbound.ovn.tests.benchmark.bench_chassis import networks
from ansible_collections.northbound.ovn.tests.benchmark.payload import cpu_seconds
from ansible_collections.northbound.ovn.tests.support.pools import BACKENDS, PoolSite, pool_network, watcher
from ansible_collections.northbound.ovn.tests.support.process import Daemon, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ovn_watcher.database import Database, Disconnected

IDLE_SECONDS = 20
PORTS_PER_NETWORK = 100


def record_flow_changes(site: PoolSite) -> list[float]:
    """Return a list that gets the time of each change of the load balancers' flows."""
    times: list[float] = []
    southbound = Database("OVN_Southbound", site.sb.unix)
    is_balancing = ["external_ids", "includes", ["map", [["stage-name", "ls_in_lb"]]]]
    southbound.subscribe("flows", "Logical_Flow", ["actions"], is_balancing)

    def follow() -> None:
        while True:
            southbound.changed.clear()
            poller = ovs.poller.Poller()
            try:
                southbound.receive(poller)
            except Disconnected:
                return
            if southbound.changed:
                times.append(time.monotonic())
            poller.block()

    Thread(target=follow, daemon=True).start()
    return times


@contextmanager
def measured(step: str, daemons: dict[str, Daemon]) -> Iterator[None]:
    """Print the CPU seconds that the daemons use in a block. It may start one."""
    before = {name: cpu_seconds(daemon.pid) for name, daemon in daemons.items()}
    yield
    used = [f"{name} {cpu_seconds(daemon.pid) - before.get(name, 0):.2f}" for name, daemon in daemons.items()]
    print(f"{step}, CPU s: {', '.join(used)}")


def count(site: PoolSite, table: str, *where: list[object]) -> int:
    """Return the number of rows in a table of the Southbound."""
    return len(site.sb.transact({"op": "select", "table": table, "where": where, "columns": ["_uuid"]})[0]["rows"])


def add_chassis(site: PoolSite, numbers: range) -> None:
    """Register chassis in one transaction."""
    operations = []
    for number in numbers:
        name = f"hv{number}"
        tunnel = {"type": "geneve", "ip": f"127.1.{number // 250}.{number % 250 + 1}", "chassis_name": name}
        operations.append({"op": "insert", "table": "Encap", "uuid-name": name, "row": tunnel})
        operations.append({"op": "insert", "table": "Chassis", "row": {"name": name, "encaps": ["named-uuid", name]}})
    site.sb.transact(*operations)


def measure(site: PoolSite, chassis: int, ports: int) -> None:
    """Print the figures."""
    site.task("network", **pool_network())
    site.start(*BACKENDS)
    add_chassis(site, range(len(BACKENDS) + 1, chassis + 1))
    if ports:
        site.task("topology", document=networks(ports // PORTS_PER_NETWORK, PORTS_PER_NETWORK // 2), wait="sb")
    changes = record_flow_changes(site)

    site.task("network", **pool_network(*BACKENDS, "web-4"))
    if site.release < "26.09":
        wait_for(lambda: len(changes) > 1, "the backend has entered and left the flows")
        print(f"a new backend is in the flows for {changes[-1] - changes[0]:.2f} s")

    site.settle()
    flows = count(site, "Logical_Flow")
    daemons = {"northd": site.northd, "nb": site.nb.daemon, "sb": site.sb.daemon}
    with measured("create the sentinels", daemons):
        daemons["watcher"] = watcher(site)
        wait_for(lambda: count(site, "HA_Chassis_Group") == chassis, "each chassis has a sentinel", pause=1)
        site.settle()
    print(f"{count(site, 'HA_Chassis')} HA chassis; logical flows: {flows}, then {count(site, 'Logical_Flow')}")

    stamps = site.nb.stamp(), site.sb.stamp()
    with measured(f"idle for {IDLE_SECONDS} s", daemons):
        time.sleep(IDLE_SECONDS)  # this time is what is measured
    print("writes while idle:", stamps != (site.nb.stamp(), site.sb.stamp()))

    site.accuse("hv1", "hv1")
    site.settle()
    changes.clear()
    with measured("a chassis dies", daemons):
        site.sb.ctl("set", "Port_Binding", "northbound.ovn-sentinel-hv1", f"chassis={site.uuid('hv2')[1]}")
        start = time.monotonic()
        wait_for(lambda: changes, "the flows change")
    print(f"its backend leaves the flows {changes[0] - start:.2f} s after the claim")
    status = Path(f"/proc/{daemons['watcher'].pid}/status").read_text()
    print("watcher:", *(line for line in status.splitlines() if line.startswith("VmRSS")))
    daemons["watcher"].stop()


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--chassis", type=int, default=300)
    parser.add_argument("--ports", type=int, default=10000)
    parser.add_argument("--release", choices=list(suites()), default="25.03")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory:
        site = PoolSite(Path(directory), options.release)
        try:
            measure(site, options.chassis, options.ports)
        finally:
            site.stop()


if __name__ == "__main__":
    main()
