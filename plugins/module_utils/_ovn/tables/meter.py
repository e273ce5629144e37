# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Meter: rate limits."""

from __future__ import annotations

from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Child, Column, Entity

METER_BAND = Entity(
    table="Meter_Band",
    identity=(),
    columns=(
        Column("rate", "int", required=True),
        Column("burst_size", "int"),
        Column("action", choices=("drop",)),
        EXTERNAL_IDS,
    ),
)


def _drop(meter: dict[str, Any], band: dict[str, Any]) -> dict[str, Any]:
    # the only action that OVN has, so the option can be omitted
    return {"action": "drop"}


METER = Entity(
    table="Meter",
    identity=("name",),
    unique=True,
    columns=(
        Column("name", check=syntax.meter_name),
        Column("unit", choices=("kbps", "pktps"), required=True),
        Column("fair", "bool", empty=False),
        EXTERNAL_IDS,
    ),
    children=(Child("bands", METER_BAND, derive=_drop),),
)
