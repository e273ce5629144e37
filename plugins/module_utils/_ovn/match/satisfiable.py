# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out whether any packet can match an expression.

The result errs on one side only: every packet that matches fits one of the ways, but a packet that fits may not match.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Optional

from .fields import FIELDS, OMITTED, Field
from .lexer import NumberToken
from .parser import Parser
from .ranges import Ranges, common, compared, fixed
from .tree import And, Cmp, Constant, Expression, Name, Node, Not, Or, Truth

# One way to match, as the values that fields must have. The keys are:
# - field: bits of the field, as (value, mask).
# - (field, lowest bit, number of bits): the value of these bits, as ascending ranges (lowest, highest).
# - (field, NAMES or PORTS): ports by name or uuid, as (ports, True) for one of these, or (ports, False) for any other.
Way = dict[Any, Any]
NAMES, PORTS = "names", "ports"

MANY = 64  # an expression with more ways counts as matching any packet
ANY: list[Way] = [{}]
NOTHING: list[Way] = []


class Contents(NamedTuple):
    """The known rows that a match can name, by name.

    :param groups: the uuids of the ports in each port group.
    :param ports: the uuid of each port.
    :param sets: the addresses in each address set.
    """

    groups: Mapping[str, frozenset[str]] = {}
    ports: Mapping[str, str] = {}
    sets: Mapping[str, Iterable[NumberToken]] = {}


UNKNOWN = Contents()
_UNKNOWN = (None,)


def ways(expression: Expression, contents: Contents = UNKNOWN, opposite: bool = False) -> list[Way]:
    """Return the ways to match; with `opposite`, the ways not to match."""
    return _ways(expression.tree, True, opposite, contents)


def together(one: Way, other: Way) -> Optional[Way]:
    """Return the way that satisfies both; `None` if they exclude each other."""
    if not one:
        return other
    both = dict(one)
    for key, fact in other.items():
        known = both.get(key)
        if known is None:
            both[key] = fact
        elif known != fact:
            joined: Any
            if isinstance(key, str):
                joined = _bits(known, fact)
            elif len(key) == 3:
                joined = common(known, fact)
            else:
                joined = _ports(known, fact)
            if not joined:
                return None
            both[key] = joined
    return both


def intersection(first: list[Way], second: list[Way]) -> list[Way]:
    """Return the ways to match both of two expressions."""
    combined = []
    for way in first:
        for other in second:
            both = together(way, other)
            if both is not None:
                combined.append(both)
    return combined


def _bits(one: tuple[int, int], other: tuple[int, int]) -> Optional[tuple[int, int]]:
    value, mask = one
    other_value, other_mask = other
    if (value ^ other_value) & mask & other_mask:
        return None
    return value | other_value, mask | other_mask


def _ports(
    one: tuple[frozenset[str], bool], other: tuple[frozenset[str], bool]
) -> Optional[tuple[frozenset[str], bool]]:
    ports, is_among = one
    other_ports, other_is_among = other
    if is_among and other_is_among:
        allowed = ports & other_ports
    elif is_among:
        allowed = ports - other_ports
    elif other_is_among:
        allowed = other_ports - ports
    else:
        return ports | other_ports, False
    return (allowed, True) if allowed else None


def _ways(node: Node, positive: bool, opposite: bool, contents: Contents) -> list[Way]:
    """Return the ways to match a part of the expression.

    :param positive: the part is within an even number of `!`.
    :param opposite: return the ways not to match the whole expression. Unlike packets that match `!(tcp.dst == 80)`,
        such packets need not be TCP.
    """
    straight = positive is not opposite
    if isinstance(node, Cmp):
        return _compared(node, straight, opposite, contents)
    if isinstance(node, Not):
        return _ways(node.node, not positive, opposite, contents)
    if isinstance(node, (And, Or)):
        parts = [_ways(part, positive, opposite, contents) for part in node.nodes]
        return _all(parts) if isinstance(node, And) is straight else _one(parts)
    if isinstance(node, Truth):
        return ANY if node.value is straight else NOTHING
    return ANY


def _one(parts: list[list[Way]]) -> list[Way]:
    if len(parts) == 1:
        return parts[0]
    alternatives = []
    for part in parts:
        alternatives += part
    return ANY if len(alternatives) > MANY else alternatives


def _all(parts: list[list[Way]]) -> list[Way]:
    parts = [part for part in parts if part is not ANY]
    if len(parts) < 2:
        return parts[0] if parts else ANY
    parts.sort(key=len)  # parts with few ways first, which keeps the number of combinations low
    combined = parts[0]
    for part in parts[1:]:
        if len(combined) * len(part) > MANY * MANY:
            continue
        combined = intersection(combined, part)
        if not combined:
            break
    return combined


def _compared(cmp: Cmp, straight: bool, opposite: bool, contents: Contents) -> list[Way]:
    relation = cmp.relation_if(straight)
    field = cmp.field
    if field.predicate:
        truth = cmp.truth(relation)
        return ANY if truth is None else _expanded(field, truth)
    if not field.width:
        return _among(cmp, relation == "==", contents)
    numbers: list[Optional[NumberToken]] = []
    for constant in cmp.constants:
        numbers += _numbers(constant, contents)
    if relation == "!=" and not any(numbers):
        return ANY  # comparing with an empty set is true for every packet
    if field.name in OMITTED:
        values = NOTHING if opposite else ANY
    else:
        values = _measured(cmp, relation, numbers)
    if not field.needs:
        return values
    if opposite:
        return _one([values, _needed(field, False)])
    return _all([values, _needed(field, True)])


def _among(cmp: Cmp, among: bool, contents: Contents) -> list[Way]:
    """Return the ways to match a port field that must be one of the given ports or, if not `among`, any other."""
    names = frozenset(constant for constant in cmp.constants if isinstance(constant, str))
    groups = [constant.name for constant in cmp.constants if isinstance(constant, Name)]
    way: Way = {}
    if names and not (among and groups):
        way[cmp.field.name, NAMES] = names, among
    known = _known_ports(names, groups, contents)
    all_known = len(known) == len(groups) + len(names)
    # If the port must be one of them, an unknown one can be any port. If it must be another, each known one counts.
    if known and (all_known or not among):
        ports = known[0] if len(known) == 1 else frozenset().union(*known)
        if among and not ports:
            return NOTHING
        way[cmp.field.name, PORTS] = ports, among
    return [way] if way else ANY


def _known_ports(names: Iterable[str], groups: Iterable[str], contents: Contents) -> list[frozenset[str]]:
    """Return the uuids of the ports for each known port group and port."""
    known = [contents.groups[group] for group in groups if group in contents.groups]
    for name in names:
        if name in contents.ports:
            known.append(frozenset([contents.ports[name]]))
    return known


def _numbers(constant: Constant, contents: Contents) -> Iterable[Optional[NumberToken]]:
    """Return a constant, or the addresses of an address set; `None` for an unknown set."""
    if isinstance(constant, Name):
        return contents.sets.get(constant.name, _UNKNOWN)
    # The parser allows a text only for the fields of ports, which have no numbers.
    return (constant,)  # type: ignore[return-value]


def _measured(cmp: Cmp, relation: str, numbers: list[Optional[NumberToken]]) -> list[Way]:
    """Return the ways to match a comparison of a numeric field, or of some bits of it."""
    if None in numbers and relation != "!=":
        return ANY
    if len(numbers) > 1 and relation not in ("==", "!="):
        return ANY
    place = cmp.low + cmp.field.low
    root = cmp.field.root or cmp.field.name
    whole = (1 << cmp.bits) - 1
    given: list[tuple[int, int]] = []
    parts: list[list[Way]] = []
    for number in filter(None, numbers):
        mask = whole if number.mask is None else number.mask & whole
        value = number.value & mask
        rest = whole ^ mask
        if not rest & (rest + 1):  # the mask is a prefix
            given.append((value, value | rest))
        elif relation == "==":
            parts.append([{root: (value << place, mask << place)}])
        else:  # one of the bits differs
            bits = [1 << bit for bit in range(cmp.bits) if mask >> bit & 1]
            parts.append([{root: ((value & bit ^ bit) << place, bit << place)} for bit in bits])
    if given:
        parts.append(_in_ranges(root, place, cmp.bits, compared(relation, given, whole)))
    return _all(parts) if relation == "!=" else _one(parts)


def _in_ranges(root: str, place: int, bits: int, ranges: Ranges) -> list[Way]:
    """Return the ways for the bits of a field from `place` on to have a value in one of the ranges."""
    if not ranges:
        return NOTHING
    way: Way = {(root, place, bits): ranges}
    mask = fixed(ranges, (1 << bits) - 1)
    if mask:
        way[root] = (ranges[0][0] & mask) << place, mask << place
    return [way]


_expansions: dict[tuple[str, bool], list[Way]] = {}


def _expanded(field: Field, positive: bool) -> list[Way]:
    """Return the ways to match a predicate, or not to match it."""
    key = (field.name, positive)
    expansion = _expansions.get(key)
    if expansion is None:
        expansion = _expansions[key] = ways(Parser(field.predicate).parse(), opposite=not positive)
    return expansion


def _needed(field: Field, positive: bool) -> list[Way]:
    """Return the ways for a packet to have a field, or not to have it."""
    needed = FIELDS[field.needs]
    if needed.predicate:
        return _expanded(needed, positive)
    bit = 1 << needed.low  # ct.trk
    return [{needed.root: (bit if positive else 0, bit)}]
