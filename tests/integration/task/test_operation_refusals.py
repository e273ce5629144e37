# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operation that refuses ends with its reason, and no later play runs."""

from __future__ import annotations

import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks

REASONS = {
    "convert": "Nothing was changed. c1: unreachable",
    "restore": "OVN_Northbound: this run does not reach c1",
}


@pytest.mark.nightly
def test_refusal_beside_an_unreachable_host(directory: Path) -> None:
    """Ansible ends a run only if it counts all hosts of a play as failed or unreachable."""
    ssh = directory / "ssh"
    ssh.write_text("#!/bin/sh\nexit 255\n")
    ssh.chmod(0o755)
    central = {"c1": {"ansible_connection": "ssh", "ansible_ssh_executable": str(ssh)}, "c2": None, "c3": None}
    variables = {
        "ansible_connection": "local",
        "ansible_become": False,
        "ansible_python_interpreter": sys.executable,
        "ovn_address": "127.0.0.1",
        "ovn_databases_backup_directory": str(directory),
    }
    groups = {"ovn_central": {"hosts": central}, "ovn_chassis": {"hosts": {"h1": None}}}
    (directory / "hosts.yml").write_text(yaml.safe_dump({"all": {"vars": variables, "children": groups}}))
    results = run_playbooks(directory, [[f"northbound.ovn.{name}", "-ihosts.yml", "--check"] for name in REASONS])
    for reason, (status, output) in zip(REASONS.values(), results, strict=True):
        assert status != 0, output
        assert output.count("PLAY [") == 2, output
        assert f"\n  {reason}" in output.partition("TASK [Show the answer]")[2], output
