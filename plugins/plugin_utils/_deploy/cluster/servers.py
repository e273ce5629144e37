# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The command lines of the database servers, and the check that they work."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import remotes


class ServerSettings(NamedTuple):
    """`__ovn_databases_server_settings` of the role ovn_databases."""

    tls: bool
    private_key: str
    certificate: str
    ca_cert: str
    closed_ca_cert: str
    active_address: str


def database_servers(databases: Sequence[Mapping[str, Any]], **settings: Any) -> list[dict[str, Any]]:
    """Return the databases, each with the command line of its server."""
    return [{**database, "command": _command(database, ServerSettings(**settings))} for database in databases]


def _command(database: Mapping[str, Any], settings: ServerSettings) -> list[str]:
    stem = database["stem"]
    command = [
        "/usr/sbin/ovsdb-server",
        "-vconsole:off",
        "-vsyslog:err",
        "-vfile:info",
        f"--log-file=/var/log/ovn/{database['log']}",
        f"--pidfile=/run/ovn/{stem}_db.pid",
        f"--unixctl=/run/ovn/{stem}_db.ctl",
        f"--remote=punix:/run/ovn/{stem}_db.sock",
        "--remote=db:Local_Config,Config,connections",
    ]
    if settings.tls:
        serves_chassis = database["name"] == "OVN_Southbound"
        command.append(f"--private-key={settings.private_key}")
        command.append(f"--certificate={settings.certificate}")
        command.append(f"--ca-cert={settings.ca_cert if serves_chassis else settings.closed_ca_cert}")
    if settings.active_address:
        [active] = remotes([settings.active_address], database["ports"][-1], settings.tls)
        command.append(f"--sync-from={active}")
    return [*command, f"/var/lib/ovn/{stem}_db.db", f"/var/lib/ovn/{stem}_listeners.db"]


def server_check(
    found: Mapping[str, Any], host: str, members: Mapping[str, Mapping[str, str]], mode: str, election_timer: int
) -> dict[str, list[str]]:
    """Return as refusals the problems of the clusters, or else those of the servers of one host.

    :param found: the members in the result of internal_ovsdb_member_info, by host.
    """
    if mode == "raft":
        from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.databases import cluster_problems

        checked = {name: results for name, results in found.items() if results}
        return {"refusals": cluster_problems(members, checked, election_timer)}
    problems = []
    for database, member in found[host].items():
        if not member["running"]:
            problems.append(
                f"{database}: the server does not respond. Check its log in /var/log/ovn and its unit in the journal."
            )
        if mode == "active-backup" and member["replication"] not in ("active", "replicating"):
            problems.append(
                f"{database}: the server is neither active nor a backup that replicates the active one. "
                "crm_mon --one-shot shows the reason."
            )
    return {"refusals": problems}
