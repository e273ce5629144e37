# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A failed play ends with its reason, and no host continues that would have stopped without the `rescue`."""

from __future__ import annotations

import re
import subprocess

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.hostile import CORES
from ansible_collections.northbound.ovn.tests.support.playbooks import ROOT, ansible


@pytest.mark.parametrize("venv", CORES)
@pytest.mark.parametrize(("others_continue", "continuing"), [(False, []), (True, ["a", "c"])])
@pytest.mark.slow
def test_one_host_fails(tmp_path, venv, others_continue, continuing):
    stopped = {
        "ansible.builtin.import_tasks": str(ROOT / "playbooks/tasks/stopped.yml"),
        "vars": {"__ovn_others_continue": others_continue, "__ovn_after_failure": ["Try again."]},
    }
    failing = {"ansible.builtin.fail": {"msg": 'no "eth9"\nhere'}, "when": "inventory_hostname == 'b'"}
    later = {"ansible.builtin.debug": {"msg": "{{ inventory_hostname }} continues"}}
    plays = [
        {"hosts": "all", "gather_facts": False, "tasks": [task]}
        for task in ({"block": [failing], "rescue": [stopped]}, later)
    ]
    (tmp_path / "play.yml").write_text(yaml.safe_dump(plays))
    command = [venv / "bin/ansible-playbook", "-i", "a,b,c", "play.yml"]
    done = subprocess.run(command, cwd=tmp_path, env=ansible(tmp_path), capture_output=True, text=True, check=False)
    assert done.returncode == 2, done.stderr
    assert '  Stopped on b.\n  no "eth9"\n  here\n  Try again.\n' in done.stdout.rpartition("fatal:")[2]
    assert sorted(re.findall(r"(\w) continues", done.stdout)) == continuing
