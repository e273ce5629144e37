# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Python with which the role ovn_pki issues certificates."""

from __future__ import annotations

import subprocess
from pathlib import Path

import yaml
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT


def test_inventory_without_an_interpreter(tmp_path: Path) -> None:
    """In the variables of a task, ansible-core 2.19 and newer also find the interpreter that the task itself sets."""
    task = {
        "ansible.builtin.debug": {"msg": "{{ __ovn_pki_pythons | join(' and ') }}"},
        "vars": {"ansible_python_interpreter": "{{ __ovn_pki_pythons | last }}"},
    }
    variables = {"ovn_pki_ca_host": "c1", "ovn_pki_ca_copies": False}
    play = {
        "hosts": "h1",
        "gather_facts": False,
        "vars": variables,
        "vars_files": [str(ROOT / "roles/ovn_pki/vars/main.yml")],
        "tasks": [task],
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    (tmp_path / "hosts.yml").write_text(
        yaml.safe_dump({"all": {"hosts": {"c1": {"ansible_python_interpreter": "/opt/python"}, "h1": {}}}})
    )
    command = [program("ansible-playbook"), "-i", "hosts.yml", "play.yml"]
    output = subprocess.run(
        command, cwd=tmp_path, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    ).stdout
    assert "/usr/bin/python3 and /opt/python" in output
