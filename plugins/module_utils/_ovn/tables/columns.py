# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Columns that many tables have."""

from __future__ import annotations

from .declare import Column

# Keys of external_ids, which remain when a task clears the map:
OWNER_KEY = "northbound.ovn:owner"  # the topology document that created the row
# the original priority of a gateway while a chassis is drained, and the pool of a port while the port is
DRAIN_KEY = "northbound.ovn:drain"
POOL_GROUPS_KEY = (
    "northbound.ovn:pool_groups"  # the port groups that its pool has put a port in; spaces separate the names
)
JOURNAL_KEY = "northbound.ovn:journal"  # in NB_Global, the prefix of the keys that record the changes by documents
EXTERNAL_IDS = Column("external_ids", "dict", kept_keys=frozenset({OWNER_KEY, DRAIN_KEY, POOL_GROUPS_KEY, JOURNAL_KEY}))
OPTIONS = Column("options", "dict")
OTHER_CONFIG = Column("other_config", "dict")
