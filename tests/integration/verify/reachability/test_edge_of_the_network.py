# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packets that leave OVN, return to their physical network, or end at a port that leads nowhere."""

from __future__ import annotations

from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.integration.verify.reachability.test_reachability_by_packets import (
    NEWEST,
    expect,
)
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

NETWORK = """
dhcp_relays: [{name: campus, servers: 192.0.2.67}]
static_mac_bindings: [{logical_port: r-loose, ip: 10.9.0.2, mac: "02:00:00:00:99:01"}]
logical_switches:
  - name: lab
    other_config: {dhcp_relay_port: lab-r}
    acls: [{direction: to-lport, priority: 1, match: tcp.dst == 22, action: drop}]
    ports:
      - {name: lab-r, type: router, addresses: [router], options: {router-port: r-lab}}
      - {name: vm, addresses: ["02:00:00:00:01:11 10.1.0.11"]}
      - {name: node, addresses: ["02:00:00:00:01:12 10.1.0.12"]}
      - {name: vip, type: virtual, options: {virtual-ip: 10.1.0.50, virtual-parents: node}}
  - name: public
    ports:
      - {name: world, type: localnet, addresses: [unknown], options: {network_name: public}}
      - {name: public-r, type: router, addresses: [router], options: {router-port: r-public}}
      - {name: public-s, type: router, addresses: [router], options: {router-port: s-public}}
logical_routers:
  - name: r
    ports:
      - {name: r-lab, mac: "02:00:00:00:01:01", networks: [10.1.0.1/24], dhcp_relay: campus}
      - {name: r-loose, mac: "02:00:00:00:09:01", networks: [10.9.0.1/24]}
      - {name: r-s, mac: "02:00:00:00:08:01", networks: [10.8.0.1/30], peer: s-r}
      - name: r-public
        mac: "02:00:00:00:02:01"
        networks: [192.0.2.1/24]
        gateway_chassis: [{chassis_name: gw1, priority: 1}]
    static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.254}]
    nat: [{type: snat, external_ip: 192.0.2.1, logical_ip: 10.1.0.12}]
  - name: s
    ports:
      - {name: s-r, mac: "02:00:00:00:08:02", networks: [10.8.0.2/30], peer: r-s}
      - {name: s-public, mac: "02:00:00:00:02:02", networks: [192.0.2.2/24]}
    static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.254}]
"""
VM = {"ports": ["vm"]}


@pytest.fixture(autouse=True)
def _install(monkeypatch: pytest.MonkeyPatch) -> None:
    install(NEWEST, monkeypatch)


def ask(module: str, options: dict[str, Any]) -> Result:
    """Ask about the network."""
    given = {"document": yaml.safe_load(NETWORK), "executable": ovn_trace(NEWEST), **options}
    return run_module(module, given, fails=None, warnings=True)


@pytest.mark.slow
def test_trace_that_connects_is_delivered() -> None:
    result = ask("trace_info", {"from": "node", "to": "203.0.113.9", "answer_by": "packets"})
    assert (result["connects"], result["summary"]) == (True, "node to 203.0.113.9: delivered to world")
    assert [nat["address"] for nat in result["nat"]] == ["192.0.2.1"]


@pytest.mark.slow
def test_dhcp_relay_reaches_a_physical_server() -> None:
    result = ask("trace_info", {"from": "vm", "protocol": "dhcp", "answer_by": "packets"})
    assert (result["verdict"], [output["port"] for output in result["delivered_to"]]) == ("delivered", ["world"])


@pytest.mark.slow
@pytest.mark.parametrize("answer_by", ["simulation", "packets"])
def test_dead_ends_and_returned_packets(answer_by: str) -> None:
    expectations = [
        expect("deny", VM, "10.9.0.2"),
        expect("deny", VM, "10.9.0.3"),
        {**expect("deny", VM, "vm", 22), "from": "internet"},
        {**expect("allow", VM, "10.1.0.11", 22), "from": "internet"},
        {**expect("deny", VM, "vm", 80), "from": "internet"},
    ]
    checks = ask("reachability", {"expectations": expectations, "answer_by": answer_by})["checks"]
    assert [check["verdict"] for check in checks] == [*["dropped"] * 4, "delivered"]
    assert all("the port r-loose has no peer" in check["summary"] for check in checks[:2])
    assert checks[-1]["delivered_to"] == ["vm"]


def test_unclaimed_virtual_port_leaves_other_answers() -> None:
    expectations = [expect("allow", VM, "vip"), expect("deny", {"ports": ["vip"]}, "vm"), expect("allow", VM, "node")]
    checks = ask("reachability", {"expectations": expectations, "answer_by": "simulation"})["checks"]
    assert [check["verdict"] for check in checks] == ["unknown", "unknown", "delivered"]
    assert "no parent of the virtual port vip" in checks[0]["summary"]
