# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health report: each test changes one thing in a healthy deployment."""

from __future__ import annotations

import re
from collections.abc import Sequence
from types import SimpleNamespace
from typing import Any

import pytest
from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import parse_status
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.finding import to_finding
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.vlans import VlanDevice
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import (
    HopBinding,
    HopPlace,
    HopReply,
    HopUse,
    RouterHop,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import on_host
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault, Stops
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.columns import DRAIN_KEY
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.hop_queries import queries_of_chassis
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.rounds import HostRounds
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.task_results import ROUNDS
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.drain_uplinks import (
    takeover_answer,
    takeover_hosts,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.health import health
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

Row = dict[str, Any]
CENTRAL, CHASSIS = ["c1", "c2", "c3"], ["h1", "h2"]
BACKED_UP = ("OVN_Northbound", "OVN_Southbound", "OVN_IC_Northbound", "OVN_IC_Southbound")
REJECTED = {
    "msg": 'wait: the Southbound rejects the changes of ovn-northd: "web" twice',
    "failure": {"code": "timeout", "table": "SB_Global"},
}
LATE = {"msg": "wait: too late", "failure": {"code": "timeout", "table": "NB_Global"}}
MEMBERS = {"c1": "aaaa", "c2": "bbbb", "c3": "cccc"}


def member(name: str, host: str) -> Row:
    """Return the result of ovsdb_cluster_info for a member of a healthy cluster."""
    servers = [
        {"sid": sid, "address": f"ssl:{other}:6643", "self": other == host, "silent_ms": 9, "alive": True}
        for other, sid in MEMBERS.items()
    ]
    role = "leader" if host == "c1" else "follower"
    status = {
        "role": role,
        "status": "cluster member",
        "quorate": True,
        "servers": servers,
        "election_timer": 10000,
        "not_committed": 0,
    }
    schema = {"version": "7.11.0", "file": "ovn-nb.ovsschema", "wanted": "7.11.0", "needs_conversion": False}
    cluster = {
        "running": True,
        "role": role,
        "connected": True,
        "cid": "1",
        "sid": MEMBERS[host] + "-0",
        "storage": "ok",
        "schema": schema,
        "status": status,
    }
    return {"item": name, "cluster": cluster, "problems": []}


def daemons(host: str) -> Row:
    """Return the `daemons` observation."""
    silent = {"running": False, "release": None, "replaced": False, "status": None}
    running = {"running": True, "release": "25.03.0", "replaced": False, "status": "connected"}
    northd = {**running, "status": "active" if host == "c1" else "standby"}
    all_of = {"ovn-northd": northd, "ovn-ic": dict(northd), "ovn-controller": silent, "ovs-vswitchd": silent}
    if host.startswith("h"):
        all_of = {
            "ovn-northd": silent,
            "ovn-controller": running,
            "ovs-vswitchd": {**running, "release": "3.5.0", "status": None},
        }
    identity = {"system_id": host if host.startswith("h") else None, "encap_ips": [f"ip-{host}"]}
    port_guard = {"filter_refuses": "unlisted", "unguarded": False}
    return {"daemons": all_of, "waiting": {}, **port_guard, **identity, "clock": 0.3, "disk_free": 80}


def site(names: Sequence[str] = tuple(CHASSIS)) -> dict[str, Row]:
    """Return the results for all hosts of a healthy deployment."""
    authority = {"fingerprint": "f", "common_name": "OVN CA", "days_left": 3000}
    hosts: dict[str, Row] = {
        host: {
            "daemons": daemons(host),
            "tls": {
                "problems": [],
                "days_left": 300,
                "authority": "f",
                "authorities": [dict(authority)],
            },
        }
        for host in [*CENTRAL, *names]
    }
    for host in names:
        mtu = {"underlay": 1500, "encapsulation": 58, "workloads": 1442, "too_large": []}
        state = {
            "no_link": [],
            "cut_off": [],
            "encrypted": False,
            "mtu": mtu,
            "peers": 1,
            "forwards": True,
            "bfd_down": [],
            "connection": "connected",
            "missing_addresses": [],
            "unclaimed": {},
        }
        state |= {"vlans": {}, "dropping": [], "encaps": [{"ip": f"ip-{host}"}]}
        hosts[host]["controller"] = {"chassis": state, "findings": []}
        others = [other for other in names if other != host]
        hosts[host]["sent"] = {"sent": {other: {"small": 100, "large": 20} for other in others}, "mtus": [1442]}
        hosts[host]["arrived"] = {
            "counted": len(others),
            "silent": [],
            "arrived": {other: {"small": 100, "large": [20, 0]} for other in others},
        }
        hosts[host]["arrived"]["round_trip_ms"] = dict.fromkeys(others, 2)
    for host in CENTRAL:
        chassis = [
            {
                "name": name,
                "hostname": name,
                "encaps": [{"ip": f"ip-{name}"}],
                "late": False,
                "is_vtep": False,
                "is_remote": False,
                "nb_cfg": 7,
                "bridge_mappings": {"public": "br-ex"},
                "gateway_ports": [{"port": "cr-edge-public", "active": name == "h1"}],
            }
            for name in names
        ]
        hosts[host]["databases"] = {"results": [member(name, host) for name in ("OVN_Northbound", "OVN_Southbound")]}
        hosts[host]["chassis"] = {
            "chassis": chassis,
            "stale": [],
            "nb_cfg": 7,
            "learned_routes": False,
            "gateway_networks": {"cr-edge-public": ["public"]},
        }
        hosts[host]["changes"] = {"changed": False, "nb_cfg": 8}
        hosts[host]["backups"] = {
            "files": [{"path": f"/var/backups/ovn/{name}-20260102T030405Z.db.gz"} for name in BACKED_UP]
            if host == "c2"
            else []
        }
        hosts[host]["ports"] = {"ports": []}
        localnet = {"name": "outside", "options": {"network_name": "public"}, "tag": None}
        hosts[host]["networks"] = {"tables": {"Logical_Switch_Port": [localnet], "Logical_Router": []}}
        hosts[host]["disabled"] = {
            "tables": {"Logical_Switch_Port": [], "Logical_Router": [], "Gateway_Chassis": [], "HA_Chassis": []}
        }
    return hosts


def as_hostvars(hosts: dict[str, Row]) -> dict[str, Row]:
    """Return the results under the names that the playbook registers."""
    hostvars = {}
    for host, results in hosts.items():
        hostvars[host] = {"__ovn_health_first": {"observed": results}}
    return hostvars


def report(hosts: dict[str, Row], chassis: Sequence[str] = tuple(CHASSIS), **options: Any) -> Row:
    """Return the report for these results."""
    return health(as_hostvars(hosts), CENTRAL, list(chassis), **options)


def put(hosts: dict[str, Row], path: str, value: Any) -> None:
    """Change one value. Dots separate the keys of its path."""
    *parents, last = [int(key) if key.isdigit() else key for key in path.split(".")]
    place: Any = hosts
    for key in parents:
        place = place[key]
    place[last] = value


def finding(code: str, stops: str = "some", **limits: str) -> Row:
    """Return a finding of controller_info."""
    return to_finding(Fault(Code(code), f"It has {code}.", "Seen.", "Mend it.", stops=Stops(stops), **limits))


def problems(hosts: dict[str, Row], chassis: Sequence[str] = tuple(CHASSIS)) -> list[str]:
    """Return the lines with problems."""
    return [line.removeprefix("PROBLEM  ") for line in report(hosts, chassis)["lines"] if line.startswith("PROBLEM")]


@pytest.mark.parametrize("fault", ["stopped", "unreachable"])
def test_chassis_that_is_down(fault: str) -> None:
    """If nothing has changed since, the Southbound still calls it up to date."""
    hosts = site()
    if fault == "stopped":
        put(hosts, "h1.controller.findings", [finding("daemon_down", "changes")])
    else:
        hosts[CHASSIS[0]] = {"daemons": {"unreachable": True, "msg": "Connection timed out"}}
    put(hosts, "c1.chassis.chassis.0.late", True)
    put(hosts, "c1.ports.ports", [{**PORT, "chassis": "h1"}])
    put(hosts, "h2.controller.findings", [finding("tunnel_down", peer="h1")])
    found = report(hosts)
    assert ([one["where"] for one in found["problems"]], found["warnings"]) == ([["h1"]], [])
    assert "1 of 2 chassis are up to date" in found["state"]


def test_healthy_deployment() -> None:
    found = report(site())
    assert (found["healthy"], found["problems"], found["warnings"]) == (True, [], [])
    assert found["state"] == [
        "the next certificate expires in 300 days, on c1",
        "OVN_Northbound: 3 of 3 servers respond, leader c1, schema 7.11.0",
        "OVN_Southbound: 3 of 3 servers respond, leader c1, schema 7.11.0",
        "ovn-northd is active on c1",
        "changes of the Northbound reach the Southbound",
        "OVN 25.03.0 on all checked hosts",
        "Open vSwitch 3.5.0 on all checked hosts",
        "the round-trip time of the measured tunnels is at most 2 ms",
        "packets cross the tunnels between 2 chassis; 2 directions were measured for loss, also with 1442 bytes",
        "workloads can have an MTU of up to 1442: the underlay has 1500, and the encapsulation adds 58 bytes",
        "2 of 2 chassis are up to date",
    ]


def test_chassis_whose_certificate_opens_the_northbound() -> None:
    hosts = site()
    hosts["c1"]["ca"] = {"current": "f"}
    put(hosts, "c1.tls.subject_alt_names", ["DNS:c1"])
    put(hosts, "h1.tls.subject_alt_names", ["DNS:h1"])
    put(hosts, "h2.tls.subject_alt_names", ["DNS:h2", "DNS:ovn-chassis.invalid"])
    (problem,) = report(hosts)["problems"]
    assert (problem["code"], problem["where"]) == ("chassis_has_full_access", ["h1"])
    assert report(hosts, groups={"ovn_clients": ["h1"]})["diagnostics"] == []


def test_central_host_that_has_missed_a_removal() -> None:
    hosts = site()
    for host in CENTRAL:
        hosts[host]["ca"] = {"current": "f", "removed": {"h8": 1, "h9": 2}}
    assert problems(hosts) == []
    hosts["c3"]["ca"]["removed"] = {"h8": 1, "h9": 1}
    (text,) = problems(hosts)
    assert text.startswith("c3: its servers still accept the certificates of h9,")


def test_site_without_a_ca() -> None:
    hosts = site()
    for host in CENTRAL:
        hosts[host]["ca"] = {"current": ""}
    assert [problem["code"] for problem in report(hosts)["problems"]] == ["ca_missing"]
    assert report(hosts, accepted="ca_missing")["healthy"]
    hosts["c3"] = {"daemons": {"unreachable": True}}
    assert [problem["code"] for problem in report(hosts)["problems"]] == ["host_unreachable"]


@pytest.mark.parametrize(
    ("path", "value", "mode", "says"),
    [
        ("h1.tls.days_left", 20, "authority", "its life. Run ansible-playbook northbound.ovn.deploy"),
        ("h1.tls.days_left", 20, "provided", "Run ansible-playbook northbound.ovn.rotate_certificates"),
        ("h1.tls.problems", ["It has expired."], "provided", "Put new files from your CA"),
        ("h1.tls.authorities.0.days_left", 100, "authority", "extends it. Run ansible-playbook northbound.ovn.deploy"),
        ("h1.tls.authorities.0.days_left", 100, "provided", "as ca.pem.new"),
    ],
)
def test_remedy_depends_on_the_issuer(path: str, value: Any, mode: str, says: str) -> None:
    hosts = site()
    put(hosts, path, value)
    hostvars = as_hostvars(hosts)
    hostvars["h1"]["ovn_pki_mode"] = mode
    (diagnostic,) = health(hostvars, CENTRAL, CHASSIS)["diagnostics"]
    assert says in diagnostic["remedy"]


def test_no_filter_is_intended() -> None:
    hosts = site()
    put(hosts, "c1.daemons.filter_refuses", "nobody")
    hostvars = as_hostvars(hosts)
    hostvars["c1"]["ovn_firewall_refuse"] = "nobody"
    assert health(hostvars, CENTRAL, CHASSIS)["problems"] == []


def test_address_conflicts_are_warnings() -> None:
    hosts = site()
    conflict = {"code": "duplicate_address", "object": "web", "message": "two ports have 10.1.0.11"}
    hosts["c2"]["addresses"] = {"conflicts": 1, "summary": [conflict]}
    found = report(hosts)
    (warning,) = found["warnings"]
    assert (found["healthy"], warning["about"], warning["text"]) == (True, "addresses", conflict["message"])

    hosts["c2"]["addresses"] = {"msg": "timed out"}
    found = report(hosts)
    assert (found["diagnostics"], found["unknown"]) == ([], ["addresses were not checked for conflicts: timed out"])


def test_forwarded_ports_without_a_gateway() -> None:
    hosts = site()
    for host in CHASSIS:
        put(hosts, f"{host}.controller.chassis.forwarded", {"public": ["2222/tcp"]})
        put(hosts, f"{host}.controller.chassis.shadowed", ["2222/tcp"])
        put(hosts, f"{host}.controller.chassis.uplinks_stopped", True)
    result = report(hosts)
    assert [line for line in result["state"] if "forwarded" in line] == [
        "h2 is not an active gateway, so its forwarded ports 2222/tcp reach no router. The active gateway: h1"
    ]
    shadowed, stopped = result["problems"]
    assert "A program or NAT rule has 2222/tcp" in shadowed["text"]
    assert "ovn-uplinks is not running" in stopped["text"]


@pytest.mark.parametrize(("chassis", "has_standby"), [(["h1", "h2"], True), (["h1"], False)])
def test_only_gateway_is_not_to_be_drained(chassis: list[str], has_standby: bool) -> None:
    hosts = site(chassis)
    put(hosts, "h1.controller.findings", [finding("no_link", network="public")])
    (text,) = problems(hosts, chassis)
    assert ("drain_chassis" in text) == has_standby


@pytest.mark.parametrize(
    ("threshold", "version", "chassis", "severity"),
    [
        ("300", "25.03.0", ["h1", "h2"], "problems"),
        ("10.0.0.0/24:60;0", "24.03.6", ["h1", "h2"], "problems"),
        ("300", "25.03.0", ["h1"], "warnings"),
        ("300", "23.03.1", ["h1", "h2"], "warnings"),
        ("0", "25.03.0", ["h1", "h2"], None),
        ("300", "25.03.3", ["h1", "h2"], None),
        ("300", "26.03.0", ["h1", "h2"], None),
    ],
)
def test_mac_aging(threshold: str, version: str, chassis: list[str], severity: str | None) -> None:
    hosts = site(chassis)
    options = {"mac_binding_age_threshold": threshold}
    routers = [
        {"name": "edge", "options": options, "ports": ["edge-public"]},
        {"name": "inner", "options": options, "ports": ["inner-web"]},
    ]
    put(hosts, "c1.networks.tables.Logical_Router", routers)
    for host in chassis:
        put(hosts, f"{host}.daemons.daemons.ovn-controller.release", version)
    result = report(hosts, chassis)
    named = {
        kind: finding["where"]
        for kind in ("problems", "warnings")
        for finding in result[kind]
        if finding["about"] == "routers"
    }
    assert named == ({severity: ["edge"]} if severity else {})


def _balancer(*members: tuple[str, str], **changes: Any) -> Row:
    """Return the result of the query for a load balancer that uses these ports, each with its chassis."""
    used = [{"name": name, "chassis": chassis, "is_used": True, "is_accused": False} for name, chassis in members]
    address = {"balancer": "www", "is_of_network": True, "is_checked": True, "members": used, "drained": []}
    return {"addresses": [{**address, **changes}], "watched": []}


def test_backend_that_has_never_started() -> None:
    hosts = site()
    put(hosts, "c1.backends", _balancer(("web-1", ""), ("web-2", "h1"), is_of_network=False))
    assert [warning["where"] for warning in report(hosts)["warnings"] if "load balancer" in warning["text"]] == [
        ["web-1"]
    ]
    put(hosts, "c1.backends", _balancer(("web-1", ""), ("web-2", "")))
    assert problems(hosts) == [], "it is not in service yet"
    put(hosts, "c1.backends", _balancer(("web-1", ""), ("web-2", "h1")))
    (text,) = problems(hosts)
    assert "web-1 is not running" in text


def test_backend_on_a_lost_host_that_nobody_watches() -> None:
    hosts = site()
    put(hosts, "c1.backends", _balancer(("web-1", "h1"), ("web-2", "h2")))
    assert {risk["host"] for risk in report(hosts)["risks"] if risk["loses"] == "backends"} == {"h1", "h2"}
    hosts["h2"] = {"daemons": {"unreachable": True, "msg": "timed out"}}
    assert any("web-2 is on h2, which does not respond" in text for text in problems(hosts))


def test_drained_chassis() -> None:
    hosts = site()
    rows = [
        {"chassis_name": "h1", "priority": 0, "external_ids": {DRAIN_KEY: "drained 20 0"}},
        {"chassis_name": "h2", "priority": 9, "external_ids": {}},
    ]
    for host in CENTRAL:
        put(hosts, f"{host}.disabled.tables.HA_Chassis", rows)
    found = report(hosts)
    assert found["healthy"]
    assert [warning["where"] for warning in found["warnings"]] == [["h1"]]
    assert "Run      ansible-playbook northbound.ovn.undrain_chassis -e ovn_host=h1" in found["summary"]


NB = "databases.results.0.cluster"
PORT = {"logical_port": "web-1", "type": "", "external_ids": {}, "reasons": ["No chassis has claimed it."]}


@pytest.mark.parametrize(
    ("path", "value", "severity", "says"),
    [
        (f"c1.{NB}.status.servers.2.alive", False, "problem", "cccc at ssl:c3:6643 was last heard from"),
        (f"c1.{NB}.status.servers.2.alive", None, "problem", "It may still be starting; check again"),
        (f"c1.{NB}.status.election_timer", 1000, "warning", "the election timer is 1000 ms instead of 10000 ms"),
        (f"c1.{NB}.status.not_committed", 50, "warning", "50 log entries are not committed"),
        (f"c1.{NB}.status.not_committed", 5000, "problem", "5000 log entries"),
        (f"c1.{NB}.schema.needs_conversion", True, "warning", "Convert the database with ovsdb_schema"),
        (f"c2.{NB}.storage", "no space", "problem", "c2: OVN_Northbound: the server cannot write its file: no space"),
        (
            f"c2.{NB}.status.status",
            "failed",
            "problem",
            "c2: the server of OVN_Northbound stopped working after it failed to write its file",
        ),
        (f"c2.{NB}.cid", "2", "problem", "the members are in different clusters: 1: c1, c3; 2: c2"),
        (
            f"c2.{NB}",
            {"running": False, "status": None},
            "problem",
            "c2: the server of OVN_Northbound is not running. Start it",
        ),
        ("c1.daemons.daemons.ovn-northd.status", "standby", "problem", "No ovn-northd is active"),
        ("c2.daemons.daemons.ovn-northd.status", "active", "problem", "ovn-northd is active on c1 and c2"),
        ("c2.daemons.daemons.ovn-northd.status", "paused", "problem", "c2: ovn-northd is paused"),
        ("c2.daemons.daemons.ovn-northd.running", False, "problem", "c2: ovn-northd is not running"),
        (
            "c2.daemons.daemons.ovn-northd.replaced",
            True,
            "warning",
            "c2: ovn-northd still runs release 25.03.0, although a new one is installed",
        ),
        (
            "h1.controller.findings",
            [finding("daemon_down", "packets")],
            "problem",
            "h1: It has daemon_down. Seen. Mend it.",
        ),
        ("h2.controller.findings", [finding("no_link", network="public")], "warning", "h2: It has no_link."),
        ("h1.controller.findings", [finding("tunnel_down", peer="h2")], "problem", "h1: It has tunnel_down."),
        ("h1.arrived.arrived.h2.small", 52, "problem", "h2: tunnels lose packets: 48 % from h2 to h1."),
        ("h1.arrived.arrived.h2.small", 97, "warning", "h2: tunnels lose packets: 3 % from h2 to h1."),
        (
            "h1.arrived.arrived.h2.large",
            [0, 0],
            "problem",
            "h2: tunnels pass small packets, but drop those of full size: 1442 bytes from h2 to h1.",
        ),
        ("h1.controller", {"msg": "no route"}, "problem", "h1: the check failed: no route"),
        (
            "h1.arrived.silent",
            ["h2", "h9"],
            "problem",
            "h2: no packet crosses the tunnels from h2 to h1. Open 6081/udp",
        ),
        ("h1.controller.chassis.no_link", ["eth2"], "warning", "h1: eth2 has no link. Check its cable"),
        (
            "h1.controller.findings",
            [finding("no_link", network="public")],
            "problem",
            "move its gateways. [no_link] Run ansible-playbook northbound.ovn.drain",
        ),
        (
            "h1.controller.chassis.mtu.too_large",
            ["tap1"],
            "warning",
            "h1: interfaces of workloads have an MTU above 1442",
        ),
        ("h1.controller.chassis.dropping", ["br-ex"], "warning", "h1: A flow of br-ex has dropped packets"),
        (
            "h1.controller.chassis.vlans",
            {"public": [77]},
            "problem",
            'h1: The interfaces of the physical network "public" do not transport untagged packets',
        ),
        (
            "c1.networks.tables.Logical_Switch_Port.0.options.network_name",
            "publik",
            "warning",
            'outside: no chassis has the physical network "publik"',
        ),
        (
            "c1.chassis.chassis.0.bridge_mappings",
            {},
            "problem",
            "cr-edge-public: its active chassis h1 lacks the physical network public",
        ),
        (
            "c1.chassis.chassis.1.bridge_mappings",
            {},
            "warning",
            "cr-edge-public: its standby chassis h2 lacks the physical network public",
        ),
        (
            "c1.chassis.gateway_networks",
            {"cr-edge-public": ["dmz"]},
            "problem",
            "its active chassis h1 lacks the physical network dmz",
        ),
        (
            "c1.daemons.daemons.ovn-northd.disconnected",
            ["OVN_Northbound"],
            "problem",
            "c1: ovn-northd is not connected to OVN_Northbound, so changes",
        ),
        (
            "c2.daemons.daemons.ovn-northd.disconnected",
            ["OVN_Southbound"],
            "warning",
            "c2: ovn-northd is not connected to OVN_Southbound, so it cannot",
        ),
        (
            "c2.databases.results.0.file",
            "missing",
            "problem",
            "c2: the file of OVN_Northbound is missing, so its server loses the data",
        ),
        ("c1.disabled.tables.Logical_Router", [{"name": "edge"}], "warning", "edge: the router learns no routes"),
        (
            "h1.daemons.daemons.ovn-controller.release",
            "25.09.1",
            "warning",
            "several releases of OVN are running: 25.03.0 on c1, c2, c3, h2; 25.09.1 on h1",
        ),
        ("h1.daemons.system_id", "h2", "problem", "h1, h2 have the same system-id, h2"),
        ("h1.daemons.encap_ips", ["ip-h2"], "problem", "h1, h2 have the same ovn-encap-ip, ip-h2"),
        ("h1.daemons.clock", 30.5, "warning", "h1: the clock differs from the other hosts by +30 s"),
        ("h1.daemons.clock", -3600, "problem", "h1: the clock differs from the other hosts by -3600 s"),
        ("c3.daemons.disk_free", 4, "problem", "c3: only 4 % of the disk with /var/lib/ovn is free"),
        ("h1.tls.days_left", 20, "warning", "h1: the certificate expires in 20 days"),
        ("h1.tls.days_left", 6, "problem", "h1: the certificate expires in 6 days"),
        ("h1.tls.problems", ["certificate x has expired."], "problem", "h1: certificate x has expired."),
        (
            "h1.tls.authorities.0.days_left",
            100,
            "warning",
            "The CA 'OVN CA' expires in 100 days, and with it all certificates",
        ),
        ("c1.chassis.chassis.0.late", True, "problem", "h1: ovn-controller is behind"),
        ("c1.chassis.chassis.0.hostname", "h2", "warning", "h1, h2 have the same hostname, h2"),
        ("c1.chassis.chassis.0.encaps.0.ip", "ip-h2", "problem", "h1, h2 have the same tunnel address, ip-h2"),
        ("c1.chassis.stale", ["h9"], "warning", "h9: a stale row in Chassis_Private"),
        ("c3.changes", REJECTED, "problem", 'the Southbound rejects the changes of ovn-northd: "web" twice.'),
        (
            "c2.backups.files",
            [{"path": "/var/backups/ovn/OVN_Northbound-20260102T030405Z.db.gz"}],
            "problem",
            "OVN_Southbound: no host has a recent backup",
        ),
        (
            "c1.daemons.unguarded",
            True,
            "problem",
            "c1: the rules that keep chassis away from the databases were deleted",
        ),
        ("c1.daemons.filter_refuses", "nobody", "problem", "c1: unlisted hosts reach the unrestricted"),
        ("c1.daemons.filter_refuses", "chassis", "problem", "c1: unlisted hosts reach the unrestricted"),
        (
            "c1.daemons.waiting",
            {"ovn-northd": {"running": ["A=1"], "configured": ["A=2"]}},
            "warning",
            "c1: ovn-northd runs with A=1; A=2 takes effect",
        ),
        ("c1.ports.ports", [PORT], "warning", "web-1: No chassis has claimed it."),
        ("c1.ports.ports", [{**PORT, "type": "chassisredirect"}], "problem", "web-1: No chassis has claimed it."),
        (
            "h1.daemons",
            {"unreachable": True, "msg": "No route to host"},
            "problem",
            "h1: unreachable: No route to host",
        ),
        ("h1.daemons", {"msg": "no python"}, "problem", "h1: the check failed: no python"),
    ],
)
def test_single_problem(path: str, value: Any, severity: str, says: str) -> None:
    hosts = site()
    put(hosts, path, value)
    found = report(hosts)
    word = {"problem": "PROBLEM  ", "warning": "warning  "}[severity]
    assert [
        line for line in found["lines"] if line.startswith(word + says) or (line.startswith(word) and says in line)
    ], found["lines"]
    assert found["healthy"] is (severity == "warning"), found["lines"]


@pytest.mark.parametrize(
    ("network", "tags", "severities"),
    [
        ("public", [100], ["PROBLEM"]),
        ("public", [None, 100], ["warning"]),
        ("public", [None, 200], []),
        ("dmz", [100], []),
    ],
)
def test_vlan_device_that_takes_the_vlan_of_a_localnet_port(
    network: str, tags: list[Any], severities: list[str]
) -> None:
    hosts = site()
    put(hosts, "h1.controller.chassis.vlan_devices", [VlanDevice("eno1.100", 100, "eno1", "vmbr0", network)._asdict()])
    ports = [{"name": f"outside-{tag}", "options": {"network_name": "public"}, "tag": tag} for tag in tags]
    put(hosts, "c1.networks.tables.Logical_Switch_Port", ports)
    lines = [line for line in report(hosts)["lines"] if "eno1.100" in line]
    assert [line.split()[0] for line in lines] == severities
    for line in lines:
        assert (
            'h1: The uplink of the physical network "public" does not receive VLAN 100, which outside-100 has.' in line
        )
        assert "Make vmbr0 VLAN-aware" in line


def test_silent_tunnel_with_ipsec() -> None:
    hosts = site()
    put(hosts, "h1.arrived.silent", ["h2"])
    put(hosts, "h1.controller.chassis.encrypted", True)
    assert any(
        line.startswith("PROBLEM  h2: no packet crosses") and "500/udp" in line for line in report(hosts)["lines"]
    )


@pytest.mark.parametrize(
    ("encrypted", "blocks", "problem"),
    [
        (True, True, ""),
        (True, False, "h1, h2: the IPsec policies are missing"),
        (False, True, "h1, h2: the tunnels are down, because IPsec is off in the Northbound"),
        (False, False, "h1, h2: the tunnels carry clear text"),
    ],
)
def test_ipsec_needs_encryption_and_policies(encrypted: bool, blocks: bool, problem: str) -> None:
    hosts = site()
    for host, other in (("h1", "h2"), ("h2", "h1")):
        put(hosts, f"{host}.controller.chassis.encrypted", encrypted)
        put(hosts, f"{host}.ipsec_policy", {"blocks": blocks})
        if blocks and not encrypted:
            put(hosts, f"{host}.arrived.silent", [other])
    assert [line[: len(problem)] for line in problems(hosts)] == ([problem] if problem else [])


@pytest.mark.parametrize(("attached", "playbook"), [(["web-1"], "restore"), ([], "deploy --limit c1")])
def test_all_central_hosts_are_new(attached: list[str], playbook: str) -> None:
    hosts = site()
    for host in CENTRAL:
        hosts[host] = {"daemons": {"msg": "Failed to import the required Python library (ovs)"}}
    put(hosts, "h1.controller.attached", attached)
    [problem] = problems(hosts)
    assert f"Run ansible-playbook northbound.ovn.{playbook}" in problem


def test_healthy_report_says_what_it_has_not_tested(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("ansible.context.CLIARGS", {"inventory": ["site.yml"]})
    hosts = site()
    assert report(hosts)["lines"][-1].startswith("next     Connections of workloads were not tested")
    for form in ("lines", "summary"):
        assert re.findall(r"-i site.yml northbound.ovn.(\w+)", report(hosts)[form][-1]) == ["drift", "explain"]


def test_chassis_known_to_one_side_only() -> None:
    hosts = site()
    put(hosts, "c1.chassis.chassis.1.name", "h9")
    lines = report(hosts)["lines"]
    assert (
        "PROBLEM  h2: the chassis is not registered in the Southbound. Start ovn-controller on the host, "
        "and check it with controller_info. [chassis_not_registered]"
    ) in lines
    assert (
        "warning  h9: the chassis is not in the inventory. If its host still runs, add it to the ovn_chassis group: "
        "outside that group, it can have full access to the databases. If it is gone for good, "
        "run northbound.ovn.remove_chassis -e ovn_host=h9 [chassis_not_in_inventory]"
    ) in lines


def vtep_site() -> dict[str, Row]:
    """Return the results for a deployment with the switch tor1, which v1 connects."""
    hosts = site()
    silent = {"running": False, "release": None, "replaced": False, "status": None}
    running = {"running": True, "release": "25.03.0", "replaced": False, "status": "connected"}
    known = {**daemons("v1"), "daemons": {"ovn-controller": silent, "ovn-controller-vtep": running}}
    hosts["v1"] = {"daemons": known, "tls": hosts["c1"]["tls"], "vtep": {**hosts["c1"]["tls"]}}
    for host in CENTRAL:
        hosts[host]["chassis"]["chassis"].append(
            {**hosts[host]["chassis"]["chassis"][0], "name": "tor1", "is_vtep": True, "hostname": "", "encaps": []}
        )
    return hosts


def vtep_report(hosts: dict[str, Row]) -> Row:
    """Return the report for these results."""
    hostvars = as_hostvars(hosts)
    hostvars["v1"]["ovn_vtep_switch"] = "tor1"
    return health(hostvars, CENTRAL, CHASSIS, groups={"ovn_vtep": ["v1"]})


def test_hardware_vtep() -> None:
    found = vtep_report(vtep_site())
    assert (found["problems"], found["warnings"]) == ([], [])
    assert "2 of 2 chassis are up to date" in found["state"], "a switch has no ovn-controller"


@pytest.mark.parametrize(
    ("path", "value", "says"),
    [
        ("v1.daemons.daemons.ovn-controller-vtep.running", False, "v1: ovn-controller-vtep is not running"),
        (
            "v1.daemons.daemons.ovn-controller-vtep.status",
            "not connected",
            "v1: ovn-controller-vtep is not connected to the Southbound or",
        ),
        ("v1.vtep.days_left", 6, "tor1: the certificate expires in 6 days"),
        ("c1.chassis.chassis.2.name", "tor2", "v1: the switch tor1 is not registered in the Southbound"),
    ],
)
def test_problem_of_a_hardware_vtep(path: str, value: Any, says: str) -> None:
    hosts = vtep_site()
    put(hosts, path, value)
    (problem,) = [line for line in vtep_report(hosts)["lines"] if line.startswith("PROBLEM")]
    assert problem.startswith(f"PROBLEM  {says}")


def test_each_registered_result_is_read() -> None:
    registered = re.findall(r"register: (\w+)", (ROOT / "playbooks/plays/health.yml").read_text())
    assert registered == [f"__ovn_health_{name}" for name in ROUNDS]


def test_bfd_is_down_although_test_packets_arrive() -> None:
    hosts = site()
    put(hosts, "h1.controller.findings", [finding("tunnel_down", peer="h2")])
    put(hosts, "h1.controller.chassis.bfd_down", ["h2"])
    result = report(hosts)
    (warning,) = result["warnings"]
    assert result["healthy"]
    assert warning["where"] == ["h1"]
    assert warning["text"].startswith("test packets cross the tunnel to h2, but")


def test_untested_tunnels_are_not_ok() -> None:
    """A chassis that sent no packets is not missed, and one whose counters were removed has seen nothing."""
    for path, value in (("h2.sent", {"msg": "no bridge"}), ("h2.arrived", {"counted": 0, "silent": [], "arrived": {}})):
        hosts = site()
        put(hosts, path, value)
        put(hosts, "h1.arrived.silent", ["h2"] if "sent" in path else [])
        found = report(hosts)
        assert found["healthy"]
        assert found["unknown"][0].startswith("the tunnels of h2 were not tested")
        assert not [line for line in found["state"] if "tunnels" in line]


def test_failed_sender_is_not_a_closed_port() -> None:
    hosts = site()
    put(hosts, "h2.arrived", {"msg": "revalidator/wait failed"})
    put(hosts, "h1.arrived.silent", ["h2"])
    (problem,) = report(hosts)["problems"]
    assert problem["where"] == ["h2"]
    assert problem["text"].startswith(
        "no packet crosses the tunnels from h2 to h1. The test has also failed on the sending host"
    )


def test_bad_tunnels_of_one_host_are_one_problem() -> None:
    chassis = ["h1", "h2", "h3", "h4"]
    hosts = site(chassis)
    for host in chassis:
        put(hosts, f"{host}.arrived.silent", ["h1", "h2", "h4"] if host == "h3" else ["h3"])
        put(hosts, f"{host}.controller.findings", [] if host == "h3" else [finding("tunnel_down", peer="h3")])
    put(hosts, "h4.controller.chassis.encaps.0.ip", "{text}")
    (text,) = problems(hosts, chassis)
    assert text.startswith("h3: no packet crosses the tunnels from h1 to h3, ")
    assert ": h3 has ip-h3, h1 has ip-h1, h2 has ip-h2, h4 has {text}. northbound.ovn.deploy --check" in text
    put(hosts, "h3.controller.chassis.missing_addresses", ["ip-h3"])
    (text,) = problems(hosts, chassis)
    assert text.startswith("h3: No interface has the tunnel address ip-h3.")


@pytest.mark.parametrize(
    ("first", "second", "kind"),
    [(180, 200, "warnings"), (1500, 1200, "warnings"), (9000, 9000, "problems"), (900, 3, None)],
)
def test_slow_tunnel(first: int, second: int, kind: str | None) -> None:
    """A tunnel is slow only if both ends have measured it so."""
    hosts = site()
    put(hosts, "h1.arrived.round_trip_ms", {"h2": first, "h9": 5000})
    put(hosts, "h2.arrived.round_trip_ms", {"h1": second})
    found = report(hosts, limits={"round_trip_ms": [100, 5000]} if kind == "problems" else {})
    texts = [(name, one["text"].partition(".")[0]) for name in ("problems", "warnings") for one in found[name]]
    assert texts == (
        [(kind, f"tunnels have a long round-trip time: {min(first, second)} ms from h1 to h2")] if kind else []
    )
    assert any("round-trip" in line for line in found["state"]) == (kind is None)


def test_large_packets_that_prove_nothing() -> None:
    """Heavy loss can take all of them, and a chassis with a smaller underlay is not expected to receive them."""
    hosts = site()
    put(hosts, "h1.arrived.arrived.h2", {"small": 5, "large": [0, 0]})
    assert [text[:30] for text in problems(hosts)] == ["h2: tunnels lose packets: 95 %"]
    hosts = site()
    put(hosts, "h2.sent.mtus", [1442, 8942])
    assert problems(hosts) == []


def test_port_that_moves_is_one_problem() -> None:
    hosts = site()
    for host, other in (CHASSIS, CHASSIS[::-1]):
        put(hosts, f"{host}.controller.findings", [finding("port_moves", port="web-1", peer=other)])
    put(hosts, "c1.ports.ports", [PORT])
    assert (len(problems(hosts)), report(hosts)["warnings"]) == (1, [])


def stop(hosts: dict[str, Row], host: str, **more: str) -> None:
    """Stop both servers of a host."""
    for result in hosts[host]["databases"]["results"]:
        result.update(cluster={"running": False, "status": None}, **more)
    for result in hosts["c1"]["databases"]["results"]:
        result["cluster"]["status"]["servers"][CENTRAL.index(host)]["alive"] = False


def test_lost_member_is_one_problem() -> None:
    hosts = site()
    stop(hosts, "c2", file="damaged")
    put(hosts, "c2.daemons.disk_free", 0)
    (text,) = problems(hosts)
    assert text.startswith(
        "c2: only 0 % of the disk with /var/lib/ovn is free, "
        "and the file of OVN_Northbound and OVN_Southbound is damaged"
    )
    assert text.endswith(
        "then replace the member. [disk_space_low] Run ansible-playbook northbound.ovn.replace_member -e ovn_host=c2"
    )
    hosts["c2"] = {"daemons": {"unreachable": True, "msg": "timed out"}}
    assert problems(hosts) == ["c2: unreachable: timed out [host_unreachable]"]
    hosts["c2"] = {
        name: {"msg": f"{name} failed", "module_stderr": "OSError: No space left on device"}
        for name in ("daemons", "tls")
    }
    assert [text[:18] for text in problems(hosts)] == ["c2: a disk is full"]


def test_no_member_has_a_file() -> None:
    hosts = site()
    for host in CENTRAL:
        for result in hosts[host]["databases"]["results"]:
            result.update(cluster={"running": False, "status": None}, file="missing")
    (text,) = problems(hosts)
    assert "northbound.ovn.restore" in text
    assert "recover_quorum" not in text


@pytest.mark.parametrize(
    ("file", "remedy"),
    [("ok", "systemctl start ovn-ovsdb-server-nb ovn-ovsdb-server-sb"), ("damaged", "are damaged or missing")],
)
def test_lost_quorum_is_one_problem(file: str, remedy: str) -> None:
    """The last member still calls itself the leader."""
    hosts = site()
    for host in ("c2", "c3"):
        stop(hosts, host, file=file)
    put(hosts, "c1.daemons.daemons.ovn-northd.status", "standby")
    put(hosts, "h1.controller.findings", [finding("daemon_disconnected", "changes")])
    (text,) = problems(hosts)
    assert text.startswith("OVN_Northbound and OVN_Southbound have no quorum")
    assert remedy in text
    assert "northbound.ovn.recover_quorum" in text
    assert not [line for line in report(hosts)["state"] if "bound" in line or "up to date" in line]


def test_wrong_certificate_is_one_problem() -> None:
    hosts = site()
    put(
        hosts,
        "h1.tls.problems",
        ["certificate x is not trusted. Put the CA there.", "certificate x has expired. Renew it."],
    )
    put(hosts, "h1.controller.findings", [finding("certificate_refused", "changes")])
    put(hosts, "c1.chassis.chassis.0.late", True)
    (text,) = problems(hosts)
    assert text.startswith("h1: certificate x is not trusted; certificate x has expired. ")
    assert "northbound.ovn.deploy" in text


def test_check_mode_does_not_test_changes() -> None:
    hosts = site()
    for host in CENTRAL:
        put(hosts, f"{host}.changes.nb_cfg", None)
    found = report(hosts)
    assert not [line for line in found["state"] if "reach the Southbound" in line]
    assert "check mode" in found["unknown"][0]


def test_disconnected_controller_without_details() -> None:
    hosts = site()
    put(hosts, "h1.daemons.daemons.ovn-controller.status", "not connected")
    del hosts["h1"]["controller"]
    assert report(hosts)["problems"][0]["text"].startswith("ovn-controller is not connected")


def test_disabled_port_may_be_down() -> None:
    hosts = site()
    put(hosts, "c1.ports.ports", [PORT])
    put(hosts, "c1.disabled.tables.Logical_Switch_Port", [{"name": "web-1"}])
    assert report(hosts)["warnings"] == []


@pytest.mark.parametrize("mark", [{"neutron:device_id": ""}, {"northbound.ovn:on_demand": "true"}])
def test_reserved_port_may_be_down(mark: dict[str, str]) -> None:
    """OpenStack creates ports before a server uses them, and some workloads run only at times."""
    hosts = site()
    put(hosts, "c1.ports.ports", [{**PORT, "external_ids": mark}])
    assert report(hosts)["warnings"] == []


def test_no_change_within_the_limit() -> None:
    """A busy ovn-northd is a warning. Without an active one, the report has only that problem."""
    hosts = site()
    for host in CENTRAL:
        put(hosts, f"{host}.changes", LATE)
    assert [one["about"] for one in report(hosts)["warnings"]] == ["ovn-northd"]
    put(hosts, "c1.daemons.daemons.ovn-northd.status", "standby")
    assert (report(hosts)["warnings"], len(report(hosts)["problems"])) == ([], 1)


def test_site_without_backups() -> None:
    hosts = site()
    del hosts["c2"]["backups"]  # the inventory turns them off
    assert report(hosts)["summary"][2:] == [
        "Run      ansible-playbook northbound.ovn.deploy",
        "Run      on c3: systemctl start ovn-backup@OVN_Northbound",
        "Run      on c3: systemctl start ovn-backup@OVN_Southbound",
    ]
    assert report(hosts, accepted="backup_missing")["healthy"]
    assert [text[:15] for text in problems({**hosts, "c2": {"daemons": {"unreachable": True}}})] == ["c2: unreachable"]
    del hosts["c1"]["backups"], hosts["c3"]["backups"]
    assert report(hosts)["diagnostics"] == []


def test_only_problems_with_the_level_stop_can_be_accepted() -> None:
    hosts = site()
    put(hosts, "h1.controller.chassis.shadowed", ["22/tcp"])
    put(hosts, "h1.controller.findings", [finding("no_link", network="public")])
    assert [problem["code"] for problem in report(hosts)["problems"]] == ["no_link", "forwarded_port_taken"]
    found = report(hosts, accepted=["no_link", "forwarded_port_taken"])
    assert [problem["code"] for problem in found["problems"]] == ["no_link"]


@pytest.mark.parametrize(
    ("target", "raft", "is_open"),
    [
        ("pssl:6641:192.0.2.1", "ssl:192.0.2.1:6643", False),
        ("ptcp:6641:[::1]", "tcp:127.0.0.1:6643", False),
        ("ptcp:6641:[::]", "ssl:192.0.2.1:6643", True),
        ("ptcp:6641", "ssl:192.0.2.1:6643", True),
        ("pssl:6641", "tcp:192.0.2.1:6643", True),
    ],
)
def test_plain_tcp(target: str, raft: str, is_open: bool) -> None:
    hosts = site()
    hosts["c2"]["listeners"] = {"targets": [target]}
    put(hosts, f"c2.{NB}.status.address", raft)
    assert [problem["where"] for problem in report(hosts)["problems"]] == ([["c2"]] if is_open else [])


def test_same_problem_on_many_hosts_is_one_finding() -> None:
    chassis = [f"h{number}" for number in range(1000)]
    hosts = site()
    for host in chassis:
        hosts[host] = {"daemons": {"unreachable": True, "msg": "timed out"}}
    found = report(hosts, chassis)
    assert found["problems"][0] == {
        "code": "host_unreachable",
        "about": "hosts",
        "where": chassis,
        "text": "unreachable: timed out",
    }
    assert "PROBLEM  h0, h1, h2, h3, h4 and 995 more: unreachable: timed out [host_unreachable]" in found["lines"]


def test_southbound_is_unreadable_for_one_or_all_hosts() -> None:
    hosts = site()
    refused = {"failed": False, "msg": "not in touch with its cluster"}
    put(hosts, "c1.chassis", refused)
    assert report(hosts)["healthy"] is True
    for host in CENTRAL:
        put(hosts, f"{host}.chassis", refused)
    assert report(hosts)["problems"] == [
        {
            "code": "southbound_not_checked",
            "about": "databases",
            "where": [],
            "text": "Chassis and ports were not all checked: not in touch with its cluster",
        }
    ]


def test_hosts_excluded_from_the_run() -> None:
    hosts = {host: known if host in CENTRAL else {} for host, known in site().items()}
    found = report(hosts)
    assert found["healthy"] is True
    assert found["unknown"][0] == "not checked, because this run excludes them: h1, h2"


def test_limits() -> None:
    assert report(site(), limits={"certificate_days": [400, 350]})["problems"][0]["about"] == "certificates"
    with pytest.raises(AnsibleFilterError, match="limits: days must be one of"):
        report(site(), limits={"days": [1, 2]})


def test_same_problem_of_many_ports_is_one_finding() -> None:
    hosts = site()
    down = [
        {**PORT, "logical_port": name, "reasons": [f"No interface has external_ids:iface-id={name}."]}
        for name in ("web-1", "web-2")
    ]
    put(hosts, "c1.ports.ports", down)
    assert report(hosts)["warnings"] == [
        {
            "code": "port_down",
            "about": "ports",
            "where": ["web-1", "web-2"],
            "text": "No interface has external_ids:iface-id=NAME.",
        }
    ]
    put(hosts, "c1.ports.ports", down[:1])
    assert report(hosts)["warnings"][0]["text"] == "No interface has external_ids:iface-id=web-1."
    put(hosts, "h2.controller.chassis.unclaimed", {"tap1": "WEB-1"})
    assert 'tap1 on h2 has the iface-id "WEB-1"' in report(hosts)["warnings"][0]["text"]


def test_failed_members_do_not_count() -> None:
    hosts = site()
    for host in CENTRAL:
        put(hosts, f"{host}.{NB}.status", parse_status("Status: failed"))
        put(hosts, f"{host}.{NB}.role", None)
    found = report(hosts)
    (problem,) = found["problems"]
    assert "On c1, c2, c3, the server of OVN_Northbound stopped working" in problem["text"]
    assert not [line for line in found["state"] if "Northbound" in line]


@pytest.mark.parametrize(
    ("relay", "says"),
    [
        ({"tables": {"SB_Global": [{"nb_cfg": 7}]}}, None),
        ({"tables": {"SB_Global": [{"nb_cfg": 6}]}}, "r1: the relay has old data of the Southbound"),
        (
            {"msg": "no server"},
            "r1: the relay of the Southbound does not serve: no server. Start ovn-ovsdb-server-sb-relay",
        ),
    ],
)
def test_relays(relay: Row, says: str | None) -> None:
    hosts = site()
    hosts["r1"] = {"daemons": daemons("r1"), "relay": relay}
    found = report(hosts, groups={"ovn_sb_relay": ["r1"]})
    if says:
        assert [line for line in found["lines"] if says in line], found["lines"]
        assert len(found["problems"]) == 1
    else:
        assert found["healthy"]
        assert "1 of 1 relays of the Southbound are up to date" in found["state"]


def connected(change: str = "", value: Any = None) -> Row:
    """Return the report of a site that is connected to others and has the interconnection databases on its central
    hosts.
    """
    hosts = site()
    for host in CENTRAL:
        hosts[host]["interconnect"] = {
            "results": [member(name, host) for name in ("OVN_IC_Northbound", "OVN_IC_Southbound")]
        }
    if change:
        put(hosts, change, value)
    hostvars = as_hostvars(hosts)
    connected_hosts = {host: {**known, "ovn_interconnect_zone": "west"} for host, known in hostvars.items()}
    return health(connected_hosts, CENTRAL, CHASSIS, groups={"ovn_interconnect": CENTRAL})


def test_connected_site() -> None:
    found = connected()
    assert (found["problems"], found["warnings"]) == ([], [])
    assert {"OVN_IC_Southbound: 3 of 3 servers respond, leader c1, schema 7.11.0", "ovn-ic is active on c1"} <= set(
        found["state"]
    )


@pytest.mark.parametrize(
    ("path", "value", "says"),
    [
        ("c2.daemons.daemons.ovn-ic.running", False, "c2: ovn-ic is not running"),
        ("c1.daemons.daemons.ovn-ic.status", "standby", "No ovn-ic is active, so this site exchanges no changes"),
        (
            "c1.daemons.daemons.ovn-ic.status",
            "not connected",
            "c1: ovn-ic is not connected to the interconnection databases",
        ),
        (
            "c2.interconnect.results.1",
            {"item": "OVN_IC_Southbound", "msg": "no socket"},
            "c2: the check failed: no socket",
        ),
    ],
)
def test_problems_of_a_connected_site(path: str, value: Any, says: str) -> None:
    (line,) = [line for line in connected(path, value)["lines"] if not line.startswith(("ok ", "risk ", "next "))]
    assert says in line


ANSWERS = HopReply(["02:00:00:00:00:fe"], ["eth1"])
SILENT = HopReply([], ["eth1"])
SILENT_TO_ROUTER = SILENT._replace(asked_as_router=True)


def with_next_hop(active: HopReply, standby: HopReply, learned: str = ANSWERS.macs[0]) -> dict[str, Row]:
    """Return a site whose gateways h1 and h2 have got these replies."""
    hosts = site()
    route = HopUse("the route 0.0.0.0/0", "route", is_policy=False, alternatives=[], has_bfd=False)
    hop = RouterHop(
        "edge",
        "192.0.2.254",
        HopPlace.PHYSICAL,
        [route],
        router_mac="02:00:00:00:00:01",
        gateway_port="cr-edge-public",
        vlans={"public": 7},
        binding=HopBinding("row", learned, is_static=False),
    )
    hosts["c1"]["hops"] = {"hops": [hop.to_result()]}
    for host, reply in (("h1", active), ("h2", standby)):
        hosts[host]["uplinks"] = {"replies": {"public 7 192.0.2.254": reply._asdict()}}
    return hosts


@pytest.mark.parametrize(
    ("active", "standby", "says"),
    [
        (ANSWERS, ANSWERS, "uplinks of h1, h2: 192.0.2.254 OVN is healthy: no problems"),
        (SILENT_TO_ROUTER, ANSWERS, "1 problem. PROBLEM  h1: the active .* VLAN 7 .*drain_chassis -e ovn_host=h1$"),
        (ANSWERS, SILENT, "1 problem. PROBLEM  h2: the standby .* eth1. .next_hop_silent.$"),
        (
            SILENT_TO_ROUTER,
            SILENT,
            "1 problem. PROBLEM  edge: 192.0.2.254, .* does not answer h1, h2 .* ports. .next_hop_down.$",
        ),
        (HopReply(["02:00:00:00:00:fd"]), ANSWERS, "1 problem.* stale .* on c1: ovn-sbctl .* MAC_Binding row$"),
        (ANSWERS._replace(asked_as_router=True), SILENT, "no problems, 1 unknown.* from h2: it answers only"),
        (SILENT, SILENT, "no problems, 1 unknown"),
        (ANSWERS, HopReply(obstacle="dpdk"), "no problems, 1 unknown.* from h2: dpdk"),
    ],
)
def test_replies_of_a_next_hop(active: HopReply, standby: HopReply, says: str) -> None:
    assert re.search(says, " ".join(report(with_next_hop(active, standby))["summary"]))


def test_standby_does_not_get_the_mac_address_of_the_router() -> None:
    observed = with_next_hop(ANSWERS, ANSWERS)["c1"]
    assert [queries_of_chassis(observed, name)[0].router_mac for name in CHASSIS] == ["02:00:00:00:00:01", ""]


def test_many_findings_leave_the_first_remedy_in_the_last_screen() -> None:
    hosts = site()
    faults = [
        Fault(Code.PORT_BLOCKED, f"Fault {number}.", "", "", stops=Stops.SOME, commands=(on_host("mend", "a b"),))
        for number in range(40)
    ]
    put(hosts, "h1.controller.findings", [to_finding(fault) for fault in faults])
    summary = report(hosts)["summary"]
    assert len(summary) <= 19
    assert summary[-14:-11] == [
        "OVN is not healthy: 40 problems.",
        "PROBLEM  h1: Fault 0. [port_blocked]",
        "Run      on h1: mend 'a b'",
    ]
    assert summary[-1].startswith("more     32 more")


@pytest.mark.parametrize("code", ["ingress_filter_unknown", "uplink_unknown"])
def test_failed_check_of_a_chassis_is_unknown(code: str) -> None:
    hosts = site()
    for host in CHASSIS:
        put(hosts, f"{host}.controller.findings", [finding(code)])
    found = report(hosts)
    assert (found["diagnostics"], found["unknown"]) == ([], [f"h1, h2: It has {code}. Seen. Mend it."])


def test_names_in_commands_stay_text() -> None:
    hosts = site()
    put(hosts, "c1.chassis.chassis.1.name", "{{ 6 * 7 }} a=b")
    (warning,) = report(hosts)["warnings"]
    assert warning["text"].endswith("""-e '{"ovn_host": {"__ansible_unsafe": "{{ 6 * 7 }} a=b"}}'""")


def test_server_with_a_damaged_file_is_stopped_and_replaced() -> None:
    hosts = site()
    put(hosts, "c2.databases.results.0.file", "damaged")
    assert report(hosts)["summary"][-2:] == [
        "Run      on c2: systemctl stop ovn-ovsdb-server-nb",
        "Run      ansible-playbook northbound.ovn.replace_member -e ovn_host=c2",
    ]
    stop(hosts, "c3")
    (text,) = problems(hosts)
    assert "no quorum" in text
    assert "systemctl stop" not in text, "it may have the only copy of the data"


def test_databases_that_no_host_has_read() -> None:
    hosts = site()
    for host in CENTRAL:
        del hosts[host]["chassis"]
    assert "no central host has read both databases" in report(hosts)["unknown"][0]


def observers_of(name: str, hosts: dict[str, Row]) -> list[str]:
    """Return the hosts that make an observation in the second round."""
    hostvars = SimpleNamespace(raw_get=lambda host: {"__ovn_health_first": {"observed": hosts[host]}})
    variables = {"groups": {"ovn_central": CENTRAL, "ovn_chassis": CHASSIS}, "hostvars": hostvars}
    rounds = {host: HostRounds({**variables, "inventory_hostname": host}, {}, {}, 1) for host in hosts}
    return [host for host in hosts if name in rounds[host].observations("second")]


def test_one_sound_host_reads_the_databases() -> None:
    hosts = site()
    assert (observers_of("hops", hosts), observers_of("files", hosts)) == (["c1"], [])
    assert observers_of("listeners", hosts) == CENTRAL
    put(hosts, "c1.daemons.disk_free", 0)
    put(hosts, "c2.databases.results.1.cluster.connected", False)
    assert (observers_of("hops", hosts), observers_of("files", hosts)) == (["c3"], ["c1"])


def test_only_chassis_that_listen_send_test_packets() -> None:
    hosts = site()
    put(hosts, "h1.listening", {})
    put(hosts, "h2.listening", {"without_tunnels": True})
    assert observers_of("sent", hosts) == ["h1"]


GROUPS = {"ovn_central": CENTRAL, "ovn_chassis": CHASSIS}


def before_drain(hosts: dict[str, Row]) -> dict[str, Row]:
    """Return the results under the names that drain_chassis registers."""
    hostvars = {host: {"__ovn_health_takeover": {"observed": observed}} for host, observed in hosts.items()}
    return {**hostvars, "c1": {"__ovn_health_gateways": {"observed": hosts["c1"]}}}


@pytest.mark.parametrize(
    ("active", "standby", "code", "says"),
    [
        (ANSWERS, ANSWERS, None, "^$"),
        (SILENT_TO_ROUTER, ANSWERS, None, "^$"),
        (ANSWERS, SILENT, "spare_down", "not drained.* edge .* h2: The next hop 192.0.2.254 .* eth1.*unchecked=true"),
        (ANSWERS._replace(asked_as_router=True), SILENT, "uplink_down", "not drained.* h2: It has uplink_down"),
        (ANSWERS._replace(asked_as_router=True), SILENT, None, "unknown"),
        (SILENT_TO_ROUTER, SILENT, "uplink_down", "unknown"),
        (ANSWERS, HopReply(obstacle="dpdk"), None, "unknown"),
    ],
)
def test_uplinks_before_a_drain(active: HopReply, standby: HopReply, code: str | None, says: str) -> None:
    hosts = with_next_hop(active, standby)
    if code:
        put(hosts, "h2.controller.findings", [finding(code, network="public")])
    answer = takeover_answer(["h1"], before_drain(hosts), GROUPS, "h1")
    assert re.search(says, " ".join(answer["lines"]))
    assert ("failure" in answer) == says.startswith("not drained")


@pytest.mark.parametrize("host", ["c1", "h1", "h2"])
def test_unreachable_host_does_not_prevent_a_drain(host: str) -> None:
    hosts = with_next_hop(ANSWERS, SILENT)
    hosts[host] = {"daemons": {"unreachable": True}}
    assert "failure" not in takeover_answer(["h1"], before_drain(hosts), GROUPS, "h1")


@pytest.mark.parametrize(("drained", "tested"), [(["h1"], ["h1", "h3"]), (["h1", "h3"], ["h1", "h2"]), (["h2"], [])])
def test_drain_tests_the_best_remaining_gateway(drained: list[str], tested: list[str]) -> None:
    names = ["h1", "h2", "h3"]
    hosts = site(names)
    put(hosts, "c1.hops", with_next_hop(ANSWERS, ANSWERS)["c1"]["hops"])
    put(hosts, "c1.chassis.chassis.2.gateway_ports.0.priority", 5)
    assert takeover_hosts(drained, before_drain(hosts), {**GROUPS, "ovn_chassis": names}) == tested


def test_attached_workloads_without_a_network() -> None:
    hosts = site()
    put(hosts, "c1.disabled.tables.Logical_Switch_Port", [{"name": "db"}, {"name": "spare"}])
    put(hosts, "h1.controller.attached", ["db", "web"])
    put(hosts, "h1.controller.down_links", [finding("interface_down", port="web")])
    disabled, down = report(hosts)["warnings"]
    assert (disabled["where"], down["where"]) == (["db"], ["h1"])
    assert disabled["text"].endswith("lsp-set-enabled db enabled")
    put(hosts, "h2.controller.findings", [finding("port_moves", port="web")])
    assert report(hosts)["warnings"] == [disabled]


@pytest.mark.parametrize("network", ["public", "other"])
def test_lost_bridge_mapping(network: str) -> None:
    hosts = site()
    put(hosts, "c1.networks.tables.Logical_Router", [{"name": "edge", "options": {}, "ports": ["edge-public", "lan"]}])
    put(hosts, "c1.chassis.chassis.0.bridge_mappings", {})
    hostvars = as_hostvars(hosts)
    hostvars["h1"]["ovn_controller_bridge_mappings"] = [{"network": network, "bridge": "br-ex"}]
    result = health(hostvars, CENTRAL, CHASSIS)
    assert result["problems"][0]["where"] == ["cr-edge-public"]
    assert result["summary"][1].startswith("PROBLEM  the gateway of edge: its active chassis h1")
    assert result["summary"][-1].endswith("deploy --limit h1") == (network == "public")


@pytest.mark.parametrize("standby", ["h2", "h3"])
def test_unclaimed_gateway_and_dead_tunnels(standby: str) -> None:
    hosts = site()
    members = [{"name": "h1"}, {"name": standby}]
    put(hosts, "c1.ports.ports", [{**PORT, "type": "chassisredirect", "ha_chassis": members}])
    put(hosts, "h1.arrived.silent", ["h2"])
    _tunnel, gateway = problems(hosts)
    assert ("consequence of the dead tunnels between h1, h2" in gateway) == (standby == "h2")


@pytest.mark.parametrize(("is_managed", "kind"), [(True, "problems"), (False, "warnings")])
def test_mtu_of_a_subnet_must_fit_the_tunnels(is_managed: bool, kind: str) -> None:
    hosts = site()
    mtus = [{"title": "web", "mtu": 1442, "is_managed": is_managed}]
    hosts["c1"]["subnets"] = {"mtus": mtus, "disabled": [], "crowded": []}
    assert report(hosts)[kind] == []
    hosts["h2"]["controller"]["chassis"]["mtu"].update(underlay=1300, workloads=1242)
    (found,) = report(hosts)[kind]
    assert found["where"] == ["h2"]
    assert "from 1300 to 1500" in found["text"]
    assert "mtu" not in [alone["about"] for alone in report(hosts, ["h2"])[kind]]


def test_change_that_waits_for_a_frozen_northd() -> None:
    hosts = site()
    hosts["c1"] = {"daemons": {"unreachable": True}}
    for host in ("c2", "c3"):
        put(hosts, f"{host}.changes", LATE)
    text = " ".join(report(hosts)["lines"])
    assert "are stalled" in text
    assert "Southbound was not tested" not in text


def test_removed_member_does_not_count_against_the_quorum() -> None:
    hosts = site()
    stop(hosts, "c3", file="missing")
    for host in ("c1", "c2"):
        for result in hosts[host]["databases"]["results"]:
            del result["cluster"]["status"]["servers"][2:]
    text = "\n".join(problems(hosts))
    assert "replace_member -e ovn_host=c3" in text
    assert "no quorum" not in text


@pytest.mark.parametrize("others", [[], ["h3"]], ids=["idle", "with a workload"])
def test_failover_needs_a_third_bfd_peer(others: list[str]) -> None:
    hosts = site()
    put(hosts, "h1.controller.chassis.bfd_peers", ["h2", *others])
    put(hosts, "h2.controller.chassis.bfd_peers", ["h1", *others])
    assert ("it stops if either h1 or h2 fails" in str(report(hosts)["warnings"])) is not bool(others)


def test_bfd_peer_of_another_group_keeps_no_gateway_active() -> None:
    hosts = site()
    put(hosts, "h1.controller.chassis.bfd_peers", ["h2", "h3"])
    put(hosts, "h2.controller.chassis.bfd_peers", ["h1", "h3"])
    ports = [port["port"] for port in hosts["c1"]["chassis"]["chassis"][0]["gateway_ports"]]
    put(hosts, "c1.chassis.chassis_behind", {port: ["h1", "h2"] for port in ports})
    assert "it stops if either h1 or h2 fails" in str(report(hosts)["warnings"])
    assert {risk["host"] for risk in report(hosts)["risks"] if risk["loses"] == "gateway"} == {"h1", "h2"}


def test_risks_of_a_cluster_that_has_lost_a_member() -> None:
    def at_risk(hosts: dict[str, Any], loses: str) -> set[str]:
        return {risk["host"] for risk in report(hosts)["risks"] if risk["loses"] == loses}

    hosts = site()
    assert not at_risk(hosts, "database") | at_risk(hosts, "ovn-northd")
    hosts["c3"] = {"daemons": {"unreachable": True, "msg": "no route"}}
    put(hosts, "c2.daemons.daemons.ovn-northd.status", "paused")
    assert at_risk(hosts, "database") == {"c1", "c2"}
    assert at_risk(hosts, "ovn-northd") == {"c1"}


def test_policy_that_ends_offload() -> None:
    hosts = site()
    put(hosts, "h1.controller.offloads", True)
    assert not report(hosts)["warnings"]
    put(hosts, "c1.disabled.matches_dnat", True)
    assert [warning["where"] for warning in report(hosts)["warnings"]] == [["h1"]]


def test_host_that_has_missed_a_new_ca() -> None:
    hosts = site()
    put(hosts, "c1.tls.authorities.0.fingerprint", "old")
    (problem,) = report(hosts)["problems"]
    assert (problem["where"], problem["about"]) == (["c1"], "certificates")


@pytest.mark.parametrize("host", ["h1", "h2"])
def test_gateway_without_southbound_prevents_a_drain(host: str) -> None:
    hosts = with_next_hop(ANSWERS, ANSWERS)
    put(hosts, f"{host}.controller.chassis.connection", "not connected")
    assert f"{host} has no connection" in takeover_answer(["h1"], before_drain(hosts), GROUPS, "h1")["failure"]


def test_accepted_warnings_are_counted_and_problems_remain() -> None:
    hosts = site()
    conflicts = [{"code": "duplicate_address", "object": name, "message": "twice"} for name in ("web", "db")]
    hosts["c2"]["addresses"] = {"conflicts": 2, "summary": conflicts}
    found = report(hosts, accepted=[{"code": "duplicate_address", "object": "web"}])
    assert found["diagnostics"] == [{**conflicts[1], "remedy": "", "severity": "warning"}]
    assert [warning["where"] for warning in found["warnings"]] == [["db"]]
    assert "1 accepted warning: duplicate_address" in found["summary"]

    silent = report(with_next_hop(ANSWERS, SILENT), accepted=["next_hop_silent"])
    assert [(record["code"], record["severity"]) for record in silent["diagnostics"]] == [
        ("next_hop_silent", "problem")
    ]


@pytest.mark.parametrize(("reply", "is_stale"), [("00:07:b4:00:01:02", False), ("00:07:b4:00:02:01", True)])
def test_next_hop_with_glbp(reply: str, is_stale: bool) -> None:
    hosts = with_next_hop(HopReply([reply]), ANSWERS, learned="00:07:b4:00:01:01")
    assert ("stale" in " ".join(report(hosts)["summary"])) == is_stale
