# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copy a database of this host for an archive: from its server, also without a quorum, or else from its file."""

from __future__ import annotations

import io
import shutil
from contextlib import closing, suppress
from typing import Any

from ..._base.disk import create_private
from ..._base.errors import TaskError
from ..._base.ovsdb.excerpt import file_record
from ..._base.program.run import Run
from ..._base.program.shell import Shell
from ..._base.untrusted_files import open_file
from ..._deploy.cluster.file_format import STANDALONE, extract, is_member, read_log, read_records
from ..._deploy.cluster.member import Database, database, run_tool
from ..._deploy.cluster.server import ask_server
from .archive import DATABASES, LARGEST, OUTDATED
from .host_state import directory
from .output import output
from .parcel import Parcel
from .secrets import clean_rows

_PATIENCE = 5  # seconds until a server must tell its state
_COPYING = 300  # seconds for the copy


def _database(name: str) -> Database:
    return database(name, directory("OVN_DBDIR", "/var/lib/ovn"), directory("OVN_RUNDIR", "/var/run/ovn"))


def standing(run: Run, name: str) -> dict[str, Any]:
    """Return how current the data of this host is.

    The result tells whether its server `responds`, is `connected` to a quorum and is the `leader`, and has the `index`
    of its log.
    """
    db = _database(name)
    with suppress(TaskError):
        server = ask_server(run, f"unix:{db.socket}", name, _PATIENCE)
        return {
            "responds": True,
            "connected": server["connected"],
            "leader": server["leader"],
            "index": server["index"] or 0,
        }
    index = 0
    with suppress(OSError, TaskError):
        index = read_log(db.file).index
    return {"responds": False, "connected": False, "leader": False, "index": index}


def snapshot(run: Run, name: str) -> Parcel:
    """Return a database without secrets and without its history, and a note if it may be outdated."""
    db = _database(name)
    member = DATABASES[name]
    parcel = Parcel()
    state = standing(run, name)
    no_copy = "its server does not respond"
    if state["responds"]:
        command = ["ovsdb-client", "--no-leader-only", "backup", f"unix:{db.socket}", name]
        try:
            parcel.files[member] = _cleaned(output(run, command, _COPYING, LARGEST))
        except TaskError as e:
            no_copy = e.message
        else:
            if not state["connected"]:
                parcel.notes[member] = f"its server had no quorum, {OUTDATED}"
            return parcel
    try:
        parcel.files[member] = _cleaned(_from_file(run, db))
        parcel.notes[member] = f"read from the file, since its server gave no copy, {OUTDATED}"
    except (OSError, TaskError) as e:
        parcel.missing[member] = f"{no_copy}, and its file cannot be read: {e}"
    return parcel


def _from_file(run: Run, db: Database) -> bytes:
    with closing(Shell(run, "ovn-evidence")) as shell:
        copy = f"{shell.folder}/copy.db"
        if is_member(db.file):
            extract(run, db.file, copy)
        else:
            with open_file(db.file) as source, create_private(copy) as target:
                shutil.copyfileobj(source, target)
        run_tool(run, ["ovsdb-tool", "compact", copy])
        with open_file(copy) as file:
            return file.read(LARGEST + 1)


def _cleaned(file: bytes) -> bytes:
    """Return a snapshot without secrets, with new checksums."""
    if len(file) > LARGEST:
        raise TaskError(f"the database has more than {LARGEST >> 20} MiB")
    try:
        schema, rows = read_records(io.BytesIO(file), STANDALONE)
    except ValueError as e:
        raise TaskError(f"the copy is not complete: {e}") from e
    return file_record(schema) + file_record(clean_rows(rows))
