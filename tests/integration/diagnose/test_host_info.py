# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks that make a single observation on a chassis."""

from __future__ import annotations

import json
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.container_host import ContainerHost, mac_of
from ansible_collections.northbound.ovn.tests.support.guides.playbook_output import answer_of
from ansible_collections.northbound.ovn.tests.support.local_hosts import local_host, write_inventory
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks

pytestmark = pytest.mark.slow
STOPPED_CONTAINER = [{"Id": "c0ffee", "State": {"Pid": 0}, "NetworkSettings": {"Networks": {}}}]


@pytest.fixture(name="host")
def _host(directory: Path, nb: Ovsdb, sb: Ovsdb, monkeypatch: pytest.MonkeyPatch) -> Iterator[ContainerHost]:
    host = ContainerHost(directory, nb, sb)
    host.run("ln", "-s", str(host.directory), "/run/openvswitch")
    runtimes = directory / "runtimes"
    runtimes.mkdir()
    for name in ("podman", "docker"):
        (runtimes / name).write_text(f"#!/bin/sh\necho '{json.dumps(STOPPED_CONTAINER)}'\n")
        (runtimes / name).chmod(0o755)
    monkeypatch.setenv("PATH", f"{runtimes}:{os.environ['PATH']}")
    central = {"c1": local_host(directory / "c1")}
    chassis = {"h1": local_host(host.directory, host.enter)}
    write_inventory(directory, central, chassis, ovn_nb_remotes=nb.remotes, ovn_sb_admin_remotes=sb.remotes)
    yield host
    host.stop()


@pytest.mark.nightly
def test_connections_and_rule_usage(host: ContainerHost, nb: Ovsdb, directory: Path) -> None:
    nb.ctl("acl-add", "web", "from-lport", "1", "icmp4", "allow-related")
    for number in (1, 2):
        name = f"web-{number}"
        port = {"name": name, "iface_id": name, "netns": name, "wait_installed": True}
        host.module("vif", {**port, "mac": mac_of(number), "addresses": [f"10.1.0.1{number}/24"]})
    nb.ctl("--wait=hv", "sync")
    ping = ["ip", "netns", "exec", "web-1", "ping", "-n"]
    host.run(*ping, "-c", "1", "-w", "60", "10.1.0.12")
    calls = [
        ["-ihosts.yml", "northbound.ovn.record_connections", "-eovn_record_connections_seconds=1"],
        ["-ihosts.yml", "northbound.ovn.rule_usage"],
    ]
    # Open vSwitch soon forgets a ping that has ended.
    with subprocess.Popen([*host.enter, *ping, "-w", "600", "10.1.0.12"], stdout=subprocess.DEVNULL) as pinging:
        try:
            (recorded, counted) = run_playbooks(directory, calls)
        finally:
            pinging.kill()

    assert recorded[0] == 0, recorded[1]
    connections = json.loads((directory / "connections.json").read_text())["connections"]
    assert [(row["from"]["port"], row["to"]["port"], row["protocol"]) for row in connections] == [
        ("web-1", "web-2", "icmp")
    ]
    assert counted[0] == 0, counted[1]
    assert "Used:" in answer_of(counted[1])
    assert "Not read" not in answer_of(counted[1])


@pytest.mark.usefixtures("host")
def test_containers(directory: Path) -> None:
    calls = [
        ["-ihosts.yml", "northbound.ovn.capture", "-eovn_capture_port=h1:box"],
        ["-ihosts.yml", "northbound.ovn.explain", "-eovn_explain_from=h1:box", "-eovn_explain_to=web-2"],
    ]
    for _status, output in run_playbooks(directory, calls):
        assert "container box is not running on h1" in answer_of(output), output
