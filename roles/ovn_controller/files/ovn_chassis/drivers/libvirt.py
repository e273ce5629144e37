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
import os
import select
import socket
import sys
import time
import uuid
from collections.abc import Iterator
from typing import NamedTuple

from .. import programs
from ..databases import monitor, open_vswitch
from ..port_settings import Problem, Row

VIRSH = ("virsh", "--quiet", "--readonly", "--connect=qemu:///system")
LEAVING = ("paused (migrating)", "paused (post-copy)")  # a machine that is paused for another reason keeps its port
AGAIN = 2  # seconds; virsh does not tell from which moment it reports events


class Interface(NamedTuple):
    """An interface of Open vSwitch that names a port."""

    row: str
    machine: str
    port: str
    is_bound: bool


def virsh(*arguments: str) -> str:
    """Run a command of virsh, and return its untranslated output."""
    return programs.run(*VIRSH, *arguments, environment={**os.environ, "LC_ALL": "C"})


def interfaces() -> Iterator[Interface]:
    """Return the interfaces of machines. After a power failure, Open vSwitch also has some without a device."""
    with open_vswitch() as switch:
        rows = switch.select("Interface", [], "_uuid", "name", "external_ids")
    devices = {name for _index, name in socket.if_nameindex()}
    for row in rows:
        ids = row["external_ids"]
        if row["name"] in devices and ids.get("port-profile"):
            with contextlib.suppress(ValueError):  # not one of libvirt
                yield Interface(
                    row["_uuid"],
                    str(uuid.UUID(ids.get("vm-id", ""))),
                    ids["port-profile"],
                    ids.get("iface-id") == ids["port-profile"],
                )


def is_leaving(machine: str) -> bool:
    """Return whether a machine has stopped here to continue on another host."""
    try:
        return virsh("domstate", "--reason", machine).strip() in LEAVING
    except Problem:  # it has ended, and libvirt removes its interfaces
        return False


def apply() -> bool:
    """Bind the ports of running machines, and release those of leaving ones. Return whether a machine still waits."""
    present = list(interfaces())
    if not present:
        return False
    running = virsh("list", "--uuid", "--state-running").split()
    bindings = []
    releases = []
    is_waiting = False
    for interface in present:
        if interface.machine in running:
            if not interface.is_bound:
                bindings.append(set_iface_id(interface, interface.port))
        elif not interface.is_bound:
            is_waiting = True
        elif is_leaving(interface.machine):
            releases.append(set_iface_id(interface, interface.machine))  # the ingress filter needs some iface-id
    if bindings or releases:
        with open_vswitch() as switch:
            switch.transact(*bindings, *releases)
    return is_waiting


def set_iface_id(interface: Interface, name: str) -> Row:
    """Return the operation that replaces iface-id, if the interface still exists."""
    return {
        "op": "mutate",
        "table": "Interface",
        "where": [["_uuid", "==", ["uuid", interface.row]]],
        "mutations": [
            ["external_ids", "delete", ["set", ["iface-id"]]],
            ["external_ids", "insert", ["map", [["iface-id", name]]]],
        ],
    }


def watch() -> None:
    """Apply at each event, until libvirt or Open vSwitch stops."""
    lifecycle = (*VIRSH, "event", "--event=lifecycle", "--loop")
    with monitor({"Interface": ("name", "ifindex")}) as switch, programs.following(*lifecycle) as machines:
        while True:
            seconds = AGAIN if apply() else None
            ready = select.select([switch.fileno(), machines.fileno()], [], [], seconds)[0]
            if switch.fileno() in ready:
                switch.discard()
            if machines.fileno() in ready and not machines.read(1 << 20):
                return


def main() -> None:
    """Watch forever. libvirt may be installed later."""
    told = ""
    while True:
        try:
            watch()
            problem = "libvirt sends no events"
        except (OSError, Problem) as failure:
            problem = str(failure)
        if problem != told:
            print(f"{problem}; machines get their ports when libvirt and Open vSwitch run", file=sys.stderr, flush=True)
        told = problem
        time.sleep(AGAIN)  # no event tells when they accept connections again
