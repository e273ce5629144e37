# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The declarations of tables that also contain map keys or rows of other programs."""

from __future__ import annotations

from collections.abc import Mapping

from .address_set import ADDRESS_SET
from .declare import Entity
from .logical_router import LOGICAL_ROUTER
from .logical_router_port import LOGICAL_ROUTER_PORT
from .logical_router_static_route import LOGICAL_ROUTER_STATIC_ROUTE
from .logical_switch import LOGICAL_SWITCH
from .logical_switch_port import LOGICAL_SWITCH_PORT
from .nb_global import NB_GLOBAL

_SHARED = (
    NB_GLOBAL,
    LOGICAL_SWITCH,
    LOGICAL_SWITCH_PORT,
    LOGICAL_ROUTER,
    LOGICAL_ROUTER_PORT,
    LOGICAL_ROUTER_STATIC_ROUTE,
    ADDRESS_SET,
)
SHARED: Mapping[tuple[str, str], Entity] = {(entity.database, entity.table): entity for entity in _SHARED}
