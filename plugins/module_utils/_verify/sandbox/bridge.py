# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Watch the flows of a chassis' integration bridge, and pin its groups, over OpenFlow."""

from __future__ import annotations

import socket
from collections.abc import Collection, Mapping, Sequence
from contextlib import closing

from ..._base.packets import openflow, openflow_groups
from ..._base.packets.openflow_groups import Group
from ..._base.program.daemons import DaemonFailed
from .chassis import SandboxChassis
from .marked_packets import unmark_at_tunnels

MOST_BUCKETS = 256  # of a group that is read and pinned; so many fit into one message
_AT_ONCE = 500  # requests; more could fill the socket, because Open vSwitch stops reading while its replies wait


class Bridge:
    """Lets flows report their packets, and decides which bucket a group selects. ovn-controller notices neither."""

    def __init__(self, chassis: SandboxChassis) -> None:
        self._chassis = chassis
        self._connection = _Connection(chassis, openflow.VERSION, openflow.SUBSCRIBE)
        self._groups: dict[int, Group] = {}  # those that can be pinned, as ovn-controller has installed them
        self._options: dict[int, int] = {}  # of all groups that choose a backend or a route
        self._selected: dict[int, int] = {}

    def watch(self, cookies: Collection[int], options: Mapping[int, int]) -> None:
        """Let the flows with these cookies report their packets, and those that lead to a group with several buckets.

        :param options: by cookie, the number of backends or routes of each logical flow that can have several.
        """
        flows: list[openflow.Flow] = []
        for body in self._connection.exchange(openflow.LIST_FLOWS):
            flows += openflow.flows(body)
        self._learn_groups(flows, options)
        changes = list(unmark_at_tunnels(flows))
        for flow in flows:
            number = flow.group if flow.cookie in options else None
            if (flow.cookie in cookies or number in self._options) and flow.can_report:
                changes.append(flow.reporting(number or 0))
        if changes:
            self._connection.exchange(openflow.bundle(changes))
            self._chassis.clear_datapath()

    def _learn_groups(self, flows: Sequence[openflow.Flow], options: Mapping[int, int]) -> None:
        """Note the number of buckets of each group that chooses, and read those that are small enough to pin."""
        small = set()
        for flow in flows:
            if flow.cookie not in options or flow.group is None:
                continue
            if options[flow.cookie] > MOST_BUCKETS:
                self._options[flow.group] = options[flow.cookie]
            else:
                small.add(flow.group)
        for group in self._read_groups(sorted(small)):
            if group.selects_by_hash:
                self._groups[group.number] = group
                self._options[group.number] = len(group.buckets)

    def options(self, group: int) -> int:
        """Return the number of buckets of a group."""
        return self._options.get(group, 0)

    def select(self, indexes: Mapping[int, int]) -> None:
        """Let each group use one bucket: the one with the given index, or else the first."""
        before = self._selected
        self._selected = {number: indexes.get(number, 0) for number in self._groups}
        changed = []
        for number, index in self._selected.items():
            if before.get(number) != index:
                changed.append(self._groups[number].pinned(index))
        self._replace_groups(changed)

    def release(self) -> None:
        """Let the groups select among all buckets again, by their own methods."""
        self._replace_groups([self._groups[number] for number in self._selected])
        self._selected = {}

    def reports(self) -> list[openflow.PacketIn]:
        """Wait until Open vSwitch responds, and return what the flows have reported since the last call."""
        self._connection.exchange(b"")
        reports = self._connection.reports
        self._connection.reports = []
        return reports

    def _read_groups(self, numbers: Sequence[int]) -> list[Group]:
        groups = []
        for start in range(0, len(numbers), _AT_ONCE):
            requests = b"".join(map(openflow_groups.request, numbers[start : start + _AT_ONCE]))
            for body in self._exchange_about_groups(requests):
                groups += openflow_groups.groups(body)
        return groups

    def _replace_groups(self, groups: Sequence[Group]) -> None:
        if groups:
            self._exchange_about_groups(openflow_groups.replace(groups))
            self._chassis.clear_datapath()

    def _exchange_about_groups(self, messages: bytes) -> list[bytes]:
        """Use a new connection each time, because Open vSwitch closes an idle one."""
        with closing(_Connection(self._chassis, openflow_groups.VERSION, openflow_groups.HELLO)) as connection:
            return connection.exchange(messages)

    def close(self) -> None:
        """Disconnect."""
        self._connection.close()


class _Connection:
    """A connection with one version of OpenFlow. It connects at its first use, and then sends `greeting`."""

    def __init__(self, chassis: SandboxChassis, version: int, greeting: bytes) -> None:
        self._chassis = chassis
        self._version = version
        self._greeting = greeting
        self._socket = socket.socket(socket.AF_UNIX)
        self._input = self._socket.makefile("rb")
        self._is_connected = False
        self.reports: list[openflow.PacketIn] = []

    def exchange(self, messages: bytes) -> list[bytes]:
        """Send messages, wait until Open vSwitch has handled them, and return the parts of the requested lists."""
        self._socket.settimeout(max(self._chassis.left, 0.001))
        lists: list[bytes] = []
        try:
            if not self._is_connected:
                self._socket.connect(self._chassis.openflow)
                self._is_connected = True
                messages = self._greeting + messages
            self._socket.sendall(messages + openflow.message(openflow.BARRIER_REQUEST, version=self._version))
            while True:
                _version, kind, length, _xid = openflow.HEADER.unpack(self._read(openflow.HEADER.size))
                body = self._read(length - openflow.HEADER.size)
                if kind == openflow.BARRIER:
                    return lists
                if kind == openflow.ERROR:
                    raise DaemonFailed(
                        f"ovs-vswitchd rejects an OpenFlow message ({body[:64].hex()})",
                        remedy="report this, and set answer_by to simulation",
                    )
                if kind == openflow.LIST:
                    lists.append(body)
                elif kind == openflow.EXTENSION and openflow.is_report(body):
                    self.reports.append(openflow.PacketIn.parse(body))
                elif kind == openflow.ECHO:
                    self._socket.sendall(openflow.message(openflow.ECHO + 1, body, self._version))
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
