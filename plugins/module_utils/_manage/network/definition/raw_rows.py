# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the routes, addresses and empty keys in the raw rows of the `document` key. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ...._base.addresses import host, number_of, text_of
from ...._ovn.values import listed

_WITH_ADDRESSES = ("addresses", "networks", "external_ip", "vips", "virtual-ip")


def raw_routes(raw: Mapping[str, Any], router: str) -> Iterator[Mapping[str, Any]]:
    """Return the static routes that raw rows add to a router."""
    return _rows_of_router(raw, router, "static_routes")


def raw_dnat_targets(raw: Mapping[str, Any], router: str) -> Iterator[str]:
    """Return the inside addresses to which the raw NAT rules of a router forward all ports."""
    for rule in _rows_of_router(raw, router, "nat"):
        address = number_of(str(rule.get("logical_ip")))
        if address and rule.get("type") in ("dnat", "dnat_and_snat"):
            yield text_of(address)


def _rows_of_router(raw: Mapping[str, Any], router: str, column: str) -> Iterator[Mapping[str, Any]]:
    for row in listed(raw.get("logical_routers")):
        if isinstance(row, Mapping) and row.get("name") == router:
            yield from (child for child in listed(row.get(column)) if isinstance(child, Mapping))


def raw_keys_without_value(row: Mapping[str, Any], place: str) -> Iterator[str]:
    """Return the places of the tables and columns that have no value. In a map, `null` removes the key."""
    for option, value in row.items():
        if value is None:
            yield f"{place}.{option}"
        elif isinstance(value, list):
            for index, child in enumerate(value):
                if isinstance(child, Mapping):
                    yield from raw_keys_without_value(child, f"{place}.{option}[{index}]")


def raw_address_sets(raw: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return the addresses of the address sets for which raw rows list them."""
    contents = {}
    for row in listed(raw.get("address_sets")):
        if isinstance(row, Mapping) and row.get("addresses") is not None:
            contents[str(row.get("name"))] = list(map(str, listed(row["addresses"])))
    return contents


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
