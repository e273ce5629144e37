# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exclude multicast MAC addresses for the next hops on switches where port security lets no port announce one.

A switch delivers frames with such an address without checking the receiver's port security.
"""

from __future__ import annotations

import json
import re
from collections.abc import Collection
from dataclasses import replace

from ..._base.ovsdb.client import Client, Select
from .model import Model

_RESOLVES = re.compile(r"get_(?:arp|nd)\([^)]*\);")
_UNICAST = re.compile(r"[0-9a-f][02468ace]:", re.IGNORECASE)
_BINDINGS = [Select(table, (), ("logical_port", "mac")) for table in ("MAC_Binding", "Static_MAC_Binding")]


def ports_with_multicast_neighbors(southbound: Client) -> set[str]:
    """Return the router ports that have a binding to a multicast MAC address."""
    learned, static = southbound.select(*_BINDINGS)
    return {row["logical_port"] for row in (*learned, *static) if not _UNICAST.match(row["mac"])}


def with_unicast_hops(model: Model, exceptions: Collection[str]) -> Model:
    """Return a model in which the router ports on such switches resolve only unicast addresses."""
    routers = {stage[0] for stage, flows in model.flows.items() if flows and flows[0].stage.startswith("lr_")}
    unsecured = set(model.evpn)
    for port in model.ports.values():
        leads_to_router = port.peer in model.ports and model.ports[port.peer].datapath in routers
        if not leads_to_router and not (port.security and all(map(_UNICAST.match, port.security))):
            unsecured.add(port.datapath)

    by_router: dict[str, list[str]] = {}
    for port in model.ports.values():
        peer = model.ports.get(port.peer or "")
        if peer and peer.datapath not in unsecured and port.name not in exceptions:
            by_router.setdefault(port.datapath, []).append(json.dumps(port.name))

    flows = {}
    for stage, of_stage in model.flows.items():
        datapath, _pipeline, _table = stage
        narrowed = []
        for flow in of_stage:
            if datapath in by_router and _RESOLVES.search(flow.actions):
                match = f"({flow.match}) && outport == {{{', '.join(by_router[datapath])}}}"
                actions = _RESOLVES.sub(r"\g<0> eth.dst[40] = 0;", flow.actions)
                narrowed.append(flow._replace(priority=flow.priority + 1, match=match, actions=actions))
        flows[stage] = sorted([*of_stage, *narrowed], key=lambda flow: -flow.priority)
    return replace(model, flows=flows)
