# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role ovn_pki on two hosts, which have their files in two directories."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

pytestmark = pytest.mark.nightly


def run_role(directory: Path, fails: str = "", tasks: Sequence[object] = (), **settings: object) -> str:
    variables = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ovn_address": "127.0.0.1",
        "ovn_manage_packages": False,
        "__ovn_in_playbook": True,  # leaves out the steps that need root
        "ovn_pki_ca_directory": f"{directory}/pki",
        **settings,
    }
    for name in ("private_key", "certificate", "ca_cert"):
        variables[f"ovn_tls_{name}"] = f"{directory}/{{{{ inventory_hostname }}}}/{name}.pem"
    inventory = {"ovn_central": {"vars": variables, "hosts": {"c1": {}, "c2": {}}}}
    play = {"hosts": "all", "roles": ["northbound.ovn.ovn_pki"], "tasks": list(tasks)}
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


def test_earlier_site_gets_the_lifetimes_and_a_name_is_used_again(directory: Path) -> None:
    def files(host: str) -> dict[str, str]:
        return {name: f"{directory}/{host}/{name}.pem" for name in ("private_key", "certificate", "ca_cert")}

    run_role(directory, ovn_pki_days=365, ovn_pki_ca_days=3650)
    shutil.copytree(directory / "c2", directory / "earlier")
    lock_out = {
        "ansible.builtin.include_role": {"name": "northbound.ovn.ovn_pki", "tasks_from": "lock_out"},
        "vars": {"__ovn_pki_removed_hosts": ["c2"], "__ovn_pki_removed_in_use": ["c2"]},
        "when": "inventory_hostname == 'c2'",
    }
    run_role(directory, tasks=[lock_out])
    c1 = run_module("tls_info", {**files("c1"), "ca_cert": files("earlier")["ca_cert"]})
    assert (c1["problems"], c1["days_left"]) == ([], 3649)
    assert run_module("tls_info", files("c1"))["authorities"][0]["days_left"] == 7299

    kept = (directory / "c1/certificate.pem").read_text()
    run_role(directory)
    assert (directory / "c1/certificate.pem").read_text() == kept
    trusted = {"ca_cert": files("c1")["ca_cert"]}
    assert run_module("tls_info", {**files("c2"), **trusted})["problems"] == []
    [problem] = run_module("tls_info", {**files("earlier"), **trusted})["problems"]
    assert "its host was removed" in problem


# Each host sees its own directory at the same path, and none of this machine's IPsec files.
SEPARATE_HOST = """#!/bin/sh
exec unshare --user --map-root-user --mount sh -ec '
    mount --bind {directory}/{host} {directory}/own
    [ ! -d /etc/ipsec.d ] || mount -t tmpfs none /etc/ipsec.d
    exec {python} "$@"' sh "$@"
"""


def test_first_host_hands_over_the_only_ca_when_it_departs(directory: Path) -> None:
    (directory / "own").mkdir()
    (directory / "host_vars").mkdir()
    for host in ("c1", "c2"):
        (directory / host).mkdir()
        python = directory / f"python-{host}"
        python.write_text(SEPARATE_HOST.format(directory=directory, host=host, python=sys.executable))
        python.chmod(0o755)
        variables = {
            f"ovn_tls_{name}": f"{directory}/own/{name}.pem" for name in ("private_key", "certificate", "ca_cert")
        }
        variables |= {"ansible_python_interpreter": str(python), "ovn_pki_ca_directory": f"{directory}/own/pki"}
        (directory / f"host_vars/{host}.yml").write_text(yaml.safe_dump(variables))
    run_role(directory)
    ca_key = (directory / "c1/pki/ca-key.pem").read_text()
    assert not (directory / "c2/pki").exists()
    shutil.copytree(directory / "c1", directory / "removed")

    with (directory / "host_vars/c1.yml").open("a") as file:
        file.write("ovn_databases_state: absent\n")
    depart = {
        "ansible.builtin.include_role": {"name": "northbound.ovn.ovn_pki", "tasks_from": "depart"},
        "vars": {"__ovn_pki_was_in_use": False},
        "when": "inventory_hostname == 'c1'",
    }
    run_role(directory, tasks=[depart])
    assert list(directory.glob("c1/**/*key*")) == []
    assert (directory / "c2/pki/ca-key.pem").read_text() == ca_key
    files = {name: f"{directory}/removed/{name}.pem" for name in ("private_key", "certificate")}
    [problem] = run_module("tls_info", {**files, "ca_cert": f"{directory}/c2/ca_cert.pem"})["problems"]
    assert "its host was removed" in problem

    assert not re.search("changed=[1-9]", run_role(directory, tasks=[depart]))
