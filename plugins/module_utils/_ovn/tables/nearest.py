# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Suggest the existing name that a user probably meant."""

from __future__ import annotations

import difflib
from collections.abc import Iterable


def nearest(name: str, existing: Iterable[str]) -> str | None:
    """Return the existing name that is most like a misspelled one; `None` if none is similar."""
    alike = [other for other in existing if abs(len(other) - len(name)) <= 2]  # there can be 100,000 names
    matches = difflib.get_close_matches(name, alike, 1)
    return matches[0] if matches else None


def is_typo(name: str, known: str) -> bool:
    """Whether a name differs from a known one by at most one character, or by two swapped ones.

    Case, and the choice between `-` and `_`, do not count.
    """
    one = name.lower().replace("-", "_")
    other = known.lower().replace("-", "_")
    while one and one[:1] == other[:1]:
        one = one[1:]
        other = other[1:]
    is_swapped = one[:2] == other[:2][::-1] and one[2:] == other[2:]
    return is_swapped or one[1:] == other[1:] or one[1:] == other or one == other[1:]


def suggestion(name: str, existing: Iterable[str], create: str = "create it") -> str:
    """Return the remedy for the name of a row that does not exist.

    :param create: how the user can create the row.
    """
    similar = nearest(name, existing)
    if similar is None:
        return f"{create}, or check the spelling"
    return f'did you mean "{similar}"?'


def hint(name: str, existing: Iterable[str], create: str = "create it") -> str:
    """Return the `suggestion` as the end of a message."""
    return f"; {suggestion(name, existing, create)}"
