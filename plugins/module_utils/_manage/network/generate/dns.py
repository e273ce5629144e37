# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The DNS records of a network. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from ipaddress import ip_address
from typing import NamedTuple

from ...._base.addresses import version_of, version_of_text
from ...rows.typed import MOST_ELEMENTS
from ..allocation.allocate import Allocation
from ..definition.model import Balancer, DesiredNetwork, Peer, Workload
from ..definition.values import looks_like_address

_LONGEST_NAME = 253
_HEADER_BYTES = 16  # with the type and class of the question
_RECORD_BYTES = {4: 14, 6: 26}  # of an A and an AAAA record, without the name


class _Host(NamedTuple):
    """A workload or load balancer.

    :param domains: those in which its names are.
    """

    name: str
    further_names: Collection[str]
    domains: Collection[str]
    addresses: list[str]


def records(network: DesiredNetwork, allocation: Allocation) -> dict[str, str]:
    """Return the DNS names, each alone and in its domain, and the reverse records.

    A workload has precedence over a load balancer of the same name.
    """
    balancers = [balancer for balancer in network.balancers if not balancer.is_forward]
    return _records(network, allocation, network.workloads.values(), balancers, (4, 6))


def full_name(name: str, domain: str) -> str:
    """Return the fully qualified name of a workload or load balancer, which may already end with the domain."""
    name = name.lower()
    if "." in name and f".{name}".endswith(f".{domain}"):
        return name
    return f"{name}.{domain}"


def is_within_limits(network: DesiredNetwork, generated: Mapping[str, str]) -> bool:
    """Whether generated records are valid. Their labels and addresses always are."""
    if any(looks_like_address(subnet.domain) for subnet in network.subnets.values()):
        return False
    return 0 < len(generated) <= MOST_ELEMENTS and max(map(len, generated)) <= _LONGEST_NAME


def reply_sizes(network: DesiredNetwork, allocation: Allocation) -> dict[str, int]:
    """Return the bytes in the largest reply for each name that several workloads or load balancers can share.

    OVN repeats the name in each record, and never truncates a reply.
    """
    workloads = [workload for workload in network.workloads.values() if workload.names]
    balancers = [balancer for balancer in network.balancers if balancer.names]
    sizes = {}
    for name, answer in _records(network, allocation, workloads, balancers, (4, 6)).items():
        encoded_name = len(name) + 2
        versions = list(map(version_of_text, answer.split()))
        answers = max(versions.count(version) * (encoded_name + size) for version, size in _RECORD_BYTES.items())
        sizes[name] = _HEADER_BYTES + encoded_name + answers
    return sizes


def records_for_peer(
    network: DesiredNetwork, allocation: Allocation, peer: Peer, balancers: Iterable[Balancer]
) -> dict[str, str]:
    """Return the records of what a peer can reach. Only names in the network's domains are its to give.

    :param balancers: those that the peer may use.
    """
    subnets = {subnet.name for subnet in peer.subnets}
    workloads = [workload for workload in network.workloads.values() if workload.subnet.name in subnets]
    versions = {version_of(cidr.first) for cidr in peer.cidrs}
    endings = (".arpa", *(f".{subnet.domain}" for subnet in peer.subnets))
    reachable = _records(network, allocation, workloads, balancers, versions)
    return {name: answer for name, answer in reachable.items() if name.endswith(endings)}


def _records(
    network: DesiredNetwork,
    allocation: Allocation,
    workloads: Collection[Workload],
    balancers: Iterable[Balancer],
    versions: Collection[int],
) -> dict[str, str]:
    all_domains = sorted({subnet.domain for subnet in network.subnets.values()})
    hosts = []
    for balancer in balancers:
        addresses = _of_versions(allocation.of_balancer(balancer), versions)
        hosts.append(_Host(balancer.name.lower(), balancer.names, all_domains, addresses))
    pointers: dict[str, str] = {}
    for workload in workloads:
        addresses = _of_versions(allocation.addresses["workloads", workload.name], versions)
        hosts.append(_Host(workload.name.lower(), workload.names, [workload.subnet.domain], addresses))
        for address in addresses:
            pointer = _reverse_name(address)
            # an isolated subnet can have the addresses of another one
            if not workload.subnet.isolated or pointer not in pointers:
                pointers[pointer] = full_name(workload.name, workload.subnet.domain)
    by_name = {**_by_further_name(hosts), **_by_name(hosts)}
    answers = {name: _answer(addresses) for name, addresses in by_name.items() if addresses}
    return {name: answer for name, answer in {**answers, **pointers}.items() if not looks_like_address(name)}


def _reverse_name(address: str) -> str:
    if ":" in address:
        return ip_address(address).reverse_pointer
    return ".".join([*reversed(address.split(".")), "in-addr.arpa"])


def _of_versions(addresses: list[str], versions: Collection[int]) -> list[str]:
    return [address for address in addresses if version_of_text(address) in versions]


def _by_name(hosts: Iterable[_Host]) -> dict[str, list[str]]:
    """Return the addresses of each host. A name as it is written has precedence over one that gets a domain."""
    as_written = {}
    with_domain = {}
    for host in hosts:
        as_written[host.name] = host.addresses
        for domain in host.domains:
            with_domain[full_name(host.name, domain)] = host.addresses
    return {**with_domain, **as_written}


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
    answer = " ".join(addresses)
    if ":" in answer:
        return answer
    return " ::ffff:".join([answer, *addresses])
