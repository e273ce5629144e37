# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the load balancers that have the destination address of a packet."""

from __future__ import annotations

from typing import NamedTuple, Optional

from ..._base.addresses import ips_of, split_endpoint
from ..._base.ovsdb.client import Client, Select
from ..._ovn.fault import Code, Fault
from ..._ovn.graph.ports import Network
from ..._ovn.graph.routers import balancers_of
from ..._ovn.southbound.read import native_rows, rows_of
from .cluster_names import MARK
from .owners import Owners
from .steps import Row

_BALANCERS = Select("Load_Balancer", (), ("_uuid", "name", "vips", "protocol", "health_check", "external_ids"))
_GROUPS = Select("Load_Balancer_Group", (), ("load_balancer",))
_COLUMNS = ("load_balancer", "load_balancer_group")
_ENDPOINTS = (
    "Check the selector and targetPort of the Service, whether its pods are ready, and the Events of its EndpointSlices"
)
# Remedies by cause. The controller of a Kubernetes cluster undoes changes that are made in OVN.
_FOR_SERVICE = {
    Code.NO_BACKEND: f"{_ENDPOINTS}; with internalTrafficPolicy: Local, only those on the sender's node count.",
    Code.NO_NEIGHBOR: f"{_ENDPOINTS}.",
    Code.BACKEND_DOWN: "Check this pod and its node. Kubernetes takes it out of the Service once it is not ready.",
    Code.BALANCER_BYPASSED: (
        "If the sender should reach Services, add its switch to ovn_kubernetes_switches, and run northbound.ovn.deploy."
    ),
}


class DestinationBalancer(NamedTuple):
    """A load balancer with the destination address.

    :param vip: its entry for the packet; `None` if it only has `services` with other ports or protocols.
    :param is_attached: whether a switch or router on the path has it.
    :param mark: its Kubernetes object, such as `Service shop/web`; empty if it has none.
    """

    name: str
    vip: Optional[str]
    backends: str
    services: list[str]
    is_checked: bool
    is_attached: bool
    mark: str

    @property
    def title(self) -> str:
        """Its kind and name, as the user knows them."""
        return self.mark or f"load balancer {self.name}"

    def cause(self, code: Code, text: str, seen: str, remedy: str) -> Fault:
        """Return a cause in this load balancer. For a Service, the remedy is that of Kubernetes."""
        return Fault(code, text, seen, _FOR_SERVICE[code] if self.mark else remedy)


def balancers(network: Network, traced: Row, owners: Owners, may_search: bool) -> list[DestinationBalancer]:
    """Return the load balancers with the destination address, first the one that the packet meets.

    :param may_search: whether to read all load balancers if the packet meets none.
    """
    packet, chosen = traced["packet"], traced["load_balancing"]
    passed = [_balancer(row["row"], packet, True) for row in traced["rows"] if row["table"] == "Load_Balancer"]
    met = [one for one in passed if one.vip and (not chosen or one.name == (chosen[0]["load_balancer"] or one.name))]
    if met:
        return met
    if chosen:  # it is a template, follows NAT, or the Northbound is unknown
        name = chosen[0]["load_balancer"] or ""
        mark = next((one.mark for one in passed if one.name == name), "")
        return [
            DestinationBalancer(name, packet["destination"], ",".join(chosen[0]["backends"]), [], False, True, mark)
        ]
    if not may_search or network.northbound is None or any(change["type"] == "dnat" for change in traced["nat"]):
        return []
    rows = [row for row in native_rows(network.northbound, _BALANCERS)[0] if _entries(row, packet)]
    attached = _attached(network, network.northbound, owners) if rows else set()
    return sorted(
        (_balancer(row, packet, row["_uuid"] in attached) for row in rows),
        key=lambda one: (not one.is_attached, not one.vip, one.name),
    )


def _entries(row: Row, packet: Row) -> dict[str, str]:
    """Return the port of each entry with the destination address; it is empty for all ports."""
    return {
        vip: split_endpoint(vip)[1] for vip in row["vips"] if packet["destination"] in ips_of([split_endpoint(vip)[0]])
    }


def _balancer(row: Row, packet: Row, is_attached: bool) -> DestinationBalancer:
    protocol, entries = row["protocol"] or "tcp", _entries(row, packet)
    wanted = [str(packet["destination_port"]), ""] if protocol == packet["protocol"] else [""]
    vip = next((vip for port in wanted for vip in entries if entries[vip] == port), None)
    services = [f"{protocol} {port}" for port in entries.values()]
    return DestinationBalancer(
        row["name"],
        vip,
        row["vips"].get(vip, ""),
        services,
        bool(row["health_check"]),
        is_attached,
        row["external_ids"].get(MARK, ""),
    )


def _attached(network: Network, northbound: Client, owners: Owners) -> set[str]:
    """Return the load balancers of the switches and routers on the path."""
    tables = {"Logical_Switch": owners.switches, "Logical_Router": owners.routers}
    uuids = {
        table: [*filter(None, (network.datapath(datapath)[2] for datapath in datapaths))]
        for table, datapaths in tables.items()
    }
    rows = [row for table, some in uuids.items() for row in rows_of(northbound, Select(table, (), _COLUMNS), some)]
    groups = rows_of(northbound, _GROUPS, {uuid for row in rows for uuid in row["load_balancer_group"]})
    return {
        uuid for row in rows for uuid in balancers_of(row, {group["_uuid"]: group["load_balancer"] for group in groups})
    }
