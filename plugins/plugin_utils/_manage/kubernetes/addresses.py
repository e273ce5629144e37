# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give nodes, pods and LoadBalancers their addresses. Pure.

In the network of a node, address 1 is the router, 2 the node, and 3 the node as the source of the clients that it
forwards. Pods get the others.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from functools import lru_cache
from ipaddress import IPv4Address, IPv4Network
from itertools import filterfalse
from typing import Any, NamedTuple, Optional

from .objects import Object, Objects, Refusals, oldest_first
from .settings import PREFIX, Settings


class ClusterNode(NamedTuple):
    """A node of the cluster.

    `address` is the one that it has outside OVN, and `addresses` has all of these, also the external ones.
    """

    name: str
    chassis: str
    network: IPv4Network
    address: str
    addresses: frozenset[str]

    @property
    def switch(self) -> str:
        """The name of its switch."""
        return f"{PREFIX}-{self.name}"

    @property
    def gateway(self) -> str:
        """The address of the router in its network."""
        return str(self.network[1])

    @property
    def port_address(self) -> str:
        """The address that the node itself has in its network."""
        return str(self.network[2])

    @property
    def backend_address(self) -> str:
        """The second address of the node's port, at which its backends get the packets of node ports."""
        return str(self.network[3])


class Leases(NamedTuple):
    """The addresses of pods by port, and those of former pods, which a chassis may still have in its flows."""

    used: Mapping[str, str]
    released: frozenset[str]


def nodes_of(objects: Objects, settings: Settings, refused: Refusals) -> dict[str, ClusterNode]:
    """Return the nodes that get a switch."""
    nodes: dict[str, ClusterNode] = {}
    for node in oldest_first(objects["Node"]):
        name = node["metadata"]["name"]
        networks = [IPv4Network(text, strict=False) for text in node["spec"].get("podCIDRs", ()) if ":" not in text]
        problem = _problem_of_node(name, networks, nodes, settings)
        if problem:
            refused.append((node, problem))
            continue
        internal = _outside(node, "InternalIP", settings)
        external = _outside(node, "ExternalIP", settings)
        nodes[name] = ClusterNode(
            name=name,
            chassis=settings.nodes[name],
            network=networks[0],
            address=internal[0] if internal else "",
            addresses=frozenset(internal + external),
        )
    return nodes


def _problem_of_node(
    name: str, networks: Sequence[IPv4Network], older_nodes: Mapping[str, ClusterNode], settings: Settings
) -> Optional[str]:
    """Return why a node with these IPv4 podCIDRs gets no switch, or `None`."""
    if name not in settings.nodes:
        return (
            "is not in the inventory; add its host to the group ovn_kubernetes, check ovn_kubernetes_node, "
            "and run northbound.ovn.deploy"
        )
    if not networks:
        return "has no IPv4 podCIDR yet; kube-controller-manager needs --allocate-node-cidrs and --cluster-cidr"
    network = networks[0]
    if not network.subnet_of(settings.pods) or network.prefixlen > 29:
        return f"podCIDR: {network} must be a part of ovn_kubernetes_pods, {settings.pods}, with at least 8 addresses"
    for other in older_nodes.values():
        if other.network.overlaps(network):
            return f"podCIDR: {network} overlaps that of the node {other.name}; delete one of the two nodes"
    return None


def _outside(node: Object, kind: str, settings: Settings) -> list[str]:
    """Return the IPv4 addresses of one type that a node has outside OVN."""
    addresses = [entry["address"] for entry in node["status"].get("addresses", ()) if entry["type"] == kind]
    return [text for text in addresses if ip_of(text) and not is_in(text, [settings.pods, settings.services])]


def aliases_of(objects: Objects, nodes: Mapping[str, ClusterNode]) -> dict[str, str]:
    """Return the addresses of the nodes inside OVN, by those outside.

    Policies treat both alike. So a further address only counts if it is a backend, as the ExternalIP of a k3s server
    is, and if no other node has it.
    """
    backends = set()
    for endpoint_slice in objects["EndpointSlice"]:
        for endpoint in endpoint_slice["endpoints"]:
            backends.update(endpoint["addresses"])
    holders: Counter[str] = Counter()
    for node in nodes.values():
        holders.update(node.addresses)
    aliases = {}
    for node in nodes.values():
        for address in sorted(node.addresses):
            if address == node.address or (address in backends and holders[address] == 1):
                aliases[address] = node.port_address
    return aliases


def lease(pods: Sequence[Object], nodes: Mapping[str, ClusterNode], before: Leases) -> tuple[Leases, list[Object]]:
    """Return the leases for these pods, and the pods for which their node has no address left.

    A running pod keeps the address that it reports, also if the Northbound was restored from an older backup.
    """
    pools = {name: _pool(node.network) for name, node in nodes.items()}
    used = _kept_addresses(pods, pools, before)
    held = set(used.values())
    released = before.released.union(before.used.values()) - held

    unavailable = held | released
    free = {name: filterfalse(unavailable.__contains__, pool) for name, pool in pools.items()}
    waiting = []
    for pod in oldest_first([pod for pod in pods if pod["port"] not in used]):
        address = next(free[pod["node"]], None)
        if address:
            used[pod["port"]] = address
        else:
            waiting.append(pod)
    return Leases(used, released), waiting


def _kept_addresses(pods: Sequence[Object], pools: Mapping[str, Container[str]], before: Leases) -> dict[str, str]:
    """Return the addresses that pods already have, by port.

    The strongest claim is an address that is both stored and reported, then a reported one, then a stored one.
    """
    reported = [(pod, pod["address"]) for pod in pods]
    stored = [(pod, before.used.get(pod["port"])) for pod in pods]
    agreed = [(pod, address) for pod, address in stored if address == pod["address"]]
    held: set[str] = set()
    used: dict[str, str] = {}
    for pod, address in (*agreed, *reported, *stored):
        if address and address in pools[pod["node"]] and pod["port"] not in used and address not in held:
            used[pod["port"]] = address
            held.add(address)
    return used


@lru_cache(maxsize=1024)
def _pool(network: IPv4Network) -> dict[str, None]:
    """Return the addresses for the pods of a node, in their order. No node runs more than a few hundred pods."""
    return dict.fromkeys(str(network[number]) for number in range(4, min(network.num_addresses - 1, 4096)))


def balancer_addresses(
    objects: Objects, settings: Settings, taken: Container[str], refused: Refusals
) -> dict[str, Optional[str]]:
    """Return the address of each LoadBalancer by its UID.

    A Service keeps the one in its status, unless it asks for another one.
    """
    services = oldest_first([service for service in objects["Service"] if is_balancer(service)])
    addresses = _claimed_addresses(services, settings, taken)
    unavailable = {*addresses.values(), *_reserved_addresses(objects)}
    free = (address for address in _all_addresses(settings) if address not in taken and address not in unavailable)
    for service in services:
        uid = service["metadata"]["uid"]
        if addresses[uid]:
            continue
        wanted = service["spec"].get("loadBalancerIP")
        if wanted:
            refused.append((service, _why_not_available(wanted, settings)))
            continue
        addresses[uid] = next(free, None)
        if not addresses[uid]:
            refused.append(
                (service, "ovn_kubernetes_addresses has no free address for this LoadBalancer; add a network to it")
            )
    return addresses


def _claimed_addresses(
    services: Sequence[Object], settings: Settings, taken: Container[str]
) -> dict[str, Optional[str]]:
    """Return the address that each LoadBalancer has or asks for, by its UID; `None` if it cannot have one of these."""
    keeping = []
    asking = []
    for service in services:
        current = published(service)
        wanted = service["spec"].get("loadBalancerIP")
        if wanted and wanted != current:
            asking.append((service, wanted))
        elif current:
            keeping.append((service, current))

    addresses: dict[str, Optional[str]] = {service["metadata"]["uid"]: None for service in services}
    given: set[str] = set()
    for service, address in keeping + asking:
        if is_in(address, settings.addresses) and address not in taken and address not in given:
            addresses[service["metadata"]["uid"]] = address
            given.add(address)
    return addresses


def _reserved_addresses(objects: Objects) -> Iterator[str]:
    """Return the addresses that objects name, and that a LoadBalancer therefore only gets if it asks for them."""
    for egress_ip in objects["EgressIP"]:
        yield from egress_ips(egress_ip)
    for service in objects["Service"]:
        yield from service["spec"].get("externalIPs", ())


def _all_addresses(settings: Settings) -> Iterator[str]:
    for network in settings.addresses:
        yield from map(str, network)


def _why_not_available(address: str, settings: Settings) -> str:
    if is_in(address, settings.addresses):
        problem = "is used by the site or another Service"
    else:
        problem = "is not in ovn_kubernetes_addresses"
    return f"loadBalancerIP: {address} {problem}; choose another one, or remove it"


def is_balancer(service: Object) -> bool:
    """Whether a Service gets an address from this controller. One with a class belongs to another controller."""
    return service["spec"].get("type") == "LoadBalancer" and not service["spec"].get("loadBalancerClass")


def published(service: Object) -> Optional[str]:
    """Return the address in the status of a Service."""
    for ingress in service["status"].get("loadBalancer", {}).get("ingress", ()):
        if "ip" in ingress:
            return str(ingress["ip"])
    return None


def egress_ips(egress_ip: Object) -> list[str]:
    """Return the addresses of an EgressIP, whose definition may permit any content."""
    given = egress_ip["spec"].get("egressIPs") if isinstance(egress_ip.get("spec"), dict) else None
    if not isinstance(given, list):
        return [str(given)]
    return [str(text) for text in given]


def ip_of(text: Any) -> Optional[IPv4Address]:
    """Return an IPv4 address, or `None` for any other text."""
    try:
        return IPv4Address(str(text))
    except ValueError:
        return None


def is_in(text: str, networks: Sequence[IPv4Network]) -> bool:
    """Whether a text is an address of one of the networks."""
    address = ip_of(text)
    return address is not None and any(address in network for network in networks)
