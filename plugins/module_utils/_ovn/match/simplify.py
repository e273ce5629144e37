# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Simplify a match of which some terms are known."""

from __future__ import annotations

from collections.abc import Callable
from typing import Optional, Union

from .tree import And, Cmp, Node, Not, Or, Resident, Truth

Term = Union[Cmp, Resident]


def simplified(node: Node, truth_of: Callable[[Term], Optional[bool]]) -> Node:
    """Return what a packet must still match.

    :param truth_of: returns `None` for a term that remains.
    """
    if isinstance(node, Truth):
        return node
    if isinstance(node, Not):
        inner = simplified(node.node, truth_of)
        return Truth(not inner.value) if isinstance(inner, Truth) else Not(inner)
    if isinstance(node, (And, Or)):
        return _joined(node, [simplified(part, truth_of) for part in node.nodes])
    truth = truth_of(node)
    return node if truth is None else Truth(truth)


def _joined(node: And | Or, parts: list[Node]) -> Node:
    deciding = isinstance(node, Or)
    if Truth(deciding) in parts:
        return Truth(deciding)
    remaining: list[Node] = [part for part in parts if not isinstance(part, Truth)]
    if not remaining:
        return Truth(not deciding)
    if len(remaining) == 1:
        return remaining[0]
    return type(node)(remaining)
