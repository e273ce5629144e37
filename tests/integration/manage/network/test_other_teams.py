# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A network does not take what another owner depends on."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import UPLINK, Networks, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_codes

OTHER_ROUTER = {**UPLINK, "gateway": "192.0.2.1/24"}
WITH_RANGE = {**UPLINK, "addresses": ["192.0.2.10-192.0.2.99", "198.51.100.0/24"]}


def in_vlan(name: str, workloads: dict[str, Any], **keys: Any) -> dict[str, Any]:
    subnet = {"cidr": "10.7.0.0/28", "physical": "public", "vlan": 7, "addresses": "10.7.0.0/28", "groups": [], **keys}
    return {"name": name, "subnets": {"lan": subnet}, "workloads": workloads}


def routed(name: str, cidr: str) -> dict[str, Any]:
    return team(name, subnets={"main": {"cidr": cidr, "outside": "routed"}})


OFFICE = in_vlan("red", {}, gateway="10.7.0.14", dhcp={"server": "10.7.0.2"})
ON_TAKEN_ADDRESS = team("blue", uplink=OTHER_ROUTER, workloads={"blue-1": {"floating_ip": "192.0.2.254", "groups": []}})
IN_ROUTED_RANGE = team("blue", uplink=WITH_RANGE, workloads={"blue-1": {"floating_ip": "198.51.100.9", "groups": []}})


@pytest.fixture(name="site")
def _site(nb: Ovsdb, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(nb, sb)


def apply(site: Networks, definition: dict[str, Any], **options: Any) -> dict[str, Any]:
    return run_module("network", {**site.remotes, **definition}, warnings=True, **options)


@pytest.mark.parametrize(
    ("first", "second", "words"),
    [
        (team("red"), ON_TAKEN_ADDRESS, "192.0.2.254, which belongs to a next hop of red"),
        (OFFICE, in_vlan("blue", {"blue-1": {"address": "10.7.0.14"}}), "a gateway of red"),
        (OFFICE, in_vlan("blue", {"blue-1": {"address": "10.7.0.2"}}), "a DHCP server of red"),
        (OFFICE, in_vlan("blue", {"blue-1": {"port_security": ["10.7.0.2"]}}), "a DHCP server of red"),
        (routed("red", "198.51.100.0/28"), IN_ROUTED_RANGE, "the routed subnet 198.51.100.0/28 of red"),
        (IN_ROUTED_RANGE, routed("red", "198.51.100.0/28"), "includes 198.51.100.9"),
        (routed("red", "10.5.0.0/16"), routed("blue", "10.5.1.0/24"), "the routed subnet 10.5.0.0/16 of red"),
    ],
    ids=["next hop", "gateway", "DHCP server", "shared address", "in a prefix", "around an address", "two prefixes"],
)
def test_pinned_address(site: Networks, first: dict[str, Any], second: dict[str, Any], words: str) -> None:
    apply(site, first)
    site.refused(second, words, "set only_own to false")
    if second is ON_TAKEN_ADDRESS:
        assert warning_codes(apply(site, {**second, "only_own": False}, fails="stopped")) == ["duplicate_address"]
    accepting = {**second, "only_own": False, "accept_warnings": ["duplicate_address"]}
    assert "address_of_other_owner" in warning_codes(apply(site, accepting))
    assert not apply(site, second)["changed"]


@pytest.mark.parametrize("outside", ["nat", "none"])
def test_subnet_that_becomes_routed(site: Networks, outside: str) -> None:
    site.apply(routed("red", "10.1.0.0/24"))
    site.apply(team("blue", subnets={"main": {"cidr": "10.1.0.0/24", "outside": outside}}, only_own=True))
    site.refused({**routed("blue", "10.1.0.0/24"), "only_own": True}, "the routed subnet 10.1.0.0/24 of red")


def test_chosen_addresses(site: Networks) -> None:
    apply(site, OFFICE)
    chosen = apply(site, in_vlan("blue", {"blue-[1:11]": {}}))["addresses"]["workloads"]
    assert {address for _mac, address in chosen.values()} == {f"10.7.0.{last}" for last in range(3, 14)}

    apply(site, routed("green", "198.51.100.0/25"))
    uplink = {**UPLINK, "addresses": "198.51.100.0-198.51.100.128", "address": "192.0.2.7"}
    result = apply(site, team("grey", uplink=uplink, workloads={"grey-1": {"floating_ip": "auto", "groups": []}}))
    assert result["addresses"]["floating_ips"] == {"grey-1": ["198.51.100.128"]}


def test_undo(site: Networks, directory: Path) -> None:
    runs = RepositoryRuns(site.nb, site.sb, directory)
    for network in (ON_TAKEN_ADDRESS, team("blue", uplink=OTHER_ROUTER), team("red")):
        runs.commit(network)
        runs.apply()
    runs.undo("blue", fails="a next hop of red")
    runs.undo("blue", only_own=False)


def in_switch(**port: Any) -> dict[str, Any]:
    return {"logical_switches": [{"name": "blue-main", "ports": [{"name": "blue-x", **port}]}]}


@pytest.mark.parametrize(
    "document",
    [
        in_switch(type="router", options={"router-port": "red-to-main"}),
        in_switch(parent_name="red-1", tag_request=5),
        {"static_mac_bindings": [{"logical_port": "red-to-uplink", "ip": "192.0.2.254", "mac": "02:00:00:00:00:09"}]},
        {
            "logical_routers": [
                {
                    "name": "blue",
                    "ports": [
                        {
                            "name": "blue-x",
                            "mac": "02:00:00:00:00:08",
                            "networks": ["10.2.0.9/24"],
                            "peer": "red-to-main",
                        }
                    ],
                }
            ]
        },
    ],
    ids=["router-port", "parent_name", "logical_port", "peer"],
)
def test_port_in_a_string(site: Networks, document: dict[str, Any]) -> None:
    site.apply(team("red", subnets={"main": {"cidr": "10.2.0.0/24"}}))
    site.refused(team("blue", document=document), "names the port red-", "of red")
    assert "changes_other_owner" in warning_codes(apply(site, team("blue", document=document, only_own=False)))
