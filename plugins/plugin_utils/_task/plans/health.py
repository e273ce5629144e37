# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evaluate a health check."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.module_utils._base.acceptance import Acceptance
from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Terminal
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.report import HealthReport, Severity
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.risks import risk_texts
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.site import CheckedSite
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.steps import check
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.summary import HealthSummary, ShownFinding
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.thresholds import Threshold, Thresholds

from .answers import run_options


def health(
    hostvars: Mapping[str, Any],
    central: Sequence[str],
    chassis: Sequence[str],
    limits: Mapping[str, Sequence[float]] | None = None,
    election_timer: int = 10000,
    groups: Mapping[str, Sequence[str]] | None = None,
    accepted: Any = None,
) -> dict[str, Any]:
    """Evaluate the health of a deployment.

    :param hostvars: the variables of all hosts, also of those that the run excludes. `CheckedSite` names the results
        that it reads.
    :param limits: by name, the thresholds of a warning and of a problem that replace the defaults.
    :param election_timer: the wanted election timer of the clusters, in milliseconds.
    :param groups: the hosts of the other groups.
    :param accepted: `ovn_accept_warnings`.
    """
    thresholds = _thresholds(limits or {})
    all_groups = {**(groups or {}), "ovn_central": central, "ovn_chassis": chassis}
    site = CheckedSite(hostvars, all_groups, thresholds, int(election_timer))
    report = check(site)
    report.accept(partial(_is_accepted, Acceptance(accepted, "ovn_accept_warnings"), site))
    problems = _shown(report, site, Severity.PROBLEM)
    summary = HealthSummary(
        problems,
        _shown(report, site, Severity.WARNING),
        report.unknown,
        report.state,
        risk_texts(report.risks),
        report.has_no_attached_workload,
        report.accepted,
    )
    terminal = Terminal(site.responding_central_host, run_options=run_options())
    return {**report.result(terminal), "summary": summary.lines(terminal) + summary.next_step(terminal)}


def _is_accepted(acceptance: Acceptance, site: CheckedSite, warning: Diagnostic) -> bool:
    """The report names a gateway by its port, and the answer by its title. The user may have copied either."""
    title = site.gateway_titles.get(warning.object, warning.object)
    return acceptance.covers(warning) or acceptance.covers(warning._replace(object=title))


def _shown(report: HealthReport, site: CheckedSite, severity: Severity) -> list[ShownFinding]:
    findings = []
    for group in report.groups(severity):
        places = [site.gateway_titles.get(place, place) for place in group.where]
        findings.append(ShownFinding(group.code, places, group.prose, group.commands))
    return findings


def _thresholds(limits: Mapping[str, Sequence[float]]) -> Thresholds:
    unknown = sorted(set(limits).difference(Thresholds._fields))
    if unknown:
        raise AnsibleFilterError(
            f"northbound.ovn.health: limits: {', '.join(unknown)} must be one of {', '.join(Thresholds._fields)}."
        )
    return Thresholds(**{name: Threshold(float(pair[0]), float(pair[1])) for name, pair in limits.items()})
