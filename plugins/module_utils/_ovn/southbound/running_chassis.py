# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the chassis on which ovn-controller is running.

The rows in the Southbound do not tell: they remain when a host fails.
"""

from __future__ import annotations

import time
from collections.abc import Collection

from ..._base.errors import Timeout
from ..._base.ovsdb.client import Client, Select
from ..._base.time_limit import wait_until
from .read import GLOBAL, PRIVATE, Progress, chassis_report, native_rows
from .wait import request_report

POLL = 0.1  # seconds between two reads
WAIT_SHARE = 1 / 3  # of the time until the deadline


def running_chassis(northbound: Client, southbound: Client, names: Collection[str], contact: bool) -> set[str]:
    """Return those of the chassis `names` on which ovn-controller is running.

    Like every task that waits for chassis, this increments nb_cfg in the Northbound, and each running ovn-controller
    reports the new number. If chassis are configured not to report it, all registered chassis count as running.

    :param contact: increment the number. Without it, as in check mode, a chassis counts as running if it has reported
        the last number.
    :raises Timeout: the number did not reach the Southbound, so that no chassis could report it.
    """
    target = None
    if contact and names:
        target = request_report(northbound, "hv")
    end = time.monotonic() + (southbound.deadline - time.monotonic()) * WAIT_SHARE
    running: set[str] = set()
    has_target = False  # whether the number has reached the Southbound

    def all_run() -> bool:
        nonlocal target, running, has_target
        global_rows, private, chassis = native_rows(
            southbound, GLOBAL, PRIVATE, Select("Chassis", (), ("_uuid", "name"))
        )
        progress = Progress.of(global_rows, private)
        registered = {row["name"]: row["_uuid"] for row in chassis if row["name"] in names}
        if not chassis_report(global_rows):
            running = set(registered)
            return True
        if target is None:
            target = progress.nb_cfg
        has_target = progress.nb_cfg >= target
        up_to_date = {uuid for uuid, row in progress.reported.items() if row["nb_cfg"] >= target}
        running = {name for name, uuid in registered.items() if uuid in up_to_date}
        return len(running) == len(registered)

    if wait_until(all_run, end, POLL) or has_target:
        return running
    raise Timeout(
        "cannot tell which chassis are running, since ovn-northd did not update the Southbound in time",
        remedy="check that one is active",
    )
