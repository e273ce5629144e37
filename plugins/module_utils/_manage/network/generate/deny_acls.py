# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ACLs of the rules that drop or reject. Pure.

A deny rule must hold wherever OVN translates an address, so one rule has several ACLs:

- An egress rule applies after the load balancers of the switch, and also names the floating IPs of its workloads.
- Before them, it applies to each load balancer and forward that leads to such a workload. The router balances too,
  and its backend is chosen after all ACLs of the sender.
- An ingress rule applies at the receiver. But SNAT hides a sender of the same network who uses an outside address, so
  the rule also applies at such senders.
"""

from __future__ import annotations

from collections.abc import Iterator

from ...._base.address_ranges import AddressRanges
from ...._base.addresses import text_of
from ...security_groups.rule_acl import log_columns, service_of
from ...security_groups.text import ALLOW, DROP, Row, any_of, one_of
from ..allocation.allocate import Allocation
from ..definition.model import DesiredNetwork, Rule
from .acls import ABOVE_DENY_RULES, DENY_RULE, acl, after_balancers, of_rule, terms_for
from .destinations import behind_peer, behind_workloads, inside_subnets
from .listeners import own_listeners
from .rule_addresses import RuleAddresses

# Before the load balancers, a network has no rule that allows, and its guards must stay above the deny rules.
_EARLY_DENY_RULE = DROP
_ABOVE_EARLY_DENY_RULES = ALLOW
_DNS_PORT = 53


class DenyRule:
    """One rule that drops or rejects, with the addresses that it names."""

    def __init__(self, network: DesiredNetwork, allocation: Allocation, addresses: RuleAddresses, rule: Rule) -> None:
        self.rule = rule
        self.named = addresses.named_by(rule)
        self._network = network
        self._allocation = allocation
        self._addresses = addresses
        self._listeners = own_listeners(network, allocation)
        self._port_group = network.names.security_group(rule.group)
        self._members = network.members(rule.group)
        self._record = rule.record
        self._service = service_of(rule.record)

    def at_members(self) -> Iterator[Row]:
        """Return the ACLs for the port group of the rule."""
        if not self.named:
            return
        if self.rule.is_ingress:
            for senders in [*terms_for("src", self.named), *self._link_local_neighbors("src")]:
                yield self._denying("to-lport", DENY_RULE, f"outport == @{self._port_group}", self._service, senders)
            return
        from_member = f"inport == @{self._port_group}"
        targets = self.named | self._addresses.floating_ips_of(self.named)
        for receivers in [*terms_for("dst", targets), *self._link_local_neighbors("dst")]:
            yield after_balancers(self._denying("from-lport", DENY_RULE, from_member, self._service, receivers))
        if entrances := [*self._listener_terms(self.named), *self._balancers_of_peers()]:
            yield self._denying("from-lport", _EARLY_DENY_RULE, from_member, any_of(entrances))
        yield from self._name_lookups(from_member)

    def at_senders(self, port_group: str) -> Iterator[Row]:
        """Return the ACL of an ingress rule for a port group with all workloads behind the router."""
        senders = self.named & (inside_subnets(self._network) | behind_workloads(self._network))
        if not self.rule.is_ingress or not senders:
            return
        of_members = self._addresses.of_workloads(self._members) & AddressRanges.of_versions(self._record.versions)
        physical_members = [member for member in self._members if member.subnet.segment]
        outside = self._addresses.floating_ips_of(of_members) | (
            of_members & self._addresses.of_workloads(physical_members)
        )
        for version in self._record.versions:
            entrances = self._with_service(outside.of_version(version))
            entrances += self._listener_terms(of_members.of_version(version))
            for source in terms_for("src", senders.of_version(version)):
                if entrances:
                    terms = (f"inport == @{port_group}", source, any_of(entrances))
                    yield self._denying("from-lport", _EARLY_DENY_RULE, *terms)

    def denied_dns_servers(self) -> AddressRanges:
        """Return the DNS servers of the members to which the rule denies queries."""
        if self.rule.is_ingress or not self._record.covers("udp", _DNS_PORT):
            return AddressRanges()
        servers: set[int] = set()
        for subnet in {member.subnet.name: member.subnet for member in self._members}.values():
            servers.update(subnet.dns)
        return AddressRanges.of_texts(map(text_of, servers)) & (
            self.named | self._addresses.floating_ips_of(self.named)
        )

    def _name_lookups(self, from_member: str) -> Iterator[Row]:
        """Deny DNS queries one step later, so that OVN can answer for the names of the network in between.

        A port group has only the ports of one chassis, so the addresses stand for the members on the others.
        """
        servers = self.denied_dns_servers()
        if not servers:
            return
        query = (f"udp.dst == {_DNS_PORT}", any_of(terms_for("dst", servers)))
        yield of_rule(after_balancers(acl("from-lport", ABOVE_DENY_RULES, "allow", from_member, *query)), self.rule)
        if self._balancers_of_peers():
            yield of_rule(acl("from-lport", _ABOVE_EARLY_DENY_RULES, "allow", from_member, *query), self.rule)
        yield self._denying("to-lport", DENY_RULE, from_member, *query)
        for version in (4, 6):
            for target in terms_for("dst", servers.of_version(version)):
                source = f"ip{version}.src == ${self._port_group}_ip{version}"
                yield self._denying("to-lport", DENY_RULE, source, f"udp.dst == {_DNS_PORT}", target)

    def _denying(self, direction: str, priority: int, *terms: str) -> Row:
        row = acl(direction, priority, self._record.action, *terms)
        return of_rule({**row, **log_columns(self._record)}, self.rule)

    def _link_local_neighbors(self, end: str) -> list[str]:
        """Return the term for the named workloads that share a subnet with a member, by their link-local addresses.

        Guests choose these themselves, so only the MAC address tells the workload.
        """
        subnets = {member.subnet.name for member in self._members}
        macs = []
        for name, workload in self._network.workloads.items():
            if workload.subnet.name in subnets and self._addresses.is_among(workload, 6, self.named):
                macs.append(self._allocation.macs[name])
        if not macs or self.named.has("fe80::/10"):
            return []
        frames = [one_of(f"eth.{end}", sorted(macs))]
        if end == "dst":  # each neighbor gets such a frame, and accepts it for its own address
            frames.append("eth.mcast")
        return [f"(ip6.{end} == fe80::/10 && {any_of(frames)})"]

    def _listener_terms(self, receivers: AddressRanges) -> list[str]:
        """Return a term for each listener that the rule closes.

        :param receivers: one backend among them closes it, or else some of its connections would pass.
        """
        excepted = self._addresses.excepted_by(self.rule)
        terms = []
        for listener in self._listeners:
            leads_there = bool(listener.backends & receivers)
            is_named = receivers.has(listener.address) and bool(listener.backends - excepted)
            ports = []
            for outer, inner in listener.ports.items():
                is_backend_denied = leads_there and self._record.covers(listener.protocol, inner)
                if is_backend_denied or (is_named and self._record.covers(listener.protocol, outer)):
                    ports.append(outer)
            if ports:
                terms.append(listener.term(ports))
        return terms

    def _balancers_of_peers(self) -> list[str]:
        """Return the terms for the named addresses at which a peer can have a load balancer that this network uses."""
        addresses = AddressRanges()
        for peer in self._network.peers.values():
            if peer.balancers:
                addresses |= behind_peer(self._network, peer)
        return self._with_service(addresses & self.named)

    def _with_service(self, targets: AddressRanges) -> list[str]:
        """Return the term for the rule's packets to some addresses; none without addresses."""
        if not targets:
            return []
        target = any_of(terms_for("dst", targets))
        return [f"({self._service} && {target})" if self._service else target]


def deny_rules_of(network: DesiredNetwork, allocation: Allocation) -> list[DenyRule]:
    """Return the rules of a network that drop or reject."""
    addresses = RuleAddresses(network, allocation)
    return [DenyRule(network, allocation, addresses, rule) for rule in network.all_rules() if rule.denies]
