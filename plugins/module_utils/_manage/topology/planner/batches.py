# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Split a document into parts that are complete in themselves. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from itertools import chain

from ...._base.ovsdb.schema import Schema
from ..document.nodes import Node, walk
from .references import referred


def batches(nodes: list[Node], size: int, schema: Schema) -> Iterator[list[Node]]:
    """Split the document into batches of about `size` rows.

    A root row, the rows below it and all rows that they refer to stay together.
    """
    later_rows = Counter(chain.from_iterable(map(_names_in_table, walk(nodes))))
    awaited: set[tuple[str, str]] = set()  # the later rows that the batch refers to
    batch: list[Node] = []
    row_count = 0
    for root in nodes:
        batch.append(root)
        for node in root.walk():
            row_count += 1
            names = _names_in_table(node)
            later_rows.subtract(names)
            awaited.difference_update(names)
            for ref, name, _path in referred(node, schema):
                if later_rows[ref.table, name] > 0:
                    awaited.add((ref.table, name))
        if row_count >= size and not awaited:
            yield batch
            batch = []
            row_count = 0
    if batch:
        yield batch


def _names_in_table(node: Node) -> list[tuple[str, str]]:
    return [(node.kind.entity.table, name) for name in node.names]
