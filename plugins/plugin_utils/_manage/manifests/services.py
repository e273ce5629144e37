# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn Services of Kubernetes into load balancers, and headless ones into DNS records. Pure.

A Service becomes a load balancer for each of its protocols, with a virtual address for each combination of address and
port. Addresses that are available in different places have separate ones. A Service that selects no workload has no
rows, since its pods may be in Kubernetes.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.backends import mapping_keys
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import expect

from . import source_ranges
from .endpoint_slices import Endpoint
from .manifest import Manifest
from .places import UsableSite
from .selectors import Cluster, LabeledPort
from .service import Front, Service

_UNAVAILABLE = "have only cluster IPs, which need the option switches or cluster_ips_on_routers"


class KnownService(NamedTuple):
    """What the other objects must know of a Service."""

    title: str
    addresses: Sequence[Any]  # its cluster IPs, which are the source of packets from a backend to itself
    balanced: Sequence[Any]  # the addresses of its load balancer
    backends: Sequence[LabeledPort]


class _Part(NamedTuple):
    """The virtual addresses of a Service that are available in the same places, with the end of their row's name."""

    suffix: str
    vips: Mapping[str, str]
    switches: Sequence[str]
    routers: Sequence[str]


def _vips(fronts: Sequence[Front], node: Optional[str] = None) -> dict[str, str]:
    """Return the backends by virtual address, those of all nodes or of one."""
    return {front.vip: front.targets(node) for front in fronts}


def _health_checks(vips: Mapping[str, str], mappings: Mapping[str, Any]) -> list[Row]:
    """Return the health checks. With one, OVN would send nothing to a backend that is not a switch port."""
    return [{"vip": vip} for vip, backends in vips.items() if mappings.keys() >= set(mapping_keys(backends))]


class Services:
    """The load balancers, DNS records and ACLs of switches for Services, and what policies must know of them."""

    def __init__(
        self,
        cluster: Cluster,
        endpoints: Mapping[str, Sequence[Endpoint]],
        places: UsableSite,
        prefix: str,
        notices: Notices,
    ) -> None:
        self._cluster = cluster
        self._endpoints = endpoints
        self._places = places
        self._prefix = prefix
        self._notices = notices
        self._own_pods = places.node_switches is not None
        self._owners: dict[tuple[str, str], str] = {}
        self.balancers: list[Row] = []
        self.records: list[Row] = []
        self.acls: list[Row] = []
        self.known: list[KnownService] = []

    def add(self, manifest: Manifest) -> None:
        """Add all rows of a Service, or none."""
        selected = bool(manifest.spec.get("selector")) and not self._own_pods
        alias = manifest.spec.get("type") == "ExternalName"
        endpoints = self._endpoints.get(f"{manifest.namespace}/{manifest.name}", ())
        if alias:
            endpoints = ()
        elif selected:
            endpoints = self._selected(manifest, endpoints)
        if self._own_pods and (alias or manifest.spec.get("clusterIP") == "None"):
            return
        if not endpoints and not self._own_pods:
            self._notices.add("input_without_effect", "select no workload", manifest.title)
            return
        service = Service(manifest, endpoints, selected, self._places)
        row = {
            "name": f"{self._prefix}.{manifest.namespace}.{manifest.name}",
            "external_ids": {"kubernetes": manifest.title},
        }
        if service.named:
            self._notices.add(
                "input_not_supported",
                "are not available at the name of their load balancer, since OVN needs its address",
                manifest.title,
            )
        if service.headless:
            self._add_record(manifest, service, row)
        elif service.cluster_ips or service.external:
            self._add_balancers(manifest, service, row)
        else:
            self._notices.add(
                "input_without_effect", "have no address yet, which kubectl get -o yaml would show", manifest.title
            )

    def _selected(self, manifest: Manifest, listed: Sequence[Endpoint]) -> list[Endpoint]:
        """Return the workloads that a Service selects.

        Those that its EndpointSlices do not list are not pods, and count as ready.
        """
        states = {end.ip: end for end in sorted(listed, key=lambda end: end.ready)}
        selector = {"matchLabels": manifest.spec["selector"]}
        workloads = self._cluster.select(selector, manifest.namespace, manifest.place).workloads
        endpoints = []
        for workload in sorted(workloads, key=lambda workload: workload.port):
            expect(
                bool(workload.addresses),
                f"{manifest.place}.selector",
                f"selects the workload {workload.port}, which needs addresses",
            )
            for ip in workload.each_version():
                endpoints.append(states[ip]._replace(workload=workload) if ip in states else Endpoint(ip, workload))
        return endpoints

    def _add_record(self, manifest: Manifest, service: Service, row: Row) -> None:
        missing = "a headless service needs the option switches, which names where OVN answers DNS queries for it"
        expect(bool(self._places.switches), f"{manifest.place}.clusterIP", missing)
        if addresses := service.addresses():
            host = f"{manifest.name}.{manifest.namespace}.svc.{self._places.domain}"
            self.records.append(
                {
                    **row,
                    "switches": [*self._places.switches],
                    "records": {"*": None, host: " ".join(map(str, addresses))},
                }
            )

    def _add_balancers(self, manifest: Manifest, service: Service, row: Row) -> None:
        places = self._places
        expect(
            bool(places.switches or places.routers),
            manifest.title,
            "needs the option switches or routers, which names where the service is available",
        )
        fronts = service.fronts()
        if not self._own_pods:  # in a cluster, the API server and the controller have checked this
            self._check_exposure(manifest, service, fronts)
        acls = self._source_range_acls(manifest, service)
        vips = self._unclaimed(manifest, fronts)
        balancers: list[Row] = []
        for protocol, of_protocol in fronts.items():
            balancers += self._balancers(service, protocol, of_protocol, row)

        # nothing can fail from here on
        self.balancers += balancers
        self._owners.update(dict.fromkeys(vips, manifest.title))
        self.acls += acls
        backends = [end.workload for end in service.endpoints]
        self.known.append(KnownService(manifest.title, service.cluster_ips, service.balanced, backends))
        if fronts and not balancers:
            self._notices.add("input_without_effect", _UNAVAILABLE, manifest.title)

    def _check_exposure(self, manifest: Manifest, service: Service, fronts: Mapping[str, Sequence[Front]]) -> None:
        """Refuse a Service that would give external clients more than its manifest and the options ask for."""
        if all(front.internal for front in chain.from_iterable(fronts.values())):
            return
        expect(
            manifest.spec.get("type") == "LoadBalancer" or not source_ranges.ranges(manifest),
            f"{manifest.place}.loadBalancerSourceRanges",
            "restricts only the addresses of a load balancer, so all clients would reach this Service",
            "use type: LoadBalancer with loadBalancerIP, or remove the source ranges",
        )
        if "endpoints" in self._places.ranges.networks:
            return
        for end in service.endpoints:
            expect(
                bool(end.workload.port),
                manifest.title,
                f"would publish {end.ip}, which is not the address of a workload",
                "add its network to ranges.endpoints",
            )

    def _source_range_acls(self, manifest: Manifest, service: Service) -> list[Row]:
        allowed = source_ranges.ranges(manifest)
        if not allowed or not service.balanced:
            return []
        missing = "loadBalancerSourceRanges needs the option outside, the switches from which clients reach the routers"
        expect(bool(self._places.outside) or not self._places.routers, manifest.place, missing)
        return list(source_ranges.acls(manifest, allowed, service.balanced, service.ports()))

    def _unclaimed(self, manifest: Manifest, fronts: Mapping[str, Sequence[Front]]) -> list[tuple[str, str]]:
        """Return the protocols and virtual addresses of a Service, unless an earlier one has any of them."""
        vips = []
        for protocol, of_protocol in fronts.items():
            for front in of_protocol:
                owner = self._owners.get((protocol, front.vip))
                expect(owner is None, manifest.place, f"{protocol} {front.vip} also belongs to the {owner}")
                vips.append((protocol, front.vip))
        return vips

    def _balancers(self, service: Service, protocol: str, fronts: Sequence[Front], row: Row) -> Iterator[Row]:
        """Return the load balancers for one protocol."""
        checked = bool(self._places.probes) and protocol != "sctp"  # OVN checks no other protocols
        for part in self._parts(service, fronts):
            if not part.vips or not (part.switches or part.routers):
                continue
            balancer = {
                **row,
                "name": f"{row['name']}.{protocol}{part.suffix}",
                "switches": list(part.switches),
                "routers": list(part.routers),
                "protocol": protocol,
                "vips": {"*": None, **part.vips},
                **self._choice(service, protocol),
                "ip_port_mappings": {"*": None},
                "health_checks": [],
            }
            if checked:
                balancer["ip_port_mappings"].update(service.probed())
                balancer["health_checks"] = _health_checks(part.vips, balancer["ip_port_mappings"])
            yield balancer

    def _choice(self, service: Service, protocol: str) -> Row:
        """Return the columns about the choice of a backend.

        For pods, a hash replaces `affinity_timeout`, with which the userspace datapath loses the first connection of
        each client. Without `ct_flush`, a client that keeps its UDP port would stay with a former pod.
        """
        if not self._own_pods:
            return {"options": {"reject": "true", "affinity_timeout": service.affinity()}}
        options = {"reject": "true"}
        if protocol == "udp":
            options["ct_flush"] = "true"
        return {"options": options, "selection_fields": ["ip_src"] if service.has_affinity() else []}

    def _parts(self, service: Service, fronts: Sequence[Front]) -> Iterator[_Part]:
        """Divide virtual addresses by where they are available."""
        places = self._places
        published = places.cluster_ips_on_routers
        if not service.local and (published or not places.routers):
            yield _Part("", _vips(fronts), places.switches, places.routers)
            return

        internal = [front for front in fronts if front.internal]
        external = [front for front in fronts if not front.internal]
        nodes: Mapping[str, str] = {}  # those whose clients only get their own backends
        if service.local and places.node_switches:
            nodes = places.node_switches
        switches = [name for name in places.switches if name not in nodes.values()]
        yield _Part("", _vips(internal), switches, places.routers if published else ())
        yield _Part(".external", _vips(external), places.switches, places.routers)
        for node, switch in nodes.items():
            yield _Part(f".node.{node}", _vips(internal, node), [switch], ())
