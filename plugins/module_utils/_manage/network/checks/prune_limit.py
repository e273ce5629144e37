# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide how much a task may remove from a network. Pure."""

from __future__ import annotations

from typing import Optional

from ...._base.errors import InvalidValue
from ...._base.text import few
from ...._ovn.network.stored import StoredNetwork
from ..allocation.allocate import AssignedAddresses
from ..definition.model import DesiredNetwork

FEW_WORKLOADS = 10  # up to this number, a run may remove most workloads without `prune_limit`
ALL_ROWS = "100%"


def removed_workloads(network: DesiredNetwork, assigned: AssignedAddresses) -> list[str]:
    """Return the workloads that go. A renamed one stays, by `was` or by its port."""
    staying = {*network.workloads, *(workload.was for workload in network.workloads.values())}
    ports = {workload.port for workload in network.workloads.values()}
    return sorted(name for port, name in assigned.ports.items() if name not in staying and port not in ports)


def prune_limit(
    network: DesiredNetwork, stored: StoredNetwork, assigned: AssignedAddresses, given: Optional[str], is_absent: bool
) -> Optional[str]:
    """Return the limit for a task; `None` leaves it to `topology`, which refuses to remove most rows.

    :raises InvalidValue: the task would empty the network, and does not say so.
    """
    lacks_subnets = bool(stored.subnets) and "subnets" not in network.options
    has_only_a_name = stored.exists and network.options.keys() == {"name"}
    if (lacks_subnets or has_only_a_name) and not is_absent and given != ALL_ROWS:
        raise InvalidValue(
            (
                f"missing, but the task describes the whole network {network.name}, "
                f"and would remove {few(sorted(stored.subnets)) or 'all of it'}"
            ),
            option="subnets",
            remedy=(
                "add the subnets, set state to absent to remove the network, "
                "or use northbound.ovn.network_info to look at it"
            ),
        )
    if given or not stored.exists:
        return given
    if is_absent:
        return ALL_ROWS
    # A small change of the options can replace most rows, so only the workloads decide.
    removed = len(removed_workloads(network, assigned))
    staying = len(assigned.ports) - removed
    return None if removed > max(FEW_WORKLOADS, staying) else ALL_ROWS
