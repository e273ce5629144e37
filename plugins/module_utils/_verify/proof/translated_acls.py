# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ACLs under `options:acl_ct_translation`.

Their ports are those that connection tracking saw first, and an untracked packet has none. Only the tags of a logical
flow tell this, and ovn-trace does not read them.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from .actions import REFUSES

TAG = "acl_ct_translation"
REASON = (
    f"with options:{TAG}, ACLs compare the ports of a tracked connection before load balancing, "
    "which only real packets show"
)
_PORTED = re.compile(r"\b(?:tcp|udp|sctp)\b")


def is_uncertain(flow: Mapping[str, Any]) -> bool:
    """Return whether a row of Logical_Flow can let other packets pass than its match says."""
    if flow["tags"].get(TAG) != "true" or not _PORTED.search(flow["match"]):
        return False
    return "after_lb" in flow["external_ids"].get("stage-name", "") or bool(REFUSES.search(flow["actions"]))
