# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tasks of roles and playbooks print: no secrets, and no characters that control the terminal."""

from __future__ import annotations

import re
from typing import Any

from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.sources import load_yaml
from ansible_collections.northbound.ovn.tests.support.project.tasks import named_tasks

WRITERS = (
    "ansible.builtin.copy",
    "ansible.builtin.template",
    "ansible.builtin.lineinfile",
    "ansible.builtin.blockinfile",
)
# The modules whose results have names that others have chosen.
READERS = {
    f"northbound.ovn.{name}"
    for name in ("address_conflict_info", "chassis_info", "nb_info", "port_binding_info", "row_info")
}


def _is_private(mode: str) -> bool:
    """Whether not every user may read a file with this mode, which can be a choice between several."""
    modes = re.findall(r"\b0\d{3}\b", mode)
    return not modes or not all(one.endswith(("4", "5")) for one in modes)


def test_diffs_of_private_files() -> None:
    """A file that not every user may read has no diff: it would also show what the file had before, such as a removed
    password.
    """
    private = {
        name: task
        for name, task in named_tasks().items()
        for writer in WRITERS
        if _is_private(str(task.get(writer, {}).get("mode", "0644")))
    }
    assert len(private) > 3
    assert [
        name for name, task in private.items() if task.get("diff") is not False and task.get("no_log") is not True
    ] == []


def is_raw(value: Any, names: set[str]) -> bool:
    """Whether an expression has texts of these variables as they are: not as JSON, in a plan, or only those that the
    inventory has as well.
    """
    return not re.search(r"to_json|northbound\.ovn\.|select\('in'", str(value)) and not names.isdisjoint(
        re.findall(r"\w+", str(value))
    )


def _raw_variables(tasks) -> set[str]:
    """Return the variables that have texts of hosts or databases: results of modules, and what is made from them."""
    files = [*ROOT.glob("roles/*/vars/main.yml"), *ROOT.glob("playbooks/vars/*.yml")]
    variables = []
    for path in files:
        variables += (load_yaml(path.read_text()) or {}).items()
    for task in tasks.values():
        variables += task.get("vars", {}).items()
    registering = [task for task in tasks.values() if "register" in task]
    names = {task["register"] for task in registering if READERS & task.keys()}
    names -= {task["register"] for task in registering if "northbound.ovn.internal_plan" in task}
    while more := {name for name, value in variables if is_raw(value, names)} - names:
        names |= more
    return names


def test_names_of_others() -> None:
    """Ansible prints the labels of loops and the messages of failed tasks as they are.

    JSON has neither control characters nor line breaks.
    """
    found = named_tasks()
    names = _raw_variables(found)
    loops = {name: task for name, task in found.items() if is_raw(task.get("loop", ""), names)}
    labels = [name for name, task in loops.items() if "to_json" not in task.get("loop_control", {}).get("label", "")]
    messages = [
        name
        for name, task in found.items()
        if is_raw(task.get("ansible.builtin.assert", {}).get("fail_msg", ""), names)
    ]
    assert len(loops) > 2
    assert (labels, messages) == ([], [])
