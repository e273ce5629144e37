# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A key that is written twice in a document is an error if a value would be lost."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.repeated_keys import (
    RepeatedKey,
    json_load,
)
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.yaml import yaml_load
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.runner import run_module

TWICE = '{"logical_switches": [{"name": "a"}],\n "logical_switches": [{"name": "b"}]}'


@pytest.mark.parametrize(
    ("text", "key", "lines"),
    [
        ("a: [1]\nb: 2\na: [2]\n", "a", "lines 1 and 3"),
        ("s:\n  - acls: [1]\n    ports: []\n    acls: [2]\n", "acls", "lines 2 and 4"),
        ("vips: {10.0.0.1:80: a, '10.0.0.1:80': b}", "10.0.0.1:80", "line 1"),
        ("80: a\n'80': b", "80", "lines 1 and 2"),
        ("16: a\n0x10: b", "0x10", "lines 1 and 2"),
        ("a: 1\na: 1\na: 2", "a", "lines 1 and 3"),
        ("a: 1.10\na: 1.1", "a", "lines 1 and 2"),
        ("a: [1]\na:", "a", "lines 1 and 2"),
        ("a: &a {x: 1}\nb:\n  <<: *a\n  x: 2\n  x: 3", "x", "lines 4 and 5"),
        ("<<: {x: 1,\n  x: 2}", "x", "lines 1 and 2"),
    ],
)
def test_repeated_yaml_key(text: str, key: str, lines: str) -> None:
    with pytest.raises(RepeatedKey, match=f'"{key}" is written twice, in {lines};'):
        yaml_load(text)


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("a: {x: 1, y: [2]}\na: {y: [2], x: 1}", {"a": {"x": 1, "y": [2]}}),
        (
            "- &a {x: 1, y: 1}\n- &b {<<: *a, x: 2}\n- {y: 3, <<: *b}",
            [{"x": 1, "y": 1}, {"x": 2, "y": 1}, {"x": 2, "y": 3}],
        ),
        ("{<<: {x: 1, y: 1}, <<: [{y: 2}, {y: 3, z: 3}]}", {"x": 1, "y": 2, "z": 3}),
        ("a: {<<: {x: 1}, x: 2}\na: {x: 2}", {"a": {"x": 2}}),
        ("", None),
    ],
)
def test_merges_and_equal_values_are_accepted(text: str, value: Any) -> None:
    assert yaml_load(text) == value


def test_repeated_json_key() -> None:
    text = '{"a": {"k": "}\\":{"},\n"b": [{"k": 1,\n"c": {"k": 2},\n"\\u006b"\n: true}]}'
    with pytest.raises(RepeatedKey, match='"k" is written twice, in lines 2 and 4;'):
        json_load(text)
    equal = text.replace("true", "1")
    assert json_load(equal) == json.loads(equal)


@pytest.mark.parametrize(
    "text", [TWICE, "logical_switches: [{name: a}]\nlogical_switches: [{name: b}]\n"], ids=["json", "yaml"]
)
def test_file_with_a_repeated_key(directory: Path, text: str) -> None:
    path = directory / "document"
    path.write_text(text)
    result = run_module("topology", {"remotes": [f"unix:{directory}/none"], "src": str(path)}, fails="invalid_value")
    assert result["msg"].startswith(f'src: {path}: the key "logical_switches" is written twice, in lines 1 and 2')
    assert result["failure"]["code"] == "invalid_value"


def test_joined_json_files(directory: Path) -> None:
    path = directory / "document"
    path.write_text('{"logical_switches": []}\n' * 2)
    result = run_module("topology", {"remotes": [f"unix:{directory}/none"], "src": str(path)}, fails="invalid_value")
    assert result["msg"].startswith(f"src: {path} is not YAML: ")
    assert result["msg"].endswith("line 2, column 1")


DOCUMENT_OPTIONS: list[tuple[str, str, dict[str, Any]]] = [
    ("topology", "document", {}),
    ("network", "document", {"name": "shop"}),
    ("topology_preview", "document", {}),
    ("topology_preview", "base_document", {"document": {}}),
    ("reachability", "with", {"expectations": []}),
    ("trace_info", "with", {"from": "web-1", "to": "db-1"}),
    ("failure_test", "document", {}),
]


def test_all_modules_with_a_document_are_tested() -> None:
    """Each of them must call `refuse_repeated_keys` itself."""
    option_or_fragment = re.compile(r"^  (document:|with:|- northbound.ovn._connection.sandbox$)", re.MULTILINE)
    modules = set()
    for path in (ROOT / "plugins/modules").glob("[a-z]*.py"):
        documentation = path.read_text().partition("\nEXAMPLES = ")[0]
        if option_or_fragment.search(documentation):
            modules.add(path.stem)
    assert modules == {module for module, _option, _others in DOCUMENT_OPTIONS}


@pytest.mark.parametrize(("module", "option", "others"), DOCUMENT_OPTIONS)
def test_json_text_with_a_repeated_key(directory: Path, module: str, option: str, others: dict[str, Any]) -> None:
    result = run_module(module, {"remotes": [f"unix:{directory}/none"], option: TWICE, **others}, fails="invalid_value")
    assert result["msg"].startswith(f'{option}: the key "logical_switches" is written twice, in lines 1 and 2')
    assert result["failure"]["code"] == "invalid_value"
