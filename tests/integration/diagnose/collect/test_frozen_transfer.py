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
    "packet_capture": {"place": {"port": "web-1"}, "dest": "web-1.pcap"},
    "internal_evidence_fetch": {},
    "internal_evidence_keep": {"src": "hosts.yml", "directory": "unused"},
}


@pytest.mark.nightly
def test_no_command_follows_a_timeout(directory: Path) -> None:
    hosts = {}
    for module, options in TASKS.items():
        (directory / module).mkdir()
        hosts[module] = {**unreachable_host(directory / module), "ansible_python_interpreter": "/frozen-python"}
        (directory / module / "ssh").write_text(SSH)
        task = {f"northbound.ovn.{module}": options, "timeout": 20}
        play = {"hosts": module, "gather_facts": False, "tasks": [task]}
        (directory / f"{module}.yml").write_text(yaml.safe_dump([play]))
    write_inventory(directory, hosts, {}, ansible_pipelining=False, ansible_ssh_transfer_method="piped")
    runs = run_playbooks(directory, [["-ihosts.yml", f"{module}.yml"] for module in TASKS])
    for module, (status, output) in zip(TASKS, runs):
        assert status == 2, output
        assert (directory / module / "ssh.frozen").read_text() == ""
