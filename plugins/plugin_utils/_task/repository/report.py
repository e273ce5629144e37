# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lines that the answers of the apply, drift and undo playbooks share."""

from __future__ import annotations

from collections.abc import Sequence

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import (
    Counts,
    OwnerPlan,
    SitePlan,
    WrittenChange,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import (
    MOST_DETAILS,
    arranged,
    playbook_command,
)

from .settings import RunSettings
from .site import DocumentSite, OutcomeUnknown, RunAnswer, StepFailed

FAILED = "The reason follows."
_ABANDONED = Diagnostic(
    "owner_without_directory",
    "",
    "apply has written this owner, and its rows remain, but it has no directory here.",
    "Pull first, since a colleague may have added it. If another repository has it, give each repository a name in "
    "ovn_documents_repository. To remove it, restore the directory, and apply it with state: absent or an empty "
    "document.",
)
_REVIEW_AGAIN = "Review it again with --check --diff."


def counts_text(counts: Counts) -> str:
    """Return the numbers of created, changed and removed rows."""
    parts = []
    for verb, tables in counts.items():
        if tables:
            rows = ", ".join(f"{number} {table}" for table, number in tables.items())
            parts.append(f"{verb} {rows}")
    return "; ".join(parts) or "no change"


def summary(plan: OwnerPlan) -> list[str]:
    """Return the change of a network by the names in its definition, and of another document by its rows."""
    return plan.summary or [counts_text(plan.counts), *plan.rows]


def change_lines(planned: SitePlan, has_diff: bool) -> list[str]:
    """Return the lines of all changes, each after its owner."""
    lines = []
    unchanged = []
    for plan in planned.plans:
        if plan.changed:
            lines += [f"{plan.owner}: {line}" for line in summary(plan)]
        else:
            unchanged.append(plan.owner)

    if has_diff and len(lines) > MOST_DETAILS:
        return ["The diff above shows the change."]
    if unchanged:
        lines.append(f"{few(unchanged)}: no change")
    return lines


def digest_of(planned: SitePlan) -> str:
    """Return the digest of a run. Without a change, it is one that approves nothing."""
    digests = [plan.digest for plan in planned.plans if plan.changed]
    return ",".join(digests or [planned.plans[0].digest])


def check_plans(planned: SitePlan, variable: str) -> None:
    """Fail if a document cannot be applied, or if the change does not have the digest in this variable."""
    if planned.errors:
        raise StepFailed([f"{owner}: {message}" for owner, message in planned.errors.items()])
    if planned.unreviewed:
        problem = (
            f"the change is not the reviewed one of {variable}. "
            "A document, the Northbound or the collection has changed since the review, or the digest is incomplete."
        )
        raise StepFailed([f"{owner}: {problem} {_REVIEW_AGAIN}" for owner in planned.unreviewed])
    if planned.is_incomplete:
        raise StepFailed([f"{variable}: this run would write only a part of the reviewed change. {_REVIEW_AGAIN}"])


def refused(reasons: Sequence[str]) -> RunAnswer:
    """Return the answer of a run that has written nothing."""
    return RunAnswer(arranged("Nothing was changed.", reasons, ["Correct this, and run the playbook again."]), FAILED)


def not_written(error: StepFailed, how_to_check: str) -> RunAnswer:
    """Return the answer after the `write` step has failed."""
    if not isinstance(error, OutcomeUnknown):
        return refused(error.lines)
    verdict = "It is unknown whether the change was written. It was written for all owners or for none."
    return RunAnswer([verdict, *error.lines, how_to_check], FAILED, changed=True)


def unresponsive_lines(outcome: WrittenChange) -> list[str]:
    """Name the chassis that the run has not waited for."""
    if not outcome.unresponsive:
        return []
    names = ", ".join(outcome.unresponsive)
    return [f"Chassis that were already unresponsive, and keep their old flows until they reconnect: {names}"]


def undo_review_command(owners: Sequence[str]) -> str:
    """Return the command that shows the rollback of some owners."""
    return playbook_command("undo", *extra_vars(ovn_owner=owners), "--check")


def abandoned_owners(run: RunSettings, planned: SitePlan) -> list[Diagnostic]:
    """Name the owners of this repository that have lost their directory."""
    absent = _without_directory(run, planned)
    return [_ABANDONED.within(owner) for owner, name in absent.items() if name == planned.repository]


def skipped_lines(site: DocumentSite, planned: SitePlan) -> list[str]:
    """Name the directories and owners that a run ignores."""
    run = site.run
    lines = []
    if skipped := [owner for owner in run.existing if owner not in run.owners]:
        variable = "ovn_owner" if run.is_partial else "ovn_owners"
        lines.append(f"Skipped, because {variable} does not list them: {', '.join(skipped)}")
    if others := [owner for owner, name in _without_directory(run, planned).items() if name != planned.repository]:
        if site.variables.repository:
            lines.append(f"Owners from other repositories, which this run ignores: {few(others)}")
        else:
            lines.append(
                f"Owners without a directory here, which this run ignores: {few(others)}. Without "
                "ovn_documents_repository, it is unknown whether they are left over or belong to another repository."
            )
    return lines


def _without_directory(run: RunSettings, planned: SitePlan) -> dict[str, str]:
    """Return the repository of each owner that has no directory here. A run for selected owners ignores them."""
    if run.is_partial:
        return {}
    return {owner: name for owner, name in sorted(planned.repositories.items()) if owner not in run.existing}
