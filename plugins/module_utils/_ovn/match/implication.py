# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prove that one match is narrower than another."""

from __future__ import annotations

from collections.abc import Hashable
from functools import cache
from typing import NamedTuple, Optional

from .check import MatchError, check
from .normal_form import normal_term
from .satisfiable import Way, intersection, ways
from .tree import required_terms


class _Match(NamedTuple):
    """The ways to match an expression, and for each of its `&&` terms, the ways not to match that term."""

    matching: list[Way]
    violating: dict[Hashable, list[Way]]


def implies(narrow: str, wide: str) -> bool:
    """Whether each packet that matches `narrow` also matches `wide`; false if that is unknown."""
    first, second = _analyzed(narrow), _analyzed(wide)
    if not first or not second:
        return False
    for term, violating in second.violating.items():
        # Equal terms decide for port groups and address sets, whose members are unknown.
        if term not in first.violating and intersection(first.matching, violating):
            return False
    return True


@cache
def _analyzed(text: str) -> Optional[_Match]:
    try:
        expression = check(text)
    except MatchError:
        return None
    if not expression:
        return None
    violating = {}
    for term in required_terms(expression.tree):
        violating[normal_term(term)] = ways(expression._replace(tree=term), opposite=True)
    return _Match(ways(expression), violating)
