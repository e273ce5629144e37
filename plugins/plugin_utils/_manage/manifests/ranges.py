# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The networks in which the addresses of objects must be.

Without them, the author of a manifest could take any address of the physical network. Pure.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import (
    InvalidPolicy,
    address,
    fields,
    listed,
    network,
)

_EXTERNAL = ("external_ips", "egress_ips")  # routers answer for these addresses


class Ranges(NamedTuple):
    """The permitted networks for each use. A missing use permits all addresses, unless they are external."""

    networks: Mapping[str, Sequence[Any]]

    @classmethod
    def of(cls, given: Any) -> Ranges:
        """Read the option `ranges`."""
        uses = fields(given, ("cluster_ips", "external_ips", "egress_ips", "endpoints"), "ranges")
        networks = {}
        for use, texts in uses.items():
            networks[use] = [network(text, f"ranges.{use}") for text in listed(texts)]
        return cls(networks)

    def address(self, use: str, given: Any, place: str) -> Any:
        """Return an address of an object, if it is permitted."""
        ip = address(given, place)
        permitted = self.networks.get(use)
        if permitted is None and use in _EXTERNAL:
            example = {use: [f"{ip}/{ip.max_prefixlen}"]}
            raise InvalidPolicy(
                f"{ip} is an external address, but ranges.{use} is not set",
                option=place,
                remedy=f"list the networks that manifests may use, as in ranges={example}",
            )
        if permitted is not None and not any(ip in cidr for cidr in permitted):
            ranges = ", ".join(map(str, permitted)) or "none"
            raise InvalidPolicy(f"{ip} is not in the permitted ranges for {use} ({ranges})", option=place)
        return ip
