# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings that a run derives from its variables and its directory: the owners, the user and the commit."""

from __future__ import annotations

import getpass
import os
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars_text
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.from_file import TASK_OPTIONS
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.parse import is_network

from .git import GitFailed, head_of


@dataclass(frozen=True)
class RunSettings:
    """The owners of a run. The undo playbook needs no directories.

    :param owners: those of this run, in the order in which they are planned.
    :param existing: all owners that have a directory.
    :param is_partial: `ovn_owner` selects the owners.
    :param heads: the commit of each directory that Git tracks.
    :param git_errors: for each directory that Git refuses to read, its error.
    :param revision: the commit that AWX has checked out.
    """

    owners: list[str]
    user: str
    existing: list[str] = field(default_factory=list)
    directories: dict[str, str] = field(default_factory=dict)
    is_partial: bool = False
    heads: dict[str, str] = field(default_factory=dict)
    git_errors: dict[str, str] = field(default_factory=dict)
    revision: str = ""


def user_of(job: Mapping[str, Any]) -> str:
    """Return the user for the history. Scheduled AWX jobs have none.

    :param job: the variables of the task, which include those of an AWX job.
    """
    try:
        return str(job.get("awx_user_name") or job.get("awx_schedule_name") or getpass.getuser())
    except (KeyError, OSError):  # containers can run with a user ID that has no name
        return str(os.getuid())


def document_settings(
    directory: str | Path, order: Sequence[str], selected: Sequence[str], user: str, job: Mapping[str, Any]
) -> RunSettings:
    """Select the owners of a run of the apply or drift playbook.

    :param order: all owners; by default, the subdirectories in alphabetical order.
    :param selected: the owners of this run; by default, all.
    :param job: as for `user_of`.
    """
    top = Path(directory).expanduser().absolute()
    if not top.is_dir():
        remedy = "set it to the directory that has one for each owner"
        raise InvalidValue(f"{top} is not a directory on the control node", option="ovn_documents", remedy=remedy)

    existing = sorted(path.name for path in top.iterdir() if path.is_dir() and not path.name.startswith("."))
    owners = list(order or existing)
    if selected:
        owners = [owner for owner in dict.fromkeys([*owners, *selected]) if owner in selected]
    if not owners:
        remedy = "put the files of each owner into a directory with the name of the owner"
        raise InvalidValue(f"{top} has no subdirectory", option="ovn_documents", remedy=remedy)
    if missing := [owner for owner in owners if owner not in existing]:
        option = "ovn_owner" if selected else "ovn_owners"
        remedy = "create it, or check the spelling"
        raise InvalidValue(f"{top} has no directory {', '.join(missing)}", option=option, remedy=remedy)

    heads = {}
    git_errors = {}
    for owner in owners:
        try:
            heads[owner] = head_of(top / owner)
        except GitFailed as e:
            git_errors[owner] = str(e)
    return RunSettings(
        owners=owners,
        user=user,
        existing=existing,
        directories={owner: str(top / owner) for owner in owners},
        is_partial=bool(selected),
        heads=heads,
        git_errors=git_errors,
        revision=_awx_revision(job),
    )


def _awx_revision(job: Mapping[str, Any]) -> str:
    """AWX reports the revision of the project's branch, also to a job that runs on another one."""
    if job.get("awx_job_scm_branch") not in (None, "", job.get("awx_project_scm_branch")):
        return ""
    return str(job.get("awx_project_revision") or "")


def template_refusals(run: RunSettings) -> list[str]:
    """Return a line for each template among the documents, and how to allow them."""
    lines = []
    for directory in run.directories.values():
        for file in sorted(Path(directory).glob("[!.]*.j2")):
            lines.append(f"{file} is a template, which can run commands on the control node")
    if not lines:
        return []
    option = extra_vars_text(ovn_documents_refuse_templates="false")
    return [*lines, f"If you trust everyone who can edit the documents, add this, or set it in the inventory: {option}"]


def network_refusals(documents: Mapping[str, Any]) -> Iterator[str]:
    """Return a line for each key that the network definition of an owner must not have."""
    for owner, document in documents.items():
        if not is_network(document):
            continue
        if str(document["name"]) != owner:
            yield f"{owner}: name: must be the name of its directory, not {document['name']}"
        for key in document:
            if key in TASK_OPTIONS:
                yield f"{owner}: {key}: the playbook sets this option; remove it"
