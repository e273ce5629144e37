# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parse the output of `ovs-appctl cluster/status`. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ..._base.addresses import canonical_remote

_FIELDS = {
    "Cluster ID": "cid",
    "Server ID": "sid",
    "Address": "address",
    "Status": "status",
    "Role": "role",
    "Term": "term",
    "Leader": "leader",
    "Last Election won": "won",
    "Election timer": "election_timer",
    "Log": "log",
    "Entries not yet committed": "not_committed",
    "Entries not yet applied": "not_applied",
    "Connections": "connections",
    "Disconnections": "disconnections",
}
# The number comes first, as in "5589 ms ago" and "1000 (changing to 2000)".
_NUMBERS = ("term", "won", "election_timer", "not_committed", "not_applied", "disconnections")
_CHANGING = re.compile(r"changing to (\d+)")
_UUID = re.compile(r"\(([0-9a-f-]{36})\)")
_SERVER = re.compile(r"^ {4}(?P<sid>[0-9a-f]{4}) \([0-9a-f]{4} at (?P<address>\S+)\)(?P<self> \(self\))?(?P<rest>.*)")
_SILENT = re.compile(r" last msg (\d+) ms ago")


def parse_status(text: str) -> dict[str, Any]:
    """Parse the output of cluster/status. It names each server by the first four digits of its server id."""
    status: dict[str, Any] = {"servers": []}
    for line in text.splitlines():
        server = _SERVER.match(line)
        label, separator, value = line.partition(": ")
        if server:
            status["servers"].append(_parse_server(server))
        elif separator and label in _FIELDS:
            key = _FIELDS[label]
            if key == "election_timer":
                changing = _CHANGING.search(value)
                status["election_timer_next"] = int(changing[1]) if changing else None
            status[key] = _parse_value(key, value)
    if gave_up(status):  # after a disk error a server still reports its last role
        status["role"] = None
    status["quorate"] = status.get("status") == "cluster member" and status.get("leader", "unknown") != "unknown"
    connections = status.pop("connections", "").split()
    status["incoming"] = [entry.removeprefix("<-") for entry in connections if entry.startswith("<-")]
    leader_for_ms = status.pop("won", 0)
    for row in status["servers"]:
        row["alive"] = _alive(status, row, connections, leader_for_ms)
    return status


def _parse_server(line: re.Match[str]) -> dict[str, Any]:
    silent = _SILENT.search(line["rest"])
    return {
        "sid": line["sid"],
        "address": canonical_remote(line["address"]),
        "self": bool(line["self"]),
        "silent_ms": int(silent[1]) if silent else None,
    }


def _parse_value(key: str, text: str) -> str | int:
    if key in _NUMBERS:
        return int(text.split()[0])
    if key == "address":
        return canonical_remote(text.strip())
    if key in ("cid", "sid"):
        uuid = _UUID.search(text)
        if uuid:
            return uuid[1]
    return text.strip()


def parse_sync(text: str) -> str:
    """Parse the output of ovsdb-server/sync-status into `active`, `replicating` or `disconnected`.

    Newer releases describe each of the server's databases, older ones all together.
    """
    states = set(re.findall(r"^state: (\w+)", text, re.M))
    if states == {"active"}:
        return "active"
    return "replicating" if text.count("\nreplicating: ") == text.count("state: ") else "disconnected"


def _alive(status: dict[str, Any], server: dict[str, Any], connections: list[str], leader_for_ms: int) -> bool | None:
    """Whether a server is running, as far as this member can tell; None if it cannot tell.

    In `connections`, `->SID` is outgoing, `<-SID` is incoming, and `(->SID)` is not established.
    """
    if server["self"]:
        return True
    if status.get("role") == "leader":
        return _alive_for_leader(status, server, connections, leader_for_ms)
    return _alive_for_follower(status, server, connections)


def _alive_for_leader(
    status: dict[str, Any], server: dict[str, Any], connections: list[str], leader_for_ms: int
) -> bool | None:
    """A leader receives messages from every running server three times within an election timer."""
    timer = status.get("election_timer", 0)
    if _is_replaced(status, server, leader_for_ms):
        return False
    if server["silent_ms"] is not None and server["silent_ms"] <= timer:
        if f"(->{server['sid']})" in connections:  # it has just stopped, or is about to reconnect
            return None
        return True
    if leader_for_ms > timer:
        return False
    return None


def _alive_for_follower(status: dict[str, Any], server: dict[str, Any], connections: list[str]) -> bool | None:
    """A follower receives messages only from the leader; of the other servers it knows the connections."""
    sid = server["sid"]
    if sid == status.get("leader") or f"<-{sid}" in connections:
        return True
    if _others_at_address(status, server):  # a connection does not tell which of them is running
        return None
    if f"->{sid}" in connections:
        return True
    # "->0000" is a connection to a server that has not identified itself yet.
    if "->0000" in connections and f"(->{sid})" not in connections:
        return None
    return False


def _others_at_address(status: dict[str, Any], server: dict[str, Any]) -> list[dict[str, Any]]:
    return [
        other for other in status["servers"] if other["address"] == server["address"] and other["sid"] != server["sid"]
    ]


def _is_replaced(status: dict[str, Any], server: dict[str, Any], leader_for_ms: int) -> bool:
    """Whether another server at the same address has sent messages since. Only one server can listen there.

    Only messages since this member became the leader count, because from then on it receives messages from all servers.
    """
    for other in _others_at_address(status, server):
        if other["silent_ms"] is None or other["silent_ms"] >= leader_for_ms:
            continue
        if server["silent_ms"] is None or other["silent_ms"] < server["silent_ms"]:
            return True
    return False


def leads(member: Mapping[str, Any]) -> bool:
    """Whether a server is the leader of its cluster, or the active one of a pair.

    Takes a result of internal_ovsdb_member_info or ovsdb_cluster_info.
    """
    return member.get("replication") == "active" or (member["status"] or {}).get("role") == "leader"


def gave_up(status: Mapping[str, Any] | None) -> bool:
    """Whether the server stopped taking part after a disk error. It needs a restart."""
    return bool(status and status.get("status") == "failed")


def ghosts(status: Mapping[str, Any]) -> list[str]:
    """The servers at whose address another server is running.

    A member that lost its file and joined again leaves one behind.
    """
    living = {server["address"] for server in status["servers"] if server["alive"]}
    return [server["sid"] for server in status["servers"] if not server["alive"] and server["address"] in living]


def quorum(servers: int) -> int:
    """How many servers are a majority."""
    return servers // 2 + 1
