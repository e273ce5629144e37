# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module failure_test: real gateways fail, and real packets tell which services continue."""

from __future__ import annotations

import json
import re
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._verify.failures.open_ports import _allowed
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.sandbox import Sandbox
from ansible_collections.northbound.ovn.tests.support.guides.playbook_output import answer_of
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install
from ansible_collections.northbound.ovn.tests.support.stored_rows import restore

Result = dict[str, Any]
OLDEST, *_others, NEWEST = suites()
# The router "edge" has two gateways, and "legacy" has one.
NETWORK = yaml.safe_load("""
load_balancers:
  - {name: shop, protocol: tcp, vips: {"192.0.2.80:80": "10.1.0.12:8080"}}
port_groups:
  - name: database
    ports: [db-1]
    acls:
      - {direction: to-lport, priority: 2, match: outport == @database && tcp.dst == 5432, action: allow-related}
      - {direction: to-lport, priority: 1, match: outport == @database && ip, action: drop}
  - name: closed
    ports: [old-1]
    acls: [{direction: to-lport, priority: 1, match: outport == @closed && ip, action: drop}]
logical_switches:
  - name: public
    ports:
      - {name: public-net, type: localnet, addresses: [unknown], options: {network_name: public}}
      - {name: public-edge, type: router, addresses: [router], options: {router-port: edge-public}}
      - {name: public-legacy, type: router, addresses: [router], options: {router-port: legacy-public}}
  - name: web
    ports:
      - {name: web-edge, type: router, addresses: [router], options: {router-port: edge-web}}
      - {name: web-1, addresses: ["02:00:00:01:00:11 10.1.0.11"]}
      - {name: web-2, addresses: ["02:00:00:01:00:12 10.1.0.12"]}
  - name: db
    ports:
      - {name: db-legacy, type: router, addresses: [router], options: {router-port: legacy-db}}
      - {name: db-1, addresses: ["02:00:00:02:00:11 10.2.0.11"]}
      - {name: old-1, addresses: ["02:00:00:02:00:12 10.2.0.12"]}
logical_routers:
  - name: edge
    load_balancer: [shop]
    ports:
      - {name: edge-web, mac: "02:00:00:01:00:01", networks: [10.1.0.1/24]}
      - name: edge-public
        mac: "02:00:00:03:00:01"
        networks: [192.0.2.1/24]
        gateway_chassis: [{chassis_name: gw1, priority: 2}, {chassis_name: gw2, priority: 1}]
    nat:
      - {type: snat, external_ip: 192.0.2.1, logical_ip: 10.1.0.0/24}
      - {type: dnat_and_snat, external_ip: 192.0.2.11, logical_ip: 10.1.0.11}
    static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.254}]
  - name: legacy
    ports:
      - {name: legacy-db, mac: "02:00:00:02:00:01", networks: [10.2.0.1/24]}
      - name: legacy-public
        mac: "02:00:00:03:00:02"
        networks: [192.0.2.2/24]
        gateway_chassis: [{chassis_name: gw2, priority: 1}]
    nat:
      - {type: dnat_and_snat, external_ip: 192.0.2.21, logical_ip: 10.2.0.11}
      - {type: dnat_and_snat, external_ip: 192.0.2.22, logical_ip: 10.2.0.12}
    static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.254}]
""")
EDGE = {"floating IP 192.0.2.11 (web-1)", "load balancer 192.0.2.80:80 (web-2)", "edge to the outside (web-1)"}
LEGACY = {"floating IP 192.0.2.21 (db-1)", "legacy to the outside (db-1)"}
SILENT = "floating IP 192.0.2.22 (old-1)"


@pytest.fixture(name="file")
def _file(tmp_path: Path) -> str:
    path = tmp_path / "network.json"
    path.write_text(json.dumps(NETWORK))
    return str(path)


def after(result: Result, failure: str) -> dict[str, tuple[bool, str | None]]:
    """Return which services answer after a failure, and through which gateway."""
    (found,) = (entry for entry in result["failures"] if entry["name"] == failure)
    return {entry["name"]: (entry["answers"], entry["gateway"]) for entry in found["services"]}


@pytest.mark.slow
@pytest.mark.parametrize("release", [OLDEST, NEWEST])
def test_failures(release: str, file: str, monkeypatch: pytest.MonkeyPatch) -> None:
    install(release, monkeypatch)
    result = run_module("failure_test", {"src": file}, check=True)
    assert {entry["name"] for entry in result["services"] if entry["answers"]} == EDGE | LEGACY
    assert [entry["name"] for entry in result["services"] if not entry["answers"]] == [SILENT]
    through_gw1, through_gw2, ended = (True, "gw1"), (True, "gw2"), (False, None)
    assert after(result, "gw1 fails") == {**dict.fromkeys(EDGE, through_gw2), **dict.fromkeys(LEGACY, through_gw2)}
    assert after(result, "gw1 loses public") == {**dict.fromkeys(EDGE, ended), **dict.fromkeys(LEGACY, through_gw2)}
    assert after(result, "gw2 fails") == {**dict.fromkeys(EDGE, through_gw1), **dict.fromkeys(LEGACY, ended)}
    assert after(result, "gw2 loses public") == {**dict.fromkeys(EDGE, through_gw1), **dict.fromkeys(LEGACY, ended)}
    seconds = {entry["name"]: entry["seconds"] for entry in result["failures"][0]["services"]}
    assert all(seconds[name] > 1 for name in EDGE), "BFD needs three lost packets, one a second"
    assert all(seconds[name] == 0 for name in LEGACY), "nothing was interrupted"
    assert not result["left_out"]
    assert not result["untested"]
    section = (ROOT / "docs/guides/test-reachability.md").read_text().split("\n## Test gateway failover\n")[1]
    output = re.findall(r"```text\n(.*?)```", section, re.DOTALL)[0]
    varying = re.compile(r"\d\.\d")  # seconds
    assert [varying.sub("N", line) for line in result["summary"]] == varying.sub("N", output).splitlines()


def running_site(directory: Path) -> Site:
    """Start a site whose second gateway has no bridge for the physical network."""
    site = Site(directory, NEWEST)
    run_module(
        "topology",
        {
            "remotes": site.nb.remotes,
            "document": {"nb_global": {}, **NETWORK},
            "wait": "sb",
            "sb_remotes": site.sb.remotes,
        },
    )
    for number, name in enumerate(("gw1", "gw2", "h1", "h2"), 1):
        site.sb.ctl("chassis-add", name, "geneve", f"192.0.2.{number}")
    site.sb.ctl("set", "Chassis", "gw1", "other_config:ovn-bridge-mappings=public:br-ex")
    site.sb.ctl("lsp-bind", "web-1", "h1", "--", "lsp-bind", "db-1", "h2")
    site.settle()
    return site


@pytest.mark.slow
def test_placement(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Ports and physical networks are where the running site has them, or had them when it was backed up."""
    install(NEWEST, monkeypatch)
    site = running_site(directory)
    try:
        options = {"fail_on": ["chassis"], "chassis": ["gw1"], "only": ["edge"]}
        with site.unchanged():
            running = run_module(
                "failure_test", {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, **options}, fails=UNMET
            )
    finally:
        site.stop()
    stored = run_module(
        "failure_test", {"src": str(site.nb.file), "placement": str(site.sb.file), **options}, fails=UNMET
    )
    for result in (running, stored):
        ended = {entry["name"]: entry["reason"] for entry in result["failures"][0]["services"]}
        assert ended == dict.fromkeys(
            EDGE - {"load balancer 192.0.2.80:80 (web-2)"}, "gw2 is now the gateway, and has no bridge for public"
        )
        assert result["msg"].startswith("gw1 fails: 2 services ")
        assert "load balancer 192.0.2.80:80 (web-2): bound to no chassis" in result["msg"]


@pytest.mark.nightly
def test_uplink_through_the_host(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The router moves, but the addresses of its host do not."""
    install(NEWEST, monkeypatch)
    site = running_site(directory)
    try:
        for name in ("gw1", "gw2"):
            keys = ("ovn-bridge-mappings=public:br-ex", 'ovn-cms-options="northbound.ovn:inside_host=public"')
            site.sb.ctl("set", "Chassis", name, *(f"other_config:{key}" for key in keys))
        result = run_module(
            "failure_test",
            {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, "chassis": ["gw1"], "only": ["edge"]},
        )
    finally:
        site.stop()
    assert result["failures"][0]["ended"] == ["floating IP 192.0.2.11 (web-1)"]
    assert result["summary"][2:4] == [
        (
            "  floating IP 192.0.2.11 (web-1): public goes through the host, "
            "so clients must change from the address of gw1 to that of gw2"
        ),
        "  edge to the outside (web-1): open connections break, since packets now leave with the address of gw2",
    ]


@pytest.mark.slow
def test_two_chassis(file: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """If only two chassis exist, each one assumes after a failure that it has lost its own links."""
    install(NEWEST, monkeypatch)
    here = {"requested-chassis": "gw1"}
    placed = [
        {"name": name, "ports": [{"name": port, "options": here} for port in ports]}
        for name, ports in (("web", ["web-1", "web-2"]), ("db", ["db-1", "old-1"]))
    ]
    result = run_module(
        "failure_test", {"src": file, "with": {"logical_switches": placed}, "only": ["web-1"], "chassis": ["gw2"]}
    )
    standby = result["failures"][0]
    assert standby["name"] == "gw2 fails"
    reason = (
        "gw1 is the only chassis left, and stops since it assumes that it has lost its own links; "
        "add a third chassis that is a gateway of the router, or that runs one of its workloads"
    )
    assert {entry["reason"] for entry in standby["services"]} == {reason}


# A gateway router on one chassis, a distributed floating IP, and a router with two providers.
OTHERS = yaml.safe_load("""
bfd: [{logical_port: two-a, dst_ip: 198.51.100.1}, {logical_port: two-b, dst_ip: 203.0.113.1}]
load_balancers:
  - {name: six, protocol: tcp, vips: {"[2001:db8:9::80]:80": "[fd00:1::11]:8080"}}
logical_switches:
  - name: ext
    ports:
      - {name: ext-net, type: localnet, addresses: [unknown], tag_request: 20, options: {network_name: ext}}
      - {name: ext-gr, type: router, addresses: [router], options: {router-port: gr-ext}}
      - {name: ext-dist, type: router, addresses: [router], options: {router-port: dist-ext}}
  - name: join
    ports:
      - {name: join-gr, type: router, addresses: [router], options: {router-port: gr-join}}
      - {name: join-cluster, type: router, addresses: [router], options: {router-port: cluster-join}}
  - name: pods
    ports:
      - {name: pods-cluster, type: router, addresses: [router], options: {router-port: cluster-pods}}
      - {name: pod-1, addresses: ["02:00:00:01:00:11 10.1.0.11 fd00:1::11"]}
  - name: own
    ports:
      - {name: own-dist, type: router, addresses: [router], options: {router-port: dist-own}}
      - {name: vm-1, addresses: ["02:00:00:02:00:11 10.2.0.11"], options: {requested-chassis: hv1}}
      - {name: box, parent_name: vm-1, tag_request: 7, addresses: ["02:00:00:02:00:12 10.2.0.12"]}
      - {name: vip, type: virtual, options: {virtual-ip: 10.2.0.50, virtual-parents: vm-1}}
  - name: isp-a
    ports:
      - {name: a-net, type: localnet, addresses: [unknown], options: {network_name: a}}
      - {name: a-two, type: router, addresses: [router], options: {router-port: two-a}}
  - name: isp-b
    ports:
      - {name: b-net, type: localnet, addresses: [unknown], options: {network_name: b}}
      - {name: b-two, type: router, addresses: [router], options: {router-port: two-b}}
  - name: office
    ports:
      - {name: office-two, type: router, addresses: [router], options: {router-port: two-office}}
      - {name: pc, addresses: ["02:00:00:03:00:11 10.3.0.11"]}
logical_routers:
  - name: gr
    options: {chassis: node1}
    load_balancer: [six]
    ports:
      - {name: gr-ext, mac: "02:00:00:09:00:01", networks: [192.0.2.1/24, "2001:db8:9::1/64"]}
      - {name: gr-join, mac: "02:00:00:09:00:02", networks: [100.64.0.1/24, "fd00:64::1/64"]}
    static_routes:
      - {ip_prefix: 10.1.0.0/16, nexthop: 100.64.0.2}
      - {ip_prefix: "fd00:1::/64", nexthop: "fd00:64::2"}
      - {ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.254}
    nat:
      - {type: dnat_and_snat, external_ip: 192.0.2.11, logical_ip: 10.1.0.11}
  - name: cluster
    ports:
      - {name: cluster-join, mac: "02:00:00:09:00:03", networks: [100.64.0.2/24, "fd00:64::2/64"]}
      - {name: cluster-pods, mac: "02:00:00:09:00:04", networks: [10.1.0.1/24, "fd00:1::1/64"]}
    static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 100.64.0.1}, {ip_prefix: "::/0", nexthop: "fd00:64::1"}]
  - name: dist
    ports:
      - {name: dist-own, mac: "02:00:00:09:00:05", networks: [10.2.0.1/24]}
      - name: dist-ext
        mac: "02:00:00:09:00:06"
        networks: [192.0.2.2/24]
        gateway_chassis: [{chassis_name: gw1, priority: 2}, {chassis_name: gw2, priority: 1}]
    static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.254}]
    nat:
      - {type: dnat_and_snat, external_ip: 192.0.2.21, logical_ip: 10.2.0.11, logical_port: vm-1,
         external_mac: "02:00:00:09:00:21"}
      - {type: dnat_and_snat, external_ip: 192.0.2.22, logical_ip: 10.2.0.12}
      - {type: dnat_and_snat, external_ip: 192.0.2.23, logical_ip: 10.2.0.50}
  - name: two
    ports:
      - {name: two-office, mac: "02:00:00:09:00:07", networks: [10.3.0.1/24]}
      - {name: two-a, mac: "02:00:00:09:00:08", networks: [198.51.100.2/24],
         gateway_chassis: [{chassis_name: gw1, priority: 1}]}
      - {name: two-b, mac: "02:00:00:09:00:09", networks: [203.0.113.2/24],
         gateway_chassis: [{chassis_name: gw2, priority: 1}]}
    static_routes:
      - {ip_prefix: 0.0.0.0/0, nexthop: 198.51.100.1, bfd: two-a 198.51.100.1, options: {ecmp_symmetric_reply: "true"}}
      - {ip_prefix: 0.0.0.0/0, nexthop: 203.0.113.1, bfd: two-b 203.0.113.1, options: {ecmp_symmetric_reply: "true"}}
""")


@pytest.mark.nightly
def test_other_routers(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    install(NEWEST, monkeypatch)
    (tmp_path / "network.json").write_text(json.dumps(OTHERS))
    result = run_module("failure_test", {"src": str(tmp_path / "network.json"), "chassis": ["gw1", "node1"]})
    assert all(entry["answers"] for entry in result["services"])
    moved, ended = after(result, "gw1 fails"), after(result, "node1 fails")
    assert moved["floating IP 192.0.2.21 (vm-1)"] == (True, "hv1"), "the chassis of the workload is its gateway"
    assert moved["floating IP 192.0.2.23 (vip)"] == (True, "gw2")
    assert {name for name, (answers, dummy) in ended.items() if not answers} == {
        "floating IP 192.0.2.11 (pod-1)",
        "load balancer [2001:db8:9::80]:80 (pod-1)",
        "gr to the outside (pod-1)",
        "gr to the outside over IPv6 (pod-1)",
    }
    assert after(result, "gw1 loses a")["two to the outside (pc)"] == (True, "gw2"), (
        "BFD has found out that the first provider is lost"
    )


def two_gateways(number: int, name: str, *switches: str, **columns: Any) -> Result:
    """Return a router with one uplink on the chassis "safe" and one on "lone", and its switches with two workloads
    each.

    The uplinks are in 198.18.1.0/24 and 198.18.2.0/24, and the first switch has 10.NUMBER.0.0/24.
    """
    ports: list[Result] = []
    document: Result = {"logical_routers": [{"name": name, "ports": ports, **columns}], "logical_switches": []}

    def connect(switch: str, mac: str, networks: list[str], others: list[Result], **more: object) -> None:
        ports.append({"name": f"to-{switch}", "mac": mac, "networks": networks, **more})
        own = {
            "name": f"{switch}-router",
            "type": "router",
            "addresses": ["router"],
            "options": {"router-port": f"to-{switch}"},
        }
        document["logical_switches"].append({"name": switch, "ports": [own, *others]})

    def physical(switch: str, network: str, **more: object) -> Result:
        return {
            "name": f"{switch}-net",
            "type": "localnet",
            "addresses": ["unknown"],
            "options": {"network_name": network},
            **more,
        }

    for index, chassis in enumerate(("safe", "lone"), 1):
        networks = [f"198.18.{index}.{number}/24"]
        if name == "versions":
            networks.append(f"2001:db8:{index}::1/64")
        outside = [physical(f"{name}-{chassis}", "public", tag_request=number * 10 + index)]
        connect(
            f"{name}-{chassis}",
            f"02:00:01:0{number}:0{index}:01",
            networks,
            outside,
            gateway_chassis=[{"chassis_name": chassis, "priority": 1}],
        )
    for index, switch in enumerate(switches):
        mac, prefix = f"02:00:02:0{number}:0{index}", f"{number}.{index}"
        workloads = [
            {"name": f"{switch}-{n}", "addresses": [f"{mac}:1{n} 10.{prefix}.1{n}/24 fd00:{number}:{index}::1{n}"]}
            for n in (1, 2)
        ]
        options = {"table": {"route_table": "own"}, "vlan": {"reside-on-redirect-chassis": "true"}}.get(switch, {})
        vlan = [physical(switch, "public", tag_request=7)] if switch == "vlan" else []
        connect(
            switch,
            f"{mac}:01",
            [f"10.{prefix}.1/24", f"fd00:{number}:{index}::1/64"],
            [*workloads, *vlan],
            options=options,
        )
    return document


@pytest.mark.slow
def test_each_path_to_the_outside(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Each router depends on one chassis in another way, which its first workload or its first route does not show."""
    install(NEWEST, monkeypatch)
    safe, lone = ({"ip_prefix": "0.0.0.0/0", "nexthop": f"198.18.{index}.254"} for index in (1, 2))
    distributed = {
        "type": "dnat_and_snat",
        "external_ip": "198.18.2.11",
        "logical_ip": "10.1.0.11",
        "logical_port": "a-1",
        "external_mac": "02:00:03:00:00:01",
    }
    reroute = {"priority": 1, "match": "ip4.src == $rerouted", "action": "reroute", "nexthops": [lone["nexthop"]]}
    floating = {"type": "dnat_and_snat", "external_ip": "198.18.2.71", "logical_ip": "10.7.0.11"}
    routers = [
        two_gateways(
            1,
            "snat",
            "a",
            static_routes=[lone],
            nat=[distributed, {"type": "snat", "external_ip": "198.18.2.1", "logical_ip": "10.1.0.0/24"}],
        ),
        two_gateways(2, "tables", "b", "table", static_routes=[safe, {**lone, "route_table": "own"}]),
        two_gateways(3, "versions", "c", static_routes=[safe, {"ip_prefix": "::/0", "nexthop": "2001:db8:2::fe"}]),
        two_gateways(
            4,
            "sources",
            "d",
            "e",
            static_routes=[safe, {**lone, "ip_prefix": "10.4.0.12/32", "policy": "src-ip"}],
            policies=[reroute],
        ),
        two_gateways(5, "ecmp", "f", static_routes=[safe, lone]),
        two_gateways(6, "office", "g", static_routes=[safe, {**lone, "ip_prefix": "172.16.0.0/12"}]),
        two_gateways(7, "vlans", "vlan", static_routes=[lone], nat=[floating]),
        two_gateways(8, "acls", "h", static_routes=[lone]),
    ]
    # reside-on-redirect-chassis needs a single gateway port
    del (routers[6]["logical_routers"][0]["ports"][0], routers[6]["logical_switches"][0])
    closed = {"direction": "from-lport", "priority": 1, "match": "inport == @closed && ip", "action": "drop"}
    document = {
        "address_sets": [{"name": "rerouted", "addresses": ["10.4.1.12"]}],
        "port_groups": [{"name": "closed", "ports": ["h-1"], "acls": [closed]}],
        **{
            table: [row for router in routers for row in router[table]]
            for table in ("logical_routers", "logical_switches")
        },
    }
    (tmp_path / "network.json").write_text(json.dumps(document))
    result = run_module("failure_test", {"src": str(tmp_path / "network.json"), "chassis": ["lone"], "interruption": 1})
    assert all(entry["answers"] for entry in result["services"]), result["summary"]
    assert {entry["name"]: entry["reason"] for entry in result["failures"][0]["services"] if not entry["answers"]} == {
        "ecmp to the outside (f-1)": "ECMP still uses the route through lone",
        **dict.fromkeys(
            (
                "snat to the outside (a-2)",
                "tables to the outside (table-1)",
                "versions to the outside over IPv6 (c-1)",
                "sources to the outside (d-2)",
                "sources to the outside (e-2)",
                "office to office-lone (g-1)",
                "vlans to the outside (vlan-1)",
                "vlans to the outside (vlan-2)",
                "floating IP 198.18.2.71 (vlan-1)",
                "acls to the outside (h-2)",
            ),
            "the router has no other gateway chassis",
        ),
    }


@pytest.mark.slow
def test_names_of_openstack(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    install(NEWEST, monkeypatch)
    site = Site(directory, NEWEST)
    restore(site.nb, ROOT / "tests/support/northbounds/neutron-and-incus.json")
    site.stop()
    result = run_module("failure_test", {"src": str(site.nb.file), "chassis": ["hv1"], "only": ["edge"]})
    assert (result["failures"][0]["name"], result["failures"][0]["ended"]) == (
        "hv1 fails",
        ["floating IP 172.24.4.181 (web-1)"],
    )
    assert "  floating IP 172.24.4.181 (web-1): the workload is on hv1" in result["summary"]


@pytest.mark.slow
def test_pipeline(file: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """A pipeline accepts what is allowed to go down."""
    install(NEWEST, monkeypatch)
    options = {
        "src": file,
        "chassis": ["gw2"],
        "only": ["db-1", "old-1"],
        "fail_on": ["chassis", "silent"],
        "interruption": 4,
    }
    failed = run_module("failure_test", {**options, "allowed": ["192.0.2.22"]}, fails=UNMET)
    assert failed["msg"].startswith("gw2 fails: 2 services ")
    assert run_module("failure_test", {**options, "allowed": ["legacy"]})["failures"][0]["ended"] == sorted(LEGACY)


def test_gateways_that_are_late(file: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Time is up before BFD has noticed the failure, as on a busy machine. That proves no outage."""
    install(NEWEST, monkeypatch)
    result = run_module("failure_test", {"src": file, "chassis": ["gw1"], "only": ["edge"], "interruption": 0})
    assert after(result, "gw1 fails") == dict.fromkeys(EDGE, (True, "gw2"))


@pytest.mark.slow
def test_probes_that_are_late(file: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """The failover ends before the first probe, as with fast BFD on a busy machine. It is still an interruption."""
    install(NEWEST, monkeypatch)
    ask = Sandbox.ask_at_once

    def ask_late(copy: Sandbox, *arguments: Any) -> Any:
        # BFD packets pass while it asks
        wait_for(lambda: ask(copy, *arguments) is not None and copy.has_noticed(), "the gateways have noticed")
        return ask(copy, *arguments)

    monkeypatch.setattr(Sandbox, "ask_at_once", ask_late)
    result = run_module("failure_test", {"src": file, "chassis": ["gw1"]})
    assert {entry["name"] for entry in result["failures"][0]["services"] if entry["seconds"]} == EDGE
    assert result["summary"][1].startswith("gw1 fails: 3 continue through gw2 after ")


@pytest.mark.slow
def test_nothing_to_test(file: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """A pipeline does not pass because nothing works anyway."""
    install(NEWEST, monkeypatch)
    options = {"src": file, "only": ["old-1"]}
    assert run_module("failure_test", options)["failures"] == []
    assert run_module("failure_test", {**options, "fail_on": ["chassis"]}, fails=UNMET)["msg"].startswith(
        "no service answers"
    )
    inner = {name: rows if name != "logical_routers" else [] for name, rows in NETWORK.items()}
    Path(file).write_text(json.dumps(inner))
    assert "nothing to test" in run_module("failure_test", {"src": file}, fails="not_found")["msg"]


@pytest.mark.slow
def test_too_little_time(file: str, monkeypatch: pytest.MonkeyPatch) -> None:
    install(NEWEST, monkeypatch)
    result = run_module("failure_test", {"src": file, "timeout": 20, "limit": 1}, fails=UNMET)
    assert result["untested"] == ["gw1 fails", "gw1 loses public", "gw2 fails", "gw2 loses public"]
    assert result["left_out"] == 5
    assert "raise timeout" in result["msg"].splitlines()[0]


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"chassis": ["gw3"]}, "chassis: gw3 is not a gateway chassis; use one of gw1, gw2"),
        (
            {"only": ["nothing"]},
            "only: nothing is not a router, address or workload with a service; use one of 192.0.2.11, 192.0.2.21, ",
        ),
        ({"src": "/nonexistent"}, "src: cannot read /nonexistent"),
    ],
)
def test_wrong_options(file: str, options: Result, message: str, monkeypatch: pytest.MonkeyPatch) -> None:
    install(NEWEST, monkeypatch)
    result = run_module("failure_test", {"src": file, **options}, fails="invalid_value")
    assert result["msg"].startswith(message)
    assert result["failure"]["code"] == "invalid_value"


@pytest.mark.nightly
def test_playbook(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The playbook tests the network of a central host, and leaves no file behind."""
    install(NEWEST, monkeypatch)
    temporary = directory / "temporary"
    temporary.mkdir()
    monkeypatch.setenv("TMPDIR", str(temporary))
    site = running_site(directory)
    for name, server in (("nb", site.nb), ("sb", site.sb)):
        (directory / f"ovn{name}_db.sock").symlink_to(server.unix.removeprefix("unix:"))
    plays = yaml.safe_load((ROOT / "playbooks/test_failures.yml").read_text())
    plays[-1]["module_defaults"] = {"northbound.ovn.ovsdb_backup": {"run_directory": str(directory)}}
    (directory / "play.yml").write_text(yaml.safe_dump(plays))
    for shared in ("plays", "tasks", "vars"):
        (directory / shared).symlink_to(ROOT / "playbooks" / shared)
    local = {
        "ansible_connection": "local",
        "ansible_become": False,
        "ansible_python_interpreter": sys.executable,
        "ansible_remote_tmp": str(directory / "tmp"),
    }
    (directory / "hosts.yml").write_text(yaml.safe_dump({"ovn_central": {"hosts": {"c1": local}}}))
    options = ["-ihosts.yml", "play.yml", "-eovn_test_failures_chassis=gw1", "-eovn_test_failures_only=edge"]
    try:
        passed, failed = run_playbooks(
            directory, [[*options, "--check"], [*options, "-eovn_test_failures_fail_on=chassis,network"]]
        )
    finally:
        site.stop()
    assert passed[0] == 0, passed[1]
    assert "changed=0 " in passed[1]
    assert failed[0] != 0, failed[1]
    for dummy, output in (passed, failed):
        assert "gw2 is now the gateway, and has no bridge for public" in answer_of(output)
    assert "northbound.ovn.explain -e ovn_explain_from=internet -e ovn_explain_to=ADDRESS" in passed[1]
    assert not list(temporary.iterdir())


@pytest.mark.parametrize(
    ("match", "requests"),
    [
        ("5000 <= udp.dst <= 5010", [("udp", 5000), ("udp", 5010)]),
        ("tcp.dst > 1023 && 2000 > tcp.dst", [("tcp", 1024), ("tcp", 1999)]),
        ("sctp.dst == {1, 2} || udp", [("udp", 53), ("sctp", 1), ("sctp", 2)]),
        ("tcp.dst ==", []),
    ],
)
def test_ports_that_an_acl_allows(match: str, requests: list[tuple[str, int]]) -> None:
    assert sorted(_allowed(match)) == sorted(requests)
