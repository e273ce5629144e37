# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Network_Function: an appliance, such as a firewall, to which OVN redirects traffic."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS, OPTIONS
from .declare import Child, Children, Column, Entity, InvalidRow, Ref
from .service_keys import HEALTH_CHECK

NETWORK_FUNCTION_HEALTH_CHECK = Entity(
    table="Network_Function_Health_Check",
    identity=(),  # there is at most one, and its name can change
    since="26.03",
    columns=(Column("name", check=syntax.non_empty), replace(OPTIONS, keys=HEALTH_CHECK), EXTERNAL_IDS),
)


def _check_function(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    if any(check.get("name") == "" for check in children.get("health_check", [])):
        raise InvalidRow(
            "name: must not be empty", option="health_check", remedy="remove it to use the name of the network function"
        )


def _name_health_check(function: dict[str, Any], check: dict[str, Any]) -> dict[str, Any]:
    return {} if "name" in check else {"name": function["name"]}


NETWORK_FUNCTION = Entity(
    table="Network_Function",
    identity=("name",),
    unique=True,
    since="26.03",
    columns=(
        Column("name", check=syntax.non_empty),
        Column("id", "int", required=True),
        Column("inport", ref=Ref("Logical_Switch_Port"), required=True),
        Column("outport", ref=Ref("Logical_Switch_Port"), optional_since="26.09"),
        EXTERNAL_IDS,
    ),
    children=(Child("health_check", NETWORK_FUNCTION_HEALTH_CHECK, single=True, derive=_name_health_check),),
    prepare=_check_function,
)
