# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resolve the addresses of the hosts behind interfaces, and ping them.

This shows how they are configured without a look into them.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ..._base.addresses import link_local
from ..._base.packets.frames import request
from .places import ListenPoint, listen
from .probe import INDEXES, Probe
from .records import ANY_SMALL, PacketKind, PacketRole, PlaceKind
from .switch import Bridges

_ASKING = "02:00:5e:00:53:02"  # asks workloads for their addresses; no port has it
_ROUNDS = 3
_PAUSE = 0.3  # seconds


class QueriedHost(NamedTuple):
    """A workload as OVN knows it."""

    address: str
    mac: str
    gateway: Optional[str] = None
    gateway_mac: Optional[str] = None
    vlan: Optional[int] = None


def hosts_by_interface(hosts: Mapping[str, Mapping[str, Any]]) -> dict[str, QueriedHost]:
    """Return the option `hosts`, by the logical port of each host's interface."""
    by_port = {}
    for port, host in hosts.items():
        if host.get("address") and host.get("mac"):
            by_port[host.get("parent") or port] = QueriedHost(
                host["address"], host["mac"], host.get("gateway"), host.get("gateway_mac"), host.get("vlan")
            )
    return by_port


class NeighborQueries:
    """The ARP requests, neighbor solicitations and pings of one test.

    :param vlans: the tags of the physical networks, by bridge.
    """

    def __init__(
        self, bridges: Bridges, probe: Probe, places: Sequence[ListenPoint], vlans: Mapping[str, Optional[int]]
    ) -> None:
        self._bridges = bridges
        self._probe = probe
        self._places = places
        self._vlans = vlans

    def resolve(self, places: Sequence[ListenPoint], vlan: Optional[int] = None) -> None:
        """Ask for the wanted addresses that no host has answered for.

        :param vlan: the tag for workloads. In a physical network, the last round has no tag, which shows a wrong one.
        """
        for number in range(1, _ROUNDS + 1):
            for place in places:
                if place.kind is PlaceKind.WORKLOAD:
                    self._ask(place, _ASKING, vlan)
                elif _unresolved(place):
                    # A physical switch can refuse unknown MAC addresses. And OVN must not learn from the answer, which
                    # would hide an old one.
                    mac = place.interface["mac_in_use"] or _ASKING
                    self._ask(place, mac, self._vlan(place) if number < _ROUNDS else None)
            if listen(self._places, self._probe, _PAUSE, lambda: not any(_unresolved(place) for place in places)):
                return

    def _ask(self, place: ListenPoint, source_mac: str, vlan: Optional[int]) -> None:
        for address in _unresolved(place):
            source = link_local(source_mac) if ":" in address else "0.0.0.0"
            self._bridges.transmit(place.interface, request(source_mac, source, address).frame(vlan).pack())

    def _vlan(self, place: ListenPoint) -> Optional[int]:
        """Return the tag of OVN's packets in a physical network. A port of the bridge can change it."""
        tags = [packet.vlan for packet in place.packets.values() if not packet.inbound]
        tags += [resolution.vlan for resolution in place.resolutions if not resolution.inbound]
        return tags[0] if tags else self._vlans.get(place.interface["bridge"])

    def ping(self, place: ListenPoint, host: QueriedHost, far: str, far_mac: str) -> None:
        """Ping a host with the address of the other end, and with that of its gateway.

        Its replies, or their lack, show its routes.

        :param far_mac: the MAC address from which packets of the other end reach it.
        """
        self._ping_from(place, host, PacketRole.FAR, far, far_mac)
        if host.gateway and host.gateway_mac:
            self._ping_from(place, host, PacketRole.NEAR, host.gateway, host.gateway_mac)

    def _ping_from(self, place: ListenPoint, host: QueriedHost, role: PacketRole, source: str, source_mac: str) -> None:
        if (":" in source) != (":" in host.address):
            return
        probe = self._probe.ping._replace(
            source=source,
            destination=host.address,
            source_mac=source_mac,
            destination_mac=place.mac_of(host.address) or host.mac,
            vlan=host.vlan,
        )
        self._bridges.transmit(place.interface, probe.frame(INDEXES[role][0]))

    def wait_for_replies(self, places: Sequence[ListenPoint]) -> None:
        """Wait until the hosts have shown that they can send to the other end."""
        listen(self._places, self._probe, 2 * _PAUSE, lambda: all(_has_reacted(place) for place in places))


def _unresolved(place: ListenPoint) -> list[str]:
    """Return the wanted addresses that no host has answered for; none if its answer could not be observed."""
    if not place.capture:
        return []
    return [address for address in place.wanted if not place.mac_of(address)]


def _has_reacted(place: ListenPoint) -> bool:
    return bool(place.entering((PacketRole.FAR, *ANY_SMALL), PacketKind.ANSWERED, PacketKind.RESET))
