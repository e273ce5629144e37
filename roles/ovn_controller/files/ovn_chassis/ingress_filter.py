# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the packets of workloads from this host, on every device that any program connects to a logical switch port of
the userspace datapath.

apply: add the ingress filter to these devices. watch: also add it to each new one, and restore a lost one.
check: print the devices without it as JSON. clean: remove it from all other devices.
"""

from __future__ import annotations

import contextlib
import json
import select
import socket
import sys
import time
from collections.abc import Callable

from . import devices, links, programs
from .databases import monitor, open_vswitch, settings_of
from .port_settings import Problem

Devices = set[tuple[int, str]]  # with their indexes: a device that is recreated has lost its filter
COLUMNS = {"Interface": ("ifindex", "ofport", "external_ids"), "Open_vSwitch": ("external_ids",)}
GRACE = 5  # seconds in which the service must filter a new device


def workload_devices() -> Devices:
    """The devices of workloads on the integration bridge, if it has the userspace datapath.

    Internal ports belong to whoever has their device.
    """
    with open_vswitch() as switch:
        settings = settings_of(switch)
        # The bridge is about to change, and `watch` must not restore the filters that `clean` removes.
        if settings.get("ovn-bridge-datapath-type") == "system":
            return set()
        bridges = switch.select(
            "Bridge", [["name", "==", settings["ovn-bridge"]], ["datapath_type", "==", "netdev"]], "ports"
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


def follow_events() -> None:
    """Apply the filter whenever interfaces change or lose a filter, until events are lost."""
    with links.listen(socket.NETLINK_ROUTE, [links.RTNLGRP_TC]) as kernel, monitor(COLUMNS) as switch:
        done = apply(set())
        while True:
            ready = select.select([kernel.fileno(), switch.fileno()], [], [])[0]
            has_changed = switch.fileno() in ready
            if has_changed:
                switch.discard()
            indexes = links.tc_deletions(kernel)
            lost = {(index, name) for index, name in done if index in indexes}
            if has_changed or lost:
                done = apply(done - lost)


def watch() -> None:
    """Follow the events forever, also after a restart of Open vSwitch."""
    told = ""
    while True:
        try:
            follow_events()
        except (Problem, OSError) as problem:
            if str(problem) != told:
                print(f"Cannot watch the interfaces, trying again: {problem}", file=sys.stderr, flush=True)
            told = str(problem)
        time.sleep(1)  # ovsdb-server may be stopped, and no event tells when it accepts connections again


def unfiltered() -> Devices:
    """The devices of workloads whose packets reach the host."""
    return {(index, name) for index, name in workload_devices() if not devices.is_host_protected(index, name)}


def check() -> None:
    """Print the devices that stay without a filter for longer than the service needs."""
    missing = unfiltered()
    deadline = time.monotonic() + GRACE
    while missing and time.monotonic() < deadline:
        time.sleep(0.25)  # the service is another process, and does not tell when it is done
        missing &= unfiltered()
    print(json.dumps(sorted(name for _index, name in missing)))


def clean() -> None:
    """Remove the filter from all other devices. The kernel datapath would not get their packets."""
    qdiscs = json.loads(programs.run("tc", "-json", "qdisc", "show"))
    filtered = {qdisc["dev"] for qdisc in qdiscs if qdisc["kind"] in ("clsact", "ingress")}
    filtered -= {name for _index, name in workload_devices()}
    for name in filtered:
        with contextlib.suppress(Problem):  # it only has filters of others
            programs.run("tc", "filter", "delete", "dev", name, "ingress", "pref", str(devices.FILTER), "bpf")


def main(arguments: list[str]) -> None:
    """Run the program."""
    commands: dict[str, Callable[[], object]] = {
        "apply": lambda: apply(set()),
        "watch": watch,
        "check": check,
        "clean": clean,
    }
    if len(arguments) != 1 or arguments[0] not in commands:
        sys.exit(__doc__)
    try:
        commands[arguments[0]]()
    except Problem as failure:
        sys.exit(str(failure))
