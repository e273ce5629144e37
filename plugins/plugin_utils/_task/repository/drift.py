# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps and the answer of the drift playbook."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.checks.foreign_rules import ForeignRule
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.marks import CLUSTER_OWNER
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import SitePlan
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import arranged, playbook_command

from . import report
from .site import DocumentSite, RunAnswer, StepFailed
from .stale import Checkout

_UNKNOWN = "It is unknown whether the Northbound matches the documents."


def find_drift(site: DocumentSite) -> RunAnswer:
    """Compare the Northbound with the documents."""
    try:
        planned = site.plan("compare", diff=True, only_own=False, protect_running=False)
    except StepFailed as e:
        return RunAnswer([_UNKNOWN, *e.lines], report.FAILED)

    errors = [f"{owner}: the comparison failed: {message}" for owner, message in planned.errors.items()]
    abandoned = [warning.text for warning in report.abandoned_owners(site.run, planned)]
    differences = [*difference_lines(planned, site.variables.trusted), *abandoned]
    ending = report.skipped_lines(site, planned)
    if not errors and not differences:
        return RunAnswer([f"The Northbound matches the documents of {few(site.run.owners)}.", *ending])

    changed = bool(planned.changing)
    reverts, _unknown = Checkout(site.run).reverts(planned)
    if reverts:
        ending += [revert.warning.text for revert in reverts]
    elif changed:
        ending.append("If the site is right, for instance after undo, correct the documents.")
        ending.append(f"If the documents are right, run: {playbook_command('apply')}")
    verdict = "The Northbound does not match the documents." if differences else _UNKNOWN
    return RunAnswer(arranged(verdict, [*errors, *differences], ending), report.FAILED, changed)


def difference_lines(planned: SitePlan, trusted: Collection[str]) -> Iterator[str]:
    """Name the owners whose rows differ from their documents, and the rows of others that affect them.

    :param trusted: the owners and port groups whose rules may apply to the ports of others. The user has connected a
        Kubernetes cluster on purpose.
    """
    ignored = {*trusted, CLUSTER_OWNER}
    untrusted = [rule for rule in planned.foreign_rules if not _is_trusted(rule, ignored)]
    for plan in planned.plans:
        owner = plan.owner
        if plan.changed:
            yield from (
                f"{owner}: northbound.ovn.apply would make this change: {line}" for line in report.summary(plan)
            )
        if plan.unowned:
            yield (
                f"{owner}: its rows contain rows without an owner; remove them, or adopt them into a document: "
                f"{few(plan.unowned)}"
            )

        rules = [_rule_text(rule) for rule in untrusted if rule.owner == owner]
        if rules := [text for text in rules if text not in plan.unowned]:
            yield (
                f"{owner}: rules of others apply to its ports; remove them, "
                f"or add their owner or port group to ovn_drift_trusted: {few(rules)}"
            )


def _is_trusted(rule: ForeignRule, trusted: set[str]) -> bool:
    return rule.author in trusted or (rule.parent_table == "Port_Group" and rule.parent in trusted)


def _rule_text(rule: ForeignRule) -> str:
    text = f"{rule.table} {rule.rule} in {rule.parent_table} {rule.parent}"
    return f"{text}, by {rule.author}" if rule.author else text
