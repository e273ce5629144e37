# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Databases for tests of the module network, and the network with which most of them start."""

from __future__ import annotations

from typing import Any

from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_texts

UPLINK = {"network": "public", "gateway": "192.0.2.254/24", "addresses": "192.0.2.10-192.0.2.99", "dns": ["192.0.2.53"]}
UNUSABLE = ("listener_unusable", "rule_unusable")
DUAL_UPLINK = {
    **UPLINK,
    "gateway": ["192.0.2.254/24", "2001:db8::1/64"],
    "addresses": ["192.0.2.10-192.0.2.99", "2001:db8::10-2001:db8::99"],
}


def shop(**changes: Any) -> dict[str, Any]:
    """Return the options of a network with two subnets.

    A dictionary adds entries to its key, and `None` in it removes one.
    """
    options: dict[str, Any] = {
        "name": "shop",
        "uplink": UPLINK,
        "subnets": {"web": {"cidr": "10.1.0.0/24"}, "db": {"cidr": "10.2.0.0/24"}},
        "workloads": {
            "web-1": {"subnet": "web", "groups": ["web"], "floating_ip": "auto"},
            "db-1": {"subnet": "db", "groups": ["db"]},
        },
        "load_balancers": {"website": {"port": 80, "to": {"group": "web"}}},
        "security_groups": {
            "web": [{"direction": "ingress", "protocol": "tcp", "ports": [22, 80]}, {"direction": "egress"}],
            "db": [{"direction": "ingress", "protocol": "tcp", "ports": [5432], "from": {"group": "web"}}],
        },
    }
    for key, value in changes.items():
        options[key] = (
            {name: one for name, one in {**options.get(key, {}), **value}.items() if one is not None}
            if isinstance(value, dict)
            else value
        )
    return options


def team(name: str, **changes: Any) -> dict[str, Any]:
    """Return the options of a network with one subnet and one closed workload. Each change replaces a key."""
    workloads = {f"{name}-1": {"groups": ["db"]}}
    return {
        "name": name,
        "uplink": UPLINK,
        "subnets": {"main": {"cidr": "10.1.0.0/24"}},
        "workloads": workloads,
        "security_groups": {"db": []},
        **changes,
    }


def add_gateways(sb: Ovsdb, *names: str, network: str = "public", encap: str = "geneve") -> None:
    """Register gateway chassis that have a physical network."""
    config = ["map", [["ovn-bridge-mappings", f"{network}:br-ex"], ["ovn-cms-options", "enable-chassis-as-gw"]]]
    for name in names:
        tunnel = {"type": encap, "ip": f"198.51.100.{len(sb.rows('Encap')) + 1}", "chassis_name": name}
        sb.transact(
            {"op": "insert", "table": "Encap", "uuid-name": "encap", "row": tunnel},
            {
                "op": "insert",
                "table": "Chassis",
                "row": {"name": name, "encaps": ["named-uuid", "encap"], "other_config": config},
            },
        )


def add_site(sb: Ovsdb) -> None:
    """Register the gateways gw1 and gw2, and the third chassis that their failover needs."""
    add_gateways(sb, "gw1", "gw2")
    add_gateways(sb, "elsewhere", network="storage")


class Networks:
    """Runs the module on a Northbound and a Southbound."""

    def __init__(self, nb: Ovsdb, sb: Ovsdb) -> None:
        self.nb, self.sb = nb, sb
        self.remotes = {"remotes": nb.remotes, "sb_remotes": sb.remotes}

    def apply(self, options: dict[str, Any], check: bool = False, warns: str = "") -> dict[str, Any]:
        """Apply a network, which must give exactly the expected warning, beside the one about its losses."""
        result = run_module("network", {**self.remotes, **options}, check=check, warnings=True)
        usual = ["network_loss", "backup_written"]
        if "EDNS" not in warns:  # every network gets this warning on OVN 23.03
            usual.append("dns_without_edns")
        # Many tests have rules that are not meant to work. The judge in meaning/ tests these warnings.
        unusable = set(warning_texts(result, without=usual)) - set(warning_texts(result, without=[*usual, *UNUSABLE]))
        found = [
            text for text in warning_texts(result, without=usual) if text not in unusable or (warns and warns in text)
        ]
        assert [warns in text for text in found] == [True] * bool(warns), found
        return result

    def refused(self, options: dict[str, Any], *words: str) -> None:
        """Expect an error with these words, also in check mode, and no change."""
        stamp = self.nb.stamp()
        for check in (True, False):
            message = run_module("network", {**self.remotes, **options}, check=check, fails=words[0], warnings=True)[
                "msg"
            ]
            assert all(word in message for word in words), message
        assert self.nb.stamp() == stamp

    def tables(self) -> set[str]:
        """Return the tables that have rows."""
        return {table for table, rows in self.nb.tables().items() if rows} - {"NB_Global"}

    def topology(self, **options: Any) -> dict[str, Any]:
        """Run the module topology, which may warn."""
        return run_module("topology", {**self.remotes, **options}, warnings=True)

    def undo(self, owner: str, **options: Any) -> dict[str, Any]:
        """Roll back the last change of an owner."""
        return self.topology(owner=owner, undo=True, **options)

    def export(self) -> dict[str, Any]:
        """Return the rows of all owners."""
        return dict(run_module("topology_info", {"remotes": self.nb.remotes})["document"])
