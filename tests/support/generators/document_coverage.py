# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What generated documents contain: options, keys of maps, and words, as `TABLE.option`, `TABLE.option:key` and
`TABLE.option=word`.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import ROOTS, Kind
from ansible_collections.northbound.ovn.tests.support.generators.unusual_documents import rows_in


def reached(document: dict[str, Any]) -> Iterator[str]:
    """Return what a document contains."""
    for kind, row in rows_in(document):
        for option, value in row.items():
            name = f"{kind.entity.table}.{option}"
            yield name
            column = kind.options.get(option)
            if column and isinstance(value, dict):
                yield from (f"{name}:{key}" for key in value)
            elif column and column.choices:
                yield from (f"{name}={word}" for word in (value if isinstance(value, list) else [value]))


def reachable(schema: dict[str, Any]) -> set[str]:
    """Return what documents for a release can contain."""
    return {name for kind in ROOTS.values() for name in _reachable(kind, schema["tables"])}


def _reachable(kind: Kind, tables: dict[str, Any]) -> Iterator[str]:
    table = kind.entity.table
    columns = tables.get(table, {"columns": {}})["columns"]
    for option, column in kind.options.items():
        if column.name in columns:
            name = f"{table}.{option}"
            yield name
            yield from (f"{name}:{key}" for key in column.keys if not key.endswith("*"))
            yield from (
                f"{name}{':' if column.type == 'dict' else '='}{word}"
                for word in column.choices
                if word not in column.later
            )
    for option, branch in kind.branches.items():
        if branch.column in columns:
            yield f"{table}.{option}"
            yield from _reachable(branch.kind, tables)
