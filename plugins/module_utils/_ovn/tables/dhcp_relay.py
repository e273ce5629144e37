# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""DHCP_Relay."""

from __future__ import annotations

from . import syntax
from .columns import EXTERNAL_IDS, OPTIONS
from .declare import Column, Entity

DHCP_RELAY = Entity(
    table="DHCP_Relay",
    identity=("name",),
    since="24.09",
    columns=(
        Column("name", check=syntax.non_empty),
        # A single address, despite the column's name. Without it, ovn-northd crashes when a router port uses the relay.
        Column("servers", check=syntax.ipv4, required=True),
        OPTIONS,
        EXTERNAL_IDS,
    ),
)
