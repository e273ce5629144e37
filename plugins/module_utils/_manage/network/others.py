# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the switches of a physical network, and the addresses and routes that others have beside a network.

Each read gets a guard.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any, Optional

from ..._base.addresses import host, parse_numbers
from ..._base.errors import Conflict
from ..._base.ovsdb.client import Client, Select, guard
from ..._ovn import marks
from ..._ovn.southbound.read import Row, native_of, native_rows, of_uuid, rows_of
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.priorities import GatewayMember
from ..rows.operations import Operation
from .choices import Domain
from .compile import Physical
from .model import DesiredNetwork, Segment
from .own import PORTS, ROUTERS, SWITCHES, Own, marked_by
from .routes import RouterRows

_LOCALNET = ("_uuid", "name", "options", "tag_request", "tag", "external_ids")
_GATEWAY = ("_uuid", "chassis_name", "priority", "external_ids")
_PORT = Select(
    PORTS, (), ("name", "type", "addresses", "dynamic_addresses", "port_security", "options", "external_ids")
)
_ROUTER = Select(ROUTERS, (), ("name", "nat", "load_balancer", "load_balancer_group", "external_ids"))
_ROUTER_PORT = Select(
    "Logical_Router_Port", (), ("name", "networks", "gateway_chassis", "ha_chassis_group", "external_ids")
)
_ROUTE = Select("Logical_Router_Static_Route", (), ("ip_prefix", "nexthop", "output_port", "policy", "external_ids"))


class Others:
    """The rows of others around a network.

    With `guards`, a transaction fails if one of the addresses that were read has changed, or if one was added.
    """

    def __init__(self, client: Client, network: DesiredNetwork, own: Own) -> None:
        self._client, self._network, self._own = client, network, own
        self._physical: Optional[Physical] = None
        self.guards: list[Operation] = []

    def physical(self, segment: Segment) -> Physical:
        """Return the switch for an uplink: the one that it has, one that leads to its physical network, or a new
        one.
        """
        name = segment.network if segment.vlan is None else f"{segment.network}-{segment.vlan}"
        found = [
            pair
            for pair in self._switches(segment)
            if marks.SUBNET not in pair[0]["external_ids"] and not self._is_own(pair[0])
        ]
        found.sort(
            key=lambda pair: (pair[0]["name"] != self._own.holdings.switch, pair[0]["name"] != name, pair[0]["name"])
        )
        switch, localnet = found[0] if found else self._named(name, segment)
        is_shared = not switch or (marks.SHARED in switch["external_ids"] and OWNER_KEY not in switch["external_ids"])
        if localnet:
            segment = Segment(localnet["options"].get("network_name", ""), _vlan(localnet))
        self._physical = Physical(
            switch.get("name", name), localnet.get("name", f"{name}-localnet") if is_shared else None, segment
        )
        return self._physical

    def _is_own(self, row: Row) -> bool:
        return bool(row["external_ids"].get(OWNER_KEY) == self._network.name)

    def _named(self, name: str, segment: Segment) -> tuple[Row, Row]:
        """Return the switch of this name with its localnet port, or nothing if it must be created."""
        for switch in native_rows(
            self._client, Select(SWITCHES, (("name", "==", name),), ("name", "ports", "external_ids"))
        )[0]:
            ports = native_rows(self._client, Select(PORTS, (("type", "==", "localnet"),), _LOCALNET))[0]
            localnet = next((port for port in ports if port["_uuid"] in switch["ports"]), {})
            if self._is_own(switch):
                problem = (
                    f'the switch "{name}" belongs to this owner, but networks share it; apply it with another owner, '
                    "or remove it"
                )
            elif marks.SHARED in switch["external_ids"]:
                return switch, {
                    "name": localnet["name"],
                    "options": {"network_name": segment.network},
                    "tag_request": segment.vlan,
                } if localnet else {}
            elif localnet and segment.vlan in (None, _vlan(localnet)):
                return switch, localnet
            else:
                problem = (
                    f'the switch "{name}" has no localnet port for this physical network; add one, or rename the switch'
                )
            raise Conflict(problem, option="uplink.network", table=SWITCHES, object=name)
        return {}, {}

    def _switches(self, segment: Segment) -> list[tuple[Row, Row]]:
        """Return the switches that lead to a physical network, each with its localnet port."""
        where = (("type", "==", "localnet"), ("options", "includes", ["map", [["network_name", segment.network]]]))
        self._read(Select(PORTS, where, ("_uuid",)))
        ports = [
            port
            for port in native_rows(self._client, Select(PORTS, where, _LOCALNET))[0]
            if _vlan(port) == segment.vlan
        ]
        holders = native_rows(
            self._client,
            *(
                Select(SWITCHES, (("ports", "includes", ["uuid", port["_uuid"]]),), ("name", "external_ids"))
                for port in ports
            ),
        )
        return [(switch, port) for port, switches in zip(ports, holders) for switch in switches]

    def in_router(self) -> RouterRows:
        """Return the ports and routes that others have added to the network's router.

        A Kubernetes cluster has a filter for its own.
        """
        name = self._network.name
        routers = self._read(Select(ROUTERS, (("name", "==", name), *marked_by(name)), ("ports", "static_routes")))

        def foreign(select: Select, column: str) -> list[Row]:
            rows = rows_of(self._client, select, {uuid for router in routers for uuid in router[column]})
            return [row for row in rows if row["external_ids"].get(OWNER_KEY) not in (name, marks.CLUSTER_OWNER)]

        return RouterRows(
            sorted(foreign(_ROUTER_PORT, "ports"), key=lambda port: str(port["name"])), foreign(_ROUTE, "static_routes")
        )

    def physical_subnets(self, segment: Segment) -> list[str]:
        """Return the other networks that have a subnet in a physical network."""
        switches = [
            switch
            for switch, _port in self._switches(segment)
            if marks.SUBNET in switch["external_ids"] and not self._is_own(switch)
        ]
        return sorted({switch["external_ids"].get(OWNER_KEY, switch["name"]) for switch in switches})

    def drained(self) -> set[str]:
        """Return the chassis that are drained."""
        rows = native_rows(self._client, Select("Gateway_Chassis", (("external_ids", "!=", ["map", []]),), _GATEWAY))[0]
        return {row["chassis_name"] for row in rows if GatewayMember(*(row[column] for column in _GATEWAY)).drained}

    def taken(self, domain: Domain) -> dict[int, str]:
        """Return the addresses of others in a subnet or physical network, each with its holder."""
        if isinstance(domain, str):
            names = {self._network.row(domain)}
        else:
            physical = self._physical if self._network.uplink and self._network.uplink.segment == domain else None
            names = {switch["name"] for switch, _port in self._switches(physical.segment if physical else domain)} | {
                *(physical[:1] if physical else ())
            }
        switches = self._read(
            *(Select(SWITCHES, (("name", "==", str(name)),), ("ports",)) for name in sorted(names, key=str))
        )
        ports = self._rows(_PORT, {uuid for switch in switches for uuid in switch["ports"]} - self._own.ports.keys())
        texts = [(text, _holder("port", port)) for port in ports for text in _addresses(port)]
        texts += self._of_routers({port["options"].get("router-port") for port in ports if port["type"] == "router"})
        return {address: holder for text, holder in texts for address in parse_numbers(text)[1]}

    def _of_routers(self, links: set[str]) -> Iterator[tuple[str, str]]:
        """Return the addresses of the routers that have these ports."""
        if not links:
            return
        ports, routers = native_rows(
            self._client, Select("Logical_Router_Port", (), ("_uuid", "name")), Select(ROUTERS, (), ("_uuid", "ports"))
        )
        wanted = {port["_uuid"] for port in ports if port["name"] in links}
        for port in self._rows(Select("Logical_Router_Port", (), ("name", "networks", "external_ids")), wanted):
            yield " ".join(port["networks"]), _holder("router port", port)
        found = self._rows(_ROUTER, [router["_uuid"] for router in routers if not wanted.isdisjoint(router["ports"])])
        holders = {uuid: _holder("router", router) for router in found for uuid in router["nat"]}
        for nat in self._rows(Select("NAT", (), ("_uuid", "external_ip")), holders):
            yield nat["external_ip"], holders[nat["_uuid"]]
        groups = self._rows(
            Select("Load_Balancer_Group", (), ("load_balancer",)),
            {uuid for router in found for uuid in router["load_balancer_group"]},
        )
        balancers = {uuid for row in (*found, *groups) for uuid in row["load_balancer"]}
        for balancer in self._rows(Select("Load_Balancer", (), ("name", "vips", "external_ids")), balancers):
            yield " ".join(map(host, balancer["vips"])), _holder("load balancer", balancer)

    def _rows(self, select: Select, uuids: Iterable[str]) -> list[Row]:
        return self._read(*(of_uuid(select, uuid) for uuid in sorted(uuids)))

    def _read(self, *selects: Select) -> list[Row]:
        results = self._client.select(*selects)
        self.guards += map(guard, selects, results)
        return [row for select, wires in zip(selects, results) for row in native_of(self._client.schema, select, wires)]


def _vlan(localnet: Row) -> Optional[int]:
    return localnet.get("tag_request") or localnet.get("tag") or None


def _addresses(port: Row) -> list[str]:
    return [
        *port["addresses"],
        *port["port_security"],
        port["dynamic_addresses"] or "",
        port["options"].get("virtual-ip", ""),
    ]


def _holder(what: str, row: dict[str, Any]) -> str:
    owner = row["external_ids"].get(OWNER_KEY)
    return f'the {what} "{row["name"]}"' + (f" of {owner}" if owner else "")
