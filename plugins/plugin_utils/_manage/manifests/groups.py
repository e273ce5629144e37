# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Port groups of the workloads that policies select.

All policies with equal selectors share one, so ovn-northd has less to compile.
"""

from __future__ import annotations

import hashlib
from collections import defaultdict
from collections.abc import Mapping, Sequence
from functools import cached_property

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row

from .selectors import LabeledPort, Selection

_Key = tuple[str, ...]


class PolicyGroups:
    """The port groups of one document, and their ACLs."""

    def __init__(self, prefix: str) -> None:
        self._prefix = prefix
        self._rows: dict[str, Row] = {}
        self._acls: dict[str, dict[_Key, tuple[Row, set[str]]]] = {}
        # the workloads of a selection by the names of their ports
        self._having: dict[str, dict[str, list[LabeledPort]]] = {}
        self._numbers: dict[_Key, dict[int, str]] = {}

    def name(self, selection: Selection) -> str:
        """Return the name of the port group for a selection."""
        name = f"{self._prefix}.{hashlib.sha256(selection.text.encode()).hexdigest()[:12]}"
        if name not in self._rows:
            ports = [*dict.fromkeys(workload.port for workload in selection.workloads)]
            self._rows[name] = {"name": name, "ports": ports, "external_ids": {"kubernetes": selection.text}}
            self._acls[name] = {}
        return name

    def by_number(self, selection: Selection, port: str, protocol: str) -> Mapping[int, str]:
        """Return a port group for each number that workloads of a selection give to a named port."""
        key = (selection.text, port, protocol)
        if key not in self._numbers:
            members: dict[int, list[LabeledPort]] = defaultdict(list)
            for workload in self._with_port(selection, port):
                if number := workload.number(port, protocol):
                    members[number].append(workload)
            self._numbers[key] = {}
            for number, workloads in members.items():
                description = f"{selection.text} with port {port}={number}"
                if any((port, protocol) in workload.ports for workload in workloads):
                    description += f"/{protocol}"
                self._numbers[key][number] = self.name(Selection(description, workloads))
        return self._numbers[key]

    def _with_port(self, selection: Selection, port: str) -> Sequence[LabeledPort]:
        if selection.text not in self._having:
            having = self._having[selection.text] = defaultdict(list)
            for workload in selection.workloads:
                for name in {name for name, _protocol in workload.ports}:
                    having[name].append(workload)
        return self._having[selection.text][port]

    def add(self, group: str, acl: Row, title: str) -> None:
        """Add an ACL to a port group. Several policies can have the same."""
        key = tuple(str(acl.get(name)) for name in ("direction", "tier", "priority", "match"))
        _first, titles = self._acls[group].setdefault(key, (acl, set()))
        titles.add(title)

    def mark(self, key: str, values: Mapping[str, str]) -> None:
        """Set a key in `external_ids` of some port groups, and remove it from the others."""
        for name, row in self._rows.items():
            row["external_ids"][key] = values.get(name)

    @cached_property
    def unused(self) -> PolicyGroups:
        """The groups for rules that apply to no workload.

        They are read, so that mistakes in them are found, but have no rows.
        """
        return PolicyGroups(self._prefix)

    def rows(self) -> list[Row]:
        """Return all port groups."""
        rows = []
        for name, row in self._rows.items():
            acls = []
            for acl, titles in self._acls[name].values():
                acls.append({**acl, "external_ids": {"kubernetes": ", ".join(sorted(titles))}})
            rows.append({**row, "acls": acls})
        return rows
