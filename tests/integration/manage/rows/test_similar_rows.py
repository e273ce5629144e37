# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An edited task warns if it leaves its old row."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.tests.support.project.declarations import entities, inline_entities
from ansible_collections.northbound.ovn.tests.support.runner import warning_texts

RULE = {"switch": "web", "direction": "to-lport", "priority": 10, "match": "ip4.src == 10.0.0.0/8"}
ACL = {**RULE, "action": "allow-related"}
ROUTE = {"router": "edge", "ip_prefix": "0.0.0.0/0", "nexthop": "192.0.2.1"}
POLICY = {"router": "edge", "priority": 10, "match": "ip4", "action": "drop"}
REROUTE = {**POLICY, "action": "reroute", "nexthops": ["192.0.2.1"]}
NAT = {"router": "edge", "type": "dnat", "external_ip": "192.0.2.20", "logical_ip": "10.1.0.11"}
SNAT = {**NAT, "type": "snat", "logical_ip": "10.1.0.0/24"}
NARROWED = {"match": "ip4.src == 10.5.0.0/24"}

EDITS = [
    ("acl", {**ACL, "name": "ssh"}, NARROWED),
    ("acl", {**ACL, "name": "ssh"}, {"direction": "from-lport"}),
    ("acl", ACL, {"priority": 20}),
    ("acl", ACL, {"match": "ip4.src==10.0.0.0/8", "action": "drop"}),
    ("logical_router_policy", {**POLICY, "match": "ip4 && tcp"}, {"match": "ip4&&tcp", "action": "allow"}),
    ("acl", ACL, {"priority": 5, "action": "drop"}),
    ("acl", ACL, NARROWED),
    ("acl", {**ACL, "match": "outport == @web && tcp"}, {"match": "outport == @web && ip4 && tcp.dst == 22"}),
    ("logical_router_policy", POLICY, NARROWED),
    ("qos", {**RULE, "bandwidth": {"rate": 100}}, NARROWED),
    ("nat", {**NAT, "type": "dnat_and_snat"}, {"type": "dnat"}),
    ("nat", SNAT, {"logical_ip": "10.1.0.0/25"}),
    ("logical_router_static_route", ROUTE, {"nexthop": "192.0.2.2"}),
    ("logical_router_static_route", {**ROUTE, "route_table": "red"}, {"nexthop": "192.0.2.2"}),
    ("logical_router_policy", POLICY, {"priority": 20}),
    ("logical_router_policy", REROUTE, {"priority": 20}),
    ("qos", {**RULE, "bandwidth": {"rate": 100}}, {"priority": 20}),
    ("nat", NAT, {"external_ip": "192.0.2.21"}),
    ("nat", SNAT, {"external_port_range": "1000-2000"}),
    ("connection", {"target": "ptcp:16641"}, {"target": "pssl:16641:127.0.0.1"}),
]
OTHER_ROWS = [
    ("acl", ACL, {"match": "ip4.src == 172.16.0.0/12"}),
    ("acl", ACL, {"match": "ip4.src == 10.0.0.0/7"}),
    ("acl", {**ACL, "match": "outport == @web && tcp.dst == 22"}, {"match": "outport == @web && tcp.dst == 80"}),
    ("acl", {**ACL, "match": "ip4.src == $admins"}, {"match": "ip4.src == $guests"}),
    ("acl", {**ACL, "name": "ssh"}, {"match": "tcp.dst == 80", "name": "web"}),
    ("acl", {**ACL, "name": "ssh"}, {**NARROWED, "switch": "app"}),
    ("acl", ACL, {**NARROWED, "priority": 20, "action": "drop"}),
    ("acl", {**ACL, "name": "ssh"}, {**NARROWED, "additional": True}),
    ("logical_router_static_route", ROUTE, {"nexthop": "192.0.2.2", "ecmp": True}),
    ("logical_router_static_route", ROUTE, {"nexthop": "192.0.2.2", "options": {"ecmp_symmetric_reply": True}}),
    ("logical_router_static_route", ROUTE, {"ip_prefix": "10.8.0.0/16"}),
    ("logical_router_static_route", ROUTE, {"nexthop": "192.0.2.2", "route_table": "red"}),
    ("logical_router_static_route", ROUTE, {"nexthop": "192.0.2.2", "policy": "src-ip"}),
    ("logical_router_policy", REROUTE, {"priority": 5, "nexthops": ["192.0.2.2"]}),
    ("nat", SNAT, {"logical_ip": "10.2.0.0/24"}),
    ("connection", {"target": "ptcp:16641:127.0.0.1"}, {"target": "ptcp:16642:127.0.0.1"}),
]


@pytest.fixture(autouse=True)
def _network(bench):
    bench.both(
        "ls-add web", "ls-add app", "pg-add web", "lr-add edge", "lrp-add edge up 02:00:00:00:00:01 192.0.2.10/24"
    )


def _warnings(bench, module, options, **how):
    return [text for text in warning_texts(bench.module(module, options, warnings=True, **how)) if "beside" in text]


def _check_edit(bench, module, options, edit):
    old = bench.module(module, options, warnings=True)["uuid"]
    predicted = _warnings(bench, module, options | edit, check=True)
    (warning,) = _warnings(bench, module, options | edit)
    assert predicted == [warning]
    assert old in warning
    assert _warnings(bench, module, options | edit) == []
    assert bench.module(module, {"uuid": old, "state": "absent"})["changed"], "both rows were there"


@pytest.mark.parametrize(("module", "options", "edit"), EDITS)
def test_edit_warns(bench, module, options, edit):
    _check_edit(bench, module, options, edit)


def test_edited_sample_collector(bench):
    collector = {"id": 1, "name": "ipfix", "set_id": 1, "probability": 100}
    if bench.has("24.09"):
        _check_edit(bench, "sample_collector", collector, {"id": 2})
    else:
        bench.refused("sample_collector", collector, "24.09")


@pytest.mark.parametrize(("module", "options", "edit"), OTHER_ROWS)
def test_other_row_is_quiet(bench, module, options, edit):
    first = bench.module(module, options, warnings=True)["uuid"]
    assert _warnings(bench, module, options | edit) == []
    assert bench.module(module, options | edit, warnings=True)["uuid"] != first


def test_topology_makes_the_list_exclusive(bench):
    """Follow the warning's advice."""
    rule = {key: value for key, value in ACL.items() if key != "switch"}
    bench.module("acl", ACL)
    for acls in ([rule], [rule | NARROWED]):
        document = {"logical_switches": [{"name": "web", "acls": acls}]}
        bench.module("topology", {"document": document, "owner": "shop", "adopt": True, "prune": True})
    assert [row["match"] for row in bench.db.rows("ACL")] == [NARROWED["match"]]


def test_each_table_without_a_name_was_considered():
    """An edit can only leave a row behind unnoticed if its identity has more than a name."""
    several_are_usual = {"BFD", "Static_MAC_Binding"}
    tables = {entity.table for entity in entities() if len(entity.identity) > 1 and not entity.similar}
    assert tables - {entity.table for entity in inline_entities()} == several_are_usual
