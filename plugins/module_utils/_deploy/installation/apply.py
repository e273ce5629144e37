# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carry out the plan of a list. After an interruption at any point, the next plan has what is left."""

from __future__ import annotations

import base64
import copy
import shutil
import time
from collections.abc import Mapping

from ..._base.diagnostic import Diagnostic
from ..._base.program.run import Run
from . import files, record, systemd
from .model import InstallationFailed, ListedFile
from .plan import InstallationPlan, InstallationScope


def new_content(file: ListedFile, contents: Mapping[str, str]) -> bytes:
    """Return what a regular file is to contain.

    :param contents: the option of the module: Base64, by checksum.
    """
    if file.checksum:
        return base64.b64decode(contents[file.checksum])
    return b"" if file.has_source else files.content_of(file.path)


def apply_plan(
    run: Run, plan: InstallationPlan, scope: InstallationScope, contents: Mapping[str, str], directory: str, name: str
) -> list[Diagnostic]:
    """Change the host, and return warnings.

    :param directory: that of the records.
    :param name: that of the list.
    """
    for change in plan.stops:
        systemd.execute(run, change)
    if "files" in scope.steps:
        _record_in_advance(plan, directory, name)
        _change_files(run, plan, contents)
        if plan.record.since is None and not scope.parts:
            plan.record.since = time.time()
        record.store(directory, name, plan.record)
    restarts = any(change.verb in ("restart", "reload") for change in plan.unit_changes)
    if restarts or plan.unloaded or any(path.startswith(systemd.UNIT_DIRECTORY) for path in plan.paths):
        systemd.load_units(run)
    for change in plan.unit_changes:
        systemd.execute(run, change)
    return systemd.check_started(run, plan.starting)


def _record_in_advance(plan: InstallationPlan, directory: str, name: str) -> None:
    """Record the old and the new files, so that an interrupted run leaves none that no record has."""
    if not plan.writes:
        return
    both = copy.deepcopy(plan.record)
    for part, entry in record.read_all(directory).get(name, record.ListRecord()).parts.items():
        both.parts.setdefault(part, record.RecordedPart()).add(entry)
    record.store(directory, name, both)


def _change_files(run: Run, plan: InstallationPlan, contents: Mapping[str, str]) -> None:
    created = []
    for file in plan.writes:
        created += [*files.missing_parents(file.path), file.path]
        try:
            files.write(file, new_content(file, contents))
        except OSError as e:
            raise InstallationFailed(f"{file.path} cannot be written: {e.strerror}") from e
    if created and shutil.which("restorecon"):  # with SELinux, a new file has the label of its directory
        run(["restorecon", *created])
    for path in plan.removals:
        if path in plan.leftovers:
            files.remove_tree(path)
        else:
            files.remove(path)
