# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out to whom rows belong, and name them for messages."""

from __future__ import annotations

from collections.abc import Collection
from itertools import chain
from typing import Any, NamedTuple, Optional

from ...._base.ovsdb.client import MANY_UUIDS, Client, Select
from ...._ovn.tables.columns import OWNER_KEY
from ...._ovn.tables.named import NAME_KEY
from ...rows.current import StoredRow
from ...rows.other_owners import is_marked
from ..document.diff import label
from ..document.kinds import BY_TABLE, Kind
from ..ownership.journal import Journal
from .owned_rows import listed_owners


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
    kind = BY_TABLE[table]
    wires = _read_identities(client, kind, uuids)
    listed = {} if kind.has_owner or kind.inline else listed_owners(Journal(client).keys)
    described = {}
    for uuid, values in client.schema.rows(table, wires):
        name = label(kind.entity, StoredRow(uuid, values))
        owner = values.get("external_ids", {}).get(OWNER_KEY, listed.get((table, name)))
        described[uuid] = OwnedRow(name, owner, is_marked=bool(owner) or _is_marked_by_a_program(kind, values))
    return described


def _read_identities(client: Client, kind: Kind, uuids: Collection[str]) -> list[dict[str, Any]]:
    """Read the columns that identify and mark some rows."""
    entity = kind.entity
    names = ["external_ids"]
    names += [entity.column(option).name for option in entity.identity]
    names += [foreign.column for foreign in entity.foreign]
    columns = ("_uuid", *(name for name in dict.fromkeys(names) if client.schema.has(entity.table, name)))
    if len(uuids) > MANY_UUIDS:
        selects = [Select(entity.table, (), columns)]
    else:
        selects = [Select(entity.table, (("_uuid", "==", ["uuid", uuid]),), columns) for uuid in uuids]
    wanted = set(uuids)
    return [wire for wire in chain.from_iterable(client.select(*selects)) if wire["_uuid"][1] in wanted]


def _is_marked_by_a_program(kind: Kind, values: dict[str, Any]) -> bool:
    if values.get("external_ids", {}).keys() - {NAME_KEY}:
        return True
    return any(is_marked(foreign, values) for foreign in kind.entity.foreign)


def name_of_row(client: Client, table: str, uuid: str) -> str:
    """Return the name of a row for a message, with its owner."""
    return describe(client, table, [uuid]).get(uuid, OwnedRow(uuid)).with_owner
