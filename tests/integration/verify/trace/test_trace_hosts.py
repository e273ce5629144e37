# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The simulation addresses packets as hosts do, and reports `unknown` where it cannot know the result."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import simulation, site_with

Row = dict[str, Any]
OUTSIDE = {"from": "world", "source": "192.0.2.99", "source_mac": "02:00:00:00:99:01"}


def host(name: str, ip: str, allowed: str = "", **more: Any) -> Row:
    """A port whose MAC address follows from its IP address. With `allowed`, it has port security."""
    entry = f"02:00:{':'.join(f'{int(part):02x}' for part in ip.split('.'))} {ip}"
    return {"name": name, "addresses": [entry], "port_security": [f"{entry} {allowed}"] if allowed else [], **more}


def dhcp(name: str, cidr: str, router: str, **more: str) -> Row:
    return {
        "name": name,
        "cidr": cidr,
        "options": {
            "server_id": router,
            "server_mac": "02:00:00:00:00:fe",
            "lease_time": 3600,
            "router": router,
            **more,
        },
    }


def localnet(name: str, **more: Any) -> Row:
    return {"name": name, "type": "localnet", "addresses": ["unknown"], "options": {"network_name": "public"}, **more}


def uplink(switch: str) -> Row:
    return {"name": f"{switch}-r", "type": "router", "addresses": ["router"], "options": {"router-port": f"r-{switch}"}}


NETWORK = {
    "chassis_template_vars": [{"chassis": name, "variables": {"BACK": "10.1.0.11:80"}} for name in ("hv1", "hv2")],
    "dhcp_options": [
        dhcp(
            "lab",
            "10.1.0.0/24",
            "10.1.0.1",
            classless_static_route="{169.254.169.254/32,10.1.0.2, 10.7.0.0/16,10.1.0.21, 10.6.0.0/16,10.1.0.77}",
        ),
        dhcp("public", "192.0.2.0/24", "192.0.2.254"),
    ],
    "load_balancers": [
        {"name": "www", "protocol": "tcp", "vips": {"10.1.0.100:80": "10.1.0.11:80"}},
        {
            "name": "local",
            "protocol": "tcp",
            "vips": {"10.96.0.1:80": "^BACK"},
            "options": {"template": "true", "address-family": "ipv4"},
        },
    ],
    "logical_switches": [
        {
            "name": "lab",
            "load_balancer": ["www", "local"],
            "ports": [
                uplink("lab"),
                host("vm", "10.1.0.11", dhcpv4_options="lab"),
                host("metadata", "10.1.0.2", type="localport"),
                host("firewall", "10.1.0.21"),
                host("reserved", "10.1.0.100"),
                host("ssh", "10.1.0.12"),
                host("first", "10.1.0.31", "10.1.0.50 10.1.0.128/28"),
            ],
            "acls": [
                {
                    "direction": "to-lport",
                    "priority": 1002,
                    "match": 'outport == "ssh" && tcp.dst == 22',
                    "action": "allow-related",
                },
                {"direction": "to-lport", "priority": 1001, "match": 'outport == "ssh" && ip', "action": "drop"},
            ],
        },
        {
            "name": "public",
            "ports": [uplink("public"), localnet("world"), host("direct", "192.0.2.50", dhcpv4_options="public")],
        },
        {
            "name": "blue",
            "ports": [
                localnet("blue-net", tag_request=30),
                host("child", "10.4.0.11", parent_name="vm", tag_request=20),
                host("peer", "10.4.0.12"),
            ],
        },
    ],
    "logical_routers": [
        {
            "name": "r",
            "ports": [
                {"name": "r-lab", "mac": "02:00:00:00:01:01", "networks": ["10.1.0.1/24"]},
                {
                    "name": "r-public",
                    "mac": "02:00:00:00:02:01",
                    "networks": ["192.0.2.1/24"],
                    "gateway_chassis": [{"chassis_name": "gw1", "priority": 1}],
                },
            ],
            "nat": [
                {"type": "snat", "external_ip": "192.0.2.1", "logical_ip": "10.1.0.0/24"},
                {"type": "dnat_and_snat", "external_ip": "192.0.2.80", "logical_ip": "10.1.0.100"},
                {"type": "dnat", "external_ip": "192.0.2.22", "logical_ip": "10.1.0.12", "external_port_range": "22"},
                {
                    "type": "dnat",
                    "external_ip": "192.0.2.23",
                    "logical_ip": "10.1.0.12",
                    "external_port_range": "20-30",
                },
            ],
        }
    ],
}


@pytest.fixture(name="options", scope="module", params=suites())
def _options(request: pytest.FixtureRequest) -> Iterator[Row]:
    with site_with(request.param, NETWORK) as site:
        site.settle()  # for the VLANs that ovn-northd has chosen
        yield simulation(site)


@pytest.mark.parametrize(
    ("packet", "words"),
    [
        pytest.param({"to": "169.254.169.254"}, "delivered to metadata", id="metadata route"),
        pytest.param({"to": "10.7.0.9"}, "delivered to firewall", id="host route"),
        pytest.param({"to": "10.7.0.9", "gateway": "r-lab"}, "has no route", id="gateway overrides DHCP"),
        pytest.param({"to": "10.6.0.9"}, "10.1.0.77, which DHCP gives to vm", id="missing router"),
        pytest.param(
            {"from": "direct", "to": "203.0.113.9"},
            "delivered to world; no port has 192.0.2.254 in addresses",
            id="physical router",
        ),
        pytest.param({"from": "direct", "to": "192.0.2.77"}, "delivered to world", id="physical neighbor"),
        pytest.param(
            {"from": "peer", "to": "203.0.113.9"}, "delivered to blue-net", id="provider network without a router"
        ),
        pytest.param({"to": "10.1.0.50"}, "delivered to first", id="address in port security"),
        pytest.param({"to": "10.1.0.130"}, "delivered to first", id="subnet in port security"),
        pytest.param(
            {"from": "first", "source": "10.1.0.130", "to": "firewall"},
            "delivered to firewall",
            id="source in a permitted subnet",
        ),
        pytest.param(
            {"from": "first", "source": "10.1.0.150", "to": "firewall"},
            "port security does not allow",
            id="source outside the subnet",
        ),
        pytest.param(
            {**OUTSIDE, "to": "10.1.0.50"}, "delivered to first", id="address in port security behind a router"
        ),
        pytest.param({"to": "peer", "vlan": 20}, "delivered to peer", id="tag of a child"),
        pytest.param({**OUTSIDE, "to": "peer", "vlan": 30}, "delivered to peer", id="tag of a physical network"),
        pytest.param(
            {**OUTSIDE, "to": "192.0.2.80"}, "delivered to reserved", id="switch does not balance routed packets"
        ),
        pytest.param(
            {**OUTSIDE, "to": "192.0.2.1", "ct_states": ["est,rpl"]},
            "unknown in router r, table lr_in_unsnat",
            id="reply with SNAT",
        ),
        pytest.param(
            {**OUTSIDE, "to": "192.0.2.80", "ct_states": ["est,rpl"]},
            "delivered to reserved",
            id="reply to a floating IP",
        ),
        pytest.param({**OUTSIDE, "to": "192.0.2.22"}, "delivered to ssh; external_port_range", id="DNAT to one port"),
        pytest.param({**OUTSIDE, "to": "192.0.2.23"}, "chooses a destination port in 20-30", id="DNAT to a range"),
        pytest.param(
            {**OUTSIDE, "to": "192.0.2.23", "destination_port": 25}, "dropped in switch lab", id="DNAT within a range"
        ),
        pytest.param(
            {"from": "first", "to": "10.96.0.1"},
            "does not know the chassis whose variables apply",
            id="backends of a template",
        ),
    ],
)
@pytest.mark.slow
def test_verdict(options: Row, packet: Row, words: str) -> None:
    result = run_module(
        "trace_info", {**options, "from": "vm", "protocol": "tcp", "destination_port": 80, **packet}, fails=None
    )
    assert words in "; ".join([result.get("summary") or result["msg"], *result.get("limits", [])])


def test_proof_finds_the_port_behind_a_port_range(options: Row) -> None:
    ends = {"from": {"ports": ["world"]}, "to": {"ports": ["ssh"]}}
    document = {
        "logical_switches": [
            {
                "name": "public",
                "acls": [{"direction": "from-lport", "priority": 1, "match": "tcp.dst < 80", "action": "drop"}],
            }
        ]
    }
    run_module(
        "topology",
        {"remotes": options["nb_remotes"], "sb_remotes": options["remotes"], "document": document, "wait": "sb"},
        warnings=True,
    )
    (check,) = run_module(
        "reachability",
        {**options, "expectations": [{**ends, "packets": "any", "expect": "deny", "ip_version": 4}]},
        fails=UNMET,
    )["checks"]
    assert (check["verdict"], "192.0.2.22" in check["summary"]) == ("failed", True), check["summary"]
