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
from datetime import datetime, timezone

from ..._base.untrusted_files import open_file
from ..._ovn.fault import Code, Fault, Stops
from ..ovs.finding import Results

_TAIL = 1 << 20  # bytes at the end of the log
_RECENT = 10  # seconds
_EARLIER, _OFTEN = 3600, 5  # seconds and claims of moves that have ended: one ovn-controller can give up
_NEXT = 3  # seconds: ovn-controller claims a port again after at most two
_CLAIM = re.compile(
    (
        r"^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)[.\d]*Z\|\d+\|binding\|INFO\|Changing chassis for lport (.+) from (\S+) to "
        r"\S+\.$"
    ),
    re.MULTILINE,
)


def claims(log: str, now: datetime, period: int = _RECENT) -> Counter[tuple[str, str]]:
    """Count the claims of the last seconds by port and previous chassis."""
    first, last = (
        datetime.fromtimestamp(now.timestamp() + seconds, timezone.utc).strftime("%Y-%m-%dT%H:%M:%S")
        for seconds in (-period, 1)
    )
    return Counter((port, other) for stamp, port, other in _CLAIM.findall(log) if first <= stamp <= last)


def check(local: Mapping[str, bool]) -> Results:
    """Yield a finding for each port that was claimed repeatedly, and is claimed once more while this function waits, or
    is now lost.

    :param local: the logical ports that have an interface on this host, and whether it is connected.
    """
    try:
        with open_file(f"{os.environ.get('OVN_LOGDIR', '/var/log/ovn')}/ovn-controller.log") as log:
            log.seek(max(0, log.seek(0, os.SEEK_END) - _TAIL))
            old = log.read(_TAIL).decode(errors="replace")
            before, earlier = (claims(old, datetime.now(timezone.utc), period) for period in (_RECENT, _EARLIER))
            suspects = {pair for pair, count in before.items() if count > 1 and pair[0] in local}
            deadline, new = time.monotonic() + _NEXT, ""
            again: set[tuple[str, str]] = set()
            while again != suspects and time.monotonic() < deadline:
                time.sleep(0.1)  # a log has no event to wait for
                new += log.read(_TAIL).decode(errors="replace")
                again = suspects.intersection(claims(new, datetime.now(timezone.utc)))
    except OSError:
        return  # without the log, this is not checked
    lost = {pair for pair, count in earlier.items() if count >= _OFTEN and local.get(pair[0]) is False}
    for port, other in sorted(again | lost):
        if (port, other) in again:
            text = (
                f"The port {port} moves back and forth between this chassis and {other}: "
                "both have an interface with its iface-id."
            )
            seen = (
                f"ovn-controller took it from {other} {before[port, other]} times in {_RECENT} seconds, and continues."
            )
        else:
            text = (
                f"The port {port} has moved back and forth between this chassis and {other}, "
                "and its interface here is now disconnected."
            )
            seen = f"ovn-controller took it from {other} {earlier[port, other]} times in the last hour."
        remedy = (
            "On the host where the workload does not run, remove the interface. This finds it: "
            f"ovs-vsctl find Interface external_ids:iface-id={port}"
        )
        yield Fault(Code.PORT_MOVES, text, seen, remedy, stops=Stops.SOME, port=port, peer=other)
