# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parse the output of `ovs-appctl cluster/status`. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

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
    found: dict[str, Any] = {"servers": []}
    for line in text.splitlines():
        server = _SERVER.match(line)
        if server:
            silent = _SILENT.search(server["rest"])
            row = {"sid": server["sid"], "address": server["address"], "self": bool(server["self"])}
            found["servers"].append({**row, "silent_ms": int(silent[1]) if silent else None})
            continue
        label, separator, value = line.partition(": ")
        if not separator or label not in _FIELDS:
            continue
        key = _FIELDS[label]
        uuid = _UUID.search(value) if key in ("cid", "sid") else None
        if key == "election_timer":
            changing = _CHANGING.search(value)
            found["election_timer_next"] = int(changing[1]) if changing else None
        found[key] = uuid[1] if uuid else int(value.split()[0]) if key in _NUMBERS else value.strip()
    if found.get("status") == "failed":  # After a disk error a server still reports its last role.
        found["role"] = None
    found["quorate"] = found.get("status") == "cluster member" and found.get("leader", "unknown") != "unknown"
    connections = found.pop("connections", "").split()
    won = found.pop("won", None)
    for server in found["servers"]:
        server["alive"] = _alive(found, server, connections, won)
    return found


def parse_sync(text: str) -> str:
    """Parse the output of ovsdb-server/sync-status: whether the server is active, replicates the active server, or has
    no contact with it.

    Newer releases describe each of the server's databases, older ones all together.
    """
    states = set(re.findall(r"^state: (\w+)", text, re.M))
    if states == {"active"}:
        return "active"
    return "replicating" if text.count("\nreplicating: ") == text.count("state: ") else "disconnected"


def _alive(status: dict[str, Any], server: dict[str, Any], connections: list[str], won: int | None) -> bool | None:
    """Whether a server is running, as far as this member can tell; None if it cannot tell.

    A leader receives messages from every running server three times within an election timer. A follower receives them
    only from the leader; of the other servers it knows the connections. If two servers have the same address,
    connections do not tell which of them is running.
    """
    sid, timer = server["sid"], status.get("election_timer", 0)
    if server["self"]:
        return True
    if status.get("role") == "leader":
        if _succeeded(status, server, won or 0):
            return False
        if server["silent_ms"] is not None and server["silent_ms"] <= timer:
            # A server without a connection has just stopped, or is about to reconnect.
            return None if f"(->{sid})" in connections else True
        return False if (won or 0) > timer else None
    if sid == status.get("leader") or f"<-{sid}" in connections:
        return True
    if any(other["address"] == server["address"] and other["sid"] != sid for other in status["servers"]):
        return None
    # "->0000" is a connection to a server that has not identified itself yet.
    return (
        True
        if f"->{sid}" in connections
        else False
        if f"(->{sid})" in connections or "->0000" not in connections
        else None
    )


def _succeeded(status: dict[str, Any], server: dict[str, Any], won: int) -> bool:
    """Whether another server at the same address has sent messages since. Only one server can listen there.

    Only messages since this member became the leader count, because from then on it receives messages from all servers.
    """
    silent = server["silent_ms"]
    later = [
        other["silent_ms"]
        for other in status["servers"]
        if other["address"] == server["address"] and other["sid"] != server["sid"]
    ]
    return any(other is not None and other < won and (silent is None or other < silent) for other in later)


def leads(member: Mapping[str, Any]) -> bool:
    """Whether a server is the leader of its cluster, or the active one of a pair.

    Takes a result of ovsdb_member_info or ovsdb_cluster_info.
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
