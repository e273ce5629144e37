# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check an active database server, its backup, and the Pacemaker cluster that runs both."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Optional

from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.fencing import WITHOUT_FENCING

from .report import About, HealthReport
from .site import CheckedSite

_CRM_MON = "crm_mon --one-shot shows the reason"


def check_replication(report: HealthReport, database: str, replication: Mapping[str, Optional[str]]) -> str:
    """Check that one server is active and the other one replicates it. Return the active hosts as a text.

    :param replication: the state of each running server, by host.
    """
    active = [host for host, state in replication.items() if state == "active"]
    if not active:
        report.problem(
            "no_active_server",
            About.DATABASES,
            f"{database}: no server is active, so every write fails.",
            remedy=f"{_CRM_MON}.",
        )
        return "none"
    if len(active) > 1:
        text = f"{database}: the servers on {' and '.join(active)} are both active, and one will lose its writes."
        remedy = "Check their network and fencing."
        report.problem("several_active_servers", About.DATABASES, text, remedy=remedy)
        return " and ".join(active)
    for host, state in replication.items():
        if state == "disconnected":
            text = f"{database}: the backup server does not replicate the active one, so a failover would lose changes."
            remedy = "Check its log in /var/log/ovn."
            report.problem("backup_server_not_replicating", About.DATABASES, text, host, remedy=remedy)
    return active[0]


def check_pacemaker(report: HealthReport, site: CheckedSite) -> None:
    """Report what would keep Pacemaker from a safe failover."""
    for host, pacemaker in site.pacemaker.ok.items():
        if not pacemaker.running:
            text = "Pacemaker is not running, so this host cannot take over the databases."
            remedy = "Start corosync and pacemaker."
            report.problem("daemon_down", About.DAEMONS, text, host, remedy=remedy)
        for node in pacemaker.resting_nodes:
            text = f"the host is in {node.mode} mode in Pacemaker, which does not move the databases to it."
            report.warning("pacemaker_node_unavailable", About.DATABASES, text, node.name)
        for failure in pacemaker.failures:
            text = f"Pacemaker reports a failed {failure.task} of the databases."
            remedy = f"{_CRM_MON}. Then run: crm_resource --cleanup."
            report.warning("pacemaker_action_failed", About.DATABASES, text, failure.node, remedy=remedy)
        if pacemaker.lacks_fencing:
            finding = WITHOUT_FENCING
            report.problem(finding.code, About.DATABASES, finding.message, finding.object, remedy=finding.remedy)
