# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give out the IP addresses of one subnet or physical network: pinned ones, those that are held, and then new ones.

Pure.
"""

from __future__ import annotations

import hashlib
from bisect import bisect_right
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import accumulate
from typing import NamedTuple

from ...._base.addresses import SubnetRange, text_of, version_of
from ...._base.errors import Conflict, InvalidValue, TaskError
from ...._ovn.routes import size_of
from ..definition.model import Link, Subnet, Uplink
from ..definition.values import hosts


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
    held: Sequence[int] = ()
    is_bound: bool = False
    on_link: bool = True
    shares: bool = False


class _Candidates:
    """The addresses from which a need gets one, numbered across their ranges."""

    def __init__(self, need: Need, version: int, excluded: Iterable[SubnetRange]) -> None:
        self.ranges = [part for part in need.link.ranges if version_of(part.first) == version]
        self._usable = _clipped(self.ranges, hosts(need.link.cidrs[version])) if need.on_link else self.ranges
        for subnet in excluded:
            self._usable = _without(self._usable, subnet)
        self._starts = list(accumulate(map(size_of, self._usable), initial=0))
        self.size = self._starts[-1]

    def at(self, position: int) -> int:
        """Return the address at a position, which wraps around."""
        position %= self.size
        index = bisect_right(self._starts, position) - 1
        return self._usable[index].first + position - self._starts[index]


@dataclass
class AddressPool:
    """The addresses of one broadcast domain.

    :param read_taken: returns the addresses of others there, each with its holder. It is called only for an address
        that is not held.
    :param existing: the addresses that the network has in the database. Even if this run frees one, it is not given
        away, since hosts remember its MAC address.
    :param read_avoided: returns more addresses like `avoided`. It is called only to choose an address.
    :param avoided: addresses that only a pin gets, such as those of DNS servers.
    :param read_relied_on: returns the addresses and subnets that others depend on. It is like `read_avoided`.
    """

    network: str
    read_taken: Callable[[], Mapping[int, str]]
    existing: set[int]
    read_avoided: Callable[[], set[int]]
    avoided: set[int]
    read_relied_on: Callable[[], Sequence[SubnetRange]] = tuple
    _candidates: dict[tuple[str, int, bool], _Candidates] = field(default_factory=dict)
    _holders: dict[int, Need] = field(default_factory=dict)

    @cached_property
    def _taken(self) -> Mapping[int, str]:
        return self.read_taken()

    @cached_property
    def _unavailable(self) -> set[int]:
        relied_on = [entry.first for entry in self._relied_on]
        return {*self.existing, *self._taken, *self.avoided, *self.read_avoided(), *relied_on}

    @cached_property
    def _relied_on(self) -> Sequence[SubnetRange]:
        return self.read_relied_on()

    def give(self, needs: list[Need]) -> list[list[int]]:
        """Return the addresses of each need, IPv4 first."""
        given: list[dict[int, int]] = []  # for each need, by IP version
        for need in needs:
            given.append({version_of(address): self._pin(need, address) for address in need.pinned})
        for need, by_version in zip(needs, given):
            for address in need.held:
                version = version_of(address)
                if version in need.versions and version not in by_version and self._keep(need, address):
                    by_version[version] = address
        addresses = []
        for need, by_version in zip(needs, given):
            addresses.append([by_version.get(version) or self._choose(need, version) for version in need.versions])
        return addresses

    def _pin(self, need: Need, address: int) -> int:
        """Give out an address that the options name."""
        cidr = need.link.cidrs[version_of(address)]
        if not _is_usable(need, address) or not (cidr.has(address) or address in need.link.in_ranges):
            problem = f"{text_of(address)} must be a host of {cidr.text}, the subnet of {need.link.key}"
            if not need.on_link:
                problem += ", or in uplink.addresses"
            raise InvalidValue(problem, option=need.pin, object=text_of(address))
        self._claim(need, address, is_pinned=True)
        return address

    def _keep(self, need: Need, address: int) -> bool:
        """Give out an address that an entry has, and return whether it still fits."""
        if not _is_usable(need, address) or address not in need.link.in_ranges:
            if not need.is_bound:
                return False
            problem = f"its address {text_of(address)} would change, since {need.link.key} no longer has it"
            remedy = f"restore its addresses, or set {need.pin}"
            if _is_usable(need, address):
                remedy = f"add the address to {need.link.key}.addresses, or set {need.pin}"
            if not isinstance(need.link, Uplink):
                remedy += "; to renumber a subnet, rename it"
            raise InvalidValue(problem, option=need.key, remedy=remedy)
        other = self._holders.get(address)
        if other and not (other.shares and need.shares) and address in other.pinned:
            raise Conflict(
                f"{text_of(address)} is the address of {need.key}",
                option=other.pin,
                remedy=f"use another one, or set {need.pin} too",
                object=text_of(address),
            )
        self._claim(need, address, is_pinned=False)
        return True

    def _claim(self, need: Need, address: int, is_pinned: bool) -> None:
        """Record the holder of a pinned or kept address, and fail if something else has it."""
        link = need.link
        other = self._holders.setdefault(address, need)
        if address in link.gateways.values() and isinstance(link, Subnet) and link.isolated:
            alternative = f", or set {link.key}.gateway to it"
            raise _in_use(InvalidValue, need, address, is_pinned, f"is OVN's DHCP server in {link.key}", alternative)
        if address in link.gateways.values():
            raise _in_use(InvalidValue, need, address, is_pinned, f"is the gateway of {link.key}")
        if other is not need and not (other.shares and need.shares):
            can_share = need.shares and other.key == "uplink"
            alternative = ", or write router to use the router's address" if can_share else ""
            raise _in_use(InvalidValue, need, address, is_pinned, f"is also the address of {other.key}", alternative)
        if address not in self.existing and address in self._taken:
            raise _in_use(Conflict, need, address, is_pinned, f"belongs to {self._taken[address]}")

    def _choose(self, need: Need, version: int) -> int:
        """Give out the first free address.

        The search starts at a place that depends only on the names, so that other changes rarely alter a preview.
        """
        kind = (need.link.key, version, need.on_link)
        if kind not in self._candidates:
            subnets = [entry for entry in self._relied_on if entry.first != entry.last]
            self._candidates[kind] = _Candidates(need, version, excluded=subnets)
        candidates = self._candidates[kind]
        start = int.from_bytes(digest(self.network, need.key)[:16], "big")
        for step in range(candidates.size):
            address = candidates.at(start + step)
            if address in self._holders or address in self._unavailable:
                continue
            if _is_usable(need, address):
                self._holders[address] = need
                return address
        if not _Candidates(need, version, excluded=()).size:
            problem = f"uplink.addresses has no address in {need.link.cidrs[version].text}"
            raise Conflict(problem, option=need.key, remedy=f"add a range, or set {need.pin}")
        texts = ", ".join(part.text for part in candidates.ranges)
        remedy = self._remedy_if_full(need, version, candidates.ranges)
        raise Conflict(f"the range {texts} of {need.link.key} is full", option=need.key, remedy=remedy, object=texts)

    def _remedy_if_full(self, need: Need, version: int, ranges: list[SubnetRange]) -> str:
        is_outside = isinstance(need.link, Uplink)
        is_whole_subnet = not is_outside and ranges[0].text == need.link.cidrs[version].text
        enlarge = f"enlarge {need.link.key}.{'cidr' if is_whole_subnet else 'addresses'}"
        for freed in self.existing - self._holders.keys():
            if any(part.has(freed) for part in ranges):
                reason = "an address that this run frees is not reused at once"
                return f"{enlarge}, or add the entry in a later run, since {reason}"
        if is_outside and not need.on_link:
            sharing = "address: router" if need.shares else "forward instead of floating_ip"
            return f"{enlarge}, or share the router's address: {sharing}"
        return enlarge


def _in_use(
    error: type[TaskError], need: Need, address: int, is_pinned: bool, problem: str, alternative: str = ""
) -> TaskError:
    """Return the error for an address that something else has.

    :param problem: continues the address.
    :param alternative: continues the usual remedy.
    """
    text = text_of(address)
    if is_pinned:
        return error(f"{text} {problem}", option=need.pin, remedy=f"use another address{alternative}", object=text)
    remedy = f"set {need.pin} to another one{alternative}"
    return error(f"its address {text} {problem}", option=need.key, remedy=remedy, object=text)


def _clipped(ranges: list[SubnetRange], limits: SubnetRange) -> list[SubnetRange]:
    """Return the parts of some ranges that are within another one."""
    clipped = []
    for part in ranges:
        if part.overlaps(limits):
            clipped.append(SubnetRange(max(part.first, limits.first), min(part.last, limits.last), ""))
    return clipped


def _without(ranges: list[SubnetRange], excluded: SubnetRange) -> list[SubnetRange]:
    """Return the parts of some ranges that are outside another one."""
    remaining = []
    for part in ranges:
        below = SubnetRange(part.first, min(part.last, excluded.first - 1), "")
        above = SubnetRange(max(part.first, excluded.last + 1), part.last, "")
        remaining += [piece for piece in (below, above) if piece.first <= piece.last]
    return remaining


def _is_usable(need: Need, address: int) -> bool:
    """Whether a host can have an address.

    It cannot have the first or last one of the subnet, nor one outside of it if it must be on the link.
    """
    cidr = need.link.cidrs[version_of(address)]
    return hosts(cidr).has(address) or not (need.on_link or cidr.has(address))
