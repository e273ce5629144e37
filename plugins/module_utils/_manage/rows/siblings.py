# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read all rows of a parent."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import chain
from typing import Any

from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.query import by_uuid
from ..._base.ovsdb.schema import Schema
from ..._ovn.tables.declare import Entity
from .current import Current
from .desired import Desired
from .parents import held_by
from .stored import columns_of


def read_siblings(client: Client, desired: Desired, current: Current) -> None:
    """Store all rows of the parent in `current`, if there is a parent."""
    if not desired.parent or not current.parent or current.siblings is not None:
        return
    parent, _name = desired.parent
    select = Select(parent.table, by_uuid(current.parent), (parent.column,))
    (parents,) = client.select(select)
    current.found = (select, parents)
    uuids = held_by(parent, parents, client.schema)
    selects = [whole_rows(desired.entity, by_uuid(uuid), client.schema) for uuid in uuids]
    current.siblings = list(chain.from_iterable(client.select(*selects)))


def whole_rows(entity: Entity, where: Iterable[tuple[str, str, Any]], schema: Schema) -> Select:
    """Return the select for rows with all declared columns."""
    return Select(entity.table, tuple(where), ("_uuid", *columns_of(entity, schema)))
