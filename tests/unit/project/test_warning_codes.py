# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each warning and health finding has a documented code, and can be accepted wherever it appears.

`run_module` also checks the codes of each result.
"""

from __future__ import annotations

import ast
import re

import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Trait
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.sources import python_nodes
from ansible_collections.northbound.ovn.tests.support.project.warning_codes import (
    DECLARED,
    SECTIONS,
    SOURCE,
    generated_files,
)

SOURCES = {path: path.read_text() for path in (ROOT / "plugins").rglob("*.py") if path != SOURCE}
# The codes of faults are those of `explain`. These packages report faults to `health` and to the roles.
WITH_FAULTS = ("module_utils/_deploy/", "plugin_utils/_diagnose/health/")
_CALL_WITH_CODE = re.compile(
    r"(?:Diagnostic|_Symptom|report\.warning|(?:report\.| )problem|report\.add|notices\.add)"
    r'\(\s*(?:severity,\s*)?"([^"]*)"'
)


def _fault_codes() -> set[str]:
    codes: set[str] = set()
    for path, text in SOURCES.items():
        if any(package in str(path) for package in WITH_FAULTS):
            codes.update(name.lower() for name in re.findall(r"\bCode\.([A-Z_]+)", text))
    return codes - {code.value for code in Code if code.has(Trait.NOT_CHECKED)}


def _literal_codes() -> set[str]:
    return {code for text in SOURCES.values() for code in _CALL_WITH_CODE.findall(text)}


def test_generated_files_are_current() -> None:
    for path, content in generated_files().items():
        assert path.read_text() == content, "run tools/warning-codes"


def test_each_code_is_declared_once_and_explained() -> None:
    assert len(DECLARED) == len(set(DECLARED))
    for section in SECTIONS:
        for code, entry in section["codes"].items():
            assert re.fullmatch("[a-z]+(_[a-z]+)*", code)
            assert entry["meaning"].endswith("."), code
            assert entry["level"] in ("inform", "stop", "error"), code
            assert entry.keys() <= {"level", "meaning", "repeat"}, code


def test_used_and_declared_codes_are_the_same() -> None:
    assert _literal_codes() | _fault_codes() == set(DECLARED), "correct docs/reference/warnings.yml"


def test_each_code_that_stops_a_task_has_a_case() -> None:
    cases = yaml.safe_load((ROOT / "tests/integration/task/stopping_codes.yml").read_text())
    stopping = set()
    for section in SECTIONS:
        if section.get("acceptable", True):
            stopping.update(code for code, entry in section["codes"].items() if entry["level"] != "inform")
    assert {*cases["stopped"], *cases["tested_elsewhere"]} == stopping, "add a case to stopping_codes.yml"
    for code, path in cases["tested_elsewhere"].items():
        assert code in (ROOT / path).read_text(), f"{path} does not name {code}"


def test_nothing_prints_a_warning_without_a_code() -> None:
    """Only the `line` of a diagnostic, and the count of the accepted ones, reach Ansible's functions for warnings."""
    printed = set()
    for text in SOURCES.values():
        if ".warn" not in text and "warn_at_once" not in text:
            continue
        for node in python_nodes(text):
            if isinstance(node, ast.Call) and re.search(
                r"(?i)\.warn$|display(\(\))?\.warning$|^warn_at_once$", ast.unparse(node.func)
            ):
                printed.add(ast.unparse(node.args[-1]))
    others = {argument for argument in printed if not argument.endswith(".line")}
    assert others == {"accepted_line(accepted)", "line", "' '.join(line.splitlines())"}  # the lines of `ShownWarnings`


def test_roles_and_playbooks_pass_the_accepted_warnings() -> None:
    warning = {path.stem for path, text in SOURCES.items() if "\ndiagnostics:\n" in text}
    warning -= {"internal_installation", "ovsdb_backup", "ovsdb_backup_info"}  # their warnings cannot be accepted
    warning -= {"internal_repository_step"}  # the `internal_repository` action shows its warnings
    for module in warning:
        assert "northbound.ovn._warnings" in SOURCES[ROOT / f"plugins/modules/{module}.py"], module
    calls = 0
    for path in [*(ROOT / "roles").rglob("tasks/**/*.yml"), *(ROOT / "playbooks").rglob("*.yml")]:
        for _indent, module, options in re.findall(
            r"(?m)^( +)northbound\.ovn\.(\w+):(?: #.*)?\n((?:\1 .*\n)*)", path.read_text()
        ):
            if module in warning:
                calls += 1
                assert "accept_warnings:" in options, f"{path}: {module}"
    assert calls > 10
