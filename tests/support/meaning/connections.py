# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The connections that stand for all others in the networks of generator.py."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from ipaddress import ip_address
from itertools import chain, product
from typing import NamedTuple

from ansible_collections.northbound.ovn.tests.support.meaning.generator import PORTS
from ansible_collections.northbound.ovn.tests.support.meaning.model import (
    Connection,
    NotStated,
    Outcome,
    Site,
)
from ansible_collections.northbound.ovn.tests.support.meaning.network import (
    Address,
    Service,
    Workload,
)

OUTSIDE = "outside"  # in place of the name of a workload
HOSTS = [ip_address(host) for host in ("203.0.113.9", "192.168.7.7", "2001:db8:ffff::9", "fd77::7")]
_FORGED = 250  # an address of each subnet that no workload has
SAMPLE_SERVICES = [*(Service("tcp", port) for port in PORTS), Service("udp", 80), Service("icmp")]
# One service for each set of rules that can match. The last protocol stands for all that no rule names.
PORT_SERVICES = [Service(protocol, port) for protocol in ("tcp", "udp") for port in (*PORTS, 9, 81, *range(2000, 2006))]
_OTHER_ICMP = [Service("icmp", message=message) for message in ((8, 1), (3, 0), (3, 1), (13, 0))]
ALL_SERVICES = [*PORT_SERVICES, Service("icmp"), *_OTHER_ICMP, Service("gre")]


class Arrival(NamedTuple):
    """A request can arrive at a receiver. The service is the one that the client connects to."""

    sender: str
    receiver: str
    source: Address
    destination: Address
    service: Service


def name_of(end: Workload | None) -> str:
    return end.name if end else OUTSIDE


def sources_of(workload: Workload) -> list[Address]:
    return [*workload.own.values(), *workload.shared, *(route[9] for route in workload.routes)]


def is_fully_modeled(sender: Workload, receiver: Workload) -> bool:
    """Whether the connections here are all that two workloads can have.

    Within a subnet, broadcasts and link-local addresses arrive too. Without port security, any address does.
    """
    return sender.subnet is not receiver.subnet and sender.has_port_security and receiver.has_port_security


def all_connections(site: Site, services: list[Service]) -> Iterator[Connection]:
    """Return the connections from each address to each address, for a few services."""
    targets = [(host, service) for host in HOSTS for service in services]
    for workload in site.workloads:
        targets += product([*sources_of(workload), *workload.floating.values()], services)
    for network in site.networks.values():
        targets += network.listeners
    senders = [(None, host) for host in HOSTS]
    senders += [(workload, source) for workload in site.workloads for source in sources_of(workload)]
    forged = [(workload, workload.subnet.cidrs[0][_FORGED]) for workload in site.workloads]
    to_workloads = [
        (address, service) for workload in site.workloads for address in workload.own.values() for service in services
    ]
    for (sender, source), (destination, service) in chain(product(senders, targets), product(forged, to_workloads)):
        if source.version == destination.version and not (sender and destination in sources_of(sender)):
            yield Connection(sender, source, destination, service)


def arrivals(site: Site, services: list[Service]) -> set[Arrival]:
    """Return what can arrive between workloads, at any of their addresses."""
    connections = [one for one in all_connections(site, services) if one.sender and one.destination not in HOSTS]
    return {arrival for arrival in _arrivals_of(site, connections) if arrival.receiver != OUTSIDE}


def all_arrivals(site: Site, services: list[Service]) -> set[Arrival]:
    """Return what can arrive, including from and at external hosts."""
    return set(_arrivals_of(site, all_connections(site, services)))


def _arrivals_of(site: Site, connections: Iterable[Connection]) -> Iterator[Arrival]:
    for connection in connections:
        sender, source, destination, service = connection
        if sender and not sender.may_use(source):
            continue
        with suppress(NotStated):
            for receiver, outcome in site.outcomes(connection).items():
                if outcome is not Outcome.CLOSED:
                    yield Arrival(name_of(sender), name_of(receiver), source, destination, service)
