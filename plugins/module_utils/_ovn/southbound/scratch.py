# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize a scratch site: databases and ovn-northd on one machine, without chassis."""

from __future__ import annotations

from ..._base.ovsdb.client import Client, Select
from ..marks import SCRATCH

SCRATCH_MARK = ["map", [[SCRATCH, "true"]]]  # in the external_ids of SB_Global


def is_scratch_site(southbound: Client) -> bool:
    """Whether a Southbound belongs to a scratch site."""
    (rows,) = southbound.select(Select("SB_Global", (("external_ids", "includes", SCRATCH_MARK),), ("_uuid",)))
    return bool(rows)
