# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find routes that ovn-northd writes to the Southbound twice.

The Southbound then rejects its transaction, and so every change of any network.

A router with dynamic routing announces its addresses for several reasons. Before OVN 25.03.2 and in 25.09.0, ovn-northd
writes an address once for each reason. All releases write an address twice that one port has twice, and a next hop that
is monitored for two routes.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from ipaddress import ip_interface, ip_network
from typing import Any

from ..._base.addresses import ips_of, split_endpoint
from ..._base.ovsdb.client import Client, Select
from ..tables.known_bugs import ROUTE_FOR_EACH_REASON
from ..tables.releases import northd_version, older, parse_version, release
from .read import Row, items, native_of

KEY = "dynamic-routing-redistribute"
HOSTS = "connected-as-host"
_STOPS = "the Southbound rejects the second one, and ovn-northd can then no longer apply changes"
_UPGRADE = "or upgrade ovn-northd to OVN 25.03.2, 25.09.1 or later"
ROUTERS = Select(
    "Logical_Router",
    (),
    ("_uuid", "name", "ports", "options", "nat", "static_routes", "load_balancer", "load_balancer_group"),
)
TABLES = (
    ROUTERS,
    Select("Logical_Router_Port", (), ("_uuid", "name", "networks", "options", "peer")),
    Select("Logical_Router_Static_Route", (), ("_uuid", "ip_prefix", "nexthop", "output_port", "options")),
    Select("NAT", (), ("_uuid", "external_ip")),
    Select("Load_Balancer", (), ("_uuid", "vips")),
    Select("Load_Balancer_Group", (), ("_uuid", "load_balancer")),
    Select("Logical_Switch", (), ("_uuid", "name", "ports")),
    Select("Logical_Switch_Port", (("type", "==", "router"),), ("_uuid", "name", "options")),
    Select("NB_Global", (), ("_uuid", "options")),
)
ADDRESSES = Select("Logical_Switch_Port", (("type", "!=", "router"),), ("_uuid", "name", "addresses"))
DYNAMIC = Select("Logical_Router", (("options", "includes", ["map", [["dynamic-routing", "true"]]]),), ("_uuid",))
MONITORED = Select(
    "NB_Global", (("options", "includes", ["map", [["ecmp_nexthop_monitor_enable", "true"]]]),), ("_uuid",)
)
CONCERNED = frozenset(select.table for select in TABLES) - {"Logical_Switch"}


def equal_routes(client: Client, operations: list[dict[str, Any]], with_hosts: bool = True) -> set[str]:
    """Return a text for each route that ovn-northd will write twice after the operations.

    :param with_hosts: also read the addresses of all switch ports, if a router announces them.
    """
    if older(client.schema.name, "25.03", client.schema.version) or not (
        any(map(_enables, operations)) or any(client.select(DYNAMIC, MONITORED))
    ):
        return set()
    selects = (*TABLES, *([ADDRESSES] if with_hosts else []))
    rows = [
        native_of(client.schema, select, some) for select, some in zip(selects, client.preview(operations, *selects))
    ]
    return set(_Network(rows, release(client.schema.name, client.schema.version)).problems())


def _enables(operation: dict[str, Any]) -> bool:
    """Whether an operation can enable dynamic routing, or the monitor of next hops."""
    options = operation.get("row", {}).get("options"), operation.get("mutations")
    return operation.get("table") in ("Logical_Router", "NB_Global") and any(
        key in str(options) for key in ("dynamic-routing", "ecmp_nexthop_monitor")
    )


def _repeated(values: Iterable[str]) -> list[str]:
    return [value for value, count in Counter(values).items() if count > 1]


def repeated_addresses(addresses: Iterable[str]) -> list[str]:
    """Return the IP addresses that a port has twice."""
    return _repeated(ips_of(addresses))


class _Network:
    """The routers, and what surrounds them.

    :param rows: the rows of `TABLES`, and possibly of `ADDRESSES`.
    """

    def __init__(self, rows: list[list[Row]], schema_release: str) -> None:
        self._routers, ports, routes, nat, balancers, groups, switches, peers, (settings, *_more), *hosts = rows
        self._rows = {row["_uuid"]: row for some in (ports, routes, nat, balancers, groups) for row in some}
        self._settings = settings["options"]
        self._router_of = {uuid: router for router in self._routers for uuid in router["ports"]}
        by_name = {port["name"]: port for port in ports}
        attached = {
            port["_uuid"]: by_name[name] for port in peers if (name := port["options"].get("router-port")) in by_name
        }
        self._around: dict[str, list[Row]] = {
            port["_uuid"]: [by_name[port["peer"]]] for port in ports if port["peer"] in by_name
        }
        self._hosts: dict[str, list[Row]] = {}
        repeating = {port["_uuid"]: port for some in hosts for port in some if repeated_addresses(port["addresses"])}
        for switch in switches:
            own = [attached[uuid] for uuid in switch["ports"] if uuid in attached]
            for port in own:
                self._around[port["_uuid"]] = own
                self._hosts[port["_uuid"]] = (
                    [repeating[uuid] for uuid in switch["ports"] if uuid in repeating] if repeating else []
                )
        version = parse_version(northd_version(self._settings) or schema_release)
        self._corrected = not ROUTE_FOR_EACH_REASON.affects(version)

    def problems(self) -> Iterator[str]:
        """Return a text for each route that is written twice."""
        if self._settings.get("ecmp_nexthop_monitor_enable") == "true":
            yield from self._monitored()
        for router in self._routers:
            for port in self._known(router["ports"]) if router["options"].get("dynamic-routing") == "true" else ():
                modes = set(items(port["options"].get(KEY, router["options"].get(KEY))))
                where = f'Logical_Router "{router["name"]}": options: {KEY}: {",".join(sorted(modes))}'
                for address, owner in self._twice(port) if HOSTS in modes else ():
                    yield (
                        f'{where}: port "{port["name"]}" announces {address} twice, since {owner} has it twice; '
                        f"{_STOPS}. Remove one of them"
                    )
                for address in () if self._corrected else self._several(router, port, modes):
                    yield (
                        f'{where}: port "{port["name"]}" announces {address} twice; {_STOPS}. Change {KEY}, {_UPGRADE}'
                    )

    def _known(self, uuids: Iterable[str]) -> list[Row]:
        """Return the rows with these uuids. In check mode, some may not exist yet."""
        return [self._rows[uuid] for uuid in uuids if uuid in self._rows]

    def _monitored(self) -> Iterator[str]:
        for router in self._routers:
            ports: dict[str, list[Any]] = {}
            for route in self._known(router["static_routes"]):
                if route["options"].get("ecmp_symmetric_reply") == "true" and route["nexthop"] != "discard":
                    ports.setdefault(route["nexthop"], []).append(route["output_port"])
            for hop, found in ports.items():
                if len(found) > max(1, len({port for port in found if port})):
                    yield (
                        f'Logical_Router "{router["name"]}": {len(found)} routes with ecmp_symmetric_reply have the '
                        f"next hop {hop}, and each monitors it;"
                        f" {_STOPS}. Use ecmp_symmetric_reply in one of them, "
                        "or remove ecmp_nexthop_monitor_enable from the options of NB_Global"
                    )

    def _twice(self, port: Row) -> Iterator[tuple[str, str]]:
        """Return the addresses that one of the connected ports has twice."""
        for other in self._around.get(port["_uuid"], ()):
            for address in repeated_addresses(other["networks"]):
                yield address, f'Logical_Router_Port "{other["name"]}"'
        for host in self._hosts.get(port["_uuid"], ()):
            for address in repeated_addresses(host["addresses"]):
                yield address, f'Logical_Switch_Port "{host["name"]}"'

    def _several(self, router: Row, port: Row, modes: Collection[str]) -> list[str]:
        """Return the addresses that a port announces for several reasons."""
        around = self._around.get(port["_uuid"], [])
        near = {
            one["_uuid"]: one
            for one in (
                router,
                *(self._router_of[other["_uuid"]] for other in around if other["_uuid"] in self._router_of),
            )
        }.values()
        translated = {row["external_ip"] for one in near for row in self._known(one["nat"])}
        groups = {
            balancer
            for one in near
            for group in self._known(one["load_balancer_group"])
            for balancer in group["load_balancer"]
        }
        balanced = {
            split_endpoint(vip)[0]
            for row in self._known(groups.union(*(one["load_balancer"] for one in near)))
            for vip in row["vips"]
        }
        found: list[str] = []
        if HOSTS in modes:
            own = {ip for other in around for ip in ips_of(other["networks"])}
            found += [*(own | translated), *balanced]
        elif "connected" in modes:
            found += port["networks"]
        if "static" in modes:
            found += [route["ip_prefix"] for route in self._known(router["static_routes"]) if _leaves(route, port)]
        found += [*(translated if "nat" in modes else ()), *(balanced if "lb" in modes else ())]
        return _repeated(map(_network, found))


def _network(text: str) -> str:
    with suppress(ValueError):
        return str(ip_network(text, strict=False))
    return text


def _leaves(route: Row, port: Row) -> bool:
    """Whether packets of a static route leave through a port."""
    if route["output_port"] or route["nexthop"] == "discard":
        return bool(route["output_port"] == port["name"] and route["nexthop"] != "discard")
    return is_within(route["nexthop"], port["networks"])


def is_within(address: str, networks: Iterable[str]) -> bool:
    """Whether one of the networks of a router port contains an address."""
    with suppress(ValueError):
        return any(ip_interface(address).ip in ip_interface(network).network for network in networks)
    return False
