# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host on which the drivers of container platforms connect workloads to the switch ports web-1, web-2 and so on."""

from __future__ import annotations

import os
import sys
from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovn import northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import Daemon
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority

FILES = ROOT / "roles/ovn_controller/files"
ENTRY_SCRIPTS = ROOT / "roles/ovn_controller/templates/programs"


def chassis_program(name: str) -> list[str]:
    """Return the command that runs an entry script, such as jump.py, with the package of this checkout."""
    return ["/usr/bin/env", f"PYTHONPATH={FILES}", sys.executable, str(ENTRY_SCRIPTS / f"{name}.j2")]


def mac_of(number: int) -> str:
    """Return the MAC address of a port."""
    return f"02:00:00:00:01:{number:02d}"


class DriverHost(IsolatedChassis):
    """A hypervisor on which the drivers can run."""

    def __init__(self, directory: Path, sb: Ovsdb, name: str) -> None:
        self._daemons: list[Daemon] = []
        super().__init__(directory, sb, name)
        (self.directory / "db.sock").symlink_to(self.ovs.unix.removeprefix("unix:"))  # where programs search it
        # systemd does not run this ovn-controller.
        programs = self.directory / "bin"
        programs.mkdir()
        (programs / "systemctl").write_text(f"#!/bin/sh\ncat {self.directory}/ovn-controller.pid\n")
        (programs / "systemctl").chmod(0o755)
        path = f"{programs}{os.pathsep}{os.environ['PATH']}"
        self.environment = {
            **os.environ,
            "PATH": path,
            "OVS_RUNDIR": str(self.directory),
            "OVN_RUNDIR": str(self.directory),
        }

    def command(self, driver: str) -> list[str]:
        """Return the command that runs a driver on the host."""
        return [*self.enter, *chassis_program(driver)]

    def connected(self) -> set[str]:
        """Return the switch ports that have an interface."""
        rows = [dict(row["external_ids"][1]) for row in self.ovs.rows("Interface")]
        return {ids["iface-id"] for ids in rows if "iface-id" in ids}

    def use_tls(self, sb: Ovsdb, ca: CertificateAuthority, port: int = 6642) -> Daemon:
        """Let the host reach the Southbound by TLS, through a relay in its network namespace, and return the relay."""
        argv = [
            *self.enter,
            program("ovsdb-server"),
            f"--remote=pssl:{port}:127.0.0.1",
            *ca.identity("relay").arguments(),
            f"relay:{sb.database}:{sb.unix}",
        ]
        self._daemons.append(
            Daemon(argv, self.directory, f"relay{port}", lambda: f":{port}" in self.run("ss", "-Hltn"))
        )
        self.controller.stop()
        self.ovs.ctl("set", "Open_vSwitch", ".", f"external_ids:ovn-remote=ssl:127.0.0.1:{port}")
        self.controller.argv += ca.identity(self.name).arguments()
        self.controller.start()
        return self._daemons[-1]

    def stop(self) -> None:
        """Stop the hypervisor and its network."""
        super().stop()
        for daemon in self._daemons:
            daemon.stop()


class ContainerHost(DriverHost):
    """The hypervisor h1 in a network with a router and four ports."""

    def __init__(self, directory: Path, nb: Ovsdb, sb: Ovsdb) -> None:
        daemon = northd(directory, nb, sb)
        nb.ctl("lr-add", "edge", "--", "lrp-add", "edge", "edge-web", "02:00:00:00:01:ff", "10.1.0.1/24", "fd00::1/64")
        nb.ctl("ls-add", "web", "--", "lsp-add", "web", "web-edge", "--", "lsp-set-type", "web-edge", "router")
        nb.ctl("lsp-set-options", "web-edge", "router-port=edge-web", "--", "lsp-set-addresses", "web-edge", "router")
        for number in (1, 2, 3, 4):
            nb.ctl(
                "lsp-add",
                "web",
                f"web-{number}",
                "--",
                "lsp-set-addresses",
                f"web-{number}",
                f"{mac_of(number)} 10.1.0.{10 + number} fd00::{10 + number}",
            )
        super().__init__(directory, sb, "h1")
        self._daemons.append(daemon)
