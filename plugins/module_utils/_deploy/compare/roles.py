# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare a host with the lists and fingerprints of its roles. It only reads."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from ..._base.program.run import Run
from ..._base.untrusted_files import read_text
from ..difference import Difference, DifferenceKind
from ..installation import record
from ..installation.model import ListPart, parse_list
from ..installation.plan import InstallationScope, make_plan, wanted_parts
from . import host

ROLES_SPEC: dict[str, Any] = {
    "lists": {"type": "list", "elements": "dict", "default": []},
    "manage_packages": {"type": "bool", "default": True},
    "roles": {"type": "list", "elements": "str", "default": []},
    "fingerprints": {"type": "dict", "default": {}},
}
# The part of the result `differences` that starts a role. All other roles belong to the main part.
_PART_OF_ROLE = {"ovn_pki": "certificate", "ovn_firewall": "firewall"}


class RoleComparison:
    """The options of `ROLES_SPEC`.

    :param kind: `central` or `chassis`, which is also the name of the main part of the differences.
    """

    def __init__(self, params: Mapping[str, Any], kind: str) -> None:
        self._kind = kind
        self._file = f"{record.DIRECTORY}/{kind}.fingerprints"
        self._lists = [parse_list(data) for data in params["lists"]]
        self._fingerprints: Mapping[str, str] = params["fingerprints"]
        self.wanted_parts: list[ListPart] = []
        for role_list in self._lists:
            self.wanted_parts += wanted_parts(role_list)
        self._manages_packages = params["manage_packages"]

    def results(self) -> dict[str, Any]:
        """Return the results of the module that concern fingerprints."""
        return {"fingerprints": list(self._fingerprints.values()), "has_fingerprints": os.path.isfile(self._file)}

    def packages(self, parts: list[ListPart]) -> list[str]:
        """Return the packages that the roles install for these parts."""
        names: list[str] = []
        if self._manages_packages:
            for part in parts:
                names += part.packages
        return names

    def unwanted_parts(self) -> list[str]:
        """Return the names of the parts that are not wanted, and of which the host has a file."""
        names = []
        for role_list in self._lists:
            for part in role_list.parts:
                if part not in self.wanted_parts and any(os.path.lexists(file.path) for file in part.files):
                    names.append(part.name)
        return names

    def add_differences(self, run: Run, differences: dict[str, list[Difference]]) -> None:
        """Add the differences of the lists. A changed role is named only where no other reason starts it."""
        records = record.read_all(record.DIRECTORY) if self._lists else {}
        for role_list in self._lists:
            reasons = differences[_PART_OF_ROLE.get(role_list.name, self._kind)]
            reasons += host.packages(run, self.packages(wanted_parts(role_list)))
            if role_list.name == "ovn_packages" and self._manages_packages:
                reasons += host.holds(run, wanted=bool(wanted_parts(role_list)))
            reasons += make_plan(run, role_list, records, InstallationScope()).differences()
        for role in self._changed_roles():
            # The play of the main part stores the fingerprints of all roles.
            for part in (_PART_OF_ROLE.get(role, self._kind), self._kind):
                if not differences[part]:
                    differences[part].append(Difference(DifferenceKind.ROLES_CHANGED))

    def _changed_roles(self) -> list[str]:
        completed = read_text(self._file).split() if self._fingerprints and os.path.isfile(self._file) else []
        return [role for role, fingerprint in self._fingerprints.items() if fingerprint not in completed]
