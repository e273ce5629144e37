# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordinary guests: the DHCP clients and resolvers of Debian's packages, each in namespaces of its own on a chassis."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import CACHE, program
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import attempt, drain

PACKAGES = CACHE / "guests"
FILES = Path(__file__).parent / "guest_files"
_ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin"}


class System(NamedTuple):
    """How a guest configures its network.

    :param command: runs until the guest stops.
    :param files: the configuration that it needs beside the defaults of the packages, by path.
    """

    command: str
    files: dict[str, str]


_DBUS = "dbus-daemon --config-file=/run/dbus/system.conf --fork --nopidfile --nosyslog"
_SYSTEMD = "export SYSTEMD_LOG_TARGET=console; ln -sf /run/systemd/resolve/stub-resolv.conf /etc/resolv.conf"
_LINK_LOCAL = "until ip address show eth0 scope link -tentative | grep -q inet6; do sleep 0.5; done"
SYSTEMS = {
    "dhclient": System(f"ip link set eth0 up; dhclient -d eth0 & {_LINK_LOCAL}; dhclient -6 -d eth0", {}),
    "dhcpcd": System("dhcpcd --nobackground eth0", {}),
    "udhcpc": System(
        (
            f"ip link set eth0 up; busybox udhcpc -f -p /run/udhcpc.pid & {_LINK_LOCAL}; chmod +x /etc/udhcpc6; "
            "busybox udhcpc6 -f -s /etc/udhcpc6"
        ),
        # Debian has no script for it
        {"etc/udhcpc6": '#!/bin/sh\n[ "$1" != bound ] || ip address add "$ipv6" dev eth0\n'},
    ),
    "NetworkManager": System(f"{_DBUS}; NetworkManager --debug", {}),
    # As netplan and the cloud images configure it.
    "networkd": System(
        f"{_SYSTEMD}; {_DBUS}; /usr/lib/systemd/systemd-resolved & /usr/lib/systemd/systemd-networkd",
        {
            "etc/systemd/network/eth0.network": (
                "[Match]\nName=eth0\n[Network]\nDHCP=yes\nUseDomains=yes\n[DHCPv4]\nUseMTU=yes\n"
            )
        },
    ),
}


def build_musl_lookup(directory: Path) -> Path:
    """Build a program that looks up a name with musl, the C library of Alpine."""
    run(program("musl-gcc"), "-static", "-o", directory / "musl-lookup", FILES / "lookup.c")
    return directory / "musl-lookup"


class Agent:
    """A running guest_files/agent.py. A probe is the name of one of its functions, followed by the arguments."""

    def __init__(self, argv: Sequence[str]) -> None:
        self._process = subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self._ask([])  # it replies once it listens

    def probe(self, *probes: Sequence[Any]) -> list[bool]:
        """Return whether each probe succeeds. One that still waits for a reply after `drain` has failed."""
        self._ask(probes)
        drain()
        return self._ask([])

    def _ask(self, probes: Sequence[Sequence[Any]]) -> list[bool]:
        assert self._process.stdout
        print(json.dumps(probes), file=self._process.stdin, flush=True)
        return list(json.loads(self._process.stdout.readline()))

    def close(self) -> None:
        """Stop the agent."""
        self._process.kill()
        self._process.communicate()


class Guest:
    """A running guest, whose interface eth0 is connected to a bridge of its host by the interface `name`."""

    def __init__(self, host: IsolatedChassis, name: str, system: System) -> None:
        self.host, self.name = host, name
        self.root = host.directory / name
        self.root.mkdir()
        for path, text in system.files.items():
            (self.root / path).parent.mkdir(parents=True, exist_ok=True)
            (self.root / path).write_text(text)
        namespaces = ["unshare", "--net", "--mount", "--uts", "--pid", "--kill-child"]
        argv = [*host.enter, *namespaces, "sh", FILES / "boot", PACKAGES, self.root, system.command]
        self._daemon = Daemon(argv, host.directory, name, (self.root / "run/booted").exists)
        self._pid = Path(f"/proc/{self._daemon.pid}/task/{self._daemon.pid}/children").read_text().strip()

    def plug(self, bridge: str, mac: str, interface: str = "eth0", port: str = "") -> None:
        """Give the guest an interface, with the MTU of Ethernet.

        On br-int, its switch port is `port`, or else has the name of the guest.
        """
        port = port or self.name
        self.host.run(
            "ip", "link", "add", port, "up", "type", "veth", "peer", interface, "address", mac, "netns", self._pid
        )
        self.run("ethtool", "--offload", interface, "tx", "off")  # the userspace datapath does not complete checksums
        self.host.ovs.ctl("add-port", bridge, port, "--", "set", "Interface", port, f"external_ids:iface-id={port}")

    def start(self) -> None:
        """Let the guest configure its network."""
        (self.root / "run/plugged").touch()

    def install(self, file: Path) -> None:
        """Copy a program into the root directory."""
        shutil.copy(file, self.root)

    def run(self, *argv: str, check: bool = True) -> str:
        """Run a program in the guest."""
        return run(*self._enter(), *argv, env=_ENVIRONMENT, check=check)

    def attempt(self, *argv: str) -> str:
        """Run a client that may get no reply, as in `barrier.attempt`."""
        return attempt(*self._enter(), *argv, env=_ENVIRONMENT)

    def _enter(self) -> list[str]:
        assert self._daemon.code is None, f"{self.name} has stopped\n{self.log()}"
        return [
            "nsenter",
            f"--target={self._pid}",
            "--user",
            "--net",
            "--mount",
            "--uts",
            "--pid",
            "--root",
            "--wd",
            "--preserve-credentials",
        ]

    def start_agent(self) -> Agent:
        """Start guest_files/agent.py."""
        enter = ["nsenter", f"--target={self._pid}", "--user", "--net", "--preserve-credentials"]
        return Agent([*enter, sys.executable, str(FILES / "agent.py"), self.name])

    def interface(self) -> dict[str, Any]:
        """Return eth0 with its addresses, as `ip -json` shows it."""
        return dict(json.loads(self.run("ip", "-json", "address", "show", "eth0"))[0])

    def addresses(self) -> set[str]:
        """Return the addresses that the guest can use, without link-local ones."""
        return {
            address["local"]
            for address in self.interface()["addr_info"]
            if address["scope"] == "global" and not address.get("tentative")
        }

    def until(self, ready: Callable[[], Any], what: str) -> Any:
        """Return the first true result of `ready()`. The error has the log of the guest."""
        try:
            return wait_for(ready, f"{self.name} {what}", pause=0.3)
        except TimeoutError as error:
            raise TimeoutError(f"{error}\n{self.log()}") from None

    def log(self) -> str:
        """Return the end of what the programs of the guest have printed."""
        return self._daemon.log()

    def stop(self) -> None:
        """Stop the guest with all its processes."""
        self._daemon.kill()
