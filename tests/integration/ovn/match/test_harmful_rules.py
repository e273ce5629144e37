# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rule that would fail open or crash a daemon stops the task that causes this, and no other task."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.tests.support.runner import warning_codes

SKIPPED = "drop_rule_skipped"
RULE = {"direction": "to-lport", "priority": 1000, "action": "drop"}
ACL = {"switch": "web", **RULE}
POLICY = {"router": "edge", "priority": 7, "action": "drop"}
EITHER_GROUP = "(outport == @web || outport == @spare) && tcp"


@pytest.fixture(name="bench")
def _bench(bench):
    bench.both("ls-add web", "lsp-add web web-1", "lsp-add web web-2", "ls-add db", "lsp-add db db-1", "lr-add edge")
    groups = {"web": ["web-1"], "spare": ["web-2"], "db": ["db-1"], "empty": []}
    document = {
        "port_groups": [{"name": name, "ports": ports} for name, ports in groups.items()],
        "address_sets": [{"name": "admins", "addresses": ["10.9.0.1"]}, {"name": "nobody"}],
    }
    bench.module("topology", {"document": document})
    return bench


def stops(bench, module, options, code, *words):
    return bench.refused(module, options, f"[{code}]", *words, code="stopped")


def writes(bench, module, options):
    result = bench.module(module, options, warnings=True)
    assert result["changed"]
    return warning_codes(result)


def in_document(*acls, switch="web"):
    return {"document": {"logical_switches": [{"name": switch, "acls": list(acls)}]}}


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ({"match": "ip4.src != $admin"}, "without the address set admin"),
        ({"match": "ip4.src == $app_ip4"}, "without the address set app_ip4"),
        ({"match": "outport == @app", "action": "reject"}, "without the port group app"),
        ({"match": "ip6.src == $admins"}, "needs IPv6 addresses"),
        ({"match": "ip6.src == $web_ip4"}, "needs IPv6 addresses"),
        ({"match": 'outport == "web-1"', "direction": "from-lport"}, "outport is not known"),
        ({"match": "tcp && udp"}, "no packet can match"),
        ({"match": "outport == {@web, @empty}"}, "port group empty has no port"),
        ({"match": "outport == @web || outport == @db"}, "port group db has no port"),
        ({"match": "inport == @web && outport == @spare"}, "on another chassis"),
        ({"match": "pkt.mark == 7"}, "does not reach another chassis"),
    ],
)
def test_new_drop_rule(bench, options, reason):
    stops(bench, "acl", {**ACL, **options}, SKIPPED, reason, "of switch web")
    stops(bench, "topology", in_document({**RULE, **options}), SKIPPED, reason)

    assert SKIPPED not in writes(bench, "acl", {**ACL, **options, "action": "allow"}), "an allow rule fails closed"
    stops(bench, "acl", {"uuid": bench.db.row("ACL")["_uuid"][1], "action": "drop"}, SKIPPED, reason)

    writes(bench, "acl", {**ACL, **options, "accept_warnings": [SKIPPED]})
    assert SKIPPED not in writes(bench, "acl", {**ACL, **options, "log": True}), "the rule was skipped before"


@pytest.mark.parametrize(
    "match",
    [
        "outport == @empty && ip",
        "ip6.src == $nobody",
        "ip4.src == {$admins, $empty_ip4}",
        "eth.dst == $svc_monitor_mac",
        'outport == "not-yet"',
        "ip4.dst == ^variable",
        "ip4 /* $comment */",
        "inport == @web || outport == @web",
        EITHER_GROUP,
    ],
)
def test_drop_rule_that_works(bench, match):
    writes(bench, "acl", {**ACL, "match": match})


def test_match_that_ends_in_a_comment(bench):
    bench.refused("acl", {**ACL, "match": "tcp.dst == 22 // ssh"}, "/* ... */")
    bench.refused("topology", in_document({**RULE, "match": "tcp.dst == 22 // ssh\n"}), "/* ... */")
    writes(bench, "acl", {**ACL, "match": "tcp.dst == 22 // ssh\n && ip4"})


def test_routing_policy(bench):
    stops(bench, "logical_router_policy", {**POLICY, "match": "ip4.src == $admin"}, SKIPPED, "of router edge")
    stops(bench, "logical_router_policy", {**POLICY, "match": "inport == @web"}, SKIPPED, "do not know port groups")
    writes(bench, "logical_router_policy", {**POLICY, "match": "ip4.src == $admins"})
    stops(bench, "address_set", {"name": "admins", "state": "absent"}, SKIPPED, "of router edge")


def test_document_creates_its_own_sets(bench):
    task = in_document({**RULE, "match": "outport == @new && ip6.src != $six"})
    task["document"].update(
        port_groups=[{"name": "new", "ports": ["web-1"]}], address_sets=[{"name": "six", "addresses": ["::1"]}]
    )
    assert writes(bench, "topology", {**task, "owner": "shop", "prune": True}) == []
    writes(bench, "topology", {"document": {}, "owner": "shop", "prune": True})


def test_check_mode_of_a_playbook_that_creates_everything(bench):
    task = {**ACL, "switch": "later", "match": "ip4.src == $later"}
    assert bench.module("acl", task, check=True, warnings=True)["changed"]


def test_without_the_check_of_matches(bench):
    writes(bench, "acl", {**ACL, "match": "icmp4.frag_mtu == 1 && ip4.src == $admin", "check_match": False})


def test_set_keeps_its_existence_and_type(bench):
    rule = {**ACL, "match": "ip4.src != {$admins, $nobody, $web_ip4}"}
    writes(bench, "acl", rule)
    uuid = bench.module("address_set", {"name": "admins"})["uuid"]
    for module, options in [
        ("address_set", {"name": "admins", "state": "absent"}),
        ("address_set", {"uuid": uuid, "name": "renamed"}),
        ("address_set", {"name": "admins", "addresses": ["2001:db8::1"]}),
        ("address_set", {"name": "nobody", "addresses": ["2001:db8::1"], "list_action": "add"}),
        ("port_group", {"name": "web", "state": "absent"}),
        ("row", {"table": "Address_Set", "where": {"name": "admins"}, "state": "absent"}),
        ("topology", {"document": {"address_sets": [{"name": "admins", "addresses": ["2001:db8::1"]}]}}),
    ]:
        stops(bench, module, options, SKIPPED, rule["match"], "of switch web")

    writes(bench, "address_set", {"name": "admins", "addresses": []})
    writes(bench, "address_set", {"name": "nobody", "addresses": ["10.9.0.2"]})
    writes(bench, "acl", {**rule, "state": "absent"})
    writes(bench, "address_set", {"name": "admins", "state": "absent"})


def test_prune_keeps_the_set_of_a_foreign_rule(bench):
    owned = {"owner": "shop", "prune": True}
    writes(bench, "topology", {**owned, "document": {"address_sets": [{"name": "banned"}]}})
    writes(bench, "acl", {**ACL, "match": "ip4.src == $banned"})
    stops(bench, "topology", {**owned, "document": {}}, SKIPPED, "banned")


def test_group_is_removed_with_its_own_rules(bench):
    writes(bench, "acl", {"port_group": "web", **RULE, "match": "outport == @web && ip"})
    writes(bench, "logical_switch_port", {"name": "web-1", "state": "absent"})
    writes(bench, "port_group", {"name": "web", "state": "absent"})


def test_groups_of_one_rule_keep_their_ports(bench):
    writes(bench, "acl", {"port_group": "web", **RULE, "match": EITHER_GROUP})
    stops(bench, "port_group", {"name": "spare", "ports": []}, SKIPPED, 'in switch "web"')
    stops(bench, "logical_switch_port", {"name": "web-2", "state": "absent"}, SKIPPED, 'in switch "web"')
    stops(bench, "port_group", {"name": "web", "ports": ["web-1", "db-1"]}, SKIPPED, 'in switch "db"')
    writes(bench, "port_group", {"name": "spare", "ports": ["web-1"]})
    writes(bench, "logical_switch", {"name": "web", "state": "absent"})


@pytest.mark.parametrize("match", ["icmp4.frag_mtu == 576", "ip4.src < $admins", "$admins >= ip4.src"])
def test_match_that_crashes_is_an_error(bench, match):
    accepted = {"accept_warnings": ["match_crashes_ovn"]}
    port = {"router": "edge", "name": "up", "mac": "02:00:00:00:00:01", "networks": ["192.0.2.1/24"]}
    values = {**RULE, "match": match}
    for module, options in [
        ("acl", {**ACL, "match": match, "action": "allow"}),
        ("qos", {**ACL, "match": match, "action": {"dscp": 1}}),
        ("logical_router_port", {**port, "options": {"gateway_mtu": 1400, "gateway_mtu_bypass": match}}),
        ("topology", in_document(values)),
    ]:
        result = stops(bench, module, {**options, **accepted}, "match_crashes_ovn")
        assert "accept_warnings" not in result["msg"]

    writes(bench, "acl", {**ACL, "match": match, "check_match": False})
    assert "match_crashes_ovn" in writes(bench, "acl", {**ACL, "match": match, "log": True})


@pytest.mark.parametrize(
    ("options", "code"),
    [
        ({"match": "ip.dscp == 46", "action": "allow"}, "match_field_ignored"),
        ({"match": "nd_ra"}, "acl_drops_nothing"),
    ],
)
def test_rule_with_another_effect(bench, options, code):
    stops(bench, "acl", {**ACL, **options}, code)
    stops(bench, "topology", in_document({**RULE, **options}), code)
    writes(bench, "acl", {**ACL, **options, "accept_warnings": [code]})
    assert writes(bench, "acl", {**ACL, **options, "log": True}) == [code]


@pytest.mark.parametrize(
    ("options", "contradicts"),
    [
        ({"match": "ip4.src == 10.1.0.12"}, True),
        ({"match": "ip4.src == $admins", "action": "reject"}, True),
        ({"match": "outport == @web && ip", "switch": None, "port_group": "web"}, True),
        ({"match": "ip", "switch": None, "port_group": "db"}, False),
        ({"match": "ip", "switch": "db"}, False),
        ({"match": "ip", "priority": 999}, False),
        ({"match": "ip", "direction": "from-lport"}, False),
        ({"match": "tcp.dst == 23"}, False),
        ({"match": "outport == @spare && tcp"}, False),
        ({"match": "ip4.src == 10.1.0.12", "action": "allow"}, False),
    ],
)
def test_contradiction(bench, options, contradicts):
    allow = {**ACL, "match": "outport == @web && tcp.dst == 22", "action": "allow-related", "additional": True}
    task = {**ACL, **options, "additional": True}
    writes(bench, "acl", allow)
    if not contradicts:
        assert writes(bench, "acl", task) == []
        return
    stops(bench, "acl", task, "contradicting_rules", allow["match"])
    writes(bench, "acl", {**task, "accept_warnings": ["contradicting_rules"]})
    assert writes(bench, "acl", {**allow, "log": True}) == [], "the contradiction existed before"
    writes(bench, "acl", {**allow, "state": "absent"})
    stops(bench, "acl", allow, "contradicting_rules", options["match"])


def test_contradiction_within_a_document(bench):
    allow = {**RULE, "match": "tcp.dst == 22", "action": "allow"}
    task = in_document(allow, {**RULE, "match": "ip4"}, switch="new")
    assert warning_codes(stops(bench, "topology", task, "contradicting_rules")) == ["contradicting_rules"]

    owned = {"owner": "shop", "prune": True}
    writes(bench, "topology", {**owned, **in_document(allow, switch="new")})
    writes(bench, "topology", {**owned, **in_document({**RULE, "match": "ip4"}, switch="new")})
