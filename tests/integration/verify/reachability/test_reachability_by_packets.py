# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module reachability with real packets: of a file without any site, and of a running one."""

from __future__ import annotations

import json
import re
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._task.sandbox_site import find_programs
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.program import ProgramMissing
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module, warning_texts
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

Result = dict[str, Any]
NEWEST = list(suites())[-1]
ROUTER = {"type": "router", "addresses": ["router"]}
WEB = {"ports": ["web-1"]}


def acl(match: str, action: str, priority: int = 1, direction: str = "to-lport") -> Result:
    """Return an ACL."""
    return {"direction": direction, "priority": priority, "match": match, "action": action}


NETWORK = {
    "load_balancers": [{"name": "shop", "protocol": "tcp", "vips": {"10.96.0.80:80": "10.2.0.11:8080"}}],
    "port_groups": [
        {
            "name": "servers",
            "ports": ["db-1"],
            "acls": [
                acl("outport == @servers && ip4", "drop"),
                acl("outport == @servers && tcp.dst == {5432, 8080}", "allow-related", 2),
            ],
        },
        # The request is allowed, and its reply is not.
        {
            "name": "stateless",
            "ports": ["old-1"],
            "acls": [
                acl("outport == @stateless && tcp.dst == 80", "allow-stateless", 2),
                acl("inport == @stateless && tcp.src == 80", "drop", 2, "from-lport"),
            ],
        },
    ],
    "logical_switches": [
        {
            "name": "web",
            "load_balancer": ["shop"],
            "ports": [
                {"name": "web-1", "addresses": ["02:00:00:00:01:11 10.1.0.11 2001:db8:1::11"]},
                {"name": "web-2", "addresses": ["02:00:00:00:01:12 10.1.0.12"]},
                {"name": "vip", "type": "virtual", "options": {"virtual-ip": "10.1.0.50", "virtual-parents": "web-2"}},
                {"name": "web-r", **ROUTER, "options": {"router-port": "r-web"}},
            ],
        },
        {
            "name": "db",
            "ports": [
                {
                    "name": "db-1",
                    "addresses": ["02:00:00:00:02:11 10.2.0.11 2001:db8:2::11"],
                    "options": {"requested-chassis": "h2"},
                },
                {"name": "old-1", "addresses": ["02:00:00:00:02:12 10.2.0.12"]},
                {"name": "db-r", **ROUTER, "options": {"router-port": "r-db"}},
            ],
        },
        {
            "name": "automatic",
            "other_config": {"subnet": "10.3.0.0/24"},
            "ports": [
                {"name": f"auto-{number}", "addresses": [f"02:00:00:00:04:0{number} dynamic"]} for number in (1, 2)
            ],
        },
        {
            "name": "public",
            "ports": [
                {
                    "name": "outside",
                    "type": "localnet",
                    "addresses": ["unknown"],
                    "options": {"network_name": "physical"},
                },
                {"name": "public-r", **ROUTER, "options": {"router-port": "r-public"}},
                {"name": "public-s", **ROUTER, "options": {"router-port": "s-public"}},
            ],
        },
        {
            "name": "far",
            "ports": [
                {"name": "far-1", "addresses": ["02:00:00:00:05:11 10.5.0.11"]},
                {"name": "far-s", **ROUTER, "options": {"router-port": "s-far"}},
            ],
        },
    ],
    "logical_routers": [
        {
            "name": "r",
            "ports": [
                {"name": "r-web", "mac": "02:00:00:00:01:01", "networks": ["10.1.0.1/24", "2001:db8:1::1/64"]},
                {"name": "r-db", "mac": "02:00:00:00:02:01", "networks": ["10.2.0.1/24", "2001:db8:2::1/64"]},
                {
                    "name": "r-public",
                    "mac": "02:00:00:00:03:01",
                    "networks": ["192.0.2.1/24"],
                    "gateway_chassis": [{"chassis_name": "gw1", "priority": 2}, {"chassis_name": "gw2", "priority": 1}],
                },
            ],
            "static_routes": [{"ip_prefix": "0.0.0.0/0", "nexthop": "192.0.2.254"}],
            "nat": [
                {"type": "snat", "external_ip": "192.0.2.10", "logical_ip": "10.1.0.0/24"},
                {"type": "dnat_and_snat", "external_ip": "192.0.2.11", "logical_ip": "10.1.0.11"},
            ],
        },
        {  # with the same gateways in another order
            "name": "s",
            "ports": [
                {"name": "s-far", "mac": "02:00:00:00:05:01", "networks": ["10.5.0.1/24"]},
                {
                    "name": "s-public",
                    "mac": "02:00:00:00:03:02",
                    "networks": ["192.0.2.2/24"],
                    "gateway_chassis": [{"chassis_name": "gw1", "priority": 1}, {"chassis_name": "gw2", "priority": 2}],
                },
            ],
            "static_routes": [{"ip_prefix": "0.0.0.0/0", "nexthop": "192.0.2.254"}],
            "nat": [{"type": "snat", "external_ip": "192.0.2.12", "logical_ip": "10.5.0.0/24"}],
        },
    ],
}


def expect(what: str, sender: Result, to: str, port: int | None = None, **more: Any) -> Result:
    """Return an expectation about a port, or an address."""
    protocol = {"protocol": "tcp", "destination_ports": [port]} if port else {}
    return {
        "expect": what,
        "from": sender,
        "to": {"addresses" if to[0].isdigit() else "ports": [to]},
        **protocol,
        **more,
    }


@pytest.fixture(name="release", params=suites())
def _release(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> str:
    """Install an OVN release for a test."""
    install(request.param, monkeypatch)
    return str(request.param)


@pytest.fixture(name="file")
def _file(tmp_path: Path) -> str:
    path = tmp_path / "network.json"
    path.write_text(json.dumps(NETWORK))
    return str(path)


@pytest.mark.slow
def test_file(release: str, file: str) -> None:
    outside = {"source": "198.51.100.7", "source_mac": "02:00:00:00:99:07"}
    met = [
        expect("allow", WEB, "db-1", 5432),
        expect("allow", WEB, "db-1", 5432, ip_version=6),
        expect("deny", WEB, "db-1", 22, ip_version=4),
        expect("allow", WEB, "web-2"),
        expect("allow", WEB, "10.1.0.1"),
        expect("allow", WEB, "10.96.0.80", 80),
        expect("allow", WEB, "10.1.0.50"),
        expect("allow", {"ports": ["vip"]}, "web-1"),
        expect("allow", WEB, "198.51.100.9", 443),
        expect("allow", WEB, "192.0.2.99"),
        expect("allow", {"ports": ["far-1"]}, "198.51.100.9", 443),
        expect("allow", {"ports": ["outside"]}, "192.0.2.11", 80, **outside),
        expect("deny", {"ports": ["outside"]}, "10.2.0.11", 22, **outside),
    ]
    options = {"src": file, "answer_by": "packets", "executable": ovn_trace(release)}
    assert run_module("reachability", {**options, "expectations": met})["total"] == len(met)
    wrong = [expect("allow", WEB, "db-1", 22), expect("allow", WEB, "old-1", 80)]
    found = run_module("reachability", {**options, "expectations": wrong}, fails=UNMET)
    blocked, lost = found["failures"]
    assert "allow expected, but web-1 to db-1: dropped. " in blocked["summary"]
    assert blocked["decided_by"]["row"]["table"] == "ACL"
    assert lost["summary"].startswith(
        "allow expected, but web-1 to old-1: the request arrived at old-1, but its reply was lost: dropped in switch db"
    )
    assert lost["delivered_to"] == ["old-1"]
    simulated = run_module("reachability", {**options, "answer_by": "simulation", "expectations": wrong}, fails=UNMET)
    assert [entry["passed"] for entry in simulated["checks"]] == [False, True], "a simulation does not see the reply"


@pytest.mark.slow
def test_failed_chassis(release: str, file: str) -> None:
    """The next gateway takes over, if there is one. Workloads of the chassis are off."""
    options = {"src": file, "answer_by": "packets", "executable": ovn_trace(release)}
    outside = expect("allow", WEB, "198.51.100.9", 443)
    assert run_module("reachability", {**options, "without": ["gw1"], "expectations": [outside]})["total"] == 1
    others = [
        expect("allow", WEB, "db-1", 5432),
        expect("allow", {"ports": ["db-1"]}, "web-1"),
        expect("allow", WEB, "web-2"),
    ]
    found = run_module(
        "reachability", {**options, "without": ["gw1", "gw2", "h2"], "expectations": [outside, *others]}, fails=UNMET
    )
    assert [entry["passed"] for entry in found["checks"]] == [False, False, False, True]
    assert found["checks"][2]["summary"].startswith(
        "allow expected, but db-1 to web-1: dropped: db-1 is on h2, which has failed"
    )


@pytest.mark.slow
def test_chosen_addresses(release: str, file: str) -> None:
    """OVN chooses the addresses of some ports. Only the Northbound has them."""
    options = {
        "src": file,
        "executable": ovn_trace(release),
        "expectations": [expect("allow", {"switches": ["automatic"]}, "auto-2")],
    }
    for answer_by in ("packets", "simulation"):
        found = run_module("reachability", {**options, "answer_by": answer_by})
        assert [entry["delivered_to"] for entry in found["checks"]] == [["auto-2"]]


@pytest.mark.slow
def test_running_site(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The module reads both databases of the site, and changes neither. Afterwards, a backup is enough."""
    install(NEWEST, monkeypatch)
    site = Site(directory, NEWEST)
    try:
        run_module(
            "topology",
            {
                "remotes": site.nb.remotes,
                "document": {"nb_global": {}, **NETWORK},
                "wait": "sb",
                "sb_remotes": site.sb.remotes,
            },
        )
        site.nb.ctl("--wait=sb", "set", "NB_Global", ".", "options:enable_chassis_nb_cfg_update=false")
        options = {
            "remotes": site.sb.remotes,
            "nb_remotes": site.nb.remotes,
            "answer_by": "packets",
            "executable": ovn_trace(NEWEST),
        }
        with site.unchanged():
            found = run_module("reachability", {**options, "expectations": [expect("allow", WEB, "db-1", 5432)]})
        site.sb.ctl("chassis-add", "h3", "geneve", "192.0.2.203", "--", "lsp-bind", "db-1", "h3")
    finally:
        site.stop()
    for answer_by in ("packets", "simulation"):
        options = {"src": str(site.nb.file), "answer_by": answer_by, "executable": ovn_trace(NEWEST)}
        assert (
            run_module("reachability", {**options, "expectations": [expect("deny", WEB, "db-1", 22, ip_version=4)]})[
                "total"
            ]
            == 1
        )
    assert found["checks"][0]["limits"] == ["db-1 is bound to no chassis, so no host receives the packet there"]
    placed = {
        **options,
        "answer_by": "packets",
        "placement": str(site.sb.file),
        "without": ["h3"],
        "expectations": [expect("allow", WEB, "db-1", 5432)],
    }
    assert "db-1 is on h3, which has failed" in run_module("reachability", placed, fails=UNMET)["msg"]


@pytest.mark.slow
def test_dead_neighbors(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A next hop and a backend that a running site has not found alive are dead in its copy.

    In that of a document, everybody is alive.
    """
    install(NEWEST, monkeypatch)
    checked = {"vip": "10.96.0.80:80", "options": {"interval": "5"}}
    document = {
        "bfd": [{"logical_port": "r-out", "dst_ip": "192.0.2.12"}],
        "load_balancers": [
            {
                "name": "shop",
                "protocol": "tcp",
                "vips": {"10.96.0.80:80": "10.1.0.12:80"},
                "ip_port_mappings": {"10.1.0.12": "two:10.1.0.9"},
                "health_checks": [checked],
            }
        ],
        "logical_switches": [
            {
                "name": "in",
                "load_balancer": ["shop"],
                "ports": [
                    {"name": "in-r", **ROUTER, "options": {"router-port": "r-in"}},
                    {"name": "one", "addresses": ["02:00:00:00:01:11 10.1.0.11"]},
                    {"name": "two", "addresses": ["02:00:00:00:01:12 10.1.0.12"]},
                ],
            },
            {
                "name": "out",
                "ports": [
                    {
                        "name": "outside",
                        "type": "localnet",
                        "addresses": ["unknown"],
                        "options": {"network_name": "physical"},
                    },
                    {"name": "out-r", **ROUTER, "options": {"router-port": "r-out"}},
                ],
            },
        ],
        "logical_routers": [
            {
                "name": "r",
                "ports": [
                    {"name": "r-in", "mac": "02:00:00:00:01:01", "networks": ["10.1.0.1/24"]},
                    {
                        "name": "r-out",
                        "mac": "02:00:00:00:02:01",
                        "networks": ["192.0.2.1/24"],
                        "gateway_chassis": [{"chassis_name": "gw1", "priority": 1}],
                    },
                ],
                "static_routes": [{"ip_prefix": "0.0.0.0/0", "nexthop": "192.0.2.12", "bfd": "r-out 192.0.2.12"}],
            }
        ],
    }
    site, one = Site(directory, NEWEST), {"ports": ["one"]}
    common = {
        "executable": ovn_trace(NEWEST),
        "expectations": [expect("allow", one, "198.51.100.9"), expect("allow", one, "10.96.0.80", 80)],
    }
    try:
        run_module(
            "topology",
            {
                "remotes": site.nb.remotes,
                "document": {"nb_global": {}, **document},
                "wait": "sb",
                "sb_remotes": site.sb.remotes,
            },
        )
        monitor = site.sb.row("Service_Monitor")
        site.sb.transact(
            {
                "op": "update",
                "table": "Service_Monitor",
                "where": [["_uuid", "==", monitor["_uuid"]]],
                "row": {"status": "offline", "chassis_name": "hv1"},
            }
        )
        site.settle()
        found = run_module(
            "reachability", {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, **common}, fails=UNMET
        )
    finally:
        site.stop()
    assert found["answered_by"] == "packets"
    assert [entry["passed"] for entry in found["checks"]] == [False, False]
    assert "the route 0.0.0.0/0 via 192.0.2.12 is off, since its BFD session is not up" in found["msg"]
    assert run_module("reachability", {"src": str(site.nb.file), **common})["total"] == 2


@pytest.mark.slow
def test_what_if(file: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """A document adds a rule to the network."""
    install(NEWEST, monkeypatch)
    rule = {
        "port_groups": [{"name": "servers", "acls": [acl("outport == @servers && tcp.dst == 22", "allow-related", 3)]}]
    }
    options = {
        "src": file,
        "executable": ovn_trace(NEWEST),
        "expectations": [expect("allow", WEB, "db-1", 22)],
    }
    for answer_by in ("packets", "simulation"):
        run_module("reachability", {**options, "answer_by": answer_by}, fails=UNMET)
        assert run_module("reachability", {**options, "answer_by": answer_by, "with": rule})["total"] == 1


@pytest.mark.slow
def test_programs_of_another_release(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """They can treat packets differently, so ovn-trace answers."""
    install(NEWEST, monkeypatch)
    oldest = next(iter(suites()))
    site = Site(directory, oldest)
    try:
        run_module(
            "topology",
            {
                "remotes": site.nb.remotes,
                "document": {"nb_global": {}, **NETWORK},
                "wait": "sb",
                "sb_remotes": site.sb.remotes,
            },
        )
        options = {
            "remotes": site.sb.remotes,
            "nb_remotes": site.nb.remotes,
            "executable": ovn_trace(oldest),
            "expectations": [expect("deny", WEB, "db-1", 22, ip_version=4)],
        }
        found = run_module("reachability", {**options, "junit": str(directory / "report.xml")}, warnings=True)
        refused = run_module("reachability", {**options, "answer_by": "packets"}, fails="other_release")
    finally:
        site.stop()
    assert found["answered_by"] == "simulation"
    assert found["simulated_because"] == found["checks"][0]["simulated_because"] == refused["msg"]
    assert [refused["msg"] in text for text in warning_texts(found)] == [True]
    assert f"answered by simulation, because {refused['msg']}" in (directory / "report.xml").read_text()
    assert refused["msg"].startswith(f"the site has OVN {oldest}")


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"ct_state": "est"}, "ct_state: packets always open new connections"),
        ({"ecmp_member": 2}, "ecmp_member: packets always open new connections"),
        ({"src": None, "nb_remotes": [], "with": {}, "without": ["gw1"]}, "nb_remotes: missing"),
        ({"src": "/nonexistent"}, "src: cannot read /nonexistent"),
        ({"without": ["gw3"]}, "without: no chassis is called gw3; use one of gw1, gw2, h2, hypervisor"),
        ({"without": ["gw1"], "answer_by": "simulation"}, "without: a simulation has no chassis that can fail"),
    ],
)
def test_wrong_options(file: str, options: Result, message: str, monkeypatch: pytest.MonkeyPatch) -> None:
    install(NEWEST, monkeypatch)
    given = {"src": file, "answer_by": "packets", "expectations": [expect("allow", WEB, "db-1")], **options}
    result = run_module(
        "reachability", {name: value for name, value in given.items() if value is not None}, fails="invalid_value"
    )
    assert result["msg"].startswith(message)
    assert result["failure"]["code"] == "invalid_value"


@pytest.mark.parametrize(
    ("missing", "package"),
    [
        ("ovn-northd", "ovn-central"),
        ("ovn-controller", "ovn-host"),
        ("ovs-vswitchd", "openvswitch-switch (Debian, Ubuntu)"),
    ],
)
def test_missing_program(missing: str, package: str) -> None:
    module = SimpleNamespace(get_bin_path=lambda name: None if name == missing else "/bin/sh")
    with pytest.raises(
        ProgramMissing,
        match=f"^{missing} is not installed on the host that runs this task; install the package {re.escape(package)}",
    ):
        find_programs(module, ("ovn-northd", "ovn-controller", "ovs-vswitchd"))
