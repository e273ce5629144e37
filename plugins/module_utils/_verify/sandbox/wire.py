# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cables between chassis and hosts.

Each interface of a chassis is a socket, and this process is at the other end of all of them.
"""

from __future__ import annotations

import socket
import struct
import time
from collections import defaultdict, deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from selectors import EVENT_READ, DefaultSelector
from typing import NamedTuple, Optional, Union

from ..._base.packets.frames import mac_bytes
from ..._base.program.daemons import DaemonFailed, Daemons
from .chassis import SandboxChassis
from .flow_reports import FlowReport, FlowWatcher

_LENGTH = struct.Struct("!H")  # precedes each frame
_VLAN = b"\x81\x00"
_CHUNK = 1 << 16
Vlan = Optional[int]
End = Union["_Cable", str]  # a cable, or a port with its hosts


class VlanLink(NamedTuple):
    """The physical network or parent port through which the hosts of a port are reached, and their VLAN there."""

    to: str
    vlan: Vlan


def vlan_of(frame: bytes) -> Vlan:
    """Return the outer VLAN of a frame."""
    return int.from_bytes(frame[14:16], "big") & 0xFFF if frame[12:14] == _VLAN else None


@contextmanager
def _connected() -> Iterator[None]:
    """Report a lost connection."""
    try:
        yield
    except ConnectionError as e:
        raise DaemonFailed("an ovs-vswitchd has ended", remedy="check the free memory") from e


class _Socket:
    """The socket of an interface, with one cable, or several in different VLANs."""

    def __init__(self, path: str, stack: ExitStack) -> None:
        self.path = path
        self.cables: dict[Vlan, _Cable] = {}
        self._socket = stack.enter_context(socket.socket(socket.AF_UNIX))
        with _connected():
            self._socket.connect(path)
        self._rest = b""  # a part of a frame

    def connect(self, segment: _Segment, vlan: Vlan = None) -> None:
        """Connect a segment, or one to a VLAN of the interface."""
        self.cables[vlan] = _Cable(self, segment, vlan)
        segment.cables.append(self.cables[vlan])

    def fileno(self) -> int:
        """Return the file descriptor."""
        return self._socket.fileno()

    def send(self, frame: bytes) -> None:
        """Send a frame into the chassis."""
        with _connected():
            self._socket.sendall(_LENGTH.pack(len(frame)) + frame)

    def read(self) -> Iterator[tuple[_Cable, bytes]]:
        """Return the frames that have arrived, each with its cable."""
        with _connected():
            chunk = self._socket.recv(_CHUNK)
            if not chunk:
                raise ConnectionResetError
        data = self._rest + chunk
        start = 0
        while len(data) >= start + _LENGTH.size:
            end = start + _LENGTH.size + _LENGTH.unpack_from(data, start)[0]
            if end > len(data):
                break
            frame = data[start + _LENGTH.size : end]
            if None in self.cables:
                yield self.cables[None], frame
            else:
                yield self.cables[vlan_of(frame)], frame[:12] + frame[16:]
            start = end
        self._rest = data[start:]


class _Cable:
    """What leads to a chassis: a socket, or a VLAN in it."""

    def __init__(self, end: _Socket, segment: _Segment, vlan: Vlan) -> None:
        self.segment = segment
        self._socket = end
        self.path = end.path
        self._tag = b"" if vlan is None else _VLAN + vlan.to_bytes(2, "big")

    def send(self, frame: bytes) -> None:
        """Send a frame into the chassis."""
        self._socket.send(frame[:12] + self._tag + frame[12:])


class _Segment:
    """Cables, and the ports whose hosts receive their frames, by VLAN.

    :param switched: whether the cables are connected with each other, as those of a physical network and of the
        tunnels.
    """

    def __init__(self, switched: bool) -> None:
        self.switched = switched
        self.cables: list[_Cable] = []
        self.ports: dict[Vlan, list[str]] = defaultdict(list)
        self._learned: dict[tuple[Vlan, bytes], End] = {}
        # addresses of routers that send from several chassis; the last sender is a matter of chance
        self._shared: set[tuple[Vlan, bytes]] = set()

    def ends(self, frame: bytes, source: End) -> list[End]:
        """Return the cables and ports that a frame from one of them reaches.

        Like a switch, a segment learns where addresses are.
        """
        vlan = vlan_of(frame)
        if not self.switched and isinstance(source, _Cable):
            return [*self.ports[vlan]]
        sender = (vlan, frame[6:12])
        receiver = (vlan, frame[:6])
        previous = self._learned.get(sender)
        if isinstance(source, _Cable) and isinstance(previous, _Cable) and previous is not source:
            self._shared.add(sender)
        self._learned[sender] = source
        ends: list[End]
        if receiver in self._shared:
            ends = [*self.cables]
        elif receiver in self._learned:
            ends = [self._learned[receiver]]
        else:
            ends = [*self.cables, *self.ports[vlan]]
        return [end for end in ends if end != source]

    def remove(self, cable: _Cable) -> None:
        """Unplug a cable."""
        self.cables.remove(cable)
        self._learned = {address: end for address, end in self._learned.items() if end is not cable}

    def source(self, mac: bytes) -> Optional[str]:
        """Return the socket from which a MAC address has sent."""
        for (_vlan, address), end in self._learned.items():
            if address == mac and isinstance(end, _Cable):
                return end.path
        return None


class Wire:
    """All cables of a network.

    :param networks: the physical network and the VLAN of each port that leads to one, such as those of type `localnet`.
    :param parents: the port and the VLAN through which each port of a container is reached.
    """

    def __init__(
        self,
        daemons: Daemons,
        running: Sequence[SandboxChassis],
        networks: Mapping[str, VlanLink],
        parents: Mapping[str, VlanLink],
    ) -> None:
        self.is_busy = daemons.are_busy  # whether packets can still be in transit
        self.watcher: Optional[FlowWatcher] = None
        self._sockets: dict[str, _Socket] = {}  # by path
        self._segments: dict[str, _Segment] = {}  # by port
        self._arrived: deque[tuple[str, bytes]] = deque()
        tunnels = _Segment(switched=True)
        physical: dict[str, _Segment] = defaultdict(lambda: _Segment(switched=True))
        workloads: dict[str, _Segment] = defaultdict(lambda: _Segment(switched=False))
        with ExitStack() as stack:  # a chassis can have ended
            self._selector = stack.enter_context(DefaultSelector())
            for chassis in running:
                self._open(chassis.tunnels, stack).connect(tunnels)
                for name, path in chassis.networks.items():
                    self._open(path, stack).connect(physical[name])
                for name, (path, number) in chassis.ports.items():
                    shared = self._sockets.get(path) or self._open(path, stack)
                    shared.connect(workloads[name], number)
            self._stack = stack.pop_all()
        for name, segment in workloads.items():
            self._place(name, segment, None)
        for name, (network, vlan) in networks.items():
            self._place(name, physical[network], vlan)
        for name, (parent, vlan) in parents.items():
            self._place(name, workloads[parent], vlan)

    def _open(self, path: str, stack: ExitStack) -> _Socket:
        end = self._sockets[path] = _Socket(path, stack)
        self._selector.register(end, EVENT_READ, end)
        return end

    def _place(self, port: str, segment: _Segment, vlan: Vlan) -> None:
        segment.ports[vlan].append(port)
        self._segments[port] = segment

    def is_shared(self, port: str) -> bool:
        """Return whether a port also receives frames for others, as in a physical network."""
        return self._segments[port].switched

    def flow_reports(self) -> list[FlowReport]:
        """Wait until each switch responds, and return the frames that its flows have reported since the last call."""
        return self.watcher.flow_reports() if self.watcher else []

    def send(self, port: str, frame: bytes) -> None:
        """Send a frame from the host at a port. Behind a port with a VLAN, the frame has its tag."""
        self._forward(self._segments[port], port, frame)

    def receive(self, deadline: float) -> Iterator[tuple[str, bytes]]:
        """Return the frames that arrive at hosts until a time of `time.monotonic()`, each with the port."""
        is_late = False
        while True:
            while self._arrived:
                yield self._arrived.popleft()
            if is_late:
                return
            left = deadline - time.monotonic()
            is_late = left <= 0  # this process can have been the slow one, so it looks once more
            for key, _events in self._selector.select(max(left, 0)):
                for cable, frame in key.data.read():
                    if cable in cable.segment.cables:
                        self._forward(cable.segment, cable, frame)

    def _forward(self, segment: _Segment, source: End, frame: bytes) -> None:
        for end in segment.ends(frame, source):
            if isinstance(end, _Cable):
                end.send(frame)
            else:
                self._arrived.append((end, frame))

    def unplug(self, paths: Iterable[str]) -> None:
        """Lose all frames of some sockets."""
        for cable in self._cables(paths):
            cable.segment.remove(cable)

    def plug(self, paths: Iterable[str]) -> None:
        """Connect unplugged sockets again."""
        for cable in self._cables(paths):
            cable.segment.cables.append(cable)

    def _cables(self, paths: Iterable[str]) -> list[_Cable]:
        return [cable for path in paths for cable in self._sockets[path].cables.values()]

    def source(self, port: str, mac: str) -> Optional[str]:
        """Return the socket from which a MAC address has sent to the physical network of a port."""
        return self._segments[port].source(mac_bytes(mac))

    def close(self) -> None:
        """Disconnect all chassis."""
        self._stack.close()
