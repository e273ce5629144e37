# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of uplinks into a Linux bridge, through the host and by a bond, and what it refuses.

molecule/uplinks sends the packets.
"""

from __future__ import annotations

import ipaddress
import re
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis import chassis_plan, uplinks
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults import uplink_findings
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.controller_status import LocalStatus
from ansible_collections.northbound.ovn.plugins.module_utils._ovn import inside_host
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.chassis.uplinks import uplink_needs
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.firewall.guard import _addresses
from ovn_chassis.uplinks import pairs, steps
from ovn_chassis.uplinks import rules as uplink_rules
from ovn_chassis.uplinks.service import KINDS, uplink_of

PAIR = {"network": "public", "device": "veth", "port": "up", "datapath": "system", "mac": "02:00:00:00:00:01"}
FACTS: dict[str, Any] = {
    "interfaces": ["eth0", "eth1", "eth2", "vmbr0"],
    "eth0": {"device": "eth0", "master": "vmbr0"},
    "eth1": {"device": "eth1", "macaddress": "02:00:00:00:00:01"},
    "eth2": {"device": "eth2"},
    "vmbr0": {"device": "vmbr0", "type": "bridge", "ipv4": {"address": "192.0.2.21"}},
    "default_ipv4": {"address": "192.0.2.21", "interface": "vmbr0"},
}
SETTINGS: dict[str, Any] = {
    "sb_remotes": ["ssl:10.3.0.1:6642", "ssl:[fd00:3::1]:6642", "ssl:central.example:6642"],
    "encap_types": ["geneve"],
    "datapath": "system",
    "ssh_connection": "10.4.0.9 50000 192.0.2.21 2200",
    "ansible_port": 22022,
    "resolvers": ["10.5.0.53"],
    "listening": ["443/tcp"],
    "translated": [{"protocol": "tcp", "first": 8000, "last": 8099, "rule": "tcp dport 8000-8099 dnat to 10.98.0.2"}],
    "routes": [
        {"dst": "default", "gateway": "10.6.0.1"},
        {"dst": "128.0.0.0/1"},
        {"dst": "172.16.0.0/12", "dev": "wg0"},
        {"dst": "fd00:7::/48"},
    ],
}


def plan(*mappings: dict[str, Any], **settings: Any) -> dict[str, Any]:
    return chassis_plan.plan(
        FACTS,
        {
            **SETTINGS,
            "bridge_mappings": [{"network": "public", "bridge": "br-ex", **one} for one in mappings],
            **settings,
        },
    )


def host(*addresses: str, **forward: Any) -> dict[str, Any]:
    return {
        "host": {
            "addresses": [*addresses] or ["192.168.250.1/24"],
            "forward": [{"port": 2222, "to": "192.168.250.20", **forward}] if forward else [],
        }
    }


@pytest.mark.parametrize("port", [443, 8081])
def test_forwarded_port_stays_when_the_host_takes_it_later(port: int) -> None:
    assert plan(host(port=port), uplink_ports=[f"{port}/tcp"])["uplinks"][0]["host"]["forward"][0]["port"] == port


def test_null_routes_only_count_if_they_hide_the_subnet() -> None:
    assert plan(
        host(), routes=[{"type": "unreachable", "dst": "192.168.0.0/16"}, {"type": "blackhole", "dst": "default"}]
    )["uplinks"]
    assert "blackhole route to 192.168.250.0/24" in str(
        plan(host(), routes=[{"type": "blackhole", "dst": "192.168.250.0/24"}])["problems"]
    )


def test_kinds() -> None:
    bond = {"network": "fast", "bridge": "br-fast", "interfaces": ["eth1", "eth2"], "bond": "lacp"}
    made = plan(
        host("192.168.250.1/24", "FD00:250:0::1/64", port="443", protocol="udp"),
        {"network": "lan", "bridge": "br-of-the-lan", "linux_bridge": "vmbr0"},
        bond,
    )
    assert made["problems"] == []
    routed, bridged = made["uplinks"]
    forward = [{"protocol": "udp", "port": 443, "to": "192.168.250.20", "to_port": 443}]
    assert routed["host"] == {"addresses": ["192.168.250.1/24", "fd00:250::1/64"], "forward": forward}
    assert len(bridged["device"]) <= 15
    assert [(one["interfaces"], one.get("bond")) for one in made["bridges"]] == [
        (["up-br-ex"], None),
        ([bridged["port"]], None),
        (["eth1", "eth2"], "lacp"),
    ]
    assert inside_host.inside(made["cms_options"]) == ["public"]
    assert [one._asdict() for one in inside_host.forwards(made["cms_options"])] == forward
    assert plan({**host("192.168.9.1/24"), "bridge": "br-other"})["uplinks"][0]["mac"] == routed["mac"], (
        "the next hop is the same on each gateway"
    )


@pytest.mark.parametrize(
    ("settings", "mtu"),
    [
        ({}, 1442),
        ({"encap_types": ["vxlan"]}, 1450),
        ({"ipsec": True}, 1400),
        ({"cms_options": ["northbound.ovn:underlay_mtu=9000"]}, 8942),
    ],
)
def test_mtu_of_workloads(settings: dict[str, Any], mtu: int) -> None:
    assert plan(host(), **settings)["uplinks"][0]["workload_mtu"] == mtu


def test_new_bridge_forms_no_loop() -> None:
    both = {"interfaces": ["eth1", "eth2"]}
    two_networks = [{"interfaces": ["eth1"]}, {"network": "other", "interfaces": ["eth2"]}]
    underlay = {"datapath": "netdev", "underlay_bridge": "br-ex", "underlay_interface": "eth1"}
    for made in (plan(both), plan(*two_networks), plan({"interfaces": ["eth2"]}, **underlay)):
        (problem,) = made["problems"]
        assert "br-ex would forward between eth1 and eth2" in problem
    assert plan({**both, "bond": "none"}, two_networks[1])["problems"] == []
    assert plan({"interfaces": ["eth1"]}, **underlay)["problems"] == []


def test_address_is_removed_before_its_ip_version(monkeypatch: pytest.MonkeyPatch) -> None:
    """The kernel removes it with disable_ipv6, and deleting it afterwards fails."""
    monkeypatch.setattr(pairs, "sysctl", lambda _name: "0")
    link = {
        "mtu": 1500,
        "flags": [],
        "addr_info": [{"family": "inet6", "local": "fd00:250::1", "prefixlen": 64, "scope": "global"}],
    }
    uplink = uplink_of({**PAIR, "host": {"addresses": ["192.168.250.1/24"], "forward": []}})
    first, second, *_others = (
        step.text for step in uplink.connect({"veth": link, "up": {"mtu": 1500, "addr_info": []}})
    )
    assert (first, "disable_ipv6" in second) == ("veth has the address fd00:250::1/64", True)


@pytest.mark.parametrize(("kind", "faults"), [("dummy", []), ("vlan", ["other of the Linux bridge br0 has no link"])])
def test_placeholder_in_a_linux_bridge_needs_no_link(
    monkeypatch: pytest.MonkeyPatch, kind: str, faults: list[str]
) -> None:
    monkeypatch.setattr(pairs, "sysctl", lambda _name: "")
    port = {"mtu": 1500, "flags": [], "master": "br0", "operstate": "DOWN"}
    links = {
        "br0": {
            "mtu": 1500,
            "flags": ["UP"],
            "addr_info": [{"local": "192.0.2.1", "prefixlen": 24, "scope": "global"}],
            "linkinfo": {"info_kind": "bridge"},
        },
        "veth": {**port, "ifname": "veth", "ifalias": steps.MARK},
        "up": {"mtu": 1500},
        "other": {**port, "ifname": "other", "linkinfo": {"info_kind": kind}},
    }
    assert [step.text for step in uplink_of({**PAIR, "linux_bridge": "br0"}).connect(links)] == faults


@pytest.mark.parametrize(
    "address", ["169.254.169.254", "168.63.129.16", "100.100.100.200", "fd00:ec2::254", "fd20:ce::254", "fd00:42::42"]
)
def test_metadata_services_are_rejected_before_workloads_are_accepted(
    monkeypatch: pytest.MonkeyPatch, address: str
) -> None:
    """No test sends packets to these addresses."""
    monkeypatch.setattr(uplink_rules, "run", lambda *_command: "")
    rules = "\n".join(rule for _chain, rule in uplink_rules._uplink(uplink_of({**PAIR, **host()}), [], {})).partition(
        "counter accept"
    )[0]
    rejected = [
        one
        for found in re.findall(r"daddr \{ (.*) \} th dport != 53 counter reject", rules)
        for one in found.split(", ")
    ]
    assert any(ipaddress.ip_address(address) in ipaddress.ip_network(one) for one in rejected)


def test_finding_has_the_remedy_of_each_difference(monkeypatch: pytest.MonkeyPatch) -> None:
    step = {"text": "a", "action": False, "network": "public", "harmless": False}
    differences = [{**step, "remedy": remedy} for remedy in ("Check this.", "Run: one", "Run: one", "Run: two")]
    monkeypatch.setattr(
        uplink_findings,
        "read",
        lambda _run: {"uplinks": [{"network": "public", **host()}], "differences": differences, "error": ""},
    )
    service = uplink_findings.inspect(lambda _command: (0, "", ""))
    (finding,) = uplink_findings.check(service, LocalStatus(), ())
    assert finding.remedy == "Check this. Run: one. Run: two"


@pytest.mark.parametrize(
    ("mappings", "service", "packages", "interfaces"),
    [
        (
            [{"interfaces": ["eth2", "eth1"], "host": None}, {"interfaces": ["eth0"]}],
            False,
            [],
            ["eth2", "eth1", "eth0"],
        ),
        ([{"linux_bridge": "vmbr0", "interfaces": []}], True, [], []),
        ([host(), host()], True, ["nftables"], []),
        ([{}, "public:br-ex", None, {"interfaces": "eth1"}], False, [], []),
        ({"public": "br-ex"}, False, [], []),
        ("public:br-ex", False, [], []),
        (None, False, [], []),
    ],
)
def test_needs(mappings: Any, service: bool, packages: list[str], interfaces: list[str]) -> None:
    assert uplink_needs(mappings) == {"service": service, "packages": packages, "interfaces": interfaces}


def test_service_has_the_same_kinds() -> None:
    assert [kind.KEY for kind in KINDS] == [kind.key for kind in uplinks.PAIRED_KINDS]


def test_service_has_the_same_mark() -> None:
    assert steps.MARK == uplinks.MARK


@pytest.mark.parametrize(
    ("mapping", "message"),
    [
        ({"linux-bridge": "vmbr0"}, "the key linux-bridge must be one of"),
        ({"bridge": None}, "must be a dictionary with network and bridge"),
        ({"linux_bridge": "vmbr0", "interfaces": ["eth1"]}, "interfaces and linux_bridge exclude each other"),
        ({"interfaces": "eth1"}, "Write [eth1]"),
        ({"interfaces": ["eth0"]}, "Write linux_bridge: vmbr0 instead"),
        ({"interfaces": ["vmbr0"]}, "replace interfaces by linux_bridge: vmbr0"),
        ({"bridge": "vmbr0"}, "vmbr0 is a Linux bridge"),
        ({"linux_bridge": "eth1"}, "eth1 is not a Linux bridge (its Linux bridges: vmbr0)"),
        ({"linux_bridge": "br0"}, "no interface br0"),
        ({"interfaces": ["eth1", "eth2"], "bond": "802.3ad"}, "802.3ad must be one of active-backup, lacp"),
        ({"interfaces": ["eth1", "eth1"], "bond": "lacp"}, "at least two interfaces"),
        ({"host": True}, "must be a dictionary with addresses"),
        ({"host": {"addresses": []}}, "host.addresses: empty"),
        ({"host": {"addresses": "192.168.250.1/24"}}, "is not a list"),
        (host("192.168.250.1"), "with the prefix length"),
        (host("192.168.250.0/24"), "not the unicast address of a host"),
        (host("fe80::1/64"), "not the unicast address of a host"),
        (host("1; flush ruleset"), "not a valid address"),
        (host("172.20.0.1/24"), "route to 172.16.0.0/12 on wg0"),
        (host("fd00:7::1/64"), "route to fd00:7::/48"),
        (host("10.3.0.2/24"), "the Southbound at ssl:10.3.0.1"),
        (host("fd00:3::2/64"), "the Southbound at ssl:[fd00:3::1]"),
        (host("10.4.0.1/24"), "from which Ansible connects"),
        (host("10.5.0.1/24"), "DNS server 10.5.0.53"),
        (host("10.6.0.2/24"), "next hop 10.6.0.1"),
        (host("10.9.0.1/16", "10.9.1.1/24"), "in the same list"),
        (host(port=2200), "Ansible connects to it"),
        (host(port=22022), "Ansible connects to it"),
        (host(port=6642), "OVN uses it"),
        (host(port=6081, protocol="udp"), "OVN uses it"),
        (host(port=443), "listens on it"),
        (host(port=8081), "a NAT rule of this host has it: tcp dport 8000-8099"),
        (host(port="80-90"), "port: 80-90 must be a number"),
        (host(to_port=0), "to_port: 0 must be a number"),
        (host(protocol="sctp"), "sctp must be one of tcp, udp"),
        (host(to="10.1.0.11"), "to: 10.1.0.11 must be the address of a floating IP"),
        (host(to="192.168.250.1"), "must be the address of a floating IP"),
    ],
)
def test_refusals(mapping: dict[str, Any], message: str) -> None:
    (problem,) = plan(mapping)["problems"]
    assert problem.startswith("ovn_controller_bridge_mappings: ")
    assert message in problem


def test_subnet_in_use_is_not_refused() -> None:
    assert not plan(host("10.5.0.1/24"), uplink_addresses=["10.5.0.1/24"])["problems"], (
        "a workload can be the DNS server of its host"
    )


def test_two_uplinks() -> None:
    second = {"network": "second", "bridge": "br-second"}
    assert "of the network public" in plan(host(), {**second, **host()})["problems"][0]
    assert (
        "listed twice" in plan(host(port=80), {**second, **host("10.9.0.1/24", port=80, to="10.9.0.2")})["problems"][0]
    )
    assert "also serves another network" in plan(host(), {"network": "second"})["problems"][0]
    assert (
        "also serves the underlay"
        in plan(host(), datapath="netdev", underlay_bridge="br-ex", underlay_interface="eth1")["problems"][0]
    )


def test_addresses_inside_a_host_do_not_change_the_rules_of_the_databases() -> None:
    facts = {
        "interfaces": ["eth0", "up-ex", "veth-ex"],
        "veth_ex": {"ipv4": {"address": "10.9.0.1"}},
        "all_ipv4_addresses": ["192.0.2.21", "10.9.0.1"],
    }
    assert _addresses({"ansible_facts": facts}) == {"192.0.2.21"}


def with_routed(*entries):
    return {"host": {"addresses": ["192.168.250.1/24"], "routed": list(entries)}}


@pytest.mark.parametrize(
    ("entry", "words"),
    [
        ({"cidr": "198.51.100.9/29"}, "has host bits set"),
        ({"cidr": "0.0.0.0/0"}, "cannot be routed"),
        ({"cidr": "2001:db8::/64"}, "needs an IPv6 subnet"),
        ({"cidr": "192.168.250.8/29"}, "overlaps 192.168.250.1/24"),
        ({"cidr": "10.4.0.8/29"}, "from which Ansible connects"),
        ({"cidr": "10.6.0.0/29"}, "next hop"),
        ({"cidr": "198.51.100.8/29", "via": "192.168.250.1"}, "via: 192.168.250.1 must be"),
        ("198.51.100.8/29", "host.routed"),
    ],
)
def test_refused_routed_prefix(entry, words):
    assert words in str(plan(with_routed(entry))["problems"])


@pytest.mark.parametrize(
    ("cidr", "router", "is_translated", "is_routed"),
    [
        ("198.51.100.8", "192.168.250.11", True, True),
        ("198.51.100.8/29", "192.168.250.10", False, False),
        ("172.16.1.0/25", "192.168.250.10", False, True),
        ("172.16.1.9", "192.168.250.11", True, False),
    ],
)
def test_southbound_knows_the_routed_prefixes(cidr, router, is_translated, is_routed):
    made = plan(with_routed({"cidr": "198.51.100.8/29"}, {"cidr": "172.16.1.0/24", "via": "192.168.250.10"}))
    assert (not inside_host.missing_route(made["cms_options"], cidr, router, is_translated)) == is_routed
