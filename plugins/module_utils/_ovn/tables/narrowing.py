# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Comparisons for `Similar`: whether an existing value covers a new one."""

from __future__ import annotations

from contextlib import suppress
from ipaddress import ip_network


def is_same_match(new: str, existing: str) -> bool:
    """Compare two match expressions, regardless of their spaces."""
    return "".join(new.split()) == "".join(existing.split())


def narrows_match(new: str, existing: str) -> bool:
    """Compare two match expressions."""
    from ..match.implication import implies

    return implies(new, existing)


def narrows_network(new: str, existing: str) -> bool:
    """Compare two networks or addresses."""
    with suppress(ValueError):
        narrow, wide = ip_network(new, strict=False), ip_network(existing, strict=False)
        return narrow.network_address in wide and narrow.prefixlen >= wide.prefixlen
    return False
