# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Edits of a stored network: a deleted `groups` key opens nothing, and another spelling changes nothing."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb

Options = dict[str, Any]
GROUPS = {
    "all": [{"direction": "ingress"}],
    "db": [{"direction": "ingress", "protocol": "tcp", "ports": [22], "from": "203.0.113.0/24"}],
    "no-telnet": [{"direction": "ingress", "action": "drop", "protocol": "tcp", "ports": [23]}],
}
FLOATING = {"floating_ip": "auto"}


@pytest.fixture(name="site")
def _site(nb: Ovsdb, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(nb, sb)


def network(subnet: Options, workloads: Options, **keys: Any) -> Options:
    subnets = {"main": {"cidr": "10.1.0.0/24", **subnet}}
    return team("red", subnets=subnets, workloads=workloads, security_groups=GROUPS, **keys)


@pytest.mark.parametrize(
    ("subnet", "workload", "group", "keys"),
    [
        ({"groups": []}, FLOATING, "db", {}),
        ({"groups": [], "outside": "routed"}, {}, "db", {}),
        ({"groups": ["all"]}, FLOATING, "no-telnet", {}),
        ({}, {"forward": {2222: 22}}, "db", {}),
        ({}, {}, "db", {"load_balancers": {"ssh": {"port": 22, "to": {"workloads": "vm"}}}}),
        ({}, {}, "db", {}),
    ],
)
def test_deleted_groups_key(site: Networks, subnet: Options, workload: Options, group: str, keys: Options) -> None:
    site.apply(network(subnet, {"vm": {**workload, "groups": [group]}}, **keys))
    site.refused(network(subnet, {"vm": workload}, **keys), "groups_omitted", f"would leave {group}", "groups: []")
    assert site.apply(network(subnet, {"vm": {**workload, "groups": []}}, **keys))["changed"]


@pytest.mark.parametrize(
    ("of_guest", "of_others"),
    [
        ([{"direction": "egress", "to": "10.9.0.0/24", "action": "drop"}], []),
        ([], [{"direction": "ingress", "from": {"group": "guest"}, "action": "drop"}]),
    ],
)
def test_deleted_group_of_a_deny_rule(site: Networks, of_guest: list[Options], of_others: list[Options]) -> None:
    rules = {"guest": of_guest, "open": [{"direction": "ingress"}, {"direction": "egress"}, *of_others]}

    def with_guest(guest: Options) -> Options:
        return {**network({"groups": ["open"]}, {"vm": guest, "other": {}}), "security_groups": rules}

    site.apply(with_guest({"groups": ["guest"]}))
    site.refused(with_guest({}), "groups_omitted", "would leave guest")


def test_load_balancer_in_a_routed_subnet(site: Networks) -> None:
    def with_backend(**keys: Any) -> Options:
        subnets = {"edge": {"cidr": "10.1.0.0/24", "outside": "routed"}, "data": {"cidr": "10.2.0.0/24"}}
        balancers = {"sql": {"port": 5432, "subnet": "edge", "to": {"workloads": "db"}}}
        return team("red", subnets=subnets, workloads={"db": {"subnet": "data", **keys}}, load_balancers=balancers)

    site.refused(with_backend(), "workloads.db.groups", "db (load balancer sql in routed subnet edge)")
    assert site.apply(with_backend(groups=[]))["changed"]


def test_renamed_workload_without_its_groups(site: Networks) -> None:
    site.apply(network({"groups": []}, {"vm": {**FLOATING, "groups": ["db"]}}))
    for earlier in ({"was": "vm"}, {"port": "vm"}):
        site.refused(network({"groups": []}, {"sql": {**FLOATING, **earlier}}), "groups_omitted")


def test_edits_that_need_no_confirmation(site: Networks) -> None:
    site.apply(network({"groups": ["all"]}, {"a": {**FLOATING, "groups": ["db"]}, "b": FLOATING}))
    site.apply(network({"groups": ["all"]}, {"a": FLOATING, "b": FLOATING}))
    site.apply(network({"groups": []}, {"a": FLOATING, "b": FLOATING, "inside": {}}))


def test_stored_port_security_in_another_spelling(site: Networks) -> None:
    def sharing(*addresses: str) -> Options:
        return network({}, {"vm": {"mac": "02:00:00:00:00:05", "address": "10.1.0.5", "port_security": [*addresses]}})

    site.apply(sharing("10.1.0.100", "10.1.0.101"))
    assert not site.apply(sharing("10.1.0.101/32", "10.1.0.100/24", "10.1.0.101"))["changed"]

    # Earlier releases stored the list as it was written.
    site.nb.ctl("lsp-set-port-security", "vm", "02:00:00:00:00:05 10.1.0.5 10.1.0.101/32 10.1.0.100 10.1.0.100")
    assert not site.apply(sharing("10.1.0.100", "10.1.0.101"))["changed"]
    assert site.apply(sharing("10.1.0.101"))["changed"]
    assert site.nb.ctl("lsp-get-port-security", "vm").strip() == "02:00:00:00:00:05 10.1.0.5 10.1.0.101"


def test_range_must_contain_the_addresses_in_a_vlan(site: Networks) -> None:
    def vlan(*addresses: str) -> Options:
        return network({"physical": "public", "vlan": 7, "groups": [], "addresses": [*addresses]}, {"vm": {}})

    before = site.apply(vlan("10.1.0.207"))
    site.refused(vlan("10.1.0.10-10.1.0.19"), "10.1.0.207 would change", "add the address to subnets.main.addresses")
    for addresses in (["10.1.0.0/24"], ["10.1.0.10-10.1.0.19", "10.1.0.207"]):
        after = site.apply(vlan(*addresses))
        assert (after["changed"], after["addresses"]) == (False, before["addresses"])
