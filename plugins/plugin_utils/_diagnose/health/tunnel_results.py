# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare what each chassis has sent in the tunnel test with what the others have counted."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple, Optional

from .host_results import ChassisState
from .task_results import Result, TaskResults

_CHANCE = 0.001  # below this probability, loss does not explain that no large packet arrived


class SentCounts(NamedTuple):
    """The number of small packets to one neighbor, and of large ones of each size."""

    small: int
    large: int


class SentPackets(NamedTuple):
    """The result of the tunnel test's `send` step.

    :param neighbors: by the name of their chassis.
    """

    neighbors: dict[str, SentCounts]
    mtus: Sequence[int]

    @classmethod
    def parse(cls, result: Result) -> SentPackets:
        """Read the result."""
        neighbors = {name: SentCounts(sent["small"], sent["large"]) for name, sent in result["sent"].items()}
        return cls(neighbors, result["mtus"])


class ArrivedCounts(NamedTuple):
    """The number of packets from one neighbor. The large ones are in the order of its MTUs."""

    small: int
    large: Sequence[int]


class ArrivedPackets(NamedTuple):
    """The result of the tunnel test's `read` step. All names are those of chassis."""

    has_counted: bool
    silent: Sequence[str]
    neighbors: dict[str, ArrivedCounts]
    round_trip_ms: Mapping[str, int]

    @classmethod
    def parse(cls, result: Result) -> ArrivedPackets:
        """Read the result."""
        neighbors = {name: ArrivedCounts(count["small"], count["large"]) for name, count in result["arrived"].items()}
        return cls(bool(result["counted"]), result["silent"], neighbors, result.get("round_trip_ms", {}))


class TunnelDirection(NamedTuple):
    """One direction of the tunnel between two hosts."""

    sender: str
    receiver: str


class TunnelQuality(NamedTuple):
    """What was measured in one direction.

    :param loss: of small packets, between 0 and 1.
    :param largest_tested: the largest MTU that was tested; `None` if the receiver can take none of them.
    :param smallest_dropped: the smallest MTU of which no packet arrived, unless the loss explains that.
    """

    loss: float
    largest_tested: Optional[int]
    smallest_dropped: Optional[int]


class TunnelMeasurements:
    """The outcome of the tunnel test in the whole site.

    :param hosts: the hosts of the inventory, by the name of their chassis.
    :param cut_off: the hosts that have reported a fault of their underlay.
    """

    def __init__(
        self,
        sent: TaskResults[SentPackets],
        arrived: TaskResults[ArrivedPackets],
        chassis: Mapping[str, ChassisState],
        hosts: Mapping[str, str],
        cut_off: Collection[str],
    ) -> None:
        self.sent = sent
        self.arrived = arrived
        self._senders = {name: host for name, host in hosts.items() if host in sent.ok and host not in cut_off}
        self._receivers = {name: host for name, host in self._senders.items() if self._has_counted(host)}
        self.tested_hosts = set(self._receivers.values())  # they have sent and counted packets
        self.silent = self._silent_directions()  # no packet arrived
        self.quality: dict[TunnelDirection, TunnelQuality] = {}
        self._measure(chassis)

    def _has_counted(self, host: str) -> bool:
        return host in self.arrived.ok and self.arrived.ok[host].has_counted

    def _silent_directions(self) -> set[TunnelDirection]:
        silent = set()
        for receiver in self.tested_hosts:
            for name in self.arrived.ok[receiver].silent:
                if name in self._senders:
                    silent.add(TunnelDirection(self._senders[name], receiver))
        return silent

    def _measure(self, chassis: Mapping[str, ChassisState]) -> None:
        for receiver_name, receiver in self._receivers.items():
            mtu = chassis[receiver].mtu
            for sender_name, arrived in self.arrived.ok[receiver].neighbors.items():
                if sender_name not in self._senders:
                    continue
                direction = TunnelDirection(self._senders[sender_name], receiver)
                sent = self.sent.ok[direction.sender]
                if direction in self.silent or receiver_name not in sent.neighbors:
                    continue
                quality = _quality(sent.neighbors[receiver_name], sent.mtus, arrived, mtu.workloads if mtu else 0)
                self.quality[direction] = quality

    @property
    def drops_large_packets(self) -> bool:
        """Whether any tunnel passes small packets, but drops those of full size."""
        return any(quality.smallest_dropped for quality in self.quality.values())

    def round_trips(self) -> dict[TunnelDirection, int]:
        """Return the round-trip time of each tunnel in milliseconds, under the direction in alphabetical order.

        Both ends measure the same round trip, so the shorter time counts.
        """
        times: dict[TunnelDirection, int] = {}
        for host in self._receivers.values():
            for name, time in self.arrived.ok[host].round_trip_ms.items():
                if name in self._receivers:
                    tunnel = TunnelDirection(*sorted((host, self._receivers[name])))
                    times[tunnel] = min(time, times.get(tunnel, time))
        return times


def _quality(sent: SentCounts, mtus: Sequence[int], arrived: ArrivedCounts, receiver_mtu: int) -> TunnelQuality:
    loss = 1 - min(arrived.small / sent.small, 1)
    arrived_by_mtu = {mtu: packets for mtu, packets in zip(mtus, arrived.large) if mtu <= receiver_mtu}
    dropped = []
    if loss**sent.large < _CHANCE:
        dropped = [mtu for mtu, packets in arrived_by_mtu.items() if not packets]
    return TunnelQuality(loss, max(arrived_by_mtu, default=None), min(dropped, default=None))
