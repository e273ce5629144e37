# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect bridges of Open vSwitch to a Linux bridge, or to the routing of this host, as uplinks.json beside this file
says.

apply: do it once. watch: also whenever links or firewalls change. check: print the differences as JSON. clean: undo
everything.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import select
import socket
import sys
import time
from collections.abc import Callable, Iterator

import uplink_firewalld
import uplink_firewalls
import uplink_forwarding
import uplink_links
import uplink_rules
from uplink_steps import STATE, Problem, Row

# The rules are loaded before a packet can arrive, and outlast the forwarding.
PARTS = (
    uplink_links.pairs,
    uplink_forwarding.stop,
    uplink_rules.table,
    uplink_links.connections,
    uplink_forwarding.start,
    uplink_firewalls.iptables,
    uplink_firewalls.nftables,
    uplink_firewalld.firewalld,
)
# Netlink families, and their groups: links, addresses and sysctls of both IP versions; nftables.
EVENTS = {socket.NETLINK_ROUTE: (1, 5, 9, 24, 25), 12: (7,)}
PERIOD = 10  # seconds; legacy iptables and some sysctls change without an event


def configured() -> list[Row]:
    """Return the uplinks."""
    with (
        contextlib.suppress(FileNotFoundError),
        open(os.path.join(os.path.dirname(__file__), "uplinks.json"), encoding="utf-8") as file,
    ):
        return list(json.load(file))
    return []


@contextlib.contextmanager
def locked() -> Iterator[None]:
    """Wait for other runs. Only root can open the directory."""
    os.makedirs(STATE, mode=0o700, exist_ok=True)
    directory = os.open(STATE, os.O_RDONLY)
    try:
        fcntl.flock(directory, fcntl.LOCK_EX)
        yield
    finally:
        os.close(directory)


def apply(uplinks: list[Row]) -> None:
    """Take all steps. A failure ends the run, so that nothing is connected without its rules."""
    with locked():
        for part in PARTS:
            for step in list(part(uplinks)):
                if step.action:
                    print(f"Correcting: {step.text}", flush=True)
                    step.action()


def check() -> None:
    """Print the uplinks and their differences."""
    with locked():
        uplinks = configured()
        steps = []
        for part in PARTS:
            steps += [{**step._asdict(), "action": bool(step.action)} for step in part(uplinks)]
    print(json.dumps({"uplinks": uplinks, "differences": steps}))


def watch() -> None:
    """Apply the uplinks after each event, at most once a second."""
    sockets = []
    for family, groups in EVENTS.items():
        with contextlib.suppress(OSError):  # a kernel without nftables
            listener = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW | socket.SOCK_NONBLOCK, family)
            listener.bind((0, sum(1 << (group - 1) for group in groups)))
            sockets.append(listener)
    while True:
        began = sum(os.times()[:4])
        try:
            apply(configured())
        except (Problem, OSError) as problem:
            print(problem, file=sys.stderr, flush=True)
        # a tenth of a CPU core at most, also with many routes or while containers come and go
        time.sleep(max(1, 10 * (sum(os.times()[:4]) - began)))
        for listener in select.select(sockets, [], [], PERIOD)[0]:
            drain(listener)


def drain(listener: socket.socket) -> None:
    """Discard the events. That some were lost is an event too."""
    while select.select([listener], [], [], 0)[0]:
        with contextlib.suppress(OSError):
            listener.recv(1)


if __name__ == "__main__":
    commands: dict[str, Callable[[], None]] = {
        "apply": lambda: apply(configured()),
        "watch": watch,
        "check": check,
        "clean": lambda: apply([]),
    }
    try:
        commands[sys.argv[1]]()
    except (Problem, OSError) as failure:
        sys.exit(str(failure))
