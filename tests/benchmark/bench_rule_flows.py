# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Count the OpenFlow flows of one chassis for rules with `from: internet` or `except`, against rules without them.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_rule_flows.py [--release 25.03]`.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import program, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module

LIMIT = 3.0  # the maximum ratio to the rules without `from`
RULES = 10
WORKLOADS = 51
SENDERS: dict[str, dict[str, Any]] = {
    "without `from`": {},
    "`from: internet`": {"from": "internet"},
    "`except: {group: web}`": {"except": {"group": "web"}},
}


def definition(versions: int, senders: dict[str, Any]) -> dict[str, Any]:
    """Return a network whose workloads have floating IPs, and whose rules have two ports each."""
    rules = [{"direction": "ingress", "protocol": "tcp", "ports": [1000 + n, 2000 + n]} for n in range(RULES)]
    return {
        "name": "shop",
        "uplink": {
            "network": "public",
            "gateway": ["198.18.0.254/24", "2001:db8::1/64"][:versions],
            "addresses": ["198.18.0.10-198.18.0.199", "2001:db8::10-2001:db8::ffff"][:versions],
            "chassis": ["h1"],
        },
        "subnets": {"main": {"cidr": ["10.1.0.0/24", "fd00:1::/64"][:versions]}},
        "workloads": {f"web-[1:{WORKLOADS}]": {"groups": ["web"], "floating_ip": "auto"}},
        "security_groups": {"web": [{**rule, **senders} for rule in rules]},
    }


def count_flows(site: Site, network: dict[str, Any]) -> int:
    """Apply a network, and return the number of flows on the chassis."""
    remotes = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes}
    run_module("network", {**network, **remotes, "wait": "hv"}, warnings=True)
    site.settle_ports("web-1")
    bridge = f"unix:{site.chassis['h1'].directory}/br-int.mgmt"
    return int(run(program("ovs-ofctl"), "dump-aggregate", bridge).rpartition("flow_count=")[2])


def main() -> int:
    """Print the results, and fail if they exceed the limit."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--release", default="25.03")
    parser.add_argument("--local", type=int, default=1, help="number of workloads that run on the chassis")
    given = parser.parse_args()
    ratios = []
    with tempfile.TemporaryDirectory(dir="/tmp") as directory:
        site = Site(Path(directory), given.release)
        try:
            site.add("h1", suites()[given.release])
            for number in range(1, given.local + 1):
                site.plug("h1", f"web-{number}")
            print("| IP versions | rules | flows | ratio |\n| --- | --- | ---: | ---: |")
            for versions in (1, 2):
                counts = [count_flows(site, definition(versions, senders)) for senders in SENDERS.values()]
                for title, count in zip(SENDERS, counts):
                    ratios.append(count / counts[0])
                    print(f"| {versions} | {title} | {count:,} | {ratios[-1]:.1f} |", flush=True)
        finally:
            site.stop()
    return max(ratios) > LIMIT


if __name__ == "__main__":
    sys.exit(main())
