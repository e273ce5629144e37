# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Port security: which addresses ports can send from, and which packets they receive."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Optional

from ..._base.addresses import link_local_number
from ..._ovn.match.lexer import NUMBER, NumberToken, tokens
from .bdd import Sets
from .conditions import Conditions, PortNumbers
from .header import IN, OUT, PORT, Header, row, width

_IPV4 = 0x800
_DHCP = "ip4.src == 0.0.0.0 && ip4.dst == 255.255.255.255 && udp.src == 68 && udp.dst == 67"
_TO_ALL = {4: ("224.0.0.0/4", "255.255.255.255"), 6: ("ff00::/8",)}
_MAC = (1 << 48) - 1
Masked = tuple[int, int]  # a value and its mask


def _numbers(addresses: Iterable[str], version: int, with_broadcast: bool) -> Iterator[Masked]:
    """Return addresses with their masks.

    An address with a prefix length stands for its network only if its host bits are 0.
    """
    bits = 32 if version == 4 else 128
    whole = (1 << bits) - 1
    for address in addresses:
        if (":" in address) is (version == 6):
            value = int(tokens(address.partition("/")[0])[0].value.value)
            prefix = int(address.partition("/")[2] or bits)
            hosts = whole >> prefix
            yield value, whole if value & hosts else whole ^ hosts
            if with_broadcast and value & hosts:
                yield value | hosts, whole


class Security:
    """The rules of ports.

    :param rules: the column `port_security` of each port that has one, first of the senders, then of the receivers.
    """

    def __init__(
        self, sets: Sets, ports: PortNumbers, conditions: Conditions, *rules: Mapping[str, Collection[str]]
    ) -> None:
        self._sets, self._ports, self._conditions = sets, ports, conditions
        self._senders, self._receivers = rules
        self._known: dict[tuple[object, ...], int] = {}

    def accepted(self, incoming: bool, header: Header) -> int:
        """Return the packets that port security accepts from the senders, or for the receivers."""
        version = (
            4 if sum(bit << position for position, bit in enumerate(header.read("eth.type", 0, 16))) == _IPV4 else 6
        )
        end = "src" if incoming else "dst"
        ip = f"ip{version}.{end}"
        port, mac, address = (
            header.read(IN if incoming else OUT, 0, PORT),
            header.read(f"eth.{end}", 0, 48),
            header.read(ip, 0, width(ip)),
        )
        key = (incoming, port, mac, address)
        found = self._known.get(key)
        if found is None:
            rules = self._senders if incoming else self._receivers
            good = [self._conditions.equal(port, ((self._ports.number(name), None) for name in rules))[1] ^ 1]
            any_address, rows = [], []
            for name, several in rules.items():
                own = row(port, self._ports.number(name))
                for rule in several:
                    macs, allowed = parts_of_rule(rule, incoming, version)
                    for value, mask in macs:
                        some = {**own, **row(mac, value, mask)}
                        any_address.append(some)
                        rows += [{**some, **row(address, *one)} for one in allowed] if allowed is not None else [some]
            good.append(self._sets.rows(rows))
            if incoming and version == 4:
                good.append(self._sets.both(self._sets.rows(any_address), self._conditions.of(_DHCP, header)[0]))
            found = self._known[key] = self._sets.any_of(good)
        return found


def parts_of_rule(rule: str, incoming: bool, version: int) -> tuple[list[Masked], Optional[list[Masked]]]:
    """Return the MAC addresses and the IP addresses of a rule; `None` for any IP address."""
    words = rule.split()
    token = tokens(words[0])[0] if words else None
    if (
        token is None
        or token.kind != NUMBER
        or not isinstance(token.value, NumberToken)
        or token.value.width != width("eth.src")
    ):
        return [(0, 0)], None  # a rule for VRRP, which has a range of MAC addresses
    mac = int(token.value.value)
    if len(words) == 1:
        return [(mac, _MAC)], None
    allowed = list(_numbers(words[1:], version, not incoming))
    if version == 6 and allowed:
        allowed.append((link_local_number(mac), (1 << 128) - 1))
    if not incoming and allowed:
        allowed += _numbers(_TO_ALL[version], version, False)
    return [(mac, _MAC)], allowed
