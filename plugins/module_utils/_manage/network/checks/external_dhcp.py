# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about subnets whose guests get their addresses from a DHCP server of the physical network. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from ...._base.address_ranges import AddressRanges
from ...._base.diagnostic import Diagnostic
from ...._base.text import few
from ...._ovn.network.records import OFF
from ...._ovn.network.rule_records import EndKind, RuleEnd
from ...._ovn.network.stored import StoredNetwork
from ..allocation.allocate import Allocation
from ..definition.model import DesiredNetwork, Rule, Workload
from ..generate.rule_addresses import RuleAddresses


def unknown_address_warnings(
    network: DesiredNetwork, allocation: Allocation, stored: StoredNetwork
) -> Iterator[Diagnostic]:
    """Warn about rules that name a guest which may choose addresses itself. Only those that fail open stop a task."""
    choosers = list(filter(_free_addresses, network.workloads.values()))
    if not choosers:
        return
    addresses = RuleAddresses(network, allocation)
    remedy = "give the guest fixed addresses, or name its subnet in the rule"
    for rule in network.all_rules():
        record = rule.record
        closing, opening = (record.ends, record.excepted) if rule.denies else (record.excepted, record.ends)
        closed = [workload for workload in choosers if _ends_for(workload) & closing]
        if evading := [workload for workload in closed if _evades(workload, rule, addresses)]:
            is_stored = rule.group in stored.groups and record in stored.groups[rule.group].rules
            existing = is_stored and all(_was_free(workload, stored) for workload in evading)
            problem = f"does not block all packets of {_described(evading)}"
            yield Diagnostic("rule_misses_unknown_addresses", rule.key, problem, remedy, existing)
        if opened := [workload for workload in choosers if _ends_for(workload) & opening]:
            yield Diagnostic("rule_misses_alias", rule.key, f"may not recognize {_described(opened)}", remedy)


def _described(workloads: list[Workload]) -> str:
    names = few([workload.name for workload in workloads])
    return f"{names}, whose port_security allows addresses that OVN does not know"


def _free_addresses(workload: Workload) -> AddressRanges:
    """Return the addresses from which a guest may choose its own."""
    if not workload.subnet.dhcp_servers:
        return AddressRanges()
    if workload.permitted is None:
        return AddressRanges.of_cidrs(workload.subnet.cidrs.values())
    return AddressRanges.of_texts(filter(_is_range, workload.permitted))


def _is_range(word: str) -> bool:
    return "/" in word and not word.startswith("fe80:")


def _evades(workload: Workload, rule: Rule, addresses: RuleAddresses) -> bool:
    """Whether a guest can choose an address that a rule does not close."""
    if rule.denies:
        stays_open = addresses.possible_for(rule) - addresses.named_by(rule)
    else:
        stays_open = addresses.named_by(rule)
    return bool(_free_addresses(workload) & stays_open)


def _was_free(workload: Workload, stored: StoredNetwork) -> bool:
    """Whether a guest could choose its addresses before the task, and already had its groups."""
    old = stored.workloads.get(workload.name)
    if old is None or not set(workload.groups) <= set(old.groups):
        return False
    return old.port_security == OFF or any(map(_is_range, old.port_security))


def _ends_for(workload: Workload) -> set[RuleEnd]:
    return {RuleEnd(EndKind.WORKLOAD, workload.name), *(RuleEnd(EndKind.GROUP, group) for group in workload.groups)}
