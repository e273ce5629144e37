# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which packets a logical flow can match, and which it certainly matches.

The two differ if the match depends on something unknown.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import NamedTuple, Optional

from ..._ovn.match.check import check
from ..._ovn.match.fields import OMITTED
from ..._ovn.match.lexer import IPV4, IPV6, MAC, NumberToken
from ..._ovn.match.tree import And, Cmp, Expression, Name, Node, Not, Or, Truth
from .bdd import ALL, NOTHING, Sets
from .header import IN, OUT, PORT, Bits, Header, place

Pair = tuple[int, int]  # the packets that can match, and those that certainly match
MAYBE: Pair = (ALL, NOTHING)
_WIDTHS = {MAC: 48, IPV4: 32, IPV6: 128}
GROUP = "_MC_"  # the beginning of the names of multicast groups


@lru_cache(maxsize=100_000)
def parsed(match: str) -> Optional[Expression]:
    """Return a match; `None` if it contains template variables, or if only other releases of OVN can parse it."""
    try:
        return check(match)
    except ValueError:
        return None


@lru_cache(maxsize=100_000)
def compared_fields(match: str) -> frozenset[tuple[str, int, int]]:
    """Return the root, the lowest bit and the number of bits of each field that a match compares."""
    expression = parsed(match)
    if not expression:
        return frozenset()
    fields: set[tuple[str, int, int]] = set()
    for field, low, bits in {(cmp.field, cmp.low, cmp.bits) for cmp in expression.comparisons}:
        if field.predicate:
            fields |= compared_fields(field.predicate)
        else:
            fields.add((*place(field, low), bits or PORT))
        if field.needs:
            fields |= compared_fields(field.needs)
    return frozenset(fields)


class PortNumbers:
    """The numbers of ports by name. As in OVN, the empty name and `none` are 0."""

    def __init__(self, names: Iterable[str]) -> None:
        self._numbers = {"": 0, "none": 0}
        for name in names:
            self.number(name)

    def number(self, name: str) -> int:
        """Return the number of a port."""
        return self._numbers.setdefault(name, len(self._numbers))

    def name(self, number: int) -> str:
        """Return the name of the port with a number."""
        return list(self._numbers)[number]


class Crossing(NamedTuple):
    """How packets get from the ingress pipeline of a switch to its egress pipeline on another chassis.

    :param bound: the ports that are on one chassis, and `by_chassis` those whose chassis is known.
    :param at_receiver: the ports whose packets never change the chassis.
    :param localnets: the ports that can take the place of the sender.
    """

    bound: set[str]
    at_receiver: set[str]
    by_chassis: dict[str, list[str]]
    localnets: set[str]
    has_vxlan: bool


class Conditions:
    """The evaluation of matches.

    :param groups: the names of the ports in each port group, by datapath.
    :param addresses: the addresses in each address set.
    """

    def __init__(
        self,
        sets: Sets,
        ports: PortNumbers,
        groups: Mapping[str, Mapping[str, Iterable[str]]],
        addresses: Mapping[str, Iterable[NumberToken]],
    ) -> None:
        self.datapath = ""  # the datapath whose flows are evaluated
        self.crossing: Optional[Crossing] = None  # before their table, if it matters there
        self._crossed: dict[tuple[str, Bits, Bits], Pair] = {}
        self._sets = sets
        self._ports = ports
        self._groups = groups
        self._addresses = addresses
        self._known_widths: dict[str, set[Optional[int]]] = {}  # of the addresses in each set
        self._known: dict[tuple[Bits, tuple[object, ...]], Pair] = {}

    def of(self, match: str, header: Header, among: int = ALL) -> Pair:
        """Return the packets among the given ones that match."""
        expression = parsed(match)
        if not expression:
            return among, NOTHING
        if any(map(self._lacks_address_set, expression.comparisons)):
            return NOTHING, NOTHING
        possible, certain = self._node(expression.tree, True, header, among)
        return possible, NOTHING if any(map(self._is_rejected, expression.comparisons)) else certain

    def _lacks_address_set(self, cmp: Cmp) -> bool:
        """Return whether a comparison names an address set that does not exist. No chassis can parse such a flow."""
        names = [constant.name for constant in cmp.constants if isinstance(constant, Name)]
        return bool(cmp.field.width) and any(name not in self._addresses for name in names)

    def _is_rejected(self, cmp: Cmp) -> bool:
        """Return whether a comparison names a port group that is missing, or a set of another type.

        OVN then skips the whole flow, with its other alternatives.
        """
        names = [constant.name for constant in cmp.constants if isinstance(constant, Name)]
        if not cmp.field.width:
            return any(name not in self._groups.get(self.datapath, {}) for name in names)
        return any(self._widths(name) - {cmp.field.width} for name in names)

    def _widths(self, name: str) -> set[Optional[int]]:
        if name not in self._known_widths:
            self._known_widths[name] = {_WIDTHS.get(address.format) for address in self._addresses[name]}
        return self._known_widths[name]

    def _node(self, node: Node, positive: bool, header: Header, among: int = ALL) -> Pair:
        if isinstance(node, Cmp):
            return self._within(self._compared(node, positive, header), among)
        if isinstance(node, Not):
            return self._node(node.node, not positive, header, among)
        if isinstance(node, (And, Or)):
            both = isinstance(node, And) is positive
            matching: Pair = (among, among) if both else (NOTHING, NOTHING)
            for part in node.nodes:
                matching = self._joined(
                    matching, self._node(part, positive, header, matching[0] if both else ALL), both
                )
                if both and matching[0] == NOTHING:
                    break
            return matching if both else self._within(matching, among)
        if isinstance(node, Truth):
            return (among, among) if node.value is positive else (NOTHING, NOTHING)
        return among, NOTHING  # is_chassis_resident

    def _within(self, matching: Pair, among: int) -> Pair:
        return matching if among == ALL else (self._sets.both(matching[0], among), self._sets.both(matching[1], among))

    def _joined(self, one: Pair, other: Pair, both: bool) -> Pair:
        join = self._sets.both if both else self._sets.either
        return join(one[0], other[0]), join(one[1], other[1])

    def _compared(self, cmp: Cmp, positive: bool, header: Header) -> Pair:
        relation = cmp.relation_if(positive)
        field = cmp.field
        if field.predicate:
            truth = cmp.truth(relation)
            if truth is None:
                return MAYBE
            matching = self._predicate(field.predicate, header)
            return matching if truth else _opposite(matching)
        if field.name in OMITTED:
            return self._predicate(field.needs, header)
        root, low = place(field, cmp.low)
        bits = header.read(root, low, cmp.bits or PORT)
        datapath = None if field.width else self.datapath  # each has its own port groups
        key = (bits, (relation, *cmp.constants, datapath))
        known = self._known.get(key)
        if known is None:
            known = self._measured(bits, relation, cmp) if field.width else self.named(bits, relation, cmp.constants)
            self._known[key] = known
        if root == IN and self.crossing and known != MAYBE:
            return self._sender(self.crossing, cmp, header, known)
        if not field.needs:
            return known
        if relation == "!=" and all(map(self._is_empty_set, cmp.constants)):
            return known  # comparing with an empty address set is true for every packet
        return self._joined(known, self._predicate(field.needs, header), True)

    def _sender(self, crossing: Crossing, cmp: Cmp, header: Header, local: Pair) -> Pair:
        """Compare `inport` of packets that can come from another chassis. OVN only allows a test for equality.

        :param local: the result within one chassis.
        """
        sets = self._sets
        can_local, must_local = local
        can_remote, must_remote = self._remote_sender(crossing, cmp, header)
        can_cross, must_cross = self._crossing_packets(crossing, header)
        can = sets.either(sets.without(can_local, must_cross), sets.both(can_remote, can_cross))
        can_fail_remotely = sets.without(can_cross, must_remote)
        return can, sets.without(sets.either(must_local, must_cross), can_fail_remotely)

    def _remote_sender(self, crossing: Crossing, cmp: Cmp, header: Header) -> Pair:
        """Compare `inport` on another chassis than that of the sender."""
        names: set[str] = set()
        for constant in cmp.constants:
            if isinstance(constant, Name):
                names |= set(self._groups[self.datapath][constant.name]) - crossing.bound
            else:
                names.add(str(constant))
        can, must = self.named(header.read(IN, 0, PORT), "==", names)
        if crossing.localnets & names:
            can = ALL
        if crossing.has_vxlan or crossing.localnets - names:
            must = NOTHING
        return can, must

    def _crossing_packets(self, crossing: Crossing, header: Header) -> Pair:
        """Return the packets that can have changed the chassis, and those that certainly have."""
        sets = self._sets
        sender = header.read(IN, 0, PORT)
        receiver = header.read(OUT, 0, PORT)
        key = (self.datapath, sender, receiver)
        if key not in self._crossed:
            staying = self._at(sender, crossing.at_receiver)
            placed = []
            for ports in crossing.by_chassis.values():
                staying = sets.either(staying, sets.both(self._at(sender, ports), self._at(receiver, ports)))
                placed += ports
            to_bound, _certain = self.named(receiver, "==", crossing.bound)
            between_placed = sets.both(self._at(sender, placed), self._at(receiver, placed))
            self._crossed[key] = sets.without(to_bound, staying), sets.without(between_placed, staying)
        return self._crossed[key]

    def _at(self, bits: Bits, names: Iterable[str]) -> int:
        _possible, certain = self.named(bits, "==", names)
        return certain

    def _is_empty_set(self, constant: object) -> bool:
        return isinstance(constant, Name) and constant.name in self._addresses and not self._addresses[constant.name]

    def _predicate(self, text: str, header: Header) -> Pair:
        known = header.predicates.get(text)
        if known is None:
            known = header.predicates[text] = self.of(text, header)
        return known

    def row(self, match: str, header: Header) -> Optional[dict[int, int]]:
        """Return the only values of bits with which packets match, if the match is that simple."""
        expression = parsed(match)
        if not expression:
            return None
        tree = expression.tree
        values: dict[int, int] = {}
        for node in tree.nodes if isinstance(tree, And) else (tree,):
            if not isinstance(node, Cmp) or not self._add_equality(values, node, header):
                return None
        return values

    def _add_equality(self, values: dict[int, int], cmp: Cmp, header: Header) -> bool:
        """Add the values of bits that a comparison requires. Return false if it is not that simple."""
        field = cmp.field
        if cmp.relation != "==" or len(cmp.constants) != 1 or field.predicate or field.name in OMITTED:
            return False
        constant = cmp.constants[0]
        if isinstance(constant, Name) or (field.name == IN and self.crossing):
            return False
        if field.needs and self._predicate(field.needs, header) != (ALL, ALL):
            return False
        if isinstance(constant, NumberToken):
            value = constant.value
            mask = constant.mask
        else:
            value = self._ports.number(constant)
            mask = None
        root, low = place(field, cmp.low)
        for position, bit in enumerate(header.read(root, low, cmp.bits or PORT)):
            wanted = value >> position & 1
            if (mask is None or mask >> position & 1) and (bit < 2 or values.setdefault(bit, wanted) != wanted):
                return False
        return True

    def named(self, bits: Bits, relation: str, constants: Iterable[object]) -> Pair:
        """Compare a port with names and port groups."""
        names: set[str] = set()
        for constant in constants:
            if isinstance(constant, Name):
                members = self._groups.get(self.datapath, {}).get(constant.name)
                if members is None:  # OVN skips a flow with a port group that has no port in its datapath
                    return MAYBE
                names.update(members)
            elif str(constant).startswith(GROUP):
                return MAYBE
            else:
                names.add(str(constant))
        matching = self.equal(bits, ((self._ports.number(name), None) for name in names))
        return matching if relation == "==" else _opposite(matching)

    def equal(self, bits: Bits, numbers: Iterable[tuple[int, Optional[int]]]) -> Pair:
        """Return the packets whose field has one of the values, each with a mask or `None`."""
        can = []
        must = []
        for value, mask in numbers:
            tests: dict[int, int] = {}
            certain = True
            for position, bit in enumerate(bits):
                if mask is not None and not mask >> position & 1:
                    continue
                wanted = value >> position & 1
                if bit < 0:
                    certain = False
                elif tests.setdefault(bit, wanted) != wanted or (bit < 2 and bit != wanted):
                    break
            else:
                packets = self._sets.where({bit: wanted for bit, wanted in tests.items() if bit > 1})
                can.append(packets)
                if certain:
                    must.append(packets)
        every = self._sets.any_of(can)
        return every, every if len(must) == len(can) else self._sets.any_of(must)

    def _measured(self, bits: Bits, relation: str, cmp: Cmp) -> Pair:
        numbers: list[NumberToken] = []
        for constant in cmp.constants:
            if isinstance(constant, Name):
                if self._widths(constant.name) - {cmp.field.width}:
                    return MAYBE
                numbers += self._addresses[constant.name]
            elif isinstance(constant, NumberToken):
                numbers.append(constant)
        if relation in ("==", "!="):
            matching = self.equal(bits, ((number.value, number.mask) for number in numbers))
            return matching if relation == "==" else _opposite(matching)
        if len(numbers) != 1 or numbers[0].mask is not None:
            return MAYBE
        value = numbers[0].value - (relation in ("<", ">="))
        below = self._below(bits, value)
        return below if relation in ("<", "<=") else _opposite(below)

    def _below(self, bits: Bits, value: int) -> Pair:
        """Compare a field with a number."""
        if value < 0:
            return NOTHING, NOTHING
        if all(bit > 1 for bit in bits) and list(bits) == sorted(bits, reverse=True):
            packets = self._sets.below(list(bits), value)
            return packets, packets
        if any(bit not in (0, 1) for bit in bits):
            return MAYBE
        smaller = sum(bit << position for position, bit in enumerate(bits)) <= value
        return (ALL, ALL) if smaller else (NOTHING, NOTHING)


def _opposite(pair: Pair) -> Pair:
    return pair[1] ^ 1, pair[0] ^ 1
