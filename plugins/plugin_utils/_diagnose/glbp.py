# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cisco's Gateway Load Balancing Protocol, whose gateway gives each requester another MAC address."""

from __future__ import annotations

_PREFIX = "00:07:b4:"  # followed by two bytes with the group, and one with the forwarder


def are_of_one_glbp_group(mac: str, other: str) -> bool:
    """Return whether two MAC addresses lead to the same gateway."""
    return mac.startswith(_PREFIX) and mac.rpartition(":")[0] == other.lower().rpartition(":")[0]
