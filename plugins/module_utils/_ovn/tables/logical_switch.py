# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logical_Switch."""

from __future__ import annotations

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Column, Entity, Foreign, Ref
from .switch_keys import SWITCH

LOGICAL_SWITCH = Entity(
    table="Logical_Switch",
    identity=("name",),
    columns=(
        Column("name", check=syntax.non_empty),
        Column("other_config", "dict", daemon_keys=frozenset({"interconn-ts", "ic-vxlan_mode"}), keys=SWITCH),
        Column("load_balancer_group", "list", ref=Ref("Load_Balancer_Group")),
        Column("copp", ref=Ref("Copp")),
        EXTERNAL_IDS,
    ),
    foreign=(Foreign("other_config", "interconn-ts", keys=frozenset({"requested-tnl-key"})),),
)
