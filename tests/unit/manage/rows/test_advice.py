# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about values that OVN ignores."""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.schema import Schema
from ansible_collections.northbound.ovn.plugins.module_utils._manage.rows.advice import advice
from ansible_collections.northbound.ovn.plugins.module_utils._manage.rows.desired import desired
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.nearest import is_typo
from ansible_collections.northbound.ovn.tests.support.programs import oldest_and_newest
from ansible_collections.northbound.ovn.tests.support.project.declarations import entities
from ansible_collections.northbound.ovn.tests.support.project.derived_schemas import RELEASES

ENTITIES = {entity.table: entity for entity in entities() if entity.database == "OVN_Northbound"}
OLD = Schema(oldest_and_newest("ovn-nb")[0].read_text())
# Advice depends on the version of the schema, here that of OVN 26.03.
NEW = Schema(json.dumps({**json.loads(oldest_and_newest("ovn-nb")[1].read_text()), "version": "7.18.0"}))
PORT: dict[str, Any] = {"switch": "web", "name": "web-1"}
NAT = {"router": "edge", "external_ip": "192.0.2.11", "logical_ip": "10.1.0.11", "external_port_range": "22-22"}


def _advice(table: str, args: dict[str, Any], schema: Schema = NEW) -> str:
    return "; ".join(warning.text for warning in advice(desired(ENTITIES[table], args), schema))


@pytest.mark.parametrize(
    ("options", "words"),
    [
        (
            {"qos_max_rat": 1000},
            "options: qos_max_rat is unknown, so OVN probably ignores it; did you mean qos_max_rate?",
        ),
        (
            {"colour": "blue"},
            "options: colour is unknown, so OVN probably ignores it; see ovn-nb(5) for the known names",
        ),
        ({"qos_max_rat": None, "vif-plug:representor:vf-num": 1, "qos_max_rate": 1000}, ""),
    ],
)
def test_unknown_names(options: dict[str, Any], words: str) -> None:
    assert _advice("Logical_Switch_Port", {**PORT, "options": options}) == words


def test_options_of_other_releases() -> None:
    port = {**PORT, "options": {"disable_garp_rarp": True}}
    assert _advice("Logical_Switch_Port", port, NEW) == ""
    assert (
        _advice("Logical_Switch_Port", port, OLD)
        == "options: disable_garp_rarp needs OVN 24.09 or newer; this server has OVN 23.03, which ignores it"
    )
    route = {
        "router": "edge",
        "ip_prefix": "10.9.0.0/24",
        "nexthop": "10.1.0.9",
        "options": {"override-connected": True},
    }
    assert "override-connected needs OVN 26.09 or newer" in _advice("Logical_Router_Static_Route", route, NEW)
    router = {
        "name": "edge",
        "options": {"dynamic-routing": True, "dynamic-routing-redistribute": ["nat", "hub-spoke"]},
    }
    assert (
        desired(ENTITIES["Logical_Router"], router).columns["options"]["dynamic-routing-redistribute"]
        == "nat,hub-spoke"
    )
    port = {"router": "edge", "name": "edge-web", "options": {"centralize_routing": True}}
    assert "centralize_routing was removed after OVN 24.09; this server has OVN 26.03, which ignores it" in _advice(
        "Logical_Router_Port", port, NEW
    )


@pytest.mark.parametrize(
    ("table", "row", "column", "key", "old", "new", "since"),
    [
        ("Logical_Switch_Port", PORT, "options", "requested-chassis", "h1", "h1,h2", "22.06"),
        ("Logical_Switch_Port", PORT, "options", "arp_proxy", "10.5.0.1 10.5.0.2", "10.5.0.0/24", "23.06"),
        ("Logical_Switch_Port", PORT, "options", "activation-strategy", "rarp", "rarp,garp", "25.09"),
        (
            "Logical_Switch_Port",
            PORT,
            "port_security",
            "",
            ["02:00:00:00:00:01"],
            ["VRRPv3 02:00:00:00:00:01"],
            "26.03",
        ),
        ("Logical_Switch_Port", PORT, "options", "ethtype", "802.11ad", "802.1AD", "24.03"),
        ("Logical_Router", {"name": "edge"}, "options", "dynamic-routing-vrf-id", 2540, 254, "26.09"),
        ("Load_Balancer", {"name": "web"}, "ip_port_mappings", "10.1.0.11", None, "web-1:10.1.0.2:west", "25.09"),
        (
            "Load_Balancer",
            {"name": "web"},
            "ip_port_mappings",
            "2001:db8::11",
            "web-1:[2001:db8::2]",
            "web-1:[2001:db8::2]:west",
            "25.09",
        ),
        (
            "Logical_Router",
            {"name": "edge"},
            "options",
            "mac_binding_age_threshold",
            "300",
            "10.0.0.0/24:60;300",
            "24.03",
        ),
        (
            "Logical_Router",
            {"name": "edge"},
            "options",
            "dynamic-routing-redistribute",
            "nat",
            "nat,hub-spoke",
            "26.09",
        ),
        ("Logical_Switch", {"name": "web"}, "other_config", "dynamic-routing-redistribute", "fdb", "fdb,ip", "26.03"),
        ("Logical_Switch", {"name": "web"}, "other_config", "dynamic-routing-redistribute", "ip", "ip,nat", "26.09"),
        ("Load_Balancer", {"name": "web"}, "options", "neighbor_responder", "all", "none", "22.12"),
        (
            "NB_Global",
            {},
            "options",
            "",
            {"ipsec_forceencaps": True, "ipsec_ike": None},
            {"ipsec_ike": "aes256"},
            "26.09",
        ),
        ("NB_Global", {}, "options", "", {}, {"ipsec_forceencaps": True}, "22.06"),
        ("NB_Global", {}, "options", "", {}, {"install_ls_lb_from_router": True}, "22.09"),
        ("Copp", {"name": "web"}, "meters", "", {"arp": "slow"}, {"dhcpv4-relay": "slow"}, "25.09"),
        ("SSL", {}, "ssl_protocols", "", "TLSv1.2", "TLSv1.2+", "25.03"),
        ("SSL", {}, "ssl_protocols", "", "TLSv1.1,TLSv1.2", "TLSv1.2,TLSv1.3", "25.03"),
        (
            "ACL",
            {"switch": "web", "direction": "to-lport", "priority": 1},
            "match",
            "",
            "ip4",
            "ip4.src == ^own",
            "22.12",
        ),
    ],
)
def test_values_of_later_releases(
    table: str, row: dict[str, Any], column: str, key: str, old: Any, new: Any, since: str
) -> None:
    def warnings(value: Any, release: str) -> str:
        schema = Schema(json.dumps({"name": "OVN_Northbound", "version": RELEASES[release][0], "tables": {}}))
        return _advice(table, {**row, column: {key: value} if key else value}, schema)

    # 22.06 and 22.09 share a schema
    before = max(release for release in RELEASES if release < since and RELEASES[release][0] != RELEASES[since][0])
    assert f"needs OVN {since} or newer; this server has OVN {before}" in warnings(new, before)
    assert "needs OVN" not in warnings(old, before) + warnings(new, since)
    assert warnings(new, "22.03").count("needs OVN") == 1  # not for both the key and its value


@pytest.mark.parametrize(("protocols", "removed"), [("TLSv1", True), ("TLSv1.1,TLSv1.2", True), ("TLSv1.2", False)])
def test_values_of_earlier_releases(protocols: str, removed: bool) -> None:
    assert _advice("SSL", {"ssl_protocols": protocols}, OLD) == ""
    assert (
        "TLS before 1.2 was removed after OVN 25.03" in _advice("SSL", {"ssl_protocols": protocols}, NEW)
    ) == removed


@pytest.mark.parametrize(
    ("table", "args", "words"),
    [
        (
            "Logical_Switch_Port",
            {**PORT, "type": "router", "options": {"router_port": "edge-web"}},
            "did you mean router-port?; options: router-port is missing",
        ),
        ("Logical_Switch_Port", {**PORT, "type": "localnet", "options": {}}, "network_name is missing"),
        (
            "Logical_Switch_Port",
            {**PORT, "type": "virtual", "options": {"virtual-ip": "10.1.0.5"}},
            "virtual-parents is missing",
        ),
        (
            "Logical_Switch_Port",
            {**PORT, "type": "router", "options": {"router-port": "edge-web"}, "addresses": []},
            'set them to ["router"]',
        ),
        (
            "Logical_Switch",
            {"name": "web", "other_config": {"mcast_snoop": True, "mcast_querier": True}},
            "without mcast_eth_src and mcast_ip4_src",
        ),
        (
            "Logical_Switch",
            {"name": "web", "other_config": {"dynamic-routing-vni": 10}},
            "since OVN 26.03, dynamic-routing-vni has no effect without",
        ),
        ("NAT", {**NAT, "type": "dnat"}, "sends connections to all ports of external_ip"),
        ("NAT", {**NAT, "type": "dnat_and_snat"}, "sends connections to all ports of external_ip"),
        (
            "NAT",
            {**NAT, "type": "dnat_and_snat", "options": {"stateless": True}},
            "external_port_range: has no effect with stateless",
        ),
        (
            "Logical_Router",
            {"name": "edge", "options": {"dynamic-routing-redistribute": "nat"}},
            "no effect without dynamic-routing;",
        ),
        (
            "Logical_Router_Port",
            {"router": "edge", "name": "e", "ipv6_ra_configs": {"send_periodic": True}},
            "address_mode is missing",
        ),
        (
            "Logical_Router_Port",
            {"router": "edge", "name": "e", "networks": ["10.1.0.0/24", "10.2.0.0/31", "fd00::/64"]},
            "10.1.0.0/24 gives the router the network address of its subnet",
        ),
        (
            "Load_Balancer",
            {"name": "www", "options": {"template": True, "add_route": True}},
            "add_route: OVN does not support true for templates",
        ),
        ("Load_Balancer", {"name": "www", "vips": {"^vip:80": "^backends"}}, "set template to true in options"),
        (
            "Load_Balancer",
            {"name": "www", "vips": {"10.9.0.1:80": ""}, "options": {"template": True}},
            "10.9.0.1:80 is not a template variable",
        ),
        (
            "Load_Balancer",
            {"name": "www", "protocol": "sctp", "health_checks": [{"vip": "10.9.0.1:80"}]},
            "does not support them for SCTP",
        ),
        (
            "Load_Balancer",
            {"name": "www", "health_checks": [{"vip": "10.9.0.1:80", "options": {"intervall": 5}}]},
            "health_checks: options: intervall is unknown",
        ),
        (
            "DHCP_Options",
            {"name": "four", "cidr": "10.1.0.0/24", "options": {}},
            "server_id, server_mac, lease_time missing, so OVN answers no DHCPv4 requests",
        ),
        (
            "ACL",
            {
                "switch": "web",
                "direction": "to-lport",
                "priority": 1,
                "match": "ip4",
                "action": "allow",
                "options": {"persist-established": True},
            },
            "it is only for allow-related",
        ),
        (
            "ACL",
            {
                "switch": "web",
                "direction": "to-lport",
                "priority": 1,
                "match": "ip4",
                "action": "allow",
                "network_function_group": "firewalls",
            },
            "set action to allow-related",
        ),
        (
            "Logical_Router_Port",
            {"router": "edge", "name": "e", "networks": ["10.1.0.1/24"], "ipv6_ra_configs": {"address_mode": "slaac"}},
            "networks: an IPv6 address is missing",
        ),
        (
            "Logical_Switch",
            {"name": "web", "other_config": {"subnet": "10.1.0.0/24", "exclude_ips": "10.1.0.9 10.2.0.1"}},
            "exclude_ips: 10.2.0.1 is outside",
        ),
        (
            "Network_Function_Group",
            {"name": "firewalls", "id": 1, "mode": "inline", "network_function": []},
            "network_function: missing",
        ),
        (
            "DHCP_Options",
            {"name": "four", "cidr": "10.1.0.0/24", "options": {"dns_servers": "10.1.0.1"}},
            "so OVN answers no requests; did you mean dns_server?",
        ),
    ],
)
def test_rows_without_effect(table: str, args: dict[str, Any], words: str) -> None:
    assert words in _advice(table, args)


def test_complete_rows_have_no_warnings() -> None:
    assert (
        _advice(
            "Logical_Switch_Port",
            {**PORT, "type": "router", "addresses": ["router"], "options": {"router-port": "edge-web"}},
        )
        == ""
    )
    assert _advice("Logical_Switch_Port", {**PORT, "type": "router"}) == "", "another task may have set the options"


@pytest.mark.parametrize("name", ["subnt", "subent", "subnets", "supnet", "Subnet", "ubnet", "subnte"])
def test_typo(name: str) -> None:
    assert is_typo(name, "subnet")


@pytest.mark.parametrize("name", ["subnet_6", "sbnt", "net", "usbnte", ""])
def test_no_typo(name: str) -> None:
    assert not is_typo(name, "subnet")
