# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check an active database server, its backup, and the Pacemaker cluster that runs both."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Optional

from .report import About, HealthReport
from .site import CheckedSite

_CRM_MON = "crm_mon --one-shot shows the reason"


def check_replication(report: HealthReport, database: str, replication: Mapping[str, Optional[str]]) -> str:
    """Check that one server is active and the other one replicates it. Return the active hosts as a text.

    :param replication: the state of each running server, by host.
    """
    active = [host for host, state in replication.items() if state == "active"]
    if not active:
        report.problem(About.DATABASES, f"{database}: no server is active, so every write fails. {_CRM_MON}.")
        return "none"
    if len(active) > 1:
        text = (
            f"{database}: the servers on {' and '.join(active)} are both active, and one will lose its writes. "
            "Check their network and fencing."
        )
        report.problem(About.DATABASES, text)
        return " and ".join(active)
    for host, state in replication.items():
        if state == "disconnected":
            text = (
                f"{database}: the backup server does not replicate the active one, so a failover would lose changes. "
                "Check its log in /var/log/ovn."
            )
            report.problem(About.DATABASES, text, host)
    return active[0]


def check_pacemaker(report: HealthReport, site: CheckedSite) -> None:
    """Report what would keep Pacemaker from a safe failover."""
    for host, pacemaker in site.pacemaker.ok.items():
        if not pacemaker.running:
            text = (
                "Pacemaker is not running, so this host cannot take over the databases. Start corosync and pacemaker."
            )
            report.problem(About.DAEMONS, text, host)
        for node in pacemaker.resting_nodes:
            text = f"the host is in {node.mode} mode in Pacemaker, which does not move the databases to it."
            report.warning(About.DATABASES, text, node.name)
        for failure in pacemaker.failures:
            text = (
                f"Pacemaker reports a failed {failure.task} of the databases. {_CRM_MON}. "
                "Then run: crm_resource --cleanup."
            )
            report.warning(About.DATABASES, text, failure.node)
        if pacemaker.lacks_fencing:
            text = (
                "Pacemaker has no fencing: if the hosts lose contact, both databases become active, "
                "and one loses its writes."
            )
            report.warning(About.DATABASES, text)
