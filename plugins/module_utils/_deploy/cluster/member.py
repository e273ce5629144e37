# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""OVN's databases on a host: paths, and the state of the file and the server."""

from __future__ import annotations

import os
import re
import time
from dataclasses import dataclass
from typing import Any, Optional

from ..._base.addresses import canonical_remote
from ..._base.errors import TaskError
from ..._base.program.run import Run, run_checked
from ..._base.time_limit import wait_until
from ..._base.untrusted_files import read_process, read_text
from .status import gave_up, parse_status, parse_sync


class ClusterError(TaskError):
    """An operation on a database of this host failed."""

    code = "cluster_error"


@dataclass(frozen=True)
class Database:
    """One of OVN's databases on this host. The paths are those of ovn-ctl, so that OVN's tools find them."""

    name: str
    stem: str
    schema: str
    # Tables with configuration. The Southbound has none: ovn-northd recreates its rows.
    content: tuple[str, ...]
    data_directory: str = "/var/lib/ovn"
    run_directory: str = "/var/run/ovn"

    @property
    def file(self) -> str:
        return f"{self.data_directory}/{self.stem}_db.db"

    @property
    def listeners_file(self) -> str:
        return f"{self.data_directory}/{self.stem}_listeners.db"

    @property
    def socket(self) -> str:
        return f"{self.run_directory}/{self.stem}_db.sock"

    @property
    def control(self) -> str:
        return f"{self.run_directory}/{self.stem}_db.ctl"


_SCHEMAS = "/usr/share/ovn"
_CLUSTERED, _STANDALONE = 0, 2  # exit codes of ovsdb-tool db-is-clustered
# ovsdb-tool names a record that contradicts earlier ones, as after a full disk. No server opens such a file. A last
# record that was cut short, as after a killed server, is harmless.
_DAMAGED = re.compile(r": record \d+ ")
_INTERRUPTED = re.compile(r'\b(End of file|Broken pipe|Connection reset by peer)\b|"canceled"')
_ATTEMPTS = 10  # each member of a cluster may convert the database once
# By the name of the database: the prefix of its files, its schema, its tables with configuration.
_KNOWN: dict[str, tuple[str, str, tuple[str, ...]]] = {
    "OVN_Northbound": (
        "ovnnb",
        "ovn-nb",
        ("Logical_Switch", "Logical_Router", "Port_Group", "Address_Set", "Load_Balancer"),
    ),
    "OVN_Southbound": ("ovnsb", "ovn-sb", ()),
    "OVN_IC_Northbound": ("ovn_ic_nb", "ovn-ic-nb", ("Transit_Switch",)),
    "OVN_IC_Southbound": ("ovn_ic_sb", "ovn-ic-sb", ()),
}
DATABASES = tuple(_KNOWN)


def database(
    name: str, data_directory: str = "/var/lib/ovn", run_directory: str = "/var/run/ovn", *, relay: bool = False
) -> Database:
    """The database with this name, or its relay on this host."""
    stem, schema, content = _KNOWN[name]
    return Database(
        name,
        f"{stem}_relay" if relay else stem,
        f"{_SCHEMAS}/{schema}.ovsschema",
        content,
        data_directory,
        run_directory,
    )


def run_tool(run: Run, command: list[str]) -> str:
    """Run a tool for databases, and return its output without surrounding white space."""
    return run_checked(run, command, ClusterError).strip()


def patient(run: Run) -> Run:
    """Repeat a command if the server canceled it or closed its connection.

    All members do both whenever one of them converts a database.
    """

    def run_patiently(command: list[str]) -> tuple[int, str, str]:
        for _attempt in range(_ATTEMPTS - 1):
            answer = run(command)
            if answer[0] == 0 or not _INTERRUPTED.search(answer[2]):
                return answer
        return run(command)

    return run_patiently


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
    if code == _CLUSTERED:
        member["storage"] = "clustered"
        _read_clustered(run, db, member, gone)
    elif code == _STANDALONE:
        member["storage"] = "standalone"
        member["content"] = _has_content(run, db)
        member["replication"] = replication(run, db) if member["running"] else None
    else:
        _break(db, member, error)
    return member


def replication(run: Run, db: Database) -> str:
    """Whether the server of a standalone database is active or a backup."""
    return parse_sync(run_tool(run, ["ovs-appctl", "-T", "10", "-t", db.control, "ovsdb-server/sync-status"]))


def _break(db: Database, member: dict[str, Any], error: str) -> None:
    """Record why no server can open the file."""
    member.update(storage="broken", detail=_damage(db, error))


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
    elif _DAMAGED.search(error):
        _break(db, member, error)
    else:
        member["failed"] = gone


def file_state(run: Run, db: Database) -> tuple[str, str]:
    """Whether the file is `ok`, `missing` or `damaged`, and the damage. This reads the whole file."""
    if not os.path.exists(db.file):
        return "missing", ""
    code, dummy, error = run(["ovsdb-tool", "db-is-clustered", db.file])
    if code == _STANDALONE:
        return "ok", ""
    if code == _CLUSTERED:
        error = run(["ovsdb-tool", "check-cluster", db.file])[2]
        if not _DAMAGED.search(error):
            return "ok", ""
    return "damaged", _damage(db, error)


def _damage(db: Database, error: str) -> str:
    """The error of ovsdb-tool without the names of the program and the file."""
    return error.strip().removeprefix(f"ovsdb-tool: {db.file}: ")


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
