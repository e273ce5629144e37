# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each side of a peering can be applied first, changed or removed alone. test_network_borders.py sends the packets."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.allocation import peer_links
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history import record
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.releases import older
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.steps import Bench

Options = dict[str, Any]
LINKED = {"store-web": {"crm-sql", "pg.crm.internal", "sql.crm.internal"}, "crm-data": {"front.store.internal"}}
WAITS = "waits for"


@pytest.fixture
def site(bench: Bench, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(bench.db, sb)


def crm(**peer: Any) -> Options:
    return {
        "name": "crm",
        "only_own": True,
        "subnets": {"data": {"cidr": "10.20.1.0/24"}, "admin": {"cidr": "10.20.2.0/24"}},
        "workloads": {
            "pg": {"subnet": "data", "groups": ["pg"], "names": ["www.example.com"]},
            "backup": {"subnet": "admin", "groups": []},
        },
        "load_balancers": {"sql": {"port": 5432, "subnet": "data", "to": {"group": "pg"}}},
        "security_groups": {"pg": [{"direction": "ingress", "from": {"group": "store/web"}}]},
        "peers": {"store": {"cidr": "10.10.0.0/16", "subnets": ["data"], **peer}},
    }


def store(**peer: Any) -> Options:
    return {
        "name": "store",
        "only_own": True,
        "subnets": {"web": {"cidr": "10.10.1.0/24"}},
        "workloads": {"front": {"groups": ["web"]}},
        "security_groups": {"web": [{"direction": "egress"}]},
        "peers": {"crm": {"cidr": "10.20.0.0/16", "load_balancers": ["sql"], **peer}},
    }


def alone(options: Options) -> Options:
    return {**options, "peers": {}, "security_groups": {group: [] for group in options["security_groups"]}}


def of_peers(site: Networks) -> dict[str, set[str]]:
    """Return the load balancers and DNS names of another network that each switch has."""
    document = site.export()
    offers = {row["name"]: {row["name"]} for row in document.get("load_balancers", ())}
    for row in document["dns"]:
        offers[row["name"]] = {name for name in row.get("records", ()) if not name.endswith(".arpa")}
    by_switch: dict[str, set[str]] = {}
    for switch in document["logical_switches"]:
        owner = switch["name"].partition("-")[0]
        for name in (*switch.get("load_balancer", ()), *switch.get("dns_records", ())):
            if not name.startswith(owner):
                by_switch.setdefault(switch["name"], set()).update(offers[name])
    return by_switch


def link(site: Networks, first: Options, second: Options) -> None:
    site.apply(first, warns=WAITS)
    site.apply(second)
    assert of_peers(site) == LINKED


ORDERS = pytest.mark.parametrize("sides", [(crm(), store()), (store(), crm())], ids=["crm first", "store first"])


@ORDERS
@pytest.mark.slow
def test_either_side_comes_first_and_goes_alone(site: Networks, sides: tuple[Options, Options]) -> None:
    link(site, *sides)
    for side, other in (sides, reversed(sides)):
        site.apply(alone(side))
        assert of_peers(site) == {}
        assert not site.apply(other, warns=WAITS)["changed"]
        planned = site.apply(side, check=True)
        site.apply({**side, "digest": planned["digest"]})
        assert of_peers(site) == LINKED
    for side in sides:
        assert not site.apply(side)["changed"]
    site.apply({**store(), "state": "absent"}, warns='"store_sg_web": is still used')
    site.apply({**crm(), "state": "absent"})
    assert not site.tables()


@ORDERS
@pytest.mark.parametrize(
    ("change", "warning", "remaining"),
    [
        (store(load_balancers=[]), "", {**LINKED, "store-web": {"pg.crm.internal", "sql.crm.internal"}}),
        (
            crm(subnets=["admin"]),
            "store wants the load balancer sql",
            {"store-web": {"backup.crm.internal"}, "crm-admin": {"front.store.internal"}},
        ),
    ],
    ids=["client", "server"],
)
def test_one_side_narrows_what_the_other_has_connected(
    site: Networks, sides: tuple[Options, Options], change: Options, warning: str, remaining: dict[str, set[str]]
) -> None:
    link(site, *sides)
    site.apply(change, warns=warning)
    assert of_peers(site) == remaining
    site.undo(change["name"])
    assert of_peers(site) == LINKED


def test_both_sides_at_once(site: Networks, monkeypatch: pytest.MonkeyPatch) -> None:
    def interrupted(*arguments: Any) -> None:
        monkeypatch.undo()
        site.apply(store(), warns=WAITS)
        record.Record.review(*arguments)

    monkeypatch.setattr(record.Record, "review", interrupted)
    site.apply(crm())
    assert of_peers(site) == LINKED


def test_links_of_a_hub_get_different_addresses(site: Networks, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(peer_links, "digest", lambda *_names: bytes(4))  # all start at the same address

    def network(name: str, number: int, **peers: int) -> Options:
        cidrs = {peer: {"cidr": f"10.{other}.0.0/16"} for peer, other in peers.items()}
        return {"name": name, "subnets": {"main": {"cidr": f"10.{number}.0.0/24"}}, "peers": cidrs}

    site.apply(network("a", 1, hub=0), warns=WAITS)
    site.apply(network("b", 2, hub=0), warns=WAITS)
    site.apply(network("hub", 0, a=1, b=2, c=3), warns="waits for c")
    site.apply(network("c", 3, hub=0))
    ports = {row["name"]: row["networks"] for row in site.nb.rows("Logical_Router_Port", ["peer", "!=", ["set", []]])}
    assert ports == {
        "a-to-peer:hub": "169.254.1.1/30",
        "hub-to-peer:a": "169.254.1.2/30",
        "b-to-peer:hub": "169.254.1.5/30",
        "hub-to-peer:b": "169.254.1.6/30",
        "c-to-peer:hub": "169.254.1.9/30",
        "hub-to-peer:c": "169.254.1.10/30",
    }


def test_sides_that_do_not_fit(site: Networks) -> None:
    link(site, crm(), store())
    site.apply(store(cidr="10.21.0.0/16"), check=True, warns="has no subnet that crm lets the link carry")
    site.apply(store(load_balancers=["sq"]), check=True, warns="crm offers no load balancer sq; it offers sql")
    site.apply({**crm(), "load_balancers": {}}, check=True, warns="sql, which this network does not have")
    resolving = {**store(), "subnets": {"web": {"cidr": "10.10.1.0/24", "dns": "10.20.9.9"}}}
    site.apply(resolving, check=True, warns="has the DNS server 10.20.9.9")
    moved = {**store(), "subnets": {"new": {"cidr": "10.11.1.0/24"}}}
    site.apply(moved, check=True, warns="crm accepts only 10.10.0.0/16 from this network")
    same = {**store(load_balancers=[]), "subnets": {"new": {"cidr": "10.20.1.0/24"}}}
    site.apply(same, check=True, warns="both networks have 10.20.1.0/24")
    misspelt = {**store(), "security_groups": {"web": [{"direction": "egress", "to": {"group": "crm/pgs"}}]}}
    site.apply(misspelt, check=True, warns="crm has no security group pgs, so the rule allows nothing for it")


def test_consent_is_only_for_the_link(site: Networks) -> None:
    link(site, crm(), store())
    rule = {"direction": "to-lport", "priority": 2000, "match": "ip", "action": "allow"}
    site.refused(
        {**store(), "document": {"logical_switches": [{"name": "crm-data", "acls": [rule]}]}}, "set only_own to false"
    )


@pytest.mark.also_on_sid
def test_warning_about_the_bug_with_several_balancers(site: Networks) -> None:
    with_two = crm()
    with_two["load_balancers"]["replica"] = {"port": 5433, "subnet": "data", "to": {"group": "pg"}}
    site.apply(with_two, warns=WAITS)
    is_older = older("OVN_Northbound", "26.03", site.nb.schema["version"])
    site.apply(store(), warns="" if is_older else "can confuse the load balancers of crm")
    site.apply(store())
    site.apply(with_two)
