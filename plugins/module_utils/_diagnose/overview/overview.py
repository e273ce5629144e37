# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The overview of a network as plain data."""

from __future__ import annotations

from typing import Any

from ..._base.addresses import parse_entry
from ..._manage.address_conflicts.model import option, words
from ..._ovn.network.row_marks import owner_of, workload_marks
from .dns import dns_views
from .peers import peer_results
from .read import BindingStates
from .routers import gateway_results, router_results
from .rules import DIRECTIONS, SwitchRules
from .scope import OverviewScope
from .services import TranslatedAddresses
from .subnets import subnet_results


def overview(scope: OverviewScope, bindings: BindingStates) -> dict[str, Any]:
    """Return the result of the module network_info."""
    services = TranslatedAddresses(scope)
    rules = SwitchRules(scope)
    groups = rules.groups()
    filtered = rules.filtered()
    workloads = []
    for uuid in scope.workloads:
        workload = _workload(scope, uuid, bindings)
        workload["floating_ips"] = services.floating_ips.get(uuid, [])
        workload["groups"] = groups.get(uuid, [])
        workload["unfiltered"] = [direction for direction in DIRECTIONS if (uuid, direction) not in filtered]
        workloads.append(workload)
    balancers = services.balancers(bindings.backends)
    return {
        "southbound": bindings.known,
        "subnets": subnet_results(scope),
        "workloads": workloads,
        "routers": router_results(scope),
        "peers": peer_results(scope),
        "gateways": [*gateway_results(scope, bindings)],
        "nat": services.nat,
        "load_balancers": balancers,
        "dns": dns_views(scope, workloads, balancers),
        "acls": rules.results(),
        "not_enforcing": rules.not_enforcing(),
        "default_drop": rules.default_drop,
    }


def _workload(scope: OverviewScope, uuid: str, bindings: BindingStates) -> dict[str, Any]:
    switch = scope.switch_of[uuid]
    port = switch.ports[uuid]
    texts = list(switch.entries(uuid))
    if port["type"] == "virtual":
        texts += words(option(port, "virtual-ip"))
    mac = None
    addresses = []
    for entry in map(parse_entry, texts):
        if entry.mac and not mac:
            mac = entry.mac
        addresses += [ip.address for ip in entry.ips]

    chassis, state = bindings.of(port["name"])
    if port["enabled"] is False:
        state = "disabled"
    elif port["type"] == "remote":
        state = "remote"
    workload = workload_marks(port["external_ids"])
    return {
        "name": scope.workloads[uuid],
        "port": port["name"],
        "owner": owner_of(port),
        "subnet": scope.names[switch.uuid],
        "mac": mac,
        "addresses": list(dict.fromkeys(addresses)),
        "names": workload.names if workload else [],
        "routes": workload.routes if workload else [],
        "chassis": chassis,
        "state": state,
    }
