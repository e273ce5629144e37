# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the routes and addresses in the raw rows of the `document` key. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ...._base.addresses import host, number_of
from ...._ovn.values import listed

_WITH_ADDRESSES = ("addresses", "networks", "external_ip", "vips", "virtual-ip")


def raw_routes(raw: Mapping[str, Any], router: str) -> Iterator[Mapping[str, Any]]:
    """Return the static routes that raw rows add to a router."""
    for row in listed(raw.get("logical_routers")):
        if isinstance(row, Mapping) and row.get("name") == router:
            yield from (route for route in listed(row.get("static_routes")) if isinstance(route, Mapping))


def raw_addresses(raw: Any) -> Iterator[int]:
    """Return the IP addresses that raw rows give to ports, routers and load balancers."""
    if isinstance(raw, list):
        for row in raw:
            yield from raw_addresses(row)
    elif isinstance(raw, Mapping):
        for option, value in raw.items():
            if option in _WITH_ADDRESSES:
                yield from _addresses_in(value)
            elif option != "address_sets":
                yield from raw_addresses(value)


def _addresses_in(value: Any) -> Iterator[int]:
    """Return the IP addresses in a string, in a list, or in the keys of a map."""
    if isinstance(value, (list, Mapping)):
        for entry in value:
            yield from _addresses_in(entry)
    elif isinstance(value, str):
        for word in value.split():
            if address := number_of(host(word)):
                yield address
