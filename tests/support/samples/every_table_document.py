# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A working network that uses every table, as a topology document. The names are those of referenced_rows.py."""

from __future__ import annotations

from typing import Any

CHASSIS = "hv1"
PLUGGED = ("web-1", "web-2", "app-1", "fw-in", "fw-out")  # ports with an interface on the chassis
PHYSICAL_NETWORK = "physnet"

_WORKLOAD = {"dhcpv4_options": "leases", "dhcpv6_options": "leases6"}
NETWORK: dict[str, Any] = {
    "nb_global": {"name": "site", "options": {"svc_monitor_ip": "169.254.7.1", "svc_monitor_ip_dst": "169.254.7.2"}},
    "meters": [{"name": "slow", "unit": "pktps", "bands": [{"rate": 100, "burst_size": 10}]}],
    "copps": [{"name": "limits", "meters": {"arp": "slow", "event-elb": "slow"}}],
    "address_sets": [{"name": "admins", "addresses": ["10.1.0.0/24", "192.0.2.7"]}],
    "dhcp_options": [
        {
            "name": "leases",
            "cidr": "10.1.0.0/24",
            "options": {
                "server_id": "10.1.0.1",
                "server_mac": "02:00:00:00:01:02",
                "lease_time": 3600,
                "router": "10.1.0.1",
            },
        },
        {"name": "leases6", "cidr": "2001:db8:1::/64", "options": {"server_id": "02:00:00:00:01:02"}},
    ],
    "dhcp_relays": [{"name": "relay", "servers": "192.0.2.8"}],
    "dns": [{"name": "zone", "records": {"web-1.example.org": "10.1.0.11 2001:db8:1::11"}}],
    "sample_collectors": [{"id": 137, "name": "ipfix", "set_id": 1, "probability": 100}],
    "sampling_apps": [{"type": "drop", "id": 5}],
    "chassis_template_vars": [{"chassis": CHASSIS, "variables": {"vip": "10.9.0.9"}}],
    "ha_chassis_groups": [{"name": "gateways", "ha_chassis": [{"chassis_name": CHASSIS, "priority": 10}]}],
    "mirrors": [{"name": "tap", "type": "gre", "filter": "to-lport", "sink": "192.0.2.9", "index": 1}],
    "bfd": [{"logical_port": "edge-wan", "dst_ip": "192.0.2.254"}],
    "load_balancers": [
        {
            "name": "www",
            "vips": {"10.9.0.4:80": "10.1.0.11:80,10.1.0.12:80", "[2001:db8:9::4]:80": "[2001:db8:1::11]:80"},
            "ip_port_mappings": {"10.1.0.11": "web-1:10.1.0.2", "10.1.0.12": "web-2:10.1.0.2"},
            "health_checks": [{"vip": "10.9.0.4:80", "options": {"interval": 5}}],
        },
        {
            "name": "dns",
            "protocol": "udp",
            "vips": {"10.9.0.5:53": "10.1.0.11:53"},
            "options": {"affinity_timeout": 60},
        },
        {"name": "each", "vips": {"^vip:80": "10.1.0.11:80"}, "options": {"template": True}},
    ],
    "load_balancer_groups": [{"name": "balancers", "load_balancer": ["dns"]}],
    "logical_switches": [
        {
            "name": "web",
            "other_config": {"subnet": "10.1.0.0/24", "exclude_ips": "10.1.0.1..10.1.0.9"},
            "load_balancer": ["www", "each"],
            "dns_records": ["zone"],
            "copp": "limits",
            "ports": [
                {
                    "name": "web-1",
                    "addresses": ["02:00:00:00:01:11 10.1.0.11 2001:db8:1::11"],
                    "port_security": ["02:00:00:00:01:11 10.1.0.11 2001:db8:1::11"],
                    "mirror_rules": ["tap"],
                    **_WORKLOAD,
                },
                {"name": "web-2", "addresses": ["02:00:00:00:01:12 10.1.0.12"], **_WORKLOAD},
                {"name": "web-up", "type": "router", "addresses": ["router"], "options": {"router-port": "edge-web"}},
                {"name": "fw-in", "options": {"is-nf": True, "nf-linked-port": "fw-out"}},
                {"name": "fw-out", "options": {"is-nf": True, "nf-linked-port": "fw-in"}},
            ],
            "acls": [
                {
                    "direction": "to-lport",
                    "priority": 1000,
                    "match": 'outport == "web-1" && tcp.dst == 443',
                    "action": "allow-related",
                },
                {
                    "direction": "from-lport",
                    "priority": 900,
                    "match": "ip4.dst == $admins",
                    "action": "reject",
                    "log": True,
                    "meter": "slow",
                },
                {
                    "direction": "to-lport",
                    "priority": 900,
                    "match": "ip6",
                    "action": "drop",
                    "sample_new": {"metadata": 7, "collectors": ["ipfix"]},
                },
            ],
            "qos_rules": [
                {
                    "direction": "to-lport",
                    "priority": 5,
                    "match": 'outport == "web-2"',
                    "action": {"dscp": 10},
                    "bandwidth": {"rate": 1000},
                }
            ],
            "forwarding_groups": [
                {"name": "cluster", "vip": "10.1.0.99", "vmac": "02:00:00:00:01:99", "child_port": ["web-1", "web-2"]}
            ],
        },
        {
            "name": "app",
            "other_config": {
                "mcast_snoop": True,
                "mcast_querier": True,
                "mcast_eth_src": "02:00:00:00:02:01",
                "mcast_ip4_src": "10.2.0.1",
            },
            "load_balancer_group": ["balancers"],
            "ports": [
                {"name": "app-1", "addresses": ["02:00:00:00:02:11 10.2.0.11"]},
                {
                    "name": "app-2",
                    "addresses": ["02:00:00:00:02:12 10.2.0.12"],
                    "parent_name": "app-1",
                    "tag_request": 7,
                },
                {
                    "name": "shared",
                    "type": "virtual",
                    "options": {"virtual-ip": "10.2.0.99", "virtual-parents": "app-1"},
                },
                {
                    "name": "bare",
                    "type": "external",
                    "addresses": ["02:00:00:00:02:13 10.2.0.13"],
                    "ha_chassis_group": "gateways",
                    **_WORKLOAD,
                },
                {"name": "app-up", "type": "router", "addresses": ["router"], "options": {"router-port": "edge-app"}},
            ],
        },
        {
            "name": "wan",
            "ports": [
                {
                    "name": "wan-net",
                    "type": "localnet",
                    "addresses": ["unknown"],
                    "options": {"network_name": PHYSICAL_NETWORK},
                },
                {"name": "wan-up", "type": "router", "addresses": ["router"], "options": {"router-port": "edge-wan"}},
                {"name": "wan-core", "type": "router", "addresses": ["router"], "options": {"router-port": "core-wan"}},
            ],
        },
    ],
    "logical_routers": [
        {
            "name": "edge",
            "load_balancer": ["www"],
            "ports": [
                {
                    "name": "edge-wan",
                    "mac": "02:00:00:00:00:01",
                    "networks": ["192.0.2.1/24", "2001:db8:f::1/64"],
                    "gateway_chassis": [{"chassis_name": CHASSIS, "priority": 10}],
                },
                {
                    "name": "edge-web",
                    "mac": "02:00:00:00:01:01",
                    "networks": ["10.1.0.1/24", "2001:db8:1::1/64"],
                    "dhcp_relay": "relay",
                },
                {
                    "name": "edge-app",
                    "mac": "02:00:00:00:02:01",
                    "networks": ["10.2.0.1/24", "2001:db8:2::1/64"],
                    "ipv6_ra_configs": {"address_mode": "slaac", "send_periodic": True},
                },
            ],
            "static_routes": [
                {"ip_prefix": "0.0.0.0/0", "nexthop": "192.0.2.254", "bfd": "edge-wan 192.0.2.254"},
                {"ip_prefix": "10.3.0.0/16", "nexthop": "10.1.0.11"},
                {"ip_prefix": "10.3.0.0/16", "nexthop": "10.1.0.12"},
            ],
            "policies": [
                {"priority": 10, "match": "ip4.src == 10.1.0.0/24", "action": "reroute", "nexthops": ["192.0.2.253"]}
            ],
            "nat": [
                {"type": "snat", "external_ip": "192.0.2.1", "logical_ip": "10.1.0.0/24"},
                {
                    "type": "dnat_and_snat",
                    "external_ip": "192.0.2.11",
                    "logical_ip": "10.1.0.11",
                    "logical_port": "web-1",
                    "external_mac": "02:00:00:00:00:11",
                },
            ],
        },
        {
            "name": "core",
            "options": {"chassis": CHASSIS},
            "load_balancer": ["dns"],
            "ports": [{"name": "core-wan", "mac": "02:00:00:00:00:02", "networks": ["192.0.2.2/24"]}],
            "nat": [{"type": "dnat", "external_ip": "192.0.2.12", "logical_ip": "10.1.0.12"}],
        },
    ],
    "static_mac_bindings": [{"logical_port": "edge-wan", "ip": "192.0.2.254", "mac": "02:00:00:00:00:fe"}],
    "port_groups": [{"name": "group", "ports": ["web-1", "web-2", "app-1"]}],
    "network_functions": [
        {
            "name": "firewall",
            "id": 7,
            "inport": "fw-in",
            "outport": "fw-out",
            "health_check": {"options": {"interval": 5}},
        }
    ],
    "network_function_groups": [{"name": "firewalls", "id": 7, "mode": "inline", "network_function": ["firewall"]}],
}
