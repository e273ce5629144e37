# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Modules also work under their earlier names, with the defaults for these names and for their action groups."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

GROUP = {"remotes": ["unix:/absent/sb.sock"], "executable": "/bin/true"}
TASKS = {
    "trace": ({"from": "web-1", "to": "web-2"}, "unix:/absent/sb.sock"),
    "rule_usage": ({}, "unix:/absent/switch.sock"),
}


@pytest.mark.slow
def test_earlier_names(tmp_path: Path) -> None:
    assert set(TASKS) == set(yaml.safe_load((ROOT / "meta/runtime.yml").read_text())["plugin_routing"]["modules"])
    play = {
        "hosts": "localhost",
        "gather_facts": False,
        "module_defaults": {
            "group/northbound.ovn.sb": GROUP,
            "northbound.ovn.rule_usage": {"db": "unix:/absent/switch.sock"},
        },
        "tasks": [
            {f"northbound.ovn.{name}": options, "ignore_errors": True} for name, (options, _remote) in TASKS.items()
        ],
    }
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    ((status, output),) = run_playbooks(tmp_path, [["-i", "localhost,", "-c", "local", "play.yml"]])
    assert status == 0, output
    for _options, remote in TASKS.values():
        assert f"cannot connect to {remote}" in output
