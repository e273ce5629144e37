# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List the next hops of all static routes and policies, with what the databases know about them."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property
from typing import NamedTuple, Optional

from ..._base.addresses import host, ips_of, link_local
from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import Address, Network, Row
from ..._ovn.graph.routers import Router, Routers
from ..._ovn.southbound.read import all_rows, where
from .records import HopBinding, HopPlace, HopUse, RouterHop

_LEARNED = Select("MAC_Binding", (), ("_uuid", "logical_port", "mac"))
_STATIC = Select("Static_MAC_Binding", (), ("_uuid", "logical_port", "mac", "override_dynamic_mac"))
_ROUTES = Select("Logical_Router_Static_Route", (), ("_uuid", "bfd"))
_POLICIES = Select("Logical_Router_Policy", (("action", "==", "reroute"),), ("_uuid", "bfd_sessions"))
_SWITCHES = Select("Logical_Switch", (), ("_uuid", "other_config"))
_FORWARDING_GROUPS = Select("Forwarding_Group", (), ("vip",))
_TO_OTHER_HOSTS = ("l2gateway", "vtep", "remote")  # types of ports


class _Destination(NamedTuple):
    address: str
    port: Optional[str]


class HopFinder:
    """The next hops of a site."""

    def __init__(self, northbound: Client, southbound: Client) -> None:
        self._northbound = northbound
        self._southbound = southbound
        self._network = Network(southbound, northbound)
        rows = all_rows(northbound, _ROUTES, _POLICIES)
        self._has_bfd = {row["_uuid"]: bool(row.get("bfd") or row.get("bfd_sessions")) for row in rows}
        # Many routers share one switch and one next hop.
        self._bindings: dict[str, dict[str, HopBinding]] = {}
        self._owners: dict[tuple[str, str], Optional[Row]] = {}

    @cached_property
    def _routers(self) -> Routers:
        return Routers(self._network)

    def find(self) -> Iterator[RouterHop]:
        """Yield each next hop once for each router port that leads to it."""
        if not self._has_bfd:  # without routes and policies, no port is read
            return
        for router in self._routers:
            uses: dict[_Destination, list[HopUse]] = {}
            for destination, use in [*self._of_routes(router), *self._of_policies(router)]:
                uses.setdefault(destination, []).append(use)
            for destination, its_uses in uses.items():
                yield self._locate(router, destination, sorted(its_uses))

    def _of_routes(self, router: Router) -> Iterator[tuple[_Destination, HopUse]]:
        equal_routes: dict[tuple[str, str, str], list[Row]] = {}
        for route in router.routes:
            key = (route["ip_prefix"], route["policy"] or "dst-ip", route["route_table"])
            equal_routes.setdefault(key, []).append(route)
        for routes in equal_routes.values():
            addresses = set(ips_of(route["nexthop"] for route in routes))
            for route in routes:
                for address in ips_of([route["nexthop"]]):  # none for `discard`
                    use = self._use(f"the route {route['ip_prefix']}", route, addresses - {address}, is_policy=False)
                    yield _Destination(address, router.port_to(address, route["output_port"])), use

    def _of_policies(self, router: Router) -> Iterator[tuple[_Destination, HopUse]]:
        for policy in router.policies:
            if policy["action"] != "reroute":
                continue
            addresses = set(ips_of(policy["nexthops"] or [policy["nexthop"]]))
            title = f"the policy {policy['priority']} ({policy['match']})"
            for address in sorted(addresses):
                use = self._use(title, policy, addresses - {address}, is_policy=True)
                yield _Destination(address, router.port_to(address)), use

    def _use(self, title: str, row: Row, alternatives: set[str], is_policy: bool) -> HopUse:
        return HopUse(title, row["_uuid"], is_policy, sorted(alternatives), self._has_bfd.get(row["_uuid"], False))

    def _locate(self, router: Router, destination: _Destination, uses: list[HopUse]) -> RouterHop:
        hop = RouterHop(router.name, destination.address, HopPlace.UNKNOWN, uses)
        if destination.port is None:
            if hop.address.startswith("fe80:"):  # each port has this network
                return hop
            return hop._replace(place=HopPlace.NO_NETWORK)
        port = self._network.find(destination.port)
        peer = self._network.find(port["options"].get("peer", "")) if port else None
        if peer is None:  # the link is disabled, or waits for the other network
            return hop
        hop = hop._replace(port=destination.port)
        if self._network.datapath(peer["datapath"]).kind == "switch":
            return self._locate_on_switch(router, hop, peer["datapath"])
        if self._router_has(peer, hop.address):
            return hop._replace(place=HopPlace.PRESENT)
        return hop._replace(place=HopPlace.MISSING)

    def _locate_on_switch(self, router: Router, hop: RouterHop, switch: str) -> RouterHop:
        ports = self._network.members(switch)
        localnets = [port for port in ports if port["type"] == "localnet"]
        if (switch, hop.address) not in self._owners:
            self._owners[switch, hop.address] = self._owner(switch, hop.address)
        owner = self._owners[switch, hop.address]
        if owner and (owner["chassis"] or owner["type"] not in ("", "virtual")):
            return hop._replace(place=HopPlace.PRESENT)

        hop = hop._replace(binding=self._bindings_of(hop.address).get(hop.port))
        if localnets and router.ports.get(hop.port):  # there, an unbound port can stand for a physical host
            return _in_physical_network(router, hop, localnets)
        if owner:
            return hop._replace(place=HopPlace.UNBOUND, owner=owner["logical_port"])
        if self._network.mac(switch, hop.address):  # on a connected switch
            return hop._replace(place=HopPlace.PRESENT)
        if self._uses_evpn(switch) or hop.address in self._group_addresses:
            return hop
        if any(self._can_hide(port, hop) for port in ports):
            return hop
        return hop._replace(place=HopPlace.MISSING)

    def _owner(self, switch: str, address: str) -> Optional[Row]:
        for port, _addresses in self._network.routers(switch):
            if self._router_has(port, address):
                return port
        for port in self._network.members(switch):
            if address in ips_of([port["options"].get("virtual-ip")]) or _has(self._network.addresses(port), address):
                return port
        return None

    def _router_has(self, port: Row, address: str) -> bool:
        return _has(self._network.addresses(port), address) or self._routers[port["datapath"]].serves(address)

    def _can_hide(self, port: Row, hop: RouterHop) -> bool:
        """Return whether a host behind a port can have the address, although the port does not list it."""
        if port["type"] in _TO_OTHER_HOSTS or "unknown" in port["mac"]:
            return True
        if port["type"]:
            return False
        addresses = self._network.addresses(port)
        if hop.binding and any(address.mac == hop.binding.mac for address in addresses):
            return True
        return any(address.ip is None for address in addresses)

    @cached_property
    def _group_addresses(self) -> list[str]:
        return ips_of(row["vip"] for row in all_rows(self._northbound, _FORWARDING_GROUPS))

    def _uses_evpn(self, switch: str) -> bool:
        return self._network.datapath(switch).nb_uuid in self._evpn_switches

    @cached_property
    def _evpn_switches(self) -> set[str]:
        rows = all_rows(self._northbound, _SWITCHES)
        return {row["_uuid"] for row in rows if "dynamic-routing-vni" in row["other_config"]}

    def _bindings_of(self, address: str) -> dict[str, HopBinding]:
        """Return the MAC binding that each router port uses for an address."""
        if address in self._bindings:
            return self._bindings[address]
        bindings = self._bindings[address] = {}
        for row in all_rows(self._southbound, where(_LEARNED, "ip", address)):
            bindings[row["logical_port"]] = HopBinding(row["_uuid"], row["mac"].lower(), is_static=False)
        if self._northbound.schema.has(_STATIC.table):
            for row in all_rows(self._northbound, where(_STATIC, "ip", address)):
                if row["override_dynamic_mac"] or row["logical_port"] not in bindings:
                    bindings[row["logical_port"]] = HopBinding(row["_uuid"], row["mac"].lower(), is_static=True)
        return bindings


def _has(addresses: list[Address], ip: str) -> bool:
    return any(ip in (address.ip, link_local(address.mac)) for address in addresses)


def _in_physical_network(router: Router, hop: RouterHop, localnets: list[Row]) -> RouterHop:
    addresses = router.ports[hop.port]
    return hop._replace(
        place=HopPlace.PHYSICAL,
        router_mac=addresses[0].mac,
        router_ip=_source_address(addresses, hop.address),
        gateway_port=router.gateways.get(hop.port, ""),
        vlans={port["options"].get("network_name", ""): port["tag"] or 0 for port in localnets},
        public_addresses=_public_addresses(router, addresses),
        nat_macs=[nat["external_mac"].lower() for nat in router.nat if nat["external_mac"]],
    )


def _public_addresses(router: Router, of_port: list[Address]) -> list[str]:
    networks = [address for address in of_port if address.ip and not address.is_link_local]
    candidates = [str(address.ip) for address in networks] + [nat["external_ip"] for nat in router.nat]
    for balancer in router.balancers:
        candidates += map(host, balancer["vips"])
    return sorted(ip for ip in set(ips_of(candidates)) if any(network.is_neighbor(ip) for network in networks))


def _source_address(addresses: list[Address], next_hop: str) -> str:
    """Return the address with which a router port asks for a next hop; empty if it has none."""
    for address in addresses:
        if address.is_neighbor(next_hop):
            return str(address.ip)
    if ":" in next_hop:
        return link_local(addresses[0].mac)
    return next((str(address.ip) for address in addresses if address.version == 4), "")
