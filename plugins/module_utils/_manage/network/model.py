# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A network in the user's words, after its options were checked.

Addresses are the numbers of `number_of`, and `version` is 4 or 6.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any, NamedTuple, Optional

from ..._base.addresses import IPV6, SubnetRange
from ..security_groups.text import port_group_name

IPV6_MTU = 1280  # the smallest one


def version_of(address: int) -> int:
    """Return the IP version of an address."""
    return 6 if address >= IPV6 else 4


def version_of_text(address: str) -> int:
    """Return the IP version of an address or subnet that is written as text."""
    return 6 if ":" in address else 4


def group_name(network: str, purpose: str) -> str:
    """Return the name of a port group or address set of a network. In a match, it cannot begin with a digit."""
    return re.sub(r"^(?=\d)", "_", f"{port_group_name(network)}_{purpose}")


class Segment(NamedTuple):
    """A physical network, or one VLAN of it."""

    network: str
    vlan: Optional[int]


@dataclass(frozen=True)
class Link:
    """What the uplink and a subnet have in common.

    :param key: its place in the options, for messages.
    :param cidrs: by IP version, IPv4 first.
    :param gateways: the addresses of the router, likewise.
    :param ranges: where addresses are chosen.
    """

    key: str
    cidrs: dict[int, SubnetRange]
    gateways: dict[int, int]
    ranges: list[SubnetRange]
    dns: list[int]
    segment: Optional[Segment]


@dataclass(frozen=True)
class Uplink(Link):
    """The connection of the router to a physical network."""

    pinned: list[int]
    chassis: Optional[list[str]]
    mtu: int


@dataclass(frozen=True)
class Subnet(Link):
    """A subnet.

    :param outside: nat, routed or none for each IP version.
    :param next_hops: those of the default routes. In an isolated subnet, they are workloads, and the router is only the
        DHCP and DNS server.
    :param any_link_local: port security permits all link-local IPv6 addresses, not only the one that follows from the
        MAC address.
    """

    name: str
    isolated: bool
    outside: dict[int, str]
    next_hops: dict[int, int]
    domain: str
    mtu: Optional[int]
    any_link_local: bool

    @property
    def at_router(self) -> bool:
        """Whether the router of the network has a port in this subnet."""
        return not self.isolated and not self.segment


class Workload(NamedTuple):
    """A virtual machine or container, or one of its interfaces.

    :param floating: the IP versions of its floating IPs.
    :param permitted: further sender addresses; `None` without port security.
    """

    name: str
    subnet: Subnet
    port: str
    groups: list[str]
    mac: Optional[str]
    pinned: list[int]
    floating: list[int]
    pinned_floating: list[int]
    permitted: Optional[list[str]]
    chassis: Optional[str]
    on_demand: bool
    was: Optional[str]


class Balancer(NamedTuple):
    """A load balancer, or the forwarded ports of a workload for one protocol.

    :param ports: the port of the backends for each of its own.
    :param link: where its addresses are; `None` if it uses those of the router.
    """

    name: str
    key: str
    protocol: str
    ports: dict[int, int]
    backends: list[Workload]
    versions: list[int]
    link: Optional[Link] = None
    pinned: tuple[int, ...] = ()
    health_check: bool = False
    is_forward: bool = False
    was: Optional[str] = None


@dataclass(frozen=True)
class DesiredNetwork:
    """A whole network. With nothing but a name, it has no rows.

    :param rules: those of each security group, as for the filter `security_groups`.
    :param saved: the option `addresses`.
    :param keys: those that the options have.
    :param warnings: about values that are probably a mistake.
    """

    name: str
    uplink: Optional[Uplink]
    subnets: dict[str, Subnet]
    workloads: dict[str, Workload]
    balancers: list[Balancer]
    rules: dict[str, list[Any]]
    document: dict[str, Any]
    saved: dict[tuple[str, str], list[str]]
    keys: frozenset[str]
    warnings: list[str]

    def row(self, name: str) -> str:
        """Return the name of the switch of a subnet, or that of a load balancer."""
        return f"{self.name}-{name}"

    def router_port(self, link: str) -> str:
        """Return the name of the router's port in a subnet, or in the `uplink`."""
        return f"{self.name}-to-{link}"

    def peer_port(self, link: str) -> str:
        """Return the name of the switch port at the other end of `router_port`."""
        return f"{self.row(link)}-router"

    def localnet(self, subnet: str) -> str:
        """Return the name of the localnet port of a physical subnet."""
        return f"{self.row(subnet)}-localnet"

    def group(self, purpose: str) -> str:
        """Return the name of a port group or address set."""
        return group_name(self.name, purpose)
