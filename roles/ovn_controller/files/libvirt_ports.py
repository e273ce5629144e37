# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bind the switch port of a libvirt machine to the chassis on which the machine runs. It runs as root.

libvirt writes the `profileid` of an interface to `external_ids:port-profile`, and a random UUID to `iface-id`. This
service replaces the UUID while the machine runs. During a live migration both hosts have the interface, but the machine
runs on only one, so they do not compete for the port.
"""

from __future__ import annotations

import contextlib
import json
import os
import select
import socket
import subprocess
import sys
import time
import uuid
from collections.abc import Iterator
from typing import NamedTuple

VIRSH = ("virsh", "--quiet", "--readonly", "--connect=qemu:///system")
VSCTL = ("ovs-vsctl", "--timeout=30")
EVENTS = (
    (*VIRSH, "event", "--event=lifecycle", "--loop"),
    ("ovsdb-client", "monitor", "Open_vSwitch", "Interface", "name,ifindex"),
)
LEAVING = ("paused (migrating)", "paused (post-copy)")  # a machine that is paused for another reason keeps its port
AGAIN = 2  # seconds; virsh does not tell from which moment it reports events


class Interface(NamedTuple):
    """An interface of Open vSwitch that names a port."""

    row: str
    machine: str
    port: str
    is_bound: bool


def run(*command: str) -> str:
    """Run a command and return its output."""
    return subprocess.run(command, capture_output=True, text=True, check=True, env={**os.environ, "LC_ALL": "C"}).stdout


def interfaces() -> Iterator[Interface]:
    """Return the interfaces of machines. After a power failure, Open vSwitch also has some without a device."""
    rows = json.loads(run(*VSCTL, "--format=json", "--columns=_uuid,name,external_ids", "list", "Interface"))["data"]
    devices = {name for _index, name in socket.if_nameindex()}
    for (_kind, row), name, (_map, pairs) in rows:
        ids = dict(pairs)
        if name in devices and ids.get("port-profile"):
            with contextlib.suppress(ValueError):  # not one of libvirt
                yield Interface(
                    row,
                    str(uuid.UUID(ids.get("vm-id", ""))),
                    ids["port-profile"],
                    ids.get("iface-id") == ids["port-profile"],
                )


def is_leaving(machine: str) -> bool:
    """Return whether a machine has stopped here to continue on another host."""
    try:
        return run(*VIRSH, "domstate", "--reason", machine).strip() in LEAVING
    except subprocess.CalledProcessError:  # it has ended, and libvirt removes its interfaces
        return False


def apply() -> bool:
    """Bind the ports of running machines, and release those of leaving ones. Return whether a machine still waits."""
    present = list(interfaces())
    if not present:
        return False
    running = run(*VIRSH, "list", "--uuid", "--state-running").split()
    bindings = []
    releases = []
    is_waiting = False
    for interface in present:
        if interface.machine in running:
            if not interface.is_bound:
                bindings += set_iface_id(interface, interface.port)
        elif not interface.is_bound:
            is_waiting = True
        elif is_leaving(interface.machine):
            releases += set_iface_id(interface, interface.machine)  # the ingress filter needs some iface-id
    if bindings or releases:
        run(*VSCTL, "--no-wait", *bindings, *releases)
    return is_waiting


def set_iface_id(interface: Interface, name: str) -> list[str]:
    """Return a command of ovs-vsctl."""
    return ["--", "--if-exists", "set", "Interface", interface.row, f"external_ids:iface-id={json.dumps(name)}"]


def watch() -> None:
    """Apply at each event, until libvirt or Open vSwitch stops."""
    with contextlib.ExitStack() as stack:
        sources = []
        for command in EVENTS:
            process = stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL))
            stack.callback(process.kill)
            if process.stdout:
                sources.append(process.stdout.fileno())
        while True:
            ready = select.select(sources, [], [], AGAIN if apply() else None)[0]
            if not all(os.read(source, 1 << 20) for source in ready):
                return


def main() -> None:
    """Watch forever. libvirt may be installed later."""
    told = ""
    while True:
        try:
            watch()
            problem = "libvirt or Open vSwitch sends no events"
        except (OSError, subprocess.CalledProcessError) as failure:
            problem = f"{failure} {getattr(failure, 'stderr', '')}".strip()
        if problem != told:
            print(f"{problem}; machines get their ports when both run", file=sys.stderr, flush=True)
        told = problem
        time.sleep(AGAIN)  # no event tells when they accept connections again


if __name__ == "__main__":
    main()
