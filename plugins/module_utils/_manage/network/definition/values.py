# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read single values of the options: names, addresses and ranges. Each error begins with the user's key. Pure."""

from __future__ import annotations

import difflib
import re
from collections.abc import Collection
from typing import Any

from ...._base.addresses import IPV6, SubnetRange, number_of, parse_entry, subnet_of, text_of, version_of
from ...._ovn.name_ranges import has_range, names_in_range
from ...._ovn.routes import is_default_route
from ...._ovn.values import InvalidPolicy, each_port, excerpt, expect, listed, text

NAME_PATTERN = re.compile(r"[A-Za-z0-9][A-Za-z0-9_-]{0,62}(\.[A-Za-z0-9_-]{1,63}){0,8}")
_PORT_PREFIX = re.compile(r"([A-Za-z0-9][A-Za-z0-9_.-]{0,62})?")
_DHCP_STRING = re.compile(r"[ !#-\[\]-~]{1,255}")  # printable ASCII, except quotes and backslashes
PROTOCOLS = ("tcp", "udp", "sctp")
_NEVER = [*filter(None, map(subnet_of, ("0.0.0.0/8", "127.0.0.0/8", "224.0.0.0/3", "::/80", "fe80::/10", "ff00::/8")))]


def unknown(wrong: Any, known: Collection[str]) -> str:
    """Return the remedy for an unknown name."""
    near = difflib.get_close_matches(str(wrong), [*known][:1000], 1)
    if near:
        return f"did you mean {near[0]}?"
    if known:
        return f"use one of {', '.join([*known][:20])}"
    return "add it"


def name(value: Any, place: str) -> str:
    """Return a name, which becomes part of the names of rows and of DNS names."""
    written = text(value, place)
    if not NAME_PATTERN.fullmatch(written):
        raise InvalidPolicy(
            f"{excerpt(value)} is not a valid name",
            option=place,
            remedy="use letters, digits, hyphens, underscores and dots, as in a host name",
        )
    return written


def sorted_names(given: Any, place: str) -> list[str]:
    """Return some names, each once."""
    return sorted({name(value, place) for value in listed(given)})


def chassis_names(given: Any, place: str) -> list[str]:
    """Return chassis in their order. Commas also separate them, as in OVN's options and in Ansible's lists."""
    names = []
    for value in listed(given):
        names += [part.strip() for part in text(value, place).split(",")]
    return list(dict.fromkeys(filter(None, names)))


def dns_names(given: Any, place: str) -> list[str]:
    """Return further DNS names, sorted."""
    names = set()
    for value in listed(given):
        written = text(value, place).removesuffix(".").lower()
        expect("*" not in written, place, f"{written} is a wildcard, which OVN's DNS does not have", "list each name")
        expect(not looks_like_address(written), place, f"a resolver reads {written} as an address", "use another name")
        names.add(name(written, place))
    return sorted(names)


def looks_like_address(dns_name: str) -> bool:
    """Whether a resolver reads a name as an address."""
    return dns_name.rpartition(".")[2].isdigit()


def reference(value: Any, known: Collection[str], place: str, section: str) -> str:
    """Return the name of an entry of another key."""
    written = text(value, place)
    if written not in known:
        raise InvalidPolicy(f"{excerpt(value)} is not in {section}", option=place, remedy=unknown(written, known))
    return written


def expand(given: Any, place: str) -> list[str]:
    """Return the valid names for which a name stands; without a range, only itself."""
    if not has_range(given):
        return [name(given, place)]
    return [name(member, place) for member in names_in_range(given, place)]


def workloads_named(given: Any, known: Collection[str], place: str) -> list[str]:
    """Return the workloads that some names and ranges refer to, sorted."""
    names: list[Any] = []
    for value in listed(given):
        names += expand(value, place) if has_range(value) else [value]
    return references(names, known, place, "workloads")


def references(given: Any, known: Collection[str], place: str, section: str) -> list[str]:
    """Return the names of some entries of another key, sorted."""
    return sorted({reference(value, known, place, section) for value in listed(given)})


def choice(value: Any, choices: Collection[str], place: str) -> str:
    """Return one of a few words."""
    expect(isinstance(value, str) and value in choices, place, f"{excerpt(value)} must be one of {', '.join(choices)}")
    return str(value)


def mac(value: Any, place: str) -> str:
    """Return the MAC address of one interface."""
    parsed = parse_entry(value.replace("-", ":")).mac if isinstance(value, str) and " " not in value else None
    if not parsed or int(parsed[:2], 16) & 1 or parsed == "00:00:00:00:00:00":
        raise InvalidPolicy(
            f"{excerpt(value)} is not a valid unicast MAC address",
            option=place,
            remedy='write it in quotes, such as "02:00:00:00:01:11"',
        )
    return parsed


def address(value: Any, place: str) -> int:
    """Return an IP address. A prefix length is ignored, since address managers such as NetBox append one."""
    parsed = number_of(value) if isinstance(value, str) and ("/" not in value or subnet_of(value)) else None
    if parsed is None:
        raise InvalidPolicy(f"{excerpt(value)} is not a valid IP address", option=place)
    return parsed


def addresses(given: Any, place: str) -> list[int]:
    """Return at most one address for each IP version, IPv4 first."""
    parsed = sorted(address(value, place) for value in listed(given))
    expect(len({*map(version_of, parsed)}) == len(parsed), place, "must have at most one IPv4 and one IPv6 address")
    return parsed


def interfaces(given: Any, place: str, example: str) -> dict[int, tuple[int, SubnetRange]]:
    """Return addresses with their subnets, by IP version."""
    by_version: dict[int, tuple[int, SubnetRange]] = {}
    for value in listed(given):
        cidr = subnet_of(value) if isinstance(value, str) and "/" in value else None
        if cidr is None:
            raise InvalidPolicy(
                f"{excerpt(value)} is not a valid address with a prefix length, such as {example}", option=place
            )
        expect(
            not any(map(cidr.overlaps, _NEVER)),
            place,
            f"{value} has addresses that a host cannot use",
            "use another subnet",
        )
        expect(version_of(cidr.first) not in by_version, place, "must have at most one IPv4 and one IPv6 subnet")
        by_version[version_of(cidr.first)] = address(value, place), cidr
    return dict(sorted(by_version.items()))


def cidrs(given: Any, place: str, instead_of_default: str) -> list[SubnetRange]:
    """Return the subnets or single addresses of a route, sorted.

    :param instead_of_default: the remedy for a default route.
    """
    parsed = set()
    for value in listed(given):
        cidr = subnet_of(value) if isinstance(value, str) else None
        if cidr is None:
            raise InvalidPolicy(f"{excerpt(value)} is not a valid subnet, such as 172.16.0.0/16", option=place)
        expect(cidr.first == number_of(value), place, f"{value} is a host of {cidr.text}", f"write {cidr.text}")
        expect(
            not is_default_route(cidr),
            place,
            f"{value} would take the place of the default route",
            instead_of_default,
        )
        expect(
            not any(map(cidr.overlaps, _NEVER)),
            place,
            f"{value} has addresses that a host cannot use",
            "use another subnet",
        )
        parsed.add(cidr)
    return sorted(parsed)


def hosts(cidr: SubnetRange) -> SubnetRange:
    """Return the addresses of a subnet that hosts can have."""
    if cidr.last - cidr.first < 2:
        return cidr
    last = cidr.last - 1 if cidr.first < IPV6 else cidr.last  # only IPv4 has a broadcast address
    return SubnetRange(cidr.first + 1, last, cidr.text)


def ranges(given: Any, place: str) -> list[SubnetRange]:
    """Return the ranges of addresses, sorted. Each is written as FIRST-LAST, as one address or as a subnet."""
    return sorted({_range(value, place) for value in listed(given)})


def _range(value: Any, place: str) -> SubnetRange:
    if isinstance(value, str) and "-" in value:
        first, last = (address(end.strip(), place) for end in value.split("-", 1))
        is_ascending = first <= last and version_of(first) == version_of(last)
        expect(is_ascending, place, f"{value} must be a range from a lower to a higher address")
        return SubnetRange(first, last, f"{text_of(first)}-{text_of(last)}")
    first = address(value.strip() if isinstance(value, str) else value, place)
    cidr = subnet_of(value) if "/" in value else None
    if not cidr:
        return SubnetRange(first, first, text_of(first))
    expect(
        cidr.first == first,
        place,
        f"{value} is an address with a prefix length",
        f"write {text_of(first)} or {cidr.text}",
    )
    return cidr


def ports(given: Any, place: str) -> list[int]:
    """Return the ports of a load balancer or forward."""
    return each_port(given, place, "use a floating IP for more")


def port_pairs(outer: list[int], inner: list[int], inner_place: str) -> list[tuple[int, int]]:
    """Return pairs of an outside port and a port of the backends.

    The backends can have one port for all, or none if theirs are the same.
    """
    expect(
        len(inner) in (0, 1, len(outer)), inner_place, f"must be one port, or as many as the {len(outer)} outside ports"
    )
    if len(inner) == 1:
        return [(port, inner[0]) for port in outer]
    return list(zip(outer, inner or outer))


def port_map(pairs: list[tuple[int, int]], place: str) -> dict[int, int]:
    """Return the inner port of each outside port."""
    inner_ports: dict[int, int] = {}
    for outer, inner in pairs:
        expect(
            inner_ports.setdefault(outer, inner) == inner,
            place,
            f"the port {outer} leads to both {inner_ports[outer]} and {inner}",
            "remove one of them",
        )
    return inner_ports


def protocol(given: Any, place: str) -> str:
    """Return the protocol of a load balancer or forward."""
    return choice(str(given).lower(), PROTOCOLS, place)


def port_prefix(given: Any, place: str) -> str:
    """Return the prefix of port names."""
    prefix = text(given, place)
    remedy = "use letters, digits, hyphens, underscores and dots, as in red-"
    expect(bool(_PORT_PREFIX.fullmatch(prefix)), place, f"{excerpt(given)} cannot begin a name", remedy)
    return prefix


def domain(given: Any, place: str) -> str:
    """Return a DNS domain."""
    return name(text(given, place).removesuffix("."), place).lower()


def servers(given: Any, place: str) -> list[int]:
    """Return DNS servers in their order."""
    return [*dict.fromkeys(address(server, place) for server in listed(given))]


def dhcp_string(given: Any, place: str) -> str:
    """Return a DHCP option in OVN's quotes."""
    written = text(given, place)
    expect(
        bool(_DHCP_STRING.fullmatch(written)),
        place,
        f"{excerpt(given)} must have 1 to 255 ASCII characters, without quotes and backslashes",
    )
    return f'"{written}"'


def ipv4(given: Any, place: str) -> str:
    """Return an IPv4 address as a string."""
    parsed = address(given, place)
    expect(version_of(parsed) == 4, place, f"{given} must be an IPv4 address")
    return text_of(parsed)


def dhcp_host(given: Any, place: str) -> str:
    """Return a DHCP option that is a host name or an address."""
    if number_of(text(given, place)) is None:
        return dhcp_string(given, place)
    return ipv4(given, place)
