# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the addresses and gateways of a network, and keep those that it has. Pure."""

from __future__ import annotations

from collections.abc import Callable, Collection, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache, partial
from typing import Any, NamedTuple, Optional, Union

from ...._base.addresses import SubnetRange, parse_numbers, text_of, version_of_text
from ...._base.errors import InvalidValue
from ...._ovn.failover import stop_together
from ..definition.model import Balancer, DesiredNetwork, Link, Segment, Subnet
from ..definition.raw_rows import raw_addresses
from .address_pool import AddressPool, Need, digest

Key = tuple[str, str]  # one of `SavedKeys`, and the name of the entry
AddressSpace = Union[Segment, str]  # a physical network, or the name of a subnet
UPLINK: Key = ("uplink", "")
MOST_GATEWAYS = 5  # each chassis with workloads monitors all of them by BFD


class Assignment(NamedTuple):
    """The addresses that an entry has in the database.

    :param where: the name of its subnet, or `uplink`; empty if it is not known.
    """

    where: str
    mac: Optional[str]
    addresses: list[int]


@dataclass
class AssignedAddresses:
    """What a network has in the database.

    :param ports: the workload of each port.
    :param switch: that of its uplink; `chassis` are its gateways.
    """

    held: dict[Key, Assignment] = field(default_factory=dict)
    ports: dict[str, str] = field(default_factory=dict)
    switch: Optional[str] = None
    chassis: list[str] = field(default_factory=list)


class Allocation(NamedTuple):
    """The addresses of a network: IP addresses by entry, and MAC addresses by workload.

    :param mac_seeds: by the name of a subnet, or `uplink`; see `router_macs`. The default is the first IP address.
    """

    addresses: dict[Key, list[str]]
    macs: dict[str, str]
    mac_seeds: Mapping[str, str] = {}

    def of_balancer(self, balancer: Balancer) -> list[str]:
        """Return the addresses of a load balancer."""
        key = ("load_balancers", balancer.name) if balancer.link else UPLINK
        return [address for address in self.addresses[key] if version_of_text(address) in balancer.versions]

    def saved(self) -> dict[str, Any]:
        """Return the result `addresses`."""
        saved: dict[str, Any] = {}
        for (section, name), addresses in self.addresses.items():
            if section == "uplink":
                saved[section] = addresses
            elif section == "workloads":
                saved.setdefault(section, {})[name] = [self.macs[name], *addresses]
            else:
                saved.setdefault(section, {})[name] = addresses
        return saved


def mac_of(*names: str) -> str:
    """Return a locally administered MAC address for some names."""
    return f"02:{digest(*names)[:5].hex(':')}"


def choose(
    network: DesiredNetwork,
    assigned: AssignedAddresses,
    read_taken: Callable[[AddressSpace], Mapping[int, str]],
    is_same_uplink: bool = True,
    read_avoided: Callable[[], set[int]] = set,
    reserved: Optional[Mapping[AddressSpace, set[int]]] = None,
    read_relied_on: Callable[[AddressSpace], Sequence[SubnetRange]] = lambda _space: (),
) -> Allocation:
    """Return the addresses of a network.

    :param read_taken: returns the addresses of others, each with its holder.
    :param is_same_uplink: the uplink is in the physical network in which it was.
    :param read_avoided: returns the addresses that only a pin may take.
    :param reserved: more such addresses, by physical network.
    :param read_relied_on: returns more such addresses, which others depend on.
    """
    held = {key: Assignment("", *parse_numbers(" ".join(words))) for key, words in network.saved.items()}
    held.update(_renamed(network, assigned))
    existing = _existing(network, assigned, is_same_uplink)
    avoided = _avoided(network)
    read_avoided = cache(read_avoided)
    addresses: dict[Key, list[str]] = {}
    for space, needs in _needs_by_space(network, held, is_same_uplink).items():
        in_database = existing.get(space, set()) | existing.get(None, set())
        for_pins = avoided.union((reserved or {}).get(space, ()))
        pool = AddressPool(
            network.name,
            partial(read_taken, space),
            in_database,
            read_avoided,
            for_pins,
            partial(read_relied_on, space),
        )
        for key, given in zip(needs, pool.give(list(needs.values()))):
            addresses[key] = list(map(text_of, given))
    for name, subnet in network.subnets.items():
        if subnet.kept_gateways:
            addresses["gateways", name] = list(map(text_of, subnet.kept_gateways))
    return Allocation(addresses, _macs(network, held))


def pinned_addresses(network: DesiredNetwork) -> Iterator[tuple[Segment, Iterable[int]]]:
    """Return the addresses that a network pins or relies on in physical networks."""
    if network.uplink and network.uplink.segment:
        yield network.uplink.segment, network.uplink.gateways.values()
    for subnet in network.subnets.values():
        if subnet.segment:
            _mac, servers = parse_numbers(" ".join(subnet.dhcp_servers))
            yield subnet.segment, [*subnet.next_hops.values(), *servers]
    for _key, need in _needs(network):
        if need.link.segment:
            yield need.link.segment, need.pinned


def _needs_by_space(
    network: DesiredNetwork, held: Mapping[Key, Assignment], is_same_uplink: bool
) -> dict[AddressSpace, dict[Key, Need]]:
    """Return the entries that need addresses in each address space, with those that they have."""
    needs: dict[AddressSpace, dict[Key, Need]] = {}
    for key, need in _needs(network):
        section, _name = key
        where = need.link.name if isinstance(need.link, Subnet) else "uplink"
        of_space = needs.setdefault(need.link.segment or where, {})
        old = held.get(key)
        if old is None:
            of_space[key] = need
            continue
        stays = old.where == where and (is_same_uplink or where != "uplink")
        # No workload depends on the source address of health checks, so it may change.
        of_space[key] = need._replace(held=old.addresses, is_bound=stays and section != "subnets")
    return needs


def _avoided(network: DesiredNetwork) -> set[int]:
    """Return the addresses that the options use for something else, and that are therefore not chosen."""
    avoided = set(raw_addresses(network.document))
    if network.uplink:
        avoided.update(network.uplink.dns, network.uplink.gateways.values())
    for subnet in network.subnets.values():
        avoided.update(subnet.dns, subnet.gateways.values(), subnet.next_hops.values())
    for workload in network.workloads.values():
        if workload.permitted:
            _mac, permitted = parse_numbers(" ".join(workload.permitted))
            avoided.update(permitted)
    return avoided


def _existing(
    network: DesiredNetwork, assigned: AssignedAddresses, is_same_uplink: bool
) -> dict[Optional[AddressSpace], set[int]]:
    """Return the addresses that the network has in each address space.

    Those of a subnet that was renamed are under `None`.
    """
    spaces: dict[str, AddressSpace] = {name: subnet.segment or name for name, subnet in network.subnets.items()}
    spaces["uplink"] = "uplink"
    if network.uplink and network.uplink.segment and is_same_uplink:
        spaces["uplink"] = network.uplink.segment
    existing: dict[Optional[AddressSpace], set[int]] = {}
    for old in assigned.held.values():
        existing.setdefault(spaces.get(old.where), set()).update(old.addresses)
    return existing


def _renamed(network: DesiredNetwork, assigned: AssignedAddresses) -> dict[Key, Assignment]:
    """Return what each entry holds, also under its earlier name.

    A workload that keeps the port of another name is renamed without `was`.
    """
    held = dict(assigned.held)
    for name, workload in network.workloads.items():
        if workload.was is not None:
            _check_was("workloads", name, workload.was, network.workloads, assigned, held)
        if ("workloads", name) in assigned.held:
            continue
        old_name = workload.was if ("workloads", workload.was) in assigned.held else assigned.ports.get(workload.port)
        if old_name is not None and old_name not in network.workloads:
            _move(held, "workloads", old_name, name)
            _move(held, "floating_ips", old_name, name)
    balancers = {balancer.name: balancer for balancer in network.balancers if not balancer.is_forward}
    for name, balancer in balancers.items():
        if balancer.was is not None:
            _check_was("load_balancers", name, balancer.was, balancers, assigned, held)
            _move(held, "load_balancers", balancer.was, name)
    return held


def _check_was(
    section: str, name: str, was: str, entries: Container[str], assigned: AssignedAddresses, unclaimed: Container[Key]
) -> None:
    """Fail if an entry cannot get the addresses of its earlier name.

    :param unclaimed: the assigned after the entries before this one were renamed.
    """
    option = f"{section}.{name}.was"
    if was in entries:
        remedy = "to reuse this name, first rename it, and then remove was"
        raise InvalidValue(f"{was} is still in {section}", option=option, remedy=remedy)
    if (section, was) in assigned.held and ((section, name) in assigned.held or (section, was) not in unclaimed):
        remedy = "remove it in an earlier run, or remove was"
        raise InvalidValue(f"{name} or another entry already has addresses", option=option, remedy=remedy)


def _move(held: dict[Key, Assignment], section: str, old_name: str, name: str) -> None:
    if (section, old_name) in held:
        held[section, name] = held.pop((section, old_name))


def _needs(network: DesiredNetwork) -> Iterator[tuple[Key, Need]]:
    """Return all entries that need addresses."""
    uplink = network.uplink
    if uplink:
        yield UPLINK, Need("uplink", "uplink.address", uplink, uplink.cidrs, uplink.pinned)
    for name, workload in network.workloads.items():
        key = f"workloads.{name}"  # also for one of a range, since the choice of its address depends on this text
        yield ("workloads", name), Need(key, f"{key}.address", workload.subnet, workload.subnet.cidrs, workload.pinned)
        if workload.floating and uplink:
            key = f"{key}.floating_ip"
            need = Need(key, key, uplink, workload.floating, workload.pinned_floating, on_link=False)
            yield ("floating_ips", name), need
    checked_subnets: set[str] = set()
    for balancer in network.balancers:
        if balancer.link:
            yield ("load_balancers", balancer.name), _need_of_balancer(balancer, balancer.link)
        if balancer.health_check and 4 in balancer.versions:  # IPv6 checks have link-local sources
            checked_subnets.update(backend.subnet.name for backend in balancer.backends)
    for name in sorted(checked_subnets):
        subnet = network.subnets[name]
        need = Need(f"the source of health checks in {subnet.key}", "health_check: false", subnet, [4], pinned=())
        yield ("subnets", name), need


def _need_of_balancer(balancer: Balancer, link: Link) -> Need:
    return Need(
        key=balancer.key,
        pin=f"{balancer.key}.address",
        link=link,
        versions=balancer.versions,
        pinned=balancer.pinned,
        on_link=isinstance(link, Subnet),
        shares=True,
    )


def _macs(network: DesiredNetwork, held: Mapping[Key, Assignment]) -> dict[str, str]:
    """Return the MAC address of each workload: the pinned one, the one that it has, or an unused hash of its name."""
    macs: dict[str, str] = {}
    holders: dict[str, str] = {}
    for name, workload in network.workloads.items():
        old = held.get(("workloads", name))
        mac = workload.mac or (old and old.mac)
        if mac:
            macs[name] = mac
            if holders.setdefault(mac, name) != name:
                pinned, other = (name, holders[mac]) if workload.mac else (holders[mac], name)
                raise InvalidValue(
                    f"{mac} is also the MAC address of workloads.{other}",
                    option=f"workloads.{pinned}.mac",
                    remedy="use another one",
                    object=mac,
                )
    used = {*holders, *(old.mac for old in held.values())}
    for name in network.workloads:
        if name not in macs:
            macs[name] = _unused_mac(network.name, name, used)
            used.add(macs[name])
    return macs


def _unused_mac(network: str, workload: str, used: Container[Optional[str]]) -> str:
    attempt = 0
    while (mac := mac_of(network, "workload", workload, str(attempt))) in used:
        attempt += 1
    return mac


def choose_gateways(
    network: str, held: Sequence[str], candidates: Collection[str], drained: Collection[str], site: Collection[str]
) -> list[str]:
    """Return the gateways of a router, the preferred one first.

    A hash spreads the networks over the chassis. Existing gateways keep their order, so that a new chassis cuts no
    connection. While one of them is drained, they all stay, even those that are restarting: another priority would end
    the drain.

    :param site: all chassis. Without a third one, the failure of a standby would stop the active gateway too.
    """
    has_drained = any(chassis in drained for chassis in held)
    kept = [chassis for chassis in held if has_drained or chassis in candidates]
    new = sorted(set(candidates) - set(held), key=lambda chassis: (chassis in drained, digest(network, chassis)))
    gateways = [*kept, *new][:MOST_GATEWAYS]
    if not gateways or gateways == list(held):
        return list(held)
    if stop_together(gateways, site) and not has_drained:
        return gateways[:1]
    return gateways
