# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NB_Global."""

from __future__ import annotations

from .columns import EXTERNAL_IDS
from .declare import Column, Entity
from .service_keys import GLOBAL

NB_GLOBAL = Entity(
    table="NB_Global",
    identity=(),
    columns=(
        Column("name"),
        Column(
            "options",
            "dict",
            daemon_keys=frozenset({"max_tunid", "northd_internal_version"}),
            # Without them, ovn-northd would choose new ones, and all MAC addresses that it has assigned would change.
            kept_keys=frozenset({"mac_prefix", "svc_monitor_mac", "svc_monitor_mac_dst"}),
            keys=GLOBAL,
        ),
        Column("ipsec", "bool"),
        EXTERNAL_IDS,
    ),
)
