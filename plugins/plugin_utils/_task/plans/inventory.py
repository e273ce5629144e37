# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find misspelled names of groups and variables in the inventory. Ansible ignores names that no play reads."""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository_variables import PLAYBOOKS, variables_of

_COLLECTION = Path(__file__).resolve().parents[4]
_ALIKE = 0.85  # of 1, as difflib compares
_GROUP = re.compile(r"groups\['(ovn_\w+)'\]")
_VARIABLE = re.compile(r"(?<![\w.])ovn_\w+")  # without the names of roles, which follow that of the collection
_NEEDED = ("ovn_central", "ovn_chassis")


@cache
def _code() -> str:
    files = [*(_COLLECTION / "playbooks").rglob("*.yml"), *(_COLLECTION / "roles").rglob("*.yml")]
    return "\n".join(path.read_text() for path in files)


def known_variables() -> set[str]:
    """Return the variables that the collection's roles and playbooks read."""
    known = set(_VARIABLE.findall(re.sub(r"tags: .*", "", _code())))
    for playbook in PLAYBOOKS:
        known.update(variable.name for variable in variables_of(playbook).values())
    return known


def _nearest(name: str, known: Iterable[str]) -> str:
    """Return the known name that the user probably meant."""
    return "".join(difflib.get_close_matches(name, known, 1, _ALIKE))


def inventory_names(groups: Mapping[str, Sequence[str]], variables: Iterable[str]) -> dict[str, Any]:
    """Compare the names with those that the roles and playbooks of this collection contain.

    A group whose name contains that of a known one, for instance with the number of a rack, belongs to the user.
    """
    known_groups = set(_GROUP.findall(_code()))
    known = known_variables()
    endings = [name.removeprefix("ovn_") for name in known - known_groups]  # the common prefix makes no names similar
    refusals: list[str] = []
    warnings: list[Diagnostic] = []
    for group in sorted(groups.keys() - known_groups):
        meant = _nearest(group, known_groups)
        if meant and meant not in group and set(groups[group]) - set(groups.get(meant, ())):
            unknown = Diagnostic(
                "unknown_group", f"Group {group}", "northbound.ovn does not use this group", f"did you mean {meant}?"
            )
            if meant in _NEEDED and not groups.get(meant):
                refusals.append(unknown.text)
            else:
                warnings.append(unknown)
    for variable in sorted(set(variables) - known):
        meant = _nearest(variable.removeprefix("ovn_"), endings)
        if meant:
            warnings.append(
                Diagnostic(
                    "unknown_variable",
                    f"Variable {variable}",
                    "northbound.ovn does not read this variable",
                    f"did you mean ovn_{meant}?",
                )
            )
    return {"refusals": refusals, "warnings": warnings}
