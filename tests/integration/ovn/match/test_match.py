# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every option with a match expression: modules do not write matches that OVN would ignore, but can remove existing
ones.
"""

from __future__ import annotations

import re
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.runner import Result, warning_texts
from ansible_collections.northbound.ovn.tests.support.steps import Bench, Step

BROKEN = "ip4 && tcp.dport == 80"
WHY = (f'"{BROKEN}": column 8: there is no field tcp.dport; did you mean tcp.dst?',)
ACL = {"switch": "web", "direction": "to-lport", "priority": 1000, "action": "drop"}
ALLOW = {**ACL, "action": "allow"}  # its mistakes fail closed, so they only cause warnings
MODULES: dict[str, tuple[dict[str, Any], str, str]] = {
    "acl": (ACL, "ACL", "7.0.0"),
    "qos": ({"switch": "web", "direction": "to-lport", "priority": 7, "action": {"dscp": 10}}, "QoS", "7.0.0"),
    "logical_router_policy": ({"router": "edge", "priority": 7, "action": "drop"}, "Logical_Router_Policy", "7.0.0"),
    "nat": (
        {"router": "edge", "type": "snat", "external_ip": "192.0.2.1", "logical_ip": "10.1.0.0/24"},
        "NAT",
        "7.6.0",
    ),
}
OLD = "7.0.0"


@pytest.fixture(name="bench")
def _bench(bench: Bench) -> Bench:
    bench.both("ls-add web", "lr-add edge")
    return bench


def _has(bench: Bench, version: str) -> bool:
    return not (bench.db.schema["version"] == OLD and version != OLD)


@pytest.mark.parametrize("module", MODULES)
def test_invalid_match_can_remain_or_be_removed(bench: Bench, module: str) -> None:
    args, table, since = MODULES[module]
    if not _has(bench, since):
        bench.refused(module, {**args, "match": "ip4"}, "needs OVN 24.09")
        return
    broken = {**args, "match": BROKEN}
    result = bench.refused(module, broken, "match: ", *WHY, code="invalid_value")
    assert (result["failure"]["table"], result["failure"]["column"], result["failure"]["details"]) == (
        table,
        "match",
        repr(BROKEN),
    )

    bench.run(module, [Step({**broken, "check_match": False}, row={"match": BROKEN})])
    again = bench.module(module, broken, warnings=True)
    assert again["changed"] is False
    assert all(word in str(warning_texts(again)) for word in WHY)
    bench.run(
        module,
        [
            Step({**broken, "state": "absent"}),
            Step({**args, "match": "never there &&", "state": "absent"}, changed=False),
        ],
    )
    assert not bench.db.rows(table)


@pytest.mark.parametrize("module", MODULES)
def test_invalid_match_is_replaced_by_uuid(bench: Bench, module: str) -> None:
    args, table, since = MODULES[module]
    if not _has(bench, since):
        assert not bench.db.rows(table)
        return
    uuid = bench.module(module, {**args, "match": BROKEN, "check_match": False})["uuid"]
    others = {option: value for option, value in args.items() if option not in ("switch", "router")}
    bench.refused(module, {"uuid": uuid, **others, "match": "ip4 ="}, 'column 5: "=" is not an operator')
    bench.run(
        module, [Step({"uuid": uuid, **others, "match": "ip4 && tcp.dst == 80"}, row={"match": "ip4 && tcp.dst == 80"})]
    )
    assert [row["_uuid"][1] for row in bench.db.rows(table)] == [uuid]


@pytest.mark.also_on_sid
def test_rules_of_mirrors(bench: Bench) -> None:
    mirror = {"name": "tap", "type": "lport", "filter": "both", "sink": "web-1"}
    rules = [{"priority": 1, "match": "ip4", "action": "mirror"}, {"priority": 2, "match": BROKEN, "action": "skip"}]
    bench.refused("mirror", {**mirror, "mirror_rules": rules}, "mirror_rules[1].match: ", *WHY, code="invalid_value")
    if bench.has("25.09"):
        bench.run(
            "mirror",
            [Step({**mirror, "mirror_rules": rules, "check_match": False}), Step({"name": "tap", "state": "absent"})],
        )


def test_in_a_document(bench: Bench) -> None:
    rows = [{**ACL, "match": "ip4"}, {**ACL, "match": BROKEN}, {**ACL, "match": "ip4 and tcp"}]
    switch = {
        "name": "web",
        "acls": [{option: value for option, value in row.items() if option != "switch"} for row in rows],
    }
    args = {"document": {"logical_switches": [switch]}}
    words = (
        "2 errors in the document",
        "logical_switches[0].acls[1].match: ",
        *WHY,
        "logical_switches[0].acls[2].match: ",
        "write &&",
    )
    bench.refused("topology", args, *words, code="invalid_value")

    assert bench.module("topology", {**args, "owner": "shop", "check_match": False})["changed"]
    assert len(bench.db.rows("ACL")) == 3
    assert not bench.module("topology", {**args, "owner": "shop", "check_match": False})["changed"]
    kept = {"logical_switches": [{**switch, "acls": switch["acls"][:1]}]}
    assert bench.module("topology", {"document": kept, "owner": "shop", "prune": True})["counts"]["removed"] == {
        "ACL": 2
    }
    assert [row["match"] for row in bench.db.rows("ACL")] == ["ip4"]


def _warnings(bench: Bench, module: str, args: dict[str, Any]) -> list[str]:
    """Return the warnings, which are the same in check mode, for real, and without a change."""
    results: list[Result] = [bench.module(module, args, check=check, warnings=True) for check in (True, False, False)]
    assert [result["changed"] for result in results] == [True, True, False]
    texts = [warning_texts(result, without=["similar_row"]) for result in results]
    assert texts[0] == texts[1] == texts[2]
    return texts[0]


@pytest.mark.parametrize(
    ("args", "words"),
    [
        ({"match": "ip4.src == 10.0.0.1 && ip6.dst == ::1"}, "no packet can match"),
        ({"match": "outport == @group", "direction": "from-lport"}, "use inport"),
        ({"match": "ip4.src == $admins"}, "there is no address set admins"),
        ({"match": "ip4.src == $web_ip4"}, "there is no address set web_ip4"),
        ({"match": "outport == @web"}, "there is no port group web"),
        ({"match": "ip4.dst == ^vip"}, "contains template variables"),
        ({"match": "outport == @group || tcp"}, "port group group has no ports; OVN skips the whole rule"),
    ],
)
def test_matches_with_warnings(bench: Bench, args: dict[str, str], words: str) -> None:
    bench.module("port_group", {"name": "group"})
    (warning,) = _warnings(bench, "acl", {**ALLOW, **args})
    assert words in warning
    assert warning.startswith(f'match: "{args["match"]}"')


def test_matches_without_warnings(bench: Bench) -> None:
    """The matches refer to existing sets and groups, and to the address sets of a group."""
    bench.module("port_group", {"name": "web"})
    bench.module("address_set", {"name": "admins"})
    bench.run(
        "acl", [Step({**ALLOW, "match": "outport == @web && ip4.src == {$admins, $web_ip4} && ip4.dst == $web_ip4"})]
    )
    bench.run("acl", [Step({**ALLOW, "match": "0 && outport == @nothing", "check_match": False, "additional": True})])


def test_port_groups_without_ports(bench: Bench) -> None:
    """Only the ports of a group after the task count, and only if other packets fit the match, too."""
    bench.both("lsp-add web web-1", "pg-add old web-1", "pg-add new")
    match = "outport == @old || (outport == @new && tcp)"
    (warning,) = _warnings(bench, "acl", {**ALLOW, "match": match})
    assert "port group new has no ports" in warning
    rules = [
        {"direction": "to-lport", "priority": 1000, "action": "allow", "match": text}
        for text in (match, "inport == @new && tcp")
    ]
    cases: list[tuple[dict[str, Any], set[str]]] = [
        ({"name": "new"}, {"new"}),
        ({"name": "new", "ports": ["web-1"]}, set()),
        ({"name": "old", "ports": []}, {"old", "new"}),
    ]
    for group, empty in cases:
        document = {"logical_switches": [{"name": "web", "acls": rules}], "port_groups": [group]}
        result = bench.module("topology", {"document": document}, check=True, warnings=True)
        assert set(re.findall(r"port group (\w+) has no ports", str(warning_texts(result)))) == empty


def test_port_group_in_a_router(bench: Bench) -> None:
    bench.both("lsp-add web web-1", "pg-add group web-1")
    policy = {"router": "edge", "priority": 7, "action": "allow"}
    (warning,) = _warnings(bench, "logical_router_policy", {**policy, "match": "inport == @group && tcp"})
    assert "OVN skips the whole rule; compare addresses with $group_ip4 or $group_ip6" in warning
    document = {
        "logical_routers": [
            {"name": "edge", "policies": [{"priority": 8, "action": "allow", "match": "udp || inport == @group"}]}
        ]
    }
    (warning,) = _warnings(bench, "topology", {"document": document})
    assert "OVN skips the whole rule" in warning
    assert not _warnings(bench, "logical_router_policy", {**policy, "match": "ip4.src == $group_ip4 && tcp"})


@pytest.mark.parametrize(
    ("match", "told"),
    [
        ("nd_ra", True),
        ('inport == "web-1" && icmp6.type == {134, 135}', True),
        ("mldv1 || mldv2", True),
        ("icmp6", False),
        ("icmp6.type == {134, 128}", False),
    ],
)
def test_rules_that_drop_nothing(bench: Bench, match: str, told: bool) -> None:
    bench.both("lsp-add web web-1")
    bench.module("acl", {**ACL, "match": match}, fails="drops nothing" if told else "", warnings=told)
    assert not _warnings(bench, "acl", {**ALLOW, "match": match, "priority": 7, "additional": True})


def test_warnings_of_a_document(bench: Bench) -> None:
    rule = {"direction": "from-lport", "priority": 1, "action": "allow"}
    matches = ["inport == @web && ip4.src == $web_ip4", "inport == @app", "tcp && udp"]
    document = {
        "logical_switches": [{"name": "web", "acls": [{**rule, "match": match} for match in matches]}],
        "port_groups": [{"name": "web"}],
    }
    contradiction, missing = _warnings(bench, "topology", {"document": document})
    assert contradiction.startswith('logical_switches[0].acls[2].match: "tcp && udp": no packet')
    assert missing.startswith('logical_switches[0].acls[1].match: "inport == @app": there is no port group app')


@pytest.mark.parametrize(
    ("right", "doubtful"),
    [
        ('inport == {"a", "b"} && inport == "b"', 'inport == {"a", "b"} && inport == "c"'),
        ('ip4 /* " */ && tcp.dst == 80 /* " */', 'ip4 /* " */ && tcp.dst == 80 && udp /* " */'),
        (r'inport == "\"" && ip4 && outport == "\""', r'inport == "\"" && ip4 && ip6 && outport == "\""'),
    ],
)
def test_matches_with_the_same_structure(bench: Bench, right: str, doubtful: str) -> None:
    """The module checks only the first of several matches with the same structure."""
    rules = [
        {"direction": "to-lport", "priority": number, "action": "allow", "match": match}
        for number, match in enumerate([right, right + " ", doubtful])
    ]
    found = _warnings(bench, "topology", {"document": {"logical_switches": [{"name": "web", "acls": rules}]}})
    (warning,) = [text for text in found if "there is no port" not in text]
    assert warning.startswith("logical_switches[0].acls[2].match: ")


def test_address_set_of_another_type(bench: Bench) -> None:
    bench.module("address_set", {"name": "hosts", "addresses": ["02:00:00:00:00:01"]})
    (warning,) = _warnings(bench, "acl", {**ALLOW, "match": "ip4.src == $hosts"})
    assert "hosts contains MAC addresses, but the match needs IPv4 addresses" in warning
    rules = [
        {"direction": "to-lport", "priority": 1, "match": f"{field}.dst == $new", "action": "allow"}
        for field in ("ip4", "ip6")
    ]
    document = {
        "address_sets": [{"name": "new", "addresses": ["2001:db8::/64"]}],
        "logical_switches": [{"name": "web", "acls": rules}],
    }
    (warning,) = _warnings(bench, "topology", {"document": document})
    assert "new contains IPv6 addresses, but the match needs IPv4 addresses" in warning


def test_rules_that_only_work_within_one_chassis(bench: Bench) -> None:
    bench.both("lsp-add web vm", "lsp-add web wire", "lsp-set-type wire localnet", "pg-add vms vm", "pg-add wires wire")
    (warning,) = _warnings(bench, "acl", {**ALLOW, "match": "inport == {@vms, @wires} && outport == @vms"})
    assert "write (ip4.src == $vms_ip4 || ip6.src == $vms_ip6) instead" in warning
    (warning,) = _warnings(bench, "acl", {**ALLOW, "match": "pkt.mark == 7"})
    assert "pkt.mark does not reach another chassis" in warning
    for rule in (
        {"match": "inport == @wires"},
        {"match": 'inport == @vms && outport == "wire"'},
        {"match": "inport == @vms && pkt.mark == 7", "direction": "from-lport"},
    ):
        assert "warnings" not in bench.module("acl", {**ALLOW, **rule}, warnings=True)

    rule = {"direction": "to-lport", "priority": 1, "action": "allow"}
    rules = [{**rule, "match": f'inport == @vms && outport == "{port}"'} for port in ("metadata", "db")]
    switch = {"name": "lab", "ports": [{"name": "metadata", "type": "localport"}, {"name": "db"}], "acls": rules}
    (warning,) = _warnings(bench, "topology", {"document": {"logical_switches": [switch]}})
    assert "acls[1]" in warning


def test_port_names_with_escapes(bench: Bench) -> None:
    ports = [{"name": name} for name in ("CORP\\anna", 'a"b', "http://web", "größe")]
    bench.module("topology", {"document": {"logical_switches": [{"name": "web", "ports": ports}]}})
    match = r'inport == {"CORP\\anna", "a\"b", "http://web", "gr\u00f6\u00dfe"} /* "nothing" */'
    assert "warnings" not in bench.module("acl", {**ALLOW, "match": match}, warnings=True)
    match = 'inport == "CORP\\\\bert" // "nothing"\n&& ip4'
    (warning,) = _warnings(bench, "acl", {**ALLOW, "priority": 7, "match": match})
    assert r'there is no port "CORP\bert"' in warning


def test_port_that_does_not_exist(bench: Bench) -> None:
    bench.both("lsp-add web server-1", "lrp-add edge edge-web 02:00:00:00:00:01 10.1.0.1/24")
    (warning,) = _warnings(bench, "acl", {**ALLOW, "match": 'inport == "sever-1"'})
    assert warning.endswith('there is no port "sever-1", so it cannot match; did you mean "server-1"?')
    for match in ('inport == {"server-1", "edge-web"}', 'is_chassis_resident("cr-edge-web")', 'ip4 /* "nothing" */'):
        assert "warnings" not in bench.module("acl", {**ALLOW, "match": match}, warnings=True)
    rules = [
        {"direction": "to-lport", "priority": 1, "match": f'outport == "{port}"', "action": "allow"}
        for port in ("new", "server-1", "nwe")
    ]
    (warning,) = _warnings(
        bench,
        "topology",
        {"document": {"logical_switches": [{"name": "web", "ports": [{"name": "new"}], "acls": rules}]}},
    )
    assert warning.startswith("logical_switches[0].acls[2].match")
    assert 'did you mean "new"?' in warning


def test_field_of_another_release(bench: Bench) -> None:
    args = {**ACL, "match": "nd_ns_mcast && ip6", "action": "allow"}
    document = {
        "document": {
            "logical_switches": [
                {
                    "name": "web",
                    "acls": [{"direction": "to-lport", "priority": 1, "action": "drop", "match": args["match"]}],
                }
            ]
        }
    }
    if bench.db.schema["version"] == OLD:
        words = "match: the field nd_ns_mcast needs OVN 23.09 or newer (schema 7.1.0); this server has 7.0.0"
        bench.refused("acl", args, words, code="schema_mismatch")
        bench.refused("topology", document, f"logical_switches[0].acls[0].{words}")
        bench.run("acl", [Step({**args, "check_match": False})])
    else:
        bench.run("acl", [Step(args)])
        bench.refused(
            "acl",
            {**ACL, "match": "ct_label.blocked"},
            "the field ct_label.blocked does not exist in OVN ",
            code="schema_mismatch",
        )


def test_many_names_are_read_at_once(bench: Bench) -> None:
    bench.module("address_set", {"name": "set0"})
    text = " || ".join(f"ip4.src == $set{number}" for number in range(40))
    warnings = _warnings(bench, "acl", {**ALLOW, "match": text})
    assert len(warnings) == 11
    assert warnings[-1] == "29 more warnings of this kind"
    assert not [warning for warning in warnings if "address set set0;" in warning]
