# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn EgressIPs and EgressServices of OVN-Kubernetes into NAT rules of a router. Pure.

Each selected workload gets a rule for each of its addresses. The rules only apply to packets that leave through the
gateway port, so connections between workloads keep their addresses.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import (
    excerpt,
    expect,
    fields,
    known,
    listed,
    needed_field,
)

from .manifest import Manifest
from .ranges import Ranges
from .refusals import Refusals
from .selectors import Cluster, LabeledPort
from .services import KnownService


def routers(
    manifests: Sequence[Manifest],
    cluster: Cluster,
    services: Sequence[KnownService],
    gateway: Mapping[str, str],
    ranges: Ranges,
    notices: Notices,
    refusals: Refusals,
) -> list[Row]:
    """Return the router with its NAT rules.

    :param gateway: the router, and its port that has gateway chassis.
    """
    known(gateway, ("router", "port"), "gateway")
    titles = {service.title: service for service in services}
    owners: dict[str, str] = {}

    def translate(manifest: Manifest) -> list[Row]:
        if manifest.kind == "EgressService":
            sources, selected = _egress_service(manifest, titles)
        else:
            sources, selected = _egress_ip(manifest, cluster, ranges)
        if not selected:
            notices.add("input_without_effect", "select no workload", manifest.title)
            return []
        expect(
            {"router", "port"} <= set(gateway),
            manifest.title,
            "needs the option gateway, such as {router: edge, port: edge-public}",
        )
        for workload in selected:
            expect(
                bool(workload.addresses), manifest.place, f"selects the workload {workload.port}, which needs addresses"
            )
        claimed = {workload.port or str(workload.addresses[0]): manifest.title for workload in selected}
        for name in claimed:
            expect(
                name not in owners,
                manifest.place,
                f"selects the workload {name}, which already has the {owners.get(name)}",
            )
        owners.update(claimed)
        return [
            {**rule, "gateway_port": gateway["port"], "external_ids": {"kubernetes": manifest.title}}
            for rule in _rules(selected, sources)
        ]

    rules = list(chain.from_iterable(refusals.each(manifests, translate)))
    return [{"name": gateway["router"], "nat": rules}] if rules else []


def _rules(selected: Sequence[LabeledPort], sources: Sequence[Any]) -> Iterator[Row]:
    """Return a rule for each address.

    Its source only depends on the workload, so the others keep theirs when workloads or sources are added or removed.
    """
    for address in dict.fromkeys(chain.from_iterable(workload.addresses for workload in selected)):
        usable = [str(source) for source in sources if source.version == address.version]
        if usable:
            yield {"type": "snat", "external_ip": _choose(usable, str(address)), "logical_ip": str(address)}


def _choose(sources: Sequence[str], address: str) -> str:
    """Return the source for an address, by rendezvous hashing."""
    return max(sources, key=lambda source: hashlib.sha256(f"{address} {source}".encode()).digest())


def _egress_ip(manifest: Manifest, cluster: Cluster, ranges: Ranges) -> tuple[Sequence[Any], Sequence[LabeledPort]]:
    """Return the addresses of an EgressIP, and its workloads."""
    place = manifest.place
    spec = fields(manifest.spec, ("egressIPs", "namespaceSelector", "podSelector"), place)
    sources = [ranges.address("egress_ips", text, f"{place}.egressIPs") for text in listed(spec.get("egressIPs"))]
    expect(bool(sources), f"{place}.egressIPs", "must have at least one address")
    selection = cluster.select(spec.get("podSelector", {}), needed_field(spec, "namespaceSelector", place), place)
    return sources, selection.workloads


def _egress_service(
    manifest: Manifest, services: Mapping[str, KnownService]
) -> tuple[Sequence[Any], Sequence[LabeledPort]]:
    """Return the addresses of the load balancer of the Service with the same name, and its backends.

    `nodeSelector` is about nodes of Kubernetes.
    """
    spec = fields(manifest.spec, ("network", "nodeSelector", "sourceIPBy"), manifest.place)
    expect(not spec.get("network"), f"{manifest.place}.network", "OVN has no routing tables of hosts", "remove it")
    source = spec.get("sourceIPBy")
    expect(source == "LoadBalancerIP", f"{manifest.place}.sourceIPBy", f"{excerpt(source)} must be LoadBalancerIP")
    service = services.get(f"Service {manifest.namespace}/{manifest.name}")
    if service is None:
        return (), ()
    expect(bool(service.balanced), manifest.place, f"the {service.title} has no address of a load balancer")
    return service.balanced, service.backends
