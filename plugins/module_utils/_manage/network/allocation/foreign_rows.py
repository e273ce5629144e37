# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the switches of a physical network, and the addresses and routes that others have beside a network.

Each read gets a guard.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import chain
from typing import Any, NamedTuple, Optional

from ...._base.addresses import SubnetRange, host, parse_numbers
from ...._base.errors import Conflict
from ...._base.ovsdb.client import Client, Select, guard
from ...._ovn.marks import CLUSTER_OWNER
from ...._ovn.network.row_marks import has_shared_mark, subnet_marks
from ...._ovn.network.rows import PORTS, ROUTERS, SWITCHES, marked_by
from ...._ovn.network.stored import StoredNetwork
from ...._ovn.relations import ADDRESS_COLUMNS, BALANCER_COLUMNS, GATEWAY_COLUMNS, address_entries, load_balancers_of
from ...._ovn.routes import RouterRows
from ...._ovn.southbound.read import Row, by_uuid, native_of, native_rows, of_uuid, rows_of
from ...._ovn.tables.columns import OWNER_KEY
from ...._ovn.tables.priorities import GatewayMember
from ...._ovn.values import listed
from ...address_conflicts.model import AddressModel
from ...address_conflicts.relied_on import relied_on
from ...address_conflicts.rows import AddressRows
from ...rows.operations import Operation
from ..definition.model import DesiredNetwork, Segment
from .allocate import AddressSpace

_LOCALNET = ("_uuid", "name", "options", "tag_request", "tag", "external_ids")
_GATEWAY = ("_uuid", "chassis_name", "priority", "external_ids")
_PORT = Select(PORTS, (), ("name", "type", *ADDRESS_COLUMNS, "port_security", "options", "external_ids"))
_ROUTER = Select(ROUTERS, (), ("name", "nat", *BALANCER_COLUMNS, "external_ids"))
_ROUTER_PORT = Select("Logical_Router_Port", (), ("name", "networks", *GATEWAY_COLUMNS, "external_ids"))
_ROUTE = Select("Logical_Router_Static_Route", (), ("ip_prefix", "nexthop", "output_port", "policy", "external_ids"))


# The column with the addresses of each kind of row in a router.
_IN_ROUTER = {
    "nat": Select("NAT", (), ("external_ip",)),
    "ports": Select("Logical_Router_Port", (), ("networks",)),
    "static_routes": Select("Logical_Router_Static_Route", (), ("nexthop",)),
}


class PhysicalSwitch(NamedTuple):
    """The switch of a physical network.

    :param localnet: the name of its localnet port if networks share the switch; `None` if it is a provider's.
    :param segment: where this port leads.
    """

    switch: str
    localnet: Optional[str]
    segment: Segment


class _Exit(NamedTuple):
    """A switch that leads to a physical network, and its localnet port."""

    switch: Row
    localnet: Row


class ForeignRows:
    """The rows of others around a network.

    With `guards`, a transaction fails if one of the addresses that were read has changed, or if one was added.
    """

    def __init__(self, client: Client, network: DesiredNetwork, stored: StoredNetwork) -> None:
        self._client = client
        self._network = network
        self._stored = stored
        self._physical: Optional[PhysicalSwitch] = None
        self.guards: list[Operation] = []

    def physical(self, segment: Segment) -> PhysicalSwitch:
        """Return the switch for an uplink: its present one, one that leads to its physical network, or a new one."""
        name = _switch_name(segment)
        candidates = []
        for candidate in self._exits(segment):
            if not subnet_marks(candidate.switch["external_ids"]) and not self._is_own(candidate.switch):
                candidates.append(candidate)

        present = self._stored.uplink.switch if self._stored.uplink else None

        def preference(candidate: _Exit) -> tuple[bool, bool, str]:
            its_name = candidate.switch["name"]
            return its_name != present, its_name != name, its_name

        self._physical = _physical_of(min(candidates, key=preference)) if candidates else self._named(name, segment)
        return self._physical

    def _named(self, name: str, segment: Segment) -> PhysicalSwitch:
        """Return the switch with the usual name for a physical network, which may have to be created."""
        by_name = Select(SWITCHES, (("name", "==", name),), ("name", "ports", "external_ids"))
        (switches,) = native_rows(self._client, by_name)
        if not switches:
            return PhysicalSwitch(name, f"{name}-localnet", segment)
        switch = switches[0]
        (localnets,) = native_rows(self._client, Select(PORTS, (("type", "==", "localnet"),), _LOCALNET))
        localnet = next((port for port in localnets if port["_uuid"] in switch["ports"]), None)
        if self._is_namesake(switch, localnet, segment):
            return self._named(f"uplink:{name}", segment)
        if self._is_own(switch):
            problem = f'the switch "{name}" belongs to this owner, but networks share it'
            remedy = "apply it with another owner, or remove it"
        elif has_shared_mark(switch["external_ids"]):  # its localnet port is repaired
            port = localnet["name"] if localnet else f"{name}-localnet"
            return PhysicalSwitch(name, port if _is_shared(switch) else None, segment)
        elif localnet and segment.vlan in (None, _vlan(localnet)):
            return _physical_of(_Exit(switch, localnet))
        else:
            problem = f'the switch "{name}" has no localnet port for this physical network'
            remedy = "add one, or rename the switch"
        raise Conflict(problem, option="uplink.network", remedy=remedy, table=SWITCHES, object=name)

    def _is_namesake(self, switch: Row, localnet: Optional[Row], segment: Segment) -> bool:
        """Whether a switch has the name for a physical network only by chance.

        VLAN 100 of `public`, the physical network `public-100` and the subnet `100` of a network `public` are alike.
        """
        if localnet is None:
            return subnet_marks(switch["external_ids"]) is not None
        its_segment = _physical_of(_Exit(switch, localnet)).segment
        if subnet_marks(switch["external_ids"]):
            is_in_use = self._stored.uplink is not None and self._stored.uplink.switch == switch["name"]
            return not is_in_use or its_segment != segment
        return its_segment != segment and _switch_name(its_segment) == _switch_name(segment)

    def _exits(self, segment: Segment) -> list[_Exit]:
        """Return the switches that lead to a physical network."""
        where = (("type", "==", "localnet"), ("options", "includes", ["map", [["network_name", segment.network]]]))
        self._read(Select(PORTS, where, ("_uuid",)))
        (in_any_vlan,) = native_rows(self._client, Select(PORTS, where, _LOCALNET))
        localnets = [port for port in in_any_vlan if _vlan(port) == segment.vlan]
        selects = []
        for port in localnets:
            has_port = ("ports", "includes", ["uuid", port["_uuid"]])
            selects.append(Select(SWITCHES, (has_port,), ("name", "external_ids")))
        exits = []
        for port, switches in zip(localnets, native_rows(self._client, *selects)):
            exits += [_Exit(switch, port) for switch in switches]
        return exits

    def in_router(self) -> RouterRows:
        """Return the ports and routes that others have added to the network's router.

        A Kubernetes cluster has a filter for its own.
        """
        name = self._network.name
        routers = self._read(Select(ROUTERS, (("name", "==", name), *marked_by(name)), ("ports", "static_routes")))

        def foreign(select: Select, column: str) -> list[Row]:
            rows = rows_of(self._client, select, _referred(routers, column))
            return [row for row in rows if row["external_ids"].get(OWNER_KEY) not in (name, CLUSTER_OWNER)]

        ports = sorted(foreign(_ROUTER_PORT, "ports"), key=lambda port: str(port["name"]))
        return RouterRows(ports, foreign(_ROUTE, "static_routes"))

    def physical_subnets(self, segment: Segment) -> list[str]:
        """Return the other networks that have a subnet in a physical network."""
        networks = set()
        for switch, _localnet in self._exits(segment):
            if subnet_marks(switch["external_ids"]) and not self._is_own(switch):
                networks.add(switch["external_ids"].get(OWNER_KEY, switch["name"]))
        return sorted(networks)

    def _is_own(self, row: Row) -> bool:
        return bool(row["external_ids"].get(OWNER_KEY) == self._network.name)

    def drained(self) -> set[str]:
        """Return the chassis that are drained."""
        rows = native_rows(self._client, Select("Gateway_Chassis", (("external_ids", "!=", ["map", []]),), _GATEWAY))[0]
        return {row["chassis_name"] for row in rows if GatewayMember(*(row[column] for column in _GATEWAY)).drained}

    def taken(self, space: AddressSpace) -> dict[int, str]:
        """Return the addresses of others in a subnet or physical network, each with its holder."""
        names = sorted(self._switches_of(space))
        switches = self._read(*(Select(SWITCHES, (("name", "==", name),), ("ports",)) for name in names))
        ports = self._rows(_PORT, _referred(switches, "ports") - self._stored.rows.by_uuid.keys())
        texts = []
        for port in ports:
            texts += [(text, _holder("port", port)) for text in _addresses(port)]
        texts += self._of_routers({port["options"].get("router-port") for port in ports if port["type"] == "router"})
        holders: dict[int, str] = {}
        for text, holder in texts:
            _mac, addresses = parse_numbers(text)
            holders.update(dict.fromkeys(addresses, holder))
        return holders

    def relied_on(self, space: AddressSpace) -> list[SubnetRange]:
        """Return the addresses that others depend on in a physical network. The check of the plan guards them."""
        if isinstance(space, str):
            return []
        site = AddressModel(AddressRows(self._client))
        found = []
        for switch in site.switches(site.rows.find(SWITCHES, "name", self._switches_of(space))):
            found += [entry.addresses for entry in relied_on(site, switch) if entry.owner != self._network.name]
        return found

    def used_in_network(self) -> set[int]:
        """Return the addresses in the rows that others have added to the network's routers and switches."""
        own = marked_by(self._network.name)
        routers = self._read(Select(ROUTERS, own, (*BALANCER_COLUMNS, *_IN_ROUTER)))
        switches = self._read(Select(SWITCHES, own, BALANCER_COLUMNS))
        texts = [text for text, _holder_name in self._of_balancers([*routers, *switches], self._stored.rows.by_uuid)]
        for column, select in _IN_ROUTER.items():
            for row in self._rows(select, _referred(routers, column).difference(self._stored.rows.by_uuid)):
                texts += listed(row[select.columns[0]])
        return set(parse_numbers(" ".join(texts))[1])

    def _switches_of(self, space: AddressSpace) -> set[str]:
        """Return the names of the switches in a subnet or physical network."""
        if isinstance(space, str):
            return {self._network.names.switch(space)}
        if self._physical and self._network.uplink and self._network.uplink.segment == space:
            return {self._physical.switch, *(switch["name"] for switch, _port in self._exits(self._physical.segment))}
        return {switch["name"] for switch, _port in self._exits(space)}

    def _of_routers(self, port_names: set[str]) -> Iterator[tuple[str, str]]:
        """Return the addresses of the routers that have these ports, each with its holder."""
        if not port_names:
            return
        all_ports, all_routers = native_rows(
            self._client, Select("Logical_Router_Port", (), ("_uuid", "name")), Select(ROUTERS, (), ("_uuid", "ports"))
        )
        ports = {port["_uuid"] for port in all_ports if port["name"] in port_names}
        for port in self._rows(Select("Logical_Router_Port", (), ("name", "networks", "external_ids")), ports):
            yield " ".join(port["networks"]), _holder("router port", port)
        routers = self._rows(_ROUTER, [row["_uuid"] for row in all_routers if not ports.isdisjoint(row["ports"])])
        yield from self._of_nat_rules(routers)
        yield from self._of_balancers(routers)

    def _of_nat_rules(self, routers: list[Row]) -> Iterator[tuple[str, str]]:
        holders: dict[str, str] = {}
        for router in routers:
            holders.update(dict.fromkeys(router["nat"], _holder("router", router)))
        for nat in self._rows(Select("NAT", (), ("_uuid", "external_ip")), holders):
            yield nat["external_ip"], holders[nat["_uuid"]]

    def _of_balancers(self, routers: list[Row], ignored: Iterable[str] = ()) -> Iterator[tuple[str, str]]:
        group_uuids = _referred(routers, "load_balancer_group")
        groups = by_uuid(self._rows(Select("Load_Balancer_Group", (), ("_uuid", "load_balancer")), group_uuids))
        uuids: set[str] = set()
        for router in routers:
            uuids.update(load_balancers_of(router, groups))
        uuids.difference_update(ignored)
        for balancer in self._rows(Select("Load_Balancer", (), ("name", "vips", "external_ids")), uuids):
            yield " ".join(map(host, balancer["vips"])), _holder("load balancer", balancer)

    def _rows(self, select: Select, uuids: Iterable[str]) -> list[Row]:
        return self._read(*(of_uuid(select, uuid) for uuid in sorted(uuids)))

    def _read(self, *selects: Select) -> list[Row]:
        results = self._client.select(*selects)
        self.guards += map(guard, selects, results)
        rows: list[Row] = []
        for select, wires in zip(selects, results):
            rows += native_of(self._client.schema, select, wires)
        return rows


def _switch_name(segment: Segment) -> str:
    return segment.network if segment.vlan is None else f"{segment.network}-{segment.vlan}"


def _referred(rows: list[Row], column: str) -> set[str]:
    """Return the uuids in one column of some rows."""
    return set(chain.from_iterable(row[column] for row in rows))


def _is_shared(switch: Row) -> bool:
    return has_shared_mark(switch["external_ids"]) and OWNER_KEY not in switch["external_ids"]


def _physical_of(existing: _Exit) -> PhysicalSwitch:
    switch, localnet = existing
    segment = Segment(localnet["options"].get("network_name", ""), _vlan(localnet))
    return PhysicalSwitch(switch["name"], localnet["name"] if _is_shared(switch) else None, segment)


def _vlan(localnet: Row) -> Optional[int]:
    return localnet.get("tag_request") or localnet.get("tag") or None


def _addresses(port: Row) -> list[str]:
    return [*address_entries(port), *port["port_security"], port["options"].get("virtual-ip", "")]


def _holder(what: str, row: dict[str, Any]) -> str:
    owner = row["external_ids"].get(OWNER_KEY)
    return f'the {what} "{row["name"]}"' + (f" of {owner}" if owner else "")
