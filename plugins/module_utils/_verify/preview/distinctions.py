# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the rows of a Northbound tell ports apart: by their names, and by their addresses."""

from __future__ import annotations

import json
import re
from collections import defaultdict
from collections.abc import Collection, Iterable

from ..._base.ovsdb.excerpt import VersionedRow
from ..._ovn.match.lexer import IPV4, IPV6, MAC, NumberToken
from ..._ovn.slice.mentions import address_words
from ..._ovn.slice.outline import ADDRESS_SET, MEMBERSHIPS
from ..proof.conditions import parsed
from ..proof.source import address_of

WORD = re.compile(r"[\w.-]+", re.ASCII)
_WIDTHS = {IPV4: 32, IPV6: 128, MAC: 48}
_SPECIAL_TO_OVN = (
    "0.0.0.0/8",
    "127.0.0.0/8",
    "169.254.0.0/16",
    "224.0.0.0/3",
    "::/96",
    "fe80::/10",
    "ff00::/8",
    "01:00:00:00:00:00/01:00:00:00:00:00",
)


class Distinctions:
    """The words in some rows, and their lists of addresses.

    A list is one comparison of a match, an address set, or an address or subnet in any other column.

    :param subnets: further addresses and subnets.
    :ivar words: they include each name and uuid that a row has, if that is a `WORD`.
    :ivar are_complete: false if a rule can tell addresses apart in a way that no list describes.
    """

    def __init__(self, rows: Iterable[VersionedRow], subnets: Collection[str]) -> None:
        self.are_complete = True
        self._count = 0
        # The numbers of the lists, by the width of an address, a mask, and the value under this mask.
        self._lists: dict[int, dict[int, dict[int, set[int]]]] = defaultdict(dict)
        matches = set()
        values = []
        for row in rows:
            if row.table == ADDRESS_SET:
                self._add_list(map(address_of, row["addresses"]))
                continue
            matches.add(row["match"] or "1")
            values += [wire for column, wire in row.wire.items() if _has_effect(row.table, column)]

        text = json.dumps(values)
        self.words = set(WORD.findall(" ".join([text, *matches])))
        for match in matches:
            self._add_match(match)
        for word in {*_SPECIAL_TO_OVN, *subnets, *address_words(text)}:
            self._add_subnet(word)

    def lists_with(self, address: str) -> frozenset[int]:
        """Return the numbers of the lists that contain an IP or MAC address."""
        number = address_of(address)
        by_mask = self._lists[_WIDTHS[number.format]]
        return frozenset[int]().union(*(lists.get(number.value & mask, ()) for mask, lists in by_mask.items()))

    def _add_match(self, match: str) -> None:
        expression = parsed(match)
        if expression is None:
            self.are_complete = False
            return
        for comparison in expression.comparisons:
            width = comparison.field.width
            if width not in _WIDTHS.values():
                continue
            if comparison.relation not in ("==", "!=") or comparison.bits not in (0, width):
                self.are_complete = False
            self._add_list(constant for constant in comparison.constants if isinstance(constant, NumberToken))

    def _add_subnet(self, word: str) -> None:
        """Add a subnet, the address with which it is written, and its broadcast address."""
        subnet = address_of(word)
        if subnet.format not in _WIDTHS:
            return
        self._add_list([subnet])
        if subnet.mask is not None:
            host_bits = subnet.mask ^ (1 << _WIDTHS[subnet.format]) - 1
            self._add_list([address_of(word.partition("/")[0])])
            self._add_list([subnet._replace(value=subnet.value | host_bits, mask=None)])

    def _add_list(self, numbers: Iterable[NumberToken]) -> None:
        """Add a list. A plain number can stand for an address of any width."""
        self._count += 1
        for number in numbers:
            widths = [_WIDTHS[number.format]] if number.format in _WIDTHS else _WIDTHS.values()
            for width in widths:
                mask = (1 << width) - 1 if number.mask is None else number.mask
                self._lists[width].setdefault(mask, {}).setdefault(number.value, set()).add(self._count)


def _has_effect(table: str, column: str) -> bool:
    """Whether a column other than a match can single out a port."""
    return table != "DNS" and column not in ("external_ids", "match") and (table, column) not in MEMBERSHIPS
