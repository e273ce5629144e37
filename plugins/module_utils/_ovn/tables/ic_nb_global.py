# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""IC_NB_Global, the settings of the Interconnection Northbound."""

from __future__ import annotations

from .columns import EXTERNAL_IDS
from .declare import Column, Entity
from .service_keys import IC_GLOBAL

IC_NB_GLOBAL = Entity(
    database="OVN_IC_Northbound",
    table="IC_NB_Global",
    identity=(),
    columns=(Column("options", "dict", keys=IC_GLOBAL), EXTERNAL_IDS),
)
