# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tasks of all roles and playbooks."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.sources import load_yaml


def _tasks(data: Any) -> Iterator[dict[str, Any]]:
    if not isinstance(data, list):
        return
    for entry in data:
        yield entry
        for key in ("tasks", "pre_tasks", "post_tasks", "handlers", "block", "rescue", "always"):
            yield from _tasks(entry.get(key))


def named_tasks() -> dict[str, dict[str, Any]]:
    """Return all tasks, also those in blocks and plays, by their file and name."""
    paths = [*ROOT.glob("roles/*/tasks/*.yml"), *ROOT.glob("roles/*/handlers/*.yml"), *ROOT.glob("playbooks/**/*.yml")]
    return {
        f"{path.relative_to(ROOT)}: {task['name']}": task
        for path in paths
        for task in _tasks(load_yaml(path.read_text()))
        if "name" in task
    }
