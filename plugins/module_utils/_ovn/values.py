# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One reader for each kind of value, as people write it in network definitions, security groups and manifests."""

from __future__ import annotations

import ipaddress
import re
import reprlib
from collections.abc import Iterable, Mapping
from datetime import date
from functools import lru_cache
from typing import Any, NamedTuple, Optional

from .._base.errors import InvalidValue
from .._base.text import printable
from .tables.forms import BOOLEANS

_LONGEST = 10000  # entries of a list; Kubernetes stores no longer ones
PROTOCOLS = ("TCP", "UDP", "SCTP")
_DIGITS = re.compile("[0-9]{1,9}")
_PORT_RANGE = re.compile(r"\s*([0-9]{1,9})\s*(?:[-:]\s*([0-9]{1,9})\s*)?")
MOST_PORTS = 1000  # where each port of a range needs its own flows or packets
_parsed = lru_cache(maxsize=32768)(ipaddress.ip_address)  # a controller reads the same addresses again and again


_brief = reprlib.Repr()
_brief.maxstring = _brief.maxother = 60


class InvalidPolicy(ValueError):
    """A policy or a network has a wrong value. Its message is `OPTION: PROBLEM; REMEDY`.

    :param problem: what is wrong.
    :param option: where the user has written the value, such as `subnets.web.cidr`.
    :param remedy: what the user can do.
    """

    def __init__(self, problem: str, *, option: Optional[str] = None, remedy: Optional[str] = None) -> None:
        super().__init__(problem)
        self.option = option
        self.problem = problem
        self.remedy = remedy

    def __str__(self) -> str:
        message = self.problem
        if self.option is not None:
            message = f"{self.option}: {message}"
        if self.remedy:
            message = f"{message}; {self.remedy}"
        return printable(message)

    def for_task(self) -> InvalidValue:
        """Return the error with which a module fails."""
        return InvalidValue(self.problem, option=self.option, remedy=self.remedy)


def expect(right: bool, place: str, problem: str, remedy: Optional[str] = None) -> None:
    """Raise an error with its place if a value is wrong."""
    if not right:
        raise InvalidPolicy(problem, option=place, remedy=remedy)


def known(given: Mapping[str, Any], names: Iterable[str], place: str) -> None:
    """Expect no other keys than these."""
    if unknown := set(given).difference(names):
        wrong_keys = ", ".join(sorted(map(str, unknown)))
        raise InvalidPolicy(f"{wrong_keys} is not one of {', '.join(sorted(names))}", option=place)


def listed(value: Any) -> list[Any]:
    """Return a list as it is, one value as a list, and nothing as an empty list."""
    if isinstance(value, (list, tuple)):
        return list(value)
    if value is None:
        return []
    return [value]


def excerpt(value: Any) -> str:
    """Return the beginning of a wrong value for a message."""
    return str(value) if isinstance(value, date) else _brief.repr(value)


def mapping(given: Any, place: str) -> Mapping[Any, Any]:
    """Expect a dictionary."""
    if not isinstance(given, (dict, Mapping)):  # the first is much quicker
        raise InvalidPolicy(f"must be a dictionary, but is {excerpt(given)}", option=place)
    return given


def fields(given: Any, names: Iterable[str], place: str) -> dict[str, Any]:
    """Return the fields of an object. Kubernetes treats `null` as a missing field."""
    known(mapping(given, place), names, place)
    for name, value in given.items():
        if isinstance(value, list) and len(value) > _LONGEST:
            raise InvalidPolicy(f"must have at most {_LONGEST} entries", option=f"{place}.{name}")
    return {name: value for name, value in given.items() if value is not None}


def inner(given: Any, place: str, *names: str) -> Mapping[Any, Any]:
    """Return an object inside of others. It is empty if one of them is missing."""
    for name in names:
        place = f"{place}.{name}"
        given = mapping({} if given.get(name) is None else given[name], place)
    innermost: Mapping[Any, Any] = given
    return innermost


def needed_field(given: Mapping[str, Any], name: str, place: str) -> Any:
    """Return a field that an object must have."""
    expect(given.get(name) is not None, place, f"needs {name}")
    return given[name]


def text(value: Any, place: str) -> str:
    """Return a text.

    YAML reads some unquoted ones as other types, and only a whole number still tells what was written.
    """
    if isinstance(value, str):
        return value
    if isinstance(value, (list, tuple, Mapping)):
        raise InvalidPolicy(f"must be a single value, but is {excerpt(value)}", option=place)
    if isinstance(value, bool) or not isinstance(value, int):
        raise InvalidPolicy(f"{excerpt(value)} is not text", option=place, remedy="put the value in quotes")
    return str(value)


def number(value: Any, least: int, most: int, place: str) -> int:
    """Return a number in a range."""
    if not (_DIGITS.fullmatch(str(value)) and least <= int(value) <= most):
        raise InvalidPolicy(f"{excerpt(value)} must be between {least} and {most}", option=place)
    return int(value)


def port(value: Any, place: str) -> int:
    """Return the number of a port."""
    return number(value, 1, 65535, place)


class PortRange(NamedTuple):
    """Consecutive ports, or a single one."""

    first: int
    last: int


def port_ranges(given: Any, place: str, least: int = 1) -> list[PortRange]:
    """Return ports and ranges, such as `[22, 8000-8010]`.

    A text can have several with commas, and a colon instead of the hyphen.
    """
    ranges = []
    for value in listed(given):
        for part in str(value).split(","):
            ends = _PORT_RANGE.fullmatch(part)
            if ends is None:
                raise InvalidPolicy(
                    f"{excerpt(value)} must be a port such as 80, or a range such as 8000-8010", option=place
                )
            first = number(int(ends[1]), least, 65535, place)
            last = number(int(ends[2] or ends[1]), least, 65535, place)
            expect(first <= last, place, f"{part.strip()} must be a range from a lower to a higher port")
            ranges.append(PortRange(first, last))
    return ranges


def each_port(given: Any, place: str, remedy: str, least: int = 1) -> list[int]:
    """Return all ports of some ports and ranges.

    :param remedy: for more than `MOST_PORTS`.
    """
    ports: list[int] = []
    for first, last in port_ranges(given, place, least):
        ports += range(first, last + 1)
        expect(len(ports) <= MOST_PORTS, place, f"must have at most {MOST_PORTS:,} ports", remedy)
    return ports


def flag(value: Any, place: str) -> bool:
    """Return a truth value. Templates and INI inventories turn one into text."""
    word = str(value).lower()
    expect(word in BOOLEANS, place, f"{excerpt(value)} must be true or false")
    return BOOLEANS[word]


def protocol(given: Mapping[str, Any], place: str) -> str:
    """Return the protocol of a port as OVN writes it."""
    name = given.get("protocol", "TCP")
    if str(name).upper() not in PROTOCOLS:
        raise InvalidPolicy(f"{excerpt(name)} must be TCP, UDP or SCTP", option=f"{place}.protocol")
    return str(name).lower()


def _unscoped(value: Any) -> str:
    """Return the text of an address.

    Python accepts any text as the zone of an IPv6 address, and it would become part of a match.
    """
    if "%" in str(value):
        raise ValueError(value)
    return str(value)


def address(value: Any, place: str) -> Any:
    """Return an IP address."""
    try:
        return _parsed(_unscoped(value))
    except ValueError:
        raise InvalidPolicy(f"{excerpt(value)} is not a valid IP address", option=place) from None


def network(value: Any, place: str) -> Any:
    """Return an IP network."""
    try:
        return ipaddress.ip_network(_unscoped(value), strict=False)
    except ValueError:
        raise InvalidPolicy(f"{excerpt(value)} is not a valid network, such as 10.0.0.0/8", option=place) from None
