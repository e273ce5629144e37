# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The types of ovn-controller's configuration values, as module options and as texts in external_ids.

Each type converts the value of an option to the canonical text, and a text back to the value. The checks are strict,
since ovn-controller does not trim blanks and reports hardly any error: with a blank after a comma, it looks for a
remote, bridge or type that does not exist.
"""

from __future__ import annotations

import contextlib
import re
from dataclasses import dataclass
from typing import Any, Optional

# the module reports a missing library when it runs; its documentation does not need one
with contextlib.suppress(ImportError):
    import netaddr

from ..._ovn.tables import syntax
from ..._ovn.tables.forms import Check

_REMOTE = re.compile(r"unix:/\S+|(tcp|ssl):(\[[0-9A-Fa-f:.]+\]|[^\[\]:,\s]+):\d{1,5}")


def word(value: str) -> str:
    """Return an item of a list. ovn-controller splits lists at commas and keeps blanks."""
    if not value or re.search(r"[\s,]", value):
        raise ValueError(f'"{value}" is not valid; it must not be empty or contain spaces or commas')
    return value


def name(value: str) -> str:
    """Return the name before the separator of a pair."""
    if not value or re.search(r"[\s,:=]", value):
        raise ValueError(
            f'"{value}" is not a valid name; it must not be empty or contain spaces, commas, colons or equals signs'
        )
    return value


def system_id(value: str) -> str:
    """Return the name of a chassis. It is also the CN of a certificate, and part of the names of other keys."""
    if not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]*", value):
        raise ValueError(
            f'"{value}" is not a valid chassis name; use only letters, digits, ".", "_" and "-", '
            "and start with a letter or digit"
        )
    return value


def interface(value: str) -> str:
    """Return the name of a bridge or interface, which must be valid for the kernel."""
    if not re.fullmatch(r"[^\s/,:=]{1,15}", value) or value in (".", ".."):
        raise ValueError(
            f'"{value}" is not a valid interface name; use at most 15 characters, without spaces, slashes, commas, '
            "colons and equals signs"
        )
    return value


def ip(value: str) -> str:
    """Return the IP address of one host, without brackets and prefix length."""
    text = syntax.ip(value)
    address = netaddr.IPAddress(text)
    if address.is_multicast() or int(address) == 0:
        raise ValueError(f'"{value}" is not a unicast address; use the address of one host')
    return text


def mac(value: str) -> str:
    """Return the MAC address of one interface."""
    text = syntax.mac(value)
    if int(text[:2], 16) & 1 or text == "00:00:00:00:00:00":
        raise ValueError(
            f'"{value}" is not a unicast MAC address; use the address of one interface, such as 02:00:00:00:00:01'
        )
    return text


def remote(value: str) -> str:
    """Return the remote of a database server."""
    if not _REMOTE.fullmatch(value):
        raise ValueError(
            f'"{value}" is not a valid remote; use ssl:HOST:PORT, tcp:HOST:PORT or unix:/PATH, '
            "with brackets around an IPv6 address"
        )
    if not value.startswith("unix:") and not 0 < int(value.rpartition(":")[2]) < 65536:
        raise ValueError(f'"{value}" is not a valid remote; the port must be between 1 and 65535')
    return value


def zone_range(value: str) -> str:
    """Return a range of connection tracking zones, `MIN-MAX`."""
    match = re.fullmatch(r"(\d+)-(\d+)", value)
    if not match or not 1 <= int(match[1]) <= int(match[2]) <= 65535:
        raise ValueError(f'"{value}" is not a valid range; use MIN-MAX with 1 <= MIN <= MAX <= 65535')
    return f"{int(match[1])}-{int(match[2])}"


def tos(value: str) -> str:
    """Return the type of service of tunnel packets."""
    if value in ("none", "inherit") or (value.isdigit() and int(value) <= 255):
        return value
    raise ValueError(f'"{value}" is not valid; use none, inherit or a number from 0 to 255')


def evpn_ip(value: str) -> str:
    """Return an IP address, or an IP address for one VNI: `VNI-IP`."""
    vni, dash, address = value.rpartition("-")
    if dash and not (vni.isdigit() and 0 < int(vni) < 1 << 24):
        raise ValueError(f'"{value}" is not valid; use IP or VNI-IP, with a VNI from 1 to 16777215')
    return vni + dash + ip(address)


@dataclass(frozen=True)
class Text:
    """A single text."""

    check: Check = word
    choices: tuple[str, ...] = ()

    def argument(self) -> dict[str, Any]:
        """Return the option's entry in an argument spec."""
        return {"type": "str", **({"choices": list(self.choices)} if self.choices else {})}

    def render(self, value: Any) -> str:
        """Return the text for an option's value.

        :raises ValueError: the value is not valid.
        """
        if self.choices and value not in self.choices:
            raise ValueError(f'"{value}" is not valid; it must be one of {", ".join(self.choices)}')
        return self.check(value) if value else ""

    def parse(self, text: str) -> Any:
        """Return the option's value for a text."""
        return text


@dataclass(frozen=True)
class Flag:
    """A boolean."""

    def argument(self) -> dict[str, Any]:
        """Return the option's entry in an argument spec."""
        return {"type": "bool"}

    def render(self, value: Any) -> str:
        """Return the text for an option's value.

        :raises ValueError: the value is not valid.
        """
        if not isinstance(value, bool):
            raise ValueError(f'"{value}" is not valid; it must be true or false')
        return "true" if value else "false"

    def parse(self, text: str) -> Any:
        """Return the option's value for a text."""
        return {"true": True, "false": False}.get(text.lower(), text)


@dataclass(frozen=True)
class IntegerValue:
    """An integer.

    :param zero: also allow 0, which means off, although it is below `least`.
    """

    least: int = 0
    most: int = (1 << 31) - 1
    zero: bool = False

    def argument(self) -> dict[str, Any]:
        """Return the option's entry in an argument spec."""
        return {"type": "int"}

    def render(self, value: Any) -> str:
        """Return the text for an option's value.

        :raises ValueError: the value is not valid.
        """
        valid = isinstance(value, int) and (self.least <= value <= self.most or (self.zero and value == 0))
        if not valid:
            raise ValueError(
                f'"{value}" is not valid; it must be {"0 or " if self.zero else ""}a number from {self.least} to '
                f"{self.most}"
            )
        return str(value)

    def parse(self, text: str) -> Any:
        """Return the option's value for a text."""
        return int(text) if re.fullmatch(r"\d+", text) else text


@dataclass(frozen=True)
class Csv:
    """A list whose order has no meaning.

    :param numbers: the range of the items, if they are integers.
    """

    check: Check = word
    choices: tuple[str, ...] = ()
    numbers: Optional[IntegerValue] = None

    def argument(self) -> dict[str, Any]:
        """Return the option's entry in an argument spec."""
        spec: dict[str, Any] = {"type": "list", "elements": "int" if self.numbers else "str"}
        if self.choices:
            spec["choices"] = list(self.choices)
        return spec

    def render(self, value: Any) -> str:
        """Return the text for an option's value.

        :raises ValueError: the value is not valid.
        """
        for item in value:
            if self.choices and item not in self.choices:
                raise ValueError(f'"{item}" is not valid; it must be one of {", ".join(self.choices)}')
        items = [self.numbers.render(item) if self.numbers else self.check(item) for item in value]
        twice = sorted({item for item in items if items.count(item) > 1})
        if twice:
            raise ValueError(f'"{twice[0]}" is given twice')
        return ",".join(items)

    def parse(self, text: str) -> Any:
        """Return the option's value for a text."""
        items = text.split(",") if text else []
        return [self.numbers.parse(item) for item in items] if self.numbers else items


@dataclass(frozen=True)
class Pairs:
    """A mapping whose order has no meaning."""

    left: Check
    right: Check
    separator: str = ":"

    def argument(self) -> dict[str, Any]:
        """Return the option's entry in an argument spec."""
        return {"type": "dict"}

    def render(self, value: Any) -> str:
        """Return the text for an option's value.

        :raises ValueError: the value is not valid.
        """
        return ",".join(
            f"{self.left(str(left))}{self.separator}{self.right(str(right))}" for left, right in value.items()
        )

    def parse(self, text: str) -> Any:
        """Return the option's value for a text.

        :raises ValueError: an item is not a pair, or is given twice.
        """
        if not text:
            return {}
        pairs = {}
        for item in text.split(","):
            left, separator, right = item.partition(self.separator)
            if not separator:
                raise ValueError(f'"{item}" is not a valid pair; write two names with "{self.separator}" between them')
            if left in pairs:
                raise ValueError(f'"{left}" is given twice')
            pairs[left] = right
        return pairs
