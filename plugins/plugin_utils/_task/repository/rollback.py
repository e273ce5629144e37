# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state in which a failed run of the apply playbook has left each owner."""

from __future__ import annotations

from collections.abc import Mapping

from ansible_collections.northbound.ovn.plugins.module_utils._task.repository.results import Rollback

from .report import undo_review_command


def rollback_lines(backups: Mapping[str, str], rollback: Rollback, has_failed_test: bool) -> list[str]:
    """Return a line for each owner, and the next step.

    :param backups: the backup file of each owner that the run has changed.
    :param has_failed_test: a test has shown a fault. Otherwise, the documents may well be correct.
    """
    lines = []
    if not backups:
        lines.append("This run has written nothing, because another run was first.")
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
        remedy = "Correct the document and apply it" if has_failed_test else "Remove the cause and apply it again"
        return [*lines, f"{remedy}, or review the rollback with: {undo_review_command(remaining)}"]
    if has_failed_test:
        return [*lines, "Correct the document or the site, and run this playbook again."]
    return [*lines, "No test has failed. Remove the cause, and run this playbook again."]
