# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Port_Group."""

from __future__ import annotations

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Column, Entity, Ref

PORT_GROUP = Entity(
    table="Port_Group",
    identity=("name",),
    unique=True,
    columns=(
        Column("name", check=syntax.set_name),
        Column("ports", "list", ref=Ref("Logical_Switch_Port")),
        EXTERNAL_IDS,
    ),
)
