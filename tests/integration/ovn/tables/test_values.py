# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values in the form that OVN reads: others are converted, replaced or refused."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.steps import Bench

MAC = "02:00:00:00:00:01"
BALANCER = {
    "name": "www",
    "vips": {"[2001:db8::80]:80": "[2001:db8:1::b]:80,[2001:db8:1::c]:80"},
    "ip_port_mappings": {"[2001:db8:1::c]": "web-1:[2001:db8:1::9]", "[2001:db8:1::b]": "web-1:[2001:db8:1::9]"},
    "health_checks": [{"vip": "[2001:db8::80]:80"}],
}
SNAT = {"router": "edge", "type": "snat", "external_ip": "192.0.2.10", "logical_ip": "10.1.0.0/24"}
DHCP = {"server_id": "10.1.0.1", "server_mac": MAC, "lease_time": "3600"}


@pytest.fixture(autouse=True)
def _network(bench: Bench) -> None:
    bench.db.ctl(
        "ls-add",
        "web",
        "--",
        "lsp-add",
        "web",
        "web-1",
        "--",
        "lr-add",
        "edge",
        "--",
        "lrp-add",
        "edge",
        "edge-web",
        MAC,
        "10.1.0.1/24",
    )


def _map(*pairs: tuple[str, str]) -> list[Any]:
    return ["map", [list(pair) for pair in pairs]]


@pytest.mark.parametrize(
    ("module", "args", "table", "column", "broken"),
    [
        (
            "load_balancer",
            BALANCER,
            "Load_Balancer",
            "vips",
            _map(("[2001:db8::80]:80", "[2001:db8:1::b]:80, [2001:db8:1::c]:80")),
        ),
        (
            "load_balancer",
            BALANCER,
            "Load_Balancer",
            "vips",
            _map(("[2001:DB8::80]:80", "[2001:db8:1::b]:80,[2001:db8:1::c]:80")),
        ),
        (
            "load_balancer",
            BALANCER,
            "Load_Balancer",
            "ip_port_mappings",
            _map(("2001:db8:1::b", "web-1:[2001:db8:1::9]")),
        ),
        ("load_balancer", BALANCER, "Load_Balancer_Health_Check", "vip", "[2001:DB8::80]:80"),
        ("nat", {**SNAT, "external_port_range": "8000"}, "NAT", "external_port_range", "8000-8000"),
        (
            "logical_switch_port",
            {"name": "web-1", "addresses": ["dynamic 10.1.0.77 2001:db8::1"]},
            "Logical_Switch_Port",
            "addresses",
            "dynamic 2001:db8::1 10.1.0.77",
        ),
        (
            "logical_switch_port",
            {"name": "web-1", "addresses": [MAC]},
            "Logical_Switch_Port",
            "addresses",
            MAC.replace(":", "-"),
        ),
        (
            "dhcp_options",
            {"name": "lan", "cidr": "10.1.0.0/24", "options": {**DHCP, "dns_server": "8.8.8.8, 8.8.4.4"}},
            "DHCP_Options",
            "options",
            _map(*DHCP.items(), ("dns_server", "8.8.8.8, 8.8.4.4")),
        ),
    ],
)
def test_stored_values_that_ovn_ignores_are_replaced(
    bench: Bench, module: str, args: dict[str, Any], table: str, column: str, broken: Any
) -> None:
    bench.module(module, args)
    written = bench.db.row(table)[column]
    bench.db.transact({"op": "update", "table": table, "where": [], "row": {column: broken}})
    assert bench.module(module, args)["changed"] is True
    assert bench.db.row(table)[column] == written
    assert bench.module(module, args)["changed"] is False


@pytest.mark.parametrize(
    ("module", "args", "column", "written"),
    [
        (
            "logical_switch_port",
            {"name": "web-1", "addresses": ["02-00-00-00-00-0A 10.1.0.11/24"]},
            "addresses",
            ["02:00:00:00:00:0a 10.1.0.11/24"],
        ),
        (
            "logical_switch_port",
            {"name": "web-1", "options": {"qos_max_rate": "1000.0"}},
            "options",
            {"qos_max_rate": "1000"},
        ),
        ("logical_router_port", {"name": "edge-web", "mac": "02-00-00-00-00-0B"}, "mac", "02:00:00:00:00:0b"),
        ("address_set", {"name": "odd", "addresses": ["10.0.0.1/255.0.0.1"]}, "addresses", ["10.0.0.1/255.0.0.1"]),
        (
            "dhcp_options",
            {"name": "lan", "cidr": "10.1.0.0/24", "options": {**DHCP, "dns_server": ["8.8.8.8", "8.8.4.4"]}},
            "options",
            {**DHCP, "dns_server": "{8.8.8.8, 8.8.4.4}"},
        ),
        (
            "nat",
            {
                "router": "edge",
                "type": "dnat_and_snat",
                "external_ip": "192.0.2.11",
                "logical_ip": "10.1.0.11",
                "logical_port": "web-1",
            },
            "logical_port",
            "web-1",
        ),
        (
            "qos",
            {
                "switch": "web",
                "direction": "to-lport",
                "priority": "7.0",
                "match": "ip4",
                "bandwidth": {"rate": "1000.0", "burst": 100.0},
            },
            "bandwidth",
            {"rate": 1000, "burst": 100},
        ),
    ],
)
def test_other_forms_are_converted(bench: Bench, module: str, args: dict[str, Any], column: str, written: Any) -> None:
    assert bench.module(module, args)["row"][column] == written
    assert bench.module(module, args)["changed"] is False


@pytest.mark.also_on_sid
def test_backends_without_a_source_address(bench: Bench) -> None:
    args = {"name": "www", "ip_port_mappings": {"10.1.0.11": "web-1"}, "options": {"distributed": True}}
    if not bench.has("26.03"):
        bench.refused(
            "load_balancer", args, '"web-1" without a source address', "needs OVN 26.03", code="schema_mismatch"
        )
    else:
        bench.module("load_balancer", args)
        assert bench.db.row("Load_Balancer")["ip_port_mappings"] == _map(("10.1.0.11", "web-1"))


@pytest.mark.parametrize(
    ("module", "args", "words"),
    [
        # These stop ovn-northd for the whole deployment, because the Southbound refuses them.
        (
            "logical_switch_port",
            {"name": "web-1", "options": {"requested-tnl-key": 40000}},
            "options: requested-tnl-key: 40000 must be between 1 and 32767",
        ),
        (
            "logical_router_port",
            {"name": "edge-web", "options": {"requested-tnl-key": 32768}},
            "must be between 1 and 32767",
        ),
        (
            "logical_switch",
            {"name": "web", "other_config": {"requested-tnl-key": 2**24}},
            "must be between 1 and 16777215",
        ),
        ("logical_router", {"name": "edge", "options": {"requested-tnl-key": 0}}, "must be between 1 and 16777215"),
        (
            "logical_router_port",
            {"name": "edge-web", "options": {"gateway_mtu_bypass": "ip4.dst = 10.0.0.1"}},
            "options: gateway_mtu_bypass: ",
        ),
        (
            "logical_router_static_route",
            {"router": "edge", "ip_prefix": "::ffff:10.0.0.0/104", "nexthop": "2001:db8::9"},
            "in the form of IPv4",
        ),
        (
            "logical_switch_port",
            {"name": "web-1", "options": {"qos_min_rate": "10Mbit"}},
            'qos_min_rate: "10Mbit" must be a number of bits per second',
        ),
        (
            "logical_switch",
            {"name": "web", "other_config": {"subnet": "2001:db8::/64"}},
            'subnet: "2001:db8::/64" must be an IPv4 network',
        ),
        (
            "logical_router",
            {"name": "edge", "options": {"lb_force_snat_ip": "edge"}},
            '"edge" is not a valid IPv4 or IPv6 address',
        ),
        ("nb_global", {"options": {"debug_drop_collector_set": 2**31}}, "must be between 0 and 2147483647"),
        (
            "load_balancer",
            {"name": "www", "options": {"neighbor_responder": "some"}},
            '"some" must be one of all, reachable, none',
        ),
        (
            "dhcp_options",
            {"name": "a", "cidr": "10.1.0.0/24", "options": {**DHCP, "lease_time": "1h"}},
            'lease_time: "1h" must be a number of seconds',
        ),
        (
            "dhcp_options",
            {"name": "a", "cidr": "10.1.0.0/24", "options": {**DHCP, "mtu": "big"}},
            'mtu: "big" must be a number of bytes',
        ),
        (
            "dhcp_options",
            {"name": "a", "cidr": "10.1.0.0/24", "options": {**DHCP, "dns_server": "{<nil>}"}},
            'dns_server: "<nil>" is not a valid',
        ),
        (
            "dhcp_options",
            {"name": "a", "cidr": "10.1.0.0/24", "options": {**DHCP, "dns_server": "{8.8.8.8"}},
            "has only one brace",
        ),
        (
            "dhcp_options",
            {"name": "a", "cidr": "10.1.0.0/24", "options": {**DHCP, "dns_server": "2001:db8::1"}},
            "must have the address family of 10.1.0.0/24",
        ),
        (
            "dhcp_options",
            {"name": "a", "cidr": "2001:db8::/64", "options": {"server_id": MAC, "wpad": "x"}},
            "options: wpad: not an option of DHCPv6",
        ),
        (
            "logical_router_port",
            {"name": "edge-web", "networks": ["0.0.0.0/0"]},
            'networks: "0.0.0.0/0" is not an address',
        ),
        (
            "load_balancer",
            {"name": "www", "options": {"affinity_timeout": 60, "template": True}},
            "affinity_timeout: OVN has no affinity for templates",
        ),
        (
            "acl",
            {"switch": "web", "direction": "to-lport", "priority": 1, "match": "ip4", "action": "drop", "name": 'a"b'},
            "cannot contain double quotes",
        ),
        (
            "meter",
            {"name": "a\\b", "unit": "kbps", "bands": [{"rate": 1}]},
            "cannot contain double quotes, backslashes",
        ),
        (
            "logical_switch",
            {"name": "web", "external_ids": {"owners": ["a", "b"]}},
            "must be a string, a number or a boolean",
        ),
    ],
)
def test_wrong_values_are_refused(bench: Bench, module: str, args: dict[str, Any], words: str) -> None:
    bench.refused(module, args, words, code="invalid_value")


def test_documents_take_the_forms_of_modules(bench: Bench) -> None:
    """One value for a list, whole numbers with a fraction, and MAC addresses with dashes."""
    port = {
        "name": "web-9",
        "addresses": "02-00-00-00-00-09 10.1.0.19",
        "parent_name": "web-1",
        "tag_request": "7.0",
        "enabled": "off",
    }
    bench.module("topology", {"document": {"logical_switches": [{"name": "web", "ports": [port]}]}})
    row = bench.db.row("Logical_Switch_Port", ["name", "==", "web-9"])
    assert (row["addresses"], row["tag_request"], row["enabled"]) == ("02:00:00:00:00:09 10.1.0.19", 7, False)
    assert bench.module("logical_switch_port", port)["changed"] is False


def test_wrong_values_of_existing_rows_in_documents(bench: Bench) -> None:
    def document(interval: object) -> dict[str, Any]:
        check = {"vip": "10.9.0.4:80", "options": {"interval": interval}}
        return {"load_balancers": [{"name": "www", "vips": {"10.9.0.4:80": ""}, "health_checks": [check]}]}

    bench.module("topology", {"document": document(5)}, warnings=True)
    bench.refused(
        "topology",
        {"document": document("often")},
        'interval: "often" must be a number of seconds',
        code="invalid_value",
    )


def test_discard_routes_are_alone(bench: Bench) -> None:
    """ovn-northd 25.03 crashes, and later releases discard all packets to the network."""
    route = {"router": "edge", "ip_prefix": "10.9.0.0/16"}
    discard, other = {**route, "nexthop": "discard"}, {**route, "nexthop": "10.1.0.9"}
    bench.refused(
        "logical_router_static_route", {**discard, "options": {"ecmp_symmetric_reply": True}}, "ecmp_symmetric_reply"
    )
    bench.module("logical_router_static_route", other)
    bench.refused("logical_router_static_route", {**discard, "ecmp": True}, "10.9.0.0/16", code="conflict")
    bench.refused(
        "topology",
        {
            "owner": "shop",
            "prune": True,
            "document": {
                "logical_routers": [
                    {"name": "edge", "static_routes": [{"ip_prefix": "10.9.0.0/16", "nexthop": "discard"}]}
                ]
            },
        },
        "10.9.0.0/16",
    )
    bench.module("logical_router_static_route", {**discard, "route_table": "guests"})


def test_values_that_older_releases_ignore(bench: Bench) -> None:
    old = bench.db.schema["version"] == "7.0.0"
    tasks: list[tuple[str, dict[str, Any], str]] = [
        ("logical_switch_port", {"switch": "web", "name": "web-app", "type": "switch"}, "type: switch needs OVN 25.03"),
        (
            "dhcp_options",
            {"name": "six", "cidr": "2001:db8::/64", "options": {"server_id": MAC, "fqdn": "web"}},
            "options: fqdn of DHCPv6 needs OVN 23.09",
        ),
    ]
    for module, args, words in tasks:
        if old:
            bench.refused(module, args, words, code="schema_mismatch")
        else:
            bench.module(module, args)


def test_mac_address_that_yaml_has_read_as_a_number(bench: Bench) -> None:
    router = {"name": "quoting", "ports": [{"name": "a", "mac": 41135085296, "networks": ["10.1.0.1/24"]}]}
    bench.refused("topology", {"document": {"logical_routers": [router]}}, "write it in quotes")
