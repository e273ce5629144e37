# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Separate the connection changes that the user expects from those that fail the task."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Mapping, Sequence
from itertools import product
from typing import Any, NamedTuple, Optional

from ..._base.errors import InvalidValue
from ..._ovn.graph.names import INTERNET
from .findings import CLOSED, UNKNOWN, CompiledNetwork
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


class ExpectedChanges:
    """The `expected` option.

    :param networks: before and after the change.
    :param changed: the name of the network that the task defines.
    """

    def __init__(self, entries: Sequence[Row], networks: Sequence[CompiledNetwork], changed: Optional[str]) -> None:
        self._entries = [(entry, service_of(entry)) for entry in entries]
        self._networks = networks
        self._changed = changed
        self._neighbors: set[str] = set()
        if changed:
            self._neighbors = set.intersection(*(network.labels.of_neighbors(changed) for network in networks))

    def unexpected(self, rows: Mapping[str, Sequence[Row]], fail_on: Sequence[str]) -> dict[str, list[Row]]:
        """Return the connections that fail the task. One that may be opened counts as opened."""
        counted = {kind: rows[kind] for kind in fail_on}
        counted.setdefault(UNKNOWN, [row for row in rows[UNKNOWN] if not set(fail_on).isdisjoint(row["may_be"])])
        return {kind: [row for row in of_kind if not self._has(kind, row)] for kind, of_kind in counted.items()}

    def _has(self, kind: str, row: Row) -> bool:
        before, after = self._networks
        network = before if row.get("may_be", [kind]) == [CLOSED] else after
        from_labels = self._labels(row, "from")
        to_labels = self._labels(row, "to")

        expected = []
        for entry, service in self._entries:
            senders = network.ports_of(self._meant(entry["from"], from_labels))
            receivers = network.ports_of(self._meant(entry["to"], to_labels))
            expected.append(Connections(senders, receivers, service))
        actual = Connections(network.ports_of(from_labels), network.ports_of(to_labels), service_of(row))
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
