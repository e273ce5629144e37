# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of modules that check match expressions.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from .._ovn.match.acl_terms import CHECKS

if TYPE_CHECKING:
    from .._ovn.match.task import Matches

MATCH_SPEC: dict[str, Any] = {"check_match": {"type": "bool", "default": True}}
# for modules of ACLs
REFUSE_SPEC: dict[str, Any] = {"refuse": {"type": "list", "elements": "str", "choices": list(CHECKS), "default": []}}


def checked_matches(params: dict[str, Any]) -> Matches | None:
    """Return the checks for a task's match expressions; `None` if it disables them or removes the row."""
    if not params.get("check_match") or params.get("state") == "absent":
        return None
    from .._ovn.match.task import Matches

    return Matches()
