# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Network_Function_Group."""

from __future__ import annotations

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Column, Entity, Ref

NETWORK_FUNCTION_GROUP = Entity(
    table="Network_Function_Group",
    identity=("name",),
    unique=True,
    since="26.03",
    columns=(
        Column("name", check=syntax.non_empty),
        Column("id", "int", required=True),
        Column("mode", choices=("inline", "vtap"), later={"vtap": "26.09"}, required=True),
        Column("network_function", "list", ref=Ref("Network_Function")),
        Column("fallback", choices=("fail-open", "fail-close"), empty="fail-close"),
        EXTERNAL_IDS,
    ),
)
