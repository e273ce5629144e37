# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The routers of a network: their uplinks, NAT rules, load balancers and routes, and the switches behind them."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any, NamedTuple, Optional

from ..._base.addresses import host, ips_of
from ..._base.ovsdb.client import Select
from ..relations import BALANCER_COLUMNS, load_balancers_of
from ..southbound.read import by_uuid, native_rows
from .ports import Address, Network, Row
from .walk import walk

_ROWS = (
    Select(
        "Logical_Router",
        (),
        ("_uuid", "ports", "nat", "static_routes", "policies", *BALANCER_COLUMNS, "external_ids"),
    ),
    Select("Load_Balancer_Group", (), ("_uuid", "load_balancer")),
    Select("Load_Balancer", (), ("_uuid", "name", "vips", "protocol")),
    Select("Logical_Router_Port", (), ("_uuid", "name", "options")),
    Select(
        "NAT",
        (),
        (
            "_uuid",
            "type",
            "external_ip",
            "logical_ip",
            "external_mac",
            "logical_port",
            "gateway_port",
            "allowed_ext_ips",
        ),
    ),
    Select(
        "Logical_Router_Static_Route",
        (),
        ("_uuid", "ip_prefix", "nexthop", "output_port", "policy", "route_table", "external_ids"),
    ),
    Select("Logical_Router_Policy", (), ("_uuid", "priority", "match", "action", "nexthop", "nexthops")),
)
_PHYSICAL = ("localnet", "l2gateway")
_WORKLOADS = ("", "virtual", "external")


def reachable(
    network: Network,
    datapaths: Iterable[str],
    *,
    stop_at: Collection[str] = (),
    through_physical: bool = False,
    into_peers: bool = True,
) -> list[str]:
    """Return some datapaths and all that are connected to them, the nearest ones first.

    :param stop_at: datapaths that the walk enters, but does not leave, such as `physical_switches`.
    :param through_physical: a switch in a physical network also leads to all other such switches, since routers outside
        OVN can connect them.
    :param into_peers: the walk also follows the links between peers.
    """
    physical = dict.fromkeys(physical_switches(network)) if through_physical else {}
    closed = {} if into_peers else network.peer_ports

    def neighbors(datapath: str) -> list[str]:
        if datapath in stop_at:
            return []
        connected = [peer["datapath"] for peer in network.peers(datapath) if peer["logical_port"] not in closed]
        if datapath in physical:
            connected += physical
        return connected

    return list(walk(datapaths, neighbors))


def physical_switches(network: Network) -> list[str]:
    """Return the switches that have a port in a physical network."""
    return [*dict.fromkeys(row["datapath"] for row in network.load() if row["type"] in _PHYSICAL)]


def localnet(network: Network, switch: str) -> Optional[Row]:
    """Return the first port of type localnet of a switch, or `None`."""
    ports = [row for row in network.members(switch) if row["type"] == "localnet"]
    return min(ports, key=lambda row: str(row["logical_port"]), default=None)


def is_gateway(gateway: Optional[str], port: Row, addresses: Iterable[Address]) -> bool:
    """Return whether the option `gateway` has the name of a router port, that of its peer, or one of its addresses."""
    if not gateway:
        return False
    if gateway in (port["logical_port"], port["options"].get("peer")):
        return True
    return any(address.ip in ips_of([gateway]) for address in addresses)


def is_distributed(nat: Row) -> bool:
    """Return whether the chassis of a workload applies a NAT rule, instead of the gateway."""
    return bool(nat["type"] == "dnat_and_snat" and nat["external_mac"] and nat["logical_port"])


@dataclass(frozen=True)
class UplinkPort:
    """A router port on a switch that has a port of type localnet.

    :param router: the datapath of the router, and `switch` that of the switch.
    :param localnet: the name of that port, and `physical` the name of its physical network.
    """

    router: str
    port: str
    switch: str
    localnet: str
    physical: str
    addresses: tuple[Address, ...]

    @property
    def versions(self) -> set[Optional[int]]:
        """The IP versions of the router port."""
        return {address.version for address in self.addresses if not address.is_link_local}

    def leads_to(self, ip: str) -> bool:
        """Return whether an address is in a network of the router port."""
        return any(address.is_neighbor(ip) for address in self.addresses)


class _Evidence(NamedTuple):
    """The signs that a router port leads to the outside, the stronger one first.

    :param is_used: a default route or a NAT rule uses the port.
    :param has_gateway: the port only works on one chassis.
    """

    is_used: bool
    has_gateway: bool


class Router:
    """A router. Its rows are those of the Northbound, and are missing without it.

    :param physical: its ports in physical networks.
    :param row: its own row, and `rows` those that it refers to, by uuid.
    """

    def __init__(
        self, network: Network, datapath: str, physical: Sequence[UplinkPort], row: Row, rows: Mapping[str, Row]
    ) -> None:
        def referenced(column: str) -> list[Row]:
            # An older ovsdb-server can keep a weak reference to a load balancer that was deleted.
            return [rows[uuid] for uuid in row.get(column, ()) if uuid in rows]

        self._network = network
        self.datapath = datapath
        self.physical = physical
        self.name = network.datapath(datapath).name
        self.external_ids: dict[str, str] = row.get("external_ids", {})
        self.nat = referenced("nat")
        self.routes = referenced("static_routes")
        self.policies = referenced("policies")
        self.balancers = referenced("load_balancer")
        ports = referenced("ports")
        self._port_names = {port["_uuid"]: port["name"] for port in ports}
        self.route_tables: dict[str, str] = {port["name"]: port["options"].get("route_table", "") for port in ports}

    @cached_property
    def ports(self) -> dict[str, list[Address]]:
        """The addresses of each port."""
        return {
            row["logical_port"]: self._network.addresses(row)
            for row in self._network.members(self.datapath)
            if row["type"] != "chassisredirect"
        }

    @cached_property
    def gateways(self) -> dict[str, str]:
        """The ports that only work on one chassis, each with the name of the port binding that this chassis claims."""
        rows = self._network.members(self.datapath)
        bindings = {row["logical_port"]: row["logical_port"] for row in rows if row["type"] == "l3gateway"}
        for row in rows:
            if row["type"] == "chassisredirect":
                bindings[row["options"]["distributed-port"]] = row["logical_port"]
        return bindings

    @cached_property
    def uplinks(self) -> list[UplinkPort]:
        """The ports in physical networks that lead to the outside, the main one first.

        The others lead to VLANs with workloads behind the router.
        """
        default_routes = [route for route in self.routes if is_default(route)]
        by_default = {self.port_to(route["nexthop"], route["output_port"]) for route in default_routes}
        translating = {self.port_of_nat(nat) for nat in self.nat}
        used = by_default | translating
        evidence = {port: _Evidence(port in used, port in self.gateways) for port in self.ports}
        best = max(evidence.values(), default=None)

        uplinks = []
        for uplink in self.physical:
            if evidence[uplink.port] == best or self._is_further_uplink(uplink, evidence[uplink.port]):
                uplinks.append(uplink)
        uplinks.sort(key=lambda uplink: (uplink.port not in by_default, uplink.port not in translating, uplink.port))
        return uplinks

    def _is_further_uplink(self, uplink: UplinkPort, evidence: _Evidence) -> bool:
        if evidence.is_used:
            return True
        if not evidence.has_gateway:
            return False
        return not any(row["type"] in _WORKLOADS for row in self._network.members(uplink.switch))

    def port_to(self, hop: str, output_port: Optional[str] = None) -> Optional[str]:
        """Return the port through which the router reaches a next hop, or `None`."""
        if output_port:
            return output_port
        for port, addresses in self.ports.items():
            if any(address.is_neighbor(hop) for address in addresses):
                return port
        return None

    def port_of_nat(self, nat: Row) -> Optional[str]:
        """Return the port at which a NAT rule applies, if the rule or its external address tells it."""
        return self.port_to(nat["external_ip"], self._port_names.get(nat.get("gateway_port")))

    def serves(self, address: str) -> bool:
        """Return whether a NAT rule or a load balancer of the router has an address."""
        if any(nat["external_ip"] == address for nat in self.nat):
            return True
        return any(address in map(host, balancer["vips"]) for balancer in self.balancers)


def is_default(route: Row) -> bool:
    """Return whether a static route applies to all destinations."""
    return bool(route["ip_prefix"].endswith("/0") or route["policy"] == "src-ip")


class Routers:
    """All routers of a network, read once."""

    def __init__(self, network: Network) -> None:
        self._network = network
        rows = _read(network)
        physical: dict[str, list[UplinkPort]] = {}
        for uplink in _in_physical_networks(network):
            physical.setdefault(uplink.router, []).append(uplink)
        datapaths = {
            row["datapath"]: network.datapath(row["datapath"]) for row in network.load() if row["options"].get("peer")
        }
        self._routers: dict[str, Router] = {}
        for uuid in sorted(datapaths, key=lambda uuid: datapaths[uuid].name):
            datapath = datapaths[uuid]
            if datapath.kind == "router":
                row = rows.get(datapath.nb_uuid or "", {})
                self._routers[uuid] = Router(network, uuid, physical.get(uuid, []), row, rows)

    def __iter__(self) -> Iterator[Router]:
        return iter(self._routers.values())

    def __getitem__(self, datapath: str) -> Router:
        return self._routers[datapath]

    @cached_property
    def subnets(self) -> set[Any]:
        """The networks of all router ports."""
        networks: set[Any] = set()
        for router in self:
            for addresses in router.ports.values():
                networks.update(address.network.cidr for address in addresses if address.network is not None)
        return networks

    @cached_property
    def outside(self) -> set[str]:
        """The switches in physical networks, except the VLANs that are only behind routers."""
        attached: set[str] = set()
        uplinked: set[str] = set()
        for router in self:
            attached.update(port.switch for port in router.physical)
            uplinked.update(uplink.switch for uplink in router.uplinks)
        inside = attached - uplinked
        return set(physical_switches(self._network)) - inside

    def behind(self, router: Router) -> list[str]:
        """Return the datapaths whose packets reach a router without passing the outside, the nearest ones first."""
        inside = {port.switch for port in router.physical} - {uplink.switch for uplink in router.uplinks}
        outside = self.outside - inside
        datapaths = reachable(self._network, [router.datapath], stop_at=outside, into_peers=False)
        return [datapath for datapath in datapaths if datapath not in outside]

    def in_front_of(self, switch: str, with_peers: bool = False) -> list[Router]:
        """Return the routers between a switch and the outside, the nearest ones first.

        :param with_peers: also those behind the links to peers, which must not lead to the outside.
        """
        datapaths = reachable(self._network, [switch], stop_at=self.outside, into_peers=with_peers)
        return [self[datapath] for datapath in datapaths if datapath in self._routers]


def read_router(network: Network, datapath: str) -> Router:
    """Return one router without its ports in physical networks.

    Unlike `Routers`, this does not read the ports of all switches.
    """
    rows = _read(network)
    return Router(network, datapath, [], rows.get(network.datapath(datapath).nb_uuid or "", {}), rows)


def _read(network: Network) -> dict[str, Row]:
    """Return the routers of the Northbound, and the rows that they can refer to, by uuid."""
    if not network.northbound:
        return {}
    routers, groups, *other_tables = native_rows(network.northbound, *_ROWS)
    rows = {}
    for table in other_tables:
        rows.update(by_uuid(table))
    groups_by_uuid = by_uuid(groups)
    for router in routers:
        rows[router["_uuid"]] = {**router, "load_balancer": load_balancers_of(router, groups_by_uuid)}
    return rows


def _in_physical_networks(network: Network) -> Iterator[UplinkPort]:
    for switch in physical_switches(network):
        outside = localnet(network, switch)
        for port, addresses in network.routers(switch):
            if outside and addresses:
                yield UplinkPort(
                    router=port["datapath"],
                    port=port["logical_port"],
                    switch=switch,
                    localnet=outside["logical_port"],
                    physical=outside["options"].get("network_name", ""),
                    addresses=tuple(addresses),
                )
