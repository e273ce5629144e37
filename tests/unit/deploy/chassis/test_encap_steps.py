# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that change the tunnels of a running chassis, from any state in which a run may have been interrupted."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.chassis.settings import encap_steps

OLD, NEW = "198.51.100.21", "203.0.113.21"
FACTS: dict[str, Any] = {
    "interfaces": ["eth1", "br-phy"],
    "eth1": {"device": "eth1", "mtu": 1500, "ipv4": {"address": OLD}},
    "br_phy": {"device": "br-phy", "mtu": 1500, "ipv6": [{"address": "2001:db8::21"}]},
}


def keys(types: str, ips: str, default: str = "") -> dict[str, str]:
    return {
        "ovn-encap-type": types,
        "ovn-encap-ip": ips,
        **({"ovn-encap-ip-default": default} if default else {}),
        "ovn-remote": "x",
    }


def test_change_of_the_type() -> None:
    steps = {
        "problems": [],
        "beside": {"types": ["vxlan", "geneve"], "ips": [OLD], "default": ""},
        "last": {"types": ["vxlan"], "ips": [OLD], "default": ""},
    }
    assert encap_steps(keys("geneve", OLD), ["vxlan"], [OLD], FACTS, []) == steps
    assert encap_steps(keys("geneve,vxlan", OLD), ["vxlan"], [OLD], FACTS, [])["last"] == steps["last"]
    assert encap_steps(keys("vxlan", OLD), ["vxlan"], [OLD], FACTS, [])["beside"] == steps["last"]


def test_change_of_the_address() -> None:
    """Other chassis use the old address until all know the new one, and the new address afterwards."""
    steps = encap_steps(keys("geneve", OLD), ["geneve"], [NEW], FACTS, [])
    assert steps["beside"] == {"types": ["geneve"], "ips": [OLD, NEW], "default": OLD}
    assert steps["prefer"] == {"types": ["geneve"], "ips": [OLD, NEW], "default": NEW}
    assert steps["last"] == {"types": ["geneve"], "ips": [NEW], "default": ""}
    assert encap_steps(keys("geneve", f"{OLD},{NEW}", NEW), ["geneve"], [NEW], FACTS, [])["beside"]["default"] == NEW
    assert "prefer" not in encap_steps(keys("geneve", NEW), ["geneve"], [NEW], FACTS, [])


@pytest.mark.parametrize(
    ("old", "new", "ip", "mtu", "refused"),
    [
        ("vxlan", "geneve", OLD, 1450, "geneve needs 58 of the 1500 bytes"),
        ("vxlan", "geneve", OLD, 1442, ""),
        ("vxlan", "geneve", OLD, 1500, ""),  # already too large before the change
        ("geneve", "vxlan", OLD, 1442, ""),
        ("stt", "geneve", OLD, 1500, "the MTU of these interfaces to 1442"),
        ("geneve", "geneve", "2001:db8::21", 1442, "geneve needs 78 of the 1500 bytes"),
        ("vxlan", "geneve", "192.0.2.9", 1450, ""),  # the interface of this address is unknown
    ],
)
def test_interfaces_with_a_too_large_mtu(old: str, new: str, ip: str, mtu: int, refused: str) -> None:
    interfaces = [
        {"name": "tap0", "mtu": mtu, "external_ids": {"iface-id": "web-1"}},
        {"name": "eth9", "mtu": mtu, "external_ids": {}},
    ]
    problems = encap_steps(keys(old, OLD), [new], [ip], FACTS, interfaces)["problems"]
    assert [refused in problem and "tap0" in problem and "eth9" not in problem for problem in problems] == [
        True
    ] * bool(refused)
