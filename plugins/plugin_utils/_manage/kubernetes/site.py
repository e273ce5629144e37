# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the part of the site that a cluster joins: its router, uplinks, switches and workloads."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from ipaddress import IPv4Interface, IPv4Network
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client, Select
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.relations import (
    ADDRESS_COLUMNS,
    GATEWAY_COLUMNS,
    address_entries,
    is_gateway_port,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.read import Row, native_rows
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.columns import OWNER_KEY

from .settings import OWNER, PREFIX, Settings, Unusable

_OF_OTHERS = (("external_ids", "excludes", ["map", [[OWNER_KEY, OWNER]]]),)
_IPV4 = re.compile(r"(?<![\w:.])\d+\.\d+\.\d+\.\d+(?:/\d+)?(?![\w.])")


class GatewayPort(NamedTuple):
    """A gateway port of the router. `peer` is its port in `switch`."""

    port: str
    address: IPv4Interface
    switch: str
    peer: str


class ExistingRows(NamedTuple):
    """What others have in the Northbound.

    :param uplinks: the first one has the addresses of the settings.
    :param routed: the networks to which the router has a route.
    :param taken: the addresses of routers, NAT rules and load balancers; the last also with their ports.
    :param switches: the switches of the settings that exist, and `workloads` the same for workloads, with their
        addresses.
    :param uuids: those of the switches and workloads, since a recreated row has lost its references.
    :param missing: the switches and ports of the settings that do not exist.
    :param has_tiers: whether OVN has the tiers of ACLs that the policies of administrators need.
    :param ports: the names of the router's ports.
    :param has_gateway_port: whether NAT rules have this column, which OVN 22.03 lacks.
    """

    uplinks: Sequence[GatewayPort] = ()
    routed: Sequence[IPv4Network] = ()
    taken: frozenset[str] = frozenset()
    switches: Sequence[str] = ()
    workloads: Sequence[Mapping[str, Any]] = ()
    uuids: frozenset[str] = frozenset()
    missing: Sequence[str] = ()
    has_tiers: bool = True
    ports: Sequence[str] = ()
    has_gateway_port: bool = True


class _Rows(NamedTuple):
    """The rows of one transaction. `switches` and `workloads` have the rows with each name of the settings."""

    routers: list[Row]
    router_ports: list[Row]
    routes: list[Row]
    nat: list[Row]
    balancers: list[Row]
    switches: list[list[Row]]
    workloads: list[list[Row]]


def read_site(client: Client, settings: Settings) -> ExistingRows:
    """Read the site, and raise `Unusable` if the cluster cannot join it."""
    _check_names(client)
    rows = _read(client, settings)
    router = _router(rows.routers, settings)
    ports = [port for port in rows.router_ports if port["_uuid"] in router["ports"]]
    ports.sort(key=lambda port: str(port["name"]))
    networks = []
    for port in ports:
        networks += [address.network for address in _addresses(port["networks"])]
    uplinks = _uplinks(client, ports, settings)
    _check(settings, networks, uplinks)

    switches = []
    workloads = []
    missing = []
    uuids: set[str] = set()
    for name, named in zip(settings.switches, rows.switches):
        uuids.update(row["_uuid"] for row in named)
        if len(named) == 1:
            switches.append(named[0]["name"])
        else:
            missing.append(name)
    for workload, named in zip(settings.workloads, rows.workloads):
        if named:  # the names of ports are unique
            uuids.add(named[0]["_uuid"])
            workloads.append({**workload, "addresses": _of_port(named[0])})
        else:
            missing.append(workload["port"])

    return ExistingRows(
        uplinks=uplinks,
        routed=sorted({*networks, *_routed_networks(router, rows.routes)}),
        taken=_taken(rows),
        switches=switches,
        workloads=workloads,
        uuids=frozenset(uuids),
        missing=missing,
        has_tiers=client.schema.has("ACL", "tier"),
        ports=[port["name"] for port in ports],
        has_gateway_port=client.schema.has("NAT", "gateway_port"),
    )


def _read(client: Client, settings: Settings) -> _Rows:
    of_switches = [Select("Logical_Switch", (("name", "==", name),), ("_uuid", "name")) for name in settings.switches]
    port_columns = ("_uuid", "name", *ADDRESS_COLUMNS)
    of_workloads = [
        Select("Logical_Switch_Port", (("name", "==", workload["port"]),), port_columns)
        for workload in settings.workloads
    ]
    routers, router_ports, routes, nat, balancers, *named = native_rows(
        client,
        Select("Logical_Router", (("name", "==", settings.router),), ("ports", "static_routes", "options")),
        Select("Logical_Router_Port", _OF_OTHERS, ("_uuid", "name", "networks", *GATEWAY_COLUMNS)),
        Select("Logical_Router_Static_Route", _OF_OTHERS, ("_uuid", "ip_prefix", "policy", "route_table", "nexthop")),
        Select("NAT", _OF_OTHERS, ("external_ip",)),
        Select("Load_Balancer", _OF_OTHERS, ("vips",)),
        *of_switches,
        *of_workloads,
    )
    switches = named[: len(of_switches)]
    workloads = named[len(of_switches) :]
    return _Rows(routers, router_ports, routes, nat, balancers, switches, workloads)


def _router(routers: list[Row], settings: Settings) -> Row:
    """Return the only router with the name of the settings, if it is distributed."""
    if len(routers) != 1:
        raise Unusable(
            f'ovn_kubernetes_router: {len(routers) or "no"} logical routers are named "{settings.router}"; '
            "create one, or check the spelling"
        )
    if "chassis" in routers[0]["options"]:
        raise Unusable(f"ovn_kubernetes_router: {settings.router} is bound to a chassis; choose a distributed router")
    return routers[0]


def _uplinks(client: Client, ports: list[Row], settings: Settings) -> list[GatewayPort]:
    """Return the uplinks among the ports of the router, first those that have all addresses of the settings."""
    uplinks: list[GatewayPort] = []
    for port in ports:
        if is_gateway_port(port):
            uplinks += _uplink(client, port)

    def lacks_addresses(uplink: GatewayPort) -> bool:
        return not all(network.subnet_of(uplink.address.network) for network in settings.addresses)

    return sorted(uplinks, key=lacks_addresses)


def _routed_networks(router: Row, routes: list[Row]) -> Iterator[IPv4Network]:
    """Return the destinations of the static routes in the router's main table."""
    for route in routes:
        if route["_uuid"] not in router["static_routes"] or route["route_table"]:
            continue
        if route["policy"] != "src-ip" and route["nexthop"] != "discard":
            for address in _addresses([route["ip_prefix"]]):
                yield address.network


def _taken(rows: _Rows) -> frozenset[str]:
    """Return the addresses of all routers, NAT rules and load balancers; the last also with their ports."""
    vips = []
    for balancer in rows.balancers:
        vips += balancer["vips"]
    texts = vips + [rule["external_ip"] for rule in rows.nat]
    for port in rows.router_ports:
        texts += port["networks"]
    return frozenset(vips + [str(address.ip) for address in _addresses(texts)])


def _addresses(texts: Iterable[str]) -> Iterator[IPv4Interface]:
    """Return the IPv4 addresses in values of the database, which does not check them."""
    for text in texts:
        for word in _IPV4.findall(text):
            try:
                yield IPv4Interface(word)
            except ValueError:
                continue


def _of_port(row: Mapping[str, Any]) -> list[str]:
    """Return the IPv4 addresses of a switch port."""
    return list(dict.fromkeys(str(address.ip) for address in _addresses(address_entries(row))))


def _uplink(client: Client, port: Mapping[str, Any]) -> Iterator[GatewayPort]:
    """Return a gateway port as an uplink, if it has an IPv4 address and a switch."""
    is_peer = ("options", "includes", ["map", [["router-port", port["name"]]]])
    (peers,) = client.select(Select("Logical_Switch_Port", (is_peer,), ("_uuid", "name")))
    addresses = list(_addresses(sorted(port["networks"])))
    if not peers or not addresses:
        return
    (switches,) = client.select(Select("Logical_Switch", (("ports", "includes", peers[0]["_uuid"]),), ("name",)))
    for switch in switches:
        yield GatewayPort(port["name"], addresses[0], switch["name"], peers[0]["name"])


def _check_names(client: Client) -> None:
    """Refuse rows of others that the document of the cluster could name, and would then change."""
    tables = ("Logical_Switch", "Load_Balancer", "Port_Group", "Address_Set")
    for table, rows in zip(tables, client.select(*(Select(table, _OF_OTHERS, ("name",)) for table in tables))):
        for row in rows:
            if row["name"].startswith((f"{PREFIX}.", f"{PREFIX}-")):
                raise Unusable(
                    f"{table} {row['name']}: names that begin with {PREFIX} are reserved for the cluster; "
                    "rename or remove this row"
                )


def _check(settings: Settings, networks: Sequence[IPv4Network], uplinks: Sequence[GatewayPort]) -> None:
    """Refuse settings that do not fit the networks and the uplinks of the router."""
    for name, of_cluster in (("pods", settings.pods), ("services", settings.services)):
        for network in networks:
            if of_cluster.overlaps(network):
                raise Unusable(
                    f"ovn_kubernetes_{name}: {of_cluster} overlaps {network} of the router {settings.router}; "
                    "give the cluster another network"
                )
    for network in settings.addresses:
        problem = f"ovn_kubernetes_addresses: {network} is not in the uplink of the router {settings.router}"
        if not uplinks:
            raise Unusable(f"{problem}; give the router a port with gateway chassis")
        if not network.subnet_of(uplinks[0].address.network):
            raise Unusable(f"{problem}; choose a part of {uplinks[0].address.network}")
    for uplink in uplinks:
        if uplink.switch in settings.switches:
            raise Unusable(
                f"ovn_kubernetes_switches: {uplink.switch} is an uplink, which must not reach cluster IPs; "
                "remove it from the list"
            )
