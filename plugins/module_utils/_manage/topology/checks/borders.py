# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find where a plan reaches into the rows of others. That is an error, and without `only_own` a warning."""

from __future__ import annotations

from collections.abc import Collection, Container, Iterator, Mapping
from itertools import product
from typing import NamedTuple, Optional

from ...._base.diagnostic import Diagnostic
from ...._base.ovsdb.changes import uuids_in
from ...._base.ovsdb.client import Client, Select
from ...._base.ovsdb.schema import is_uuid
from ...._ovn.network.row_marks import has_shared_mark, subnet_marks
from ...._ovn.tables.columns import OWNER_KEY
from ...._ovn.tables.declare import Ref
from ...._ovn.tables.text_references import TEXT_REFERENCES
from ..document.diff import RowChange
from ..document.nodes import Kinds, Node, Problems, nodes_of
from ..ownership.options import TO_CONFIRM
from ..planner.owned_rows import changed_nodes
from ..planner.owners import OwnedRow, describe
from ..planner.plan import TreePlan
from .acl_scope import AclScope, is_guard_of_an_uplink, scope_of

_PORTS = "Logical_Switch_Port"
_GROUPS = "Port_Group"
_PROGRAMS = {"neutron:": "Neutron", "k8s.ovn.org/": "ovn-kubernetes", "incus_": "Incus", "lxd_": "LXD"}  # by key prefix


class BorderCrossing(NamedTuple):
    """A part of a document that changes what another owner's rows do.

    :param effect: what it does, with the row and its owner.
    """

    path: str
    effect: str


def check_borders(client: Client, owner: str, kinds: Kinds, plan: TreePlan, problems: Problems) -> list[Diagnostic]:
    """Add the crossings of a plan to the problems. Without `only_own`, return them as warnings instead."""
    if plan.ownership.restored:  # it takes back what an earlier change has written there
        return []
    crossings = [
        *_edits(owner, plan),
        *_additions(owner, kinds, plan),
        *_groups_of_foreign_ports(client, owner, kinds, plan),
        *_groups_in_foreign_switches(owner, kinds, plan),
        *_names_of_foreign_ports(client, owner, kinds, plan),
    ]
    if not plan.ownership.only:
        return [Diagnostic("changes_other_owner", path, f"{owner} {effect}") for path, effect in crossings]
    for path, effect in crossings:
        problems.add(path, f"{owner} {effect}", f"use rows and names of your own. {TO_CONFIRM}")
    return []


def _edits(owner: str, plan: TreePlan) -> Iterator[BorderCrossing]:
    """Return the changes of rows that belong to another owner or program."""
    for node in changed_nodes(plan):
        if node.own or _is_repair(node, plan) or plan.ownership.is_open_set(node):
            continue
        is_global = node.kind.entity.permanent and plan.ownership.derived  # a network has no reason to write it
        if is_global or _is_of_another_owner(node, owner) or _program_of(node):
            yield BorderCrossing(node.path, f"changes {_named(node)}")


def _program_of(node: Node) -> Optional[str]:
    """Return the program that manages an existing row without an owner."""
    if node.row is None or _mark_of(node) or node.kind.entity.permanent:
        return None
    keys = node.row.values.get("external_ids", {})
    for prefix, program in _PROGRAMS.items():
        if any(key.startswith(prefix) for key in keys):
            return program
    return None


def _mark_of(node: Node) -> Optional[str]:
    """Return the owner of an existing row."""
    return node.row.values.get("external_ids", {}).get(OWNER_KEY) if node.row else None


def _is_shared(node: Node) -> bool:
    return node.row is not None and _mark_of(node) is None and has_shared_mark(node.row.values.get("external_ids", {}))


def _is_repair(node: Node, plan: TreePlan) -> bool:
    return _is_shared(node) and node.label in plan.ownership.repairs


def _is_of_another_owner(node: Node, owner: str) -> bool:
    """Whether an existing row belongs to another owner, or to all networks."""
    return _mark_of(node) not in (None, owner) or _is_shared(node)


def _named(node: Node) -> str:
    """Name an existing row with its owner."""
    if node.kind.entity.permanent:
        return f"the {node.kind.entity.table} of the whole site"
    row = f'the {node.kind.entity.table} "{node.label}"'
    if _is_shared(node):
        return f"{row} that networks share"
    holder = _mark_of(node) or _program_of(node)
    return f"{row} of {holder}" if holder else row


def _own_nodes(kinds: Kinds, table: str) -> dict[str, Node]:
    return {node.label: node for node in nodes_of(kinds, table) if node.own}


def _additions(owner: str, kinds: Kinds, plan: TreePlan) -> Iterator[BorderCrossing]:
    """Return the rules, ports and references that a plan adds to the rows of other owners."""
    parents: list[Node] = []
    for nodes in kinds.values():
        parents += [node for node in nodes if not node.own and _is_of_another_owner(node, owner)]
    if not parents:
        return
    changes = {change.uuid: change for change in plan.changes if change.uuid}
    own_ports = _own_nodes(kinds, _PORTS)
    own_groups = _own_nodes(kinds, _GROUPS)
    for parent in parents:
        for added in _written_below(parent, changes):
            if not _stays_at_own_ports(added, parent, own_ports, own_groups):
                effect = f"adds the {added.kind.entity.table} {added.label} to {_named(parent)}"
                yield BorderCrossing(added.path, effect)
        if parent.row and parent.row.uuid in changes and not _is_open(parent, plan):
            for column in _longer_lists(parent, changes[parent.row.uuid]):
                yield BorderCrossing(parent.path, f"adds to {column} of {_named(parent)}")


def _is_open(node: Node, plan: TreePlan) -> bool:
    """Whether a row is the switch of a peer, who has agreed to the owner's load balancers and DNS names there."""
    return node.kind.entity.table == "Logical_Switch" and node.label in plan.ownership.open_switches


def _stays_at_own_ports(added: Node, parent: Node, own_ports: Container[str], own_groups: Mapping[str, Node]) -> bool:
    """Whether a row is what owners who share a switch put into it: a port, or an ACL for their own ports."""
    if parent.kind.entity.table != "Logical_Switch" or parent.row is None:
        return False
    if subnet_marks(parent.row.values["external_ids"]):  # the subnet of a network is not for sharing
        return False
    if added.kind.entity.table != "ACL":
        return added.kind.entity.table == _PORTS
    scope = _scope(added)
    if scope is None:
        return False
    if scope.group is None:
        return scope.port in own_ports
    if scope.group not in own_groups:
        return False
    return all(port in own_ports for port in _ports_of(own_groups[scope.group]))


def _ports_of(group: Node) -> list[str]:
    return list(group.desired.columns.get("ports", ()))


def _scope(acl: Node) -> Optional[AclScope]:
    return scope_of(str(acl.desired.identity.get("direction")), str(acl.desired.identity.get("match")))


def _longer_lists(node: Node, change: RowChange) -> Iterator[str]:
    """Return the columns that get references because other rows list this one, as a load balancer lists switches."""
    before = change.before or {}
    written = node.written.columns if node.written else {}
    for column, value in (change.after or {}).items():
        if column not in written and isinstance(value, list) and len(value) > len(before[column]):
            yield column


def _written_below(node: Node, changed: Container[str]) -> Iterator[Node]:
    """Return the owner's new and changed rows below a row, except inline rows."""
    for branch, below in node.branches.items():
        if branch.parent:
            yield from (child for child in below if child.own and (child.row is None or child.row.uuid in changed))


def _groups_of_foreign_ports(client: Client, owner: str, kinds: Kinds, plan: TreePlan) -> Iterator[BorderCrossing]:
    """Return the owner's port groups that bring new rules to ports of other owners."""
    groups = _own_nodes(kinds, _GROUPS)
    if not groups:
        return
    changed = {change.uuid for change in plan.changes}
    own_ports = _own_nodes(kinds, _PORTS)
    for group in groups.values():
        uuids = _other_ports_with_new_rules(group, plan, changed, own_ports)
        for port in describe(client, _PORTS, uuids).values():
            if port.owner not in (None, owner):
                effect = f'applies the rules of the Port_Group "{group.label}" to the port {port.with_owner}'
                yield BorderCrossing(group.path, effect)


def _other_ports_with_new_rules(
    group: Node, plan: TreePlan, changed: Container[str], own_ports: Container[str]
) -> list[str]:
    """Return the uuids of the existing ports that get rules from a group, except those of the owner."""
    old_values = group.row.values if group.row else {}
    has_new_rules = any(_written_below(group, changed))
    has_rules = has_new_rules or old_values.get("acls") or any(group.branches.values())
    if not has_rules:
        return []
    uuids = {plan.current.uuids.get((_PORTS, name), "") for name in _ports_of(group) if name not in own_ports}
    if not has_new_rules:  # only new members get anything new
        uuids -= set(uuids_in(old_values.get("ports")))
    return [uuid for uuid in uuids if is_uuid(uuid)]


def _groups_in_foreign_switches(owner: str, kinds: Kinds, plan: TreePlan) -> Iterator[BorderCrossing]:
    """Return new ACLs for any port, in port groups with a port in a switch of others.

    OVN applies the ACLs of a group to the whole switches of its ports.
    """
    switch_of = _ports_in_foreign_switches(owner, kinds)
    if not switch_of:
        return
    changed = {change.uuid for change in plan.changes}
    for group in _own_nodes(kinds, _GROUPS).values():
        switches = [switch_of[port] for port in _ports_of(group) if port in switch_of]
        if not switches:
            continue
        for acl in _written_below(group, changed):
            if _scope(acl) is None and not is_guard_of_an_uplink(str(acl.desired.identity.get("match"))):
                yield BorderCrossing(acl.path, f"applies the ACL {acl.label} to all ports of {_named(switches[0])}")


def _ports_in_foreign_switches(owner: str, kinds: Kinds) -> dict[str, Node]:
    """Return the switch for the name of each port that the document has in a switch of others."""
    switch_of = {}
    for switch in nodes_of(kinds, "Logical_Switch"):
        if _is_of_another_owner(switch, owner):
            switch_of.update({port.label: switch for port in switch.walk() if port.kind.entity.table == _PORTS})
    return switch_of


def _names_of_foreign_ports(client: Client, owner: str, kinds: Kinds, plan: TreePlan) -> Iterator[BorderCrossing]:
    """Return the strings that begin to name a port of another owner, such as `options:router-port`."""
    for table in (_PORTS, "Logical_Router_Port"):
        own = _own_nodes(kinds, table)
        new_names = [(node, column, name) for node, column, name in _new_names(table, kinds, plan) if name not in own]
        ports = _ports_named(client, table, {name for _node, _column, name in new_names})
        for node, column, name in new_names:
            if name in ports and ports[name].owner not in (None, owner):
                yield BorderCrossing(node.path, f"names the port {ports[name].with_owner} in {column}")


def _new_names(table: str, kinds: Kinds, plan: TreePlan) -> Iterator[tuple[Node, str, str]]:
    """Return each row that begins to name a row of `table` in a string, with the column and the name."""
    changed = {change.uuid for change in plan.changes}
    for holder, texts in TEXT_REFERENCES.items():
        for text, node in product(texts, nodes_of(kinds, holder)):
            if text.target == Ref(table) and (node.row is None or node.row.uuid in changed):
                old = set(text.found(node.row.values)) if node.row else set()
                new = set(text.found({**node.desired.identity, **node.desired.columns}))
                yield from ((node, text.column, name) for name in sorted(new - old))


def _ports_named(client: Client, table: str, names: Collection[str]) -> dict[str, OwnedRow]:
    results = client.select(*(Select(table, (("name", "==", name),), ("_uuid",)) for name in sorted(names)))
    uuids = [row["_uuid"][1] for rows in results for row in rows]
    return {port.label: port for port in describe(client, table, uuids).values()}
