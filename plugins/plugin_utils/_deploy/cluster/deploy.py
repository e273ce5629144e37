# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan which hosts create, join, keep or leave a database cluster, and which servers restart. Pure.

The plan follows from the database files and the running servers, never from a flag in the inventory. A host with a
member's file keeps it. A host without one joins the cluster of the other hosts. A cluster is created only if no host
has a member's file and every host was checked.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.problems import group_of
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import leads

# These sizes survive the loss of 0, 1 and 2 servers. An even number survives no more failures than the odd number below
# it.
_SIZES = (1, 3, 5)

_ALL_HOSTS = "Members are added and removed only when the run reaches all hosts of the cluster."


def plan(
    database: str,
    mode: str,
    addresses: Mapping[str, str],
    seen: Mapping[str, Mapping[str, Any]],
    leaving: Mapping[str, Mapping[str, Any]] | None = None,
    again: bool = False,
    outdated: Collection[str] = (),
    *,
    in_batches: bool = False,
) -> dict[str, Any]:
    """Plan the members of one database on all hosts.

    addresses: the Raft address of every host that should have a member, in the order of the inventory.
    seen: the result of internal_ovsdb_member_info for this database on each of these hosts that the run reaches.
    leaving: the same for the hosts that should no longer have a member.
    again: whether an earlier cluster is recreated, or the hosts are already an active server and its backup.
    outdated: the hosts whose server was started with other options than its settings have now.
    in_batches: whether `serial` splits the hosts into several batches.
    """
    result: dict[str, Any] = {
        "actions": {},
        "refusals": [],
        "warnings": [],
        "restart": [],
        "restart_first": [],
        "restart_last": [],
    }
    missing = [host for host in addresses if host not in seen]
    for host, member in {**seen, **(leaving or {})}.items():
        result["refusals"] += _contradictions(database, mode, host, member, addresses.get(host))
    if mode != "raft":
        _plan_standalone(database, mode, addresses, seen, result)
        full = [host for host, member in seen.items() if member["content"]]
        if len(full) > 1 and not again:
            result["refusals"].append(_content(database, full[1], seen[full[1]]))
    elif in_batches and _changes_members(seen, leaving or {}):
        result["refusals"].append(
            f"{database}: serial runs the hosts in several batches, but members are added and removed only when all "
            "hosts run together. Remove serial from this play: the role restarts one server at a time by itself."
        )
    else:
        _plan_raft(database, addresses, seen, missing, again, result)
        _find_unresponsive(database, seen, result)
        _plan_leave(database, addresses, seen, leaving or {}, missing, result)
    _plan_restarts(seen, outdated, result)
    return result


def _changes_members(seen: Mapping[str, Mapping[str, Any]], leaving: Mapping[str, Mapping[str, Any]]) -> bool:
    if any(member["storage"] not in ("clustered", "broken") for member in seen.values()):
        return True
    return any(member["storage"] == "clustered" for member in leaving.values())


def _replace(database: str, host: str) -> str:
    """How a host gets a new member."""
    if group_of(database) == "ovn_central":
        return f"Run northbound.ovn.replace_member with ovn_host={host}."
    return (
        f"Remove the server of {host} with ovsdb_cluster_member on another host, move its file away, "
        "and run northbound.ovn.interconnect."
    )


def _contradictions(database: str, mode: str, host: str, member: Mapping[str, Any], address: str | None) -> list[str]:
    file = member["file"]
    if member["storage"] == "broken":
        remedy = _replace(database, host) if mode == "raft" else "Restore it or move it away."
        return [f"{host}: {file} is damaged: {member['detail']}. {remedy}"]
    if member["storage"] == "none" and member["running"]:
        return [
            f"{host}: the server of {database} is running, but its file {file} is missing, "
            "so the data exists only in memory. Save it first, "
            f"with 'ovsdb-client backup unix:{member['socket']} {database}'."
        ]
    if member["storage"] == "clustered" and mode != "raft":
        return [
            f"{host}: ovn_databases_mode is {mode}, but {file} is a member of the Raft cluster {member['cid']}."
            " Set ovn_databases_mode to raft, or move the file away."
        ]
    if member["storage"] == "clustered" and address and member["address"] != address:
        return [
            f"{host}: the member {member['sid']} in {file} has the address {member['address']}, "
            f"but the inventory has {address}. Correct ovn_address or ovn_tls, or change the member. "
            "To switch between plain TCP and TLS, run northbound.ovn.convert. To change the address: "
            f"{_replace(database, host)}"
        ]
    return []


def _plan_standalone(
    database: str,
    mode: str,
    addresses: Mapping[str, str],
    seen: Mapping[str, Mapping[str, Any]],
    result: dict[str, Any],
) -> None:
    size, in_words = {"standalone": (1, "one host"), "active-backup": (2, "two hosts")}[mode]
    if len(addresses) != size:
        result["refusals"].append(
            f"ovn_databases_mode is {mode}, but the group {group_of(database)} has {len(addresses)} hosts"
            f" ({', '.join(addresses)}). Keep {in_words} in the group, "
            "or set ovn_databases_mode to raft."
        )
    for host, member in seen.items():
        result["actions"][host] = {"action": "create" if member["storage"] in ("none", "left") else "keep"}


def _plan_raft(
    database: str,
    addresses: Mapping[str, str],
    seen: Mapping[str, Mapping[str, Any]],
    missing: list[str],
    again: bool,
    result: dict[str, Any],
) -> None:
    clusters = _hosts_by_cluster(seen)
    if len(clusters) > 1:
        listed = "; ".join(f"{cid} on {', '.join(hosts)}" for cid, hosts in clusters.items())
        result["refusals"].append(
            f"{database}: the hosts are in {len(clusters)} different clusters: {listed}. Choose the cluster to keep, "
            "stop the servers of the others and move their files away, then run again: those hosts join the cluster."
        )
        return
    newcomers = [host for host, member in seen.items() if member["storage"] not in ("clustered", "broken")]
    for host in seen:
        result["actions"][host] = {"action": "keep"}
    if newcomers and missing:
        result["refusals"].append(_unreached(database, newcomers, missing, has_cluster=bool(clusters)))
        return
    _check_size(database, addresses, grown=bool(clusters) or again, changing=bool(newcomers), result=result)
    if clusters:
        cid, hosts = next(iter(clusters.items()))
        _join(database, cid, {host: seen[host] for host in hosts}, newcomers, addresses, seen, result)
    elif newcomers:
        _create(database, newcomers, addresses, seen, result)


def _hosts_by_cluster(seen: Mapping[str, Mapping[str, Any]]) -> dict[str, list[str]]:
    clusters: dict[str, list[str]] = {}
    for host, member in seen.items():
        if member["storage"] == "clustered" and member["cid"]:
            clusters.setdefault(member["cid"], []).append(host)
    return clusters


def _unreached(database: str, newcomers: list[str], missing: list[str], has_cluster: bool) -> str:
    action = "join" if has_cluster else "create"
    verb = "is" if len(missing) == 1 else "are"
    return (
        f"{database}: {', '.join(newcomers)} would {action} a cluster, but {', '.join(missing)} {verb} not reached by "
        f"this run (--limit, or unreachable). {_ALL_HOSTS} "
        f"Run without --limit and with every host up, or remove the lost host from the group {group_of(database)}."
    )


def _quorate_statuses(members: Mapping[str, Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    """The cluster status of each member that is in contact with a majority."""
    return [member["status"] for member in members.values() if member["status"] and member["status"]["quorate"]]


def _find_unresponsive(database: str, seen: Mapping[str, Mapping[str, Any]], result: dict[str, Any]) -> None:
    """Find running servers that no longer respond to their leader.

    After a full disk a server still receives messages, but sends none.
    """
    leaders = [status for status in _quorate_statuses(seen) if status.get("role") == "leader"]
    if not leaders:
        return
    silent = [server["sid"] for server in leaders[0]["servers"] if server["alive"] is False]
    for host, member in seen.items():
        if member["running"] and member["storage"] == "clustered" and member["sid"][:4] in silent:
            result["restart"].append(host)
            result["warnings"].append(
                Diagnostic(
                    "server_unresponsive",
                    database,
                    f"the server on {host} is running, but does not respond to its leader. It will be restarted.",
                )
            )


def _plan_restarts(seen: Mapping[str, Mapping[str, Any]], outdated: Collection[str], result: dict[str, Any]) -> None:
    """List the running servers that keep their database and need a restart.

    Leaders are last, so that the leadership moves to a server that stays up.
    """
    for host, member in seen.items():
        keeps = result["actions"].get(host) == {"action": "keep"}
        if keeps and member["running"] and (host in outdated or host in result["restart"] or member.get("failed")):
            result["restart_last" if leads(member) else "restart_first"].append(host)


def _check_size(
    database: str, addresses: Mapping[str, str], *, grown: bool, changing: bool, result: dict[str, Any]
) -> None:
    count = len(addresses)
    if count in _SIZES:
        return
    if not count:
        everyone = f"every host of the group {group_of(database)} has ovn_databases_state=absent"
        result["refusals"].append(
            f"{database}: {everyone}. At least one must keep the database. "
            "northbound.ovn.remove removes OVN from all hosts."
        )
        return
    members = f"{count} members ({', '.join(addresses)}) in the group {group_of(database)}"
    if count > max(_SIZES):
        if changing:
            result["refusals"].append(f"{database}: {members}: every write waits for a majority. Use 1, 3 or 5.")
        return
    even = Diagnostic(
        "even_cluster_size",
        database,
        f"{members}: an even number survives no more failures than {count - 1}.",
        f"Use {count - 1} or {count + 1}.",
    )
    if grown:  # a cluster that grows from one to three members, or from three to five, has an even number on the way
        result["warnings"].append(even)
    else:
        result["refusals"].append(even.text)


def _join(
    database: str,
    cid: str,
    members: Mapping[str, Mapping[str, Any]],
    newcomers: list[str],
    addresses: Mapping[str, str],
    seen: Mapping[str, Mapping[str, Any]],
    result: dict[str, Any],
) -> None:
    if not newcomers:
        return
    statuses = _quorate_statuses(members)
    if not statuses:
        result["refusals"].append(
            f"{database}: {', '.join(newcomers)} cannot join: no member ({', '.join(members)}) has a quorum."
            f" Start the members' servers first. 'ovs-appctl -t {next(iter(members.values()))['control']} "
            f"cluster/status {database}' on each host shows which member is missing."
        )
        return
    servers = statuses[0]["servers"]
    for host in newcomers:
        ghosts = [server["sid"] for server in servers if server["address"] == addresses[host]]
        if ghosts:
            result["refusals"].append(
                f"{database}: the cluster still has a server {ghosts[0]} at {addresses[host]}, "
                f"but {host} has lost that member's file. If the host joined again, the old server would still count "
                f"for the quorum. If the old file will not come back: {_replace(database, host)}"
            )
        elif seen[host]["content"]:
            result["refusals"].append(_content(database, host, seen[host]))
        result["actions"][host] = {
            "action": "join",
            "cid": cid,
            "remotes": [server["address"] for server in servers],
        }


def _create(
    database: str,
    newcomers: list[str],
    addresses: Mapping[str, str],
    seen: Mapping[str, Mapping[str, Any]],
    result: dict[str, Any],
) -> None:
    # The first host of the inventory creates the cluster, unless another one has a standalone database: its content is
    # kept.
    in_order = [host for host in addresses if host in newcomers]
    standalone = [host for host in in_order if seen[host]["storage"] == "standalone"]
    with_content = [host for host in newcomers if seen[host]["content"]]
    creator = (with_content or standalone or in_order)[0]
    for host in newcomers:
        if host == creator:
            result["actions"][host] = {"action": "create"}
            continue
        result["actions"][host] = {"action": "join", "cid": None, "remotes": [addresses[creator]]}
        if host in with_content:
            result["refusals"].append(_content(database, host, seen[host]))


def _content(database: str, host: str, member: Mapping[str, Any]) -> str:
    return (
        f"{host}: {member['file']} is a standalone {database} with data that the cluster would not get when the host "
        "joins. Save what you need from it and move it away, then run again."
    )


def _plan_leave(
    database: str,
    addresses: Mapping[str, str],
    seen: Mapping[str, Mapping[str, Any]],
    leaving: Mapping[str, Mapping[str, Any]],
    missing: list[str],
    result: dict[str, Any],
) -> None:
    for host, member in leaving.items():
        if member["storage"] != "clustered":
            result["actions"][host] = {"action": "retire"}
            continue
        result["actions"][host] = {"action": "leave"}
        if missing:
            result["refusals"].append(
                f"{database}: {host} would leave the cluster, but this run does not reach {', '.join(missing)}. "
                f"{_ALL_HOSTS}"
            )
        elif not (member["status"] and member["status"]["quorate"]):
            result["refusals"].append(
                f"{database}: {host} cannot leave: its server has no quorum. Start the other members' servers first."
            )
        elif any(seen[other]["storage"] != "clustered" for other in addresses):
            result["refusals"].append(
                f"{database}: {host} would leave while other hosts join. Let them join first: "
                "run without ovn_databases_state=absent, then set it again."
            )
