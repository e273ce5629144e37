# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The router ports that the module `network` makes for its key `peers`."""

from __future__ import annotations

from typing import NamedTuple, Optional

from ..._base.addresses import SubnetRange, number_of, subnet_of
from ..._base.ovsdb.client import Client, Select
from .. import marks
from ..southbound.read import native_rows
from ..tables.columns import OWNER_KEY

_WITH_PEER = Select("Logical_Router_Port", (("peer", "!=", ["set", []]),), ("name", "external_ids"))


class PeerPort(NamedTuple):
    """One side of the link between two networks. The other side may be missing.

    :param cidrs: the addresses that the peer may use.
    :param balancers: the load balancers of the peer that the network wants to use.
    """

    network: str
    peer: str
    cidrs: list[SubnetRange]
    balancers: list[str]

    def leads_to(self, address: str) -> bool:
        """Return whether an address is in the `cidr` of the peer."""
        number = number_of(address)
        return number is not None and any(cidr.has(number) for cidr in self.cidrs)


def read_peer_ports(northbound: Optional[Client]) -> dict[str, PeerPort]:
    """Return the ports by name; none without a Northbound."""
    if northbound is None:
        return {}
    (rows,) = native_rows(northbound, _WITH_PEER)
    ports = {}
    for row in rows:
        ids = row["external_ids"]
        if marks.PEER not in ids:
            continue
        cidrs = [*filter(None, map(subnet_of, ids.get(marks.CIDR, "").split()))]
        balancers = ids.get(marks.LOAD_BALANCERS, "").split()
        ports[row["name"]] = PeerPort(ids.get(OWNER_KEY, ""), ids[marks.PEER], cidrs, balancers)
    return ports
