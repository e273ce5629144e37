# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two spellings count as equal only if OVN makes the same OpenFlow flows of them."""

from __future__ import annotations

import re
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.declare import Column
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.forms import formed
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import program, suites
from ansible_collections.northbound.ovn.tests.support.project.declarations import entities
from ansible_collections.northbound.ovn.tests.support.runner import run_module

MAC = "02:00:00:00:0a"
DHCPV4 = {
    "server_id": "10.1.0.1",
    "server_mac": f"{MAC}:f1",
    "lease_time": 3600,
    "router": "10.1.0.1",
    "dns_server": ["8.8.8.8", "8.8.4.4"],
    "domain_name": "example.org",
    "domain_search_list": ["a.example.org", "example.org"],
    "classless_static_route": ["10.9.0.0/16", "10.1.0.2"],
    "ip_forward_enable": True,
    "tftp_server": "10.1.0.3",
    "mtu": 1400,
}
NETWORK: dict[str, Any] = {
    "address_sets": [
        {"name": "admins", "addresses": ["10.9.0.0/24", "10.8.0.1", "10.0.5.0/255.0.255.0"]},
        {"name": "admins6", "addresses": ["2001:db8:9::/64"]},
        {"name": "cards", "addresses": [f"{MAC}:cc"]},
    ],
    "dhcp_options": [
        {"name": "four", "cidr": "10.1.0.0/24", "options": DHCPV4},
        {
            "name": "six",
            "cidr": "2001:db8:1::/64",
            "options": {"server_id": f"{MAC}:f1", "dns_server": ["2001:db8::a", "2001:db8::b"], "domain_search": "a.b"},
        },
    ],
    "load_balancers": [
        {
            "name": "www",
            "vips": {
                "192.0.2.80:80": "10.1.0.11:8080,10.1.0.12:8080",
                "[2001:db8:2::a0]:80": "[2001:db8:1::b]:80",
                "192.0.2.81": "10.1.0.11",
            },
            "ip_port_mappings": {
                "10.1.0.11": "web-1:10.1.0.9",
                "10.1.0.12": "web-2:10.1.0.9",
                "[2001:db8:1::b]": "web-1:[2001:db8:1::a9]",
            },
            "health_checks": [
                {"vip": vip, "options": {"interval": 3000, "timeout": 3000}}
                for vip in ("192.0.2.80:80", "[2001:db8:2::a0]:80")
            ],
            "options": {
                "affinity_timeout": 60,
                "hairpin_snat_ip": "192.0.2.85 2001:db8:2::85",
                "neighbor_responder": "all",
                "reject": True,
            },
        }
    ],
    "logical_switches": [
        {
            "name": "web",
            "load_balancer": ["www"],
            "other_config": {
                "subnet": "10.1.0.0/24",
                "exclude_ips": "10.1.0.2..10.1.0.9 10.1.0.20",
                "requested-tnl-key": 77,
                "ct-zone-limit": 100,
            },
            "ports": [
                {
                    "name": "web-1",
                    "addresses": [f"{MAC}:11 10.1.0.11 2001:db8:1::b"],
                    "port_security": [f"{MAC}:11 10.1.0.11 2001:db8:1::b"],
                    "dhcpv4_options": "four",
                    "dhcpv6_options": "six",
                    "options": {"requested-tnl-key": 99, "hostname": "web-1", "requested-chassis": "h1"},
                },
                {"name": "web-2", "addresses": ["dynamic"]},
                {"name": "web-3", "addresses": [f"{MAC}:13 dynamic"]},
                {"name": "web-9", "addresses": ["unknown"]},
                {
                    "name": "web-vip",
                    "type": "virtual",
                    "options": {"virtual-ip": "10.1.0.50", "virtual-parents": "web-1,web-2"},
                },
                {
                    "name": "web-edge",
                    "type": "router",
                    "addresses": ["router"],
                    "options": {"router-port": "edge-web", "arp_proxy": "169.254.1.1"},
                },
            ],
            "acls": [
                {"direction": "to-lport", "priority": 9, "match": "ip4.src == $admins", "action": "drop"},
                {"direction": "to-lport", "priority": 8, "match": "ip6.src == $admins6", "action": "drop"},
                {"direction": "to-lport", "priority": 7, "match": "eth.src == $cards", "action": "drop"},
            ],
            "forwarding_groups": [{"name": "group", "vip": "10.1.0.70", "vmac": f"{MAC}:70", "child_port": ["web-1"]}],
        },
        {
            "name": "public",
            "ports": [
                {
                    "name": "net",
                    "type": "localnet",
                    "addresses": ["unknown"],
                    "tag_request": 7,
                    "options": {"network_name": "physnet1", "ethtype": "802.1ad"},
                },
                {
                    "name": "public-edge",
                    "type": "router",
                    "addresses": ["router"],
                    "options": {"router-port": "edge-public", "nat-addresses": "router"},
                },
            ],
        },
    ],
    "logical_routers": [
        {
            "name": "edge",
            "options": {
                "chassis": "h1",
                "snat-ct-zone": 9,
                "dnat_force_snat_ip": "10.1.0.1",
                "lb_force_snat_ip": "router_ip",
                "mac_binding_age_threshold": 300,
            },
            "ports": [
                {
                    "name": "edge-web",
                    "mac": f"{MAC}:f1",
                    "networks": ["10.1.0.1/24", "2001:db8:1::1/64"],
                    "ipv6_ra_configs": {
                        "address_mode": "dhcpv6_stateful",
                        "router_preference": "HIGH",
                        "mtu": 1400,
                        "rdnss": "2001:db8::a",
                        "dnssl": "a.b,c.d",
                    },
                    "options": {"gateway_mtu": 1400},
                },
                {"name": "edge-public", "mac": f"{MAC}:f2", "networks": ["192.0.2.1/24", "2001:db8:2::1/64"]},
            ],
            "nat": [
                {
                    "type": "snat",
                    "external_ip": "192.0.2.10",
                    "logical_ip": "10.1.0.0/24",
                    "external_port_range": "1024-2047",
                },
                {"type": "snat", "external_ip": "192.0.2.12", "logical_ip": "10.1.0.12", "external_port_range": "3000"},
                {
                    "type": "dnat_and_snat",
                    "external_ip": "192.0.2.11",
                    "logical_ip": "10.1.0.11",
                    "options": {"stateless": True},
                },
                {"type": "dnat_and_snat", "external_ip": "2001:db8:2::b", "logical_ip": "2001:db8:1::b"},
            ],
            "static_routes": [
                {"ip_prefix": "10.9.0.0/16", "nexthop": "192.0.2.254", "options": {"ecmp_symmetric_reply": True}},
                {"ip_prefix": "2001:db8:9::/48", "nexthop": "2001:db8:2::fe"},
            ],
            "policies": [
                {
                    "priority": 5,
                    "match": "ip4",
                    "action": "reroute",
                    "nexthops": ["192.0.2.253"],
                    "options": {"pkt_mark": 100},
                }
            ],
        }
    ],
    "static_mac_bindings": [{"logical_port": "edge-public", "ip": "192.0.2.254", "mac": f"{MAC}:fe"}],
}


def _long_ipv6(text: str) -> str:
    return re.sub(r"(?<=[0-9a-f])::(?=[0-9a-f])", ":0:0::", text)


# Changes that make another spelling of some texts, and a different value of others.
SPELLINGS: dict[str, Callable[[str], str]] = {
    "upper case": str.upper,
    "lower case": str.lower,
    "blank before": " {}".format,
    "blank behind": "{} ".format,
    "two blanks": lambda text: text.replace(" ", "  "),
    "blank after commas": lambda text: text.replace(",", ", "),
    "no blank after commas": lambda text: text.replace(", ", ","),
    "no commas": lambda text: text.replace(",", " "),
    "dashes": lambda text: text.replace(":", "-"),
    "short bytes": lambda text: re.sub(r"\b0([0-9a-f]:)", r"\1", text),
    "leading zeros": lambda text: re.sub(r"(?<![\w.:])([1-9]\d*)(?![\w.:/])", r"0\1", text),
    "leading zeros of ports": lambda text: re.sub(r"([\]\d]):(\d+)\b", r"\1:0\2", text),
    "plus": "+{}".format,
    "fraction": "{}.0".format,
    "host length": lambda text: f"{text}/{128 if ':' in text else 32}",
    "host bits": lambda text: re.sub(r"\.0/(\d+)", r".9/\1", text),
    "netmask": lambda text: text.replace("/24", "/255.255.255.0"),
    "long IPv6 addresses": _long_ipv6,
    "brackets": "[{}]".format,
    "no brackets": lambda text: text.replace("[", "").replace("]", ""),
    "braces": "{{{}}}".format,
    "no braces": lambda text: text.strip("{}"),
    "quotes": '"{}"'.format,
    "no quotes": lambda text: text.strip('"'),
    "range of one port": "{0}-{0}".format,
    "other order": lambda text: ",".join(reversed(text.split(","))),
}
Change = tuple[str, str, list[Any], list[Any]]  # table, uuid, and mutations that apply a spelling and undo it


@pytest.fixture(scope="module", params=suites(), name="site")
def _site(request: pytest.FixtureRequest, session_directory: Path) -> Iterator[Site]:
    site = Site(Path(tempfile.mkdtemp(dir=session_directory)), request.param)
    try:
        run_module("topology", {"remotes": site.nb.remotes, "document": NETWORK}, warnings=True)
        site.add("h1")
        site.plug("h1", "web-1")
        site.settle_ports("web-1")
        yield site
    finally:
        site.stop()


def _compiled(site: Site) -> list[str]:
    """Return what OVN has made of the Northbound: the flows of the chassis, and the health checks."""
    site.settle("hv")
    chassis = site.chassis["h1"]
    (control,) = chassis.directory.glob("ovs-vswitchd.*.ctl")
    flows = run(program("ovs-appctl"), "-t", control, "bridge/dump-flows", "br-int").splitlines()
    monitors = [
        str(sorted((key, value) for key, value in row.items() if key in ("ip", "port", "src_ip")))
        for row in site.sb.rows("Service_Monitor")
    ]
    # statistics, and numbers that depend on the uuid of a logical flow
    changing = re.compile(r"(?:duration|n_packets|n_bytes|cookie)=[^,]*, |(?<=conj_id=)\d+|(?<=conjunction\()\d+")
    return sorted(changing.sub("", flow) for flow in flows) + sorted(monitors)


def _values(value: Any) -> list[Any]:
    """Return the elements of a column's value in the form of the protocol: texts, or pairs of a map."""
    return value[1] if isinstance(value, list) and value[0] in ("set", "map") else [value]


def _changes(site: Site, spell: Callable[[str], str]) -> Iterator[Change]:
    """Return the changes to another spelling, where the modules count it as equal."""
    for entity in entities():
        if entity.database != "OVN_Northbound" or entity.table not in site.nb.schema["tables"]:
            continue
        for row in site.nb.rows(entity.table):
            for column in entity.columns:
                if (
                    column.name in row
                    and not column.ref
                    and not column.key
                    and (column.check or column.keys or column.key_check)
                ):
                    for value in _values(row[column.name]):
                        yield from ((entity.table, row["_uuid"][1], *both) for both in _spelled(column, value, spell))


def _spelled(column: Column, value: Any, spell: Callable[[str], str]) -> Iterator[tuple[list[Any], list[Any]]]:
    if isinstance(value, list) and column.type == "dict":
        key, text = value
        if _equal(column.check_of(key), text, spell(text)):
            other = [key, spell(text)]
            yield _replace(column, "map", value, other), _replace(column, "map", other, value)
        # If a virtual address has a health check, the module rewrites both.
        if column.name != "vips" and _equal(column.key_check, key, spell(key)):
            other = [spell(key), text]
            yield _replace(column, "map", value, other), _replace(column, "map", other, value)
    elif isinstance(value, str) and _equal(column.check, value, spell(value)):
        yield _replace(column, column.type, value, spell(value)), _replace(column, column.type, spell(value), value)


def _equal(check: Any, text: str, other: str) -> bool:
    """Whether a task for `text` would leave `other` in the database."""
    if check is None or other == text:
        return False
    try:
        return bool(formed(check, other, stored=True) == formed(check, text))
    except ValueError:
        return False


def _replace(column: Column, type_: str, old: Any, new: Any) -> list[Any]:
    if type_ == "str":
        return [column.name, new]
    kind = "map" if type_ == "map" else "set"
    return [[column.name, "delete", [kind, [old]]], [column.name, "insert", [kind, [new]]]]


def _write(site: Site, changes: list[Change], which: int) -> None:
    operations = []
    for change in changes:
        where, what = [["_uuid", "==", ["uuid", change[1]]]], change[which]
        if isinstance(what[0], str):
            operations.append({"op": "update", "table": change[0], "where": where, "row": {what[0]: what[1]}})
        else:
            operations.append({"op": "mutate", "table": change[0], "where": where, "mutations": what})
    site.nb.transact(*operations)


@pytest.mark.slow
def test_equal_spellings_have_the_same_flows(site: Site) -> None:
    expected, wrong, count = _compiled(site), [], 0
    assert len(expected) > 300
    for name, spell in SPELLINGS.items():
        changes = list(_changes(site, spell))
        count += len(changes)
        _write(site, changes, 2)
        same = _compiled(site) == expected
        _write(site, changes, 3)
        if same:
            continue
        for change in changes:  # find those that are different
            _write(site, [change], 2)
            if _compiled(site) != expected:
                wrong.append(f"{name}: {change[0]} {change[2]}")
            _write(site, [change], 3)
    assert not wrong, "\n".join(wrong)
    assert count > 50
    assert _compiled(site) == expected
