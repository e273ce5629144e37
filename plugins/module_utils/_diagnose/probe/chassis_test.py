# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of one chassis in a test: listen, send if the sender is here, query the hosts, and report."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from contextlib import ExitStack, suppress
from typing import Any, Optional

from ..._base.program.run import Run
from . import flow_trace, packet_sockets, socket_holder, switch
from .neighbor_queries import NeighborQueries, QueriedHost, hosts_by_interface
from .places import ListenPoint, listen, numbers_of, open_places
from .probe import Probe
from .records import ANY_SMALL, OWN_ANSWERED, PacketKind, PacketRole, PlaceKind, SeenPacket, WorkloadSettings
from .send import PacketInjector
from .workload import WorkloadConnections, workload_of

Row = Mapping[str, Any]
_REPEAT = 1.5  # seconds after which a server has repeated its answer, if the handshake does not end


class ChassisTest:
    """One run of the `internal_packet_test` module.

    :param interfaces: all of Open vSwitch.
    """

    def __init__(self, run: Run, params: Row, probe: Probe, interfaces: Sequence[Row]) -> None:
        self._run = run
        self._params = params
        self._probe = probe
        self._interfaces = interfaces
        self._hosts = hosts_by_interface(params["hosts"])
        self._places: list[ListenPoint] = []
        self._limited_before = 0
        # These become the results with the same names.
        self._answered: Optional[bool] = None
        self._size = 0
        self._own: list[str] = []
        self._replied = False
        self._workloads: dict[str, WorkloadSettings] = {}

    def begin(self) -> None:
        """Begin to listen."""
        ports = {self._params["from"], *self._params["ports"]}
        self._places = open_places(self._run, self._interfaces, ports, self._params["networks"], self._probe)
        self._limited_before = switch.limited(self._run, self._interfaces)

    def pause(self) -> None:
        """Let the sockets listen until a later task calls `resume`."""
        places = [
            {
                "kind": place.kind.value,
                "interface": place.interface,
                "has_capture": bool(place.capture),
                "wanted": sorted(place.wanted),
            }
            for place in self._places
        ]
        captures = [place.capture for place in self._places if place.capture]
        state = {"places": places, "limited": self._limited_before}
        socket_holder.keep(self._probe.number, captures, state)

    def resume(self) -> None:
        """Read what has passed since `pause`."""
        captures, state = socket_holder.take(self._probe.number)
        self._limited_before = state["limited"]
        for place in state["places"]:
            capture = captures.pop(0) if place["has_capture"] else None
            self._places.append(
                ListenPoint(PlaceKind(place["kind"]), place["interface"], capture, set(place["wanted"]))
            )
        listen(self._places, self._probe, 0)

    def observe(self) -> None:
        """Only listen for some seconds."""
        listen(self._places, self._probe, self._params["seconds"])

    def send(self, bridges: switch.Bridges) -> bool:
        """Send the packets, and return whether this chassis can."""
        at_sender = [place for place in self._places if place.capture and self._is_at_sender(place)]
        entry = self._entry(at_sender)
        if not entry:
            return False
        self._inject(PacketInjector(bridges, self._probe, self._places, at_sender, entry), at_sender[0])
        self._query_sender(self._queries(bridges), at_sender)
        self._answered = any(
            place.leaving([PacketRole.LARGE], PacketKind.ANSWERED, PacketKind.TOO_BIG) for place in at_sender
        )
        if self._params["watch"]:
            self._watch(at_sender)
        return True

    def _is_at_sender(self, place: ListenPoint) -> bool:
        if place.port == self._params["from"]:
            return True
        return place.kind is PlaceKind.PHYSICAL and place.interface["bridge"] == self._params["entrance"]

    def _entry(self, at_sender: Sequence[ListenPoint]) -> Optional[Row]:
        """Return the interface from which the packets seem to come.

        If the bridge of a physical network has several, as a bond does, they begin behind it.
        """
        if not at_sender:
            return None
        if at_sender[0].kind is PlaceKind.WORKLOAD:
            return at_sender[0].interface
        external = [place for place in at_sender if place.interface["type"] != "internal"]
        devices = external or at_sender
        if len(devices) == 1:
            return devices[0].interface
        for interface in self._interfaces:
            is_patch = interface["port"].get("ovn-localnet-port") == self._params["from"]
            if is_patch and interface["bridge"] != self._params["entrance"]:
                return interface
        return None

    def _inject(self, injector: PacketInjector, sender: ListenPoint) -> None:
        """Send the test packets, while the sender opens connections itself if it can."""
        with ExitStack() as stack:
            connections = self._connect(stack, sender)
            is_done = connections.is_done if connections else lambda: True
            self._size = injector.send(self._params["count"], self._params["seconds"], sender.mtu, is_done)
            if connections:
                self._own = sorted(connections.results().values())
                self._replied = connections.has_reply()

    def _connect(self, stack: ExitStack, place: ListenPoint) -> Optional[WorkloadConnections]:
        """Let the sender open connections, if it is a namespace that sends them through its port."""
        probe = self._probe
        if not self._params["look_inside"] or place.kind is not PlaceKind.WORKLOAD or probe.vlan is not None:
            return None
        workload = workload_of(self._run, place.interface)
        if not workload:
            return None
        with suppress(OSError):  # the workload has just ended
            settings = workload.describe(self._run, probe, probe.destination, 0)
            self._workloads[place.port] = settings
            can_bind = self._params["bind"] and settings.has_address(probe.source)
            source = probe.source if can_bind else settings.route.source
            if settings.route.device == settings.device and source and probe.protocol != "sctp":
                return stack.enter_context(WorkloadConnections(workload, probe, source))
        return None

    def _query_sender(self, queries: NeighborQueries, at_sender: Sequence[ListenPoint]) -> None:
        """Resolve the address of the sender. Unless it has connected itself, ping it as the receiver."""
        probe = self._probe
        if at_sender[0].kind is PlaceKind.WORKLOAD:
            at_sender[0].wanted.add(probe.source)
        queries.resolve(at_sender, probe.vlan)
        if OWN_ANSWERED in self._own:
            return
        pinged = []
        for place in at_sender:
            host = self._hosts.get(place.port) or self._sender_outside(place)
            if host:
                queries.ping(place, host, probe.destination, probe.destination_mac)
                pinged.append(place)
        queries.wait_for_replies(pinged)

    def _sender_outside(self, place: ListenPoint) -> Optional[QueriedHost]:
        """Return a sender outside OVN, with the MAC address of the next hop to it, if it is to be called back."""
        next_hops = place.wanted - {self._probe.destination}
        if not self._params["call_back"] or not next_hops:
            return None
        mac = place.mac_of(min(next_hops))
        return QueriedHost(self._probe.source, mac, vlan=self._probe.vlan) if mac else None

    def _watch(self, at_sender: Sequence[ListenPoint]) -> None:
        """Wait until an attempt of the sender itself has an answer, and then whether the server repeats it."""

        def has_answer() -> bool:
            return any(_has_answered_attempt(place) for place in at_sender)

        if listen(self._places, self._probe, self._params["watch"], has_answer):
            listen(self._places, self._probe, _REPEAT)

    def query_receivers(self, bridges: switch.Bridges) -> None:
        """Look into the workloads that have received packets, and query the hosts that have not accepted them all."""
        queries = self._queries(bridges)
        silent = [place for place in self._places if _has_unaccepted_request(place)]
        for place in silent:
            request = place.leaving(ANY_SMALL, PacketKind.REQUEST)[0]
            host = self._hosts.get(place.port)
            if place.kind is PlaceKind.WORKLOAD:
                place.wanted.add(host.address if host else request.destination)
            queries.resolve([place], request.vlan)
            if host and not place.entering(ANY_SMALL, PacketKind.ANSWERED, PacketKind.REFUSED):
                queries.ping(place, host, request.source, request.source_mac)
                queries.wait_for_replies([place])
        for place in self._places:
            requests = place.leaving(ANY_SMALL, PacketKind.REQUEST)
            if requests and place.port in self._hosts:
                self._look_into_receiver(place, requests[0])
        # Packets do not leave before OVN has the MAC address of the next hop.
        uplinks = [place for place in self._places if place.kind is PlaceKind.PHYSICAL]
        queries.resolve([place for place in uplinks if self._params["always_resolve"] or not place.packets])

    def _look_into_receiver(self, place: ListenPoint, request: SeenPacket) -> None:
        if not self._params["look_inside"] or request.vlan is not None:
            return
        workload = workload_of(self._run, place.interface)
        if workload:
            with suppress(OSError):  # the workload has just ended
                settings = workload.describe(self._run, self._probe, request.source, request.destination_port)
                self._workloads.setdefault(place.port, settings)

    def _queries(self, bridges: switch.Bridges) -> NeighborQueries:
        return NeighborQueries(bridges, self._probe, self._places, self._params["vlans"])

    def report(self) -> dict[str, Any]:
        """Return the result of the module."""
        listen(self._places, self._probe, 0)
        for place in self._places:
            place.is_complete = not place.capture or not packet_sockets.overflowed(place.capture)
        places = [self._place_result(place) for place in self._places if not place.kind.is_tunnel]
        tunnels = [self._place_result(place) for place in self._places if place.kind.is_tunnel]
        is_userspace = switch.is_userspace(self._run) and any(place.capture for place in self._places)
        return {
            "answered": self._answered,
            "size": self._size,
            "watched": self._params["watch"],
            "own": self._own,
            "replied": self._replied,
            "workloads": {port: settings.to_result() for port, settings in self._workloads.items()},
            "places": places,
            "tunnels": tunnels,
            "ended": time.time(),
            "limited": max(switch.limited(self._run, self._interfaces) - self._limited_before, 0),
            "userspace": is_userspace,
            "wrong_checksums": is_userspace and switch.rejects_checksums(self._run),
        }

    def _place_result(self, place: ListenPoint) -> dict[str, Any]:
        """Return a place, and what Open vSwitch does with the last request and the last answer that entered there."""
        traces = {}
        for kind in (PacketKind.REQUEST, PacketKind.ANSWERED):
            packets = place.entering(ANY_SMALL, kind)
            if packets and place.kind is not PlaceKind.TUNNEL:
                packet = packets[-1]
                trace = flow_trace.trace(self._run, self._interfaces, place.interface, packet, self._is_lost(packet))
                traces[kind.value] = trace.to_result() if trace else None
        return {**place.to_result(), "traces": traces}

    def _is_lost(self, packet: SeenPacket) -> bool:
        """Return whether a packet that has entered Open vSwitch has not left it again."""
        return not any(packet.number in numbers_of(place.leaving(ANY_SMALL, packet.kind)) for place in self._places)


def _has_answered_attempt(place: ListenPoint) -> bool:
    requests = place.entering([PacketRole.ATTEMPT], PacketKind.REQUEST)
    answers = place.leaving([PacketRole.ATTEMPT], PacketKind.ANSWERED)
    return bool(numbers_of(requests) & numbers_of(answers))


def _has_unaccepted_request(place: ListenPoint) -> bool:
    """Return whether a host behind an interface has received a small packet, and has not answered it."""
    if place.kind.is_tunnel:
        return False
    requests = place.leaving(ANY_SMALL, PacketKind.REQUEST)
    answers = place.entering(ANY_SMALL, PacketKind.ANSWERED)
    return bool(numbers_of(requests) - numbers_of(answers))
