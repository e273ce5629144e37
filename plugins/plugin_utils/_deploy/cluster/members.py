# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan which members leave a cluster, and in which order servers restart. Pure.

The role ovn_databases adds members, but removes none. The playbooks add_member, remove_member and replace_member name
the hosts, so here their members may go: a running member leaves, and dead servers at its address are removed by their
server ids. A member whose file is damaged, or whose host has another address now, cannot leave. It is stopped, removed
as a dead server, and its file is moved aside.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import quorum

from .deploy import plan

Member = Mapping[str, Any]
Server = Mapping[str, Any]


class _Refused(Exception):
    """Why an operation must not start."""


def prepare(
    operation: str, database: str, hosts: Sequence[str], addresses: Mapping[str, str], seen: Mapping[str, Member]
) -> dict[str, list[str]]:
    """Plan which members leave, which files are moved aside and which dead servers are removed.

    operation: add, remove or replace the members of `hosts`.
    addresses: the Raft address of every host that is in the inventory.
    seen: what internal_ovsdb_member_info found on each of them that this run reaches.
    """
    result: dict[str, list[str]] = {"leave": [], "aside": [], "remove": [], "refusals": [], "notes": [], "advice": []}
    try:
        status = _view(operation, hosts, addresses, seen)
        if operation != "add":
            for host in hosts:
                _plan_removal(operation, host, addresses[host], seen, status, result)
        removed_hosts = hosts if operation == "remove" else []
        staying = {host: address for host, address in addresses.items() if host in seen and host not in removed_hosts}
        if not staying:
            raise _Refused(
                "no member would be left, so the data would be lost. To remove OVN from all hosts, "
                "run northbound.ovn.remove."
            )
        for host in result["aside"]:
            why = _why_aside(seen[host])
            result["notes"].append(
                f"{database}: the member on {host} stops and its file is moved aside, because {why}."
            )
        gone = [*result["remove"], *(_sid(seen[host]) for host in result["leave"])]
        _keep_majority(status["servers"], gone)
        after = {host: _without(seen[host], gone, host in result["leave"] + result["aside"]) for host in staying}
        _plan_next_deploy(operation, database, hosts, staying, after, result)
    except _Refused as refused:
        result["refusals"].append(f"{database}: {refused}")
    return result


def _view(
    operation: str, hosts: Sequence[str], addresses: Mapping[str, str], seen: Mapping[str, Member]
) -> Mapping[str, Any]:
    """The status of the cluster from its leader, or else from another member.

    Refuses if a required host is not reached.
    """
    lost = [host for host in addresses if host not in seen and (host not in hosts or operation == "add")]
    if lost:
        raise _Refused(
            f"this run does not reach {', '.join(lost)}. Members change only if all other central hosts are reachable."
            " Start the host, or remove its member first."
        )
    statuses: list[Mapping[str, Any]] = [
        member["status"]
        for member in seen.values()
        if member["status"] and member["status"]["quorate"] and not member["stranded"]
    ]
    if not statuses:
        raise _Refused(
            "no member is in contact with a majority. Start the servers first. To create a new cluster, "
            "run northbound.ovn.deploy."
        )
    for status in statuses:
        if status["role"] == "leader":
            return status
    return statuses[0]


def _sid(member: Member) -> str:
    return str(member["sid"])[:4]


def _plan_removal(
    operation: str,
    host: str,
    address: str,
    seen: Mapping[str, Member],
    status: Mapping[str, Any],
    result: dict[str, list[str]],
) -> None:
    """Plan how the member of one host goes, and which dead servers at its addresses are removed."""
    member = seen.get(host)
    sid = None
    addresses = {address}
    if member and (
        _cannot_leave(member, address) or (operation == "replace" and _has_not_joined(member, seen, status))
    ):
        sid = _sid(member)
        result["aside"].append(host)
        result["remove"] += [server["sid"] for server in status["servers"] if server["sid"] == sid]
    elif member and member["storage"] == "clustered":
        _refuse_disconnected(host, member)
        sid = _sid(member)
        addresses.add(member["address"])
        if operation == "remove" or member["address"] != address:
            result["leave"].append(host)

    leftovers = [server for server in status["servers"] if server["address"] in addresses and server["sid"] != sid]
    _refuse_running(host, member, leftovers)
    result["remove"] += [server["sid"] for server in leftovers]
    if leftovers and member is None and operation == "replace":
        _require_replacement(host, seen)


def _cannot_leave(member: Member, address: str) -> bool:
    """Whether the file of a member is damaged, or its host has lost its address and has another one now."""
    if member["storage"] == "broken":
        return True
    return bool(member["storage"] == "clustered" and member["stranded"] and member["address"] != address)


def _has_not_joined(member: Member, seen: Mapping[str, Member], status: Mapping[str, Any]) -> bool:
    """Whether a stopped server has a file for this cluster, which does not list it, as after an interrupted run."""
    if member["storage"] != "clustered" or member["status"]:
        return False
    is_listed = any(server["sid"] == _sid(member) for server in status["servers"])
    return not is_listed and any(other["status"] and other["cid"] == member["cid"] for other in seen.values())


def _why_aside(member: Member) -> str:
    if member["storage"] == "broken":
        return "the file is damaged"
    return "the host no longer has its address" if member["stranded"] else "the cluster does not list it"


def _refuse_disconnected(host: str, member: Member) -> None:
    if not member["status"] or not member["status"]["quorate"]:
        raise _Refused(
            f"{host} has the database file {member['file']}, but its server is not in contact with the other "
            "members. Start the server. If that is not possible, stop it, move the file away, "
            "and run the playbook again."
        )


def _refuse_running(host: str, member: Optional[Member], servers: Iterable[Server]) -> None:
    for server in servers:
        if server["alive"]:
            reason = "is unreachable for Ansible" if member is None else "has no member's file"
            raise _Refused(
                f"{host} {reason}, but the server {server['sid']} at {server['address']} is running. "
                "Make the host reachable, or stop that server."
            )


def _require_replacement(host: str, seen: Mapping[str, Member]) -> None:
    if all(other["storage"] == "clustered" for other in seen.values()):
        raise _Refused(
            f"{host} is unreachable, and there is no other host to replace it. Reinstall it, "
            "or add another host to the group ovn_central. To remove it without a replacement, "
            "run northbound.ovn.remove_member."
        )


def _keep_majority(servers: Iterable[Server], gone: Sequence[str]) -> None:
    """Refuse if the remaining servers would have no majority."""
    stay = [server for server in servers if server["sid"] not in gone]
    dead = [f"{server['sid']} at {server['address']}" for server in stay if not server["alive"]]
    if gone and len(stay) - len(dead) < quorum(len(stay)):
        raise _Refused(
            f"only {len(stay) - len(dead)} of the {len(stay)} remaining servers are running, "
            f"but {quorum(len(stay))} are needed to write. Start or remove these first: {', '.join(dead) or 'none'}."
        )


def _without(member: Member, gone: Sequence[str], bare: bool) -> dict[str, Any]:
    """The state of a member after these servers were removed. With `bare`, the host has no member any more."""
    if bare:
        return {
            **member,
            "storage": "none",
            "running": False,
            "status": None,
            "cid": None,
            "sid": None,
            "address": None,
        }
    status: Optional[Mapping[str, Any]] = member["status"]
    if status:
        status = {**status, "servers": [server for server in status["servers"] if server["sid"] not in gone]}
    return {**member, "status": status}


def _plan_next_deploy(
    operation: str,
    database: str,
    hosts: Sequence[str],
    staying: Mapping[str, str],
    after: Mapping[str, Member],
    result: dict[str, list[str]],
) -> None:
    """Plan the deployment that follows, so that its refusals are known before anything changes."""
    then = plan(database, "raft", staying, after)
    result["refusals"] += then["refusals"]
    joining = [host for host, action in then["actions"].items() if action["action"] == "join"]
    result["notes"] += [f"{database}: {host} leaves the cluster." for host in result["leave"]]
    result["notes"] += [f"{database}: the dead server {sid} is removed." for sid in result["remove"]]
    result["notes"] += [f"{database}: {host} joins the cluster at {staying[host]}." for host in joining]
    result["advice"] += [warning.text for warning in then["warnings"]]
    unnamed = [host for host in joining if host not in hosts]
    if unnamed and not (operation == "replace" and any(host not in after for host in hosts)):
        raise _Refused(
            f"{', '.join(unnamed)} would join as well. Add it first with northbound.ovn.add_member, "
            "or remove it from the group ovn_central. To replace an unreachable host by it, "
            "run northbound.ovn.replace_member."
        )


def restart(database: str, hosts: Sequence[str], seen: Mapping[str, Member]) -> dict[str, list[Any]]:
    """Plan the order in which the servers of these hosts restart, the leader or active server last.

    seen: what internal_ovsdb_member_info found on every host; empty for hosts that this run does not reach.
    """
    down = [host for host in dict.fromkeys([*hosts, *seen]) if not seen.get(host) or not seen[host]["running"]]
    if down:
        refusal = (
            f"{database}: no running server found on {', '.join(down)}. Start the server, or remove its member first."
        )
        return {"order": [], "refusals": [refusal]}
    statuses = {host: member["status"] for host, member in seen.items() if member["status"]}
    leaders = [host for host, status in statuses.items() if status["quorate"] and status["role"] == "leader"]
    refusals = list(_cluster_obstacles(database, statuses, leaders))
    order = []
    for host in sorted(hosts, key=lambda host: host in leaders or seen[host].get("replication") == "active"):
        order.append({"host": host, "name": database, "unit": seen[host]["unit"]})
        refusals += restart_obstacles(database, host, seen[host])
    return {"order": order, "refusals": refusals}


def _cluster_obstacles(database: str, statuses: Mapping[str, Any], leaders: Sequence[str]) -> Iterator[str]:
    """Yield why a cluster cannot spare a server: it has no leader, or a server is unreachable already."""
    if statuses and not leaders:
        yield f"{database}: none of {', '.join(statuses)} is a leader with a majority. Start the other servers first."
    for host in leaders:
        for server in statuses[host]["servers"]:
            if not server["alive"]:
                yield (
                    f"{database}: the server {server['sid']} at {server['address']} does not respond to the leader. "
                    "Start it, or remove it first."
                )


def restart_obstacles(database: str, host: str, member: Mapping[str, Any]) -> list[str]:
    """Return why a running server would not work after a restart."""
    obstacles = []
    if member.get("tls_problem"):
        obstacles.append(
            f"{database}: after a restart, the server on {host} would refuse all clients: {member['tls_problem']}. "
            "Run northbound.ovn.deploy first."
        )
    if member.get("file_state", "ok") != "ok":
        remedy = "Run northbound.ovn.backup now. Then stop this server, and follow the advice of northbound.ovn.health."
        obstacles.append(
            f"{database}: {member['file']} on {host} is {member['file_state']}, so a restart would lose data. {remedy}"
        )
    return obstacles
