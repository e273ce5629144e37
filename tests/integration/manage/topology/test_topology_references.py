# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documents with references between their rows, to other rows, and to removed rows."""

from __future__ import annotations

import random
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.tests.support.generators.documents import Document, shuffled
from ansible_collections.northbound.ovn.tests.support.runner import Result
from ansible_collections.northbound.ovn.tests.support.steps import Bench

pytestmark = pytest.mark.also_on_sid

MAC = "02:00:00:00:00:"
OURS: Document = {"owner": "shop", "prune": True}
ONE, TWO = "11111111-1111-4111-8111-111111111111", "22222222-2222-4222-8222-22222222222a"


def apply(bench: Bench, document: Document, **options: Any) -> Result:
    """Apply a document in check mode, for real, and again in another order."""
    stamp = bench.db.stamp()
    predicted = bench.module("topology", {"document": document, **options}, check=True)
    assert bench.db.stamp() == stamp
    done = bench.module("topology", {"document": document, **options})
    ignored = dict.fromkeys(("invocation", "backup_file", "msg"))
    assert {**done, **ignored} == {**predicted, **ignored}
    for seed in range(3):
        again = bench.module("topology", {"document": shuffled(document, random.Random(seed)), **options})
        assert again["changed"] is False, again
    return done


def router(*ports: str, **more: Any) -> Document:
    rows = [
        {"name": port, "mac": f"{MAC}{number:02}", "networks": [f"10.{number}.0.1/24"]}
        for number, port in enumerate(ports)
    ]
    return {"name": "edge", "ports": rows, **more}


def test_strong_references_between_pruned_rows(bench: Bench) -> None:
    others = bench.db.canonical()
    document: Document = {
        "ha_chassis_groups": [{"name": "gateways", "ha_chassis": [{"chassis_name": "h1", "priority": 1}]}],
        "logical_routers": [router("edge-wan")],
    }
    document["logical_routers"][0]["ports"][0]["ha_chassis_group"] = "gateways"
    if "DHCP_Relay" in bench.db.schema["tables"]:
        document["dhcp_relays"] = [{"name": "relay", "servers": "192.0.2.8"}]
        document["logical_routers"][0]["ports"][0]["dhcp_relay"] = "relay"
    apply(bench, document, **OURS)
    apply(bench, {}, **OURS)
    assert bench.db.canonical() == others


def test_referenced_row_is_not_pruned(bench: Bench) -> None:
    apply(bench, {"ha_chassis_groups": [{"name": "gateways"}], "logical_routers": [router("edge-wan")]}, **OURS)
    bench.module("logical_router_port", {"router": "edge", "name": "edge-wan", "ha_chassis_group": "gateways"})
    smaller = {"logical_routers": [router("edge-wan")]}
    words = ("prune", "HA_Chassis_Group gateways cannot be removed", "ha_chassis_group of Logical_Router_Port")
    bench.refused("topology", {"document": smaller, **OURS}, *words, code="invalid_value")
    smaller["logical_routers"][0]["ports"][0]["ha_chassis_group"] = ""
    apply(bench, smaller, **OURS)
    assert bench.db.rows("HA_Chassis_Group") == []


def test_reference_to_a_pruned_row(bench: Bench) -> None:
    ports = {"logical_switches": [{"name": "web", "ports": [{"name": "web-1"}]}]}
    apply(bench, {**ports, "address_sets": [{"name": "unused"}]}, **OURS)
    group: Document = {"port_groups": [{"name": "group", "ports": ["web-1"]}]}
    words = ("port_groups[0].ports", 'Logical_Switch_Port "web-1" is not in the document', "prune would remove it")
    bench.refused("topology", {"document": group, **OURS}, *words, code="invalid_value")
    apply(bench, {**ports, **group}, **OURS)


def test_port_moves_with_its_references(bench: Bench) -> None:
    def document(first: list[str], second: list[str]) -> Document:
        switches = [
            {"name": name, "ports": [{"name": port} for port in ports]} for name, ports in (("a", first), ("b", second))
        ]
        return {"logical_switches": switches, "port_groups": [{"name": "group", "ports": [*first, *second]}]}

    apply(bench, document(["p", "q"], []), **OURS)
    words = ("logical_switches[1].ports[0]", "in the database has the same name 'p'")
    bench.refused("topology", {"document": document(["q"], ["p"])}, *words, code="invalid_value")
    done = apply(bench, document(["q"], ["p"]), **OURS)
    assert done["counts"]["removed"] == {"Logical_Switch_Port": 1}
    assert len(bench.db.row("Port_Group")["ports"][1]) == 2
    both = document(["p"], ["p"])
    bench.refused(
        "topology",
        {"document": both},
        "logical_switches[1].ports[0]",
        "logical_switches[0].ports[0] has the same name",
        code="invalid_value",
    )


def test_nat_by_gateway_port_of_the_same_document(bench: Bench) -> None:
    rule = {"type": "snat", "external_ip": "192.0.2.10", "logical_ip": "10.1.0.0/24"}
    nat = [{**rule, "gateway_port": "b"}, {**rule, "gateway_port": "a"}, {**rule, "logical_ip": "10.2.0.0/24"}]
    done = apply(bench, {"logical_routers": [router("a", "b", nat=nat)]}, **OURS)
    assert done["counts"]["created"]["NAT"] == 3
    rules = done["diff"]["after"]["logical_routers"]["edge"]["nat"]
    own = "snat 192.0.2.10 10.1.0.0/24"
    assert set(rules) == {f"{own} a", f"{own} b", "snat 192.0.2.10 10.2.0.0/24"}
    done = apply(bench, {"logical_routers": [router("a", "b", nat=nat[1:])]}, **OURS)
    assert done["counts"]["removed"] == {"NAT": 1}
    done = apply(bench, {"logical_routers": [router("b", "c", nat=[{**rule, "gateway_port": "c"}])]}, **OURS)
    assert done["counts"]["removed"] == {"Logical_Router_Port": 1, "NAT": 2}


def test_nat_rule_replaces_a_pruned_one(bench: Bench) -> None:
    def document(inside: str) -> Document:
        return {"logical_routers": [router(nat=[{"type": "dnat", "external_ip": "192.0.2.11", "logical_ip": inside}])]}

    apply(bench, document("10.1.0.11"), **OURS)
    bench.refused("topology", {"document": document("10.1.0.12")}, "already has dnat 192.0.2.11", code="invalid_value")
    done = apply(bench, document("10.1.0.12"), **OURS)
    assert (done["counts"]["created"], done["counts"]["removed"]) == ({"NAT": 1}, {"NAT": 1})


def test_network_functions(bench: Bench) -> None:
    if "Network_Function" not in bench.db.schema["tables"]:
        bench.refused(
            "topology",
            {"document": {"network_functions": [{"name": "nf"}]}},
            "network_functions[0]",
            "needs OVN",
            code="invalid_value",
        )
        return
    others = bench.db.canonical()
    acl = {
        "direction": "to-lport",
        "priority": 1,
        "match": "ip4",
        "action": "allow-related",
        "network_function_group": "firewalls",
    }
    document: Document = {
        "logical_switches": [
            {"name": "web", "ports": [{"name": "in"}, {"name": "out"}], "acls": [acl]},
            {"name": "app"},
            {"name": "db"},
        ],
        "network_functions": [{"name": "firewall", "id": 1, "inport": "in", "outport": "out"}],
        "network_function_groups": [{"name": "firewalls", "id": 1, "mode": "inline", "network_function": ["firewall"]}],
    }
    apply(bench, document, **OURS)
    there = bench.db.canonical()
    apply(bench, {}, **OURS)
    assert bench.db.canonical() == others
    assert bench.module("topology", {"document": document, **OURS, "batch": 1})["changed"] is True
    assert bench.db.canonical() == there
    twice = {"network_functions": [{"name": "other", "id": 1, "inport": "in", "outport": "out"}]}
    bench.refused(
        "topology",
        {"document": twice},
        "network_functions[0]",
        "in the database has the same id 1",
        code="invalid_value",
    )


def test_collector_is_pruned_with_its_last_sample(bench: Bench) -> None:
    if "Sample_Collector" not in bench.db.schema["tables"]:
        bench.refused(
            "topology", {"document": {"sample_collectors": [{"name": "x", "id": 1}]}}, "needs OVN", code="invalid_value"
        )
        return

    def document(*collectors: str) -> Document:
        rules = [
            {
                "direction": "to-lport",
                "priority": n,
                "match": "ip4",
                "action": "drop",
                "sample_new": {"metadata": n, "collectors": [name]},
            }
            for n, name in enumerate(collectors, 1)
        ]
        names = sorted(set(collectors))
        rows = [
            {"name": name, "id": number, "set_id": 1, "probability": 100}
            for number, name in enumerate(("a", "b", "c"), 1)
            if name in names
        ]
        return {"sample_collectors": rows, "logical_switches": [{"name": "web", "acls": rules}]}

    apply(bench, document("a", "b"), **OURS)
    apply(bench, document("a"), **OURS)
    assert [row["name"] for row in bench.db.rows("Sample_Collector")] == ["a"]
    last = document("a")
    last["logical_switches"][0]["acls"][0]["sample_new"] = {}
    del last["sample_collectors"]
    apply(bench, last, **OURS)
    assert bench.db.rows("Sample_Collector") == bench.db.rows("Sample") == []
    both = document("a", "b")
    both["logical_switches"][0]["acls"][1]["sample_new"]["metadata"] = 0
    bench.refused(
        "topology", {"document": both}, "acls[1].sample_new", "metadata: 0 is not allowed", code="invalid_value"
    )
    both["logical_switches"][0]["acls"][1]["sample_new"]["metadata"] = 1
    bench.refused("topology", {"document": both}, "acls[1].sample_new", "collectors differs from", code="invalid_value")


def test_rows_identified_by_uuid(bench: Bench) -> None:
    balancers = [{"uuid": ONE, "name": "www"}, {"uuid": TWO.upper(), "name": "www", "protocol": "udp"}, {"name": "dns"}]
    document: Document = {
        "load_balancers": balancers,
        "logical_switches": [{"name": "web", "load_balancer": [ONE, "dns"]}],
    }
    apply(bench, document)
    assert {row["_uuid"][1] for row in bench.db.rows("Load_Balancer")} >= {ONE, TWO}
    document["logical_switches"][0]["load_balancer"] = ["www"]
    bench.refused(
        "topology",
        {"document": document},
        "logical_switches[0].load_balancer",
        "several rows of Load_Balancer",
        code="invalid_value",
    )
    one = {"load_balancers": balancers[:1], "logical_switches": [{"name": "web", "load_balancer": ["www"]}]}
    apply(bench, one)
    assert bench.db.row("Logical_Switch")["load_balancer"] == ["uuid", ONE]
    assert apply(bench, {"load_balancers": [{"uuid": ONE, "name": "other"}]})["counts"]["changed"] == {
        "Load_Balancer": 1
    }
    same = {"load_balancers": [{"name": "other"}, {"uuid": ONE}]}
    bench.refused("topology", {"document": same}, "load_balancers[", f"({ONE})", code="invalid_value")
    bench.refused("topology", {"document": {"nb_global": {"uuid": ONE}}}, "nb_global.uuid", code="invalid_value")
    bench.refused(
        "topology", {"document": {"load_balancers": [{"uuid": None}]}}, "name is required", code="invalid_value"
    )


def test_names_that_look_like_uuids(bench: Bench) -> None:
    """OpenStack uses such names."""
    bench.db.ctl("ls-add", "web", "--", "lsp-add", "web", ONE, "--", "pg-add", "group", ONE)
    document = dict(bench.module("topology_info", {})["document"])
    assert apply(bench, document)["changed"] is False
    there = bench.db.canonical()
    bench.db.wipe()
    apply(bench, document)
    assert bench.db.canonical() == there


def test_rows_with_the_same_identity(bench: Bench) -> None:
    """Rows that can exist twice in one router are exported with their uuid."""
    bench.db.ctl("lr-add", "edge")
    bench.db.ctl("--ecmp", "lr-route-add", "edge", "10.0.0.0/8", "192.0.2.1")
    bench.db.ctl("--ecmp", "lr-route-add", "edge", "10.0.0.0/8", "192.0.2.2")
    for dummy in range(2):
        router = bench.db.row("Logical_Router")["_uuid"]
        rule = {"direction": "to-lport", "priority": 1, "match": "ip4", "action": "drop"}
        bench.db.transact(
            {
                "op": "insert",
                "table": "Logical_Router_Static_Route",
                "uuid-name": "r",
                "row": {"ip_prefix": "10.0.0.0/8", "nexthop": "192.0.2.1"},
            },
            {
                "op": "mutate",
                "table": "Logical_Router",
                "where": [["_uuid", "==", router]],
                "mutations": [["static_routes", "insert", ["named-uuid", "r"]]],
            },
            {"op": "insert", "table": "ACL", "uuid-name": "a", "row": rule},
            {"op": "insert", "table": "Logical_Switch", "row": {"name": f"s{dummy}", "acls": ["named-uuid", "a"]}},
        )
    document = dict(bench.module("topology_info", {})["document"])
    routes = document["logical_routers"][0]["static_routes"]
    assert [("uuid" in route, route["nexthop"]) for route in routes] == [(True, "192.0.2.1")] * 3 + [
        (False, "192.0.2.2")
    ]
    assert apply(bench, document)["changed"] is False
    there = bench.db.canonical()
    bench.db.wipe()
    apply(bench, document)
    assert bench.db.canonical() == there


def test_rows_of_ovn_ic_remain(bench: Bench) -> None:
    """Rows of ovn-ic are not exported, adopted or pruned, even if they are marked."""
    bench.db.ctl(
        "ls-add",
        "ts",
        "--",
        "set",
        "Logical_Switch",
        "ts",
        "other_config:interconn-ts=ts",
        "--",
        "lsp-add",
        "ts",
        "far",
        "--",
        "lsp-set-type",
        "far",
        "remote",
    )
    bench.db.ctl(
        "lr-add", "edge", "--", "lr-route-add", "edge", "10.7.0.0/16", "169.254.0.2", "--", "lsp-add", "ts", "near"
    )
    route = bench.db.row("Logical_Router_Static_Route")["_uuid"][1]
    bench.db.ctl("set", "Logical_Router_Static_Route", route, "external_ids:ic-learned-route=x")
    for table in ("Logical_Switch", "Logical_Router_Static_Route"):
        bench.db.ctl("set", table, bench.db.row(table)["_uuid"][1], "external_ids:northbound.ovn\\:owner=shop")
    before = bench.db.canonical()
    document = dict(bench.module("topology_info", {})["document"])
    assert document["logical_switches"] == [{"name": "ts", "ports": [{"name": "near"}]}]
    assert document["logical_routers"] == [{"name": "edge"}]
    apply(bench, {}, **OURS)
    assert bench.db.canonical() == before
    apply(bench, document, owner="other", adopt=True)
    assert "other" not in str(bench.db.row("Logical_Switch")["external_ids"])
    bench.refused(
        "topology",
        {"document": {}, "owner": "other", "prune": True},
        "Logical_Router edge still has static_routes",
        code="invalid_value",
    )
    apply(bench, {"logical_routers": [{"name": "edge"}]}, owner="other", prune=True)
    assert [row["name"] for row in bench.db.rows("Logical_Switch_Port")] == ["far"]
    assert len(bench.db.rows("Logical_Router_Static_Route")) == 1


@pytest.mark.slow
def test_load_balancer_lists_its_switches(bench: Bench) -> None:
    """The switches and routers keep their references to the rows of others, and their owners."""
    bench.both(
        "ls-add web",
        "ls-add app",
        "lr-add edge",
        "lb-add other 10.9.0.1:80 10.1.0.11:80",
        "ls-lb-add web other",
        "lr-lb-add edge other",
    )
    www = {"name": "www", "vips": {"10.9.0.2:80": "10.1.0.11:80"}}
    record = {"name": "zone", "records": {"www.example.org": "10.1.0.11"}}

    def references() -> dict[str, list[str]]:
        document = bench.module("topology_info", {})["document"]
        rows = [*document["logical_switches"], *document["logical_routers"]]
        return {row["name"]: [*row.get("load_balancer", []), *row.get("dns_records", [])] for row in rows}

    done = apply(
        bench,
        {
            "load_balancers": [{**www, "switches": ["web", "app"], "routers": ["edge"]}],
            "dns": [{**record, "switches": ["app"]}],
        },
        **OURS,
        adopt=True,
    )
    assert done["diff"]["before"]["logical_switches"]["web"]["load_balancer"] == ["other"]
    assert done["diff"]["after"]["logical_switches"]["web"]["load_balancer"] == ["other", "www"]
    assert references() == {"web": ["other", "www"], "app": ["www", "zone"], "edge": ["other", "www"]}
    new = {"logical_switches": [{"name": "new"}, {"name": "app", "load_balancer": ["other"]}]}
    apply(bench, {"load_balancers": [{**www, "switches": ["new", "app"], "routers": []}], **new}, **OURS)
    assert references() == {"web": ["other"], "app": ["other", "www"], "edge": ["other"], "new": ["www"]}
    apply(bench, {"load_balancers": [{**www, "switches": ["web"]}]}, **OURS)  # prunes new, which still refers to www
    assert references() == {"web": ["other", "www"], "app": ["other"], "edge": ["other"]}
    apply(bench, {}, **OURS)
    assert references() == {"web": ["other"], "app": ["other"], "edge": ["other"]}
    wrong = {"load_balancers": [{**www, "switches": ["wbe"]}]}
    bench.refused("topology", {"document": wrong}, 'load_balancers[0].switches: no Logical_Switch named "wbe"')


def test_row_removed_between_reading_and_writing(bench: Bench, monkeypatch: pytest.MonkeyPatch) -> None:
    """The server would silently drop the weak reference.

    The guard prevents this, and the second attempt reports the missing row.
    """
    bench.db.ctl("ls-add", "web", "--", "lsp-add", "web", "web-1")
    transact, writes = Client.transact, []

    def with_concurrent_write(self: Client, operations: list[dict[str, Any]]) -> list[dict[str, Any]]:
        if any(operation["op"] == "insert" for operation in operations):
            writes.append(operations)
            bench.db.ctl("--if-exists", "lsp-del", "web-1")
        return transact(self, operations)

    monkeypatch.setattr(Client, "transact", with_concurrent_write)
    document = {"port_groups": [{"name": "group", "ports": ["web-1"]}]}
    failed = bench.module("topology", {"document": document}, fails="invalid_value")
    assert 'no Logical_Switch_Port named "web-1"' in failed["msg"]
    assert len(writes) == 1
    assert bench.db.rows("Port_Group") == []


def test_every_row_is_in_the_diff(bench: Bench) -> None:
    done = apply(bench, {"meters": [{"name": "logs", "unit": "pktps", "bands": [{"rate": 10}, {"rate": 20}]}]})
    assert sorted(band["rate"] for band in done["diff"]["after"]["meters"]["logs"]["bands"].values()) == [10, 20]


def test_diff_shows_the_content_of_removed_rows(bench: Bench) -> None:
    acl = {"direction": "to-lport", "priority": 1, "match": "ip4", "action": "drop"}
    document: Document = {
        "logical_switches": [{"name": "web", "ports": [{"name": "web-1", "addresses": ["unknown"]}], "acls": [acl]}]
    }
    document["port_groups"] = [{"name": "group", "ports": ["web-1"]}]
    apply(bench, document, **OURS)
    before = apply(bench, {}, **OURS)["diff"]["before"]
    acls, ports = {"to-lport 1 ip4": {"action": "drop"}}, {"web-1": {"addresses": ["unknown"]}}
    assert before == {
        "logical_switches": {"web": {"acls": acls, "ports": ports}},
        "port_groups": {"group": {"ports": ["web-1"]}},
    }


def test_diff_names_rows_outside_the_document(bench: Bench) -> None:
    bench.db.ctl(
        "ls-add", "web", "--", "lsp-add", "web", "a", "--", "lsp-add", "web", "b", "--", "pg-add", "group", "a", "b"
    )
    shown = apply(bench, {"port_groups": [{"name": "group", "ports": ["a"]}]})["diff"]
    assert [shown[when]["port_groups"]["group"]["ports"] for when in ("before", "after")] == [["a", "b"], ["a"]]


def test_shared_sample_is_described_once(bench: Bench) -> None:
    if "Sample" not in bench.db.schema["tables"]:
        return
    collector = {"name": "ipfix", "id": 1, "set_id": 1, "probability": 100}
    acl = {"direction": "from-lport", "match": "ip4", "action": "allow"}
    acls = [
        {**acl, "priority": 1, "sample_est": {"metadata": 7}},
        {**acl, "priority": 2, "sample_new": {"metadata": 7, "collectors": ["ipfix"]}},
    ]
    apply(bench, {"sample_collectors": [collector], "logical_switches": [{"name": "web", "acls": acls}]}, **OURS)
    assert [row["collectors"][0] for row in bench.db.rows("Sample")] == ["uuid"]


def test_prune_beside_a_new_attachment(bench: Bench) -> None:
    """One load balancer leaves the switch of another owner, and another one joins it."""
    bench.db.ctl("ls-add", "web")
    for name in ("old", "new"):
        document = {"load_balancers": [{"name": name, "vips": {"10.0.0.1:80": "10.0.0.2:80"}, "switches": ["web"]}]}
        bench.module("topology", {"owner": "shop", "prune": True, "document": document}, warnings=True)
    assert bench.db.row("Logical_Switch")["load_balancer"] == bench.db.row("Load_Balancer")["_uuid"]
