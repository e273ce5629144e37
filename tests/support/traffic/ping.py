# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send pings that must be answered."""

from __future__ import annotations

from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT


def ping(host: IsolatedChassis, namespace: str, address: str, count: int = 1, size: int = 56) -> None:
    """Ping an address from a network namespace of a host, and fail unless each request gets its reply.

    Each request has its own process: after the first reply, ping ignores -W and waits only for two round trips.
    """
    command = ["ping", "-n", "-c", "1", "-W", str(EVENT_TIMEOUT), "-s", str(size), address]
    for _request in range(count):
        host.run("ip", "netns", "exec", namespace, *command)
