# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Propose security groups that allow exactly the recorded connections of ports. Pure.

Ports form a group if they use and serve the same protocols and port numbers, and share a peer for each of these.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._manage.security_groups.text import Row, port_group_name
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import expect, known, listed

_ENDS = {"egress": ("from", "to"), "ingress": ("to", "from")}  # the own end and that of the peer
_PEERS = 16  # addresses that a rule lists; if there are more, it allows all
_SERVED = ("tcp", "udp", "sctp")
_ICMP = {"icmp": "icmp", "icmpv6": "icmp6"}
_EPHEMERAL = 32768  # higher ports often differ with each connection
_OUTSIDE = ""  # stands for all addresses that belong to no port
_NUMBERED = re.compile(r"[-_.]?\d+$")
_UUID = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f-]{22}")


class ObservedService(NamedTuple):
    """What a port serves or uses."""

    direction: str
    protocol: str
    number: int


def validate(record: Any) -> list[Row]:
    """Return the connections of a record."""
    place = "the record"
    expect(
        isinstance(record, Mapping) and "connections" in record,
        place,
        "must be the file of the playbook record_connections, parsed with from_json",
    )
    for number, one in enumerate(record["connections"]):
        expect(isinstance(one, Mapping), f"{place}: connections[{number}]", f"must be a dictionary, but is {one!r}")
        known(one, ("from", "to", "protocol", "number", "first", "last"), f"{place}: connections[{number}]")
    return list(record["connections"])


def security_groups(record: Any, given: Mapping[str, Any]) -> dict[str, Row]:
    """Return groups with rules, as the filter `security_groups` reads them.

    :param given: ports that belong to one group, by the name of the group.
    """
    connections = validate(record)
    peers: dict[str, dict[ObservedService, list[Row]]] = {}
    for one in connections:
        for direction, (own, other) in _ENDS.items():
            if "port" in one[own]:
                service = ObservedService(direction, one["protocol"], one["number"])
                peers.setdefault(one[own]["port"], {}).setdefault(service, []).append(
                    {**one[other], "last": one["last"]}
                )
    groups = _groups(peers, given)
    group_of = {port: name for name, ports in groups.items() for port in ports}
    return {name: {"ports": ports, "rules": _rules(ports, peers, group_of)} for name, ports in groups.items()}


def _groups(
    peers: Mapping[str, Mapping[ObservedService, Sequence[Row]]], given: Mapping[str, Any]
) -> dict[str, list[str]]:
    """Return the ports of each group."""
    groups = {name: sorted(listed(ports)) for name, ports in given.items()}
    placed = [port for ports in groups.values() for port in ports]
    expect(len(set(placed)) == len(placed), "groups", "must not have a port twice")
    alike: dict[frozenset[ObservedService], list[tuple[list[str], dict[ObservedService, set[str]]]]] = {}
    for port in sorted(set(peers) - set(placed)):
        own = {
            service: {peer.get("port", _OUTSIDE) for peer in some}
            for service, some in peers[port].items()
            if service.protocol in _SERVED and service.number < _EPHEMERAL
        }
        several = alike.setdefault(frozenset(own), [])
        for members, known_peers in several:
            if own and all(known_peers[service] & some for service, some in own.items()):
                members.append(port)
                for service, some in own.items():
                    known_peers[service] |= some
                break
        else:
            several.append(([port], own))
    for members in sorted(members for several in alike.values() for members, _peers in several):
        groups[_name(members, groups)] = members
    return groups


def _name(members: Sequence[str], taken: Iterable[str]) -> str:
    """Return a name for a group: that of its first port without the number."""
    stem = "group" if _UUID.fullmatch(members[0]) else _NUMBERED.sub("", members[0]) or "group"
    used = {port_group_name(name) for name in taken}
    names = (stem if number == 1 else f"{stem}_{number}" for number in range(1, len(used) + 2))
    return next(name for name in names if port_group_name(name) not in used)


def _rules(
    ports: Iterable[str], peers: Mapping[str, Mapping[ObservedService, Sequence[Row]]], group_of: Mapping[str, str]
) -> list[Row]:
    """Return the rules of a group, those for the same peers as one."""
    found: dict[ObservedService, list[Row]] = {}
    for port in ports:
        for service, some in peers.get(port, {}).items():
            found.setdefault(service, []).extend(some)
    joined: dict[Any, tuple[Row, list[Row]]] = {}
    for service, some in sorted(found.items()):
        rule: Row = {"direction": service.direction, "protocol": _ICMP.get(service.protocol, service.protocol)}
        if service.protocol in _ICMP:
            rule["type"] = service.number
        others = _others(some, group_of)
        if others:
            rule[_ENDS[service.direction][1]] = others
        first, evidence = joined.setdefault(repr(rule), (rule, []))
        evidence += some
        if service.protocol in _SERVED:
            first.setdefault("ports", []).append(service.number)
    return [{**rule, "comment": _evidence(some)} for rule, some in joined.values()]


def _others(some: Iterable[Row], group_of: Mapping[str, str]) -> list[Any]:
    """Return the peers of a rule; none if it must allow all."""
    some = list(some)
    groups = sorted({group_of[peer["port"]] for peer in some if "port" in peer})
    addresses = sorted({peer["address"] for peer in some if "address" in peer})
    if len(addresses) > _PEERS or any("port" not in peer and "address" not in peer for peer in some):
        return []
    return [*({"group": name} for name in groups), *addresses]


def _evidence(some: Sequence[Row]) -> str:
    return (
        f"recorded peers: {len({(peer.get('port'), peer.get('address')) for peer in some})}, "
        f"last used {max(peer['last'] for peer in some)[:10]}"
    )


def expectations(record: Any) -> list[Row]:
    """Return that each recorded connection from a port must be possible, as `reachability` reads it."""
    found: dict[Any, Row] = {}
    for one in validate(record):
        protocol = "icmp" if one["protocol"] in _ICMP else one["protocol"]
        if "port" not in one["from"] or not one["to"] or protocol not in (*_SERVED, "icmp"):
            continue
        if protocol == "icmp" and one["number"] not in (8, 128):  # only echo requests open a connection
            continue
        ((kind, receiver),) = one["to"].items()
        sender = one["from"]["port"]
        key = (sender, kind, receiver, protocol)
        entry = {
            "name": f"{sender} -> {receiver} {protocol}",
            "expect": "allow",
            "from": {"ports": [sender]},
            "protocol": protocol,
        }
        row = found.setdefault(key, {**entry, "to": {"ports" if kind == "port" else "addresses": [receiver]}})
        if protocol in _SERVED:
            row.setdefault("destination_ports", []).append(one["number"])
    return list(found.values())
