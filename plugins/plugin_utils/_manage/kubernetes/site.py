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
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.read import native_rows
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


def read_site(client: Client, settings: Settings) -> ExistingRows:
    """Read the site, and raise `Unusable` if the cluster cannot join it."""
    _check_names(client)
    routers, all_ports, routes, rules, balancers, *named = native_rows(
        client,
        Select("Logical_Router", (("name", "==", settings.router),), ("ports", "static_routes", "options")),
        Select("Logical_Router_Port", _OF_OTHERS, ("_uuid", "name", "networks", "gateway_chassis", "ha_chassis_group")),
        Select("Logical_Router_Static_Route", _OF_OTHERS, ("_uuid", "ip_prefix", "policy", "route_table", "nexthop")),
        Select("NAT", _OF_OTHERS, ("external_ip",)),
        Select("Load_Balancer", _OF_OTHERS, ("vips",)),
        *(Select("Logical_Switch", (("name", "==", name),), ("_uuid", "name")) for name in settings.switches),
        *(
            Select(
                "Logical_Switch_Port",
                (("name", "==", one["port"]),),
                ("_uuid", "name", "addresses", "dynamic_addresses"),
            )
            for one in settings.workloads
        ),
    )
    if len(routers) != 1:
        raise Unusable(
            f'ovn_kubernetes_router: {len(routers) or "no"} logical routers are named "{settings.router}"; '
            "create one, or check the spelling"
        )
    if "chassis" in routers[0]["options"]:
        raise Unusable(f"ovn_kubernetes_router: {settings.router} is bound to a chassis; choose a distributed router")
    ports = sorted(
        (port for port in all_ports if port["_uuid"] in routers[0]["ports"]), key=lambda port: str(port["name"])
    )
    networks = [address.network for port in ports for address in _addresses(port["networks"])]
    uplinks = [
        one for port in ports if port["gateway_chassis"] or port["ha_chassis_group"] for one in _uplink(client, port)
    ]
    uplinks.sort(key=lambda uplink: not all(one.subnet_of(uplink.address.network) for one in settings.addresses))
    _check(settings, networks, uplinks)
    routes = [
        one
        for one in routes
        if one["_uuid"] in routers[0]["static_routes"] and one["policy"] != "src-ip" and not one["route_table"]
    ]
    vips = [vip for one in balancers for vip in one["vips"]]
    used = [*(text for port in all_ports for text in port["networks"]), *(rule["external_ip"] for rule in rules), *vips]
    switches, members = named[: len(settings.switches)], named[len(settings.switches) :]
    return ExistingRows(
        uplinks,
        sorted(
            {
                *networks,
                *(
                    address.network
                    for address in _addresses(one["ip_prefix"] for one in routes if one["nexthop"] != "discard")
                ),
            }
        ),
        frozenset([*(str(address.ip) for address in _addresses(used)), *vips]),
        [rows[0]["name"] for rows in switches if len(rows) == 1],
        [{**one, "addresses": _of_port(rows[0])} for one, rows in zip(settings.workloads, members) if rows],
        frozenset(row["_uuid"] for rows in named for row in rows),
        [
            name
            for name, rows in zip([*settings.switches, *(one["port"] for one in settings.workloads)], named)
            if len(rows) != 1
        ],
        client.schema.has("ACL", "tier"),
        [port["name"] for port in ports],
        client.schema.has("NAT", "gateway_port"),
    )


def _addresses(texts: Iterable[str]) -> Iterator[IPv4Interface]:
    """Return the IPv4 addresses in values of the database, which does not check them."""
    for word in (word for text in texts for word in _IPV4.findall(text)):
        try:
            yield IPv4Interface(word)
        except ValueError:
            continue


def _of_port(row: Mapping[str, Any]) -> list[str]:
    return [
        *dict.fromkeys(
            str(address.ip) for address in _addresses([*sorted(row["addresses"]), row["dynamic_addresses"] or ""])
        )
    ]


def _uplink(client: Client, port: Mapping[str, Any]) -> Iterator[GatewayPort]:
    """Return a gateway port as an uplink, if it has an IPv4 address and a switch."""
    peers = client.select(
        Select(
            "Logical_Switch_Port",
            (("options", "includes", ["map", [["router-port", port["name"]]]]),),
            ("_uuid", "name"),
        )
    )[0]
    for peer, address in zip(peers[:1], _addresses(sorted(port["networks"]))):
        for switch in client.select(Select("Logical_Switch", (("ports", "includes", peer["_uuid"]),), ("name",)))[0]:
            yield GatewayPort(port["name"], address, switch["name"], peer["name"])


def _check_names(client: Client) -> None:
    """Refuse rows of others that the document of the cluster could name, and would then change."""
    tables = ("Logical_Switch", "Load_Balancer", "Port_Group", "Address_Set")
    for table, rows in zip(tables, client.select(*(Select(table, _OF_OTHERS, ("name",)) for table in tables))):
        for row in (row for row in rows if row["name"].startswith((f"{PREFIX}.", f"{PREFIX}-"))):
            raise Unusable(
                f"{table} {row['name']}: names that begin with {PREFIX} are reserved for the cluster; "
                "rename or remove this row"
            )


def _check(settings: Settings, networks: Sequence[IPv4Network], uplinks: Sequence[GatewayPort]) -> None:
    for name, own in (("pods", settings.pods), ("services", settings.services)):
        for network in filter(own.overlaps, networks):
            raise Unusable(
                f"ovn_kubernetes_{name}: {own} overlaps {network} of the router {settings.router}; "
                "give the cluster another network"
            )
    for own in settings.addresses:
        if not uplinks or not own.subnet_of(uplinks[0].address.network):
            found = (
                f"choose a part of {uplinks[0].address.network}"
                if uplinks
                else "give the router a port with gateway chassis"
            )
            raise Unusable(
                f"ovn_kubernetes_addresses: {own} is not in the uplink of the router {settings.router}; {found}"
            )
    for uplink in (one for one in uplinks if one.switch in settings.switches):
        raise Unusable(
            f"ovn_kubernetes_switches: {uplink.switch} is an uplink, which must not reach cluster IPs; "
            "remove it from the list"
        )
