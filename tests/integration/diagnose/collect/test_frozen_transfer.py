# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host that freezes while a module runs. Without pipelining, Ansible has a directory to remove there."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.local_hosts import unreachable_host, write_inventory
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks

# It runs commands on this machine. At the module, it blocks until its caller ends; it records later commands.
SSH = """#!/bin/sh
for command; do :; done
if [ -e "$0.frozen" ]; then echo "$command" >>"$0.frozen"; exit; fi
case $command in *frozen-python*) touch "$0.frozen"; exec tail --pid=$PPID -f /dev/null ;; esac
exec sh -c "$command"
"""
TASKS = {
    "capture": {"northbound.ovn.packet_capture": {"place": {"port": "web-1"}, "dest": "web-1.pcap"}},
    "fetch": {"northbound.ovn.internal_evidence": {"fetch": {}}},
    "keep": {"northbound.ovn.internal_evidence": {"keep": {"src": "hosts.yml", "directory": "unused"}}},
}


@pytest.mark.nightly
def test_no_command_follows_a_timeout(directory: Path) -> None:
    hosts = {}
    for name, action in TASKS.items():
        (directory / name).mkdir()
        hosts[name] = {**unreachable_host(directory / name), "ansible_python_interpreter": "/frozen-python"}
        (directory / name / "ssh").write_text(SSH)
        task = {**action, "timeout": 20}
        play = {"hosts": name, "gather_facts": False, "tasks": [task]}
        (directory / f"{name}.yml").write_text(yaml.safe_dump([play]))
    write_inventory(directory, hosts, {}, ansible_pipelining=False, ansible_ssh_transfer_method="piped")
    runs = run_playbooks(directory, [["-ihosts.yml", f"{name}.yml"] for name in TASKS])
    for name, (status, output) in zip(TASKS, runs):
        assert status == 2, output
        assert (directory / name / "ssh.frozen").read_text() == ""
