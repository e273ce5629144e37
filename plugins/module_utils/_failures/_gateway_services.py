# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the services of a network whose packets pass a gateway: floating IPs, load balancers, and the way of workloads to the outside."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import chain
from operator import attrgetter
from typing import Any, NamedTuple, Optional

from .._addresses import host, split_endpoint
from .._network._ports import Address, Network, is_address
from .._ovsdb._client import Client, Select
from .._southbound._read import native_rows

Row = dict[str, Any]
FLOATING_IP, LOAD_BALANCER, OUTBOUND = "floating_ip", "load_balancer", "outbound"
_ROWS = (
    Select("Logical_Router", (), ("_uuid", "name", "nat", "load_balancer", "load_balancer_group", "static_routes", "external_ids")),
    Select("NAT", (), ("_uuid", "type", "external_ip", "logical_ip", "external_mac")),
    Select("Load_Balancer", (), ("_uuid", "name", "vips", "protocol")),
    Select("Load_Balancer_Group", (), ("_uuid", "load_balancer")),
    Select("Logical_Router_Static_Route", (), ("_uuid", "ip_prefix", "nexthop")),
    Select("Logical_Switch_Port", (("type", "==", ""), ("external_ids", "!=", ["map", []])), ("name", "external_ids")),
    Select("ACL", (("action", "!=", "drop"),), ("match",)),
)
_OPEN = re.compile(r"\b(tcp|udp|sctp)\.dst *[=>]= *\{?([\d, ]+)")
_DEFAULT = ("0.0.0.0/0", "::/0")
_TRIED = 10  # of the destination ports that rules allow
_FAR = ("203.0.113.254", "198.51.100.254", "192.0.2.254", "198.19.255.254", "2001:db8:ffff:ffff::fffe")  # reserved for examples and tests
Request = tuple[str, Optional[int]]  # the protocol and the destination port


@dataclass(frozen=True)
class Edge:
    """The port of a router in a physical network.

    :param outside: the port that leads to the physical network.
    """

    router: str
    port: str
    outside: str
    addresses: tuple[Address, ...]


@dataclass(frozen=True)
class Service:
    """What a gateway provides.

    :param names: by which users select it: its router, address and workloads.
    :param address: to which the packets from outside go. Without one, they go from the workload to the outside.
    :param exits: where its packets can leave OVN: the port to the physical network, and the MAC address of the sender.
    :param requests: what to ask; the first one that is answered counts.
    """

    kind: str
    title: str
    names: frozenset[str]
    edge: Edge
    workloads: tuple[str, ...]
    address: Optional[str]
    exits: tuple[tuple[str, str], ...]
    requests: tuple[Request, ...]


class _Router(NamedTuple):
    """A router with ports in physical networks.

    :param inside: the datapaths behind it, the nearest ones first.
    """

    row: Row
    edges: list[Edge]
    inside: list[str]

    def edge(self, *addresses: str) -> Edge:
        """Return the port in whose network one of the addresses is, or else the first one."""
        return next((edge for edge in self.edges for own in edge.addresses if any(address in own.network for address in addresses)), self.edges[0])


class Services:
    """The services of a network.

    :param homes: the chassis of each workload port that can answer.
    :param gateways: chassis whose workloads are a bad choice to ask for others.
    """

    def __init__(self, northbound: Client, network: Network, homes: Mapping[str, str], gateways: Collection[str]) -> None:
        self._network, self._homes, self._gateways = network, homes, gateways
        self._members, self._owners = defaultdict[str, list[Row]](list), defaultdict[str, list[Row]](list)
        self._networks = set[Any]()  # of the routers
        for row in network.load():
            self._members[row["datapath"]].append(row)
            own = network.addresses(row)
            self._networks |= {address.network for address in own if address.network is not None}
            for ip in [row["options"]["virtual-ip"]] if row["type"] == "virtual" else [address.ip for address in own if address.ip]:
                self._owners[ip].append(row)
        self._routers, self._nats, balancers, groups, self._routes, ports, acls = native_rows(northbound, *_ROWS)
        self._balancers, self._groups = {row["_uuid"]: row for row in balancers}, {row["_uuid"]: row["load_balancer"] for row in groups}
        self._backends = defaultdict[str, list[str]](list)
        for vip, backends in chain.from_iterable(row["vips"].items() for row in balancers):
            self._backends[host(vip)] += map(host, backends.split(","))
        # OpenStack has names of its own.
        self._titles = {
            row["name"]: row["external_ids"].get(f"neutron:{kind}_name") for kind, rows in (("port", ports), ("router", self._routers)) for row in rows
        }
        tried = Counter((protocol, int(port)) for row in acls for protocol, some in _OPEN.findall(row["match"]) for port in re.findall(r"\d+", some))
        self._requests: tuple[Request, ...] = (("icmp", None), ("tcp", 80), *(request for request, dummy in tried.most_common(_TRIED)))

    @property
    def addresses(self) -> set[str]:
        """The addresses that belong to OVN."""
        return {*self._owners, *(row["external_ip"] for row in self._nats), *self._backends}

    @property
    def far(self) -> list[str]:
        """An address for each IP version that is in no network of OVN."""
        free = [ip for ip in _FAR if not any(ip in network for network in self._networks)]
        return [*[ip for ip in free if ":" not in ip][:1], *[ip for ip in free if ":" in ip]]

    def find(self) -> list[Service]:
        """Return all services. Those of each router and kind take turns, so that the first ones have some of each."""
        found = defaultdict[tuple[str, str], list[Service]](list)
        for router in self._with_edges():
            for service in chain(self._floating(router), self._balanced(router), self._outbound(router)):
                found[service.edge.router, service.kind].append(service)
        ranked = [(rank, service) for some in found.values() for rank, service in enumerate(sorted(some, key=attrgetter("title")))]
        return [service for dummy, service in sorted(ranked, key=lambda entry: entry[0])]

    def _with_edges(self) -> Iterator[_Router]:
        """Return the routers that have ports in physical networks."""
        edges = defaultdict[str, list[Edge]](list)
        outside = {row["datapath"]: row["logical_port"] for row in self._network.load() if row["type"] == "localnet"}
        for datapath, name in outside.items():
            for port, own in self._network.routers(datapath):
                addresses = tuple(address for address in own if address.network is not None)
                if addresses:
                    edges[port["datapath"]].append(Edge(self._network.datapath(port["datapath"])[0], port["logical_port"], name, addresses))
        rows = {row["_uuid"]: row for row in self._routers}
        for datapath, some in edges.items():
            inside = [datapath]
            for one in inside:
                peers = [self._network.find(row["options"].get("peer", "")) for row in self._members[one]]
                inside += dict.fromkeys(peer["datapath"] for peer in peers if peer and peer["datapath"] not in {*inside, *outside})
            yield _Router(rows[self._network.datapath(datapath)[2] or ""], some, inside)

    def _service(self, kind: str, what: str, edge: Edge, workloads: Sequence[str], **more: Any) -> Service:
        titles = [*map(self._title, workloads)]
        names = frozenset({edge.router, self._title(edge.router), *workloads, *titles, more.get("address") or edge.router})
        own = {"address": None, "exits": ((edge.outside, edge.addresses[0].mac),), "requests": self._requests}
        return Service(kind, f"{what} ({', '.join(titles) or 'no workload'})", names, edge, tuple(workloads), **{**own, **more})

    def _title(self, name: str) -> str:
        return self._titles.get(name) or name

    def _floating(self, router: _Router) -> Iterator[Service]:
        for row in self._nats:
            address, inner = row["external_ip"], row["logical_ip"]
            if row["_uuid"] in router.row["nat"] and row["type"] == "dnat_and_snat" and is_address(address):
                edge, workloads = router.edge(address), self._workloads(router, inner, *self._backends.get(inner, ()))
                exits = ((edge.outside, row["external_mac"] or edge.addresses[0].mac),)
                yield self._service(FLOATING_IP, f"floating IP {address}", edge, workloads, address=address, exits=exits)

    def _balanced(self, router: _Router) -> Iterator[Service]:
        used = dict.fromkeys(chain(router.row["load_balancer"], *(self._groups[uuid] for uuid in router.row["load_balancer_group"])))
        inside = self._networks - {own.network for edge in router.edges for own in edge.addresses}
        for row in (self._balancers[uuid] for uuid in used):
            protocol = row["protocol"] or "tcp"
            for vip, backends in row["vips"].items():
                address, port = split_endpoint(vip)
                if is_address(address) and not any(address in network for network in inside):
                    what = f"load balancer {vip}{'' if protocol == 'tcp' else f'/{protocol}'}"
                    workloads = self._workloads(router, *map(host, backends.split(",")))
                    requests = ((protocol, int(port)),) if port else self._requests
                    yield self._service(LOAD_BALANCER, what, router.edge(address), workloads, address=address, requests=requests)

    def _outbound(self, router: _Router) -> Iterator[Service]:
        """Return the way out for one workload that is not on a gateway, or else for one on each of two gateways."""
        chosen: dict[str, str] = {}
        for row in chain.from_iterable(self._members[datapath] for datapath in router.inside):
            if row["logical_port"] in self._homes and any(address.ip for address in self._network.addresses(row)):
                chosen.setdefault(self._homes[row["logical_port"]], row["logical_port"])
        routes = [row for row in self._routes if row["_uuid"] in router.row["static_routes"] and row["ip_prefix"] in _DEFAULT]
        edge = router.edge(*(row["nexthop"] for row in routes if is_address(row["nexthop"])))
        exits = tuple((one.outside, one.addresses[0].mac) for one in (edge, *router.edges))
        others = [name for chassis, name in chosen.items() if chassis not in self._gateways]
        for name in others[:1] or [*chosen.values()][:2]:
            yield self._service(OUTBOUND, f"{self._title(edge.router)} to the outside", edge, [name], exits=exits)

    def _workloads(self, router: _Router, *addresses: str) -> list[str]:
        """Return the workload ports behind a router that have one of the addresses."""
        rows = [row for address in addresses for row in self._owners.get(address, ()) if row["datapath"] in router.inside]
        return [*dict.fromkeys(row["logical_port"] for row in rows if row["type"] in ("", "virtual"))]
