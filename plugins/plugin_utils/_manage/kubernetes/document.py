# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn the objects of a cluster into one document. Pure.

Users of the cluster write these objects, so each one is limited to the ranges of the settings, and none can stop the
others.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Container, Iterator, Mapping, Sequence
from ipaddress import IPv4Address
from typing import NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.objects import translate
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.places import UsableSite
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.ranges import Ranges

from . import network, node_ports
from .addresses import ClusterNode, Leases, aliases_of, balancer_addresses, egress_ips, is_in, lease, nodes_of
from .objects import ADMIN, Object, Objects, Refusals, title
from .settings import PREFIX, Settings
from .site import ExistingRows

RELEASED = f"{PREFIX}.released"  # the address set with the released addresses
Document = dict[str, list[Row]]
_FULL = (
    "its node has no free address; addresses of former pods become free when all chassis are up to date, "
    "see northbound.ovn.health"
)


class ClusterDocument(NamedTuple):
    """What follows from the objects of a cluster.

    :param balancers: the address of each LoadBalancer by its UID.
    :param is_short: whether pods wait for an address.
    """

    document: Document
    leases: Leases
    balancers: Mapping[str, Optional[str]]
    refused: Refusals
    is_short: bool


def cluster_id(objects: Objects) -> str:
    """Return what tells a cluster from all others."""
    for namespace in objects["Namespace"]:
        if namespace["metadata"]["name"] == "kube-system":
            return str(namespace["metadata"]["uid"])
    return ""


def desired(objects: Objects, before: Leases, site: ExistingRows, settings: Settings) -> ClusterDocument:
    """Return the document for a cluster whose pods had these leases."""
    refused: Refusals = []
    nodes = nodes_of(objects, settings, refused)
    pods = [pod for pod in objects["Pod"] if pod["node"] in nodes]
    leases, waiting = lease(pods, nodes, before)
    refused += [(pod, _FULL) for pod in waiting]
    ports, pod_workloads = _of_pods(pods, leases, nodes)

    balancers = balancer_addresses(objects, settings, site.taken, refused)
    aliases = aliases_of(objects, nodes)
    manifests = [_service(service, balancers, site, settings, refused) for service in objects["Service"]]
    manifests += _slices(objects, aliases, site, settings, refused)
    manifests += _others(objects, site, refused)

    places = _places(nodes, aliases, site, settings)
    gateway = {"router": settings.router, "port": site.uplinks[0].port} if site.uplinks else {}
    translation = translate(manifests, [*site.workloads, *pod_workloads], {}, PREFIX, places, gateway)
    if translation.refused:
        by_uid = {manifest["metadata"]["uid"]: manifest for manifest in manifests}
        refused += [(by_uid[refusal.uid], refusal.reason) for refusal in translation.refused]

    balancer_rows: list[Row] = []
    for row in translation.document.get("load_balancers", ()):
        balancer_rows += node_ports.divided(row, nodes, settings)
    served = _served(balancer_rows, nodes)
    switches = {}
    for name, node in nodes.items():
        switches[node.switch] = network.node_switch(node, ports[name], served[name], settings)
    translated = {**translation.document, "load_balancers": balancer_rows}
    document = _joined(translated, switches, network.router(nodes, site, settings), site, settings)
    document["address_sets"] = [
        {"name": RELEASED, "addresses": sorted(leases.released), "external_ids": {"cluster": cluster_id(objects)}}
    ]
    return ClusterDocument(document, leases, balancers, refused, bool(waiting))


def _of_pods(
    pods: Sequence[Object], leases: Leases, nodes: Mapping[str, ClusterNode]
) -> tuple[Mapping[str, list[Row]], list[Row]]:
    """Return the switch ports of the pods that have an address by node, and these pods as workloads of policies."""
    ports = defaultdict(list)
    workloads = []
    for pod in pods:
        address = leases.used.get(pod["port"])
        if not address:
            continue
        ports[pod["node"]].append(network.pod_port(pod, address, nodes[pod["node"]]))
        workloads.append(
            {
                "port": pod["port"],
                "addresses": address,
                "namespace": pod["metadata"]["namespace"],
                "labels": pod["metadata"].get("labels"),
                "ports": pod["ports"],
            }
        )
    return ports, workloads


def _places(
    nodes: Mapping[str, ClusterNode], aliases: Mapping[str, str], site: ExistingRows, settings: Settings
) -> UsableSite:
    """Return where Services are available."""
    switches = {name: node.switch for name, node in nodes.items()}
    addresses = list(map(str, settings.addresses))
    return UsableSite(
        switches=[*switches.values(), *site.switches],
        routers=[settings.router],
        nodes=[node_ports.target(settings), *(str(uplink.address.ip) for uplink in site.uplinks)],
        outside=[uplink.switch for uplink in site.uplinks],
        cluster_ips_on_routers=False,
        ranges=Ranges.of({"cluster_ips": [str(settings.services)], "external_ips": addresses, "egress_ips": addresses}),
        node_switches=switches,
        aliases={IPv4Address(outside): IPv4Address(inside) for outside, inside in aliases.items()},
    )


def _service(
    service: Object, balancers: Mapping[str, Optional[str]], site: ExistingRows, settings: Settings, refused: Refusals
) -> Object:
    """Return a Service without the addresses and node ports that it may not have. Its cluster IP still works."""
    spec = {
        key: value
        for key, value in service["spec"].items()
        if key not in ("loadBalancerIP", "clusterIPs", "externalIPs", "ports")
    }
    spec["externalIPs"] = []
    spec["ports"] = []
    for text in service["spec"].get("externalIPs", ()):
        if is_in(text, settings.addresses) and text not in site.taken and text not in balancers.values():
            spec["externalIPs"].append(text)
        else:
            refused.append(
                (service, f"externalIPs: {text} is not a free address of ovn_kubernetes_addresses, and is ignored")
            )
    for port in service["spec"]["ports"]:
        if "nodePort" in port and _is_forwarded(site, port["nodePort"]):
            refused.append(
                (service, f"nodePort: the site already forwards the port {port['nodePort']}; choose another one")
            )
            spec["ports"].append({**port, "nodePort": None})
        else:
            spec["ports"].append(port)
    address = balancers.get(service["metadata"]["uid"])
    return {**service, "spec": spec, "status": {"loadBalancer": {"ingress": [{"ip": address}] if address else []}}}


def _is_forwarded(site: ExistingRows, port: int) -> bool:
    return any(f"{uplink.address.ip}:{port}" in site.taken for uplink in site.uplinks)


def _slices(
    objects: Objects, aliases: Mapping[str, str], site: ExistingRows, settings: Settings, refused: Refusals
) -> Iterator[Object]:
    """Return the EndpointSlices.

    A backend in the network of a node gets the node's address in OVN, so that the node also reaches itself.
    """
    members = set(aliases)
    for workload in site.workloads:
        members.update(workload["addresses"])
    exposed = {title(service) for service in objects["Service"] if _is_exposed(service)}

    for endpoint_slice in objects["EndpointSlice"]:
        if endpoint_slice["addressType"] != "IPv4":
            continue
        metadata = endpoint_slice["metadata"]
        service = metadata.get("labels", {}).get("kubernetes.io/service-name")
        if f"Service {metadata['namespace']}/{service}" in exposed:
            foreign = _foreign_backend(endpoint_slice, members, settings)
            if foreign is not None:
                reason = (
                    f"{foreign} is not a pod, a node or one of ovn_kubernetes_workloads, so its Service, "
                    "which hosts outside reach, ignores it"
                )
                refused.append((endpoint_slice, reason))
                continue
        endpoints = []
        for endpoint in endpoint_slice["endpoints"]:
            endpoints.append({**endpoint, "addresses": [aliases.get(text, text) for text in endpoint["addresses"]]})
        yield {**endpoint_slice, "endpoints": endpoints}


def _is_exposed(service: Object) -> bool:
    """Whether hosts outside reach a Service."""
    return service["spec"].get("type") in ("NodePort", "LoadBalancer") or bool(service["spec"].get("externalIPs"))


def _foreign_backend(endpoint_slice: Object, members: Container[str], settings: Settings) -> Optional[str]:
    """Return the first address of an EndpointSlice that belongs neither to a pod nor to one of `members`."""
    for endpoint in endpoint_slice["endpoints"]:
        for address in endpoint["addresses"]:
            if address not in members and not is_in(address, [settings.pods]):
                return str(address)
    return None


def _others(objects: Objects, site: ExistingRows, refused: Refusals) -> Iterator[Object]:
    """Return the objects of the other kinds."""
    yield from (*objects["Namespace"], *objects["NetworkPolicy"], *objects["Node"])
    for egress_ip in objects["EgressIP"]:
        if taken := site.taken.intersection(egress_ips(egress_ip)):
            refused.append((egress_ip, f"egressIPs: the site already uses {min(taken)}; choose another address"))
        else:
            yield egress_ip
    for kind in ADMIN:
        if site.has_tiers:
            yield from objects[kind]
        else:
            refused += [(policy, "has no effect, since it needs OVN 23.06 or later") for policy in objects[kind]]


def _served(balancers: list[Row], nodes: Mapping[str, ClusterNode]) -> Mapping[str, set[tuple[str, int]]]:
    """Return the protocols and ports at which each node is a backend."""
    names = {node.port_address: name for name, node in nodes.items()}
    served = defaultdict(set)
    for row in balancers:
        for backend in ",".join(filter(None, row["vips"].values())).split(","):
            address, _colon, port = backend.partition(":")
            if address in names:
                served[names[address]].add((row["protocol"], int(port)))
    return served


def _joined(
    translated: Document, switches: dict[str, Row], router: Row, site: ExistingRows, settings: Settings
) -> Document:
    """Add the network to the translated objects.

    The switches of the nodes share one group of load balancers, which ovn-northd compiles once.
    """
    balancers = []
    group = []
    for row in translated["load_balancers"]:
        node_switches = switches.keys() & row["switches"]
        if len(node_switches) == len(switches):
            group.append(row["name"])
        else:
            for name in node_switches:
                switches[name]["load_balancer"].append(row["name"])
        balancers.append({**row, "switches": [name for name in site.switches if name in row["switches"]]})
    rows = dict(switches)
    for name in site.switches:
        rows[name] = {"name": name, "acls": [network.unknown_services(settings)]}
    for uplink in site.uplinks:
        switch = rows.setdefault(uplink.switch, {"name": uplink.switch, "acls": []})
        switch["acls"].append(network.closed_uplink(uplink, settings))
    for row in translated.get("logical_switches", ()):
        rows[row["name"]]["acls"] += row["acls"]

    for row in translated.get("logical_routers", ()):
        router["nat"] += row["nat"]
    if not site.has_gateway_port and len(site.uplinks) == 1:  # the rules then apply to the only one
        for rule in router["nat"]:
            del rule["gateway_port"]
    return {
        "load_balancers": balancers,
        "load_balancer_groups": [{"name": PREFIX, "load_balancer": group}],
        "logical_switches": [*rows.values()],
        "logical_routers": [router],
        "port_groups": translated["port_groups"],
    }
