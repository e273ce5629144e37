# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The syntax tree of a match."""

from __future__ import annotations

from typing import NamedTuple, Optional, Union

from .fields import Field
from .lexer import NumberToken


class Name(NamedTuple):
    """An address set or port group. `kind` is the sign that precedes its name."""

    kind: str
    name: str


Constant = Union[NumberToken, str, Name]
_OPPOSITE = {"==": "!=", "!=": "==", "<": ">=", "<=": ">", ">": "<=", ">=": "<"}


class Cmp(NamedTuple):
    """A comparison of a field, or of bits of it, with constants.

    It must be true for one constant; for `!=`, for all.
    """

    field: Field
    low: int
    bits: int
    relation: str
    constants: tuple[Constant, ...]

    def relation_if(self, positive: bool) -> str:
        """Return the relation that must be true if the comparison must be true, or if it must be false."""
        return self.relation if positive else _OPPOSITE[self.relation]

    def truth(self, relation: str) -> Optional[bool]:
        """Return whether the predicate that is compared must be true; `None` if this depends on several values."""
        value = self.constants[0]
        if len(self.constants) > 1 or not isinstance(value, NumberToken) or value.mask is not None:
            return None
        return bool(value.value & 1) is (relation == "==")


class Not(NamedTuple):
    """A negation."""

    node: Node


class And(NamedTuple):
    """Terms joined by `&&`."""

    nodes: list[Node]


class Or(NamedTuple):
    """Terms joined by `||`."""

    nodes: list[Node]


class Truth(NamedTuple):
    """`1` or `0`."""

    value: bool


class Resident(NamedTuple):
    """`is_chassis_resident`."""

    port: str


Node = Union[Cmp, Not, And, Or, Truth, Resident]


class Expression(NamedTuple):
    """A valid match, and all comparisons in it."""

    tree: Node
    comparisons: list[Cmp]


def required_terms(node: Node) -> list[Node]:
    """Return the parts of a match that must all be true."""
    if not isinstance(node, And):
        return [node]
    terms = []
    for part in node.nodes:
        terms += required_terms(part)
    return terms
