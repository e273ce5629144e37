# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load_Balancer_Group."""

from __future__ import annotations

from . import syntax
from .declare import Column, Entity, Ref

LOAD_BALANCER_GROUP = Entity(
    table="Load_Balancer_Group",
    identity=("name",),
    unique=True,
    columns=(
        Column("name", check=syntax.non_empty),
        Column("load_balancer", "list", ref=Ref("Load_Balancer")),
    ),
)
