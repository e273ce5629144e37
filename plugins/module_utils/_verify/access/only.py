# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Expectations with `expect: only`: nobody but the senders can open a connection to the receivers."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain
from typing import NamedTuple, Optional

from ..._base.address_ranges import AddressRanges
from ..._base.addresses import subnet_of
from ..._base.errors import InvalidValue
from ..._base.ovsdb.client import Client
from ..._base.text import and_more, few
from ..._ovn.graph.names import INTERNET, LOAD_BALANCER
from ..._ovn.graph.ports import Row
from ..._ovn.values import InvalidPolicy, each_port
from ..proof.bdd import TooLarge
from ..reachability.arrivals import Service
from ..reachability.ends import Ends, chosen
from ..reachability.every_packet import FAILED, PROVEN, UNKNOWN
from ..reachability.expect import ANY, ONLY
from ..reachability.rule import SIMULATION
from ..trace.packet import PORTED
from .connections import Access, find_accesses
from .report import AccessReport
from .surroundings import Surroundings
from .target import Target, balancer_target, workloads_target


class _Admitted(NamedTuple):
    """The senders that an expectation names."""

    ports: set[str]
    addresses: AddressRanges
    has_internet: bool


def check_only(ends: Ends, entry: Row, number: int, deadline: float) -> list[Row]:
    """Return a result for the workloads among the receivers, and one for each load balancer."""
    where = f"expectations[{number}]"
    northbound = ends.network.northbound
    if northbound is None:
        raise InvalidValue(f"{ONLY} needs the Northbound", option=f"{where}.expect", remedy="set nb_remotes")
    service = _service(entry, where)
    senders = chosen(entry["from"], f"{where}.from")
    admitted = _admitted(ends, senders, f"{where}.from")
    versions = [entry["ip_version"]] if entry["ip_version"] else [4, 6]
    label = few(chain.from_iterable(senders.values()), 3)

    results = []
    for target in _targets(ends, chosen(entry["to"], f"{where}.to"), f"{where}.to"):
        try:
            verdict, text = _judge(ends, northbound, target, admitted, service, versions, deadline)
        except TooLarge as e:
            verdict, text = UNKNOWN, f"not proven, since {e}"
        name = entry["name"] or f"{where}: {ONLY}"
        results.append(_result(number, name, label, target.label, verdict, text))
    return results


def _judge(
    ends: Ends,
    northbound: Client,
    target: Target,
    admitted: _Admitted,
    service: Optional[Service],
    versions: list[int],
    deadline: float,
) -> tuple[str, str]:
    place = Surroundings(ends.network, northbound, target)
    connections, gaps = find_accesses(place, target, service, versions, deadline)
    report = AccessReport(ends.network, northbound, place, target)
    ports = admitted.ports | report.uplinks if admitted.has_internet else admitted.ports
    lines = report.lines(_of_others(connections, ports, admitted.addresses))
    if not lines and not gaps:
        return PROVEN, "proven, nobody else can open a connection"
    if not lines:
        return UNKNOWN, f"not proven, since {gaps[0]}"
    text = report.sentence(lines[0])
    if len(lines) > 1:
        text += f" ({and_more(len(lines) - 1)}; explain without a sender lists all)"
    if lines[0].access.doubt:
        return UNKNOWN, f"not proven, since this may be open: {text}"
    return FAILED, f"this is open too: {text}"


def _of_others(connections: list[Access], ports: set[str], addresses: AddressRanges) -> Iterator[Access]:
    for access in connections:
        others = access._replace(senders=access.senders - ports, sources=access.sources - addresses)
        if others.senders and (others.sources or not access.sources):
            yield others


def _service(entry: Row, where: str) -> Optional[Service]:
    """Return the service; `None` for all."""
    for option in ("gateway", "source", "source_mac"):
        if entry[option]:
            raise InvalidValue("describes a single packet", option=f"{where}.{option}", remedy="remove it")
    try:
        ports = each_port(entry["destination_ports"], f"{where}.destination_ports", "omit it to test all ports", 0)
    except InvalidPolicy as e:
        raise e.for_task() from None
    if entry["protocol"] in PORTED:
        return Service(entry["protocol"], ports)
    if ports:
        remedy = "set protocol to tcp, udp or sctp"
        raise InvalidValue("needs a protocol with ports", option=f"{where}.destination_ports", remedy=remedy)
    return None


def _admitted(ends: Ends, lists: dict[str, list[str]], where: str) -> _Admitted:
    network = ends.network
    for text in lists["addresses"]:
        if subnet_of(text) is None:
            raise InvalidValue(f"{text!r} is neither an IP address nor a subnet", option=f"{where}.addresses")
    addresses = AddressRanges.of_texts(lists["addresses"])
    ports = _ports(ends, lists, where)
    for port in network.load() if addresses else ():
        own = [address.ip for address in network.addresses(port) if address.ip]
        if own and all(map(addresses.has, own)):
            ports.add(port["logical_port"])
    return _Admitted(ports, addresses, bool(lists[INTERNET]))


def _ports(ends: Ends, lists: dict[str, list[str]], where: str) -> set[str]:
    named = {ends.network.port(name, f"{where}.ports")["logical_port"] for name in lists["ports"]}
    return named | {end.port for end in ends.members(lists, where) if end.port}


def _targets(ends: Ends, lists: dict[str, list[str]], where: str) -> Iterator[Target]:
    for kind in ("addresses", "floating_ips", INTERNET):
        if lists[kind]:
            raise InvalidValue(
                f"{ONLY} tests all addresses that lead to a workload",
                option=f"{where}.{kind}",
                remedy="name workloads, groups or load balancers instead",
            )
    names = [name for kind, its_names in lists.items() if kind != "load_balancers" for name in its_names]
    if names:
        yield workloads_target(ends.network, few(names, 3), _ports(ends, lists, where), where)
    for name in lists["load_balancers"]:
        rows = ends.names.find(LOAD_BALANCER, name, f"{where}.load_balancers")
        yield balancer_target(ends.network, ends.names, name, rows, f"{where}.load_balancers")


def _result(number: int, name: str, senders: str, receivers: str, verdict: str, text: str) -> Row:
    """Return the keys that the result of a proof has."""
    unset = ("sent_by", "sent_to", "sent_to_port", "destination_port", "simulated_because", "backend", "decided_by")
    return {
        **dict.fromkeys([*unset, "packet"]),
        "expectation": number,
        "name": name,
        "title": f"{senders} to {receivers} {ANY}",
        "from": senders,
        "to": receivers,
        "protocol": ANY,
        "expect": ONLY,
        "passed": verdict == PROVEN,
        "verdict": verdict,
        "answered_by": SIMULATION,
        "delivered_to": [],
        "summary": f"only {senders} to {receivers}: {text}",
        "limits": [],
        "rows": [],
    }
