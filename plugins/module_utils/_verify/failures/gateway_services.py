# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the services of a network whose packets pass a gateway: floating IPs, load balancers, and the path of workloads
to the outside.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from ipaddress import ip_address, ip_network
from itertools import chain
from typing import Any, NamedTuple, Optional

from ..._base.addresses import host, is_address, split_endpoint
from ..._base.ovsdb.client import Client
from ..._ovn.graph import names as _names
from ..._ovn.graph.names import WORKLOAD, Names
from ..._ovn.graph.ports import GROUPS, Network, Row
from ..._ovn.graph.routers import Router, Routers, UplinkPort, is_distributed
from ..._ovn.southbound.read import native_rows
from .exit_paths import WayOut, WaysOut
from .open_ports import OpenPorts, Request

FLOATING_IP, LOAD_BALANCER, OUTBOUND = "floating_ip", "load_balancer", "outbound"
# reserved for examples and tests
_FAR = ("203.0.113.254", "198.51.100.254", "192.0.2.254", "198.19.255.254", "2001:db8:ffff:ffff::fffe")
_SPREAD = 12  # destinations for each route of ECMP: all of them miss a route with a probability below 1 in 100,000
_SUBSTITUTES = 3


@dataclass(frozen=True)
class GatewayService:
    """What a gateway provides.

    :param names: by which users select it: its router, address and workloads.
    :param version: of IP.
    :param gateways: the port bindings of the gateways that its packets pass.
    :param exits: where its packets can leave OVN: the port to the physical network, and the MAC address of the sender.
    :param requests: what to ask; the first one that is answered counts.
    :param address: to which the packets from outside go. Without one, they go from the workload to the outside.
    :param destinations: to which the workload sends. If they do not all answer, it sends to a host in the network of
        the uplink.
    :param substitutes: the same service for other workloads, in case this one may not use it.
    :param is_repetition: whether another service has the same path from another switch.
    """

    kind: str
    title: str
    names: frozenset[str]
    router: str
    uplink: UplinkPort
    workloads: tuple[str, ...]
    version: int
    gateways: tuple[str, ...]
    exits: tuple[tuple[str, str], ...]
    requests: tuple[Request, ...]
    address: Optional[str] = None
    destinations: tuple[str, ...] = ()
    substitutes: tuple[GatewayService, ...] = ()
    is_repetition: bool = False


class _Senders(NamedTuple):
    """Workloads of one switch whose packets have the same path to the outside.

    :param source: the address of the first one.
    """

    way: WayOut
    source: str
    ports: list[Row]

    @property
    def version(self) -> int:
        return ip_address(self.source).version


class GatewayServices:
    """The services of a network.

    :param homes: the chassis of each workload port that can answer.
    :param gateways: chassis whose workloads are a bad choice to ask for others.
    """

    def __init__(
        self,
        northbound: Client,
        southbound: Client,
        network: Network,
        homes: Mapping[str, str],
        gateways: Collection[str],
    ) -> None:
        self._network, self._homes, self._gateways = network, homes, gateways
        self._routers = Routers(network)
        self._ways = WaysOut(southbound, network, self._routers)
        self._owners = defaultdict[str, list[Row]](list)
        for row in network.load():
            for ip in (
                [row["options"]["virtual-ip"]]
                if row["type"] == "virtual"
                else [address.ip for address in network.addresses(row) if address.ip]
            ):
                self._owners[ip].append(row)
        names = Names(northbound)
        balancers, ports = names.rows(_names.LOAD_BALANCER), names.rows(WORKLOAD)
        self._backends = defaultdict[str, list[str]](list)
        for vip, backends in chain.from_iterable(row["vips"].items() for row in balancers):
            self._backends[host(vip)] += map(host, backends.split(","))
        self._groups = defaultdict[str, set[str]](set)
        for group in native_rows(southbound, GROUPS)[0]:
            for name in group["ports"]:
                self._groups[name].add(group["name"])
        # OpenStack has names of its own.
        self._titles = {row["name"]: row["external_ids"].get("neutron:port_name") for row in ports}
        self._titles |= {router.name: router.external_ids.get("neutron:router_name") for router in self._routers}
        self._titles |= names.of_ports
        self._balancers = {
            row["_uuid"]: names.label(_names.LOAD_BALANCER, row)
            for rows in names.named(_names.LOAD_BALANCER).values()
            for row in rows
        }
        self._open = OpenPorts(northbound)
        # those of OVN
        self.addresses = {
            *self._owners,
            *(row["external_ip"] for router in self._routers for row in router.nat),
            *self._backends,
        }
        # in no network of OVN, by IP version
        self.far: dict[int, str] = {ip_address(ip).version: ip for ip in reversed(_FAR) if self._is_free(ip)}

    def find(self) -> list[GatewayService]:
        """Return all services. Those of each router and kind take turns, so that the first ones have some of each."""
        found = defaultdict[tuple[str, str], list[GatewayService]](list)
        for service in chain(self._inbound(), self._outbound()):
            found[service.uplink.router, service.kind].append(service)
        ordered = (sorted(some, key=lambda service: (service.is_repetition, service.title)) for some in found.values())
        ranked = [(rank, service.router, service) for some in ordered for rank, service in enumerate(some)]
        return [service for _rank, _router, service in sorted(ranked, key=lambda entry: entry[:2])]

    def _is_free(self, ip: str) -> bool:
        return ip not in self.addresses and not any(ip in subnet for subnet in self._routers.subnets)

    def _service(
        self, kind: str, what: str, uplink: UplinkPort, workloads: Sequence[str], **more: Any
    ) -> GatewayService:
        router, titles = self._routers[uplink.router], [*map(self._title, workloads)]
        names = frozenset(
            {router.name, self._title(router.name), *workloads, *titles, more.get("address") or router.name}
        )
        own = {
            "gateways": (router.gateways.get(uplink.port, uplink.port),),
            "exits": (_exit(uplink),),
            "requests": self._open.requests(workloads),
        }
        return GatewayService(
            kind,
            f"{what} ({', '.join(titles) or 'no workload'})",
            names,
            router.name,
            uplink,
            tuple(workloads),
            **{**own, **more},
        )

    def _title(self, name: str) -> str:
        return self._titles.get(name) or name

    def _inbound(self) -> Iterator[GatewayService]:
        for router in self._routers:
            if router.uplinks:
                behind = set(self._routers.behind(router))
                yield from self._floating(router, behind)
                yield from self._balanced(router, behind)

    def _floating(self, router: Router, behind: Collection[str]) -> Iterator[GatewayService]:
        for row in router.nat:
            address, inner = row["external_ip"], row["logical_ip"]
            if row["type"] == "dnat_and_snat" and is_address(address):
                uplink, workloads = (
                    _uplink(router, router.port_of_nat(row), address),
                    self._workloads(behind, inner, *self._backends.get(inner, ())),
                )
                exits = ((uplink.localnet, row["external_mac"]),) if is_distributed(row) else ()
                more = {"address": address, "version": ip_address(address).version, "exits": (*exits, _exit(uplink))}
                yield self._service(FLOATING_IP, f"floating IP {address}", uplink, workloads, **more)

    def _balanced(self, router: Router, behind: Collection[str]) -> Iterator[GatewayService]:
        inside = self._routers.subnets - {
            one.network.cidr for uplink in router.uplinks for one in uplink.addresses if one.network is not None
        }
        for row in router.balancers:
            protocol, own = row["protocol"] or "tcp", [*filter(None, [self._balancers.get(row["_uuid"])])]
            for vip, backends in row["vips"].items():
                address, port = split_endpoint(vip)
                if is_address(address) and not any(address in subnet for subnet in inside):
                    what = " ".join(["load balancer", *own, f"{vip}{'' if protocol == 'tcp' else f'/{protocol}'}"])
                    workloads = self._workloads(behind, *map(host, backends.split(",")))
                    more = {
                        "address": address,
                        "version": ip_address(address).version,
                        **({"requests": ((protocol, int(port)),)} if port else {}),
                    }
                    service = self._service(
                        LOAD_BALANCER, what, _uplink(router, router.port_to(address), address), workloads, **more
                    )
                    yield replace(service, names=service.names.union(own))

    def _workloads(self, behind: Collection[str], *addresses: str) -> list[str]:
        """Return the workload ports behind a router that have one of the addresses."""
        rows = [row for address in addresses for row in self._owners.get(address, ()) if row["datapath"] in behind]
        return [*dict.fromkeys(row["logical_port"] for row in rows if row["type"] in ("", "virtual"))]

    def _outbound(self) -> Iterator[GatewayService]:
        """Return a service for each path to the outside, and for each uplink with a gateway that only leads to certain
        networks.
        """
        groups, known = self._senders(), set[tuple[WayOut, int]]()
        for senders in groups:
            destinations = self._spread(self.far[senders.version], len(senders.way.uplinks))
            for service in self._from(senders, "the outside", destinations):
                yield replace(service, is_repetition=(senders.way, senders.version) in known)
            known.add((senders.way, senders.version))
        used = {uplink for senders in groups for uplink in senders.way.uplinks[: None if senders.way.is_routed else 1]}
        for router in self._routers:
            for uplink in router.uplinks:
                if uplink not in used and uplink.port in router.gateways:
                    yield from self._through(router, uplink, groups)

    def _senders(self) -> list[_Senders]:
        """Return the workloads by switch, IP version and path."""
        found: dict[tuple[str, int, WayOut], _Senders] = {}
        for name in sorted(self._homes):
            port = self._network.port(name, "only")
            sources = {own.version: own.ip for own in reversed(self._network.addresses(port)) if not own.is_link_local}
            for version, far in self.far.items():
                source = sources.get(version)
                if source and (way := self._ways.of(port, source, far)):
                    found.setdefault((port["datapath"], version, way), _Senders(way, source, [])).ports.append(port)
        return [*found.values()]

    def _spread(self, far: str, routes: int) -> list[str]:
        """Return enough destinations to use each route."""
        addresses = (
            str(ip_address(far) - offset) for offset in range(1 if routes == 1 else min(_SPREAD * routes, 250))
        )
        return [*filter(self._is_free, addresses)]

    def _through(self, router: Router, uplink: UplinkPort, groups: Sequence[_Senders]) -> list[GatewayService]:
        """Return the service for the first workloads whose packets to a network behind an uplink pass it."""
        routed = list[str]()
        for route in router.routes:
            if route["policy"] != "src-ip" and router.port_to(route["nexthop"], route["output_port"]) == uplink.port:
                with suppress(ValueError):  # OVN ignores such a route
                    routed.append(str(next(iter(ip_network(route["ip_prefix"], strict=False).hosts()))))
        behind = set(self._routers.behind(router))
        for to in [*routed, *(own.ip for own in uplink.addresses if own.ip and not own.is_link_local)]:
            for senders in groups:
                port = senders.ports[0]
                way = (
                    self._ways.of(port, senders.source, to)
                    if port["datapath"] in behind and senders.version == ip_address(to).version
                    else None
                )
                if way and way.is_routed and way.uplinks == (uplink,):
                    return [
                        *self._from(
                            senders._replace(way=way),
                            self._network.datapath(uplink.switch)[0],
                            [to] if to in routed else [],
                        )
                    ]
        return []

    def _from(self, senders: _Senders, where: str, destinations: Sequence[str]) -> Iterator[GatewayService]:
        """Return the service for a workload that is not on a gateway, or else for one on each of two gateways."""
        places = defaultdict[Optional[str], list[str]](list)
        for name in (port["logical_port"] for port in senders.ports):
            places[self._homes[name] if self._homes[name] in self._gateways else None].append(name)
        way, (uplink, *_others) = senders.way, senders.way.uplinks
        router = self._routers[uplink.router]
        what = f"{self._title(router.name)} to {where}{' over IPv6' if senders.version == 6 else ''}"
        more = {"version": senders.version, "gateways": way.gateways, "destinations": tuple(destinations)}
        for names in [places[None]] if None in places else [*places.values()][:2]:
            first, *others = (
                self._service(
                    OUTBOUND,
                    what,
                    uplink,
                    [name],
                    exits=(*self._own_exits(router, name), *map(_exit, (*way.uplinks, *router.uplinks))),
                    **more,
                )
                for name in self._diverse(names)[: 1 + _SUBSTITUTES]
            )
            yield replace(first, substitutes=tuple(others))

    def _own_exits(self, router: Router, workload: str) -> list[tuple[str, str]]:
        """Return where the packets of a workload's distributed floating IPs leave."""
        own = [row for row in router.nat if row["logical_port"] == workload and is_distributed(row)]
        return [
            (_uplink(router, router.port_of_nat(row), row["external_ip"]).localnet, row["external_mac"]) for row in own
        ]

    def _diverse(self, workloads: Sequence[str]) -> list[str]:
        """Return some workloads, first one for each combination of port groups, since these have different ACLs."""
        first: dict[frozenset[str], str] = {}
        for name in workloads:
            first.setdefault(frozenset(self._groups[name]), name)
        return [*dict.fromkeys([*first.values(), *workloads])]


def _uplink(router: Router, port: Optional[str], address: str) -> UplinkPort:
    """Return the uplink with a name, or else the main one for the IP version of an address."""
    version = 6 if ":" in address else 4
    return min(router.uplinks, key=lambda uplink: (uplink.port != port, version not in uplink.versions))


def _exit(uplink: UplinkPort) -> tuple[str, str]:
    return uplink.localnet, uplink.addresses[0].mac
