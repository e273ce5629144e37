# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The form in which two spellings of one match are equal. Pure."""

from __future__ import annotations

from collections.abc import Hashable, Iterable
from functools import cache
from typing import NamedTuple

from .check import MatchError, check
from .lexer import WRONG, NumberToken, tokens
from .tree import And, Cmp, Constant, Node, Not, Or, Truth

_ALL, _ANY = "&&", "||"


class _Junction(NamedTuple):
    """Two or more terms in any order."""

    operator: str
    terms: frozenset[Hashable]


@cache
def normal_form(text: str) -> Hashable:
    """Return a value that does not depend on spaces, comments, parentheses, order, or the notation of constants.

    A match that cannot be parsed, for example one with template variables, is compared token by token.
    """
    try:
        expression = check(text)
    except MatchError:
        expression = None
    if expression:
        return normal_term(expression.tree)
    lexed = tokens(text)
    if lexed[-1].kind == WRONG:
        return text.strip()
    return tuple((token.kind, token.value) for token in lexed)


def exchanges_values(new: str, old: str) -> bool:
    """Whether two matches differ only in one list of values, of which the new one keeps some and drops others."""
    new_terms, old_terms = _parts(normal_form(new), _ALL), _parts(normal_form(old), _ALL)
    added, dropped = list(new_terms - old_terms), list(old_terms - new_terms)
    if len(added) != 1 or len(dropped) != 1:
        return False
    new_values, old_values = _parts(added[0], _ANY), _parts(dropped[0], _ANY)
    return bool(old_values & new_values and old_values - new_values)


def _parts(term: Hashable, operator: str) -> frozenset[Hashable]:
    if isinstance(term, _Junction) and term.operator == operator:
        return term.terms
    return frozenset([term])


def ends_in_comment(text: str) -> bool:
    """Whether a `//` comment hides the parenthesis that ovn-northd appends to a match, so that OVN skips the rule."""
    return "//" in text and len(tokens(f"{text})")) == len(tokens(text))


def normal_term(node: Node, positive: bool = True) -> Hashable:
    """Return the normal form of a part of a match, or that of its negation."""
    if isinstance(node, Not):
        return normal_term(node.node, not positive)
    if isinstance(node, (And, Or)):
        operator = _ALL if isinstance(node, And) is positive else _ANY
        return _joined(operator, [normal_term(part, positive) for part in node.nodes])
    if isinstance(node, Cmp):
        relation = node.relation_if(positive)
        operator = _ALL if relation == "!=" else _ANY
        return _joined(operator, [_comparison(node, relation, constant) for constant in node.constants])
    if isinstance(node, Truth):
        return node.value is positive
    return node, positive


def _joined(operator: str, parts: Iterable[Hashable]) -> Hashable:
    terms: set[Hashable] = set()
    for part in parts:
        if isinstance(part, _Junction) and part.operator == operator:
            terms.update(part.terms)
        else:
            terms.add(part)
    if len(terms) == 1:
        return terms.pop()
    return _Junction(operator, frozenset(terms))


def _comparison(cmp: Cmp, relation: str, constant: Constant) -> Hashable:
    place = (cmp.field.name, cmp.low, cmp.bits)
    if not isinstance(constant, NumberToken):
        return place, relation, constant
    mask = (1 << cmp.bits) - 1 if constant.mask is None else constant.mask
    if cmp.bits == 1 and mask == 1 and relation == "!=":  # `ct.est` means `ct.est == 1`
        return place, "==", constant.value ^ 1, mask
    return place, relation, constant.value, mask
