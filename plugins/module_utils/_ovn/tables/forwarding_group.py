# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Forwarding_Group."""

from __future__ import annotations

from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Children, Column, Entity, InvalidRow, Parent


def _check_forwarding_group(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    if "child_port" in desired and not all(desired["child_port"] or [""]):
        raise InvalidRow(
            "must not be empty",
            option="child_port",
            remedy="set at least one port, or remove the group with state: absent",
        )


FORWARDING_GROUP = Entity(
    table="Forwarding_Group",
    identity=("name",),
    parents=(Parent("switch", "Logical_Switch", "forwarding_groups"),),
    columns=(
        Column("name", check=syntax.non_empty),
        Column("vip", check=syntax.ipv4, required=True),
        Column("vmac", check=syntax.mac, required=True),
        Column("child_port", "list", check=syntax.quoted),
        Column("liveness", "bool"),
        EXTERNAL_IDS,
    ),
    prepare=_check_forwarding_group,
)
