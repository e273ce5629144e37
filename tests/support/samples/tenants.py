# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sites with many networks on one uplink, whose ports are bound to chassis that do not run."""

from __future__ import annotations

from typing import Any

from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.ovsdb import WHOLE_TEST
from ansible_collections.northbound.ovn.tests.support.runner import run_module

# What ovn-controller reports, and without which ovn-northd writes the flows of older releases.
_FEATURES = (
    "ct-no-masked-label ovn-ct-lb-related mac-binding-timestamp fdb-timestamp ls-dpg-column ct-commit-nat-v2 "
    "ct-commit-to-zone ovn-sample-with-registers ct-next-zone ct-label-flush ct-state-save port-up-notif"
)


def tenant(number: int, size: int = 100) -> dict[str, Any]:
    """Return a network with three tiers. All tenants have the same subnets, and the same names for them."""
    name = f"n{number}"
    tiers = ["web", "db", "app", "db", *["app"] * 6]
    workloads = {}
    for index in range(size):
        tier = tiers[index % len(tiers)]
        workloads[f"{name}-{tier}-{index}"] = {"subnet": tier, "groups": [tier], "floating_ip": index == 0}

    def ingress(port: int, **keys: Any) -> dict[str, Any]:
        return {"direction": "ingress", "protocol": "tcp", "ports": [port], **keys}

    return {
        "name": name,
        "uplink": {"network": "public", "gateway": "198.18.0.1/16", "addresses": "198.18.0.0/16", "dns": []},
        "subnets": {"web": {"cidr": "10.1.0.0/24"}, "app": {"cidr": "10.2.0.0/24"}, "db": {"cidr": "10.3.0.0/24"}},
        "workloads": workloads,
        "load_balancers": {"website": {"port": 80, "to": {"group": "web"}}},
        "security_groups": {
            "web": [ingress(80), {"direction": "egress"}],
            "app": [ingress(8080, **{"from": {"group": "web"}}), {"direction": "egress"}],
            "db": [ingress(5432, **{"from": {"group": "app"}})],
        },
    }


def remotes(site: Site, module: str) -> dict[str, Any]:
    """Return the options with which a module reaches both databases."""
    if module in ("reachability", "failure_test", "path_info"):
        return {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes}
    return {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes}


def apply(site: Site, network: dict[str, Any]) -> dict[str, Any]:
    """Apply a network."""
    return run_module("network", {**network, **remotes(site, "network")}, diff=False, warnings=True)


def add_chassis(site: Site, gateways: int, hypervisors: int) -> None:
    """Register the chassis g1, g2, ... and h1, h2, ..."""
    names = [f"g{number + 1}" for number in range(gateways)] + [f"h{number + 1}" for number in range(hypervisors)]
    for number, name in enumerate(names):
        config = dict.fromkeys(_FEATURES.split(), "true")
        if number < gateways:
            config.update({"ovn-bridge-mappings": "public:br-ex", "ovn-cms-options": "enable-chassis-as-gw"})
        tunnel = {"type": "geneve", "ip": f"198.51.100.{number + 1}", "chassis_name": name}
        row = {"name": name, "encaps": ["named-uuid", "encap"], "other_config": ["map", list(config.items())]}
        site.sb.transact(
            {"op": "insert", "table": "Encap", "uuid-name": "encap", "row": tunnel},
            {"op": "insert", "table": "Chassis", "row": row},
        )


def bind_ports(site: Site) -> None:
    """Bind the workloads to the hypervisors in turn, and each gateway port to its preferred chassis."""
    _settle(site)
    chassis = sorted(site.sb.rows("Chassis"), key=lambda row: row["name"])
    hypervisors = [row["_uuid"] for row in chassis if row["name"].startswith("h")]
    members = {row["_uuid"][1]: row for row in site.sb.rows("HA_Chassis")}
    preferred = {}
    for group in site.sb.rows("HA_Chassis_Group"):
        kind, value = group["ha_chassis"]
        uuids = [uuid for _tag, uuid in value] if kind == "set" else [value]
        preferred[group["_uuid"][1]] = max(map(members.get, uuids), key=lambda row: row["priority"])["chassis"]
    updates = []
    for number, port in enumerate(sorted(site.sb.rows("Port_Binding"), key=lambda row: row["logical_port"])):
        if port["type"] == "chassisredirect":
            home = preferred[port["ha_chassis_group"][1]]
        elif port["type"] == "":
            home = hypervisors[number % len(hypervisors)]
        else:
            continue
        where = [["_uuid", "==", port["_uuid"]]]
        updates.append({"op": "update", "table": "Port_Binding", "where": where, "row": {"chassis": home, "up": True}})
    site.sb.transact(*updates)
    _settle(site)


def _settle(site: Site) -> None:
    """Wait until ovn-northd has also compiled what it writes to the Northbound itself."""
    for _round in range(2):
        run_module("sync", {**remotes(site, "sync"), "wait": "sb", "timeout": WHOLE_TEST}, warnings=True)
