# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the ports that this chassis and another one take from each other, in the log of ovn-controller."""

from __future__ import annotations

import os
import re
import time
from collections import Counter
from collections.abc import Mapping
from datetime import datetime, timedelta, timezone
from typing import IO, NamedTuple

from ..._base.time_limit import wait_until
from ..._base.untrusted_files import open_file
from ..._ovn.fault import Code, Fault, Stops
from ..ovs.finding import Results

_TAIL = 1 << 20  # bytes at the end of the log
_RECENT = 10  # seconds
_NEXT = 3  # seconds: ovn-controller claims a port again after at most two
# Moves can end, since one ovn-controller can give up. Those count with this many claims in this many seconds.
_OFTEN = 5
_EARLIER = 3600
_CLAIM = re.compile(
    r"^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)[.\d]*Z\|\d+\|binding\|INFO\|"
    r"Changing chassis for lport (.+) from (\S+) to \S+\.$",
    re.MULTILINE,
)


class PortMove(NamedTuple):
    """A port that this chassis has taken from another one."""

    port: str
    other: str


def claims(log: str, now: datetime, period: int = _RECENT) -> Counter[PortMove]:
    """Count the claims of the last seconds."""
    first = _log_time(now - timedelta(seconds=period))
    last = _log_time(now + timedelta(seconds=1))
    return Counter(PortMove(port, other) for stamp, port, other in _CLAIM.findall(log) if first <= stamp <= last)


def _log_time(moment: datetime) -> str:
    return moment.astimezone(timezone.utc).strftime("%Y-%m-%dT%H:%M:%S")


def check(local: Mapping[str, bool]) -> Results:
    """Yield each port that was claimed repeatedly, and is claimed again while this function waits, or is now lost.

    :param local: the logical ports that have an interface on this host, and whether it is connected.
    """
    try:
        with open_file(f"{os.environ.get('OVN_LOGDIR', '/var/log/ovn')}/ovn-controller.log") as log:
            size = log.seek(0, os.SEEK_END)
            log.seek(max(0, size - _TAIL))
            tail = log.read(_TAIL).decode(errors="replace")
            recent = claims(tail, datetime.now(timezone.utc), _RECENT)
            earlier = claims(tail, datetime.now(timezone.utc), _EARLIER)
            suspects = {move for move, count in recent.items() if count > 1 and move.port in local}
            continuing = _wait_for_claims(log, suspects)
    except OSError:
        return  # without the log, this is not checked
    ended = {move for move, count in earlier.items() if count >= _OFTEN and local.get(move.port) is False}
    for move in sorted(continuing | ended):
        if move in continuing:
            text = (
                f"The port {move.port} moves back and forth between this chassis and {move.other}: "
                "both have an interface with its iface-id."
            )
            seen = f"ovn-controller took it from {move.other} {recent[move]} times in {_RECENT} seconds, and continues."
        else:
            text = (
                f"The port {move.port} has moved back and forth between this chassis and {move.other}, "
                "and its interface here is now disconnected."
            )
            seen = f"ovn-controller took it from {move.other} {earlier[move]} times in the last hour."
        remedy = (
            "On the host where the workload does not run, remove the interface. This finds it: "
            f"ovs-vsctl find Interface external_ids:iface-id={move.port}"
        )
        yield Fault(Code.PORT_MOVES, text, seen, remedy, stops=Stops.SOME, port=move.port, peer=move.other)


def _wait_for_claims(log: IO[bytes], suspects: set[PortMove]) -> set[PortMove]:
    """Follow the log, and return the moves that happen again."""
    new_lines = ""

    def read_repeated() -> set[PortMove]:
        nonlocal new_lines
        new_lines += log.read(_TAIL).decode(errors="replace")
        return suspects.intersection(claims(new_lines, datetime.now(timezone.utc)))

    return wait_until(read_repeated, time.monotonic() + _NEXT, 0.1, lambda repeated: repeated == suspects)
