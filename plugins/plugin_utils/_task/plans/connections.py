# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Join the connections that the chassis have tracked, with the names of their ports."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.module_utils._base.addresses import ips_of, parse_entry
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.conntrack import NUMBERS
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.walk import walk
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
        self._switch_of = {
            rows[port]["name"]: row["_uuid"] for row in tables["Logical_Switch"] for port in row["ports"]
        }
        self.addresses = {row["name"]: set(_addresses(row)) for row in rows.values() if not row["type"]}
        self._at: dict[str, list[str]] = {}
        for port, addresses in self.addresses.items():
            for address in addresses:
                self._at.setdefault(address, []).append(port)
        router_of = {port: row["_uuid"] for row in tables["Logical_Router"] for port in row["ports"]}
        routers = {row["name"]: router_of.get(row["_uuid"]) for row in tables["Logical_Router_Port"]}
        self._next: dict[Any, set[Any]] = {}  # the routers of each switch, and the switches of each router
        for row in rows.values():
            router = routers.get(row["options"].get("router-port"))
            if router and row["name"] in self._switch_of:
                switch = self._switch_of[row["name"]]
                self._next.setdefault(switch, set()).add(router)
                self._next.setdefault(router, set()).add(switch)
        self._near: dict[Any, dict[Any, int]] = {}

    def _distances(self, switch: Any) -> dict[Any, int]:
        """Return how far all connected switches and routers are."""
        if switch not in self._near:
            self._near[switch] = walk([switch], lambda one: self._next.get(one, ()))
        return self._near[switch]

    def end(self, address: str, port: str) -> Row:
        """Return the nearest port with an address, as seen from another port; otherwise the address; nothing if there
        are many.
        """
        if not address:
            return {}
        near = self._distances(self._switch_of[port])
        found = sorted(
            (near[self._switch_of[name]], name)
            for name in self._at.get(address, ())
            if self._switch_of.get(name) in near
        )
        unique = found and [distance for distance, _name in found].count(found[0][0]) == 1
        return {"port": found[0][1]} if unique else {"address": address}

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
    yield from ips_of([*row["addresses"], row["dynamic_addresses"]])
    yield from (ip.address for entry in row["port_security"] for ip in parse_entry(entry).ips if not ip.is_subnet)


def connections_record(
    hostvars: Mapping[str, Any], chassis: Sequence[str], network: Mapping[str, Any], earlier: Any = None
) -> Row:
    """Join what the chassis have tracked with an earlier record.

    :param chassis: the hosts that were asked.
    :param network: the result of `nb_info`.
    """
    if earlier and (not isinstance(earlier, Mapping) or earlier.get("format") != FORMAT):
        raise AnsibleFilterError(
            "ovn_record_connections_file: the file exists, but is not a record of this playbook. "
            "Choose another name, or remove the file."
        )
    known = _Network(network["tables"])
    read = {host: hostvars[host].get("__ovn_tracked") or {} for host in chassis}
    found = {_key(row): dict(row) for row in (earlier or {}).get("connections", ())}
    numbers = Counter(key[:3] for key in found)
    left_out = {port for result in read.values() for port in result.get("left_out", ())} | set(
        (earlier or {}).get("left_out", ())
    )
    homeless = set()
    for result in read.values():
        for row in result.get("connections", ()):
            ends = _ends(known, row)
            if ends:
                one = {**ends, **{name: row[name] for name in ("protocol", "number", "first", "last")}}
                key = _key(one)
                if key not in found and numbers[key[:3]] >= NUMBERS:
                    left_out.add(row["port"])
                    continue
                numbers[key[:3]] += key not in found
                before = found.setdefault(key, one)
                before.update(first=min(before["first"], one["first"]), last=max(before["last"], one["last"]))
            elif row["port"] in known.addresses:
                homeless.add(row["port"])
    connections = [found[key] for key in sorted(found)]
    named = {end["port"] for one in connections for end in (one["from"], one["to"]) if "port" in end}
    untracked = known.untracked()
    missing = [host for host, result in read.items() if "connections" not in result]
    pause = max((result.get("pause", 0) for result in read.values()), default=0)
    record = {
        "format": FORMAT,
        "connections": connections,
        "silent": sorted(set(known.addresses) - named - set(untracked)),
        "untracked": untracked,
        "left_out": sorted(left_out),
        "without_address": sorted(homeless),
    }
    return {"record": record, "page": page(record), "notes": _notes(record, named, missing, pause)}


def _key(row: Mapping[str, Any]) -> tuple[Any, ...]:
    return (*(tuple(sorted(row[end].items())) for end in ("from", "to")), row["protocol"], row["number"])


def _ends(known: _Network, row: Mapping[str, Any]) -> Row:
    """Return both ends of a connection; nothing if it is not known which of them the port is."""
    port = row["port"]
    own = known.addresses.get(port, ())
    if row["source"] in own:
        return {"from": {"port": port}, "to": known.end(row["destination"], port)}
    return {"from": known.end(row["source"], port), "to": {"port": port}} if row["destination"] in own else {}


def _notes(record: Mapping[str, Any], named: set[str], missing: Sequence[str], pause: float) -> list[str]:
    """Summarize the record without names and addresses of users, because logs keep the notes."""
    notes = [f"Connections: {len(record['connections'])}", f"Ports with connections: {len(named)}"]
    for key, text in _LISTED.items():
        if record[key]:
            notes.append(f"Ports {text.format(f'{len(record[key])}, listed as {key}')}")
    if missing:
        notes.append(f"Not read: {', '.join(missing)}. Run the playbook again when these hosts respond.")
    if pause > _KEPT:
        notes.append(f"Connections of less than {pause:.0f} s may be missing, since a reading takes long.")
    return notes
