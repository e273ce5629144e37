# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Definitions that are valid, but would not work beside the rows of others, or for ordinary guests."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.network_databases import (
    DUAL_UPLINK,
    UPLINK,
    Networks,
    add_gateways,
    add_site,
    team,
)
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_texts

WITHOUT_DNS = {key: value for key, value in UPLINK.items() if key != "dns"}


@pytest.fixture(name="site")
def _site(nb: Ovsdb, sb: Ovsdb) -> Networks:
    add_site(sb)
    return Networks(nb, sb)


@pytest.mark.parametrize(
    ("uplink", "subnet", "warning"),
    [
        (WITHOUT_DNS, {}, "uplink.dns: is not set"),
        (WITHOUT_DNS, {"dns": "10.1.0.53"}, ""),
        (WITHOUT_DNS, {"outside": "none"}, ""),
        ({**UPLINK, "dns": []}, {}, ""),
        (DUAL_UPLINK, {"cidr": "fd00:1::/64"}, "uplink.dns has no IPv6 server"),
    ],
)
def test_dns_servers(site: Networks, uplink: dict[str, Any], subnet: dict[str, Any], warning: str) -> None:
    site.apply(team("red", uplink=uplink, subnets={"main": {"cidr": "10.1.0.0/24", **subnet}}), warns=warning)


@pytest.mark.parametrize(("count", "warning"), [(28, ""), (29, "cannot resolve targets.red.internal")])
def test_size_of_dns_replies(site: Networks, count: int, warning: str) -> None:
    network = team("red", workloads={f"target-[1:{count}]": {"names": "targets"}})
    if warning:
        site.refused(network, warning)
    else:
        site.apply(network)


@pytest.mark.parametrize("written", ["gw2,gw1", "gw2, gw1", ["gw2,gw1"]])
def test_commas_separate_chassis(site: Networks, written: Any) -> None:
    assert site.apply(team("red", uplink={**UPLINK, "chassis": written}))["uplink"]["chassis"] == ["gw2", "gw1"]


@pytest.mark.parametrize(
    "command",
    [
        "lb-add other 192.0.2.11:443 10.1.0.2:443 -- lr-lb-add red other",
        "lb-add other 10.1.0.3:443 10.1.0.2:443 -- ls-lb-add red-main other",
        "lr-nat-add red dnat 192.0.2.11 10.1.0.2",
        "lr-route-add red 172.16.0.0/16 10.1.0.3",
    ],
)
def test_addresses_of_others_on_the_same_router(site: Networks, command: str) -> None:
    options = team(
        "red",
        uplink={**UPLINK, "addresses": "192.0.2.10-192.0.2.11", "address": "192.0.2.10"},
        subnets={"main": {"cidr": "10.1.0.0/24", "addresses": "10.1.0.2-10.1.0.3"}},
        workloads={"old": {"address": "10.1.0.2"}},
    )
    site.apply(options)
    options["workloads"]["new"] = {"floating_ip": "auto", "groups": []}
    site.apply(options, check=True)
    site.nb.ctl(*command.split())
    site.refused(options, "is full")


@pytest.mark.parametrize(
    "namesake",
    [
        {"name": "public", "subnets": {"100": {"cidr": "198.51.100.0/24", "physical": "storage", "vlan": 100}}},
        {"name": "public", "subnets": {"100": {"cidr": "198.51.100.0/24"}}},
        team("blue", uplink={**UPLINK, "network": "public-100"}),
    ],
)
def test_uplink_gets_its_own_switch_beside_a_namesake(site: Networks, namesake: dict[str, Any]) -> None:
    add_gateways(site.sb, "gw3", network="public-100")
    site.apply(namesake)
    for name in ("red", "green"):
        site.apply(team(name, uplink={**UPLINK, "vlan": 100}, only_own=True))
        assert "(uplink:public-100)" in site.nb.ctl("lsp-get-ls", f"{name}-uplink-router")
    assert not site.apply(namesake)["changed"]


def test_undo_does_not_report_rewritten_filters(site: Networks) -> None:
    options = team("red", workloads={}, backup=True)
    site.apply(options)
    site.apply({**options, "subnets": {**options["subnets"], "new": {"cidr": "10.2.0.0/24"}}})
    assert warning_texts(site.undo("red")) == []


def test_no_warning_about_the_acls_that_deny_dns(site: Networks) -> None:
    rules = [{"direction": "egress"}, {"direction": "egress", "action": "reject", "to": "10.0.0.0/8"}]
    site.apply(team("red", uplink={**UPLINK, "dns": []}, security_groups={"db": rules}))


@pytest.mark.parametrize("keys", [{"to": "internet"}, {"except": "192.168.0.0/16"}, {"protocol": "tcp", "ports": 443}])
def test_allow_rules_that_omit_the_dns_server(site: Networks, keys: dict[str, Any]) -> None:
    rules = [{"direction": "egress", **keys}]
    options = team(
        "red",
        uplink={**UPLINK, "dns": "192.168.1.1"},
        workloads={"job": {"groups": ["jobs"]}},
        security_groups={"jobs": rules},
    )
    site.apply(options, warns='add {direction: egress, protocol: udp, ports: [53], to: ["192.168.1.1"]}')

    rules.append({"direction": "egress", "protocol": "udp", "ports": [53], "to": ["192.168.1.1"]})
    site.apply(options)


@pytest.mark.parametrize(("port", "warning"), [(80, "which connects to tcp 8080"), (8080, "")])
def test_ingress_rule_for_a_translated_port(site: Networks, port: int, warning: str) -> None:
    options = team(
        "red",
        workloads={"web": {"groups": ["web"]}},
        security_groups={"web": [{"direction": "ingress", "protocol": "tcp", "ports": port}]},
        load_balancers={"www": {"port": 80, "to": {"group": "web", "port": 8080}}},
    )
    site.apply(options, warns=warning)


def test_waiting_peer_with_public_addresses(site: Networks) -> None:
    options = team("red", peers={"blue": {"cidr": "198.51.100.0/24"}})
    site.apply(options, warns="198.51.100.0/24 cannot reach this network through the uplink")


def test_waiting_peer_hides_the_dns_server(site: Networks) -> None:
    options = team("red", uplink={**UPLINK, "dns": "10.0.0.53"}, peers={"blue": {"cidr": "10.0.0.0/8"}})
    result = run_module("network", {**site.remotes, **options}, warnings=True)
    assert "has the DNS server 10.0.0.53" in str(warning_texts(result))


def test_egress_rule_for_the_backends_with_the_outer_port(site: Networks) -> None:
    options = team(
        "red",
        workloads={"web": {}, "job": {"groups": ["jobs"]}},
        security_groups={"jobs": [{"direction": "egress", "protocol": "tcp", "ports": 80, "to": {"workload": "web"}}]},
        load_balancers={"www": {"port": 80, "to": {"workloads": "web", "port": 8080}}},
    )
    site.apply(options, warns="ports: [8080]")
