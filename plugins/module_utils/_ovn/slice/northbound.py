# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cut the rows that a question can reach out of the Northbound.

A slice has the islands that the question names, each island that these lead to, and the borders. The other routers at
a border are left out: to the slice, they are hosts of the physical network.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from itertools import chain

from ..._base.ovsdb.excerpt import NONE, Excerpt, VersionedRow, each_equal
from ..tables.columns import OWNER_KEY
from .finder import IslandFinder
from .island import Island
from .mentions import Mentions
from .outline import ADDRESS_SET, BALANCER, GROUP, MEMBERSHIPS, PORT, ROUTER, ROUTER_PORT, SWITCH, NoSlice, SiteOutline

# A slice is only worth its own server if it leaves out this many ports or routers at borders.
ENOUGH_PORTS = 200
ENOUGH_NEIGHBORS = 3
# A slice has the rows of these root tables that its islands use, and all rows of the others.
DIVIDED = (SWITCH, ROUTER, GROUP, ADDRESS_SET, BALANCER, "Load_Balancer_Group", "DNS", "DHCP_Options")
_WITHOUT_EFFECT = ("NB_Global", "Connection", "BFD")  # their texts lead no packet anywhere, and they change often


def check_size(outline: SiteOutline) -> None:
    """Refuse a site that is too small for any slice, before more of it is read."""
    routers = [row for row in outline.datapaths.values() if row.table == ROUTER]
    if len(outline.datapath_of) < ENOUGH_PORTS and len(routers) < ENOUGH_NEIGHBORS:
        raise NoSlice


class NorthboundSlice:
    """The rows of some islands, and of all that they lead to.

    :raises NoSlice: that is nearly the whole site, or it is not known where they lead.
    """

    def __init__(self, outline: SiteOutline, islands: Iterable[Island]) -> None:
        self.outline = outline
        self.islands: set[Island] = set()
        self.excerpt = Excerpt(outline.client, MEMBERSHIPS)
        self._finder = IslandFinder(outline)
        needed = {*islands, *(island for island in outline.islands if not island.is_like_a_host)}
        self._check_gain(needed)
        self._take_shared_rows()
        self.extend(needed)

    @property
    def omitted(self) -> set[Island]:
        """The islands that are left out."""
        return self.outline.islands - self.islands

    @property
    def datapaths(self) -> set[str]:
        """The uuids of its switches and routers."""
        return {row.uuid for row in self.excerpt.rows(SWITCH, ROUTER)}

    def extend(self, islands: set[Island]) -> None:
        """Add islands, and those that they lead to."""
        new = islands - self.islands
        while True:
            self._check_gain(self.islands | new)
            self._take_islands(new)
            new = self._reached(self._take_named_rows()) - self.islands
            if not new:
                return

    def is_current(self) -> bool:
        """Return whether none of its rows has changed since the outline was read."""
        in_outline = [self.outline.datapaths[uuid] for uuid in self.datapaths]
        return self.excerpt.is_current([*in_outline, *self._effective_rows()])

    def _check_gain(self, kept: set[Island]) -> None:
        omitted = self.outline.islands - kept
        if sum(1 for island in omitted if island.links) >= ENOUGH_NEIGHBORS:
            return
        if sum(island.size for island in omitted) < ENOUGH_PORTS:
            raise NoSlice

    def _take_shared_rows(self) -> None:
        outline = self.outline
        schema = outline.client.schema
        for table in schema.tables():
            if schema.is_root(table) and table not in DIVIDED:
                self.excerpt.take(table)

        links = chain.from_iterable(island.links for island in outline.islands)
        to_routers = {link.switch_port.uuid for link in links}
        self.excerpt.take_uuids(SWITCH, outline.borders)
        for uuid in outline.borders:
            self.excerpt.take_uuids(PORT, set(outline.datapaths[uuid]["ports"]) - to_routers)

        # That a load balancer is attached nowhere can be the answer.
        holders = [*outline.datapaths.values(), *outline.table("Load_Balancer_Group").values()]
        attached = chain.from_iterable(row["load_balancer"] for row in holders)
        self.excerpt.take_uuids(BALANCER, outline.table(BALANCER).keys() - attached)

    def _take_islands(self, islands: Collection[Island]) -> None:
        ports: list[str] = []
        for island in islands:
            if island.learns_routes:
                raise NoSlice
            ports += [link.switch_port.uuid for link in island.links]
            for row in island.datapaths:
                self.excerpt.add(row.table, [row])
                if row.table == SWITCH:
                    ports += row["ports"]
            for owner in island.owners:
                is_owned = ("external_ids", "includes", ["map", [[OWNER_KEY, owner]]])
                self.excerpt.take(GROUP, [(is_owned, ("ports", "==", NONE))])
        self.excerpt.take_uuids(PORT, ports)
        self.excerpt.take_uuids(GROUP, self.outline.groups_with(ports))
        self.islands.update(islands)

    def _take_named_rows(self) -> Mentions:
        """Add the port groups and address sets in the matches. Return what all rows mention then."""
        mentions = Mentions(self._effective_rows())
        groups = mentions.groups() | mentions.groups_by_address()
        self.excerpt.take(GROUP, each_equal("name", groups - self._names(GROUP)))
        self.excerpt.take(ADDRESS_SET, each_equal("name", mentions.address_sets() - self._names(ADDRESS_SET)))
        return Mentions(self._effective_rows())

    def _reached(self, mentions: Mentions) -> set[Island]:
        """Return the islands that the rows lead to."""
        return {*self._by_addresses(mentions), *self._by_ports(mentions), *self._carriers()}

    def _by_addresses(self, mentions: Mentions) -> Iterable[Island]:
        """Return the islands whose outside address is a next hop or backend here, is in a rule, or is used twice."""
        addresses, macs = mentions.addresses()
        for island in self.omitted:
            if not addresses.isdisjoint(island.outside_addresses) or not macs.isdisjoint(island.outside_macs):
                yield island

    def _by_ports(self, mentions: Mentions) -> set[Island]:
        """Return the islands of the ports that rows name or refer to, or whose addresses a rule compares."""
        outline = self.outline
        uuids = {row.uuid for row in self.excerpt.rows(PORT, ROUTER_PORT)}
        groups = mentions.groups_by_address()
        for group in self.excerpt.rows(GROUP):
            if group["name"] in groups:
                uuids.update(group["ports"])
        names = mentions.ports() - self._names(PORT, ROUTER_PORT)
        for port in outline.table(ROUTER_PORT).values():
            if port["name"] in names or f"cr-{port['name']}" in names:
                uuids.add(port.uuid)
        islands = outline.islands_with(uuid for uuid in uuids if outline.datapath_of.get(uuid) not in outline.borders)
        return islands.union(*self._finder.ports(names).values())

    def _carriers(self) -> Iterable[Island]:
        for island in self.omitted:
            if any(map(island.can_carry_packets_of, self.islands)):
                yield island

    def _names(self, *tables: str) -> set[str]:
        return {row["name"] for row in self.excerpt.rows(*tables)}

    def _effective_rows(self) -> list[VersionedRow]:
        return list(self.excerpt.rows(*self.excerpt.tables.keys() - _WITHOUT_EFFECT))
