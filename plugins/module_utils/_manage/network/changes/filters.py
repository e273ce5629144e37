# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize the ACLs and policies that a network makes for its defaults, and name what they follow from. Pure.

The fields in a match tell them from those of `document`.
"""

from __future__ import annotations

from typing import NamedTuple, Optional

from .causes import EXISTS, ROUTING, Causes, of_any
from .matches import constants_in, fields_in
from .records import Topic
from .rows import NetworkRow

_FILTERING = of_any(Topic.WORKLOAD, "groups")
_SUBNETS = of_any(Topic.SUBNET, "cidr", "outside", "isolated", "physical") + of_any(Topic.UPLINK, EXISTS, "address")
_DHCP_SERVERS = of_any(Topic.SUBNET, "gateway", "cidr", "dhcp")
_LOOKUPS = of_any(Topic.GROUP, "rules") + of_any(Topic.SUBNET, "dns", "cidr", "gateway")
_BACKENDS = of_any(Topic.BALANCER, "backends", "address")
_UNSECURED = of_any(Topic.WORKLOAD, "port_security") + of_any(Topic.SUBNET, "physical")
_TRANSLATED = (
    of_any(Topic.WORKLOAD, "floating_ip", "forward", "address")
    + of_any(Topic.BALANCER, "backends", "backend_port", "port", "protocol", "subnet")
    + _SUBNETS
)
_ADDRESSES = frozenset({"ip4.src", "ip6.src", "ip4.dst", "ip6.dst"})
_PORTS = frozenset({"inport", "outport"})
_DHCP = frozenset({"udp.src", "udp.dst"})


class GeneratedAcl(NamedTuple):
    """One kind of ACL in a port group.

    :param fields: those in its match, without ports and IP addresses.
    :param causes: those of its match. It also comes and goes with its port group.
    """

    fields: frozenset[str]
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


def _acl(fields: str, causes: Causes = ()) -> GeneratedAcl:
    return GeneratedAcl(frozenset(fields.split()), causes)


# By the end of their names.
FILTER_GROUPS = {
    "uplink": FilterGroup(_SUBNETS, (_acl("", _SUBNETS), _acl("eth.src", _SUBNETS))),
    "sg": FilterGroup(
        of_any(Topic.GROUP, EXISTS),
        (_acl("ip"), _acl("nd nd_ra"), _acl("nd nd_rs udp.src udp.dst eth.bcast eth.dst", _DHCP_SERVERS)),
        joins_by=("groups",),
    ),
    "names": FilterGroup(_FILTERING + _LOOKUPS, (_acl("udp.dst", _LOOKUPS),), ("groups",), _LOOKUPS),
    "backends": FilterGroup(
        _FILTERING + _BACKENDS + of_any(Topic.WORKLOAD, "forward"),
        (_acl("flags.loopback", _FILTERING + _BACKENDS + _SUBNETS + of_any(Topic.WORKLOAD, "forward")),),
        joins_by=("groups", "backend_of", "forward"),
    ),
    "unsecured": FilterGroup(_FILTERING + _UNSECURED, (_acl("eth.src", _DHCP_SERVERS),), ("port_security",)),
    "all": FilterGroup(_FILTERING, (_acl("udp.src"), _acl("udp.src udp.dst"), _acl("udp.dst"))),
}
_ACL_PRIORITIES = (0, 1001, 1002, 1003)


def causes_of_filter(purpose: str, acl: NetworkRow) -> Optional[Causes]:
    """Return the causes of an ACL in one of `FILTER_GROUPS`; `None` if the network has not generated it."""
    if acl.values["priority"] not in _ACL_PRIORITIES:
        return None
    group = FILTER_GROUPS[purpose]
    fields = fields_in(acl.values["match"]) - _PORTS - _ADDRESSES
    return next((kind.causes for kind in group.acls if kind.fields == fields), None)


def causes_of_policy(network: str, policy: NetworkRow) -> Optional[Causes]:
    """Return the causes of a policy in the network's router; `None` if the network has not generated it."""
    match = policy.values["match"]
    fields = fields_in(match)
    kind = (policy.values["priority"], policy.values["action"])
    if kind == (1000, "drop") and fields == _DHCP:
        return _FILTERING
    is_at_uplink = f"{network}-to-uplink" in constants_in(match)
    if kind in ((1000, "drop"), (1, "drop")) and is_at_uplink and fields <= _PORTS | _ADDRESSES:
        return _SUBNETS + of_any(Topic.UPLINK, "gateway") + ROUTING
    if kind == (2, "allow") and all(field.endswith(".src") for field in fields):
        return _TRANSLATED
    return None
