# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The addresses in a physical network that an owner depends on, although none of its rows answers for them."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple, Optional

from ..._base.addresses import SubnetRange, is_link_local, text_of, version_of
from ..._ovn import marks
from ..._ovn.network.generated import CLOSED_SUBNET_PRIORITY
from ..._ovn.network.names import RowNames
from ..._ovn.network.row_marks import owner_of
from .model import AddressModel, RouterAddresses, RouterPort, Switch, numbers, words
from .rows import NAT, POLICY, ROUTE


class Reliance(NamedTuple):
    """One address or routed subnet.

    :param role: what it is for its owner, such as `a next hop`.
    """

    addresses: SubnetRange
    owner: Optional[str]
    role: str
    is_routed: bool = False


def relied_on(site: AddressModel, switch: Switch) -> Iterator[Reliance]:
    """Return the next hops, gateways, DHCP servers and routed subnets of everything in one switch."""
    yield from _of_guests(switch)
    owners = {link.uuid: owner_of(switch.ports[uuid]) for uuid, link in switch.links.items()}
    for router, link in site.attached(switch, ROUTE, NAT):
        owner = owners[link.uuid]
        for hop in router.route_next_hops:
            if link.reaches(hop.address):
                yield Reliance(_single(hop.address), owner, "a next hop")
        if owner and link.name == RowNames(owner).uplink_router_port:
            for subnet in _routed_subnets(site, router, link):
                yield Reliance(subnet, owner, "the routed subnet", is_routed=True)


def _of_guests(switch: Switch) -> Iterator[Reliance]:
    """Return what the guests of a physical subnet use. An earlier release has only marked their ports."""
    ids = switch.row.get("external_ids") or {}
    owner = owner_of(switch.row)
    gateways = {ids.get(marks.NEXT_HOPS, "")}
    for port in switch.ports.values():
        gateways.add((port.get("external_ids") or {}).get(marks.GATEWAYS, ""))
    for role, texts in (("a gateway", gateways), ("a DHCP server", [ids.get(marks.DHCP_SERVERS, "")])):
        for address in set(numbers(texts)):
            if not is_link_local(address):
                yield Reliance(_single(address), owner, role)


def _routed_subnets(site: AddressModel, router: RouterAddresses, uplink: RouterPort) -> list[SubnetRange]:
    """Return the subnets of a network that have neither SNAT nor `outside: none`."""
    rules = [rule for rule in router.nat.values() if rule.get("type") == "snat" and not rule.get("allowed_ext_ips")]
    hidden = {rule.get("logical_ip") for rule in rules}
    versions = set(map(version_of, uplink.ips))
    subnets = []
    for link in router.links.values():
        if link.name != uplink.name and not link.row.get("peer"):
            subnets += [subnet for subnet in link.subnets if version_of(subnet.first) in versions]
    subnets = [subnet for subnet in subnets if subnet.text not in hidden]
    if not subnets:
        return []

    for policy in site.rows.get(POLICY, router.row.get("policies") or ()).values():
        if (policy.get("priority"), policy.get("action")) == (CLOSED_SUBNET_PRIORITY, "drop"):
            hidden.update(words(policy["match"]))
    return [subnet for subnet in subnets if subnet.text not in hidden]


def _single(address: int) -> SubnetRange:
    return SubnetRange(address, address, text_of(address))
