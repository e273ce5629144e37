# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test expectations about packets in a twin."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import closing
from typing import Optional

from .._addresses import host
from .._network._ports import Network, is_address
from .._ovsdb._client import Client, Select
from .._packets._frames import request as resolution
from .._program._daemons import Daemons
from .._southbound._read import native_rows
from .._trace._addressing import Request, destination_of
from .._trace._causes import unannounced
from .._trace._verdict import ANSWERED, DELIVERED, DROPPED, REJECTED
from .._twin._conversation import Answer, Question, finish
from .._twin._hosts import ExternalHost, Population, next_hops
from .._twin._placement import Bindings, Layout, layout
from .._twin._site import Site
from .._twin._twin import Twin
from ._expect import Check
from ._reachability import Observation

_BALANCERS = Select("Load_Balancer", (), ("vips",))
_GROUPS = Select("Forwarding_Group", (), ("vip", "child_port"))
_NAT = Select("NAT", (), ("external_ip", "logical_ip"))


class Tester:
    """Sends the packets of expectations through a twin.

    :param site: where ports are in the running site, if there is one.
    :param failed: chassis that do not run.
    """

    def __init__(
        self, daemons: Daemons, programs: Mapping[str, str], schema: str, databases: Site, site: Optional[Bindings] = None, failed: Collection[str] = ()
    ) -> None:
        self._daemons, self._programs, self._schema, self._databases, self._site, self._failed = daemons, programs, schema, databases, site, failed

    def observe(self, checks: Sequence[Check]) -> list[Observation]:
        """Return what packets show for each expectation."""
        with closing(self._databases.client("OVN_Northbound")) as northbound, closing(self._databases.client("OVN_Southbound")) as southbound:
            network = Network(southbound, northbound)
            places = layout(southbound, network, _needed(northbound, network, checks), self._site, self._failed)
            with closing(Twin(self._daemons, self._programs, self._schema, self._databases, places)) as twin:
                answers = ask(twin, northbound, southbound, places, checks)
            return [_observation(answer, self._limits(network, answer)) for answer in answers]

    def _limits(self, network: Network, answer: Answer) -> list[str]:
        """Return what is different in the running site."""
        ports = [port for port in answer.arrived if self._site and port not in self._site.chassis and network.port(port, "to")["type"] == ""]
        return [*(f"{port} is bound to no chassis, so no host receives the packet there" for port in ports), *filter(None, [answer.doubt])]


def ask(twin: Twin, northbound: Client, southbound: Client, places: Layout, checks: Sequence[Check]) -> list[Answer]:
    """Return what happens to the packets of each expectation."""
    network = Network(southbound, northbound)
    if claim(twin, network, places):
        network = Network(southbound, northbound)
    answers = {check: Answer(reason=reason) for check in checks if (reason := _is_off(places, check.request.sender, check.target))}
    answers.update((check, Answer(doubt="no host of the copy uses the address of another one")) for check in checks if _is_false(network, check.request))
    for gateway in {check.request.gateway for check in checks}:  # hosts have one at a time
        some = [check for check in checks if check.request.gateway == gateway and check not in answers]
        hosts = Population(northbound, network, places, _strangers(some), gateway).hosts()
        answers.update(zip(some, twin.ask(hosts, [_question(network, places, check) for check in some])))
    for check, answer in answers.items():
        if answer.unresolved and check.request.to:
            answer.reason = "; ".join(filter(None, [answer.reason, unannounced(northbound, check.request.to)]))
    return [answers[check] for check in checks]


def _is_off(places: Layout, *ports: Optional[str]) -> str:
    """Return why one of the ports has no host; empty if all have one."""
    failed = ((port, places.failed.get(places.others.get(port, port))) for port in ports if port)
    return next((f"{port} is on {chassis}, which has failed" for port, chassis in failed if chassis), "")


def _is_false(network: Network, request: Request) -> bool:
    """Return whether the sender uses the IP address of its port with another MAC address."""
    own = network.addresses(network.port(request.sender, "from"))
    used = {address.mac.lower() for address in own if request.source in (None, address.ip)}
    return bool(request.source_mac and used and request.source_mac.lower() not in used)


def claim(twin: Twin, network: Network, places: Layout) -> bool:
    """Let the parents of virtual ports announce their addresses, as keepalived does. Return whether there are any."""
    rows = {name: network.port(name, "to") for name, parent in places.others.items() if parent not in places.failed}
    virtual = [(row, places.others[name]) for name, row in rows.items() if row["type"] == "virtual"]
    for row, parent in virtual:
        address, mac = row["options"]["virtual-ip"], network.addresses(network.port(parent, "to"))[0].mac
        twin.wire.send(parent, resolution(mac, address, address).frame(places.parents.get(parent, ("", None))[1]).pack())
    if virtual:
        finish(twin.wire)
        twin.settle()
    return bool(virtual)


def _needed(northbound: Client, network: Network, checks: Sequence[Check]) -> list[str]:
    """Return the ports that can send, forward or receive the packets."""
    balancers, nats, groups = native_rows(northbound, _BALANCERS, _NAT, _GROUPS)
    translated = [(host(vip), host(backend)) for row in balancers for vip, text in row["vips"].items() for backend in text.split(",")]
    translated += [(row["external_ip"], row["logical_ip"]) for row in nats]
    ends = [end for check in checks for end in (check.request.sender, check.request.to) if end]
    reached = {end for end in ends if is_address(end)}
    forwarding = next_hops(northbound) if reached else set()
    found = dict.fromkeys([*(end for end in ends if end not in reached), *(port for row in groups if row["vip"] in reached for port in row["child_port"])])
    while True:
        behind = {after for before, after in translated if before in reached} - reached
        if not behind:
            break
        reached |= behind
    for row in network.load():
        wanted = reached | forwarding if row["type"] == "" else reached
        addresses = [row["options"].get("virtual-ip"), *(address.ip for address in network.addresses(row))]
        if network.datapath(row["datapath"])[1] == "switch" and not wanted.isdisjoint(addresses):
            found[row["logical_port"]] = None
    return list(found)


def _strangers(checks: Sequence[Check]) -> Iterator[ExternalHost]:
    """Return the hosts that OVN need not know: given senders, and addresses to which packets go."""
    for request in dict.fromkeys(check.request for check in checks):
        if request.source:
            yield ExternalHost(request.source, request.source_mac, request.sender)
        if request.to and is_address(request.to):
            yield ExternalHost(request.to)


def _question(network: Network, places: Layout, check: Check) -> Question:
    request, name = check.request, places.others.get(check.request.sender, check.request.sender)
    if request.protocol == "dhcp":
        return Question(name, None, "ff02::1:2" if request.ip_version == 6 else "255.255.255.255", "dhcp")
    sender = network.port(request.sender, "from")
    own = network.addresses(sender)
    destination, dummy = destination_of(network, request, own)
    source = request.source or (own[0].ip if own and sender["type"] == "virtual" else None)  # its host also has other addresses
    return Question(name, source, destination, request.protocol, request.destination_port)


def _observation(answer: Answer, limits: list[str]) -> Observation:
    verdict = DELIVERED if answer.arrived else ANSWERED if answer.connects else REJECTED if "rejected" in answer.reason else DROPPED
    return Observation(answer.connects, verdict, answer.arrived, answer.answered_by, answer.reason, limits, bool(answer.doubt))
