# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logical_Router_Port and its gateway chassis."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS, OPTIONS
from .declare import Child, Children, Column, Entity, Foreign, InvalidRow, Parent, Ref
from .priorities import PRIORITY
from .router_keys import ROUTER_ADVERTISEMENT, ROUTER_PORT

GATEWAY_CHASSIS = Entity(
    table="Gateway_Chassis",
    identity=("chassis_name",),
    columns=(Column("chassis_name"), PRIORITY, OPTIONS, EXTERNAL_IDS),
)


def _name_gateway_chassis(port: dict[str, Any], chassis: dict[str, Any]) -> dict[str, Any]:
    # The name must be unique in the whole table. ovn-nbctl finds rows by this format.
    return {"name": f"{port['name']}-{chassis['chassis_name']}"}


def _has_delegated_prefix(row: Mapping[str, Any]) -> bool:
    return bool(row["options"].get("prefix") == "true")


def _check_router_port(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    row = {**(current or {}), **desired, **children}
    kept = {} if desired.get("options") == {} else (current or {}).get("options", {})
    if _has_delegated_prefix({"options": {**kept, **desired.get("options", {})}}):
        desired.pop("ipv6_prefix", None)
    if row.get("gateway_chassis") and row.get("ha_chassis_group"):
        raise InvalidRow(
            "gateway_chassis and ha_chassis_group: OVN uses only one of them", remedy='clear the other, with [] or ""'
        )


def router_address(text: str) -> str:
    if text.startswith("0.0.0.0/"):
        raise ValueError(f'"{text}" is not an address of a router; OVN ignores it')
    return syntax.interface(text)


LOGICAL_ROUTER_PORT = Entity(
    table="Logical_Router_Port",
    identity=("name",),
    unique=True,
    parents=(Parent("router", "Logical_Router", "ports"),),
    columns=(
        Column("name", check=syntax.non_empty),
        Column("mac", check=syntax.mac, required=True),
        Column("networks", "list", check=router_address, optional_since="25.03"),
        Column("peer"),
        Column("enabled", "bool", empty=True),
        Column("options", "dict", daemon_keys=frozenset({"interconn-tr"}), keys=ROUTER_PORT),
        Column("ipv6_ra_configs", "dict", keys=ROUTER_ADVERTISEMENT),
        Column("ipv6_prefix", "list", check=syntax.cidr, derived=_has_delegated_prefix),
        Column("ha_chassis_group", ref=Ref("HA_Chassis_Group")),
        Column("dhcp_relay", ref=Ref("DHCP_Relay"), since="24.09"),
        EXTERNAL_IDS,
    ),
    children=(Child("gateway_chassis", GATEWAY_CHASSIS, derive=_name_gateway_chassis),),
    prepare=_check_router_port,
    foreign=(Foreign("options", "interconn-tr"),),
)
