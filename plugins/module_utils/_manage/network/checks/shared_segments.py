# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn when a network begins to share something with another one, where OVN cannot keep them apart."""

from __future__ import annotations

from collections.abc import Iterator

from ...._base.diagnostic import Diagnostic
from ...._base.text import few
from ...._ovn.network.stored import StoredNetwork
from ..allocation.foreign_rows import ForeignRows
from ..definition.model import DesiredNetwork, segment_of


def shared_segments(network: DesiredNetwork, stored: StoredNetwork, others: ForeignRows) -> Iterator[Diagnostic]:
    """Warn about a subnet that joins a physical network in which other networks have workloads."""
    for name, subnet in network.subnets.items():
        if subnet.segment and segment_of(stored.subnets.get(name)) != subnet.segment:
            neighbors = others.physical_subnets(subnet.segment)
            if neighbors:
                yield Diagnostic(
                    "physical_network_shared",
                    subnet.key,
                    f"shares its physical network with {few(neighbors)}, and security groups do not stop IPv6 "
                    "router advertisements between them",
                    "give each network its own vlan unless they trust each other",
                )
