# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists, numbers and untrusted text in messages."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

FEW = 5
# All control characters except tabs and line breaks, and those that change the text direction.
_CONTROL = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]")


def and_more(number: int) -> str:
    """Return the end of a shortened list."""
    return f"and {number:,} more"


def few(names: Iterable[str], limit: int = FEW) -> str:
    """Join the first names of a long list."""
    listed = list(names)
    shown = ", ".join(listed[:limit])
    if len(listed) > limit:
        return f"{shown} {and_more(len(listed) - limit)}"
    return shown


def few_lines(lines: Sequence[str], limit: int) -> list[str]:
    """Return the first lines of a long list."""
    if len(lines) > limit:
        return [*lines[:limit], and_more(len(lines) - limit)]
    return list(lines)


def counted(number: int, noun: str) -> str:
    """Return a number with its noun."""
    return f"1 {noun}" if number == 1 else f"{number:,} {noun}s"


def printable(text: str) -> str:
    """Replace the characters with which text from a database or host could hide or imitate terminal lines."""
    return _CONTROL.sub("\N{REPLACEMENT CHARACTER}", text)
