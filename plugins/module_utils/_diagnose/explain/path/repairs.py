# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands that repair rows of the Northbound."""

from __future__ import annotations

from ...._ovn.command import Command, nbctl
from .trace import POLICY, FlowRule, next_hops_of


def enable(table: str, *names: str) -> tuple[Command, ...]:
    """Return the commands that enable ports or routers."""
    return tuple(nbctl("set", table, name, "enabled=true") for name in names)


def remove_next_hop(route: FlowRule, hop: str) -> tuple[Command, ...]:
    """Return the command that takes a next hop out of use; none if the owner of the row would bring it back."""
    if route.owner or route.parent is None:
        return ()
    if route.table != POLICY:
        return (nbctl("remove", "Logical_Router", route.parent, "static_routes", route.uuid),)
    if len(set(next_hops_of(route.columns))) > 1:
        return (nbctl("remove", POLICY, route.uuid, "nexthops", f'"{hop}"'),)
    return (nbctl("lr-policy-del", route.parent, route.uuid),)
