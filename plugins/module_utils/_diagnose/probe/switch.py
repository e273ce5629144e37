# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give packets to Open vSwitch, and read its counters."""

from __future__ import annotations

import os
import re
import socket
from collections.abc import Iterable, Mapping
from contextlib import ExitStack, suppress
from typing import Any

from ..._base.errors import NotFound
from ..._base.packets import openflow
from ..._base.program.run import PATIENCE, Run
from ..._deploy.ovs.tunnels import peer

Row = Mapping[str, Any]
_SECONDS = 5  # for an OpenFlow message
_DROPPED_BY_METER = re.compile(r"^\d+: packet_count:(\d+)", re.MULTILINE)
# in the last seconds, and in the last minute
_CHECKSUM_ERROR_RATES = re.compile(r"^conntrack_l4csum_err +([\d.]+)/sec +([\d.]+)/sec", re.MULTILINE)


class Bridges(ExitStack):
    """OpenFlow connections to the bridges of this host. A program for each packet would take longer than the packet."""

    def __init__(self) -> None:
        super().__init__()
        self._connections: dict[str, socket.socket] = {}

    def receive(self, interface: Row, frame: bytes) -> None:
        """Let the bridge of an interface handle a frame as if it came from there."""
        self._send(interface["bridge"], openflow.packet_out(interface["ofport"], openflow.TABLE, frame))

    def transmit(self, interface: Row, frame: bytes) -> None:
        """Send a frame through an interface, past all flows."""
        self._send(interface["bridge"], openflow.packet_out(openflow.CONTROLLER, interface["ofport"], frame))

    def _send(self, bridge: str, message: bytes) -> None:
        """Send a message, and wait until the bridge has handled it."""
        try:
            if bridge not in self._connections:
                self._connections[bridge] = self._connect(bridge)
                message = openflow.HELLO + message
            self._connections[bridge].sendall(message + openflow.FINISH)
            _wait_for_barrier(self._connections[bridge])
        except OSError as e:
            raise NotFound(
                f"Open vSwitch does not accept packets for {bridge}: {e}",
                remedy="check ovs-vswitchd, and that the bridge allows OpenFlow13",
            ) from e

    def _connect(self, bridge: str) -> socket.socket:
        directory = os.environ.get("OVS_RUNDIR", "/var/run/openvswitch")
        connection = self.enter_context(socket.socket(socket.AF_UNIX))
        connection.settimeout(_SECONDS)
        connection.connect(os.path.join(directory, f"{os.path.basename(bridge)}.mgmt"))
        return connection


def _wait_for_barrier(connection: socket.socket) -> None:
    while True:
        _version, kind, length, _transaction = openflow.HEADER.unpack(_read(connection, openflow.HEADER.size))
        body = _read(connection, length - openflow.HEADER.size)
        if kind == openflow.ERROR:
            raise OSError(f"OpenFlow error {body[:4].hex()}")
        if kind == openflow.BARRIER:
            return


def _read(connection: socket.socket, size: int) -> bytes:
    data = b""
    while len(data) < size:
        part = connection.recv(size - len(data))
        if not part:
            raise ConnectionResetError("the connection was closed")
        data += part
    return data


def limited(run: Run, interfaces: Iterable[Row]) -> int:
    """Return how many packets the rate limits of OVN have dropped so far."""
    bridges = {interface["bridge"] for interface in interfaces if _belongs_to_ovn(interface)}
    dropped = 0
    for bridge in bridges:
        _code, meters, _error = run(["ovs-ofctl", PATIENCE, "-OOpenFlow13", "meter-stats", bridge])
        dropped += sum(int(count) for count in _DROPPED_BY_METER.findall(meters))
    return dropped


def _belongs_to_ovn(interface: Row) -> bool:
    return "iface-id" in interface["external_ids"] or bool(peer(interface["port"]))


def is_userspace(run: Run) -> bool:
    """Return whether this chassis has the userspace datapath."""
    _code, datapaths, _error = run(["ovs-appctl", PATIENCE, "dpctl/dump-dps"])
    return "netdev@" in datapaths


def rejects_checksums(run: Run) -> bool:
    """Return whether the userspace datapath has tracked packets with wrong checksums in the last minute."""
    _code, counters, _error = run(["ovs-appctl", PATIENCE, "coverage/show"])
    rates = _CHECKSUM_ERROR_RATES.search(counters)
    if rates:
        with suppress(ValueError):
            return float(rates[1]) + float(rates[2]) > 0
    return False
