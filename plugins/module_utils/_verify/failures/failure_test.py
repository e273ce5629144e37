# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the gateways of a sandbox fail, one at a time, and measure which services continue."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.client import Client, Select
from ..._base.program.daemons import DaemonFailed
from ..._ovn.failover import ADD_THIRD_CHASSIS
from ..._ovn.graph.routers import UplinkPort
from ..._ovn.southbound.read import HA_CHASSIS, HA_GROUPS, candidates, native_rows
from ..sandbox.conversation import ConversationResult, Question
from ..sandbox.ip_stack import Host
from ..sandbox.placement import Layout
from ..sandbox.sandbox import Sandbox
from .gateway_services import GatewayService

_CHASSIS = Select("Chassis", (), ("_uuid", "name"))
_SESSIONS = Select("BFD", (), ("_uuid",))
_BOUND = Select("Port_Binding", (), ("logical_port", "chassis", "ha_chassis_group"))
RETURN = 20.0  # seconds in which the gateways must notice that one of them has failed, or is back


class Failure(NamedTuple):
    """A chassis that fails, or only loses a physical network."""

    chassis: str
    network: Optional[str] = None


@dataclass
class ServiceState:
    """What has happened to a service.

    :param seconds: until it answered again.
    :param gateway: the chassis through which it answers.
    :param is_unknown: whether it does not answer, although nothing was seen to stop its packets.
    """

    service: GatewayService
    answers: bool = False
    seconds: float = 0.0
    gateway: Optional[str] = None
    reason: str = ""
    is_unknown: bool = False


class _Attempt(NamedTuple):
    """Questions that must all connect to prove that a service works.

    :param service: the service itself, or one of its substitutes.
    """

    service: GatewayService
    questions: list[Question]


class _GatewayPort(NamedTuple):
    """The port binding of a gateway, the chassis that it is bound to, and the chassis of its HA chassis group."""

    name: str
    active: Optional[str]
    candidates: list[str]


class FailureTest:
    """The failures of a sandbox.

    :param hosts: those of the sandbox, to which the clients in the physical networks are added.
    :param homes: the chassis of each workload.
    :param taken: addresses that belong to OVN.
    :param far: an address that does not, by IP version.
    :param patience: the seconds after which a service that still does not answer has ended.
    :param inside: the chassis and physical networks that are an uplink through the host.
    """

    def __init__(
        self,
        sandbox: Sandbox,
        southbound: Client,
        places: Layout,
        hosts: Mapping[str, list[Host]],
        homes: Mapping[str, str],
        taken: Collection[str],
        far: Mapping[int, str],
        patience: float,
        inside: Collection[tuple[str, str]],
    ) -> None:
        self._sandbox = sandbox
        self._southbound = southbound
        self._places = places
        self._hosts = hosts
        self._homes = homes
        self._taken = taken
        self._far = far
        self._patience = patience
        self._inside = inside
        self._clients: dict[str, dict[int, str]] = {}  # the addresses of the client behind each port of a router
        self._questions: dict[GatewayService, list[Question]] = {}
        self._before: dict[GatewayService, ServiceState] = {}

    def begin(
        self, services: Sequence[GatewayService], judge: Callable[[GatewayService, ConversationResult], ServiceState]
    ) -> list[ServiceState]:
        """Ask for all services while nothing has failed, and return the answers.

        Later questions are about those that answer.

        :param judge: returns why a service does not answer.
        """
        for uplink in dict.fromkeys(service.uplink for service in services):
            self._clients[uplink.port] = self._client(uplink)
        attempts = {service: self._attempts(service) for service in services}
        states = {service: ServiceState(service) for service in services}

        first_attempts = {service: possible[:1] for service, possible in attempts.items()}
        for service, attempt, answer in self._try(first_attempts):
            self._questions[attempt.service] = attempt.questions
            if answer.connects:
                states[service] = self._state(attempt.service, answer)
            else:
                states[service] = judge(attempt.service, answer)

        others = {service: possible[1:] for service, possible in attempts.items() if not states[service].answers}
        for service, attempt, answer in self._try(others):
            if answer.connects and not states[service].answers:
                self._questions[attempt.service] = attempt.questions
                states[service] = self._state(attempt.service, answer)

        self._before = {state.service: state for state in states.values() if state.answers}
        return list(states.values())

    def _try(
        self, attempts: Mapping[GatewayService, list[_Attempt]]
    ) -> list[tuple[GatewayService, _Attempt, ConversationResult]]:
        """Make all attempts at once, and return each with its service and its answer."""
        asked = []
        for service, of_service in attempts.items():
            asked += [(service, attempt) for attempt in of_service]
        answers = self._ask_all(self._examine, [attempt.questions for _service, attempt in asked])
        return [(service, attempt, answer) for (service, attempt), answer in zip(asked, answers)]

    def test(self, failure: Failure) -> list[ServiceState]:
        """Let a chassis fail or lose a network, and return what happens to the services.

        Afterwards, all is as before.
        """
        chassis, network = failure
        services = [*self._before]
        if network:
            self._sandbox.lose_network(chassis, network)
        else:
            self._sandbox.stop_chassis(chassis)
            services = self._without_lost_senders(services, chassis)
        states = self._wait(services, failure)
        for state in states:
            if state.answers:
                self._behind_host(state)
            else:
                state.reason = self._reason(state, failure)
        if network:
            self._sandbox.regain_network(chassis, network)
        else:
            self._sandbox.continue_chassis(chassis)
        self._restore()
        return states

    def _without_lost_senders(self, services: list[GatewayService], chassis: str) -> list[GatewayService]:
        """Leave out the workloads on a failed chassis if their router has others.

        They say nothing about its path to the outside.
        """
        outbound = [service for service in services if not service.address]
        lost = [service for service in outbound if self._homes[service.workloads[0]] == chassis]
        with_others = {service.uplink.router for service in outbound if service not in lost}
        return [service for service in services if service not in lost or service.uplink.router not in with_others]

    def _behind_host(self, state: ServiceState) -> None:
        """Correct a service that has left an uplink through the host.

        The sandbox has one physical network for all chassis, and no host with addresses.
        """
        service = state.service
        old = self._before[state.service].gateway
        new = state.gateway
        if old == new or not any((chassis, service.uplink.physical) in self._inside for chassis in (old, new)):
            return
        state.answers = not service.address
        if service.address:
            state.reason = (
                f"{service.uplink.physical} goes through the host, "
                f"so clients must change from the address of {old} to that of {new}"
            )
        else:
            state.reason = f"open connections break, since packets now leave with the address of {new}"

    def _wait(self, services: Sequence[GatewayService], failure: Failure) -> list[ServiceState]:
        """Ask until OVN has noticed the failure and all services answer, or until time is up.

        On a busy machine, time can be up before the daemons have reacted. So the last round begins after both.
        """
        # Without BFD sessions to next hops, OVN never notices that a physical network is lost.
        patience = 0.0 if failure.network and not native_rows(self._southbound, _SESSIONS)[0] else self._patience
        start = time.monotonic()
        states: dict[GatewayService, ServiceState] = {}
        was_noticed = bool(failure.network)
        while services:
            is_noticed = bool(failure.network) or self._sandbox.has_noticed()
            waited = time.monotonic() - start
            seconds = waited if states else 0.0
            for service, answer in zip(services, self._ask(services)):
                still_answers = answer.connects and service in states and states[service].answers
                if not still_answers:
                    states[service] = self._state(service, answer, seconds)
                    self._note_quick_failover(states[service], failure, start)
            if waited >= (patience if was_noticed else patience + RETURN):
                break
            if is_noticed and all(state.answers for state in states.values()):
                break
            was_noticed = is_noticed
        return list(states.values())

    def _note_quick_failover(self, state: ServiceState, failure: Failure, start: float) -> None:
        """Give a service that has left the failed chassis an interruption, even if it ended before the first probe."""
        has_moved = self._before[state.service].gateway == failure.chassis and state.gateway != failure.chassis
        if state.answers and has_moved and not state.seconds:
            state.seconds = max(round(time.monotonic() - start, 1), 0.1)

    def _ask(self, services: Iterable[GatewayService]) -> list[ConversationResult]:
        return self._ask_all(self._sandbox.ask_at_once, [self._questions[service] for service in services])

    def _examine(self, hosts: Mapping[str, list[Host]], questions: Sequence[Question]) -> list[ConversationResult]:
        return [answer for (answer,) in self._sandbox.examine(hosts, questions, each_path=False)]

    def _ask_all(
        self, ask: Callable[..., list[ConversationResult]], groups: Sequence[Sequence[Question]]
    ) -> list[ConversationResult]:
        """Return one answer for each group of questions: one that does not connect, if there is one."""
        answers = iter(ask(self._hosts, [question for group in groups for question in group]))
        return [min([*islice(answers, len(group))], key=lambda answer: answer.connects) for group in groups]

    def _restore(self) -> None:
        """Wait until each service answers through the same gateway as before the failure."""
        end = time.monotonic() + RETURN
        self._sandbox.ask(self._hosts, [])  # until the chassis know each other again
        while not self._works_as_before():
            if time.monotonic() > end:
                raise DaemonFailed("the gateways do not work as before, although the failure is over")

    def _works_as_before(self) -> bool:
        for before, answer in zip(self._before.values(), self._ask(self._before)):
            if not answer.connects or self._gateway(before.service) != before.gateway:
                return False
        return True

    def _reason(self, state: ServiceState, failure: Failure) -> str:
        """Return why a service has ended."""
        service = state.service
        if failure.network:
            if self._before[service].gateway == failure.chassis:
                return f"{failure.chassis} stays the gateway, since OVN does not check physical networks"
            return state.reason
        if {self._homes.get(name) for name in service.workloads} == {failure.chassis}:
            return f"the workload is on {failure.chassis}"
        for port in self._gateway_ports(service):
            reason = self._why_no_failover(service, port, failure.chassis)
            if reason:
                return reason
        return state.reason

    def _gateway_ports(self, service: GatewayService) -> list[_GatewayPort]:
        """Return the gateways of a service as they are now."""
        chassis, bindings, groups, members = native_rows(self._southbound, _CHASSIS, _BOUND, HA_GROUPS, HA_CHASSIS)
        names = {row["_uuid"]: row["name"] for row in chassis}
        groups_by_uuid = {row["_uuid"]: row for row in groups}
        members_by_uuid = {row["_uuid"]: row for row in members}
        ports = []
        for row in bindings:
            if row["logical_port"] not in service.gateways:
                continue
            group = groups_by_uuid.get(row["ha_chassis_group"])
            entries = candidates(group, members_by_uuid, names) if group else []
            active = names.get(row["chassis"] or "")
            ports.append(_GatewayPort(row["logical_port"], active, [entry["name"] for entry in entries]))
        return ports

    def _why_no_failover(self, service: GatewayService, port: _GatewayPort, failed: str) -> str:
        """Return why a gateway does not work after a chassis has failed; empty if nothing is known."""
        running = {place.name: place.networks for place in self._places.chassis if place.name != failed}
        if port.active == failed and running.keys().isdisjoint(port.candidates):
            if len(self._questions[service]) > 1:
                return f"ECMP still uses the route through {failed}"
            return "the router has no other gateway chassis"
        if len(running) == 1 and len(port.candidates) > 1:
            (last,) = running
            return (
                f"{last} is the only chassis left, "
                f"and stops since it assumes that it has lost its own links; {ADD_THIRD_CHASSIS}"
            )
        is_uplink = port.name.removeprefix("cr-") == service.uplink.port
        if is_uplink and port.active in running and service.uplink.physical not in running[port.active]:
            return f"{port.active} is now the gateway, and has no bridge for {service.uplink.physical}"
        return ""

    def _state(self, service: GatewayService, answer: ConversationResult, seconds: float = 0.0) -> ServiceState:
        if not answer.connects:
            return ServiceState(service, reason=answer.doubt or answer.reason)
        return ServiceState(service, True, round(seconds, 1), self._gateway(service))

    def _gateway(self, service: GatewayService) -> Optional[str]:
        """Return the chassis through which a service has answered.

        One chassis of the sandbox can have the workloads of several.
        """
        chassis = self._last_sender(service)
        for place in self._places.chassis:
            if place.name != chassis:
                continue
            for port in place.ports:
                if port in service.workloads:
                    return self._homes[port]
        return chassis

    def _last_sender(self, service: GatewayService) -> Optional[str]:
        """Return the chassis of the sandbox that has last sent packets of a service into a physical network."""
        for localnet, mac in service.exits:
            chassis = self._sandbox.sender(self._places.host_port(localnet), mac)
            if chassis:
                return chassis
        return None

    def _port(self, uplink: UplinkPort) -> str:
        return self._places.host_port(uplink.localnet)

    def _client(self, uplink: UplinkPort) -> dict[int, str]:
        """Add a host outside that uses the router as its gateway, and return its addresses by IP version.

        For a full network, it is far away.
        """
        port = self._port(uplink)
        hosts = self._hosts[port]
        taken = set(self._taken)
        for host in hosts:
            taken.update(host.ips)
        routers = [address for address in uplink.addresses if address.network is not None and not address.is_link_local]
        interfaces = []
        by_version: dict[int, str] = {}
        for router in routers:
            network = router.network
            free = _last_free(network, taken)
            if free:
                interfaces.append(f"{free}/{network.prefixlen}")
            by_version.setdefault(network.version, free or self._far.get(network.version, ""))
        number = len(self._clients)
        mac = f"0e:02:00:00:{number >> 8:02x}:{number & 255:02x}"
        hosts.append(Host(mac, interfaces, [str(router.ip) for router in routers], self._places.networks[port].vlan))
        return by_version

    def _attempts(self, service: GatewayService) -> list[_Attempt]:
        """Return how a service or a substitute can prove that it works, the best attempt first."""
        client = self._clients[service.uplink.port].get(service.version)
        attempts = []
        if service.address:
            for protocol, port in service.requests:
                question = Question(self._port(service.uplink), client, service.address, protocol, port)
                attempts.append(_Attempt(service, [question]))
            return attempts
        if service.destinations:
            attempts += _outbound_attempts(service, service.destinations)
        if client:
            attempts += _outbound_attempts(service, [client])
        return attempts


def _outbound_attempts(service: GatewayService, destinations: Sequence[str]) -> list[_Attempt]:
    attempts = []
    for sender in (service, *service.substitutes):
        for protocol, port in service.requests:
            questions = [Question(sender.workloads[0], None, to, protocol, port) for to in destinations]
            attempts.append(_Attempt(sender, questions))
    return attempts


def _last_free(network: Any, taken: Collection[str]) -> Optional[str]:
    """Return the highest host address of a `netaddr.IPNetwork` that is not taken."""
    for index in range(2, network.size):
        address = str(network[-index])
        if address not in taken:
            return address
    return None
