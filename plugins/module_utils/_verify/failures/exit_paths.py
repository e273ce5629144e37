# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict through which routers and uplinks a workload's packets leave OVN, and so on which gateways it depends."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import cached_property
from ipaddress import ip_address, ip_network
from typing import Generic, NamedTuple, Optional, TypeVar

from ..._base.addresses import link_local
from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.dhcp import next_hop
from ..._ovn.graph.ports import Network, Row
from ..._ovn.graph.routers import Router, Routers, UplinkPort, is_distributed
from ..._ovn.southbound.read import native_rows

T = TypeVar("T")
Hop = tuple[str, Optional[str]]  # the address of a next hop, and the port of the router if a row names it

_SETS = Select("Address_Set", (), ("name", "addresses"))
_SOURCES = re.compile(r"ip[46]\.src *[=!]= *(\{[^}]*\}|[$\w.:/]+)")
_WORD = re.compile(r"[$\w.:/]+")
# in the match of a policy that does not apply to all packets of its sources
_UNUSUAL = re.compile(r"\.dst|!|inport|pkt\.mark")


class ExitPath(NamedTuple):
    """The path of a workload's packets. Workloads with equal paths depend on the same gateways.

    :param uplinks: those through which the packets can leave; several for ECMP.
    :param gateways: the port bindings of the gateways on the path.
    :param rules: what the NAT rules and policies on the path do with the source address.
    :param is_routed: whether routes lead there. Otherwise, these are the uplinks of the nearest router that has some.
    """

    uplinks: tuple[UplinkPort, ...]
    gateways: tuple[str, ...]
    rules: frozenset[object]
    is_routed: bool = True


class _Transit(NamedTuple):
    """A router that a packet passes, its ports on the path, and the uplink if the packet leaves OVN there."""

    router: Router
    ports: tuple[str, ...]
    uplink: Optional[UplinkPort]


class _Prefixes(Generic[T]):
    """Values by IP prefix."""

    def __init__(self, entries: Iterable[tuple[str, T]]) -> None:
        self._values = defaultdict[tuple[int, int], dict[int, list[T]]](dict)
        for prefix, value in entries:
            with suppress(ValueError):  # OVN ignores such a row
                network = ip_network(prefix, strict=False)
                host_bits = network.max_prefixlen - network.prefixlen
                of_length = self._values[network.version, host_bits]
                of_length.setdefault(int(network.network_address) >> host_bits, []).append(value)

    def matches(self, text: str) -> list[tuple[int, T]]:
        """Return the values of the prefixes that contain an address, each with the number of host bits."""
        address = ip_address(text)
        matches = []
        for (version, host_bits), values in self._values.items():
            if version == address.version:
                matches += [(host_bits, value) for value in values.get(int(address) >> host_bits, ())]
        return matches


class _Tables:
    """The rows of a router by the addresses that they apply to.

    :param sets: the addresses of each address set, by `$` and its name.
    """

    def __init__(self, router: Router, sets: dict[str, list[str]]) -> None:
        self._router = router
        connected = []
        for port, addresses in router.ports.items():
            connected += [(str(address.network), port) for address in addresses]
        self._connected = _Prefixes(connected)
        self._by_source = _Prefixes((row["ip_prefix"], row) for row in router.routes if row["policy"] == "src-ip")
        self._by_destination = _Prefixes((row["ip_prefix"], row) for row in router.routes if row["policy"] != "src-ip")
        snat = [row for row in router.nat if row["type"] != "dnat"]
        self._nat = _Prefixes((row["logical_ip"], (is_distributed(row), router.port_of_nat(row))) for row in snat)
        policies = []
        for row in router.policies:
            policies += [(prefix, row) for prefix in _source_prefixes(row["match"], sets)]
        self._policies = _Prefixes(policies)

    def rules(self, source: str) -> list[object]:
        """Return what the router can do differently for a source address."""
        return [
            *(kind for _bits, kind in self._nat.matches(source)),
            *(row["_uuid"] for _bits, row in self._policies.matches(source)),
        ]

    def hops(self, inport: str, source: str, destination: str) -> list[Hop]:
        """Return the next hops of the best routes, or those of a policy that reroutes all packets of the source."""
        routed = self._best_routes(inport, source, destination)
        if not routed:
            return []
        policies = [row for _bits, row in self._policies.matches(source) if not _UNUSUAL.search(row["match"])]
        policy = max(policies, key=lambda row: int(row["priority"]), default=None)
        if policy and policy["action"] == "reroute":
            return [(hop, None) for hop in policy["nexthops"] or [policy["nexthop"]] if hop]
        return routed

    def _best_routes(self, inport: str, source: str, destination: str) -> list[Hop]:
        """Return the next hops for the longest prefix: of a connected network, a destination, or else a source."""
        table = self._router.route_tables.get(inport, "")
        by_rank = defaultdict[tuple[int, int], list[Hop]](list)
        for host_bits, port in self._connected.matches(destination):
            by_rank[host_bits, 0].append((destination, port))
        for order, routes in ((1, self._by_destination.matches(destination)), (2, self._by_source.matches(source))):
            for host_bits, row in routes:
                if row["route_table"] == table:
                    by_rank[host_bits, order].append((row["nexthop"], row["output_port"]))
        return by_rank[min(by_rank)] if by_rank else []


def _source_prefixes(match: str, sets: dict[str, list[str]]) -> Iterator[str]:
    """Yield the addresses and networks with which a match compares the source address."""
    for sources in _SOURCES.findall(match):
        for word in _WORD.findall(sources):
            yield from sets.get(word, [word])


class ExitPaths:
    """The paths from workloads to the outside. They only choose the questions: packets give the answers."""

    def __init__(self, southbound: Client, network: Network, routers: Routers) -> None:
        self._southbound = southbound
        self._network = network
        self._routers = routers
        self._in_front: dict[str, list[Router]] = {}

    @cached_property
    def _tables(self) -> dict[str, _Tables]:
        sets = {f"${row['name']}": row["addresses"] for row in native_rows(self._southbound, _SETS)[0]}
        return {router.datapath: _Tables(router, sets) for router in self._routers}

    def of(self, workload: Row, source: str, destination: str) -> Optional[ExitPath]:
        """Return the path of a packet; `None` if no router of OVN takes it to the outside."""
        first = self._first_port(workload, source, destination)
        if first is None or _uplink_at(self._routers[first["datapath"]], first["logical_port"]):
            return None
        transits = list(self._follow(first, source, destination, ()))
        is_routed = any(transit.uplink for transit in transits)
        if not is_routed:
            transits += self._nearest(workload["datapath"], source)
        uplinks = {transit.uplink for transit in transits if transit.uplink}
        if not uplinks:
            return None

        gateways = []
        rules = []
        for router, ports, _uplink in transits:
            gateways += [router.gateways[port] for port in ports if port in router.gateways]
            rules += self._tables[router.datapath].rules(source)
        return ExitPath(
            uplinks=tuple(sorted(uplinks, key=lambda uplink: uplink.port)),
            gateways=tuple(dict.fromkeys(gateways)),
            rules=frozenset(rules),
            is_routed=is_routed,
        )

    def _first_port(self, workload: Row, source: str, destination: str) -> Optional[Row]:
        """Return the router port to which a workload sends: that of DHCP, or else one in its network."""
        routers = self._network.routers(workload["datapath"])
        hop = next_hop(self._network.routes.get(workload["logical_port"], {}), destination)
        for port, addresses in routers:
            if hop and any(address.ip == hop for address in addresses):
                return port
        for port, addresses in routers:
            if any(address.is_neighbor(source) for address in addresses):
                return port
        return routers[0][0] if routers else None

    def _follow(self, inport: Row, source: str, destination: str, passed: tuple[str, ...]) -> Iterator[_Transit]:
        """Yield the routers that a packet passes from a router port on."""
        router = self._routers[inport["datapath"]]
        name = inport["logical_port"]
        for hop, output_port in self._tables[router.datapath].hops(name, source, destination):
            port = router.port_to(hop, output_port)
            if port is None or port not in router.ports:
                continue
            following = self._next_router(port, hop)
            yield _Transit(router, (name, port), None if following else _uplink_at(router, port))
            if following and following["datapath"] not in passed:
                yield from self._follow(following, source, destination, (*passed, router.datapath))

    def _next_router(self, port: str, hop: str) -> Optional[Row]:
        """Return the port of another router that has the address of a next hop."""
        peer = self._network.find(self._network.port(port, "router")["options"].get("peer", ""))
        if peer is None or self._network.datapath(peer["datapath"]).kind == "router":
            return peer
        for other, addresses in self._network.routers(peer["datapath"]):
            has_hop = any(hop in (address.ip, link_local(address.mac)) for address in addresses)
            if has_hop and other["logical_port"] != port:
                return other
        return None

    def _nearest(self, switch: str, source: str) -> list[_Transit]:
        """Return the uplinks of the nearest router that has some for the IP version.

        Routes can be missing, or be learned by BGP.
        """
        if switch not in self._in_front:
            self._in_front[switch] = self._routers.in_front_of(switch)
        for router in self._in_front[switch]:
            uplinks = [uplink for uplink in router.uplinks if ip_address(source).version in uplink.versions]
            if uplinks:
                return [_Transit(router, (uplink.port,), uplink) for uplink in uplinks]
        return []


def _uplink_at(router: Router, port: str) -> Optional[UplinkPort]:
    for uplink in router.uplinks:
        if uplink.port == port:
            return uplink
    return None
