# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what the databases know about the ports, gateways, networks and chassis on the path of a packet."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import Network
from ..._ovn.graph.routers import localnet
from ..._ovn.southbound.chassis import chassis_info
from ..._ovn.southbound.port_reasons import port_results
from ..._ovn.southbound.ports import find_ports
from ..._ovn.southbound.read import GLOBAL, native_rows
from .receivers import Meant
from .steps import destination

Row = dict[str, Any]
BACKENDS = 16  # the most backends whose ports and chassis are read
_DISABLED = [
    Select(table, (("enabled", "==", False),), ("name",)) for table in ("Logical_Switch_Port", "Logical_Router_Port")
]


class PhysicalHop(NamedTuple):
    """A packet goes from one chassis to another through the physical network of a switch, instead of a tunnel."""

    localnet: Row
    start: str
    end: str


@dataclass(frozen=True)
class Way:
    """The path of a packet.

    :param traced: the result of the trace, and `resolved` the same up to the physical network if it waits for the next
        hop there.
    :param ports: the sender, the gateways and the receivers in this order, as port_binding_info returns them, by name.
    :param gateway_names: the names of the gateways.
    :param ends: the ports of workloads at which the trace ends, or would end if the packet was not dropped before them.
    :param disabled: the disabled ports of all switches and routers.
    :param exits: the ports of physical networks through which the packet leaves, each with the chassis where it does.
    :param entrances: the port of a physical network through which it enters OVN, if its sender is outside.
    :param chassis: the chassis on the path, as chassis_info returns them, by name.
    :param nowhere: the physical networks on the way that no chassis has.
    :param answered: the result of real packets in a copy of the network, for a path that fails if there is one; that of
        the trace without a copy.
    """

    sender: str
    traced: Row
    resolved: Row
    ports: dict[str, Row]
    gateway_names: list[str]
    ends: list[str]
    meant: Meant
    disabled: frozenset[str]
    exits: list[tuple[Row, Optional[str]]]
    entrances: list[tuple[Row, Optional[str]]]
    crossings: list[PhysicalHop]
    chassis: dict[str, Row]
    nowhere: frozenset[str]
    answered: Row
    network: Network

    @property
    def connects(self) -> Optional[bool]:
        """Whether real packets have got a reply; `None` if that is unknown."""
        return None if self.answered["connects"] is None else bool(self.answered["connects"])

    @property
    def gateways(self) -> list[Row]:
        """The gateway ports on the path."""
        return [self.ports[name] for name in self.gateway_names]

    @property
    def places(self) -> list[str]:
        """The names of the chassis in the order of the packet."""
        return [name for name in dict.fromkeys(port["chassis"] for port in self.ports.values()) if name in self.chassis]

    @property
    def returns(self) -> list[tuple[Row, Optional[str]]]:
        """Where a packet that has left OVN enters it again, since its receiver is in a physical network."""
        own = [
            (localnet(self.network, one.owner["datapath"]), one.chassis)
            for one in self.meant.receivers
            if one.owner and not one.backend and self.exits
        ]
        return [
            ({"port": port["logical_port"], "network_name": port["options"].get("network_name")}, chassis)
            for port, chassis in own
            if port
        ]

    @property
    def needed(self) -> list[Row]:
        """The ports that this packet needs after its sender.

        Among several backends, these are only the ones that the trace has chosen.
        """
        own = [
            one.owner["logical_port"]
            for one in self.meant.receivers
            if one.owner and (not one.backend or one.address == destination(self.traced))
        ]
        return [
            self.ports[name] for name in dict.fromkeys([*self.ends, *own]) if name in self.ports and name != self.sender
        ]


def read_way(southbound: Client, network: Network, sender: str, traced: Row, meant: Meant) -> Way:
    """Read the path of a packet.

    :param traced: the result of its trace.
    """
    ends = [*dict.fromkeys(_ends(network, traced))]
    workloads = [
        name
        for one in (*meant.via, *meant.receivers[:BACKENDS])
        if one.owner and one.port
        for name in (one.owner["logical_port"], one.port)
    ]
    first = _first_port(network, sender, traced, [*ends, *workloads])
    gateways = [
        *dict.fromkeys(
            [
                *([first] if first and first not in (*ends, *workloads) else []),
                *(gateway["port"] for gateway in traced["gateways"]),
            ]
        )
    ]
    parent = network.port(sender, "from")["virtual_parent"]
    names = [*dict.fromkeys([sender, *gateways, *ends, *workloads, *([parent] if parent else [])])]
    view, missing = find_ports(southbound, names)
    found = {port["logical_port"]: port for port in port_results(view, missing, {})}
    ports = {name: found[name] for name in names}
    disabled = frozenset(
        row["name"]
        for rows in (native_rows(network.northbound, *_DISABLED) if network.northbound else ())
        for row in rows
    )
    last = ports[[first or sender, *gateways][-1]]["chassis"]
    exits = [(output, last) for output in traced["delivered_to"] if output["type"] == "localnet"]
    entrances = (
        [({"port": sender, "network_name": ports[sender]["options"].get("network_name")}, ports[first]["chassis"])]
        if first
        else []
    )
    known = chassis_info(southbound, sorted({port["chassis"] for port in ports.values() if port["chassis"]}))["chassis"]
    nowhere = _nowhere(southbound, {str(port["network_name"]) for port, dummy in [*exits, *entrances]}, known)
    crossings = (
        []
        if exits
        else [*_crossings(southbound, network, last, [ports[name] for name in dict.fromkeys([*ends, *workloads])])]
    )
    start, gateway = ports[sender]["chassis"], ports[[*gateways, sender][0]]
    if (physical := bridged(network, gateway)) and start and gateway["chassis"] not in (None, start):
        crossings.append(PhysicalHop(physical, start, gateway["chassis"]))
    chassis = {one["name"]: one for one in known}
    return Way(
        sender,
        traced,
        traced,
        ports,
        gateways,
        ends,
        meant,
        disabled,
        exits,
        entrances,
        crossings,
        chassis,
        nowhere,
        traced,
        network,
    )


def bridged(network: Network, gateway: Row) -> Optional[Row]:
    """Return the port of the physical network through which other chassis send packets to a gateway; `None` if they use
    tunnels.
    """
    if gateway["type"] != "chassisredirect" or gateway["options"].get("redirect-type", "").lower() != "bridged":
        return None
    own = network.find(gateway["options"].get("distributed-port", ""))
    peer = own and network.find(own["options"].get("peer", ""))
    return localnet(network, peer["datapath"]) if peer else None


def _first_port(network: Network, sender: str, traced: Row, receivers: list[str]) -> Optional[str]:
    """Return the port whose chassis receives a packet from a physical network: a gateway or the receiver; `None` if it
    is another packet.
    """
    own = network.port(sender, "from")
    if own["type"] != "localnet":
        return None
    mac = traced["packet"]["destination_mac"]
    router = next(
        (
            port
            for port, addresses in network.routers(own["datapath"])
            if any(address.mac == mac for address in addresses)
        ),
        None,
    )
    if router:
        gateway = router["logical_port"] if router["type"] == "l3gateway" else f"cr-{router['logical_port']}"
        if network.find(gateway):
            return str(gateway)
    # it is on the switch, has a floating IP on its own chassis, or the router port is on all chassis
    return receivers[0] if receivers else None


def _nowhere(southbound: Client, networks: set[str], known: list[Row]) -> frozenset[str]:
    """Return the physical networks that no chassis has, neither the `known` ones nor the others."""
    found = {network for one in known for network in one["bridge_mappings"]}
    if not networks <= found:
        found |= {network for one in chassis_info(southbound)["chassis"] for network in one["bridge_mappings"]}
    return frozenset(networks - found)


def _crossings(
    southbound: Client, network: Network, start: Optional[str], receivers: list[Row]
) -> Iterator[PhysicalHop]:
    """Yield where the packet needs a physical network to get to the chassis of a receiver.

    :param start: the chassis on which the packet enters the switch of the receivers.
    """
    for port in receivers:
        if start and port["chassis"] not in (None, start) and port["type"] == "":
            own = [
                row
                for row in network.members(network.port(port["logical_port"], "to")["datapath"])
                if row["type"] == "localnet"
            ]
            if len(own) == 1 and native_rows(southbound, GLOBAL)[0][0]["options"].get("always_tunnel") != "true":
                yield PhysicalHop(own[0], start, port["chassis"])


def _ends(network: Network, traced: Row) -> Iterator[str]:
    last, outputs = traced["decided_by"], traced["delivered_to"]
    # otherwise it is flooded, or leaves OVN
    if traced["verdict"] == "delivered" and len(outputs) == 1 and outputs[0]["type"] == "":
        yield outputs[0]["port"]
    port = network.find(last["outport"] or "") if last else None
    if port and last["datapath_type"] == "switch" and port["type"] == "":
        yield port["logical_port"]
