# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the change that a rollback takes back, and its backup."""

from __future__ import annotations

from pathlib import Path

from ...._base.errors import NotFound
from ...._base.text import few
from ..ownership.journal import Entry, Journal, time_of
from .backup_files import Backups


def last_change(journal: Journal, owner: str, backups: Backups) -> tuple[str, Path]:
    """Return the id of the owner's last change, and its backup; fail unless this host has it."""
    change = journal.latest(owner)
    if change is None:
        remedy = f"check the spelling of owner. Owners with a change: {few(journal.owners()) or 'none'}"
        raise NotFound(f'no change of "{owner}" is recorded', option="undo", remedy=remedy, object=owner)
    file = backups.find(change)
    if file is None:
        raise _missing_backup(change, journal.entries().get(change, {}), owner, backups)
    return change, file


def _missing_backup(change: str, entry: Entry, owner: str, backups: Backups) -> NotFound:
    """Return the error for a change whose backup this host does not have.

    :param entry: empty if the journal has forgotten the change.
    """
    last = f"the last change of {owner}, at {time_of(change)}"
    if entry:
        last += f" by {entry.get('user')}"
    if entry and not entry.get("backup_file"):
        remedy = "apply the earlier document with exact instead, and set `backup: true` for future changes"
        return NotFound(f"{last}, was made without backup", option="undo", remedy=remedy, object=owner)
    problem = f"{last}, has no backup in {backups.directory} on this host"
    if entry:
        problem += f"; it was written to {entry['backup_file']} on {entry.get('host')}"
    return NotFound(problem, option="undo", remedy="run the task there, or set backup_dir", object=owner)
