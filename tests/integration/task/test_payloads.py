# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Modules as the payloads that Ansible sends. A host compiles each file that a task imports, in each task."""

from __future__ import annotations

import base64
import gc
import io
import json
import re
import subprocess
import sys
import zipfile
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.benchmark.payload import build
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.runner import load, run_module

# Runs a payload, and prints the name and the size of each file of module_utils that Python compiles.
WATCH = """
import runpy, sys
def watch(event, arguments):
    if event == "compile" and "/plugins/module_utils/" in str(arguments[1]) and arguments[0]:
        print("compiled", arguments[1].partition("/plugins/module_utils/")[2], len(arguments[0]), file=sys.stderr)
sys.addaudithook(watch)
runpy.run_path(sys.argv.pop(), run_name="__main__")
"""
PORT = {"name": "web-1", "addresses": ["02:00:00:00:00:01 10.0.0.1"]}
NETWORK = {"owner": "shop", "prune": True, "document": {"logical_switches": [{"name": "web", "ports": [PORT]}]}}


@pytest.mark.parametrize(
    ("module", "options", "kilobytes"),
    [
        pytest.param("logical_switch_port", {"switch": "web", **PORT}, 390, id="port"),
        pytest.param("topology_info", {}, 790, id="export"),  # plans the export, to find rows that it cannot recreate
        pytest.param("topology", NETWORK, 850, id="topology"),
    ],
)
@pytest.mark.slow
def test_source_of_an_unchanged_task(nb: Ovsdb, module: str, options: dict[str, Any], kilobytes: int) -> None:
    """If a task exceeds its limit, import what it does not use in the function that needs it."""
    run_module("topology", {"remotes": nb.remotes, **NETWORK})
    host = nb.directory / "host"
    host.mkdir()
    python, payload = build(module).command(host / "payload.py", {"remotes": nb.remotes, **options})
    environment = {"HOME": str(host), "TMPDIR": str(host), "PYTHONPYCACHEPREFIX": sys.pycache_prefix or ""}

    done = subprocess.run([python, "-c", WATCH, payload], env=environment, capture_output=True, text=True, check=True)

    assert json.loads(done.stdout)["changed"] is False
    compiled = [line.split()[1:] for line in done.stderr.splitlines() if line.startswith("compiled ")]
    names = [name for name, _size in compiled if name != "_base/quick_start.py"]
    assert "_task/module.py" in names
    assert sorted(names) == sorted(set(names)), "each file is compiled once"
    assert [path.name for path in host.iterdir()] == ["payload.py"], "nothing is left on the host"
    assert sum(int(size) for _name, size in compiled) <= kilobytes * 1000, names


@pytest.mark.slow
def test_path_info_packs_no_code_that_changes_a_network() -> None:
    encoded = max(re.findall(r"[A-Za-z0-9+/=]+", build("path_info").text), key=len)
    names = zipfile.ZipFile(io.BytesIO(base64.b64decode(encoded))).namelist()
    assert any("/_diagnose/" in name for name in names)
    assert [name for name in names if "/_manage/" in name] == []


def test_each_module_begins_with_quick_start() -> None:
    for path in (ROOT / "plugins/modules").glob("[a-z]*.py"):
        _before, package, rest = path.read_text().partition(".plugins.module_utils.")
        if package:
            assert rest.startswith("_base.quick_start import quick_start\n\nquick_start()\n"), path.name


def test_other_processes_are_not_changed() -> None:
    before = list(sys.path_hooks), gc.get_threshold()
    load("logical_switch").quick_start()
    assert (sys.path_hooks, gc.get_threshold()) == before
