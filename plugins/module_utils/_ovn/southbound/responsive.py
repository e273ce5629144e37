# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait for a change on a site in which some chassis may be down.

A chassis that is powered off looks up to date until the next change, so only a request for a report reveals it.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection
from contextlib import closing, suppress

from ..._base.errors import ConnectFailed, InvalidValue, Timeout
from ..._base.ovsdb.client import Client, Select
from ..._base.text import few
from ..._base.time_limit import wait_until
from .wait import LISTED, SEARCH, WHAT, late_chassis, synchronise, wait_for

_PAUSE = 0.2  # seconds between two reads


def unresponsive_chassis(northbound: Client, southbound: Callable[[], Client], patience: float) -> list[str]:
    """Ask all chassis for a report, and return those that send none within `patience` seconds.

    The list is empty if the site cannot tell, so that the caller waits for all of them.
    """
    with suppress(ConnectFailed, InvalidValue):
        with closing(southbound()) as client:
            if not any(client.select(Select("Chassis_Private", (), ("name",)))):
                return []

        target = synchronise(northbound, "sb", southbound)
        northbound.deadline = time.monotonic() + patience
        try:
            wait_for(northbound, "hv", target, southbound)
        except Timeout:
            with closing(southbound()) as client:
                return sorted(late_chassis(client, target))
    return []


def wait_for_others(northbound: Client, southbound: Callable[[], Client], level: str, ignored: Collection[str]) -> int:
    """Like `synchronise`, but without waiting for some chassis."""
    if not ignored:
        return synchronise(northbound, level, southbound)

    target = synchronise(northbound, "sb", southbound)

    # hv_cfg stands still while any chassis is down, so the Northbound cannot wait for us
    with closing(southbound()) as client:
        client.deadline = northbound.deadline + SEARCH

        def read_late() -> set[str]:
            return set(late_chassis(client, target)).difference(ignored)

        late = wait_until(read_late, northbound.deadline, _PAUSE, lambda late: not late)
    if late:
        raise Timeout(
            f"{WHAT['hv_cfg']} in time: {few(sorted(late), LISTED)}",
            option="wait",
            remedy="check ovn-controller there",
            column="hv_cfg",
        )
    return target
