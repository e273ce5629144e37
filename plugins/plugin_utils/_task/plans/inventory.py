# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find misspelled names of groups and variables in the inventory. Ansible ignores names that no play reads."""

from __future__ import annotations

import difflib
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.nearest import is_typo
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository_variables import PLAYBOOKS, variables_of

_COLLECTION = Path(__file__).resolve().parents[4]
_ALIKE = 0.85  # of 1, as difflib compares
_SHORTEST = 5  # letters of a name for which one other letter is a typo, and not another word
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


def _nearest(name: str, known: Collection[str]) -> str:
    """Return the known name that the user probably meant. For difflib, a typo in a short name is a large difference."""
    for candidate in sorted(known):
        if len(candidate) >= _SHORTEST and is_typo(name, candidate):
            return candidate
    return "".join(difflib.get_close_matches(name, known, 1, _ALIKE))


def inventory_names(
    groups: Mapping[str, Sequence[str]], variables: Iterable[Collection[str]], applies_settings: bool = False
) -> dict[str, Any]:
    """Compare the names with those that the roles and playbooks of this collection contain.

    A name that only resembles a known one may be the user's own, and gets a warning.

    :param variables: the names of the variables of each host.
    :param applies_settings: whether the run would lose a misspelled setting. If so, a typo stops it.
    """
    known_groups = set(_GROUP.findall(_code()))
    refusals: list[str] = []
    warnings: list[Diagnostic] = []
    for group in sorted(groups.keys() - known_groups):
        meant = _nearest(group, known_groups)
        if not meant or meant in group:  # the user's own, for instance with the number of a rack
            continue
        if set(groups[group]) <= set(groups.get(meant, ())):
            continue
        stops = applies_settings and _is_misspelled(group, meant)
        message = "northbound.ovn does not use this group"
        unknown = Diagnostic("unknown_group", f"Group {group}", message, f"did you mean {meant}?", existing=not stops)
        if meant in _NEEDED and not groups.get(meant):
            refusals.append(unknown.text)
        else:
            warnings.append(unknown)
    warnings += _unknown_variables([set(names) for names in variables], known_groups, applies_settings)
    return {"refusals": refusals, "warnings": warnings}


def _unknown_variables(hosts: list[set[str]], known_groups: set[str], applies_settings: bool) -> Iterator[Diagnostic]:
    known = known_variables()
    endings = [name.removeprefix("ovn_") for name in known - known_groups]  # the common prefix makes no names similar
    for variable in sorted(set().union(*hosts) - known):
        ending = _nearest(variable.removeprefix("ovn_"), endings)
        if not ending:
            continue
        meant = f"ovn_{ending}"
        # A host that has both variables loses no setting, and can derive one from the other.
        is_lost = any(variable in names and meant not in names for names in hosts)
        stops = applies_settings and is_lost and _is_misspelled(variable, meant)
        message = "northbound.ovn does not read this variable"
        yield Diagnostic(
            "unknown_variable", f"Variable {variable}", message, f"did you mean {meant}?", existing=not stops
        )


def _is_misspelled(name: str, known: str) -> bool:
    """Whether a name has one typo. Another prefix, as in ovs_chassis, or an added suffix does not count."""
    return name.startswith("ovn") and not name.startswith(known) and is_typo(name, known)
