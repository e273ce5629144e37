# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`exact`: what it resets, what it keeps, and which removals it refuses."""

from __future__ import annotations

import copy
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.generators.documents import Document
from ansible_collections.northbound.ovn.tests.support.steps import Bench, ctl

DROP = {"direction": "to-lport", "priority": 1, "match": "ip4", "action": "drop"}
SHOP: Document = {
    "load_balancers": [{"name": "www", "vips": {"192.0.2.80:80": "10.1.0.11:80"}}],
    "logical_switches": [
        {
            "name": "web",
            "ports": [{"name": "web-1"}, {"name": "web-2", "options": {"requested-chassis": "h1"}}],
            "acls": [DROP],
        }
    ],
    "logical_routers": [
        {
            "name": "edge",
            "ports": [
                {
                    "name": "wan",
                    "mac": "02:00:00:00:03:01",
                    "networks": ["192.0.2.1/24"],
                    "gateway_chassis": [{"chassis_name": "h1", "priority": 20}],
                }
            ],
            "nat": [{"type": "snat", "external_ip": "192.0.2.1", "logical_ip": "10.1.0.0/24"}],
        }
    ],
    "port_groups": [{"name": "all"}],
}


def exact(bench: Bench, document: Document | None = None, owner: str = "shop", **options: Any) -> dict[str, Any]:
    """Apply a document as check mode predicts it. A second run changes nothing."""
    task = {"owner": owner, "exact": True, "document": SHOP if document is None else document, **options}
    predicted = bench.module("topology", task, check=True, warnings=True)
    done = bench.module("topology", task, warnings=True)
    assert (done["changed"], done["diff"], done["digest"]) == (
        predicted["changed"],
        predicted["diff"],
        predicted["digest"],
    )
    stamp = bench.db.stamp()
    assert bench.module("topology", task, warnings=True)["changed"] is False
    assert bench.db.stamp() == stamp
    return done


def export(bench: Bench, owner: str | None = None) -> Document:
    return dict(bench.module("topology_info", {"owner": owner})["document"])


def shop_with(table: str, **options: Any) -> Document:
    document = copy.deepcopy(SHOP)
    document[table][0].update(options)
    return document


@pytest.mark.parametrize(
    "commands",
    [
        [
            "set Logical_Switch_Port web-1 tag_request=7",
            "lsp-set-addresses web-1 unknown",
            "set Logical_Switch_Port web-2 options:a=b",
        ],
        ["set Logical_Router_Port {Logical_Router_Port} enabled=true"],
        ["set NAT {NAT} gateway_port={Logical_Router_Port}"],
        [
            "--id=@a create ACL direction=to-lport priority=1 match=ip4 action=allow "
            'external_ids:\\"northbound.ovn:owner\\"=shop'
            " -- add Logical_Switch web acls @a"
        ],
        ["set Logical_Switch_Port web-1 type=remote"],
        ["set Logical_Switch_Port web-1 parent_name=web-2 tag_request=5 tag=5"],
        ["--may-exist lb-add www 192.0.2.80:22 10.1.0.11:22", "ls-lb-add web www", "pg-set-ports all web-1"],
        ["lrp-set-gateway-chassis wan h2 30", "set Logical_Router edge options:requested-tnl-key=7"],
        ["clear NAT {NAT} options", "set ACL {ACL} log=true label=0 severity=info"],
        ["--id=@h create Load_Balancer_Health_Check vip=a -- add Load_Balancer www health_check @h"],
    ],
)
@pytest.mark.slow
def test_changes_by_hand_are_drift(bench: Bench, commands: list[str]) -> None:
    exact(bench)
    before = export(bench)
    ctl(bench.db, commands)
    assert exact(bench)["changed"]
    assert export(bench) == before


@pytest.mark.parametrize(
    "commands",
    [
        ["set Logical_Switch_Port web-1 up=true dynamic_addresses=x external_ids:neutron=1"],
        [
            "set Logical_Switch web other_config:dynamic-routing-vni=7",
            "set Logical_Router edge options:dynamic-routing=true options:requested-tnl-key=7",
        ],
        ['set Gateway_Chassis {Gateway_Chassis} priority=0 external_ids:\\"northbound.ovn:drain\\"="drained 20 0"'],
        [
            "set Logical_Switch web other_config:interconn-ts=web other_config:requested-tnl-key=9",
            "set Logical_Switch_Port web-1 options:requested-tnl-key=2",
        ],
        ["lsp-add web pod -- set Logical_Switch_Port pod external_ids:pool=a", "pg-set-ports all pod"],
    ],
)
def test_values_of_daemons_playbooks_and_programs_stay(bench: Bench, commands: list[str]) -> None:
    exact(bench)
    ctl(bench.db, commands)
    found = exact(bench)
    assert not found["changed"], found["diff"]
    assert found["unowned"] == []
    assert "exact" not in str(found.get("warnings"))


def test_keys_of_an_earlier_document_are_removed(bench: Bench) -> None:
    exact(bench)
    before = export(bench)
    later = shop_with("logical_switches", external_ids={"ticket": "1"}, other_config={"dynamic-routing-vni": "7"})
    bench.module("topology", {"owner": "shop", "document": later}, warnings=True)
    assert exact(bench)["changed"]
    assert export(bench) == before


def test_rows_from_before_the_journal(bench: Bench) -> None:
    marked = shop_with("logical_switches", external_ids={"ticket": "1"})
    bench.module("topology", {"owner": "shop", "prune": True, "document": marked}, warnings=True)
    bench.db.ctl("clear", "NB_Global", ".", "external_ids")
    assert not exact(bench, marked)["changed"]
    assert exact(bench)["counts"]["changed"] == {"Logical_Switch": 1}


def test_references_between_owners(bench: Bench) -> None:
    exact(bench)
    theirs = {
        "load_balancers": [{"name": "dns", "switches": ["web"]}, {"name": "ntp"}],
        "logical_routers": [{"name": "core"}],
        "copps": [{"name": "c"}],
    }
    exact(bench, theirs, "provider", only_own=False)
    before = export(bench)
    later = shop_with("logical_switches", load_balancer=["ntp", "www"], copp="c")
    later["load_balancers"][0]["routers"] = ["core"]
    done = exact(bench, later, only_own=False)
    assert done["diff"]["after"]["logical_switches"]["web"] == {"load_balancer": ["dns", "ntp", "www"], "copp": "c"}
    assert not exact(bench, theirs, "provider")["changed"]
    exact(bench)
    assert export(bench) == before


def test_references_of_others_to_removed_rows(bench: Bench) -> None:
    exact(bench, {**SHOP, "dhcp_options": [{"name": "leases", "cidr": "10.1.0.0/24"}]})
    guest = {"name": "guest", "dhcpv4_options": "leases", "parent_name": "web-2", "tag_request": 5}
    exact(
        bench,
        {
            "logical_switches": [{"name": "web", "ports": [guest]}],
            "port_groups": [{"name": "watched", "ports": ["web-1"]}],
        },
        "bank",
        only_own=False,
    )
    words = "DHCP_Options leases cannot be removed, since dhcpv4_options of Logical_Switch_Port guest of bank"
    for option in ("exact", "prune"):
        bench.refused("topology", {"owner": "shop", option: True, "document": SHOP}, words)
    bench.module("logical_switch_port", {"name": "guest", "dhcpv4_options": ""})
    pruned = bench.module(
        "topology", {"owner": "shop", "prune": True, "document": shop_with("logical_switches", ports=[])}, warnings=True
    )
    for words in (
        "web-1, which Port_Group watched of bank loses from ports",
        "guest of bank names in parent_name",
    ):
        assert words in str(pruned["warnings"])


def test_managed_elsewhere(bench: Bench) -> None:
    elsewhere = ["options:requested-chassis", "Logical_Switch_Port.enabled", "logical_router_port.gateway_chassis"]
    exact(bench, managed_elsewhere=elsewhere)
    assert "h1" in bench.db.ctl("lsp-get-options", "web-2"), "a new row gets the value of the document"
    ctl(
        bench.db,
        [
            "lsp-set-options web-2 requested-chassis=h1,h2 a=b",
            "lsp-set-enabled web-1 disabled",
            "lrp-set-gateway-chassis wan h2 30",
        ],
    )
    done = exact(bench, managed_elsewhere=elsewhere, batch=1)
    assert done["diff"]["after"] == {
        "logical_switches": {"web": {"ports": {"web-2": {"options": {"requested-chassis": "h1,h2"}}}}}
    }
    task = {"owner": "shop", "exact": True, "document": SHOP}
    for entry, words in (
        ("option:a", "option is not a map"),
        ("Port.enabled", "Port is not a table"),
        ("a b", "[TABLE.]COLUMN[:KEY]"),
    ):
        bench.refused("topology", {**task, "managed_elsewhere": [entry]}, "managed_elsewhere", words)
    bench.refused("topology", {**task, "exact": False, "managed_elsewhere": elsewhere}, "without exact")


def test_rows_without_an_owner_are_named(bench: Bench) -> None:
    ctl(bench.db, ["lb-add www 192.0.2.80:22 10.1.0.11:22"])
    assert "does not reset rows without an owner: Load_Balancer www" in str(exact(bench)["warnings"])
    ctl(bench.db, ["acl-add web to-lport 2000 ip4 allow"])
    done = exact(bench, adopt=True)
    assert done["unowned"] == ["ACL to-lport 2000 ip4 in Logical_Switch web"]
    assert done["unowned"][0] in str(done["warnings"])
    assert (len(bench.db.rows("ACL")), export(bench)["load_balancers"][0]["vips"]) == (
        2,
        SHOP["load_balancers"][0]["vips"],
    )
    assert exact(bench, managed_elsewhere=["acls"])["unowned"] == []


def test_rows_of_other_owners_are_named(bench: Bench) -> None:
    exact(bench, {"load_balancer_groups": [{"name": "all"}]}, "provider")
    done = exact(bench, {**SHOP, "load_balancer_groups": [{"name": "all", "load_balancer": ["www"]}]})
    assert "rows of other owners: Load_Balancer_Group all of provider" in str(done["warnings"])


def test_document_must_have_whole_rows(bench: Bench) -> None:
    exact(bench)
    partial = shop_with("logical_routers", ports=[{"name": "wan", "networks": ["192.0.2.1/24"]}])
    bench.refused(
        "topology", {"owner": "shop", "exact": True, "document": partial}, "logical_routers[0].ports[0]: mac: needed"
    )


def test_mistakes_do_not_remove_the_network(bench: Bench) -> None:
    exact(bench)
    task = {"owner": "shop", "exact": True}
    bench.refused("topology", {**task, "document": {}}, "prune_limit", "9 of 9", "Logical_Switch web")
    bench.refused(
        "topology",
        {**task, "document": shop_with("logical_switches", acls=None), "prune_limit": "100%"},
        "logical_switches[0].acls: has no value",
    )
    bench.refused(
        "topology",
        {"owner": "shop", "prune": True, "document": {"logical_switches": None}},
        "logical_switches: has no value",
        "cut off",
    )
    without_acls = shop_with("logical_switches", acls=None)
    bench.refused("topology", {"owner": "shop", "prune": True, "document": without_acls}, "acls: has no value")
    ctl(bench.db, ["set Logical_Switch_Port web-1 up=true"])
    without_ports = {"owner": "shop", "prune": True, "document": shop_with("logical_switches", ports=[], acls=[])}
    bench.refused("topology", without_ports, "web-1: its port is removed", "allow_interruptions to shop/web-1")


def test_edited_rules_are_no_large_removal(bench: Bench) -> None:
    def group(source: str, *ports: int) -> Document:
        rule = {"direction": "to-lport", "priority": 1000, "action": "allow-related"}
        acls = [{**rule, "match": f"ip4.src == {source} && tcp.dst == {port}"} for port in ports]
        return {"port_groups": [{"name": "admins", "acls": acls}]}

    exact(bench, group("10.1.0.0/24", 22, 443))
    assert exact(bench, group("10.2.0.0/24", 22, 443))["changed"]
    bench.refused("topology", {"owner": "shop", "exact": True, "document": group("")}, "prune_limit", "2 of 3")


def test_messages_name_rows(bench: Bench) -> None:
    exact(bench)
    exact(bench, {"logical_switches": [{"name": "web", "ports": [{"name": "probe"}]}]}, "monitoring")
    bench.refused(
        "topology",
        {"owner": "shop", "prune": True, "document": {}},
        "Logical_Switch web still has ports",
        "(probe of monitoring)",
    )
    assert exact(bench, {}, "monitoring", prune_limit=1)["diff"]["before"] == {
        "logical_switches": {"web": {"ports": {"probe": {}}}}
    }


def test_inline_rows_without_an_identity(bench: Bench) -> None:
    def meter(*bands: dict[str, Any]) -> Document:
        return {"meters": [{"name": "m", "unit": "pktps", "bands": list(bands)}]}

    for bands in (
        [{"rate": 10}],
        [{"rate": 10, "burst_size": 5}],
        [{"rate": 10, "action": "drop"}],
        [{"rate": 10}, {"rate": 10, "burst_size": 5}],
    ):
        assert exact(bench, meter(*bands))["changed"]
        assert sorted(row["burst_size"] for row in bench.db.rows("Meter_Band")) == [
            band.get("burst_size", 0) for band in bands
        ]
