# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which chassis count as silent, given the flows of their tunnels."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.tunnels import silent

INTERFACES = [
    {"port": {"ovn-chassis-id": "h2@192.0.2.2%192.0.2.1"}, "ofport": 1},
    {"port": {"ovn-chassis-id": "h2@192.0.2.3%192.0.2.1"}, "ofport": 2},
    {"port": {}, "ofport": 3},
]


def flow(port: int, duration: float = 100, packets: int = 9, idle: int = 1) -> str:
    return (
        f" cookie=0x1, duration={duration}s, table=0, n_packets={packets}, n_bytes=0, idle_age={idle}, "
        f"priority=100,in_port={port} actions=drop"
    )


@pytest.mark.parametrize(
    ("flows", "found"),
    [
        ([flow(1), flow(2)], []),
        ([flow(1, idle=50), flow(2)], []),
        ([flow(1, idle=50), flow(2, packets=0)], ["h2"]),
        ([flow(1, duration=2.5, packets=0), flow(2, duration=2.5, packets=0), flow(3)], []),
        ([flow(3)], []),
    ],
    ids=["both", "one of two tunnels", "none", "new flows", "no flows"],
)
def test_silent(flows: list[str], found: list[str]) -> None:
    assert silent("\n".join(flows), INTERFACES, seconds=3) == found
