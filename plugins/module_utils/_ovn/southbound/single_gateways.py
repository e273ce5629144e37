# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the routers that have one gateway chassis, although another one could be its standby."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import NamedTuple

from ..._base.ovsdb.client import Client, Select
from ..failover import stop_together
from .gateway_networks import gateway_networks
from .ports import DATAPATHS, datapath_of
from .read import HA_CHASSIS, HA_GROUPS, Row, by_uuid, candidates, items, native_rows, pairs

_CHASSIS = Select("Chassis", (), ("_uuid", "name", "other_config"))
_REDIRECTS = Select(
    "Port_Binding", (("type", "==", "chassisredirect"),), ("logical_port", "datapath", "ha_chassis_group")
)


class SingleGateway(NamedTuple):
    """A router port with only one registered gateway chassis.

    :param available: the other gateway chassis with its physical network.
    """

    router: str
    port: str
    chassis: str
    available: Sequence[str]


def single_gateways(client: Client) -> list[SingleGateway]:
    """Return the router ports without a standby for which a chassis is available, and would be of use."""
    chassis, redirects, group_rows, member_rows = native_rows(client, _CHASSIS, _REDIRECTS, HA_GROUPS, HA_CHASSIS)
    names = {row["_uuid"]: row["name"] for row in chassis}
    members = by_uuid(member_rows)
    only_member = {}
    for group in group_rows:
        registered = [member["name"] for member in candidates(group, members, names) if member["chassis"]]
        if len(registered) == 1:
            only_member[group["_uuid"]] = registered[0]
    ports = [port for port in redirects if port["ha_chassis_group"] in only_member]
    if not ports:
        return []

    networks = gateway_networks(client, ports)
    datapaths = by_uuid(native_rows(client, DATAPATHS)[0])
    gateways = [row for row in chassis if _is_gateway(row)]
    site = [row["name"] for row in chassis if _is_local_host(row)]
    singles = []
    for port in ports:
        current = only_member[port["ha_chassis_group"]]
        available = _connected_to(networks.get(port["logical_port"], ()), gateways) - {current}
        if stop_together({current, *available}, site):
            continue
        if available and port["datapath"] in datapaths:
            router = datapath_of(datapaths[port["datapath"]]).name
            singles.append(SingleGateway(router, port["logical_port"].removeprefix("cr-"), current, sorted(available)))
    return sorted(singles)


def _is_local_host(chassis: Row) -> bool:
    config = chassis["other_config"]
    return "true" not in (config.get("is-remote"), config.get("is-vtep"))


def _is_gateway(chassis: Row) -> bool:
    return "enable-chassis-as-gw" in items(chassis["other_config"].get("ovn-cms-options"))


def _connected_to(networks: Collection[str], chassis: Sequence[Row]) -> set[str]:
    return {row["name"] for row in chassis if pairs(row["other_config"].get("ovn-bridge-mappings")).keys() & networks}
