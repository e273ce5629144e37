# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the packets of workloads from this host, on every device that any program connects to a logical switch port of
the userspace datapath.

apply: add the ingress filter to these devices. watch: also add it to each new one. clean: remove it from all other
devices.
"""

from __future__ import annotations

import contextlib
import json
import os
import socket
import subprocess
import sys
import time

import devices
from databases import open_vswitch, settings_of
from port_settings import Problem

Devices = set[tuple[int, str]]  # with their indexes: a device that is recreated has lost its filter
MONITOR = ("ovsdb-client", "monitor", "Open_vSwitch", "Interface", "ifindex,ofport,external_ids")


def workload_devices() -> Devices:
    """The devices of workloads on the integration bridge, if it has the userspace datapath.

    Internal ports belong to whoever has their device.
    """
    with open_vswitch() as switch:
        bridges = switch.select(
            "Bridge", [["name", "==", settings_of(switch)["ovn-bridge"]], ["datapath_type", "==", "netdev"]], "ports"
        )
        if not bridges:
            return set()
        ports = uuids(bridges[0]["ports"])
        on_bridge = set()
        for row in switch.select("Port", [], "_uuid", "interfaces"):
            if row["_uuid"] in ports:
                on_bridge |= uuids(row["interfaces"])
        rows = switch.select("Interface", [], "_uuid", "name", "type", "external_ids")
    names = set()
    for row in rows:
        if row["_uuid"] in on_bridge and row["type"] in ("", "system") and "iface-id" in row["external_ids"]:
            names.add(row["name"])
    return {(index, name) for index, name in socket.if_nameindex() if name in names}


def uuids(value: str | list[list[str]]) -> set[str]:
    """A set of references, which is a scalar in a database if it has one element."""
    return {value} if isinstance(value, str) else {uuid for _kind, uuid in value}


def apply(done: Devices) -> Devices:
    """Protect the host from the devices that are not done, and return all devices."""
    found = workload_devices()
    for _index, name in sorted(found - done):
        reason = devices.protect_host(name)
        if reason and devices.exists(name):
            print(
                f"{name}: no ingress filter, so only sysctls keep its packets from the host: {reason}",
                file=sys.stderr,
                flush=True,
            )
    return found


def watch() -> None:
    """Apply the filter whenever interfaces change, also after a restart of Open vSwitch."""
    while True:
        done: Devices = set()
        with subprocess.Popen(MONITOR, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as monitor:
            try:
                while monitor.stdout and os.read(monitor.stdout.fileno(), 1 << 20):
                    done = apply(done)
            except Problem as problem:
                print(problem, file=sys.stderr, flush=True)
            finally:
                monitor.kill()
        time.sleep(1)  # ovsdb-server may be stopped, and no event tells when it accepts connections again


def clean() -> None:
    """Remove the filter from all other devices. The kernel datapath would not get their packets."""
    qdiscs = json.loads(devices.run("tc", "-json", "qdisc", "show"))
    filtered = {qdisc["dev"] for qdisc in qdiscs if qdisc["kind"] in ("clsact", "ingress")}
    with open_vswitch() as switch:
        # ovn-controller may not have changed the bridge yet
        wants_kernel_datapath = settings_of(switch).get("ovn-bridge-datapath-type") == "system"
    if not wants_kernel_datapath:
        filtered -= {name for _index, name in workload_devices()}
    for name in filtered:
        with contextlib.suppress(Problem):  # it only has filters of others
            devices.run("tc", "filter", "delete", "dev", name, "ingress", "pref", str(devices.FILTER), "bpf")


if __name__ == "__main__":
    try:
        {"apply": lambda: apply(set()), "watch": watch, "clean": clean}[sys.argv[1]]()
    except Problem as failure:
        sys.exit(str(failure))
