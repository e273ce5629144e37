# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the names of new rows against those of other owners, since names are global.

Refuse those with which a document would take over the rows of others, and those that running machines still use.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Optional

from ...._base.diagnostic import Diagnostic
from ...._base.errors import Conflict
from ...._base.ovsdb.client import Client, Select, guard
from ...._base.text import few
from ...._ovn.tables.declare import Ref
from ...._ovn.values import listed
from ...rows.names import NameSearch
from ...rows.operations import Operation
from ..document.nodes import Kinds, Node
from ..ownership.journal import Journal, time_of
from ..ownership.options import Ownership
from ..ownership.shared_switches import is_shared
from ..planner.owned_rows import has_values
from ..planner.owners import describe
from ..planner.plan import TreePlan

_FOR_A_BACKUP = "remove that row first, or apply the earlier version of the network with another name"


def refuse_taken_names(client: Client, kinds: Kinds, ownership: Ownership) -> list[Operation]:
    """Fail if others have the name of a row that must be the owner's.

    Return the guards against a run that takes one in the meantime.
    """
    new_ports: dict[tuple[Ref, str], Node] = {}
    guards = []
    for kind, nodes in kinds.items():
        table = kind.entity.table
        for node in nodes:
            if _remedy(node, ownership) is None:
                continue
            if node.row:
                _refuse_if_foreign(client, node, [] if node.own else [node.row.uuid], ownership)
            elif node.parent:  # the planner has only searched below its parent
                new_ports[Ref(table), node.label] = node
            elif kind.entity.unique:  # the planner guards the others
                guards.append(guard(Select(table, (("name", "==", node.label),), ("_uuid",)), []))
    search = NameSearch((ref, name, node.path) for (ref, name), node in new_ports.items())
    existing = search.found(client.select(*search.selects))
    for port, node in new_ports.items():
        _refuse_if_foreign(client, node, existing.get(port, []), ownership)
    return guards


def _remedy(node: Node, ownership: Ownership) -> Optional[str]:
    """Return what to do if others have the name of a row; `None` if a document may mean their row."""
    restored = ownership.restored
    if restored is None:
        return ownership.new_names.get((node.kind.entity.table, node.label))
    if not restored.is_network or node.parent or node.row is None:
        return None
    if node.row.uuid in restored.borrowed or is_shared(node):
        return None
    return _FOR_A_BACKUP if node.written and has_values(node.written) else None


def _refuse_if_foreign(client: Client, node: Node, uuids: list[str], ownership: Ownership) -> None:
    table = node.kind.entity.table
    for row in describe(client, table, uuids).values():
        if row.owner != ownership.owner:
            whose = f"belongs to {row.owner}" if row.owner else "exists without an owner"
            problem = f'the {table} "{node.label}" {whose}, and names are global'
            raise Conflict(problem, option=node.path, remedy=_remedy(node, ownership), table=table, object=node.label)


def reused_port_names(client: Client, owner: str, plan: TreePlan) -> Iterator[Diagnostic]:
    """Report new ports whose names another owner has given up in an earlier run, while they were in use.

    A chassis binds a port to any interface with its name.
    """
    created = set()
    for row_change in plan.changes:
        if row_change.before is None and row_change.entity.table == "Logical_Switch_Port":
            created.add(row_change.where[-1])
    if not created:
        return
    for change, entry in plan.journal.entries().items():
        names = sorted(created.intersection(map(str, listed(entry.get("stopped_ports")))))
        if names and entry.get("owner") != owner and Journal(client.unstaged).has(change):
            yield Diagnostic(
                "port_names_reused",
                "",
                f"{entry.get('owner')} removed ports with the same names while they were up, at "
                f"{time_of(change)}: {few(names)}; its machines get the ports of {owner} if they still run",
                "give the ports other names, or accept this once the machines are stopped",
            )
