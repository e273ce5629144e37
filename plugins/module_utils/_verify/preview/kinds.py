# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove most workloads of each kind from two networks, so that a comparison need not follow all of their addresses.

Workloads are of one kind if exchanging two of them changes neither network. The connections of the remaining ones are
then those of all.
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Collection, Hashable, Iterable, Sequence
from itertools import chain
from typing import NamedTuple, Optional

from ..._base.address_ranges import AddressRanges
from ..._base.addresses import link_local, parse_entry, version_of_text
from ..._base.ovsdb.client import Client
from ..._base.ovsdb.excerpt import VersionedRow, read_versioned
from ..._ovn.slice.outline import GROUP, PORT, SWITCH
from .distinctions import WORD, Distinctions

# No port sends to itself. With three, the senders of a connection to one of them still show the whole kind.
REPRESENTATIVES = 3
_IDENTITY = ("name", "addresses", "port_security", "external_ids")


class WorkloadKinds:
    """The kinds that have omitted workloads.

    :param kinds: the names of the ports of each kind, beginning with its representatives.
    :param omitted_addresses: the IP addresses of the omitted ports.
    """

    def __init__(self, kinds: Iterable[Sequence[str]] = (), omitted_addresses: Collection[str] = ()) -> None:
        self.omitted_addresses = omitted_addresses
        self._kind_of: dict[str, Sequence[str]] = {}
        for kind in kinds:
            self._kind_of.update(dict.fromkeys(kind, kind))

    def all_like(self, ports: Collection[str]) -> frozenset[str]:
        """Return some ports with all others of their kinds."""
        return frozenset(ports).union(*self._kinds_of(ports))

    def representatives_like(self, ports: Collection[str]) -> frozenset[str]:
        """Return some ports with the other representatives of their kinds."""
        return frozenset(ports).union(*(kind[:REPRESENTATIVES] for kind in self._kinds_of(ports)))

    def representative(self, port: str) -> str:
        """Return a port that remains in the networks, and behaves like the given one."""
        return self._kind_of.get(port, [port])[0]

    def _kinds_of(self, ports: Iterable[str]) -> Iterable[Sequence[str]]:
        return [self._kind_of[name] for name in {*map(self.representative, ports)} if name in self._kind_of]


class _PlainPort(NamedTuple):
    """A workload's port with fixed addresses.

    :param form: the words of its `addresses` and `port_security`, with an index in place of each own address.
    """

    row: VersionedRow
    mac: str
    ips: list[str]
    form: tuple[tuple[Hashable, ...], ...]

    @property
    def addresses(self) -> list[str]:
        """All addresses at which it can be reached."""
        return [self.mac, link_local(self.mac), *self.ips]


class _Northbound:
    """The plain ports of one network, and all of its other rows."""

    def __init__(self, client: Client) -> None:
        self._client = client
        tables = {table: read_versioned(client, table) for table in client.schema.tables()}
        self._switch_of: dict[str, str] = {}
        for switch in tables[SWITCH]:
            self._switch_of.update(dict.fromkeys(switch["ports"], switch.uuid))
        self._groups_of: dict[str, list[str]] = defaultdict(list)
        for group in tables[GROUP]:
            for uuid in group["ports"]:
                self._groups_of[uuid].append(group["name"])

        ports = tables.pop(PORT)
        # There, ovn-northd could assign the address of an omitted port.
        assigning = {self._switch_of[row.uuid] for row in ports if "dynamic" in " ".join(row["addresses"])}
        self.plain: dict[str, _PlainPort] = {}
        self.other_rows = list(chain.from_iterable(tables.values()))
        for row in ports:
            port = _plain_port(row)
            if port and self._switch_of[row.uuid] not in assigning:
                self.plain[row["name"]] = port
            else:
                self.other_rows.append(row)

    def settings(self, port: _PlainPort) -> Hashable:
        """Return all that is known about a port except its name and addresses."""
        row = port.row
        columns = {column: wire for column, wire in row.wire.items() if column not in _IDENTITY}
        groups = frozenset(self._groups_of[row.uuid])
        return self._switch_of[row.uuid], groups, port.form, json.dumps(columns, sort_keys=True)

    def remove(self, names: Iterable[str]) -> None:
        """Remove some plain ports, if it has them."""
        by_switch: dict[str, list[list[str]]] = defaultdict(list)
        for name in self.plain.keys() & names:
            uuid = self.plain[name].row.uuid
            by_switch[self._switch_of[uuid]].append(["uuid", uuid])
        operations = []
        for switch, ports in by_switch.items():
            where = [["_uuid", "==", ["uuid", switch]]]
            mutation = ["ports", "delete", ["set", ports]]
            operations.append({"op": "mutate", "table": SWITCH, "where": where, "mutations": [mutation]})
        self._client.transact(operations)


def _plain_port(row: VersionedRow) -> Optional[_PlainPort]:
    if row["type"] or row["parent_name"] or row["options"].keys() - {"requested-chassis"}:
        return None
    entries = [entry for entry in row["addresses"] if entry != "unknown"]
    if len(entries) != 1 or not WORD.fullmatch(row["name"]):
        return None
    entry = parse_entry(entries[0])
    ips = [ip.address for ip in entry.ips]
    own = [entry.mac, *ips]
    if not entry.mac or entries[0].split() != own:
        return None
    texts = [*row["addresses"], "", *row["port_security"]]
    form = tuple(tuple(own.index(word) if word in own else word for word in text.split()) for text in texts)
    return _PlainPort(row, entry.mac, ips, form)


class _Classifier:
    """Finds the kinds of the ports of two networks."""

    def __init__(self, networks: Sequence[_Northbound], ranges: Collection[AddressRanges]) -> None:
        self._networks = networks
        self._ranges = ranges
        self._users: dict[str, set[str]] = defaultdict(set)  # the names of the ports that have each address
        permitted: set[str] = set()
        for network in networks:
            for name, port in network.plain.items():
                permitted.update(word for word in chain.from_iterable(port.form) if isinstance(word, str))
                for address in port.addresses:
                    self._users[address].add(name)
        self._distinctions = Distinctions(chain.from_iterable(network.other_rows for network in networks), permitted)

    def kinds(self) -> list[list[str]]:
        """Return the names of the ports of each kind."""
        if not self._distinctions.are_complete:
            return []
        by_traits: dict[Hashable, list[str]] = defaultdict(list)
        for name in sorted(set().union(*(network.plain for network in self._networks))):
            ports = [network.plain.get(name) for network in self._networks]
            if not any(self._is_unique(name, port) for port in ports if port):
                by_traits[self._traits(ports)].append(name)
        return list(by_traits.values())

    def _is_unique(self, name: str, port: _PlainPort) -> bool:
        """Whether a row names a port, or another port has one of its addresses."""
        is_named = not self._distinctions.words.isdisjoint([name, port.row.uuid])
        return is_named or any(len(self._users[address]) > 1 for address in port.addresses)

    def _traits(self, ports: Sequence[Optional[_PlainPort]]) -> Hashable:
        """Return what is equal for the ports of a kind. `ports` has one workload's port in each network."""
        traits: list[Hashable] = []
        addresses: list[str] = []
        for network, port in zip(self._networks, ports):
            if port is None:
                traits.append(None)
            else:
                traits.append(network.settings(port))
                addresses += port.addresses
        traits += map(addresses.index, addresses)  # which of them the change keeps
        for address in dict.fromkeys(addresses):
            traits.append((version_of_text(address), self._distinctions.lists_with(address)))
            traits += [addresses_of_range.has(address) for addresses_of_range in self._ranges]
        return tuple(traits)


def omit_alike_workloads(northbounds: Sequence[Client], ranges: Collection[AddressRanges]) -> WorkloadKinds:
    """Keep only the representatives of each kind in the sandboxes before and after a change.

    :param ranges: further addresses that tell workloads apart.
    """
    networks = [_Northbound(client) for client in northbounds]
    kinds = [kind for kind in _Classifier(networks, ranges).kinds() if len(kind) > REPRESENTATIVES]
    omitted = set(chain.from_iterable(kind[REPRESENTATIVES:] for kind in kinds))
    addresses: set[str] = set()
    for network in networks:
        addresses.update(*(network.plain[name].ips for name in omitted.intersection(network.plain)))
        network.remove(omitted)
    return WorkloadKinds(kinds, addresses)
