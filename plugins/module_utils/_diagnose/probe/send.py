# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send the packets of a test."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from .packet_sockets import Heard
from .places import ListenPoint, listen
from .probe import ROLES, SMALL, Probe
from .switch import Bridges

_AGAIN, _GAP = 0.25, 0.01  # seconds between the first packets, and between the others
_REPLIES = ("answered", "refused", "too_big", "expired")


class PacketInjector:
    """Gives the packets to Open vSwitch, behind the routes and the firewall of the host that they seem to come from.

    :param own: the interface of this host, or those of its physical network.
    :param entry: the interface from which the packets seem to come.
    """

    def __init__(
        self,
        bridges: Bridges,
        probe: Probe,
        places: Sequence[ListenPoint],
        own: Sequence[ListenPoint],
        entry: Mapping[str, Any],
    ) -> None:
        self._bridges, self._probe, self._places, self._own, self._entry = bridges, probe, places, own, entry
        self._open: set[int] = set()

    def send(self, count: int, seconds: float, mtu: int, is_done: Callable[[], bool]) -> int:
        """Send until one packet has a reply, then `count` more and the large ones.

        Return the size of those; 0 if none was sent.

        :param seconds: how long to wait for the last replies.
        :param is_done: whether the connections of the workload have their results.
        """
        probe = self._probe
        for index in ROLES["first"]:
            self._put(probe, [index])
            if self._wait(_AGAIN, lambda: self._replies(SMALL)):
                break
        if count and probe.protocol != "icmp":
            self._put(probe.ping, ROLES["ping"])
            self._put(probe, ROLES["usual"])
        self._put(probe, ROLES["small"][:count])
        patience = seconds if self._replies(SMALL) else seconds / 2  # otherwise the first packets have waited already
        self._wait(
            patience,
            lambda: self._is_answered("small") and self._is_answered("usual") and self._replies(SMALL) and is_done(),
        )
        answers = [one for one in self._replies(SMALL) if one["kind"] == "answered"]
        if not answers or probe.protocol == "sctp":
            return 0
        # what fits into the interface of a server that has told its MTU
        size = min(mtu, *(one["mtu"] or mtu for one in answers))
        self._put(probe, ROLES["large"], size)
        if self._replies(("ping",)):
            self._put(probe.ping, ROLES["large_ping"], size)
        self._wait(seconds, lambda: self._replies(("large",)) and self._is_answered("large_ping"))
        return int(size)

    def _put(self, probe: Probe, indexes: Iterable[int], size: int = 0) -> None:
        for index in indexes:
            frame = probe.frame(index, size)
            self._own[0].note(self._probe, Heard(frame, time.time(), False, None, False), True)
            self._bridges.receive(self._entry, frame)
            self._open |= {index} if probe.protocol == "tcp" else set()
            self._wait(_GAP, lambda: False)

    def _wait(self, seconds: float, until: Callable[[], Any]) -> bool:
        def check() -> Any:
            for index in self._open & {
                one["number"] for one in self._replies((*SMALL, "usual", "large")) if one["kind"] == "answered"
            }:
                self._open.remove(index)
                self._bridges.receive(self._entry, self._probe.reset(index))
            return until()

        return listen(self._places, self._probe, seconds, check)

    def _replies(self, roles: Sequence[str]) -> list[dict[str, Any]]:
        return [one for place in self._own for one in place.passed(roles, _REPLIES, False)]

    def _is_answered(self, role: str) -> bool:
        return {one["number"] for one in self._own[0].passed((role,), ("request",), True)} <= {
            one["number"] for one in self._replies((role,))
        }
