# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An omission opens nothing: exposed workloads need `groups`, keys need values, and physical subnets need a range."""

from __future__ import annotations

import copy
import random
from collections.abc import Iterator
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.parse import read_network
from ansible_collections.northbound.ovn.tests.support.generators.definitions import random_definition
from ansible_collections.northbound.ovn.tests.support.network_databases import DUAL_UPLINK, shop, team

Options = dict[str, Any]
Path = tuple[Any, ...]
DUAL = ["10.1.0.0/24", "fd00:1::/64"]
VLAN = {"physical": "public", "vlan": 7}
PEER = {"peers": {"crm": {"cidr": "10.20.0.0/16"}}}


def network(subnet: Options, workload: Options, **keys: Any) -> Options:
    subnets = {"main": {"cidr": DUAL, **subnet}, "other": {"cidr": "10.2.0.0/24"}}
    workloads = {"vm": {"subnet": "main", **workload}}
    return team("red", **{"uplink": DUAL_UPLINK, "subnets": subnets, "workloads": workloads, **keys})


def with_nat(kind: str, inside: str) -> Options:
    rule = {"type": kind, "external_ip": "192.0.2.200", "logical_ip": inside}
    return {"document": {"logical_routers": [{"name": "red", "nat": [rule]}]}}


def error_of(definition: Options) -> InvalidValue:
    with pytest.raises(InvalidValue) as raised:
        read_network(definition)
    return raised.value


@pytest.mark.parametrize(
    ("subnet", "workload", "keys", "reason"),
    [
        ({}, {"floating_ip": "auto"}, {}, "floating IP"),
        ({"outside": "none"}, {"floating_ip": "2001:db8::20"}, {}, "floating IP"),
        ({"outside": "routed"}, {}, {}, "routed subnet main"),
        ({"outside": {"ipv6": "routed"}}, {}, {}, "routed subnet main"),
        ({**VLAN, "addresses": DUAL}, {}, {}, "physical subnet main"),
        ({**VLAN, "addresses": DUAL, "isolated": True}, {}, {}, "physical subnet main"),
        ({"outside": "none"}, {}, PEER, "subnet main, shared with the peer crm"),
        ({}, {"address": "10.1.0.5"}, with_nat("dnat", "10.1.0.5"), "NAT rule in document"),
        ({}, {"port_security": "10.1.0.9/32"}, with_nat("dnat_and_snat", "10.1.0.9"), "NAT rule in document"),
    ],
)
def test_exposed_workload_needs_groups(subnet: Options, workload: Options, keys: Options, reason: str) -> None:
    error = error_of(network(subnet, workload, **keys))
    assert error.option == "workloads.vm.groups"
    assert all(words in error.message for words in (f"vm ({reason})", "groups: [NAME]", "groups: []"))
    for groups in ([], ["db"]):
        read_network(network({**subnet, "groups": groups}, workload, **keys))
        read_network(network(subnet, {**workload, "groups": groups}, **keys))


@pytest.mark.parametrize(
    "definition",
    [
        network({}, {"floating_ip": False, "forward": {2222: 22}, "routes": "172.16.0.0/16"}),
        network({}, {}, load_balancers={"www": {"port": 80, "to": {"workloads": "vm"}}}),
        network({"outside": "routed"}, {}, uplink={}),
        network({"cidr": "10.1.0.0/24", "outside": {"ipv6": "routed"}}, {}),
        network({"isolated": True}, {}, **PEER),
        network({"cidr": "fd00:1::/64"}, {}, **PEER),
        network({}, {}, peers={"crm": {"cidr": "10.20.0.0/16", "subnets": "other"}}),
        network({}, {"address": "10.1.0.5"}, **with_nat("snat", "10.1.0.5")),
    ],
)
def test_other_workloads_need_no_groups(definition: Options) -> None:
    read_network(definition)


def test_one_short_message_for_many_workloads() -> None:
    workloads = {f"vm-{number}": {"floating_ip": "auto"} for number in range(1000)}
    message = error_of(team("red", workloads=workloads)).message
    assert "and 995 more" in message
    assert len(message) < 450


def places(value: Any, above: Path = ()) -> Iterator[Path]:
    """Return the path of each key and list entry."""
    if isinstance(value, list):
        value = dict(enumerate(value))
    if isinstance(value, dict):
        for key, inner in value.items():
            yield (*above, key)
            yield from places(inner, (*above, key))


def replaced(definition: Options, path: Path, value: Any) -> Options:
    definition = entry = copy.deepcopy(definition)
    for key in path[:-1]:
        entry = entry[key]
    entry[path[-1]] = value
    return definition


@pytest.mark.parametrize("blank", [None, "", " "])
@pytest.mark.parametrize("seed", range(3))
def test_each_key_and_entry_needs_a_value(seed: int, blank: str | None) -> None:
    definition = random_definition(random.Random(seed))
    definition["security_groups"] = {group: [] for group in definition["security_groups"]}
    for path in places(definition):
        is_bare_workload = path[0] == "workloads" and len(path) == 2
        if is_bare_workload or (path, blank) == (("port_prefix",), ""):
            continue
        error = error_of(replaced(definition, path, blank))
        assert (error.option or "").startswith(path[0]), (path, error.message)


@pytest.mark.parametrize(
    ("definition", "option"),
    [
        (network({"outside": {}}, {}), "subnets.main.outside"),
        (network({"outside": {"ipv6": None}}, {}), "subnets.main.outside.ipv6"),
        (network({}, {"forward": {2222: []}}), "workloads.vm.forward.2222"),
        (
            shop(load_balancers={"www": {"port": 80, "to": {"group": "web", "port": []}}}),
            "load_balancers.www.to.port",
        ),
        (shop(addresses={"floating_ips": {"web-1": None}}), "addresses.floating_ips.web-1"),
        (shop(document={"logical_switches": [{"name": "a", "acls": None}]}), "document.logical_switches[0].acls"),
    ],
)
def test_other_empty_values(definition: Options, option: str) -> None:
    assert error_of(definition).option == option


def test_empty_values_with_one_harmless_meaning() -> None:
    definition = yaml.safe_load("""
        name: red
        port_prefix: ""
        addresses:
        subnets: {main: {cidr: 10.1.0.0/24}}
        workloads: {vm: }
        document: {logical_routers: [{name: red, options: {dynamic_neigh_routers: null}}]}
    """)
    assert read_network(definition).workloads["vm"].port == "vm"


@pytest.mark.parametrize("segment", [VLAN, {"physical": "public"}])
def test_physical_subnet_needs_a_range_for_each_chosen_address(segment: Options) -> None:
    subnet = {**segment, "groups": []}
    ipv4 = {"addresses": "10.1.0.10-10.1.0.19"}
    assert "free range of 10.1.0.0/24" in error_of(network(subnet, {"address": "fd00:1::5"})).message
    assert "free range of fd00:1::/64" in error_of(network({**subnet, **ipv4}, {})).message
    read_network(network({**subnet, **ipv4}, {"address": "fd00:1::5"}))
    read_network(network(subnet, {"address": ["10.1.0.5", "fd00:1::5"]}))


def test_port_security_is_a_set_of_addresses() -> None:
    written = ["FD00:1:0::9/128", "2001:db8::/32", "10.1.0.9/32", "10.1.0.9", "10.1.0.8/24", "10.1.0.0/255.255.255.252"]
    workload = read_network(network({}, {"port_security": written})).workloads["vm"]
    assert workload.permitted == ["10.1.0.0/30", "10.1.0.8", "10.1.0.9", "2001:db8::/32", "fd00:1::9"]
    assert workload.shared_addresses == ["10.1.0.8", "10.1.0.9", "fd00:1::9"]
