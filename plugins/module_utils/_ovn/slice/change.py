# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cut the same slice out of a Northbound before and after a change: the islands whose rows differ."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from ..._base.ovsdb.client import Client
from ..._base.ovsdb.excerpt import WireRow, each_uuid, read_wire_rows, reference_columns
from .island import Island
from .mentions import Mentions
from .northbound import DIVIDED, NorthboundSlice, check_size
from .outline import ADDRESS_SET, GROUP, PORT, ROUTER, ROUTER_PORT, SWITCH, NoSlice, SiteOutline
from .rest import note_rest

Uuids = dict[str, set[str]]  # by table
_WITHOUT_CONNECTIONS = ("DHCP_Options", "DNS", "Meter", "Meter_Band", "Copp")  # their rows open and close none
_ONLY_REFERENCED = (*DIVIDED, "HA_Chassis_Group", "BFD", "Mirror")  # root tables whose rows apply where they are used


class RowVersions:
    """The version of each row of a server."""

    def __init__(self, client: Client) -> None:
        self._versions: dict[str, set[tuple[str, str]]] = {}
        for table in client.schema.tables():
            self._versions[table] = {(row.uuid, row.version) for row in read_wire_rows(client, table, columns=())}

    def changed_in(self, later: RowVersions) -> Uuids:
        """Return the rows that were added, changed or removed."""
        changed = {}
        for table, versions in self._versions.items():
            changed[table] = {uuid for uuid, _version in versions ^ later._versions[table]}
        return changed


def slices_of_change(old: Client, new: Client, changed: Uuids) -> list[NorthboundSlice]:
    """Return the slices of both states. They leave out the same islands.

    :raises NoSlice: the change can concern the whole site.
    """
    before = SiteOutline(old)
    check_size(before)
    after = SiteOutline(new)
    if _shared_settings(before) != _shared_settings(after):
        raise NoSlice
    slices = [NorthboundSlice(outline, _concerned(outline, changed)) for outline in (before, after)]
    while True:
        kept = slices[0].datapaths | slices[1].datapaths
        missing = [kept.intersection(part.outline.datapaths) - part.datapaths for part in slices]
        if not any(missing):
            note_rest(*slices)
            return slices
        for part, uuids in zip(slices, missing):
            part.extend(part.outline.islands_with(uuids))


def _shared_settings(outline: SiteOutline) -> list[object]:
    """Return the values that apply to all islands. A task also changes other columns of these rows."""
    of_site = [row["options"] for row in read_wire_rows(outline.client, "NB_Global", columns=["options"])]
    return [of_site, {uuid: outline.datapaths[uuid]["other_config"] for uuid in outline.borders}]


def _concerned(outline: SiteOutline, changed: Uuids) -> set[Island]:
    """Return the islands that use one of the rows, directly or through other rows."""
    waiting = {table: uuids for table, uuids in changed.items() if table not in ("NB_Global", *_WITHOUT_CONNECTIONS)}
    # The addresses of a port group change with those of its members.
    groups = changed[GROUP] | outline.groups_with(changed[PORT])
    waiting = _joined(waiting, _rules_naming(outline, groups, changed[ADDRESS_SET]))
    places: set[str] = set()
    while waiting:
        table, uuids = waiting.popitem()
        if table in (SWITCH, ROUTER, PORT, ROUTER_PORT):
            places |= uuids
        elif table == GROUP:
            for group in read_wire_rows(outline.client, GROUP, each_uuid("_uuid", uuids), ["ports"]):
                places.update(group["ports"])
        elif uuids:
            waiting = _joined(waiting, _holders(outline.client, table, uuids))
    return _islands_at(outline, places)


def _islands_at(outline: SiteOutline, places: set[str]) -> set[Island]:
    """Return the islands of those switches, routers and ports that exist. A router's port at a border is its own."""
    existing = {uuid for uuid in places if uuid in outline.datapath_of or uuid in outline.island_of}
    for island in outline.islands:
        for link in island.links:
            if link.switch_port.uuid in existing:
                existing.remove(link.switch_port.uuid)
                existing.add(link.router_port.uuid)
    return outline.islands_with(existing)


def _rules_naming(outline: SiteOutline, groups: set[str], address_sets: set[str]) -> Iterator[WireRow]:
    """Return the rows whose match has the addresses of one of some port groups or address sets."""
    client = outline.client
    names = {row["name"] for row in read_wire_rows(client, ADDRESS_SET, each_uuid("_uuid", address_sets), ["name"])}
    for uuid in groups.intersection(outline.table(GROUP)):
        name = outline.table(GROUP)[uuid]["name"]
        names.update((f"{name}_ip4", f"{name}_ip6"))
    for table in client.schema.tables():
        if names and client.schema.has(table, "match"):
            rules = read_wire_rows(client, table, columns=["match"])
            yield from (rule for rule in rules if not names.isdisjoint(Mentions([rule]).address_sets()))


def _holders(client: Client, table: str, uuids: set[str]) -> Iterator[WireRow]:
    """Return the rows that refer to some rows.

    :raises NoSlice: they also apply without a reference.
    """
    schema = client.schema
    if schema.is_root(table) and table not in _ONLY_REFERENCED:
        raise NoSlice
    for other in schema.tables():
        for column, target in reference_columns(schema, other).items():
            if target == table:
                rows = read_wire_rows(client, other, columns=[column])
                yield from (row for row in rows if not uuids.isdisjoint(row.uuids(column)))


def _joined(uuids: Uuids, rows: Iterator[WireRow]) -> Uuids:
    joined = defaultdict(set, {table: set(of_table) for table, of_table in uuids.items()})
    for row in rows:
        joined[row.table].add(row.uuid)
    return joined
