# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find routes that ovn-northd writes to the Southbound twice.

The Southbound then rejects its transaction, and so every change of any network.

A router with dynamic routing announces its addresses for several reasons. Before OVN 25.03.2 and in 25.09.0, ovn-northd
writes an address once for each reason. Before 26.09, it writes an address twice that one port has twice. All releases
do so with a next hop that is monitored for two routes.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from ipaddress import ip_interface, ip_network
from typing import NamedTuple, Optional

from ..._base.addresses import ips_of, split_endpoint
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.query import all_rows, including
from ..._base.ovsdb.view import Row, View
from ..relations import BALANCER_COLUMNS, load_balancers_of
from ..tables.known_bugs import ROUTE_FOR_EACH_REASON
from ..tables.releases import northd_version, older, parse_version, release
from .read import items

KEY = "dynamic-routing-redistribute"
HOSTS = "connected-as-host"
_STOPS = "the Southbound rejects the second one, and ovn-northd can then no longer apply changes"
_UPGRADE = "or upgrade ovn-northd to OVN 25.03.2, 25.09.1 or later"
_ROUTER = "Logical_Router"
_ROUTER_PORT = "Logical_Router_Port"
_PORT = "Logical_Switch_Port"
COLUMNS = {
    _ROUTER: ("name", "ports", "options", "nat", "static_routes", *BALANCER_COLUMNS),
    _ROUTER_PORT: ("name", "networks", "options", "peer"),
    "Logical_Router_Static_Route": ("ip_prefix", "nexthop", "output_port", "options"),
    "NAT": ("external_ip",),
    "Load_Balancer": ("vips",),
    "Load_Balancer_Group": ("load_balancer",),
    "Logical_Switch": ("ports",),
    _PORT: ("name", "type", "options", "addresses"),
    "NB_Global": ("options",),
}
CONCERNED = frozenset(COLUMNS) - {"Logical_Switch"}  # the tables in which a change can cause equal routes
_DYNAMIC_ROUTERS = including(_ROUTER, "options", ["true"], key="dynamic-routing")
_ROUTER_TYPE_PORTS = including(_PORT, "type", ["router"])


class _Announcer(NamedTuple):
    """A port of a router with dynamic routing.

    :param modes: the kinds of addresses that it announces.
    """

    router: Row
    port: Row
    modes: frozenset[str]


def stored_equal_routes(client: Client) -> set[str]:
    """Return a text for each route that ovn-northd writes twice for the Northbound as it is."""
    return equal_routes(View(client, COLUMNS))


def equal_routes(view: View, with_hosts: bool = True) -> set[str]:
    """Return a text for each route that ovn-northd writes twice.

    :param view: with the columns of `COLUMNS`.
    :param with_hosts: also read the addresses of switch ports, if a router announces them.
    """
    schema = view.schema
    if older(schema.name, "25.03", schema.version):
        return set()
    dynamic_routers, global_rows = view.search(_DYNAMIC_ROUTERS, all_rows("NB_Global"))
    settings = global_rows[0].options if global_rows else {}
    monitors_next_hops = settings.get("ecmp_nexthop_monitor_enable") == "true"
    if not dynamic_routers and not monitors_next_hops:
        return set()

    # in one transaction, instead of one for each reference that is followed
    view.search_uuids(_ROUTER_TYPE_PORTS, *(all_rows(table) for table in COLUMNS if table != _PORT))
    texts: set[str] = set()
    if monitors_next_hops:
        for router in view.all(_ROUTER):
            texts.update(_next_hops_monitored_twice(router))
    version = parse_version(northd_version(settings) or release(schema.name, schema.version))
    if version < (26, 9):
        texts.update(_announced_twice(view, dynamic_routers, with_hosts, ROUTE_FOR_EACH_REASON.affects(version)))
    return texts


def repeated_addresses(addresses: Iterable[str]) -> list[str]:
    """Return the IP addresses that a port has twice."""
    return _repeated(ips_of(addresses))


def _repeated(values: Iterable[str]) -> list[str]:
    return [value for value, count in Counter(values).items() if count > 1]


class _Neighbors:
    """What is connected to each router port."""

    def __init__(self, view: View) -> None:
        self._view = view
        self._named = {port.name: port for port in view.all(_ROUTER_PORT)}
        self._router_of: dict[str, Row] = {}
        for router in view.all(_ROUTER):
            self._router_of.update(dict.fromkeys(router["ports"], router))
        attached = {}  # the router ports, by the uuid of their switch port
        for switch_port in view.search(_ROUTER_TYPE_PORTS)[0]:
            name = switch_port.options.get("router-port")
            if name in self._named:
                attached[switch_port.uuid] = self._named[name]
        self._router_ports_in: dict[Row, list[Row]] = {}
        self._switch_of: dict[Row, Row] = {}
        for switch in view.all("Logical_Switch"):
            router_ports = [attached[uuid] for uuid in switch["ports"] if uuid in attached]
            self._router_ports_in[switch] = router_ports
            self._switch_of.update(dict.fromkeys(router_ports, switch))
        self._repeating_hosts_in: dict[Row, list[Row]] = {}

    def read_hosts(self, ports: list[Row]) -> None:
        """Read the switch ports at some router ports, for `repeating_hosts`."""
        switches = list({self._switch_of[port] for port in ports if port in self._switch_of})
        uuids = []
        for switch in switches:
            uuids += switch["ports"]
        repeating = set()
        for uuid, host in self._view.values(_PORT, uuids).items():
            if host.get("type") != "router" and repeated_addresses(host.get("addresses", ())):
                repeating.add(uuid)
        for switch in switches:
            self._repeating_hosts_in[switch] = self._view.get(_PORT, repeating.intersection(switch["ports"]))

    def repeating_hosts(self, port: Row) -> list[Row]:
        """Return the ports in the switch of a router port that have an address twice."""
        if port not in self._switch_of:
            return []
        return self._repeating_hosts_in.get(self._switch_of[port], [])

    def router_ports(self, port: Row) -> list[Row]:
        """Return the router ports in the switch of a router port, including itself; without a switch, its peer."""
        if port in self._switch_of:
            return self._router_ports_in[self._switch_of[port]]
        if port.peer in self._named:
            return [self._named[port.peer]]
        return []

    def routers(self, port: Row) -> set[Row]:
        """Return the routers of `router_ports`."""
        return {self._router_of[other.uuid] for other in self.router_ports(port) if other.uuid in self._router_of}


def _next_hops_monitored_twice(router: Row) -> Iterator[str]:
    output_ports: dict[str, list[Optional[str]]] = {}  # of the monitored routes, by next hop
    for route in router.static_routes:
        if route.options.get("ecmp_symmetric_reply") == "true" and route.nexthop != "discard":
            output_ports.setdefault(route.nexthop, []).append(route.output_port)
    for hop, ports in output_ports.items():
        distinct_ports = {port for port in ports if port}
        if len(ports) > max(1, len(distinct_ports)):
            yield (
                f'Logical_Router "{router.name}": {len(ports)} routes with ecmp_symmetric_reply have the '
                f"next hop {hop}, and each monitors it; {_STOPS}. Use ecmp_symmetric_reply in one of them, "
                "or remove ecmp_nexthop_monitor_enable from the options of NB_Global"
            )


def _announced_twice(view: View, routers: list[Row], with_hosts: bool, once_for_each_reason: bool) -> Iterator[str]:
    """Return a text for each address that a port of one of the routers announces twice."""
    neighbors = _Neighbors(view)
    announcers = list(_announcers(routers))
    if with_hosts:
        neighbors.read_hosts([announcer.port for announcer in announcers if HOSTS in announcer.modes])
    for announcer in announcers:
        if HOSTS in announcer.modes:
            yield from _addresses_of_one_port(announcer, neighbors)
        if once_for_each_reason:
            yield from _addresses_with_several_reasons(announcer, neighbors)


def _announcers(routers: list[Row]) -> Iterator[_Announcer]:
    for router in routers:
        for port in router.ports:
            modes = port.options.get(KEY, router.options.get(KEY))
            yield _Announcer(router, port, frozenset(items(modes)))


def _beginning(announcer: _Announcer, address: str) -> str:
    """Return the beginning of the text about an address that is announced twice."""
    return (
        f'Logical_Router "{announcer.router.name}": options: {KEY}: {",".join(sorted(announcer.modes))}: '
        f'port "{announcer.port.name}" announces {address} twice'
    )


def _addresses_of_one_port(announcer: _Announcer, neighbors: _Neighbors) -> Iterator[str]:
    """Return a text for each address that one of the connected ports has twice."""
    addresses = {port: port.networks for port in neighbors.router_ports(announcer.port)}
    addresses.update({host: host.addresses for host in neighbors.repeating_hosts(announcer.port)})
    for port, entries in addresses.items():
        for address in repeated_addresses(entries):
            yield (
                f'{_beginning(announcer, address)}, since {port.table} "{port.name}" has it twice; '
                f"{_STOPS}. Remove one of them"
            )


def _addresses_with_several_reasons(announcer: _Announcer, neighbors: _Neighbors) -> Iterator[str]:
    """Return a text for each address that a port announces for several reasons."""
    for address in _repeated(map(_network, _announced(announcer, neighbors))):
        yield f"{_beginning(announcer, address)}; {_STOPS}. Change {KEY}, {_UPGRADE}"


def _announced(announcer: _Announcer, neighbors: _Neighbors) -> Iterator[str]:
    """Return the addresses that a port announces, each once for each reason."""
    router, port, modes = announcer
    routers = {router, *neighbors.routers(port)}
    external_ips = _external_ips(routers)
    vips = _vips(routers)
    if HOSTS in modes:
        router_ips = set()
        for other in neighbors.router_ports(port):
            router_ips.update(ips_of(other.networks))
        yield from router_ips | external_ips
        yield from vips
    elif "connected" in modes:
        yield from port.networks
    if "static" in modes:
        yield from (route.ip_prefix for route in router.static_routes if _leaves(route, port))
    if "nat" in modes:
        yield from external_ips
    if "lb" in modes:
        yield from vips


def _external_ips(routers: Collection[Row]) -> set[str]:
    addresses: set[str] = set()
    for router in routers:
        addresses.update(rule.external_ip for rule in router.nat)
    return addresses


def _vips(routers: Collection[Row]) -> set[str]:
    addresses: set[str] = set()
    for router in routers:
        groups = {group.uuid: group for group in router.load_balancer_group}
        for balancer in router.view.get("Load_Balancer", load_balancers_of(router, groups)):
            addresses.update(split_endpoint(vip)[0] for vip in balancer.vips)
    return addresses


def _network(text: str) -> str:
    with suppress(ValueError):
        return str(ip_network(text, strict=False))
    return text


def _leaves(route: Row, port: Row) -> bool:
    """Whether packets of a static route leave through a port."""
    if route.nexthop == "discard":
        return False
    if route.output_port:
        return bool(route.output_port == port.name)
    return is_within(route.nexthop, port.networks)


def is_within(address: str, networks: Iterable[str]) -> bool:
    """Whether one of the networks of a router port contains an address."""
    with suppress(ValueError):
        return any(ip_interface(address).ip in ip_interface(network).network for network in networks)
    return False
