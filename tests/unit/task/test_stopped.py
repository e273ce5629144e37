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


@pytest.mark.parametrize("venv", CORES)
@pytest.mark.slow
def test_hosts_stop_together_although_one_was_unreachable(tmp_path, venv):
    later = {"ansible.builtin.debug": {"msg": "{{ inventory_hostname }} continues"}}
    failing = {"ansible.builtin.fail": {"msg": "broken"}, "when": "inventory_hostname == 'b'"}
    (tmp_path / "steps.yml").write_text(yaml.safe_dump([failing, later]))
    stopped = {
        "ansible.builtin.import_tasks": f"{ROOT}/playbooks/tasks/stopped.yml",
        "vars": {"__ovn_state": "Halfway."},
    }
    block = {"block": [{"ansible.builtin.include_tasks": "steps.yml"}, later], "when": "__ovn_no_host_has_failed"}
    connect = {"ansible.builtin.raw": "true", "when": "inventory_hostname == 'lost'"}
    plays = [
        {
            "hosts": "all",
            "tasks": [connect, {"ansible.builtin.import_tasks": f"{ROOT}/playbooks/tasks/unreachable.yml"}],
        },
        {
            "hosts": "a:b:lost{{ __ovn_not_unreachable }}",
            "any_errors_fatal": True,
            "vars_files": [f"{ROOT}/playbooks/vars/{name}.yml" for name in ("hosts", "together")],
            "tasks": [{**block, "rescue": [stopped]}],
        },
        {"hosts": "all", "tasks": [later]},
    ]
    (tmp_path / "play.yml").write_text(yaml.safe_dump([{**play, "gather_facts": False} for play in plays]))
    ssh = tmp_path / "ssh"
    ssh.write_text("#!/bin/sh\nexit 255\n")
    ssh.chmod(0o755)
    command = [venv / "bin/ansible-playbook", "-i", "a,b,c,lost", "-e", f"ansible_ssh_executable={ssh}", "play.yml"]
    done = subprocess.run(command, cwd=tmp_path, env=ansible(tmp_path), capture_output=True, text=True, check=False)

    assert done.returncode in (2, 4), done.stderr
    assert "  Stopped on b.\n  broken\n  Halfway.\n  Next:" in done.stdout.rpartition("TASK")[2]
    assert not re.findall(r"\b[abc] continues", done.stdout)
