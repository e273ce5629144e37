# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Objects of a Kubernetes cluster as its API server returns them, and the site that the cluster joins."""

from __future__ import annotations

import itertools
from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.kubernetes.objects import (
    KINDS,
    Object,
    Objects,
    reduced,
)

SETTINGS = {
    "router": "edge",
    "pods": "10.244.0.0/16",
    "services": "10.96.0.0/16",
    "addresses": ["192.0.2.80/30"],
    "switches": ["web"],
    "workloads": [{"port": "vm-2", "namespace": "vms", "labels": {"app": "db"}}],
    "nodes": [["h1", "h1"], ["h2", "h2"]],
}
SITE = {
    "logical_routers": [
        {
            "name": "edge",
            "ports": [
                {"name": "edge-web", "mac": "02:00:00:00:01:01", "networks": ["10.1.0.1/24"]},
                {
                    "name": "edge-public",
                    "mac": "02:00:00:00:03:01",
                    "networks": ["192.0.2.1/24"],
                    "gateway_chassis": [{"chassis_name": "h1", "priority": 1}],
                },
            ],
            "nat": [{"type": "dnat_and_snat", "external_ip": "192.0.2.83", "logical_ip": "10.1.0.11"}],
        }
    ],
    "logical_switches": [
        {
            "name": "web",
            "ports": [
                {"name": "web-edge", "type": "router", "addresses": ["router"], "options": {"router-port": "edge-web"}},
                {"name": "vm-1", "addresses": ["02:00:00:00:01:11 10.1.0.11"]},
                {"name": "vm-2", "addresses": ["02:00:00:00:01:12 10.1.0.12"]},
            ],
        },
        {
            "name": "public",
            "ports": [
                {
                    "name": "public-edge",
                    "type": "router",
                    "addresses": ["router"],
                    "options": {"router-port": "edge-public"},
                },
                {
                    "name": "public-world",
                    "type": "localnet",
                    "addresses": ["unknown"],
                    "options": {"network_name": "public"},
                },
                {"name": "outsider", "addresses": ["02:00:00:00:03:99 192.0.2.100"]},
            ],
        },
    ],
}
_numbers = itertools.count()


def made(kind: str, name: str, labels: dict[str, str] | None = None, **rest: Any) -> Object:
    """Return an object that is newer than all earlier ones. A name can begin with a namespace and a slash."""
    namespace, dummy, own = name.rpartition("/")
    number = next(_numbers)
    created = f"2026-01-01T{number // 3600:02}:{number // 60 % 60:02}:{number % 60:02}Z"
    metadata = {
        "name": own,
        "uid": f"{number:036}",
        "creationTimestamp": created,
        "labels": labels or {},
        **({"namespace": namespace} if namespace else {}),
    }
    return {"apiVersion": KINDS[kind][0], "kind": kind, "metadata": metadata, **rest}


def node(name: str, network: str, address: str) -> Object:
    return made(
        "Node",
        name,
        spec={"podCIDR": network, "podCIDRs": [network]},
        status={"addresses": [{"type": "InternalIP", "address": address}]},
    )


def pod(name: str, on: str, app: str = "", **status: str) -> Object:
    containers = [
        {"name": "box", "image": "box:1", "ports": [{"name": "http", "containerPort": 8080, "protocol": "TCP"}]}
    ]
    spec = {"nodeName": on, "containers": containers, "terminationGracePeriodSeconds": 0}
    return made("Pod", name, {"app": app or name.rpartition("/")[2]}, spec=spec, status=status)


def service(name: str, address: str, node_port: int | None = None, **spec: Any) -> Object:
    ports = [{"port": 80, "protocol": "TCP", **({"nodePort": node_port} if node_port else {})}]
    return made(
        "Service",
        name,
        spec={"clusterIP": address, "clusterIPs": [address], "ports": ports, **spec},
        status={"loadBalancer": {}},
    )


def backends(name: str, *addresses: str, on: str = "h1") -> Object:
    """Return the EndpointSlice of a Service."""
    ends = [{"addresses": [address], "conditions": {"ready": True}, "nodeName": on} for address in addresses]
    labels = {"kubernetes.io/service-name": name.rpartition("/")[2]}
    return made(
        "EndpointSlice",
        name,
        labels,
        addressType="IPv4",
        endpoints=ends,
        ports=[{"name": "", "port": 8080, "protocol": "TCP"}],
    )


def policy(name: str, app: str, *clients: str) -> Object:
    """Return a NetworkPolicy that only admits some pods of its namespace."""
    ingress = [
        {"from": [{"podSelector": {"matchLabels": {"app": client}}}], "ports": [{"port": 8080, "protocol": "TCP"}]}
        for client in clients
    ]
    return made(
        "NetworkPolicy",
        name,
        spec={"podSelector": {"matchLabels": {"app": app}}, "policyTypes": ["Ingress"], "ingress": ingress},
    )


def two_nodes() -> list[Object]:
    return [
        made("Namespace", "kube-system"),
        made("Namespace", "shop"),
        node("h1", "10.244.0.0/24", "10.9.0.1"),
        node("h2", "10.244.1.0/24", "10.9.0.2"),
    ]


def by_kind(some: list[Object]) -> Objects:
    """Return objects as the controller keeps them."""
    return {kind: [reduced(kind, one) for one in some if one["kind"] == kind] for kind in KINDS}
