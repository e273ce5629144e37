# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the Northbound rows for which the Southbound rejects the transactions of ovn-northd.

As long as one exists, no change of any network takes effect.
"""

from __future__ import annotations

from collections.abc import Iterator

from ..._base.ovsdb.client import Client, Select
from ..tables.southbound_names import CLAIMS, PROBLEMS, UniqueName, is_reserved, names
from .equal_routes import stored_equal_routes
from .read import native_rows


def rejected(northbound: Client) -> Iterator[str]:
    """Return a text for each route that ovn-northd writes twice, and for each name that two rows lead to."""
    yield from sorted(stored_equal_routes(northbound))
    columns: dict[str, dict[str, None]] = {}
    for claim in CLAIMS:
        columns.setdefault(claim.table, {}).update(dict.fromkeys(claim.columns))
    selects = [Select(table, (), tuple(needed)) for table, needed in columns.items()]
    first_owner: dict[UniqueName, str] = {}
    for table, rows in zip(columns, native_rows(northbound, *selects)):
        for row in rows:
            label = f'{table} "{row["name"]}"'
            for name, claim in names(table, row).items():
                other = f"ovn-northd's own {name.kind}" if is_reserved(name) else first_owner.setdefault(name, label)
                if other != label and claim.unique:
                    yield f"{label}: {PROBLEMS[name.kind].format(name=name.name, other=other)}"
