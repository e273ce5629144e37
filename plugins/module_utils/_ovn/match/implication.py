# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prove that one match is narrower than another."""

from __future__ import annotations

from .check import MatchError, check
from .satisfiable import intersection, ways
from .tree import And, Node


def implies(narrow: str, wide: str) -> bool:
    """Whether each packet that matches `narrow` also matches `wide`; false if that is unknown."""
    try:
        first, second = check(narrow), check(wide)
    except MatchError:
        return False
    if not first or not second:
        return False
    matching = ways(first)
    # Equal terms decide for port groups and address sets, whose members are unknown.
    own_terms = set(map(repr, _terms(first.tree)))
    for term in _terms(second.tree):
        if repr(term) in own_terms:
            continue
        if intersection(matching, ways(second._replace(tree=term), opposite=True)):
            return False
    return True


def _terms(node: Node) -> list[Node]:
    return list(node.nodes) if isinstance(node, And) else [node]
