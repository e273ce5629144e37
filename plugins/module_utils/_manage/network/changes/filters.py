# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize the ACLs and policies that a network makes for its defaults, and name what they follow from. Pure.

Their priorities, actions and the fields in their matches tell them from those of `document`.
"""

from __future__ import annotations

from typing import NamedTuple, Optional

from ...._base.address_ranges import AddressRanges
from ...._base.addresses import subnet_of
from ...._ovn.match.contents import addresses_in, constants_in, fields_in, parsed
from ...._ovn.network.generated import AUDIT_PRIORITY, FLOATING_IP_REPLY_PRIORITY, RouterFilter, router_filter_of
from ...._ovn.network.names import InternalGroup
from ...._ovn.network.records import BalancerRecord, PeerRecord, Topic
from ...._ovn.network.rows import NetworkRow
from ...._ovn.network.stored import StoredNetwork
from ...security_groups.text import ALLOW, DROP
from ..generate.acls import ABOVE_DENY_RULES, ABOVE_RULES
from ..generate.router_policies import link_local_policies
from .causes import ADDRESS_SETS, DENY_RULES, EXISTS, ROUTING, Causes, of_any

_FILTERING = of_any(Topic.WORKLOAD, "groups")
_SUBNETS = of_any(Topic.SUBNET, "cidr", "outside", "isolated", "physical") + of_any(Topic.UPLINK, EXISTS, "address")
_BEHIND_ROUTER = _SUBNETS + of_any(Topic.WORKLOAD, "routes") + of_any(Topic.PEER, "cidr")
_DHCP_SERVERS = of_any(Topic.SUBNET, "gateway", "cidr", "dhcp")
_LOOKUPS = (
    of_any(Topic.GROUP, "rules")
    + of_any(Topic.SUBNET, "dns", "cidr", "gateway")
    + of_any(Topic.WORKLOAD, "address", "groups")
)
_BACKENDS = of_any(Topic.BALANCER, "backends", "address")
_BALANCED = of_any(Topic.BALANCER, "address") + of_any(Topic.WORKLOAD, "forward")
_UNSECURED = of_any(Topic.WORKLOAD, "port_security") + of_any(Topic.SUBNET, "physical")
_TRANSLATED = (
    of_any(Topic.WORKLOAD, "floating_ip", "forward", "address")
    + of_any(Topic.BALANCER, "backends", "backend_port", "port", "protocol", "subnet")
    + _SUBNETS
)
# A rule with a mark has the addresses of all that it names, and of all that leads there.
NAMED_ADDRESSES = (
    of_any(Topic.WORKLOAD, "address", "mac", "subnet", "groups", "floating_ip", "forward", "port_security")
    + of_any(Topic.BALANCER, *BalancerRecord._fields)
    + of_any(Topic.PEER, *PeerRecord._fields)
    + of_any(Topic.SUBNET, "dns")
    + _BEHIND_ROUTER
    + ADDRESS_SETS
)
_SOURCES = frozenset({"ip4.src", "ip6.src"})
_ADDRESSES = _SOURCES | {"ip4.dst", "ip6.dst"}
_PORTS = frozenset({"inport", "outport"})
_DHCP = frozenset({"udp.src", "udp.dst"})


class GeneratedAcl(NamedTuple):
    """One kind of ACL in a port group.

    :param fields: those in its match, without ports; `address` stands for all fields with IP addresses.
    :param causes: those of its match. It also comes and goes with its port group.
    """

    priorities: tuple[int, ...]
    actions: tuple[str, ...]
    fields: str
    causes: Causes = ()


class FilterGroup(NamedTuple):
    """A port group that is no security group.

    :param exists: the causes that create and remove it.
    :param joins_by: the fields of a workload that make it a member.
    :param members: the other causes of a membership.
    """

    exists: Causes
    acls: tuple[GeneratedAcl, ...]
    joins_by: tuple[str, ...] = ()
    members: Causes = ()


_DROPS = ("drop",)
_ALLOWS = ("allow",)
_TRACKS = ("allow-related",)
_UNMATCHED = of_any(Topic.UNMATCHED, "action", "log")
_NEEDED = (ALLOW, ABOVE_DENY_RULES)
_HAIRPINS = _FILTERING + _BACKENDS + of_any(Topic.WORKLOAD, "forward", "floating_ip")

FILTER_GROUPS = {
    InternalGroup.UPLINK: FilterGroup(
        _BEHIND_ROUTER,
        (
            GeneratedAcl((DROP,), _DROPS, "address", _BEHIND_ROUTER),
            GeneratedAcl((DROP,), _DROPS, "eth.src address", _BEHIND_ROUTER),
        ),
    ),
    InternalGroup.DEFAULT_DENY: FilterGroup(
        of_any(Topic.GROUP, EXISTS),
        (
            GeneratedAcl((DROP,), ("drop", "reject"), "ip", _UNMATCHED),
            GeneratedAcl((DROP,), _TRACKS, "ip ct.new eth.mcast", _UNMATCHED),
            GeneratedAcl((DROP,), _TRACKS, "eth.mcast udp.src", _UNMATCHED + _DHCP_SERVERS),
            GeneratedAcl((ABOVE_RULES,), _DROPS, "eth.mcast address", _HAIRPINS + _SUBNETS),
            GeneratedAcl((AUDIT_PRIORITY,), _TRACKS, "ip", _UNMATCHED),
            GeneratedAcl(_NEEDED, _ALLOWS, "nd nd_ra", DENY_RULES),
            GeneratedAcl(
                _NEEDED,
                _ALLOWS,
                "nd nd_rs udp.src udp.dst eth.bcast eth.dst tcp icmp address",
                _DHCP_SERVERS + DENY_RULES,
            ),
        ),
        joins_by=("groups",),
    ),
    InternalGroup.NAME_LOOKUPS: FilterGroup(
        _FILTERING + _LOOKUPS,
        (
            GeneratedAcl((ALLOW,), _ALLOWS, "udp.dst address", _LOOKUPS),
            GeneratedAcl((ABOVE_RULES,), _DROPS + _TRACKS, "udp.dst address", _LOOKUPS),
        ),
        joins_by=("groups",),
        members=_LOOKUPS,
    ),
    InternalGroup.HAIRPINS: FilterGroup(
        _HAIRPINS,
        (GeneratedAcl(_NEEDED, _ALLOWS, "flags.loopback address", _HAIRPINS + _SUBNETS + DENY_RULES),),
        joins_by=("groups", "backend_of", "forward"),
    ),
    InternalGroup.UNSECURED: FilterGroup(
        _FILTERING + _UNSECURED,
        (GeneratedAcl((ABOVE_RULES,), _DROPS, "eth.src", _DHCP_SERVERS),),
        joins_by=("port_security",),
    ),
    InternalGroup.DNS_GUARD: FilterGroup(
        _FILTERING,
        (
            GeneratedAcl((ABOVE_RULES,), _DROPS, "udp.src"),
            GeneratedAcl((ABOVE_RULES,), _DROPS, "udp.src udp.dst address"),
            GeneratedAcl((0,), _TRACKS, "udp.dst"),
        ),
    ),
    InternalGroup.SENDERS: FilterGroup(
        DENY_RULES + NAMED_ADDRESSES, (GeneratedAcl((0,), _TRACKS, "ip"),), joins_by=("subnet",), members=_SUBNETS
    ),
}


def causes_of_filter(purpose: InternalGroup, acl: NetworkRow) -> Optional[Causes]:
    """Return the causes of an ACL in one of `FILTER_GROUPS`; `None` if the network has not generated it."""
    fields = {"address" if field in _ADDRESSES else field for field in fields_in(acl.values["match"]) - _PORTS}
    for kind in FILTER_GROUPS[purpose].acls:
        is_alike = acl.values["priority"] in kind.priorities and acl.values["action"] in kind.actions
        if is_alike and fields == set(kind.fields.split()):
            return kind.causes
    return None


def causes_of_policy(network: StoredNetwork, policy: NetworkRow) -> Optional[Causes]:
    """Return the causes of a policy in the network's router; `None` if the network has not generated it."""
    match = policy.values["match"]
    fields = fields_in(match)
    kind = (policy.values["priority"], policy.values["action"])
    at_uplink = network.names.uplink_router_port in constants_in(match)
    if kind == (2, "allow") and all(field.endswith(".src") for field in fields):
        return _TRANSLATED
    if kind == (FLOATING_IP_REPLY_PRIORITY, "allow") and match.startswith("ct.rpl && "):
        return _TRANSLATED + _BALANCED + of_any(Topic.UPLINK, "address")
    if kind == (1, "drop") and at_uplink and fields - _SOURCES == {"outport"}:
        return _SUBNETS
    if router_filter_of(network.names, policy.values) is RouterFilter.UNUSED_ADDRESS:
        return of_any(Topic.UPLINK, EXISTS, "address")
    if kind != (1000, "drop"):
        return causes_of_link_local_policy(policy)
    if fields == _DHCP:
        return _FILTERING
    if at_uplink and _is_anti_spoofing(policy):
        return _BEHIND_ROUTER + of_any(Topic.UPLINK, "gateway") + ROUTING
    if _is_filter_of_a_link(network, match):
        return _BEHIND_ROUTER + of_any(Topic.PEER, "subnets") + _BALANCED
    return None


def causes_of_link_local_policy(policy: NetworkRow) -> Optional[Causes]:
    """Return the causes of a policy that deny rules need in each router; `None` for another one."""
    columns = {column: policy.values[column] for column in ("priority", "match", "action")}
    return DENY_RULES + _FILTERING + _SUBNETS if columns in link_local_policies() else None


def _is_anti_spoofing(policy: NetworkRow) -> bool:
    """Whether a policy at the uplink drops all other sources of a port, or the router's own subnets from outside."""
    match = policy.values["match"]
    ports = fields_in(match) - _SOURCES
    if ports == _PORTS:
        return _is_about_all_others(match)
    if ports != {"inport"} or policy.parent is None:
        return False
    networks: list[str] = []
    for port in policy.parent.below("Logical_Router_Port"):
        networks += port.values["networks"]
    return any(cidr.text in addresses_in(match) for cidr in filter(None, map(subnet_of, networks)))


def _is_filter_of_a_link(network: StoredNetwork, match: str) -> bool:
    """Whether a match at a peer's port names all other addresses, or only those of load balancers."""
    links = {network.names.peer_link(peer) for peer in network.records.peers}
    if links.isdisjoint(constants_in(match)):
        return False
    if fields_in(match) == {"inport", "ct.dnat"}:
        return True
    if not fields_in(match) <= _PORTS | _ADDRESSES | {"ip4", "ip6"}:
        return False
    of_balancers: list[str] = []
    for balancer in network.records.balancers.values():
        of_balancers += balancer.address
    return _is_about_all_others(match) or not AddressRanges.of_texts(addresses_in(match)) - AddressRanges.of_texts(
        of_balancers
    )


def _is_about_all_others(match: str) -> bool:
    """Whether a match negates addresses, or lists their complement, which begins with the address 0."""
    expression = parsed(match)
    if expression and any(term.relation == "!=" and term.field.name in _ADDRESSES for term in expression.comparisons):
        return True
    return any(address.startswith(("0.0.0.0/", "::/")) for address in addresses_in(match))
