# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create or join a cluster and set the listeners, or leave the cluster."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..._base.program.run import Run
from .change import create, join, leave, move_aside, set_election_timer, stop_server
from .listeners import listener_operations, listener_rows, read_listeners, served, write_listeners
from .member import ClusterError, Database

Row = Mapping[str, Any]


def _set_aside(run: Run, db: Database, member: Row, params: Row, why: str) -> str | None:
    """Stop the server that uses the file, and rename the file."""
    if member["storage"] == "none":
        return None
    if member["running"]:
        stop_server(run, db, params["unit"] or member["unit"])
    return move_aside(db, why)


def _wanted_storage(params: Row) -> str:
    if params["relay"]:
        return "none"
    return "clustered" if params["address"] else "standalone"


def _make_file(run: Run, db: Database, member: dict[str, Any], params: Row, check_mode: bool) -> dict[str, Any]:
    """Create or join a cluster if the host has no member yet."""
    if params["relay"] or member["storage"] == _wanted_storage(params):
        return {"action": "kept"}
    _check_new_file(db, member, params)
    result: dict[str, Any] = {"action": "joined" if params["join"] else "created"}
    if check_mode:
        return result
    aside = _set_aside(run, db, member, params, member["storage"])
    if aside:
        result["moved"] = aside
    if params["join"]:
        join(run, db, params["address"], params["join"], params["cid"])
    elif aside and member["storage"] == "standalone":
        create(run, db, params["address"], params["election_timer"], aside)
    else:
        create(run, db, params["address"], params["election_timer"], params["schema"] or db.schema)
    return result


def _check_new_file(db: Database, member: Row, params: Row) -> None:
    """Refuse to make a database file that would lose data or split the database."""
    if member["storage"] in ("clustered", "broken"):
        raise ClusterError(
            f"{db.file} is {member['storage']} ({member['detail'] or member['cid']}); it stays unchanged."
        )
    if not params["join"] and not params["create"]:
        raise ClusterError(
            f"{db.file}: no {_wanted_storage(params)} database exists. Set 'join' to join a cluster, "
            "or 'create' if none exists yet; a second cluster would split the database."
        )


def keep(run: Run, db: Database, member: dict[str, Any], params: Row, check_mode: bool) -> dict[str, Any]:
    """Ensure the file, the election timer and the listeners."""
    result = _make_file(run, db, member, params, check_mode)
    before: dict[str, Any] = {"storage": member["storage"]}
    after: dict[str, Any] = {"storage": _wanted_storage(params)}
    changed = result["action"] != "kept"
    if params["election_timer"] and member["status"] and not changed:
        before["election_timer"] = member["status"].get("election_timer")
        changed = set_election_timer(run, db, member, params["election_timer"], check_mode)
        after["election_timer"] = params["election_timer"] if changed else before["election_timer"]
    if params["listeners"] is not None:
        online = member["running"] and not result.get("moved") and served(run, db)
        listeners = _keep_listeners(run, db, online, params["listeners"], check_mode)
        before |= listeners["diff"]["before"]
        after |= listeners["diff"]["after"]
        changed = changed or listeners["changed"]
    return {**result, "changed": changed, "diff": {"before": before, "after": after}}


def prepare(run: Run, db: Database, member: dict[str, Any], params: Row, check_mode: bool) -> dict[str, Any]:
    """Write the listeners for a server that starts later. A server that runs now belongs to another system."""
    return {"action": "kept", **_keep_listeners(run, db, False, params["listeners"], check_mode)}


def _keep_listeners(run: Run, db: Database, online: bool, listeners: list[Row], check_mode: bool) -> dict[str, Any]:
    current = read_listeners(run, db, online)
    wanted = listener_rows(listeners)
    operations = listener_operations(current, wanted)
    if operations and not check_mode:
        write_listeners(run, db, online, operations)
    before = [_without_uuid(current[target]) for target in sorted(current)]
    after = sorted(wanted, key=lambda row: row["target"])
    return {"changed": bool(operations), "diff": {"before": {"listeners": before}, "after": {"listeners": after}}}


def _without_uuid(row: Row) -> dict[str, Any]:
    return {column: value for column, value in row.items() if column != "_uuid"}


def retire(run: Run, db: Database, member: dict[str, Any], params: Row, check_mode: bool) -> dict[str, Any]:
    """Leave the cluster and move the file aside."""
    if member["storage"] == "none":
        return {"action": "kept", "changed": False}
    if member["storage"] == "clustered" and not member["running"]:
        raise ClusterError(f"{db.name}: the server is not running, so it cannot leave its cluster. Start it first.")
    result: dict[str, Any] = {
        "action": "left",
        "changed": True,
        "diff": {"before": {"storage": member["storage"]}, "after": {"storage": "none"}},
    }
    if not check_mode:
        if member["storage"] == "clustered":
            leave(run, db)
        result["moved"] = _set_aside(run, db, member, params, "left")
    return result
