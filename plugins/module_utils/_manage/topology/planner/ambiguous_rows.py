# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse the rows of a document that OVN cannot tell from another row of the same parent."""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Any, NamedTuple

from ...._base.ovsdb.changes import Changes, Operation
from ...._base.ovsdb.client import Client
from ...._base.ovsdb.view import View
from ...rows.current import StoredRow
from ..document.diff import label
from ..document.nodes import DocumentProblem, Node, Problems


class Rivalry(NamedTuple):
    """A row, and the others that have the same `values`.

    :param parent: the uuid of their parent; for a new one, its symbolic name.
    :param earlier: the others in the document, and `existing` those in the database.
    """

    node: Node
    parent: str
    values: Mapping[str, Any]
    earlier: list[Node]
    existing: list[StoredRow]


def refuse_rivals(
    client: Client, rivalries: list[Rivalry], operations: list[Operation], removed: Container[str], problems: Problems
) -> None:
    """Report the rows that still have a rival after the operations, which can change the ports of routers."""
    if not rivalries:
        return
    from ...._ovn.nat_ports import ROUTER_COLUMNS

    view = View(client, ROUTER_COLUMNS, Changes(client.schema, operations))
    for rivalry in rivalries:
        _refuse(_at_same_port(view, rivalry, removed), problems)


def _at_same_port(view: View, rivalry: Rivalry, removed: Container[str]) -> Rivalry:
    """Leave out the NAT rules that OVN applies at another gateway port."""
    desired = rivalry.node.desired
    if desired.entity.table != "NAT" or desired.columns.get("gateway_port"):
        return rivalry
    from ...._ovn.nat_ports import are_at_different_ports, gateway_ports

    gateways = []
    for router in view.get("Logical_Router", [rivalry.parent]):
        gateways += gateway_ports(router, removed)
    if len(gateways) < 2:
        return rivalry

    def is_rival(other: Mapping[str, Any]) -> bool:
        return not are_at_different_ports(
            gateways, desired.columns.get("external_ip", ""), other.get("external_ip", "")
        )

    return rivalry._replace(
        earlier=[node for node in rivalry.earlier if is_rival(node.desired.columns)],
        existing=[row for row in rivalry.existing if is_rival(row.values)],
    )


def _refuse(rivalry: Rivalry, problems: Problems) -> None:
    node = rivalry.node
    names = [other.path for other in rivalry.earlier]
    names += [f"the existing row {label(node.kind.entity, row)}" for row in rivalry.existing]
    if names:
        values = " ".join(str(value) for value in rivalry.values.values() if value)
        problem = f"{names[0]} already has {values}; OVN cannot distinguish the two rows"
        problems.refuse(DocumentProblem(node.path, problem), node, *rivalry.earlier)
