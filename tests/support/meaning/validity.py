# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which definitions the manual calls unambiguous. This shares no code with the collection.

Where the manual leaves room, a rule counts as ambiguous here. So the module must accept each definition that passes.
"""

from __future__ import annotations

from ipaddress import ip_address, ip_network
from itertools import product

from ansible_collections.northbound.ovn.tests.support.meaning.model import Site, has_service
from ansible_collections.northbound.ovn.tests.support.meaning.network import (
    Address,
    Network,
    Options,
    Rule,
    Service,
    Workload,
)

_EXTERNAL_HOST = ip_address("203.0.113.77")
_OTHER_PORT = 9


def is_valid(definition: Options) -> bool:
    """Whether a definition says all that it must say, and each rule has one meaning."""
    network = Network(definition, _provisional_addresses(definition))
    for workload in network.workloads.values():
        if is_exposed(workload) and not workload.states_groups:
            return False
    for group, rules in network.rules.items():
        for rule in rules:
            if _has_address_outside_family(rule) or _denies_one_version(network, rule):
                return False
            if not rule.denies and _is_canceled(network, group, rule):
                return False
    return True


def is_exposed(workload: Workload) -> bool:
    """Whether others can reach a workload from outside its network. Forwards and load balancers name their ports."""
    subnet = workload.subnet
    if workload.floating or subnet.is_physical:
        return True
    if any(subnet.outside[version] == "routed" for version in workload.own):
        return True
    return any(subnet in peer.subnets for peer in workload.network.peers.values())


def _provisional_addresses(definition: Options) -> Options:
    """Return addresses like those that the module chooses. No random rule tells them apart from the real ones."""
    uplink = [ip_network(gateway, strict=False) for gateway in definition["uplink"]["gateway"]]
    chosen: Options = {"uplink": [str(cidr[1]) for cidr in uplink], "workloads": {}, "floating_ips": {}}
    for number, (name, given) in enumerate(definition["workloads"].items(), 10):
        cidrs = definition["subnets"][given["subnet"]]["cidr"]
        chosen["workloads"][name] = ["", *(str(ip_network(cidr)[number]) for cidr in cidrs)]
        if "floating_ip" in given:
            chosen["floating_ips"][name] = [str(uplink[0][number])]
    return chosen


def _has_address_outside_family(rule: Rule) -> bool:
    if rule.version is None:
        return False
    written = set(rule.excepted.written_versions)
    if rule.ends:
        written |= rule.ends.written_versions
    return not written <= {rule.version}


def _denies_one_version(network: Network, rule: Rule) -> bool:
    """Whether a deny rule without `family` lists addresses, but none of an IP version that the network has."""
    if not rule.denies or rule.version or not rule.ends or not rule.ends.written_versions:
        return False
    versions = {cidr.version for subnet in network.subnets.values() for cidr in subnet.cidrs}
    return not versions <= rule.ends.written_versions


def _is_canceled(network: Network, group: str, allowing: Rule) -> bool:
    """Whether no packet is known that an allow rule matches, and the deny rules of its group do not."""
    denying = [rule for rule in network.rules[group] if rule.denies and rule.is_ingress == allowing.is_ingress]
    services = _services_of(allowing)
    for service in services:
        if not any(_may_have_service(rule, service) for rule in denying):
            return False

    site = Site([network])
    for address, service in product(_remote_addresses(network, group), services):
        is_allowed = _matches(site, network, allowing, address, service)
        if is_allowed and not any(_matches(site, network, rule, address, service) for rule in denying):
            return False
    return True


def _services_of(rule: Rule) -> list[Service]:
    if rule.protocol is None:
        return [Service("gre")]  # no deny rule names it
    if rule.protocol == "icmp":
        return [Service("icmp", message=(rule.icmp_type or 13, rule.icmp_code or 0))]
    return [Service(rule.protocol, port) for port in sorted(rule.ports) or [_OTHER_PORT]]


def _may_have_service(rule: Rule, service: Service) -> bool:
    return has_service(rule._replace(version=None), _EXTERNAL_HOST, service)


def _remote_addresses(network: Network, group: str) -> list[Address]:
    """Return addresses that are no alias of others, in the IP versions of a group's members."""
    versions = {4}
    for member in network.members(group):
        versions.update(member.own)
    addresses = [_EXTERNAL_HOST]
    for workload in network.workloads.values():
        addresses += [address for address in workload.own.values() if address.version in versions]
    return addresses


def _matches(site: Site, network: Network, rule: Rule, address: Address, service: Service) -> bool:
    if not has_service(rule, address, service) or site.names(network, rule.excepted, address):
        return False
    return rule.ends is None or site.names(network, rule.ends, address)
