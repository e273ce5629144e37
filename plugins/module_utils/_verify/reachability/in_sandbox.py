# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send the packets of expectations through a sandbox."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import closing
from dataclasses import replace
from ipaddress import ip_address
from itertools import chain
from typing import NamedTuple, Optional

from ..._base.ovsdb.client import Client
from ..._base.packets.frames import request as resolution
from ..._base.program.daemons import Daemons
from ..._ovn.graph.ports import Network, Row
from ..._ovn.graph.routers import reachable
from ..._ovn.southbound.wait import synchronise
from ..sandbox.conversation import ConversationResult, Question, finish
from ..sandbox.fewer_chassis import merge_chassis
from ..sandbox.flow_reports import FlowReport
from ..sandbox.hosts import Population
from ..sandbox.other_placements import remove_chassis
from ..sandbox.placement import Layout, SiteBindings, layout
from ..sandbox.sandbox import Sandbox
from ..sandbox.site import CompiledSite
from ..trace.addressing import destination_of
from ..trace.causes import unannounced
from ..trace.chassis_rules import ChassisRules
from .expect import DENY, Check
from .needed_hosts import FOREIGN, NeededHosts
from .observation import observation
from .placements import Placements, Round
from .rule import Observation

_NO_PORT = "0e:04:00:00:00:01"  # a MAC address
_ORDINARY = {"op": "update", "table": "Logical_Switch_Port", "row": {"type": ""}}
_GATEWAYS = ("chassisredirect", "l3gateway")


class Tester(NamedTuple):
    """Sends the packets of expectations through a sandbox.

    :param site: where ports are in the running site, if there is one.
    :param failed: chassis that do not run.
    :param is_limited: whether to refuse packets that need many chassis.
    """

    daemons: Daemons
    programs: Mapping[str, str]
    schema: str
    databases: CompiledSite
    site: Optional[SiteBindings] = None
    failed: Collection[str] = ()
    is_limited: bool = False

    def observe(self, checks: Sequence[Check]) -> list[list[Observation]]:
        """Return what packets show for each expectation, on each of its paths."""
        with (
            closing(self.databases.client("OVN_Northbound")) as northbound,
            closing(self.databases.client("OVN_Southbound")) as southbound,
        ):
            network = Network(southbound, northbound)
            needed = NeededHosts(northbound, network, checks)
            ports = needed.ports()
            foreign = [name for name in ports if network.port(name, "to")["type"] in FOREIGN]
            if foreign:  # the sandbox has no other zone and no hardware switch, so it connects their hosts itself
                northbound.transact([{**_ORDINARY, "where": [["name", "==", name]]} for name in foreign])
                synchronise(northbound, "sb", lambda: self.databases.client("OVN_Southbound"))
                network = Network(southbound, northbound)
            rules = ChassisRules(southbound, network)
            placements = Placements(rules, network, checks)
            usual = self._layout(northbound, southbound, network, [*ports, *placements.residents], checks)
            usual = placements.with_tunnels(usual)

            def send(daemons: Daemons, places: Layout, asked: Sequence[Check]) -> Round:
                with closing(Sandbox(daemons, self.programs, self.schema, self.databases, places)) as sandbox:
                    answers = ask(sandbox, northbound, southbound, places, asked, needed)
                observer = _Observer(network, places, needed, foreign, self.site, self.failed)
                seen = {}
                for check, of_check in zip(asked, answers):
                    seen[check] = [observer.observation(check, answer) for answer in of_check]
                return Round(places, seen)

            others = []
            for other in placements.others(usual):
                with self.daemons.inner() as inner:
                    others.append(send(inner, other, list(placements.reasons)))
                remove_chassis(southbound)
            last = send(self.daemons, usual, checks)  # its chassis remain, for later traces
            return [placements.joined(check, last, others) for check in checks]

    def _layout(
        self, northbound: Client, southbound: Client, network: Network, ports: list[str], checks: Sequence[Check]
    ) -> Layout:
        """Return the chassis that the packets need, with the ports of each."""
        switches = [network.port(check.request.sender, "from")["datapath"] for check in checks]
        within = reachable(network, switches, through_physical=True)
        places = layout(southbound, network, ports, self.site, self.failed, within=within)
        on_paths: list[str] = []
        gateways: set[str] = set()
        for check in checks:
            on_paths += [check.request.sender, *check.via]
            gateways.update(_gateways(network, check))
        merge_chassis(northbound, places, on_paths, gateways, self.is_limited)
        return places


class _Observer(NamedTuple):
    """Adds to the results of a sandbox what is different in the site.

    :param foreign: the ports that lead to another zone or a hardware switch in the site, and to a host in the sandbox.
    """

    network: Network
    places: Layout
    needed: NeededHosts
    foreign: Collection[str]
    site: Optional[SiteBindings]
    failed: Collection[str]

    def observation(self, check: Check, answer: ConversationResult) -> Observation:
        """Return what the packets on one path have shown."""
        answer = self._without_mirror_sinks(check, answer)
        last = answer.end[-1] if answer.end else None
        is_unused = bool(last and last.next_hop and self.needed.is_unused(last.outport, last.next_hop))
        seen = observation(self.network, answer, is_unused)
        if seen.passes:
            return replace(seen, limits=self._limits(answer))
        foreign_port = self._foreign_port(check, seen, last)
        if foreign_port:
            doubt = f"the sandbox cannot show how another zone or a hardware switch handles packets of {foreign_port}"
            return replace(seen, doubt=doubt)
        if seen.is_evident:
            return seen
        return replace(seen, obstacle=self._obstacle(check))

    def _without_mirror_sinks(self, check: Check, answer: ConversationResult) -> ConversationResult:
        """Leave out the ports that only get copies of packets for other hosts."""
        if not answer.arrived:
            return answer
        sinks = set(self.network.mirrors.values()) - {answer.answered_by, *check.via}
        return replace(answer, arrived=[port for port in answer.arrived if port not in sinks])

    def _limits(self, answer: ConversationResult) -> list[str]:
        """Return why a request that has arrived in the sandbox may not arrive in the site."""
        limits = []
        for port in answer.arrived:
            is_workload = port not in self.foreign and self.network.port(port, "to")["type"] == ""
            if is_workload and self.site and port in self.site.unbound:
                limits.append(f"{port} is bound to no chassis, so no host receives the packet there")
        for port in answer.arrived:
            if port in self.foreign:
                limits.append(f"{port} leads to another zone or a hardware switch, whose rules are not tested")
        for guess in chain.from_iterable(self.needed.guesses):
            if guess.port == answer.answered_by and guess.address in answer.destinations:
                limits.append(
                    f"no port lists {guess.address}; the sandbox assumes that the host at {guess.port} has it"
                )
                break
        return limits

    def _foreign_port(self, check: Check, seen: Observation, last: Optional[FlowReport]) -> Optional[str]:
        """Return the port to another zone or a hardware switch at which the sandbox can have lost a packet."""
        of_routers = [row["logical_port"] for row in _rows(self.network, check.via) if row["type"] in FOREIGN]
        if last and last.port in self.foreign:
            return of_routers[0] if of_routers else last.port
        if of_routers and not seen.is_evident:
            return str(of_routers[0])
        return None

    def _obstacle(self, check: Check) -> str:
        """Return which chassis on the path has failed, or lacks a physical network; empty if none does."""
        ports = [check.request.sender, *check.via]
        if check.request.to:
            ports.append(check.request.to)
        without_host = _is_off(self.places, *ports)
        if without_host:
            return without_host
        gateways = _gateways(self.network, check)
        for gateway in gateways:
            chassis = self.places.homes.get(gateway)
            if chassis in self.failed:
                return f"the gateway {gateway} is on {chassis}, which has failed"
        return self._missing_bridge_mapping(ports, gateways or ports)

    def _missing_bridge_mapping(self, ports: Sequence[str], exits: Sequence[str]) -> str:
        """Return which physical network of the `ports` the chassis of all `exits` lack; empty if there is none."""
        if not self.site:
            return ""
        mappings = self.site.networks
        homes = dict.fromkeys(self.places.homes[port] for port in exits if port in self.places.homes)
        chassis = [name for name in homes if name in mappings]
        if not chassis:
            return ""
        for row in _rows(self.network, ports):
            physical = row["options"].get("network_name")
            if row["type"] == "localnet" and not any(physical in mappings[name] for name in chassis):
                return f"{' and '.join(chassis)} has no bridge mapping for the physical network {physical}"
        return ""


def _rows(network: Network, names: Iterable[str]) -> list[Row]:
    """Return the rows of the ports that exist."""
    return [row for row in map(network.find, names) if row]


def _gateways(network: Network, check: Check) -> list[str]:
    """Return the gateways of the routers on the path of a packet."""
    gateways = []
    for port in check.via:
        gateways += [row["logical_port"] for row in _rows(network, [port, f"cr-{port}"]) if row["type"] in _GATEWAYS]
    return list(dict.fromkeys(gateways))


def ask(
    sandbox: Sandbox,
    northbound: Client,
    southbound: Client,
    places: Layout,
    checks: Sequence[Check],
    needed: NeededHosts,
) -> list[list[ConversationResult]]:
    """Return what happens to the packets of each expectation, on each of its paths."""
    network = Network(southbound, northbound)
    if claim(sandbox, network, places):
        network = Network(southbound, northbound)
    answers: dict[Check, list[ConversationResult]] = {check: [] for check in checks}
    questions: dict[Check, Question] = {}
    by_gateway: dict[Optional[str], list[Check]] = {}
    for check, of_check in answers.items():
        without_host = _is_off(places, check.request.sender, check.request.to)
        if without_host:
            of_check.append(ConversationResult(reason=without_host, was_sent=False))
            continue
        questions[check] = _question(network, places, check)
        for gateway in _routers(network, check):
            by_gateway.setdefault(gateway, []).append(check)

    # Hosts have one router at a time, and an address is at one port at a time.
    earlier_hosts = None
    for gateway, using_gateway in by_gateway.items():
        for turn in needed.turns(using_gateway):
            if earlier_hosts not in (None, turn.hosts):
                sandbox.forget_neighbors()
                claim(sandbox, network, places)  # a sender can have taken the address of a virtual port
            earlier_hosts = turn.hosts
            # a sender does not ask itself
            asked = [check for check in turn.checks if not turn.is_at_sender(check, questions[check].destination)]
            hosts = Population(northbound, network, places, turn.hosts, gateway).hosts()
            for check, of_check in zip(asked, sandbox.examine(hosts, [questions[check] for check in asked])):
                answers[check] += of_check

    for check, of_check in answers.items():
        _name_silent_balancers(northbound, check, of_check)
    return [answers[check] for check in checks]


def _name_silent_balancers(northbound: Client, check: Check, answers: list[ConversationResult]) -> None:
    """Add to the reason of an unanswered ARP request if it was for a load balancer that OVN does not announce."""
    for answer in answers:
        if answer.unresolved and check.request.to:
            answer.reason = "; ".join(filter(None, [answer.reason, unannounced(northbound, check.request.to)]))


def _routers(network: Network, check: Check) -> list[Optional[str]]:
    """Return the router ports that the sender uses.

    If nothing tells which of several, a packet that must not pass tries each.
    """
    request = check.request
    if check.expect == DENY and not request.gateway and not check.mac:
        routers = network.routers(network.port(request.sender, "from")["datapath"])
        if len(routers) > 1:
            return [port["logical_port"] for port, _addresses in routers]
    return [request.gateway]


def _is_off(places: Layout, *ports: Optional[str]) -> str:
    """Return why one of the ports has no host; empty if all have one."""
    for port in filter(None, ports):
        chassis = places.failed.get(places.host_port(port))
        if chassis:
            return f"{port} is on {chassis}, which has failed"
    return ""


def claim(sandbox: Sandbox, network: Network, places: Layout) -> bool:
    """Let the parents of virtual ports announce their addresses, as keepalived does. Return whether there are any."""
    has_claimed = False
    for name, parent in places.others.items():
        if parent in places.failed:
            continue
        row = network.port(name, "to")
        if row["type"] != "virtual":
            continue
        address = row["options"]["virtual-ip"]
        mac = network.addresses(network.port(parent, "to"))[0].mac
        vlan = places.parents[parent].vlan if parent in places.parents else None
        sandbox.wire.send(parent, resolution(mac, address, address).frame(vlan).pack())
        has_claimed = True
    if has_claimed:
        finish(sandbox.wire)
        sandbox.settle()
    return has_claimed


def _question(network: Network, places: Layout, check: Check) -> Question:
    request = check.request
    port = places.host_port(request.sender)
    if request.protocol == "dhcp":
        return Question(port, None, "ff02::1:2" if request.ip_version == 6 else "255.255.255.255", "dhcp")
    sender = network.port(request.sender, "from")
    sender_addresses = network.addresses(sender)
    destination, _version = destination_of(network, request, sender_addresses)
    source = request.source
    if not source and sender_addresses and sender["type"] == "virtual":  # its host also has other addresses
        source = sender_addresses[0].ip
    return Question(
        sender=port,
        source=str(ip_address(source)) if source else None,
        destination=destination,
        protocol=request.protocol,
        destination_port=request.destination_port,
        source_mac=request.source_mac.lower() if request.source_mac else None,
        forced_mac=check.mac or _NO_PORT,
    )
