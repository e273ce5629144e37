# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the rows that an export with `roots` omits, although the exported rows depend on them."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from ...._base.diagnostic import Diagnostic
from ...._base.ovsdb.changes import uuids_in
from ...._base.text import counted, few
from ...._ovn.match.columns import matches_in
from ..document.kinds import ROOTS, Kind, plural

Values = Mapping[str, Any]
_GROUPS = "Port_Group"
_SET_IN_MATCH = re.compile(r"[$@][\w.]+")
_NAMED = 50  # rows in one warning


class ExportedRows(NamedTuple):
    """The rows that an export has read, and those that it contains.

    :param tables: the rows that were read, by table and uuid.
    :param names: the names with which a document refers to rows, by uuid.
    :param kinds: the kind of each row whose values are in the document, by uuid.
    """

    tables: Mapping[str, Mapping[str, Values]]
    names: Mapping[str, str]
    kinds: Mapping[str, Kind]


def omission_warnings(rows: ExportedRows, has_owner: bool) -> Iterator[Diagnostic]:
    """Return a warning for the omitted port groups of the exported ports, and one for each table with omitted targets.

    The export does not add these rows itself. Port groups span switches, and the document is often applied with
    `adopt`, which would then take over rows that the user has not selected.
    """
    of_others = ", and omit owner if they belong to others" if has_owner else ""
    groups = _groups_of_ports(rows)
    if groups:
        labels = sorted(f"{group['name']} ({counted(len(group['acls']), 'ACL')})" for group in groups.values())
        yield Diagnostic(
            "export_omits_rows",
            "roots",
            f"the export omits these port_groups, which contain exported ports: {few(labels, _NAMED)}. Ports "
            "that are recreated from it lose these memberships and ACLs",
            f"add the groups to roots{of_others}",
        )

    names_by_table: dict[str, set[str]] = {}
    for table, uuid in _targets(rows):
        if uuid not in rows.kinds and uuid not in groups:
            names_by_table.setdefault(table, set()).add(rows.names.get(uuid, uuid))
    for table, names in sorted(names_by_table.items()):
        selected = "them" if plural(table) in ROOTS else "the rows that contain them"
        yield Diagnostic(
            "export_omits_rows",
            "roots",
            f"the export omits these {plural(table)}, which exported rows refer to: "
            f"{few(sorted(names), _NAMED)}. They must exist where the document is applied",
            f"add {selected} to roots{of_others}",
        )


def _groups_of_ports(rows: ExportedRows) -> dict[str, Values]:
    """Return the omitted port groups that contain an exported port."""
    groups = {}
    for uuid, group in rows.tables[_GROUPS].items():
        if uuid not in rows.kinds and not rows.kinds.keys().isdisjoint(group["ports"]):
            groups[uuid] = group
    return groups


def _targets(rows: ExportedRows) -> Iterator[tuple[str, str]]:
    """Return the table and uuid of each row that an exported row refers to, in a column or in a match."""
    sets = _sets_by_term(rows)
    for uuid, kind in rows.kinds.items():
        values = rows.tables[kind.entity.table][uuid]
        for column in kind.options.values():
            value = values.get(column.name)
            if not value:
                continue
            if column.ref:
                yield from ((column.ref.table, target) for target in uuids_in(value))
            for _key, match in matches_in(column, value):
                yield from (sets[term] for term in _SET_IN_MATCH.findall(match) if term in sets)


def _sets_by_term(rows: ExportedRows) -> dict[str, tuple[str, str]]:
    """Return the table and uuid of the port groups and address sets, by the terms that name them in a match."""
    sets = {}
    for uuid, group in rows.tables[_GROUPS].items():
        name = group["name"]
        sets.update(dict.fromkeys([f"@{name}", f"${name}_ip4", f"${name}_ip6"], (_GROUPS, uuid)))
    for uuid, address_set in rows.tables["Address_Set"].items():
        sets[f"${address_set['name']}"] = ("Address_Set", uuid)
    return sets
