# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ask the server of a database with ovsdb-client and ovs-appctl."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any, Optional

from ..._base.program.run import Run
from .member import DATABASES, ClusterError, Database, patient, run_tool
from .status import parse_status, parse_sync

# The options that all modules for database servers have.
SERVER_SPEC: dict[str, Any] = {
    "database": {"type": "str", "choices": list(DATABASES), "required": True},
    "run_directory": {"type": "path", "default": "/var/run/ovn"},
}
_COLUMNS = ("model", "connected", "leader", "cid", "sid", "index")


def ask_server(run: Run, remote: str, name: str, timeout: int, tls: Sequence[str] = ()) -> dict[str, Any]:
    """The state of a database from the server's database _Server."""
    select = {"op": "select", "table": "Database", "where": [["name", "==", name]], "columns": list(_COLUMNS)}
    command = [
        "ovsdb-client",
        "-t",
        str(timeout),
        "--no-leader-only",
        *tls,
        "query",
        remote,
        json.dumps(["_Server", select]),
    ]
    code, out, error = patient(run)(command)
    if code != 0:
        raise ClusterError(f"{name}: the server at {remote} does not respond: {_last(error)}")
    rows = json.loads(out)[0].get("rows")
    if not rows:
        raise ClusterError(f"{name}: the server at {remote} does not have this database.")
    return {column: _plain(rows[0][column]) for column in _COLUMNS}


def served_schema(run: Run, remote: str, name: str, timeout: int, tls: Sequence[str] = ()) -> dict[str, Any]:
    """The current schema of a database.

    After the conversion of a standalone database, _Server still has the old one.
    """
    answer = run_tool(
        patient(run), ["ovsdb-client", "-t", str(timeout), "--no-leader-only", *tls, "get-schema", remote, name]
    )
    schema: dict[str, Any] = json.loads(answer)
    return schema


def appctl(run: Run, db: Database, *command: str) -> str:
    """Run an ovs-appctl command on the server, and return its output."""
    return run_tool(run, ["ovs-appctl", "-T", "10", "-t", db.control, *command])


def member_status(run: Run, db: Database) -> dict[str, Any]:
    """The cluster status of the server. Fails if the server is not a member of a cluster."""
    code, out, error = run(["ovs-appctl", "-T", "10", "-t", db.control, "cluster/status", db.name])
    if code == 0:
        return parse_status(out)
    if "server returned an error" in error:
        raise ClusterError(
            f"{db.name}: the server on this host is not a member of a cluster: "
            f"{out.strip() or 'the database is not clustered'}."
        )
    raise ClusterError(
        f"{db.name}: the server on this host does not respond at {db.control}: {_last(error)}. Start it first."
    )


def replication(run: Run, db: Database) -> str:
    """Whether the server of a standalone database is active or a backup."""
    return parse_sync(run_tool(run, ["ovs-appctl", "-T", "10", "-t", db.control, "ovsdb-server/sync-status"]))


def compare_schema(run: Run, db: Database, file: Optional[str], timeout: int) -> dict[str, Any]:
    """The schema version of a database and of a schema file, and whether they differ."""
    version = served_schema(run, f"unix:{db.socket}", db.name, timeout)["version"]
    found: dict[str, Any] = {"version": version, "file": file, "wanted": None, "needs_conversion": False}
    if file:
        found["wanted"] = run_tool(run, ["ovsdb-tool", "schema-version", file])
        answer = run_tool(
            patient(run),
            ["ovsdb-client", "-t", str(timeout), "--no-leader-only", "needs-conversion", f"unix:{db.socket}", file],
        )
        found["needs_conversion"] = answer.splitlines()[-1] == "yes"
    return found


def _plain(value: Any) -> Any:
    """The value of a column with at most one value, without the type that OVSDB adds."""
    if isinstance(value, list):
        return value[1] if value[0] == "uuid" else None
    return value


def _last(error: str) -> str:
    """The last line of an error output, without the time and number that ovsdb-client adds."""
    lines = error.strip().splitlines() or ["no reason given"]
    return lines[-1].rpartition("|")[2]
