# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The problems of a database and its cluster, as messages with a remedy. Pure.

=========================  ==================================  ==============================================
function                   compares                            for
=========================  ==================================  ==============================================
`member_problems`         one member with its own cluster     the module ovsdb_cluster_info
`member_differences`      the members with each other         ovsdb_cluster_info, the playbook health
`inventory_problems`      the members with the inventory      the role ovn_databases
`restart_problems`        all of it, before servers restart   the playbooks upgrade and rolling_restart
=========================  ==================================  ==============================================
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .status import gave_up, ghosts, quorum

Cluster = Mapping[str, Any]  # the result `cluster` of ovsdb_cluster_info
Status = Mapping[str, Any]  # what `parse_status` returns

_KEEP_ONE_CLUSTER = (
    "Keep one cluster: after recover_quorum or restore, the new one. On the other hosts, stop the database servers "
    "and move their files out of /var/lib/ovn. Then run northbound.ovn.deploy."
)


def group_of(database: str) -> str:
    """The group of the inventory whose hosts have a database."""
    return "ovn_interconnect" if database.startswith("OVN_IC_") else "ovn_central"


def member_problems(name: str, cluster: Cluster) -> list[str]:
    """Problems of a running member, and of the cluster as this member sees it."""
    problems = write_problems(name, cluster) + schema_problems(name, cluster)
    if cluster["status"]:
        problems += status_problems(name, cluster["status"])
    return problems


def write_problems(name: str, cluster: Cluster) -> list[str]:
    """Whether the server can write its database file."""
    if gave_up(cluster["status"]):
        return [
            (
                f"{name}: this member stopped after it failed to write its file. "
                "Free disk space and run northbound.ovn.deploy, which restarts it."
            )
        ]
    if cluster["storage"] == "ok":
        return []
    if "inconsistent data" in cluster["storage"]:
        remedy = "Remove it with northbound.ovn.remove_member, then run northbound.ovn.deploy, which adds it again."
        return [f"{name}: the data of this member contradicts that of the cluster ({cluster['storage']}). {remedy}"]
    return [f"{name}: the server cannot write its file: {cluster['storage']}. Check the free disk space."]


def schema_problems(name: str, cluster: Cluster) -> list[str]:
    """Whether the database has the schema of the installed release."""
    schema = cluster["schema"]
    if not schema["needs_conversion"]:
        return []
    return [
        (
            f"{name}: the database has schema {schema['version']}, but {schema['file']} has {schema['wanted']}. "
            "Convert the database with ovsdb_schema."
        )
    ]


def status_problems(name: str, status: Status) -> list[str]:
    """Problems of the cluster as one member sees it."""
    problems = []
    if not status["quorate"] and not gave_up(status):
        problems.append(_no_leader(name, "this member", status))
    problems += server_problems(name, status)
    total = len(status["servers"])
    running = len([server for server in status["servers"] if server["alive"]])
    if total > 2 and running == quorum(total):
        problems.append(
            f"{name}: only {running} of {total} servers are running. If one more stops, nothing can be written."
        )
    return problems


def server_problems(name: str, status: Status) -> list[str]:
    """The other servers that one member misses."""
    problems = []
    left_behind = ghosts(status)
    for server in status["servers"]:
        if server["sid"] in left_behind:
            problems.append(_ghost(name, server))
        elif not server["alive"]:
            problems.append(_unreachable(name, server))
    return problems


def _unreachable(name: str, server: Mapping[str, Any]) -> str:
    if server["silent_ms"] is None:
        state = "does not respond"
    else:
        state = f"was last heard from {server['silent_ms']} ms ago"
    if server["alive"] is False:
        remedy = "Start it, or remove it with northbound.ovn.remove_member."
    else:  # a server that is still joining looks like one that has just stopped
        remedy = "It may still be starting; check again."
    return f"{name}: the server {server['sid']} at {server['address']} {state}. {remedy}"


def member_differences(name: str, status: Status | None, members: Mapping[str, Mapping[str, Any]]) -> list[str]:
    """Differences between what the members report, and from the status of this host's member."""
    problems = []
    responding = {}
    for remote, member in members.items():
        if member["error"]:
            problems.append(f"{name}: {remote} does not respond: {member['error']}")
        else:
            responding[remote] = member
    for split in _disagreement(name, responding, "cid", "are in different clusters"):
        problems.append(f"{split} {_KEEP_ONE_CLUSTER}")
    problems += _disagreement(name, responding, "schema_version", "have different schemas")
    for remote, member in responding.items():
        if not member["connected"]:
            problems.append(f"{name}: {remote} is disconnected from its cluster.")
    leaders = [remote for remote, member in responding.items() if member["leader"]]
    problems += _several_leaders(name, leaders)
    if status:
        known = {server["sid"] for server in status["servers"]}
        problems += _foreign_servers(name, responding, known)
        if len(members) == len(known) and not leaders and responding:
            problems.append(f"{name}: no member is the leader.")
    return problems


def _disagreement(name: str, members: Mapping[str, Mapping[str, Any]], key: str, words: str) -> list[str]:
    """A problem if the members report different values for a key."""
    remotes_by_value: dict[str, list[str]] = {}
    for remote, member in members.items():
        remotes_by_value.setdefault(str(member[key]), []).append(remote)
    if len(remotes_by_value) > 1:
        return [_split(name, words, remotes_by_value)]
    return []


def _foreign_servers(name: str, members: Mapping[str, Mapping[str, Any]], known_sids: set[str]) -> list[str]:
    return [
        f"{name}: {remote} is the server {member['sid']}, which is not in the cluster of this host."
        for remote, member in members.items()
        if member["sid"] and member["sid"][:4] not in known_sids
    ]


def inventory_problems(
    name: str, addresses: Mapping[str, str], members: Mapping[str, Mapping[str, Any]], election_timer: int
) -> list[str]:
    """Differences between the members and the inventory.

    :param addresses: the Raft address of every host that should have a member.
    :param members: what internal_ovsdb_member_info found on the hosts that this run reaches.
    """
    problems: list[str] = []
    clusters: dict[str, list[str]] = {}
    for host, member in members.items():
        if member["cid"]:
            clusters.setdefault(member["cid"], []).append(host)
        status = member["status"]
        if not status:
            problems.append(
                f"{name}: the server on {host} does not respond as a member of a cluster. "
                "Check /var/log/ovn/ovsdb-server-*.log and the journal on that host."
            )
        elif not status["quorate"]:
            problems.append(
                f"{_no_leader(name, host, status)} Check that the Raft ports are open between the central hosts."
            )
        else:
            problems += _server_problems(name, addresses, host, status)
            problems += election_timer_problems(name, status, election_timer)
    if len(clusters) > 1:
        problems.append(f"{_split(name, 'are in different clusters', clusters)} {_KEEP_ONE_CLUSTER}")
    leaders = [
        host for host, member in members.items() if member["status"] and member["status"].get("role") == "leader"
    ]
    problems += _several_leaders(name, leaders)
    if not leaders and len(members) == len(addresses):
        problems.append(f"{name}: no member is the leader.")
    return list(dict.fromkeys(problems))


def election_timer_problems(name: str, status: Status, wanted: int) -> list[str]:
    """Whether the cluster has the election timer of the inventory."""
    if status["election_timer"] == wanted:
        return []
    return [
        (
            f"{name}: the election timer is {status['election_timer']} ms instead of {wanted} ms. "
            "Run northbound.ovn.deploy for all central hosts."
        )
    ]


def restart_problems(clusters: Mapping[str, Sequence[Mapping[str, Any]]]) -> list[str]:
    """Problems to solve before the servers restart one at a time.

    An old schema is allowed, since an interrupted upgrade leaves one.

    :param clusters: by host, the results of ovsdb_cluster_info for each database, which is the `item` of the loop.
    """
    problems = []
    statuses = []  # each with the name of its database
    for host, results in clusters.items():
        for result in results:
            problems += [f"{host}: {problem}" for problem in _member_restart_problems(result)]
            if result["cluster"]["status"]:
                statuses.append((result["item"], result["cluster"]["status"]))
    known_addresses = {status["address"] for _name, status in statuses}
    unknown = {}
    for name, status in statuses:
        for server in status["servers"]:
            if server["address"] not in known_addresses:
                unknown[server["address"]] = _unknown(name, server)
    return [*problems, *unknown.values()]


def _member_restart_problems(result: Mapping[str, Any]) -> list[str]:
    """The problems of one member, from its result of ovsdb_cluster_info."""
    cluster = result["cluster"]
    if not cluster["running"]:
        return list(result["problems"])
    problems = write_problems(result["item"], cluster)
    status = cluster["status"]
    if status:
        # Every member is asked itself. One that is just starting, so that others cannot tell its state, counts as
        # running.
        servers = [{**server, "alive": server["alive"] is not False} for server in status["servers"]]
        problems += status_problems(result["item"], {**status, "servers": servers})
    return problems


def _server_problems(name: str, addresses: Mapping[str, str], host: str, status: Status) -> list[str]:
    """Compare the servers of a cluster with the inventory."""
    problems = []
    servers: dict[str, list[Mapping[str, Any]]] = {}
    for server in status["servers"]:
        servers.setdefault(server["address"], []).append(server)
    for address, at_address in servers.items():
        if address not in addresses.values():
            problems += [_unknown(name, server) for server in at_address]
        elif len(at_address) > 1:
            sids = ", ".join(server["sid"] for server in at_address)
            problems.append(
                f"{name}: {len(at_address)} servers have the address {address}: {sids}. Only one is running; "
                "remove the others with ovsdb_cluster_member."
            )
    missing = [other for other, address in addresses.items() if address not in servers]
    if missing:
        problems.append(
            f"{name}: {', '.join(missing)} not in the cluster of {host}. "
            "Run northbound.ovn.deploy for all central hosts."
        )
    return problems


def _no_leader(name: str, member: str, status: Status) -> str:
    servers = status["servers"]
    running = ", ".join(server["address"] for server in servers if server.get("alive")) or "none"
    return (
        f"{name}: {member} has no leader (role {status.get('role')}, status {status.get('status')})."
        f" A leader needs {quorum(len(servers))} of {len(servers)} servers; known to be running: {running}."
    )


def _ghost(name: str, server: Mapping[str, Any]) -> str:
    return (
        f"{name}: the server {server['sid']} at {server['address']} is lost: another server runs at this address, "
        "but the lost one still counts for the majority. Remove it with ovsdb_cluster_member."
    )


def _unknown(name: str, server: Mapping[str, Any]) -> str:
    return (
        f"{name}: the cluster has a server {server['sid']} at {server['address']}, which is on no host of the group "
        f"{group_of(name)}. Add the host to the group, or remove the server with ovsdb_cluster_member."
    )


def _split(name: str, words: str, values: Mapping[str, Sequence[str]]) -> str:
    groups = [f"{value}: {', '.join(members)}" for value, members in sorted(values.items())]
    return f"{name}: the members {words}: {'; '.join(groups)}."


def _several_leaders(name: str, leaders: Sequence[str]) -> list[str]:
    return [f"{name}: {' and '.join(leaders)} both report that they are the leader."] if len(leaders) > 1 else []
