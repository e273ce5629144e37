# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module path_info names the security groups that the user wrote, not the ACL of their default deny."""

from __future__ import annotations

import shlex
import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.filter.security_groups import security_groups
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, shop
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import nbctl, ovn_trace

pytestmark = pytest.mark.slow
WORKLOADS = {
    "web-1": {"subnet": "web", "groups": ["web"], "address": "10.1.0.11", "floating_ip": "192.0.2.20"},
    "db-1": {"subnet": "db", "groups": ["db", "on-call"], "address": "10.2.0.11"},
}
RULES = {"web": [{"direction": "ingress", "protocol": "tcp", "ports": [8080]}, {"direction": "egress"}], "on-call": []}
BALANCERS = {
    "website": {"port": 80, "address": "192.0.2.80", "to": {"group": "web", "port": 8000}, "health_check": False}
}
FILTERED = {
    "quiet": {"ports": ["a"], "rules": [{"direction": "ingress", "protocol": "tcp", "ports": [80], "stateful": False}]}
}
WEB, DB = (
    "security_groups.web in the shop network.",
    "security_groups.db or security_groups.on-call in the shop network.",
)
QUIET = (
    "the group quiet in the input of the northbound.ovn.security_groups filter, and apply the document of lab again."
)


@pytest.fixture(name="site", scope="module")
def _site() -> Iterator[Site]:
    site = Site(Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp")), list(suites())[-1])
    site.add("hv1")
    site.chassis["hv1"].ovs.ctl(
        "add-br", "br-ex", "--", "set", "Open_vSwitch", ".", "external_ids:ovn-bridge-mappings=public:br-ex"
    )
    site.settle("hv")
    options = shop(workloads=WORKLOADS, security_groups=RULES, load_balancers=BALANCERS, uplink={"chassis": ["hv1"]})
    run_module("network", {**Networks(site.nb, site.sb).remotes, **options}, warnings=True)
    ports = [
        {"name": name, "addresses": [f"02:00:00:00:00:0{name} 10.3.0.{number}"]} for number, name in enumerate("ab", 1)
    ]
    document = {"logical_switches": [{"name": "lab", "ports": ports}], **security_groups(FILTERED)}
    run_module("topology", {"remotes": site.nb.remotes, "owner": "lab", "document": document}, warnings=True)
    nbctl(site, '--name=manual acl-add shop_sg to-lport 2000 "outport == @shop_sg && tcp.dst == 23" drop')
    for name in (*WORKLOADS, "a", "b"):
        site.plug("hv1", name)
        site.until(name, "up", True)
    site.settle("hv")
    yield site
    site.stop()
    shutil.rmtree(site.directory)


@pytest.mark.parametrize(
    ("start", "end", "port", "text", "remedy"),
    [
        (
            "internet",
            "192.0.2.20",
            80,
            "No rule of web-1's security groups (web) allows tcp 80 from the internet.",
            WEB,
        ),
        (
            "internet",
            "192.0.2.80",
            80,
            "No rule of web-1's security groups (web) allows tcp 8000 from the internet.",
            WEB,
        ),
        (
            "db-1",
            "192.0.2.80",
            80,
            "No rule of db-1's security groups (db, on-call) allows tcp 8000 to web-1.",
            DB,
        ),
        ("b", "a", 22, "No rule of a's security groups (quiet) allows tcp 22 from b.", QUIET),
        (
            "b",
            "a",
            80,
            "No rule of a's security groups (quiet) allows the reply: tcp to b.",
            f"add a stateless rule to {QUIET}",
        ),
        ("web-1", "db-1", 23, "The ACL manual of shop_sg drops the packet.", "northbound.ovn.acl."),
    ],
)
def test_missing_rule(site: Site, start: str, end: str, port: int, text: str, remedy: str) -> None:
    databases = {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, "executable": ovn_trace(site.release)}
    cause = run_module(
        "path_info", {**databases, "from": start, "to": end, "destination_port": port, "answer_by": "simulation"}
    )["cause"]
    assert (cause["code"], cause["text"]) == ("acl", text)
    assert cause["remedy"].endswith(remedy)


@pytest.mark.parametrize(
    ("allow", "seen", "remedy"),
    [
        (
            "acl-add http to-lport 1002 'outport == @http && tcp.dst == 80'",
            "The ACL www of http comes nearest, but b is not in the port group http.",
            "add b to the port group http",
        ),
        (
            "acl-add closed to-lport 1002 'outport == @closed && ip4.src == $client && tcp.dst == 80'",
            "The ACL www of closed comes nearest, but OVN ignores it, since the address set $client does not exist.",
            "Correct the match of the ACL www of closed",
        ),
    ],
)
def test_nearest_acl(site: Site, allow: str, seen: str, remedy: str) -> None:
    databases = {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, "executable": ovn_trace(site.release)}
    nbctl(site, "pg-add closed b", "pg-add http")
    try:
        nbctl(
            site,
            "acl-add closed from-lport 2000 ip allow",
            "--name=others acl-add closed to-lport 1001 'outport == @closed && ip' drop",
            f"--name=www {allow} allow-related",
        )
        question = {"from": "a", "to": "b", "destination_port": 80, "answer_by": "simulation"}
        result = run_module("path_info", {**databases, **question})
        for command in result["cause"]["commands"]:
            nbctl(site, shlex.join(command["argv"][3:]))
        is_member = site.nb.ctl("get", "Port_Group", "http", "ports").strip() != "[]"
    finally:
        nbctl(site, "pg-del closed", "pg-del http")
    cause = result["cause"]
    assert cause["text"] == "No ACL allows tcp 80 from a to b before the ACL others of closed drops the packet."
    assert cause["seen"] == seen
    assert remedy in cause["remedy"]
    assert is_member is ("port group" in remedy)
    assert "rule_ignored" not in [fault["code"] for fault in result["faults"]]
