# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A chassis that handles real packets: Open vSwitch with the userspace datapath, in its own network and mount
namespaces.

This needs no privileges (user namespaces), and does not touch the network of the machine.
"""

from __future__ import annotations

import os
import subprocess
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.tests.support.module_server import ModuleServer
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program, program_of, schemas
from ansible_collections.northbound.ovn.tests.support.runner import Result

_HOLD = "mount -t tmpfs tmpfs /run && mkdir /run/netns && ip link set lo up && echo ready && exec sleep infinity"


class IsolatedChassis:
    """An isolated hypervisor, whose ovn-controller uses a Southbound of the test.

    Its daemons are the installed ones, or those of a Debian suite.
    """

    def __init__(self, directory: Path, sb: Ovsdb, name: str, suite: str | None = None) -> None:
        self.name = name
        self._suite = suite
        self.directory = directory / name
        self.directory.mkdir()
        argv = [
            "unshare",
            "--user",
            "--map-root-user",
            "--net",
            "--mount",
            "--propagation",
            "private",
            "sh",
            "-ec",
            _HOLD,
        ]
        self._holder = subprocess.Popen(argv, stdout=subprocess.PIPE, text=True)
        assert self._holder.stdout is not None
        if self._holder.stdout.readline() != "ready\n":
            raise RuntimeError(
                "no namespaces for the test: are user namespaces allowed (sysctl user.max_user_namespaces)?"
            )
        self.enter = ["nsenter", f"--target={self._holder.pid}", "--user", "--net", "--mount", "--preserve-credentials"]
        self._idle_servers: list[ModuleServer] = []
        self.ovs = Ovsdb(self.directory, schemas("vswitch")[0])
        keys = {
            "system-id": name,
            "ovn-remote": sb.unix,
            "ovn-encap-type": "geneve",
            "ovn-encap-ip": "127.0.0.1",
            "ovn-bridge-datapath-type": "netdev",
        }
        change = ["external_ids", "insert", ["map", [[k, v] for k, v in keys.items()]]]
        self.ovs.transact({"op": "mutate", "table": "Open_vSwitch", "where": [], "mutations": [change]})
        self.vswitchd = self._daemon("ovs-vswitchd", lambda: self.ovs.row("Open_vSwitch")["cur_cfg"] >= 0)
        self.controller = self._daemon(
            "ovn-controller", lambda: [row for row in sb.rows("Chassis") if row["name"] == name]
        )
        wait_for(self._has_integration_bridge, f"{name} has its integration bridge")

    def _has_integration_bridge(self) -> bool:
        """Whether ovn-controller has asked for the bridge, and ovs-vswitchd has created it."""
        return any(row["name"] == "br-int" and isinstance(row["ofport"], int) for row in self.ovs.rows("Interface"))

    def _daemon(self, name: str, ready: Any) -> Daemon:
        path = program_of(self._suite, name) if self._suite else program(name)
        return Daemon([*self.enter, path, "--pidfile", self.ovs.unix], self.directory, name, ready)

    def run(self, *argv: str, check: bool = True) -> str:
        """Run a program on the hypervisor."""
        return run(*self.enter, *argv, check=check)

    def module(self, name: str, args: dict[str, Any], *, database: bool = True, **how: Any) -> Result:
        """Run a module on the hypervisor. `database` tells whether it has the option C(db)."""
        task = {"name": name, "args": {**({"db": self.ovs.unix} if database else {}), **args}, **how}
        # ovn-appctl and similar programs find the daemons here.
        environment = {**os.environ, "OVS_RUNDIR": str(self.directory), "OVN_RUNDIR": str(self.directory)}
        try:
            server = self._idle_servers.pop()
        except IndexError:  # the first module, or one that runs beside another
            server = ModuleServer(self.enter)
        try:
            return server.run(task, environment)
        finally:
            self._idle_servers.append(server)

    def stop(self) -> None:
        """Stop the hypervisor with all its processes."""
        for part in (*self._idle_servers, self.controller, self.vswitchd, self.ovs):
            part.stop()
        self._holder.kill()
        self._holder.communicate()
