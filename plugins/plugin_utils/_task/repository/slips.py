# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find variables that were meant to guard a run, but do not. Ansible ignores the names that no play reads."""

from __future__ import annotations

import re
from collections.abc import Mapping
from difflib import SequenceMatcher
from itertools import product
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.inventory import known_variables
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository_variables import (
    Empty,
    names_in,
    variables_of,
)

_DIGESTS = ("ovn_apply_digest", "ovn_undo_digest")
_PREFIX = re.compile(r"^ovn_(apply_|drift_|undo_|documents?_)?")
_ALIKE = 0.8  # of 1; two swapped letters in "owner" leave this much
_ALIKE_WITH_PREFIX = 0.85


def near_misses(playbook: str, variables: Mapping[str, Any]) -> dict[str, Diagnostic]:
    """Return a warning for each variable whose name resembles that of a guard.

    :param variables: all variables of the host, before templating.
    """
    guards = [variable.name for variable in variables_of(playbook).values() if variable.empty is not Empty.UNSET]
    known = known_variables()
    # A workflow passes the digests of all its jobs to each later one.
    if "awx_job_id" not in variables and variables.keys().isdisjoint(set(_DIGESTS).intersection(guards)):
        known -= set(_DIGESTS)

    warnings: dict[str, Diagnostic] = {}
    for name, guard in product(sorted(variables.keys() - known), guards):
        if name in warnings:
            continue
        if _resembles(name, guard) and name not in str(variables.get(guard)):  # the guard's template can use it
            warnings[name] = Diagnostic(
                "unknown_variable", name, "this playbook does not read this variable", f"did you mean {guard}?"
            )
    return warnings


def _resembles(name: str, guard: str) -> bool:
    name = name.lower().replace("-", "_")
    if name.startswith("_"):
        return False
    if name.startswith("ovn_") and _ratio(_PREFIX.sub("", name), _PREFIX.sub("", guard)) >= _ALIKE:
        return True
    return _ratio(name, guard) >= _ALIKE_WITH_PREFIX


def _ratio(first: str, second: str) -> float:
    return SequenceMatcher(None, first, second).ratio()


def hidden_approval(playbook: str, variables: Mapping[str, Any]) -> list[str]:
    """Reject an empty digest in an AWX workflow, where it overrides the digest that the check job has published."""
    name = f"ovn_{playbook}_digest"
    if "awx_workflow_job_id" not in variables or name not in variables or names_in(variables[name]):
        return []
    problem = "is defined but empty in a workflow, so the approval would guard nothing"
    return [f"{name}: {problem}; remove it from the survey and the variables of the workflow"]
