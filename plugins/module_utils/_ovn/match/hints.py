# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Error messages for matches that OVN rejects: what was expected, and what the user probably meant."""

from __future__ import annotations

import difflib
import re
from collections.abc import Sequence
from typing import Optional

from .fields import FIELDS, Field
from .lexer import END, ID, IPV4, IPV6, MAC, NUMBER, SET, NumberToken, Token

# Words of tcpdump, iptables, nftables and OpenFlow.
_MEANT = {
    "ipv4": "ip4",
    "ipv6": "ip6",
    "ip.version": "ip4 or ip6",
    "ip.src": "ip4.src or ip6.src",
    "ip.dst": "ip4.dst or ip6.dst",
    "ip.saddr": "ip4.src or ip6.src",
    "ip.daddr": "ip4.dst or ip6.dst",
    "ip4.saddr": "ip4.src",
    "ip4.daddr": "ip4.dst",
    "ip6.saddr": "ip6.src",
    "ip6.daddr": "ip6.dst",
    "ip.protocol": "ip.proto",
    "ip4.proto": "ip.proto",
    "ip6.proto": "ip.proto",
    "ip4.ttl": "ip.ttl",
    "ip6.ttl": "ip.ttl",
    "ip6.hoplimit": "ip.ttl",
    "ip4.dscp": "ip.dscp",
    "ip6.dscp": "ip.dscp",
    "icmp.type": "icmp4.type or icmp6.type",
    "icmp.code": "icmp4.code or icmp6.code",
    "icmpv6": "icmp6",
    "icmpv4": "icmp4",
    "eth.saddr": "eth.src",
    "eth.daddr": "eth.dst",
    "mac.src": "eth.src",
    "mac.dst": "eth.dst",
    "vlan": "vlan.present",
    "vlan.id": "vlan.vid",
    "vlan.tag": "vlan.vid",
    "in_port": "inport",
    "out_port": "outport",
    "in.port": "inport",
    "out.port": "outport",
    "and": "&&",
    "or": "||",
    "not": "!",
    "true": "1",
    "false": "0",
    "tcp.dport": "tcp.dst",
    "tcp.sport": "tcp.src",
    "tcp.port": "tcp.src or tcp.dst",
    "udp.dport": "udp.dst",
    "udp.sport": "udp.src",
    "udp.port": "udp.src or udp.dst",
    "sctp.dport": "sctp.dst",
    "sctp.sport": "sctp.src",
    "sctp.port": "sctp.src or sctp.dst",
}
_RELATIONS = {
    "in": "==, with several values in braces",
    "is": "==",
    "eq": "==",
    "ne": "!=",
    "lt": "<",
    "le": "<=",
    "gt": ">",
    "ge": ">=",
}
_WORDS = re.compile(r"[^\s&|(){}\[\],!=<>\"]+")


def _word(text: str, start: int) -> str:
    """Return the word that starts at a position, delimited as a reader sees it."""
    match = _WORDS.match(text, start)
    return match.group(0) if match else text[start : start + 1]


def _but(text: str, token: Token) -> str:
    return "but the match ends here" if token.kind == END else f'but found "{_word(text, token.start)}"'


def _suggestion(name: str) -> str:
    if name.lower() in _MEANT:
        return f"; did you mean {_MEANT[name.lower()]}?"
    similar = difflib.get_close_matches(name.lower(), FIELDS, 1, 0.75)
    if similar:
        return f"; did you mean {similar[0]}?"
    return "; for all fields, see Logical_Flow in ovn-sb(5)"


def expected_field(text: str, token: Token) -> str:
    """An unknown field, or something else in place of a field."""
    if token.kind == ID:
        return f"there is no field {token.value}{_suggestion(token.value)}"
    return f"expected a field, such as tcp.dst, {_but(text, token)}"


def unknown_function(name: str) -> str:
    """A name followed by a parenthesis."""
    if name in FIELDS:
        return f"{name} is not a function; write && or || before the parenthesis"
    if name.lower() in _MEANT:
        return f"{name} is not a function{_suggestion(name)}"
    return f"there is no function {name}; the only function is is_chassis_resident"


def expected_relation(name: str, token: Token) -> str:
    """A field without a relational operator."""
    if token.kind == "=":
        return '"=" is not an operator; write =='
    return f'{name} must be compared with a value, for example {name} == "port"'


def unknown_operator(word: str, name: str, bits: int) -> str:
    """A word after a field."""
    if word.lower() in ("and", "or"):
        return f'"{word}" is not an operator; write {_MEANT[word.lower()]}'
    if word.lower() in _RELATIONS:
        return f'"{word}" is not an operator; write {_RELATIONS[word.lower()]}'
    if bits == 1:
        return f'expected && or ||, but found "{word}"'
    return f'expected an operator after {name}, such as ==, but found "{word}"'


def expected_constant(text: str, token: Token, field: Optional[Field], before: Sequence[Token]) -> str:
    """Something else in place of a constant, or of a whole comparison."""
    if not before and token.kind == END:
        return "the match is empty"
    previous = before[-1].kind if before else None
    if previous in (None, "&&", "||", "(", "!") and token.kind in (END, ")", "&&", "||"):
        return f"expected a comparison, such as ip4.src == 10.0.0.1, {_but(text, token)}"
    if (previous, token.kind) == ("!", "!"):
        return '"!!" has no effect, and OVN rejects it; remove both'
    if (previous, token.kind) == ("==", "="):
        return '"===" is not an operator; write =='
    return _not_a_constant(text, token, field)


def _not_a_constant(text: str, token: Token, field: Optional[Field]) -> str:
    word = _word(text, token.start)
    if token.kind == ID and token.value in FIELDS:
        return (
            f"{token.value} is a field, and fields can be compared with constants only; "
            "if a new comparison begins here, write && or || before it"
        )
    if field is not None and not field.width:
        return (
            f"expected a port name in double quotes, or a port group such as @{word if token.kind == ID else 'web'}; "
            f'write "{word}"'
        )
    if token.kind == ID:
        return f"expected a number or an address, {_but(text, token)}; the name of an address set begins with $"
    return f"expected a constant, {_but(text, token)}"


def unused_constant(text: str, token: Token, relation: Token) -> str:
    """A constant that is not compared with a field."""
    if relation.kind == "=":
        return '"=" is not an operator; write =='
    return f'"{_word(text, token.start)}" must be compared with a field, {_but(text, relation)}'


def expected_bracket(kind: str, text: str, token: Token, before: Sequence[Token]) -> str:
    """Something else in place of a closing bracket."""
    if token.kind == END:
        return f'"{kind}" is missing'
    if kind == ")":
        return f'expected "{kind}" or an operator: {expected_end(text, token, before)}'
    return f'expected "{kind}", {_but(text, token)}'


def expected_end(text: str, token: Token, before: Sequence[Token]) -> str:
    """Text after a complete expression."""
    last = before[-1] if before else token
    if token.kind in (")", "}", "]"):
        return f'"{token.kind}" has no opening bracket'
    if token.kind == "," and last.kind == NUMBER:
        return "write several values in braces, for example {80, 443}"
    if token.kind in ("-", ":", "..") and last.kind == NUMBER:
        return f'"{token.kind}" is not a range operator; write for example 80 <= tcp.dst <= 90'
    if token.kind == "-" and last.kind in (SET, "@"):
        return f'the name of a set or group in a match cannot contain "-"; OVN reads only "{last.value}"'
    if token.kind in ("<", "<=", ">", ">=", "==", "!="):
        return (
            f'"{token.kind}" follows a complete comparison; join comparisons with &&, '
            "and write a range as 80 <= tcp.dst <= 90"
        )
    if token.kind == "=":
        return '"=" is not an operator; write =='
    if token.kind == ID and token.value.lower() in ("and", "or"):
        return f'"{token.value}" is not an operator; write {_MEANT[token.value.lower()]}'
    if token.kind == ";":
        return 'a match does not end with ";"; remove it'
    return f"expected && or ||, {_but(text, token)}"


def wrong_type(text: str, field: Field, given_text: bool, start: int) -> str:
    """A port name compared with a numeric field, or a number with a port field."""
    word = _word(text, start)
    if not given_text:
        remedy = f"write @{word[1:]} for the port group" if word.startswith("$") else f'write "{word}"'
        return f"{field.name} can be compared with port names in double quotes and with port groups only; {remedy}"
    remedy = f"write ${word[1:]} for the address set" if word.startswith("@") else "remove the quotes"
    return f"{field.name} can be compared with numbers and addresses only, not with a string; {remedy}"


def too_wide(field: Field, value: NumberToken) -> str:
    """A constant with more bits than the field."""
    what = {IPV4: "an IPv4 address", IPV6: "an IPv6 address", MAC: "a MAC address"}.get(value.format)
    if what:
        return (
            f"{what} has {value.width} bits, but {field.name} has only "
            f"{field.width}{_other_family(field, value.format)}"
        )
    return (
        f"{field.name} has {field.width} bit{'s' if field.width > 1 else ''}; "
        f"its largest value is {(1 << field.width) - 1}"
    )


def _other_family(field: Field, format_: str) -> str:
    other = field.name.replace("ip4.", "ip6.") if format_ == IPV6 else field.name
    return f"; did you mean {other}?" if other != field.name and other in FIELDS else ""


def negated_nominal(field: Field) -> str:
    """The negation of a nominal field, which OVN does not support."""
    if field.predicate:
        return (
            f"{field.name} cannot be negated; match the wanted packets instead, "
            f"or handle {field.name} in a rule of higher priority"
        )
    if not field.width:
        return (
            f"{field.name} can only be compared with ==; list the wanted ports, "
            "or handle the others in a rule of higher priority"
        )
    return f"{field.name} can only be compared with ==; list the wanted values, for example {field.name} == {{1, 2}}"
