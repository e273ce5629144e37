# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What somebody asks about: workloads, or a load balancer."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from ..._base.addresses import ips_of, link_local, macs_of, parse_entry
from ..._base.errors import InvalidValue, NotFound
from ..._ovn.graph.names import Names, network_of
from ..._ovn.graph.ports import Network, Row
from ..._ovn.network.row_marks import balancer_marks
from ..._ovn.southbound.read import items
from ..reachability.internet import PublicEndpoint, endpoints


class Target(NamedTuple):
    """The receivers of a question.

    :param addresses: by port, those at which it accepts connections; none if OVN does not know them.
    :param listeners: the only destinations that count; empty for all that lead to the ports.
    """

    label: str
    addresses: Mapping[str, set[str]]
    listeners: Sequence[PublicEndpoint] = ()


def workloads_target(network: Network, label: str, names: Iterable[str], option: str) -> Target:
    """Return the target for some ports. A virtual port stands for its address at its parents."""
    addresses: dict[str, set[str]] = {}
    for name in names:
        port = network.port(name, option)
        if port["type"] == "virtual":
            for parent in filter(network.find, items(port["options"].get("virtual-parents"))):
                addresses.setdefault(parent, set()).update(ips_of([port["options"].get("virtual-ip")]))
        elif port["type"] in ("", "localport"):
            security = network.port_security.get(name, ())
            addresses.setdefault(name, set()).update(_addresses(network.entries(port), security))
        else:
            remedy = "name a workload or a load balancer"
            raise InvalidValue(f"{name} is a port of the type {port['type']}", option=option, remedy=remedy)
    if not addresses:
        raise NotFound(f"{label} has no workload", option=option, object=label)
    return Target(label, addresses)


def _addresses(entries: Sequence[str], security: Iterable[str]) -> set[str]:
    """Return the addresses of a port, and the single ones that it may take."""
    addresses = set(ips_of(entries))
    for rule in security:
        addresses.update(ip.address for ip in parse_entry(rule).ips if not ip.is_subnet)
    if addresses:
        addresses.update(map(link_local, macs_of(entries)))
    return addresses


def balancer_target(network: Network, names: Names, label: str, rows: Sequence[Row], option: str) -> Target:
    """Return the target for the rows of a load balancer: its backends, but only through its addresses."""
    listeners = []
    backends: set[str] = set()
    for row in rows:
        for vip, members in row["vips"].items():
            listeners += endpoints(vip, row["protocol"])
            backends.update(backend.address for backend in endpoints(members, row["protocol"]))
    addresses = {}
    networks = {network_of(row) for row in rows if balancer_marks(row["external_ids"])}  # others can have its addresses
    for port in network.load():
        if port["type"] != "" or (networks and names.network_of_port(port["logical_port"]) not in networks):
            continue
        its_backends = backends.intersection(address.ip for address in network.addresses(port))
        if its_backends:
            addresses[port["logical_port"]] = its_backends
    missing = backends.difference(*addresses.values())
    if missing or not addresses:
        problem = f"no workload has the backend {min(missing)} of {label}" if missing else f"{label} has no backend"
        raise NotFound(problem, option=option, remedy="ask about a workload instead", object=label)
    return Target(label, addresses, listeners)
