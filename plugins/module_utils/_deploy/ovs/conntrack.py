# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the connections of this host's workloads from the connection tracking of Open vSwitch."""

from __future__ import annotations

import re
import time
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from datetime import datetime, timezone
from itertools import islice
from typing import Any, NamedTuple

from ..._base.errors import TaskError
from ..._base.program.run import Run, run_checked
from .conntrack_table import is_zone_of_port

PEERS = 1000  # addresses that are listed for the same service
NUMBERS = 100  # services that are listed for the same two addresses
_MOST_OF_PORT = 10000  # connections that are kept for a logical port
_MOST = 50000  # and for all of them
_IDLE = 9  # parts of the time without work for each part with it
_EPHEMERAL = 32768  # the first port that Linux uses for clients
_ENTRY = re.compile(
    r"(?P<protocol>\w+),"
    r"orig=\(src=(?P<source>[^,]+),dst=(?P<destination>[^,)]+)"
    r"(?:,sport=(?P<from>\d+),dport=(?P<port>\d+)|,id=\d+,type=(?P<type>\d+),code=\d+)?\),"
    r"reply=\(src=(?P<server>[^,]+),dst=[^,)]+(?:,sport=(?P<served>\d+),dport=\d+)?[^)]*\)"
    r"(?:,\w+=[^,]+)*?,zone=(?P<zone>\d+)(?:.*\bstate=(?P<state>\w+))?"
)


class TrackedConnection(NamedTuple):
    """Connections that differ only in their source port.

    :param port: the logical port that is one of the two ends.
    :param source: the address that opened them; empty for many.
    :param number: the destination port, or the type of ICMP.
    """

    port: str
    protocol: str
    source: str
    destination: str
    number: int


Times = tuple[str, str]  # the first and the last one


class TrackedConnections(dict[TrackedConnection, Times]):
    """The connections that were read.

    :param left_out: the logical ports that have more of them than are kept.
    """

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self.left_out: set[str] = set()

    def limit(self) -> None:
        """Remove the newest connections of workloads that have very many, such as those of a port scan."""
        counts: Counter[Any] = Counter()
        # those that stand for many come first
        for connection in sorted(self, key=lambda connection: bool(connection.source and connection.destination)):
            between_two_addresses = (connection.port, connection.protocol, connection.source, connection.destination)
            limits = {between_two_addresses: NUMBERS, connection.port: _MOST_OF_PORT, None: _MOST}
            if any(counts[group] >= most for group, most in limits.items()):
                del self[connection]
                self.left_out.add(connection.port)
            else:
                counts.update(limits.keys())


def record(run: Run, seconds: float, interval: float) -> tuple[TrackedConnections, float]:
    """Read the connections until the time is over, and return them with the longest pause between two readings.

    Open vSwitch forgets a closed TCP connection after 10 to 120 seconds, so a longer pause can miss short ones.
    """
    end = time.monotonic() + seconds
    longest = 0.0
    recorded = TrackedConnections()
    while True:
        began = time.monotonic()
        now = datetime.now(timezone.utc).isoformat(timespec="seconds")
        tracked = _tracked(run)
        while batch := list(islice(tracked, _MOST)):
            for connection in batch:
                first, _last = recorded.get(connection, (now, now))
                recorded[connection] = (first, now)
            condensed(recorded)
            recorded.limit()
        done = time.monotonic()
        pause = min(max(interval, _IDLE * (done - began)), end - done)
        if pause <= 0:
            return recorded, longest
        longest = max(longest, pause)
        time.sleep(pause)  # the table is sampled, and reading it must leave the CPU mostly idle


def _tracked(run: Run) -> Iterator[TrackedConnection]:
    """Return the connections that are tracked now."""
    zones = {}
    for line in _output(run, ["ovn-appctl", "-T", "10", "-t", "ovn-controller", "ct-zone-list"]).splitlines():
        name, _space, number = line.rpartition(" ")
        if is_zone_of_port(name):
            zones[number] = name
    for datapath in _output(run, ["ovs-appctl", "-T", "10", "dpctl/dump-dps"]).split():
        yield from connections(_output(run, ["ovs-appctl", "-T", "60", "dpctl/dump-conntrack", datapath]), zones)


def _output(run: Run, command: list[str]) -> str:
    try:
        return run_checked(run, command, TaskError)
    except TaskError as e:
        e.remedy = "Open vSwitch and ovn-controller must run on this host, and the task needs root"
        raise


def connections(text: str, zones: Mapping[str, str]) -> Iterator[TrackedConnection]:
    """Return the connections in the output of `dpctl/dump-conntrack`.

    A connection to a load balancer is returned twice: as the client opened it, and to the backend. So is one that seems
    to come from a server: if a connection is older than its tracking, the first packet can be a reply.

    :param zones: the logical ports by the number of their zone.
    """
    for line in text.splitlines():
        entry = _ENTRY.match(line)
        if not entry:  # the connections of the host itself have no zone
            continue
        port = zones.get(entry["zone"])
        if port is None or (entry["state"] or "").startswith("SYN"):  # without an answer yet
            continue
        number = int(entry["port"] or entry["type"] or 0)
        yield TrackedConnection(port, entry["protocol"], entry["source"], entry["destination"], number)
        if entry["server"] != entry["destination"]:
            yield TrackedConnection(
                port, entry["protocol"], entry["source"], entry["server"], int(entry["served"] or number)
            )
        if int(entry["from"] or number) < _EPHEMERAL <= number:
            yield TrackedConnection(port, entry["protocol"], entry["destination"], entry["source"], int(entry["from"]))


def condensed(recorded: dict[TrackedConnection, Times]) -> dict[TrackedConnection, Times]:
    """Join the connections that differ only in one of their addresses, if there are many."""
    _join(recorded, lambda connection: connection._replace(source=""))
    _join(recorded, lambda connection: connection._replace(destination=""))
    return recorded


def _join(
    recorded: dict[TrackedConnection, Times], without_address: Callable[[TrackedConnection], TrackedConnection]
) -> None:
    alike: dict[TrackedConnection, list[TrackedConnection]] = {}
    for connection in recorded:
        alike.setdefault(without_address(connection), []).append(connection)
    for joined, members in alike.items():
        most = 1 if joined in recorded else PEERS  # once they are joined, each new one joins them
        if len(members) > most:
            times = [recorded.pop(connection) for connection in members]
            recorded[joined] = min(first for first, _last in times), max(last for _first, last in times)


def to_result(recorded: Mapping[TrackedConnection, Times]) -> list[dict[str, Any]]:
    """Return the connections as a module result."""
    return [
        {**connection._asdict(), "first": first, "last": last} for connection, (first, last) in sorted(recorded.items())
    ]
