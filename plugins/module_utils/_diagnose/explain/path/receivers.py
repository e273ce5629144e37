# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the workloads that a question means, wherever its packet ends, and the next hops on the path to them."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property
from typing import Optional

from ...._base.addresses import ips_of, is_address, split_endpoint
from ...._base.ovsdb.client import Client, Select
from ...._ovn.graph.ports import Network, Row
from ...._ovn.graph.routers import read_router
from ...._ovn.southbound.backend_states import dead_chassis
from ...._ovn.southbound.read import items, native_rows, rows_of, where
from ...._verify.trace.verdict import DELIVERED, UNRESOLVED
from ..ends.internet import contains, is_internet, is_private
from .address_owners import AddressOwners
from .services import DestinationBalancer, find_balancers
from .trace import ROUTE, FlowRule, PacketTrace, next_hops_of

_MOST_BACKENDS = 16  # whose ports and chassis are read
_MONITORS = Select("Service_Monitor", (), ("port", "protocol", "status"))
_NAT = Select("NAT", (), ("type", "external_ip", "logical_ip"))
_CHASSIS = Select("Chassis", (), ("name",))


@dataclass(frozen=True)
class Receiver:
    """A workload that should get the packet.

    :param owner: the port binding with the address, if there is one; `port` is its parent if it is virtual.
    :param is_missing: whether no host can have the address.
    :param online: the result of a backend's health check.
    :param is_drained: whether the backend is drained; it is not `online` then.
    :param is_chassis_dead: whether the other chassis have lost their tunnels to that of the backend.
    :param backend: its entry in a load balancer.
    :param because: the route or policy, if the workload is only a next hop.
    """

    address: str
    owner: Optional[Row] = None
    port: Optional[str] = None
    chassis: Optional[str] = None
    mac: Optional[str] = None
    is_missing: bool = False
    destination_port: Optional[int] = None
    online: Optional[bool] = None
    is_drained: bool = False
    is_chassis_dead: bool = False
    backend: Optional[str] = None
    because: str = ""


@dataclass(frozen=True)
class PacketTargets:
    """What the destination of a packet stands for.

    :param via: the workloads to which routes or policies send the packet first.
    :param balancer: the load balancer that serves the destination.
    :param other_balancers: those that have its address, but not for this packet.
    :param floating_to: the addresses to which NAT rules translate the destination, if it is a floating IP.
    :param next_hops: those of the last route or policy and of equal routes, each with its route.
    """

    receivers: list[Receiver]
    via: list[Receiver]
    balancer: Optional[DestinationBalancer]
    other_balancers: list[DestinationBalancer]
    floating_to: list[str]
    owners: AddressOwners
    next_hops: dict[str, FlowRule]

    @property
    def first_receivers(self) -> list[Receiver]:
        """The receivers whose ports and chassis are read. A load balancer can have thousands."""
        return self.receivers[:_MOST_BACKENDS]

    @property
    def workloads(self) -> list[Receiver]:
        """The next hops and the first receivers."""
        return self.via + self.first_receivers


def find_targets(southbound: Client, network: Network, trace: PacketTrace, named: Optional[str]) -> PacketTargets:
    """Return the receivers of a packet.

    :param named: the port that the question names; `None` if it has an address.
    """
    search = _Search(southbound, network, trace)
    balancers = find_balancers(network, trace, search.owners, may_search=not named and search.may_be_a_vip())
    serving = [balancer for balancer in balancers if balancer.vip and balancer.is_attached]
    floating_to = search.floating_to()

    if serving:
        balancer = serving[0]
        receivers = [search.backend(backend, balancer) for backend in items(balancer.backends.replace(" ", ""))]
        return PacketTargets(
            receivers, search.via(receivers), balancer, [], floating_to, search.owners, search.next_hops
        )

    receiver = search.only_receiver(named, floating_to)
    receivers = [receiver] if receiver else []
    return PacketTargets(
        receivers, search.via(receivers), None, balancers, floating_to, search.owners, search.next_hops
    )


class _Search:
    """Looks up the workloads for the addresses of one packet."""

    def __init__(self, southbound: Client, network: Network, trace: PacketTrace) -> None:
        self._southbound = southbound
        self._network = network
        self._trace = trace
        self._chassis_names: dict[str, Optional[str]] = {}
        self.owners = AddressOwners(network, trace)
        self._to = trace.packet.destination
        self._leaves_ovn = any(delivery.type == "localnet" for delivery in trace.deliveries)
        self._has_owner_nearby = self.owners.near(self._to) is not None

    def may_be_a_vip(self) -> bool:
        """Return whether the destination is neither a workload nor a host of the internet."""
        if self._has_owner_nearby or is_internet(self._to):
            return False
        return not self._leaves_ovn or is_private(self._to) or self.owners.switch_of(self._to) is not None

    def floating_to(self) -> list[str]:
        """Return the addresses of the hosts that have the destination as their floating IP."""
        northbound = self._network.northbound
        if northbound is None or (self._has_owner_nearby and self._to == self._trace.destination):
            return []
        (rules,) = native_rows(northbound, where(_NAT, "external_ip", self._to))
        return sorted({nat["logical_ip"] for nat in rules if nat["type"] != "snat" and is_address(nat["logical_ip"])})

    def only_receiver(self, named: Optional[str], floating_to: list[str]) -> Optional[Receiver]:
        """Return the receiver without a load balancer; `None` if it is a router, or outside OVN."""
        address = self._trace.destination
        if floating_to and address == self._to:  # the packet has not got as far as the NAT rule
            address = floating_to[0]

        if named:
            owner = self._network.find(named)
        elif self._leaves_ovn and address == self._to:
            owner = self.owners.near(address)
        else:
            owner = self.owners.anywhere(address)

        receiver = self._receiver(owner or self._unlisted_owner(), address)
        is_router = owner is not None and owner["type"] in ("patch", "l3gateway")
        if (receiver.port and not is_router) or (floating_to and receiver.is_missing):
            return replace(receiver, destination_port=self._trace.packet.destination_port)
        return None

    def backend(self, backend: str, balancer: DestinationBalancer) -> Receiver:
        """Return a backend with the result of its health check."""
        written, number = split_endpoint(backend)
        canonical = ips_of([written])
        address = canonical[0] if canonical else written
        port = int(number) if number.isdecimal() else self._trace.packet.destination_port
        receiver = self._receiver(self.owners.anywhere(address), address)
        is_dead = receiver.chassis in self._dead_chassis
        receiver = replace(receiver, destination_port=port, backend=backend, is_chassis_dead=is_dead)
        if written in balancer.drained:
            return replace(receiver, online=False, is_drained=True)
        if not balancer.is_checked:
            return receiver
        online = self._is_online(written, port)
        choices = self._trace.balancing
        if online is None and choices and backend not in choices[0].backends:  # a disabled port has no health check
            online = False
        return replace(receiver, online=online)

    @cached_property
    def _dead_chassis(self) -> set[str]:
        return set(dead_chassis(self._southbound).values())

    def via(self, receivers: list[Receiver]) -> list[Receiver]:
        """Return the next hops in OVN that are not receivers themselves."""
        receiving_ports = {receiver.port for receiver in receivers if receiver.port}
        hops = []
        for address, route in self.next_hops.items():
            hop = self._receiver(self.owners.near(address), address)
            if (hop.port or hop.is_missing) and hop.port not in receiving_ports:
                hops.append(replace(hop, because=route.route_title))
        return hops

    @cached_property
    def next_hops(self) -> dict[str, FlowRule]:
        """The next hops of the last route or policy and of equal routes, each with its route."""
        trace = self._trace
        route = trace.last_route
        if route is None or trace.next_hop == trace.destination:
            return {}

        routes = dict.fromkeys([trace.next_hop, *next_hops_of(route.columns)], route)
        if route.table == ROUTE and trace.has_equal_routes:
            for equal in self._equal_routes(route):
                routes.update(dict.fromkeys(next_hops_of(equal.columns), equal))
        return routes

    def _equal_routes(self, route: FlowRule) -> list[FlowRule]:
        """Return the routes of the last router that have the prefix and the route table of one of them."""
        equal = []
        for row in read_router(self._network, self.owners.routers[0]).routes:
            if row["ip_prefix"] != route.columns["ip_prefix"] or row["route_table"] != route.columns["route_table"]:
                continue
            if row["policy"] == "src-ip" or contains(row["ip_prefix"], self._trace.destination):
                equal.append(
                    FlowRule(ROUTE, row["_uuid"], f"{row['ip_prefix']} via {row['nexthop']}", route.parent, row)
                )
        return equal

    def _unlisted_owner(self) -> Optional[Row]:
        """Return the only workload that gets a packet for an address which no port lists."""
        trace = self._trace
        if trace.verdict not in (DELIVERED, UNRESOLVED) or trace.next_hop != trace.destination:
            return None
        delivery = trace.only_delivery
        return self._network.find(delivery.port) if delivery and delivery.type == "" else None

    def _receiver(self, owner: Optional[Row], ip: str) -> Receiver:
        if owner is None:
            return Receiver(ip, is_missing=self.owners.is_unused(ip))
        return Receiver(
            ip,
            owner=owner,
            port=owner["virtual_parent"] or owner["logical_port"],
            chassis=self._chassis_name(owner["chassis"]),
            mac=self._mac(owner, ip),
        )

    def _mac(self, owner: Row, ip: str) -> Optional[str]:
        """Return the MAC address that a port lists with an IP address, or else its first one."""
        addresses = self._network.addresses(owner)
        for address in addresses:
            if address.ip == ip:
                return address.mac
        return addresses[0].mac if addresses else None

    def _chassis_name(self, uuid: Optional[str]) -> Optional[str]:
        if uuid is None:
            return None
        if uuid not in self._chassis_names:
            rows = rows_of(self._southbound, _CHASSIS, [uuid])
            self._chassis_names[uuid] = rows[0]["name"] if rows else None
        return self._chassis_names[uuid]

    def _is_online(self, ip: str, port: Optional[int]) -> Optional[bool]:
        """Return the result of the health check of a backend; `None` if it has none."""
        (monitors,) = native_rows(self._southbound, where(_MONITORS, "ip", ip))
        states = []
        for monitor in monitors:
            protocol = monitor["protocol"] or "tcp"
            if monitor["port"] == port and protocol == self._trace.packet.protocol and monitor["status"]:
                states.append(monitor["status"])
        return "online" in states if states else None
