# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the workloads that a question means, wherever its packet ends, and those to which routes send the packet
first.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple, Optional

from ..._base.addresses import ips_of, is_address, split_endpoint
from ..._base.ovsdb.client import Client, Select
from ..._ovn.graph.ports import Network
from ..._ovn.graph.routers import read_router
from ..._ovn.southbound.read import items, native_rows, rows_of, where
from .internet import OUTSIDE
from .owners import Owners
from .services import DestinationBalancer, balancers
from .steps import ROUTE, Row, contains, destination, hops_of, is_private, last_steering, next_hop, title

_MONITORS = Select("Service_Monitor", (), ("port", "protocol", "status"))
_NAT = Select("NAT", (), ("type", "external_ip", "logical_ip"))
_CHASSIS = Select("Chassis", (), ("name",))


class Receiver(NamedTuple):
    """A workload that should get the packet.

    :param owner: the port binding with the address, if there is one; `port` is its parent if it is virtual.
    :param because: the route or policy, if the workload is only a next hop.
    :param is_missing: whether no host can have the address.
    """

    owner: Optional[Row]
    port: Optional[str]
    chassis: Optional[str]
    address: str
    mac: Optional[str]
    is_missing: bool
    destination_port: Optional[int] = None
    online: Optional[bool] = None
    backend: Optional[str] = None
    because: str = ""


class Meant(NamedTuple):
    """What a question means.

    :param balancer: the load balancer that serves the destination; `others` have its address, but not for this packet.
    :param floating: the NAT rules with the destination as their floating IP.
    """

    receivers: list[Receiver]
    via: list[Receiver]
    balancer: Optional[DestinationBalancer]
    others: list[DestinationBalancer]
    floating: list[Row]
    owners: Owners


def meant(southbound: Client, network: Network, traced: Row, named: Optional[str]) -> Meant:
    """Return the receivers of a packet.

    :param named: the port that the question names; `None` if it has an address.
    """
    search = _Search(southbound, network, traced)
    packet, owners = traced["packet"], search.owners
    to, port = packet["destination"], packet["destination_port"]
    is_inside = not any(output["type"] == "localnet" for output in traced["delivered_to"])
    is_near = bool(owners.near(to))
    is_foreign = not is_inside and not is_private(to) and not owners.switch_of(to)
    found = balancers(
        network, traced, owners, may_search=not (named or is_near or is_foreign or to in OUTSIDE.values())
    )
    balancer = next((one for one in found if one.vip and one.is_attached), None)
    floating = (
        [] if not network.northbound or (is_near and to == destination(traced)) else _floating(network.northbound, to)
    )
    if balancer:
        receivers = [search.backend(backend, balancer) for backend in items(balancer.backends.replace(" ", ""))]
    else:
        address = floating[0]["logical_ip"] if floating and destination(traced) == to else destination(traced)
        owner = (
            network.find(named)
            if named
            else owners.anywhere(address)
            if is_inside or address != to
            else owners.near(address)
        )
        one = search.receiver(owner or _unlisted(network, traced), address)._replace(destination_port=port)
        is_router = bool(owner and owner["type"] in ("patch", "l3gateway"))
        receivers = [one] if (one.port and not is_router) or (floating and one.is_missing) else []
    ends = {one.port for one in receivers}
    via = [one for one in search.via() if one.port not in ends or one.port is None]
    return Meant(receivers, via, balancer, [] if balancer else found, floating, owners)


def _floating(northbound: Client, address: str) -> list[Row]:
    rows = native_rows(northbound, where(_NAT, "external_ip", address))[0]
    return sorted(
        (row for row in rows if row["type"] != "snat" and is_address(row["logical_ip"])),
        key=lambda row: str(row["logical_ip"]),
    )


def _unlisted(network: Network, traced: Row) -> Optional[Row]:
    """Return the only workload that gets a packet for an address which no port lists."""
    outputs = traced["delivered_to"]
    is_direct = traced["verdict"] in ("delivered", "unresolved") and next_hop(traced) == destination(traced)
    return network.find(outputs[0]["port"]) if is_direct and [output["type"] for output in outputs] == [""] else None


class _Search:
    def __init__(self, southbound: Client, network: Network, traced: Row) -> None:
        self._southbound, self._network, self._traced = southbound, network, traced
        self.owners = Owners(network, traced)
        self._chassis: dict[Optional[str], Optional[str]] = {None: None}

    def receiver(self, owner: Optional[Row], address: str) -> Receiver:
        """Return the workload with an address."""
        if owner is None:
            return Receiver(None, None, None, address, None, self.owners.is_unused(address))
        own = self._network.addresses(owner)
        mac = next((one.mac for one in own if one.ip == address), own[0].mac if own else None)
        if owner["chassis"] not in self._chassis:
            self._chassis[owner["chassis"]] = next(
                (row["name"] for row in rows_of(self._southbound, _CHASSIS, [owner["chassis"]])), None
            )
        return Receiver(
            owner,
            owner["virtual_parent"] or owner["logical_port"],
            self._chassis[owner["chassis"]],
            address,
            mac,
            False,
        )

    def backend(self, backend: str, balancer: DestinationBalancer) -> Receiver:
        """Return a backend with the result of its health check."""
        text, number = split_endpoint(backend)
        address, packet = [*ips_of([text]), text][0], self._traced["packet"]
        port = int(number) if number.isdecimal() else packet["destination_port"]
        monitors = native_rows(self._southbound, where(_MONITORS, "ip", text))[0] if balancer.is_checked else []
        states = [
            row["status"]
            for row in monitors
            if row["port"] == port and (row["protocol"] or "tcp") == packet["protocol"] and row["status"]
        ]
        online = "online" in states if states else None
        return self.receiver(self.owners.anywhere(address), address)._replace(
            destination_port=port, online=online, backend=backend
        )

    def via(self) -> Iterator[Receiver]:
        """Yield the next hops in OVN of the last route or policy, and of the routes that are equal to it."""
        row = last_steering(self._traced)
        if row is None or next_hop(self._traced) == destination(self._traced):
            return
        hops = {hop: title(row) for hop in (next_hop(self._traced), *hops_of(row["row"]))}
        if row["table"] == ROUTE and self._traced["selected"]:
            for route in read_router(self._network, self.owners.routers[0]).routes:
                is_equal = all(route[column] == row["row"][column] for column in ("ip_prefix", "route_table"))
                if is_equal and (
                    route["policy"] == "src-ip" or contains(route["ip_prefix"], destination(self._traced))
                ):
                    hops |= {
                        hop: title({**row, "name": f"{route['ip_prefix']} via {route['nexthop']}"})
                        for hop in hops_of(route)
                    }
        for hop, because in hops.items():
            one = self.receiver(self.owners.near(hop), hop)
            if one.port or one.is_missing:
                yield one._replace(because=because)
