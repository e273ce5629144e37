# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a network definition for the model. Written from the manual; it imports nothing from the collection."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network
from typing import Any, NamedTuple

Address = IPv4Address | IPv6Address
Cidr = IPv4Network | IPv6Network
Options = dict[str, Any]


class Service(NamedTuple):
    """A protocol, and for TCP and UDP a destination port. ICMP is an echo request, unless it has a type and a code."""

    protocol: str
    port: int | None = None
    message: tuple[int, int] | None = None


@dataclass(eq=False)
class Subnet:
    name: str
    cidrs: list[Cidr]
    outside: dict[int, str]
    is_isolated: bool
    is_physical: bool
    vlan: int | None

    @property
    def at_router(self) -> bool:
        return not self.is_isolated and not self.is_physical

    def has(self, address: Address) -> bool:
        return any(address in cidr for cidr in self.cidrs)


@dataclass(eq=False)
class Workload:
    """`own` and `floating` have one address for each IP version.

    :param states_groups: the workload or its subnet has the `groups` key, which can be empty.
    """

    name: str
    network: Network
    subnet: Subnet
    groups: set[str]
    states_groups: bool
    mac: str
    own: dict[int, Address]
    floating: dict[int, Address]
    shared: list[Address]
    routes: list[Cidr]
    has_port_security: bool

    def __repr__(self) -> str:
        return self.name

    def may_use(self, address: Address) -> bool:
        """Whether port security permits a source address."""
        return not self.has_port_security or address in self.own.values() or self.stands_for(address)

    def stands_for(self, address: Address) -> bool:
        """Whether an address is one of its shared addresses, or is routed to it."""
        return address in self.shared or any(address in route for route in self.routes)


class Listener(NamedTuple):
    """One address and port of a load balancer or forward. A public one has no subnet."""

    name: str
    subnet: Subnet | None
    backends: list[Workload]
    backend_port: int


@dataclass(eq=False)
class Ends:
    """What `from`, `to` or `except` names.

    :param of_peers: the names of a peer and of its group.
    :param written: those of `cidrs` that it lists as addresses, itself or in an address set.
    """

    cidrs: list[Cidr] = field(default_factory=list)
    workloads: list[Workload] = field(default_factory=list)
    of_peers: list[tuple[str, str]] = field(default_factory=list)
    internet: bool = False
    has_address_set: bool = False
    written: list[Cidr] = field(default_factory=list)

    def add_addresses(self, words: Any) -> None:
        cidrs = _cidrs(words)
        self.cidrs += cidrs
        self.written += cidrs


class Rule(NamedTuple):
    """`ends` is `None` for all addresses."""

    is_ingress: bool
    denies: bool
    is_stateful: bool
    protocol: str | None
    ports: frozenset[int]
    icmp_type: int | None
    icmp_code: int | None
    version: int | None
    ends: Ends | None
    excepted: Ends


class Peer(NamedTuple):
    cidrs: list[Cidr]
    subnets: list[Subnet]
    load_balancers: list[str]


class Network:
    """A definition, with the `addresses` result of the module."""

    def __init__(self, definition: Options, chosen: Options) -> None:
        self.name = definition["name"]
        self.is_audited = definition.get("unmatched", {}).get("action") == "allow"
        self.router = _by_version(chosen.get("uplink", []))
        self._address_sets = {
            row["name"]: row["addresses"] for row in definition.get("document", {}).get("address_sets", [])
        }
        self.subnets = {name: self._subnet(name, given) for name, given in definition["subnets"].items()}
        self.workloads = {name: self._workload(name, definition, chosen) for name in definition.get("workloads", {})}
        self.listeners: dict[tuple[Address, Service], Listener] = {}
        for name, given in definition.get("workloads", {}).items():
            self._add_forwards(self.workloads[name], given.get("forward", {}))
        for name, given in definition.get("load_balancers", {}).items():
            self._add_load_balancer(name, given, chosen)
        self.rules = {
            group: [self._rule(rule) for rule in rules]
            for group, rules in definition.get("security_groups", {}).items()
        }
        self.peers = {name: self._peer(given) for name, given in definition.get("peers", {}).items()}

    def members(self, group: str) -> list[Workload]:
        return [workload for workload in self.workloads.values() if group in workload.groups]

    def backends_of(self, to: Options) -> list[Workload]:
        backends = [self.workloads[backend] for backend in to.get("workloads", [])]
        for group in _listed(to.get("group", [])):
            backends += [member for member in self.members(group) if member not in backends]
        return backends

    def subnet_of(self, address: Address) -> Subnet | None:
        return next((subnet for subnet in self.subnets.values() if subnet.has(address)), None)

    @cached_property
    def public_addresses(self) -> set[Address]:
        addresses = {*self.router.values()}
        addresses |= {address for (address, _service), listener in self.listeners.items() if not listener.subnet}
        for workload in self.workloads.values():
            addresses |= {*workload.floating.values()}
        return addresses

    def _subnet(self, name: str, given: Options) -> Subnet:
        is_isolated = given.get("isolated", False)
        subnet = Subnet(name, _cidrs(given["cidr"]), {}, is_isolated, "physical" in given, given.get("vlan"))
        written = given.get("outside", "nat")
        for version in (4, 6):
            way = written.get(f"ipv{version}", "nat") if isinstance(written, dict) else written
            subnet.outside[version] = way if subnet.at_router and version in self.router else "none"
        return subnet

    def _workload(self, name: str, definition: Options, chosen: Options) -> Workload:
        given = definition["workloads"][name]
        subnet = definition["subnets"][given["subnet"]]
        mac, *own = chosen["workloads"][name]
        return Workload(
            name=name,
            network=self,
            subnet=self.subnets[given["subnet"]],
            groups={*given.get("groups", []), *subnet.get("groups", [])},
            states_groups="groups" in given or "groups" in subnet,
            mac=mac,
            own=_by_version(own),
            floating=_by_version(chosen.get("floating_ips", {}).get(name, [])),
            shared=_shared_addresses(given.get("port_security", True)),
            routes=_cidrs(given.get("routes", [])),
            has_port_security=given.get("port_security") is not False,
        )

    def _add_forwards(self, workload: Workload, forwards: Options) -> None:
        for outer, inner in forwards.items():
            port, _slash, protocol = str(outer).partition("/")
            for version in self.router.keys() & workload.own.keys():
                service = Service(protocol or "tcp", int(port))
                self.listeners[self.router[version], service] = Listener(workload.name, None, [workload], inner)

    def _add_load_balancer(self, name: str, given: Options, chosen: Options) -> None:
        to = given["to"]
        backends = self.backends_of(to)
        addresses = _by_version(chosen.get("load_balancers", {}).get(name, []))
        if given.get("address") == "router":
            addresses = self.router
        subnet = self.subnets.get(given.get("subnet", ""))
        for version, address in addresses.items():
            if backends and all(version in backend.own for backend in backends):
                service = Service(given.get("protocol", "tcp"), given["port"])
                self.listeners[address, service] = Listener(name, subnet, backends, to.get("port", given["port"]))

    def _rule(self, given: Options) -> Rule:
        ends = given.get("from", given.get("to"))
        return Rule(
            is_ingress=given["direction"] == "ingress",
            denies=given.get("action", "allow") != "allow",
            is_stateful=given.get("stateful", True),
            protocol=given.get("protocol"),
            ports=frozenset(_ports(given.get("ports", []))),
            icmp_type=given.get("type"),
            icmp_code=given.get("code"),
            version={"ipv4": 4, "ipv6": 6}.get(given.get("family", "")),
            ends=self._ends(ends) if ends else None,
            excepted=self._ends(given.get("except", [])),
        )

    def _ends(self, words: Any) -> Ends:
        ends = Ends()
        for word in _listed(words):
            if word == "internet":
                ends.internet = True
            elif isinstance(word, str):
                ends.add_addresses(word)
            else:
                for key, names in word.items():
                    for name in _listed(names):
                        self._add_end(ends, key, name)
        return ends

    def _add_end(self, ends: Ends, key: str, name: Any) -> None:
        if key in ("group", "groups") and "/" in name:
            peer, group = name.split("/")
            ends.of_peers.append((peer, group))
        elif key in ("group", "groups"):
            ends.workloads += self.members(name)
        elif key in ("workload", "workloads"):
            ends.workloads.append(self.workloads[name])
        elif key in ("subnet", "subnets"):
            ends.cidrs += self.subnets[name].cidrs
        elif key == "addresses":
            ends.add_addresses(name)
        elif key == "address_set":
            ends.add_addresses(self._address_sets[name])
            ends.has_address_set = True
        else:
            assert key == "internet", key
            ends.internet = True

    def _peer(self, given: Options) -> Peer:
        names = given.get("subnets", [name for name, subnet in self.subnets.items() if subnet.at_router])
        return Peer(_cidrs(given["cidr"]), [self.subnets[name] for name in names], given.get("load_balancers", []))


def _listed(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [value]


def _cidrs(words: Any) -> list[Cidr]:
    return [ip_network(word) for word in _listed(words)]


def _shared_addresses(port_security: bool | list[str]) -> list[Address]:
    if isinstance(port_security, bool):
        return []
    return [ip_address(word.partition("/")[0]) for word in port_security]


def _by_version(words: list[str]) -> dict[int, Address]:
    return {address.version: address for address in map(ip_address, words)}


def _ports(words: list[Any]) -> Iterator[int]:
    for word in words:
        first, _hyphen, last = str(word).partition("-")
        yield from range(int(first), int(last or first) + 1)
