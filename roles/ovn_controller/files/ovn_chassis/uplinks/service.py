# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect bridges of Open vSwitch to a Linux bridge, or to the routing of this host, as uplinks.json says.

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

from .. import links
from ..port_settings import Problem, Row
from . import firewalld, firewalls, forwarding, pairs, rules
from .host import HostUplink
from .linux_bridge import BridgeUplink
from .pairs import Uplink
from .steps import STATE

KINDS = (BridgeUplink, HostUplink)
# The rules are loaded before a packet can arrive, and outlast the forwarding.
PARTS = (
    pairs.pairs,
    forwarding.stop,
    rules.table,
    pairs.connections,
    forwarding.start,
    firewalls.iptables,
    firewalls.nftables,
    firewalld.firewalld,
)
# Netlink families, and their groups: links, addresses and sysctls of both IP versions; nftables.
EVENTS = {socket.NETLINK_ROUTE: (1, 5, 9, 24, 25), 12: (7,)}
PERIOD = 10  # seconds; legacy iptables and some sysctls change without an event


def configured(path: str) -> list[Row]:
    """Return the items of uplinks.json."""
    with contextlib.suppress(FileNotFoundError), open(path, encoding="utf-8") as file:
        return list(json.load(file))
    return []


def uplink_of(row: Row) -> Uplink:
    """Return the uplink that an item of uplinks.json describes."""
    for uplink_class in KINDS:
        if uplink_class.KEY in row:
            return uplink_class(row)
    raise Problem(f"uplinks.json: {row['network']} has an unknown kind of uplink; run northbound.ovn.deploy")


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


def apply(rows: list[Row]) -> None:
    """Take all steps. A failure ends the run, so that nothing is connected without its rules."""
    uplinks = [uplink_of(row) for row in rows]
    with locked():
        for part in PARTS:
            for step in list(part(uplinks)):
                if step.action:
                    print(f"Correcting: {step.text}", flush=True)
                    step.action()


def check(path: str) -> None:
    """Print the uplinks and their differences."""
    with locked():
        rows = configured(path)
        uplinks = [uplink_of(row) for row in rows]
        steps = []
        for part in PARTS:
            steps += [{**step._asdict(), "action": bool(step.action)} for step in part(uplinks)]
    print(json.dumps({"uplinks": rows, "differences": steps}))


def watch(path: str) -> None:
    """Apply the uplinks after each event, at most once a second."""
    sockets = []
    for family, groups in EVENTS.items():
        with contextlib.suppress(OSError):  # a kernel without nftables
            sockets.append(links.listen(family, groups))
    while True:
        began = sum(os.times()[:4])
        try:
            apply(configured(path))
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


def main(path: str, arguments: list[str]) -> None:
    """Run the program. `path` is that of uplinks.json."""
    commands: dict[str, Callable[[], None]] = {
        "apply": lambda: apply(configured(path)),
        "watch": lambda: watch(path),
        "check": lambda: check(path),
        "clean": lambda: apply([]),
    }
    if len(arguments) != 1 or arguments[0] not in commands:
        sys.exit(__doc__)
    try:
        commands[arguments[0]]()
    except (Problem, OSError) as failure:
        sys.exit(str(failure))
