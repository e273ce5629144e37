# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The links between networks, with what each side lists."""

from __future__ import annotations

from typing import Any

from ..._ovn.network.peer_consents import PeerConsent
from ..._ovn.network.row_marks import owner_of
from .scope import OverviewScope, natural


def peer_results(scope: OverviewScope) -> list[dict[str, Any]]:
    """Return both sides of each link that concerns a router of the overview. A link that waits has only one."""
    networks = {scope.network, *(owner_of(router.row) for router in scope.routers)}
    results = []
    for consent in scope.site.consents.values():
        if consent.network in networks or consent.peer in networks:
            results.append(_side(scope, consent))
    return sorted(results, key=_order)


def _side(scope: OverviewScope, consent: PeerConsent) -> dict[str, Any]:
    other_side = scope.site.consents.get((consent.peer, consent.network))
    offered = other_side.offered if other_side else []
    return {
        "network": consent.network,
        "peer": consent.peer,
        "state": "linked" if other_side else "waiting",
        "port": consent.port,
        "cidrs": consent.cidrs,
        "subnets": consent.subnets,
        "load_balancers": [{"name": name, "usable": name in offered} for name in consent.wanted],
        "offered": consent.offered,
    }


def _order(side: dict[str, Any]) -> tuple[Any, ...]:
    """Keep the two sides of a link together."""
    pair = [natural(side["network"]), natural(side["peer"])]
    return sorted(pair), pair
