# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Static_MAC_Binding."""

from __future__ import annotations

from . import syntax
from .declare import Column, Entity

STATIC_MAC_BINDING = Entity(
    table="Static_MAC_Binding",
    since="22.06",
    identity=("logical_port", "ip"),
    unique=True,
    columns=(
        Column("logical_port", check=syntax.non_empty, required=True),
        Column("ip", check=syntax.ip, spellings=True, required=True),
        Column("mac", check=syntax.mac, required=True),
        Column("override_dynamic_mac", "bool"),
    ),
    edits_that_add=("logical_port", "ip"),
)
