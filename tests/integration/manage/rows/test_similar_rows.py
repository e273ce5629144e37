# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An edited task or document replaces its row, or stops. A removal does not overlook a row."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.normal_form import normal_form
from ansible_collections.northbound.ovn.tests.support.concurrent_runs import run_concurrently
from ansible_collections.northbound.ovn.tests.support.generators.documents import as_document
from ansible_collections.northbound.ovn.tests.support.project.declarations import entities
from ansible_collections.northbound.ovn.tests.support.runner import warning_codes
from ansible_collections.northbound.ovn.tests.support.steps import Step, ctl

ROUTES = "logical_router_static_route"
POLICIES = "logical_router_policy"
ENTITIES = {entity.table.lower(): entity for entity in entities() if entity.database == "OVN_Northbound"}

RULE = {"switch": "web", "direction": "to-lport", "priority": 10, "match": "ip4.src == 10.0.0.0/8"}
ACL = {**RULE, "action": "allow-related"}
SSH = {**ACL, "name": "ssh"}
QOS = {**RULE, "bandwidth": {"rate": 100}}
ROUTE = {"router": "edge", "ip_prefix": "0.0.0.0/0", "nexthop": "192.0.2.1"}
POLICY = {"router": "edge", "priority": 10, "match": "ip4", "action": "drop"}
REROUTE = {**POLICY, "action": "reroute", "nexthops": ["192.0.2.1"]}
NAT = {"router": "edge", "type": "dnat", "external_ip": "192.0.2.20", "logical_ip": "10.1.0.11"}
SNAT = {**NAT, "type": "snat", "logical_ip": "10.1.0.0/24"}
NARROWED = {"match": "ip4.src == 10.5.0.0/24"}
RESPELLED = {"match": "(ip4.src=={10.0.0.0/255.0.0.0}) /* office */"}
OTHER_HOP = {"nexthop": "192.0.2.2"}
ABSENT = {"state": "absent"}

# module, task, and edit; `None` omits an option
REPLACED = [
    ("acl", SSH, NARROWED),
    ("acl", SSH, {"direction": "from-lport", "priority": 20, "match": "ip6", "action": "drop"}),
    ("acl", {**SSH, "direction": "from-lport", "apply_after_lb": True}, {"apply_after_lb": None}),
    ("acl", {**SSH, "external_ids": {"team": "web"}}, NARROWED),
    ("acl", ACL, {**RESPELLED, "action": "drop"}),
    (POLICIES, {**POLICY, "match": "ip4 && tcp"}, {"match": "tcp&&ip4", "action": "allow"}),
    (ROUTES, ROUTE, OTHER_HOP),
    (ROUTES, ROUTE, {"nexthop": "discard"}),
    (ROUTES, ROUTE, {"output_port": "up"}),
    (ROUTES, {**ROUTE, "nexthop": "discard"}, OTHER_HOP),
    (ROUTES, {**ROUTE, "output_port": "up"}, {"nexthop": "discard", "output_port": None}),
    (ROUTES, {**ROUTE, "route_table": "red", "policy": "src-ip"}, OTHER_HOP),
    (ROUTES, {**ROUTE, "ip_prefix": "::/0", "nexthop": "2001:db8::1"}, {"nexthop": "2001:DB8::2"}),
]
STOPPED = [
    ("acl", {**ACL, "match": "ip4 && tcp.dst == {80, 443}"}, {"match": "tcp.dst == {443, 8443} && ip4"}),
    ("acl", {**SSH, "action": "drop"}, {"priority": 20, "match": "ip6", "action": "allow"}),
    ("acl", ACL, {"priority": 20}),
    ("acl", ACL, {"priority": 20, **RESPELLED}),
    ("acl", ACL, {"priority": 5, "action": "drop"}),
    ("acl", ACL, NARROWED),
    ("acl", ACL, {**NARROWED, "name": "ssh"}),
    ("acl", {**ACL, "direction": "from-lport"}, {"apply_after_lb": True}),
    ("acl", {**ACL, "match": "outport == @web && tcp"}, {"match": "outport == @web && ip4 && tcp.dst == 22"}),
    ("acl", {**SSH, "external_ids": {"neutron:security_group_rule_id": "1"}}, {"match": "ip6", "external_ids": None}),
    (ROUTES, {**ROUTE, "external_ids": {"neutron:is_ext_gw": "true"}}, {**OTHER_HOP, "external_ids": None}),
    (POLICIES, POLICY, NARROWED),
    (POLICIES, POLICY, {"priority": 20}),
    (POLICIES, REROUTE, {"priority": 20}),
    ("qos", QOS, NARROWED),
    ("qos", QOS, {"priority": 20}),
    ("nat", {**NAT, "type": "dnat_and_snat"}, {"type": "dnat"}),
    ("nat", {**NAT, "type": "dnat_and_snat"}, {"type": "snat"}),
    ("nat", NAT, {"external_ip": "192.0.2.21"}),
    ("nat", SNAT, {"logical_ip": "10.1.0.0/25"}),
    ("nat", {**SNAT, "allowed_ext_ips": "partners"}, {"external_ip": "192.0.2.21"}),
    ("nat", SNAT, {"external_port_range": "1000-2000"}),
    ("connection", {"target": "ptcp:16641"}, {"target": "pssl:16641:127.0.0.1"}),
]
ADDED = [
    ("acl", ACL, {"match": "ip4.src == 172.16.0.0/12"}),
    ("acl", ACL, {"match": "ip4.src == 10.0.0.0/7"}),
    ("acl", ACL, {"direction": "from-lport"}),
    ("acl", ACL, {"priority": 20, "action": "drop"}),
    ("acl", ACL, {"priority": 5, "match": "ip", "action": "drop"}),
    ("acl", ACL, {**NARROWED, "priority": 20, "action": "drop"}),
    ("acl", {**ACL, "match": "outport == @web && tcp.dst == 22"}, {"match": "outport == @web && tcp.dst == 443"}),
    ("acl", {**ACL, "match": "ip4.src == $admins"}, {"match": "ip4.src == $guests"}),
    ("acl", SSH, {**NARROWED, "name": "web"}),
    ("acl", SSH, {"priority": 5, "action": "drop", "name": "default"}),
    ("acl", SSH, {**NARROWED, "switch": "app"}),
    ("acl", SSH, {**NARROWED, "additional": True}),
    ("qos", QOS, {"priority": 20, "bandwidth": None, "action": {"dscp": 8}}),
    (ROUTES, ROUTE, {**OTHER_HOP, "ecmp": True}),
    (ROUTES, ROUTE, {**OTHER_HOP, "options": {"ecmp_symmetric_reply": True}}),
    (ROUTES, ROUTE, {"ip_prefix": "10.8.0.0/16"}),
    (ROUTES, ROUTE, {"route_table": "red"}),
    (ROUTES, ROUTE, {"policy": "src-ip"}),
    (POLICIES, REROUTE, {"priority": 5, "nexthops": ["192.0.2.2"]}),
    ("nat", SNAT, {"logical_ip": "10.2.0.0/24"}),
    ("nat", NAT, {"type": "snat"}),
    ("nat", {**NAT, "type": "snat"}, {"type": "dnat"}),
    ("connection", {"target": "ptcp:16641:127.0.0.1"}, {"target": "ptcp:16642:127.0.0.1"}),
]
NOT_REMOVED = [
    ("acl", SSH, NARROWED),
    ("acl", ACL, {"priority": 20, "action": None}),
    ("acl", ACL, {"match": "ip4 && ip4.src == 10.0.0.0/8"}),
    ("acl", {**ACL, "direction": "from-lport", "apply_after_lb": True}, {"apply_after_lb": None}),
    ("qos", QOS, {"priority": 20, "bandwidth": None}),
    (POLICIES, REROUTE, {"priority": 20, "nexthops": None}),
    (ROUTES, {**ROUTE, "route_table": "red"}, {"route_table": None}),
    (ROUTES, ROUTE, {"output_port": "up"}),
    ("nat", {**SNAT, "external_port_range": "1000-2000"}, {"external_port_range": None}),
    ("nat", {**NAT, "type": "dnat_and_snat"}, {"type": "dnat"}),
    ("connection", {"target": "ptcp:16641:127.0.0.1"}, {"target": "ptcp:16641"}),
]
# The second row stays when the first is removed.
REMOVED_TWICE = [
    ("acl", ACL, NARROWED),
    ("acl", {**ACL, **NARROWED}, RULE),
    ("acl", ACL, {"priority": 5, "action": "drop"}),
    ("acl", SSH, {"priority": 20, "name": "web"}),
    (ROUTES, ROUTE, OTHER_HOP),
    (ROUTES, {**ROUTE, "route_table": "red"}, {"route_table": None}),
    ("nat", NAT, {"external_ip": "192.0.2.21"}),
    ("connection", {"target": "ptcp:16641:127.0.0.1"}, {"target": "pssl:16641:127.0.0.1"}),
]


def _in_documents(cases):
    return [case for case in cases if case[0] != "connection" and not {"additional", "ecmp"} & case[2].keys()]


@pytest.fixture(autouse=True)
def _network(bench):
    port = "lrp-add edge up 02:00:00:00:00:01 192.0.2.10/24 2001:db8::10/64"
    ctl(bench.db, [f"ls-add web -- ls-add app -- pg-add web -- lr-add edge -- {port}"])
    bench.db.insert("Address_Set", {"name": "partners"})


def _edited(options, edit):
    return {option: value for option, value in (options | edit).items() if value is not None}


def _run(bench, module, options, **how):
    return bench.module(module, options, warnings=True, **how)


def _document(module, *tasks):
    return {"document": as_document(ENTITIES[module], *tasks)}


def _uuids(bench, module):
    return {row["_uuid"][1] for row in bench.db.rows(ENTITIES[module].table)}


@pytest.mark.parametrize(("module", "options", "edit"), REPLACED)
def test_edit_replaces_the_row(bench, module, options, edit):
    old = _run(bench, module, options)["uuid"]
    bench.run(module, [Step(_edited(options, edit))])
    assert _uuids(bench, module) == {old}


@pytest.mark.parametrize(("module", "options", "edit"), REPLACED)
@pytest.mark.parametrize("owner", [{}, {"owner": "shop"}], ids=["nobody", "shop"])
def test_edited_document_replaces_the_row(bench, module, options, edit, owner):
    _run(bench, "topology", _document(module, options) | owner)
    old = _uuids(bench, module)
    edited = _document(module, _edited(options, edit)) | owner
    predicted = _run(bench, "topology", edited, check=True)
    assert _run(bench, "topology", edited)["diff"] == predicted["diff"]
    assert _uuids(bench, module) == old
    assert not _run(bench, "topology", edited)["changed"]
    assert not _run(bench, module, _edited(options, edit))["changed"]


def _check_stop(bench, module, options, edit):
    old = _run(bench, module, options)["uuid"]
    edited = _edited(options, edit)
    bench.refused(module, edited, old, "additional: true", "[similar_row]", code="stopped")
    _run(bench, module, edited | {"additional": True})
    assert not _run(bench, module, edited)["changed"]
    assert _run(bench, module, {"uuid": old, **ABSENT})["changed"], "both rows were there"


@pytest.mark.parametrize(("module", "options", "edit"), STOPPED)
def test_lookalike_stops_the_task(bench, module, options, edit):
    _check_stop(bench, module, options, edit)


@pytest.mark.parametrize(("module", "options", "edit"), _in_documents(STOPPED))
def test_lookalike_stops_the_document_that_does_not_list_it(bench, module, options, edit):
    old = _run(bench, module, options)["uuid"]
    edited = _edited(options, edit)
    bench.refused("topology", _document(module, edited), old, "list both", code="stopped")
    _run(bench, "topology", _document(module, options, edited))
    assert len(_uuids(bench, module)) == 2
    assert not _run(bench, "topology", _document(module, edited))["changed"]


def test_uuid_changes_the_lookalike(bench):
    """Follow the advice of the message."""
    old = _run(bench, "acl", ACL)["uuid"]
    bench.run("acl", [Step({**ACL, **NARROWED, "uuid": old}), Step(ACL | NARROWED, changed=False)])


def test_edited_sample_collector(bench):
    collector = {"id": 1, "name": "ipfix", "set_id": 1, "probability": 100}
    if bench.has("24.09"):
        _check_stop(bench, "sample_collector", collector, {"id": 2})
        bench.refused("topology", _document("sample_collector", collector | {"id": 3}), code="stopped")
    else:
        bench.refused("sample_collector", collector, "24.09")


@pytest.mark.parametrize(("module", "options", "edit"), ADDED)
def test_other_row_is_added(bench, module, options, edit):
    _run(bench, module, options)
    assert "similar_row" not in warning_codes(_run(bench, module, _edited(options, edit)))
    assert len(_uuids(bench, module)) == 2


@pytest.mark.parametrize(("module", "options", "edit"), NOT_REMOVED)
def test_removal_names_the_lookalike(bench, module, options, edit):
    old = _run(bench, module, options)["uuid"]
    removal = _edited(options, edit) | ABSENT
    bench.refused(module, removal, old, code="conflict")
    assert not _run(bench, module, removal | {"additional": True})["changed"]


@pytest.mark.parametrize(("module", "options", "edit"), REMOVED_TWICE)
def test_removal_can_be_repeated(bench, module, options, edit):
    _run(bench, module, options)
    other = _run(bench, module, _edited(options, edit) | {"additional": True})["uuid"]
    assert [_run(bench, module, options | ABSENT)["changed"] for _run_number in range(2)] == [True, False]
    assert _uuids(bench, module) == {other}


@pytest.mark.parametrize(
    ("module", "options", "option", "value"),
    [
        ("acl", SSH, "name", "web"),
        ("acl", {**ACL, "action": "drop"}, "action", "allow"),
        (POLICIES, POLICY, "action", "allow"),
    ],
)
def test_removal_spares_another_rule_with_the_same_match(bench, module, options, option, value):
    _run(bench, module, options)
    bench.refused(module, {**options, option: value, **ABSENT}, f"omit {option}", code="conflict")
    assert _run(bench, module, _edited(options, {option: None}) | ABSENT)["changed"]


def test_name_alone_finds_the_acl(bench):
    named = {"switch": "web", "name": "ssh"}
    bench.refused("acl", {**named, "action": "drop"}, "direction, priority, match", "needed to create")
    bench.run("acl", [Step(SSH), Step({**named, "log": True}), Step(named | NARROWED, row={"priority": 10})])
    bench.run("acl", [Step(named | ABSENT)])
    assert _uuids(bench, "acl") == set()


@pytest.mark.parametrize(
    ("module", "first", "edits"),
    [("acl", SSH, [{"match": "ip6"}, {"match": "arp"}]), (ROUTES, ROUTE, [OTHER_HOP, {"nexthop": "192.0.2.3"}])],
)
def test_several_rows_with_one_key(bench, module, first, edits):
    second, third = (first | edit for edit in edits)
    _run(bench, "topology", _document(module, first, second))
    uuids = _uuids(bench, module)
    assert len(uuids) == 2
    assert not _run(bench, module, first)["changed"]
    assert not _run(bench, module, second)["changed"]
    bench.refused(module, third, *uuids, code="stopped")
    bench.refused("topology", _document(module, third), *uuids, code="stopped")
    bench.refused("topology", _document(module, first, third), code="stopped")


def test_owner_edits_one_of_its_next_hops(bench):
    for hop in ("192.0.2.2", "192.0.2.3"):
        _run(bench, "topology", {**_document(ROUTES, ROUTE, ROUTE | {"nexthop": hop}), "owner": "shop"})
    assert sorted(row["nexthop"] for row in bench.db.rows("Logical_Router_Static_Route")) == ["192.0.2.1", "192.0.2.3"]


def test_edit_that_meets_another_row_does_not_leave_the_old_one(bench):
    old = _run(bench, "acl", SSH)["uuid"]
    _run(bench, "acl", {**ACL, **NARROWED, "name": "web"})
    bench.refused("acl", SSH | NARROWED, old, code="stopped")
    bench.refused("topology", _document("acl", SSH | NARROWED), old, code="stopped")


@pytest.mark.parametrize(("module", "options", "edit"), [("acl", SSH, NARROWED), (ROUTES, ROUTE, OTHER_HOP)])
def test_row_of_an_owner_is_not_replaced_by_others(bench, module, options, edit):
    _run(bench, "topology", {**_document(module, options), "owner": "shop"})
    bench.refused(module, options | edit, "owner shop", code="stopped")
    for other in ({}, {"owner": "blog"}, {"owner": "blog", "prune": True}):
        bench.refused("topology", _document(module, options | edit) | other, "owner shop", code="stopped")


def test_learned_route_is_no_lookalike(bench):
    learned = _run(bench, ROUTES, ROUTE)["uuid"]
    bench.db.ctl("set", "Logical_Router_Static_Route", learned, "external_ids:ic-learned-route=1")
    assert _run(bench, ROUTES, ROUTE | OTHER_HOP)["uuid"] != learned


def test_replaced_route_loses_the_session_of_its_old_next_hop(bench):
    _run(bench, "bfd", {"logical_port": "up", "dst_ip": "192.0.2.1"})
    _run(bench, ROUTES, {**ROUTE, "bfd": "up 192.0.2.1"})
    bench.run(ROUTES, [Step(ROUTE | OTHER_HOP, row={"bfd": None})])


@pytest.mark.parametrize("how", [{"prune": True}, {"exact": True}, {"prune": True, "batch": 1}])
def test_pruned_row_is_no_lookalike(bench, how):
    how = {**how, "prune_limit": 1}
    for acl in ({**SSH, "log": True}, SSH | NARROWED):
        _run(bench, "topology", {**_document("acl", acl), "owner": "shop", **how})
    assert [(row["match"], row["log"]) for row in bench.db.rows("ACL")] == [(NARROWED["match"], False)]
    respelled = _document("acl", {**SSH, "match": "ip4.src==10.5.0.0/24"})
    assert not _run(bench, "topology", {**respelled, "owner": "shop", **how})["changed"]


def test_each_spelling_finds_its_own_row(bench):
    _run(bench, "topology", _document("acl", ACL, ACL | RESPELLED))
    assert {_run(bench, "acl", acl)["uuid"] for acl in (ACL, ACL | RESPELLED)} == _uuids(bench, "acl")


@pytest.mark.parametrize("module", ["acl", "topology"])
def test_spelling_that_ovn_skips_is_corrected(bench, module):
    """ovn-northd puts the match in parentheses, and the comment hides the closing one."""
    ctl(bench.db, [f"--type=switch acl-add web to-lport 10 '{ACL['match']} // office' allow-related"])
    _run(bench, module, ACL if module == "acl" else _document("acl", ACL))
    assert bench.db.row("ACL")["match"] == ACL["match"]


@pytest.mark.also_on_sid
def test_mirror_rule_in_another_spelling(bench):
    def mirror(match):
        rules = [{"priority": 1, "match": match, "action": "mirror"}]
        return {"name": "tap", "type": "lport", "filter": "both", "sink": "tap", "mirror_rules": rules}

    if not bench.has("25.09"):
        bench.refused("mirror", mirror("ip4"), "25.09")
        return
    _run(bench, "mirror", mirror("ip4 && tcp"))
    assert not _run(bench, "mirror", mirror("tcp&&ip4"))["changed"]
    assert not _run(bench, "topology", _document("mirror", mirror("tcp&&ip4")))["changed"]


def test_exact_row_is_found_without_its_siblings(bench):
    _run(bench, "topology", _document("acl", SSH, {**ACL, "match": "ip6"}))
    normal_form.cache_clear()
    assert not _run(bench, "acl", SSH)["changed"]
    assert _run(bench, "acl", SSH | ABSENT)["changed"]
    assert normal_form.cache_info().misses == 0


def test_concurrent_runs_create_one_acl_for_a_name(bench):
    tasks = [{**SSH, "remotes": bench.db.remotes, "match": f"tcp.dst == {port}"} for port in range(1, 6)]
    run_concurrently([[("acl", task)] for task in tasks])
    assert len(_uuids(bench, "acl")) == 1
