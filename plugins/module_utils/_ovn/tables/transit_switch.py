# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Transit_Switch and its ports."""

from __future__ import annotations

from . import syntax
from .columns import EXTERNAL_IDS, OTHER_CONFIG
from .declare import Child, Column, Entity

TRANSIT_SWITCH_PORT = Entity(
    database="OVN_IC_Northbound",
    table="Transit_Switch_Port",
    since="26.09",
    identity=("name",),
    unique=True,
    columns=(
        Column("name", check=syntax.non_empty),
        Column("type", choices=("", "router")),
        Column("addresses", "list", check=syntax.port_addresses),
        Column("peer"),
        Column("chassis"),
        OTHER_CONFIG,
        EXTERNAL_IDS,
    ),
)

TRANSIT_SWITCH = Entity(
    database="OVN_IC_Northbound",
    table="Transit_Switch",
    identity=("name",),
    unique=True,
    columns=(Column("name", check=syntax.non_empty), OTHER_CONFIG, EXTERNAL_IDS),
    children=(Child("ports", TRANSIT_SWITCH_PORT, since="26.09"),),
)
