# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rule with two likely meanings is refused, its neighbors are not, and its spelling changes no row."""

from __future__ import annotations

import json
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.filter.security_groups import security_groups
from ansible_collections.northbound.ovn.tests.support.network_databases import DUAL_UPLINK, Networks, add_site
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import run_module

Options = dict[str, Any]
OUT = {"direction": "egress"}
DROP = {**OUT, "action": "drop"}
WEB = {**OUT, "protocol": "tcp", "ports": [80, 443]}
SET = {"address_set": "listed"}
MARK = "northbound.ovn:rule"


@pytest.fixture(name="site")
def _site(nb: Ovsdb, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(nb, sb)


def network(*rules: Options, guard: Any = (), **keys: Any) -> Options:
    """Return a dual-stack network without an uplink, in which `job` has these rules and those of `guard`."""
    return {
        "name": "ci",
        "subnets": {
            "jobs": {"cidr": ["10.1.0.0/24", "fd00:1::/64"]},
            "data": {"cidr": ["10.2.0.0/24", "fd00:2::/64"]},
            "old": {"cidr": "10.3.0.0/24"},
        },
        "workloads": {
            "job": {"subnet": "jobs", "groups": ["jobs", "guard"]},
            "db-1": {"subnet": "data", "address": ["10.2.0.5", "fd00:2::5"], "groups": ["db"]},
            "db-2": {"subnet": "data", "address": ["10.2.0.6", "fd00:2::6"], "groups": ["db"]},
        },
        "security_groups": {"jobs": list(rules), "guard": list(guard), "db": [{"direction": "ingress"}]},
        **keys,
    }


def with_set(*addresses: str) -> Options:
    return {"address_sets": [{"name": "listed", "addresses": list(addresses)}]}


def apply(site: Networks, options: Options, check: bool = False) -> Options:
    return run_module("network", {**site.remotes, **options}, check=check, warnings=True)


def matches(site: Networks) -> str:
    return "\n".join(acl["match"] for acl in site.nb.rows("ACL"))


REFUSED = {
    "no value": (network({**OUT, "except": None}), "except: has no value"),
    "group without a value": (network(security_groups={"jobs": None, "guard": [], "db": []}), "jobs: has no value"),
    "host bits": (network({**OUT, "to": "10.2.0.5/24"}), "write 10.2.0.5 for this host alone, or 10.2.0.0/24"),
    "host bits in except": (network({**OUT, "except": "fd00:2::5/64"}), "fd00:2::5/64 has host bits"),
    "outside family": (network({**DROP, "family": "ipv6", "to": ["10.2.0.5", "fd00:2::5"]}), "10.2.0.5 is an IPv4"),
    "set outside family": (network({**OUT, "family": "ipv4", "to": SET}, document=with_set("fd00::1")), "has IPv6"),
    "denied set outside family": (
        network({**DROP, "family": "ipv4", "to": SET}, document=with_set("fd00::1")),
        "fd00::1 is an IPv6 address",
    ),
    "unknown set": (network({**OUT, "to": SET}), "add family: ipv4 or family: ipv6"),
    "set of MAC addresses": (network({**OUT, "to": SET}, document=with_set("02:00:00:00:00:01")), "contains MAC"),
    "only IPv4": (network(OUT, {**DROP, "to": "10.2.0.0/16"}), "fd00:2::/64 of subnets.data stays open over IPv6"),
    "only IPv6": (network(OUT, {**DROP, "to": "fd00:2::5"}), "set family: ipv6"),
    "one of two workloads": (network(OUT, {**DROP, "to": ["10.2.0.5", "10.2.0.6", "fd00:2::5"]}), "workload db-2"),
    "outside": (network(OUT, {**DROP, "to": "198.51.100.0/24"}, uplink=DUAL_UPLINK), "stays open over IPv6"),
    "other ports in IPv6": (
        network(OUT, {**DROP, "to": "10.0.0.0/8"}, {**WEB, **DROP, "to": "fc00::/7"}),
        "jobs[1].to: lists 10.0.0.0/8",
    ),
    "except": (network({**OUT, "except": "10.2.0.0/24"}), "except: lists 10.2.0.0/24"),
    "final deny rule": (network(WEB, DROP), "unmatched: {action: reject}"),
    "two deny rules": (
        network(WEB, {**WEB, **DROP, "ports": 80}, {**WEB, **DROP, "ports": "400-500"}),
        "allows nothing",
    ),
    "same group": (network({**WEB, "to": {"group": "db"}}, {**DROP, "to": {"group": "db"}}), "allows nothing"),
    "its subnet": (network({**WEB, "to": {"group": "db"}}, {**DROP, "to": {"subnet": "data"}}), "allows nothing"),
}
ACCEPTED = {
    "family": network(OUT, {**DROP, "to": "10.0.0.0/8", "family": "ipv4"}),
    "both versions": network(OUT, {**DROP, "to": ["10.0.0.0/8", "fc00::/7"]}),
    "a rule for each version": network(OUT, {**DROP, "to": "10.0.0.0/8"}, guard=[{**DROP, "to": "fc00::/7"}]),
    "IPv6 is not allowed": network({**OUT, "family": "ipv4"}, {**DROP, "to": "10.0.0.0/8"}),
    "subnet without IPv6": network(OUT, {**DROP, "to": "10.3.0.0/24"}, uplink=DUAL_UPLINK),
    "floating IP without IPv6": network(
        {**OUT, "except": "192.0.2.20"},
        uplink=DUAL_UPLINK,
        workloads={
            "job": {"subnet": "jobs", "groups": ["jobs"]},
            "old": {"subnet": "old", "floating_ip": "192.0.2.20", "groups": []},
        },
    ),
    "no IPv6 path": network(OUT, {**DROP, "to": "198.51.100.0/24"}),
    "except in an IPv4 rule": network({**OUT, "to": "10.0.0.0/8", "except": "10.2.0.5"}),
    "one port remains": network(WEB, {**WEB, **DROP, "ports": 80}),
    "one version remains": network(WEB, {**DROP, "family": "ipv6"}),
    "an exception remains": network(WEB, {**DROP, "except": {"workload": "db-1"}}),
    "empty remarks": network({**OUT, "name": None, "comment": None}),
}


@pytest.mark.parametrize("case", REFUSED)
def test_refused(site: Networks, case: str) -> None:
    options, words = REFUSED[case]
    site.refused(options, "security_groups.jobs", words)


@pytest.mark.parametrize("case", ACCEPTED)
def test_accepted(site: Networks, case: str) -> None:
    result = apply(site, ACCEPTED[case], check=True)
    assert "rule_unusable" not in [record["code"] for record in result.get("diagnostics", ())]


@pytest.mark.parametrize(
    "options",
    [
        network(WEB, guard=[DROP]),
        network({**WEB, "to": {"workload": "db-1"}}, {**DROP, "to": {"group": "db"}}),
        network({**WEB, "to": {"group": "db"}}, {**DROP, "to": {"workload": "db-[1:2]"}}),
    ],
    ids=["another group", "quarantine group", "all current members"],
)
def test_rule_that_memberships_cancel_is_reported(site: Networks, options: Options) -> None:
    found = [(record["code"], record["object"]) for record in apply(site, options, check=True)["diagnostics"]]
    assert found.count(("rule_unusable", "security_groups.jobs[0]")) == 1


def test_unmatched_without_groups(site: Networks) -> None:
    options = network(workloads={"job": {"subnet": "jobs"}}, security_groups={}, unmatched={"action": "reject"})
    site.refused(options, "unmatched_without_groups", "set groups")


@pytest.mark.parametrize("is_stored", [True, False])
def test_version_comes_from_the_set(site: Networks, is_stored: bool) -> None:
    if is_stored:
        site.topology(document=with_set("fd00:2::6"))
    apply(site, network({**OUT, "to": ["10.2.0.5", SET]}, document={} if is_stored else with_set("fd00:2::6")))
    assert "(ip4.dst == 10.2.0.5 || ip6.dst == $listed)" in matches(site)


def test_unknown_set_for_members_with_one_version(site: Networks) -> None:
    apply(site, network({**OUT, "to": SET}, workloads={"job": {"subnet": "old", "groups": ["jobs"]}}))
    assert "ip4.dst == $listed" in matches(site)


@pytest.mark.parametrize("is_stored", [True, False])
def test_rule_of_the_filter_for_a_set_of_the_other_version(site: Networks, is_stored: bool) -> None:
    document = security_groups({"web": {"ports": [], "rules": [{**OUT, "family": "ipv4", "to": SET}]}})
    if is_stored:
        site.topology(document=with_set("fd00::1"))
    else:
        document.update(with_set("fd00::1"))
    run_module("topology", {**site.remotes, "document": document}, fails="set the rule's family", warnings=True)
    assert not site.nb.rows("ACL")


def test_spelling_and_order_change_nothing(site: Networks) -> None:
    rules = [
        {**WEB, "to": ["10.2.0.5", "10.2.0.6", "fd00:2::5"], "comment": "one"},
        {**WEB, "to": ["10.2.0.5", "10.2.0.6", "fd00:2::5"], "comment": "two"},
        {**DROP, "protocol": "udp", "ports": [53, "1-9"], "to": [{"workload": "db-[1:2]"}, "10.3.0.1"]},
    ]
    ends = ["FD00:2:0::5/128", "10.2.0.6/32", "10.2.0.5", "10.2.0.5"]
    respelled = [
        {**DROP, "protocol": 17, "ports": "1:9,53", "to": {"addresses": "10.3.0.1/32", "workloads": ["db-2", "db-1"]}},
        {**WEB, "protocol": 6, "ports": [443, "80", 80], "to": ends, "comment": "two", "action": "allow"},
        {**WEB, "protocol": "TCP", "to": ends, "comment": "one", "log": False},
    ]
    apply(site, network(*rules))
    assert not apply(site, network(*respelled))["changed"]


@pytest.mark.parametrize("action", ["allow", "drop"])
def test_other_ranges_change_nothing(site: Networks, action: str) -> None:
    rule = {**WEB, "action": action, "ports": [80, 81, "90-95"], "to": ["10.2.0.0/25", "10.2.0.128/25"]}
    apply(site, network(rule))
    for same in ({"ports": ["80-81", "90-93", "92-95"]}, {"to": ["10.2.0.0/24", "10.2.0.9"]}, {"family": "ipv4"}):
        assert not apply(site, network({**rule, **same}))["changed"]
    for other in ({"ports": ["80-82", "90-95"]}, {"to": "10.2.0.0/23"}):
        assert apply(site, network({**rule, **other}))["changed"]


def rewrite(site: Networks, stored: str, **columns: Any) -> None:
    (result,) = site.nb.transact({"op": "update", "table": "ACL", "where": [["match", "==", stored]], "row": columns})
    assert result["count"] == 1


def test_rows_in_the_users_spelling_stay(site: Networks) -> None:
    """An earlier release stored the match and the mark as the user wrote the rule."""
    deny = {**DROP, "protocol": 6, "to": "10.3.0.1/32"}
    options = network({**OUT, "to": ["10.2.0.6", "10.2.0.5"]}, deny)
    apply(site, options)
    start = "inport == @ci_sg_jobs &&"
    rewrite(site, f"{start} ip4.dst == {{10.2.0.5, 10.2.0.6}}", match=f"{start} ip4.dst == {{10.2.0.6, 10.2.0.5}}")
    denying = f"{start} tcp && ip4.dst == 10.3.0.1"
    ids = dict(site.nb.row("ACL", ["match", "==", denying])["external_ids"][1])
    rewrite(site, denying, external_ids=["map", [*{**ids, MARK: json.dumps({**deny, "group": "jobs"})}.items()]])
    result = apply(site, options)
    assert not result["changed"], result["changes"]


def test_rows_of_the_filter_in_the_users_spelling_stay(site: Networks) -> None:
    rule = {**OUT, "protocol": "tcp", "ports": ["90-99", "10-19"], "to": ["10.2.0.6", "10.2.0.5"]}
    document = security_groups({"web": {"ports": [], "rules": [rule]}})
    ports = "(90 <= tcp.dst <= 99 || 10 <= tcp.dst <= 19)"
    earlier = json.loads(json.dumps(document))
    earlier["port_groups"][0]["acls"][0]["match"] = f"inport == @sg_web && {ports} && ip4.dst == {{10.2.0.6, 10.2.0.5}}"
    site.topology(owner="web", exact=True, document=earlier)
    assert not site.topology(owner="web", exact=True, document=document)["changed"]


def test_port_that_gets_flooded_packets_rejects_nothing(site: Networks) -> None:
    options = {
        "name": "lan",
        "subnets": {"main": {"cidr": "10.1.0.0/24", "physical": "public", "addresses": "10.1.0.0/24", "groups": ["a"]}},
        "workloads": {"bridge": {"port_security": False}, "server": {}},
        "security_groups": {"a": [OUT, {"direction": "ingress", "action": "reject", "protocol": "udp"}]},
        "unmatched": {"action": "reject"},
    }
    apply(site, options)
    assert not apply(site, options)["changed"]
    rejecting = [acl for acl in site.nb.rows("ACL") if acl["action"] == "reject" and acl["direction"] == "to-lport"]
    assert len(rejecting) == 3
    for acl in rejecting:
        match = f'outport == "bridge" && {acl["match"].partition(" && ")[2]}'
        dropping = site.nb.row("ACL", ["match", "==", match])
        assert (dropping["action"], dropping["priority"]) == ("drop", acl["priority"] + 1)
