# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The messages of test connections, independent of their protocol.

Each protocol has the same phases, and carries the number of the connection in a field that NAT does not change.
"""

from __future__ import annotations

from enum import IntEnum
from typing import NamedTuple


class Phase(IntEnum):
    """The steps of a conversation. Without a handshake, it begins with the request."""

    OPEN = 1
    OPENED = 2
    REQUEST = 3
    REPLY = 4
    REJECTED = 5


class Said(NamedTuple):
    """The contents of a message.

    `data` is what the next message repeats, such as the address that a DHCP server offers.
    """

    step: Phase
    number: int
    data: bytes = b""


class Message(NamedTuple):
    """A message between two addresses, with the ports of both if the protocol has some."""

    protocol: str
    source: str
    destination: str
    ports: tuple[int, int]
    said: Said

    @property
    def is_question(self) -> bool:
        """Whether the receiver must answer."""
        return self.said.step in (Phase.OPEN, Phase.REQUEST)

    def answer(self) -> Message:
        """Return the next message, which the receiver of this one sends."""
        said = self.said._replace(step=Phase(self.said.step + 1))
        return Message(self.protocol, self.destination, self.source, self.ports[::-1], said)
