# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send the packets of expectations through a copy of the network."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import closing
from dataclasses import replace
from ipaddress import ip_address
from typing import NamedTuple, Optional

from ..._base.ovsdb.client import Client
from ..._base.packets.frames import request as resolution
from ..._base.program.daemons import Daemons
from ..._ovn.graph.ports import Network
from ..._ovn.graph.routers import reachable
from ..._ovn.southbound.wait import synchronise
from ..copy.conversation import ConversationResult, Question, finish
from ..copy.fewer_chassis import merge_chassis
from ..copy.hosts import Population
from ..copy.network_copy import NetworkCopy
from ..copy.placement import Layout, SiteBindings, layout
from ..copy.site import CompiledSite
from ..trace.addressing import destination_of
from ..trace.causes import unannounced
from .expect import DENY, Check
from .needed_hosts import FOREIGN, NeededHosts
from .observation import observation
from .rule import Observation

_NO_PORT = "0e:04:00:00:00:01"  # a MAC address
_ORDINARY = {"op": "update", "table": "Logical_Switch_Port", "row": {"type": ""}}
_GATEWAYS = ("chassisredirect", "l3gateway")


class Tester(NamedTuple):
    """Sends the packets of expectations through a copy.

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
            if foreign:  # the copy has no other zone and no hardware switch, so it connects their hosts itself
                northbound.transact([{**_ORDINARY, "where": [["name", "==", name]]} for name in foreign])
                synchronise(northbound, "sb", lambda: self.databases.client("OVN_Southbound"))
                network = Network(southbound, northbound)
            within = reachable(
                network,
                [network.port(check.request.sender, "from")["datapath"] for check in checks],
                through_physical=True,
            )
            places = layout(southbound, network, ports, self.site, self.failed, within=within)
            gateways = {name for check in checks for name in _gateways(network, check)}
            merge_chassis(
                northbound,
                places,
                [port for check in checks for port in (check.request.sender, *check.via)],
                gateways,
                self.is_limited,
            )
            with closing(NetworkCopy(self.daemons, self.programs, self.schema, self.databases, places)) as twin:
                answers = ask(twin, northbound, southbound, places, checks, needed)
            return [
                [self._observation(network, places, needed, foreign, check, one) for one in some]
                for check, some in zip(checks, answers)
            ]

    def _observation(
        self,
        network: Network,
        places: Layout,
        needed: NeededHosts,
        foreign: Collection[str],
        check: Check,
        answer: ConversationResult,
    ) -> Observation:
        # they only get copies for other hosts
        sinks = {*network.mirrors.values()} - {answer.answered_by, *check.via} if answer.arrived else ()
        answer = replace(answer, arrived=[port for port in answer.arrived if port not in sinks])
        last = answer.end[-1] if answer.end else None
        seen = observation(
            network, answer, bool(last and last.next_hop and needed.is_unused(last.outport, last.next_hop))
        )
        workloads = [port for port in answer.arrived if port not in foreign and network.port(port, "to")["type"] == ""]
        limits = [
            f"{port} is bound to no chassis, so no host receives the packet there"
            for port in workloads
            if self.site and port in self.site.unbound
        ]
        limits += [
            f"{port} leads to another zone or a hardware switch, whose rules are not tested"
            for port in answer.arrived
            if port in foreign
        ]
        guessed = [
            guess
            for some in needed.guesses
            for guess in some
            if guess.port == answer.answered_by and guess.address in answer.destinations
        ]
        limits += [
            f"no port lists {guess.address}; the copy assumes that the host at {guess.port} has it"
            for guess in guessed[:1]
        ]
        if seen.passes:
            return replace(seen, limits=limits)
        port = last and (last.outport if last.flow["pipeline"] == "egress" else last.inport)
        beyond = [name for name in check.via if (row := network.find(name)) and row["type"] in FOREIGN]  # of routers
        if port in foreign or (beyond and not seen.is_evident):
            return replace(
                seen,
                doubt=(
                    "the copy cannot show how another zone or a hardware switch handles the packets of "
                    f"{(*beyond, port)[0]}"
                ),
            )
        return seen if seen.is_evident else replace(seen, obstacle=self._obstacle(network, places, check))

    def _obstacle(self, network: Network, places: Layout, check: Check) -> str:
        """Return which chassis on the path has failed, or lacks a physical network; empty if none does."""
        ports, gateways = (
            [check.request.sender, *check.via, *filter(None, [check.request.to])],
            _gateways(network, check),
        )
        failed = [
            f"the gateway {name} is on {places.homes[name]}, which has failed"
            for name in gateways
            if places.homes.get(name) in self.failed
        ]
        if (off := _is_off(places, *ports)) or failed:
            return off or failed[0]
        site = self.site.networks if self.site else {}
        homes = [
            name
            for name in dict.fromkeys(places.homes[port] for port in gateways or ports if port in places.homes)
            if name in site
        ]
        physical = [
            row["options"].get("network_name")
            for name in ports
            if (row := network.find(name)) and row["type"] == "localnet"
        ]
        missing = [name for name in physical if homes and not any(name in site[home] for home in homes)]
        return f"{' and '.join(homes)} has no bridge mapping for the physical network {missing[0]}" if missing else ""


def _gateways(network: Network, check: Check) -> list[str]:
    """Return the gateways of the routers on the path of a packet."""
    rows = (network.find(name) for port in check.via for name in (port, f"cr-{port}"))
    return [*dict.fromkeys(row["logical_port"] for row in rows if row and row["type"] in _GATEWAYS)]


def ask(
    twin: NetworkCopy,
    northbound: Client,
    southbound: Client,
    places: Layout,
    checks: Sequence[Check],
    needed: NeededHosts,
) -> list[list[ConversationResult]]:
    """Return what happens to the packets of each expectation, on each of its paths."""
    network = Network(southbound, northbound)
    if claim(twin, network, places):
        network = Network(southbound, northbound)
    answers: dict[Check, list[ConversationResult]] = {check: [] for check in checks}
    questions, groups = dict[Check, Question](), dict[Optional[str], list[Check]]()
    for check, found in answers.items():
        if reason := _is_off(places, check.request.sender, check.request.to):
            found.append(ConversationResult(reason=reason, was_sent=False))
            continue
        questions[check] = _question(network, places, check)
        for gateway in _routers(network, check):
            groups.setdefault(gateway, []).append(check)
    for gateway, some in groups.items():  # hosts have one router at a time, and an address is at one port at a time
        for turn in range(max(map(len, needed.guesses), default=1)):
            guessed = [guesses[turn % len(guesses)] for guesses in needed.guesses]
            if turn:
                twin.forget_neighbors()
            # a sender does not ask itself
            own = {(guess.port, guess.address) for guess, guesses in zip(guessed, needed.guesses) if guesses[1:]}
            asked = [check for check in some if (check.request.sender, questions[check].destination) not in own]
            hosts = Population(northbound, network, places, [*needed.external(asked), *guessed], gateway).hosts()
            for check, found in zip(asked, twin.examine(hosts, [questions[check] for check in asked])):
                answers[check] += found
    for check, found in answers.items():
        for answer in (answer for answer in found if answer.unresolved and check.request.to):
            answer.reason = "; ".join(filter(None, [answer.reason, unannounced(northbound, check.request.to or "")]))
    return [answers[check] for check in checks]


def _routers(network: Network, check: Check) -> Iterator[Optional[str]]:
    """Return the router ports that the sender uses.

    If nothing tells which of several, a packet that must not pass tries each.
    """
    request = check.request
    routers = (
        network.routers(network.port(request.sender, "from")["datapath"])
        if check.expect == DENY and not request.gateway and not check.mac
        else []
    )
    yield from (row["logical_port"] for row, dummy in routers) if len(routers) > 1 else [request.gateway]


def _is_off(places: Layout, *ports: Optional[str]) -> str:
    """Return why one of the ports has no host; empty if all have one."""
    failed = ((port, places.failed.get(places.others.get(port, port))) for port in ports if port)
    return next((f"{port} is on {chassis}, which has failed" for port, chassis in failed if chassis), "")


def claim(twin: NetworkCopy, network: Network, places: Layout) -> bool:
    """Let the parents of virtual ports announce their addresses, as keepalived does. Return whether there are any."""
    rows = {name: network.port(name, "to") for name, parent in places.others.items() if parent not in places.failed}
    virtual = [(row, places.others[name]) for name, row in rows.items() if row["type"] == "virtual"]
    for row, parent in virtual:
        address, mac = row["options"]["virtual-ip"], network.addresses(network.port(parent, "to"))[0].mac
        twin.wire.send(
            parent, resolution(mac, address, address).frame(places.parents.get(parent, ("", None))[1]).pack()
        )
    if virtual:
        finish(twin.wire)
        twin.settle()
    return bool(virtual)


def _question(network: Network, places: Layout, check: Check) -> Question:
    request, name = check.request, places.others.get(check.request.sender, check.request.sender)
    if request.protocol == "dhcp":
        return Question(name, None, "ff02::1:2" if request.ip_version == 6 else "255.255.255.255", "dhcp")
    sender = network.port(request.sender, "from")
    own = network.addresses(sender)
    destination, dummy = destination_of(network, request, own)
    # its host also has other addresses
    source = request.source or (own[0].ip if own and sender["type"] == "virtual" else None)
    mac = request.source_mac and request.source_mac.lower()
    return Question(
        name,
        source and str(ip_address(source)),
        destination,
        request.protocol,
        request.destination_port,
        "",
        mac,
        check.mac or _NO_PORT,
    )
