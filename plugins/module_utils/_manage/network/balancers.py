# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows for load balancers and forwarded ports. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from ipaddress import IPv6Address

from ..._base.errors import InvalidValue
from ..._ovn import marks
from ..._ovn.tables.releases import Version
from ..._ovn.tables.safe_defaults import is_safe
from ..security_groups.text import Row
from .choices import Choices
from .model import Balancer, DesiredNetwork, Subnet, Workload
from .raw import SourcedDocument

# A backend's first status must come after its port is up, when ovn-northd permits the chassis to write it. With RBAC,
# the Southbound would otherwise reject that transaction and all later ones of this chassis.
_CHECK_OPTIONS = {"success_count": "2", "failure_count": "2"}
_CHECK_SOURCES = IPv6Address("fe80::4843:0:0")  # link-local, and unlike the addresses that follow from a MAC address


def add_balancers(rows: SourcedDocument, network: DesiredNetwork, choices: Choices, release: Version) -> None:
    """Add the load balancers: to the router for clients outside, and to the switches for workloads."""
    behind_router = [network.row(name) for name, subnet in network.subnets.items() if subnet.at_router]
    listeners: dict[tuple[str, str], str] = {}
    for balancer in network.balancers:
        row = _row(network, balancer, choices, release)
        for vip in row["vips"]:
            other = listeners.setdefault((vip, balancer.protocol), balancer.key)
            if other != balancer.key:
                raise InvalidValue(
                    f"{balancer.key}: {other} also uses {vip} for {balancer.protocol}",
                    remedy="use another port",
                    object=vip,
                )
        alone = (
            network.row(balancer.link.name) if isinstance(balancer.link, Subnet) and balancer.link.isolated else None
        )
        rows.add(
            "load_balancers",
            balancer.key,
            {**row, "routers": [alone or network.name], "switches": [alone] if alone else behind_router},
        )


def _row(network: DesiredNetwork, balancer: Balancer, choices: Choices, release: Version) -> Row:
    addresses = choices.of_balancer(balancer)
    vips: dict[str, str] = {}
    mappings: dict[str, str] = {}
    checked: list[Row] = []
    for version, vip in zip(balancer.versions, addresses):
        backends = [_endpoint(choices.addresses["workloads", backend.name], version) for backend in balancer.backends]
        own = {
            f"{_endpoint([vip], version)}:{outer}": ",".join(f"{address}:{inner}" for address in backends)
            for outer, inner in balancer.ports.items()
        }
        vips.update(own)
        if balancer.health_check and is_safe(f"health checks for IPv{version}", release):
            mappings.update(
                {
                    address: f"{backend.port}:{_source(backend, choices, version)}"
                    for backend, address in zip(balancer.backends, backends)
                }
            )
            checked += [{"vip": one, "options": {**_CHECK_OPTIONS}} for one in own]
    ids = {marks.WORKLOAD: balancer.backends[0].name} if balancer.is_forward else {marks.LOAD_BALANCER: balancer.name}
    if balancer.link:
        ids[marks.ADDRESSES] = " ".join(addresses)
    if isinstance(balancer.link, Subnet):
        ids[marks.SUBNET] = balancer.link.name
    checks = {"ip_port_mappings": mappings, "health_checks": checked} if mappings else {}
    return {
        "name": network.row(balancer.name),
        "protocol": balancer.protocol,
        "vips": vips,
        "external_ids": ids,
        **checks,
    }


def _source(backend: Workload, choices: Choices, version: int) -> str:
    """Return the source address of the health checks of a backend.

    OVN sends the neighbor advertisement for an IPv6 source to the multicast group of its last 24 bits. The network card
    of a virtual machine drops it unless the machine's own address ends in the same bits.
    """
    if version == 4:
        return _endpoint(choices.addresses["subnets", backend.subnet.name], version)
    own = IPv6Address(_endpoint(choices.addresses["workloads", backend.name], version).strip("[]"))
    return f"[{_CHECK_SOURCES + int(own) % 2**24}]"


def _endpoint(addresses: Iterable[str], version: int) -> str:
    """Return the address of one IP version, as it is written before a port."""
    address = next(one for one in addresses if (":" in one) == (version == 6))
    return f"[{address}]" if version == 6 else address
