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
    Cidr,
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
    network = provisional_network(definition)
    if leaves_exposure_unsaid(network):
        return False
    workloads = network.workloads.values()
    if definition["unmatched"]["action"] != "drop" and not any(workload.groups for workload in workloads):
        return False
    for group, rules in network.rules.items():
        for rule in rules:
            if any(is_mistake(network, rule) for is_mistake in _MISTAKES_IN_RULES):
                return False
            if not rule.denies and _is_canceled(network, group, rule):
                return False
    return True


def leaves_exposure_unsaid(network: Network) -> bool:
    """Whether a workload lacks the `groups` key that it needs."""
    return any(_is_exposed(workload) and not workload.states_groups for workload in network.workloads.values())


def _is_exposed(workload: Workload) -> bool:
    """Whether others can reach a workload from outside its network. Forwards and public load balancers say so."""
    subnet = workload.subnet
    if workload.floating or subnet.is_physical:
        return True
    if any(subnet.outside[version] == "routed" for version in workload.own):
        return True
    for listener in workload.network.listeners.values():
        if workload in listener.backends and listener.subnet and "routed" in listener.subnet.outside.values():
            return True
    return any(subnet in peer.subnets for peer in workload.network.peers.values())


def provisional_network(definition: Options) -> Network:
    """Read a definition with addresses like those that the module will choose. No random rule tells them apart."""
    uplink = [ip_network(gateway, strict=False) for gateway in definition["uplink"]["gateway"]]
    chosen: Options = {"workloads": {}, "floating_ips": {}, "load_balancers": {}}
    chosen["uplink"] = [*definition["uplink"]["address"], *(str(cidr[2]) for cidr in uplink[1:])]
    for number, (name, given) in enumerate(definition["workloads"].items(), 10):
        cidrs = definition["subnets"][given["subnet"]]["cidr"]
        chosen["workloads"][name] = ["", *(str(ip_network(cidr)[number]) for cidr in cidrs)]
        if given.get("floating_ip") == "auto":
            chosen["floating_ips"][name] = [str(uplink[0][number])]
        elif "floating_ip" in given:
            chosen["floating_ips"][name] = [given["floating_ip"]]
    for name, given in definition["load_balancers"].items():
        if given.get("address", "auto") not in ("auto", "router"):
            chosen["load_balancers"][name] = [given["address"]]
    return Network(definition, chosen)


def _has_address_outside_family(_network: Network, rule: Rule) -> bool:
    written = [*rule.excepted.written, *(rule.ends.written if rule.ends else ())]
    return rule.version is not None and any(cidr.version != rule.version for cidr in written)


def _blocks_one_version(network: Network, rule: Rule) -> bool:
    """Whether a rule without `family` denies or excepts addresses in one IP version, but not in the other."""
    blocked = rule.ends if rule.denies else rule.excepted
    if rule.version or not blocked or not blocked.written:
        return False
    for subnet in network.subnets.values():
        if not {cidr.version for cidr in subnet.cidrs} <= {cidr.version for cidr in blocked.written}:
            return True
        is_listed = any(_overlap(subnet.cidrs, cidr) for cidr in blocked.written)
        if is_listed and not all(_overlap(blocked.cidrs, cidr) for cidr in subnet.cidrs):  # no rule splits a subnet
            return True
    return False


def _has_load_balancer_as_source(network: Network, rule: Rule) -> bool:
    if not rule.is_ingress or not rule.ends:
        return False
    frontends = {address for address, _service in network.listeners} - {*network.router.values()}
    return any(ip_network(address) in rule.ends.written for address in frontends)


def _has_exception_without_effect(network: Network, rule: Rule) -> bool:
    """A deny rule must except a workload, not its public address. Only a deny rule blocks a peer's load balancer."""
    if rule.denies:
        public = network.public_addresses
        if rule.is_ingress:  # the workloads behind SNAT appear under the router's address
            public = public - {*network.router.values()}
        return any(ip_network(address) in rule.excepted.written for address in public)
    for peer in network.peers.values():
        if not peer.load_balancers or rule.is_ingress:
            continue
        if rule.excepted.internet or any(_overlap(peer.cidrs, cidr) for cidr in rule.excepted.written):
            return True
    return False


_MISTAKES_IN_RULES = (
    _has_address_outside_family,
    _blocks_one_version,
    _has_load_balancer_as_source,
    _has_exception_without_effect,
)


def _overlap(cidrs: list[Cidr], other: Cidr) -> bool:
    return any(cidr.version == other.version and cidr.overlaps(other) for cidr in cidrs)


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
