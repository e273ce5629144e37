# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role ovn_pki on two hosts, which have their files in two directories."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

pytestmark = pytest.mark.nightly


def run_role(directory: Path, fails: str = "") -> str:
    variables = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ovn_address": "127.0.0.1",
        "ovn_manage_packages": False,
        "__ovn_in_playbook": True,  # leaves out the steps that need root
        "ovn_pki_ca_directory": f"{directory}/pki",
    }
    for name in ("private_key", "certificate", "ca_cert"):
        variables[f"ovn_tls_{name}"] = f"{directory}/{{{{ inventory_hostname }}}}/{name}.pem"
    inventory = {"ovn_central": {"vars": variables, "hosts": {"c1": {}, "c2": {}}}}
    play = {"hosts": "all", "roles": ["northbound.ovn.ovn_pki"]}
    (directory / "hosts.yml").write_text(yaml.safe_dump(inventory))
    (directory / "play.yml").write_text(yaml.safe_dump([play]))
    paths = os.pathsep.join([str(ROOT / ".cache"), os.environ.get("ANSIBLE_COLLECTIONS_PATH", "")])
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": paths, "ANSIBLE_NOCOLOR": "true"}
    command = [program("ansible-playbook"), "-i", "hosts.yml", "play.yml"]
    done = subprocess.run(
        command, cwd=directory, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
    assert (done.returncode != 0) is bool(fails), done.stdout + done.stderr
    assert fails in done.stdout, done.stdout + done.stderr
    return done.stdout


def test_writable_file_and_lost_ca(directory: Path) -> None:
    run_role(directory)
    assert (directory / "pki").stat().st_mode & 0o777 == 0o700
    kept = (directory / "c1/certificate.pem").read_text()

    (directory / "c2/ca_cert.pem").chmod(0o666)
    run_role(directory)
    assert (directory / "c2/ca_cert.pem").stat().st_mode & 0o777 == 0o644
    assert (directory / "c1/certificate.pem").read_text() == kept

    # Both hosts need a certificate. Only the first runs the check, which must stop the second as well.
    shutil.rmtree(directory / "pki")
    shutil.rmtree(directory / "c2")
    (directory / "c1/certificate.pem").chmod(0o666)
    run_role(directory, fails="but c1 already have certificates")
    assert not (directory / "pki").exists()
