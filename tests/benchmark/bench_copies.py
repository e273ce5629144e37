# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create many copies of a network on one uplink, and compare the cost of the last with that of the second.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_copies.py [--copies 50]`.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.tests.benchmark.bench_network import Task
from ansible_collections.northbound.ovn.tests.support.network_databases import add_site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import schemas

LIMIT = 2.0  # the maximum ratio of the last copy to the second
WORKLOADS = 20


def options(number: int) -> dict[str, Any]:
    """Return a network with a floating IP, a load balancer and a refusal."""
    rules = [
        {"direction": "ingress"},
        {"direction": "egress"},
        {"direction": "egress", "action": "reject", "to": "10.0.0.0/8", "except": {"subnet": "main"}},
    ]
    return {
        "name": f"team{number}",
        "port_prefix": f"team{number}-",
        "uplink": {"network": "public", "gateway": "198.18.0.1/16", "addresses": "198.18.0.0/16", "dns": []},
        "subnets": {"main": {"cidr": "10.1.0.0/24", "groups": ["all"]}},
        "workloads": {"bastion": {"floating_ip": "auto"}, f"vm-[2:{WORKLOADS}]": {}},
        "load_balancers": {"website": {"port": 80, "to": {"workloads": "vm-[2:3]"}}},
        "security_groups": {"all": rules},
    }


def main() -> int:
    """Print the results, and fail if they exceed the limit."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--copies", type=int, default=50)
    copies = parser.parse_args().copies
    with ExitStack() as stack:
        servers = {}
        for name in ("nb", "sb"):
            directory = Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/tmp")))
            servers[name] = Ovsdb(directory, schemas(f"ovn-{name}")[0])
            stack.callback(servers[name].stop)
        add_site(servers["sb"])
        seconds = []
        for number in range(1, copies + 1):
            task = {**options(number), "sb_remotes": servers["sb"].remotes}
            figure, _result = Task(servers["nb"], WORKLOADS).run("network", task)
            seconds.append(figure.work)
    ratio = seconds[-1] / seconds[1]
    print(f"The second copy needs {seconds[1]:.2f} s, and the last {seconds[-1]:.2f} s: ratio {ratio:.2f}")
    return ratio > LIMIT


if __name__ == "__main__":
    sys.exit(main())
