# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the addresses and gateways of a network, and keep those that it has. Pure."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from itertools import count
from typing import Any, NamedTuple, Optional, Union

from ..._base.addresses import parse_numbers, text_of
from ..._base.errors import InvalidValue
from .model import Balancer, DesiredNetwork, Link, Segment, Subnet, Workload
from .pool import AddressPool, Need, digest
from .raw import raw_addresses

Key = tuple[str, str]  # one of `SAVED`, and the name of the entry
Domain = Union[Segment, str]  # a physical network, or the name of a subnet
UPLINK: Key = ("uplink", "")
MOST_GATEWAYS = 5  # each chassis with workloads monitors all of them by BFD


class Held(NamedTuple):
    """The addresses that an entry has in the database.

    :param where: the name of its subnet, or `uplink`; empty if it is not known.
    """

    where: str
    mac: Optional[str]
    addresses: list[int]


@dataclass
class Holdings:
    """What a network has in the database.

    :param ports: the workload of each port.
    :param switch: that of its uplink; `chassis` are its gateways.
    """

    held: dict[Key, Held] = field(default_factory=dict)
    ports: dict[str, str] = field(default_factory=dict)
    switch: Optional[str] = None
    chassis: list[str] = field(default_factory=list)


class Choices(NamedTuple):
    """The addresses of a network: IP addresses by entry, and MAC addresses by workload."""

    addresses: dict[Key, list[str]]
    macs: dict[str, str]

    def of_balancer(self, balancer: Balancer) -> list[str]:
        """Return the addresses of a load balancer."""
        found = self.addresses[("load_balancers", balancer.name) if balancer.link else UPLINK]
        return [address for address in found if (6 if ":" in address else 4) in balancer.versions]

    def saved(self) -> dict[str, Any]:
        """Return the result `addresses`."""
        found: dict[str, Any] = {}
        for (kind, name), addresses in self.addresses.items():
            found.setdefault(kind, {})[name] = [self.macs[name], *addresses] if kind == "workloads" else addresses
        return {kind: some.get("", some) for kind, some in found.items()}


def mac_of(*names: str) -> str:
    """Return a locally administered MAC address for some names."""
    return f"02:{digest(*names)[:5].hex(':')}"


def choose(
    network: DesiredNetwork,
    holdings: Holdings,
    read_taken: Callable[[Domain], Mapping[int, str]],
    is_same_uplink: bool = True,
) -> Choices:
    """Return the addresses of a network.

    :param read_taken: returns the addresses of others, each with its holder.
    :param is_same_uplink: the uplink is in the physical network in which it was.
    """
    held = {key: Held("", *parse_numbers(" ".join(words))) for key, words in network.saved.items()}
    held.update(_renamed(network, holdings))
    needs: dict[Domain, dict[Key, Need]] = {}
    for key, need in _needs(network):
        where = need.link.name if isinstance(need.link, Subnet) else "uplink"
        old = held.get(key)
        # No workload depends on the source address of health checks, so it may change.
        is_bound = bool(old and old.where == where and key[0] != "subnets" and (is_same_uplink or where != "uplink"))
        needs.setdefault(need.link.segment or where, {})[key] = (
            need._replace(held=old.addresses, is_bound=is_bound) if old else need
        )
    existing = _existing(network, holdings, is_same_uplink)
    links: list[Link] = [*network.subnets.values(), *([network.uplink] if network.uplink else [])]
    avoided = {
        *raw_addresses(network.document),
        *(address for link in links for address in (*link.dns, *link.gateways.values())),
    }
    avoided.update(address for subnet in network.subnets.values() for address in subnet.next_hops.values())
    avoided.update(
        address
        for workload in network.workloads.values()
        if workload.permitted
        for address in parse_numbers(" ".join(workload.permitted))[1]
    )
    addresses: dict[Key, list[str]] = {}
    for domain, some in needs.items():
        pool = AddressPool(
            network.name, partial(read_taken, domain), existing.get(domain, set()) | existing.get(None, set()), avoided
        )
        addresses.update(zip(some, ([*map(text_of, found)] for found in pool.give([*some.values()]))))
    return Choices(addresses, _macs(network, held))


def _existing(network: DesiredNetwork, holdings: Holdings, is_same_uplink: bool) -> dict[Optional[Domain], set[int]]:
    """Return the addresses that the network has in each domain. Those of a subnet that was renamed are under `None`."""
    domains: dict[str, Domain] = {name: subnet.segment or name for name, subnet in network.subnets.items()}
    domains["uplink"] = (
        network.uplink.segment if network.uplink and network.uplink.segment and is_same_uplink else "uplink"
    )
    found: dict[Optional[Domain], set[int]] = {}
    for old in holdings.held.values():
        found.setdefault(domains.get(old.where), set()).update(old.addresses)
    return found


def _renamed(network: DesiredNetwork, holdings: Holdings) -> dict[Key, Held]:
    """Return what each entry holds, also under its earlier name.

    A workload that keeps the port of another name is renamed without `was`.
    """
    held = dict(holdings.held)
    balancers = {one.name: one for one in network.balancers if not one.is_forward}
    sections: list[tuple[str, Mapping[str, Workload | Balancer]]] = [
        ("workloads", network.workloads),
        ("load_balancers", balancers),
    ]
    for section, entries in sections:
        for name, entry in entries.items():
            is_new, old = (section, name) not in holdings.held, entry.was
            if old in entries:
                raise InvalidValue(
                    f"{section}.{name}.was: {old} is still in {section}; to reuse this name, first rename it, "
                    "and then remove was"
                )
            if (section, old) in holdings.held and not (is_new and (section, old) in held):
                raise InvalidValue(
                    f"{section}.{name}.was: {name} or another entry already has addresses",
                    remedy="remove it in an earlier run, or remove was",
                )
            if (section, old) not in holdings.held and isinstance(entry, Workload):
                old = holdings.ports.get(entry.port)
            if not is_new or old is None or old in entries:
                continue
            for kind in (section, "floating_ips") if section == "workloads" else (section,):
                if (kind, old) in held:
                    held[kind, name] = held.pop((kind, old))
    return held


def _needs(network: DesiredNetwork) -> Iterator[tuple[Key, Need]]:
    uplink = network.uplink
    if uplink:
        yield UPLINK, Need("uplink", "uplink.address", uplink, uplink.cidrs, uplink.pinned, [], False)
    for name, one in network.workloads.items():
        key = f"workloads.{name}"
        yield ("workloads", name), Need(key, f"{key}.address", one.subnet, one.subnet.cidrs, one.pinned, [], False)
        if one.floating and uplink:
            yield (
                ("floating_ips", name),
                Need(
                    f"{key}.floating_ip",
                    f"{key}.floating_ip",
                    uplink,
                    one.floating,
                    one.pinned_floating,
                    [],
                    False,
                    False,
                ),
            )
    checked: set[str] = set()
    for balancer in network.balancers:
        if balancer.link:
            need = Need(
                balancer.key,
                f"{balancer.key}.address",
                balancer.link,
                balancer.versions,
                balancer.pinned,
                [],
                False,
                balancer.link is not uplink,
            )
            yield ("load_balancers", balancer.name), need._replace(shares=True)
        if balancer.health_check and 4 in balancer.versions:  # IPv6 checks have link-local sources
            checked.update(backend.subnet.name for backend in balancer.backends)
    for name in sorted(checked):
        subnet = network.subnets[name]
        yield (
            ("subnets", name),
            Need(f"the source of health checks in {subnet.key}", "health_check: false", subnet, [4], (), [], False),
        )


def _macs(network: DesiredNetwork, held: Mapping[Key, Held]) -> dict[str, str]:
    """Return the MAC address of each workload: the pinned one, the one that it has, or a hash of its name that no other
    one has.
    """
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
            macs[name] = next(
                mac for attempt in count() if (mac := mac_of(network.name, "workload", name, str(attempt))) not in used
            )
            used.add(macs[name])
    return macs


def choose_gateways(
    network: str, held: Sequence[str], candidates: Collection[str], drained: Collection[str]
) -> list[str]:
    """Return the gateways of a router, the preferred one first.

    A hash spreads the networks over the chassis. Existing gateways keep their order, so that a new chassis cuts no
    connection. While one of them is drained, they all stay, even those that are restarting: another priority would end
    the drain.
    """
    kept = (
        [*held]
        if any(chassis in drained for chassis in held)
        else [chassis for chassis in held if chassis in candidates]
    )
    new = sorted(set(candidates) - set(held), key=lambda chassis: (chassis in drained, digest(network, chassis)))
    return [*kept, *new][:MOST_GATEWAYS] or [*held]
