# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check whether packets cross the tunnels between chassis.

Every chassis sends a packet through each of its tunnels. The other chassis drops it, because it belongs to no logical
network, but its integration bridge has a flow for each tunnel, which shows when the last packet arrived. So a check
needs no answers and no state, and each chassis only reads its own flows.
"""

from __future__ import annotations

import re
import time
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from ..._base.program.run import PATIENCE, Run

_FRAME = "ffffffffffff02000000000188b5".ljust(120, "0")  # the EtherType is one for local experiments
_FLOW = re.compile(
    r"duration=(?P<age>[\d.]+)s,.* n_packets=(?P<packets>\d+),.* idle_age=(?P<idle>\d+),.*\bin_port=(?P<port>\d+)"
)
_PAUSE = 0.5  # seconds in which another host answers an ARP request
_AT_ONCE = 200  # tunnels for one command: the kernel limits the size of a list of actions


def peer(port_ids: Mapping[str, str]) -> str:
    """Return the chassis at the other end of a tunnel; empty for other ports.

    :param port_ids: the `external_ids` of the port.
    """
    chassis, at, _address = port_ids.get("ovn-chassis-id", "").partition("@")
    return chassis if at else ""


class PeerTunnels(NamedTuple):
    """The tunnels to one chassis."""

    interfaces: list[Mapping[str, Any]]

    @property
    def monitored(self) -> list[Mapping[str, Any]]:
        """Those with BFD."""
        return [tunnel for tunnel in self.interfaces if tunnel["bfd"].get("enable") == "true"]

    @property
    def has_failed(self) -> bool:
        """Whether Open vSwitch could create none of them."""
        return all(tunnel["error"] for tunnel in self.interfaces)

    @property
    def is_bfd_down(self) -> bool:
        """Whether BFD monitors some, and none of those is up."""
        states = {tunnel["bfd_status"].get("state") for tunnel in self.monitored}
        return bool(states) and "up" not in states


def by_peer(interfaces: Iterable[Mapping[str, Any]]) -> dict[str, PeerTunnels]:
    """Return the tunnels among the interfaces, by the chassis at their other end."""
    peers: dict[str, PeerTunnels] = {}
    for interface in interfaces:
        name = peer(interface["port"])
        if name:
            peers.setdefault(name, PeerTunnels([])).interfaces.append(interface)
    return peers


def encrypted(interfaces: Iterable[Mapping[str, Any]]) -> bool:
    """Return whether ovn-controller tells the IPsec daemon to encrypt the tunnels."""
    return any("remote_name" in interface["options"] for interface in interfaces if peer(interface["port"]))


def probe(run: Run, bridge: str, ports: Sequence[str]) -> bool:
    """Send two packets through each of these tunnels, and return whether Open vSwitch accepted all.

    The userspace datapath drops the first packet to a host whose MAC address it does not know, and sends an ARP request
    instead.
    """
    commands = []
    for start in range(0, len(ports), _AT_ONCE):
        outputs = ",".join(f"output:{port}" for port in ports[start : start + _AT_ONCE])
        commands.append(
            ["ovs-ofctl", PATIENCE, "packet-out", bridge, f"in_port=LOCAL,packet={_FRAME},actions={outputs}"]
        )
    if not commands:
        return True
    exit_codes = [run(command)[0] for command in commands]
    time.sleep(_PAUSE)  # the answers reach Open vSwitch only, so there is nothing to wait for
    exit_codes += [run(command)[0] for command in commands]
    return not any(exit_codes)


def silent(flows: str, interfaces: Iterable[Mapping[str, Any]], seconds: float) -> list[str]:
    """Return the chassis from which no packet arrived in the last seconds, through any tunnel.

    A tunnel whose flow is newer does not count: after a boot, the packet can arrive before ovn-controller has installed
    the flow.

    :param flows: the output of `ovs-ofctl --no-names dump-flows BRIDGE table=0`.
    """
    counting_ports = set()
    active_ports = set()
    for flow in _FLOW.finditer(flows):
        if float(flow["age"]) > seconds:
            counting_ports.add(int(flow["port"]))
            if int(flow["packets"]) and int(flow["idle"]) <= seconds:
                active_ports.add(int(flow["port"]))
    silent_peers = []
    for name, tunnels in by_peer(interfaces).items():
        ports = {tunnel["ofport"] for tunnel in tunnels.interfaces}
        if ports & counting_ports and not ports & active_ports:
            silent_peers.append(name)
    return sorted(silent_peers)
