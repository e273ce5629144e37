# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that cannot get the CA certificate that refuses chassis do not start with another one."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT


@pytest.mark.slow
@pytest.mark.parametrize("earlier", [False, True])
def test_ca_host_is_unreachable(directory: Path, earlier: bool) -> None:
    silent = directory / "ssh"
    silent.write_text("#!/bin/sh\nexit 255\n")
    silent.chmod(0o700)
    (directory / "ca.pem").write_text("CA")
    if earlier:
        (directory / "ca-without-chassis.pem").write_text("restricted CA")
    own = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ovn_tls_ca_cert": str(directory / "ca.pem"),
        "ovn_pki_ca_host": "pki",
    }
    away = {"ansible_connection": "ssh", "ansible_ssh_executable": str(silent)}
    (directory / "hosts.yml").write_text(
        yaml.safe_dump({"ovn_central": {"hosts": {"c1": own}}, "others": {"hosts": {"pki": away}}})
    )
    tasks = [
        {"ansible.builtin.include_role": {"name": "northbound.ovn.ovn_pki", "tasks_from": name}}
        for name in ("read_ca", "restrict")
    ]
    (directory / "play.yml").write_text(
        yaml.safe_dump([{"hosts": "c1", "gather_facts": True, "gather_subset": ["!all"], "tasks": tasks}])
    )
    paths = os.pathsep.join([str(ROOT / ".cache"), os.environ.get("ANSIBLE_COLLECTIONS_PATH", "")])
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": paths, "ANSIBLE_NOCOLOR": "true"}
    command = [program("ansible-playbook"), "-i", "hosts.yml", "play.yml"]
    done = subprocess.run(
        command, cwd=directory, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
    assert ("would accept certificates of chassis" in done.stdout) != earlier, done.stdout + done.stderr
    assert (done.returncode == 0) == earlier
    assert [path.read_text() for path in directory.glob("ca-without-chassis.pem")] == (
        ["restricted CA"] if earlier else []
    )
