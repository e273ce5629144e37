# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The uplink into a Linux bridge."""

from __future__ import annotations

import json
from functools import partial

from ..devices import DEAF, sysctl
from ..port_settings import Row
from .pairs import Uplink, addresses, is_uplink, settings
from .steps import Step, Steps, kind, later, read_links, run

PORT_FLAGS = {
    "isolated": "off",
    "locked": "off",
    "learning": "on",
    "flood": "on",
    "mcast_flood": "on",
    "bcast_flood": "on",
}


class BridgeUplink(Uplink):
    """An uplink whose `device` is a port of a Linux bridge."""

    KEY = "linux_bridge"
    LABEL = "bridge"

    def __init__(self, row: Row) -> None:
        super().__init__(row)
        self.linux_bridge: str = row[self.KEY]

    def connect(self, links: dict[str, Row]) -> Steps:
        """Add `device` to the Linux bridge, which takes the smallest MTU of its ports."""
        device = self.device
        name = self.linux_bridge
        yield from settings(device, DEAF)
        if kind(links.get(name, {})) != "bridge":
            remedy = "Create it in the network configuration of the host, or correct linux_bridge."
            yield Step(f"the Linux bridge {name} does not exist", None, remedy=remedy)
            return
        bridge = links[name]
        others = [link for link in links.values() if link.get("master") == name and not is_uplink(link)]
        smallest_mtu = min((link["mtu"] for link in others), default=0)
        yield from self.set_mtu(links, max(bridge["mtu"], smallest_mtu))
        yield from membership(device, name, links)
        if "UP" not in bridge["flags"]:
            yield Step(f"the Linux bridge {name} is down", None, remedy=f"Run: ip link set dev {name} up")
        else:
            yield from port_states(name, [links[device]])
            yield from way_out(name, [link for link in others if kind(link) != "dummy"], links)

    def is_filtered(self, links: dict[str, Row], version: int) -> bool:
        """Return whether br_netfilter passes the frames of the Linux bridge to the firewalls."""
        name = "ip6tables" if version == 6 else "iptables"
        for_all_bridges = sysctl(f"bridge/bridge-nf-call-{name}")
        if not for_all_bridges:  # br_netfilter is not loaded
            return False
        options = links.get(self.linux_bridge, {}).get("linkinfo", {}).get("info_data", {})
        return for_all_bridges == "1" or bool(options.get(f"nf_call_{name}"))

    def iptables_matches(self, links: dict[str, Row], version: int) -> list[str]:
        """Match the bridged frames."""
        if not self.is_filtered(links, version):  # physdev would load br_netfilter
            return []
        return [f"-m physdev --physdev-{side} {self.device} --physdev-is-bridged" for side in ("in", "out")]


def membership(device: str, bridge: str, links: dict[str, Row]) -> Steps:
    """Make an interface a port of a Linux bridge that gets all VLANs and all multicast."""
    is_member = links[device].get("master") == bridge
    if not is_member:
        join = later("ip", "link", "set", "dev", device, "master", bridge)
        yield Step(f"{device} is not a port of the Linux bridge {bridge}", join)
    if links[bridge]["linkinfo"].get("info_data", {}).get("vlan_filtering"):
        yield from vlans(device)
    port = bridge_port(links[device])
    for flag, wanted in PORT_FLAGS.items():
        if port.get(flag) == (wanted == "off"):
            change = later("bridge", "link", "set", "dev", device, flag, wanted)
            yield Step(f"{device} does not have {flag} {wanted}", change)
    # OVN joins no multicast groups, so a bridge that snoops would keep neighbor solicitations from it.
    if not is_member or port.get("multicast_router", 2) != 2:
        change = later("ip", "link", "set", "dev", device, "type", "bridge_slave", "mcast_router", "2")
        yield Step(f"{device} does not receive all multicast", change)


def way_out(bridge: str, ports: list[Row], links: dict[str, Row]) -> Steps:
    """Check that the Linux bridge leads somewhere: to a cable or, without one, to a guest or to the host itself."""
    wires = [link for link in ports if kind(link) not in ("tun", "veth")]
    if not wires:
        if any_carrier(ports):
            return
        # of a host that is a container; those of stopped guests disappear
        wires = [link for link in ports if kind(link) == "veth"]
    if wires:
        if not any_carrier(wires):
            yield no_carrier(bridge, wires[0])
        yield from port_states(bridge, wires)
    elif not addresses(links[bridge]) and not any(link.get("link") == bridge for link in links.values()):
        remedy = "Add the interface of the physical network to it, or start the guest that is its router."
        yield Step(f"the Linux bridge {bridge} has no address, and no other port with a link", None, remedy=remedy)


def any_carrier(links: list[Row]) -> bool:
    """Return whether one of the interfaces has a link."""
    return any("LOWER_UP" in link["flags"] for link in links)


def no_carrier(bridge: str, link: Row) -> Step:
    """Describe a port of a Linux bridge that has no link."""
    name = link["ifname"]
    text = f"{name} of the Linux bridge {bridge} has no link"
    if "UP" in link["flags"]:
        return Step(text, None, remedy="Check its cable and the port of the switch.")
    return Step(text, None, remedy=f"Run: ip link set dev {name} up")


def bridge_port(link: Row) -> Row:
    """Return what its Linux bridge knows about an interface."""
    return dict(link.get("linkinfo", {}).get("info_slave_data", {}))


def port_states(bridge: str, ports: list[Row]) -> Steps:
    """Name a port if the Linux bridge forwards on none of those that have a link."""
    states = {
        link["ifname"]: bridge_port(link).get("state", "forwarding") for link in ports if link["operstate"] == "UP"
    }
    if states and "forwarding" not in states.values():
        name, state = min(states.items())
        enable = (
            f"BPDU guard or an administrator has disabled it. To enable it, run: ip link set dev {name} down; "
            f"ip link set dev {name} up"
        )
        wait = f"Wait for twice the forward delay of {bridge}, then check for a loop."
        yield Step(f"{name} has the spanning tree state {state}", None, remedy=enable if state == "disabled" else wait)


def vlans(device: str) -> Steps:
    """Let all VLANs pass a bridge that filters them, as for a virtual machine without a tag."""
    count = 0
    for link in json.loads(run("bridge", "-json", "-compressvlans", "vlan", "show", "dev", device) or "[]"):
        for row in link["vlans"]:
            count += row.get("vlanEnd", row["vlan"]) - row["vlan"] + 1
    if count < 4094:
        yield Step(f"{device} does not carry all VLANs", partial(add_vlans, device), harmless=True)


def add_vlans(device: str) -> None:
    """Add all VLANs but the untagged one."""
    links = read_links()
    untagged = links[links[device]["master"]]["linkinfo"]["info_data"].get("vlan_default_pvid", 1)
    for first, last in ((1, untagged - 1), (untagged + 1, 4094)):
        if first <= last:
            run("bridge", "vlan", "add", "dev", device, "vid", f"{first}-{last}" if first < last else str(first))
