# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan from which member a cluster without a majority is recreated. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import quorum

from .deploy import plan

Member = Mapping[str, Any]


def serves(member: Member) -> bool:
    """Whether clients can read and write through this member."""
    if member["status"]:
        return bool(member["status"]["quorate"])
    return bool(
        member["running"]
        and member["storage"] in ("standalone", "none")
        and member.get("replication") != "disconnected"
    )


def recover(
    database: str, mode: str, hosts: Iterable[str], seen: Mapping[str, Member], lost: Iterable[str]
) -> dict[str, Any]:
    """Find the member with the newest log, if the cluster has lost its majority.

    hosts: those that should have a member, without the lost ones.
    seen: what internal_ovsdb_member_info found on each of them that this run reaches, with their logs.
    lost: the hosts whose data is lost for good.
    """
    result: dict[str, Any] = {"source": None, "refusals": [], "notes": []}
    members = {host: member for host, member in seen.items() if member["storage"] == "clustered" and member["cid"]}
    known = len(seen) + len(list(lost))
    serving = [host for host, member in seen.items() if serves(member)]
    if serving and _majority_runs(seen, known):
        _keep_running(database, seen, serving, result)
        return result
    if not members:
        if any(member["storage"] == "standalone" for member in seen.values()):
            result["notes"].append(f"{database}: the cluster will be created from the existing standalone database.")
        else:
            result["refusals"].append(
                f"{database}: no database file is left on {', '.join(seen)}. "
                "Restore a backup with northbound.ovn.restore."
            )
        return result
    refusal = refuse_unreachable(database, hosts, seen) or _may_have_majority(database, members, known)
    if refusal:
        result["refusals"].append(refusal)
        return result
    source = max(members, key=lambda host: (members[host]["log"]["term"], members[host]["log"]["index"]))
    result["notes"].append(_recreation_note(database, members, source))
    result["refusals"] += refuse_next_deploy(database, mode, hosts, seen, source)
    if not result["refusals"]:
        result["source"] = {"host": source, "contents": members[source]["file"]}
    return result


def _recreation_note(database: str, members: Mapping[str, Member], source: str) -> str:
    logs = []
    for host, member in members.items():
        logs.append(f"{host} up to entry {member['log']['index']} of term {member['log']['term']}")
    return (
        f"{database}: fewer than a majority of the {_size(members)} servers are left. "
        f"The cluster will be recreated from the data of {source}. Logs: {', '.join(logs)}."
    )


def _majority_runs(seen: Mapping[str, Member], known: int) -> bool:
    """Whether enough servers are running. A member notices the loss of the others only after an election timer."""
    statuses = [member["status"] for member in seen.values() if member["status"]]
    size = max((len(status["servers"]) for status in statuses), default=0)
    if not size:
        return True
    outside_inventory = max(0, size - known)
    return len(statuses) + outside_inventory >= quorum(size)


def _keep_running(database: str, seen: Mapping[str, Member], serving: list[str], result: dict[str, Any]) -> None:
    """Leave a cluster with a majority as it is. Refuse if it has dead servers, since other playbooks repair that."""
    statuses = [seen[host]["status"] for host in serving if seen[host]["status"]]
    statuses.sort(key=lambda status: status.get("role") != "leader")  # the leader knows best
    servers = statuses[0]["servers"] if statuses else []
    dead = [f"{server['sid']} at {server['address']}" for server in servers if server["alive"] is False]
    if dead:
        result["refusals"].append(
            f"{database}: a majority is running ({', '.join(serving)}), so there is nothing to recover. "
            f"Start the dead server {', '.join(dead)}, or run northbound.ovn.replace_member for its host."
        )
    else:
        result["notes"].append(f"{database}: running on {', '.join(serving)}, and stays unchanged.")


def _may_have_majority(database: str, members: Mapping[str, Member], known: int) -> Optional[str]:
    """Why the cluster may still have a majority, or regain it."""
    stopped = [host for host, member in members.items() if not member["running"]]
    if stopped:
        return (
            f"{database}: {', '.join(stopped)} has a member's file, but its server is not running. Start it first; "
            "the cluster may regain its majority."
        )
    size = _size(members)
    needed = quorum(size)
    if len(members) >= needed:
        return (
            f"{database}: the servers on {', '.join(members)} are running, a majority of {size}. "
            "They elect a leader once they reach each other's Raft ports. Check the firewall."
        )
    if size - known >= needed:
        return (
            f"{database}: the cluster has {size} servers, and the group ovn_central {known} hosts. "
            "The other servers may be a running majority. Add their hosts to the group, "
            "and set ovn_host to those that are lost."
        )
    return None


def refuse_unreachable(database: str, hosts: Iterable[str], seen: Mapping[str, Member]) -> Optional[str]:
    """Why a cluster must not be recreated while a host is unreachable."""
    missing = [host for host in hosts if host not in seen]
    if not missing:
        return None
    return (
        f"{database}: this run does not reach {', '.join(missing)}. A host that comes back would continue with the "
        f"old cluster. If it is lost for good, set ovn_host={','.join(missing)}, "
        "and never start it again with its old files."
    )


def _size(members: Mapping[str, Member]) -> int:
    """The number of servers in the cluster, from the status of its members."""
    return max(len(member["status"]["servers"]) if member["status"] else 1 for member in members.values())


def refuse_next_deploy(
    database: str, mode: str, hosts: Iterable[str], seen: Mapping[str, Member], source: Optional[str]
) -> list[str]:
    """The refusals of the deployment that follows, when one host has a standalone database and the others have none."""
    gone = {"storage": "none", "running": False, "status": None, "cid": None, "address": None, "content": False}
    after = {
        host: {**member, **gone, "storage": "standalone" if host == source else "none"} for host, member in seen.items()
    }
    refusals: list[str] = plan(database, mode, {host: host for host in hosts}, after, again=True)["refusals"]
    return refusals
