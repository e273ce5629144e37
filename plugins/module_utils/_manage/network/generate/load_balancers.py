# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows for load balancers and forwarded ports. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from ipaddress import IPv6Address

from ...._base.addresses import text_of, version_of_text
from ...._base.errors import InvalidValue
from ...._ovn import marks
from ...._ovn.tables.releases import Version
from ...._ovn.tables.safe_defaults import is_safe, only_safe
from ...security_groups.text import Row
from ..allocation.allocate import Allocation
from ..definition.model import Balancer, DesiredNetwork, Subnet, Workload
from .document import SourcedDocument

# A backend's first status must come after its port is up, when ovn-northd permits the chassis to write it. With RBAC,
# the Southbound would otherwise reject that transaction and all later ones of this chassis.
_CHECK_OPTIONS = {"success_count": "2", "failure_count": "2"}
_CHECK_SOURCES = IPv6Address("fe80::4843:0:0")  # link-local, and unlike the addresses that follow from a MAC address


def add_balancers(rows: SourcedDocument, network: DesiredNetwork, allocation: Allocation, release: Version) -> None:
    """Add the load balancers: to the router for clients outside, and to the switches for workloads."""
    behind_router = [network.names.switch(name) for name, subnet in network.subnets.items() if subnet.at_router]
    listeners: dict[tuple[str, str], str] = {}
    for balancer in network.balancers:
        row = _row(network, balancer, allocation, release)
        for vip in row["vips"]:
            other = listeners.setdefault((vip, balancer.protocol), balancer.key)
            if other != balancer.key:
                problem = f"{other} also uses {vip} for {balancer.protocol}"
                raise InvalidValue(problem, option=balancer.key, remedy="use another port", object=vip)
        if isinstance(balancer.link, Subnet) and balancer.link.isolated:
            name = network.names.switch(balancer.link.name)  # of its switch, and of its own router
            row.update(routers=[name], switches=[name])
        else:
            row.update(routers=[network.name], switches=behind_router)
        rows.add("load_balancers", balancer.key, row)


def _row(network: DesiredNetwork, balancer: Balancer, allocation: Allocation, release: Version) -> Row:
    addresses = allocation.of_balancer(balancer)
    vips: dict[str, str] = {}
    mappings: dict[str, str] = {}
    health_checks: list[Row] = []
    for version, address in zip(balancer.versions, addresses):
        backends = [
            _endpoint(allocation.addresses["workloads", backend.name], version) for backend in balancer.backends
        ]
        listeners = _listeners(_endpoint([address], version), backends, balancer.ports)
        vips.update(listeners)
        if balancer.health_check and is_safe(f"health checks for IPv{version}", release):
            for workload, backend in zip(balancer.backends, backends):
                mappings[backend] = f"{workload.port}:{_source(workload, allocation, version)}"
            health_checks += [{"vip": vip, "options": {**_CHECK_OPTIONS}} for vip in listeners]
    row: Row = {
        "name": network.names.balancer(balancer.name),
        "protocol": balancer.protocol,
        "vips": vips,
        "external_ids": _marks(balancer, addresses),
    }
    options: dict[str, str] = {}
    if network.uplink and balancer.link is network.uplink and any(map(network.uplink.routed_ranges.has, addresses)):
        options.update(only_safe({"neighbor_responder": "all"}, release))
    if balancer.protocol == "udp":  # a client that keeps its socket would stay with a backend that has left
        options.update(only_safe({"ct_flush": "true"}, release))
    if sources := hairpin_sources(balancer):
        options["hairpin_snat_ip"] = " ".join(sources)
    if options:
        row["options"] = options
    if mappings:
        row.update(ip_port_mappings=mappings, health_checks=health_checks)
    return row


def hairpin_sources(balancer: Balancer) -> list[str]:
    """Return the sources with which a backend reaches itself, where they must not be the load balancer's addresses.

    After one such connection, OVN sends all replies from the backend port to that source back to the backend. The
    router's address is also the source of the workloads that connect to the backend's floating IP.
    """
    if balancer.link is not None:
        return []
    sources: dict[int, str] = {}
    for backend in sorted(balancer.backends, key=lambda backend: backend.subnet.name):
        for version in set(backend.floating) & set(balancer.versions):
            sources.setdefault(version, text_of(backend.subnet.gateways[version]))
    return [sources[version] for version in sorted(sources)]


def _listeners(address: str, backends: list[str], ports: Mapping[int, int]) -> dict[str, str]:
    """Return the entries of `vips` for one address."""
    vips = {}
    for outer, inner in ports.items():
        vips[f"{address}:{outer}"] = ",".join(f"{backend}:{inner}" for backend in backends)
    return vips


def _marks(balancer: Balancer, addresses: list[str]) -> dict[str, str]:
    ids = {marks.WORKLOAD: balancer.backends[0].name} if balancer.is_forward else {marks.LOAD_BALANCER: balancer.name}
    if balancer.link:
        ids[marks.ADDRESSES] = " ".join(addresses)
    if isinstance(balancer.link, Subnet):
        ids[marks.SUBNET] = balancer.link.name
    if balancer.names:
        ids[marks.NAMES] = " ".join(balancer.names)
    return ids


def _source(backend: Workload, allocation: Allocation, version: int) -> str:
    """Return the source address of the health checks of a backend.

    OVN sends the neighbor advertisement for an IPv6 source to the multicast group of its last 24 bits. The network card
    of a virtual machine drops it unless the machine's own address ends in the same bits.
    """
    if version == 4:
        return _endpoint(allocation.addresses["subnets", backend.subnet.name], version)
    address = IPv6Address(_endpoint(allocation.addresses["workloads", backend.name], version).strip("[]"))
    return f"[{_CHECK_SOURCES + int(address) % 2**24}]"


def _endpoint(addresses: Iterable[str], version: int) -> str:
    """Return the address of one IP version, as it is written before a port."""
    address = next(address for address in addresses if version_of_text(address) == version)
    return f"[{address}]" if version == 6 else address
