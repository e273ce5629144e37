# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sampling_App."""

from __future__ import annotations

from typing import Any

from .columns import EXTERNAL_IDS
from .declare import Children, Column, Entity, InvalidRow


def _check_app(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    if desired.get("id") == 255 and desired.get("type", (current or {}).get("type")) == "drop":
        raise InvalidRow("255 must be between 1 and 254 for the type drop", option="id")


SAMPLING_APP = Entity(
    table="Sampling_App",
    identity=("type",),
    unique=True,
    since="24.09",
    columns=(
        Column("type", choices=("drop", "acl-new", "acl-est")),
        Column("id", "int", required=True),
        EXTERNAL_IDS,
    ),
    prepare=_check_app,
)
