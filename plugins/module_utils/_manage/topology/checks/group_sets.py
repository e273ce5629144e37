# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse a security group's ACL whose address set has another IP version. The filter cannot see the set."""

from __future__ import annotations

from collections.abc import Iterator

from ...._base.ovsdb.client import Client
from ...._ovn.match.contents import parsed
from ...._ovn.match.set_types import actual_kinds, needed_kinds
from ...._ovn.network.row_marks import security_group_name
from ..document.nodes import Node
from ..document.suspect_values import SuspectValue


def suspect_wrong_sets(client: Client, roots: list[Node]) -> None:
    """Make the match of each such ACL a suspect, so that only an existing row can have it."""
    own = {}
    for root in roots:
        if root.kind.entity.table == "Address_Set" and "addresses" in root.desired.columns:
            own[root.label] = root.desired.columns["addresses"]
    needs = []
    for acl in _acls_of_security_groups(roots):
        if expression := parsed(acl.desired.columns["match"]):
            needs += [(acl, name, needed) for name, needed in needed_kinds(expression)]

    actual = actual_kinds(client, {name for _acl, name, _needed in needs}, own)
    for acl, name, needed in needs:
        if actual.get(name, needed) != needed:
            explanation = (
                f"the address set {name} contains {actual[name]}, but the rule needs {needed}, so OVN would skip it; "
                "set the rule's family to that of the set, or name another set"
            )
            acl.suspects = [*acl.suspects, SuspectValue("match", explanation, "match", acl.desired.columns["match"])]


def _acls_of_security_groups(roots: list[Node]) -> Iterator[Node]:
    for root in roots:
        ids = root.desired.columns.get("external_ids") or {}
        if root.kind.entity.table == "Port_Group" and security_group_name(ids):
            yield from (node for node in root.walk() if "match" in node.desired.columns)
