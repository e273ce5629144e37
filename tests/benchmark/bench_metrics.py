# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure what share of a CPU the metrics of a chassis need, with those of Open vSwitch included.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_metrics.py [--ports N] [--addresses N] [--flows
N]`.
"""

from __future__ import annotations

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program, schemas

INTERVAL = 30  # the default of ovn_metrics_interval, in seconds
RUNS = 10
GOAL = 1.0  # percent of a CPU


def flows(addresses: int, others: int) -> str:
    """Return flows for addresses of NAT, and others in the tables of a pipeline."""
    nat = "table=13,priority=90,ip,reg14=2,metadata=7,nw_dst={} actions=ct(table=14,zone=NXM_NX_REG12[0..15],nat)"
    other = "table={},priority=100,ip,reg14={},metadata={},nw_dst={} actions=load:1->NXM_NX_REG10[0],resubmit(,60)"
    texts = [nat.format(f"198.51.{n // 250}.{n % 250}") for n in range(addresses)]
    texts += [
        other.format(8 + n % 50, n % 500 + 1, n % 50 + 1, f"10.{n // 62500}.{n // 250 % 250}.{n % 250}")
        for n in range(others)
    ]
    return "\n".join(texts)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    for name, default in {"ports": 200, "addresses": 1000, "flows": 50_000}.items():
        parser.add_argument(f"--{name}", type=int, default=default)
    size = parser.parse_args()
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    database = Ovsdb(directory, schemas("vswitch")[0])
    (directory / "db.sock").symlink_to(database.socket)
    command = [
        program("ovs-vswitchd"),
        "--enable-dummy",
        "--disable-system",
        f"--pidfile={directory / 'switch.pid'}",
        database.unix,
    ]
    switch = Daemon(command, directory, "ovs-vswitchd", (directory / "switch.pid").exists)
    try:
        ports = "".join(
            f" -- add-port br-int p{n} -- set Interface p{n} type=dummy external_ids:iface-id=port-{n}"
            for n in range(size.ports)
        )
        bridge = f"add-br br-int -- set Bridge br-int datapath_type=dummy{ports}"
        run(program("ovs-vsctl"), f"--db={database.unix}", *bridge.split())
        (directory / "flows").write_text(flows(size.addresses, size.flows))
        run(program("ovs-ofctl"), "add-flows", f"{directory}/br-int.mgmt", str(directory / "flows"))

        def spent() -> float:
            """Return the CPU seconds of Open vSwitch and of the program so far."""
            fields = (
                Path("/proc", (directory / "switch.pid").read_text().strip(), "stat")
                .read_text()
                .rpartition(")")[2]
                .split()
            )
            own = os.times()
            return (
                (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK") + own.children_user + own.children_system
            )

        environment = {**os.environ, "OVS_RUNDIR": str(directory), "OVN_RUNDIR": str(directory)}
        before = spent()
        for _run in range(RUNS):
            subprocess.run(
                [
                    sys.executable,
                    ROOT / "roles/ovn_metrics/files/ovn_metrics.py",
                    "--role=chassis",
                    directory / "ovn.prom",
                ],
                env=environment,
                check=True,
            )
        share = 100 * (spent() - before) / RUNS / INTERVAL
        series = [
            line
            for line in (directory / "ovn.prom").read_text().splitlines()
            if line.startswith(("ovn_port", "ovn_address"))
        ]
        print(
            f"{size.ports} ports, {size.addresses} addresses, {size.flows} flows: {len(series)} series, "
            f"{share:.2f} % of a CPU (goal: {GOAL} %)"
        )
        return int(share > GOAL)
    finally:
        switch.stop()
        database.stop()
        shutil.rmtree(directory, ignore_errors=True)


if __name__ == "__main__":
    sys.exit(main())
