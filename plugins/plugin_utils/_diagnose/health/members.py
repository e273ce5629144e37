# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Report database servers that do not work, and databases without a quorum: each cause once, for all databases that it
affects.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import gave_up, quorum

from .report import NAME, PROBLEM, HealthReport

Answers = Mapping[str, Mapping[str, Any]]  # the results of ovsdb_cluster_info for one database, by host
_UNITS = {"OVN_Northbound": "nb", "OVN_Southbound": "sb", "OVN_IC_Northbound": "ic-nb", "OVN_IC_Southbound": "ic-sb"}
_DEPLOY = "run northbound.ovn.deploy, which restarts the server"
_REPLACE = f"run northbound.ovn.replace_member -e ovn_host={NAME}"
# By fault, the worst first: what is wrong with the server, and the remedy.
_FAULTS = {
    "unsaved": (
        "the file of {names} is damaged, although the server still runs",
        "stop the server (systemctl stop {units}), and " + _REPLACE,
    ),
    "damaged": ("the file of {names} is damaged, so no server can start with it", _REPLACE),
    "missing": ("the file of {names} is missing", _REPLACE),
    "failed": ("the server of {names} stopped working after it failed to write its file", _DEPLOY),
    "stopped": (
        "the server of {names} is not running",
        "start it, and read its log in /var/log/ovn if that fails: systemctl start {units}",
    ),
    "suspended": (
        "the server of {names} is frozen by a signal",
        "let it continue: systemctl kill --signal=CONT {units}",
    ),
    "frozen": (
        "the server of {names} does not respond",
        "restart it, after systemctl thaw if systemd has frozen it: systemctl restart {units}",
    ),
    "busy": ("the server of {names} is too busy to respond", "check its CPU load and its log in /var/log/ovn"),
}
_LOST = ("unsaved", "damaged", "missing")


class DatabaseServers(NamedTuple):
    """The servers of a database.

    :param hosts: all hosts that should have one.
    """

    hosts: Sequence[str]
    answers: Answers

    @property
    def faults(self) -> dict[str, str]:
        """The fault of each server that does not work."""
        return {host: found for host, answer in self.answers.items() if (found := _fault(answer))}

    @property
    def working(self) -> dict[str, Any]:
        """The state of all other servers."""
        return {host: answer["cluster"] for host, answer in self.answers.items() if not _fault(answer)}

    @property
    def size(self) -> int:
        """The number of members."""
        return max(
            (len(one["status"]["servers"]) for one in self.working.values() if one["status"]), default=len(self.hosts)
        )

    def serves(self, clustered: bool) -> bool:
        """Whether clients can use the database. Members notice a lost quorum only after an election timer or two."""
        if clustered and self.size - len(self.faults) < quorum(self.size):
            return False
        return any(one["connected"] for one in self.working.values())


def _is_in_memory(answer: Mapping[str, Any]) -> bool:
    """Whether the file of a server was deleted. The server works until it stops."""
    return bool(answer["cluster"]["running"] and answer.get("file") == "missing")


def _fault(answer: Mapping[str, Any]) -> Optional[str]:
    cluster = answer["cluster"]
    if answer.get("file") in _LOST and not _is_in_memory(answer):
        return "unsaved" if cluster["running"] else str(answer["file"])
    if not cluster["running"]:
        return str(answer.get("fault") or "stopped")
    return "failed" if gave_up(cluster["status"]) else None


def _describe(faults: Mapping[str, str], free: Optional[int], lost_remedy: str) -> str:
    """Return what is wrong with the servers of one host, and the remedy.

    :param faults: by database.
    :param free: the free space of its disk in percent, if it is full.
    :param lost_remedy: replaces replace_member.
    """
    texts, remedies = [], []
    for fault, (text, remedy) in _FAULTS.items():
        if names := [name for name, own in faults.items() if own == fault]:
            texts.append(text.format(names=" and ".join(names)))
            units = " ".join(f"ovn-ovsdb-server-{_UNITS[name]}" for name in names)
            remedies.append(lost_remedy if fault in _LOST and lost_remedy else remedy.format(units=units))
    remedy = remedies[0] + ("" if remedies[0].endswith(tuple(_UNITS.values())) else ".")
    if free is not None:
        return (
            f"only {free} % of the disk with /var/lib/ovn is free, and {'; '.join(texts)}. Free disk space, "
            f"then {remedy}"
        )
    return f"{'; '.join(texts)}. {remedy[0].upper()}{remedy[1:]}"


def check(
    report: HealthReport,
    databases: Mapping[str, DatabaseServers],
    mode: str,
    full: Mapping[str, int],
    untrusted: Collection[str],
) -> set[str]:
    """Report the servers that do not work, and return the databases that clients cannot use.

    :param mode: ovn_databases_mode.
    :param full: the free space in percent, of the hosts whose disk is full.
    :param untrusted: the hosts with a wrong certificate, which is reported already.
    """
    clustered = {
        name for name, one in databases.items() if len(one.hosts) > 1 and (mode == "raft" or name.startswith("OVN_IC_"))
    }
    down = [name for name, one in databases.items() if not one.serves(name in clustered)]
    lost = [name for name in down if name in clustered and databases[name].answers]
    by_host: dict[str, dict[str, str]] = {}
    for name, one in databases.items():
        for host, fault in one.faults.items():
            by_host.setdefault(host, {})[name] = fault
        for host in (host for host, answer in one.answers.items() if _is_in_memory(answer)):
            remedy = "Run northbound.ovn.backup now. Then stop the server, and run health again."
            report.add(
                PROBLEM,
                "databases",
                f"the file of {name} is missing, so its server loses the data when it stops. {remedy}",
                host,
            )
    causes: dict[str, list[str]] = {}
    for host, faults in by_host.items():
        lost_remedy = "" if clustered.issuperset(faults) else "run northbound.ovn.restore"
        if any(name in lost for name in faults):
            causes.setdefault(
                _describe(
                    faults, full.get(host), "bring the other members back, then " + _REPLACE.replace(NAME, "HOST")
                ),
                [],
            ).append(host)
        elif mode == "active-backup":  # Pacemaker starts the servers, not systemd
            report.add(
                PROBLEM,
                "databases",
                f"the server of {' and '.join(faults)} does not respond. crm_mon --one-shot shows the reason.",
                host,
                cause=True,
            )
        else:
            report.add(
                PROBLEM,
                "disks" if host in full else "databases",
                _describe(faults, full.get(host), lost_remedy),
                host,
                cause=True,
            )
    if lost:
        _no_quorum(report, {name: databases[name] for name in lost}, causes, untrusted)
    return set(down)


def _no_quorum(
    report: HealthReport,
    lost: Mapping[str, DatabaseServers],
    causes: Mapping[str, Sequence[str]],
    untrusted: Collection[str],
) -> None:
    worst = min(lost.values(), key=lambda one: len(one.working))
    text = (
        f"{' and '.join(lost)} {'has' if len(lost) == 1 else 'have'} no quorum, so the network cannot be changed; "
        "existing traffic continues."
    )
    running, needed = len(worst.working), quorum(worst.size)
    if running >= needed:
        remedy = (
            "Check that the central hosts reach each other on the Raft ports, 6643/tcp and 6644/tcp. "
            "During an election, check again in a minute."
        )
        if any(host in untrusted for host in worst.hosts):
            remedy = "Correct the certificates of the central hosts."
        report.add(
            PROBLEM,
            "databases",
            f"{text} {running} of {worst.size} members are running, but have no leader. {remedy}",
            cause=True,
        )
        return
    parts = [
        text,
        f"It needs {needed} of {worst.size} members, and {running} {'is' if running == 1 else 'are'} known to work.",
    ]
    gone = [host for host, fault in worst.faults.items() if fault in _LOST]
    unseen = [host for host in worst.hosts if host not in worst.answers]
    recover = "northbound.ovn.recover_quorum" + (f" -e ovn_host={','.join(unseen)}" if unseen else "")
    if worst.size - len(gone) < needed and not unseen:
        free = " Free disk space first." if any("Free disk space" in cause for cause in causes) else ""
        parts.append(f"The files on {', '.join(gone)} are damaged or missing.{free} Run {recover}.")
    else:
        parts += [f"On {', '.join(hosts)}, {cause.removesuffix('.')}." for cause, hosts in causes.items()]
        parts += (
            [f"{', '.join(unseen)} could not be checked: start the hosts, or repair the network to them."]
            if unseen
            else []
        )
        parts.append(f"If these members are lost for good, run {recover}.")
    report.add(PROBLEM, "databases", " ".join(parts), cause=True)
