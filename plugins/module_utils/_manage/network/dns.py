# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The DNS records of a network. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from ipaddress import ip_address
from typing import NamedTuple

from .choices import Choices
from .model import Balancer, DesiredNetwork, Peer, Workload, version_of, version_of_text
from .values import looks_like_address


class _Host(NamedTuple):
    """A workload or load balancer.

    :param domains: those in which its names are.
    """

    name: str
    further_names: Collection[str]
    domains: Collection[str]
    addresses: list[str]


def records(network: DesiredNetwork, choices: Choices) -> dict[str, str]:
    """Return the DNS names, each alone and in its domain, and the reverse records.

    A workload has precedence over a load balancer of the same name.
    """
    balancers = [balancer for balancer in network.balancers if not balancer.is_forward]
    return _records(network, choices, network.workloads.values(), balancers, (4, 6))


def records_for_peer(
    network: DesiredNetwork, choices: Choices, peer: Peer, balancers: Iterable[Balancer]
) -> dict[str, str]:
    """Return the records of what a peer can reach. Only names in the network's domains are its to give.

    :param balancers: those that the peer may use.
    """
    subnets = {subnet.name for subnet in peer.subnets}
    workloads = [workload for workload in network.workloads.values() if workload.subnet.name in subnets]
    versions = {version_of(cidr.first) for cidr in peer.cidrs}
    endings = (".arpa", *(f".{subnet.domain}" for subnet in peer.subnets))
    reachable = _records(network, choices, workloads, balancers, versions)
    return {name: answer for name, answer in reachable.items() if name.endswith(endings)}


def _records(
    network: DesiredNetwork,
    choices: Choices,
    workloads: Collection[Workload],
    balancers: Iterable[Balancer],
    versions: Collection[int],
) -> dict[str, str]:
    all_domains = sorted({subnet.domain for subnet in network.subnets.values()})
    hosts = []
    for balancer in balancers:
        addresses = _of_versions(choices.of_balancer(balancer), versions)
        hosts.append(_Host(balancer.name.lower(), balancer.names, all_domains, addresses))
    pointers: dict[str, str] = {}
    for workload in workloads:
        addresses = _of_versions(choices.addresses["workloads", workload.name], versions)
        hosts.append(_Host(workload.name.lower(), workload.names, [workload.subnet.domain], addresses))
        for address in addresses:
            pointer = ip_address(address).reverse_pointer
            # an isolated subnet can have the addresses of another one
            if not workload.subnet.isolated or pointer not in pointers:
                pointers[pointer] = f"{workload.name.lower()}.{workload.subnet.domain}"
    by_name = {**_by_further_name(hosts), **_by_name(hosts)}
    answers = {name: _answer(addresses) for name, addresses in by_name.items() if addresses}
    return {name: answer for name, answer in {**answers, **pointers}.items() if not looks_like_address(name)}


def _of_versions(addresses: list[str], versions: Collection[int]) -> list[str]:
    return [address for address in addresses if version_of_text(address) in versions]


def _by_name(hosts: Iterable[_Host]) -> dict[str, list[str]]:
    by_name = {}
    for host in hosts:
        by_name[host.name] = host.addresses
        for domain in host.domains:
            by_name[f"{host.name}.{domain}"] = host.addresses
    return by_name


def _by_further_name(hosts: Iterable[_Host]) -> dict[str, list[str]]:
    """Return the addresses of all hosts that have each name. A name with a dot gets no domain."""
    by_name: dict[str, dict[str, None]] = defaultdict(dict)
    for host in hosts:
        for name in host.further_names:
            in_domains = [] if "." in name else [f"{name}.{domain}" for domain in host.domains]
            for spelling in (name, *in_domains):
                by_name[spelling].update(dict.fromkeys(host.addresses))
    return {name: list(addresses) for name, addresses in by_name.items()}


def _answer(addresses: list[str]) -> str:
    """Return the value of a record.

    A name without IPv6 gets its IPv4-mapped address, with which a program connects over IPv4.

    Resolvers ask for both IP versions, and OVN cannot answer that a name has no AAAA record. It forwards the query or
    refuses it, and then the whole lookup fails with musl, and before OVN 24.03 also with glibc.
    """
    if any(":" in address for address in addresses):
        return " ".join(addresses)
    return " ".join([*addresses, *(f"::ffff:{address}" for address in addresses)])
