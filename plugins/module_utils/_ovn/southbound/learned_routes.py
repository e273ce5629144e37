# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find routers that cannot learn routes.

Some releases of ovn-northd do not let chassis write routes if the Southbound controls their access.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Optional

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.schema import Schema
from .read import Row, native_rows, rows_of

TABLE = "Learned_Route"
PERMISSIONS = Select("RBAC_Permission", (("table", "==", TABLE),), ("_uuid", "table"))
REMEDY = "upgrade ovn-northd to OVN 25.03.2, 25.09.1 or later"


def permitted(schema: Schema, permissions: list[Row]) -> Optional[bool]:
    """Return whether access control lets chassis write learned routes; `None` if the release has none."""
    return bool(permissions) if TABLE in schema.tables() else None


def cannot_learn(northbound: Client, southbound: Client, rows: Mapping[str, Collection[str]]) -> Iterator[Diagnostic]:
    """Return a warning for each written router that cannot learn routes.

    :param rows: the uuids of the written rows by table.
    """
    routers = rows_of(northbound, Select("Logical_Router", (), ("name", "options")), rows.get("Logical_Router", ()))
    learning = [row["name"] for row in routers if row["options"].get("dynamic-routing") == "true"]
    if learning and permitted(southbound.schema, native_rows(southbound, PERMISSIONS)[0]) is False:
        for name in learning:
            yield Diagnostic(
                "routes_not_learned",
                f"Logical_Router {name}",
                "options: dynamic-routing: with role-based access control, this release does not let chassis "
                "write the routes that they learn",
                REMEDY,
            )
