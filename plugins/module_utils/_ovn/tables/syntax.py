# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The canonical form of values that OVN stores as strings.

Each check takes a user's value and returns the form that is stored and compared: addresses as inet_ntop(3) writes them,
MAC addresses in lower case, and prefixes without host bits where OVN ignores these. The checks are idempotent, and
raise ValueError if the value is not valid. Those of the class `Form` also accept texts that OVN would not read.
"""

from __future__ import annotations

import re
from functools import lru_cache
from ipaddress import IPv4Network
from typing import TYPE_CHECKING

from .forms import Form, unless

# Functions import the library when a value needs it. If it is missing, the module reports that.
if TYPE_CHECKING:
    import netaddr

_MAC = re.compile(r"[0-9A-Fa-f]{1,2}([:-])[0-9A-Fa-f]{1,2}(?:\1[0-9A-Fa-f]{1,2}){4}")
_OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])"
# Most values are already canonical. Skipping netaddr for them saves most of the time for large documents.
# The patterns contain no repetitions where possible, since these take twice as long.
_CANONICAL_MAC = re.compile(":".join(["[0-9a-f][0-9a-f]"] * 6))
_CANONICAL_IPV4 = re.compile(r"\.".join([_OCTET] * 4))
_CANONICAL_PORT = re.compile(rf"{_CANONICAL_MAC.pattern}(?: {_CANONICAL_IPV4.pattern})*")
_IPV4_LENGTHS = frozenset(map(str, range(33)))
_SET_NAME = re.compile(r"[A-Za-z_.][A-Za-z_.0-9]*")
_HOST_LENGTH = {4: 32, 6: 128}
# a port usually has the same text in addresses and port_security
_is_canonical_port = lru_cache(maxsize=1)(_CANONICAL_PORT.fullmatch)


def is_mac(text: str) -> bool:
    """Whether a text is a MAC address."""
    return _MAC.fullmatch(text) is not None


def _mac(text: str) -> str:
    if _CANONICAL_MAC.fullmatch(text):
        return text
    if text.isdecimal():
        raise ValueError(
            f'"{text}" is not a valid MAC address; write it in quotes, such as "52:54:00:12:34:56", '
            "since YAML reads digits with colons as a number"
        )
    if not is_mac(text):
        raise ValueError(f'"{text}" is not a valid MAC address, such as 02:00:00:00:00:01')
    import netaddr

    return str(netaddr.EUI(text, dialect=netaddr.mac_unix_expanded))


_SHORT_MAC = r"^(?!.{17})(?:[0-9A-Fa-f]{1,2}:){5}[0-9A-Fa-f]{1,2}$"  # OVN's flows require the full length
mac = unless(f"-|{_SHORT_MAC}", _mac)


def ip(text: str) -> str:
    """An IPv4 or IPv6 address without a mask."""
    if _CANONICAL_IPV4.fullmatch(text.removeprefix("::ffff:")):
        return text
    return str(_address(text))


def ipv4(text: str) -> str:
    """An IPv4 address."""
    address = _address(text, "IPv4 address")
    if address.version != 4:
        raise ValueError(f'"{text}" is not a valid IPv4 address')
    return str(address)


def ipv6(text: str) -> str:
    """An IPv6 address."""
    address = _address(text, "IPv6 address")
    if address.version != 6:
        raise ValueError(f'"{text}" is not a valid IPv6 address')
    return str(address)


def _is_ipv4_with_length(text: str) -> bool:
    """Whether a text is an IPv4 address and a prefix length, both in canonical form."""
    address, _slash, length = text.partition("/")
    return length in _IPV4_LENGTHS and _CANONICAL_IPV4.fullmatch(address) is not None


def _prefix(text: str) -> str:
    if _CANONICAL_IPV4.fullmatch(text):
        return text
    if _is_ipv4_with_length(text):
        return cidr(text).removesuffix("/32")
    network = _network(text)
    if network.prefixlen == _HOST_LENGTH[network.version]:
        return str(network.ip)
    return str(network.cidr)


# an address or a CIDR, without host bits, and without the prefix length of a single address
prefix = unless(r"/0\d", _prefix)
nat_prefix = unless(r"/0\d|\..*/32$|/128$", _prefix)


def cidr(text: str) -> str:
    """A CIDR with its prefix length, without host bits."""
    if "/" not in text:
        raise ValueError(f'"{text}" has no prefix length; write for example 192.0.2.0/24')
    if _is_ipv4_with_length(text):
        return str(IPv4Network(text, strict=False))
    return str(_network(text).cidr)


def interface(text: str) -> str:
    """An address with its prefix length, such as `192.0.2.1/24`, with host bits."""
    if "/" not in text:
        raise ValueError(f'"{text}" has no prefix length; write for example {text}/{64 if ":" in text else 24}')
    if _is_ipv4_with_length(text):
        return text
    network = _network(text)
    return f"{network.ip}/{network.prefixlen}"


def set_name(text: str) -> str:
    """A name that match expressions can use, for address sets and port groups."""
    if not _SET_NAME.fullmatch(text):
        raise ValueError(
            f'"{text}" cannot be used in a match expression: it can contain only letters, digits, "_" and ".", '
            "and must not start with a digit"
        )
    return text


def non_empty(text: str) -> str:
    """Any text that is not empty."""
    if not text:
        raise ValueError("must not be empty")
    return text


def quoted(text: str) -> str:
    """A name that OVN copies between double quotes into a logical flow, without escaping anything."""
    if any(character in '"\\' or character < " " for character in text):
        raise ValueError(
            f"{text!r} cannot contain double quotes, backslashes and control characters, "
            "because OVN would ignore the logical flow"
        )
    return text


def expression(text: str) -> str:
    """A match expression, without leading and trailing spaces."""
    return non_empty(text.strip())


def meter_name(text: str) -> str:
    """A meter's name. Names that start with two underscores are reserved for OVN."""
    if text.startswith("__"):
        raise ValueError(f'"{text}" starts with "__", which is reserved for OVN; choose another name')
    return non_empty(quoted(text))


def mirror_sink(text: str) -> str:
    """The target of a mirror: an address, or the name of a port or interface."""
    try:
        return ip(text)
    except ValueError:
        return non_empty(text)


def map_text(value: object) -> str:
    """The text of a YAML value for a map of strings, with booleans in OVN's spelling."""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, (str, int, float)):
        return str(value)
    raise ValueError(f"{value!r} must be a string, a number or a boolean")


def boolean(text: str) -> str:
    """`true` or `false`, as OVN reads booleans in maps."""
    if text.lower() not in ("true", "false"):
        raise ValueError(f'"{text}" must be true or false')
    return text.lower()


def _port_addresses(text: str) -> str:
    if _is_canonical_port(text):
        return text
    words = text.split()
    if words in (["unknown"], ["router"]):
        return words[0]
    if words[:1] == ["dynamic"]:
        addresses = [ip(word) for word in words[1:]]
        if len({":" in address for address in addresses}) < len(addresses):
            raise ValueError(f'"{text}": "dynamic" can be followed by at most one IPv4 and one IPv6 address')
        # OVN reads the IPv4 address first
        return " ".join(["dynamic", *sorted(addresses, key=lambda address: ":" in address)])
    if words and words[1:] == ["dynamic"]:
        return f"{mac(words[0])} dynamic"
    return _mac_and(words, text, ', "unknown", "router" or "dynamic"')


def _port_security(text: str) -> str:
    if _is_canonical_port(text):
        return text
    if text.startswith("VRRPv3 "):
        return " ".join(text.split())
    return _mac_and(text.split(), text, "")


def _mac_and(words: list[str], text: str, alternatives: str) -> str:
    if not words or not is_mac(words[0]):
        raise ValueError(f'"{text}" must start with a MAC address{alternatives}')
    return " ".join([mac(words[0]), *(interface(word) if "/" in word else ip(word) for word in words[1:])])


def _set_address(text: str) -> str:
    if is_mac(text):
        return mac(text)
    address, _slash, mask = text.partition("/")
    if "." in mask or ":" in mask:
        bits = _address(mask)
        value = _address(address)
        if bits.version == value.version and not bits.is_netmask():  # OVN compares the bits of such a mask
            return f"{value & bits}/{bits}"
    return prefix(text)


# The elements of Logical_Switch_Port.addresses and port_security, and of Address_Set.addresses
port_addresses = unless(r"-|^\s|\s$|^dynamic\s+\S*:\S*\s+\S", _port_addresses)
port_security = unless("-", _port_security)
set_address = unless(rf"-|{_SHORT_MAC}|/0\d", _set_address)


def kind(text: str) -> str:
    """The type of an element of an address set, in the plural."""
    if is_mac(text):
        return "MAC addresses"
    return "IPv6 addresses" if ":" in text else "IPv4 addresses"


def _port_range(text: str) -> str:
    if not text:
        return ""
    bounds = text.split("-")
    if (
        len(bounds) > 2
        or not all(b.isascii() and b.isdigit() and 1 <= int(b) <= 65535 for b in bounds)
        or int(bounds[0]) > int(bounds[-1])
    ):
        raise ValueError(f'"{text}" is not a valid port or range, such as 1024-65535')
    return "-".join(dict.fromkeys(str(int(b)) for b in bounds))  # OVN rejects a range with a single port


port_range = Form(_port_range)  # N or N-M of TCP or UDP ports; empty for none


def _nexthop(text: str) -> str:
    if text in ("", "discard"):
        return text
    address = prefix(text)
    if "/" in address:
        raise ValueError(f'"{text}" is a network; set the address of a single router')
    return address


nexthop = unless("/", _nexthop)  # an address, discard, or empty for a route that has only an output port


def _mac_prefix(text: str) -> str:
    whole = f"{text.replace('-', ':')}:0:0:0"
    if not is_mac(whole):
        raise ValueError(f'"{text}" must be the first three bytes of a MAC address, such as 0a:0b:0c')
    return mac(whole)[:8]


mac_prefix = unless("-", _mac_prefix)  # the first three bytes of MAC addresses, as ovn-northd writes them


def _address(text: str, expected: str = "IPv4 or IPv6 address") -> netaddr.IPAddress:
    import netaddr

    try:
        return netaddr.IPAddress(text, flags=netaddr.INET_PTON)
    except (netaddr.AddrFormatError, ValueError, TypeError):
        raise ValueError(f'"{text}" is not a valid {expected}') from None


def _network(text: str) -> netaddr.IPNetwork:
    import netaddr

    address, _slash, length = text.partition("/")
    try:
        _address(address)
    except ValueError:
        raise ValueError(f'"{text}" is not a valid IPv4 or IPv6 address or CIDR') from None
    try:
        network = netaddr.IPNetwork(text)
        if length and not length.isdigit() and not _address(length).is_netmask():
            raise ValueError("a wildcard mask, such as 0.0.0.255")  # netaddr accepts it, but OVN does not
        return network
    except (netaddr.AddrFormatError, ValueError, TypeError):
        raise ValueError(
            f'"{text}" is not a valid IPv4 or IPv6 address or CIDR: invalid prefix length "{length}"'
        ) from None
