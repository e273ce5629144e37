# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of pods, nodes and Services of Kubernetes in questions and reports.

Their rows have kind and name in `external_ids`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Optional

from ...._base.addresses import split_endpoint
from ...._base.errors import InvalidValue
from ...._base.ovsdb.client import Client, Select
from ...._base.text import few, printable
from ...._ovn.graph.ports import Address, Network, Row
from ...._ovn.southbound.read import native_rows, with_external_id
from ...._ovn.tables.nearest import nearest
from ...._verify.trace.addressing import Request
from .errors import NoAddress, NoService
from .phrases import service_name

MARK = "kubernetes"  # the key in external_ids
FORMS = "Kubernetes objects are named pod/NAMESPACE/NAME, service/NAMESPACE/NAME and node/NAME"
PUBLISH = "use a Service of the type LoadBalancer or NodePort, and see its Events with kubectl describe"
POD = "Pod"
NODE = "Node"
SERVICE = "Service"

_NODE_ADDRESS = "node-address"
_KINDS = {"pod": POD, "node": NODE, "service": SERVICE, "svc": SERVICE}
_PORTS = Select("Port_Binding", (), ("logical_port", "external_ids"))
_BALANCERS = Select("Load_Balancer", (), ("name", "vips", "protocol", "external_ids"))
_WHY_ABSENT = {
    POD: "A pod only has a port while it is scheduled and has not ended; for one with hostNetwork, use node/NAME",
    NODE: "kubectl describe node shows whether it was refused",
    SERVICE: (
        "A headless Service has none, so use one of its pods; kubectl describe service shows whether it was refused"
    ),
}


class ClusterObject(NamedTuple):
    """A Kubernetes object. Its name begins with its namespace, if it has one."""

    kind: str
    name: str

    @classmethod
    def from_question(cls, reference: str) -> Optional[ClusterObject]:
        """Return the object for a name such as `pod/shop/web`; `None` for other names."""
        kind, _slash, name = reference.partition("/")
        if name and kind.lower() in _KINDS:
            return cls(_KINDS[kind.lower()], name)
        return None

    @classmethod
    def from_mark(cls, mark: str) -> ClusterObject:
        """Return the object for the mark of a row, such as `Pod shop/web`. An empty mark gives an empty kind."""
        kind, _space, name = mark.partition(" ")
        return cls(kind, name)

    @property
    def mark(self) -> str:
        """The value in `external_ids` of its rows."""
        return f"{self.kind} {self.name}"

    @property
    def reference(self) -> str:
        """Its name in questions and reports."""
        return f"{self.kind.lower()}/{self.name}"


class _Frontend(NamedTuple):
    """An address and port of a Service. Sorting puts cluster IPs first, and node ports last."""

    is_node_port: bool
    is_external: bool
    address: str
    port: str
    protocol: str


def port_of_object(southbound: Client, option: str, wanted: ClusterObject) -> Row:
    """Return the port of a pod or node.

    :raises InvalidValue: it has none, although it can exist and work.
    """
    if wanted.kind == SERVICE:
        raise InvalidValue(
            f"{wanted.reference} sends no packets", option=option, remedy="use one of its pods", object=wanted.reference
        )
    return _rows_of_object(southbound, _PORTS, option, wanted, "port")[0]


def node_with(southbound: Client, address: str) -> Optional[Row]:
    """Return the port of the node that has an address outside OVN."""
    (ports,) = native_rows(southbound, with_external_id(_PORTS, _NODE_ADDRESS, address))
    return ports[0] if ports else None


def receiver_of(southbound: Client, network: Network, wanted: ClusterObject, request: Request, is_outside: bool) -> str:
    """Return the port of a pod, or the address of a node or Service.

    :param is_outside: whether the sender is outside OVN.
    """
    if wanted.kind == SERVICE:
        return _service_address(network, wanted, request, is_outside)
    port = port_of_object(southbound, "to", wanted)
    return str(port["external_ids"].get(_NODE_ADDRESS) or port["logical_port"])


def _service_address(network: Network, service: ClusterObject, request: Request, is_outside: bool) -> str:
    """Return the address at which a Service has the port of a request: for senders in OVN, a cluster IP.

    :raises NoAddress: the sender is outside, and the Service has only a cluster IP.
    :raises NoService: no address has the port.
    """
    name = service.reference
    if network.northbound is None:
        raise InvalidValue(
            "only the Northbound has the names of Services", option="to", remedy="set nb_remotes", object=name
        )
    frontends = _frontends(_rows_of_object(network.northbound, _BALANCERS, "to", service, "load balancer"))
    if is_outside:
        frontends = _reachable_from_outside(network, frontends)
    if not frontends:
        raise NoAddress(f"{name} has no address outside OVN", option="to", remedy=PUBLISH, object=name)

    for frontend in frontends:
        if frontend.protocol == request.protocol and frontend.port == str(request.destination_port):
            return frontend.address

    offered = few(
        f"{frontend.protocol} {frontend.port} at {frontend.address}"
        for frontend in frontends
        if not frontend.is_node_port
    )
    raise NoService(
        f"{name} does not have {service_name(request.protocol, request.destination_port)} for this sender",
        option="to",
        remedy=f"use one of its ports: {offered}. If a LoadBalancer lacks its address, kubectl describe shows why",
        object=name,
    )


def _frontends(balancers: list[Row]) -> list[_Frontend]:
    frontends = []
    for balancer in balancers:
        is_node_port = balancer["name"].endswith(".nodes")
        is_external = balancer["name"].endswith(".external")
        for vip in balancer["vips"]:
            address, port = split_endpoint(vip)
            frontends.append(_Frontend(is_node_port, is_external, address, port, balancer["protocol"] or "tcp"))
    return sorted(frontends)


def _reachable_from_outside(network: Network, frontends: list[_Frontend]) -> list[_Frontend]:
    """Return the addresses in a subnet of a router, without those of nodes."""
    subnets: list[Address] = []
    for port in network.load():
        if port["options"].get("peer"):
            subnets += network.addresses(port)

    reachable = []
    for frontend in frontends:
        if not frontend.is_node_port and any(subnet.is_neighbor(frontend.address) for subnet in subnets):
            reachable.append(frontend)
    return reachable


def _rows_of_object(client: Client, select: Select, option: str, wanted: ClusterObject, noun: str) -> list[Row]:
    """Return the rows of a table that belong to an object.

    :param noun: what the error calls such a row.
    :raises InvalidValue: it has none.
    """
    (rows,) = native_rows(client, with_external_id(select, MARK, wanted.mark))
    if rows:
        return rows

    advice = []
    similar = _similar_name(client, select, wanted)
    if similar:
        advice.append(f'did you mean "{similar}"?')
    slashes = 0 if wanted.kind == NODE else 1
    if wanted.name.count("/") == slashes:
        advice.append(f"{_WHY_ABSENT[wanted.kind]}. northbound.ovn.health checks the controller.")
    else:
        advice.append(f"{FORMS}.")
    raise InvalidValue(
        f"OVN has no {noun} for {wanted.reference}", option=option, remedy=" ".join(advice), object=wanted.reference
    )


def _similar_name(client: Client, select: Select, wanted: ClusterObject) -> Optional[str]:
    """Return the most similar name among the objects of the same kind and namespace."""
    scope, _slash, name = wanted.reference.rpartition("/")
    names = set()
    (rows,) = native_rows(client, select)
    for row in rows:
        other = ClusterObject.from_mark(row["external_ids"].get(MARK, ""))
        other_scope, _slash, other_name = other.reference.rpartition("/")
        if other_scope == scope:
            names.add(other_name)
    return nearest(name, names)


def with_names(lines: list[str], ports: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return a report in which pods and nodes stand for their ports.

    Settings such as `iface-id=PORT` and matches stay.

    :param ports: as the module port_binding_info returns them.
    """
    references = {}
    for port in ports:
        owner = ClusterObject.from_mark(port["external_ids"].get(MARK, ""))
        if owner.kind in (POD, NODE, SERVICE) and owner.name:
            references[port["logical_port"]] = printable(owner.reference)
    if not references:
        return lines

    any_port = "|".join(map(re.escape, references))
    pattern = re.compile(rf'(?<![\w="-])({any_port})(?![\w-])')
    return [pattern.sub(lambda match: references[match[1]], line) for line in lines]
