# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result `changes` tells each change of a network in the words of its options, and its rollback as the inverse."""

from __future__ import annotations

import copy
import os
import random
import re
from collections import Counter
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.generators import network_changes
from ansible_collections.northbound.ovn.tests.support.network_databases import (
    DUAL_UPLINK,
    Networks,
    add_site,
    shop,
    team,
)
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import run_module, texts_of
from ansible_collections.northbound.ovn.tests.support.steps import Bench

DROP = {"direction": "to-lport", "priority": 1003, "match": "tcp.dst == 23", "action": "drop"}
BANK = shop(
    uplink={"address": "192.0.2.10", "chassis": ["gw1", "gw2"]},
    subnets={
        "db": {"cidr": ["10.2.0.0/24", "fd00:2::/64"], "outside": "none"},
        "open": {"cidr": "203.0.113.0/24", "outside": "routed", "groups": []},
        "alone": {"cidr": "10.1.0.0/24", "isolated": True},
        "printers": {"cidr": "198.51.100.0/24", "physical": "public", "vlan": 7},
    },
    workloads={
        "web-1": {"subnet": "web", "groups": ["web"], "address": "10.1.0.5", "floating_ip": "192.0.2.20"},
        "db-1": {"subnet": "db", "groups": ["db"], "address": ["10.2.0.5", "fd00:2::5"]},
        "ssh": {"subnet": "web", "address": "10.1.0.9", "port": "vm-7", "forward": {2222: 22}, "groups": []},
        "twin": {"subnet": "alone", "address": "10.1.0.5"},
    },
    load_balancers={"website": {"port": 80, "address": "192.0.2.80", "to": {"group": "web"}}},
)
WEB_3 = {"subnet": "web", "groups": ["web"], "address": "10.1.0.7"}
# The edits of BANK by path, where None removes a key, and their lines.
EDITS: list[tuple[dict[str, Any], list[str]]] = [
    ({"workloads/web-3": WEB_3}, ["+ workload web-3, 10.1.0.7, groups web, backend of website"]),
    (
        {"workloads/db-2": {"subnet": "open", "address": "203.0.113.5", "floating_ip": "192.0.2.21", "port": "p"}},
        ["+ workload db-2, 203.0.113.5, port p, floating IP 192.0.2.21"],
    ),
    ({"workloads/db-1": None}, ["- workload db-1, 10.2.0.5, fd00:2::5, groups db"]),
    ({"workloads/web-1/floating_ip": None}, ["- floating IP 192.0.2.20 of web-1"]),
    ({"workloads/db-1/floating_ip": "192.0.2.22"}, ["+ floating IP 192.0.2.22 of db-1"]),
    ({"workloads/web-1/address": "10.1.0.6"}, ["~ workload web-1: address 10.1.0.6 (was 10.1.0.5)"]),
    ({"workloads/ssh/port": None}, ["~ workload ssh: port ssh (was vm-7)"]),
    ({"workloads/web-1/port": "vm"}, ["~ workload web-1: port vm (was web-1)"]),
    (
        {"workloads/ssh/forward": {"80-82/udp": "80-82"}},
        ["+ forward udp 80-82 to port 80-82 of ssh", "- forward tcp 2222 to port 22 of ssh"],
    ),
    (
        {"workloads/ssh/groups": ["web"]},
        ["~ workload ssh: groups web (was none)", "~ load balancer website: backends ssh, web-1 (was web-1)"],
    ),
    ({"workloads/db-1/port_security": False}, ["~ workload db-1: port_security false (was default)"]),
    (
        {"workloads/ssh/port_security": ["10.1.0.99"], "workloads/ssh/chassis": "gw1", "workloads/ssh/on_demand": True},
        ["~ workload ssh: port_security 10.1.0.99 (was default); chassis gw1 (was none); on_demand true (was false)"],
    ),
    (
        {"workloads/web-1": None, "workloads/www": {**BANK["workloads"]["web-1"], "was": "web-1"}},
        ["~ workload www: renamed from web-1; port www (was web-1)"],
    ),
    (
        {"workloads/ssh": None, "workloads/jump": {**BANK["workloads"]["ssh"], "was": "ssh"}},
        ["~ workload jump: renamed from ssh"],
    ),
    (
        {"load_balancers": {"www": {**BANK["load_balancers"]["website"], "was": "website"}}},
        ["~ load balancer www: renamed from website"],
    ),
    (
        {"load_balancers/website/port": [80, "90-92"], "load_balancers/website/health_check": False},
        ["~ load balancer website: port 80, 90-92 (was 80); health_check false (was true)"],
    ),
    (
        {
            "load_balancers/pg": {
                "port": 1,
                "subnet": "db",
                "address": ["10.2.0.9", "fd00:2::9"],
                "to": {"group": "db", "port": 2},
            }
        },
        ["+ load balancer pg, 10.2.0.9, fd00:2::9, subnet db, protocol tcp, port 1, backends db-1, backend port 2"],
    ),
    (
        {"security_groups/db/0/ports": [5433]},
        ["~ group db: allows tcp 5433 from group web (was: allows tcp 5432 from group web)"],
    ),
    (
        {"security_groups/db/0/log": True},
        ["~ group db: allows tcp 5432 from group web, logged (was: allows tcp 5432 from group web)"],
    ),
    (
        {"security_groups/db": [{"direction": "egress", "to": [{"subnet": "db"}, "192.0.2.53"]}]},
        [
            "+ group db: allows any protocol to subnet db (10.2.0.0/24, fd00:2::/64), 192.0.2.53",
            "- group db: allows tcp 5432 from group web",
        ],
    ),
    (
        {"subnets/db": None, "subnets/data": BANK["subnets"]["db"], "workloads/db-1/subnet": "data"},
        ["~ subnet data: renamed from db"],
    ),
    (
        {
            "security_groups/db": None,
            "security_groups/pg": BANK["security_groups"]["db"],
            "workloads/db-1/groups": ["pg"],
        },
        ["~ group pg: renamed from db"],
    ),
    ({"security_groups/closed": []}, ["+ group closed, without rules"]),
    (
        {"subnets/apps": {"cidr": "10.4.0.0/24", "gateway": "10.4.0.9", "mtu": 9000}},
        ["+ subnet apps, 10.4.0.0/24, gateway 10.4.0.9, outside nat, dns 192.0.2.53, domain shop.internal, mtu 9000"],
    ),
    ({"subnets/web/outside": "routed"}, ["~ subnet web: outside routed (was nat)"]),
    ({"subnets/db/outside": "nat"}, ["~ subnet db: outside nat (was none); dns 192.0.2.53 (was 10.2.0.1)"]),
    ({"subnets/web/cidr": "10.1.0.0/23"}, ["~ subnet web: cidr 10.1.0.0/23 (was 10.1.0.0/24)"]),
    ({"subnets/db/link_local": "eui64"}, ["~ subnet db: link_local eui64 (was any)"]),
    ({"subnets/printers/vlan": 8}, ["~ subnet printers: vlan 8 (was 7)"]),
    (
        {"subnets/db/dns": ["10.2.0.5"], "subnets/db/domain": "example.org", "subnets/db/mtu": 1300},
        ["~ subnet db: dns 10.2.0.5 (was 10.2.0.1); domain example.org (was shop.internal); mtu 1300 (was 1442)"],
    ),
    ({"uplink/address": "192.0.2.11"}, ["~ uplink: address 192.0.2.11/24 (was 192.0.2.10/24)"]),
    ({"uplink/gateway": "192.0.2.1/24"}, ["~ uplink: gateway 192.0.2.1 (was 192.0.2.254)"]),
    ({"uplink/chassis": ["gw2", "gw1"]}, ["~ uplink: chassis gw2, gw1 (was gw1, gw2)"]),
    ({"uplink/vlan": 100}, ["~ uplink: switch public-100 (was public)"]),
    ({"uplink/mtu": 1400}, ["~ uplink: mtu 1400 (was default)"]),
    (
        {
            "document": {
                "logical_switches": [{"name": "shop-db", "acls": [DROP], "other_config": {"mcast_snoop": "true"}}]
            }
        },
        [
            "+ ACL to-lport 1003 tcp.dst == 23 in shop-db: action drop",
            "~ Logical_Switch shop-db: other_config:mcast_snoop true (was unset)",
        ],
    ),
    (
        {
            "document": {
                "logical_routers": [
                    {"name": "shop", "static_routes": [{"ip_prefix": "11.0.0.0/16", "nexthop": "10.1.0.9"}]}
                ]
            }
        },
        ["+ Logical_Router_Static_Route 11.0.0.0/16 10.1.0.9 in shop"],
    ),
    (
        {
            "workloads/web-3": WEB_3,
            "document": {
                "logical_switches": [{"name": "shop-web", "ports": [{"name": "web-3", "enabled": False}]}],
                "port_groups": [{"name": "shop_sg", "acls": [{**DROP, "action": "allow"}]}],
                "dns": [{"name": "shop", "records": {"mail": "192.0.2.25"}}],
            },
        },
        [
            "+ workload web-3, 10.1.0.7, groups web, backend of website",
            "+ ACL to-lport 1003 tcp.dst == 23 in shop_sg: action allow",
            "~ DNS shop: records:mail 192.0.2.25 (was unset)",
            "~ Logical_Switch_Port web-3 in shop-web: enabled false (was unset)",
        ],
    ),
]
# Rules of `document` that resemble generated ones.
LOOKALIKES = {
    "port_groups": [
        {
            "name": "shop_sg",
            "acls": [{**DROP, "priority": 1002, "match": "outport == @shop_sg && ip", "action": "allow"}],
        }
    ],
    "logical_routers": [
        {
            "name": "shop",
            "policies": [
                {"priority": 1000, "action": "drop", "match": 'inport == "shop-to-uplink" && ip4.src == 172.30.0.0/16'},
                {"priority": 1000, "action": "drop", "match": 'inport == "shop-to-peer:hub" && ip4.dst == 10.1.0.5'},
            ],
        }
    ],
}
DENY_RULE = {
    "direction": "egress",
    "action": "reject",
    "to": ["10.0.0.0/8", {"workload": "db-1"}],
    "except": "10.2.0.9",
}
HUB = {
    "name": "hub",
    "subnets": {"main": {"cidr": "10.50.0.0/24"}},
    "workloads": {"ldap": {"groups": []}},
    "load_balancers": {"dir": {"port": 389, "subnet": "main", "to": {"workloads": ["ldap"]}}},
    "peers": {"shop": {"cidr": "10.0.0.0/14", "load_balancers": ["cache"]}},
}
CACHE = {"port": 6379, "subnet": "web", "address": "10.1.0.80", "to": {"group": "web"}}
# BANK with deny rules, routes, names and a peer.
GUARDED = {
    "security_groups/guard": [
        {**DENY_RULE, "log": True},
        {"direction": "ingress", "action": "drop", "protocol": "tcp", "ports": [80], "from": {"group": "db"}},
        {"direction": "egress", "to": "internet", "except": "203.0.113.0/24"},
    ],
    "workloads/web-1/groups": ["web", "guard"],
    "workloads/ssh/routes": ["172.16.0.0/16"],
    "workloads/ssh/names": ["jump"],
    "load_balancers/cache": CACHE,
    "peers": {"hub": {"cidr": "10.50.0.0/16", "subnets": ["web"], "load_balancers": ["dir"]}},
}
REJECTS = "rejects any protocol to workload db-1, 10.0.0.0/8, except 10.2.0.9"
# Edits of that network, their lines, and whether the warning about losses repeats these lines.
GUARDED_EDITS: list[tuple[dict[str, Any], list[str], bool]] = [
    (
        {"workloads/db-2": {"subnet": "db", "groups": ["db"], "address": ["10.2.0.6", "fd00:2::6"], "names": ["pg"]}},
        ["+ workload db-2, 10.2.0.6, fd00:2::6, groups db, names pg"],
        False,
    ),
    ({"workloads/web-3": WEB_3}, ["+ workload web-3, 10.1.0.7, groups web, backend of cache, website"], False),
    ({"workloads/db-1/floating_ip": "192.0.2.22"}, ["+ floating IP 192.0.2.22 of db-1"], False),
    (
        {"security_groups/guard/0/action": "drop"},
        [f"~ group guard: {REJECTS.replace('rejects', 'drops')}, logged (was: {REJECTS}, logged)"],
        True,
    ),
    (
        {"security_groups/guard/0/except": "10.2.0.0/24"},
        [f"~ group guard: {REJECTS.replace('10.2.0.9', '10.2.0.0/24')}, logged (was: {REJECTS}, logged)"],
        True,
    ),
    (
        {"security_groups/guard/1/ports": ["80-90"]},
        ["~ group guard: drops tcp 80-90 from group db (was: drops tcp 80 from group db)"],
        True,
    ),
    (
        {"security_groups/guard/1": None, "security_groups/guard/0": None},
        ["- group guard: drops tcp 80 from group db", f"- group guard: {REJECTS}, logged"],
        True,
    ),
    (
        {"security_groups/guard/2/except": None},
        [
            (
                "~ group guard: allows any protocol to internet (was: "
                "allows any protocol to internet, except 203.0.113.0/24)"
            )
        ],
        True,
    ),
    (
        {"workloads/web-1/groups": ["web"]},
        ["~ workload web-1: groups web (was guard, web)"],
        True,
    ),
    ({"unmatched": {"action": "reject", "log": True, "rate": 5}}, ["+ unmatched, action reject, log, rate 5"], False),
    (
        {"workloads/ssh/routes": None, "workloads/ssh/names": None},
        ["~ workload ssh: routes none (was 172.16.0.0/16); names none (was jump)"],
        True,
    ),
    ({"load_balancers/cache/names": ["redis"]}, ["~ load balancer cache: names redis (was none)"], False),
    ({"subnets/db/dhcp": False}, ["~ subnet db: dhcp false (was default)"], True),
    (
        {"subnets/db/dhcp": {"router": False, "lease_time": 600, "bootfile_name": "pxe"}},
        ['~ subnet db: dhcp bootfile_name "pxe", lease_time 600, router false (was default)'],
        False,
    ),
    ({"peers": None}, ["- peer hub, 10.50.0.0/16, subnets web, load_balancers dir"], True),
    (
        {"peers/hub/cidr": "10.50.0.0/15", "peers/hub/subnets": ["db", "web"]},
        ["~ peer hub: cidr 10.50.0.0/15 (was 10.50.0.0/16); subnets db, web (was web)"],
        False,
    ),
    (
        {"peers/hub/cidr": "10.50.0.0/24", "peers/hub/load_balancers": None},
        ["~ peer hub: cidr 10.50.0.0/24 (was 10.50.0.0/16); load_balancers none (was dir)"],
        True,
    ),
]
# Commands of ovn-nbctl, and the first line of the task that resets them. The line of a row can follow.
MANUAL_CHANGES = [
    (
        "set Logical_Switch_Port web-1 tag_request=7",
        "~ Logical_Switch_Port web-1 in shop-web: tag_request unset (was 7)",
    ),
    ("lr-nat-del shop dnat_and_snat", "+ floating IP 192.0.2.20 of web-1"),
    ("lsp-set-port-security web-1", "~ workload web-1: port_security default (was false)"),
    ("clear Port_Group shop_sg_db ports", "~ workload db-1: groups db (was none)"),
    ("pg-set-ports shop_sg web-1", "~ Port_Group shop_sg: ports with db-1"),
    ("acl-del shop_sg_db", "+ group db: allows tcp 5432 from group web"),
    ("ls-lb-del shop-db shop-website", "~ Logical_Switch shop-db: load_balancer with shop-website"),
    (
        "remove Logical_Router shop options dynamic_neigh_routers",
        "~ Logical_Router shop: options:dynamic_neigh_routers true (was unset)",
    ),
    ("lr-route-del shop", "~ uplink: gateway 192.0.2.254 (was none)"),
]
ROW_LINE = re.compile(r"[+~-] ([\d,]+ )?[A-Z]")


@pytest.fixture
def site(bench: Bench, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(bench.db, sb)


def edited(options: dict[str, Any], edits: dict[str, Any]) -> dict[str, Any]:
    options = copy.deepcopy(options)
    for path, value in edits.items():
        *above, last = (int(key) if key.isdigit() else key for key in path.split("/"))
        entry: Any = options
        for key in above:
            entry = entry[key]
        if value is None:
            del entry[last]
        else:
            entry[last] = value
    return options


def run(site: Networks, options: dict[str, Any], check: bool = False) -> dict[str, Any]:
    return run_module("network", {**site.remotes, **options, "backup": True}, check=check, warnings=True)


def lines_of_undo(site: Networks, owner: str) -> list[str]:
    undo = {**site.remotes, "owner": owner, "undo": True}
    return list(run_module("topology", undo, check=True, warnings=True)["changes"])


def assert_inverse(lines: list[str], undone: list[str]) -> None:
    """What one adds, the other removes; and they have the same words about what they change."""
    opposite = {"+": "-", "-": "+"}
    whole = sorted(opposite[line[0]] + line[1:] for line in lines if line[0] != "~")
    assert whole == sorted(line for line in undone if line[0] != "~")
    assert _words_of_changes(lines) == _words_of_changes(undone)


def _words_of_changes(lines: list[str]) -> Counter[str]:
    changed = [line for line in lines if line[0] == "~"]
    return Counter(re.findall(r"[\w.-]+", " ".join(changed).replace("without", "with")))


@pytest.mark.nightly
def test_edits_and_their_rollbacks(site: Networks) -> None:
    run(site, BANK)
    wrong = []
    for edits, lines in EDITS:
        result = run(site, edited(BANK, edits))
        if result["changes"] != lines:
            wrong.append((edits, result["changes"]))
        assert_inverse(result["changes"], site.undo("shop")["changes"])
    assert not wrong, "\n".join(map(str, wrong))


@pytest.mark.slow
def test_edits_of_deny_rules_routes_and_peers(site: Networks) -> None:
    guarded = edited(BANK, GUARDED)
    run(site, HUB)
    created = run(site, guarded)["changes"]
    assert list(filter(ROW_LINE.match, created)) == []
    assert_inverse(created, lines_of_undo(site, "shop"))
    wrong = []
    for edits, lines, is_loss in GUARDED_EDITS:
        result = run(site, edited(guarded, edits), check=True)
        warnings = texts_of(result, "network_loss")
        expected = "\n  ".join(["network shop: the task removes or replaces the following:", *lines])
        if (result["changes"], warnings) != (lines, [expected] * is_loss):
            wrong.append((edits, result["changes"], warnings))
    assert not wrong, "\n".join(map(str, wrong))


def test_rules_of_document_in_a_new_network(site: Networks) -> None:
    lines = run(site, edited(BANK, {**GUARDED, "document": LOOKALIKES}), check=True)["changes"]
    assert list(filter(ROW_LINE.match, lines)) == [
        "+ ACL to-lport 1002 outport == @shop_sg && ip in shop_sg: action allow",
        '+ Logical_Router_Policy 1000 inport == "shop-to-peer:hub" && ip4.dst == 10.1.0.5 in shop: action drop',
        '+ Logical_Router_Policy 1000 inport == "shop-to-uplink" && ip4.src == 172.30.0.0/16 in shop: action drop',
    ]


@pytest.mark.slow
def test_manual_changes(site: Networks) -> None:
    """They stay visible beside a change of the options that writes the same rows."""
    run(site, BANK)
    edits, (added,) = EDITS[0]
    for command, line in MANUAL_CHANGES:
        site.nb.ctl(*command.split())
        beside_edit = run(site, edited(BANK, edits), check=True)["changes"]
        alone = run(site, BANK)["changes"]
        assert sorted(beside_edit) == sorted([added, *alone])
        assert (alone[0], len(list(filter(ROW_LINE.match, alone)))) == (line, 1)


def test_whole_network(site: Networks) -> None:
    options = edited(BANK, {"uplink": DUAL_UPLINK})
    planned = run(site, options, check=True)
    created = run(site, options)
    lines = created["changes"]
    assert planned["changes"] == lines
    assert [line.split(",")[0].split(":")[0] for line in lines] == [
        "+ uplink",
        *(f"+ subnet {name}" for name in sorted(BANK["subnets"])),
        *(f"+ workload {name}" for name in sorted(BANK["workloads"])),
        "+ load balancer website",
        "+ group db",
        "+ group web",
        "+ group web",
    ]
    assert created["diff"]["prepared"].splitlines() == ["Changes of network shop:", *lines]
    assert "shop-web" in created["diff"]["after"]["logical_switches"]
    unchanged = run(site, options)
    assert (unchanged["changes"], "prepared" in unchanged["diff"]) == ([], False)
    assert_inverse(lines, site.undo("shop")["changes"])
    assert run(site, options)["changes"] == lines
    assert_inverse(lines, run(site, {"name": "shop", "state": "absent"})["changes"])


def test_rollback_of_a_document_has_no_lines(site: Networks) -> None:
    site.topology(owner="provider", document={"logical_switches": [{"name": "lan"}]}, backup=True)
    assert "changes" not in site.undo("provider")


def test_text_of_the_database_stays_in_its_line(site: Networks) -> None:
    run(site, team("pay"))
    site.nb.ctl("lsp-set-options", "pay-1", r'requested-chassis="a\n+ workload b\u001b[2K"')
    lines = run(site, team("pay"), check=True)["changes"]
    assert [line.isprintable() for line in lines] == [True, True], "one for the workload, and one for its row"


def test_many_workloads_share_a_line(site: Networks) -> None:
    def network(stem: str, **keys: Any) -> dict[str, Any]:
        workloads = {f"{stem}-{n}": {"groups": ["db"], **keys} for n in range(1, 31) if n != 20}
        return team("pay", workloads=workloads)

    assert "+ 29 workloads vm-[1:19], vm-[21:30], subnet main, groups db" in run(site, network("vm"))["changes"]
    shared, *floating = run(site, network("vm", on_demand=True, floating_ip="auto"), check=True)["changes"]
    assert shared == "~ 29 workloads vm-[1:19], vm-[21:30]: on_demand true (was false)"
    assert [line.startswith("+ floating IP 192.0.2.") for line in floating] == [True] * 29
    site.nb.ctl(*" -- ".join(f"set Logical_Switch_Port vm-{number} tag_request=7" for number in range(1, 13)).split())
    assert run(site, network("vm"))["changes"] == ["~ 12 Logical_Switch_Port rows vm-[1:12]: tag_request unset (was 7)"]


@pytest.mark.generated
@pytest.mark.parametrize("seed", range(int(os.environ.get("NETWORK_SEEDS", "1"))))
@pytest.mark.nightly
def test_random_changes(site: Networks, seed: int) -> None:
    chance = random.Random(seed)
    network = network_changes.first_network("a")
    for step in range(network_changes.STEPS):
        renamed = network_changes.change(network, chance, f"a{step}")
        result = run(site, network)
        lines = result["changes"]
        assert bool(lines) is result["changed"]
        assert not any(map(ROW_LINE.match, lines)), lines
        for new, old in renamed.items():
            assert f"~ workload {new}: renamed from {old}; port {new} (was {old})" in lines
        if lines:
            assert_inverse(lines, lines_of_undo(site, "a"))


def test_lines_are_returned_without_a_diff(nb: Ovsdb, sb: Ovsdb) -> None:
    add_site(sb)
    task = {**Networks(nb, sb).remotes, **shop()}
    assert run_module("network", task, check=True, diff=False)["changes"]
    assert run_module("network", task, diff=False)["changes"]


def test_long_lists_show_what_differs(site: Networks) -> None:
    def network(last: str) -> dict[str, Any]:
        admins = {"name": "admins", "addresses": [*(f"198.19.0.{number}" for number in range(1, 12)), last]}
        return team("pay", document={"address_sets": [admins]})

    run(site, network("198.19.0.99"))
    (line,) = run(site, network("64.0.0.0/2"))["changes"]
    assert line == "~ Address_Set admins: addresses with 64.0.0.0/2, without 198.19.0.99"
