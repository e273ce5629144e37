# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The path of a connection: its ports, gateways, physical networks and chassis, as the databases know them."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import NamedTuple, Optional

from ...._ovn.graph.ports import Network, Row
from ...._ovn.graph.routers import localnet
from ...._ovn.network.row_marks import workload_marks, workload_name
from ...._ovn.tables.columns import OWNER_KEY
from ..ends.cluster_names import MARK
from .question import PathQuestion
from .receivers import PacketTargets
from .trace import PacketTrace, PathTracer


@dataclass(frozen=True)
class PathPort:
    """A logical port on the path.

    :param is_bindable: whether a chassis must claim it.
    :param reasons: why it is not bound or not up, for people.
    :param addresses: the entries of its `mac` column, with the assigned addresses in place of `dynamic`.
    :param ha_chassis: the chassis that can have a gateway; `missing_ha_chassis` are named, but not in the Southbound.
    :param result: the port as the module port_binding_info returns it.
    """

    name: str
    type: str
    chassis: Optional[str]
    up: Optional[bool]
    is_bindable: bool
    reasons: list[str]
    addresses: list[str]
    parent_port: Optional[str]
    virtual_parent: Optional[str]
    requested_chassis: list[str]
    ha_chassis: list[str]
    missing_ha_chassis: list[str]
    options: dict[str, str]
    external_ids: dict[str, str]
    result: Row

    @classmethod
    def from_result(cls, result: Row, addresses: list[str]) -> PathPort:
        """Return the port for an item of port_binding_info."""
        return cls(
            name=result["logical_port"],
            type=result["type"],
            chassis=result["chassis"],
            up=result["up"],
            is_bindable=result["bindable"],
            reasons=result["reasons"],
            addresses=addresses,
            parent_port=result["parent_port"],
            virtual_parent=result["virtual_parent"],
            requested_chassis=result["requested_chassis"],
            ha_chassis=[entry["name"] for entry in result["ha_chassis"] if entry["exists"]],
            missing_ha_chassis=[entry["name"] for entry in result["ha_chassis"] if not entry["exists"]],
            options=result["options"],
            external_ids=result["external_ids"],
            result=result,
        )

    @property
    def is_up(self) -> bool:
        """Whether a chassis has claimed it, and does not report it as down."""
        return bool(self.chassis) and self.up is not False

    @property
    def mark(self) -> str:
        """Its Kubernetes object, such as `Pod shop/web`; empty if it has none."""
        return self.external_ids.get(MARK, "")

    @property
    def network(self) -> Optional[str]:
        """The network of the module `network` whose workload it is."""
        return self.external_ids.get(OWNER_KEY) if workload_name(self.external_ids) else None

    @property
    def subnet(self) -> Optional[str]:
        """The name of its subnet in that network."""
        workload = workload_marks(self.external_ids)
        return workload.subnet if workload else None


@dataclass(frozen=True)
class PathChassis:
    """A chassis on the path.

    :param bridges: the bridge of each physical network, and `macs` the address with which the chassis routes there.
    :param nb_cfg: the configuration that it has installed, and `lag` the number of newer ones.
    """

    name: str
    hostname: str
    encaps: list[Row]
    bridges: dict[str, str]
    macs: dict[str, str]
    cms_options: list[str]
    nb_cfg: int
    lag: Optional[int]

    @classmethod
    def from_result(cls, result: Row) -> PathChassis:
        """Return the chassis for an item of chassis_info."""
        return cls(
            name=result["name"],
            hostname=result["hostname"],
            encaps=result["encaps"],
            bridges=result["bridge_mappings"],
            macs=result["mac_mappings"],
            cms_options=result["cms_options"],
            nb_cfg=result["nb_cfg"],
            lag=result["lag"],
        )


class NetworkBorder(NamedTuple):
    """Where a packet leaves OVN into a physical network, or enters OVN from one.

    :param port: the port of type localnet.
    :param chassis: `None` if no chassis has the gateway or the workload.
    """

    port: str
    network: Optional[str]
    chassis: Optional[str]


class PhysicalHop(NamedTuple):
    """A packet goes from one chassis to another through the physical network of a switch, instead of a tunnel."""

    localnet: Row
    start: str
    end: str

    @property
    def network(self) -> Optional[str]:
        """The name of the physical network."""
        return network_of(self.localnet)


def network_of(port: Row) -> Optional[str]:
    """Return the physical network of a port of type localnet."""
    name: Optional[str] = port["options"].get("network_name")
    return name


@dataclass(frozen=True)
class ConnectionPath:
    """The path of the first packet of a connection.

    :param trace: the result of ovn-trace.
    :param trace_to_exit: the same, but continued up to the physical network if the packet waits for its next hop there.
    :param answer: the result of real packets in the sandbox, for a backend that fails if there is one.
        Without a sandbox, this is `trace`.
    :param ports: the sender, the gateways and the receivers in this order, by name.
    :param ends: the ports of workloads at which the trace ends, or would end if the packet was not dropped before them.
    :param disabled: the disabled ports of all switches and routers.
    :param entrance: `None` unless the sender is outside OVN.
    :param chassis: the chassis on the path, by name.
    :param unmapped: the physical networks on the path that no chassis has.
    :param is_scratch_site: there are no chassis, so it is no fault that ports are unbound.
    :param to_blocked_backends: the paths to the first backends that a flow blocks, if others get their packets.
    """

    question: PathQuestion
    network: Network
    tracer: PathTracer
    trace: PacketTrace
    trace_to_exit: PacketTrace
    answer: PacketTrace
    targets: PacketTargets
    ports: dict[str, PathPort]
    gateways: list[PathPort]
    ends: list[str]
    disabled: frozenset[str]
    entrance: Optional[NetworkBorder]
    exits: list[NetworkBorder]
    crossings: list[PhysicalHop]
    chassis: dict[str, PathChassis]
    unmapped: frozenset[str]
    is_scratch_site: bool
    to_blocked_backends: dict[str, ConnectionPath] = field(default_factory=dict)

    @property
    def sender(self) -> PathPort:
        """The port that sends; for a host outside OVN, that of its physical network."""
        return self.ports[self.question.packet.sender]

    @property
    def connects(self) -> Optional[bool]:
        """Whether real packets have got a reply; `None` if that is unknown."""
        return self.answer.connects

    @property
    def borders(self) -> list[NetworkBorder]:
        """The entrance, if there is one, and the exits."""
        return [self.entrance, *self.exits] if self.entrance else self.exits

    @property
    def reentries(self) -> list[NetworkBorder]:
        """Where a packet that has left OVN enters it again, since its receiver is in a physical network."""
        if not self.exits:
            return []
        borders = []
        for receiver in self.targets.receivers:
            if receiver.owner and not receiver.backend:
                port = localnet(self.network, receiver.owner["datapath"])
                if port:
                    borders.append(NetworkBorder(port["logical_port"], network_of(port), receiver.chassis))
        return borders

    @property
    def receiving_ports(self) -> list[PathPort]:
        """The ports of the workloads that the packet needs after its sender."""
        return self.receiving_ports_for(self.trace.destination)

    def receiving_ports_for(self, backend: str) -> list[PathPort]:
        """Return the ports of the receivers; among several backends, only of those with an address."""
        names = list(self.ends)
        for receiver in self.targets.receivers:
            if receiver.owner and (not receiver.backend or receiver.address == backend):
                names.append(receiver.owner["logical_port"])
        return [self.ports[name] for name in dict.fromkeys(names) if name in self.ports and name != self.sender.name]

    def find_chassis(self, name: Optional[str]) -> Optional[PathChassis]:
        """Return a chassis of the path; `None` if the Southbound does not have it."""
        return self.chassis.get(name or "")

    def has_mapping(self, chassis: Optional[str], network: Optional[str]) -> bool:
        """Return whether a chassis is known to have a bridge for a physical network."""
        return chassis in self.chassis and network in self.chassis[chassis].bridges

    def lacks_mapping(self, chassis: Optional[str], network: Optional[str]) -> bool:
        """Return whether a chassis is known to have no bridge for a physical network."""
        return chassis in self.chassis and network not in self.chassis[chassis].bridges


def bridged_network(network: Network, gateway: PathPort) -> Optional[Row]:
    """Return the localnet port through which other chassis send packets to a gateway; `None` if they use tunnels."""
    if gateway.type != "chassisredirect" or gateway.options.get("redirect-type", "").lower() != "bridged":
        return None
    router_port = network.find(gateway.options.get("distributed-port", ""))
    if router_port is None:
        return None
    switch_port = network.find(router_port["options"].get("peer", ""))
    return localnet(network, switch_port["datapath"]) if switch_port else None
