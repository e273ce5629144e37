# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Join the plans of several databases into one."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

# Messages and steps form one list for all databases.
_LISTS = ("refusals", "warnings", "notes", "losses", "order")


def together(parts: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Join the plans. Messages and steps are in one list; all other parts are by database."""
    whole: dict[str, Any] = {}
    for database, part in parts.items():
        for what, found in part.items():
            if what in _LISTS:
                whole.setdefault(what, []).extend(found)
            else:
                whole.setdefault(what, {}).update({database: found} if found is not None else {})
    return whole
