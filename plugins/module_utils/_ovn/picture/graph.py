# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a picture of a network shows: its parts, and the lines between them. Pure: from a topology document."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Optional

from ..._base.addresses import ips_of
from ..network.row_marks import peer_name
from ..relations import address_entries, bound_chassis, gateway_chassis_of, is_gateway_port
from ..values import listed
from .balancers import DocumentBalancers

Row = Mapping[str, Any]
NAMED = 20  # ports of a switch that are shown by name; more become one part with their number
DETAILS = 4  # NAT rules, routes and addresses that a router shows; more become their number


@dataclass(frozen=True)
class Part:
    """A part of the picture.

    :param kind: `router`, `switch`, `network` for a physical one, `port`, or `missing` for what only the database has.
    :param lines: the lines of its label.
    """

    name: str
    kind: str
    lines: tuple[str, ...]


@dataclass
class Graph:
    """All parts, and the lines between two of them with a label.

    :param datapaths: the parts of routers and switches, by name.
    :param ports: the parts of ports that are shown by name, and of physical networks, by the name of the port.
    :param path: the parts on the path of a packet, in this order.
    :param refusing: the part that refuses the packet.
    :param refused: two parts between which packets are refused, and which packets.
    :param keys: the key of external_ids that has the label of a `switch`, `router` or `port`. A row without the key
        shows its name.
    """

    parts: list[Part] = field(default_factory=list)
    lines: list[tuple[str, str, str]] = field(default_factory=list)
    datapaths: dict[str, str] = field(default_factory=dict)
    ports: dict[str, str] = field(default_factory=dict)
    path: list[str] = field(default_factory=list)
    refusing: Optional[str] = None
    refused: list[tuple[str, str, str]] = field(default_factory=list)
    keys: Mapping[str, str] = field(default_factory=dict)

    def add(self, kind: str, *lines: str) -> str:
        """Add a part, and return its name."""
        name = f"{kind}{len(self.parts)}"
        self.parts.append(Part(name, kind, lines))
        return name

    def add_row(self, kind: str, row: Row, *lines: str) -> str:
        """Add the part of a row, and return its name."""
        label = (row.get("external_ids") or {}).get(self.keys.get(kind)) or row.get("name", "")
        return self.add(kind, str(label), *lines)

    def on_path(self, one: str, other: str) -> bool:
        """Return whether the packet crosses the line between two parts."""
        return {one, other} in [{*pair} for pair in zip(self.path, self.path[1:])]


class _RouterPort(NamedTuple):
    """The part of a port's router, and the label of the line to it."""

    router: str
    label: str


def graph(document: Row, ports: Optional[bool] = None, keys: Optional[Mapping[str, str]] = None) -> Graph:
    """Return the picture of a document.

    :param ports: whether to show ports by name. By default, those of small switches.
    :param keys: see `Graph`.
    """
    picture = Graph(keys=keys or {})
    balancers = DocumentBalancers(document)
    router_ports = _add_routers(picture, document, balancers)
    networks: dict[str, str] = {}
    for switch in _rows(document, "logical_switches"):
        subnet = (switch.get("other_config") or {}).get("subnet")
        details = [str(subnet)] if subnet else []
        part = picture.add_row("switch", switch, *details, *_balanced(balancers.vips_of(switch, "switches")))
        picture.datapaths[str(switch.get("name"))] = part
        _ports(picture, part, _rows(switch, "ports"), router_ports, networks, ports)
    _connect_peers(picture, document, router_ports)
    if others := balancers.other_vips():
        picture.add("missing", "no switch or router in this document", *_balanced(others))
    return picture


def _add_routers(picture: Graph, document: Row, balancers: DocumentBalancers) -> dict[str, _RouterPort]:
    """Add the routers, and return their ports by name."""
    groups = {str(group.get("name")): group for group in _rows(document, "ha_chassis_groups")}
    router_ports = {}
    for router in _rows(document, "logical_routers"):
        part = picture.add_row("router", router, *_details(router), *_balanced(balancers.vips_of(router, "routers")))
        picture.datapaths[str(router.get("name"))] = part
        for port in _rows(router, "ports"):
            router_ports[str(port["name"])] = _RouterPort(part, _networks(router, port, groups))
    return router_ports


def _connect_peers(picture: Graph, document: Row, router_ports: Mapping[str, _RouterPort]) -> None:
    """Add one line for each pair of router ports that are connected without a switch, and for each peer."""
    parts = [part.name for part in picture.parts if part.kind == "router"]
    for part, router in zip(parts, _rows(document, "logical_routers")):
        for port in _rows(router, "ports"):
            name = str(port["name"])
            peer = str(port.get("peer") or "")
            network = _peer_network(port)
            if peer in router_ports and name < peer:
                picture.lines.append(
                    (part, router_ports[peer].router, "peers" if network else router_ports[name].label)
                )
            elif network and peer not in router_ports:
                picture.lines.append((part, picture.add("missing", f"peer {network}"), ""))


def _peer_network(port: Row) -> Optional[str]:
    """Return the other network, if a router port stands for an entry in `peers`."""
    return peer_name(port.get("external_ids") or {})


def _rows(parent: Row, option: str) -> list[Row]:
    return list(parent.get(option) or [])


def _ports(
    picture: Graph,
    switch: str,
    rows: list[Row],
    router_ports: Mapping[str, _RouterPort],
    networks: dict[str, str],
    named: Optional[bool],
) -> None:
    """Add the ports of a switch, and the lines to what they connect."""
    workloads = []
    for port in rows:
        options = port.get("options") or {}
        if port.get("type") == "router":
            target = str(options.get("router-port", ""))
            if target in router_ports:
                picture.lines.append((router_ports[target].router, switch, router_ports[target].label))
            else:
                picture.lines.append((picture.add("missing", f"router port {target}"), switch, ""))
        elif port.get("type") == "localnet":
            network = str(options.get("network_name", ""))
            if network not in networks:
                networks[network] = picture.add("network", "physical network", network)
            picture.lines.append((switch, networks[network], f"VLAN {port['tag']}" if port.get("tag") else ""))
            picture.ports[str(port.get("name"))] = networks[network]
        else:
            workloads.append(port)
    if named is None:
        named = len(workloads) <= NAMED
    if not named:
        picture.lines.append((switch, picture.add("port", f"{len(workloads)} ports"), ""))
        return
    for port in workloads:
        everywhere = ["on every chassis"] if port.get("type") == "localport" else []
        name = picture.ports[str(port.get("name"))] = picture.add_row("port", port, *_addresses(port), *everywhere)
        picture.lines.append((switch, name, ""))


def _addresses(port: Row) -> list[str]:
    """Return the IP addresses of a port."""
    entries = address_entries({**port, "addresses": [str(entry) for entry in listed(port.get("addresses"))]})
    return _few(list(dict.fromkeys(ips_of(entries))), "addresses")


def _networks(router: Row, port: Row, groups: Mapping[str, Row]) -> str:
    """Return the label of a line to a router port: its addresses, and the chassis of a gateway."""
    words = [str(network) for network in port.get("networks") or []]
    if is_gateway_port(port, router):
        group = str(port.get("ha_chassis_group") or "")
        chassis = gateway_chassis_of(port, _rows(port, "gateway_chassis"), _rows(groups.get(group, {}), "ha_chassis"))
        words.append(f"gateway {' or '.join(chassis) or group}")
    return ", ".join(words)


def _details(router: Row) -> list[str]:
    """Return the chassis of a gateway router, and a router's routes and NAT rules."""
    peers = {port["name"]: _peer_network(port) for port in _rows(router, "ports")}
    routes = []
    for row in _rows(router, "static_routes"):
        peer = peers.get(row.get("output_port"))
        hop = f"peer {peer}" if peer else row.get("nexthop") or row.get("output_port")
        routes.append(f"{row['ip_prefix']} via {hop}")
    nat = [f"{row['type']} {row['logical_ip']} as {row['external_ip']}" for row in _rows(router, "nat")]
    chassis = [f"gateway {bound_chassis(router)}"] if bound_chassis(router) else []
    return [*chassis, *_few(routes, "routes"), *_few(nat, "NAT rules")]


def _balanced(vips: list[str]) -> list[str]:
    return _few([f"balances {vip}" for vip in vips], "load-balanced addresses")


def _few(texts: list[str], what: str) -> list[str]:
    return texts if len(texts) <= DETAILS else [f"{len(texts)} {what}"]
