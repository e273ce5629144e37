# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Modules on a host without the library netaddr, which few values need."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

# No Python of the machine has the library, so that the module cannot continue with another one.
RUN = """
import json, sys
sys.modules["netaddr"] = None
import importlib.util
find = importlib.util.find_spec
importlib.util.find_spec = lambda name, *rest: None if name == "netaddr" else find(name, *rest)
from ansible.module_utils.common import respawn
respawn.probe_interpreters_for_module = lambda *arguments: None
from ansible_collections.northbound.ovn.tests.support.runner import run_module
print(json.dumps(run_module(**json.load(sys.stdin))))
"""


def run(name: str, args: dict[str, Any], fails: str = "") -> dict[str, Any]:
    environment = {**os.environ, "PYTHONPATH": str(ROOT / ".cache")}
    given = json.dumps({"name": name, "args": args, "fails": fails})
    done = subprocess.run(
        [sys.executable, "-c", RUN],
        input=given,
        env=environment,
        capture_output=True,
        text=True,
        timeout=COMMAND_TIMEOUT,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return dict(json.loads(done.stdout))


@pytest.mark.slow
def test_without_netaddr(nb: Ovsdb) -> None:
    assert run("logical_switch", {"remotes": nb.remotes, "name": "web"})["changed"]
    found = run("nb_info", {"remotes": nb.remotes, "tables": {"Logical_Switch": {"columns": ["name"]}}})
    assert [row["name"] for row in found["tables"]["Logical_Switch"]] == ["web"]
    failed = run("address_set", {"remotes": nb.remotes, "name": "servers", "addresses": ["fd00::0:1"]}, fails="netaddr")
    assert "netaddr" in failed["msg"]
