# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the addresses of routers: subnets, next hops, NAT rules and load balancers."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import combinations

from ..._base.addresses import IPV6, SubnetRange, is_link_local, number_of, text_of
from ..._base.errors import few
from .model import (
    AddressConflict,
    AddressModel,
    RouterAddresses,
    RouterPort,
    Switch,
    Use,
    balancers_of,
    is_default,
    option,
    subnets,
    vips,
)
from .rows import BALANCER, NAT, ROUTE, ROUTER, Row

_TAKEN, _EITHER = "external addresses that are taken", "use different addresses, or packets can reach either"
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
        if hop.address in router.ips and not _is_host_route(hop.row):
            label = _label(hop)
            text = (
                f'router "{router.name}": {label} is the address of its own port "{router.ips[hop.address].name}"; '
                "use the address of the neighbor"
            )
            yield AddressConflict(
                "next hops that are the router itself", label, text, (hop.uuid, router.ips[hop.address].uuid)
            )
        elif not (router.link_to(hop.address) or hop.row.get("output_port")):
            near = sorted(
                subnet
                for link in router.links.values()
                for subnet in link.subnets
                if (subnet.first < IPV6) == (hop.address < IPV6)
            )
            if near:
                label = _label(hop)
                text = (
                    f'router "{router.name}": {label} is outside of the networks of its ports '
                    f"({few([subnet.text for subnet in near])}), "
                    "so OVN does not use it; correct the address, or add a port in its subnet"
                )
                yield AddressConflict("next hops outside of the router's networks", label, text, (hop.uuid,))


def _is_host_route(row: Row) -> bool:
    """Whether a route is for one address.

    Incus points such routes at the router itself, so that other zones learn its VIPs.
    """
    return any(prefix.first == prefix.last for prefix in subnets([row.get("ip_prefix", "")]))


def _label(use: Use) -> str:
    return f"{text_of(use.address)} ({use.what})"


def _overlaps(site: AddressModel, router: RouterAddresses) -> Iterator[AddressConflict]:
    """Two uplinks can be in one subnet, but two switches with workloads cannot."""
    links = [link for link in router.links.values() if link.enabled and not option(link.row, "route_table")]
    widest: list[tuple[SubnetRange, RouterPort]] = []
    pairs = [(subnet, link) for link in links for subnet in link.subnets]
    for subnet, link in sorted(pairs, key=lambda pair: (pair[0].first, -pair[0].last, pair[1].name)):
        if not widest or not widest[-1][0].overlaps(subnet):
            widest.append((subnet, link))
            continue
        wide, other = widest[-1]
        switches = site.switches(site.switches_at({link.name, other.name}))
        if (
            len(switches) == 2
            and subnet.first != subnet.last
            and all(switch.routed and _has_workloads(switch) for switch in switches)
        ):
            label = f'{subnet.text} of port "{link.name}"'
            text = (
                f'router "{router.name}": {label} overlaps {wide.text} of port "{other.name}", '
                "so packets can go to the wrong switch; use different subnets"
            )
            yield AddressConflict("overlapping subnets", label, text, (link.uuid, other.uuid))


def _has_workloads(switch: Switch) -> bool:
    return any(not port.get("type") for port in switch.ports.values())


def _floating_ips(router: RouterAddresses) -> Iterator[AddressConflict]:
    """A floating IP takes all connections to its address."""
    uses: dict[int, list[Use]] = {}
    for use in router.external_ips:
        if use.row.get("type") != "snat" and use.address not in router.ips and not any(map(use.row.get, _CONDITIONS)):
            uses.setdefault(use.address, []).append(use)
    for use in vips(router.balancers) if uses else ():
        uses.get(use.address, []).append(use)
    for address, some in uses.items():
        for one, other in combinations(some, 2):
            if one.table == NAT and _compete(one.row, other):
                first, second = sorted((one.what, other.what))
                text = (
                    f'router "{router.name}": {text_of(address)} is the {first} and the {second}, '
                    "so connections can reach either; use different addresses"
                )
                yield AddressConflict(
                    "addresses with two uses",
                    f'{text_of(address)} of router "{router.name}"',
                    text,
                    (one.uuid, other.uuid),
                )


def _compete(rule: Row, other: Use) -> bool:
    target = number_of(rule.get("logical_ip", ""))
    if other.table == NAT:
        return rule.get("gateway_port") == other.row.get("gateway_port") and target != number_of(
            other.row.get("logical_ip", "")
        )
    # Octavia writes the floating IP of a VIP into both rows
    return all(use.address != target for use in vips({other.uuid: other.row}))


def judge_claims(site: AddressModel, switch: Switch) -> Iterator[AddressConflict]:
    """Return the external addresses and VIPs that something else in a switch has as well: another router, a port, or a
    next hop.
    """
    attached = site.attached(switch)
    claims: dict[int, list[tuple[RouterAddresses, Use]]] = {}
    for router, link in attached:
        for use in router.claims.get(link.uuid, ()):
            claims.setdefault(use.address, []).append((router, use))
    hops: dict[int, list[tuple[RouterAddresses, Use]]] = {}
    for router, _link in attached if claims else ():
        for hop in router.next_hops:
            hops.setdefault(hop.address, []).append((router, hop))
    for address, some in claims.items():
        routers, rows = {router.uuid for router, _use in some}, {use.uuid for _router, use in some}
        ports = [
            uuid
            for uuid in switch.holders.get(address, ())
            if switch.is_enabled(uuid) and not all(_reserves(switch, uuid, use) for _router, use in some)
        ]
        # The route of another router can lead to a floating IP, but hardly its default route.
        taken = [
            (router, hop)
            for router, hop in hops.get(address, ())
            if router.uuid in routers or (hop.table == ROUTE and is_default(hop.row))
        ]
        if ports or taken or (len(routers) > 1 and len(rows) > 1):
            labels = [
                *_labels(some),
                *sorted(f"the address of {switch.label(uuid)}" for uuid in ports),
                *_labels(taken),
            ]
            text = f'switch "{switch.name}": {text_of(address)} is {labels[0]}, and also {few(labels[1:])}; {_EITHER}'
            uuids = (*sorted(rows), *switch.rows_of(ports), *(hop.uuid for _router, hop in taken))
            yield AddressConflict(_TAKEN, f'{text_of(address)} in switch "{switch.name}"', text, uuids)


def judge_physical_network(site: AddressModel, switch: Switch) -> Iterator[AddressConflict]:
    """Return the floating IPs that are also external addresses in another switch of the same physical network."""
    claims = (
        [
            (router, use)
            for router, link in site.attached(switch)
            for use in router.claims.get(link.uuid, ())
            if use.table == NAT
        ]
        if switch.physical
        else []
    )
    own = {use.address: (router, use) for router, use in claims}
    rivals = site.rows.find(NAT, "external_ip", {use.row["external_ip"] for _router, use in claims}).keys() - {
        use.uuid for _router, use in claims
    }
    for router in site.routers(site.rows.find(ROUTER, "nat", rivals)):
        for use in (use for use in router.external_ips if use.uuid in rivals and use.address in own):
            pair, link = [own[use.address], (router, use)], router.place_of(use)
            others = site.switches(site.switches_at([link.name])) if link and link.enabled else []
            shared = [
                name for other in others if other is not switch for name, _vlan in other.physical & switch.physical
            ]
            if shared and router is not pair[0][0] and any(one.row.get("type") != "snat" for _router, one in pair):
                first, second = _labels(pair)
                text = (
                    f'physical network "{shared[0]}": {text_of(use.address)} is {first}, and also {second}; {_EITHER}'
                )
                yield AddressConflict(
                    _TAKEN,
                    f'{text_of(use.address)} in physical network "{shared[0]}"',
                    text,
                    tuple(sorted(one.uuid for _router, one in pair)),
                )


def _labels(uses: Iterable[tuple[RouterAddresses, Use]]) -> list[str]:
    """Return one label for each router."""
    ordered = sorted(uses, key=lambda pair: (pair[0].name, pair[1].what))
    return list({router.uuid: f'the {use.what} on router "{router.name}"' for router, use in ordered}.values())


def _reserves(switch: Switch, uuid: str, use: Use) -> bool:
    """Whether a port only keeps others from taking an external address or a VIP."""
    port = switch.ports[uuid]
    if port.get("type") == "virtual" or (use.table == BALANCER and not switch.open and uuid not in switch.links):
        return True
    macs = {use.row.get("external_mac"), (use.row.get("external_ids") or {}).get("neutron:fip_external_mac")}
    marks = port.get("external_ids") or {}
    by_neutron = marks.get("neutron:device_owner") == "network:floatingip" or marks.get(
        "neutron:port_name", ""
    ).startswith("ovn-lb-vip-")
    return by_neutron or any(
        mac and entry.lower().startswith(mac.lower()) for mac in macs for entry in switch.entries(uuid)
    )


def judge_targets(
    site: AddressModel, switch: Switch, uses: Iterable[tuple[RouterAddresses, Use]], emptied: bool
) -> Iterator[AddressConflict]:
    """Return the backends and the targets of floating IPs in a subnet of a switch that no port has.

    A switch without workloads is not complete yet.

    :param emptied: the task removes ports of the switch.
    """
    missing = (
        [(router, use) for router, use in uses if switch.lacks(use.address)]
        if emptied or _has_workloads(switch)
        else []
    )
    if not missing:
        return
    virtual = {use.address for use in vips(site.rows.get(BALANCER, balancers_of(site.rows, switch.row)))}
    virtual.update(use.address for router, link in site.attached(switch) for use in router.claims.get(link.uuid, ()))
    for router, use in missing:
        size = min((subnet.last - subnet.first for subnet in switch.subnets if subnet.has(use.address)), default=0)
        if use.address not in virtual and not any(
            prefix.last - prefix.first < size for prefix, _route in router.routes_to(use.address)
        ):
            label = _label(use)
            text = (
                f'switch "{switch.name}": no port has the address {label}, so connections to it fail; '
                "correct the address, or add the port"
            )
            yield AddressConflict(
                "backends that no port has" if use.table == BALANCER else "floating IPs without a port",
                label,
                text,
                (use.uuid,),
            )
