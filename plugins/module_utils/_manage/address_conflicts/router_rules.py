# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the addresses within a router: subnets, next hops, NAT rules and load balancers."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations
from typing import Optional

from ..._base.addresses import IPV6, SubnetRange, is_link_local, number_of, text_of
from ..._base.diagnostic import Diagnostic
from ..._base.text import few
from .model import (
    AddressConflict,
    AddressModel,
    RouterAddresses,
    RouterPort,
    Switch,
    Use,
    option,
    subnets,
    subnets_of,
    vips,
)
from .rows import NAT, Row

# with one of these, a NAT rule applies only to some packets
_CONDITIONS = ("match", "allowed_ext_ips", "exempted_ext_ips")


def judge_router(site: AddressModel, router: RouterAddresses) -> Iterator[AddressConflict]:
    """Return the contradictions within a router."""
    yield from _next_hops(router)
    yield from _overlaps(site, router)
    yield from _floating_ips(router)


def _next_hops(router: RouterAddresses) -> Iterator[AddressConflict]:
    for hop in router.next_hops:
        if is_link_local(hop.address):
            continue
        if hop.address in router.ips and not _is_meant_for_itself(router, hop):
            yield _hop_is_own_address(router, hop)
        elif not router.link_to(hop.address) and not hop.row.get("output_port"):
            yield from _hop_outside_of_networks(router, hop)


def _hop_is_own_address(router: RouterAddresses, hop: Use) -> AddressConflict:
    link = router.ips[hop.address]
    label = use_label(hop)
    diagnostic = Diagnostic(
        "next_hop_is_router",
        f'router "{router.name}"',
        f'{label} is the address of its own port "{link.name}"',
        "use the address of the neighbor",
    )
    kind = "next hops that are the router itself"
    return AddressConflict(kind, diagnostic, (hop.uuid, link.uuid), next_hop=text_of(hop.address))


def _hop_outside_of_networks(router: RouterAddresses, hop: Use) -> Iterator[AddressConflict]:
    is_ipv4 = hop.address < IPV6
    same_family = sorted(subnet for subnet in subnets_of(router.links.values()) if (subnet.first < IPV6) == is_ipv4)
    if not same_family:
        return
    label = use_label(hop)
    diagnostic = Diagnostic(
        "next_hop_outside_networks",
        f'router "{router.name}"',
        f"{label} is outside of the networks of its ports ({few(subnet.text for subnet in same_family)}), so "
        "OVN does not use it",
        "correct the address, or add a port in its subnet",
    )
    kind = "next hops outside of the router's networks"
    yield AddressConflict(kind, diagnostic, (hop.uuid,), next_hop=text_of(hop.address))


def _is_meant_for_itself(router: RouterAddresses, hop: Use) -> bool:
    """Whether a next hop is the router's own address on purpose.

    Packets can leave through one port and return through another, which has its own route table. Incus points host
    routes at the router itself, so that other zones learn its VIPs.
    """
    link = router.ips[hop.address]
    output_port = hop.row.get("output_port")
    if output_port and output_port not in (link.name, link.uuid):
        return True
    return any(prefix.first == prefix.last for prefix in subnets([hop.row.get("ip_prefix", "")]))


def use_label(use: Use) -> str:
    """Return an address with its purpose, for a warning."""
    return f"{text_of(use.address)} ({use.what})"


def _overlaps(site: AddressModel, router: RouterAddresses) -> Iterator[AddressConflict]:
    """Two uplinks can be in one subnet, but two switches with workloads cannot."""
    widest: Optional[tuple[SubnetRange, RouterPort]] = None  # the last subnet that is within no other one
    for subnet, link in _routed_subnets(router):
        if widest is None or not widest[0].overlaps(subnet):
            widest = subnet, link
            continue
        wide, other = widest
        switches = site.switches(site.switches_at({link.name, other.name}))
        if len(switches) != 2 or subnet.first == subnet.last:
            continue
        if all(switch.routed and has_workloads(switch) for switch in switches):
            label = f'{subnet.text} of port "{link.name}"'
            diagnostic = Diagnostic(
                "subnets_overlap",
                f'router "{router.name}"',
                f'{label} overlaps {wide.text} of port "{other.name}", so packets can go to the wrong switch',
                "use different subnets",
            )
            yield AddressConflict("overlapping subnets", diagnostic, (link.uuid, other.uuid))


def _routed_subnets(router: RouterAddresses) -> list[tuple[SubnetRange, RouterPort]]:
    """Return the subnets of the main routing table with their ports, each before those that it contains."""
    pairs = []
    for link in router.links.values():
        if link.enabled and not option(link.row, "route_table"):
            pairs += [(subnet, link) for subnet in link.subnets]

    def position(pair: tuple[SubnetRange, RouterPort]) -> tuple[int, int, str]:
        subnet, link = pair
        return subnet.first, -subnet.last, link.name

    return sorted(pairs, key=position)


def has_workloads(switch: Switch) -> bool:
    """Whether a switch has a port without a type."""
    return any(not port.get("type") for port in switch.ports.values())


def _floating_ips(router: RouterAddresses) -> Iterator[AddressConflict]:
    """A floating IP takes all connections to its address."""
    uses: dict[int, list[Use]] = {}
    for use in router.external_ips:
        if use.row.get("type") != "snat" and use.address not in router.ips and not any(map(use.row.get, _CONDITIONS)):
            uses.setdefault(use.address, []).append(use)
    if not uses:
        return
    for vip in vips(router.balancers):
        if vip.address in uses:
            uses[vip.address].append(vip)
    for same_address in uses.values():
        for rule, other in combinations(same_address, 2):
            if rule.table == NAT and _compete(rule.row, other):
                yield _two_uses(router, rule, other)


def _two_uses(router: RouterAddresses, rule: Use, other: Use) -> AddressConflict:
    address = text_of(rule.address)
    first, second = sorted((rule.what, other.what))
    diagnostic = Diagnostic(
        "duplicate_address",
        f'router "{router.name}"',
        f"{address} is the {first} and the {second}, so connections can reach either",
        "use different addresses",
    )
    return AddressConflict("addresses with two uses", diagnostic, (rule.uuid, other.uuid), address=address)


def _compete(rule: Row, other: Use) -> bool:
    target = number_of(rule.get("logical_ip", ""))
    if other.table == NAT:
        other_target = number_of(other.row.get("logical_ip", ""))
        return rule.get("gateway_port") == other.row.get("gateway_port") and target != other_target
    # Octavia writes the floating IP of a VIP into both rows
    return all(use.address != target for use in vips({other.uuid: other.row}))
