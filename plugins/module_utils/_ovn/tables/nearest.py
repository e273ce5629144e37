# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Suggest the existing name that a user probably meant."""

from __future__ import annotations

import difflib
from collections.abc import Iterable


def hint(name: str, existing: Iterable[str]) -> str:
    """Return the end of a message about the name of a row that does not exist."""
    alike = [other for other in existing if abs(len(other) - len(name)) <= 2]  # there can be 100,000 names
    near = difflib.get_close_matches(name, alike, 1)
    return f'; did you mean "{near[0]}"?' if near else "; create it, or check the spelling"
