# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Split a document into parts that are complete in themselves. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from ..._base.ovsdb.schema import Schema
from .document import Node
from .references import referred


def batches(nodes: list[Node], size: int, schema: Schema) -> Iterator[list[Node]]:
    """Split the document into batches of about `size` rows.

    A root row, the rows below it and all rows that they refer to stay together.
    """
    left = Counter((node.kind.entity.table, name) for root in nodes for node in root.walk() for name in node.names)
    some: list[Node] = []
    missing: set[tuple[str, str]] = set()
    count = 0
    for root in nodes:
        some.append(root)
        for node in root.walk():
            count += 1
            own = [(node.kind.entity.table, name) for name in node.names]
            left.subtract(own)
            missing.difference_update(own)
            missing.update(
                (ref.table, name) for ref, name, _path in referred(node, schema) if left[ref.table, name] > 0
            )
        if count >= size and not missing:
            yield some
            some, count = [], 0
    if some:
        yield some
