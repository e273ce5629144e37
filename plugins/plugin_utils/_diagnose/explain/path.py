# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of path_info as objects. The module's documentation describes the fields."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.ends.internet import is_internet
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Command, commands_in
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault

Row = Mapping[str, Any]


class AskedPacket(NamedTuple):
    """The packet of the question, as it enters OVN."""

    protocol: str
    source: str
    destination: str
    source_mac: str
    destination_mac: str
    destination_port: Optional[int]
    vlan: Optional[int]
    inport: str

    @property
    def is_from_internet(self) -> bool:
        """Whether its source address only stands for any host of the internet."""
        return is_internet(self.source)


class SenderPort(NamedTuple):
    """The logical port of the sender; for one outside OVN, the port of type localnet."""

    logical_port: str
    type: str
    chassis: Optional[str]
    parent_port: Optional[str]
    tag: Optional[int]


class ReservedPort(NamedTuple):
    """A port that only the `requested` chassis may claim."""

    name: str
    requested: list[str]


class ChassisOnPath(NamedTuple):
    """A chassis on the path.

    :param interfaces: the ports of workloads on the path that are bound to it.
    :param networks: the physical networks that the packet uses there, each with its bridge.
    """

    name: str
    tunnel_addresses: list[str]
    interfaces: list[str]
    networks: Mapping[str, str]


class EqualNextHop(NamedTuple):
    """One of several next hops, `because` of a route or policy, and the commands that remove it."""

    address: str
    because: str
    commands: tuple[Command, ...]


class PhysicalLink(NamedTuple):
    """An exit from OVN into a physical network, or an entrance.

    :param port: the port of type localnet.
    :param source: the IP address that OVN uses there, and `mac` its MAC address.
    :param static: whether `next_hop_mac` is that of a static MAC binding.
    :param inside_host: whether the network exists only inside the chassis.
    """

    network: str
    chassis: Optional[str]
    bridge: Optional[str]
    vlan: Optional[int]
    port: str
    router_port: Optional[str]
    source: str
    mac: Optional[str]
    next_hop: Optional[str]
    next_hop_mac: Optional[str]
    static: bool
    inside_host: bool
    router: Optional[str] = None
    router_address: Optional[str] = None
    mac_binding: Optional[str] = None
    equal_next_hops: tuple[EqualNextHop, ...] = ()


class PathCrossing(NamedTuple):
    """A physical network that takes the packet from the chassis `start` to `end`, in place of a tunnel."""

    network: str
    vlan: Optional[int]
    port: str
    start: str
    end: str


class PathReceiver(NamedTuple):
    """A workload that the question means, or a backend of its load balancer.

    :param online: the result of the health check; `None` without one.
    """

    port: Optional[str]
    chassis: Optional[str]
    address: str
    online: Optional[bool]


class Detour(NamedTuple):
    """Another workload that gets the packet, `because` of a routing policy or static route."""

    port: str
    because: str


class KnownHost(NamedTuple):
    """What a workload should have configured.

    :param parent: the parent of a nested port.
    """

    address: Optional[str] = None
    network: Optional[str] = None
    gateway: Optional[str] = None
    gateway_mac: Optional[str] = None
    dhcp: Optional[bool] = None
    parent: Optional[str] = None


class PathQos(NamedTuple):
    """A QoS rule or port option on the path. It has no rate if it only marks packets."""

    text: str
    rate: Optional[int]


def _fields(record: Any, result: Row) -> dict[str, Any]:
    """Return those keys of a result that are fields of a named tuple."""
    return {name: result[name] for name in record._fields if name in result}


class PathInfo:
    """What the databases show about the path of a packet.

    `packet`, `sender` and `is_translated` only exist if `has_packet` is true: otherwise, an end was not found.
    """

    def __init__(self, result: Row) -> None:
        self.result = result
        self.question: str = result["question"]
        self.to_internet = bool(result.get("to_internet"))
        self.connects: Optional[bool] = result["connects"]
        self.cause = Fault.from_result(result["cause"]) if result["cause"] else None
        self.faults = [Fault.from_result(fault) for fault in result["faults"]]
        self.fine: list[str] = result["fine"]
        self.balancer: Optional[str] = result["balancer"]
        self.chassis = [_chassis(chassis) for chassis in result["chassis"]]
        self.exits = [_link(link) for link in result["exits"]]
        self.entrances = [_link(link) for link in result["entrances"]]
        self.crossings = [_crossing(crossing) for crossing in result["crossings"]]
        self.receivers = [PathReceiver(**_fields(PathReceiver, receiver)) for receiver in result["receivers"]]
        self.via = [Detour(**_fields(Detour, detour)) for detour in result["via"]]
        self.qos = [PathQos(**_fields(PathQos, rule)) for rule in result["qos"]]
        self.hosts: dict[str, KnownHost] = {
            port: KnownHost(**_fields(KnownHost, host)) for port, host in result["hosts"].items()
        }
        self.has_packet = bool(result["trace"] and result["ports"])
        if self.has_packet:
            self.packet = AskedPacket(**_fields(AskedPacket, result["trace"]["packet"]))
            self.sender = SenderPort(**_fields(SenderPort, result["ports"][0]))
            self.is_translated = bool(self.balancer or result["trace"]["nat"])

    @property
    def entrance(self) -> Optional[PhysicalLink]:
        """Where the packet enters OVN; `None` if the sender is a workload."""
        return self.entrances[0] if self.entrances else None

    @property
    def sending_chassis(self) -> Optional[str]:
        """The chassis at which the packet enters OVN; `None` if there is none, or no packet."""
        if not self.has_packet:
            return None
        if self.entrance:
            return self.entrance.chassis if self.entrance.bridge else None
        if self.sender.type in ("", "virtual"):
            return self.sender.chassis
        return None

    @property
    def misplaced_port(self) -> Optional[ReservedPort]:
        """The port that is the cause, if it is unbound and only certain chassis may claim it."""
        if not self.cause or self.cause.code is not Code.PORT_UNBOUND:
            return None
        for port in self.result["ports"]:
            if port["type"] == "" and not port["chassis"]:
                requested = port["requested_chassis"]
                return ReservedPort(port["logical_port"], requested) if requested else None
        return None

    def standby_gateways(self, link: PhysicalLink) -> list[str]:
        """Return the other chassis that can be the gateway of an exit or entrance."""
        for port in self.result["ports"]:
            if port["logical_port"] == f"cr-{link.router_port}" and port["chassis"] == link.chassis:
                names = [entry["name"] for entry in port["ha_chassis"] if entry["exists"]]
                return [name for name in names if name != link.chassis]
        return []

    def chassis_named(self, name: Optional[str]) -> Optional[ChassisOnPath]:
        """Return a chassis; `None` if it is not on the path."""
        for chassis in self.chassis:
            if chassis.name == name:
                return chassis
        return None

    def links_on(self, chassis: str) -> list[PhysicalLink]:
        """Return the exits and entrances of a chassis."""
        return [link for link in (*self.exits, *self.entrances) if link.chassis == chassis]

    def crossings_of(self, chassis: str) -> list[PathCrossing]:
        """Return the crossings that begin or end at a chassis."""
        return [crossing for crossing in self.crossings if chassis in (crossing.start, crossing.end)]

    def host(self, port: str) -> KnownHost:
        """Return what OVN knows about a workload, which can be nothing."""
        return self.hosts.get(port, KnownHost())

    def interface_port(self, port: str) -> str:
        """Return the logical port whose interface has the packets of a port."""
        if port == self.sender.logical_port and self.sender.type == "virtual":
            return self.packet.inport
        return self.host(port).parent or port


def _chassis(result: Row) -> ChassisOnPath:
    addresses = [encap["ip"] for encap in result["encaps"]]
    return ChassisOnPath(result["name"], addresses, result["interfaces"], result["networks"])


def _link(result: Row) -> PhysicalLink:
    hops = [EqualNextHop(hop["address"], hop["because"], commands_in(hop)) for hop in result.get("equal_next_hops", ())]
    return PhysicalLink(**_fields(PhysicalLink, result))._replace(equal_next_hops=tuple(hops))


def _crossing(result: Row) -> PathCrossing:
    return PathCrossing(result["network"], result["vlan"], result["port"], start=result["from"], end=result["to"])
