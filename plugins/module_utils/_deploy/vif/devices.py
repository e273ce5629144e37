# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and change the network devices of this host and of its namespaces."""

from __future__ import annotations

import os
import shlex
import socket
from collections.abc import Callable
from typing import Any

from ..._base.errors import TaskError
from ..._base.program.run import Run
from ..ovs import interfaces
from . import link

NAMESPACES = "/run/netns"


class Devices:
    """The network devices of this host, managed with ip(8).

    :param find_program: `AnsibleModule.get_bin_path`.
    :param advertised: see `link.parse`.
    """

    def __init__(self, run: Run, find_program: Callable[..., Any], advertised: bool) -> None:
        self._run = run
        self._find_program = find_program
        self._advertised = advertised
        self._ip = find_program("ip", required=True, opt_dirs=["/sbin", "/usr/sbin"])

    def namespaces(self) -> list[str]:
        """The names of all network namespaces."""
        return sorted(os.listdir(NAMESPACES)) if os.path.isdir(NAMESPACES) else []

    def read(self, netns: str, name: str) -> link.Device | None:
        """The device in a namespace, which is empty for the host's own; `None` if it does not exist."""
        outputs = []
        for command in link.reads(netns, name):
            rc, out, _err = self._run([self._ip, *command])
            if rc:
                return None
            outputs.append(out)
        return link.parse(netns, outputs, advertised=self._advertised)

    def find(self, name: str, wanted: str | None) -> tuple[link.Device | None, bool]:
        """The device in any namespace, and whether the one in the namespace `wanted` is stale.

        Open vSwitch creates devices in the host's own namespace. When it recreates one after a restart, the userspace
        datapath leaves the old one in the namespace to which it was moved.
        """
        here = self.read("", name)
        there = self.read(wanted, name) if wanted else None
        if here or there:
            return here or there, bool(here and there)
        others = (self.read(netns, name) for netns in self.namespaces() if netns != wanted)
        return next(filter(None, others), None), False

    def receives(self, name: str) -> bool:
        """Whether a program receives the packets of a device.

        If a device is recreated, the userspace datapath continues to read the old one.
        """
        return socket.if_nametoindex(name) in interfaces.with_packet_socket()

    def run(self, commands: list[link.Command]) -> None:
        """Run commands; the first failure ends the module."""
        for command in commands:
            rc, _out, err = self._run([self._ip, *command])
            if rc:
                raise TaskError(f"ip {' '.join(command)}: {err.strip()}", details=err.strip())

    def tc(self, arguments: list[str]) -> tuple[int, str, str]:
        """Run tc(8), and return its exit status, output and errors."""
        program = self._find_program("tc", opt_dirs=["/sbin", "/usr/sbin"])
        return self._run([program, *arguments]) if program else (1, "", "tc is not installed")

    def try_tc(self, commands: list[list[str]]) -> str:
        """Run commands of tc(8) in a temporary network namespace, and return the errors; empty if they work."""
        program = self._find_program("tc", opt_dirs=["/sbin", "/usr/sbin"])
        if not program:
            return "tc is not installed"
        script = " && ".join(shlex.join([program, *arguments]) for arguments in commands)
        status, _output, errors = self._run(["unshare", "--net", "sh", "-c", script])
        if not status:
            return ""
        return errors.strip() or f"tc exits with status {status}"

    def contains_only(self, netns: str, name: str) -> bool:
        """Whether the namespace contains no device other than `name`."""
        _rc, out, _err = self._run([self._ip, *link.at(netns, "-json", "link", "show")])
        return not link.other_devices(out, name)
