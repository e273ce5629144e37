# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An OpenFlow connection to the integration bridge of a chassis."""

from __future__ import annotations

import socket
from collections.abc import Collection, Mapping

from .._packets import _openflow as openflow
from .._program._daemons import DaemonFailed
from ._chassis import Chassis


class Bridge:
    """Lets flows report their packets, and decides which bucket a group selects. ovn-controller notices neither."""

    def __init__(self, chassis: Chassis) -> None:
        self._chassis = chassis
        self._reports: list[openflow.Report] = []
        self._buckets: dict[int, list[bytes]] = {}  # of the groups that choose a backend or a route
        self._selected: dict[int, int] = {}
        self._socket = socket.socket(socket.AF_UNIX)
        self._input = self._socket.makefile("rb")
        self._is_connected = False

    def watch(self, cookies: Collection[int]) -> None:
        """Let the flows with these cookies report their packets, and all flows that lead to a group with several buckets."""
        groups = (group for body in self._exchange(openflow.LIST_GROUPS) for group in openflow.select_groups(body))
        self._buckets |= {number: buckets for number, buckets in groups if len(buckets) > 1}
        changes = []
        for body in self._exchange(openflow.LIST_FLOWS):
            for flow in openflow.flows(body):
                group = flow.group if self._buckets else None
                if (flow.cookie in cookies or group in self._buckets) and flow.can_report:
                    changes.append(flow.reporting(group or 0))
        self._change(changes)

    def options(self, group: int) -> int:
        """Return the number of buckets of a group."""
        return len(self._buckets.get(group, ()))

    def select(self, indexes: Mapping[int, int]) -> None:
        """Let each group use one bucket: the one with the given index, or else the first."""
        before, self._selected = self._selected, {group: indexes.get(group, 0) for group in self._buckets}
        self._change([openflow.set_buckets(group, [self._buckets[group][index]]) for group, index in self._selected.items() if before.get(group) != index])

    def release(self) -> None:
        """Let the groups select among all buckets again."""
        self._change([openflow.set_buckets(group, self._buckets[group]) for group in self._selected])
        self._selected = {}

    def reports(self) -> list[openflow.Report]:
        """Wait until Open vSwitch responds, and return what the flows have reported since the last call."""
        self._exchange(b"")
        found, self._reports = self._reports, []
        return found

    def _change(self, messages: list[bytes]) -> None:
        if messages:
            self._exchange(openflow.bundle(messages))
            self._chassis.clear_datapath()

    def _exchange(self, messages: bytes) -> list[bytes]:
        """Send messages, wait until Open vSwitch has handled them, and return the parts of the list that they request."""
        self._socket.settimeout(max(self._chassis.left, 0.001))
        found: list[bytes] = []
        try:
            if not self._is_connected:
                self._socket.connect(self._chassis.openflow)
                self._is_connected, messages = True, openflow.SUBSCRIBE + messages
            self._socket.sendall(messages + openflow.FINISH)
            while True:
                dummy, kind, length, dummy = openflow.HEADER.unpack(self._read(openflow.HEADER.size))
                body = self._read(length - openflow.HEADER.size)
                if kind == openflow.BARRIER:
                    return found
                if kind == openflow.ERROR:
                    raise DaemonFailed(f"ovs-vswitchd rejects an OpenFlow message ({body[:64].hex()}); report this, and set answer_by to simulation")
                if kind == openflow.LIST:
                    found.append(body)
                elif kind == openflow.EXTENSION and openflow.is_report(body):
                    self._reports.append(openflow.Report.parse(body))
                elif kind == openflow.ECHO:
                    self._socket.sendall(openflow.message(openflow.ECHO + 1, body))
        except OSError as e:
            raise self._chassis.failed() from e

    def _read(self, size: int) -> bytes:
        data = self._input.read(size)
        if len(data) < size:
            raise ConnectionResetError
        return data

    def close(self) -> None:
        """Disconnect."""
        self._input.close()
        self._socket.close()
