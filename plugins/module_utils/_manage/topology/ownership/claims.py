# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell an owner's values from those of others, in the places of its rows where others can write too. Pure.

Such a value belongs to the owner if one of its documents has set it. The journal remembers this as a claim.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping
from typing import Any, NamedTuple

from ...._base.ovsdb.changes import uuids_in
from ...._ovn.marks import KEYS
from ...._ovn.tables.named import NAME_KEY
from ...rows.desired import Desired, declared
from ...rows.map_entries import ENTRY_MAPS
from ..document.kinds import ATTACHED
from ..document.nodes import Kinds, Node, nodes_of

_OWN_KEYS = "northbound.ovn:"
_BGP = frozenset({"dynamic-routing", "dynamic-routing-redistribute", "dynamic-routing-vrf-id", "requested-tnl-key"})
_PLAYBOOK_MAPS = {"Logical_Switch": "other_config", "Logical_Router": "options"}


class Claim(NamedTuple):
    """A key of a map, a reference in a list, or a whole column of references.

    :param row: the name of a row of a root table; empty for all rows of the owner in the table.
    :param item: the key, or the name of the referenced row; empty for the whole column.
    """

    table: str
    row: str
    column: str
    item: str = ""


Claims = frozenset[Claim]


def listed(claims: Claims) -> list[list[str]]:
    """Return claims in the form in which they are stored."""
    return [list(claim) for claim in sorted(claims)]


def claims_from(stored: Any) -> Claims:
    """Return the claims that `listed` has stored; raise ValueError for anything else."""
    if not isinstance(stored, list) or not all(map(_is_stored_claim, stored)):
        raise ValueError("must be a list of claims")
    return frozenset(Claim(*fields) for fields in stored)


def _is_stored_claim(fields: Any) -> bool:
    return isinstance(fields, list) and list(map(type, fields)) == [str] * len(Claim._fields)


def _is_of_playbooks(table: str, column: str, key: str) -> bool:
    """Whether the role ovn_bgp writes a key, for BGP or EVPN."""
    if _PLAYBOOK_MAPS.get(table) != column:
        return False
    if table == "Logical_Router":
        return key in _BGP
    return key.startswith("dynamic-routing-")


def is_key_of_others(claims: Claims, table: str, row: str, column: str, key: str, keys: Mapping[str, Any]) -> bool:
    """Whether a key of a map in one of the owner's rows belongs to another program or to a playbook.

    :param keys: the whole map.
    """
    if column == "external_ids":
        return key != NAME_KEY and key not in KEYS and (table, "", column, key) not in claims
    if not _is_of_playbooks(table, column, key) or (table, row, column, key) in claims:
        return False
    return any(name.startswith("dynamic-routing") for name in keys)


def column_claim(node: Node, column: str) -> Claim:
    """Return the claim for a column of references.

    Rows below others, such as ports, are too many for one claim each.
    """
    return Claim(node.kind.entity.table, "" if node.parent else node.label, column)


def entry_claim(node: Node, key: str) -> Claim:
    """Return the claim for an entry of `vips` or `records`. Only rows of others need one."""
    table = node.kind.entity.table
    name = ENTRY_MAPS[table]
    return Claim(table, node.label, name, declared(node.kind.entity, name).canonical_key(key))


def claims_of(kinds: Kinds, others: Container[tuple[str, str]]) -> Claims:
    """Return the claims of a document.

    :param others: table and name of the rows that the document refers to, and that may not be the owner's.
    """
    claims: set[Claim] = set()
    for kind, nodes in kinds.items():
        concerned = {"external_ids", _PLAYBOOK_MAPS.get(kind.entity.table)}
        if others:
            concerned.update(column.name for _option, column in kind.references)
        for node in nodes:
            written = node.written
            if written and (written.attachments or not concerned.isdisjoint(written.columns)):
                claims.update(_keys(node, written), _references(node, written, others))
    claims.update(_entries(kinds))
    return frozenset(claims)


def _entries(kinds: Kinds) -> Iterator[Claim]:
    for table, name in ENTRY_MAPS.items():
        for node in nodes_of(kinds, table):
            if node.written and not node.own:
                entries = node.written.columns.get(name, {})
                yield from (entry_claim(node, key) for key, value in entries.items() if value is not None)


def _keys(node: Node, written: Desired) -> Iterator[Claim]:
    table = written.entity.table
    for key, value in written.columns.get("external_ids", {}).items():
        if value is not None and not key.startswith(_OWN_KEYS):
            yield Claim(table, "", "external_ids", key)
    column = _PLAYBOOK_MAPS.get(table, "")
    for key, value in written.columns.get(column, {}).items():
        if value is not None and _is_of_playbooks(table, column, key):
            yield Claim(table, node.label, column, key)


def _references(node: Node, written: Desired, others: Container[tuple[str, str]]) -> Iterator[Claim]:
    table = written.entity.table
    for _option, column in node.kind.references:
        for name in uuids_in(written.columns.get(column.name)):
            if column.ref is None or (column.ref.table, name) not in others:
                continue
            if (table, column.name) in ATTACHED:
                yield Claim(table, node.label, column.name, name)
            else:
                yield column_claim(node, column.name)
                break
    for option, holders in written.attachments.items():
        attachment = node.kind.attachments[option]
        for holder in holders:
            if (attachment.table, holder) in others:
                yield Claim(attachment.table, holder, attachment.column, node.names[-1])
