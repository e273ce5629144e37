# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Transit_Router and its ports."""

from __future__ import annotations

from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS, OTHER_CONFIG
from .declare import Child, Column, Entity

TRANSIT_ROUTER_PORT = Entity(
    database="OVN_IC_Northbound",
    table="Transit_Router_Port",
    since="26.03",
    identity=("name",),
    unique=True,
    columns=(
        Column("name", check=syntax.non_empty),
        Column("mac", check=syntax.mac, required=True),
        Column("networks", "list", check=syntax.interface),
        Column("chassis"),
        OTHER_CONFIG,
    ),
)


def _router_of_port(router: dict[str, Any], port: dict[str, Any]) -> dict[str, Any]:
    # ovn-ic finds the router of a port by this column
    return {"tr_uuid": router["_uuid"]}


TRANSIT_ROUTER = Entity(
    database="OVN_IC_Northbound",
    table="Transit_Router",
    since="26.03",
    identity=("name",),
    unique=True,
    columns=(Column("name", check=syntax.non_empty), OTHER_CONFIG, EXTERNAL_IDS),
    children=(Child("ports", TRANSIT_ROUTER_PORT, since="26.03", derive=_router_of_port),),
)
