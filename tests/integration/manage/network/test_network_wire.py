# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rows of the module network that only real workloads show to be needed.

The lab's scenario workloads and the tutorial send their packets.
"""

from __future__ import annotations

from ipaddress import IPv6Address

from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import run_module

SHOP = {
    "name": "shop",
    "subnets": {"web": {"cidr": ["10.1.0.0/24", "fd00:1::/64"], "mtu": 1400}},
    "workloads": {"web-1": {"subnet": "web", "address": ["10.1.0.11", "fd00:1::1234:5678"]}},
    "load_balancers": {"website": {"port": 80, "subnet": "web", "to": {"workloads": ["web-1"]}}},
}


def test_health_checks(nb: Ovsdb) -> None:
    (balancer,) = run_module("network", {"remotes": nb.remotes, **SHOP})["document"]["load_balancers"]
    source = IPv6Address(balancer["ip_port_mappings"]["[fd00:1::1234:5678]"].removeprefix("web-1:").strip("[]"))
    assert source.is_link_local
    assert source.packed[-3:].hex() == "345678", "the backend must be in the multicast group of the source"
    assert [check["options"] for check in balancer["health_checks"]] == [
        {"success_count": "2", "failure_count": "2"}
    ] * 2


def test_names_with_a_rule_for_a_group(nb: Ovsdb) -> None:
    """The rule allows queries only if a workload is the DNS server.

    Otherwise the workload needs the ACLs for the names of the network.
    """
    rules = {"web": [{"direction": "egress", "to": {"group": "web"}}]}
    task = {
        "remotes": nb.remotes,
        "name": "shop",
        "workloads": {"web-1": {"subnet": "web", "groups": ["web"]}},
        "security_groups": rules,
    }
    for server, needed in (("10.1.0.1", True), ("192.0.2.53", True), ("10.1.0.53", False)):
        made = run_module(
            "network", {**task, "subnets": {"web": {"cidr": "10.1.0.0/24", "mtu": 1400, "dns": [server]}}}, check=True
        )
        assert ("shop_names" in [group["name"] for group in made["document"]["port_groups"]]) == needed, server
