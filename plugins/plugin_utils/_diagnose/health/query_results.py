# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the central hosts have read from the Northbound and the Southbound, as classes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import (
    DisabledLink,
    RouterHop,
    ServedAddress,
    SubnetMtu,
    UnparsableRule,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.marks import ON_DEMAND
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.ports import is_reserved
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.single_gateways import SingleGateway
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.columns import OWNER_KEY
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.priorities import GatewayMember

from .task_results import Result


class GatewayRole(NamedTuple):
    """A gateway port that a chassis carries or can take over."""

    port: str
    active: bool
    priority: int


class RegisteredChassis(NamedTuple):
    """A chassis in the result of chassis_info.

    :param networks: the physical networks in its bridge mappings.
    """

    name: str
    hostname: str
    tunnel_addresses: list[str]
    networks: set[str]
    gateways: list[GatewayRole]
    late: bool
    is_vtep: bool
    is_remote: bool

    @classmethod
    def parse(cls, chassis: Result) -> RegisteredChassis:
        """Read an element of `chassis`."""
        return cls(
            name=chassis["name"],
            hostname=chassis["hostname"],
            tunnel_addresses=list(dict.fromkeys(encap["ip"] for encap in chassis["encaps"])),
            networks=set(chassis["bridge_mappings"]),
            gateways=[
                GatewayRole(port["port"], port["active"], port.get("priority") or 0)
                for port in chassis["gateway_ports"]
            ],
            late=chassis["late"],
            is_vtep=chassis["is_vtep"],
            is_remote=chassis["is_remote"],
        )


class ChassisRegistry(NamedTuple):
    """The result of chassis_info.

    :param rbac_blocks_routes: whether the release learns routes, but its access control does not let chassis write
        them.
    :param chassis_behind: those with workloads behind each gateway port that has some.
    """

    chassis: list[RegisteredChassis]
    stale: Sequence[str]
    gateway_networks: Mapping[str, Sequence[str]]
    nb_cfg: int
    northd_version: str
    rbac_blocks_routes: bool
    single_gateways: list[SingleGateway]
    chassis_behind: Mapping[str, Sequence[str]]

    @classmethod
    def parse(cls, result: Result) -> ChassisRegistry:
        """Read the result."""
        return cls(
            chassis=[RegisteredChassis.parse(chassis) for chassis in result["chassis"]],
            stale=result["stale"],
            gateway_networks=result["gateway_networks"],
            nb_cfg=result["nb_cfg"],
            northd_version=result.get("northd_version") or "",
            rbac_blocks_routes=result["learned_routes"] is False,
            single_gateways=[SingleGateway(**single) for single in result.get("single_gateways", ())],
            chassis_behind=result.get("chassis_behind", {}),
        )

    def counting_peers(self, port: str, peers: Iterable[str]) -> set[str]:
        """Return those of a gateway chassis's BFD peers that keep a port active. Others belong to other groups."""
        if port not in self.chassis_behind:
            return set(peers)
        gateways = [chassis.name for chassis in self.chassis if any(role.port == port for role in chassis.gateways)]
        return set(peers).intersection([*gateways, *self.chassis_behind[port]])

    @property
    def own_chassis(self) -> list[RegisteredChassis]:
        """The chassis of this site that run ovn-controller."""
        return [chassis for chassis in self.chassis if not chassis.is_vtep and not chassis.is_remote]

    @property
    def networks(self) -> set[str]:
        """The physical networks that any chassis has."""
        return set().union(*(chassis.networks for chassis in self.chassis))


class DownPort(NamedTuple):
    """A port that port_binding_info has found unbound or not up.

    :param candidates: the chassis that has the port, or else those that may claim it.
    :param may_be_down: whether that is normal, or up to another site.
    :param reason: the first one; empty if there is none.
    """

    name: str
    is_gateway: bool
    is_bound: bool
    candidates: Sequence[str]
    may_be_down: bool
    reason: str

    @classmethod
    def parse(cls, port: Result) -> DownPort:
        """Read an element of `ports`."""
        chassis = port.get("chassis")
        if chassis:
            candidates = [chassis]
        elif port.get("ha_chassis"):
            candidates = [member["name"] for member in port["ha_chassis"]]
        else:
            candidates = port.get("requested_chassis", ())
        is_idle = ON_DEMAND in port["external_ids"] and not chassis
        return cls(
            name=port["logical_port"],
            is_gateway=port["type"] in ("chassisredirect", "l3gateway"),
            is_bound=bool(chassis),
            candidates=candidates,
            may_be_down=is_idle or is_reserved(port) or port["type"] == "remote",
            reason=port["reasons"][0] if port["reasons"] else "",
        )


def parse_down_ports(result: Result) -> list[DownPort]:
    """Read the result of port_binding_info."""
    return [DownPort.parse(port) for port in result["ports"]]


class LoadBalancing(NamedTuple):
    """The virtual addresses that have a health check or belong to a network.

    :param watched: the chassis whose death ovn-watcher would notice.
    """

    addresses: list[ServedAddress]
    watched: Sequence[str]

    @classmethod
    def parse(cls, result: Result) -> LoadBalancing:
        """Read the result of the query."""
        return cls([ServedAddress.parse(address) for address in result["addresses"]], result["watched"])


class NorthboundChoices(NamedTuple):
    """What an administrator has turned on or off in the Northbound.

    :param dynamic_routers: the routers with the option dynamic-routing.
    :param drained_chassis: those whose gateways were moved away.
    :param matches_dnat: whether a routing policy matches on `ct.dnat`.
    :param not_enforcing: the networks that only audit their security groups.
    """

    disabled_ports: set[str]
    dynamic_routers: list[str]
    drained_chassis: set[str]
    matches_dnat: bool
    not_enforcing: list[str]

    @classmethod
    def parse(cls, result: Result) -> NorthboundChoices:
        """Read the result of nb_info."""
        tables = result["tables"]
        drained = set()
        for row in [*tables["Gateway_Chassis"], *tables["HA_Chassis"]]:
            if GatewayMember("", row["chassis_name"], row["priority"], row["external_ids"]).drained:
                drained.add(row["chassis_name"])
        return cls(
            disabled_ports={row["name"] for row in tables["Logical_Switch_Port"]},
            dynamic_routers=[row["name"] for row in tables["Logical_Router"]],
            drained_chassis=drained,
            matches_dnat=result.get("matches_dnat", False),
            not_enforcing=result.get("not_enforcing", []),
        )


class LocalnetPort(NamedTuple):
    """A switch port that leads to a physical network."""

    name: str
    network: str
    vlan: Optional[int]


class RouterOptions(NamedTuple):
    """A logical router, with the names of its ports, and the network or document that owns it."""

    name: str
    options: Mapping[str, str]
    ports: Sequence[str]
    owner: Optional[str]


class ProviderNetworks(NamedTuple):
    """The switch ports of physical networks, and the routers that may have a gateway there.

    :param ports_with_own_gateways: the router ports that use `gateway_chassis`, and not an HA chassis group.
    """

    localnet_ports: list[LocalnetPort]
    routers: list[RouterOptions]
    ports_with_own_gateways: set[str]

    @classmethod
    def parse(cls, result: Result) -> ProviderNetworks:
        """Read the result of nb_info."""
        tables = result["tables"]
        ports = []
        for row in tables["Logical_Switch_Port"]:
            ports.append(LocalnetPort(row["name"], row["options"].get("network_name", ""), row["tag"]))
        routers = []
        for row in tables["Logical_Router"]:
            owner = row.get("external_ids", {}).get(OWNER_KEY)
            routers.append(RouterOptions(row["name"], row["options"], row["ports"], owner))
        return cls(ports, routers, {row["name"] for row in tables.get("Logical_Router_Port", ())})


class SubnetSettings(NamedTuple):
    """The MTUs and the disabled links of all subnets, and the warnings about uplinks with too many routers."""

    mtus: list[SubnetMtu]
    disabled: list[DisabledLink]
    crowded: list[Diagnostic]

    @classmethod
    def parse(cls, result: Result) -> SubnetSettings:
        """Read the result of the query."""
        return cls(
            [SubnetMtu(**mtu) for mtu in result["mtus"]],
            [DisabledLink(**link) for link in result["disabled"]],
            [Diagnostic(**warning) for warning in result["crowded"]],
        )


def parse_next_hops(result: Result) -> list[RouterHop]:
    """Return the next hops of all routers."""
    return [RouterHop.parse(hop) for hop in result["hops"]]


def parse_unparsable_rules(result: Result) -> list[UnparsableRule]:
    """Return the rules that OVN ignores."""
    return [UnparsableRule(**rule) for rule in result["rules"]]


def parse_advertised_prefixes(result: Result) -> dict[str, set[str]]:
    """Return the prefixes that ovn-northd advertises, by the routing table of the kernel.

    That is the table that the router requests, or else the one with the number of its datapath.
    """
    routing_tables = {}
    for row in result["tables"]["Datapath_Binding"]:
        routing_tables[row["_uuid"]] = str(row["external_ids"].get("dynamic-routing-vrf-id", row["tunnel_key"]))
    prefixes: dict[str, set[str]] = {}
    for row in result["tables"]["Advertised_Route"]:
        prefix = row["ip_prefix"]
        if "/" not in prefix:
            prefix += "/128" if ":" in prefix else "/32"
        prefixes.setdefault(routing_tables.get(row["datapath"], ""), set()).add(prefix)
    return prefixes


def parse_relay_nb_cfg(result: Result) -> Optional[int]:
    """Return the number of the configuration that a relay has; `None` if its database is empty."""
    return min((row["nb_cfg"] for row in result["tables"]["SB_Global"]), default=None)


def parse_address_conflicts(result: Mapping[str, Any]) -> list[Diagnostic]:
    """Read the answer to the query about addresses."""
    return [Diagnostic(**record) for record in result["summary"]]
