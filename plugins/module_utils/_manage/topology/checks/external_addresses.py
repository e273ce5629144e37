# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse a plan that gives an owner an address that another owner has or relies on in the same physical network.

This holds for every document and backup.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Collection, Iterator
from functools import cached_property
from itertools import product
from typing import NamedTuple, Optional

from ...._base.addresses import IPV6, SubnetRange, is_link_local, parse_numbers, text_of
from ...._base.diagnostic import Diagnostic
from ...._base.errors import Conflict
from ...._base.ovsdb.client import Client
from ...._base.text import few
from ...._ovn.network.row_marks import owner_of, workload_name
from ...._ovn.relations import has_unknown_addresses
from ...address_conflicts.model import AddressModel, Switch, holders_of, option, permitted
from ...address_conflicts.relied_on import relied_on
from ...address_conflicts.rows import (
    BALANCER,
    GROUP,
    NAT,
    POLICY,
    PORT,
    ROUTER,
    ROUTER_PORT,
    SWITCH,
    AddressRows,
    Row,
    Table,
)
from ...rows.operations import Operation
from ..document.diff import RowChange
from ..ownership.options import TO_CONFIRM
from ..planner.plan import TreePlan

_ALL_ADDRESSES = SubnetRange(0, 2 * IPV6 - 1, "")
_FOR_A_BACKUP = "apply the earlier version of the network instead, which chooses another address"


class _Segment(NamedTuple):
    """A physical network, and its VLAN or 0."""

    network: str
    vlan: int


class AddressHolder(NamedTuple):
    """A row that uses an address in a physical network.

    :param port: the uuid of the switch port behind which it is.
    :param is_exclusive: the address cannot be shared. Workloads can share one on purpose, as for VRRP.
    """

    owner: Optional[str]
    port: str
    name: str
    is_exclusive: bool


class Overlap(NamedTuple):
    """An address that `user` has or may use, and that `holder` has.

    :param is_certain: that cannot work.
    :param verb: what `user` does with the address.
    """

    address: str
    user: AddressHolder
    holder: AddressHolder
    is_certain: bool
    verb: str = "has"


class Clash(NamedTuple):
    """An overlap of the owner with another one, in a physical network."""

    address: str
    other_owner: str
    text: str
    is_certain: bool


class _Claim(NamedTuple):
    """A range of addresses that a port may use, or that is routed to a network."""

    subnet: SubnetRange
    user: AddressHolder
    verb: str


class _Holdings:
    """The addresses in one segment, each with its holders."""

    def __init__(self) -> None:
        self.addresses: dict[int, list[AddressHolder]] = {}
        self.macs: dict[str, list[AddressHolder]] = {}
        self.claims: list[_Claim] = []
        self.relied_on: list[tuple[SubnetRange, AddressHolder]] = []

    def add_switch(self, site: AddressModel, switch: Switch) -> None:
        """Add the ports and routers of a switch."""
        for uuid, port in switch.ports.items():
            if port.get("type") != "virtual" and switch.is_enabled(uuid):  # a virtual port only reserves an address
                self._add_port(switch, uuid, port)
        ports = {link.uuid: uuid for uuid, link in switch.links.items()}
        for router, link in site.attached(switch, NAT, BALANCER):
            for use in router.claims.get(link.uuid, ()):
                name = f'the {use.what} on router "{router.name}"'
                holder = AddressHolder(owner_of(use.row), ports[link.uuid], name, is_exclusive=True)
                self.addresses.setdefault(use.address, []).append(holder)
        for addresses, owner, role, is_routed in relied_on(site, switch):
            name = f"{role} {addresses.text}" if is_routed else role
            holder = AddressHolder(owner, f"{switch.uuid} {owner}", name, is_exclusive=False)
            self.relied_on.append((addresses, holder))
            if is_routed:
                self.claims.append(_Claim(addresses, holder, "includes"))

    def _add_port(self, switch: Switch, uuid: str, port: Row) -> None:
        is_exclusive = not has_unknown_addresses(port)
        holder = AddressHolder(owner_of(port), uuid, f"the {switch.label(uuid)}", is_exclusive)
        its_addresses = set()
        for mac, addresses in map(parse_numbers, switch.entries(uuid)):
            its_addresses.update(addresses)
            if mac:
                self.macs.setdefault(mac, []).append(holder._replace(is_exclusive=uuid in switch.links))
        for address in its_addresses:
            if not is_link_local(address):
                self.addresses.setdefault(address, []).append(holder)
        for subnet in _permitted_subnets(port):
            if subnet.first not in its_addresses and not is_link_local(subnet.first):
                self.claims.append(_Claim(subnet, holder, "may use, by its port security,"))

    def overlaps(self, owner: str) -> Iterator[Overlap]:
        """Return the overlaps in which a row of an owner is the user."""
        for address, holders in self.addresses.items():
            for user, holder in _pairs(holders, owner):
                yield Overlap(text_of(address), user, holder, is_certain=user.is_exclusive and holder.is_exclusive)
        for mac, holders in self.macs.items():
            for user, holder in _pairs(holders, owner):
                yield Overlap(mac, user, holder, is_certain=user.is_exclusive or holder.is_exclusive)

        of_others = {(subnet, holder.owner): holder for subnet, holder in self.relied_on if holder.owner != owner}
        for (subnet, _other), holder in of_others.items():
            for address, user in self._within(subnet):
                if user.owner == owner:
                    yield Overlap(text_of(address), user, holder, is_certain=False)

        claims = {claim.subnet: claim for claim in self.claims if claim.user.owner == owner}  # one for each is enough
        for subnet, user, verb in claims.values():
            for address, holder in self._within(subnet):
                yield Overlap(text_of(address), user, holder, False, verb)
            for (other, _owner), holder in of_others.items():
                if other.overlaps(subnet):
                    yield Overlap(text_of(max(subnet.first, other.first)), user, holder, False, verb)

    def _within(self, subnet: SubnetRange) -> Iterator[tuple[int, AddressHolder]]:
        addresses = self._sorted_addresses
        for address in addresses[bisect_left(addresses, subnet.first) : bisect_right(addresses, subnet.last)]:
            yield from ((address, holder) for holder in self.addresses[address])

    @cached_property
    def _sorted_addresses(self) -> list[int]:
        return sorted(self.addresses)


def _permitted_subnets(port: Row) -> Iterator[SubnetRange]:
    """Return the sender addresses that port security permits. A workload of a network without it may use all."""
    if workload_name(port.get("external_ids") or {}) and not port.get("port_security"):
        yield _ALL_ADDRESSES
    for entry in port.get("port_security") or ():
        yield from permitted(entry)


def _pairs(holders: list[AddressHolder], owner: str) -> Iterator[tuple[AddressHolder, AddressHolder]]:
    """Return each holder of the owner together with each other one."""
    of_owner = [holder for holder in holders if holder.owner == owner]
    others = [holder for holder in holders if holder.owner != owner]
    return product(of_owner, others)


def check_outside_addresses(client: Client, plan: TreePlan) -> None:
    """Fail if a plan causes a clash, and add the guards against a concurrent one.

    A clash that may be intended is only a warning without `only_own`.
    """
    owner = plan.ownership.owner
    if not owner or not plan.ownership.checks_borders or not any(map(_can_add_address, plan.changes)):
        return
    guards: list[Operation] = []
    after = AddressModel(AddressRows(client, plan.operations, guards))
    localnets = after.rows.find(PORT, "type", ["localnet"])
    segments = _concerned_segments(after, localnets, plan) if localnets else set()
    if not segments:
        return
    clashes = set(_clashes(after, localnets, segments, owner))
    plan.guards += guards
    if clashes:
        _report(_new_clashes(client, clashes, segments, owner), plan)


def _new_clashes(client: Client, clashes: set[Clash], segments: Collection[_Segment], owner: str) -> list[Clash]:
    """Return those clashes that the database does not have yet, sorted."""
    before = AddressModel(AddressRows(client))
    localnets = before.rows.find(PORT, "type", ["localnet"])
    known = {(clash.address, clash.other_owner) for clash in _clashes(before, localnets, segments, owner)}
    return sorted(clash for clash in clashes if (clash.address, clash.other_owner) not in known)


def _report(clashes: list[Clash], plan: TreePlan) -> None:
    refused = [clash for clash in clashes if clash.is_certain or plan.ownership.only]
    if refused:
        remedy = _FOR_A_BACKUP if plan.ownership.restored else "use only addresses of your own"
        if not any(clash.is_certain for clash in refused):
            remedy += f". {TO_CONFIRM}"
        raise Conflict(few(clash.text for clash in refused), remedy=remedy, object=refused[0].address)
    for clash in clashes:
        remedy = "change that unless they share it on purpose"
        plan.current.warnings.append(Diagnostic("address_of_other_owner", clash.address, clash.text, remedy))


def _can_add_address(change: RowChange) -> bool:
    if change.after is None:
        return change.entity.table in (NAT, POLICY)  # a subnet without them is routed
    if change.entity.table == BALANCER:  # its backends change more often
        return bool(change.after.get("vips", {}).keys() - (change.before or {}).get("vips", {}).keys())
    return change.entity.table in (PORT, ROUTER, ROUTER_PORT, NAT, GROUP)


def _concerned_segments(site: AddressModel, localnets: Table, plan: TreePlan) -> set[_Segment]:
    """Return the segments of the switches whose ports change, and of the routers whose addresses change."""
    rows = site.rows
    changes = [change for change in plan.changes if _can_add_address(change)]
    switches = rows.find(SWITCH, "name", {change.where[1] for change in changes if change.entity.table == PORT})
    if any(change.entity.table != PORT for change in changes):
        switches.update(_switches_at_routers(site, plan, changes))
    segments: set[_Segment] = set()
    for switch in switches.values():
        segments.update(_segment_of(localnets[uuid]) for uuid in localnets.keys() & (switch.get("ports") or ()))
    return segments


def _switches_at_routers(site: AddressModel, plan: TreePlan, changes: list[RowChange]) -> Table:
    """Return the switches at the routers of the document, and at those whose load balancers change."""
    routers = site.rows.find(ROUTER, "name", {node.label for node in plan.nodes if node.kind.entity.table == ROUTER})
    balancers = [change.uuid for change in changes if change.entity.table == BALANCER and change.uuid]
    routers.update(holders_of(site.rows, ROUTER, balancers))
    groups = [change.uuid for change in changes if change.entity.table == GROUP and change.uuid]
    routers.update(site.rows.find(ROUTER, "load_balancer_group", groups))
    ports = []
    for router in site.routers(routers):
        ports += [link.name for link in router.links.values()]
    return site.switches_at(ports)


def _segment_of(localnet: Row) -> _Segment:
    return _Segment(option(localnet, "network_name"), localnet.get("tag_request") or localnet.get("tag") or 0)


def _clashes(site: AddressModel, localnets: Table, segments: Collection[_Segment], owner: str) -> Iterator[Clash]:
    for segment in segments:
        holdings = _Holdings()
        ports = [uuid for uuid, localnet in localnets.items() if _segment_of(localnet) == segment]
        for switch in site.switches(site.rows.find(SWITCH, "ports", ports)):
            holdings.add_switch(site, switch)
        for address, user, holder, is_certain, verb in holdings.overlaps(owner):
            if holder.owner and holder.owner != owner and user.port != holder.port:
                text = (
                    f"{user.name} {verb} {address}, which belongs to {holder.name} of {holder.owner} in the physical "
                    f'network "{segment.network}"'
                )
                yield Clash(address, holder.owner, text, is_certain)
