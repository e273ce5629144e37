# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find where a plan reaches into the rows of others. That is a warning, and with `only_own` an error."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping
from typing import NamedTuple, Optional

from ..._base.errors import few
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.schema import is_uuid
from ..._ovn import marks
from ..._ovn.tables.columns import OWNER_KEY
from ..rows.parents import uuids_in
from .acl_scope import AclScope, is_guard_of_an_uplink, scope_of
from .diff import RowChange
from .document import Kinds, Node, Problems
from .owners import describe
from .ownership import changed_nodes
from .plan import TreePlan

_PORTS, _GROUPS = "Logical_Switch_Port", "Port_Group"


class BorderCrossing(NamedTuple):
    """A part of a document that changes what another owner's rows do.

    :param effect: what it does, with the row and its owner.
    """

    path: str
    effect: str


def check_borders(client: Client, owner: str, kinds: Kinds, plan: TreePlan, problems: Problems) -> list[str]:
    """Return a warning about the crossings of a plan.

    With `only_own`, add them to the problems, and also the changes of rows without an owner.
    """
    ownership = plan.ownership
    if not plan.changes:
        return []
    edited = [
        node for node in changed_nodes(plan) if not node.own and _mark_of(node) != owner and not _is_repair(node, plan)
    ]
    if ownership.only:
        for node in edited:
            problems.add(
                node.path,
                (
                    f"does not belong to {owner}, so only_own does not change {_named(node)}; "
                    "remove its new values from the document"
                ),
            )
    if ownership.restored:  # it takes back what an earlier change has written there
        return []
    crossings = [
        *_additions(owner, kinds, plan),
        *_groups_of_foreign_ports(client, owner, kinds, plan),
        *_groups_in_foreign_switches(owner, kinds, plan),
    ]
    if ownership.only:
        for path, effect in crossings:
            problems.add(path, f"only_own refuses that {owner} {effect}; remove it from the document")
        return []
    for node in edited:
        is_global = node.kind.entity.permanent and ownership.derived  # a network has no reason to write it
        if _is_of_another_owner(node, owner) or is_global:
            crossings.append(BorderCrossing(node.path, f"changes {_named(node)}"))
    if not crossings:
        return []
    return [
        (
            f"{few(f'{path}: {owner} {effect}' for path, effect in crossings)}; "
            "set only_own to refuse changes to the rows of others"
        )
    ]


def _mark_of(node: Node) -> Optional[str]:
    """Return the owner of an existing row."""
    return node.row.values.get("external_ids", {}).get(OWNER_KEY) if node.row else None


def _is_shared(node: Node) -> bool:
    return node.row is not None and _mark_of(node) is None and marks.SHARED in node.row.values.get("external_ids", {})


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
    return f"{row} of {_mark_of(node)}" if _mark_of(node) else row


def _own_nodes(kinds: Kinds, table: str) -> dict[str, Node]:
    return {
        node.label: node for kind, nodes in kinds.items() if kind.entity.table == table for node in nodes if node.own
    }


def _additions(owner: str, kinds: Kinds, plan: TreePlan) -> Iterator[BorderCrossing]:
    """Return the rules, ports and references that a plan adds to the rows of other owners."""
    parents = [node for nodes in kinds.values() for node in nodes if not node.own and _is_of_another_owner(node, owner)]
    if not parents:
        return
    changes = {change.uuid: change for change in plan.changes if change.uuid}
    own_ports, own_groups = _own_nodes(kinds, _PORTS), _own_nodes(kinds, _GROUPS)
    for parent in parents:
        for added in _written_below(parent, changes):
            if not _stays_at_own_ports(added, parent, own_ports, own_groups):
                yield BorderCrossing(
                    added.path, f"adds the {added.kind.entity.table} {added.label} to {_named(parent)}"
                )
        change = changes.get(parent.row.uuid) if parent.row else None
        for column in _longer_lists(parent, change) if change else ():
            yield BorderCrossing(parent.path, f"adds to {column} of {_named(parent)}")


def _stays_at_own_ports(added: Node, parent: Node, own_ports: Container[str], own_groups: Mapping[str, Node]) -> bool:
    """Whether a row is what owners who share a switch put into it: a port, or an ACL for their own ports.

    The subnet of a network is not for sharing.
    """
    if (
        parent.kind.entity.table != "Logical_Switch"
        or parent.row is None
        or marks.SUBNET in parent.row.values["external_ids"]
    ):
        return False
    if added.kind.entity.table != "ACL":
        return added.kind.entity.table == _PORTS
    scope = _scope(added)
    if scope is None:
        return False
    if scope.group is None:
        return scope.port in own_ports
    return scope.group in own_groups and all(
        port in own_ports for port in own_groups[scope.group].desired.columns.get("ports", ())
    )


def _scope(acl: Node) -> Optional[AclScope]:
    return scope_of(str(acl.desired.identity.get("direction")), str(acl.desired.identity.get("match")))


def _longer_lists(node: Node, change: RowChange) -> list[str]:
    """Return the columns of a row that get references because other rows list it, as a load balancer lists its
    switches.
    """
    before, after = change.before or {}, change.after or {}
    written = node.written.columns if node.written else {}
    return [
        column
        for column in after
        if column not in written and isinstance(after[column], list) and len(after[column]) > len(before[column])
    ]


def _written_below(node: Node, changed: Container[str]) -> Iterator[Node]:
    """Return the owner's new and changed rows below a row, except inline rows."""
    for branch, below in node.branches.items():
        if branch.parent:
            yield from (child for child in below if child.own and (child.row is None or child.row.uuid in changed))


def _groups_of_foreign_ports(client: Client, owner: str, kinds: Kinds, plan: TreePlan) -> Iterator[BorderCrossing]:
    """Return the owner's port groups that bring new rules to ports of other owners."""
    changed = {change.uuid for change in plan.changes}
    groups = _own_nodes(kinds, _GROUPS)
    own_ports = _own_nodes(kinds, _PORTS) if groups else {}
    for group in groups.values():
        old = group.row.values if group.row else {}
        has_new_rules = any(_written_below(group, changed))
        if not (has_new_rules or old.get("acls") or any(group.branches.values())):
            continue
        names = [name for name in group.desired.columns.get("ports", ()) if name not in own_ports]
        uuids = {plan.current.uuids.get((_PORTS, name), "") for name in names}
        if not has_new_rules:
            uuids -= set(uuids_in(old.get("ports")))
        for port in describe(client, _PORTS, [uuid for uuid in uuids if is_uuid(uuid)]).values():
            if port.owner not in (None, owner):
                yield BorderCrossing(
                    group.path, f'applies the rules of the Port_Group "{group.label}" to the port {port.with_owner}'
                )


def _groups_in_foreign_switches(owner: str, kinds: Kinds, plan: TreePlan) -> Iterator[BorderCrossing]:
    """Return new ACLs for any port, in port groups with a port in a switch of others.

    OVN applies the ACLs of a group to the whole switches of its ports.
    """
    switches = [
        node
        for kind, nodes in kinds.items()
        if kind.entity.table == "Logical_Switch"
        for node in nodes
        if _is_of_another_owner(node, owner)
    ]
    switch_of = {
        port.label: switch for switch in switches for port in switch.walk() if port.kind.entity.table == _PORTS
    }
    changed = {change.uuid for change in plan.changes}
    for group in _own_nodes(kinds, _GROUPS).values() if switch_of else ():
        switch = next((switch_of[port] for port in group.desired.columns.get("ports", ()) if port in switch_of), None)
        if switch is None:
            continue
        for acl in _written_below(group, changed):
            if _scope(acl) is None and not is_guard_of_an_uplink(str(acl.desired.identity.get("match"))):
                yield BorderCrossing(acl.path, f"applies the ACL {acl.label} to all ports of {_named(switch)}")
