# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of a map column that OVN reads, and the types that many of them have."""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple, Optional

from . import syntax
from .forms import Check, ListOf, Number


class Addition(NamedTuple):
    """Values that fewer releases have than their key or column. The others accept them, but do not understand them.

    :param pattern: a regular expression that such a value contains.
    :param what: their name in the warning.
    :param since: the first release that reads them.
    :param until: the last one.
    """

    pattern: str
    what: str
    since: str = "22.03"
    until: str = ""


@dataclass(frozen=True)
class Key:
    """A key of a map. If its name ends in `*`, it stands for all keys with this beginning.

    :param check: the check of its values; without it, they are any text, such as a name.
    :param since: the first release that reads it.
    :param until: the last release that reads it.
    :param match: the value is a match expression.
    :param additions: its values that need a later release.
    """

    check: Optional[Check] = None
    since: str = "22.03"
    until: str = ""
    match: bool = False
    additions: tuple[Addition, ...] = ()


BOOLEAN = syntax.boolean
COUNT = Number(0, 2**32 - 1)
SECONDS = Number(0, 2**32 - 1, "a number of seconds")
MILLISECONDS = Number(0, 2**31 - 1, "a number of milliseconds")
DATAPATH_KEY = Number(1, 2**24 - 1)  # the range of Datapath_Binding.tunnel_key; a larger number would stop ovn-northd
PORT_KEY = Number(1, 2**15 - 1)  # the range of Port_Binding.tunnel_key
NAMES = ListOf(syntax.quoted)
PREFIXES = ListOf(syntax.cidr)
TEMPLATES = (Addition(r"\^\w", "a template variable", "22.12"),)


def device(text: str) -> str:
    """The name of a network device in Linux."""
    if not 0 < len(text.encode()) < 16 or "/" in text or text.split() != [text]:
        raise ValueError(f'"{text}" must be the name of a network device, with at most 15 characters')
    return text


def two_addresses(text: str) -> str:
    """An IPv4 address, an IPv6 address, or both."""
    addresses = [syntax.ip(word) for word in text.replace(",", " ").split()]
    if not addresses or len({":" in address for address in addresses}) < len(addresses):
        raise ValueError(f'"{text}" must be one IPv4 address, one IPv6 address, or both with a space between them')
    return " ".join(addresses)
