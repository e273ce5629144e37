# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the rows of a document or of a file without any check, as ovsdb-client can."""

from __future__ import annotations

import itertools
import json
import re
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import ROOTS, Kind
from ansible_collections.northbound.ovn.tests.support.generators.rows import type_of
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb

Document = dict[str, Any]


class _Transaction:
    """The operations that store rows."""

    def __init__(self, db: Ovsdb) -> None:
        self._db = db
        self._numbers = itertools.count()
        self.operations: list[Document] = []

    def _columns(self, kind: Kind, given: Document) -> Document:
        row: Document = {}
        for option, value in given.items():
            several = value if isinstance(value, list) else [value]
            branch, column = kind.branches.get(option), kind.options.get(option)
            if branch:
                row[branch.column] = ["set", [self.insert(branch.kind, child) for child in several]]
            elif column and column.key:
                row.setdefault(column.name, ["map", []])[1].append([column.key, column.in_map(value)])
            elif column and column.ref:
                uuids = [_uuid(self._db, column.ref.table, column.ref.columns(), name) for name in several]
                row[column.name] = ["set", uuids]
            elif isinstance(value, dict):
                row.setdefault(option, ["map", []])[1].extend([key, item] for key, item in value.items())
            else:
                row[option] = ["set", several]
        return row

    def insert(self, kind: Kind, given: Document) -> list[str]:
        name = f"stored{next(self._numbers)}"
        row = self._columns(kind, given)
        self.operations.append({"op": "insert", "table": kind.entity.table, "uuid-name": name, "row": row})
        return ["named-uuid", name]

    def extend(self, kind: Kind, existing: Document, given: Document) -> None:
        table = kind.entity.table
        target = {"table": table, "where": [["_uuid", "==", existing["_uuid"]]]}
        children = {branch.column for branch in kind.branches.values()}
        without_name = {option: value for option, value in given.items() if option != "name"}
        for column, value in self._columns(kind, without_name).items():
            if type_of(self._db, table, column).is_map or column in children:
                self.operations.append({"op": "mutate", "mutations": [[column, "insert", value]], **target})
            else:
                self.operations.append({"op": "update", "row": {column: value}, **target})


def store(db: Ovsdb, document: Document) -> None:
    """Insert the rows. Root rows whose name exists get the rows below them."""
    transaction = _Transaction(db)
    for table, rows in document.items():
        kind = ROOTS[table]
        has_names = "name" in db.schema["tables"][kind.entity.table]["columns"]
        for given in rows:
            existing = db.rows(kind.entity.table, ["name", "==", given["name"]]) if has_names else []
            if existing:
                transaction.extend(kind, existing[0], given)
            else:
                transaction.insert(kind, given)
    db.transact(*transaction.operations)


def _uuid(db: Ovsdb, table: str, columns: tuple[str, ...], name: str) -> list[str]:
    words = name.split() if len(columns) > 1 else [name]
    return list(db.row(table, *([column, "==", word] for column, word in zip(columns, words, strict=True)))["_uuid"])


def restore(db: Ovsdb, path: Path) -> None:
    """Insert the rows of a file: by table and uuid, each in the form of the protocol.

    Columns that the schema lacks are left out.
    """
    tables = json.loads(
        re.sub(r'"uuid", "([^"]+)"', lambda found: f'"named-uuid", "{_name(found[1])}"', path.read_text())
    )
    db.transact(
        *(
            {
                "op": "insert",
                "table": table,
                "uuid-name": _name(uuid),
                "row": {column: value for column, value in row.items() if column in columns},
            }
            for table, rows in tables.items()
            for columns in [db.schema["tables"][table]["columns"]]
            for uuid, row in rows.items()
        )
    )


def _name(uuid: str) -> str:
    return f"row{uuid.replace('-', '')}"
