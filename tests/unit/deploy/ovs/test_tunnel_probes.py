# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which chassis count as silent, given the flows of their tunnels."""

from __future__ import annotations

from unittest import mock

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.tunnel_probes import (
    Tunnel,
    TunnelProbes,
    silent,
)

TUNNELS = [Tunnel("h2", 1, "geneve"), Tunnel("h2", 2, "geneve")]


def flow(port: int, packets: int = 5, idle: int = 1) -> str:
    return (
        f" cookie=0x6e6f727400000000, duration=100s, table=0, n_packets={packets}, n_bytes=0, hard_timeout=3600, "
        f"idle_age={idle}, priority=65535,tun_id=0,in_port={port},dl_src=02:00:00:00:00:00,dl_type=0x88b5 actions=drop"
    )


@pytest.mark.parametrize(
    ("flows", "found"),
    [
        ([flow(1), flow(2)], []),
        ([flow(1, idle=50), flow(2)], []),
        ([flow(1, idle=50), flow(2, packets=0)], ["h2"]),
        ([flow(3, packets=0)], []),
    ],
    ids=["both", "one of two tunnels", "none", "tunnels that were created after the flows"],
)
def test_silent(flows: list[str], found: list[str]) -> None:
    counts = TunnelProbes(mock.Mock(), "br-int", TUNNELS, number=0).counts("\n".join(flows))
    assert silent(counts, seconds=3) == found
