# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse a plan that gives an owner an address that another owner has in the same physical network.

This holds for every document and backup.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Collection, Iterator
from itertools import product
from typing import NamedTuple, Optional

from ..._base.addresses import IPV6, SubnetRange, is_link_local, parse_numbers, text_of
from ..._base.errors import Conflict, few
from ..._base.ovsdb.client import Client
from ..._ovn import marks
from ..._ovn.tables.columns import OWNER_KEY
from ..address_conflicts.model import AddressModel, Switch, option, permitted
from ..address_conflicts.rows import BALANCER, NAT, PORT, ROUTER, ROUTER_PORT, SWITCH, AddressRows, Row, Table
from ..rows.operations import Operation
from .diff import RowChange
from .plan import TreePlan

Segment = tuple[str, int]  # a physical network, and its VLAN or 0
_ALL_ADDRESSES = SubnetRange(0, 2 * IPV6 - 1, "")
_FOR_A_BACKUP = "apply the earlier version of the network instead, which chooses another address"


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
    :param is_only_permitted: the address is only in the port security of `user`.
    """

    address: str
    user: AddressHolder
    holder: AddressHolder
    is_certain: bool
    is_only_permitted: bool = False


class Clash(NamedTuple):
    """An overlap of the owner with another one, in a physical network."""

    address: str
    other_owner: str
    text: str
    is_certain: bool


class _Holdings:
    """The addresses in one segment, each with its holders."""

    def __init__(self) -> None:
        self.addresses: dict[int, list[AddressHolder]] = {}
        self.macs: dict[str, list[AddressHolder]] = {}
        self.subnets: list[tuple[SubnetRange, AddressHolder]] = []  # of port security

    def add_switch(self, site: AddressModel, switch: Switch) -> None:
        """Add the ports and routers of a switch."""
        for uuid, port in switch.ports.items():
            if port.get("type") != "virtual" and switch.is_enabled(uuid):  # a virtual port only reserves an address
                self._add_port(switch, uuid, port)
        ports = {link.uuid: uuid for uuid, link in switch.links.items()}
        for router, link in site.attached(switch):
            for use in router.claims.get(link.uuid, ()):
                holder = AddressHolder(
                    _owner_of(use.row), ports[link.uuid], f'the {use.what} on router "{router.name}"', is_exclusive=True
                )
                self.addresses.setdefault(use.address, []).append(holder)

    def _add_port(self, switch: Switch, uuid: str, port: Row) -> None:
        holder = AddressHolder(
            _owner_of(port),
            uuid,
            f"the {switch.label(uuid)}",
            is_exclusive="unknown" not in (port.get("addresses") or ()),
        )
        own = set()
        for mac, addresses in map(parse_numbers, switch.entries(uuid)):
            own.update(addresses)
            if mac:
                self.macs.setdefault(mac, []).append(holder._replace(is_exclusive=uuid in switch.links))
        for address in own:
            if not is_link_local(address):
                self.addresses.setdefault(address, []).append(holder)
        further = [subnet for entry in port.get("port_security") or () for subnet in permitted(entry)]
        if marks.WORKLOAD in (port.get("external_ids") or {}) and not port.get("port_security"):
            further = [_ALL_ADDRESSES]
        self.subnets += [
            (subnet, holder) for subnet in further if subnet.first not in own and not is_link_local(subnet.first)
        ]

    def overlaps(self, owner: str) -> Iterator[Overlap]:
        """Return the overlaps in which a row of an owner is the user."""
        for address, holders in self.addresses.items():
            for user, holder in _pairs(holders, owner):
                yield Overlap(text_of(address), user, holder, is_certain=user.is_exclusive and holder.is_exclusive)
        for mac, holders in self.macs.items():
            for user, holder in _pairs(holders, owner):
                yield Overlap(mac, user, holder, is_certain=user.is_exclusive or holder.is_exclusive)
        users = {subnet: user for subnet, user in self.subnets if user.owner == owner}  # one for each subnet is enough
        addresses = sorted(self.addresses) if users else []
        for subnet, user in users.items():
            for address in addresses[bisect_left(addresses, subnet.first) : bisect_right(addresses, subnet.last)]:
                for holder in self.addresses[address]:
                    yield Overlap(text_of(address), user, holder, is_certain=False, is_only_permitted=True)


def _pairs(holders: list[AddressHolder], owner: str) -> Iterator[tuple[AddressHolder, AddressHolder]]:
    return product(
        [holder for holder in holders if holder.owner == owner], [holder for holder in holders if holder.owner != owner]
    )


def check_outside_addresses(client: Client, plan: TreePlan) -> None:
    """Fail if a plan causes a clash, and add the guards against a concurrent one.

    A clash that may be intended is a warning, unless `only_own` is set.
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
        before = AddressModel(AddressRows(client))
        known = {
            (clash.address, clash.other_owner)
            for clash in _clashes(before, before.rows.find(PORT, "type", ["localnet"]), segments, owner)
        }
        clashes = {clash for clash in clashes if (clash.address, clash.other_owner) not in known}
    refused = sorted(clash for clash in clashes if clash.is_certain or plan.ownership.only)
    if refused:
        remedy = _FOR_A_BACKUP if plan.ownership.restored else "use only addresses of your own"
        raise Conflict(f"{few(clash.text for clash in refused)}", remedy=remedy, object=refused[0].address)
    if clashes:
        plan.current.warnings.append(
            f"{few(clash.text for clash in sorted(clashes))}; change that unless they share it on purpose"
        )


def _owner_of(row: Row) -> Optional[str]:
    return (row.get("external_ids") or {}).get(OWNER_KEY)


def _can_add_address(change: RowChange) -> bool:
    if change.after is None:
        return False
    if change.entity.table == BALANCER:  # its backends change more often
        return bool(change.after.get("vips", {}).keys() - (change.before or {}).get("vips", {}).keys())
    return change.entity.table in (PORT, ROUTER, ROUTER_PORT, NAT)


def _concerned_segments(site: AddressModel, localnets: Table, plan: TreePlan) -> set[Segment]:
    """Return the segments of the switches whose ports change, and of the routers whose addresses change."""
    rows = site.rows
    changes = [change for change in plan.changes if _can_add_address(change)]
    switches = rows.find(SWITCH, "name", {change.where[1] for change in changes if change.entity.table == PORT})
    if any(change.entity.table != PORT for change in changes):
        routers = rows.find(ROUTER, "name", {node.label for node in plan.nodes if node.kind.entity.table == ROUTER})
        routers.update(
            rows.find(
                ROUTER,
                "load_balancer",
                [change.uuid for change in changes if change.entity.table == BALANCER and change.uuid],
            )
        )
        switches.update(
            site.switches_at([link.name for router in site.routers(routers) for link in router.links.values()])
        )
    return {
        _segment_of(localnets[uuid])
        for switch in switches.values()
        for uuid in localnets.keys() & (switch.get("ports") or ())
    }


def _segment_of(localnet: Row) -> Segment:
    return option(localnet, "network_name"), localnet.get("tag_request") or localnet.get("tag") or 0


def _clashes(site: AddressModel, localnets: Table, segments: Collection[Segment], owner: str) -> Iterator[Clash]:
    for segment in segments:
        holdings = _Holdings()
        ports = [uuid for uuid, localnet in localnets.items() if _segment_of(localnet) == segment]
        for switch in site.switches(site.rows.find(SWITCH, "ports", ports)):
            holdings.add_switch(site, switch)
        for address, user, holder, is_certain, is_only_permitted in holdings.overlaps(owner):
            if holder.owner and holder.owner != owner and user.port != holder.port:
                verb = "may use, by its port security," if is_only_permitted else "has"
                text = (
                    f"{user.name} {verb} {address}, which belongs to {holder.name} of {holder.owner} in the physical "
                    f'network "{segment[0]}"'
                )
                yield Clash(address, holder.owner, text, is_certain)
