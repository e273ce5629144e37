# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The seven subsystems of docs/development/architecture.md: what may import what, and where tests are."""

from __future__ import annotations

import ast
import graphlib
import re
from collections import defaultdict
from functools import cache
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.sources import python_nodes

COLLECTION = "ansible_collections.northbound.ovn."
MODULE_UTILS = ROOT / "plugins/module_utils"
PLUGIN_UTILS = ROOT / "plugins/plugin_utils"
MODULES = sorted((ROOT / "plugins/modules").glob("[a-z]*.py"))
MAY_IMPORT = {
    "_base": set(),
    "_ovn": {"_base"},
    "_manage": {"_base", "_ovn"},
    "_deploy": {"_base", "_ovn"},
    "_verify": {"_base", "_ovn"},
    "_diagnose": {"_base", "_ovn", "_manage", "_deploy", "_verify"},
    "_task": {"_base", "_ovn", "_manage", "_deploy", "_verify", "_diagnose"},
}
# The stages of the large packages. Each stage imports only earlier ones, and the package's own files use them all.
STAGES = {
    "_manage/network": ("definition", "allocation", "generate", "checks", "changes"),
    "_manage/topology": ("document", "ownership", "planner", "checks", "export", "history"),
    "_diagnose/explain": ("ends", "path", "causes", "report"),
}


def _files(directory: Path) -> list[Path]:
    return sorted(directory.rglob("[a-z]*.py"))


def _files_of(subsystem: str) -> list[Path]:
    return _files(MODULE_UTILS / subsystem) + _files(PLUGIN_UTILS / subsystem)


@cache
def _imported_names(path: Path) -> list[str]:
    """Return what a file imports. Names of the collection begin with `plugins`."""
    package = path.relative_to(ROOT).parent.parts
    names = []
    for node in python_nodes(path.read_text()):
        if isinstance(node, ast.Import):
            names += [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            parts = list(package[: len(package) - node.level + 1]) if node.level else []
            if node.module:
                parts.append(node.module)
            names += [".".join([*parts, alias.name]) for alias in node.names]
    return [name.removeprefix(COLLECTION) for name in names]


def _imported_files(path: Path) -> set[Path]:
    """Return the files of module_utils and plugin_utils that a file imports."""
    files = set()
    for name in _imported_names(path):
        if re.match(r"plugins\.(module|plugin)_utils\.", name):
            imported = ROOT / name.replace(".", "/")
            files |= {imported.with_suffix(".py"), imported.parent.with_suffix(".py")}
    return {file for file in files if file.is_file()}


def _subsystem(path: Path) -> str:
    return path.relative_to(ROOT).parts[2]


def _package(path: Path) -> str:
    """Return the directory below the subsystem; a file of the subsystem itself counts as a package."""
    return "/".join(path.relative_to(ROOT).parts[1:4])


def test_each_file_is_in_a_subsystem() -> None:
    assert {_subsystem(path) for path in _files(MODULE_UTILS)} == set(MAY_IMPORT)
    assert {_subsystem(path) for path in _files(PLUGIN_UTILS)} <= set(MAY_IMPORT)


@pytest.mark.parametrize("subsystem", MAY_IMPORT)
def test_subsystems_import_downwards(subsystem: str) -> None:
    allowed = {subsystem, *MAY_IMPORT[subsystem]}
    for path in _files_of(subsystem):
        for imported in _imported_files(path):
            assert _subsystem(imported) in allowed, f"{path} imports {imported}"


@pytest.mark.parametrize("subsystem", sorted(set(MAY_IMPORT) - {"_task"}))
def test_only_task_imports_ansible(subsystem: str) -> None:
    for path in _files_of(subsystem):
        assert [name for name in _imported_names(path) if name.startswith("ansible")] == [], path


def test_packages_do_not_import_each_other_in_a_circle() -> None:
    imports = defaultdict(set)
    for path in _files(MODULE_UTILS) + _files(PLUGIN_UTILS):
        imports[_package(path)] |= {_package(imported) for imported in _imported_files(path)} - {_package(path)}
    assert len(list(graphlib.TopologicalSorter(imports).static_order())) > len(MAY_IMPORT)


@pytest.mark.parametrize("package", STAGES)
def test_stages_import_only_earlier_stages(package: str) -> None:
    top = MODULE_UTILS / package
    stages = [top / name for name in STAGES[package]]
    assert {path.parent for path in _files(top)} == {top, *stages}
    for position, stage in enumerate(stages):
        for path in _files(stage):
            for imported in _imported_files(path):
                if top in imported.parents:
                    assert imported.parent in stages[: position + 1], f"{path} imports {imported}"


def test_files_do_not_import_each_other_in_a_circle() -> None:
    imports = {path: _imported_files(path) for path in _files(MODULE_UTILS) + _files(PLUGIN_UTILS)}
    assert len(list(graphlib.TopologicalSorter(imports).static_order())) == len(imports)


def test_only_modules_use_module_utils() -> None:
    """The directory tells where code runs: what no module imports belongs to plugin_utils."""
    used: set[Path] = set()
    waiting = list(MODULES)
    while waiting:
        imported = _imported_files(waiting.pop()) - used
        used |= imported
        waiting += imported
    assert used == set(_files(MODULE_UTILS))


@pytest.mark.parametrize("layer", ["unit", "integration"])
def test_tests_are_in_the_directory_of_their_subject(layer: str) -> None:
    top = ROOT / "tests" / layer
    for path in top.rglob("test_*.py"):
        directory = "/".join(path.parent.relative_to(top).parts[:2])
        is_package = (MODULE_UTILS / f"_{directory}").is_dir() or (PLUGIN_UTILS / f"_{directory}").is_dir()
        assert is_package or directory in ("guides", "project"), path


def test_declarations_are_named_as_their_modules() -> None:
    """The file with the declaration of a table has the name of its module."""
    for path in MODULES:
        for name in re.findall(r"module_utils\._ovn\.tables\.(\w+) import", path.read_text()):
            assert name == path.stem, f"{path.name} imports the declaration of {name}"


def test_filters_import_when_called() -> None:
    """An import at the top would slow down every use of any filter."""
    small = re.compile(r".*_utils\.(_base\.(errors|text)|_task\.plan|_task\.untrusted|_deploy\.addresses)$")
    for path in [*(ROOT / "plugins/filter").glob("*.py"), PLUGIN_UTILS / "_task/untrusted.py"]:
        for node in ast.parse(path.read_text()).body:
            if isinstance(node, ast.ImportFrom) and "_utils" in node.module:
                assert small.match(node.module), f"{path.name} imports {node.module}"
