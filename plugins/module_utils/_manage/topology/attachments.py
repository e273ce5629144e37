# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rows of a document that list the rows which refer to them, such as the switches of a load balancer.

In the database, switches and routers hold these references. So they become columns of switches and routers, which keep
their references to other rows.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import replace

from ..._base.ovsdb.client import Client, Select
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.declare import Ref
from ..._ovn.tables.named import NAMED
from ..rows.current import StoredRow
from ..rows.desired import Desired
from ..rows.names import name_of, scan
from ..rows.operations import Operation, unchanged
from .claims import Claims
from .document import Node
from .kinds import ATTACHED, BY_TABLE, plural
from .options import Ownership


def attached(
    client: Client, nodes: list[Node], ownership: Ownership, claims: Claims
) -> tuple[list[Node], list[Operation]]:
    """Return the document with the switches and routers that gain or lose references, and the guards for what was read.

    :param claims: those of the owner. With `exact`, references that an earlier document has set are removed, even if
        this one lists none.
    """
    guards: list[Operation] = []
    claims = claims if ownership.exact and ownership.prune else frozenset()
    for place, (kind, attachment) in ATTACHED.items():
        attaching = [node for node in nodes if node.kind is kind and attachment.option in node.desired.attachments]
        if attaching or any((claim.table, claim.column) == place for claim in claims):
            nodes = [*nodes, *_holders(client, nodes, place, attaching, guards, ownership, claims)]
    return nodes, guards


def _holders(
    client: Client,
    nodes: list[Node],
    place: tuple[str, str],
    attaching: list[Node],
    guards: list[Operation],
    ownership: Ownership,
    claims: Claims,
) -> Iterator[Node]:
    """Set the column of the document's switches or routers, and return others whose references change.

    :param attaching: the rows that list their switches or routers.
    """
    schema, (table, column), (listing, attachment) = client.schema, place, ATTACHED[place]
    kind, target = BY_TABLE[table], listing.entity.table
    ref = NAMED.get(target, Ref(target))
    wires, targets = client.select(Select(table, (), ("_uuid", "name", "external_ids", column)), scan(ref))
    labels = {wire["_uuid"][1]: name_of(ref, wire) or wire["_uuid"][1] for wire in targets}
    alike = Counter(labels.values())
    managed = {name for node in attaching for name in node.names}
    pruned = _pruned(
        client, target, labels, {name for node in nodes if node.kind is listing for name in node.names}, ownership
    )

    def wanted(*names: str) -> set[str]:
        return {
            node.names[-1]
            for node in attaching
            if not set(names).isdisjoint(node.desired.attachments[attachment.option])
        }

    own = {name: node for node in nodes if node.kind is kind for name in node.names}
    for node in own.values():
        added = wanted(*node.names)
        if added:
            _set(node, column, {*node.desired.columns.get(column, ()), *added})
    count = Counter(wire["name"] for wire in wires)
    for wire in wires:
        values = {name: schema.column(table, name).to_native(wire[name]) for name in ("external_ids", column)}
        row = StoredRow(wire["_uuid"][1], values)
        before = {labels[uuid] if alike[labels[uuid]] == 1 else uuid for uuid in values[column] if uuid not in pruned}
        added = wanted(wire["name"], row.uuid)
        owner = values["external_ids"].get(OWNER_KEY)
        if ownership.exact and owner == ownership.owner:
            continue  # the row is reset as a whole, or removed
        dropped = {
            name
            for name in before
            if not claims.isdisjoint([(table, wire["name"], column, name), (table, row.uuid, column, name)])
        }
        after = (before - dropped - (set() if ownership.exact and owner else managed)) | added
        holder = own.get(wire["name"]) or own.get(row.uuid)
        if (holder and holder.written and column in holder.written.columns) or (
            after == before and not (holder and added)
        ):
            continue
        if holder is None:
            if ownership.prune and owner == ownership.owner:
                continue
            identity = {"name": wire["name"]} if count[wire["name"]] == 1 else {}
            path = f"{attaching[0].path if attaching else plural(target)}.{attachment.option}"
            holder = Node(
                kind, Desired(kind.entity, None if identity else row.uuid, identity, dict(identity)), path, {}
            )
            holder.written = None
            yield holder
        _set(holder, column, after)
        guards.append(unchanged(schema, table, row, [column]))


def _pruned(client: Client, table: str, labels: Mapping[str, str], kept: set[str], ownership: Ownership) -> set[str]:
    """Return the uuids of the rows that prune removes, to which no new list may refer.

    With `exact`, the claims already tell them.
    """
    if not ownership.prune or ownership.exact or not BY_TABLE[table].has_owner:
        return set()
    wires = client.select(
        Select(table, (("external_ids", "includes", ["map", [[OWNER_KEY, ownership.owner]]]),), ("_uuid",))
    )[0]
    uuids = {wire["_uuid"][1] for wire in wires}
    return {
        uuid
        for uuid in uuids
        if kept.isdisjoint([uuid, labels.get(uuid)]) and (ownership.among is None or uuid in ownership.among)
    }


def _set(node: Node, column: str, names: set[str]) -> None:
    node.desired = replace(node.desired, columns={**node.desired.columns, column: sorted(names)})
