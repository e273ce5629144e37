# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of docs/development/architecture.md that a program can check."""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.sources import AnyTagLoader, load_yaml
from ansible_collections.northbound.ovn.tests.support.project.tasks import named_tasks

MODULES = sorted(path.stem for path in (ROOT / "plugins/modules").glob("[a-z]*.py"))
# only other roles use them, so they have no variables and no tags
INTERNAL_ROLES = {"ovn_daemon", "ovn_names", "ovn_packages"}
ROLES = sorted({path.name for path in (ROOT / "roles").glob("[a-z]*") if path.is_dir()} - INTERNAL_ROLES)


def _yaml(path: str) -> Any:
    return load_yaml((ROOT / path).read_text())


@pytest.fixture(scope="module", name="documentation")
def _documentation() -> dict[str, Any]:
    """Return the documentation of every module, merged with its fragments."""
    names = [f"northbound.ovn.{name}" for name in MODULES]
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".cache")}
    out = subprocess.run(
        ["ansible-doc", "-t", "module", "-j", *names], capture_output=True, text=True, check=True, env=environment
    ).stdout
    return {name.rpartition(".")[2]: found["doc"] for name, found in json.loads(out).items()}


def test_action_groups(documentation: dict[str, Any]) -> None:
    groups = _yaml("meta/runtime.yml")["action_groups"]
    listed = {name: {entry for entry in entries if isinstance(entry, str)} for name, entries in groups.items()}
    listed["all"] |= listed["nb"] | listed["sb"] | listed["ic"]
    documented: dict[str, set[str]] = {name: set() for name in listed}
    for module, doc in documentation.items():
        for group in doc.get("attributes", {}).get("action_group", {}).get("membership", []):
            documented[group.removeprefix("northbound.ovn.")].add(module)
    assert listed == documented
    assert listed["all"] == {module for module, doc in documentation.items() if "leader_only" in doc["options"]}


def test_modules_are_documented(documentation: dict[str, Any]) -> None:
    assert sorted(documentation) == MODULES
    for module, doc in documentation.items():
        assert {"check_mode", "diff_mode", "idempotent"} <= set(doc["attributes"]), module


@pytest.mark.parametrize("role", ROLES)
def test_role_documents_its_variables(role: str) -> None:
    defaults = _yaml(f"roles/{role}/defaults/main.yml")
    options = _yaml(f"roles/{role}/meta/argument_specs.yml")["argument_specs"]["main"]["options"]
    assert set(defaults) == {name for name in options if name.startswith(f"{role}_")}
    assert all(name.startswith(f"{role}_") for name in defaults)
    for name, option in options.items():
        assert option.get("description"), name
        # Computed defaults are described as text. Plain defaults must be equal.
        if "default" in option:
            assert option["default"] == defaults[name], name
        assert not option.get("required"), f"{name} is required and has a default"


@pytest.mark.parametrize("role", ROLES)
def test_readme_passes_only_listed_parameters(role: str) -> None:
    """Ansible refuses a role parameter that the argument specs do not list."""
    options = _yaml(f"roles/{role}/meta/argument_specs.yml")["argument_specs"]["main"]["options"]
    readme = (ROOT / "roles" / role / "README.md").read_text()
    [play] = load_yaml(readme.split("```yaml\n")[1].split("```")[0])
    assert set(play["roles"][-1]) - {"role"} <= set(options)


@pytest.mark.parametrize("role", ROLES)
def test_role_is_complete(role: str) -> None:
    directory = ROOT / "roles" / role
    readme = (directory / "README.md").read_text()
    assert "```yaml" in readme, "an example"
    assert f"northbound.ovn.{role}" in readme, "an example that uses the role"
    assert _yaml(f"roles/{role}/meta/main.yml")["galaxy_info"]["description"]
    main = (directory / "tasks/main.yml").read_text()
    present = [path.stem for path in (directory / "tasks").glob("*.yml")]
    steps = [step for step in ("preflight", "install", "configure", "service", "verify") if step in present]
    positions = [main.find(f"{step}.yml") for step in steps]
    assert "verify" in steps, "the last step of a role checks the running system"
    assert -1 not in positions, "tasks/main.yml runs every step"
    assert positions == sorted(positions), "the steps have this order"


def test_python_files_name_their_license() -> None:
    for path in (ROOT / "plugins").rglob("*.py"):
        text = path.read_text()
        if text.strip():
            assert "# GNU General Public License v3.0 or later" in text, path
            assert "# SPDX-License-Identifier: GPL-3.0-or-later" in text, path


@pytest.mark.parametrize("directory", ["plugins", "roles", "playbooks", "tools", "molecule", "examples", "tests"])
def test_no_open_tasks(directory: str) -> None:
    """The tree contains no notes about missing work and no skipped tests."""
    pattern = re.compile(r"\b(TOD[O]|FIXM[E]|XX[X])\b|pytest\.mark\.(skip|xfail)|pytest\.(skip|xfail)\(")
    for path in (ROOT / directory).rglob("*"):
        if path.is_file() and path.suffix in ("", ".py", ".yml", ".md", ".j2") and "__pycache__" not in path.parts:
            found = pattern.search(path.read_text(errors="replace"))
            assert not found, f"{path.relative_to(ROOT)}: {found and found.group()}"


def test_versions_agree() -> None:
    """`version_added` names a release of the changelog, or the next one, whose version galaxy.yml has."""
    releases = {*_yaml("changelogs/changelog.yaml")["releases"], _yaml("galaxy.yml")["version"]}
    documented = [
        path for pattern in ("plugins/**/*.py", "roles/*/meta/argument_specs.yml") for path in ROOT.glob(pattern)
    ]
    added = {version for path in documented for version in re.findall(r"\bversion_added: ([\w.]+)", path.read_text())}
    assert added
    assert added <= releases


def test_requirements_agree() -> None:
    wanted = {entry["name"]: entry["version"] for entry in _yaml("requirements.yml")["collections"]}
    assert wanted == _yaml("galaxy.yml")["dependencies"]


def test_manual_names_everything() -> None:
    readme, contents = (ROOT / "README.md").read_text(), (ROOT / "docs/reference/modules-and-roles.md").read_text()
    index = (ROOT / "docs/README.md").read_text()
    public = [name for name in MODULES if not name.startswith("internal_")]
    missing = [name for name in [*public, *ROLES] if f"`{name}`" not in contents]
    missing += [
        path.name
        for path in (ROOT / "docs").rglob("*.md")
        if f"({path.parent.name}/{path.name}) |" not in index and path.parent.name not in ("docs", "development")
    ]
    assert not missing
    named = set(re.findall(r"northbound\.ovn\.([a-z_]+):", readme + contents))
    assert named <= {*MODULES, "nb"}


def _conditions(data: Any) -> Iterator[Any]:
    for key, value in data.items() if isinstance(data, dict) else enumerate(data) if isinstance(data, list) else ():
        if key in ("when", "that", "until", "failed_when", "changed_when"):
            yield from value if isinstance(value, list) else [value]
        yield from _conditions(value)


def test_conditions_are_text() -> None:
    """YAML reads a condition with ': ' and without quotes as a mapping, and Ansible notices it only when the task
    runs.
    """
    assert list(_conditions(load_yaml("that: [a, b == 'c: d']"))) == ["a", {"b == 'c": "d'"}]
    files = subprocess.run(
        ["git", "ls-files", "-co", "--exclude-standard", "*.yml"], cwd=ROOT, capture_output=True, text=True, check=True
    ).stdout.splitlines()
    wrong = {
        file: entry
        for file in files
        for entry in _conditions(list(yaml.load_all((ROOT / file).read_text(), AnyTagLoader)))
        if not isinstance(entry, (str, bool))
    }
    assert not wrong


def test_every_role_has_a_readme() -> None:
    # Galaxy refuses a collection with a role that has none.
    assert [path.name for path in (ROOT / "roles").iterdir() if not (path / "README.md").exists()] == []


def test_calls_of_internal_roles() -> None:
    """These roles have no argument specs, which would cost a task for each call.

    Their READMEs list what a call must and can set.
    """
    keys, names = (
        dict(re.findall(r"^\| `(\w+)` \| ([^|]*)", (ROOT / f"roles/{role}/README.md").read_text(), re.MULTILINE))
        for role in ("ovn_daemon", "ovn_packages")
    )
    variables = {
        name: value
        for path in ROOT.glob("roles/*/vars/main.yml")
        for name, value in load_yaml(path.read_text()).items()
    }
    calls = 0
    for task, entry in named_tasks().items():
        role = entry.get("ansible.builtin.import_role", entry.get("ansible.builtin.include_role", {}))
        if role.get("name") == "northbound.ovn.ovn_packages":
            assert set(entry["vars"]) == set(names), task
            calls += 1
        elif role.get("name") == "northbound.ovn.ovn_daemon":
            (given,) = entry["vars"].values()
            daemon = given if isinstance(given, dict) else variables[given.strip("{} ")]
            needed = {"name"} if role["tasks_from"] in ("restart", "verify") else {"name", "list"}
            assert needed <= set(daemon) <= set(keys), task
            calls += 1
    assert calls > 15


def test_no_task_file_is_empty() -> None:
    """Ansible and its linters accept an empty file, and run nothing."""
    files = [path for pattern in ("roles/*/tasks/*.yml", "playbooks/**/*.yml") for path in ROOT.glob(pattern)]
    assert len(files) > 100
    assert [str(path) for path in files if not load_yaml(path.read_text())] == []


def test_private_variables_exist() -> None:
    """Ansible finds a missing variable only when a task needs it."""
    files = [path for pattern in ("roles/*/[dhtv]*/**/*.*", "playbooks/**/*.yml") for path in ROOT.glob(pattern)]
    text = re.sub(r"(?m)(^| )#.*", "", "\n".join(path.read_text() for path in files))
    defined = set(re.findall(r"\b(__ovn_\w+)\"?:|(?:register: |loop_var: |set )(__ovn_\w+)", text))
    assert set(re.findall(r"\b__ovn_\w*[a-z]\b", text)) <= {name for names in defined for name in names}


@pytest.mark.parametrize("directory", sorted((ROOT / "roles").iterdir()), ids=lambda path: path.name)
def test_results_do_not_replace_variables(directory: Path) -> None:
    """A registered result would replace the variable when the role runs for the second time in a playbook."""
    variables = {
        name
        for part in ("defaults", "vars")
        for path in directory.glob(f"{part}/**/*.yml")
        for name in load_yaml(path.read_text()) or {}
    }
    results = {
        name
        for path in directory.glob("tasks/**/*.yml")
        for name in re.findall(r"^ *register: (\w+)", path.read_text(), re.MULTILINE)
    }
    assert not variables & results


@pytest.mark.parametrize("directory", sorted((ROOT / "roles").iterdir()), ids=lambda path: path.name)
def test_skipped_imports_do_not_replace_results(directory: Path) -> None:
    """A skipped task also registers a result.

    If the tasks of a file have run before, only `include_tasks` keeps their results.
    """
    imports: dict[str, set[bool]] = {}
    for path in directory.glob("tasks/*.yml"):
        for task in load_yaml(path.read_text()):
            if "ansible.builtin.import_tasks" in task:
                name = task["ansible.builtin.import_tasks"].removeprefix("{{ role_path }}/tasks/")
                imports.setdefault(name, set()).add("when" in task)
    assert [
        name
        for name, conditions in imports.items()
        if len(conditions) == 2 and "register:" in (directory / "tasks" / name).read_text()
    ] == []


def test_internal_modules_look_internal(documentation: dict[str, Any]) -> None:
    assert "internal_plan" in documentation
    for module, doc in documentation.items():
        is_internal = module.startswith("internal_")
        assert doc["short_description"].startswith("Internal: ") == is_internal, module
        assert ("can change or disappear in any release" in str(doc.get("notes"))) == is_internal, module


def test_nothing_public_names_an_internal_plugin(documentation: dict[str, Any]) -> None:
    """Only the pages for developers and the READMEs of internal roles may name one."""
    plugins = [*ROOT.glob("plugins/modules/*.py"), *ROOT.glob("plugins/filter/*"), *ROOT.glob("plugins/inventory/*")]
    internal = {path.stem for path in plugins if path.stem.startswith("internal_")}
    pages = [ROOT / "README.md", *ROOT.glob("examples/**/*.yml"), *ROOT.glob("examples/**/*.md")]
    pages += [path for path in ROOT.glob("docs/**/*.md") if path.parent.name != "development"]
    pages += [ROOT / "roles" / role / name for role in ROLES for name in ("README.md", "meta/argument_specs.yml")]
    pages += [path for path in plugins if path.is_file() and path.stem not in internal]
    texts = {str(path): path.read_text() for path in pages}
    texts |= {module: str(doc) for module, doc in documentation.items() if module not in internal}  # with fragments
    for place, text in texts.items():
        assert not internal & set(re.findall(r"\binternal_\w+", text)), place
