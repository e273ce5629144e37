# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The switches of the nodes, and the cluster's part of the site's router. Pure."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row, one_of
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.marks import (
    CLOSED_NODE,
    CLOSED_UPLINK,
    NO_POD,
    NO_SERVICE,
)

from .addresses import ClusterNode, is_in
from .objects import Object, title
from .settings import PREFIX, Settings
from .site import ExistingRows, GatewayPort

_FIRST = 32100  # the priority of these ACLs and router policies, above that of all policies of the cluster


def mac(address: str) -> str:
    """Return the MAC address for an IP address. Neighbors then need not learn that the address has a new pod."""
    return "0a:00:" + bytes(map(int, address.split("."))).hex(":")


def pod_port(pod: Object, address: str, node: ClusterNode) -> Row:
    """Return the switch port of a pod."""
    addresses = [f"{mac(address)} {address}"]
    marks = {"kubernetes": title(pod)}
    return {
        "name": pod["port"],
        "addresses": addresses,
        "port_security": addresses,
        "options": {"requested-chassis": node.chassis},
        "external_ids": marks,
    }


def node_switch(node: ClusterNode, pods: Sequence[Row], served: Iterable[tuple[str, int]], settings: Settings) -> Row:
    """Return the switch of a node, with the ports of its pods.

    :param served: the protocols and ports at which the node itself is a backend of Services.
    """
    address = node.port_address
    host = f"{node.switch}_node"
    # The program ovn-kubernetes-node reads these keys in the Southbound.
    marks = {
        "kubernetes": f"Node {node.name}",
        "node-address": node.address,
        "pods": str(settings.pods),
        "services": str(settings.services),
    }
    ports = [
        {
            "name": f"{node.switch}_router",
            "type": "router",
            "addresses": ["router"],
            "options": {"router-port": f"{node.switch}_gateway"},
        },
        {
            "name": host,
            "addresses": [f"{mac(address)} {address} {node.backend_address}"],
            "options": {"requested-chassis": node.chassis},
            "external_ids": marks,
        },
    ]
    return {
        "name": node.switch,
        "load_balancer_group": [PREFIX],
        "load_balancer": [],
        "ports": [*ports, *pods],
        "acls": [*_acls_of_node(node, host, served, settings), unknown_services(settings)],
    }


def _acls_of_node(node: ClusterNode, host: str, served: Iterable[tuple[str, int]], settings: Settings) -> list[Row]:
    """Return the ACLs for the packets from and to a node, whose switch port is `host`."""
    address = node.port_address
    to_host = f'outport == "{host}"'
    # Only the pod's own node passes all policies, for the probes of kubelet. To a Service, its packets pass the router.
    allowed = [f'inport == {{"{host}", "{node.switch}_router"}} && ip4.src == {address}']
    # Pods reach the node, but no network behind it.
    of_node = [address, node.address] if node.address else [address]
    allowed.append(f"{to_host} && ip4.src == {settings.pods} && {one_of('ip4.dst', of_node)}")
    # All others only reach its backends.
    for protocol, port in sorted(served):
        allowed.append(f"{to_host} && ip4.dst == {{{address}, {node.backend_address}}} && {protocol}.dst == {port}")

    acls = [_acl("to-lport", 1, match, "allow-related") for match in allowed]
    acls.append(_acl("to-lport", 0, f"{to_host} && ip", "drop", CLOSED_NODE))
    return acls


def unknown_services(settings: Settings) -> Row:
    """Return the ACL that rejects packets to a cluster IP without a load balancer."""
    return {**_acl("from-lport", 0, f"ip4.dst == {settings.services}", "reject", NO_SERVICE), "apply_after_lb": True}


def closed_uplink(uplink: GatewayPort, settings: Settings) -> Row:
    """Return the ACL that keeps hosts outside from pods and cluster IPs, which the router would let them reach."""
    peer = json.dumps(uplink.peer, ensure_ascii=False)
    match = f"outport == {peer} && ip4.dst == {{{settings.pods}, {settings.services}}}"
    return _acl("to-lport", 0, match, "drop", CLOSED_UPLINK)


def router(nodes: Mapping[str, ClusterNode], site: ExistingRows, settings: Settings) -> Row:
    """Return the rows that the cluster adds to the router of the site."""
    ports = []
    policies = []
    # their packets must not follow the default route
    unused = ((settings.pods, NO_POD), (settings.services, NO_SERVICE))
    routes: list[Row] = [
        {"ip_prefix": str(network), "nexthop": "discard", "external_ids": {"kubernetes": mark}}
        for network, mark in unused
    ]
    for node in nodes.values():
        ports.append(
            {
                "name": f"{node.switch}_gateway",
                "mac": mac(node.gateway),
                "networks": [f"{node.gateway}/{node.network.prefixlen}"],
            }
        )
    if site.ports:  # no host of the site may use the addresses that policies admit
        terms = one_of("inport", [*map(json.dumps, site.ports)]), f"ip4.src == {settings.pods}"
        policies.append({"priority": _FIRST + 1, "match": " && ".join(terms), "action": "drop"})
    # if nodes share an address, the oldest one gets it
    by_address = {node.address: node for node in reversed(list(nodes.values())) if node.address}
    for address, node in by_address.items():
        # A policy, so that the other workloads of the site keep their path to the host. It only applies to packets that
        # have a route.
        policies.append(
            {
                "priority": _FIRST,
                "match": f"ip4.src == {settings.pods} && ip4.dst == {address}",
                "action": "reroute",
                "nexthops": [node.port_address],
            }
        )
        if not is_in(address, site.routed):
            routes.append({"ip_prefix": f"{address}/32", "nexthop": node.port_address})
    nat = [
        {
            "type": "snat",
            "logical_ip": str(settings.pods),
            "external_ip": str(uplink.address.ip),
            "gateway_port": uplink.port,
        }
        for uplink in site.uplinks
    ]
    return {"name": settings.router, "ports": ports, "static_routes": routes, "policies": policies, "nat": nat}


def _acl(direction: str, rank: int, match: str, action: str, mark: str = "") -> dict[str, Any]:
    """Return an ACL. By its mark, the playbook explain tells why it stops a packet."""
    acl: Row = {"direction": direction, "priority": _FIRST + rank, "match": match, "action": action}
    if mark:
        acl["external_ids"] = {"kubernetes": mark}
    return acl
