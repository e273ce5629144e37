# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options for rules, routes, peers, copies and DHCP: what they mean, and which mistakes they refuse."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.allocation.allocate import (
    AssignedAddresses,
    choose,
)
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.checks.rules import rule_warnings
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.parse import read_network
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.generate.dns import records
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.generate.rule_addresses import (
    RuleAddresses,
)
from ansible_collections.northbound.ovn.tests.support.network_databases import shop

EGRESS = {"direction": "egress"}
CRM = {"crm": {"cidr": "10.20.0.0/16"}}
DUAL = {"web": {"cidr": ["10.1.0.0/24", "fd00:1::/64"]}}


def with_rule(*more_rules: dict[str, Any], **keys: Any) -> dict[str, Any]:
    """Return a network with a peer, whose group web has an egress rule with these keys."""
    rule = {**EGRESS, **{key.removesuffix("_"): value for key, value in keys.items()}}
    return shop(security_groups={"web": [rule, *more_rules]}, peers=CRM)


def with_workload(name: str = "x", **keys: Any) -> dict[str, Any]:
    return shop(workloads={name: {"subnet": "web", "groups": [], **keys}}, peers=CRM)


def with_subnet(**keys: Any) -> dict[str, Any]:
    return shop(subnets={"x": {"cidr": "10.3.0.0/24", **keys}})


def with_peer(**keys: Any) -> dict[str, Any]:
    subnets = {"alone": {"cidr": "10.3.0.0/24", "isolated": True}}
    return shop(subnets=subnets, peers={"lab": {"cidr": "10.30.0.0/16"}, "crm": {**CRM["crm"], **keys}})


RULE = "security_groups.web[0]"
WRONG = [
    (with_rule(action="deny"), f"{RULE}.action", "must be one of allow, drop, reject"),
    (with_rule(action=None), f"{RULE}.action", "has no value"),
    (with_rule(actoin="drop"), RULE, "is not one of action,"),
    (with_rule(action="drop", stateful=False), f"{RULE}.stateful", "has no effect"),
    (with_rule(action="drop", to=[]), f"{RULE}.to", "must not be empty"),
    (with_rule(action="drop", from_="internet"), f"{RULE}.from", "has to instead"),
    (with_rule(action="drop", to={"group": "crm/pg"}), f"{RULE}.to", "others decide those of a group of crm"),
    (with_rule(action="drop", to={"address_set": "bad"}), f"{RULE}.to", "the address set 'bad'"),
    (with_rule(except_={"group": "crm/pg"}), f"{RULE}.except", "others decide"),
    (with_rule(except_="db-1"), f"{RULE}.except", "write {workload: db-1}"),
    (with_rule(to={"workload": "db-2"}), f"{RULE}.to", "did you mean db-1?"),
    (with_rule(to={"workload": None}), f"{RULE}.to", "workload has no value"),
    (with_rule(to={"internet": False}), f"{RULE}.to", "must be true"),
    (with_rule(to={"group": "erp/pg"}), f"{RULE}.to", "'erp' is not in peers"),
    (shop(unmatched={"action": "accept"}), "unmatched.action", "drop, reject"),
    (shop(unmatched={"rate": 0}), "unmatched.rate", "must be between"),
    (shop(port_prefix="red/"), "port_prefix", "cannot begin a name"),
    (shop(port_prefix=None), "port_prefix", "has no value"),
    (with_workload("web-[1:3]"), "workloads.web-[1:3]", "web-1 is also in workloads.web-1"),
    (with_workload("x-[1:3]", address="10.1.0.5"), "workloads.x-[1:3].address", "the same value"),
    (with_workload("x-[1:3]", floating_ip="192.0.2.50"), "workloads.x-[1:3].floating_ip", "the same value"),
    (with_workload("x-[1:3]", group=["web"]), "workloads.x-[1:3].group", "did you mean groups?"),
    (with_workload(names=["*.apps"]), "workloads.x.names", "wildcard"),
    (with_workload(names=["Website"]), "workloads.x.names", "is the name of load_balancers.website"),
    (with_workload(routes="0.0.0.0/0"), "workloads.x.routes", "default route"),
    (with_workload(routes="172.16.0.1/16"), "workloads.x.routes", "write 172.16.0.0/16"),
    (with_workload(routes="fd00:9::/64"), "workloads.x.routes", "needs IPv6 in subnets.web"),
    (with_workload(routes="10.2.0.128/25"), "workloads.x.routes", "overlaps 10.2.0.0/24 of subnets.db"),
    (with_workload(routes="10.2.0.0/16"), "workloads.x.routes", "overlaps 10.2.0.0/24 of subnets.db"),
    (with_workload(routes="192.0.2.0/28"), "workloads.x.routes", "of uplink"),
    (with_workload(routes="10.20.0.0/16"), "peers.crm.cidr", "of workloads.x.routes"),
    (with_subnet(groups=["admins"]), "subnets.x.groups", "is not in security_groups"),
    (with_subnet(dhcp="relay"), "subnets.x.dhcp", "must be false, or a dictionary"),
    (with_subnet(dhcp={"lease": 600}), "subnets.x.dhcp.lease", "did you mean lease_time?"),
    (with_subnet(dhcp={"router": "10.3.0.9"}), "subnets.x.dhcp.router", "gateway of the subnet"),
    (with_subnet(dhcp={"bootfile_name": 'a", mtu="1'}), "subnets.x.dhcp.bootfile_name", "without quotes"),
    (with_subnet(cidr="fd00:3::/64", dhcp={"lease_time": 600}), "subnets.x.dhcp.lease_time", "only to IPv4"),
    (
        shop(load_balancers={"x": {"port": 80, "address": [], "to": {"group": "web"}}}),
        "load_balancers.x.address",
        "must not be empty",
    ),
    (shop(peers={"shop": CRM["crm"]}), "peers.shop", "is the name of this network"),
    (shop(peers={"crm": {}}), "peers.crm.cidr", "is required"),
    (with_peer(cidr="10.1.0.0/24"), "peers.crm.cidr", "overlaps 10.1.0.0/24 of subnets.web"),
    (with_peer(cidr="10.30.0.0/16"), "peers.lab.cidr", "of peers.crm.cidr"),
    (with_peer(cidr="fd00:20::/48"), "peers.crm.cidr", "needs IPv6"),
    (with_peer(subnets=None), "peers.crm.subnets", "has no value"),
    (with_peer(subnets=[]), "peers.crm.subnets", "must not be empty"),
    (with_peer(subnets=["data"]), "peers.crm.subnets", "is not in subnets of this network"),
    (with_peer(subnets=["alone"]), "peers.crm.subnets", "is isolated"),
]


@pytest.mark.parametrize(("options", "option", "words"), WRONG, ids=[option for _options, option, _words in WRONG])
def test_mistakes(options: dict[str, Any], option: str, words: str) -> None:
    with pytest.raises(InvalidValue) as raised:
        read_network(options)
    assert raised.value.option == option, raised.value.message
    assert words in raised.value.message


def test_group_of_a_peer_with_an_exception() -> None:
    network = read_network(with_rule(to={"group": "crm/pg"}, except_="10.20.0.5"))
    assert network.rules["web"][0].peer_groups


def resolved(options: dict[str, Any]) -> tuple[Any, Any]:
    network = read_network(options)
    return network, choose(network, AssignedAddresses(), lambda _space: {})


def test_copies_and_groups_of_a_subnet() -> None:
    workloads = {"job-[1:2]": {"subnet": "x", "groups": "web"}, "own": {"subnet": "x", "port": "kept"}}
    network = read_network({**with_subnet(groups="db"), "port_prefix": "red-", "workloads": workloads})
    assert [(workload.name, workload.port, workload.groups) for workload in network.workloads.values()] == [
        ("job-1", "red-job-1", ["db", "web"]),
        ("job-2", "red-job-2", ["db", "web"]),
        ("own", "kept", ["db"]),
    ]
    assert [backend.name for backend in network.balancers[0].backends] == ["job-1", "job-2"]


def test_a_range_has_the_addresses_of_single_entries() -> None:
    single = shop(workloads={f"x-{number}": {"subnet": "web"} for number in (1, 2, 3)})
    assert resolved(with_workload("x-[1:3]"))[1] == resolved(single)[1]


def test_further_names() -> None:
    network, choices = resolved(with_workload("x-[1:2]", names=["Pool", "repo.example.com."]))
    answers = records(network, choices)
    both = [*choices.addresses["workloads", "x-1"], *choices.addresses["workloads", "x-2"]]
    for name in ("pool", "pool.shop.internal", "repo.example.com"):
        assert answers[name].split()[:2] == both
    assert "repo.example.com.shop.internal" not in answers


def test_internet_is_what_is_public_and_not_behind_the_router() -> None:
    options = with_workload(routes="203.0.113.0/25")
    options["subnets"]["public"] = {"cidr": "2001:db8:1::/64"}
    internet = RuleAddresses(*resolved(options)).internet
    public = ["8.8.8.8", "192.0.2.254", "203.0.113.200", "2001:db8:2::1"]
    others = [
        "10.9.0.1",
        "100.64.0.1",
        "169.254.169.254",
        "172.31.0.1",
        "192.168.1.1",
        "224.0.0.1",
        "fd00::1",
        "fe80::1",
    ]
    assert [*filter(internet.has, [*public, *others, "203.0.113.5", "2001:db8:1::5"])] == public


@pytest.mark.parametrize(
    ("keys", "named"),
    [
        ({"to": "internet"}, {"8.8.8.8"}),
        ({"to": {"workload": "x"}}, {"10.2.0.9"}),
        ({"to": {"workload": "x"}, "action": "drop"}, {"10.2.0.9", "10.2.0.99", "172.16.0.1"}),
        ({"except": {"subnet": "db"}}, {"8.8.8.8", "192.0.2.10", "172.16.0.1"}),
        ({"direction": "ingress", "except": {"workload": "x"}}, {"8.8.8.8", "192.0.2.10"}),
        ({"direction": "ingress", "except": {"subnet": "db"}}, {"8.8.8.8", "172.16.0.1"}),
        (
            {"direction": "ingress", "except": {"workload": "x"}, "action": "drop"},
            {"8.8.8.8", "10.2.0.99", "172.16.0.1", "192.0.2.10"},
        ),
    ],
)
def test_addresses_of_a_workload(keys: dict[str, Any], named: set[str]) -> None:
    """It has an own, a shared, a routed and a floating address. Its neighbor db-1 appears with that of the router."""
    workload = {"subnet": "db", "address": "10.2.0.9", "floating_ip": "192.0.2.20", "groups": []}
    workload.update(port_security="10.2.0.99", routes="172.16.0.0/16")
    options = shop(
        uplink={"address": "192.0.2.10"}, workloads={"x": workload}, security_groups={"web": [{**EGRESS, **keys}]}
    )
    network, choices = resolved(options)
    addresses = RuleAddresses(network, choices).named_by(network.rules["web"][0])
    probes = ["8.8.8.8", "10.2.0.9", "10.2.0.99", "172.16.0.1", "192.0.2.20", "192.0.2.10"]
    assert {*filter(addresses.has, probes)} == named


@pytest.mark.parametrize(
    ("options", "words"),
    [
        (with_rule(EGRESS, action="drop", to="10.0.0.0/8"), None),
        (with_rule(EGRESS, action="drop", to="192.0.2.0/24"), "also refuses the DNS server 192.0.2.53"),
        (with_rule(EGRESS, action="drop", to="192.0.2.0/24", except_="192.0.2.53"), None),
        (with_rule(EGRESS, action="drop", to="192.0.2.0/24", protocol="tcp"), None),
        (with_rule(action="drop", to="10.0.0.0/8"), "the groups of web-1 only drop or reject"),
        (
            {"name": "a", "subnets": DUAL, "workloads": {"x": {}}, "unmatched": {"log": True}},
            "unmatched: has no effect",
        ),
    ],
)
def test_warnings_about_rules(options: dict[str, Any], words: str | None) -> None:
    warnings = [*rule_warnings(*resolved(options))]
    assert [words in warning.text for warning in warnings] == ([True] if words else []), warnings
