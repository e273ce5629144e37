# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the islands that the names and addresses of a question stand for."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable
from functools import cached_property
from ipaddress import ip_address
from typing import Optional

from ..._base.addresses import is_address, number_of, parse_numbers
from ..._base.ovsdb.client import MANY
from ..._base.ovsdb.excerpt import VersionedRow, each_equal, each_uuid, read_versioned
from ..graph.names import NameKind
from ..relations import ADDRESS_COLUMNS, address_entries, load_balancers_of
from ..tables.columns import OWNER_KEY
from .island import Island
from .outline import BALANCER, GROUP, PORT, NoSlice, SiteOutline


class IslandFinder:
    """Each method returns all islands that a name can mean, so an ambiguous name stays so in the slice."""

    def __init__(self, outline: SiteOutline) -> None:
        self._outline = outline
        self._client = outline.client

    def network(self, name: Optional[str]) -> set[Island]:
        """Return the islands of a network, or of another owner."""
        return {island for island in self._outline.islands if name in island.owners}

    def datapath(self, name: str) -> set[Island]:
        """Return the islands of the switches and routers with a name."""
        datapaths = self._outline.datapaths
        return self._outline.islands_with(uuid for uuid, row in datapaths.items() if name in (uuid, row["name"]))

    def ports(self, names: Collection[str]) -> dict[str, set[Island]]:
        """Return the island of each switch port that exists."""
        if len(names) > MANY:
            rows = read_versioned(self._client, PORT, columns=["name"])
        else:
            rows = read_versioned(self._client, PORT, each_equal("name", names), ["name"])
        return {row["name"]: self._outline.islands_with([row.uuid]) for row in rows if row["name"] in names}

    def port(self, name: str) -> set[Island]:
        """Return the island of a switch port."""
        return self.ports([name]).get(name, set())

    def port_group(self, name: str) -> set[Island]:
        """Return the islands of the members of a port group."""
        return self._of_rows(read_versioned(self._client, GROUP, each_equal("name", [name]), ()))

    def named(self, kind: NameKind, name: str, preferred: Optional[str] = None) -> set[Island]:
        """Return the islands of `NAME` or `NETWORK/NAME`, as `Names.find` reads it."""
        network, slash, short_name = name.rpartition("/")
        choices = [{kind.mark: name}]
        if preferred:
            choices.insert(0, {kind.mark: name, OWNER_KEY: preferred})
        if slash:
            choices.append({kind.mark: short_name, OWNER_KEY: network})
        for keys in choices:
            where = (("external_ids", "includes", ["map", list(keys.items())]),)
            rows = read_versioned(self._client, kind.table, [where], ["external_ids"])
            if rows:
                return self._of_rows(rows)
        return self.network(network)

    def _of_rows(self, rows: Iterable[VersionedRow]) -> set[Island]:
        islands = set()
        for row in rows:
            users = self._outline.islands_with(self._places(row))
            islands |= users or required(self.network((row["external_ids"] or {}).get(OWNER_KEY)))
        return islands

    def _places(self, row: VersionedRow) -> list[str]:
        """Return the uuids of the ports, switches or routers at which a row applies."""
        if row.table == GROUP:
            groups = read_versioned(self._client, GROUP, each_uuid("_uuid", [row.uuid]), ["ports"])
            return groups[0].uuids("ports") if groups else []
        if row.table == BALANCER:
            balancer_groups = self._outline.table("Load_Balancer_Group")
            datapaths = self._outline.datapaths.values()
            return [holder.uuid for holder in datapaths if row.uuid in load_balancers_of(holder, balancer_groups)]
        return [row.uuid]

    def address(self, text: str, senders: Collection[Island] = ()) -> set[Island]:
        """Return the islands that have an address.

        :param senders: if each of them has it in its own subnets, the subnets of others do not count.
        """
        address = number_of(text)
        if address is None or not is_address(text) or ip_address(text).is_multicast:
            raise NoSlice
        islands = {island for island in self._outline.islands if address in island.outside_addresses}
        if senders and all(island.has_inside(address) for island in senders):
            return islands
        islands.update(island for island in self._outline.islands if island.has_inside(address))
        return islands | self._outline.islands_with(self._ports_by_address[address])

    @cached_property
    def _ports_by_address(self) -> dict[int, list[str]]:
        ports = defaultdict[int, list[str]](list)
        for row in read_versioned(self._client, PORT, columns=ADDRESS_COLUMNS):
            for entry in address_entries(row):
                _mac, addresses = parse_numbers(entry)
                for address in addresses:
                    ports[address].append(row.uuid)
        return ports

    def resolves(self, island: Island, name: str) -> bool:
        """Return whether a switch of an island has a DNS record with a name."""
        uuids = set()
        for datapath in island.datapaths:
            uuids.update(datapath.uuids("dns_records"))
        rows = read_versioned(self._client, "DNS", each_uuid("_uuid", uuids), ["records"])
        return any(name in row["records"] for row in rows)


# Returns the islands that a question names. The second argument is the network of a definition in the task.
FindIslands = Callable[[IslandFinder, Optional[str]], set[Island]]


def required(islands: set[Island]) -> set[Island]:
    """Return the islands of a name.

    :raises NoSlice: there are none, so the name can mean something that the outline does not show.
    """
    if not islands:
        raise NoSlice
    return islands
