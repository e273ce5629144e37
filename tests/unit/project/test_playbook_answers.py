# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each playbook ends with its answer, in plain text."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.sources import load_yaml
from ansible_collections.northbound.ovn.tests.support.project.tasks import named_tasks

IMPORTS = ("import_playbook", "ansible.builtin.import_playbook", "ansible.builtin.import_tasks")


def last_task(entries: list[dict[str, Any]], directory: Path) -> dict[str, Any]:
    """Return the task that ends a successful run of these plays or tasks."""
    entry = entries[-1]
    for key in IMPORTS:
        if key in entry:
            path = directory / entry[key]
            return last_task(load_yaml(path.read_text()), path.parent)
    for key in ("post_tasks", "tasks", "always", "block"):
        if key in entry:
            return last_task(entry[key], directory)
    return entry


@pytest.mark.parametrize("path", sorted(ROOT.glob("playbooks/*.yml")), ids=lambda path: path.stem)
def test_last_task_shows_the_answer(path: Path) -> None:
    assert "northbound.ovn.internal_answer" in last_task(load_yaml(path.read_text()), path.parent)


def test_no_report_through_debug() -> None:
    """Ansible would quote and wrap it."""
    reports = [name for name, task in named_tasks().items() if "ansible.builtin.debug" in task]
    assert [name for name in reports if name.startswith("playbooks/")] == []


def test_ignored_host_does_not_end_the_play() -> None:
    """With run_once or any_errors_fatal, an unreachable host fails all others, unless errors are ignored too."""
    for name, task in named_tasks().items():
        fatal = task.get("tasks", []) if task.get("any_errors_fatal") else []
        for step in [task] if task.get("run_once") else fatal:
            assert step.get("ignore_errors") or not step.get("ignore_unreachable"), name


def test_plays_that_end_the_run_give_a_reason() -> None:
    for name, play in named_tasks().items():
        if "hosts" in play and play.get("any_errors_fatal") and play["name"] != "Select a central host":
            assert any("rescue" in task for task in play["tasks"]), name
