# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The listeners of a database server, in its database Local_Config.

A listener with an RBAC role needs a row in a table Connection. In a clustered database that table is the same on all
servers, so it cannot hold the address of one server. For this purpose ovsdb-server has Local_Config
(ovsdb.local-config(5)), a standalone database on each host.

The published schema of Local_Config has no table RBAC_Role, and a database without this table grants every role full
access: a chassis could create a listener without a role. The schema here has the table, which stays empty, so roles get
no access.
"""

from __future__ import annotations

import errno
import json
import os
import socket
import tempfile
from collections.abc import Iterable, Mapping
from typing import Any, Optional

from ..._base.program.run import Run
from ..ovs import json_rpc
from .member import ClusterError, Database, patient, run_tool

_STRINGS = {"type": {"key": "string", "value": "string", "min": 0, "max": "unlimited"}}
_SCHEMA = {
    "name": "Local_Config",
    "version": "1.0.0",
    "tables": {
        "Config": {
            "columns": {
                "connections": {
                    "type": {"key": {"type": "uuid", "refTable": "Connection"}, "min": 0, "max": "unlimited"}
                }
            },
            "maxRows": 1,
            "isRoot": True,
        },
        "Connection": {
            "columns": {
                "target": {"type": "string"},
                "role": {"type": "string"},
                "read_only": {"type": "boolean"},
                "inactivity_probe": {"type": {"key": "integer", "min": 0, "max": 1}},
                "max_backoff": {"type": {"key": {"type": "integer", "minInteger": 1000}, "min": 0, "max": 1}},
                "other_config": _STRINGS,
                "external_ids": _STRINGS,
                "is_connected": {"type": "boolean", "ephemeral": True},
                "status": {**_STRINGS, "ephemeral": True},
            },
            "indexes": [["target"]],
        },
        "RBAC_Role": {"columns": {"name": {"type": "string"}, "permissions": _STRINGS}, "isRoot": True},
    },
}
_COLUMNS = ("target", "role", "inactivity_probe")


def served(run: Run, db: Database) -> bool:
    """Whether the running server has opened Local_Config."""
    code, out, dummy = patient(run)(["ovsdb-client", "-t", "30", "list-dbs", f"unix:{db.socket}"])
    return code == 0 and "Local_Config" in out.split()


def read_listeners(run: Run, db: Database, online: bool) -> dict[str, dict[str, Any]]:
    """The rows of the table Connection by their target; empty if the database does not exist yet."""
    if not os.path.exists(db.listeners_file):
        return {}
    select = {"op": "select", "table": "Connection", "where": [], "columns": ["_uuid", *_COLUMNS]}
    rows = _transact(run, db, online, [select], write=False)[0]["rows"]
    return {row["target"]: row for row in rows}


def active_listeners(control: str, client_socket: str) -> Optional[list[dict[str, Any]]]:
    """Return any running server's writable network listeners, as in the `listeners` option; `None` if unknown."""
    remotes = json_rpc.ask(control, "ovsdb-server/list-remotes")
    if remotes is None:
        return None

    rows = []
    for remote in remotes.split():
        if not remote.startswith("db:"):
            rows.append({"target": remote})
            continue
        connections = json_rpc.select(client_socket, remote[3:].partition(",")[0], "Connection")
        if connections is None:
            return None
        rows += connections
    roles = {row["target"]: row.get("role", "") for row in rows if not row.get("read_only")}
    return [{"targets": [target], "role": roles[target]} for target in sorted(roles) if target[:4] in ("ptcp", "pssl")]


def is_foreign(address: str) -> bool:
    """Whether the host lacks an address. Only the kernel knows every way in which a host can have one."""
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    with socket.socket(family, socket.SOCK_STREAM) as probe:
        try:
            probe.bind((address, 0))
        except OSError as error:
            return error.errno == errno.EADDRNOTAVAIL
    return False


def listener_rows(listeners: Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """The rows of the table Connection for the option `listeners` of internal_ovsdb_member."""
    rows = []
    for listener in listeners:
        for target in listener["targets"]:
            rows.append({"target": target, "role": listener["role"], "inactivity_probe": listener["inactivity_probe"]})
    return rows


def listener_operations(current: dict[str, dict[str, Any]], wanted: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """The operations that change the current rows into the wanted ones; empty if nothing differs."""
    changes: list[dict[str, Any]] = []
    references: list[list[str]] = []
    for number, listener in enumerate(wanted):
        row = {column: listener[column] for column in _COLUMNS}
        existing = current.get(row["target"])
        if existing is None:
            references.append(["named-uuid", f"listener{number}"])
            changes.append({"op": "insert", "table": "Connection", "uuid-name": f"listener{number}", "row": row})
            continue
        references.append(existing["_uuid"])
        if any(existing[column] != row[column] for column in _COLUMNS):
            changes.append(
                {"op": "update", "table": "Connection", "where": [["_uuid", "==", existing["_uuid"]]], "row": row}
            )
    if not changes and len(references) == len(current):
        return []
    # The server removes rows without a reference, so it is enough to replace the references.
    everything = {"connections": ["set", references]}
    return [
        *changes,
        {"op": "delete", "table": "Config", "where": []},
        {"op": "insert", "table": "Config", "row": everything},
    ]


def write_listeners(run: Run, db: Database, online: bool, operations: list[dict[str, Any]]) -> None:
    """Apply the operations: through the server if it is running, which then listens at once, or in the file."""
    if not os.path.exists(db.listeners_file):
        os.makedirs(db.data_directory, exist_ok=True)
        with tempfile.NamedTemporaryFile("w", suffix=".ovsschema") as schema:
            json.dump(_SCHEMA, schema)
            schema.flush()
            run_tool(run, ["ovsdb-tool", "create", db.listeners_file, schema.name])
    _transact(run, db, online, operations, write=True)


def _transact(run: Run, db: Database, online: bool, operations: list[dict[str, Any]], *, write: bool) -> list[Any]:
    text = json.dumps(["Local_Config", *operations])
    if online:
        out = run_tool(
            run if write else patient(run), ["ovsdb-client", "-t", "30", "transact", f"unix:{db.socket}", text]
        )
    else:
        out = run_tool(run, ["ovsdb-tool", "transact" if write else "query", db.listeners_file, text])
    results: list[Any] = json.loads(out)
    failed = [result for result in results if result and "error" in result]
    if failed:
        raise ClusterError(f"{db.listeners_file}: {failed[0]['error']}: {failed[0].get('details', '')}")
    return results
