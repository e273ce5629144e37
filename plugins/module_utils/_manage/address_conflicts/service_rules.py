# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the addresses that NAT rules and load balancers claim or expect in a switch."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Optional

from ..._base.addresses import text_of
from ..._base.diagnostic import Diagnostic
from ..._base.text import few
from .model import (
    AddressConflict,
    AddressModel,
    RouterAddresses,
    RouterPort,
    RouterUse,
    Switch,
    Use,
    balancers_of,
    is_default,
    vips,
)
from .router_rules import has_workloads, use_label
from .rows import BALANCER, NAT, POLICY, ROUTE, ROUTER, Row

_TAKEN = "external addresses that are taken"
_EITHER = "use different addresses, or packets can reach either"


def judge_claims(site: AddressModel, switch: Switch) -> Iterator[AddressConflict]:
    """Return the external addresses and VIPs that another router, a port or a next hop in a switch has as well."""
    claims = _by_address(_claims_in(site, switch))
    if not claims:
        return
    next_hops = []
    for router, _link in site.attached(switch, ROUTE, POLICY):
        next_hops += [RouterUse(router, hop) for hop in router.next_hops]
    hops = _by_address(next_hops)
    for address, claimants in claims.items():
        yield from _taken(switch, address, claimants, hops.get(address, []))


def _claims_in(site: AddressModel, switch: Switch) -> list[RouterUse]:
    """Return the external addresses and VIPs for which routers answer ARP requests in a switch."""
    claims = []
    for router, link in site.attached(switch, NAT, BALANCER):
        claims += [RouterUse(router, use) for use in router.claims.get(link.uuid, ())]
    return claims


def _by_address(uses: Iterable[RouterUse]) -> dict[int, list[RouterUse]]:
    by_address: dict[int, list[RouterUse]] = {}
    for router_use in uses:
        by_address.setdefault(router_use.use.address, []).append(router_use)
    return by_address


def _taken(switch: Switch, address: int, claims: list[RouterUse], hops: list[RouterUse]) -> Iterator[AddressConflict]:
    """Return the conflict of one address, if there is one, given the claims and the next hops that have it."""
    routers = {claim.router.uuid for claim in claims}
    rows = {claim.use.uuid for claim in claims}
    ports = _rival_ports(switch, address, claims)
    # The route of another router can lead to a floating IP, but hardly its default route.
    rival_hops = [hop for hop in hops if hop.router.uuid in routers or _is_of_default_route(hop.use)]
    if not (ports or rival_hops or _has_rival_routers(claims)):
        return
    port_labels = sorted(f"the address of {switch.label(uuid)}" for uuid in ports)
    first, *others = _labels(claims) + port_labels + _labels(rival_hops)
    diagnostic = Diagnostic(
        "duplicate_address",
        f'switch "{switch.name}"',
        f"{text_of(address)} is {first}, and also {few(others)}",
        _EITHER,
    )
    uuids = (*sorted(rows), *switch.rows_of(ports), *(hop.use.uuid for hop in rival_hops))
    yield AddressConflict(_TAKEN, diagnostic, uuids, address=text_of(address))


def _has_rival_routers(claims: list[RouterUse]) -> bool:
    """Whether several routers claim an address, and not because all of them have the same load balancer."""
    rows_by_router: dict[str, set[str]] = {}
    for router, use in claims:
        rows_by_router.setdefault(router.uuid, set()).add(use.uuid)
    return not set.intersection(*rows_by_router.values())


def _rival_ports(switch: Switch, address: int, claims: list[RouterUse]) -> list[str]:
    """Return the enabled ports that have a claimed address, except those that only reserve it."""
    ports = []
    for uuid in switch.holders.get(address, ()):
        if switch.is_enabled(uuid) and not all(_reserves(switch, uuid, claim.use) for claim in claims):
            ports.append(uuid)
    return ports


def _is_of_default_route(hop: Use) -> bool:
    return hop.table == ROUTE and is_default(hop.row)


def judge_physical_network(site: AddressModel, switch: Switch) -> Iterator[AddressConflict]:
    """Return the floating IPs that are also external addresses in another switch of the same physical network."""
    if not switch.physical:
        return
    claims = [claim for claim in _claims_in(site, switch) if claim.use.table == NAT]
    claim_of = {claim.use.address: claim for claim in claims}
    same_address = site.rows.find(NAT, "external_ip", {claim.use.row["external_ip"] for claim in claims})
    rivals = same_address.keys() - {claim.use.uuid for claim in claims}
    for router in site.routers(site.rows.find(ROUTER, "nat", rivals)):
        for use in router.external_ips:
            if use.uuid in rivals and use.address in claim_of:
                yield from _taken_elsewhere(site, switch, claim_of[use.address], RouterUse(router, use))


def _taken_elsewhere(
    site: AddressModel, switch: Switch, claim: RouterUse, rival: RouterUse
) -> Iterator[AddressConflict]:
    """Return the conflict of two NAT rules with one external address, if the rival is in the same physical network."""
    network = _shared_network(site, switch, rival.router.place_of(rival.use))
    if network is None or rival.router is claim.router:
        return
    if claim.use.row.get("type") == rival.use.row.get("type") == "snat":
        return
    address = text_of(rival.use.address)
    first, second = _labels([claim, rival])
    diagnostic = Diagnostic(
        "duplicate_address", f'physical network "{network}"', f"{address} is {first}, and also {second}", _EITHER
    )
    uuids = tuple(sorted((claim.use.uuid, rival.use.uuid)))
    yield AddressConflict(_TAKEN, diagnostic, uuids, address=address)


def _shared_network(site: AddressModel, switch: Switch, link: Optional[RouterPort]) -> Optional[str]:
    """Return the name of a physical network that a switch has in common with the other switch of a router port."""
    if not link or not link.enabled:
        return None
    for other in site.switches(site.switches_at([link.name])):
        if other is not switch:
            for name, _vlan in other.physical & switch.physical:
                return name
    return None


def _labels(uses: Iterable[RouterUse]) -> list[str]:
    """Return one label for each router."""
    labels = {}
    for router, use in sorted(uses, key=lambda router_use: (router_use.router.name, router_use.use.what)):
        labels[router.uuid] = f'the {use.what} on router "{router.name}"'
    return list(labels.values())


def _reserves(switch: Switch, uuid: str, use: Use) -> bool:
    """Whether a port only keeps others from taking an external address or a VIP."""
    port = switch.ports[uuid]
    if port.get("type") == "virtual" or _is_reservation_of_neutron(port):
        return True
    if use.table == BALANCER and not switch.has_unknown_hosts and uuid not in switch.links:
        return True  # only ports of OVN send here, and a load balancer takes their packets before this port
    macs = (use.row.get("external_mac"), (use.row.get("external_ids") or {}).get("neutron:fip_external_mac"))
    prefixes = tuple(mac.lower() for mac in macs if mac)
    return any(entry.lower().startswith(prefixes) for entry in switch.entries(uuid))


def _is_reservation_of_neutron(port: Row) -> bool:
    marks = port.get("external_ids") or {}
    if marks.get("neutron:device_owner") == "network:floatingip":
        return True
    return bool(marks.get("neutron:port_name", "").startswith("ovn-lb-vip-"))


def judge_targets(
    site: AddressModel, switch: Switch, targets: Iterable[RouterUse], emptied: bool
) -> Iterator[AddressConflict]:
    """Return the backends and the targets of floating IPs in a subnet of a switch that no port has.

    :param emptied: the task removes ports of the switch.
    """
    if not emptied and not has_workloads(switch):
        return  # the switch is not complete yet
    missing = [target for target in targets if switch.lacks(target.use.address)]
    if not missing:
        return
    virtual = {use.address for use in vips(site.rows.get(BALANCER, balancers_of(site.rows, switch.row)))}
    virtual.update(claim.use.address for claim in _claims_in(site, switch))
    for router, use in missing:
        if use.address in virtual or _is_routed_elsewhere(router, switch, use.address):
            continue
        label = use_label(use)
        diagnostic = Diagnostic(
            "target_without_port",
            f'switch "{switch.name}"',
            f"no port has the address {label}, so connections to it fail",
            "correct the address, or add the port",
        )
        kind = "backends that no port has" if use.table == BALANCER else "floating IPs without a port"
        yield AddressConflict(kind, diagnostic, (use.uuid,))


def _is_routed_elsewhere(router: RouterAddresses, switch: Switch, address: int) -> bool:
    """Whether a static route to an address is more specific than its subnet in a switch."""
    size = min((subnet.last - subnet.first for subnet in switch.subnets if subnet.has(address)), default=0)
    return any(prefix.last - prefix.first < size for prefix, _route in router.routes_to(address))
