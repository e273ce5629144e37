# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of the role ovn_controller for a chassis, and the settings that it rejects."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.mtu import recorded_underlay
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.chassis.settings import chassis_plan

FACTS: dict[str, Any] = {
    "interfaces": ["lo", "eth0", "eth-1", "eth2", "eth3"],
    "lo": {"device": "lo", "ipv4": {"address": "127.0.0.1"}},
    "eth0": {
        "device": "eth0",
        "macaddress": "02:00:00:00:00:01",
        "ipv4": {"address": "192.0.2.21"},
        "ipv6": [{"address": "fe80::1", "scope": "link"}, {"address": "2001:db8::21", "scope": "global"}],
    },
    "eth_1": {
        "device": "eth-1",
        "macaddress": "02:00:00:00:00:02",
        "ipv4": {"address": "198.51.100.21"},
        "ipv4_secondaries": [{"address": "198.51.100.22"}],
    },
    "eth2": {"device": "eth2", "macaddress": "02:00:00:00:00:03"},
    "eth3": {"device": "eth3", "macaddress": "02:00:00:00:00:04"},
    "default_ipv4": {"address": "192.0.2.21", "interface": "eth0"},
}
PUBLIC: list[dict[str, Any]] = [{"network": "p", "bridge": "br-ex", "interfaces": ["eth-1"]}]
SETTINGS: dict[str, Any] = {
    "sb_remotes": ["ssl:192.0.2.1:6642"],
    "tls": True,
    "address": "",
    "encap_types": ["geneve"],
    "datapath": "system",
    "underlay_bridge": "br-phy",
    "underlay_interface": "",
    "bridge_mappings": [],
}
DPDK: dict[str, Any] = {
    "datapath": "netdev",
    "encap_ips": ["203.0.113.21"],
    "underlay_interface": "dpdk0",
    "underlay_addresses": ["203.0.113.21/24"],
    "dpdk_devices": {"dpdk0": "0000:01:00.0"},
}


def plan(facts: dict[str, Any] | None = None, **settings: Any) -> dict[str, Any]:
    return chassis_plan(FACTS if facts is None else facts, {**SETTINGS, **settings})


@pytest.mark.parametrize(
    "option", [{"encap_interface": "eth2"}, {"encap_network": "203.0.113.0/24"}, {"address": "203.0.113.21"}]
)
def test_tunnel_address_outside_the_underlay_bridge(option: dict[str, str]) -> None:
    def on(device: str, active: bool = True) -> dict[str, Any]:
        facts = {
            **FACTS,
            "interfaces": [*FACTS["interfaces"], "br-phy"],
            "br_phy": {"device": "br-phy", "active": active},
        }
        return plan(
            {**facts, device: {**facts[device], "ipv4": {"address": "203.0.113.21"}}} if device else facts,
            **option,
            **settings,
        )

    settings = {"datapath": "netdev", "underlay_interface": "eth2"}
    assert on("br_phy")["underlay_differences"] == []
    assert on("br_phy", active=False)["underlay_differences"] == ["br-phy is down"]
    assert on("eth2")["underlay_differences"] == ["the tunnel address 203.0.113.21 is not on the underlay bridge"]
    assert on("br_phy")["problems"] == on("eth2")["problems"] == []
    assert "br-phy has no address. Try systemctl restart ovn-underlay" in on("")["problems"][-1]


@pytest.mark.parametrize(
    ("settings", "ips"),
    [
        ({}, ["192.0.2.21"]),
        ({"address": "2001:DB8::21"}, ["2001:db8::21"]),
        ({"encap_interface": "eth-1"}, ["198.51.100.21"]),
        ({"encap_network": "198.51.100.0/24"}, ["198.51.100.21", "198.51.100.22"]),
        ({"encap_network": "2001:db8::/64"}, ["2001:db8::21"]),
        ({"encap_ips": ["198.51.100.22", "192.0.2.21"]}, ["198.51.100.22", "192.0.2.21"]),
    ],
)
def test_tunnel_addresses(settings: dict[str, Any], ips: list[str]) -> None:
    made = plan(**settings)
    assert made["problems"] == []
    assert made["encap_ips"] == ips


@pytest.mark.parametrize(
    ("settings", "words"),
    [
        (
            {"encap_interface": "eth9"},
            (
                "ovn_controller_encap_interface: this host has no interface eth9",
                "192.0.2.21 (eth0)",
                "Name another interface",
            ),
        ),
        (
            {"encap_interface": "eth2"},
            ("ovn_controller_encap_interface: this host has no interface eth2", "give this one an address"),
        ),
        (
            {"encap_network": "203.0.113.0/24"},
            ("ovn_controller_encap_network", "203.0.113.0/24", "198.51.100.21 (eth-1)"),
        ),
        ({"encap_network": "198.51.100.1/24"}, ("ovn_controller_encap_network", "198.51.100.1/24", "192.0.2.0/24")),
        ({"encap_ips": ["203.0.113.5"]}, ("ovn_controller_encap_ips", "203.0.113.5", "ovn_controller_encap_network")),
        (
            {"encap_ips": ["198.51.100.21/24"]},
            ("ovn_controller_encap_ips", "198.51.100.21/24", "without prefix length"),
        ),
        ({"address": "203.0.113.5"}, ("ovn_address: no interface of this host has the address 203.0.113.5",)),
        (
            {"encap_ips": ["192.0.2.21"], "encap_interface": "eth0"},
            ("ovn_controller_encap_interface and ovn_controller_encap_ips", "set one of them"),
        ),
        ({"encap_types": []}, ("ovn_controller_encap_types", "geneve")),
        ({"sb_remotes": []}, ("ovn_controller_sb_remotes", "ovn_central")),
        ({"sb_remotes": ["tcp:192.0.2.1:6642"]}, ("tcp:192.0.2.1:6642", "ovn_tls: false")),
        (
            {"ipsec": True, "datapath": "netdev", "encap_interface": "eth-1", "underlay_interface": "eth-1"},
            ("ovn_ipsec: the kernel encrypts", "netdev"),
        ),
        ({"ipsec": True, "features": []}, ("ovn_ipsec: not supported on the distribution of this host",)),
        (
            {"ipsec": True, "external_ids": {"ovn-enable-flow-based-tunnels": True}},
            ("ovn_ipsec: OVN cannot encrypt flow-based tunnels",),
        ),
        ({"evpn": True, "features": []}, ("ovn_bgp_evpn: not supported on the distribution of this host",)),
        ({"evpn": True, "release": "24.03"}, ("ovn_bgp_evpn: needs OVN 26.03 or later, but this host gets 24.03",)),
        ({"bgp": True, "release": "24.03"}, ("ovn_bgp_as: needs OVN 25.03 or later, but this host gets 24.03",)),
        (
            {"podman_version": "4.9", "netavark_version": "1.4"},
            ("ovn_controller_podman", "this host has netavark 1.4."),
        ),
        ({"podman_version": "3.4", "netavark_version": ""}, ("ovn_controller_podman", "this host has podman 3.4.")),
        (
            {"kernel_datapath": False},
            ("ovn_controller_datapath", "no module openvswitch", "set netdev", "ovn_controller_underlay_interface"),
        ),
        ({"datapath": "netdev"}, ("ovn_controller_underlay_interface", "not set")),
        (
            {"datapath": "netdev", "underlay_interface": "eth9"},
            ("ovn_controller_underlay_interface", "eth9", "eth-1, eth0"),
        ),
        (
            {"dpdk_devices": {"eth2": "0000:01:00.0"}},
            ("ovn_controller_dpdk_devices", "userspace", "ovn_controller_datapath: netdev"),
        ),
        (
            {**DPDK, "encap_ips": [], "underlay_addresses": []},
            ("ovn_controller_underlay_addresses", "dpdk0", "prefix length"),
        ),
        (
            {**DPDK, "dpdk_devices": {"dpdk0": "0000:01:00.0", "dpdk1": "0000:01:00.1"}},
            ("ovn_controller_dpdk_devices", "dpdk1", "bridge_mappings"),
        ),
        ({**DPDK, "dpdk_devices": {"dpdk0": ""}}, ("dpdk0", "empty device", "0000:01:00.0")),
        (
            {"bridge_mappings": [{"network": "p", "bridge": "a"}, {"network": "p", "bridge": "b"}]},
            ("ovn_controller_bridge_mappings", "p is listed twice"),
        ),
        (
            {"address": "192.0.2.21", "bridge_mappings": [{"network": "p", "bridge": "br-ex", "interfaces": ["eth0"]}]},
            ("ovn_controller_bridge_mappings", "eth0", "ovn_address 192.0.2.21", "unreachable"),
        ),
        (
            {"bridge_mappings": [{"network": "p", "bridge": "br-ex", "interfaces": ["eth0"]}]},
            ("ovn_controller_bridge_mappings", "eth0 has this host's default route", "unreachable on the bridge br-ex"),
        ),
        (
            {"bridge_mappings": PUBLIC, "ansible_host": "198.51.100.21"},
            ("eth-1 has the address 198.51.100.21, by which Ansible reaches this host",),
        ),
        (
            {"bridge_mappings": PUBLIC, "ssh_connection": "192.0.2.9 5000 198.51.100.22 22\0"},
            ("eth-1 has the address 198.51.100.22, by which Ansible",),
        ),
        (
            {"bridge_mappings": [{"network": "p", "bridge": "br-ex", "interfaces": ["eth9"]}]},
            ("ovn_controller_bridge_mappings", "no interface eth9 (it has eth-1, eth0,", "create the interface"),
        ),
        ({"hardware_offload": True, "ipsec": True}, ("ovn_controller_hardware_offload", "ovn_ipsec")),
        ({"state": "presnt"}, ("ovn_controller_state", "presnt")),
        ({"encap_types": ["genev"]}, ("ovn_controller_encap_types", "genev", "geneve, vxlan, stt")),
        ({"datapath": "dpdk"}, ("ovn_controller_datapath", "dpdk", "system, netdev")),
        ({"system_id": "h 1"}, ("ovn_controller_system_id", "h 1")),
        ({"sb_remotes": ["ssl:192.0.2.1"]}, ("ovn_controller_sb_remotes", '"ssl:192.0.2.1"')),
        ({"external_ids": {"ovn-monitor-all": "perhaps"}}, ("ovn_controller_external_ids.ovn-monitor-all", "perhaps")),
        (
            {
                "bridge_mappings": [
                    {"network": "a", "bridge": "br-a", "interfaces": ["eth2"]},
                    {"network": "b", "bridge": "br-b", "interfaces": ["eth2"]},
                ]
            },
            ("ovn_controller_bridge_mappings", '"eth2"', "br-a", "br-b"),
        ),
        ({"encap_types": ["stt"]}, ("stt", "vport_stt", "ovn_controller_encap_unchecked")),
        ({"encap_types": ["stt"], "vport_stt": True, "release": "25.09"}, ("stt", "OVN 25.09 has no STT")),
        (
            {"encap_types": ["stt"], "release": "25.03", "datapath": "netdev", "underlay_interface": "eth-1"},
            ("stt", "userspace"),
        ),
    ],
)
def test_error_names_the_wrong_setting(settings: dict[str, Any], words: tuple[str, ...]) -> None:
    (problem,) = plan(**settings)["problems"]
    for word in words:
        assert word in problem


def test_stt_is_accepted_where_it_works_or_is_configured() -> None:
    assert plan(encap_types=["stt"], vport_stt=True, release="25.03")["problems"] == []
    assert plan(encap_types=["stt"], release="26.03", encap_checked=False)["problems"] == []


def test_new_and_unknown_versions_are_accepted() -> None:
    assert plan(evpn=True, release="26.03", podman_version="5.4", netavark_version="1.14")["problems"] == []
    assert plan(evpn=True, release="", podman_version="", netavark_version="")["problems"] == []


def test_interfaces_of_physical_networks() -> None:
    """Names and addresses that do not belong to the interface do not matter, and DPDK ports are unknown to the
    kernel.
    """
    assert (
        plan(
            bridge_mappings=PUBLIC,
            address="192.0.2.21",
            ansible_host="h1.example.net",
            ssh_connection="UNKNOWN 65535 UNKNOWN 65535",
        )["problems"]
        == []
    )
    dpdk = [{"network": "p", "bridge": "br-ex", "interfaces": ["dpdk0"]}]
    assert plan(bridge_mappings=dpdk, datapath="netdev", underlay_interface="eth-1")["problems"] == []


def test_dpdk() -> None:
    """Only DPDK knows the interface, so its address comes from a variable."""
    made = plan(**DPDK, dpdk_config={"pmd-cpu-mask": "0x6"})
    assert made["problems"] == []
    assert made["encap_ips"] == ["203.0.113.21"]
    device = {"dpdk0": "0000:01:00.0"}
    assert made["bridges"] == [
        {
            "name": "br-phy",
            "interfaces": ["dpdk0"],
            "fail_mode": "standalone",
            "datapath_type": "netdev",
            "devices": device,
        }
    ]
    assert made["dpdk"] == {"dpdk-init": "try", "pmd-cpu-mask": "0x6"}
    assert plan()["dpdk"] == {}


def test_host_without_an_address() -> None:
    (problem,) = plan({"interfaces": ["lo"], "lo": FACTS["lo"]})["problems"]
    assert "no default route" in problem


def test_bridges() -> None:
    mappings = [
        {"network": "a", "bridge": "br-ex", "interfaces": ["eth2"]},
        {"network": "b", "bridge": "br-ex", "interfaces": ["eth2", "eth3"], "bond": "none"},
        {"network": "c", "bridge": "br-phy"},
    ]
    made = plan(bridge_mappings=mappings)
    assert made["bridges"] == [
        {"name": "br-ex", "interfaces": ["eth2", "eth3"], "bond": "none", "prune": True},
        {"name": "br-phy", "interfaces": [], "prune": True},
    ]
    assert made["bridge_mappings"] == {"a": "br-ex", "b": "br-ex", "c": "br-phy"}

    made = plan(bridge_mappings=mappings, datapath="netdev", encap_interface="eth-1", underlay_interface="eth-1")
    underlay = {
        "name": "br-phy",
        "interfaces": ["eth-1"],
        "mac": "02:00:00:00:00:02",
        "fail_mode": "standalone",
        "datapath_type": "netdev",
    }
    assert made["bridges"] == [
        underlay,
        {"name": "br-ex", "interfaces": ["eth2", "eth3"], "bond": "none", "prune": True, "datapath_type": "netdev"},
    ]
    assert plan(datapath="netdev", underlay_bridge="")["bridges"] == []


def test_gateway_keys_and_bridges_are_removed_with_the_chassis() -> None:
    made = plan()
    assert (made["cms_options"], [bridge["name"] for bridge in made["own_bridges"]], made["underlay"]) == (
        [],
        ["br-int"],
        False,
    )
    made = plan(
        gateway=True,
        cms_options=["card"],
        datapath="netdev",
        underlay_interface="eth-1",
        external_ids={"ovn-bridge": "br-x"},
    )
    assert (made["cms_options"], [bridge["name"] for bridge in made["own_bridges"]], made["underlay"]) == (
        ["enable-chassis-as-gw", "card"],
        ["br-x", "br-phy"],
        True,
    )


def test_second_run_finds_the_address_on_the_bridge() -> None:
    moved = {
        **FACTS,
        "interfaces": ["eth-1", "br-phy"],
        "eth_1": {"device": "eth-1", "macaddress": "02:00:00:00:00:02"},
        "br_phy": {"device": "br-phy", "macaddress": "02:00:00:00:00:02", "ipv4": {"address": "198.51.100.21"}},
    }
    settings = {"datapath": "netdev", "encap_interface": "eth-1", "underlay_interface": "eth-1"}
    assert plan(moved, **settings) == {**plan(FACTS, **settings), "underlay_differences": []}
    assert plan(moved, **settings)["problems"] == []
    assert plan(moved, **{**settings, "datapath": "system"})["problems"] != []


@pytest.mark.parametrize(
    ("mtus", "settings", "recorded"),
    [
        ({"eth0": 1500, "eth_1": 1400}, {}, None),
        ({"eth0": 1400}, {}, 1400),
        ({"eth0": 9000, "eth_1": 1600}, {"encap_ips": ["192.0.2.21", "198.51.100.21"]}, 1600),
        ({"lo": 65536}, {"encap_ips": ["127.0.0.1"]}, None),
        (
            {"eth2": 1400},
            {
                "datapath": "netdev",
                "underlay_interface": "eth2",
                "encap_ips": ["203.0.113.21"],
                "underlay_addresses": ["203.0.113.21/24"],
            },
            1400,
        ),
        ({"eth0": 9000}, {"cms_options": ["northbound.ovn:underlay_mtu=1450"]}, 1450),
    ],
)
def test_underlay_mtu(mtus: dict[str, int], settings: dict[str, Any], recorded: int | None) -> None:
    made = plan({**FACTS, **{name: {**FACTS[name], "mtu": mtu} for name, mtu in mtus.items()}}, **settings)
    assert made["cms_options"] == ([f"northbound.ovn:underlay_mtu={recorded}"] if recorded else [])
    assert recorded_underlay(made["cms_options"]) == (recorded or 1500)
