# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A network on two chassis: a host outside sends to the database with the address of the web server."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.notices import Notices
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.security_groups import port_groups
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.checks.spoofing import spoofing_warnings
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.nodes import Problems, nodes
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.traffic.fabric import WORLD, Fabric

OUTSIDE = {"source": "192.0.2.254", "source_mac": "02:00:00:00:03:fe"}
FALSE = {
    **OUTSIDE,
    "source": "10.1.0.11",
    "from": "public-net",
    "to": "db-1",
    "protocol": "tcp",
    "destination_port": 5432,
}
NETWORK = """
logical_switches:
  - name: web
    ports:
      - {name: web-1, addresses: ["02:00:00:00:01:11 10.1.0.11"]}
      - {name: web-edge, type: router, addresses: [router], options: {router-port: edge-web}}
  - name: db
    ports:
      - {name: db-1, addresses: ["02:00:00:00:02:11 10.2.0.11"]}
      - {name: db-edge, type: router, addresses: [router], options: {router-port: edge-db}}
  - name: public
    ports:
      - {name: public-net, type: localnet, addresses: [unknown], options: {network_name: public}}
      - {name: public-edge, type: router, addresses: [router], options: {router-port: edge-public}}
logical_routers:
  - name: edge
    ports:
      - {name: edge-web, mac: "02:00:00:00:01:01", networks: [10.1.0.1/24]}
      - {name: edge-db, mac: "02:00:00:00:02:01", networks: [10.2.0.1/24]}
      - name: edge-public
        mac: "02:00:00:00:03:01"
        networks: [192.0.2.1/24]
        gateway_chassis: [{chassis_name: h1, priority: 10}]
    nat:
      - {type: dnat_and_snat, external_ip: 192.0.2.20, logical_ip: 10.1.0.11}
    policies:  # a host outside must not send with the address of a workload
      - {priority: 1000, match: 'inport == "edge-public" && ip4.src == {10.1.0.0/24, 10.2.0.0/24}', action: drop}
"""
GROUPS = """
web:
  ports: [web-1]
  rules:
    - {direction: ingress, protocol: tcp, ports: [80]}
    - {direction: egress, protocol: tcp, ports: [5432], to: {group: db}}
db:
  ports: [db-1]
  rules:
    - {direction: ingress, protocol: tcp, ports: [5432], from: {group: web}}
"""


def _shop(guarded: bool) -> dict[str, Any]:
    """Return the network with its security groups."""
    document: dict[str, Any] = yaml.safe_load(NETWORK)
    if not guarded:
        del document["logical_routers"][0]["policies"]
    return {**document, "port_groups": port_groups(yaml.safe_load(GROUPS), "sg", Notices())}


@pytest.mark.slow
@pytest.mark.parametrize("guarded", [True, False])
def test_packet_with_the_address_of_a_workload(directory: Path, guarded: bool) -> None:
    plan = {
        "chassis": ["h1", "h2"],
        "physical_network": "public",
        "places": {"h1": ["web-1"], "h2": ["db-1"]},
        "behind": {"public-net": [WORLD, None]},
        "outside": [{**OUTSIDE, "to": "192.0.2.1"}],
        "claims": {},
        "mirrors": [],
        "later": [],
        "document": _shop(guarded),
    }
    fabric = Fabric(directory, max(suites()), plan)
    try:
        _result, _said, shown = fabric.ask(FALSE)
        assert {port for port, _what in shown} == (set() if guarded else {"db-1"})
        _result, _said, shown = fabric.ask({"from": "web-1", "to": "db-1", "protocol": "tcp", "destination_port": 5432})
        assert {port for port, _what in shown} == {"db-1"}
    finally:
        fabric.stop()


def test_warning() -> None:
    """It contains the policy that the network needs."""
    assert [*spoofing_warnings(nodes(_shop(guarded=True), Problems()))] == []
    (warning,) = spoofing_warnings(nodes(_shop(guarded=False), Problems()))
    assert warning.text.startswith("logical_routers[0].ports[2]: ")
    assert warning.text.endswith(
        'add a policy that drops inport == "edge-public" && ip4.src == {10.1.0.0/24, 10.2.0.0/24}'
    )
    assert [*spoofing_warnings(nodes({**_shop(guarded=False), "port_groups": []}, Problems()))] == [], (
        "no rule trusts an address"
    )


def test_warning_covers_routed_subnets() -> None:
    document = _shop(guarded=True)
    router = document["logical_routers"][0]
    router["static_routes"] = [
        {"ip_prefix": "172.16.0.0/16", "nexthop": "10.1.0.11"},
        {"ip_prefix": "172.17.0.0/16", "nexthop": "192.0.2.254"},
    ]
    (warning,) = spoofing_warnings(nodes(document, Problems()))
    assert warning.text.endswith("{10.1.0.0/24, 10.2.0.0/24, 172.16.0.0/16}")
    router["policies"][0]["match"] = warning.text.partition("drops ")[2]
    assert [*spoofing_warnings(nodes(document, Problems()))] == []
