# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about valid rules that will not do what their user expects. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from ..._base.addresses import text_of
from ..._base.errors import few
from ..security_groups.security_groups import traffic_of
from .address_ranges import AddressRanges
from .choices import Choices
from .model import DesiredNetwork, Unmatched
from .refusals import RefusingRule, refusals_of


def rule_warnings(network: DesiredNetwork, choices: Choices) -> Iterator[str]:
    """Warn about refusals that close too much or too little, and about `unmatched` without an effect."""
    refusals = refusals_of(network, choices)
    for refusal in refusals:
        yield from _refused_dns_servers(network, refusal)
        yield from _forgotten_version(network, refusal)
        yield from _exceptions_without_backends(refusal)
    if refusals:
        yield from _only_refusals(network)
    is_filtered = any(workload.groups for workload in network.workloads.values())
    if network.workloads and not is_filtered and network.unmatched != Unmatched():
        yield "unmatched: has no effect, since no workload has a security group; set groups of the subnets"


def _refused_dns_servers(network: DesiredNetwork, refusal: RefusingRule) -> Iterator[str]:
    """Warn if a rule for all ports takes the DNS servers from workloads that may still reach other addresses."""
    rule = refusal.rule
    if rule.remote is None or rule.remote.internet or "ports" in rule.options:
        return
    gateways: list[str] = []
    for subnet in network.subnets.values():
        gateways += map(text_of, subnet.gateways.values())
    if servers := (refusal.refused_dns_servers() - AddressRanges.of_texts(gateways)).texts():
        yield (
            f"{rule.key}: also refuses the DNS server {few(servers)}, so only the names of the network resolve; "
            "add the server to except, or set dns of the subnet to another one or to []"
        )


def _forgotten_version(network: DesiredNetwork, refusal: RefusingRule) -> Iterator[str]:
    """Warn if a rule names a whole subnet in one IP version, and its workloads can use the other one instead."""
    rule = refusal.rule
    if len(traffic_of(rule.options, rule.group).versions) == 1:
        return
    versions_of_members: set[int] = set()
    for member in network.members(rule.group):
        versions_of_members.update(member.subnet.cidrs)
    for missing in sorted(versions_of_members):
        if refusal.named.of_version(missing):
            continue
        for subnet in network.subnets.values():
            is_named = bool(refusal.named & AddressRanges.of_cidrs(subnet.cidrs.values()))
            if is_named and missing in subnet.cidrs:
                yield (
                    f"{rule.key}: names no IPv{missing} address, so it does not hold for {subnet.cidrs[missing].text} "
                    f"of {subnet.key}; add such addresses, or set family if you mean only one IP version"
                )
                return


def _exceptions_without_backends(refusal: RefusingRule) -> Iterator[str]:
    rule = refusal.rule
    if rule.is_ingress or rule.excepted is None:
        return
    singly_excepted = {word for word in rule.excepted.plain if isinstance(word, str)}
    for balancer, address, backends in refusal.listeners():
        is_excepted = not singly_excepted.isdisjoint(AddressRanges.of_texts([address]).cidrs())
        if is_excepted and backends & refusal.named and not balancer.is_forward:
            yield (
                f"{rule.key}.except: has the address {address} of {balancer.key}, but the rule refuses its backends; "
                "name them instead, as {group: NAME} or {workload: NAME}"
            )


def _only_refusals(network: DesiredNetwork) -> Iterator[str]:
    """Warn about workloads whose groups refuse some packets and allow none, as if the rest were allowed."""
    refusing = {rule.group for rule in network.all_rules() if rule.is_refusal}
    allowing = {rule.group for rule in network.all_rules() if not rule.is_refusal}
    closed = []
    for name, workload in network.workloads.items():
        if not refusing.isdisjoint(workload.groups) and allowing.isdisjoint(workload.groups):
            closed.append(name)
    if closed:
        yield (
            f"security_groups: the groups of {few(closed)} only drop or reject, and no rule allows anything; "
            "to allow the rest, add the rules {direction: ingress} and {direction: egress}"
        )
