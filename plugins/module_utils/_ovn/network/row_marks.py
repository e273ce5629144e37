# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decode the marks of a single row: the names that the user wrote, and the addresses that were chosen. Pure.

A function returns `None` if the row is not of its kind.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple, Optional

from .. import marks
from ..tables.columns import OWNER_KEY

ExternalIds = Mapping[str, str]


class WorkloadMarks(NamedTuple):
    """The marks of a workload's port, or of its port binding.

    :param addresses: the MAC address, then the IP addresses with prefix lengths.
    """

    network: str
    name: str
    subnet: str
    addresses: list[str]
    floating_ips: list[str]
    gateways: list[str]
    routes: list[str]
    names: list[str]


class SubnetMarks(NamedTuple):
    """The marks of a subnet's switch."""

    network: str
    name: str
    cidrs: list[str]
    health_check_sources: list[str]
    kept_gateways: list[str]  # from before the subnet grew


class BalancerMarks(NamedTuple):
    """The marks of a load balancer or forward.

    :param name: for a forward, the name of its workload.
    :param subnet: empty if its addresses are in the uplink.
    :param addresses: empty if it uses the router's addresses.
    """

    name: str
    is_forward: bool
    subnet: str
    addresses: list[str]
    names: list[str]


class UplinkMarks(NamedTuple):
    """The marks of a router with an uplink."""

    switch: str
    addresses: list[str]
    chassis: list[str]


def owner_of(row: Mapping[str, Any]) -> Optional[str]:
    """Return the network or document that has created a row."""
    external_ids: ExternalIds = row.get("external_ids") or {}
    return external_ids.get(OWNER_KEY)


def workload_marks(ids: ExternalIds) -> Optional[WorkloadMarks]:
    """Decode a switch port."""
    if marks.WORKLOAD not in ids:
        return None
    return WorkloadMarks(
        network=ids.get(OWNER_KEY, ""),
        name=ids[marks.WORKLOAD],
        subnet=ids.get(marks.SUBNET, ""),
        addresses=_words(ids, marks.ADDRESSES),
        floating_ips=_words(ids, marks.FLOATING_IPS),
        gateways=_words(ids, marks.GATEWAYS),
        routes=_words(ids, marks.ROUTES),
        names=_words(ids, marks.NAMES),
    )


def workload_name(ids: ExternalIds) -> Optional[str]:
    """Decode only the workload's name from a switch port."""
    return ids.get(marks.WORKLOAD)


def subnet_marks(ids: ExternalIds) -> Optional[SubnetMarks]:
    """Decode a switch."""
    if marks.SUBNET not in ids:
        return None
    return SubnetMarks(
        ids.get(OWNER_KEY, ""),
        ids[marks.SUBNET],
        _words(ids, marks.CIDR),
        _words(ids, marks.ADDRESSES),
        _words(ids, marks.GATEWAYS),
    )


def balancer_marks(ids: ExternalIds) -> Optional[BalancerMarks]:
    """Decode a load balancer."""
    name = ids.get(marks.LOAD_BALANCER) or ids.get(marks.WORKLOAD)
    if not name:
        return None
    return BalancerMarks(
        name=name,
        is_forward=marks.LOAD_BALANCER not in ids,
        subnet=ids.get(marks.SUBNET, ""),
        addresses=_words(ids, marks.ADDRESSES),
        names=_words(ids, marks.NAMES),
    )


def uplink_marks(ids: ExternalIds) -> Optional[UplinkMarks]:
    """Decode a router."""
    if marks.UPLINK not in ids:
        return None
    return UplinkMarks(ids[marks.UPLINK], _words(ids, marks.ADDRESSES), _words(ids, marks.CHASSIS))


def security_group_name(ids: ExternalIds) -> Optional[str]:
    """Decode a port group."""
    return ids.get(marks.SECURITY_GROUP)


def peer_name(ids: ExternalIds) -> Optional[str]:
    """Decode only the other network's name from a router port."""
    return ids.get(marks.PEER)


def has_rule_mark(ids: ExternalIds) -> bool:
    """Whether a network has calculated an ACL's match from a rule."""
    return marks.RULE in ids


def has_shared_mark(ids: ExternalIds) -> bool:
    """Whether a row is the provider network's switch or localnet port, which networks share."""
    return marks.SHARED in ids


def _words(ids: ExternalIds, mark: str) -> list[str]:
    return ids[mark].split() if mark in ids else []
