# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan and check the members of databases."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import chain
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.filter.host_addresses import host_addresses
from ansible_collections.northbound.ovn.plugins.filter.remotes import remotes
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.problems import inventory_problems
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.deploy import plan
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.members import (
    prepare,
    restart,
    restart_obstacles,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.recovery import recover, serves
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.restore import restore
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.together import together
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.cluster.transport import convert


def raft_addresses(
    databases: Sequence[Mapping[str, Any]], hosts: Sequence[str], hostvars: Mapping[str, Any], tls: bool
) -> dict[str, dict[str, str]]:
    """The Raft address of each host, by database."""
    addresses = host_addresses(hosts, hostvars)
    return {
        database["name"]: dict(zip(hosts, remotes(addresses, database["raft_port"], tls))) for database in databases
    }


def listeners(
    databases: Sequence[Mapping[str, Any]], addresses: Sequence[str], tls: bool, rbac: bool, **options: Any
) -> dict[str, list[dict[str, Any]]]:
    """The listeners of each server, as options of ovsdb_member.

    With `rbac`, only the last port of a database gives all permissions.
    """
    return {
        database["name"]: [
            {
                "targets": remotes(addresses, port, tls, passive=True),
                "role": "ovn-controller" if rbac and port != database["ports"][-1] else "",
                **options,
            }
            for port in database["ports"]
        ]
        for database in databases
    }


def cluster_plan(
    members: Mapping[str, Mapping[str, str]],
    mode: str,
    found: Mapping[str, Mapping[str, Any]],
    again: bool = False,
    outdated: Mapping[str, Sequence[Any]] | None = None,
    foreign_addresses: Mapping[str, Sequence[str]] | None = None,
) -> dict[str, Any]:
    """Join the plans of all databases.

    :param outdated: by host, the databases whose server has other options than its settings, or the results of
        daemon_info for each database.
    """
    found = {host: there for host, there in found.items() if there}
    restarting = {host: {_outdated(one) for one in results} for host, results in (outdated or {}).items()}
    parts = {}
    for database, addresses in members.items():
        seen = {host: found[host][database] for host in addresses if host in found}
        leaving = {host: there[database] for host, there in found.items() if host not in addresses}
        parts[database] = plan(
            database,
            mode,
            addresses,
            seen,
            leaving,
            again,
            [host for host, names in restarting.items() if database in names],
        )
    whole = together(parts)
    whole["refusals"] += _foreign(
        foreign_addresses or {}, "ovn_address, ovn_databases_address or ovn_databases_listen_addresses"
    )
    whole["unreached"] = list(
        dict.fromkeys(host for addresses in members.values() for host in addresses if host not in found)
    )
    whole["notes"] = [f"Neither checked nor changed: {', '.join(whole['unreached'])}"] if whole["unreached"] else []
    return whole


def _outdated(result: Any) -> str:
    """Return the name of the database, or an empty string if its server has the options of its settings."""
    if isinstance(result, Mapping):
        return str(result["item"]["name"]) if result["others"] else ""
    return str(result)


def _foreign(addresses: Mapping[str, Sequence[str]], variables: str) -> list[str]:
    """Refuse addresses that no interface of their host has."""
    return [
        (
            f"{host}: no interface has the address {address}. Correct {variables}, "
            "or assign the address to an interface first."
        )
        for host, its in addresses.items()
        for address in dict.fromkeys(its)
    ]


def cluster_problems(
    members: Mapping[str, Mapping[str, str]], found: Mapping[str, Mapping[str, Any]], election_timer: int
) -> list[str]:
    """The problems of every database."""
    problems = []
    for database, addresses in members.items():
        seen = {host: found[host][database] for host in addresses if host in found}
        problems += inventory_problems(database, addresses, seen, int(election_timer))
    return problems


def conversion_plan(members: Mapping[str, Mapping[str, str]], found: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """The plan for all databases."""
    parts = {
        database: convert(database, addresses, {host: found[host][database] for host in addresses if host in found})
        for database, addresses in members.items()
    }
    for database, part in parts.items():
        protocol = "TLS" if next(iter(members[database].values())).startswith("ssl:") else "plain TCP"
        part["notes"] = (
            [f"{database}: to {protocol}, one host at a time: {', '.join(part['moves'])}"] if part["moves"] else []
        )
    return together(parts)


def member_steps(
    members: Mapping[str, Mapping[str, str]],
    operation: str,
    hosts: Sequence[str],
    found: Mapping[str, Mapping[str, Any]],
    foreign_addresses: Mapping[str, Sequence[str]] | None = None,
) -> dict[str, Any]:
    """The steps for all databases."""
    reached = {host: there for host, there in found.items() if there}
    lost = [host for host in next(iter(members.values())) if host not in reached]
    whole = together(
        {
            database: prepare(
                operation, database, hosts, addresses, {host: there[database] for host, there in reached.items()}
            )
            for database, addresses in members.items()
        }
    )
    taken_out = [host for what in ("leave", "aside", "remove") for those in whole[what].values() for host in those]
    return {
        **whole,
        "refusals": whole["refusals"] + _foreign(foreign_addresses or {}, "ovn_address"),
        "notes": whole["notes"] or ["The members already have the wanted state."],
        "again": operation == "replace" and bool(taken_out),
        "lost": lost,
        "going": [host for host in hosts if operation == "remove" or host in lost],
    }


def recovery_plan(
    hosts: Sequence[str], found: Mapping[str, Mapping[str, Any]], lost: Sequence[str] = (), mode: str = "raft"
) -> dict[str, Any]:
    """The plan for all databases."""
    databases = next(iter(found.values()))
    return together(
        {
            name: recover(name, mode, hosts, {host: there[name] for host, there in found.items()}, lost)
            for name in databases
        }
    )


def restart_steps(hosts: Sequence[str], found: Mapping[str, Mapping[str, Any]]) -> dict[str, list[Any]]:
    """The steps for all databases, one database after the other."""
    databases = dict.fromkeys(name for there in found.values() for name in there)  # from any host that the play reaches
    unseen = {"order": [], "refusals": ["All hosts of the group ovn_central are unreachable."]}
    if not hosts:
        return {"order": [], "refusals": ["ovn_host: no host of the group ovn_central matches."]}
    return (
        together(
            {
                name: restart(name, hosts, {host: there.get(name, {}) for host, there in found.items()})
                for name in databases
            }
        )
        or unseen
    )


def restart_check(found: Mapping[str, Mapping[str, Any]]) -> dict[str, list[str]]:
    """The reasons why servers would not work after a restart."""
    return {
        "refusals": [
            text
            for host, there in found.items()
            for name, member in there.items()
            for text in restart_obstacles(name, host, member)
        ]
    }


def restore_plan(
    hosts: Sequence[str],
    found: Mapping[str, Mapping[str, Any]],
    backups: Mapping[str, Mapping[str, Any]],
    now: Optional[Mapping[str, Any]] = None,
    directory: str = "/var/backups/ovn",
    mode: str = "raft",
) -> dict[str, Any]:
    """The plan for all databases."""
    parts = {}
    for database in next(iter(found.values())):
        seen = {host: members[database] for host, members in found.items()}
        newest = {host: there[database] for host, there in backups.items() if there.get(database)}
        parts[database] = restore(database, mode, hosts, seen, newest, (now or {}).get(database), directory)
    return together(parts)


def serving_hosts(found: Mapping[str, Mapping[str, Any]]) -> dict[str, list[str]]:
    """The hosts that serve each database, the leader last."""
    hosts = {}
    for database in dict.fromkeys(chain(*found.values())):
        there = {
            host: members[database]
            for host, members in found.items()
            if database in members and serves(members[database])
        }
        leading = [
            host for host, member in there.items() if member["status"] and member["status"].get("role") == "leader"
        ]
        hosts[database] = [host for host in there if host not in leading] + leading
    return hosts
