# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of the member on this host, from its file and its server."""

from __future__ import annotations

import os
import time
from typing import Any, Optional

from ..._base.addresses import canonical_remote
from ..._base.program.run import Run
from ..._base.time_limit import wait_until
from ..._base.untrusted_files import read_process, read_text
from .member import CLUSTERED, DAMAGED, STANDALONE, Database, damage, run_tool
from .server import replication
from .status import gave_up, parse_status


def observe(run: Run, db: Database) -> dict[str, Any]:
    """Read the state of the member on this host, from its file and its running server."""
    member: dict[str, Any] = {
        "database": db.name,
        "file": db.file,
        "socket": db.socket,
        "control": db.control,
        "storage": "none",
        "detail": "",
        "cid": None,
        "sid": None,
        "address": None,
        "content": False,
        "running": False,
        "failed": False,
        "unit": None,
        "status": None,
        "replication": None,
    }
    gone = _ask_server(run, db, member)
    if not os.path.exists(db.file):
        return member
    code, dummy, error = run(["ovsdb-tool", "db-is-clustered", db.file])
    if code == CLUSTERED:
        member["storage"] = "clustered"
        _read_clustered(run, db, member, gone)
    elif code == STANDALONE:
        member["storage"] = "standalone"
        member["content"] = _has_content(run, db)
        member["replication"] = replication(run, db) if member["running"] else None
    else:
        _break(db, member, error)
    return member


def _break(db: Database, member: dict[str, Any], error: str) -> None:
    """Record why no server can open the file."""
    member.update(storage="broken", detail=damage(db, error))


def _unit(db: Database) -> Optional[str]:
    """The systemd unit that runs the server.

    The user of the server can write its pid file, and must not name a service of others with it.
    """
    try:
        process = read_process(int(read_text(f"{db.run_directory}/{db.stem}_db.pid")))
    except (OSError, ValueError):
        return None
    serves = any(word.endswith(f"/{db.stem}_db.ctl") for word in process.argv)
    return process.unit if serves and process.unit and "ovn" in process.unit else None


def _ask_server(run: Run, db: Database, member: dict[str, Any]) -> bool:
    """Add the state of the running server to `member`. Return whether it runs without a cluster."""
    if not os.path.exists(db.control):
        return False
    member["unit"] = _unit(db)
    code, out, error = run(["ovs-appctl", "-T", "10", "-t", db.control, "cluster/status", db.name])
    if code == 0:
        member.update(running=True, status=parse_status(out))
        return False
    # A standalone server has no such command. A server whose member has left, or failed during an election, does not
    # know the cluster.
    member["running"] = "server returned an error" in error
    return bool(member["running"])


def _read_clustered(run: Run, db: Database, member: dict[str, Any], gone: bool) -> None:
    member["sid"] = run_tool(run, ["ovsdb-tool", "db-sid", db.file])
    member["address"] = canonical_remote(run_tool(run, ["ovsdb-tool", "db-local-address", db.file]))
    # A server that is still joining does not know its cluster yet.
    code, out, dummy = run(["ovsdb-tool", "db-cid", db.file])
    member["cid"] = out.strip() if code == 0 else None
    gone = gone or gave_up(member["status"])
    # After a full disk a server may keep running with a damaged file, and commits nothing.
    if member["running"] and not gone and not member["status"]["not_committed"]:
        return
    out, error = run(["ovsdb-tool", "check-cluster", db.file])[1:]
    if "left the cluster" in out + error:
        member["storage"] = "left"
    elif DAMAGED.search(error):
        _break(db, member, error)
    else:
        member["failed"] = gone


def _has_content(run: Run, db: Database) -> bool:
    for table in db.content:
        query = f'["{db.name}",{{"op":"select","table":"{table}","where":[],"columns":["_uuid"]}}]'
        if '"_uuid"' in run_tool(run, ["ovsdb-tool", "query", db.file, query]):
            return True
    return False


def settle(run: Run, db: Database, servers: int, timeout: float) -> dict[str, Any]:
    """Wait until the member is in a cluster of this many servers with a leader, or until the timeout.

    If `servers` is 0, a running server is enough. Returns the state of the member.
    """
    deadline = time.monotonic() + timeout
    return wait_until(lambda: observe(run, db), deadline, 0.5, lambda member: _is_settled(member, servers))


def _is_settled(member: dict[str, Any], servers: int) -> bool:
    if not servers:
        return bool(member["running"])
    status = member["status"]
    return bool(status and status["quorate"] and len(status["servers"]) == servers and not status["not_committed"])
