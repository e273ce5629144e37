# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict through which routers and uplinks the packets of a workload leave OVN, to find the workloads that depend on
different gateways.
"""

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


class WayOut(NamedTuple):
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


class _Prefixes(Generic[T]):
    """Values by IP prefix."""

    def __init__(self, entries: Iterable[tuple[str, T]]) -> None:
        self._values = defaultdict[tuple[int, int], dict[int, list[T]]](dict)
        for prefix, value in entries:
            with suppress(ValueError):  # OVN ignores such a row
                network = ip_network(prefix, strict=False)
                host_bits = network.max_prefixlen - network.prefixlen
                self._values[network.version, host_bits].setdefault(
                    int(network.network_address) >> host_bits, []
                ).append(value)

    def matches(self, text: str) -> list[tuple[int, T]]:
        """Return the values of the prefixes that contain an address, each with the number of host bits."""
        address = ip_address(text)
        own = ((bits, values) for (version, bits), values in self._values.items() if version == address.version)
        return [(bits, value) for bits, values in own for value in values.get(int(address) >> bits, ())]


class _Tables:
    """The rows of a router by the addresses that they apply to.

    :param sets: the addresses of each address set, by `$` and its name.
    """

    def __init__(self, router: Router, sets: dict[str, list[str]]) -> None:
        self._router = router
        self._connected = _Prefixes(
            (str(address.network), port) for port, own in router.ports.items() for address in own
        )
        self._by_source = _Prefixes((row["ip_prefix"], row) for row in router.routes if row["policy"] == "src-ip")
        self._by_destination = _Prefixes((row["ip_prefix"], row) for row in router.routes if row["policy"] != "src-ip")
        self._nat = _Prefixes(
            (row["logical_ip"], (is_distributed(row), router.port_of_nat(row)))
            for row in router.nat
            if row["type"] != "dnat"
        )
        named = (
            (word, row)
            for row in router.policies
            for sources in _SOURCES.findall(row["match"])
            for word in _WORD.findall(sources)
        )
        self._policies = _Prefixes((prefix, row) for word, row in named for prefix in sets.get(word, [word]))

    def rules(self, source: str) -> list[object]:
        """Return what the router can do differently for a source address."""
        return [
            *(kind for _bits, kind in self._nat.matches(source)),
            *(row["_uuid"] for _bits, row in self._policies.matches(source)),
        ]

    def hops(self, inport: str, source: str, destination: str) -> list[Hop]:
        """Return the next hops of the best routes, or those of a policy that reroutes all packets of the source."""
        table = self._router.route_tables.get(inport, "")
        found: list[tuple[tuple[int, int], Hop]] = [
            ((bits, 0), (destination, port)) for bits, port in self._connected.matches(destination)
        ]
        for order, (routes, address) in enumerate(((self._by_destination, destination), (self._by_source, source)), 1):
            found += [
                ((bits, order), (row["nexthop"], row["output_port"]))
                for bits, row in routes.matches(address)
                if row["route_table"] == table
            ]
        if not found:
            return []
        policies = [row for _bits, row in self._policies.matches(source) if not _UNUSUAL.search(row["match"])]
        policy = max(policies, key=lambda row: int(row["priority"]), default=None)
        if policy and policy["action"] == "reroute":
            return [(hop, None) for hop in policy["nexthops"] or [policy["nexthop"]] if hop]
        best = min(rank for rank, _hop in found)
        return [hop for rank, hop in found if rank == best]


class WaysOut:
    """The paths from workloads to the outside. They only choose the questions: packets give the answers."""

    def __init__(self, southbound: Client, network: Network, routers: Routers) -> None:
        self._southbound, self._network, self._routers = southbound, network, routers
        self._in_front: dict[str, list[Router]] = {}

    @cached_property
    def _tables(self) -> dict[str, _Tables]:
        sets = {f"${row['name']}": row["addresses"] for row in native_rows(self._southbound, _SETS)[0]}
        return {router.datapath: _Tables(router, sets) for router in self._routers}

    def of(self, workload: Row, source: str, destination: str) -> Optional[WayOut]:
        """Return the path of a packet; `None` if no router of OVN takes it to the outside."""
        switch, first = workload["datapath"], self._first_port(workload, source, destination)
        if first is None or any(
            uplink.port == first["logical_port"] for uplink in self._routers[first["datapath"]].uplinks
        ):
            return None
        steps = [*self._follow(first, source, destination, ())]
        uplinks = [uplink for _router, _ports, uplink in steps if uplink]
        is_routed = bool(uplinks)
        if not is_routed:
            steps += self._nearest(switch, source)
            uplinks = [uplink for _router, _ports, uplink in steps if uplink]
        gateways = dict.fromkeys(
            router.gateways[port] for router, ports, _uplink in steps for port in ports if port in router.gateways
        )
        rules = frozenset(
            rule for router, _ports, _uplink in steps for rule in self._tables[router.datapath].rules(source)
        )
        return (
            WayOut(tuple(sorted(set(uplinks), key=lambda uplink: uplink.port)), tuple(gateways), rules, is_routed)
            if uplinks
            else None
        )

    def _first_port(self, workload: Row, source: str, destination: str) -> Optional[Row]:
        """Return the router port to which a workload sends: that of DHCP, or else one in its network."""
        ports = self._network.routers(workload["datapath"])
        hop = next_hop(self._network.routes.get(workload["logical_port"], {}), destination)
        by_dhcp = [port for port, own in ports if hop and any(address.ip == hop for address in own)]
        near = [port for port, own in ports if any(address.is_neighbor(source) for address in own)]
        return next(iter([*by_dhcp, *near, *(port for port, _own in ports)]), None)

    def _follow(
        self, inport: Row, source: str, destination: str, passed: tuple[str, ...]
    ) -> Iterator[tuple[Router, tuple[str, ...], Optional[UplinkPort]]]:
        """Yield the routers that a packet passes, each with the ports that it passes, and the uplink if it leaves OVN
        there.
        """
        router, name = self._routers[inport["datapath"]], inport["logical_port"]
        for hop, output_port in self._tables[router.datapath].hops(name, source, destination):
            port = router.port_to(hop, output_port)
            if port is None or port not in router.ports:
                continue
            following = self._next_router(port, hop)
            yield (
                router,
                (name, port),
                None if following else next((uplink for uplink in router.uplinks if uplink.port == port), None),
            )
            if following and following["datapath"] not in passed:
                yield from self._follow(following, source, destination, (*passed, router.datapath))

    def _next_router(self, port: str, hop: str) -> Optional[Row]:
        """Return the port of another router that has the address of a next hop."""
        peer = self._network.find(self._network.port(port, "router")["options"].get("peer", ""))
        if peer is None or self._network.datapath(peer["datapath"])[1] == "router":
            return peer
        others = ((row, own) for row, own in self._network.routers(peer["datapath"]) if row["logical_port"] != port)
        return next(
            (row for row, own in others if any(hop in (address.ip, link_local(address.mac)) for address in own)), None
        )

    def _nearest(self, switch: str, source: str) -> list[tuple[Router, tuple[str, ...], Optional[UplinkPort]]]:
        """Return the uplinks of the nearest router that has some for the IP version, as steps.

        Routes can be missing, or be learned by BGP.
        """
        if switch not in self._in_front:
            self._in_front[switch] = self._routers.in_front_of(switch)
        for router in self._in_front[switch]:
            found = [uplink for uplink in router.uplinks if ip_address(source).version in uplink.versions]
            if found:
                return [(router, (uplink.port,), uplink) for uplink in found]
        return []
