# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out to whom rows belong, and name them for messages."""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple, Optional

from ..._base.ovsdb.client import MANY_UUIDS, Client, Select
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.named import NAME_KEY
from ..rows.current import StoredRow
from ..rows.other_owners import is_marked
from .diff import label
from .journal import Journal
from .kinds import BY_TABLE
from .ownership import listed_owners


class OwnedRow(NamedTuple):
    """The name of a row, and its owner.

    :param is_marked: an owner or another program has marked the row. Rows made by hand have no mark.
    """

    label: str
    owner: Optional[str] = None
    is_marked: bool = False

    @property
    def with_owner(self) -> str:
        """The name for a message."""
        return f"{self.label} of {self.owner}" if self.owner else self.label


def describe(client: Client, table: str, uuids: Collection[str]) -> dict[str, OwnedRow]:
    """Read name and owner of some rows of one table; those that no longer exist are left out."""
    if table not in BY_TABLE or not uuids:
        return {uuid: OwnedRow(uuid) for uuid in uuids}
    kind, schema = BY_TABLE[table], client.schema
    entity = kind.entity
    names = [
        "external_ids",
        *(entity.column(option).name for option in entity.identity),
        *(foreign.column for foreign in entity.foreign),
    ]
    columns = ("_uuid", *(name for name in dict.fromkeys(names) if schema.has(table, name)))
    conditions = [()] if len(uuids) > MANY_UUIDS else [(("_uuid", "==", ["uuid", uuid]),) for uuid in uuids]
    wires = [wire for some in client.select(*(Select(table, where, columns) for where in conditions)) for wire in some]
    listed = {} if kind.has_owner or kind.inline else listed_owners(Journal(client).keys)
    found, wanted = {}, set(uuids)
    for uuid, values in schema.rows(table, [wire for wire in wires if wire["_uuid"][1] in wanted]):
        name, marks = label(entity, StoredRow(uuid, values)), values.get("external_ids", {})
        owner = marks.get(OWNER_KEY, listed.get((table, name)))
        found[uuid] = OwnedRow(
            name,
            owner,
            bool(owner or marks.keys() - {NAME_KEY} or any(is_marked(foreign, values) for foreign in entity.foreign)),
        )
    return found


def name_of_row(client: Client, table: str, uuid: str) -> str:
    """Return the name of a row for a message, with its owner."""
    return describe(client, table, [uuid]).get(uuid, OwnedRow(uuid)).with_owner
