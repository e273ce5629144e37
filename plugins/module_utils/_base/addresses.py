# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses as OVN writes them in its columns. This file needs only the standard library."""

from __future__ import annotations

import re
import socket
from collections.abc import Iterable
from functools import lru_cache, partial
from ipaddress import IPv6Address, ip_address, ip_interface
from typing import NamedTuple, Optional

_MAC = re.compile(r"[0-9A-Fa-f]{1,2}(?::[0-9A-Fa-f]{1,2}){5}")
# looked up once, not for each of 100,000 ports
_from_bytes = int.from_bytes
_pack_ipv4 = partial(socket.inet_pton, int(socket.AF_INET))
IPV6 = 1 << 128  # added to an IPv6 address as a number, so that it differs from all IPv4 addresses


class Ip(NamedTuple):
    """An IP address of a port in canonical form, and its prefix length if it has one."""

    address: str
    length: Optional[int] = None

    @property
    def interface(self) -> str:
        """The address with its prefix length, if it has one."""
        return self.address if self.length is None else f"{self.address}/{self.length}"

    @property
    def is_subnet(self) -> bool:
        """Whether the host part is zero. In `port_security`, such a value permits all addresses of the subnet."""
        interface = ip_interface(self.interface)
        return interface.network.num_addresses > 1 and interface.ip == interface.network.network_address

    @property
    def permitted(self) -> str:
        """The subnet or the single address that this value permits in `port_security`."""
        return self.interface if self.length is not None and self.is_subnet else self.address


class Entry(NamedTuple):
    """One element of `addresses`, `dynamic_addresses`, `port_security` or `networks`, or of `mac` in the Southbound.

    :param mac: in canonical form; `None` if the element does not start with one, as `unknown` and `router` do.
    :param dynamic: whether ovn-northd chooses a part of the addresses.
    """

    mac: Optional[str]
    ips: tuple[Ip, ...]
    dynamic: bool


def parse_entry(text: str) -> Entry:
    """Return the addresses in one element of a port's column. Other words are ignored."""
    words = text.split()
    mac = _mac(words[0]) if words else None
    ips = filter(None, map(_ip, words[1:] if mac else words))
    return Entry(mac, tuple(ips), "dynamic" in words)


def ips_of(entries: Iterable[Optional[str]]) -> list[str]:
    """Return the IP addresses in some elements, in their order and without prefix lengths.

    An element can be `None`, as an empty column is.
    """
    addresses = []
    for text in entries:
        if text:
            for ip in parse_entry(text).ips:
                addresses.append(ip.address)
    return addresses


def macs_of(entries: Iterable[Optional[str]]) -> list[str]:
    """Return the MAC addresses in some elements, in their order."""
    return [mac for text in entries if text and (mac := parse_entry(text).mac)]


def _mac(word: str) -> Optional[str]:
    if not _MAC.fullmatch(word):
        return None
    if len(word) == 17:
        return word.lower()
    return ":".join(part.zfill(2) for part in word.lower().split(":"))


def _ip(word: str) -> Optional[Ip]:
    address, slash, _length = word.partition("/")
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    try:  # several times as fast as ipaddress, which matters for 100,000 ports
        return Ip(
            socket.inet_ntop(family, socket.inet_pton(family, address)),
            ip_interface(word).network.prefixlen if slash else None,
        )
    except (OSError, ValueError):
        return None


class SubnetRange(NamedTuple):
    """The first and last address of a subnet as numbers, and its canonical form."""

    first: int
    last: int
    text: str

    def has(self, address: int) -> bool:
        """Whether the subnet contains an address."""
        return self.first <= address <= self.last

    def overlaps(self, other: SubnetRange) -> bool:
        """Whether two subnets have an address in common."""
        return self.first <= other.last and other.first <= self.last


def number_of(word: str) -> Optional[int]:
    """Return an IP address as a number, which is fast to compare, without its prefix length; `None` for other words."""
    address = word.partition("/")[0] if "/" in word else word
    try:
        if ":" in address:
            return IPV6 + int.from_bytes(socket.inet_pton(socket.AF_INET6, address), "big")
        return int.from_bytes(socket.inet_pton(socket.AF_INET, address), "big")
    except (OSError, ValueError):
        return None


def text_of(number: int) -> str:
    """Return the canonical form of an address from `number_of`."""
    if number >= IPV6:
        return str(IPv6Address(number - IPV6))
    return socket.inet_ntoa(number.to_bytes(4, "big"))


def version_of(address: int) -> int:
    """Return the IP version of an address."""
    return 6 if address >= IPV6 else 4


def version_of_text(address: str) -> int:
    """Return the IP version of an address or subnet that is written as text."""
    return 6 if ":" in address else 4


def parse_numbers(text: str) -> tuple[Optional[str], list[int]]:
    """Return the MAC address and the IP addresses of an element, as `parse_entry` does, but the latter as numbers."""
    if text[2:18:3] == "::::: " and " " not in text[18:]:  # most entries have one MAC and one IPv4 address
        try:
            return text[:17].lower(), [_from_bytes(_pack_ipv4(text[18:].partition("/")[0]), "big")]
        except (OSError, ValueError):
            return _parse_numbers(text)
    return _parse_numbers(text)


def _parse_numbers(text: str) -> tuple[Optional[str], list[int]]:
    words = text.split()
    mac = _mac(words[0]) if words else None
    return mac, [number for number in map(number_of, words[1:] if mac else words) if number is not None]


@lru_cache(maxsize=4096)
def subnet_of(word: str) -> Optional[SubnetRange]:
    """Return the subnet of an address with a prefix length or mask; `None` for other words."""
    address = number_of(word)
    if address is None:
        return None
    bits = 128 if ":" in word else 32
    length = word.partition("/")[2]
    try:  # ipaddress is slow, and only needed for a mask
        prefix = int(length) if length.isdecimal() and int(length) <= bits else ip_interface(word).network.prefixlen
    except ValueError:
        return None
    hosts = (1 << bits - prefix) - 1
    return SubnetRange(address & ~hosts, address | hosts, f"{text_of(address & ~hosts)}/{prefix}")


def without_host_prefix(word: str) -> str:
    """Return the bare address for an IPv4 address with /32 or an IPv6 address with /128, and other words unchanged."""
    return word.removesuffix("/128" if ":" in word else "/32")


def is_link_local(number: int) -> bool:
    """Whether an address from `number_of` is in 169.254.0.0/16 or fe80::/10."""
    return number >> 16 == 0xA9FE or number >> 118 == (IPV6 >> 118) + (0xFE80 >> 6)


def is_address(text: str) -> bool:
    """Return whether the text is a valid IP address without a prefix length."""
    return "/" not in text and _ip(text) is not None


def split_endpoint(endpoint: str) -> tuple[str, str]:
    """Return the address and the port of a backend or virtual IP, such as `[2001:db8::1]:80`.

    The port is empty if there is none.
    """
    if endpoint.startswith("["):
        address, _bracket, port = endpoint[1:].partition("]")
        return address, port.removeprefix(":")
    address, _colon, port = endpoint.partition(":")
    return (endpoint, "") if ":" in port else (address, port)


def host(endpoint: str) -> str:
    """Return the address of a backend or virtual IP without its port."""
    return split_endpoint(endpoint)[0]


def split_remote(remote: str) -> tuple[str, str]:
    """Return the address and the port of a connection method, such as `ssl:192.0.2.1:6643`."""
    return split_endpoint(remote.partition(":")[2])


def canonical_remote(remote: str) -> str:
    """Return a connection method as we write it. OVSDB also accepts an IPv4 address in brackets."""
    address, port = split_remote(remote)
    try:
        parsed = ip_address(address)
    except ValueError:
        return remote
    protocol = remote.partition(":")[0]
    return f"{protocol}:[{parsed}]:{port}" if parsed.version == 6 else f"{protocol}:{parsed}:{port}"


def link_local(mac: str) -> str:
    """Return the IPv6 link-local address that a host forms from its MAC address."""
    return str(IPv6Address(link_local_number(int(re.sub("[:-]", "", mac), 16))))


def link_local_number(mac: int) -> int:
    """Return the same as `link_local`, for addresses as numbers."""
    return 0xFE80 << 112 | (mac >> 24 ^ 0x020000) << 40 | 0xFFFE << 24 | mac & 0xFFFFFF
