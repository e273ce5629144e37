# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read one Service: its addresses, its ports, and the backends of each. Pure."""

from __future__ import annotations

import ipaddress
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import (
    InvalidPolicy,
    address,
    excerpt,
    expect,
    fields,
    inner,
    listed,
    mapping,
    needed_field,
    number,
    port,
    protocol,
)

from .endpoint_slices import Endpoint
from .manifest import Manifest
from .places import UsableSite

SPEC = frozenset(
    {
        "allocateLoadBalancerNodePorts",
        "clusterIP",
        "clusterIPs",
        "externalIPs",
        "externalTrafficPolicy",
        "healthCheckNodePort",
        "internalTrafficPolicy",
        "ipFamilies",
        "ipFamilyPolicy",
        "loadBalancerClass",
        "loadBalancerIP",
        "loadBalancerSourceRanges",
        "ports",
        "publishNotReadyAddresses",
        "selector",
        "sessionAffinity",
        "sessionAffinityConfig",
        "trafficDistribution",
        "type",
    }
)
PORT = ("appProtocol", "name", "nodePort", "port", "protocol", "targetPort")
_TYPES = ("ClusterIP", "NodePort", "LoadBalancer")
_AFFINITY = 10800  # seconds for which Kubernetes remembers a client by default


class Front(NamedTuple):
    """A virtual address with its port. `backends` has the text of each endpoint that can serve it."""

    vip: str
    internal: bool  # a cluster IP
    backends: Sequence[tuple[str, Endpoint]]

    def targets(self, node: Optional[str] = None) -> str:
        """Return the backends that get connections, of all nodes or of one."""
        backends = [(text, end) for text, end in self.backends if node in (None, end.node)]
        targets = [text for text, end in backends if end.ready]
        if not targets:
            targets = [text for text, end in backends if end.draining]
        return ",".join(dict.fromkeys(targets))


class Service:
    """One manifest with its endpoints. `named` tells whether its load balancer has names instead of addresses.

    :param selected: the selector has chosen the endpoints, so `targetPort` names their ports.
    """

    def __init__(self, manifest: Manifest, endpoints: Sequence[Endpoint], selected: bool, places: UsableSite) -> None:
        self._manifest = manifest
        self._place = manifest.place
        self._places = places
        self._selected = selected
        self.endpoints = [end for end in endpoints if end.ready or end.draining]
        self._spec = spec = fields(manifest.spec, SPEC, manifest.place)
        self._kind = spec.get("type", "ClusterIP")
        self.local = spec.get("internalTrafficPolicy") == "Local" and places.node_switches is not None
        self._check()
        self.headless = spec.get("clusterIP") == "None"
        ingress = self._ingress()
        self.named = any("ip" not in entry for entry in ingress)
        self.cluster_ips: list[Any] = []
        self.balanced: list[Any] = []
        self.external: list[Any] = []
        if not self.headless:
            self.cluster_ips = list(dict.fromkeys(self._listed("cluster_ips", "clusterIPs", "clusterIP")))
            self.balanced = list(dict.fromkeys(self._balanced(ingress)))
            self.external = list(dict.fromkeys([*self._listed("external_ips", "externalIPs"), *self.balanced]))

    def _ingress(self) -> list[Mapping[str, Any]]:
        """Return the addresses and names that the status of a LoadBalancer has."""
        if self._kind != "LoadBalancer":
            return []
        title = self._manifest.title
        entries = listed(inner(self._manifest.whole, title, "status", "loadBalancer").get("ingress"))
        return [mapping(entry, f"{title}: status.loadBalancer.ingress") for entry in entries]

    def _check(self) -> None:
        """Refuse what has no equivalent in OVN."""
        expect(self._kind in _TYPES, f"{self._place}.type", f"{excerpt(self._kind)} must be one of {', '.join(_TYPES)}")
        local = self._spec.get("internalTrafficPolicy", "Cluster")
        reason = f"{excerpt(local)} must be Cluster, since workloads have no Kubernetes node"
        expect(local == "Cluster" or self.local, f"{self._place}.internalTrafficPolicy", reason)
        nodes = self._kind != "NodePort" or bool(self._places.nodes)
        expect(nodes, f"{self._place}.type", "NodePort needs the option nodes, which has the addresses for node ports")

    def has_affinity(self) -> bool:
        """Return whether a client keeps its backend."""
        kind = self._spec.get("sessionAffinity", "None")
        expect(
            kind in ("None", "ClientIP"), f"{self._place}.sessionAffinity", f"{excerpt(kind)} must be None or ClientIP"
        )
        return bool(kind == "ClientIP")

    def affinity(self) -> Optional[str]:
        """Return for how many seconds a client keeps its backend."""
        if not self.has_affinity():
            return None
        seconds = inner(self._spec, self._place, "sessionAffinityConfig", "clientIP").get("timeoutSeconds") or _AFFINITY
        return str(number(seconds, 1, 65535, f"{self._place}.sessionAffinityConfig.clientIP.timeoutSeconds"))

    def addresses(self) -> list[Any]:
        """Return the addresses of the ready backends, of the IP versions that the service has."""
        families = listed(self._spec.get("ipFamilies"))
        addresses = [end.ip for end in self.endpoints if end.ready]
        if families:
            addresses = [ip for ip in addresses if f"IPv{ip.version}" in families]
        return list(dict.fromkeys(addresses))

    def fronts(self) -> dict[str, list[Front]]:
        """Return the virtual addresses by protocol."""
        fronts: dict[str, list[Front]] = defaultdict(list)
        nodes = [address(node, "nodes") for node in self._places.nodes]
        for index, given in enumerate(listed(self._spec.get("ports"))):
            place = f"{self._place}.ports[{index}]"
            content = fields(given, PORT, place)
            transport = protocol(content, place)
            front = port(needed_field(content, "port", place), f"{place}.port")
            ends = [(ip, front) for ip in dict.fromkeys([*self.cluster_ips, *self.external])]
            if content.get("nodePort") and self._kind != "ClusterIP":
                ends += [(node, port(content["nodePort"], f"{place}.nodePort")) for node in nodes]
            backends = [*self._backends(content, transport, place)]
            for ip, port_number in ends:
                of_version = [(text, end) for text, end in backends if end.ip.version == ip.version]
                fronts[transport].append(Front(_end(ip, port_number), ip in self.cluster_ips, of_version))
        return fronts

    def ports(self) -> list[tuple[str, int]]:
        """Return the protocols and numbers at which the service is available."""
        return [(protocol(entry, self._place), int(entry["port"])) for entry in listed(self._spec.get("ports"))]

    def _listed(self, use: str, *names: str) -> Iterator[Any]:
        """Return the addresses in these fields."""
        for name in names:
            for text in listed(self._spec.get(name) or None):
                yield self._places.ranges.address(use, text, f"{self._place}.{name}")

    def _balanced(self, ingress: Sequence[Mapping[str, Any]]) -> Iterator[Any]:
        """Return the addresses of the load balancer."""
        if self._kind == "LoadBalancer":
            yield from self._listed("external_ips", "loadBalancerIP")
        for entry in ingress:
            if "ip" in entry and entry.get("ipMode") != "Proxy":  # packets to a proxy arrive with the address of a node
                yield self._places.ranges.address(
                    "external_ips", entry["ip"], f"{self._manifest.title}: status.loadBalancer.ingress"
                )

    def _backends(self, service_port: Mapping[str, Any], transport: str, place: str) -> Iterator[tuple[str, Endpoint]]:
        """Return the backends for one port. Workloads that do not have a named port are no backends for it."""
        fixed = None
        if self._selected:
            target = str(service_port.get("targetPort") or service_port["port"])
            if target.isdigit():
                fixed = port(target, f"{place}.targetPort")
        else:
            target = str(service_port.get("name", ""))
        for end in self.endpoints:
            if port_number := fixed or end.workload.number(target, transport):
                yield _end(end.ip, port_number), end

    def probed(self) -> Iterator[tuple[str, str]]:
        """Return the port and the source address for the health checks of each backend."""
        sources = [_network(source) for source in self._places.probes]
        for end in self.endpoints:
            if end.workload.port:
                source = next((source.ip for source in sources if end.ip in source.network), None)
                expect(
                    source is not None,
                    "health_checks",
                    f"none of the networks has {end.ip}, the address of {end.workload.port}",
                )
                yield _bracketed(end.ip), f"{end.workload.port}:{_bracketed(source)}"


def _network(text: Any) -> Any:
    try:
        return ipaddress.ip_interface(str(text))
    except ValueError:
        raise InvalidPolicy(
            f"{text!r} is not a valid address with its network, such as 10.1.0.1/24", option="health_checks"
        ) from None


def _bracketed(ip: Any) -> str:
    return f"[{ip}]" if ip.version == 6 else str(ip)


def _end(ip: Any, port: Any) -> str:
    return f"{_bracketed(ip)}:{port}"
