# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Roles reject a wrong inventory before they change any host. Check mode protects the machine that runs the tests."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program, schemas
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT


def run_role(
    directory: Path, role: str, defaults: dict[str, Any] | None = None, hosts: str = "all", **wrong: Any
) -> str:
    """Run a role on two hosts, with these defaults of modules.

    Only h1 has a wrong value. Return the output of the failed run.
    """
    own = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ovn_pki_ca_directory": str(directory / "ca"),
    }
    files = {
        f"ovn_tls_{name}": f"{directory}/{{{{ inventory_hostname }}}}/{name}.pem"
        for name in ("private_key", "certificate", "ca_cert")
    }
    inventory = {"ovn_central": {"vars": {**own, **files}, "hosts": {"h1": wrong, "h2": {}}}}
    (directory / "hosts.yml").write_text(yaml.safe_dump(inventory))
    play = {
        "hosts": hosts,
        "gather_facts": role == "ovn_controller",
        "module_defaults": defaults or {},
        "roles": [f"northbound.ovn.{role}"],
    }
    (directory / "play.yml").write_text(yaml.safe_dump([play]))
    paths = os.pathsep.join([str(ROOT / ".cache"), os.environ.get("ANSIBLE_COLLECTIONS_PATH", "")])
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": paths, "ANSIBLE_NOCOLOR": "true"}
    command = [program("ansible-playbook"), "--check", "-i", "hosts.yml", "play.yml"]
    done = subprocess.run(
        command, cwd=directory, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
    output = done.stdout + done.stderr
    assert done.returncode != 0, output
    return output


@pytest.mark.slow
@pytest.mark.parametrize(
    ("address", "reason"),
    [
        ("192.0.2.99", "no interface of this host has the address 192.0.2.99"),
        ("192.0.2.300", "'192.0.2.300' is not a valid IP address"),
    ],
)
def test_invalid_address_replaces_no_certificate(directory: Path, address: str, reason: str) -> None:
    output = run_role(directory, "ovn_pki", ovn_address=address)
    assert reason in output
    assert "would be updated" not in output, "the other host must not change either"


@pytest.mark.slow
def test_host_name_for_a_database_server(directory: Path) -> None:
    output = run_role(directory, "ovn_databases", hosts="h1", ovn_address="h1.example.net")
    assert "ovn_address: h1.example.net is a host name, but the role needs an IP address" in output
    assert "No database was changed" in output


@pytest.mark.slow
def test_no_second_authority_beside_other_hosts(directory: Path) -> None:
    """The hosts share their files here. A directory exists, but is not a certificate of h1."""
    (directory / "h1/certificate.pem").mkdir(parents=True)
    assert "but h2 already have certificates" in run_role(directory, "ovn_pki", hosts="h1", ovn_address="127.0.0.1")


@pytest.mark.nightly
def test_certificates_that_open_vswitch_overrides(directory: Path) -> None:
    local = Ovsdb(directory, schemas("vswitch")[0])
    local.ctl("set-ssl", "/other/key.pem", "/other/cert.pem", "/other/ca.pem")
    try:
        output = run_role(directory, "ovn_controller", {"northbound.ovn.internal_deployment_info": {"db": local.unix}})
    finally:
        local.stop()
    assert "would use /other/key.pem, /other/cert.pem, /other/ca.pem instead" in output
    assert "ovs-vsctl del-ssl" in output
