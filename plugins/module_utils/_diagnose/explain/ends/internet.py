# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The addresses that stand for any host of the internet, and those that it cannot reach."""

from __future__ import annotations

from contextlib import suppress
from ipaddress import ip_address, ip_network

# By IP version. A question gets the first one that the site does not use.
STAND_INS = {
    4: ("203.0.113.1", "198.51.100.239", "192.0.2.239", "198.19.255.239"),
    6: ("2001:db8:ffff::1", "3fff:fff:ffff::1"),
}
_PRIVATE = ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7")


def is_internet(address: str) -> bool:
    """Return whether an address stands for any host of the internet."""
    return address in STAND_INS[version_of(address)]


def is_private(address: str) -> bool:
    """Return whether the internet has no route to an address."""
    return any(contains(prefix, address) for prefix in _PRIVATE)


def contains(prefix: str, address: str) -> bool:
    """Return whether a prefix of a row contains an address."""
    with suppress(ValueError):  # OVN ignores such a row
        return ip_address(address) in ip_network(prefix, strict=False)
    return False


def version_of(address: str) -> int:
    """Return the IP version of an address."""
    return 6 if ":" in address else 4
