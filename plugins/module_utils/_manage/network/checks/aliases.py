# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn if a rule opens a workload's own address, but not its floating IP or shared address. Pure.

Deny rules cover these aliases. Allow rules must list them, or they would open connections in existing networks.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Optional

from ...._base.address_ranges import AddressRanges
from ...._base.addresses import version_of_text
from ...._base.diagnostic import Diagnostic
from ...._base.text import few
from ...._ovn.network.rule_marks import any_rule_of
from ...._ovn.network.rule_records import RuleRecord
from ...._ovn.network.stored import StoredNetwork
from ...security_groups.rule_acl import acl_of
from ..allocation.allocate import UPLINK, Allocation
from ..definition.model import DesiredNetwork, Rule, Workload
from ..generate.rule_addresses import RuleAddresses


def alias_warnings(network: DesiredNetwork, allocation: Allocation, stored: StoredNetwork) -> Iterator[Diagnostic]:
    """Warn once, when the rule or the alias is new, since many rules are only meant for the inside address."""
    addresses = RuleAddresses(network, allocation)
    for rule in network.all_rules():
        yield from _translated_senders(network, allocation, addresses, stored, rule)
        aliases = _aliases(network, allocation, addresses, rule)
        if aliases and _is_stored(network, stored, rule):
            aliases = {address: name for address, name in aliases.items() if not _has_alias(stored, name, address)}
        if not aliases:
            continue
        closed = _closed(network, addresses, rule)
        missed = [f"{address} of {name}" for address, name in aliases.items() if closed.has(address)]
        if missed:
            key = "except" if rule.denies else rule.remote_key
            yield Diagnostic(
                "rule_misses_alias",
                f"{rule.key}.{key}",
                f"does not cover the floating IP or shared address {few(missed)}",
                f"if connections use such an address, add it to the rule's `{key}` list",
            )


def _translated_senders(
    network: DesiredNetwork, allocation: Allocation, addresses: RuleAddresses, stored: StoredNetwork, rule: Rule
) -> Iterator[Diagnostic]:
    """Warn if the senders that an ingress rule names reach a member's floating IP from the router's address.

    If a member has no floating IP, the rule is evidently meant for the inside addresses.
    """
    if not rule.is_ingress or rule.denies or rule.remote is None:
        return
    if not all(member.floating for member in network.members(rule.group)):
        return
    is_stored = _is_stored(network, stored, rule)
    senders = addresses.workloads_in(rule.remote)
    for router in allocation.addresses.get(UPLINK, ()):
        version = version_of_text(router)
        floating: list[str] = []
        for member in network.members(rule.group):
            floating += allocation.addresses.get(("floating_ips", member.name), ())
        floating = [address for address in floating if version_of_text(address) == version]
        if is_stored:
            floating = [address for address in floating if address not in stored.floating_ips]
        translated = [sender.name for sender in senders if _uses_snat(sender, version)]
        if floating and translated and _closed(network, addresses, rule).has(router):
            yield Diagnostic(
                "rule_misses_alias",
                f"{rule.key}.from",
                f"does not let {few(translated)} connect to the floating IP {few(floating)}, where the source is the "
                f"router's address {router}",
                "connect to the inside address, or add the router's address, which all workloads behind SNAT share",
            )


def _uses_snat(sender: Workload, version: int) -> bool:
    return version not in sender.floating and sender.subnet.outside.get(version, "none") != "none"


def _aliases(network: DesiredNetwork, allocation: Allocation, addresses: RuleAddresses, rule: Rule) -> dict[str, str]:
    """Return the aliases of the workloads for which a rule opens something, each with its workload."""
    opening = rule.excepted if rule.denies else rule.remote
    if opening is None:
        return {}
    members = network.members(rule.group)
    # Senders only appear with their floating IPs if they connect through the uplink.
    meets_floating_ips = not rule.is_ingress or any(member.floating or member.subnet.segment for member in members)
    aliases = {}
    for workload in addresses.workloads_in(opening):
        if rule.group in workload.groups and len(members) == 1:
            continue
        aliases.update(dict.fromkeys(workload.shared_addresses, workload.name))
        if meets_floating_ips:
            aliases.update(dict.fromkeys(allocation.addresses.get(("floating_ips", workload.name), ()), workload.name))
    return aliases


def _closed(network: DesiredNetwork, addresses: RuleAddresses, rule: Rule) -> AddressRanges:
    """Return the addresses for which a rule's service stays closed."""
    if rule.denies:
        return addresses.named_by(rule)
    closed = addresses.possible_for(rule)
    for other in network.rules[rule.group]:
        if other.record.includes(rule.record):
            closed -= addresses.named_by(other)
    return closed


def _is_stored(network: DesiredNetwork, stored: StoredNetwork, rule: Rule) -> bool:
    record: Optional[RuleRecord] = rule.record
    if rule.is_plain:
        port_groups = {group: network.names.security_group(group) for group in network.rules}
        acl = acl_of(rule.plain_part(), port_groups, rule.set_versions)
        record = any_rule_of(acl, port_groups[rule.group], stored.security_groups)
    return rule.group in stored.groups and record in stored.groups[rule.group].rules


def _has_alias(stored: StoredNetwork, workload: str, address: str) -> bool:
    if address in stored.floating_ips:
        return True
    return workload in stored.workloads and address in stored.workloads[workload].port_security
