# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give nodes, pods and LoadBalancers their addresses. Pure.

In the network of a node, address 1 is the router, 2 the node, and 3 the node as the source of the clients that it
forwards. Pods get the others.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Mapping, Sequence
from functools import lru_cache
from ipaddress import IPv4Address, IPv4Network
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

    def host(self, number: int) -> str:
        """Return an address of its network."""
        return str(self.network[number])


class Leases(NamedTuple):
    """The addresses of pods by port, and those of former pods, which a chassis may still have in its flows."""

    used: Mapping[str, str]
    released: frozenset[str]


def nodes_of(objects: Objects, settings: Settings, refused: Refusals) -> dict[str, ClusterNode]:
    """Return the nodes that get a switch."""
    found: dict[str, ClusterNode] = {}
    for one in oldest_first(objects["Node"]):
        name = one["metadata"]["name"]
        networks = [IPv4Network(text, strict=False) for text in one["spec"].get("podCIDRs", ()) if ":" not in text]
        if name not in settings.nodes:
            problem = (
                "is not in the inventory; add its host to the group ovn_kubernetes, check ovn_kubernetes_node, "
                "and run northbound.ovn.deploy"
            )
        elif not networks:
            problem = "has no IPv4 podCIDR yet; kube-controller-manager needs --allocate-node-cidrs and --cluster-cidr"
        elif not networks[0].subnet_of(settings.pods) or networks[0].prefixlen > 29:
            problem = (
                f"podCIDR: {networks[0]} must be a part of ovn_kubernetes_pods, {settings.pods}, "
                "with at least 8 addresses"
            )
        elif rivals := [other.name for other in found.values() if other.network.overlaps(networks[0])]:
            problem = f"podCIDR: {networks[0]} overlaps that of the node {rivals[0]}; delete one of the two nodes"
        else:
            internal, external = _outside(one, "InternalIP", settings), _outside(one, "ExternalIP", settings)
            found[name] = ClusterNode(
                name, settings.nodes[name], networks[0], internal[0] if internal else "", frozenset(internal + external)
            )
            continue
        refused.append((one, problem))
    return found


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
    for one in objects["EndpointSlice"]:
        for endpoint in one["endpoints"]:
            backends.update(endpoint["addresses"])
    holders = Counter(address for node in nodes.values() for address in node.addresses)
    aliases = {}
    for node in nodes.values():
        for address in sorted(node.addresses):
            if address == node.address or (address in backends and holders[address] == 1):
                aliases[address] = node.host(2)
    return aliases


def lease(pods: Sequence[Object], nodes: Mapping[str, ClusterNode], before: Leases) -> tuple[Leases, list[Object]]:
    """Return the leases for these pods, and the pods for which their node has no address left.

    A running pod keeps the address that it reports, also if the Northbound was restored from an older backup.
    """
    pools = {name: _pool(node.network) for name, node in nodes.items()}
    held: set[str] = set()
    used: dict[str, str] = {}
    reported = [(pod, pod["address"]) for pod in pods]
    stored = [(pod, before.used.get(pod["port"])) for pod in pods]
    agreed = [(pod, address) for pod, address in stored if address == pod["address"]]
    for pod, address in (*agreed, *reported, *stored):
        if address in pools[pod["node"]] and pod["port"] not in used and address not in held:
            used[pod["port"]] = address
            held.add(address)
    released = before.released.union(before.used.values()) - held
    free = {
        name: (address for address in pool if address not in held and address not in released)
        for name, pool in pools.items()
    }
    waiting = []
    for pod in oldest_first([pod for pod in pods if pod["port"] not in used]):
        if address := next(free[pod["node"]], None):
            used[pod["port"]] = address
        else:
            waiting.append(pod)
    return Leases(used, released), waiting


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
    services = oldest_first([one for one in objects["Service"] if is_balancer(one)])
    reserved = {text for one in objects["EgressIP"] for text in egress_ips(one)}
    found: dict[str, Optional[str]] = {one["metadata"]["uid"]: None for one in services}
    given: set[str] = set()
    for is_new in (False, True):
        for one in services:
            text = one["spec"].get("loadBalancerIP") or published(one)
            if (
                text
                and is_new != (text == published(one))
                and is_in(text, settings.addresses)
                and text not in taken
                and text not in given
            ):
                found[one["metadata"]["uid"]] = text
                given.add(text)
    reserved.update(text for one in objects["Service"] for text in one["spec"].get("externalIPs", ()))
    free = (
        text
        for network in settings.addresses
        for text in map(str, network)
        if text not in taken and text not in given and text not in reserved
    )
    for one in (one for one in services if not found[one["metadata"]["uid"]]):
        if wanted := one["spec"].get("loadBalancerIP"):
            why = (
                "is used by the site or another Service"
                if is_in(wanted, settings.addresses)
                else "is not in ovn_kubernetes_addresses"
            )
            refused.append((one, f"loadBalancerIP: {wanted} {why}; choose another one, or remove it"))
        elif address := next(free, None):
            found[one["metadata"]["uid"]] = address
        else:
            refused.append(
                (one, "ovn_kubernetes_addresses has no free address for this LoadBalancer; add a network to it")
            )
    return found


def is_balancer(service: Object) -> bool:
    """Whether a Service gets an address from this controller. One with a class belongs to another controller."""
    return service["spec"].get("type") == "LoadBalancer" and not service["spec"].get("loadBalancerClass")


def published(service: Object) -> Optional[str]:
    """Return the address in the status of a Service."""
    return next(
        (str(one["ip"]) for one in service["status"].get("loadBalancer", {}).get("ingress", ()) if "ip" in one), None
    )


def egress_ips(one: Object) -> list[str]:
    """Return the addresses of an EgressIP, whose definition may permit any content."""
    given = one["spec"].get("egressIPs") if isinstance(one.get("spec"), dict) else None
    return [str(text) for text in (given if isinstance(given, list) else [given])]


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
