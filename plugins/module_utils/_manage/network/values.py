# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read single values of the options: names, addresses and ranges. Each error begins with the user's key. Pure."""

from __future__ import annotations

import difflib
import re
from collections.abc import Collection
from typing import Any

from ..._base.addresses import IPV6, SubnetRange, number_of, parse_entry, subnet_of, text_of
from ..._ovn.values import InvalidPolicy, each_port, excerpt, expect, listed, number, text
from .model import version_of

_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_-]{0,62}(\.[A-Za-z0-9_-]{1,63}){0,8}")
_NEVER = [*filter(None, map(subnet_of, ("0.0.0.0/8", "127.0.0.0/8", "224.0.0.0/3", "::/80", "fe80::/10", "ff00::/8")))]


def unknown(wrong: Any, known: Collection[str]) -> str:
    """Return the remedy for an unknown name."""
    near = difflib.get_close_matches(str(wrong), [*known][:1000], 1)
    return f"did you mean {near[0]}?" if near else f"use one of {', '.join([*known][:20])}" if known else "add it"


def name(value: Any, place: str) -> str:
    """Return a name, which becomes part of the names of rows and of DNS names."""
    found = text(value, place)
    if not _NAME.fullmatch(found):
        raise InvalidPolicy(
            f"{place}: {excerpt(value)} is not a valid name; use letters, digits, hyphens, underscores and dots, "
            "as in a host name"
        )
    return found


def reference(value: Any, known: Collection[str], place: str, section: str) -> str:
    """Return the name of an entry of another key."""
    found = text(value, place)
    if found not in known:
        raise InvalidPolicy(f"{place}: {excerpt(value)} is not in {section}; {unknown(found, known)}")
    return found


def references(given: Any, known: Collection[str], place: str, section: str) -> list[str]:
    """Return the names of some entries of another key, sorted."""
    return sorted({reference(value, known, place, section) for value in listed(given)})


def choice(value: Any, choices: Collection[str], place: str) -> str:
    """Return one of a few words."""
    expect(isinstance(value, str) and value in choices, place, f"{excerpt(value)} must be one of {', '.join(choices)}")
    return str(value)


def vlan(value: Any, place: str) -> int:
    """Return the number of a VLAN."""
    return number(value, 1, 4094, place)


def mac(value: Any, place: str) -> str:
    """Return the MAC address of one interface."""
    found = parse_entry(value.replace("-", ":")).mac if isinstance(value, str) and " " not in value else None
    if not found or int(found[:2], 16) & 1 or found == "00:00:00:00:00:00":
        raise InvalidPolicy(
            f"{place}: {excerpt(value)} is not a valid unicast MAC address; write it in quotes, "
            'such as "02:00:00:00:01:11"'
        )
    return found


def address(value: Any, place: str) -> int:
    """Return an IP address. A prefix length is ignored, since address managers such as NetBox append one."""
    found = number_of(value) if isinstance(value, str) and ("/" not in value or subnet_of(value)) else None
    if found is None:
        raise InvalidPolicy(f"{place}: {excerpt(value)} is not a valid IP address")
    return found


def addresses(given: Any, place: str) -> list[int]:
    """Return at most one address for each IP version, IPv4 first."""
    found = sorted(address(value, place) for value in listed(given))
    expect(len({*map(version_of, found)}) == len(found), place, "must have at most one IPv4 and one IPv6 address")
    return found


def interfaces(given: Any, place: str, example: str) -> dict[int, tuple[int, SubnetRange]]:
    """Return addresses with their subnets, by IP version."""
    found: dict[int, tuple[int, SubnetRange]] = {}
    for value in listed(given):
        cidr = subnet_of(value) if isinstance(value, str) and "/" in value else None
        if cidr is None:
            raise InvalidPolicy(
                f"{place}: {excerpt(value)} is not a valid address with a prefix length, such as {example}"
            )
        expect(
            not any(map(cidr.overlaps, _NEVER)),
            place,
            f"{value} has addresses that a host cannot use; use another subnet",
        )
        expect(version_of(cidr.first) not in found, place, "must have at most one IPv4 and one IPv6 subnet")
        found[version_of(cidr.first)] = address(value, place), cidr
    return dict(sorted(found.items()))


def hosts(cidr: SubnetRange) -> SubnetRange:
    """Return the addresses of a subnet that hosts can have."""
    return (
        cidr if cidr.last - cidr.first < 2 else SubnetRange(cidr.first + 1, cidr.last - (cidr.first < IPV6), cidr.text)
    )


def ranges(given: Any, place: str) -> list[SubnetRange]:
    """Return the ranges of addresses, sorted. Each is written as FIRST-LAST, as one address or as a subnet."""
    found = []
    for value in listed(given):
        ends = (
            [address(end.strip(), place) for end in value.split("-", 1)]
            if isinstance(value, str)
            else [address(value, place)]
        )
        expect(
            ends == sorted(ends) and len({*map(version_of, ends)}) == 1,
            place,
            f"{value} must be a range from a lower to a higher address",
        )
        cidr = subnet_of(value) if len(ends) == 1 and "/" in value else None
        expect(
            not cidr or cidr.first == ends[0],
            place,
            f"{value} is an address with a prefix length; write {text_of(ends[0])} or {cidr and cidr.text}",
        )
        found.append(cidr or SubnetRange(ends[0], ends[-1], "-".join(map(text_of, ends))))
    return sorted(found)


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
    return [*zip(outer, inner * len(outer) or outer)]


def port_map(pairs: list[tuple[int, int]], place: str) -> dict[int, int]:
    """Return the inner port of each outside port."""
    found: dict[int, int] = {}
    for outer, inner in pairs:
        expect(
            found.setdefault(outer, inner) == inner,
            place,
            f"the port {outer} leads to both {found[outer]} and {inner}; remove one of them",
        )
    return found
