# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Join the connections that the chassis have tracked, with the names of their ports."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from ipaddress import ip_address
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.addresses import ips_of, parse_entry
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.conntrack import NUMBERS
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.walk import walk
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.relations import address_entries
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.picture.traffic import page

Rows = Sequence[Mapping[str, Any]]
Row = dict[str, Any]

FORMAT = 1
_KEPT = 10  # seconds for which Open vSwitch keeps a closed connection at least
# What the lists of ports in a record mean.
_LISTED = {
    "silent": "without connections: {}",
    "untracked": "that are not recorded: {}. OVN tracks connections only on switches with an allow-related ACL.",
    "left_out": "with more connections than are recorded: {}. They may scan others.",
    "without_address": "with addresses that the Northbound does not know: {}. Set their addresses.",
}


class _Network:
    """The ports of the Northbound and their addresses.

    :param tables: rows by table.
    """

    def __init__(self, tables: Mapping[str, Rows]) -> None:
        self._tables = tables
        rows = {row["_uuid"]: row for row in tables["Logical_Switch_Port"]}
        self._switch_of: dict[str, str] = {}
        for switch in tables["Logical_Switch"]:
            for uuid in switch["ports"]:
                self._switch_of[rows[uuid]["name"]] = switch["_uuid"]
        self.addresses = {row["name"]: set(_addresses(row)) for row in rows.values() if not row["type"]}
        self._at: dict[str, list[str]] = {}
        for port, addresses in self.addresses.items():
            for address in addresses:
                self._at.setdefault(address, []).append(port)
        self._neighbors = self._links()
        self._near: dict[str, dict[str, int]] = {}

    def _links(self) -> dict[str, set[str]]:
        """Return the routers of each switch, and the switches of each router, by uuid."""
        by_uuid = {}
        for row in self._tables["Logical_Router"]:
            for uuid in row["ports"]:
                by_uuid[uuid] = row["_uuid"]
        router_of = {port["name"]: by_uuid.get(port["_uuid"]) for port in self._tables["Logical_Router_Port"]}
        links: dict[str, set[str]] = {}
        for port in self._tables["Logical_Switch_Port"]:
            router = router_of.get(port["options"].get("router-port"))
            switch = self._switch_of.get(port["name"])
            if router and switch:
                links.setdefault(switch, set()).add(router)
                links.setdefault(router, set()).add(switch)
        return links

    def _distances(self, switch: str) -> dict[str, int]:
        """Return how far all connected switches and routers are."""
        if switch not in self._near:
            self._near[switch] = walk([switch], lambda datapath: self._neighbors.get(datapath, ()))
        return self._near[switch]

    def end(self, address: str, port: str) -> Row:
        """Return the end of a connection with an address, as seen from a port.

        This is the nearest port with the address, if there is exactly one, and otherwise the address. An empty address
        stands for many, and gives an empty result.
        """
        if not address:
            return {}
        distances = self._distances(self._switch_of[port])
        by_distance: dict[int, list[str]] = {}
        for name in self._at.get(address, ()):
            switch = self._switch_of.get(name, "")
            if switch in distances:
                by_distance.setdefault(distances[switch], []).append(name)
        nearest = by_distance[min(by_distance)] if by_distance else []
        return {"port": nearest[0]} if len(nearest) == 1 else {"address": address}

    def untracked(self) -> list[str]:
        """Return the ports of switches without a stateful ACL, whose connections OVN does not track."""
        stateful = {row["_uuid"] for row in self._tables["ACL"]}
        names = {row["_uuid"]: row["name"] for row in self._tables["Logical_Switch_Port"]}
        tracked = {row["_uuid"] for row in self._tables["Logical_Switch"] if stateful.intersection(row["acls"])}
        for group in self._tables["Port_Group"]:
            if stateful.intersection(group["acls"]):
                tracked.update(self._switch_of.get(names.get(port, "")) for port in group["ports"])
        return sorted(port for port in self.addresses if self._switch_of.get(port) not in tracked)


def _addresses(row: Mapping[str, Any]) -> Iterator[str]:
    """Return the IP addresses of a port, with those that port security lets it use."""
    yield from ips_of(address_entries(row))
    for entry in row["port_security"]:
        for ip in parse_entry(entry).ips:
            if not ip.is_subnet:
                yield ip.address


class _Route(NamedTuple):
    """The ends and the protocol of connections, which can have many port numbers."""

    sender: tuple[Any, ...]
    receiver: tuple[Any, ...]
    protocol: str

    @classmethod
    def of(cls, connection: Mapping[str, Any]) -> _Route:
        """Return the route of a connection in a record."""
        sender = tuple(sorted(connection["from"].items()))
        receiver = tuple(sorted(connection["to"].items()))
        return cls(sender, receiver, connection["protocol"])


class _Record:
    """The connections of an earlier record, to which those of the chassis are added.

    :ivar left_out: the ports with more connections than are recorded.
    :ivar without_address: the ports whose connections have none of their known addresses.
    """

    def __init__(self, network: _Network, earlier: Mapping[str, Any]) -> None:
        self._network = network
        self._connections = {(_Route.of(row), row["number"]): dict(row) for row in earlier.get("connections", ())}
        self._numbers = Counter(route for route, _number in self._connections)
        self.left_out: set[str] = set(earlier.get("left_out", ()))
        self.without_address: set[str] = set()

    def add(self, row: Mapping[str, Any]) -> None:
        """Add a connection that a chassis has tracked."""
        connection = _ends(self._network, row)
        if not connection:
            if row["port"] in self._network.addresses and not _needs_no_port_address(row["destination"]):
                self.without_address.add(row["port"])
            return
        connection.update(protocol=row["protocol"], number=row["number"], first=row["first"], last=row["last"])
        route = _Route.of(connection)
        known = self._connections.get((route, row["number"]))
        if known:
            known["first"] = min(known["first"], row["first"])
            known["last"] = max(known["last"], row["last"])
        elif self._numbers[route] >= NUMBERS:
            self.left_out.add(row["port"])
        else:
            self._numbers[route] += 1
            self._connections[route, row["number"]] = connection

    def connections(self) -> list[Row]:
        """Return all connections, sorted by their ends, protocol and port number."""
        return [self._connections[key] for key in sorted(self._connections)]


def connections_record(read: Mapping[str, Any], network: Mapping[str, Any], earlier: Any = None) -> Row:
    """Join what the chassis have tracked with an earlier record.

    :param read: the result of each host that was asked; empty if it has none.
    :param network: the result of `nb_info`.
    """
    if earlier and (not isinstance(earlier, Mapping) or earlier.get("format") != FORMAT):
        raise InvalidValue(
            "the file exists, but is not a record of this playbook",
            option="ovn_record_connections_file",
            remedy="choose another name, or remove the file",
        )
    known = _Network(network["tables"])
    joined = _Record(known, earlier or {})
    for result in read.values():
        joined.left_out.update(result.get("left_out", ()))
        for row in result.get("connections", ()):
            joined.add(row)

    connections = joined.connections()
    named = _ports_in(connections)
    untracked = known.untracked()
    missing = [host for host, result in read.items() if "connections" not in result]
    pause = max((result.get("pause", 0) for result in read.values()), default=0)
    record = {
        "format": FORMAT,
        "connections": connections,
        "addresses": {port: sorted(known.addresses.get(port, ())) for port in sorted(named)},
        "silent": sorted(set(known.addresses) - named - set(untracked)),
        "untracked": untracked,
        "left_out": sorted(joined.left_out),
        "without_address": sorted(joined.without_address),
    }
    return {"record": record, "page": page(record), "notes": _notes(record, named, missing, pause)}


def _ports_in(connections: Rows) -> set[str]:
    ports = set()
    for connection in connections:
        for end in (connection["from"], connection["to"]):
            if "port" in end:
                ports.add(end["port"])
    return ports


def _ends(known: _Network, row: Mapping[str, Any]) -> Row:
    """Return both ends of a connection; nothing if it is not known which of them the port is."""
    port = row["port"]
    addresses = known.addresses.get(port, ())
    if row["source"] in addresses:
        return {"from": {"port": port}, "to": known.end(row["destination"], port)}
    if row["destination"] in addresses:
        return {"from": known.end(row["source"], port), "to": {"port": port}}
    return {}


def _needs_no_port_address(destination: str) -> bool:
    """Return whether a destination is a broadcast, multicast or link-local address, which no port has to list."""
    if not destination:
        return False
    address = ip_address(destination)
    return address.is_multicast or address.is_link_local or destination == "255.255.255.255"


def _notes(record: Mapping[str, Any], named: set[str], missing: Sequence[str], pause: float) -> list[str]:
    """Summarize the record without names and addresses of users, because logs keep the notes."""
    notes = [f"Connections: {len(record['connections'])}", f"Ports with connections: {len(named)}"]
    for key, text in _LISTED.items():
        if record[key]:
            ports = f"{len(record[key])}, listed as {key}"
            notes.append(f"Ports {text.format(ports)}")
    if missing:
        notes.append(f"Not read: {', '.join(missing)}. Run the playbook again when these hosts respond.")
    if pause > _KEPT:
        notes.append(f"Connections of less than {pause:.0f} s may be missing, since a reading takes long.")
    return notes
