# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send a test packet from the interface of a workload, and see which interfaces of this host it and its replies pass."""

from __future__ import annotations

import select
import socket
import struct
import time
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Optional

from .._addresses import link_local
from .._ovsdb._errors import NotFound
from .._packets._frames import Frame, Resolution, request
from .._program._run import Run
from ._capture import listen, mtu
from ._probe import LARGE, SMALL, Passed, Probe

_AGAIN = 0.4  # seconds until a packet is sent again
_ASKING = "02:00:5e:00:53:02"  # asks workloads for their addresses; no port has it
_NO_DEVICES = ("internal", "patch")  # types of interfaces that connect no physical network


@dataclass
class Place:
    """An interface of Open vSwitch, and what passes it.

    :param port: the logical port; empty for the interface of a physical network.
    :param wanted: addresses that hosts behind the interface should have.
    :param neighbors: those that were asked for, with the MAC address in the reply.
    """

    interface: Mapping[str, Any]
    port: str
    ear: Optional[socket.socket]
    wanted: set[str]
    neighbors: dict[str, Optional[str]] = field(default_factory=dict)
    requests: list[str] = field(default_factory=list)
    replies: dict[str, Passed] = field(default_factory=dict)

    @property
    def mtu(self) -> int:
        """The MTU of the device."""
        return mtu(self.ear) if self.ear else self.interface["mtu"] or 1500

    @property
    def is_complete(self) -> bool:
        """Whether nothing more can follow."""
        answered = {size for size, reply in self.replies.items() if reply.reply != "refused"}
        return answered == {SMALL, LARGE} and (not self.port or all(self.neighbors.get(address) for address in self.wanted))

    def shown(self) -> dict[str, Any]:
        """Return what the module returns."""
        place = {"interface": self.interface["name"], "type": self.interface["type"], "bridge": self.interface["bridge"], "port": self.port or None}
        replies = {size: {"kind": reply.reply, "source": reply.source, "mtu": reply.mtu or None} for size, reply in self.replies.items()}
        return {**place, "mtu": self.mtu, "observed": bool(self.ear), "requests": self.requests, "replies": replies, "neighbors": self.neighbors}

    def hear(self, probe: Probe, data: bytes) -> None:
        """Note a frame that passes."""
        try:
            frame = Frame.parse(data)
            asked, packet = Resolution.parse(frame), frame.packet()
            passed = probe.read(packet) if packet and not asked else None
        except (IndexError, ValueError, struct.error):  # not a whole packet
            return
        if asked and asked.is_request and asked.to in self.wanted:
            self.neighbors.setdefault(asked.to, None)
        elif asked and not asked.is_request and asked.ip in self.wanted:
            self.neighbors[asked.ip] = asked.mac
        elif passed and passed.reply:
            self.replies.setdefault(passed.size, passed)
        elif passed and passed.size not in self.requests:
            self.requests.append(passed.size)
            if self.port:
                self.wanted.add(passed.destination)


def places(interfaces: Iterable[Mapping[str, Any]], ports: Collection[str], networks: Mapping[str, Collection[str]], probe: Probe) -> list[Place]:
    """Return the interfaces of the logical ports, and those of physical networks. Each of them listens.

    :param networks: the bridges of the physical networks, each with the next hops there.
    """
    found = []
    for one in interfaces:
        port, hops = one["external_ids"].get("iface-id", ""), networks.get(one["bridge"])
        if (port in ports or (hops is not None and one["type"] not in _NO_DEVICES)) and (one["ofport"] or -1) > 0:
            ear = listen(one["name"], one["mac_in_use"] or "", probe.port)
            found.append(Place(one, port, ear, set()) if port in ports else Place(one, "", ear, set(hops or ())))
    return found


def observe(run: Run, probe: Probe, found: Sequence[Place], sender: str, seconds: float) -> Optional[bool]:
    """Listen until the time is over, or nothing more can follow. The sender sends the packets, if its interface is one of these.

    :returns: whether the sender has got all answers; C<None> if it cannot be observed here.
    """
    ears = {place.ear: place for place in found if place.ear}
    own = next((place for place in found if place.port == sender and place.ear), None)
    if own:
        own.wanted.add(probe.source)
    now = due = time.monotonic()
    end = now + seconds
    while now < end and not any(place.is_complete for place in found):
        if due <= now:
            due = now + _AGAIN
            _ask(run, probe, found)
            if own:
                _send(run, probe, own)
        for ear in select.select(list(ears), [], [], max(min(due, end) - time.monotonic(), 0))[0]:
            ears[ear].hear(probe, ear.recv(65535))
        now = time.monotonic()
    return own.is_complete if own else None


def _ask(run: Run, probe: Probe, found: Iterable[Place]) -> None:
    """Ask workloads for the addresses that they should have."""
    for place in found:
        for address in place.wanted if place.port else ():
            if not place.neighbors.get(address):
                frame = request(_ASKING, link_local(_ASKING) if ":" in address else "0.0.0.0", address).frame(probe.vlan).pack()
                _put(run, place, frame, "LOCAL", f"output:{place.interface['ofport']}")


def _send(run: Run, probe: Probe, own: Place) -> None:
    """Send what has no answer yet. The large packet fits into the interface of a server that has told its MTU.

    What was refused is sent again, since other chassis may have begun to observe later.
    """
    small = own.replies.get(SMALL)
    if not small or small.reply == "refused":
        _put(run, own, probe.frame(), own.interface["ofport"], "table")
    elif LARGE not in own.replies:
        _put(run, own, probe.frame(min(own.mtu, small.mtu or own.mtu)), own.interface["ofport"], "table")


def _put(run: Run, place: Place, frame: bytes, port: Any, action: str) -> None:
    code, _out, error = run(["ovs-ofctl", "--timeout=5", "packet-out", place.interface["bridge"], f"in_port={port},packet={frame.hex()},actions={action}"])
    if code:
        raise NotFound(f"ovs-ofctl cannot send the packet: {error.strip()}")
