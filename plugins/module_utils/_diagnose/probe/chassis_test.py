# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of one chassis in a test: listen, send if the sender is here, ask the hosts, and report."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, suppress
from typing import Any, Optional

from ..._base.program.run import Run
from ..._deploy.ovs.conntrack import fill
from . import packet_sockets, socket_holder, switch
from .neighbor_queries import QueriedHost, Questions, host_of
from .places import PHYSICAL, TUNNEL, WORKLOAD, ListenPoint, Row, listen, open_places
from .probe import ATTEMPT, SMALL, Probe
from .send import PacketInjector
from .workload import WorkloadConnections, workload_of

_REPEAT = 1.5  # seconds after which a server has repeated its answer, if the handshake does not end


def _has_answered_attempt(place: ListenPoint) -> bool:
    requests, answers = (place.passed((ATTEMPT,), (kind,), kind == "request") for kind in ("request", "answered"))
    return bool({one["number"] for one in requests} & {one["number"] for one in answers})


class ChassisTest:
    """One run of the module `packet_test`.

    :param interfaces: all of Open vSwitch.
    """

    def __init__(self, run: Run, params: Mapping[str, Any], probe: Probe, interfaces: Sequence[Row]) -> None:
        self._run, self._params, self._probe, self._interfaces = run, params, probe, interfaces
        self._hosts = {
            given.get("parent") or name: host_of(given)
            for name, given in params["hosts"].items()
            if given.get("address") and given.get("mac")
        }
        self._result: Row = {
            "answered": None,
            "size": 0,
            "watched": params["watch"],
            "own": [],
            "workloads": {},
            "began": time.time(),
        }
        self._places: list[ListenPoint] = []
        self._limited = 0

    def begin(self) -> None:
        """Begin to listen."""
        params = self._params
        self._places = open_places(
            self._run, self._interfaces, {params["from"], *params["ports"]}, params["networks"], self._probe
        )
        self._limited = switch.limited(self._run, self._interfaces)

    def pause(self) -> None:
        """Let the sockets listen until a later task calls `resume`."""
        places = [[place.kind, place.interface, bool(place.ear), sorted(place.wanted)] for place in self._places]
        socket_holder.keep(
            self._probe.number,
            [place.ear for place in self._places if place.ear],
            [places, self._limited, self._result["began"]],
        )

    def resume(self) -> None:
        """Read what has passed since `pause`."""
        ears, (places, self._limited, self._result["began"]) = socket_holder.take(self._probe.number)
        self._places = [
            ListenPoint(kind, interface, ears.pop(0) if listens else None, set(wanted))
            for kind, interface, listens, wanted in places
        ]
        listen(self._places, self._probe, 0)

    def observe(self) -> None:
        """Only listen for some seconds."""
        listen(self._places, self._probe, self._params["seconds"])

    def send(self, bridges: switch.Bridges) -> bool:
        """Send the packets, and return whether this chassis can."""
        params, probe, questions = self._params, self._probe, self._questions(bridges)
        own = [
            place for place in self._places if place.ear and (place.port == params["from"] or self._is_entrance(place))
        ]
        entry = self._entry(own)
        if not entry:
            return False
        with ExitStack() as stack:
            connections = self._connect(stack, own[0])
            sender = PacketInjector(bridges, probe, self._places, own, entry)
            size = sender.send(
                params["count"], params["seconds"], own[0].mtu, lambda: not connections or connections.is_done()
            )
            self._result.update(size=size, own=sorted(connections.results().values()) if connections else [])
        if own[0].kind == WORKLOAD:
            own[0].wanted.add(probe.source)
        questions.addresses(own, probe.vlan)
        if "answered" not in self._result["own"]:
            self._call_back(questions, own)
        replies = {
            one["role"] for place in own for one in place.passed((*SMALL, "large"), ("answered", "too_big"), False)
        }
        self._result["answered"] = "large" in replies
        if params["watch"] and listen(
            self._places, probe, params["watch"], lambda: any(map(_has_answered_attempt, own))
        ):
            listen(self._places, probe, _REPEAT, lambda: False)
        return True

    def _is_entrance(self, place: ListenPoint) -> bool:
        return place.kind == PHYSICAL and place.interface["bridge"] == self._params["entrance"]

    def _entry(self, own: Sequence[ListenPoint]) -> Optional[Mapping[str, Any]]:
        """Return the interface from which the packets seem to come.

        If the bridge has several, as a bond does, they begin behind it.
        """
        devices = [place for place in own if place.kind == WORKLOAD or place.interface["type"] != "internal"] or own
        if len(devices) < 2 or own[0].kind == WORKLOAD:
            return devices[0].interface if devices else None
        patches = (one for one in self._interfaces if one["port"].get("ovn-localnet-port") == self._params["from"])
        return next((one for one in patches if one["bridge"] != self._params["entrance"]), None)

    def _connect(self, stack: ExitStack, place: ListenPoint) -> Optional[WorkloadConnections]:
        """Let the sender open connections, if it is a namespace that sends them through its port."""
        probe = self._probe
        workload = (
            workload_of(self._run, place.interface)
            if self._params["look_inside"] and place.kind == WORKLOAD and probe.vlan is None
            else None
        )
        with suppress(OSError):  # the workload has just ended
            if workload:
                found = self._result["workloads"][place.port] = workload.describe(
                    self._run, probe, probe.destination, 0
                )
                route = found["route"]
                can_bind = self._params["bind"] and any(
                    address.partition("/")[0] == probe.source for address in found["addresses"]
                )
                source = probe.source if can_bind else route["source"]
                if route["device"] == found["device"] and source and probe.protocol != "sctp":
                    return stack.enter_context(WorkloadConnections(workload, probe, source))
        return None

    def _call_back(self, questions: Questions, own: Sequence[ListenPoint]) -> None:
        """Ping the sender with the address of the receiver."""
        probe, asked = self._probe, []
        for place in own:
            host = self._hosts.get(place.port)
            macs = [place.mac_of(address) for address in sorted(place.wanted - {probe.destination})]
            if not host and self._params["call_back"] and macs and macs[0]:
                host = QueriedHost(probe.source, macs[0], vlan=probe.vlan)
            if host:
                questions.ping(place, host, probe.destination, probe.destination_mac)
                asked.append(place)
        questions.wait_for_replies(asked)

    def ask(self, bridges: switch.Bridges) -> None:
        """Ask the hosts that have received packets but not accepted them all."""
        questions, silent = self._questions(bridges), []
        for place in self._places:
            requests = place.passed(SMALL, ("request",), False)
            accepted = {one["number"] for one in place.passed(SMALL, ("answered",), True)}
            if place.kind in (WORKLOAD, PHYSICAL) and any(one["number"] not in accepted for one in requests):
                silent.append((place, requests[0]))
        for place, request in silent:
            host = self._hosts.get(place.port)
            place.wanted |= {host.address if host else request["destination"]} if place.kind == WORKLOAD else set()
            questions.addresses([place], request["vlan"])
            self._look_at_receiver(questions, place, request)
        # Packets do not leave before OVN has the MAC address of the next hop.
        questions.addresses([place for place in self._places if place.kind == PHYSICAL and not place.packets])

    def _look_at_receiver(self, questions: Questions, place: ListenPoint, request: Row) -> None:
        host = self._hosts.get(place.port)
        workload = (
            workload_of(self._run, place.interface)
            if self._params["look_inside"] and host and request["vlan"] is None
            else None
        )
        with suppress(OSError):  # the workload has just ended
            if workload:
                found = workload.describe(self._run, self._probe, request["source"], (request["ports"] or (0, 0))[1])
                self._result["workloads"].setdefault(place.port, found)
        if host and not place.passed(SMALL, ("answered", "refused"), True):
            questions.ping(place, host, request["source"], request["source_mac"])
            questions.wait_for_replies([place])

    def _questions(self, bridges: switch.Bridges) -> Questions:
        return Questions(bridges, self._probe, self._places, self._params["vlans"])

    def report(self) -> Row:
        """Return the result of the module."""
        listen(self._places, self._probe, 0)
        for place in self._places:
            place.is_complete = not place.ear or not packet_sockets.overflowed(place.ear)
        shown = [{**place.to_result(), "traces": dict(self._traces(place))} for place in self._places]
        has_userspace = switch.is_userspace(self._run)
        is_userspace = has_userspace and any(place.ear for place in self._places)
        return {
            **self._result,
            "places": [place for place in shown if place["kind"] in (WORKLOAD, PHYSICAL)],
            "tunnels": [place for place in shown if place["kind"] not in (WORKLOAD, PHYSICAL)],
            "ended": time.time(),
            "connections": fill(self._run, has_userspace),
            "limited": max(switch.limited(self._run, self._interfaces) - self._limited, 0),
            "userspace": is_userspace,
            "wrong_checksums": is_userspace and switch.rejects_checksums(self._run),
        }

    def _traces(self, place: ListenPoint) -> Iterator[tuple[str, Optional[Row]]]:
        """Yield what Open vSwitch does with the last request and the last answer that entered it at a place."""
        for kind in ("request", "answered") if place.kind != TUNNEL else ():
            for packet in place.passed(SMALL, (kind,), True)[-1:]:
                has_left = any(
                    one["number"] == packet["number"]
                    for other in self._places
                    for one in other.passed(SMALL, (kind,), False)
                )
                yield kind, switch.trace(self._run, self._interfaces, place.interface, packet, not has_left)
