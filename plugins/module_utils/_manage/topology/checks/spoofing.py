# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about routers that accept packets from a physical network with addresses that belong behind the router."""

from __future__ import annotations

import json
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ...._base.address_ranges import EVERYTHING, AddressRanges
from ...._base.addresses import version_of_text
from ...._base.diagnostic import Diagnostic
from ...._ovn.match.lexer import strings_in
from ...._ovn.routes import RouterRows, Row, behind, gateway_ports, routes_of
from ..document.nodes import Node, walk

_SOURCES = re.compile(r"\bip([46])\.src\s*==\s*(\{[^}]*\}|[^\s&|)]+)")
_NEGATED = re.compile(r"\bip([46])\.src\s*!=")
_OUTPORT = re.compile(r'\boutport\s*==\s*"(?:[^"\\]|\\.)*"')


def spoofing_warnings(roots: Iterable[Node]) -> Iterator[Diagnostic]:
    """Warn about each router port in a physical network at which hosts can spoof addresses that ACLs trust."""
    tables: defaultdict[str, list[Node]] = defaultdict(list)
    for node in walk(roots):
        tables[node.kind.entity.table].append(node)
    trusted = _trusted_sources(tables["ACL"])
    router_ports = tables["Logical_Router_Port"]
    if not trusted or not router_ports:
        return
    outside_names = _router_ports_in_physical_networks(tables["Logical_Switch_Port"])
    address_sets = {f"${node.label}": _values(node).get("addresses") for node in tables["Address_Set"]}
    for port in router_ports:
        if _values(port).get("name") not in outside_names:
            continue
        name = _values(port)["name"]
        router = RouterRows(_beside(port, router_ports), _beside(port, tables["Logical_Router_Static_Route"]))
        inside = behind(routes_of(router), {*outside_names, *gateway_ports(router.ports)})
        dropped = _dropped_sources(name, _beside(port, tables["Logical_Router_Policy"]), address_sets)
        for match in _missing_policies(name, inside, trusted, dropped):
            yield Diagnostic(
                "spoofing_possible",
                port.path,
                "hosts in the physical network can spoof addresses behind the router, which ACLs trust",
                f"add a policy that drops {match}",
            )


def _values(node: Node) -> dict[str, Any]:
    return {**node.desired.identity, **node.desired.columns, **node.desired.children}


def _beside(port: Node, nodes: list[Node]) -> list[Row]:
    """Return the rows that belong to the same router as a port."""
    return [_values(node) for node in nodes if node.parent is port.parent]


def _trusted_sources(acls: list[Node]) -> AddressRanges:
    sources: set[str] = set()
    for acl in map(_values, acls):
        if str(acl.get("action")).startswith("allow"):
            sources.update(_sources(str(acl.get("match", "")), {}))
    return AddressRanges.of_texts(sources)


def _router_ports_in_physical_networks(switch_ports: list[Node]) -> set[str]:
    """Return the names of the router ports at switches with a localnet port."""
    links = [port for port in switch_ports if port.desired.columns.get("type") in ("localnet", "router")]
    physical_switches = {port.parent for port in links if port.desired.columns["type"] == "localnet"}
    names = set()
    for port in links:
        if port.parent in physical_switches:
            options = port.desired.columns.get("options") or {}
            names.add(options.get("router-port", ""))
    return names


def _dropped_sources(port: str, policies: list[Row], address_sets: Mapping[str, Any]) -> AddressRanges:
    """Return the sources that policies drop at a port. A negated address may cover all of them."""
    sources: list[str] = []
    for policy in policies:
        match = str(policy.get("match", ""))
        if policy.get("action") == "drop" and port in strings_in(_OUTPORT.sub("", match)):
            sources += _sources(match, address_sets)
            sources += [EVERYTHING[int(version)].text for version in _NEGATED.findall(match)]
    return AddressRanges.of_texts(sources)


def _missing_policies(port: str, inside: list[str], trusted: AddressRanges, dropped: AddressRanges) -> Iterator[str]:
    """Return the matches that a router must drop at an outside port, one for each IP version."""
    for version in (4, 6):
        cidrs = sorted(cidr for cidr in inside if version_of_text(cidr) == version)
        if (AddressRanges.of_texts(cidrs) & trusted) - dropped:
            yield f"inport == {json.dumps(port, ensure_ascii=False)} && ip{version}.src == {{{', '.join(cidrs)}}}"


def _sources(match: str, address_sets: Mapping[str, Any]) -> Iterator[str]:
    """Return the addresses with which a match compares the source. An unknown address set may contain any."""
    if ".src" not in match:  # much faster than the pattern
        return
    for version, operand in _SOURCES.findall(match):
        for word in re.split(r"[\s,]+", operand.strip("{} ")):
            if word.startswith("$"):
                yield from address_sets.get(word) or [EVERYTHING[int(version)].text]
            else:
                yield word
