# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check an active database server, its backup, and the Pacemaker cluster that runs both."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Optional
from xml.etree import ElementTree

from .report import PROBLEM, WARNING, HealthReport

_CRM_MON = "crm_mon --one-shot shows the reason"


def servers(report: HealthReport, name: str, running: Mapping[str, Mapping[str, Any]]) -> str:
    """Check that one server is active and the other one replicates it. Return the active host.

    :param running: the state of the running servers of a database, by host.
    """
    active = [host for host, cluster in running.items() if cluster["replication"] == "active"]
    if not active:
        report.add(PROBLEM, "databases", f"{name}: no server is active, so every write fails. {_CRM_MON}.")
    elif len(active) > 1:
        text = (
            f"{name}: the servers on {' and '.join(active)} are both active, and one will lose its writes. "
            "Check their network and fencing."
        )
        report.add(PROBLEM, "databases", text)
    else:
        for host, cluster in running.items():
            if cluster["replication"] == "disconnected":
                text = (
                    f"{name}: the backup server does not replicate the active one, so a failover would lose changes. "
                    "Check its log in /var/log/ovn."
                )
                report.add(PROBLEM, "databases", text, host)
    return " and ".join(active) or "none"


def pacemaker(report: HealthReport, answers: Mapping[str, Optional[Mapping[str, Any]]]) -> None:
    """Check the Pacemaker cluster.

    :param answers: the XML output of crm_mon on each central host.
    """
    for host, answer in answers.items():
        if answer is None or answer.get("skipped") or answer.get("unreachable"):
            continue
        if answer["rc"] != 0:
            report.add(
                PROBLEM,
                "daemons",
                "Pacemaker is not running, so this host cannot take over the databases. Start corosync and pacemaker.",
                host,
            )
            continue
        status = ElementTree.fromstring(answer["stdout"])
        for node in status.iterfind("nodes/node"):
            for state in ("standby", "maintenance"):
                if node.get(state) == "true":
                    report.add(
                        WARNING,
                        "databases",
                        f"the host is in {state} mode in Pacemaker, which does not move the databases to it.",
                        node.get("name"),
                    )
        for failure in status.iterfind("failures/failure"):
            if str(failure.get("op_key")).startswith("ovn-databases"):
                text = (
                    f"Pacemaker reports a failed {failure.get('task')} of the databases. {_CRM_MON}. Then run: "
                    "crm_resource --cleanup."
                )
                report.add(WARNING, "databases", text, failure.get("node"))
        options = status.find("summary/cluster_options")
        if options is not None and options.get("stonith-enabled") == "false":
            report.add(
                WARNING,
                "databases",
                (
                    "Pacemaker has no fencing: if the hosts lose contact, both databases become active, "
                    "and one loses its writes."
                ),
            )
