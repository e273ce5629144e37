# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rows of a document that list the rows which refer to them, such as the switches of a load balancer.

In the database, switches and routers hold these references. So they become columns of switches and routers, which keep
their references to other rows.
"""

from __future__ import annotations

from ...._base.ovsdb.client import Client
from ...rows.operations import Operation
from ..document.kinds import ATTACHED
from ..document.nodes import Node
from ..ownership.claims import Claims
from ..ownership.options import Ownership


def attached(
    client: Client, nodes: list[Node], ownership: Ownership, claims: Claims
) -> tuple[list[Node], list[Operation]]:
    """Return the document with the switches and routers that gain or lose references, and the guards for what was read.

    :param claims: those of the owner. With `exact`, references that an earlier document has set are removed, even if
        this one lists none.
    """
    guards: list[Operation] = []
    if not (ownership.exact and ownership.prune):
        claims = frozenset()
    for place, (kind, attachment) in ATTACHED.items():
        attaching = [node for node in nodes if node.kind is kind and attachment.option in node.desired.attachments]
        if attaching or any((claim.table, claim.column) == place for claim in claims):
            from .attached_column import AttachedColumn

            column = AttachedColumn(client, place, attaching, ownership, claims)
            nodes = [*nodes, *column.set_in_holders(nodes)]
            guards += column.guards
    return nodes, guards
