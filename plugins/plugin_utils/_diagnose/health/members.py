# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report database servers that do not work, and databases without a quorum.

Each cause is reported once, for all databases that it affects.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars, extra_vars_text
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import quorum
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Command, on_host, playbook

from .hosts import report_failures
from .report import About, HealthReport
from .server_results import DatabaseServers, ServerFault
from .site import CheckedSite

Faults = Mapping[str, ServerFault]  # of the servers of one host, by database

_UNITS = {
    "OVN_Northbound": "ovn-ovsdb-server-nb",
    "OVN_Southbound": "ovn-ovsdb-server-sb",
    "OVN_IC_Northbound": "ovn-ovsdb-server-ic-nb",
    "OVN_IC_Southbound": "ovn-ovsdb-server-ic-sb",
}
# Without a quorum, a running server with a damaged file can have the only copy of the data, so it must not stop.
_REPLACE_LATER = "bring the other members back, then run northbound.ovn.replace_member for this host"


class _Wording(NamedTuple):
    """What is wrong with servers, and the remedy, both without a period.

    :param systemctl: the arguments of the command that repairs it, which the units follow.
    """

    text: str
    remedy: str
    systemctl: tuple[str, ...] = ()
    units: Sequence[str] = ()


# The worst fault comes first. A host gets the remedy for its worst one.
_WORDINGS = {
    ServerFault.UNSAVED: _Wording(
        "the file of {names} is damaged, although the server still runs",
        "stop the server, and replace the member",
        ("stop",),
    ),
    ServerFault.DAMAGED: _Wording(
        "the file of {names} is damaged, so no server can start with it", "replace the member"
    ),
    ServerFault.MISSING: _Wording("the file of {names} is missing", "replace the member"),
    ServerFault.FAILED: _Wording(
        "the server of {names} stopped working after it failed to write its file",
        "run northbound.ovn.deploy, which restarts the server",
    ),
    ServerFault.STOPPED: _Wording(
        "the server of {names} is not running",
        "start it, and read its log in /var/log/ovn if that fails",
        ("start",),
    ),
    ServerFault.SUSPENDED: _Wording(
        "the server of {names} is frozen by a signal",
        "let it continue",
        ("kill", "--signal=CONT"),
    ),
    ServerFault.FROZEN: _Wording(
        "the server of {names} does not respond",
        "restart it, after systemctl thaw if systemd has frozen it",
        ("restart",),
    ),
    ServerFault.BUSY: _Wording(
        "the server of {names} is too busy to respond", "check its CPU load and its log in /var/log/ovn"
    ),
}


def check_servers_were_read(report: HealthReport, site: CheckedSite) -> None:
    """Report the hosts on which ovsdb_cluster_info has failed."""
    for database in site.databases:
        report_failures(report, database.failed_checks)


def check_files_exist(report: HealthReport, site: CheckedSite) -> None:
    """Report running servers whose file was deleted."""
    for database in site.databases:
        for host in database.only_in_memory:
            text = f"the file of {database.name} is missing, so its server loses the data when it stops."
            remedy = "Run northbound.ovn.backup now. Then stop the server, and run health again."
            report.problem("database_file_missing", About.DATABASES, text, host, remedy=remedy)


def check_servers_work(report: HealthReport, site: CheckedSite) -> None:
    """Report the hosts with servers that do not work, except those that `check_quorum` names."""
    without_quorum = {database.name for database in site.databases if database.has_lost_quorum}
    clustered = {database.name for database in site.databases if database.is_clustered}
    for host, faults in _faults_by_host(site.databases).items():
        if without_quorum.intersection(faults):
            continue
        if site.inventory.databases_mode == "active-backup":  # Pacemaker starts the servers, not systemd
            text = f"the server of {' and '.join(faults)} does not respond."
            remedy = "crm_mon --one-shot shows the reason."
            report.problem("server_down", About.DATABASES, text, host, remedy=remedy, cause=True)
            continue
        # Only a cluster has other members that can replace a lost file.
        wording = _word(faults, None if clustered.issuperset(faults) else "run northbound.ovn.restore")
        commands = _commands(wording)
        if clustered.issuperset(faults) and any(fault.has_lost_file for fault in faults.values()):
            commands.append(playbook("replace_member", *extra_vars(ovn_host=host)))
        is_disk_full = host in site.hosts_stopped_by_full_disk
        text, remedy = _sentences(wording, is_disk_full)
        if is_disk_full:
            report.problem("disk_space_low", About.DISKS, text, host, remedy=remedy, cause=True, commands=commands)
        else:
            report.problem("server_down", About.DATABASES, text, host, remedy=remedy, cause=True, commands=commands)


def _commands(wording: _Wording, host: Optional[str] = None) -> list[Command]:
    if not wording.systemctl:
        return []
    return [on_host("systemctl", *wording.systemctl, *wording.units, host=host)]


def _faults_by_host(databases: Sequence[DatabaseServers]) -> dict[str, dict[str, ServerFault]]:
    by_host: dict[str, dict[str, ServerFault]] = {}
    for database in databases:
        for host, fault in database.faults.items():
            by_host.setdefault(host, {})[database.name] = fault
    return by_host


def _word(faults: Faults, remedy_for_lost_file: Optional[str]) -> _Wording:
    """Return all that is wrong with the servers of one host, with the remedy for the worst.

    :param remedy_for_lost_file: replaces the usual one, for which the cluster must work.
    """
    databases: dict[ServerFault, list[str]] = {}
    for name, fault in faults.items():
        databases.setdefault(fault, []).append(name)
    worst_first = [fault for fault in _WORDINGS if fault in databases]
    text = "; ".join(_WORDINGS[fault].text.format(names=" and ".join(databases[fault])) for fault in worst_first)
    worst = worst_first[0]
    if worst.has_lost_file and remedy_for_lost_file:
        return _Wording(text, remedy_for_lost_file)
    units = [_UNITS[name] for name in databases[worst]]
    return _Wording(text, _WORDINGS[worst].remedy, _WORDINGS[worst].systemctl, units)


def _sentences(wording: _Wording, is_disk_full: bool) -> tuple[str, str]:
    """Return the fault and its remedy."""
    if is_disk_full:
        text = f"only 0 % of the disk with /var/lib/ovn is free, and {wording.text}."
        return text, f"Free disk space, then {wording.remedy}."
    return f"{wording.text}.", f"{wording.remedy[0].upper()}{wording.remedy[1:]}."


def check_quorum(report: HealthReport, site: CheckedSite) -> None:
    """Report all databases without a quorum as one problem, with the faults of their members."""
    lost = [database for database in site.databases if database.has_lost_quorum]
    if not lost:
        return
    names = [database.name for database in lost]
    verb = "has" if len(lost) == 1 else "have"
    text = f"{' and '.join(names)} {verb} no quorum, so the network cannot be changed; existing traffic continues."
    worst = min(lost, key=lambda database: len(database.working))
    if len(worst.working) >= quorum(worst.size):
        details = _describe_missing_leader(site, worst)
    else:
        details = _describe_missing_members(site, worst, names)
    commands = []
    for host, faults in _faults_by_host(site.databases).items():
        if not faults.keys().isdisjoint(names):
            commands += _commands(_word(faults, _REPLACE_LATER), host)
    report.problem("no_quorum", About.DATABASES, f"{text} {details}", cause=True, commands=commands)


def _describe_missing_leader(site: CheckedSite, database: DatabaseServers) -> str:
    if site.untrusted_hosts.intersection(database.hosts):
        remedy = "Correct the certificates of the central hosts."
    else:
        remedy = (
            "Check that the central hosts reach each other on the Raft ports, 6643/tcp and 6644/tcp. "
            "During an election, check again in a minute."
        )
    return f"{len(database.working)} of {database.size} members are running, but have no leader. {remedy}"


def _describe_missing_members(site: CheckedSite, database: DatabaseServers, without_quorum: Collection[str]) -> str:
    """Return why too few members of a database work, and how to get them back.

    :param without_quorum: the names of all databases in this state.
    """
    needed = quorum(database.size)
    running = len(database.working)
    verb = "is" if running == 1 else "are"
    sentences = [f"It needs {needed} of {database.size} members, and {running} {verb} known to work."]

    all_faults = _faults_by_host(site.databases)
    faults = {host: all_faults[host] for host in all_faults if not all_faults[host].keys().isdisjoint(without_quorum)}
    without_file = [host for host, fault in database.faults.items() if fault.has_lost_file]
    unchecked = database.unchecked
    recover = "northbound.ovn.recover_quorum"
    if all(database.faults.get(host) is ServerFault.MISSING for host in database.hosts):
        sentences.append("No member has its file. Run northbound.ovn.restore.")
        return " ".join(sentences)
    if database.size - len(without_file) < needed and not unchecked:
        sentences.append(f"The files on {', '.join(without_file)} are damaged or missing.")
        if site.hosts_stopped_by_full_disk.intersection(faults):
            sentences.append("Free disk space first.")
        sentences.append(f"Run {recover}.")
        return " ".join(sentences)

    sentences += _describe_members(site, faults)
    if unchecked:
        sentences.append(
            f"{', '.join(unchecked)} could not be checked: start the hosts, or repair the network to them."
        )
        recover += " " + extra_vars_text(ovn_host=",".join(unchecked))
    sentences.append(f"If these members are lost for good, run {recover}.")
    return " ".join(sentences)


def _describe_members(site: CheckedSite, faults_by_host: Mapping[str, Faults]) -> list[str]:
    """Return the faults of the members of clusters without a quorum. Hosts with the same faults share a text."""
    hosts_by_text: dict[str, list[str]] = {}
    for host, faults in faults_by_host.items():
        wording = _word(faults, _REPLACE_LATER)
        text = " ".join(_sentences(wording, is_disk_full=host in site.hosts_stopped_by_full_disk))
        hosts_by_text.setdefault(text, []).append(host)
    return [f"On {', '.join(hosts)}, {text}" for text, hosts in hosts_by_text.items()]
