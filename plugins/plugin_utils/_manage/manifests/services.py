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
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import expect

from . import source_ranges
from .endpoint_slices import Endpoint
from .manifests import Manifest
from .places import UsableSite
from .selectors import Cluster, LabeledPort
from .service import Front, Service

_UNCHECKED = "can take over any address of the site, since ranges.external_ips is not set"
_PUBLISHED = (
    "have cluster IPs that hosts outside reach through the routers; set cluster_ips_on_routers to false, "
    "or to true if that is intended"
)


class KnownService(NamedTuple):
    """What the other objects must know of a Service."""

    title: str
    addresses: Sequence[Any]  # its cluster IPs, which are the source of packets from a backend to itself
    balanced: Sequence[Any]  # the addresses of its load balancer
    backends: Sequence[LabeledPort]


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
        self._cluster, self._endpoints, self._places, self._prefix, self._notices = (
            cluster,
            endpoints,
            places,
            prefix,
            notices,
        )
        self._own_pods = places.node_switches is not None
        self._owners: dict[tuple[str, str], str] = {}
        self.balancers: list[Row] = []
        self.records: list[Row] = []
        self.acls: list[Row] = []
        self.known: list[KnownService] = []

    def add(self, manifest: Manifest) -> None:
        """Add all rows of a Service, or none."""
        selected = bool(manifest.spec.get("selector")) and not self._own_pods
        listed = self._endpoints.get(f"{manifest.namespace}/{manifest.name}", ())
        alias = manifest.spec.get("type") == "ExternalName"
        endpoints = () if alias else self._selected(manifest, listed) if selected else listed
        if self._own_pods and (alias or manifest.spec.get("clusterIP") == "None"):
            return
        if not endpoints and not self._own_pods:
            self._notices.add("select no workload", manifest.title)
            return
        service = Service(manifest, endpoints, selected, self._places)
        row = {
            "name": f"{self._prefix}.{manifest.namespace}.{manifest.name}",
            "external_ids": {"kubernetes": manifest.title},
        }
        if service.named:
            self._notices.add(
                "are not available at the name of their load balancer, since OVN needs its address", manifest.title
            )
        if service.headless:
            self._add_record(manifest, service, row)
        elif service.cluster_ips or service.external:
            self._add_balancers(manifest, service, row)
        else:
            self._notices.add("have no address yet, which kubectl get -o yaml would show", manifest.title)

    def _selected(self, manifest: Manifest, listed: Sequence[Endpoint]) -> list[Endpoint]:
        """Return the workloads that a Service selects.

        Those that its EndpointSlices do not list are not pods, and count as ready.
        """
        states = {end.ip: end for end in sorted(listed, key=lambda end: end.ready)}
        workloads = self._cluster.select(
            {"matchLabels": manifest.spec["selector"]}, manifest.namespace, manifest.place
        ).workloads
        found = []
        for workload in sorted(workloads, key=lambda workload: workload.port):
            expect(
                bool(workload.addresses),
                f"{manifest.place}.selector",
                f"selects the workload {workload.port}, which needs addresses",
            )
            found += [
                states[ip]._replace(workload=workload) if ip in states else Endpoint(ip, workload)
                for ip in workload.each_version()
            ]
        return found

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
        fronts, allowed = service.fronts(), source_ranges.ranges(manifest)
        acls: list[Row] = []
        if allowed and service.balanced:
            missing = (
                "loadBalancerSourceRanges needs the option outside, the switches from which clients reach the routers"
            )
            expect(bool(places.outside) or not places.routers, manifest.place, missing)
            acls += source_ranges.acls(manifest, allowed, service.balanced, service.ports())
        claimed = {(own, front.vip): manifest.title for own, some in fronts.items() for front in some}
        for own, vip in claimed:
            expect(
                (own, vip) not in self._owners,
                manifest.place,
                f"{own} {vip} also belongs to the {self._owners.get((own, vip))}",
            )
        # the last step that can fail
        self.balancers += [one for own, some in fronts.items() for one in self._balancers(service, own, some, row)]
        self._owners.update(claimed)
        self.acls += acls
        self.known.append(
            KnownService(
                manifest.title, service.cluster_ips, service.balanced, [end.workload for end in service.endpoints]
            )
        )
        if service.external and "external_ips" not in places.ranges.networks:
            self._notices.add(_UNCHECKED, manifest.title)
        if service.cluster_ips and places.routers and places.cluster_ips_on_routers is None:
            self._notices.add(_PUBLISHED, manifest.title)

    def _balancers(self, service: Service, protocol: str, fronts: Sequence[Front], row: Row) -> Iterator[Row]:
        """Return the load balancers for one protocol."""
        checked = bool(self._places.probes) and protocol != "sctp"  # OVN checks no other protocols
        for suffix, vips, switches, routers in self._parts(service, fronts):
            if vips and (switches or routers):
                yield {
                    **row,
                    "name": f"{row['name']}.{protocol}{suffix}",
                    "switches": [*switches],
                    "routers": [*routers],
                    "protocol": protocol,
                    "vips": {"*": None, **vips},
                    **self._choice(service, protocol),
                    "ip_port_mappings": {"*": None, **(dict(service.probed()) if checked else {})},
                    "health_checks": [{"vip": vip} for vip in vips] if checked else [],
                }

    def _choice(self, service: Service, protocol: str) -> Row:
        """Return the columns about the choice of a backend.

        For pods, a hash replaces `affinity_timeout`, with which the userspace datapath loses the first connection of
        each client. Without `ct_flush`, a client that keeps its UDP port would stay with a former pod.
        """
        if not self._own_pods:
            return {"options": {"reject": "true", "affinity_timeout": service.affinity()}}
        options = {"reject": "true", **({"ct_flush": "true"} if protocol == "udp" else {})}
        return {"options": options, "selection_fields": ["ip_src"] if service.has_affinity() else []}

    def _parts(
        self, service: Service, fronts: Sequence[Front]
    ) -> Iterator[tuple[str, Mapping[str, str], Sequence[str], Sequence[str]]]:
        """Divide virtual addresses by where they are available.

        Return the end of the name, the backends, the switches and the routers of each part.
        """
        places, published = self._places, self._places.cluster_ips_on_routers is not False
        if not service.local and (published or not places.routers):
            yield "", {front.vip: front.targets() for front in fronts}, places.switches, places.routers
            return
        internal, nodes = (
            [front for front in fronts if front.internal],
            places.node_switches or {} if service.local else {},
        )
        switches = [name for name in places.switches if name not in nodes.values()]
        yield "", {front.vip: front.targets() for front in internal}, switches, places.routers if published else ()
        yield (
            ".external",
            {front.vip: front.targets() for front in fronts if not front.internal},
            places.switches,
            places.routers,
        )
        for node, switch in nodes.items():
            yield f".node.{node}", {front.vip: front.targets(node) for front in internal}, [switch], ()
