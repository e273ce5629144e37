# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send the packets of a test."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from .packet_sockets import CapturedFrame
from .places import ListenPoint, listen, numbers_of
from .probe import INDEXES, Probe
from .records import ANY_SMALL, PacketKind, PacketRole, SeenPacket
from .switch import Bridges

_AGAIN = 0.25  # seconds between the first packets
_GAP = 0.01  # seconds between the others
_REPLIES = (PacketKind.ANSWERED, PacketKind.REFUSED, PacketKind.TOO_BIG, PacketKind.EXPIRED)


class PacketInjector:
    """Gives the packets to Open vSwitch, behind the routes and the firewall of the host that they seem to come from.

    :param at_sender: the interface of this host, or those of its physical network.
    :param entry: the interface from which the packets seem to come.
    """

    def __init__(
        self,
        bridges: Bridges,
        probe: Probe,
        places: Sequence[ListenPoint],
        at_sender: Sequence[ListenPoint],
        entry: Mapping[str, Any],
    ) -> None:
        self._bridges = bridges
        self._probe = probe
        self._places = places
        self._at_sender = at_sender
        self._entry = entry
        self._open: set[int] = set()  # the indexes of the TCP connections that were not reset

    def send(self, count: int, seconds: float, mtu: int, is_done: Callable[[], bool]) -> int:
        """Send until one packet has a reply, then `count` more and the large ones.

        Return the size of those; 0 if none was sent.

        :param seconds: how long to wait for the last replies.
        :param is_done: whether the connections of the workload have their results.
        """
        self._send_first()
        self._send_small(count, seconds, is_done)
        answers = self._answers(*ANY_SMALL)
        if not answers or self._probe.protocol == "sctp":
            return 0
        # what fits into the interface of a server that has told its MTU
        size = min([mtu] + [answer.mtu for answer in answers if answer.mtu])
        self._send_large(size, seconds)
        return size

    def _send_first(self) -> None:
        for index in INDEXES[PacketRole.FIRST]:
            self._inject(self._probe, [index])
            if self._wait(_AGAIN, lambda: self._has_reply(*ANY_SMALL)):
                return

    def _send_small(self, count: int, seconds: float, is_done: Callable[[], bool]) -> None:
        def has_all_replies() -> bool:
            has_replies = self._all_have_replies(PacketRole.SMALL) and self._all_have_replies(PacketRole.USUAL)
            return has_replies and self._has_reply(*ANY_SMALL) and is_done()

        if count and self._probe.protocol != "icmp":
            self._inject(self._probe.ping, INDEXES[PacketRole.PING])
            self._inject(self._probe, INDEXES[PacketRole.USUAL])
        self._inject(self._probe, INDEXES[PacketRole.SMALL][:count])
        if not self._has_reply(*ANY_SMALL):  # the first packets have waited already
            seconds /= 2
        self._wait(seconds, has_all_replies)

    def _send_large(self, size: int, seconds: float) -> None:
        self._inject(self._probe, INDEXES[PacketRole.LARGE], size)
        if self._has_reply(PacketRole.PING):
            self._inject(self._probe.ping, INDEXES[PacketRole.LARGE_PING], size)
        self._wait(seconds, lambda: self._has_reply(PacketRole.LARGE) and self._all_have_replies(PacketRole.LARGE_PING))

    def _inject(self, probe: Probe, indexes: Iterable[int], size: int = 0) -> None:
        for index in indexes:
            frame = probe.frame(index, size)
            # It does not pass the interface, so no socket captures it there.
            self._at_sender[0].note(self._probe, CapturedFrame(frame, time.time()), inbound=True)
            self._bridges.receive(self._entry, frame)
            if probe.protocol == "tcp":
                self._open.add(index)
            self._wait(_GAP, lambda: False)

    def _wait(self, seconds: float, until: Callable[[], bool]) -> bool:
        """Listen until a condition holds, and reset the connections that the receiver accepts meanwhile."""

        def reset_and_check() -> bool:
            accepted = numbers_of(self._answers(*ANY_SMALL, PacketRole.USUAL, PacketRole.LARGE))
            for index in self._open & accepted:
                self._open.remove(index)
                self._bridges.receive(self._entry, self._probe.reset(index))
            return until()

        return listen(self._places, self._probe, seconds, reset_and_check)

    def _replies(self, *roles: PacketRole) -> list[SeenPacket]:
        replies = []
        for place in self._at_sender:
            replies += place.leaving(roles, *_REPLIES)
        return replies

    def _answers(self, *roles: PacketRole) -> list[SeenPacket]:
        return [reply for reply in self._replies(*roles) if reply.kind is PacketKind.ANSWERED]

    def _has_reply(self, *roles: PacketRole) -> bool:
        return bool(self._replies(*roles))

    def _all_have_replies(self, role: PacketRole) -> bool:
        requests = self._at_sender[0].entering([role], PacketKind.REQUEST)
        return numbers_of(requests) <= numbers_of(self._replies(role))
