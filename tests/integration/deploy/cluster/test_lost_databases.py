# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ovn_databases role, on a host without databases. Only its preflight runs, in check mode."""

from __future__ import annotations

import os
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, schemas

WORKLOAD = ("add-br", "br-int", "--", "add-port", "br-int", "web", "--", "set", "Interface", "web")
WORKLOAD += ("external_ids:iface-id=web",)
DEPLOYED = ("set", "Open_vSwitch", ".", "external_ids:ovn-remote=ssl:127.0.0.1:6642")


@pytest.fixture(name="switch")
def _switch(directory: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Ovsdb]:
    """The database of a chassis, where ovs-vsctl finds it without options."""
    switch = Ovsdb(directory, schemas("vswitch")[0])
    (directory / "run").mkdir()
    (directory / "run/db.sock").symlink_to(switch.unix.removeprefix("unix:"))
    monkeypatch.setenv("OVS_RUNDIR", str(directory / "run"))
    yield switch
    switch.stop()


def use_of_chassis() -> str:
    script = ROOT / "roles/ovn_databases/files/chassis-use.sh"
    return subprocess.run(["sh", script], env=os.environ, capture_output=True, text=True, check=True).stdout.strip()


def test_use_of_a_chassis(switch: Ovsdb) -> None:
    switch.ctl(*WORKLOAD)
    assert use_of_chassis() == "new"
    switch.ctl(*DEPLOYED)
    assert use_of_chassis() == "workloads"
    switch.ctl("del-port", "web")
    assert use_of_chassis() == "idle"


@pytest.mark.slow
def test_role_reads_chassis_outside_the_run(directory: Path, switch: Ovsdb) -> None:
    switch.ctl(*WORKLOAD, "--", *DEPLOYED)
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable, "ovn_address": "127.0.0.1"}
    play = {"hosts": "controllers", "gather_facts": False, "roles": ["northbound.ovn.ovn_databases"]}
    (directory / "site.yml").write_text(yaml.safe_dump([play]))
    call = ["-ihosts.yml", "site.yml", "--check", "--tags=ovn_databases_preflight", "--limit=c1"]
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        down = {"ansible_host": "127.0.0.1", "ansible_port": closed.getsockname()[1]}
        inventory = {
            "ovn_central": {"children": {"controllers": {"hosts": {"c1": local}}}},
            "ovn_chassis": {"hosts": {"h1": down, "h2": local}},
        }
        (directory / "hosts.yml").write_text(yaml.safe_dump(inventory))
        refused, confirmed = run_playbooks(directory, [call, [*call, "-eovn_databases_start_empty=true"]])

    assert refused[0] == 2, refused[1]
    assert "The workloads on h2 would lose their network." in refused[1]
    assert "h1 could not be checked" in refused[1]
    assert "ansible-playbook -i hosts.yml northbound.ovn.restore" in refused[1]
    assert "-e ovn_databases_start_empty=true" in refused[1]
    assert confirmed[0] == 0, confirmed[1]
