# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of pods, nodes and Services of Kubernetes in questions and reports.

Their rows have kind and name in `external_ids`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any, Optional

from ..._base.addresses import split_endpoint
from ..._base.errors import InvalidValue, NotFound, few, printable
from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import Network
from ..._ovn.southbound.read import native_rows, with_external_id
from ..._ovn.tables.nearest import hint
from ..._verify.trace.addressing import Request
from .cause import NoAddress

MARK = "kubernetes"
FORMS = "Kubernetes objects are named pod/NAMESPACE/NAME, service/NAMESPACE/NAME and node/NAME"
PUBLISH = "use a Service of the type LoadBalancer or NodePort, and see its Events with kubectl describe"
_NODE_ADDRESS = "node-address"
_KINDS = {"pod": "Pod", "node": "Node", "service": "Service", "svc": "Service"}
_PORTS = Select("Port_Binding", (), ("logical_port", "external_ids"))
_BALANCERS = Select("Load_Balancer", (), ("name", "vips", "protocol", "external_ids"))
_ABSENT = {
    "Pod": "A pod only has a port while it is scheduled and has not ended; for one with hostNetwork, use node/NAME",
    "Node": "kubectl describe node shows whether it was refused",
    "Service": (
        "A headless Service has none, so use one of its pods; kubectl describe service shows whether it was refused"
    ),
}


class NoService(NotFound):
    """A Service lacks the port."""

    code = "no_service"


def title_of(name: str) -> Optional[str]:
    """Return the mark for a name such as `pod/shop/web`; `None` for other names."""
    kind, dummy, rest = name.partition("/")
    return f"{_KINDS[kind.lower()]} {rest}" if rest and kind.lower() in _KINDS else None


def name_of(title: str) -> str:
    """Return the name in questions for a mark such as `Pod shop/web`."""
    kind, dummy, rest = title.partition(" ")
    return f"{kind.lower()}/{rest}"


def port_of_object(southbound: Client, option: str, title: str) -> dict[str, Any]:
    """Return the port of a pod or node.

    :raises InvalidValue: it has none, although it can exist and work.
    """
    if title.startswith("Service "):
        raise InvalidValue(
            f"{name_of(title)} sends no packets", option=option, remedy="use one of its pods", object=name_of(title)
        )
    return _marked(southbound, _PORTS, option, title, "port")[0]


def node_with(southbound: Client, address: str) -> Optional[dict[str, Any]]:
    """Return the port of the node that has an address outside OVN."""
    return next(iter(native_rows(southbound, with_external_id(_PORTS, _NODE_ADDRESS, address))[0]), None)


def receiver_of(southbound: Client, network: Network, title: str, request: Request, is_outside: bool) -> str:
    """Return the port of a pod, or the address of a node or Service."""
    if title.startswith("Service "):
        return _service_address(network, title, request, is_outside)
    port = port_of_object(southbound, "to", title)
    return str(port["external_ids"].get(_NODE_ADDRESS) or port["logical_port"])


def _service_address(network: Network, title: str, request: Request, is_outside: bool) -> str:
    """Return the address at which a Service has the port of the request: a cluster IP, unless the sender is outside
    OVN.

    :raises NoAddress: the sender is outside, and the Service has only a cluster IP.
    :raises NoService: no address has the port.
    """
    name = name_of(title)
    if network.northbound is None:
        raise InvalidValue(
            "only the Northbound has the names of Services", option="to", remedy="set nb_remotes", object=name
        )
    rows = _marked(network.northbound, _BALANCERS, "to", title, "load balancer")
    fronts = sorted(
        (
            row["name"].endswith(".nodes"),
            row["name"].endswith(".external"),
            *split_endpoint(vip),
            row["protocol"] or "tcp",
        )
        for row in rows
        for vip in row["vips"]
    )
    if is_outside:
        subnets = [own for row in network.load() if row["options"].get("peer") for own in network.addresses(row)]
        fronts = [front for front in fronts if not front[0] and any(own.is_neighbor(front[2]) for own in subnets)]
    if not fronts:
        raise NoAddress(f"{name} has no address outside OVN; {PUBLISH}", option="to", object=name)
    for *dummy, address, number, protocol in fronts:
        if (protocol, number) == (request.protocol, str(request.destination_port)):
            return str(address)
    asked = f"{request.protocol} {request.destination_port or ''}".strip()
    known = few(
        f"{protocol} {number} at {address}" for is_node, dummy, address, number, protocol in fronts if not is_node
    )
    remedy = f"use one of its ports: {known}. If a LoadBalancer lacks its address, kubectl describe shows why"
    raise NoService(f"{name} does not have {asked} for this sender", option="to", remedy=remedy, object=name)


def _marked(client: Client, select: Select, option: str, title: str, what: str) -> list[dict[str, Any]]:
    if rows := native_rows(client, with_external_id(select, MARK, title))[0]:
        return rows
    kind, name = title.partition(" ")[0], name_of(title)
    start, dummy, own = name.rpartition("/")
    others = (name_of(row["external_ids"].get(MARK, "")).rpartition("/") for row in native_rows(client, select)[0])
    near = hint(own, {other[2] for other in others if other[0] == start}).removeprefix("; ")
    advice = [near] if near.endswith("?") else []
    advice += (
        [f"{FORMS}."]
        if title.count("/") != (kind != "Node")
        else [f"{_ABSENT[kind]}.", "northbound.ovn.health checks the controller."]
    )
    raise InvalidValue(f"OVN has no {what} for {name}; {' '.join(advice)}", option=option, object=name)


def with_names(lines: list[str], ports: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return a report in which pods and nodes stand for their ports.

    Settings such as `iface-id=PORT` and matches stay.
    """
    names = {
        port["logical_port"]: name_of(title)
        for port in ports
        if (title := port["external_ids"].get(MARK, "")) and title_of(name_of(title)) == title
    }
    if not names:
        return lines
    pattern = re.compile(rf"(?<![\w=\"-])({'|'.join(map(re.escape, names))})(?![\w-])")
    return [pattern.sub(lambda found: printable(names[found[1]]), line) for line in lines]
