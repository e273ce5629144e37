# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rows that are valid alone, but change what others do, cause a warning when they are written."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.steps import Bench

FLOATING = {"type": "dnat_and_snat", "external_ip": "192.0.2.7", "logical_ip": "10.1.0.5"}
SNAT = {"type": "snat", "external_ip": "192.0.2.1", "logical_ip": "10.1.0.5"}
CHECKED = {"vips": {"10.9.0.1:80": "10.1.0.11:80"}, "health_checks": [{"vip": "10.9.0.1:80"}]}


def _warnings(bench: Bench, module: str, args: dict[str, Any]) -> list[str]:
    """Return the warnings of a change, which are the same in check mode. Accept those that stop it."""
    found = [bench.accepting(module, args, check=check) for check in (True, False)]
    assert found[0] == found[1]
    assert bench.module(module, args)["changed"] is False
    return found[0]


@pytest.mark.parametrize(
    ("other", "told"),
    [
        (SNAT, True),
        ({**SNAT, "logical_ip": "10.1.0.5/32"}, True),
        ({**FLOATING, "external_ip": "192.0.2.8"}, True),
        ({**SNAT, "logical_ip": "10.1.0.0/24"}, False),
        ({**SNAT, "logical_ip": "10.1.0.6"}, False),
        ({**SNAT, "router": "other"}, False),
        ({**SNAT, "allowed_ext_ips": "some"}, False),
        ({**FLOATING, "external_ip": "192.0.2.8", "type": "dnat"}, False),
    ],
)
def test_rules_for_the_source_of_one_host(bench: Bench, other: dict[str, Any], told: bool) -> None:
    bench.both("lr-add edge", "lr-add other")
    bench.module("address_set", {"name": "some", "addresses": ["192.0.2.0/24"]})
    assert not _warnings(bench, "nat", {"router": "edge", **FLOATING})
    found = _warnings(bench, "nat", {"router": "edge", **other})
    assert [("192.0.2.7" in text and other["external_ip"] in text and "either" in text) for text in found] == [
        True
    ] * told


def test_rules_for_several_gateways(bench: Bench) -> None:
    """A rule without gateway_port belongs to the gateway port with the network of its external address."""
    ports = [
        {
            "name": name,
            "mac": f"02:00:00:00:00:0{number}",
            "networks": [f"{network}.1/24"],
            "gateway_chassis": [{"chassis_name": "gw1", "priority": 1}],
        }
        for number, (name, network) in enumerate({"one": "192.0.2", "other": "198.51.100"}.items())
    ]
    bench.module("topology", {"document": {"logical_routers": [{"name": "edge", "ports": ports}]}})
    assert not _warnings(bench, "nat", {"router": "edge", **FLOATING})
    assert not _warnings(bench, "nat", {"router": "edge", **FLOATING, "external_ip": "198.51.100.7"})
    (warning,) = _warnings(bench, "nat", {"router": "edge", **SNAT, "gateway_port": "one"})
    assert "snat 192.0.2.1 and dnat_and_snat 192.0.2.7 both" in warning


def test_port_groups_of_other_switches(bench: Bench) -> None:
    """OVN knows a port group only in the switches of its ports."""
    bench.both(
        "ls-add web",
        "lsp-add web web-1",
        "ls-add db",
        "lsp-add db db-1",
        "pg-add web web-1",
        "pg-add db db-1",
        "pg-add both web-1 db-1",
    )
    rule = {"direction": "to-lport", "priority": 7, "action": "allow"}
    told = 'port group db: has no port in switch "web", so OVN skips the whole rule'
    for owner in ({"switch": "web"}, {"port_group": "both"}):
        (warning,) = _warnings(bench, "acl", {**owner, **rule, "match": "outport == @both || outport == {@db, @both}"})
        assert warning.startswith(told)
        assert not _warnings(bench, "acl", {**owner, **rule, "match": "(outport == @db || outport == @db) && tcp"})
    document = {
        "logical_switches": [
            {
                "name": "web",
                "qos_rules": [{**rule, "action": {"dscp": 1}, "match": "outport == @web || outport == @db"}],
            }
        ]
    }
    (warning,) = _warnings(bench, "topology", {"document": document, "batch": 1})
    assert warning.startswith(told)


@pytest.mark.parametrize("last", ["balancer", "port"])
def test_source_of_health_checks(bench: Bench, last: str) -> None:
    """The order of the tasks does not matter, and the address can be in use in another switch."""
    bench.both("ls-add web", "ls-add other", "lsp-add web web-1")
    tasks: dict[str, tuple[str, dict[str, Any]]] = {
        "balancer": ("load_balancer", {"name": "www", **CHECKED, "ip_port_mappings": {"10.1.0.11": "web-1:10.1.0.2"}}),
        "port": (
            "logical_switch_port",
            {"switch": "web", "name": "client", "addresses": ["02:00:00:00:00:02 10.1.0.2/24"]},
        ),
    }
    assert not _warnings(
        bench, "logical_switch_port", {"switch": "other", "name": "same", "addresses": ["02:00:00:00:00:02 10.1.0.2"]}
    )
    (first,) = tasks.keys() - {last}
    assert not _warnings(bench, *tasks[first])
    (warning,) = _warnings(bench, *tasks[last])
    assert all(
        word in warning
        for word in ('switch "web": 10.1.0.2 is', 'port "web-1"', 'port "client"', "use an address that no port has")
    )


@pytest.mark.also_on_sid
def test_source_of_health_checks_of_a_router(bench: Bench) -> None:
    """Since OVN 26.03, a load balancer can use the address of a router that has it, too."""
    bench.both(
        "ls-add web",
        "lr-add edge",
        "lrp-add edge edge-web 02:00:00:00:00:01 10.1.0.1/24",
        "lsp-add web web-1",
        "lsp-add web web-edge",
    )
    bench.both(
        "lsp-set-type web-edge router",
        "lsp-set-addresses web-edge router",
        "lsp-set-options web-edge router-port=edge-web",
    )
    balancer = {**CHECKED, "ip_port_mappings": {"10.1.0.11": "web-1:10.1.0.1"}}
    assert len(_warnings(bench, "load_balancer", {"name": "www", **balancer})) == 1
    bench.module("load_balancer", {"name": "www", "state": "absent"})
    document = {
        "load_balancers": [{"name": "new", **balancer}],
        "logical_routers": [{"name": "edge", "load_balancer": ["new"]}],
    }
    assert len(_warnings(bench, "topology", {"document": document})) == (not bench.has("26.03"))


@pytest.mark.also_on_sid
def test_health_checks_of_ports(bench: Bench) -> None:
    bench.both("ls-add web")
    bench.module(
        "logical_switch_port", {"switch": "web", "name": "client", "addresses": ["02:00:00:00:00:02 10.1.0.2"]}
    )
    checks = [{"protocol": "icmp", "src_ip": "10.1.0.2", "address": "10.1.0.3"}]
    port = {"switch": "web", "name": "web-1", "addresses": ["02:00:00:00:00:03 10.1.0.3"], "health_checks": checks}
    if not bench.has("26.03"):
        bench.refused("logical_switch_port", port, "needs OVN 26.03")
    else:
        (warning,) = _warnings(bench, "logical_switch_port", port)
        assert "10.1.0.2 is the source of health checks" in warning
