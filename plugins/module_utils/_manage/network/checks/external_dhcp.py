# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about subnets whose guests get their addresses from a DHCP server of the physical network. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from ...._base.addresses import text_of
from ...._base.diagnostic import Diagnostic
from ...._base.text import few
from ...._ovn.network.rule_marks import record_of
from ...._ovn.network.rule_records import EndKind, RuleEnd
from ...security_groups.security_groups import traffic_of
from ..definition.model import DesiredNetwork, Workload


def filtered_server_warnings(network: DesiredNetwork) -> Iterator[Diagnostic]:
    """Warn about a DHCP server that is a workload itself, and lacks rules. An audit does not log its broadcasts."""
    for workload in network.workloads.values():
        if not workload.subnet.dhcp_servers or not workload.groups:
            continue
        is_server = any(text_of(address) in workload.subnet.dhcp_servers for address in workload.pinned)
        if not is_server:
            continue
        receives_requests = _allows_any_peer(network, workload, incoming=True, udp_port=67)
        sends_replies = _allows_any_peer(network, workload, incoming=False, udp_port=68)
        if not (receives_requests and sends_replies):
            yield Diagnostic(
                "dhcp_server_filtered",
                workload.key,
                f"is the DHCP server of {workload.subnet.key}, but its security groups may block leases",
                "allow {direction: ingress, protocol: udp, ports: [67]} and {direction: egress, protocol: "
                "udp, ports: [68]}, without from or to",
            )


def _allows_any_peer(network: DesiredNetwork, workload: Workload, incoming: bool, udp_port: int) -> bool:
    """Whether a rule also covers clients that have no IPv4 address yet."""
    for rule in network.all_rules():
        if rule.group not in workload.groups or not rule.is_plain:
            continue
        traffic = traffic_of(rule.plain_part(), rule.group)
        if traffic.peers and "0.0.0.0/0" not in traffic.peers:
            continue
        if traffic.incoming == incoming and 4 in traffic.versions and traffic.covers("udp", udp_port):
            return True
    return False


def unknown_address_warnings(network: DesiredNetwork) -> Iterator[Diagnostic]:
    """Warn about rules that name a guest which may choose addresses itself."""
    choosers = list(filter(_may_choose_addresses, network.workloads.values()))
    if not choosers:
        return
    for rule in network.all_rules():
        record = record_of(rule.group, rule.written)
        named = [workload.name for workload in choosers if _ends_for(workload) & (record.ends | record.excepted)]
        if named:
            yield Diagnostic(
                "rule_misses_unknown_addresses",
                rule.key,
                f"may not recognize {few(named)}, whose port_security allows addresses that OVN does not know",
                "give the guest fixed addresses, or name its subnet in the rule",
            )


def _may_choose_addresses(workload: Workload) -> bool:
    if not workload.subnet.dhcp_servers:
        return False
    if workload.permitted is None:
        return True
    return any("/" in word and not word.startswith("fe80:") for word in workload.permitted)


def _ends_for(workload: Workload) -> set[RuleEnd]:
    return {RuleEnd(EndKind.WORKLOAD, workload.name), *(RuleEnd(EndKind.GROUP, group) for group in workload.groups)}
