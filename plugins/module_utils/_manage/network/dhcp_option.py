# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the key `dhcp` of a subnet. Its keys are OVN's names of the DHCP options. Pure."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from typing import Any, Optional

from ..._base.addresses import number_of, text_of
from ..._ovn.tables.forms import BOOLEANS
from ..._ovn.values import excerpt, expect, flag, number, text
from . import values
from .entry import OptionMistakes, OptionReader
from .model import Dhcp, version_of

_TEXT = re.compile(r"[ !#-\[\]-~]{1,255}")  # printable ASCII, without what would end or escape a string of OVN
_SHORTEST_LEASE = 60  # seconds
_LONGEST_LEASE = 999_999_999


def _quoted(given: Any, place: str) -> str:
    written = text(given, place)
    expect(
        bool(_TEXT.fullmatch(written)),
        place,
        f"{excerpt(given)} must have 1 to 255 ASCII characters, without quotes and backslashes",
    )
    return f'"{written}"'


def _ipv4(given: Any, place: str) -> str:
    address = values.address(given, place)
    expect(version_of(address) == 4, place, f"{given} must be an IPv4 address")
    return text_of(address)


def _host(given: Any, place: str) -> str:
    if number_of(text(given, place)) is None:
        return _quoted(given, place)
    return _ipv4(given, place)


_BOOT = {
    "bootfile_name": _quoted,
    "bootfile_name_alt": _quoted,
    "next_server": _ipv4,
    "tftp_server": _host,
    "tftp_server_address": _ipv4,
    "path_prefix": _quoted,
}
DHCP_KEYS = ("router", "lease_time", *_BOOT)


def read_dhcp(versions: Collection[int], mistakes: OptionMistakes, given: Any, place: str) -> Optional[Dhcp]:
    """Return the settings of a subnet's DHCP server; `None` if it has none.

    :param versions: the IP versions of the subnet; none if its `cidr` has a mistake.
    """
    if not isinstance(given, Mapping):
        expect(
            str(given).lower() in BOOLEANS,
            place,
            f"{excerpt(given)} must be false, or a dictionary such as {{lease_time: 86400}}",
        )
        return Dhcp() if flag(given, place) else None
    entry = OptionReader(given, DHCP_KEYS, place, mistakes)
    for key in ("lease_time", *_BOOT):
        if entry.has(key) and versions and 4 not in versions:
            mistakes.add(entry.place_of(key), "applies only to IPv4, which the subnet does not have", "remove it")
    has_default_route = entry.read("router", _has_default_route)
    lease_time = entry.read("lease_time", lambda seconds, key: number(seconds, _SHORTEST_LEASE, _LONGEST_LEASE, key))
    boot = []
    for key, reader in _BOOT.items():
        if value := entry.read(key, reader):
            boot.append((key, value))
    return Dhcp(has_default_route is not False, lease_time or Dhcp().lease_time, tuple(boot))


def _has_default_route(given: Any, place: str) -> bool:
    expect(
        str(given).lower() in BOOLEANS,
        place,
        f"{excerpt(given)} must be true or false",
        "the address of the router is gateway of the subnet",
    )
    return flag(given, place)
