# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state in which a failed run of the apply playbook has left each owner."""

from __future__ import annotations

from collections.abc import Mapping

from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import Rollback

from .report import undo_review_command


def rollback_lines(backups: Mapping[str, str], rollback: Rollback) -> list[str]:
    """Return a line for each owner, and the next step.

    :param backups: the backup file of each owner that the run has changed.
    """
    lines = []
    for owner, file in backups.items():
        earlier_rows = f"The rows from before this run are in {file}."
        if owner in rollback.restored:
            lines.append(f"{owner}: the change was rolled back.")
        elif owner in rollback.overtaken:
            lines.append(
                f"{owner}: NOT rolled back, because its rows were changed again after this run's change, "
                f"and a rollback would undo that too. {earlier_rows}"
            )
        else:
            lines.append(f"{owner}: the rollback FAILED, so the change may still be in effect. {earlier_rows}")

    if rollback.restored and not rollback.is_confirmed:
        lines.append("The rollback is in the Northbound, but not confirmed to be in effect.")
    if rollback.error:
        lines.append(f"The rollback stopped at: {rollback.error}")

    if remaining := [owner for owner in backups if owner not in rollback.restored]:
        command = undo_review_command(remaining)
        return [*lines, f"Correct the document and apply it, or review the rollback with: {command}"]
    return [*lines, "Correct the document or the site, and run this playbook again."]
