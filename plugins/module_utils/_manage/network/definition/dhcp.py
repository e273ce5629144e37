# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the key `dhcp` of a subnet. Its keys are OVN's names of the DHCP options. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ...._ovn.tables.forms import BOOLEANS
from ...._ovn.values import excerpt, expect, flag, listed
from . import values
from .keys import DhcpKeys
from .model import Dhcp, ExternalDhcp
from .reader import OptionMistakes, OptionReader

_BOOT = [key for name, key in DhcpKeys.by_name.items() if name not in ("server", "router", "lease_time")]
_ONLY_IPV4 = [key for name, key in DhcpKeys.by_name.items() if name != "router"]


def read_dhcp(
    versions: Collection[int], mistakes: OptionMistakes, given: Any, place: str
) -> Dhcp | ExternalDhcp | None:
    """Return the settings of a subnet's DHCP server; `None` if it has none.

    :param versions: the IP versions of the subnet; none if its `cidr` has a mistake.
    """
    if not isinstance(given, Mapping):
        expect(
            str(given).lower() in BOOLEANS,
            place,
            f"{excerpt(given)} must be false, or a dictionary such as {{lease_time: 86400}}",
        )
        if not flag(given, place):
            return None
        given = {}
    entry = OptionReader(given, DhcpKeys, place, mistakes)
    for key in _ONLY_IPV4:
        if entry.has(key.name) and versions and 4 not in versions:
            mistakes.add(entry.place_of(key.name), "applies only to IPv4, which the subnet does not have", "remove it")
    if entry.has("server"):
        return _external(entry)
    has_default_route = entry.read(DhcpKeys.router, _has_default_route)
    lease_time = entry.value(DhcpKeys.lease_time)
    boot = []
    for key in _BOOT:
        if value := entry.get(key):
            boot.append((key.name, value))
    return Dhcp(bool(has_default_route), lease_time, tuple(boot))


def _external(entry: OptionReader) -> ExternalDhcp:
    for key in filter(entry.has, sorted(DhcpKeys.by_name.keys() - {"server"})):
        entry.mistakes.add(entry.place_of(key), "has no effect beside server", "configure it in your DHCP server")
    place = entry.place_of("server")
    servers = {values.ipv4(server, place) for server in listed(entry.raw("server"))}
    expect(bool(servers), place, "has no value", "set the DHCP server's address, or omit the key to use OVN's server")
    return ExternalDhcp(sorted(servers))


def _has_default_route(given: Any, place: str) -> bool:
    expect(
        str(given).lower() in BOOLEANS,
        place,
        f"{excerpt(given)} must be true or false",
        "the address of the router is gateway of the subnet",
    )
    return flag(given, place)
