# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replace or discard the database file of a lost cluster, without the other members. The old file is kept."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from ..._base.disk import sync_directory
from ..._base.program.run import Run
from .backup import read_backup, unpack
from .change import move_aside, stop_server
from .content import read_content
from .file_format import extract, is_member, read_log
from .member import ClusterError, Database
from .workspace import workspace

Row = Mapping[str, Any]


def replace(run: Run, db: Database, member: Row, params: Row, check_mode: bool) -> dict[str, Any]:
    """Make a standalone database from a backup, or from the log of this member. All rows keep their UUIDs."""
    contents = params["contents"]
    from_log = contents == db.file and is_member(contents)
    if from_log:
        name = read_log(contents).database
        if name != db.name:
            raise ClusterError(f"{contents} is the file of a member of {name}, not of {db.name}.", option="contents")
    else:
        digest = read_backup(contents, db.name).digest  # a damaged backup fails before the server stops
        if member["storage"] == "standalone" and read_content(db.file).digest == digest:
            return {"action": "kept", "changed": False}

    result = _changed("replaced", member["storage"], "standalone")
    if check_mode:
        return result
    if member["running"]:
        stop_server(run, db, params["unit"])
    os.makedirs(db.data_directory, exist_ok=True)
    with workspace(db.data_directory, ".replacing-") as work:
        new = f"{work}/new"
        if from_log:
            extract(run, contents, new)
            os.chmod(new, 0o600)
        else:
            unpack(contents, new)
        if member["storage"] == "none":
            os.rename(new, db.file)
        else:
            result["moved"] = move_aside(db, "replaced", new)
        sync_directory(db.data_directory)
    return result


def discard(run: Run, db: Database, member: Row, params: Row, check_mode: bool) -> dict[str, Any]:
    """Stop the server and move its file aside, so that the host can join another cluster."""
    if member["storage"] == "none" and not member["running"]:
        return {"action": "kept", "changed": False}
    result = _changed("removed", member["storage"], "none")
    if check_mode:
        return result
    if member["running"]:
        stop_server(run, db, params["unit"])
    if member["storage"] != "none":
        result["moved"] = move_aside(db, "replaced")
        sync_directory(db.data_directory)
    return result


def _changed(action: str, before: str, after: str) -> dict[str, Any]:
    return {"action": action, "changed": True, "diff": {"before": {"storage": before}, "after": {"storage": after}}}
