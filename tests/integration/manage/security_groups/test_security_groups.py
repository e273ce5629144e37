# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What security groups mean in OpenStack and AWS, asked of each release's ovn-northd: what no rule allows is dropped,
and the groups of a port add up.
"""

from __future__ import annotations

import json
import shutil
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.filter.security_groups import security_groups
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace

HOSTS = {"web-1": 11, "web-2": 12, "db-1": 13, "monitor": 14, "free": 15, "quiet": 16}
FAR = {"far": 11}
GROUPS = {
    "web-servers": {
        "ports": ["web-1", "web-2"],
        "rules": [
            {"direction": "ingress", "protocol": "tcp", "ports": [80, 443, "8000:8100"], "from": "0.0.0.0/0"},
            {"direction": "ingress", "protocol": "icmp", "type": 8, "from": {"group": "monitoring"}},
            {"direction": "egress", "protocol": "tcp", "ports": 5432, "to": {"group": "databases"}},
            {"direction": "egress", "protocol": "udp", "ports": 53, "to": ["10.2.0.0/24", "2001:db8:2::/64"]},
            {"direction": "egress", "to": {"address_set": "partners"}, "family": "ipv4"},
        ],
    },
    "databases": {
        "ports": ["db-1"],
        "rules": [{"direction": "ingress", "protocol": "tcp", "ports": [5432], "from": {"group": "web-servers"}}],
    },
    "monitoring": {
        "ports": ["monitor"],
        "rules": [{"direction": "egress"}, {"direction": "ingress", "family": "ipv6"}],
    },
    "ssh": {
        "ports": ["web-1", "db-1"],
        "rules": [{"direction": "ingress", "protocol": "tcp", "ports": [22], "from": ["10.2.0.11", "2001:db8:2::b"]}],
    },
    "alone": {"ports": ["quiet"], "rules": []},
}
# Sender, receiver, protocol or port, and whether the packet arrives; with IPv6 if the port ends in /6.
CASES = """
free web-1 80 yes          free web-1 443 yes         free web-1 8000 yes        free web-1 8050 yes
free web-1 8100 yes        free web-1 7999 no         free web-1 8101 no         free web-1 22 no
free web-1 80/6 no         free web-1 icmp no         free web-2 80 yes          free web-2 22 no
far web-1 80 yes           far web-1 22 yes           far web-2 22 no            far web-1 22/6 yes
far web-2 22/6 no          far web-1 443 yes          far web-1 443/6 no         far db-1 22 yes
far db-1 5432 no           far db-1 22/6 yes          far db-1 icmp no           monitor web-1 icmp yes
monitor web-2 icmp yes     monitor web-1 icmp/6 no    monitor db-1 icmp no       monitor web-1 22 no
monitor web-1 80 yes       monitor free 25 yes        monitor free icmp yes      monitor far 25 yes
monitor far 25/6 yes       monitor quiet 80 no        web-1 db-1 5432 yes        web-2 db-1 5432 yes
web-1 db-1 5432/6 yes      web-1 db-1 5433 no         web-1 db-1 22 no           web-1 free 80 no
web-1 free icmp no         web-1 web-2 80 no          web-1 far 53u yes          web-1 far 53u/6 yes
web-1 far 53 no            web-1 far 54u no           web-1 far icmp no          web-1 monitor icmp no
free db-1 5432 no          free free2 80 yes          quiet free 80 no           quiet web-1 80 no
free quiet 80 no           free quiet icmp no         free monitor 80 no         free monitor 80/6 yes
far monitor 80/6 yes       far monitor 80 no          db-1 web-1 80 no           db-1 far 53u no
free far 80 yes            free far icmp yes          free far 53u/6 yes         far free 22 yes
free2 web-2 443 yes        web-2 far 53u yes          web-2 partner 9 yes        web-2 partner icmp yes
db-1 partner 9 no          free partner 9 yes
"""


@pytest.fixture(name="site", scope="module", params=suites())
def _site(request: pytest.FixtureRequest) -> Iterator[Site]:
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    site = Site(directory, request.param)
    site.add("h1")

    def ports(number: int, hosts: dict[str, int]) -> list[dict[str, Any]]:
        made = [
            {
                "name": name,
                "addresses": [f"02:00:00:00:0{number}:{last} 10.{number}.0.{last} 2001:db8:{number}::{last:x}"],
            }
            for name, last in hosts.items()
        ]
        return [
            *made,
            {
                "name": f"up-{number}",
                "type": "router",
                "addresses": ["router"],
                "options": {"router-port": f"edge-{number}"},
            },
        ]

    edges = [
        {
            "name": f"edge-{number}",
            "mac": f"02:00:00:00:0{number}:01",
            "networks": [f"10.{number}.0.1/24", f"2001:db8:{number}::1/64"],
        }
        for number in (1, 2)
    ]
    network = {
        "address_sets": [{"name": "partners", "addresses": ["10.2.0.99"]}],
        "logical_switches": [
            {"name": "near", "ports": ports(1, {**HOSTS, "free2": 17})},
            {"name": "away", "ports": ports(2, {**FAR, "partner": 99})},
        ],
        "logical_routers": [{"name": "edge", "ports": edges}],
    }
    document = {**network, **security_groups(GROUPS)}
    arguments = {"remotes": site.nb.remotes, "document": document, "owner": "test", "prune": True}
    assert run_module("topology", arguments)["changed"]
    assert not run_module("topology", arguments)["changed"]
    site.settle()
    yield site
    site.stop()
    shutil.rmtree(directory)


def _expectation(case: list[str]) -> dict[str, Any]:
    sender, receiver, what, answer = case
    port, slash, dummy = what.partition("/")
    found = {
        "from": {"ports": [sender]},
        "to": {"ports": [receiver]},
        "protocol": "icmp",
        "ip_version": 6 if slash else 4,
        "expect": "allow" if answer == "yes" else "deny",
    }
    if port != "icmp":
        found |= {
            "protocol": "udp" if port.endswith("u") else "tcp",
            "destination_ports": [int(port.removesuffix("u"))],
        }
    return found


def test_meaning(site: Site) -> None:
    words = CASES.split()
    cases = [words[start : start + 4] for start in range(0, len(words), 4)]
    arguments = {
        "remotes": site.sb.remotes,
        "nb_remotes": site.nb.remotes,
        "executable": ovn_trace(site.release),
        "answer_by": "simulation",
    }
    result = run_module(
        "reachability", {**arguments, "expectations": [_expectation(case) for case in cases]}, fails=None
    )
    assert not result["failures"], "\n".join(
        f"{failure['title']}: {failure['verdict']}" for failure in result["failures"]
    )
    assert result["total"] == len(cases) >= 60


@pytest.mark.slow
def test_example(site: Site, tmp_path: Path) -> None:
    run_module(
        "topology",
        {"remotes": site.nb.remotes, "owner": "test", "prune": True, "document": {}, "prune_limit": "100%"},
        warnings=True,
    )
    variables = {"northbound": {"remotes": site.nb.remotes}, "ansible_python_interpreter": sys.executable}
    call = ["-e", json.dumps(variables), str(ROOT / "examples/security-groups/network.yml")]
    for changes in (1, 0):
        [(status, output)] = run_playbooks(tmp_path, [call])
        assert status == 0, output
        assert f"changed={changes}" in output
    assert {row["name"] for row in site.nb.rows("Port_Group")} >= {"sg_web_servers", "sg_databases", "sg_managed", "sg"}
