# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether the ovn_databases role may create empty databases: only for a new site, or after a confirmation."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars_text
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.backup_copies import has_copies
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import playbook_command
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.operation import Result, listed


class ChassisUse(enum.Enum):
    """The output of chassis-use.sh."""

    NEW = "new"
    IDLE = "idle"
    WORKLOADS = "workloads"
    UNKNOWN = "unknown"


def lost_databases(
    empty: Sequence[str],
    mode: str,
    found: Mapping[str, Result],
    chassis: Sequence[Result],
    copies: str,
    confirmed: bool,
) -> dict[str, Any]:
    """Refuse to replace lost databases with empty ones.

    :param empty: the databases that would be created empty.
    :param found: the result of internal_central_info on each host of the play.
    :param chassis: the results of the loop that runs chassis-use.sh.
    :param copies: the site's backup directory on the control node.
    :returns: `clients` lists the hosts whose daemons may remember the lost databases.
    """
    central = {host: result for host, result in found.items() if result}  # the play can have other hosts
    hosts = _chassis_by_use(chassis)
    clients = hosts[ChassisUse.WORKLOADS] + hosts[ChassisUse.IDLE]
    clients += [host for host, result in central.items() if not result["new"]]
    plan: dict[str, Any] = {"refusals": [], "clients": list(dict.fromkeys(clients)), "retires_copies": False}

    # Clients refill a standalone Southbound, but reject a new cluster.
    lost = [database for database in empty if database == "OVN_Northbound" or mode == "raft"]
    if not lost:
        return plan
    evidence = _backups(central, copies)
    if "OVN_Northbound" in lost:
        evidence = _workloads(hosts) + evidence
    if evidence and not confirmed:
        plan["refusals"] = [
            f"{' and '.join(lost)}: missing on {listed(central)}, and would be created empty.",
            *evidence,
            *_remedies(mode),
        ]
    elif "OVN_Northbound" in lost and has_copies(copies):
        plan["retires_copies"] = True
    return plan


def _chassis_by_use(results: Sequence[Result]) -> dict[ChassisUse, list[str]]:
    hosts: dict[ChassisUse, list[str]] = {use: [] for use in ChassisUse}
    for result in results:
        try:
            use = ChassisUse(result.get("stdout"))
        except ValueError:
            use = ChassisUse.UNKNOWN
        hosts[use].append(result["item"])
    return hosts


def _workloads(hosts: Mapping[ChassisUse, list[str]]) -> list[str]:
    lines = []
    if hosts[ChassisUse.WORKLOADS]:
        lines.append(f"The workloads on {listed(hosts[ChassisUse.WORKLOADS])} would lose their network.")

    # If the other chassis have never been deployed, the site is new, and a host that is down does not hold it up.
    is_deployed = bool(hosts[ChassisUse.WORKLOADS] or hosts[ChassisUse.IDLE])
    if hosts[ChassisUse.UNKNOWN] and (is_deployed or not hosts[ChassisUse.NEW]):
        lines.append(f"{listed(hosts[ChassisUse.UNKNOWN])} could not be checked, and may have workloads.")
    return lines


def _backups(central: Mapping[str, Result], copies: str) -> list[str]:
    lines = []
    # The remove playbook leaves the backups on a host that counts as new.
    with_backups = [host for host, result in central.items() if result["backed_up"] and not result["new"]]
    if with_backups:
        lines.append(f"There are backups on {listed(with_backups)}.")
    if has_copies(copies):
        lines.append(f"The control node has backups in {copies}.")
    return lines


def _remedies(mode: str) -> list[str]:
    lines = []
    if mode == "active-backup":
        lines.append("To restore a pair, first keep one host in ovn_central, and set ovn_databases_mode to standalone.")
    return [
        *lines,
        "Restore the databases from a backup:",
        f"  Run  {playbook_command('restore')}",
        "If this is a new site, or if you will apply all your networks again, start with empty databases: "
        f"run the same command with {extra_vars_text(ovn_databases_start_empty='true')}",
    ]
