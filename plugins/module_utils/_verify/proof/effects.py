# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the actions of a logical flow do to packets.

Every action of ovn-sb(5) is either executed here, known to let no packet continue, or reported, since packets could go
anywhere then.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple, Optional

from ..._base.addresses import split_endpoint
from ..._ovn.match.fields import FIELDS
from ..._ovn.match.lexer import NUMBER, STRING, TEMPLATE, NumberToken, tokens
from .actions import FUNCTIONS, GENERATED, TRACKED, WITHOUT_EFFECT, Action, actions_of
from .bdd import ALL, NOTHING, Sets
from .conditions import Conditions, PortNumbers
from .header import IN, OUT, PORT, UNKNOWN, Header, is_wide, place, row, width
from .security import Security

NEXT, OUTPUT, OUTSIDE, OBSTACLE = "next", "output", "outside", "obstacle"
State = tuple[Header, int]  # a header, and the packets that can have it

_FIELD = re.compile(r"([a-z_][\w.]*)(?:\[(\d+)(?:\.\.(\d+))?\])?")
_CALL = re.compile(r"(\w+)\s*(?:\((.*)\))?", re.DOTALL)
_ASSIGNMENT = re.compile(r"([a-z_][\w.]*(?:\[[\d.]+\])?)\s*(=|<->)\s*(.*)", re.DOTALL)
_NEXT = re.compile(r"next\(pipeline=(\w+), *table=(\d+)\)")
_PORT_NAME = re.compile(r'"(?:[^"\\]|\\.)*":')  # before a backend that only the chassis with this port uses

_ANSWERS = ("icmp.type", "arp.op")  # only OVN's own answers write these fields
_NEW = 1 | 1 << 5  # ct_state: new and tracked
_TRANSLATED = (6, 7)  # ct_state: source or destination translated
# Functions that return how a connection began. Only rules that come before any translation use them, so these are the
# values of the packet.
_FIRST = {"ct_proto()": "ip.proto", "ct_tp_dst()": "tcp.dst", "ct_nw_dst()": "ip4.dst", "ct_ip6_dst()": "ip6.dst"}


class Continuation(NamedTuple):
    """Where some packets continue.

    :param target: NEXT with the pipeline and table, or `None` for the following table; OUTPUT; OUTSIDE for networks
        that OVN does not control; OBSTACLE with an unknown action.
    :param packets: the packets that can have the header, if they match the flow.
    """

    target: tuple[Any, ...]
    header: Header
    packets: int


def field_of(text: str) -> Optional[tuple[str, int, int]]:
    """Return the root, the lowest bit and the number of bits of a field or a part of it; `None` for anything else."""
    match = _FIELD.fullmatch(_FIRST.get(text.strip(), text.strip()))
    field = FIELDS.get(match[1]) if match else None
    if match is None or field is None or field.predicate:
        return None
    low = int(match[2] or 0)
    bits = int(match[3] or match[2]) - low + 1 if match[2] else field.width or PORT
    return (*place(field, low), bits)


def copied_fields(actions: Iterable[Action]) -> Iterator[tuple[str, int, int]]:
    """Return the fields whose values the actions copy to other fields."""
    for action in actions:
        match = _ASSIGNMENT.fullmatch(action.text)
        for side in (match[1], match[3]) if match and match[2] == "<->" else (match[3],) if match else ():
            found = field_of(side)
            if found:
                yield found
        if action.text == "clone":
            yield from copied_fields(action.nested or ())


def jump(text: str) -> Optional[tuple[Optional[str], Optional[int]]]:
    """Return the pipeline and the table to which an action `next` leads, both `None` for the following table; `None`
    for anything else.
    """
    match = _NEXT.fullmatch(text)
    return (match[1], int(match[2])) if match else (None, None) if text == "next" else None


class Effects:
    """Executes actions."""

    def __init__(self, sets: Sets, ports: PortNumbers, conditions: Conditions, security: Security) -> None:
        self._sets, self._ports, self._conditions, self._security = sets, ports, conditions, security
        self._known: dict[tuple[str, Any], list[Continuation]] = {}

    def of(self, text: str, header: Header) -> list[Continuation]:
        """Return where packets with this header continue."""
        key = (text, header.key)
        found = self._known.get(key)
        if found is None:
            found = self._known[key] = list(self._run(actions_of(text), header))
        return found

    def _run(
        self, actions: Iterable[Action], start: Header, taken: frozenset[int] = frozenset()
    ) -> Iterator[Continuation]:
        """Execute actions. `taken` are bits of sets to which the flow refers, besides those of the header."""
        taken |= start.bits
        states: list[State] = [(start, ALL)]
        written: set[int] = set()
        for action in actions:
            following: list[State] = []
            for header, packets in states:
                for target, after, some in self._step(action, header, taken):
                    written |= after.bits - taken
                    left = self._sets.forget(self._sets.both(packets, some), written - after.bits)
                    if left == NOTHING:
                        continue
                    if target is None:
                        following.append((after, left))
                    else:
                        yield Continuation(target, after, left)
            states = following

    def _step(
        self, action: Action, header: Header, taken: frozenset[int]
    ) -> Iterator[tuple[Optional[tuple[Any, ...]], Header, int]]:
        """Execute one action. Packets without a target continue in the next action."""
        text = action.text
        call = _CALL.fullmatch(text)
        name = call[1] if call else ""
        assignment = None if call else _ASSIGNMENT.fullmatch(text)
        if name == "clone":
            yield from self._run(action.nested or (), header, taken)
        elif name in GENERATED or name in WITHOUT_EFFECT:
            pass
        elif name == "next" and (target := jump(text)):
            yield (NEXT, *target), header, ALL
        elif name == "output":
            yield (OUTPUT,), header, ALL
        elif name == "flood_remote":
            yield (OUTSIDE,), header, ALL
        elif name in ("fwd_group", "mirror") and call:
            for token in tokens(call[2].partition("childports")[2] or call[2]):
                if token.kind != STRING:
                    continue
                after, some = self.assign(header, (OUT, 0, PORT), self._ports.number(token.value), taken)
                yield ((OUTPUT,) if name == "fwd_group" else (NEXT, "egress", 0)), after, some
            if name == "fwd_group":
                return
        elif name in TRACKED and call:
            for after, some in self._tracked(name, call[2] or "", header, taken):
                yield (NEXT, None, None), after, some
            return
        elif name == "ct_clear":
            header = header.without("ct_")
        elif name == "ct_snat_to_vip":
            header = _unknown(header, "ip4.src", "ip6.src")
        elif name in ("get_arp", "get_nd"):
            header = _unknown(header, "eth.dst")
        elif name == "pop" and call and (field := field_of(call[2])):
            header = header.write(field[0], field[1], (UNKNOWN,) * field[2])
        elif text == "ip.ttl--":
            header = _unknown(header, "ip.ttl")
        elif assignment:
            yield from self._assigned(assignment, header, taken)
            return
        else:
            yield (OBSTACLE, text), header, ALL
        yield None, header, ALL

    def _assigned(
        self, assignment: re.Match[str], header: Header, taken: frozenset[int]
    ) -> Iterator[tuple[Optional[tuple[Any, ...]], Header, int]]:
        left, right = field_of(assignment[1]), assignment[3].strip()
        if left is None:
            yield None, header, ALL  # a field that no match can read
            return
        if left[0] in _ANSWERS or (left[0] == OUT and right == IN and assignment[2] == "="):
            return  # OVN answers the sender
        if left[0] == "flags" and left[2] == width("flags"):
            header = header.without("flags")
        other = field_of(right)
        if other:
            one, new = header.read(*left), header.read(*other)
            header = header.write(left[0], left[1], new)
            yield None, header.write(other[0], other[1], one) if assignment[2] == "<->" else header, ALL
        elif right.endswith(")"):
            yield from self._called(right, left, header)
        else:
            token = tokens(right)[0]
            if token.kind == TEMPLATE:
                yield None, header.write(left[0], left[1], (UNKNOWN,) * left[2]), ALL
            elif token.kind in (NUMBER, STRING):
                value = token.value.value if isinstance(token.value, NumberToken) else self._ports.number(token.value)
                yield (None, *self.assign(header, left, value, taken))
            else:
                yield (OBSTACLE, assignment[0]), header, ALL

    def _called(
        self, function: str, left: tuple[str, int, int], header: Header
    ) -> Iterator[tuple[Optional[tuple[Any, ...]], Header, int]]:
        """Assign the result of a function."""
        if function in ("check_in_port_sec()", "check_out_port_sec()"):
            good = self._security.accepted(function == "check_in_port_sec()", header)
            yield None, header.write(*left[:2], (0,)), good
            yield None, header.write(*left[:2], (1,)), good ^ 1
        elif function.startswith("get_fdb("):  # ports with learned addresses also receive packets to unknown addresses
            yield (None, *self.assign(header, left, self._ports.number("none"), header.bits))
        elif function.startswith("get_remote_fdb("):  # a host in the EVPN fabric may have the address
            yield (OUTSIDE,), header, ALL
            yield (None, *self.assign(header, left, self._ports.number("none"), header.bits))
        elif function.startswith("select("):
            yield (NEXT, None, None), header.write(left[0], left[1], (UNKNOWN,) * left[2]), ALL
        elif function.startswith("chk_lb_hairpin"):  # only true for packets that return to their sender
            yield None, header.write(left[0], left[1], (0,) * left[2]), ALL
        elif function.partition("(")[0] in FUNCTIONS:
            yield None, header.write(left[0], left[1], (UNKNOWN,) * left[2]), ALL
        else:
            yield (OBSTACLE, function), header, ALL

    def assign(self, header: Header, field: tuple[str, int, int], value: int, taken: frozenset[int]) -> State:
        """Return the header with another value in a field, and the packets that hold it.

        Addresses and ports have many values. So the set of packets holds them, and the header is the same for all.
        """
        root, low, bits = field
        if bits < PORT or not value or not is_wide(root):
            return header.write(root, low, [value >> position & 1 for position in range(bits)]), ALL
        room = header.write(root, low, header.free(root, low, bits, taken))
        new = room.read(root, low, bits)
        return room, self._sets.where(row(new, value))

    def _tracked(self, name: str, arguments: str, header: Header, taken: frozenset[int]) -> Iterator[State]:
        """Return the headers after connection tracking of the first packet of a connection."""
        state = [_NEW >> bit & 1 for bit in range(width("ct_state"))]
        known = header.read("ct_state", 0, len(state))
        for bit in _TRANSLATED:
            state[bit] = known[bit]
        if not arguments or name.startswith(("ct_next", "ct_commit")):
            yield header.write("ct_state", 0, state), ALL
            return
        for bit in _TRANSLATED:
            state[bit] = UNKNOWN
        header = header.write("ct_state", 0, state)
        if name.startswith("ct_lb"):
            header = header.write("ct_mark", 1, (UNKNOWN,) * 3)  # natted, skip_snat, force_snat
        if name.startswith("ct_lb"):
            for address, port in backends(arguments.partition(";")[0]):
                after, packets = self._translated(header, address, "dst", taken)
                if port:
                    after = after.write(
                        "l4.dst", 0, [int(port) >> bit & 1 if port.isdigit() else UNKNOWN for bit in range(16)]
                    )
                yield after, packets
            return
        end = "src" if "snat" in name else "dst"
        address, _comma, ports = arguments.partition(",")
        after, packets = self._translated(header, address, end, taken)
        if end == "dst" and len({*ports.strip().split("-")}) == 1 and ports:  # a range of one port
            yield after.write("l4.dst", 0, [int(ports.partition("-")[0]) >> bit & 1 for bit in range(16)]), packets
            return
        # Connection tracking can choose another port for the source.
        yield _unknown(after, f"l4.{end}") if ports or end == "src" else after, packets

    def _translated(self, header: Header, address: str, end: str, taken: frozenset[int]) -> State:
        value = tokens(address)[0].value
        if not isinstance(value, NumberToken):  # a template variable, which can have any address and port
            return _unknown(header, f"ip4.{end}", f"ip6.{end}", f"l4.{end}"), ALL
        root = f"ip{6 if ':' in address else 4}.{end}"
        return self.assign(header, (root, 0, width(root)), value.value, taken)


def backends(text: str) -> Iterator[tuple[str, str]]:
    """Return the address and the port of each backend of a load balancer.

    The port is empty if the load balancer keeps that of the packet.
    """
    return map(
        split_endpoint, filter(None, _PORT_NAME.sub("", text).replace("backends=", "").replace(" ", "").split(","))
    )


def _unknown(header: Header, *roots: str) -> Header:
    for root in roots:
        header = header.write(root, 0, (UNKNOWN,) * width(root))
    return header
