# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe the database server of this host, and compare it with other members."""

from __future__ import annotations

import os
import re
import time
from typing import Any

from ..._base.errors import InvalidValue, NameNotResolved
from ..._base.ovsdb.remotes import servers_of
from ..._base.ovsdb.resolver import host_name_in, split_remotes
from ..._base.program.run import Run
from ..ovs import liveness
from .member import (
    ClusterError,
    Database,
    database,
    file_state,
)
from .problems import (
    member_differences,
    member_problems,
)
from .server import (
    appctl,
    ask_server,
    compare_schema,
    member_status,
    replication,
    served_schema,
)
from .status import gave_up, ghosts, parse_status


def look(run: Run, db: Database, params: dict[str, Any]) -> dict[str, Any]:
    """The state that the server on this host reports."""
    server = ask_server(run, f"unix:{db.socket}", db.name, params["timeout"])
    status = ask_status(run, db) if server["model"] == "clustered" else None
    sessions = re.search(r"\bsessions:(\d+)", appctl(run, db, "memory/show"))
    file = params["schema"] or (db.schema if os.path.exists(db.schema) else None)
    return {
        "running": True,
        "model": server["model"],
        "role": status["role"] if status else None,
        "replication": replication(run, db) if server["model"] == "standalone" else None,
        "connected": server["connected"],
        "cid": server["cid"],
        "sid": server["sid"],
        "storage": appctl(run, db, "ovsdb-server/get-db-storage-status", db.name).partition("status: ")[2],
        "clients": int(sessions[1]) if sessions else 0,
        "ghosts": ghosts(status) if status else [],
        "schema": compare_schema(run, db, file, params["timeout"]),
        "status": status,
    }


def ask_status(run: Run, db: Database) -> dict[str, Any]:
    """The cluster status of this member. A member that failed during an election no longer knows its cluster."""
    try:
        return member_status(run, db)
    except ClusterError as error:
        if "unknown cluster" not in str(error):
            raise
        return parse_status("Status: failed")


def gather(run: Run, db: Database, params: dict[str, Any]) -> dict[str, dict[str, Any]]:
    """The state that each member reports, or why it cannot be read."""
    tls = []
    for option, flag in (("private_key", "-p"), ("certificate", "-c"), ("ca_cert", "-C")):
        if params[option]:
            tls += [flag, params[option]]
    members = {}
    remotes, _cluster_ids = split_remotes(",".join(params["remotes"]))
    for remote in remotes:
        member: dict[str, Any] = dict.fromkeys(
            ("error", "connected", "leader", "cid", "sid", "index", "schema_version")
        )
        try:
            target, answer = _ask_any_address(run, remote, db.name, params["timeout"], tls)
            member.update((key, answer[key]) for key in ("connected", "leader", "cid", "sid", "index"))
            member["schema_version"] = served_schema(run, target, db.name, params["timeout"], tls)["version"]
        except (ClusterError, NameNotResolved) as error:
            member["error"] = str(error)
        members[remote] = member
    return members


def _ask_any_address(run: Run, remote: str, name: str, timeout: int, tls: list[str]) -> tuple[str, dict[str, Any]]:
    """Return the remote at which a member responds, and its state. ovsdb-client tries only one address of a name."""
    if not host_name_in(remote):
        return remote, ask_server(run, remote, name, timeout, tls)
    deadline = time.monotonic() + timeout
    targets = [server.numeric for server in servers_of(remote, deadline)]
    if remote.startswith("ssl:"):
        targets.insert(0, remote)  # a proxy can need the name in the handshake (SNI)
    reasons = []
    for tried, target in enumerate(targets):
        share = (deadline - time.monotonic()) / (len(targets) - tried)
        try:
            return target, ask_server(run, target, name, max(round(share), 1), tls)
        except ClusterError as error:
            reasons.append(str(error))
    raise ClusterError("; ".join(reasons))


def describe_server(run: Run, params: dict[str, Any]) -> dict[str, Any]:
    """Return the result of ovsdb_cluster_info for its options."""
    db = database(params["database"], params["data_directory"], params["run_directory"])
    if params["schema"] and not os.path.exists(params["schema"]):
        raise InvalidValue(f"the file {params['schema']} does not exist", option="schema")
    cluster: dict[str, Any]
    alive = liveness.at_socket(run, f"{db.run_directory}/{db.stem}_db.pid", db.control, params["timeout"])
    try:
        if alive.fault not in ("", liveness.STOPPED):
            raise ClusterError(f"{db.name}: the server at unix:{db.socket} does not respond. {alive.text}")
        cluster = look(run, db, params)
        problems = member_problems(db.name, cluster)
    except ClusterError as error:
        cluster = {"running": False, "status": None}
        problems = [str(error)]
    file = None
    suspect = not os.path.exists(db.file) if cluster["running"] else alive.fault == liveness.STOPPED
    if suspect or gave_up(cluster["status"]) or params["check_file"]:
        file, damage = file_state(run, db)
        if damage:
            problems.append(
                f"{db.name}: {db.file} is damaged: {damage}. Run northbound.ovn.replace_member, "
                "or restore a standalone database."
            )
    members = gather(run, db, params)
    problems += member_differences(db.name, cluster["status"], members)
    result: dict[str, Any] = {"changed": False, "cluster": cluster, "members": members, "problems": problems}
    result.update(fault=None if cluster["running"] else alive.fault or liveness.FROZEN, file=file)
    if problems:
        result["msg"] = " ".join(problems)
    return result
