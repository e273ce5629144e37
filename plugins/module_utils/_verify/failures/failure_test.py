# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the gateways of a twin fail, one at a time, and measure which services continue."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import NamedTuple, Optional

from ..._base.ovsdb.client import Client, Select
from ..._base.program.daemons import DaemonFailed
from ..._ovn.graph.routers import UplinkPort
from ..._ovn.southbound.read import HA_CHASSIS, HA_GROUPS, candidates, native_rows
from ..copy.conversation import ConversationResult, Question
from ..copy.ip_stack import Host
from ..copy.network_copy import NetworkCopy
from ..copy.placement import Layout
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


class FailureTest:
    """The failures of a twin.

    :param hosts: those of the twin, to which the clients in the physical networks are added.
    :param homes: the chassis of each workload.
    :param taken: addresses that belong to OVN.
    :param far: an address that does not, by IP version.
    :param patience: the seconds after which a service that still does not answer has ended.
    :param inside: the chassis and physical networks that are an uplink through the host.
    """

    def __init__(
        self,
        twin: NetworkCopy,
        southbound: Client,
        places: Layout,
        hosts: Mapping[str, list[Host]],
        homes: Mapping[str, str],
        taken: Collection[str],
        far: Mapping[int, str],
        patience: float,
        inside: Collection[tuple[str, str]],
    ) -> None:
        self._twin, self._southbound, self._places, self._hosts, self._homes = twin, southbound, places, hosts, homes
        self._taken, self._far, self._patience, self._inside = taken, far, patience, inside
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
        possible = {service: self._possible(service) for service in services}
        found = {service: ServiceState(service) for service in services}
        for first, last in ((0, 1), (1, None)):
            asked = [
                (service, *attempt)
                for service, some in possible.items()
                if not found[service].answers
                for attempt in some[first:last]
            ]
            for (service, chosen, questions), answer in zip(
                asked, self._ask_all(self._examine, [questions for _service, _chosen, questions in asked])
            ):
                if not found[service].answers and (answer.connects or not first):
                    found[service], self._questions[chosen] = (
                        self._outcome(chosen, answer) if answer.connects else judge(chosen, answer),
                        questions,
                    )
        self._before = {outcome.service: outcome for outcome in found.values() if outcome.answers}
        return [*found.values()]

    def test(self, failure: Failure) -> list[ServiceState]:
        """Let a chassis fail or lose a network, and return what happens to the services.

        Afterwards, all is as before.
        """
        chassis, network = failure
        services = [*self._before]
        if network:
            self._twin.lose_network(chassis, network)
        else:
            self._twin.stop_chassis(chassis)
            # A workload that fails itself says nothing about the path to the outside, if there is another one behind
            # the router.
            lost = [
                service for service in services if not service.address and self._homes[service.workloads[0]] == chassis
            ]
            others = {service.uplink.router for service in services if not service.address and service not in lost}
            services = [service for service in services if service not in lost or service.uplink.router not in others]
        found = self._wait(services, failure)
        for outcome in found:
            if not outcome.answers:
                outcome.reason = self._reason(outcome, failure)
            else:
                self._behind_host(outcome)
        if network:
            self._twin.regain_network(chassis, network)
        else:
            self._twin.continue_chassis(chassis)
        self._restore()
        return found

    def _behind_host(self, outcome: ServiceState) -> None:
        """Correct a service that has left an uplink through the host.

        The twin has one physical network for all chassis, and no host with addresses.
        """
        service, old, new = outcome.service, self._before[outcome.service].gateway, outcome.gateway
        if old == new or not any((chassis, service.uplink.physical) in self._inside for chassis in (old, new)):
            return
        outcome.answers = not service.address
        if service.address:
            outcome.reason = (
                f"{service.uplink.physical} goes through the host, "
                f"so clients must change from the address of {old} to that of {new}"
            )
        else:
            outcome.reason = f"open connections break, since packets now leave with the address of {new}"

    def _wait(self, services: Sequence[GatewayService], failure: Failure) -> list[ServiceState]:
        """Ask until OVN has noticed the failure and all services answer, or until time is up.

        On a busy machine, time can be up before the daemons have reacted. So the last round begins after both.
        """
        # Without BFD sessions to next hops, OVN never notices that a physical network is lost.
        patience = 0.0 if failure.network and not native_rows(self._southbound, _SESSIONS)[0] else self._patience
        start, found, was_noticed = time.monotonic(), dict[GatewayService, ServiceState](), bool(failure.network)
        while services:
            is_noticed = bool(failure.network) or self._twin.has_noticed()
            waited = time.monotonic() - start
            seconds = waited if found else 0.0
            for service, answer in zip(services, self._ask(services)):
                if not (answer.connects and service in found and found[service].answers):
                    outcome = found[service] = self._outcome(service, answer, seconds)
                    # A failover can end before the first probe does. A service that has left the chassis was still
                    # interrupted.
                    if (
                        outcome.answers
                        and not outcome.seconds
                        and self._before[service].gateway == failure.chassis != outcome.gateway
                    ):
                        outcome.seconds = max(round(time.monotonic() - start, 1), 0.1)
            if waited >= patience + (0 if was_noticed else RETURN) or (
                is_noticed and all(outcome.answers for outcome in found.values())
            ):
                break
            was_noticed = is_noticed
        return [*found.values()]

    def _ask(self, services: Iterable[GatewayService]) -> list[ConversationResult]:
        return self._ask_all(self._twin.ask_at_once, [self._questions[service] for service in services])

    def _examine(self, hosts: Mapping[str, list[Host]], questions: Sequence[Question]) -> list[ConversationResult]:
        return [answer for (answer,) in self._twin.examine(hosts, questions, each_way=False)]

    def _ask_all(
        self, ask: Callable[..., list[ConversationResult]], groups: Sequence[Sequence[Question]]
    ) -> list[ConversationResult]:
        """Return one answer for each group of questions: one that does not connect, if there is one."""
        answers = iter(ask(self._hosts, [question for group in groups for question in group]))
        return [min([*islice(answers, len(group))], key=lambda answer: answer.connects) for group in groups]

    def _restore(self) -> None:
        """Wait until each service answers through the same gateway as before the failure."""
        end = time.monotonic() + RETURN
        self._twin.ask(self._hosts, [])  # until the chassis know each other again
        while not all(
            answer.connects and self._gateway(one.service) == one.gateway
            for one, answer in zip(self._before.values(), self._ask(self._before))
        ):
            if time.monotonic() > end:
                raise DaemonFailed("the gateways do not work as before, although the failure is over")

    def _reason(self, outcome: ServiceState, failure: Failure) -> str:
        """Return why a service has ended."""
        service, (failed, lost) = outcome.service, failure
        if lost:
            is_gateway = self._before[service].gateway == failed
            return (
                f"{failed} stays the gateway, since OVN does not check physical networks"
                if is_gateway
                else outcome.reason
            )
        if {self._homes.get(name) for name in service.workloads} == {failed}:
            return f"the workload is on {failed}"
        chassis, ports, groups, members = native_rows(self._southbound, _CHASSIS, _BOUND, HA_GROUPS, HA_CHASSIS)
        names, rows = {row["_uuid"]: row["name"] for row in chassis}, {row["_uuid"]: row for row in members}
        left = {place.name: place.networks for place in self._places.chassis if place.name != failed}
        for port in (row for row in ports if row["logical_port"] in service.gateways):
            active = names.get(port["chassis"] or "")
            gateways = [
                one["name"]
                for group in groups
                if group["_uuid"] == port["ha_chassis_group"]
                for one in candidates(group, rows, names)
            ]
            if active == failed and not left.keys() & gateways:
                is_spread = len(self._questions[service]) > 1
                return (
                    f"ECMP still uses the route through {failed}"
                    if is_spread
                    else "the router has no other gateway chassis"
                )
            if len(left) == 1 and len(gateways) > 1:
                return (
                    f"{next(iter(left))} is the only chassis left, "
                    "and stops since it assumes that it has lost its own links; use a third chassis"
                )
            if (
                active in left
                and port["logical_port"].removeprefix("cr-") == service.uplink.port
                and service.uplink.physical not in left[active]
            ):
                return f"{active} is now the gateway, and has no bridge for {service.uplink.physical}"
        return outcome.reason

    def _outcome(self, service: GatewayService, answer: ConversationResult, seconds: float = 0.0) -> ServiceState:
        if not answer.connects:
            return ServiceState(service, reason=answer.doubt or answer.reason)
        return ServiceState(service, True, round(seconds, 1), self._gateway(service))

    def _gateway(self, service: GatewayService) -> Optional[str]:
        """Return the chassis through which a service has answered.

        One chassis of the twin can have the workloads of several.
        """
        found = (self._twin.sender(self._places.others.get(port, port), mac) for port, mac in service.exits)
        chassis = next(filter(None, found), None)
        here = [
            name
            for place in self._places.chassis
            if place.name == chassis
            for name in place.ports
            if name in service.workloads
        ]
        return self._homes[here[0]] if here else chassis

    def _port(self, uplink: UplinkPort) -> str:
        return self._places.others.get(uplink.localnet, uplink.localnet)

    def _client(self, uplink: UplinkPort) -> dict[int, str]:
        """Add a host outside that uses the router as its gateway, and return its addresses by IP version.

        For a full network, it is far away.
        """
        port, interfaces, found = self._port(uplink), list[str](), dict[int, str]()
        hosts = self._hosts[port]
        taken = {*self._taken, *(address for host in hosts for address in host.own)}
        routers = [address for address in uplink.addresses if address.network is not None and not address.is_link_local]
        for router in routers:
            network = router.network
            free = next(
                (str(network[-index]) for index in range(2, network.size) if str(network[-index]) not in taken), None
            )
            interfaces += [f"{free}/{network.prefixlen}"] if free else []
            found.setdefault(network.version, free or self._far.get(network.version, ""))
        number = len(self._clients)
        mac, gateways = f"0e:02:00:00:{number >> 8:02x}:{number & 255:02x}", [str(router.ip) for router in routers]
        hosts.append(Host(mac, interfaces, gateways, self._places.networks[port][1]))
        return found

    def _possible(self, service: GatewayService) -> list[tuple[GatewayService, list[Question]]]:
        """Return the ways in which a service or a substitute can prove that it works, each with the questions that must
        all connect.
        """
        client = self._clients[service.uplink.port].get(service.version)
        if service.address:
            return [
                (service, [Question(self._port(service.uplink), client, service.address, *request)])
                for request in service.requests
            ]
        return [
            (one, [Question(one.workloads[0], None, to, *request) for to in destinations])
            for destinations in filter(None, (service.destinations, [client] if client else []))
            for one in (service, *service.substitutes)
            for request in service.requests
        ]
