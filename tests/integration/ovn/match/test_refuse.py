# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option `refuse` of acl and topology: unsafe combinations of ACLs are rejected."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb import cache
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match import acl_safety
from ansible_collections.northbound.ovn.tests.support.steps import Bench, Step

Args = dict[str, Any]
BARE, CONTRADICTING = "no_default_drop", "contradicting_rules"
BOTH = {"refuse": [BARE, CONTRADICTING]}
WEB = {"port_group": "web", "direction": "to-lport"}
DEFAULT = {**WEB, "priority": 1000, "match": "outport == @web", "action": "drop"}
HTTPS = {
    **WEB,
    "priority": 1001,
    "match": "outport == @web && tcp.dst == 443",
    "action": "allow-related",
    "name": "https",
}


@pytest.fixture(name="bench")
def _bench(bench: Bench) -> Bench:
    """Create a switch with two ports, each in its own group."""
    bench.both("ls-add s", "lsp-add s web-1", "lsp-add s db-1", "pg-add web web-1", "pg-add db db-1", "ls-add other")
    return bench


def put(bench: Bench, *rows: Args) -> None:
    for row in rows:
        bench.module("acl", row)


@pytest.mark.slow
def test_default_drop_is_created_first_and_removed_last(bench: Bench) -> None:
    words = (
        (
            "refuse: no_default_drop: port group web allows to-lport 1001 'outport == @web && "
            "tcp.dst == 443' allow-related (https)"
        ),
        "default_acl_drop",
    )
    bench.refused("acl", {**HTTPS, **BOTH}, *words, code="invalid_value")
    steps = [Step({**DEFAULT, **BOTH}), Step({**HTTPS, **BOTH})]
    bench.run("acl", steps)
    bench.refused("acl", {**DEFAULT, **BOTH, "state": "absent"}, *words)
    bench.refused("acl", {**DEFAULT, **BOTH, "action": "allow"}, BARE)
    bench.run("acl", [Step({**step.args, "state": "absent"}) for step in reversed(steps)])


def test_existing_acls_are_checked(bench: Bench) -> None:
    put(bench, HTTPS)
    bench.refused("acl", {**HTTPS, **BOTH}, BARE)
    bench.run("acl", [Step({**HTTPS, **BOTH, "state": "absent"})])


@pytest.mark.parametrize(
    ("match", "enough"),
    [
        ("1", True),
        ("outport == @web && ip", True),
        ('outport == {"web-1"} && tcp', True),
        ("outport == @web && ip4", False),
        ("outport == @db", False),
    ],
)
def test_default_drop_must_cover_all_allowed_traffic(bench: Bench, match: str, enough: bool) -> None:
    put(bench, {**DEFAULT, "match": match})
    if enough:
        bench.run("acl", [Step({**HTTPS, **BOTH})])
    else:
        bench.refused("acl", {**HTTPS, **BOTH}, BARE)


def test_default_drops_for_each_ip_version_or_all_groups(bench: Bench) -> None:
    put(
        bench,
        {**DEFAULT, "match": "outport == @web && ip4"},
        {**DEFAULT, "match": "outport == @web && ip6", "action": "reject"},
    )
    bench.run("acl", [Step({**HTTPS, **BOTH})])
    bench.both("pg-add all web-1 db-1")
    put(bench, {**DEFAULT, "port_group": "all", "match": "outport == @all && ip"})
    bench.run("acl", [Step({**HTTPS, **BOTH, "port_group": "db", "match": "outport == @db && tcp.dst == 5432"})])


def test_default_acl_drop(bench: Bench) -> None:
    bench.module("nb_global", {"options": {"default_acl_drop": True}})
    bench.run("acl", [Step({**HTTPS, **BOTH})])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("one", "other", "refused"),
    [
        ({"match": "tcp.dst == 22"}, {"match": "ip4.src == 10.0.0.0/8"}, True),
        ({"match": "tcp.dst == 22"}, {"match": "400 > tcp.dst > 20"}, True),
        ({"match": "tcp.dst == 22"}, {"match": "tcp.dst == 23"}, False),
        ({"match": "tcp.dst == 22"}, {"match": "udp"}, False),
        ({"match": "ip.dscp == 1", "check_match": False}, {"match": "ip.dscp == 2", "check_match": False}, True),
        ({"match": "ip4.src == 10.0.0.0/8"}, {"match": "ip4.src != 10.0.0.0/8"}, False),
        ({"match": "ip4.src == $admins"}, {"match": "ip4.src == 10.9.0.7"}, True),
        ({"match": "ip4.src == $admins"}, {"match": "ip4.src == 10.1.0.0/16"}, False),
        ({"match": "outport == @web"}, {"match": "outport == @db"}, False),
        ({"match": "outport == @web"}, {"match": 'outport == "web-1"'}, True),
        ({"match": "outport == @web"}, {"match": 'outport == "db-1"'}, False),
        ({"match": "ip4"}, {"match": "ip4 ", "switch": "other"}, False),
        ({"match": "ip4"}, {"match": "ip4", "priority": 6}, False),
        ({"match": "ip4"}, {"match": "ip4 && ip", "direction": "from-lport"}, False),
        ({"match": "ip4"}, {"match": "ip", "action": "allow"}, True),
        ({"match": "ip4", "action": "allow"}, {"match": "ip", "action": "allow-related"}, False),
        ({"match": "ip4", "action": "reject"}, {"match": "ip", "action": "drop"}, True),
        (
            {"match": "tcp.dst == 22"},
            {"match": "tcp.dst == 22 && outport == @web", "port_group": "web", "switch": None},
            True,
        ),
    ],
)
def test_contradictions(bench: Bench, one: Args, other: Args, refused: bool) -> None:
    bench.module("address_set", {"name": "admins", "addresses": ["10.9.0.0/24", "10.9.1.1"]})
    rule = {"switch": "s", "direction": "to-lport", "priority": 5}
    put(bench, {**rule, "action": "drop", **one})
    args = {**rule, "action": "allow-related", "refuse": [CONTRADICTING], "additional": True, **other}
    if refused:
        bench.refused(
            "acl", args, CONTRADICTING, f"5 '{one['match']}' ", f"5 '{other['match']}' ", "OVN then applies either"
        )
        bench.run("acl", [Step({**args, "priority": 7})])
    else:
        bench.run("acl", [Step(args)])


def test_large_database(bench: Bench, monkeypatch: pytest.MonkeyPatch) -> None:
    """With many rows, the module reads whole tables."""
    monkeypatch.setattr(cache, "MANY", 0)
    monkeypatch.setattr(cache, "MANY_UUIDS", 0)
    bench.module("address_set", {"name": "admins", "addresses": ["10.9.0.0/24"]})
    put(bench, {**DEFAULT, "match": 'outport == {"web-1"} && ip4.src == $admins'})
    bench.refused("acl", {**HTTPS, **BOTH}, BARE)
    bench.refused("acl", {**HTTPS, **BOTH, "priority": 1000}, CONTRADICTING)
    bench.run("acl", [Step({**HTTPS, **BOTH, "match": "outport == @web && ip4.src == 10.9.0.7"})])


def test_contradictions_can_be_removed_one_by_one(bench: Bench) -> None:
    rules = [
        {**DEFAULT, "match": match, "action": action}
        for match, action in (("ip4", "drop"), ("ip", "allow"), ("tcp", "reject"))
    ]
    put(bench, *({**rule, "accept_warnings": [CONTRADICTING]} for rule in rules))
    bench.refused("acl", {**DEFAULT, "priority": 7, "refuse": [CONTRADICTING]}, CONTRADICTING)
    bench.run("acl", [Step({**rule, **BOTH, "state": "absent"}) for rule in rules[1:]])


def test_acls_without_effect_are_ignored(bench: Bench) -> None:
    put(bench, {**DEFAULT, "match": "ip4 &&", "check_match": False})
    bench.refused("acl", {**HTTPS, **BOTH}, BARE)
    bench.run("acl", [Step({**HTTPS, **BOTH, "match": "ip4.dst == ^vip", "check_match": False})])


@pytest.mark.parametrize(("kind", "name"), [("port-group", "web"), ("switch", "s")])
@pytest.mark.parametrize("module", ["acl", "topology"])
def test_concurrent_change(bench: Bench, module: str, kind: str, name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Each of two tasks is safe, but not both together."""
    put(bench, DEFAULT)
    check_acls = acl_safety.check_acls

    def with_concurrent_write(*args: Any) -> Any:
        monkeypatch.setattr(acl_safety, "check_acls", check_acls)
        guards = check_acls(*args)
        bench.db.ctl(f"--type={kind}", "acl-add", name, "to-lport", "1001", "tcp", "drop")
        return guards

    monkeypatch.setattr(acl_safety, "check_acls", with_concurrent_write)
    rule = {key: value for key, value in HTTPS.items() if key != "port_group"}
    options = {"acl": HTTPS, "topology": {"document": {"port_groups": [{"name": "web", "acls": [rule]}]}}}
    result = bench.module(
        module, {**options[module], **BOTH, "accept_warnings": [CONTRADICTING]}, fails="invalid_value"
    )
    assert CONTRADICTING in result["msg"]
    assert [row["action"] for row in bench.db.rows("ACL")] == ["drop", "drop"]


def _document(*rules: Args, **switch: Any) -> Args:
    acls = [{name: value for name, value in rule.items() if name != "port_group"} for rule in rules]
    return {
        "logical_switches": [{"name": "new", "ports": [{"name": "new-1"}], **switch}],
        "port_groups": [{"name": "fresh", "ports": ["new-1"], "acls": acls}],
    }


def test_document(bench: Bench) -> None:
    default, https = ({**rule, "match": rule["match"].replace("web", "fresh")} for rule in (DEFAULT, HTTPS))
    bench.refused("topology", {"document": _document(https), **BOTH}, f"{BARE}: port group fresh allows to-lport 1001")
    bench.refused("topology", {"document": _document(https), **BOTH, "batch": 1}, BARE)
    ssh = {
        "direction": "to-lport",
        "priority": 1001,
        "match": "tcp.dst == {22, 443}",
        "action": "drop",
        "name": "no-ssh",
    }
    words = (CONTRADICTING, "(https) of port group fresh", "(no-ssh) of switch new")
    bench.refused("topology", {"document": _document(default, https, acls=[ssh]), **BOTH}, *words)
    args = {"document": _document(default, https), "owner": "shop", "prune": True, **BOTH}
    for changed in (True, False):
        assert bench.module("topology", args, check=True)["changed"] is changed
        assert bench.module("topology", args)["changed"] is changed
    bench.refused("topology", {**args, "document": _document(https)}, BARE)
    assert bench.module("topology", {**args, "document": {}})["counts"]["removed"]["ACL"] == 2


def test_document_without_responsibility_for_other_acls(bench: Bench) -> None:
    put(bench, HTTPS)
    acl = {**DEFAULT, "port_group": None, "match": "outport == @db"}
    args = {"document": {"logical_switches": [{"name": "s", "ports": [{"name": "s-1"}], "acls": [acl]}]}, **BOTH}
    assert bench.module("topology", args)["changed"]
    bench.refused("topology", {"document": {"port_groups": [{"name": "web", "acls": []}]}, **BOTH}, BARE)
