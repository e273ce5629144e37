# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every step of a role can run alone with its tag: the tag exists, and the step needs no result of a step that was
skipped.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.sources import load_yaml

ROLES = ROOT / "roles"
NAMES = ["ovn_controller", "ovn_firewall", "ovn_kubernetes", "ovn_metrics", "ovn_pki", "ovn_relay", "ovn_vtep"]
STEPS = ("preflight", "install", "configure", "service", "verify")
FILES = ("ansible.builtin.import_tasks", "ansible.builtin.include_tasks")


def _file_of(task: dict[str, Any]) -> str:
    """Return the task file that a task imports or includes, or an empty string."""
    given = next((task[action] for action in FILES if action in task), "")
    return str(given["file"] if isinstance(given, dict) else given).rpartition("/")[2]


def _tasks(tasks: list[dict[str, Any]], above: tuple[str, ...] = ()) -> Iterator[tuple[dict[str, Any], str]]:
    """Return the tasks of a list and of its blocks.

    Each has its own text, and the conditions and variables of its blocks.
    """
    for task in tasks:
        inner = [entry for key in ("block", "rescue", "always") for entry in task.get(key, [])]
        around = (*above, yaml.safe_dump({key: task[key] for key in ("when", "vars") if key in task}, width=10**6))
        if inner:
            yield from _tasks(inner, around)
        else:
            task.get("northbound.ovn.internal_plan", {}).pop("reported", None)  # these variables may be undefined
            yield task, "\n".join((*above, yaml.safe_dump(task, width=10**6)))


@cache
def _read(role: str, file: str) -> list[tuple[dict[str, Any], str]]:
    return [*_tasks(load_yaml((ROLES / role / "tasks" / file).read_text()))]


def _steps(role: str) -> dict[str, tuple[dict[str, Any], str]]:
    """Return the task of main.yml that runs each step, with its text."""
    found = {_file_of(task).removesuffix(".yml"): (task, text) for task, text in _read(role, "main.yml")}
    return {step: found[step] for step in STEPS if step in found}


def _contents(role: str, task: dict[str, Any], text: str) -> Iterator[tuple[dict[str, Any], str]]:
    """Return a task, with all tasks of the files that it imports or includes."""
    yield task, text
    file = _file_of(task)
    if file.endswith(".yml") and (ROLES / role / "tasks" / file).exists():
        for inner, inner_text in _read(role, file):
            yield from _contents(role, inner, inner_text)


def _registered(role: str, step: str) -> set[str]:
    """Return the variables that a step sets."""
    names: set[str] = set()
    if step not in _steps(role):
        return names
    for task, _text in _contents(role, *_steps(role)[step]):
        if "register" in task:
            names.add(task["register"])
        names |= set(task.get("ansible.builtin.set_fact", {}))
    return names


@cache
def _computed(role: str) -> dict[str, str]:
    """Return the computed variables in vars/ with their expressions."""
    texts: dict[str, str] = {}
    for path in (ROLES / role / "vars").glob("*.yml"):
        texts |= {name: yaml.safe_dump(value, width=10**6) for name, value in load_yaml(path.read_text()).items()}
    return texts


def _unguarded(role: str, text: str, seen: frozenset[str] = frozenset()) -> set[str]:
    """Return the private variables that a text needs, also through computed ones.

    A default or a test with `is defined` guards a variable.
    """
    names: set[str] = set()
    for name in set(re.findall(rf"__{role}_\w+", text)) - seen:
        guard = rf"{name}\b[\w.\[\]']*(\)*\s*\|\s*default\(|\s+is (not )?defined)|'{name}(\.\w+)*', 'defined'"
        if re.search(guard, text):
            continue
        names |= _unguarded(role, _computed(role)[name], seen | {name}) if name in _computed(role) else {name}
    return names


def _templates(role: str, text: str) -> str:
    """Return the text of a task with the templates that it writes."""
    return "\n".join(
        [text, *(path.read_text() for path in sorted((ROLES / role / "templates").glob("*.j2")) if path.name in text)]
    )


@pytest.mark.parametrize("role", NAMES)
def test_every_step_has_its_tag(role: str) -> None:
    present = {path.stem for path in (ROLES / role / "tasks").glob("*.yml")} & set(STEPS)
    steps = _steps(role)
    assert set(steps) == present
    documented = (
        (ROLES.parent / "docs/reference/modules-and-roles.md").read_text().split("### Run one step of a role")[1]
    )
    for step, (task, _text) in steps.items():
        tag = f"{role}_{step}"
        always_runs = step == "preflight" or tag == "ovn_firewall_verify"
        assert set(task["tags"]) == ({"always", tag} if always_runs else {tag})
        if "ansible.builtin.include_tasks" in task:
            assert task["ansible.builtin.include_tasks"]["apply"]["tags"] == task["tags"], (
                "the tags of an include do not apply to its tasks"
            )
        assert f"`{step}`" in documented


@pytest.mark.parametrize("role", NAMES)
def test_steps_work_alone(role: str) -> None:
    steps = _steps(role)
    for step in set(steps) - {"preflight"}:
        others = set().union(*(_registered(role, other) for other in steps if other not in (step, "preflight")))
        missing = others - _registered(role, step) - _registered(role, "preflight")
        for task, text in _contents(role, *steps[step]):
            needed = _unguarded(role, _templates(role, text)) & missing
            assert not needed, (
                f"{step}: '{task.get('name')}' fails if the step that registers {sorted(needed)} is skipped"
            )


def test_missing_guard_is_detected() -> None:
    assert _unguarded("ovn_controller", "when: __ovn_controller_install is changed") == {"__ovn_controller_install"}
    assert _unguarded("ovn_controller", "when: (__ovn_controller_install | default({})) is changed") == set()
    assert _unguarded("ovn_controller", "when: __ovn_controller_release.stdout | default('') == ''") == set()


def _imported_tasks(role: str, file: str) -> Iterator[dict[str, Any]]:
    """Return the tasks that inherit a condition of the role's call, in contrast to included ones."""
    for task, _text in _read(role, file):
        yield task
        if "ansible.builtin.import_tasks" in task:
            name = task["ansible.builtin.import_tasks"].removeprefix("{{ role_path }}/tasks/")
            yield from _imported_tasks(role, name)
        other = task.get("ansible.builtin.import_role")
        if other:
            name = other.get("tasks_from", "main").removesuffix(".yml")
            yield from _imported_tasks(other["name"].rpartition(".")[2], f"{name}.yml")


@pytest.mark.parametrize("defaults", sorted(ROLES.glob("*/defaults")), ids=lambda path: path.parent.name)
def test_role_works_for_some_hosts_of_a_play(defaults) -> None:
    """With `when` on a role, Ansible skips an imported run_once task for all hosts if it skips the first host."""
    tasks = _imported_tasks(defaults.parent.name, "main.yml")
    assert [
        task["name"] for task in tasks if task.get("run_once") and "northbound.ovn.internal_answer" not in task
    ] == []
