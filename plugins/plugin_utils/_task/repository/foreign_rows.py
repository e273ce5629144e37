# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the rows of others that make the Northbound differ from the documents, for both apply and drift. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few_lines
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.checks.foreign_rules import ForeignRule
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.marks import CLUSTER_OWNER
from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import SitePlan

MISMATCH = "The Northbound does not match the documents."
_MOST_ROWS = 10  # of each kind and owner


def foreign_row_lines(planned: SitePlan, trusted: Collection[str]) -> Iterator[str]:
    """Name the rows without an owner in the owners' rows, and the rules of others that apply to the owners' ports.

    :param trusted: the owners and port groups whose rules may apply to the ports of others. The user has connected a
        Kubernetes cluster on purpose.
    """
    ignored = {*trusted, CLUSTER_OWNER}
    untrusted = [rule for rule in planned.foreign_rules if not _is_trusted(rule, ignored)]
    for plan in planned.plans:
        if plan.unowned:
            yield f"{plan.owner}: its rows contain rows without an owner; remove them, or adopt them into a document:"
            yield from _listed([_with_command(row.text, row.command) for row in plan.unowned])

        named = {row.command for row in plan.unowned}
        rules = [rule for rule in untrusted if rule.owner == plan.owner and rule.command not in named]
        if rules:
            yield (
                f"{plan.owner}: rules of others apply to its ports; remove them, "
                "or add their owner or port group to ovn_drift_trusted:"
            )
            yield from _listed([_rule_text(rule) for rule in rules])


def _is_trusted(rule: ForeignRule, trusted: set[str]) -> bool:
    return rule.author in trusted or (rule.parent_table == "Port_Group" and rule.parent in trusted)


def _rule_text(rule: ForeignRule) -> str:
    """A rule with an owner gets no command, because the next run of that owner would restore it."""
    text = f"{rule.table} {rule.rule} in {rule.parent_table} {rule.parent}"
    if rule.author:
        return f"{text}, by {rule.author}. To remove it, edit the document of {rule.author}."
    return _with_command(text, rule.command)


def _with_command(text: str, command: str) -> str:
    return f"{text}. To remove it, run on a central host: {command}"


def _listed(lines: list[str]) -> list[str]:
    return [f"  {line}" for line in few_lines(lines, _MOST_ROWS)]
