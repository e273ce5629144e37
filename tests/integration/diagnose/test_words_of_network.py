# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The overview and path_info speak of peers, refusals, routes and copies in the words of the module network."""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.filter.overview import overview
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.graph import graph
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

pytestmark = pytest.mark.slow

Row = dict[str, Any]
ON_HV1 = {**UPLINK, "chassis": ["hv1"]}
OPEN = [{"direction": "ingress"}, {"direction": "egress"}]


def _balancer(address: str, subnet: str, *backends: str) -> Row:
    return {"port": 80, "subnet": subnet, "address": address, "to": {"workloads": [*backends]}, "health_check": False}


CRM = {
    "name": "crm",
    "subnets": {
        "data": {"cidr": ["10.20.1.0/24", "fd00:20::/64"]},
        "admin": {"cidr": "10.20.2.0/24", "dhcp": False},
        "far": {"cidr": "10.21.0.0/24"},
    },
    "workloads": {
        "pg-1": {"subnet": "data", "groups": ["pg"], "address": ["10.20.1.5", "fd00:20::5"], "names": ["primary"]},
        "backup": {"subnet": "admin", "address": "10.20.2.5", "groups": []},
        "archive": {"subnet": "far", "address": "10.21.0.5", "groups": []},
    },
    "load_balancers": {
        "sql": _balancer("10.20.1.80", "data", "pg-1"),
        "reports": _balancer("10.20.1.81", "data", "pg-1"),
        "dumps": _balancer("10.20.1.82", "data", "backup"),
    },
    "security_groups": {
        "pg": [{"direction": "ingress", "protocol": "tcp", "ports": [80], "from": {"group": "store/web"}}]
    },
    "peers": {
        "store": {"cidr": ["10.10.0.0/23", "fd00:10::/64"], "subnets": ["data", "far"]},
        "hr": {"cidr": "10.30.0.0/16"},
    },
}
STORE = {
    "name": "store",
    "port_prefix": "store-",
    "uplink": ON_HV1,
    "subnets": {
        "web": {"cidr": ["10.10.1.0/24", "fd00:10::/64"]},
        "cache": {"cidr": "10.10.2.0/24"},
        "office": {"cidr": "10.10.0.0/24"},
    },
    "workloads": {
        "front": {"subnet": "web", "groups": ["web"], "address": "10.10.1.5"},
        "guest": {"subnet": "web", "groups": ["guests"], "address": "10.10.1.6"},
        "vpn": {"subnet": "web", "routes": ["172.16.0.0/16"], "address": "10.10.1.7", "groups": []},
        "redis": {"subnet": "cache", "address": "10.10.2.5", "groups": []},
        "desk": {"subnet": "office", "address": "10.10.0.5", "groups": []},
    },
    "security_groups": {
        "web": [
            {"direction": "egress", "to": {"group": "crm/pg"}},
            {"direction": "egress", "to": {"group": "later/api"}},
        ],
        "guests": [*OPEN, {"direction": "egress", "action": "drop", "to": "10.20.0.0/16", "family": "ipv4"}],
    },
    "peers": {
        "crm": {
            "cidr": ["10.20.0.0/16", "fd00:20::/64"],
            "subnets": ["web", "cache"],
            "load_balancers": ["sql", "dumps"],
        },
        "ci": {"cidr": "10.1.0.0/16"},
        "later": {"cidr": "10.40.0.0/16"},
    },
}
HR = {
    "name": "hr",
    "subnets": {"main": {"cidr": "10.30.0.0/24"}},
    "workloads": {"payroll": {"address": "10.30.0.5", "groups": []}},
    "peers": {"crm": {"cidr": "10.0.0.0/8"}},
}
CI = {
    "name": "ci",
    "uplink": ON_HV1,
    "subnets": {"jobs": {"cidr": "10.1.0.0/24", "groups": ["jobs"]}, "services": {"cidr": "10.2.0.0/24"}},
    "workloads": {
        "job": {"subnet": "jobs", "address": "10.1.0.5"},
        "mirror": {"subnet": "services", "address": "10.2.0.30"},
        "db": {"subnet": "services", "address": "10.2.0.5", "floating_ip": "192.0.2.20", "groups": ["db"]},
    },
    "load_balancers": {"both": _balancer("10.2.0.80", "services", "mirror", "db")},
    "security_groups": {
        "jobs": [
            {"direction": "egress"},
            {
                "direction": "egress",
                "action": "reject",
                "to": "10.0.0.0/8",
                "except": {"workload": "mirror"},
                "log": True,
            },
        ],
        "db": [
            {"direction": "ingress", "protocol": "tcp", "ports": [80]},
            {
                "direction": "ingress",
                "action": "drop",
                "protocol": "tcp",
                "ports": [80],
                "from": [{"workload": "mirror"}, "internet"],
            },
        ],
    },
    "unmatched": {"action": "reject", "log": True},
}
COPIES = [
    {
        "name": name,
        "port_prefix": f"{name}-",
        "uplink": ON_HV1,
        "subnets": {"range": {"cidr": "10.9.0.0/24"}},
        "workloads": {
            "attacker": {"address": "10.9.0.5"},
            "target-1": {"address": "10.9.0.6", "floating_ip": "auto", "groups": []},
            name: {"address": address},
        },
        "load_balancers": {"web": _balancer("10.9.0.80", "range", "target-1")},
    }
    for name, address in (("red", "10.9.0.7"), ("blue", "10.9.0.8"))
]
NETWORKS: list[Row] = [CRM, STORE, HR, CI, *COPIES]


@pytest.fixture(name="site", scope="module")
def _site() -> Iterator[Site]:
    site = Site(Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp")), list(suites())[-1])
    try:
        site.add("hv1")
        mapping = "external_ids:ovn-bridge-mappings=public:br-ex"
        site.chassis["hv1"].ovs.ctl("add-br", "br-ex", "--", "set", "Open_vSwitch", ".", mapping)
        site.settle("hv")
        ports = []
        for options in NETWORKS:
            result = run_module("network", {**Networks(site.nb, site.sb).remotes, **options}, warnings=True)
            ports += [workload["port"] for workload in result["workloads"].values()]
        for port in ports:
            site.plug("hv1", port)
        site.settle_ports(*ports)
        yield site
    finally:
        site.stop()
        shutil.rmtree(site.directory)


def _ask(site: Site, question: str) -> Row:
    """Ask `FROM TO`, or `FROM TO KEY=VALUE`. The port is 80 by default."""
    start, end, *more = question.split()
    options = {"from": start, "to": end, "destination_port": 80, "answer_by": "simulation"}
    options.update(word.split("=") for word in more)
    databases = {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, "executable": ovn_trace(site.release)}
    return run_module("path_info", {**databases, **options})


@pytest.mark.parametrize(
    ("question", "fine"),
    [
        ("store/front pg-1.crm.internal", "store routes it to its peer crm"),
        ("store/front fd00:20::5", 'the rule "tcp 80 from group store/web" of group crm/pg allows it'),
        ("store/front crm/sql", "the load balancer crm-sql has a backend"),
        ("red/attacker red/target-1", "red-target-1 is up on hv1"),
        ("job mirror", "mirror is up on hv1"),
    ],
)
def test_healthy_paths(site: Site, question: str, fine: str) -> None:
    result = _ask(site, question)
    assert (result["cause"], result["faults"]) == (None, [])
    assert fine in result["fine"]


REJECTS = (
    "A rule of the security group jobs rejects the packet: egress any protocol to 10.0.0.0/8, except workload mirror."
)
DROPS = "A rule of the security group db drops the packet: ingress tcp 80 from workload mirror, internet."
CAUSES = [
    ("job db", "acl", REJECTS, "add {workload: db} to except of this rule, in security_groups.jobs of the ci network"),
    ("job 192.0.2.20", "acl", REJECTS, "add {workload: db} to except"),
    ("job ci/both", "acl", REJECTS, "One refused backend closes"),
    ("job ci/both", "acl", REJECTS, "add {workload: db} to except"),
    ("mirror 192.0.2.20", "acl", DROPS, "add {workload: mirror} to except of this rule, in security_groups.db"),
    ("internet db", "acl", DROPS, "add the address of the outside host to except"),
    ("store/guest crm/sql", "acl", "group guests drops the packet", "add 10.20.1.80, 10.20.1.5 to except"),
    ("mirror db destination_port=22", "acl", "No rule of db's security groups (db) allows", "security_groups.db in"),
    ("store/vpn internet source=172.16.0.9", "acl", "from 172.16.0.0/16, which is in routes of vpn", "let vpn masq"),
    (
        "store/front ci/job",
        "peer_waits",
        "store waits for ci",
        'fd00:10::/64"]}} to the network ci',
    ),
    ("mirror store/redis", "peer_waits", "store waits for ci", "to the network ci"),
    ("store/front 10.40.0.5", "peer_waits", "store waits for later", "There is no network later"),
    ("store/front 10.20.2.5", "peer_subnet", "its subnet admin", "admin to peers.store.subnets in the crm network"),
    ("store/desk pg-1", "peer_subnet", "its subnet office", "office to peers.crm.subnets in the store network"),
    ("store/redis pg-1", "peer_cidr", "accept 10.10.2.5", "10.10.2.0/24 to peers.store.cidr in the crm network"),
    ("store/vpn archive", "peer_cidr", "accept 10.21.0.5", "10.21.0.0/24 to peers.crm.cidr in the store network"),
    ("store/front crm/reports", "peer_balancer", "does not list", "peers.crm.load_balancers in the store network"),
    ("store/front dumps.crm.internal", "peer_balancer", "does not offer", "peers.store.subnets in the crm network"),
    ("payroll 10.10.1.7", "no_transit", "their links to crm give no transit", "Add peers: {store: {cidr:"),
    ("payroll 10.99.0.1", "no_transit", "has no subnet with 10.99.0.1", "narrow this cidr"),
    ("store/vpn pg-1 source=172.16.0.9", "no_transit", "in routes of vpn", "masquerade"),
    ("172.16.0.9 pg-1", "no_transit", "in routes of vpn", "masquerade"),
    (
        "red/attacker mirror",
        "no_peer",
        "red and ci are not peers",
        "peers: {ci: {cidr: 10.2.0.0/24}} to the network red",
    ),
    ("red/attacker blue/target-1", "same_subnet", "Both red and blue", "use a floating IP"),
    ("red/attacker blue/blue", "same_subnet", "Both red and blue", "use a floating IP"),
    ("red/attacker blue/web", "same_subnet", "Both red and blue", "use a floating IP"),
    ("red/atacker red/web", "not_found", "The network red has no workload atacker", "attacker"),
]


@pytest.mark.parametrize(("question", "code", "text", "remedy"), CAUSES, ids=[case[0] for case in CAUSES])
def test_causes(site: Site, question: str, code: str, text: str, remedy: str) -> None:
    result = _ask(site, question)
    cause = result["cause"]
    assert cause["code"] == code
    assert text in cause["text"]
    assert remedy in cause["remedy"]
    assert {fault["code"] for fault in result["faults"]} <= {"name_unknown"}


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("question", "code"),
    [("store/front crm/sql", None), ("job 192.0.2.20", "acl"), ("red/attacker blue/target-1", "same_subnet")],
)
def test_with_real_packets(site: Site, question: str, code: str | None, monkeypatch: pytest.MonkeyPatch) -> None:
    install(site.release, monkeypatch)
    result = _ask(site, f"{question} answer_by=packets")
    assert (result["answered_by"], result["connects"]) == ("packets", code is None)
    assert (result["cause"] or {}).get("code") == code


def test_address_that_a_host_outside_can_have_too(site: Site) -> None:
    result = _ask(site, "red/attacker 10.2.0.30")
    assert result["cause"] is None
    assert [fault["code"] for fault in result["faults"]] == ["no_peer"]


def _overview(site: Site, network: str | None) -> Row:
    return run_module("network_info", {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes, "network": network})


def test_overview_of_peers(site: Site) -> None:
    store = _overview(site, "store")
    assert [(side["network"], side["peer"], side["state"]) for side in store["peers"]] == [
        ("store", "ci", "waiting"),
        ("crm", "store", "linked"),
        ("store", "crm", "linked"),
        ("store", "later", "waiting"),
    ]
    assert store["load_balancers"] == []
    assert {row["owner"] for row in (*store["workloads"], *store["routers"])} == {"store"}
    page = overview(store, "markdown")
    assert (
        "| `store` | `crm` | linked | `cache`, `web` | `10.20.0.0/16`, `fd00:20::/64` | `dumps (not offered)`, `sql` |"
        in page
    )
    assert "`routes 172.16.0.0/16`" in page
    assert "| allow, with replies | egress | `any protocol to group crm/pg` | 1002 |" in page
    assert page.count('[/"peer ') == 3
    assert "ci does not list store" in overview(store, "text")
    assert "waits for later" in overview(store)

    everything = _overview(site, None)
    assert [row["backends"][0]["workload"] for row in everything["load_balancers"] if row["name"] == "sql"] == ["pg-1"]
    assert [subnet["name"] for subnet in everything["subnets"] if subnet["dhcp"] is False] == ["admin"]
    page = overview(everything, "markdown")
    assert page.count('---|"peers"|') == 2
    assert "`admin`, DHCP off" in page
    assert "`pg-1`, `also primary`" in page


def test_overview_has_one_line_for_each_rule(site: Site) -> None:
    result = _overview(site, "ci")
    page = overview(result, "markdown")
    refusals = [line for line in page.splitlines() if line.endswith("above all that allow |")]
    assert refusals == [
        "| drop | ingress | `tcp 80 from workload mirror, internet` | above all that allow |",
        "| reject, logged | egress | `any protocol to 10.0.0.0/8, except workload mirror` | above all that allow |",
    ]
    assert "| reject, logged | ingress | unmatched: all that no rule allows | 1001 |" in page
    assert "ci_senders" in [holder["name"] for holder in result["acls"]]
    assert "ci_senders" not in page
    assert {row["name"]: row["unfiltered"] for row in result["workloads"]} == {
        "db": [],
        "job": [],
        "mirror": ["ingress", "egress"],
    }


def test_picture_of_a_document_has_its_peers(site: Site) -> None:
    picture = graph(Networks(site.nb, site.sb).export())
    assert [label for _start, _end, label in picture.lines].count("peers") == 2
    assert sorted(part.lines for part in picture.parts if part.kind == "missing") == [("peer ci",), ("peer later",)]


def test_other_checks_find_nothing(site: Site) -> None:
    remotes = {"remotes": site.nb.remotes}
    assert run_module("address_conflict_info", remotes)["conflicts"] == []
    owners = [options["name"] for options in NETWORKS]
    assert run_module("topology_owner_info", {**remotes, "owners": owners})["foreign_rules"] == []
