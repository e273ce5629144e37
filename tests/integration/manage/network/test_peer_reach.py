# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A peer reaches whatever the internet reaches, or a warning says how to let it."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import DUAL_UPLINK, Networks, add_site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

Options = dict[str, Any]
NUMBERS = {"shop": 1, "crm": 2}


@pytest.fixture(name="site")
def _site(nb: Ovsdb, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(nb, sb)


def team(name: str, outside: str, **peer: Any) -> Options:
    (other,) = NUMBERS.keys() - {name}
    own, theirs = NUMBERS[name], NUMBERS[other]
    return {
        "name": name,
        "only_own": True,
        "uplink": DUAL_UPLINK,
        "subnets": {
            "main": {"cidr": [f"10.{own}.0.0/24", f"2001:db8:{own}::/64"], "outside": outside},
            "side": {"cidr": f"10.{own}.1.0/24"},
        },
        "workloads": {f"{name}-1": {"subnet": "main", "groups": []}, f"{name}-2": {"subnet": "side", "groups": []}},
        "peers": {other: {"cidr": [f"10.{theirs}.0.0/16", f"2001:db8:{theirs}::/48"], **peer}},
    }


def published(options: Options) -> Options:
    workloads = {**options["workloads"], "www": {"subnet": "main", "floating_ip": "auto", "groups": []}}
    backends = {"workloads": "shop-1"}
    balancers = {"site": {"port": 80, "to": backends}, "status": {"port": 80, "to": backends, "address": "router"}}
    return {**options, "workloads": workloads, "load_balancers": balancers}


@pytest.mark.slow
@pytest.mark.parametrize("release", suites())
@pytest.mark.parametrize("server_is_first", [True, False])
def test_public_addresses_from_each_subnet(
    release: str, server_is_first: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    install(release, monkeypatch)
    definitions = [published(team("shop", "nat")), team("crm", "routed")]
    first, second = definitions if server_is_first else reversed(definitions)
    http = {"protocol": "tcp", "destination_ports": [80]}
    expectations = []
    for to in ({"load_balancers": ["site", "status"]}, {"floating_ips": ["www"]}):
        for sender, version in (("crm-1", 4), ("crm-1", 6), ("crm-2", 4)):
            expectations.append({"from": {"workloads": [sender]}, "to": to, "ip_version": version, "expect": "allow"})
        expectations.append({"from": "internet", "source": "10.2.0.9", "to": to, "ip_version": 4, "expect": "deny"})
    expectations.append({"from": {"workloads": ["shop-1", "www"]}, "to": {"workloads": ["crm-1"]}, "expect": "allow"})
    expectations.append({"from": "internet", "to": {"workloads": ["crm-1"]}, "expect": "allow"})
    task = {"document": first, "with": second, "answer_by": "packets"}
    run_module("reachability", {**task, "expectations": [{**entry, **http} for entry in expectations]}, warnings=True)


def test_both_sides_keep_the_translated_addresses_current(site: Networks) -> None:
    def translated() -> int:
        assert not site.apply(crm, check=True, warns="" if is_linked else "waits for")["changed"]
        return sum(len(row.get("addresses", ())) for row in site.export()["address_sets"])

    crm = team("crm", "routed")
    shop = {**team("shop", "nat"), "backup": True}
    is_linked = True
    site.apply(crm, warns="waits for")
    site.apply(shop)
    assert translated() == 2
    assert not any("Address_Set" in line for line in site.apply(published(shop))["changes"])
    assert translated() == 6
    site.undo("shop")
    assert translated() == 2
    site.apply({"name": "shop", "state": "absent"})
    is_linked = False
    assert translated() == 0
    site.apply({"name": "crm", "state": "absent"})
    assert not site.tables()


def with_wire(options: Options) -> Options:
    return {
        **options,
        "subnets": {**options["subnets"], "wire": {"cidr": "10.1.9.0/24", "physical": "public", "vlan": 9}},
    }


def with_rule(options: Options, *sources: str) -> Options:
    return {**options, "security_groups": {"web": [{"direction": "ingress", "from": list(sources)}]}}


@pytest.mark.parametrize("shop_is_first", [True, False])
@pytest.mark.parametrize(
    ("shop", "crm", "warning"),
    [
        (team("shop", "routed"), team("crm", "routed"), ""),
        (with_wire(team("shop", "nat")), team("crm", "nat"), "crm is cut off from 10.1.9.0/24 of shop"),
        (with_wire(team("shop", "nat")), team("crm", "nat", cidr="10.1.0.0/23"), ""),
        (team("shop", "routed", subnets="side", cidr="10.2.0.0/16"), team("crm", "nat"), "narrow peers.shop.cidr"),
        (team("shop", "routed"), team("crm", "nat", subnets="main"), "add them to peers.shop.subnets in crm"),
        (team("shop", "routed", cidr="10.2.0.0/16"), team("crm", "nat"), "2001:db8:2::/64 of crm does not reach"),
        (with_rule(team("shop", "routed"), "internet"), team("crm", "nat"), "add 10.2.0.0/23, 2001:db8:2::/64 to"),
        (with_rule(team("shop", "routed"), "internet", "10.2.0.0/23", "2001:db8:2::/64"), team("crm", "nat"), ""),
    ],
)
def test_the_second_side_warns(site: Networks, shop: Options, crm: Options, warning: str, shop_is_first: bool) -> None:
    first, second = (shop, crm) if shop_is_first else (crm, shop)
    site.apply(first, warns="waits for")
    site.apply(second, warns=warning)
