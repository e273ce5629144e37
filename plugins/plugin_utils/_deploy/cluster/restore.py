# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan from which backup a database is restored, and describe what is lost. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars_text
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import counted
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.daemon_columns import OWNERS

from .backup_copies import ALL_SITES
from .recovery import Member, refuse_next_deploy, refuse_unreachable, serves

Backup = Mapping[str, Any]
_UNITS = ((86400, "day"), (3600, "hour"), (60, "minute"))


def restore(
    database: str,
    mode: str,
    hosts: Iterable[str],
    seen: Mapping[str, Member],
    backups: Mapping[str, Backup],
    now: Optional[Backup],
    directory: str,
) -> dict[str, Any]:
    """Find the newest backup for a database that is not running, or that returns to an earlier state.

    hosts: those that should have a member, without the lost ones.
    seen: what internal_ovsdb_member_info found on each of them that this run reaches.
    backups: the newest backup that ovsdb_backup_info found on each host, also on hosts without a member.
    now: a new backup of a running database that returns to an earlier state; None otherwise.
    directory: where a host stores a backup from another host.
    """
    result: dict[str, Any] = {"source": None, "refusals": [], "notes": [], "losses": []}
    serving = [host for host, member in seen.items() if serves(member)]
    running = f"{database}: running on {', '.join(serving)}"
    if serving and now is None:
        result["notes"].append(f"{running}, and stays unchanged; {_advice_for_running(database)}.")
        return result
    refusal = refuse_unreachable(database, hosts, seen)
    if refusal:
        result["refusals"].append(refusal)
        return result
    host = max(backups, key=lambda name: backups[name]["time"], default=None)  # the first of equals
    if host is None and database not in OWNERS:
        result["refusals"].append(_no_backup(database, is_running=bool(serving)))
        return result
    if now and host and now["content"] == backups[host]["content"]:
        result["notes"].append(f"{running}, with the same content as {host}:{backups[host]['file']}.")
        return result
    source = _source(host, backups[host]["file"], seen, directory) if host else {"host": None, "contents": None}
    result["refusals"] += refuse_next_deploy(database, mode, hosts, seen, source["host"])
    if not result["refusals"]:
        result["source"] = source
        result["losses"].append(_loss(database, seen, host, backups.get(host or ""), now, serving))
    return result


def _no_backup(database: str, is_running: bool) -> str:
    text = (
        f"{database}: no intact backup found for the requested time. "
        "Set ovn_restore_from to use a directory on the control node."
    )
    if database != "OVN_Northbound" or is_running:
        return text
    return (
        f"{text} If the central host had another address, or another user made the backups, look in {ALL_SITES}. "
        f"Without any backup, run deploy with {extra_vars_text(ovn_databases_start_empty='true')}, "
        "and then apply all your networks again."
    )


def _advice_for_running(database: str) -> str:
    if database in OWNERS:
        return f"{OWNERS[database]} keep it up to date"
    return "set ovn_restore_time to return to an earlier state"


def _source(host: str, file: str, seen: Mapping[str, Member], directory: str) -> dict[str, str]:
    """The host that creates the database, and its backup file.

    `brought` is the file on the host that it is copied from.
    """
    if host in seen:
        return {"host": host, "contents": file}
    return {"host": next(iter(seen)), "contents": f"{directory}/{file.rpartition('/')[2]}", "brought": file}


def _loss(
    database: str,
    seen: Mapping[str, Member],
    host: Optional[str],
    backup: Optional[Backup],
    now: Optional[Backup],
    serving: list[str],
) -> str:
    """Describe the current state, the age of the backup, and what is lost."""
    if backup is None:
        return (
            f"{database}: not running, and without a backup. It will be created empty, and {OWNERS[database]} fill it."
        )
    becomes = f"It returns to its state of {_ago(backup['age'])} ago: {host}:{backup['file']}"
    if now:
        return f"{database}: running on {', '.join(serving)}. {_difference(now, backup)} {becomes}"
    sentences = [f"{database}: not running."]
    members = [name for name, member in seen.items() if member["storage"] == "clustered" and member["cid"]]
    if members:
        sentences.append(
            f"{', '.join(members)} still has all changes since the backup; northbound.ovn.recover_quorum keeps them."
        )
    for name, member in seen.items():
        if member["content"]:
            sentences.append(f"{name} still has its file; start the server to keep all changes.")
    if database == "OVN_Northbound" and not _rows(backup, "Logical_Switch"):
        sentences.append("The backup has no switches, so you will have to apply all your networks again.")
    return " ".join([*sentences, becomes])


def _difference(now: Backup, backup: Backup) -> str:
    """The tables in which two databases differ."""
    tables = sorted(
        name for name in {*now["tables"], *backup["tables"]} if now["tables"].get(name) != backup["tables"].get(name)
    )
    changes = (f"{name} ({counted(_rows(now, name), 'row')}, {_rows(backup, name)} then)" for name in tables)
    return f"Changed since then: {', '.join(changes) or 'its schema'}."


def _rows(content: Backup, table: str) -> int:
    return int(content["tables"].get(table, {"rows": 0})["rows"])


def _ago(seconds: int) -> str:
    """A duration in its largest unit."""
    for size, unit in _UNITS:
        if seconds >= size:
            return counted(seconds // size, unit)
    return counted(seconds, "second")
