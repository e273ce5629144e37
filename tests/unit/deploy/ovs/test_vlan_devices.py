# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""VLAN devices that take a VLAN from an uplink into a Linux bridge.

The links have the form that iproute2 prints, since some kernels lack 802.1Q.
"""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults import examination, uplink_findings
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.controller_state import (
    BridgeFlows,
    ControllerState,
    SouthboundAccess,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.controller_status import LocalStatus
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.liveness import DaemonReply

Row = dict[str, Any]
UPLINK = {"network": "public", "port": "up-br-ex", "linux_bridge": "vmbr0"}
LINKS: list[Row] = [
    {"ifname": "eno1", "master": "vmbr0", "linkinfo": {"info_slave_kind": "bridge"}},
    {"ifname": "eno2"},
    {"ifname": "vmbr0", "linkinfo": {"info_kind": "bridge", "info_data": {"vlan_filtering": 0}}},
    {
        "ifname": "veth-br-ex",
        "link": "up-br-ex",
        "master": "vmbr0",
        "linkinfo": {"info_kind": "veth", "info_slave_kind": "bridge"},
    },
    {"ifname": "up-br-ex", "link": "veth-br-ex", "linkinfo": {"info_kind": "veth"}},
]


def vlan_device(protocol: str = "802.1Q", **parent: Any) -> Row:
    """Return a VLAN device in a bridge of its own, as Proxmox VE creates it for a guest with the tag 100."""
    data = {"protocol": protocol, "id": 100, "flags": ["REORDER_HDR"]}
    return {
        "ifname": "vlan100",
        **parent,
        "master": "vmbr0v100",
        "linkinfo": {"info_kind": "vlan", "info_data": data, "info_slave_kind": "bridge"},
    }


@pytest.mark.parametrize(
    ("device", "found"),
    [
        (
            vlan_device(link="eno1"),
            [{"name": "vlan100", "vlan": 100, "parent": "eno1", "linux_bridge": "vmbr0", "network": "public"}],
        ),
        (vlan_device(link="eno2"), []),
        (vlan_device(link="vmbr0"), []),
        (vlan_device("802.1ad", link="eno1"), []),
        (vlan_device(link_index=2, link_netnsid=0), []),  # its parent is in another namespace
    ],
)
def test_result_of_controller_info(monkeypatch: pytest.MonkeyPatch, device: Row, found: list[Row]) -> None:
    def run(command: list[str]) -> tuple[int, str, str]:
        if command == ["ip", "-details", "-json", "link", "show"]:
            return 0, json.dumps([*LINKS, device]), ""
        return 0, "", ""

    monkeypatch.setattr(uplink_findings, "read", lambda _run: {"uplinks": [UPLINK], "differences": [], "error": ""})
    reply = DaemonReply("", "connected")
    state = ControllerState(LocalStatus(), reply, reply, reply, False, BridgeFlows(), SouthboundAccess())
    examined = examination.examine(run, state, examination.Needed((), (), ()), silent=())
    # Only a reader of the Northbound knows whether OVN uses the VLAN, so the device alone is not a fault.
    assert list(uplink_findings.check(examined.uplinks, state.local, ())) == [
        "settings of the uplink through the Linux bridge vmbr0"
    ]
    assert examination.describe_chassis(run, examined, "25.03")["vlan_devices"] == found
