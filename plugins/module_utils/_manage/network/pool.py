# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give out the IP addresses of one subnet or physical network: pinned ones, those that are held, and then new ones.

Pure.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import NamedTuple

from ..._base.addresses import SubnetRange, text_of
from ..._base.errors import Conflict, InvalidValue
from .model import Link, Subnet, Uplink, version_of
from .values import hosts


def digest(*names: str) -> bytes:
    """Return the same bytes for the same names, on every host."""
    return hashlib.sha256("\0".join(names).encode()).digest()


class Need(NamedTuple):
    """One entry of the options that needs an address in each of some IP versions.

    :param key: its place in the options; `pin` is the option that pins its addresses.
    :param held: its addresses until now.
    :param is_bound: it has not left its subnet or uplink, so an address that no longer fits is an error.
    :param on_link: the address must be in the subnet itself, not in a range that is routed there.
    :param shares: a load balancer, which can share a pinned address with others.
    """

    key: str
    pin: str
    link: Link
    versions: Iterable[int]
    pinned: Iterable[int]
    held: list[int]
    is_bound: bool
    on_link: bool = True
    shares: bool = False


@dataclass
class AddressPool:
    """The addresses of one broadcast domain.

    :param read_taken: returns the addresses of others there, each with its holder. It is called only for an address
        that is not held.
    :param existing: the addresses that the network has in the database. Even if this run frees one, it is not given
        away, since hosts remember its MAC address.
    :param avoided: addresses that only a pin gets, such as those of DNS servers.
    """

    network: str
    read_taken: Callable[[], Mapping[int, str]]
    existing: set[int]
    avoided: set[int]
    _holders: dict[int, Need] = field(default_factory=dict)

    @cached_property
    def _taken(self) -> Mapping[int, str]:
        return self.read_taken()

    def give(self, needs: list[Need]) -> list[list[int]]:
        """Return the addresses of each need, IPv4 first."""
        found: list[dict[int, int]] = [
            {version_of(address): self._pin(need, address) for address in need.pinned} for need in needs
        ]
        for need, own in zip(needs, found):
            for address in need.held:
                if (
                    version_of(address) in need.versions
                    and version_of(address) not in own
                    and self._keep(need, address)
                ):
                    own[version_of(address)] = address
        return [
            [own.get(version) or self._choose(need, version) for version in need.versions]
            for need, own in zip(needs, found)
        ]

    def _pin(self, need: Need, address: int) -> int:
        if not _is_usable(need, address) or not (
            need.link.cidrs[version_of(address)].has(address) or _is_in_range(need, address)
        ):
            cidr = need.link.cidrs[version_of(address)].text
            where = f"a host of {cidr}, the subnet of {need.link.key}" + (
                "" if need.on_link else ", or in uplink.addresses"
            )
            raise InvalidValue(f"{need.pin}: {text_of(address)} must be {where}", object=text_of(address))
        self._claim(need, address, f"{need.pin}: {text_of(address)}", "use another address")
        return address

    def _keep(self, need: Need, address: int) -> bool:
        if not _is_usable(need, address) or not _is_in_range(need, address):
            if need.is_bound:
                remedy = f"restore its addresses, or set {need.pin}" + (
                    "" if isinstance(need.link, Uplink) else "; to renumber a subnet, rename it"
                )
                raise InvalidValue(
                    f"{need.key}: its address {text_of(address)} would change, since {need.link.key} no longer has it",
                    remedy=remedy,
                )
            return False
        other = self._holders.get(address)
        if other and not (other.shares and need.shares) and address in other.pinned:
            raise Conflict(
                f"{other.pin}: {text_of(address)} is the address of {need.key}",
                remedy=f"use another one, or set {need.pin} too",
                object=text_of(address),
            )
        self._claim(need, address, f"{need.key}: its address {text_of(address)}", f"set {need.pin} to another one")
        return True

    def _claim(self, need: Need, address: int, what: str, remedy: str) -> None:
        other = self._holders.setdefault(address, need)
        if address in need.link.gateways.values() and isinstance(need.link, Subnet) and need.link.isolated:
            raise InvalidValue(
                f"{what} is OVN's DHCP server in {need.link.key}",
                remedy=f"{remedy}, or set {need.link.key}.gateway to it",
                object=text_of(address),
            )
        if address in need.link.gateways.values():
            raise InvalidValue(f"{what} is the gateway of {need.link.key}", remedy=remedy, object=text_of(address))
        if other is not need and not (other.shares and need.shares):
            sharing = ", or write router to use the router's address" if need.shares and other.key == "uplink" else ""
            raise InvalidValue(
                f"{what} is also the address of {other.key}", remedy=f"{remedy}{sharing}", object=text_of(address)
            )
        if address not in self.existing and address in self._taken:
            raise Conflict(f"{what} belongs to {self._taken[address]}", remedy=remedy, object=text_of(address))

    def _choose(self, need: Need, version: int) -> int:
        """Return the first free address from a start that depends only on the names, so that other changes rarely alter
        a preview.
        """
        ranges = [one for one in need.link.ranges if version_of(one.first) == version]
        cidr = hosts(need.link.cidrs[version])
        usable = (
            [
                SubnetRange(max(one.first, cidr.first), min(one.last, cidr.last), "")
                for one in ranges
                if one.overlaps(cidr)
            ]
            if need.on_link
            else ranges
        )
        size = sum(one.last - one.first + 1 for one in usable)
        start, taken = int.from_bytes(digest(self.network, need.key)[:16], "big"), self._taken
        for step in range(size):
            address = _at(usable, (start + step) % size)
            is_used = (
                address in self._holders or address in self.existing or address in taken or address in self.avoided
            )
            if not is_used and _is_usable(need, address):
                self._holders[address] = need
                return address
        raise self._full(need, version, ranges, bool(size))

    def _full(self, need: Need, version: int, ranges: list[SubnetRange], has_some: bool) -> Conflict:
        is_outside = isinstance(need.link, Uplink)
        if not has_some:
            return Conflict(
                f"{need.key}: uplink.addresses has no address in {need.link.cidrs[version].text}",
                remedy=f"add a range, or set {need.pin}",
            )
        texts = ", ".join(one.text for one in ranges)
        remedy = (
            "enlarge "
            f"{need.link.key}.{'addresses' if is_outside or ranges[0].text != need.link.cidrs[version].text else 'cidr'}"
        )
        if any(address not in self._holders and any(one.has(address) for one in ranges) for address in self.existing):
            remedy += ", or add the entry in a later run, since an address that this run frees is not reused at once"
        elif is_outside and not need.on_link:
            remedy += ", or share the router's address: " + (
                "address: router" if need.shares else "forward instead of floating_ip"
            )
        return Conflict(f"{need.key}: the range {texts} of {need.link.key} is full", remedy=remedy, object=texts)


def _at(ranges: list[SubnetRange], index: int) -> int:
    for one in ranges:
        if index <= one.last - one.first:
            break
        index -= one.last - one.first + 1
    return one.first + index


def _is_in_range(need: Need, address: int) -> bool:
    return any(one.has(address) for one in need.link.ranges)


def _is_usable(need: Need, address: int) -> bool:
    """Whether a host can have an address: it is neither the first or last one of the subnet, nor outside of it if it
    must be on the link.
    """
    cidr = need.link.cidrs[version_of(address)]
    return hosts(cidr).has(address) or not (need.on_link or cidr.has(address))
