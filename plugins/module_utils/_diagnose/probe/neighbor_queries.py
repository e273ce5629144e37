# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask the hosts behind interfaces for their addresses, and ping them.

This shows how they are configured without a look into them.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ..._base.addresses import link_local
from ..._base.packets.frames import request
from .places import PHYSICAL, WORKLOAD, ListenPoint, listen
from .probe import ROLES, SMALL, Probe
from .switch import Bridges

_ASKING = "02:00:5e:00:53:02"  # asks workloads for their addresses; no port has it
_ROUNDS, _PAUSE = 3, 0.3  # seconds


class QueriedHost(NamedTuple):
    """A workload as OVN knows it."""

    address: str
    mac: str
    gateway: Optional[str] = None
    gateway_mac: Optional[str] = None
    vlan: Optional[int] = None


class Questions:
    """The questions of one test.

    :param vlans: the tags of the physical networks, by bridge.
    """

    def __init__(
        self, bridges: Bridges, probe: Probe, places: Sequence[ListenPoint], vlans: Mapping[str, Optional[int]]
    ) -> None:
        self._bridges, self._probe, self._places, self._vlans = bridges, probe, places, vlans

    def addresses(self, places: Sequence[ListenPoint], vlan: Optional[int] = None) -> None:
        """Ask for the wanted addresses that no host has answered for.

        In a VLAN, the last round has no tag, which shows a wrong one.
        """

        def missing() -> list[tuple[ListenPoint, str]]:
            return [
                (place, address)
                for place in places
                if place.ear
                for address in place.wanted
                if not place.mac_of(address)
            ]

        for number in range(_ROUNDS):
            for place, address in missing():
                # A physical switch can refuse unknown MAC addresses. And OVN must not learn from the answer, which
                # would hide an old one.
                mac = _ASKING if place.kind == WORKLOAD else place.interface["mac_in_use"] or _ASKING
                tag = vlan if place.kind == WORKLOAD else None if number == _ROUNDS - 1 else self._vlan(place)
                self._bridges.transmit(
                    place.interface,
                    request(mac, link_local(mac) if ":" in address else "0.0.0.0", address).frame(tag).pack(),
                )
            if listen(self._places, self._probe, _PAUSE, lambda: not missing()):
                return

    def _vlan(self, place: ListenPoint) -> Optional[int]:
        """Return the tag of OVN's packets there. A port of the bridge can change it."""
        sent = (
            [one["vlan"] for one in (*place.packets.values(), *place.resolutions) if not one["inbound"]]
            if place.kind == PHYSICAL
            else []
        )
        tag: Optional[int] = sent[0] if sent else self._vlans.get(place.interface["bridge"])
        return tag

    def ping(self, place: ListenPoint, host: QueriedHost, far: str, far_mac: str) -> None:
        """Ping a host with the address of the other end, and with that of its gateway.

        Its replies, or their lack, show its routes.

        :param far_mac: the MAC address from which packets of the other end reach it.
        """
        mac = place.mac_of(host.address) or host.mac
        sources = {"far": (far, far_mac), "near": (host.gateway, host.gateway_mac)}
        for role, (source, source_mac) in sources.items():
            if source and source_mac and (":" in source) is (":" in host.address):
                probe = self._probe.ping._replace(
                    source=source, destination=host.address, source_mac=source_mac, destination_mac=mac, vlan=host.vlan
                )
                self._bridges.transmit(place.interface, probe.frame(ROLES[role][0]))

    def wait_for_replies(self, places: Sequence[ListenPoint]) -> None:
        """Wait until the hosts have shown that they can send to the other end."""
        listen(
            self._places,
            self._probe,
            2 * _PAUSE,
            lambda: all(place.passed(("far", *SMALL), ("answered", "reset"), True) for place in places),
        )


def host_of(given: Mapping[str, Any]) -> QueriedHost:
    """Return a host in the option `hosts`."""
    return QueriedHost._make(given.get(name) for name in QueriedHost._fields)
