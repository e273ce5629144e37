# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the islands of a site whose services the option `only` selects, from which their slice is cut."""

from __future__ import annotations

from collections.abc import Iterable

from ..._base.addresses import is_address
from ..._ovn.graph.names import LOAD_BALANCER, WORKLOAD
from ..._ovn.slice.finder import IslandFinder, required
from ..._ovn.slice.island import Island


def islands_of_services(finder: IslandFinder, only: Iterable[str]) -> set[Island]:
    """Return the islands of routers, addresses, workloads and load balancers."""
    islands = set()
    for name in only:
        if is_address(name):
            islands |= required(finder.address(name))
        else:
            by_network = finder.named(WORKLOAD, name) | finder.named(LOAD_BALANCER, name)
            islands |= required(finder.datapath(name) | finder.port(name) | by_network)
    return islands
