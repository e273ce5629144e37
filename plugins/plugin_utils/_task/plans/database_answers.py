# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answers of the playbooks that operate the databases. `run` has the fields of `OperationRun`."""

from __future__ import annotations

from collections.abc import Sequence

from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import playbook_command
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.operation import (
    WITHOUT_CHECK,
    OperationRun,
    Result,
    departure_steps,
    listed,
)


def backup_answer(run: Result, backups: Sequence[Result], copies: Sequence[str]) -> list[str]:
    """Name the newest backup of each database.

    :param backups: the results of the loop over ovsdb_backup, for each host of the run.
    :param copies: the hosts and directories that get copies.
    """
    operation = OperationRun(**run)
    files = []
    has_new = False
    for host, loop in zip(operation.hosts, backups):
        for backup in loop.get("results", ()):
            if "action" in backup:
                files.append(_backup_line(host, backup, operation.check))
                has_new |= backup["action"] == "made"
    if operation.failed:
        return operation.incomplete("The run", *files)
    verdict = "No new backup is needed."
    if operation.check:
        if has_new:
            verdict = "These databases would be backed up."
        return [verdict, *files, WITHOUT_CHECK]
    if has_new:
        verdict = "These databases are backed up."
    if copies:
        return [verdict, *files, f"Copies: {listed(copies)}"]
    command = playbook_command("backup", "-e", "ovn_backup_fetch=backups")
    return [verdict, *files, f"To keep copies on the control node: {command}"]


def _backup_line(host: str, backup: Result, check: bool) -> str:
    if backup["action"] == "kept":
        line = f"{backup['item']}: unchanged since {host}:{backup['file']}"
    elif check:
        line = f"{backup['item']}: on {host}"
    else:
        line = f"{backup['item']}: {host}:{backup['file']}"
    if backup["removed"]:
        verb = "to remove" if check else "removed"
        line += f" (old backups {verb}: {len(backup['removed'])})"
    return line


def restore_answer(
    run: Result,
    plan: Result,
    saved: Result,
    central: Sequence[str],
    lost: Sequence[str],
    lock_outs: Sequence[str] = (),
    needs_deploy: bool = False,
) -> list[str]:
    """Name the backup from which each database was restored.

    :param saved: the result of the backup of the Northbound before a rollback.
    :param lock_outs: the lines of `lock_out_report`.
    :param needs_deploy: whether all central hosts were new, or the CA is.
    """
    operation = OperationRun(**run)
    previous = []
    if saved.get("file"):
        host = plan["serving"]["OVN_Northbound"][0]
        previous.append(f"The Northbound before the restore is in {host}:{saved['file']}")
    if set(operation.failed).intersection(central):
        return operation.incomplete("The restore", *previous)
    if operation.check and plan["source"]:
        return [
            f"{listed(plan['source'])} would be restored.",
            *plan["losses"],
            *plan["notes"],
            "Check mode changed nothing. Next: run the same command without --check, with -e ovn_restore_confirm=true.",
        ]
    lines = [_restored_line(database, source) for database, source in plan["source"].items()]
    if not lines:
        lines.append("No database needs to be restored.")
    lines += [*plan["notes"], *previous]
    if needs_deploy:
        lines += ["Complete the deployment of the reinstalled site:", f"  Run  {playbook_command('deploy')}"]
    return [*lines, *_after_recreation(operation, lost, lock_outs)]


def _restored_line(database: str, source: Result) -> str:
    if source["host"] is None:
        return f"{database} had no backup, and is recreated empty. OVN fills it again."
    return f"{database} is restored from {source['host']}:{source['contents']}"


def recovery_answer(
    run: Result, plan: Result, central: Sequence[str], lost: Sequence[str], lock_outs: Sequence[str] = ()
) -> list[str]:
    """Name the member from which each cluster was recreated."""
    operation = OperationRun(**run)
    if set(operation.failed).intersection(central):
        return operation.incomplete("The recovery")
    verb = "would be" if operation.check else "is"
    lines = []
    for database, source in plan["source"].items():
        lines.append(f"The cluster of {database} {verb} recreated from the data of {source['host']}.")
    if not lines:
        lines = ["No database file needs to be replaced.", *plan["notes"]]
    return [*lines, *_after_recreation(operation, lost, lock_outs)]


def _after_recreation(operation: OperationRun, lost: Sequence[str], lock_outs: Sequence[str]) -> list[str]:
    lines = []
    if lost and not operation.check:
        lines += [*lock_outs, f"Never start {listed(lost)} again with the old database files."]
        lines.append("Reinstall each lost host and run deploy, or remove it from the inventory.")
    if operation.failed:
        return [*lines, *operation.incomplete("The reconnection of relays and chassis")]
    return [*lines, *operation.closing()]


def members_answer(run: Result, steps: Result, lock_outs: Sequence[str]) -> list[str]:
    """Tell which members have joined and left, by the result of `member_steps`.

    :param lock_outs: the lines of `lock_out_report`.
    """
    operation = OperationRun(**run)
    if operation.failed:
        lines = operation.incomplete("The change of members")
        if steps.get("going") and not operation.check:
            lines.append(f"Before the next deploy, remove {listed(steps['going'])} from the group ovn_central.")
        return lines
    if not steps["changes"]:
        lines = list(steps["notes"])
    elif operation.check:
        lines = ["The members would change in these steps:", *steps["notes"]]
    else:
        lines = ["The members have changed. The steps were:", *steps["notes"]]
    if steps["lost"]:
        lines.append(f"Not reached: {listed(steps['lost'])}.")
    if not operation.check:
        lines += departure_steps(steps["going"], "ovn_central")
        lines += _after_lock_out(steps, lock_outs)
    return [*lines, *operation.closing()]


def _after_lock_out(steps: Result, lock_outs: Sequence[str]) -> list[str]:
    if not lock_outs:
        return []
    lines = list(lock_outs)
    if not steps["going"]:
        lines.append("If the old server ran on a host with another name, lock out that name:")
        lines.append("  " + playbook_command("remove_chassis", "-e", "ovn_host=NAME"))
    lines.append("A central host has the CA key. If its disk was stolen, or has left your control, replace the CA:")
    lines.append("  " + playbook_command("rotate_certificates", "-e", "ovn_rotate_certificates_leaked=true"))
    return lines


def restart_answer(run: Result, order: Sequence[Result]) -> list[str]:
    """List the restarts in their order."""
    operation = OperationRun(**run)
    if operation.failed:
        return operation.incomplete("The restart")
    hosts_by_server: dict[str, list[str]] = {}
    for server in order:
        hosts_by_server.setdefault(server["name"], []).append(server["host"])
    if operation.check:
        lines = ["These servers would restart, one at a time:"]
    else:
        lines = ["These servers have restarted, and work again:"]
    lines += [f"{name}: {', then '.join(hosts)}" for name, hosts in hosts_by_server.items()]
    return [*lines, f"ovn-northd: {listed(operation.hosts)}", *operation.closing()]


def conversion_answer(run: Result, plan: Result, mode: str, tls: bool) -> list[str]:
    """Name the mode and the protocol of the databases.

    :param plan: the result of `conversion_plan`.
    """
    operation = OperationRun(**run)
    if operation.failed:
        return operation.incomplete("The conversion")
    protocol = "TLS" if tls else "plain TCP"
    verb = "would run" if operation.check else "run"
    lines = [f"The databases {verb} in the mode {mode}, with {protocol}."]
    for database, hosts in plan.get("moves", {}).items():
        if hosts:
            lines.append(f"{database}: a new protocol for {listed(hosts)}.")
    if plan.get("client_protocols") == ["ssl" if tls else "tcp"]:
        lines.append(f"The servers already required {protocol} from their clients.")
    else:
        lines.append(f"Programs such as Incus and Neutron cannot connect until you switch them to {protocol}.")
    return [*lines, *operation.closing()]
