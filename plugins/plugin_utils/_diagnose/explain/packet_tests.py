# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of internal_packet_test as objects."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import (
    FlowTrace,
    PacketKind,
    PacketRole,
    PlaceKind,
    SeenPacket,
    SeenResolution,
    WorkloadSettings,
)

Row = Mapping[str, Any]


class ObservedPlace:
    """An interface or the tunnels of a chassis, and what has passed there.

    :ivar port: the logical port; `None` for the interface of a physical network.
    :ivar standby: whether it is a member of a bond that uses another one, and ignores what this one receives.
    :ivar observed: false if the host has no such device, as with DPDK, or if frames were missed.
    :ivar neighbors: the addresses that were resolved, each with the MAC address in the reply, or `None` without one.
    :ivar traces: what Open vSwitch does with a request and with an answer that entered here.
    """

    def __init__(self, result: Row) -> None:
        self.kind = PlaceKind(result["kind"])
        self.interface: str = result["interface"]
        self.type: Optional[str] = result["type"]
        self.bridge: Optional[str] = result["bridge"]
        self.port: Optional[str] = result["port"]
        self.mtu: int = result["mtu"]
        self.standby: bool = result["standby"]
        self.observed: bool = result["observed"]
        self.neighbors: Mapping[Optional[str], Optional[str]] = result["neighbors"]
        self.packets = [SeenPacket.from_result(packet) for packet in result["packets"]]
        self.resolutions = [SeenResolution(**resolution) for resolution in result["resolutions"]]
        self.traces = {PacketKind(kind): FlowTrace(**trace) for kind, trace in result["traces"].items() if trace}

    def ignores_requests_for(self, address: str) -> bool:
        """Return whether an address was resolved here, and no host has answered."""
        return address in self.neighbors and self.neighbors[address] is None


class PacketTest:
    """The part of one chassis in a test.

    :ivar tunnels: the encapsulated packets on all devices, and the tunnel devices of the kernel.
    :ivar own: the results of the connections that the sender has opened itself.
    :ivar has_reply: whether the application has replied to one of them.
    :ivar size: the bytes of the large packets.
    :ivar watched: the module's `watch` option.
    :ivar limited: the packets that rate limits have dropped during the test, including those of others.
    :ivar wrong_checksums: whether the userspace datapath has tracked packets with wrong checksums in the last minute.
    :ivar ended: when the module stopped observing, as Unix time.
    """

    def __init__(self, result: Row) -> None:
        self.has_sent = result["answered"] is not None
        self.places = [ObservedPlace(place) for place in result["places"]]
        self.tunnels = [ObservedPlace(place) for place in result["tunnels"]]
        self.workloads = {port: WorkloadSettings.from_result(inside) for port, inside in result["workloads"].items()}
        self.own: list[str] = result["own"]
        self.has_reply: bool = result["replied"]
        self.size: int = result["size"]
        self.watched: int = result["watched"]
        self.limited: int = result["limited"]
        self.userspace: bool = result["userspace"]
        self.wrong_checksums: bool = result["wrong_checksums"]
        self.ended: float = result["ended"]

    def inside(self, place: ObservedPlace) -> Optional[WorkloadSettings]:
        """Return the configuration of the workload at a place, if it is a namespace."""
        return self.workloads.get(place.port) if place.port else None

    def first_time(self) -> float:
        """Return when the chassis saw the first packet of the test, by its own clock."""
        times: list[float] = []
        for place in (*self.places, *self.tunnels):
            times += [packet.time for packet in place.packets if packet.role is not PacketRole.ATTEMPT]
        return min(times, default=self.ended)


def complete_tests(results: Mapping[str, Row]) -> dict[str, PacketTest]:
    """Return the tests by chassis, without those that have failed or have only begun to listen."""
    return {chassis: PacketTest(result) for chassis, result in results.items() if "places" in result}


def first_error(results: Mapping[str, Row]) -> Optional[str]:
    """Return the message of the first test that has failed."""
    for result in results.values():
        if "msg" in result:
            return str(result["msg"])
    return None


def unanswered(resolutions: Sequence[SeenResolution]) -> list[str]:
    """Return the addresses that the hosts behind an interface have tried in vain to resolve."""
    answered = {reply.address for reply in resolutions if not reply.inbound and not reply.request}
    addresses = []
    for resolution in resolutions:
        is_about_itself = resolution.sender in (resolution.address, "0.0.0.0", "::")  # it announces or probes
        if resolution.inbound and resolution.request and not is_about_itself and resolution.address not in answered:
            addresses.append(resolution.address)
    return list(dict.fromkeys(addresses))
