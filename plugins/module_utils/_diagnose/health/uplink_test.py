# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resolve next hops through the uplinks of this chassis, with ARP and neighbor discovery.

The requests have the MAC address of their interface, and no address of a router. So no switch or neighbor learns
anything about a router, and OVN learns nothing from the replies. Some next hops ignore such requests. Only then does
the active gateway send the request that its router would send.
"""

from __future__ import annotations

import select
import socket
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack
from typing import NamedTuple, Optional

from ..._base.addresses import link_local
from ..._base.errors import TaskError
from ..._base.ovsdb.client import Client, Select
from ..._base.packets.frames import Frame, Resolution, request
from ..._deploy.ovs.controller_status import LocalStatus, Row, mappings
from ..probe.filter import for_frames
from ..probe.packet_sockets import CapturedFrame, frames, open_capture, overflowed
from ..probe.switch import Bridges
from .records import HopQuery, HopReply

_WAITS = (0.2, 0.3, 0.5, 1.0)  # seconds after each request
_TO_THE_HOST = "02:00:5e:00:53:02"  # the sender at an internal port, whose own address is that of the receiver


class _Listener(NamedTuple):
    network: str
    interface: Row
    capture: socket.socket


class UplinkTest(ExitStack):
    """One test of the uplinks.

    :param is_active: tells whether this chassis has a gateway port at this moment.
    """

    def __init__(self, local: LocalStatus, queries: Sequence[HopQuery], is_active: Callable[[str], bool]) -> None:
        super().__init__()
        self._local = local
        self._queries = queries
        self._is_active = is_active
        self._bridges = self.enter_context(Bridges())
        self._listeners: list[_Listener] = []
        self._obstacles: dict[str, str] = {}  # by physical network
        self._macs: dict[str, set[str]] = {query.key: set() for query in queries}
        self._sources: dict[str, set[str]] = {query.key: set() for query in queries}  # the MAC addresses that asked

    def run(self, attempts: int = len(_WAITS)) -> dict[str, HopReply]:
        """Return the reply to each query, by its key."""
        for network in {query.network for query in self._queries}:
            self._listen_to(network)
        for seconds in _WAITS[:attempts]:
            self._ask(self._unanswered(), seconds, as_router=False)
        for seconds in _WAITS[:attempts]:
            own = [query for query in self._unanswered() if self._may_ask_as_router(query)]
            self._ask(own, seconds, as_router=True)
        for listener in self._listeners:
            if overflowed(listener.capture):
                self._obstacles[listener.network] = f"{listener.interface['name']} has too much ARP and ICMP traffic"
        return {query.key: self._reply(query) for query in self._queries}

    def _listen_to(self, network: str) -> None:
        bridge = mappings(self._local.external_ids).get(network)
        for interface in self._local.interfaces:
            if interface["bridge"] != bridge or not _is_in_use(interface):
                continue
            if interface["type"] not in ("", "system", "internal"):
                self._obstacles[network] = f"{interface['name']} has the type {interface['type']}"
                continue
            try:
                capture = self.enter_context(open_capture(interface["name"], for_frames((), 0)))
            except OSError as e:
                self._obstacles[network] = f"packets of {interface['name']} cannot be captured: {e.strerror}"
            else:
                self._listeners.append(_Listener(network, interface, capture))

    def _interfaces(self, query: HopQuery) -> Iterator[Row]:
        for listener in self._listeners:
            vlans = listener.interface["vlans"]
            if listener.network == query.network and (vlans is None or query.vlan in vlans):
                yield listener.interface

    def _unanswered(self) -> list[HopQuery]:
        return [query for query in self._queries if not self._macs[query.key] and any(self._interfaces(query))]

    def _may_ask_as_router(self, query: HopQuery) -> bool:
        """Return whether a request of the router leaves its MAC address at the switch port where it is."""
        uplinks = [interface for interface in self._interfaces(query) if interface["type"] != "internal"]
        is_one_port = len(uplinks) <= 1 or all(interface["lacp_current"] for interface in uplinks)
        return bool(query.router_ip) and is_one_port and self._is_active(query.gateway_port)

    def _ask(self, queries: Sequence[HopQuery], seconds: float, as_router: bool) -> None:
        """Send one request for each query, and wait for the replies."""
        for query in queries:
            for interface in self._interfaces(query):
                if as_router:
                    self._send(query, interface, request(query.router_mac, query.router_ip, query.address))
                else:
                    self._send(query, interface, _request_of_host(query, interface))
        deadline = time.monotonic() + seconds
        while not all(self._macs[query.key] for query in queries):
            left = max(deadline - time.monotonic(), 0)
            select.select([listener.capture for listener in self._listeners], [], [], left)
            for listener in self._listeners:
                for frame in frames(listener.capture):
                    self._receive(listener, frame)
            if not left:
                return

    def _send(self, query: HopQuery, interface: Row, resolution: Resolution) -> None:
        tag = None if query.vlan in (0, interface["untagged_vlan"]) else query.vlan
        self._sources[query.key].add(resolution.mac)
        self._bridges.transmit(interface, resolution.frame(tag).pack())

    def _receive(self, listener: _Listener, captured: CapturedFrame) -> None:
        frame = Frame.parse(captured.data)
        reply = _resolution_in(frame)
        if reply is None or reply.is_request:
            return
        vlan = captured.vlan or frame.vlan or listener.interface["untagged_vlan"] or 0
        key = HopQuery(listener.network, vlan, reply.ip).key
        if reply.to_mac not in self._sources.get(key, ()):  # it does not show that requests get through
            return
        self._macs[key].add(reply.mac)

    def _reply(self, query: HopQuery) -> HopReply:
        uplinks = [interface["name"] for interface in self._interfaces(query) if interface["type"] != "internal"]
        return HopReply(
            macs=sorted(self._macs[query.key]),
            interfaces=sorted(uplinks),
            asked_as_router=query.router_mac in self._sources[query.key],
            obstacle=self._obstacles.get(query.network, ""),
        )


def has_port(southbound: Client, chassis: str, port: str) -> bool:
    """Return whether a chassis is known to have claimed a port."""
    try:
        rows, bindings = southbound.select(
            Select("Chassis", (("name", "==", chassis),), ("_uuid",)),
            Select("Port_Binding", (("logical_port", "==", port),), ("chassis",)),
        )
    except TaskError:
        return False
    return bool(rows and bindings and bindings[0]["chassis"] == rows[0]["_uuid"])


def _is_in_use(interface: Row) -> bool:
    """Return whether the bridge sends packets through an interface that does not lead back to OVN."""
    if interface["type"] == "patch":
        return not any(key.startswith("ovn-") for key in interface["port"])
    # Without a MAC address, it is in another network namespace, and its state is unknown.
    is_down = interface["admin_state"] == "down" and interface["mac_in_use"]
    return (interface["ofport"] or 0) > 0 and not is_down and not interface["standby"]


def _request_of_host(query: HopQuery, interface: Row) -> Resolution:
    mac = interface["mac_in_use"]
    if interface["type"] == "internal" or not mac:
        mac = _TO_THE_HOST
    source = link_local(mac) if ":" in query.address else "0.0.0.0"
    return request(mac, source, query.address)


def _resolution_in(frame: Frame) -> Optional[Resolution]:
    try:
        return Resolution.parse(frame)
    except (IndexError, ValueError):  # a truncated packet
        return None
