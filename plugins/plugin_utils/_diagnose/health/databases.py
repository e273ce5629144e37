# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check the databases and their clusters."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.problems import (
    election_timer_problems,
    member_differences,
    schema_problems,
    server_problems,
    write_problems,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import ghosts, quorum

from . import pair
from .members import DatabaseServers
from .report import PROBLEM, WARNING, HealthReport


def backups(report: HealthReport, name: str, answers: Mapping[str, Mapping[str, Any]]) -> None:
    """Report a database that no host has backed up recently.

    :param answers: the recent files of each host: backups, and the timer that makes them.
    """
    recent = [str(file["path"]) for answer in answers.values() for file in answer["files"]]
    if recent and any(path.endswith(".timer") or f"/{name}-" in path for path in recent):
        return
    text = (
        f"{name}: no host has a recent backup. Check on each host: systemctl status 'ovn-backup@*', "
        "and journalctl -u 'ovn-backup@*'."
    )
    report.add(WARNING, "databases", text)


def check(
    report: HealthReport, name: str, database: DatabaseServers, election_timer: int, explained: Collection[str]
) -> None:
    """Check a database that clients can use.

    :param explained: the hosts whose reported fault keeps their server out of the cluster.
    """
    running, servers = database.working, len(database.hosts)
    # The leader knows the state of all members, a follower only that of the leader.
    speaker = max(running.values(), key=lambda cluster: (cluster["role"] == "leader", bool(cluster["connected"])))
    for host, cluster in running.items():
        for text in write_problems(name, cluster):
            report.add(PROBLEM, "databases", text, host)
    for text in schema_problems(name, speaker):
        report.add(WARNING, "databases", text)
    status = speaker["status"]
    if status is None and servers > 1:
        active = pair.servers(report, name, running)
        return report.state.append(
            f"{name}: {len(running)} of {servers} servers respond, active on {active}, "
            f"schema {speaker['schema']['version']}"
        )
    if status is None:
        return report.state.append(f"{name}: standalone, schema {speaker['schema']['version']}")
    apart = [host for host, cluster in running.items() if not cluster["connected"]]
    for host in (host for host in apart if host not in explained):
        text = (
            "the server is disconnected from its cluster. "
            "Check that it reaches the other central hosts on the Raft ports, 6643/tcp and 6644/tcp."
        )
        report.add(PROBLEM, "databases", text, host)
    members = {
        host: {
            **cluster,
            "error": None,
            "leader": cluster["role"] == "leader",
            "schema_version": cluster["schema"]["version"],
        }
        for host, cluster in running.items()
        if host not in apart
    }
    # The cluster misses the servers of hosts that have a finding already.
    own = {cluster["sid"][:4] for cluster in members.values()}
    dead = [server for server in status["servers"] if not server["alive"]]
    known = len(dead) <= len({*apart, *database.faults, *explained}.intersection(database.hosts)) and not any(
        server["sid"] in own for server in dead
    )
    for text in [
        *([] if known and not ghosts(status) else server_problems(name, status)),
        *member_differences(name, status, members),
    ]:
        report.add(PROBLEM, "databases", text)
    if len(status["servers"]) != servers:
        report.add(
            PROBLEM,
            "databases",
            f"{name}: the cluster has {len(status['servers'])} servers, but the group ovn_central has {servers} hosts.",
        )
    for text in election_timer_problems(name, status, election_timer):
        report.add(WARNING, "databases", text)
    severity = report.compare("entries", status["not_committed"])
    if severity:
        report.add(
            severity,
            "databases",
            (
                f"{name}: {status['not_committed']} log entries are not committed. "
                "Check the disks of the members and the network between them."
            ),
        )
    leader = next((host for host, cluster in running.items() if cluster["role"] == "leader"), "unknown")
    last = (
        "; if one more stops, nothing can be written"
        if dead and len(status["servers"]) - len(dead) == quorum(len(status["servers"]))
        else ""
    )
    return report.state.append(
        f"{name}: {len(members)} of {servers} servers respond, leader {leader}, "
        f"schema {speaker['schema']['version']}{last}"
    )


def relays(report: HealthReport, answers: Mapping[str, Optional[Mapping[str, Any]]], nb_cfg: int) -> None:
    """Check the relays of the Southbound.

    :param answers: the results of row_info for SB_Global on each relay.
    :param nb_cfg: the number of the configuration that the Southbound had before these.
    """
    current = 0
    for host, answer in answers.items():
        if answer is None or answer.get("skipped"):
            continue  # the host is unreachable, or not part of this run
        if "tables" not in answer:
            text = (
                f"the relay of the Southbound does not serve: {answer.get('msg')}. Start ovn-ovsdb-server-sb-relay, "
                "or check its log in /var/log/ovn."
            )
            report.add(PROBLEM, "databases", text, host)
        elif any(row["nb_cfg"] < nb_cfg for row in answer["tables"]["SB_Global"]):
            text = (
                "the relay has old data of the Southbound. "
                "Check that a firewall admits it to port 16642 of the central hosts."
            )
            report.add(PROBLEM, "databases", text, host)
        else:
            current += 1
    if current:
        report.state.append(f"{current} of {len(answers)} relays of the Southbound are up to date")
