# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the IP addresses that each MAC address loses and gains in a transaction."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple, Optional

from ..._base.address_ranges import AddressRanges
from ..._base.addresses import host, ips_of, macs_of, parse_entry
from ..._base.ovsdb.changes import Changes, Operation
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.view import Row, View
from ..._ovn.network.rows import PORTS, ROUTER_PORTS, ROUTERS
from ..._ovn.relations import ADDRESS_COLUMNS, BALANCER_COLUMNS, address_entries, load_balancers_of

_BALANCERS = "Load_Balancer"
_ADDRESS_COLUMNS = {
    PORTS: (*ADDRESS_COLUMNS, "port_security"),
    ROUTERS: ("ports", "nat", *BALANCER_COLUMNS),
    ROUTER_PORTS: ("mac", "networks"),
    "NAT": ("external_ip", "external_mac"),
    _BALANCERS: ("vips",),
}
_COLUMN_OF_ROUTER = {ROUTER_PORTS: "ports", "NAT": "nat", _BALANCERS: "load_balancer"}


class HeldAddress(NamedTuple):
    """An address or subnet for which a port answers ARP or neighbor discovery.

    :param port: the name of a switch port or router port.
    :param is_learned: routers learn its MAC address. They know those in a switch port's `addresses` without asking.
    """

    port: str
    mac: str
    address: str
    is_learned: bool


class AddressMoves(NamedTuple):
    """The changes of a transaction.

    :param lost: the addresses that each MAC address no longer has.
    :param gained: the new addresses whose MAC address routers must learn.
    """

    lost: dict[str, AddressRanges]
    gained: list[HeldAddress]


def address_moves(client: Client, operations: list[Operation]) -> AddressMoves:
    """Compare the rows before and after a transaction that has not been committed yet."""
    changes = Changes(client.schema, operations)
    if not changes.touches("Logical_Switch", *_ADDRESS_COLUMNS):
        return AddressMoves({}, [])
    columns = {table: ("name", *names) for table, names in _ADDRESS_COLUMNS.items()}
    after = View(client, columns, changes)
    before = after.before()
    ports = _changed_rows(after, PORTS)
    routers = _changed_routers(before, after)
    old = set(_held_addresses(before, ports.difference(changes.inserted(PORTS)), routers))
    new = set(_held_addresses(after, ports, routers))
    gained = [held for held in new - old if held.is_learned]
    return AddressMoves(_lost_addresses(old - new, new), gained)


def ranges_of(addresses: Iterable[HeldAddress]) -> AddressRanges:
    """Return the addresses as OVN reads them in port security: `10.1.0.100/24` is one, and `10.1.0.0/24` a subnet."""
    texts = []
    for held in addresses:
        texts += [ip.permitted for ip in parse_entry(held.address).ips]
    return AddressRanges.of_texts(texts)


def _changed_rows(after: View, table: str) -> set[str]:
    """Return the uuids of the rows that are created or removed, or whose addresses change."""
    uuids = {*after.changes.inserted(table), *after.removed(table)}
    for column in _ADDRESS_COLUMNS[table]:
        uuids.update(after.changes.updated_in(table, column))
    return uuids


def _changed_routers(before: View, after: View) -> set[str]:
    uuids = _changed_rows(after, ROUTERS)
    for table, column in _COLUMN_OF_ROUTER.items():
        existing = _changed_rows(after, table).difference(after.changes.inserted(table))
        uuids.update(router.uuid for router in before.find(ROUTERS, column, existing))
    return uuids


def _held_addresses(view: View, ports: Collection[str], routers: Collection[str]) -> Iterator[HeldAddress]:
    for port in view.values(PORTS, ports).values():
        own: set[str] = set()
        for entry in address_entries(port):
            own.update(entry.split())
        for entry in {*address_entries(port), *port.get("port_security", ())}:
            first_word, _space, addresses = entry.partition(" ")
            for mac in macs_of([first_word]):
                for address in addresses.split():
                    is_learned = address not in own and not address.startswith("fe80:")
                    yield HeldAddress(port.get("name", ""), mac, address, is_learned)
    for router in view.get(ROUTERS, routers):
        yield from _addresses_of_router(router)


def _addresses_of_router(router: Row) -> Iterator[HeldAddress]:
    """Return each port's own addresses, and those of NAT rules and load balancers in its subnets."""
    macs: dict[str, set[Optional[str]]] = defaultdict(set)  # by external address; `None` for that of the port
    for rule in router.nat:
        for address in ips_of([rule.external_ip]):
            macs[address].add(rule.external_mac)
    groups = {group.uuid: group for group in router.load_balancer_group}
    for balancer in router.view.get(_BALANCERS, load_balancers_of(router, groups)):
        for address in ips_of(map(host, balancer.vips)):
            macs[address].add(None)

    for port in router.ports:
        on_link = AddressRanges.of_texts(port.networks)
        entries = [(port.mac, address) for address in ips_of(port.networks)]
        for address in filter(on_link.has, macs):
            entries += [(mac or port.mac, address) for mac in macs[address]]
        for text, address in entries:
            yield from (HeldAddress(port.name, mac, address, is_learned=True) for mac in macs_of([text]))


def _lost_addresses(removed: Iterable[HeldAddress], remaining: Iterable[HeldAddress]) -> dict[str, AddressRanges]:
    """Return the removed addresses that their MAC address does not keep in another port or notation."""
    removed_by_mac = defaultdict(list)
    for held in removed:
        removed_by_mac[held.mac].append(held)
    remaining_by_mac = defaultdict(list)
    for held in remaining:
        if held.mac in removed_by_mac:
            remaining_by_mac[held.mac].append(held)
    lost = {}
    for mac, addresses in removed_by_mac.items():
        if ranges := ranges_of(addresses) - ranges_of(remaining_by_mac[mac]):
            lost[mac] = ranges
    return lost
