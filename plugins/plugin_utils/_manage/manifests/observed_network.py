# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add the recorded connections of a network's workloads to its security groups. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Mapping
from itertools import product
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.model import DesiredNetwork
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.parse import read_network
from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.mistakes import Mistakes
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.network.rule_parser import (
    RuleParser,
    RulePlace,
    RuleSyntax,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import expect, listed, mapping

from .observed import security_groups, validate

_DHCP_PORTS = (67, 68, 546, 547)  # these need no rule


def network_groups(record: Any, definition: Any) -> dict[str, list[Row]]:
    """Return the `security_groups` key, with the existing rules first."""
    network = read_network(mapping(definition, "network"))
    ports = _ports_by_group(network)
    expect(bool(ports), "network", "has no workload with a security group", "put the workloads into groups first")
    grouped = {port for of_group in ports.values() for port in of_group}

    connections = []
    for connection in validate(record):
        ends = (connection["from"], connection["to"])
        is_dhcp = connection["protocol"] == "udp" and connection["number"] in _DHCP_PORTS
        if not is_dhcp and any(end.get("port") in grouped for end in ends):
            for sender, receiver in product(*(_named_or_addresses(end, grouped, record) for end in ends)):
                connections.append({**connection, "from": sender, "to": receiver})

    groups = {str(group): listed(rules) for group, rules in definition["security_groups"].items()}
    for group, proposal in security_groups({"connections": connections}, ports).items():
        existing = {rule.record.without_remarks() for rule in network.rules[group]}
        parser = RuleParser(RulePlace(group), Mistakes(), RuleSyntax())
        groups[group] += [
            rule for rule in proposal["rules"] if parser.parse(rule, group).without_remarks() not in existing
        ]
    return groups


def _ports_by_group(network: DesiredNetwork) -> dict[str, list[str]]:
    """Put each port into its smallest group, so that its rules open as little as possible for other workloads."""
    sizes = Counter(group for workload in network.workloads.values() for group in workload.groups)
    ports: dict[str, list[str]] = {}
    for workload in network.workloads.values():
        if workload.groups:
            ports.setdefault(min(workload.groups, key=sizes.__getitem__), []).append(workload.port)
    return ports


def _named_or_addresses(end: Row, grouped: Container[str], record: Mapping[str, Any]) -> list[Row]:
    if "port" not in end or end["port"] in grouped:
        return [end]
    expect("addresses" in record, "the record", f"lacks the addresses of {end['port']}", "run record_connections again")
    return [{"address": address} for address in record["addresses"].get(end["port"], ())]
