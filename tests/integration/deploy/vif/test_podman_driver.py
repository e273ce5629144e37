# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The network driver of Podman disconnects containers from Open vSwitch."""

from __future__ import annotations

import json
import os
import subprocess
from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.container_host import chassis_program
from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT
from ovn_chassis.drivers.attachments import device_of


def test_renamed_container(directory: Path, sb: Ovsdb) -> None:
    """Its interface has the name of the port with which it started. Interfaces that the driver did not create stay."""
    host = IsolatedChassis(directory, sb, "h1")
    (host.directory / "db.sock").symlink_to(host.ovs.unix.removeprefix("unix:"))  # where programs search it
    try:
        for device, container in ((device_of("web-1"), "c1"), (device_of("web-2"), "c2"), ("other", "c1")):
            host.run("ip", "link", "add", device, "type", "veth", "peer", "name", f"{device}p")
            keys = [f"external_ids:container_id={container}", "external_ids:container_iface=eth0"]
            host.run(
                "ovs-vsctl",
                f"--db={host.ovs.unix}",
                "add-port",
                "br-int",
                device,
                "--",
                "set",
                "Interface",
                device,
                *keys,
            )
        given = {
            "container_id": "c1",
            "container_name": "renamed",
            "network": {},
            "network_options": {"interface_name": "eth0", "options": None},
        }
        command = [
            *host.enter,
            *chassis_program("podman_driver.py"),
            "teardown",
            "/run/netns/none",
        ]
        environment = {**os.environ, "OVS_RUNDIR": str(host.directory)}
        done = subprocess.run(
            command,
            input=json.dumps(given),
            env=environment,
            capture_output=True,
            text=True,
            timeout=COMMAND_TIMEOUT,
            check=False,
        )
        assert (done.returncode, done.stdout) == (0, ""), done
        assert {*host.run("ovs-vsctl", f"--db={host.ovs.unix}", "list-ports", "br-int").split()} == {
            device_of("web-2"),
            "other",
        }
    finally:
        host.stop()
