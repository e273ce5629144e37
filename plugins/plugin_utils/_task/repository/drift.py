# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps and the answer of the playbook drift."""

from __future__ import annotations

from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import playbook_command
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.documents import (
    arranged,
    document_drift,
    document_repository,
    has_changes,
)

from .report import FAILED
from .site import DocumentSite, RunAnswer, StepFailed, succeeded

_UNKNOWN = "It is unknown whether the Northbound matches the documents."


def find_drift(site: DocumentSite, repository: str, trusted: Any, managed_elsewhere: Any) -> RunAnswer:
    """Compare the Northbound with the documents. The other arguments are variables of the playbook."""
    known = site.call("topology_owner_info", owners=site.owners, managed_elsewhere=managed_elsewhere or None)
    try:
        succeeded(known)
    except StepFailed as e:
        return RunAnswer([_UNKNOWN, *e.lines], FAILED)

    planned = [site.compare(owner, diff=True, prune_limit="100%") for owner in site.owners]
    owners = document_repository(site.run, known["repositories"], repository)
    differences = document_drift(planned, known["foreign_rules"], trusted, owners["abandoned"])["refusals"]
    if not differences:
        return RunAnswer([f"The Northbound matches the documents of {few(site.owners)}.", *owners["notes"]])

    compared = [result for result in planned if not result.get("failed")]
    changed = any(map(has_changes, compared))
    ending = list(owners["notes"])
    if changed:
        ending.append("If the site is right, for instance after undo, correct the documents.")
        ending.append(f"If the documents are right, run: {playbook_command('apply')}")
    has_only_errors = len(differences) == len(planned) - len(compared)
    verdict = _UNKNOWN if has_only_errors else "The Northbound does not match the documents."
    return RunAnswer(arranged(verdict, differences, ending), FAILED, changed)
