# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about to-lport rules that select senders by their port group, which only works within one chassis."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Optional

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client, Select
from .locality import BOUND, sender_groups
from .simplify import Term, simplified
from .tree import Cmp, Constant, Expression, Name, Node

# Switch ports that are not bound to one chassis. Even large sites have few.
_SHARED = Select("Logical_Switch_Port", tuple(("type", "!=", kind) for kind in BOUND), ("_uuid", "name"))


class SenderGroups:
    """Tells the ports of workloads from those that all chassis have.

    :param groups: the ports of the port groups that a task writes.
    :param types: those of the switch ports that it writes.
    """

    def __init__(self, client: Client, groups: Mapping[str, Sequence[str]], types: Mapping[str, str]) -> None:
        self._client = client
        self._groups: dict[str, Collection[str]] = dict(groups)
        self._shared = {name for name, kind in types.items() if kind not in BOUND}  # names and uuids
        for row in client.select(_SHARED)[0]:
            if row["name"] in self._shared or row["name"] not in types:
                self._shared.update((row["name"], row["_uuid"][1]))

    def warnings(self, expression: Expression) -> list[Diagnostic]:
        """Return a warning for each port group of senders that matters between two workloads."""
        warnings = []
        local = self._between_workloads(expression, without=None)
        for group in sender_groups(expression):
            if self._between_workloads(expression, without=group) != local:
                warnings.append(
                    Diagnostic(
                        "match_sender_group",
                        "",
                        f"in the direction to-lport, inport == @{group} does not match if the sender is on another "
                        "chassis than the receiver",
                        f"write (ip4.src == ${group}_ip4 || ip6.src == ${group}_ip6) instead, and give the senders "
                        "port_security",
                    )
                )
        return warnings

    def _between_workloads(self, expression: Expression, without: Optional[str]) -> Node:
        """Return the part of a match that applies between two workloads, without the terms on one group of senders."""

        def truth_of(term: Term) -> Optional[bool]:
            if not isinstance(term, Cmp) or term.field.width:
                return None
            of_workloads = list(filter(self._has_workloads, term.constants))
            groups = [constant.name for constant in of_workloads if isinstance(constant, Name)]
            if not of_workloads or (term.field.name == "inport" and without in groups):
                return term.relation != "=="
            return None

        return simplified(expression.tree, truth_of)

    def _has_workloads(self, constant: Constant) -> bool:
        """Return whether a port or a port group can stand for a workload. An empty group can get some."""
        if not isinstance(constant, Name):
            return constant not in self._shared
        ports = self._ports(constant.name)
        return not ports or not self._shared.issuperset(ports)

    def _ports(self, group: str) -> Collection[str]:
        if group not in self._groups:
            (rows,) = self._client.select(Select("Port_Group", (("name", "==", group),), ("ports",)))
            if not rows:
                return ()
            kind, value = rows[0]["ports"]
            self._groups[group] = [value] if kind == "uuid" else [uuid for _kind, uuid in value]
        return self._groups[group]
