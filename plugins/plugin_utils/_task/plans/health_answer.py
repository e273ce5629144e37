# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The end of the playbook health, for playbooks/tasks/answer.yml."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import counted
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Terminal
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.summary import (
    HealthSummary,
    ShownFinding,
)


def health_answer(report: Mapping[str, Any]) -> dict[str, Any]:
    """Return the answer for a report."""
    failure = ""
    if report["problems"]:
        subjects = dict.fromkeys(problem["about"] for problem in report["problems"])
        failure = f"{counted(len(report['problems']), 'problem')} with: {', '.join(subjects)}"
    return {"lines": report["summary"], "failure": failure, "artifacts": {"ovn_health": report}}


def archived_health_answer(file: object) -> dict[str, Any]:
    """Return the answer for the report in an archive of `collect`."""
    from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.archived import (
        archived_health,  # a run on a site need not compile it
    )

    archived = archived_health(file)
    if archived["refusals"]:
        lines = ["Nothing was checked.", *archived["refusals"]]
        return {"lines": lines, "failure": "The archive cannot be used.", "artifacts": {}}
    report = archived["report"]
    problems = [ShownFinding(problem["code"], problem["where"], problem["text"]) for problem in report["problems"]]
    warnings = [ShownFinding(warning["code"], warning["where"], warning["text"]) for warning in report["warnings"]]
    lines = HealthSummary(problems, warnings, report["unknown"], report["state"]).lines(Terminal())
    return health_answer({**report, "summary": [*lines, archived["origin"]]})
