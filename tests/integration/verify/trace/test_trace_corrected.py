# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packets for which the output of ovn-trace alone is misleading, on each release, without chassis."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import nbctl, simulation, site_with

Result = dict[str, Any]
SHOP = {
    "chassis_template_vars": [{"chassis": "node1", "variables": {"NODE": "172.18.0.3", "BACK": "10.1.0.11:8080"}}],
    "load_balancers": [
        {"name": "shop", "protocol": "tcp", "vips": {"10.96.0.9:80": "10.1.0.11:8080,10.1.0.12:8080"}},
        {
            "name": "node",
            "protocol": "tcp",
            "vips": {"^NODE:30080": "^BACK"},
            "options": {"template": "true", "address-family": "ipv4"},
        },
        {"name": "outer", "protocol": "tcp", "vips": {"198.51.100.129:80": "10.1.0.11:8080"}},
    ],
    "port_groups": [
        {
            "name": "servers",
            "ports": ["s1", "s2"],
            "acls": [
                {
                    "direction": "to-lport",
                    "priority": 1001,
                    "match": "outport == @servers && tcp.dst == 8080",
                    "action": "allow-related",
                },
                {"direction": "to-lport", "priority": 1000, "match": "outport == @servers && ip", "action": "drop"},
            ],
        }
    ],
    "logical_switches": [
        {
            "name": "web",
            "load_balancer": ["shop", "node"],
            "ports": [
                {"name": "c", "addresses": ["02:00:00:00:00:10 10.1.0.10"]},
                {"name": "s1", "addresses": ["02:00:00:00:00:11 10.1.0.11"]},
                {"name": "s2", "addresses": ["02:00:00:00:00:12 10.1.0.12"]},
                {"name": "vip", "type": "virtual", "options": {"virtual-ip": "10.1.0.100", "virtual-parents": "s1,s2"}},
                {"name": "web-r", "type": "router", "addresses": ["router"], "options": {"router-port": "r-web"}},
            ],
        },
        {
            "name": "a",
            "ports": [{"name": "a-r", "type": "router", "addresses": ["router"], "options": {"router-port": "r-a"}}],
        },
        {
            "name": "b",
            "ports": [
                {"name": "b-r", "type": "router", "addresses": ["router"], "options": {"router-port": "r-b"}},
                {"name": "b-net", "type": "localnet", "addresses": ["unknown"], "options": {"network_name": "pb"}},
            ],
        },
    ],
    "logical_routers": [
        {
            "name": "r",
            "load_balancer": ["outer"],
            "ports": [
                {"name": "r-web", "mac": "02:00:00:00:01:01", "networks": ["10.1.0.1/24"]},
                {
                    "name": "r-a",
                    "mac": "02:00:00:00:02:01",
                    "networks": ["192.0.2.2/24"],
                    "gateway_chassis": [{"chassis_name": "gw1", "priority": 1}],
                },
                {
                    "name": "r-b",
                    "mac": "02:00:00:00:03:01",
                    "networks": ["198.51.100.2/24"],
                    "gateway_chassis": [{"chassis_name": "gw2", "priority": 1}],
                },
            ],
            "static_routes": [
                {"ip_prefix": "0.0.0.0/0", "nexthop": "192.0.2.254"},
                {"ip_prefix": "203.0.113.0/24", "nexthop": "198.51.100.254"},
            ],
            "nat": [
                {
                    "type": "dnat_and_snat",
                    "external_ip": "203.0.113.5",
                    "logical_ip": "10.1.0.10",
                    "gateway_port": "r-b",
                }
            ],
        }
    ],
}


@pytest.fixture(name="site", scope="module", params=suites())
def _site(request: pytest.FixtureRequest) -> Iterator[Site]:
    with site_with(request.param, SHOP) as site:
        yield site


def trace(site: Site, sender: str, to: str, **args: Any) -> Result:
    """The result of the module."""
    return run_module("trace_info", {**simulation(site), "from": sender, "to": to, **args}, fails=None)


@pytest.mark.slow
def test_port_of_the_backend(site: Site) -> None:
    """The load balancer of a switch: only the port of the backends is open."""
    for backend, port in ((None, "s1"), ("10.1.0.11", "s1"), ("10.1.0.12", "s2"), ("10.1.0.12:8080", "s2")):
        result = trace(site, "c", "10.96.0.9", protocol="tcp", destination_port=80, backend=backend)
        assert (result["verdict"], [output["port"] for output in result["delivered_to"]]) == ("delivered", [port])
        (balancer,) = result["load_balancing"]
        assert (balancer["load_balancer"], len(balancer["backends"])) == ("shop", 2)
        assert balancer["backend"] == f"10.1.0.1{port[1]}:8080"


def test_templates_are_no_complaints(site: Site) -> None:
    assert trace(site, "c", "s1")["complaints"] == []
    assert (
        trace(site, "c", "172.18.0.3", protocol="tcp", destination_port=30080)["load_balancing"][0]["backend"]
        == "10.1.0.11:8080"
    )


def test_virtual_address(site: Site) -> None:
    result = trace(site, "c", "10.1.0.100")
    assert (result["failure"]["code"], "virtual port vip" in result["msg"]) == ("not_found", True)
    site.sb.ctl("set", "Port_Binding", "vip", "virtual_parent=s2")
    try:
        result = trace(site, "c", "10.1.0.100", protocol="tcp", destination_port=8080)
        assert [output["port"] for output in result["delivered_to"]] == ["s2"]
        allowed = {
            "expect": "allow",
            "from": {"ports": ["c"]},
            "to": {"ports": ["vip"]},
            "protocol": "tcp",
            "destination_ports": [8080],
        }
        assert run_module("reachability", {**simulation(site), "expectations": [allowed]})["total"] == 1
    finally:
        site.sb.ctl("clear", "Port_Binding", "vip", "virtual_parent")


def test_next_hop_without_a_receiver(site: Site) -> None:
    """The switch has no port but that of the router, so the router's request is never answered."""
    allowed = {"expect": "allow", "from": {"ports": ["c"]}, "to": {"addresses": ["8.8.8.8"]}}
    result = run_module("reachability", {**simulation(site), "expectations": [allowed]}, fails=UNMET)
    assert "its request reaches no port" in result["msg"]
    run_module("reachability", {**simulation(site), "expectations": [{**allowed, "expect": "deny"}]})


def test_second_gateway(site: Site) -> None:
    """ovn-northd 23.03 ties all load balancers of a router to one of its gateways, so clients in the other network get
    no answer.
    """
    client = {"source": "198.51.100.50", "source_mac": "02:00:00:00:99:01", "destination_mac": "02:00:00:00:03:01"}
    result = trace(site, "b-net", "198.51.100.129", protocol="tcp", destination_port=80, **client)
    flows = [
        row["match"]
        for row in site.sb.rows("Logical_Flow")
        if "198.51.100.129" in row["match"] and "ct.new" in row["match"]
    ]
    served = any("cr-r-b" in match for match in flows)
    assert served or site.release == "23.03"
    assert (result["verdict"] == "delivered") is served


def test_multicast_through_a_gateway_port(site: Site) -> None:
    """ovn-trace drops it at the gateway port."""
    nbctl(site, "set Logical_Router r options:mcast_relay=true", "set Logical_Router_Port r-b options:mcast_flood=true")
    try:
        result = trace(site, "c", "239.1.1.1", protocol="udp", destination_port=5000)
        assert "b-net" in [output["port"] for output in result["delivered_to"]], result["summary"]
    finally:
        nbctl(site, "remove Logical_Router r options mcast_relay", "remove Logical_Router_Port r-b options mcast_flood")


def test_forwarding_group(site: Site) -> None:
    """ovn-trace does not simulate its action, so the packet is neither dropped nor delivered."""
    nbctl(site, "fwd-group-add some web 10.1.0.99 02:00:00:00:00:99 s1 s2")
    try:
        result = trace(site, "c", "10.1.0.99")
        assert (result["verdict"], "does not simulate the action fwd_group" in result["summary"]) == ("unknown", True)
        both = [
            {"expect": what, "from": {"ports": ["c"]}, "to": {"addresses": ["10.1.0.99"]}} for what in ("allow", "deny")
        ]
        assert len(run_module("reachability", {**simulation(site), "expectations": both}, fails=UNMET)["failures"]) == 2
    finally:
        nbctl(site, "fwd-group-del some")


@pytest.mark.slow
def test_fields_that_ovn_does_not_compare(site: Site) -> None:
    """A rule for one DSCP lets all packets pass, unlike in ovn-trace."""
    denied = {"expect": "deny", "from": {"ports": ["c"]}, "to": {"ports": ["s1"]}}
    expectations = {
        **simulation(site),
        "expectations": [{**denied, "protocol": "icmp"}, {**denied, "packets": "any", "to": {"ports": ["s2"]}}],
    }
    assert trace(site, "c", "s1")["verdict"] == "dropped"
    nbctl(site, "acl-add web to-lport 2000 'tcp.dst != 8080 && ({32, 46} == ip.dscp || ip.ecn == 1)' allow")
    try:
        result = trace(site, "c", "s1", protocol="tcp", destination_port=22)
        assert (result["verdict"], "ip.ecn == 1" in str(result["steps"])) == ("delivered", True)
        found = run_module("reachability", expectations, fails=UNMET)
        assert len(found.get("failures", ())) == 1, found["msg"]
    finally:
        nbctl(site, "acl-del web")


def test_floating_ip_outside_the_networks(site: Site) -> None:
    """The router returns the packet to itself after the next hop has answered. ovn-trace of newer releases shows it."""
    result = trace(site, "s1", "203.0.113.5")
    if site.release == "23.03":
        assert result["verdict"] == "unresolved"
    else:
        assert (result["verdict"], [output["port"] for output in result["delivered_to"]]) == ("delivered", ["c"])
        assert "waits until the next hop answers" in result["limits"][0]
