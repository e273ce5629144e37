# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the CPU time of the apply and drift playbooks for one team and for many.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_repository.py [--teams 20 100]`. Each team has 20
workloads and two simulated expectations. The time includes ansible-playbook, its modules and their programs.
"""

from __future__ import annotations

import argparse
import json
import resource
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path
from typing import Any, NamedTuple

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.tests.support.hostile import NEWEST_CORE, play
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, add_site
from ansible_collections.northbound.ovn.tests.support.ovn import northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import schemas


class Seconds(NamedTuple):
    """CPU time for one repository."""

    drift: float
    one_rule: float


def write_team(directory: Path, name: str, ports: list[int]) -> None:
    """Write the definition of a network whose web servers accept some ports."""
    definition = {
        "name": name,
        "port_prefix": f"{name}-",
        "uplink": {**UPLINK, "addresses": "192.0.2.2-192.0.2.250"},
        "subnets": {"web": {"cidr": "10.1.0.0/24", "groups": ["web"]}, "db": {"cidr": "10.2.0.0/24", "groups": ["db"]}},
        "workloads": {
            "front": {"subnet": "web", "floating_ip": "auto"},
            "web-[1:17]": {"subnet": "web"},
            "db-[1:2]": {"subnet": "db"},
        },
        "security_groups": {
            "web": [{"direction": "ingress", "protocol": "tcp", "ports": ports}, {"direction": "egress"}],
            "db": [{"direction": "ingress", "protocol": "tcp", "ports": [5432], "from": {"group": "web"}}],
        },
    }
    (directory / "documents" / name).mkdir(parents=True, exist_ok=True)
    (directory / "documents" / name / "network.yml").write_text(json.dumps(definition))


def expectations(name: str) -> list[dict[str, Any]]:
    """Return one allowed and one denied connection."""
    ends = {"from": {"workloads": [f"{name}/front"]}, "to": {"workloads": [f"{name}/db-1"]}, "protocol": "tcp"}
    return [{**ends, "destination_ports": [port], "expect": word} for port, word in ((5432, "allow"), (22, "deny"))]


def cpu_time(directory: Path, playbook: str, variables: dict[str, Any]) -> float:
    """Run a playbook."""
    (directory / "hosts.json").write_text(json.dumps({"ovn_central": {"hosts": {"central": variables}}}))
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    done = play(NEWEST_CORE, directory, "-i", "hosts.json", f"northbound.ovn.{playbook}")
    if done.returncode:
        sys.exit(done.stdout + done.stderr)
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def measure(teams: int) -> Seconds:
    """Create the teams on a new site, look for drift, and change one rule."""
    with ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/tmp")))
        servers = {}
        for name in ("nb", "sb"):
            (directory / name).mkdir()
            servers[name] = Ovsdb(directory / name, schemas(f"ovn-{name}")[0])
            stack.callback(servers[name].stop)
        add_site(servers["sb"])
        stack.callback(northd(directory, servers["nb"], servers["sb"]).stop)

        variables = {
            "ansible_connection": "local",
            "ansible_become": False,
            "ansible_python_interpreter": sys.executable,
            "ovn_northbound": {"remotes": servers["nb"].remotes},
            "ovn_southbound": {"remotes": servers["sb"].remotes},
            "ovn_documents_backup_dir": str(directory / "backups"),
            "ovn_apply_answer_by": "simulation",
            "ovn_apply_wait": "sb",
        }
        tests = []
        for number in range(teams):
            write_team(directory, f"team{number}", [80])
            tests += expectations(f"team{number}")
        cpu_time(directory, "apply", variables)

        variables["ovn_expectations"] = tests
        drift = cpu_time(directory, "drift", variables)
        write_team(directory, "team0", [80, 443])
        return Seconds(drift, cpu_time(directory, "apply", variables))


def main() -> None:
    """Print the ratios."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--teams", type=int, nargs="*", default=[20, 100])
    counts = parser.parse_args().teams

    one = measure(1)
    print(f"1 team: drift {one.drift:.1f} s, one rule {one.one_rule:.1f} s", flush=True)
    for teams in counts:
        many = measure(teams)
        print(f"{teams} teams: drift {many.drift / one.drift:.2f}, one rule {many.one_rule / one.one_rule:.2f} times")


if __name__ == "__main__":
    main()
