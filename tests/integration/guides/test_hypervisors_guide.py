# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scripts in the manual connect QEMU, Xen and Proxmox VE guests.

Network namespaces replace the guests, and a directory replaces XenStore.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovn import northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.traffic.ping import ping

GUIDE = (ROOT / "docs/guides/virtual-machines.md").read_text() + (
    ROOT / "docs/integrations/other-platforms.md"
).read_text()
QEMU, PROXMOX, XEN = re.findall(r"^```sh\n(#!.*?)^```", GUIDE, re.MULTILINE | re.DOTALL)
BRIDGE_MTU = "#!/bin/sh -e\n" + "".join(re.findall(r"^ovs-vsctl set Interface br-int .*\n", GUIDE, re.MULTILINE))
MTU = 1442  # of the subnet in the guide
ADDRESSES = {"vm-1": "10.1.0.34", "vm-3": "10.1.0.36", "tap100i0": "10.1.0.37", "tap100i1": "10.1.0.38"}
XENSTORE = {"xenstore-read": 'cat "$XENSTORE$1"', "xenstore-write": 'printf %s "$2" >"$XENSTORE$1"'}
BACKEND = "/local/domain/0/backend/vif/3/0"


class Hypervisor(IsolatedChassis):
    """A chassis that runs the scripts of the guide."""

    def __init__(self, directory: Path, sb: Ovsdb) -> None:
        super().__init__(directory, sb, "h1")
        (self.directory / "db.sock").symlink_to(self.ovs.unix.removeprefix("unix:"))  # where ovs-vsctl searches it
        self.backend = Path(f"{self.directory}{BACKEND}")
        self.backend.mkdir(parents=True)
        for name, command in XENSTORE.items():
            self._write(name, f"#!/bin/sh -e\n{command}\n")

    def _write(self, name: str, text: str) -> Path:
        path = self.directory / name
        path.write_text(text)
        path.chmod(0o755)
        return path

    def guest(self, device: str, address: str) -> None:
        """Start a guest, whose interface is a device of the hypervisor."""
        self.run("ip", "netns", "add", address)
        self.run("ip", "link", "add", device, "type", "veth", "peer", "name", "eth0", "netns", address)
        self.run("ip", "-netns", address, "address", "add", f"{address}/24", "dev", "eth0")
        self.run("ip", "-netns", address, "link", "set", "eth0", "up")

    def script(self, text: str, *arguments: str) -> subprocess.CompletedProcess[str]:
        """Run a script as the hypervisor does."""
        known = {
            "PATH": f"{self.directory}:{os.environ['PATH']}",
            "OVS_RUNDIR": str(self.directory),
            "XENSTORE": str(self.directory),
        }
        environment = {**os.environ, **known, "XENBUS_PATH": BACKEND, "vif": "vif3.0"}
        command = [*self.enter, str(self._write("script", text)), *arguments]
        return subprocess.run(
            command, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
        )

    def mtu(self, device: str) -> int:
        """Return the MTU of a device."""
        return int(json.loads(self.run("ip", "-json", "link", "show", "dev", device))[0]["mtu"])

    def connected(self) -> dict[str, str]:
        """Return the switch port of each interface that has one."""
        found = {row["name"]: dict(row["external_ids"][1]) for row in self.ovs.rows("Interface")}
        return {name: keys["iface-id"] for name, keys in found.items() if "iface-id" in keys}


@pytest.fixture(name="host")
def _host(directory: Path, nb: Ovsdb, sb: Ovsdb) -> Iterator[Hypervisor]:
    daemon = northd(directory, nb, sb)
    nb.ctl(
        "ls-add",
        "web",
        *(
            word
            for name in ADDRESSES
            for word in ("--", "lsp-add", "web", name, "--", "lsp-set-addresses", name, "unknown")
        ),
    )
    host = Hypervisor(directory, sb)
    yield host
    host.stop()
    daemon.stop()


def test_guests_reach_each_other(host: Hypervisor, nb: Ovsdb) -> None:
    host.guest("vif3.0", ADDRESSES["vm-3"])
    (host.backend / "vifname").write_text("vm-3")
    assert host.script(XEN, "online", "type_if=vif").returncode == 0
    assert (host.backend / "hotplug-status").read_text() == "connected"

    host.run("ip", "link", "add", "small", "mtu", "1300", "type", "veth")  # br-int follows its smallest port
    host.ovs.ctl("add-port", "br-int", "small")
    assert host.script(BRIDGE_MTU).returncode == 0

    # Proxmox VE adds the devices to the bridge, with the MTU of the bridge, before it runs the script. That of net1 is
    # behind its firewall.
    for device, address in (
        ("tap100i0", ADDRESSES["tap100i0"]),
        ("fwln100o1", ADDRESSES["tap100i1"]),
        ("tap1001i0", "10.1.0.39"),
    ):
        host.guest(device, address)
        host.run("ip", "link", "set", device, "up")
        host.ovs.ctl(
            "add-port", "br-int", device, "--", "set", "Interface", device, f"mtu_request={host.mtu('br-int')}"
        )
    assert host.script(PROXMOX, "100", "pre-start").returncode == 0
    assert host.connected() == {"vm-3": "vm-3"}
    assert host.script(PROXMOX, "100", "post-start").returncode == 0
    assert host.connected() == {"vm-3": "vm-3", "tap100i0": "tap100i0", "fwln100o1": "tap100i1"}

    host.guest("vm-1", ADDRESSES["vm-1"])
    assert host.script(QEMU, "vm-1").returncode == 0
    assert {device: host.mtu(device) for device in host.connected()} == dict.fromkeys(
        ("vm-1", "vm-3", "tap100i0", "fwln100o1"), MTU
    )

    wait_for(lambda: all(row["up"] is True for row in nb.rows("Logical_Switch_Port")), "all ports are up")
    for name in ("vm-1", "tap100i0", "tap100i1"):
        ping(host, ADDRESSES["vm-3"], ADDRESSES[name])

    assert host.script(XEN, "offline", "type_if=vif").returncode == 0
    assert "vm-3" not in host.connected()


def test_name_that_is_refused(host: Hypervisor) -> None:
    """The text of a user is a name, or an error that stops the start of the guest."""
    host.guest("vif3.0", ADDRESSES["vm-3"])
    wait_for(lambda: host.ovs.rows("Bridge"), "ovn-controller has created br-int")
    for name in (None, '"vm-3"', "vm-3 -- add-br x", "$(id)", "a/b"):
        if name is not None:
            (host.backend / "vifname").write_text(name)
        done = host.script(XEN, "online", "type_if=vif")
        assert (done.returncode, "vifname" in done.stderr) == (1, True), done
    assert [row["name"] for row in host.ovs.rows("Interface")] == ["br-int"]
    assert not (host.backend / "hotplug-status").exists()
