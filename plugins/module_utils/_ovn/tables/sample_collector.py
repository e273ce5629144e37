# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sample_Collector, and Sample, which ACLs refer to."""

from __future__ import annotations

from typing import Any

from .columns import EXTERNAL_IDS
from .declare import Children, Column, Entity, InvalidRow, Ref, Similar


def _check_collector(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    if desired.get("probability") == 0:  # ovn-controller would ignore the ACLs that use the collector
        raise InvalidRow(
            "0 must be between 1 and 65535",
            option="probability",
            remedy="to stop sampling, remove the samples from the ACLs",
        )


SAMPLE_COLLECTOR = Entity(
    table="Sample_Collector",
    identity=("id",),
    unique=True,
    since="24.09",
    columns=(
        Column("id", "int"),
        Column("name"),
        Column("set_id", "int", required=True),
        # required, since the schema's default samples no packets
        Column("probability", "int", required=True),
        EXTERNAL_IDS,
    ),
    prepare=_check_collector,
    similar=(Similar(("name",)),),
)

SAMPLE = Entity(
    table="Sample",
    identity=("metadata",),
    unique=True,
    since="24.09",
    columns=(
        Column("metadata", "int"),
        Column("collectors", "list", ref=Ref("Sample_Collector")),
    ),
)
