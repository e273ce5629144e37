# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Separate the connection changes that the user expects from those that fail the task."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Mapping, Sequence
from ipaddress import ip_address, ip_network, summarize_address_range
from itertools import product
from typing import Any, NamedTuple, Optional

from ..._base.address_ranges import AddressRanges
from ..._base.addresses import is_address
from ..._base.errors import InvalidValue
from ..._ovn.graph.names import INTERNET
from .connections import EndRange
from .findings import CLOSED, UNKNOWN, CompiledNetwork, ConnectionChanges, RangedConnection
from .neighbors import split_neighbors

Row = Mapping[str, Any]

_PROTOCOLS = {"icmp": (1, 58), "icmp6": (58,), "tcp": (6,), "udp": (17,), "sctp": (132,)}
_LAST_PROTOCOL = 255
_LAST_PORT = 65535


class Service(NamedTuple):
    """Some destination ports of some IP protocols."""

    protocols: set[int]
    ports: set[int]


def service_of(connection: Row) -> Service:
    """Read `protocol` and `ports` of a result or an expected connection. An empty value stands for all."""
    protocols: set[int] = set()
    for word in _words((connection.get("protocol") or "").lower().removeprefix("ip")):
        protocols.update(_PROTOCOLS.get(word) or _numbers(word, _LAST_PROTOCOL, "protocol", "tcp, icmp or ip 47"))
    ports: set[int] = set()
    for word in _words(",".join(connection.get("ports") or ())):
        ports.update(_numbers(word, _LAST_PORT, "ports", "443 or 8000-8010"))
    if 1 in ports:  # people write all ports as 1-65535
        ports.add(0)
    return Service(protocols or set(range(_LAST_PROTOCOL + 1)), ports or set(range(_LAST_PORT + 1)))


def _words(text: str) -> list[str]:
    return text.replace(",", " ").split()


def _numbers(word: str, highest: int, key: str, examples: str) -> range:
    ends = re.fullmatch(r"([0-9]{1,5})(?:[-:]([0-9]{1,5}))?", word)
    if not ends or not int(ends[1]) <= int(ends[2] or ends[1]) <= highest:
        raise InvalidValue(f'"{word}" is not valid', option=f"expected.{key}", remedy=f"write it like {examples}")
    return range(int(ends[1]), int(ends[2] or ends[1]) + 1)


class Connections(NamedTuple):
    """A service from each sender to each other receiver. Both are switch ports."""

    senders: set[str]
    receivers: set[str]
    service: Service


def is_covered(actual: Connections, expected: Sequence[Connections]) -> bool:
    """Whether each single connection is in at least one of the expected entries."""
    senders = _by_entries(actual.senders, [entry.senders for entry in expected])
    receivers = _by_entries(actual.receivers, [entry.receivers for entry in expected])
    protocols = _by_entries(actual.service.protocols, [entry.service.protocols for entry in expected])
    has_several_ends = len(actual.senders | actual.receivers) > 1

    for sending, receiving, carrying in product(senders, receivers, protocols):
        if has_several_ends and len(senders[sending] | receivers[receiving]) == 1:
            continue  # no port sends to itself
        allowed = [expected[index].service.ports for index in sending & receiving & carrying]
        if actual.service.ports.difference(*allowed):
            return False
    return bool(senders and receivers)


def _by_entries(values: Iterable[Any], entries: Sequence[Container[Any]]) -> dict[frozenset[int], set[Any]]:
    """Group values by the indexes of the entries that contain them."""
    groups: dict[frozenset[int], set[Any]] = {}
    for value in values:
        indexes = frozenset(index for index, entry in enumerate(entries) if value in entry)
        groups.setdefault(indexes, set()).add(value)
    return groups


def refuse_empty_values(entries: Any) -> None:
    """Refuse keys without a value, which an empty variable leaves behind.

    :param entries: the option as the task has it, since ansible-core later gives omitted keys the value `None`.
    """
    for entry in entries if isinstance(entries, list) else [entries]:
        if not isinstance(entry, dict):
            continue
        if not entry:
            raise InvalidValue("an entry is empty", option="expected", remedy="set from, to, protocol or ports")
        for key, value in entry.items():
            items = value if isinstance(value, list) else [value]
            if not items or any(item is None or not _words(str(item)) for item in items):
                raise InvalidValue(
                    "must not be empty", option=f"expected.{key}", remedy="set a value, or omit the key to accept all"
                )


class _End(NamedTuple):
    """`from` or `to` of an entry.

    :param names: `None` if the key is omitted. They include the ranges, since a port can be named like an address.
    :param range: the addresses among the names.
    """

    key: str
    names: Optional[Sequence[str]]
    range: EndRange


class Entry(NamedTuple):
    """An entry of the option."""

    senders: _End
    receivers: _End
    service: Service

    @property
    def ranges(self) -> list[AddressRanges]:
        """The addresses that it names."""
        return [end.range.addresses for end in (self.senders, self.receivers) if end.range.addresses]


def parse_entry(entry: Row) -> Entry:
    """Read an entry.

    :raises InvalidValue: it has an invalid protocol, port or address range.
    """
    return Entry(_end(entry, "from", "src"), _end(entry, "to", "dst"), service_of(entry))


def _end(entry: Row, key: str, end: str) -> _End:
    addresses = AddressRanges()
    for name in entry[key] or ():
        addresses |= _addresses(name, key)
    return _End(key, entry[key], EndRange(end, addresses))


def _addresses(name: str, key: str) -> AddressRanges:
    """Return the addresses of a single address, a subnet, or a range such as 192.0.2.10-192.0.2.20."""
    first, dash, last = name.partition("-")
    try:
        if dash and is_address(first) and is_address(last):
            return AddressRanges.of_texts(map(str, summarize_address_range(ip_address(first), ip_address(last))))
        if is_address(name.partition("/")[0]):
            return AddressRanges.of_texts([str(ip_network(name))])
    except (TypeError, ValueError):
        raise InvalidValue(
            f'"{name}" is not a valid address range',
            option=f"expected.{key}",
            remedy="write a subnet without host bits, such as 203.0.113.16/28, or a range such as 10.0.0.5-10.0.0.9",
        ) from None
    return AddressRanges()


class ExpectedChanges:
    """The `expected` option.

    :param networks: before and after the change.
    :param changed: the name of the network that the task defines.
    """

    def __init__(
        self,
        entries: Sequence[Entry],
        changes: ConnectionChanges,
        networks: Sequence[CompiledNetwork],
        changed: Optional[str],
    ) -> None:
        self._entries = entries
        self._ends = [entry.senders for entry in entries] + [entry.receivers for entry in entries]
        self._changes = changes
        self._networks = networks
        self._changed = changed
        self._neighbors: set[str] = set()
        if changed:
            self._neighbors = set.intersection(*(network.labels.of_neighbors(changed) for network in networks))

    def unexpected(self, fail_on: Sequence[str]) -> dict[str, list[Row]]:
        """Return the connections that fail the task. One that may be opened counts as opened."""
        rows = self._changes.rows
        counted = {kind: rows[kind] for kind in fail_on}
        counted.setdefault(UNKNOWN, [row for row in rows[UNKNOWN] if not set(fail_on).isdisjoint(row["may_be"])])
        return {kind: [row for row in of_kind if not self._has(kind, row)] for kind, of_kind in counted.items()}

    def unknown_names(self) -> list[str]:
        """Return a line for each name that can match nothing."""
        lines = []
        for end in self._ends:
            for name in end.names or ():
                if not _addresses(name, end.key) and not self._exists(name):
                    lines.append(f'expected.{end.key}: "{name}" matches nothing in the compared networks')
        return list(dict.fromkeys(lines))

    def _exists(self, name: str) -> bool:
        for network, label in product(self._networks, self._meant([name], set())):
            if network.kinds.representative(label) in network.model.ports or network.labels.has(label):
                return True
        return False

    def _has(self, kind: str, row: Row) -> bool:
        before, after = self._networks
        network = before if row.get("may_be", [kind]) == [CLOSED] else after
        from_labels = self._labels(row, "from")
        to_labels = self._labels(row, "to")

        by_name = []
        for entry in self._entries:
            senders = network.ports_of(self._meant(entry.senders.names, from_labels))
            receivers = network.ports_of(self._meant(entry.receivers.names, to_labels))
            by_name.append(Connections(senders, receivers, entry.service))
        actual = Connections(network.ports_of(from_labels), network.ports_of(to_labels), service_of(row))
        if is_covered(actual, by_name):
            return True

        ranges = [end.range for end in self._ends if end.range.addresses]
        parts = self._changes.by_ranges(row, ranges) if ranges else []
        return bool(parts) and all(self._has_part(network, part, actual, by_name) for part in parts)

    def _has_part(
        self, network: CompiledNetwork, part: RangedConnection, whole: Connections, by_name: Sequence[Connections]
    ) -> bool:
        """Return whether names and address ranges together cover a part of a result."""
        connection = part.connection
        service = service_of({"protocol": connection.protocol, "ports": connection.ports})
        all_like = network.kinds.all_like
        actual = Connections(
            whole.senders & all_like(connection.senders), whole.receivers & all_like(connection.receivers), service
        )
        if not actual.senders or not actual.receivers:
            return True  # these packets belong to another result
        expected = []
        for entry, named in zip(self._entries, by_name):
            senders = named.senders | _in_range(network, part, entry.senders.range, actual.senders)
            receivers = named.receivers | _in_range(network, part, entry.receivers.range, actual.receivers)
            expected.append(Connections(senders, receivers, entry.service))
        return is_covered(actual, expected)

    def _labels(self, row: Row, end: str) -> set[str]:
        """Return one end of a result. Neighbors are among the hosts on the internet, so they need no entry."""
        labels, _outside_the_slice = split_neighbors(row, end)
        return set(labels) - self._neighbors if INTERNET in labels else set(labels)

    def _meant(self, names: Optional[Sequence[str]], actual: set[str]) -> set[str]:
        """Return the labels for one end of an entry. Without names, it accepts the actual ones."""
        if names is None:
            return actual
        labels: set[str] = set()
        for network, name in product(self._networks, names):
            labels |= network.labels.meant_by(name, self._changed)
        return labels


def _in_range(network: CompiledNetwork, part: RangedConnection, end_range: EndRange, ports: set[str]) -> set[str]:
    """Return the ports that a range covers: a workload by its own addresses, another network by those of packets."""
    covered = set()
    workloads = network.workload_ports
    for name in ports:
        if name in workloads:
            addresses = network.owners.of_port[network.kinds.representative(name)]
            own = [ip for ip in addresses if ip_address(ip).version == part.version]
            if own and all(map(end_range.addresses.has, own)):
                covered.add(name)
        elif end_range in part.ranges:
            covered.add(name)
    return covered
