# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""OVN's databases on a host: their paths, their tools, and the state of their files."""

from __future__ import annotations

import os
import re
from dataclasses import dataclass

from ..._base.errors import TaskError
from ..._base.program.run import Run, run_checked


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
CLUSTERED, STANDALONE = 0, 2  # exit codes of ovsdb-tool db-is-clustered
# ovsdb-tool names a record that contradicts earlier ones, as after a full disk. No server opens such a file. A last
# record that was cut short, as after a killed server, is harmless.
DAMAGED = re.compile(r": record \d+ ")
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


def file_state(run: Run, db: Database) -> tuple[str, str]:
    """Whether the file is `ok`, `missing` or `damaged`, and the damage. This reads the whole file."""
    if not os.path.exists(db.file):
        return "missing", ""
    code, dummy, error = run(["ovsdb-tool", "db-is-clustered", db.file])
    if code == STANDALONE:
        return "ok", ""
    if code == CLUSTERED:
        error = run(["ovsdb-tool", "check-cluster", db.file])[2]
        if not DAMAGED.search(error):
            return "ok", ""
    return "damaged", damage(db, error)


def damage(db: Database, error: str) -> str:
    """The error of ovsdb-tool without the names of the program and the file."""
    return error.strip().removeprefix(f"ovsdb-tool: {db.file}: ")
