# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The current row, and everything else that is read to plan a change."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any, Optional

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Select
from ..._ovn.tables.declare import Parent
from .names import WireRow


@dataclass
class StoredRow:
    """A row in native values."""

    uuid: str
    values: dict[str, Any]
    children: dict[str, list[StoredRow]] = field(default_factory=dict)  # by option


@dataclass
class Current:
    """Everything that a plan needs from the database.

    :param is_replaced: `row` only has the key of the desired row, and gets its identity.
    :param parent: the uuid of the parent; `None` if it does not exist yet.
    :param holder: the declaration of the parent's column that holds the row.
    :param holders: every column that holds the row, each with the uuid of its parent.
    :param has_other_parents: the row also has parents that the task does not name.
    :param found: the select that searched for the row, and its result; guards the creation.
    :param siblings: all rows in the parent's column, if the search needed them.
    :param uuids: the uuid of each row that the desired row names, by table and name.
    :param names: the name of each row that the current row refers to, by uuid.
    :param attached: the uuids of the rows that refer to the row, by option.
    :param shared: the existing rows that match desired inline rows, by option, for children that several rows can
        share.
    :param looked_up: the selects that searched for them, and their results.
    :param dependents: table and uuid of the rows that must be removed together with the row.
    :param warnings: about the texts of the desired row that name missing rows.
    :param reported_next_hops: the next hops that `warnings` name as unusable.
    :param name_guards: the guards that fail if another row gets the same name in the Southbound.
    """

    row: Optional[StoredRow] = None
    is_replaced: bool = False
    parent: Optional[str] = None
    holder: Optional[Parent] = None
    holders: list[tuple[Parent, str]] = field(default_factory=list)
    has_other_parents: bool = False
    found: Optional[tuple[Select, list[WireRow]]] = None
    siblings: Optional[list[WireRow]] = None
    uuids: dict[tuple[str, str], str] = field(default_factory=dict)
    names: dict[str, str] = field(default_factory=dict)
    attached: dict[str, list[str]] = field(default_factory=dict)
    shared: dict[str, list[StoredRow]] = field(default_factory=dict)
    looked_up: list[tuple[Select, list[WireRow]]] = field(default_factory=list)
    dependents: list[tuple[str, str]] = field(default_factory=list)
    warnings: list[Diagnostic] = field(default_factory=list)
    reported_next_hops: set[str] = field(default_factory=set)
    name_guards: list[dict[str, Any]] = field(default_factory=list)

    def uuid_of(self, table: str, name: str) -> str:
        """Return the uuid for a name in the task, or for the uuid of a row that the current row refers to."""
        if (table, name) not in self.uuids and name in self.names:
            return name
        return self.uuids[table, name]

    def all_names(self) -> dict[str, str]:
        """Return every known name by uuid. For rows that the task names, this is the name or uuid from the task."""
        return {**self.names, **{uuid: name for (_table, name), uuid in reversed(self.uuids.items())}}
