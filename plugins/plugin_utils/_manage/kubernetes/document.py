# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn the objects of a cluster into one document. Pure.

Users of the cluster write these objects, so each one is limited to the ranges of the settings, and none can stop the
others.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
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
    return next(
        (str(one["metadata"]["uid"]) for one in objects["Namespace"] if one["metadata"]["name"] == "kube-system"), ""
    )


def desired(objects: Objects, before: Leases, site: ExistingRows, settings: Settings) -> ClusterDocument:
    """Return the document for a cluster whose pods had these leases."""
    refused: Refusals = []
    nodes = nodes_of(objects, settings, refused)
    pods = [pod for pod in objects["Pod"] if pod["node"] in nodes]
    leases, waiting = lease(pods, nodes, before)
    refused += [(pod, _FULL) for pod in waiting]
    ports, workloads = defaultdict(list), [*site.workloads]
    for pod in pods:
        if address := leases.used.get(pod["port"]):
            ports[pod["node"]].append(network.pod_port(pod, address, nodes[pod["node"]]))
            namespace, labels = pod["metadata"]["namespace"], pod["metadata"].get("labels")
            workloads.append(
                {
                    "port": pod["port"],
                    "addresses": address,
                    "namespace": namespace,
                    "labels": labels,
                    "ports": pod["ports"],
                }
            )
    balancers = balancer_addresses(objects, settings, site.taken, refused)
    services = [_service(one, balancers, site, settings, refused) for one in objects["Service"]]
    aliases = aliases_of(objects, nodes)
    slices = [*_slices(objects, aliases, site, settings, refused)]
    given = [*services, *slices, *_others(objects, site, refused)]
    places = _places(nodes, aliases, site, settings)
    gateway = {"router": settings.router, "port": site.uplinks[0].port} if site.uplinks else {}
    found = translate(given, workloads, {}, PREFIX, places, gateway)
    by_uid = {one["metadata"]["uid"]: one for one in given} if found.refused else {}
    refused += [(by_uid[one.uid], one.reason) for one in found.refused]

    rows = [one for row in found.document.get("load_balancers", ()) for one in node_ports.divided(row, nodes, settings)]
    served = _served(rows, nodes)
    switches = {
        node.switch: network.node_switch(node, ports[name], served[name], settings) for name, node in nodes.items()
    }
    document = _joined(
        {**found.document, "load_balancers": rows}, switches, network.router(nodes, site, settings), site, settings
    )
    document["address_sets"] = [
        {"name": RELEASED, "addresses": sorted(leases.released), "external_ids": {"cluster": cluster_id(objects)}}
    ]
    return ClusterDocument(document, leases, balancers, refused, bool(waiting))


def _places(
    nodes: Mapping[str, ClusterNode], aliases: Mapping[str, str], site: ExistingRows, settings: Settings
) -> UsableSite:
    """Return where Services are available."""
    switches, addresses = {name: node.switch for name, node in nodes.items()}, [*map(str, settings.addresses)]
    return UsableSite(
        switches=[*switches.values(), *site.switches],
        routers=[settings.router],
        nodes=[node_ports.target(settings), *(str(one.address.ip) for one in site.uplinks)],
        outside=[one.switch for one in site.uplinks],
        cluster_ips_on_routers=False,
        ranges=Ranges.of({"cluster_ips": [str(settings.services)], "external_ips": addresses, "egress_ips": addresses}),
        node_switches=switches,
        aliases={IPv4Address(outside): IPv4Address(inside) for outside, inside in aliases.items()},
    )


def _service(
    one: Object, balancers: Mapping[str, Optional[str]], site: ExistingRows, settings: Settings, refused: Refusals
) -> Object:
    """Return a Service without the addresses and node ports that it may not have. Its cluster IP still works."""
    spec = {
        key: value
        for key, value in one["spec"].items()
        if key not in ("loadBalancerIP", "clusterIPs", "externalIPs", "ports")
    }
    spec["externalIPs"], spec["ports"] = [], []
    for text in one["spec"].get("externalIPs", ()):
        if is_in(text, settings.addresses) and text not in site.taken and text not in balancers.values():
            spec["externalIPs"].append(text)
        else:
            refused.append(
                (one, f"externalIPs: {text} is not a free address of ovn_kubernetes_addresses, and is ignored")
            )
    for port in one["spec"]["ports"]:
        is_taken = "nodePort" in port and any(
            f"{uplink.address.ip}:{port['nodePort']}" in site.taken for uplink in site.uplinks
        )
        refused += (
            [(one, f"nodePort: the site already forwards the port {port['nodePort']}; choose another one")]
            if is_taken
            else []
        )
        spec["ports"].append({**port, "nodePort": None} if is_taken else port)
    address = balancers.get(one["metadata"]["uid"])
    return {**one, "spec": spec, "status": {"loadBalancer": {"ingress": [{"ip": address}] if address else []}}}


def _slices(
    objects: Objects, aliases: Mapping[str, str], site: ExistingRows, settings: Settings, refused: Refusals
) -> Iterator[Object]:
    """Return the EndpointSlices.

    A backend in the network of a node gets the node's address in OVN, so that the node also reaches itself.
    """
    members = {*aliases, *(address for one in site.workloads for address in one["addresses"])}
    exposed = {
        title(one)
        for one in objects["Service"]
        if one["spec"].get("type") in ("NodePort", "LoadBalancer") or one["spec"].get("externalIPs")
    }
    for one in (one for one in objects["EndpointSlice"] if one["addressType"] == "IPv4"):
        metadata, ends = one["metadata"], one["endpoints"]
        if f"Service {metadata['namespace']}/{metadata.get('labels', {}).get('kubernetes.io/service-name')}" in exposed:
            strangers = [
                text
                for end in ends
                for text in end["addresses"]
                if text not in members and not is_in(text, [settings.pods])
            ]
            if strangers:
                refused.append(
                    (
                        one,
                        (
                            f"{strangers[0]} is not a pod, a node or one of ovn_kubernetes_workloads, so its Service, "
                            "which hosts outside reach, ignores it"
                        ),
                    )
                )
                continue
        yield {
            **one,
            "endpoints": [{**end, "addresses": [aliases.get(text, text) for text in end["addresses"]]} for end in ends],
        }


def _others(objects: Objects, site: ExistingRows, refused: Refusals) -> Iterator[Object]:
    """Return the objects of the other kinds."""
    yield from (*objects["Namespace"], *objects["NetworkPolicy"], *objects["Node"])
    for one in objects["EgressIP"]:
        if taken := site.taken.intersection(egress_ips(one)):
            refused.append((one, f"egressIPs: the site already uses {min(taken)}; choose another address"))
        else:
            yield one
    for one in (one for kind in ADMIN for one in objects[kind]):
        if site.has_tiers:
            yield one
        else:
            refused.append((one, "has no effect, since it needs OVN 23.06 or later"))


def _served(balancers: list[Row], nodes: Mapping[str, ClusterNode]) -> Mapping[str, set[tuple[str, int]]]:
    """Return the protocols and ports at which each node is a backend."""
    names = {node.host(2): name for name, node in nodes.items()}
    found = defaultdict(set)
    for row in balancers:
        for backend in ",".join(filter(None, row["vips"].values())).split(","):
            address, dummy, port = backend.partition(":")
            if address in names:
                found[names[address]].add((row["protocol"], int(port)))
    return found


def _joined(
    translated: Document, switches: dict[str, Row], router: Row, site: ExistingRows, settings: Settings
) -> Document:
    """Add the network to the translated objects.

    The switches of the nodes share one group of load balancers, which ovn-northd compiles once.
    """
    balancers, group = [], []
    for row in translated["load_balancers"]:
        own = switches.keys() & row["switches"]
        if len(own) == len(switches):
            group.append(row["name"])
        else:
            for name in own:
                switches[name]["load_balancer"].append(row["name"])
        balancers.append({**row, "switches": [name for name in site.switches if name in row["switches"]]})
    rows = {
        **switches,
        **{name: {"name": name, "acls": [network.unknown_services(settings)]} for name in site.switches},
    }
    for uplink in site.uplinks:
        rows.setdefault(uplink.switch, {"name": uplink.switch, "acls": []})["acls"].append(
            network.closed_uplink(uplink, settings)
        )
    for row in translated.get("logical_switches", ()):
        rows[row["name"]]["acls"] += row["acls"]
    router["nat"] += [rule for row in translated.get("logical_routers", ()) for rule in row["nat"]]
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
