# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The service ovn-libvirt with a real Open vSwitch. The scenario one_machine has a real libvirt."""

from __future__ import annotations

import os
import subprocess
from contextlib import ExitStack
from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.container_host import ContainerHost
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import wait_for

MACHINE = "3f2b6c1e-0000-4000-8000-000000000001"
VIRSH = """#!/bin/sh
cd "$OVS_RUNDIR"
case $4 in
    event) exec cat events ;;
    list) cat running ;;
    domstate) echo "paused (migrating)" ;;
esac
"""


def test_port_follows_the_machine(directory: Path, nb: Ovsdb, sb: Ovsdb) -> None:
    with ExitStack() as stack:
        host = ContainerHost(directory, nb, sb)
        stack.callback(host.stop)
        virsh = host.directory / "bin/virsh"
        virsh.write_text(VIRSH)
        virsh.chmod(0o755)
        running = host.directory / "running"
        running.write_text(MACHINE)
        os.mkfifo(host.directory / "events")
        events = stack.enter_context(open(host.directory / "events", "r+b", buffering=0))
        service = stack.enter_context(subprocess.Popen(host.command("libvirt_ports.py"), env=host.environment))
        stack.callback(service.kill)

        host.run("ip", "link", "add", "vnet0", "type", "veth")
        ids = [f"external_ids:{pair}" for pair in (f"vm-id={MACHINE}", "port-profile=web-1", "iface-id=random")]
        host.ovs.ctl("add-port", "br-int", "vnet0", "--", "set", "Interface", "vnet0", *ids)
        wait_for(lambda: host.connected() == {"web-1"}, "the running machine has its port")
        running.write_text("")
        events.write(b"Suspended Migrated\n")
        wait_for(lambda: host.connected() == {MACHINE}, "the leaving machine has released its port")
