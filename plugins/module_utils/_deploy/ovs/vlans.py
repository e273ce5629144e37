# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The VLANs that the ports of a bridge transport. 0 stands for packets without a tag. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ..._base.diagnostic import Diagnostic
from ..._ovn.fault import Code, Fault, Stops

Row = Mapping[str, Any]


class VlanDevice(NamedTuple):
    """A VLAN device on a port of an uplink's Linux bridge.

    The kernel gives it the frames of its VLAN before the bridge, even while it is down.
    """

    name: str
    vlan: int
    parent: str
    linux_bridge: str
    network: str

    @property
    def effect(self) -> str:
        """What the device does, as a sentence."""
        return (
            f"{self.name} takes the frames of VLAN {self.vlan} from {self.parent} before the Linux bridge "
            f"{self.linux_bridge} sees them."
        )

    @property
    def remedy(self) -> str:
        """How the host and OVN can share the VLAN."""
        return (
            f"Make {self.linux_bridge} VLAN-aware (in Proxmox VE: bridge-vlan-aware yes), "
            f"move the guests and addresses of {self.name} to VLAN {self.vlan} of {self.linux_bridge}, "
            f"and delete {self.name}."
        )

    @property
    def warning(self) -> Diagnostic:
        """The warning for a reader who does not know which VLANs OVN uses."""
        return Diagnostic(
            "vlan_used_by_host",
            "",
            f'The physical network "{self.network}" cannot use VLAN {self.vlan}. {self.effect} Ignore this if '
            "OVN does not need it.",
            self.remedy,
        )


def devices(links: Sequence[Row], network: str, linux_bridge: str) -> Iterator[VlanDevice]:
    """Yield the VLAN devices on the ports of a Linux bridge.

    :param links: the output of `ip -details -json link show`.
    """
    ports = {link["ifname"] for link in links if link.get("master") == linux_bridge}
    for link in links:
        details = link.get("linkinfo", {})
        if details.get("info_kind") != "vlan" or link.get("link") not in ports:
            continue
        if details["info_data"]["protocol"] == "802.1Q":  # a device for 802.1ad leaves these frames alone
            yield VlanDevice(link["ifname"], details["info_data"]["id"], link["link"], linux_bridge, network)


def carried(port: Row) -> Optional[list[int]]:
    """Return the VLANs of a row of the table Port; `None` for all."""
    native = [] if port["tag"] is None else [port["tag"]]
    mode = port["vlan_mode"] or ("access" if native else "trunk")
    if mode in ("access", "dot1q-tunnel"):
        return native or [0]
    if not port["trunks"]:
        return None
    if mode == "trunk":
        return sorted(port["trunks"])
    return sorted({*port["trunks"], *native})


class UplinkVlans(NamedTuple):
    """What limits the VLANs of the physical networks on one chassis.

    :param carried: the VLANs of the networks whose interfaces do not transport all.
    """

    carried: Mapping[str, Sequence[int]]
    devices: Sequence[VlanDevice]

    @classmethod
    def parse(cls, chassis: Row) -> UplinkVlans:
        """Read the result `chassis` of controller_info."""
        return cls(chassis["vlans"], [VlanDevice(**device) for device in chassis.get("vlan_devices", ())])

    def faults(self, network: str, localnet: str, vlan: Optional[int]) -> list[Fault]:
        """Return the reasons why the chassis does not get the VLAN of a port of type localnet."""
        faults = []
        if network in self.carried and (vlan or 0) not in self.carried[network]:
            packets = f"VLAN {vlan}" if vlan else "untagged packets"
            text = (
                f'The interfaces of the physical network "{network}" do not transport {packets}, which {localnet} has.'
            )
            seen = f"Their ports in Open vSwitch only have VLAN {', '.join(map(str, self.carried[network][:10]))}."
            remedy = f"Correct tag and trunks of these ports (ovs-vsctl list Port), or the tag of {localnet}."
            faults.append(Fault(Code.WRONG_VLAN, text, seen, remedy, stops=Stops.SOME, network=network))
        for device in self.devices:
            if device.network == network and device.vlan == vlan:
                text = (
                    f'The uplink of the physical network "{network}" does not receive VLAN {vlan}, '
                    f"which {localnet} has."
                )
                faults.append(
                    Fault(Code.WRONG_VLAN, text, device.effect, device.remedy, stops=Stops.SOME, network=network)
                )
        return faults
