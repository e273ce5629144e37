# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Polling, shortened lists and host name lookups each have one implementation."""

from __future__ import annotations

import ast
import re
from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.programs import ROOT

PLUGINS = ROOT / "plugins"
CHASSIS_PROGRAMS = ROOT / "roles/ovn_controller/files/ovn_chassis"
# The functions that call `sleep`, and why they cannot use `wait_until`.
SLEEPS = {
    "module_utils/_base/time_limit.py: wait_until": "the polling loop itself",
    "module_utils/_base/ovsdb/client.py: _connect": "each round doubles the pause",
    "module_utils/_base/ovsdb/client.py: transact_with_retry": "each attempt doubles the pause",
    "module_utils/_base/ovsdb/commit.py: commit": "random pauses separate competing writers",
    "module_utils/_deploy/faults/controller_state.py: _read_flows": "one pause before a second count",
    "module_utils/_deploy/installation/systemd.py: check_started": "a service must survive its first moment",
    "module_utils/_deploy/ovs/conntrack.py: record": "samples a table, with pauses that depend on its size",
    "module_utils/_diagnose/probe/accept_queue.py: waiting_connections": "takes a fixed number of samples",
    "module_utils/_ovn/southbound/drain.py: stayed": "one pause before it confirms that the ports have moved",
    "plugin_utils/_manage/kubernetes/api.py: follow": "a daemon's pause after an error",
    "plugin_utils/_manage/kubernetes/controller.py: _pause": "a daemon's pause after an error",
    "action/internal_packages.py: _when_unlocked": "each attempt doubles the pause",
}


def _files_with(pattern: str, *directories: Path) -> list[str]:
    """Return the Python files that contain a pattern, without links."""
    files = []
    for directory in directories:
        for path in directory.rglob("*.py"):
            if not path.is_symlink() and re.search(pattern, path.read_text()):
                files.append(str(path.relative_to(ROOT)))
    return sorted(files)


def _sleeping_functions(node: ast.AST, function: str = "") -> set[str]:
    """Return the innermost function around each use of `sleep`; an empty name stands for the top level."""
    if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)):
        function = node.name
    if isinstance(node, ast.Attribute) and node.attr == "sleep":
        return {function}
    if isinstance(node, ast.alias) and node.name == "sleep":
        return {function}
    functions = set()
    for child in ast.iter_child_nodes(node):
        functions |= _sleeping_functions(child, function)
    return functions


def test_only_listed_functions_sleep() -> None:
    places = set()
    for file in _files_with("sleep", PLUGINS):
        for function in _sleeping_functions(ast.parse((ROOT / file).read_text())):
            places.add(f"{file.removeprefix('plugins/')}: {function}")
    assert places - set(SLEEPS) == set(), "poll with wait_until, or add the function to SLEEPS with a reason"
    assert set(SLEEPS) - places == set(), "remove these entries from SLEEPS"


def test_one_function_writes_and_n_more() -> None:
    files = _files_with(r"\b[Aa]nd (\{[^}]*\}|%[ds]) (more|others)\b", PLUGINS)
    assert files == ["plugins/module_utils/_base/text.py"], "use few, few_lines or and_more"


def test_one_file_resolves_host_names() -> None:
    resolver = "plugins/module_utils/_base/ovsdb/resolver.py"
    assert _files_with(r"getaddrinfo|gethostbyname", PLUGINS, ROOT / "roles", ROOT / "extensions") == [resolver]
    assert (CHASSIS_PROGRAMS / "resolver.py").samefile(ROOT / resolver)


def test_one_function_writes_extra_variables() -> None:
    """Only a constant may follow `-e`."""
    computed = r"""-e ovn_\w+=\{|-e \{|["']-e ?["'](,\s+f["']| \+)"""
    assert _files_with(computed, PLUGINS) == ["plugins/module_utils/_base/program/shell.py"], "use extra_vars"
    for path in [*(ROOT / "playbooks").rglob("*.yml"), *(ROOT / "roles").rglob("*.yml")]:
        assert not re.search(r"-e\s+['\"]?ovn_\w+=\S*\{\{", path.read_text()), path
