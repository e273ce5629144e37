# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about routers that accept packets from a physical network with addresses that belong behind the router."""

from __future__ import annotations

import ipaddress
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Any, Optional

from .document import Node, walk

_TRUSTED = re.compile(r"\bip[46]\.src\s*==\s*(\{[^}]*\}|[^\s&|)]+)")


def spoofing_warnings(roots: Iterable[Node]) -> Iterator[str]:
    """Warn about each router port in a physical network at which hosts can spoof addresses that ACLs trust."""
    tables: defaultdict[str, list[Node]] = defaultdict(list)
    for node in walk(roots):
        tables[node.kind.entity.table].append(node)
    trusted = _trusted_sources(tables["ACL"])
    router_ports = tables["Logical_Router_Port"]
    if not trusted or not router_ports:
        return
    outside_names = _router_ports_in_physical_networks(tables["Logical_Switch_Port"])
    inside_ports = [port for port in router_ports if _values(port).get("name") not in outside_names]
    for port in router_ports:
        if _values(port).get("name") not in outside_names:
            continue
        inside_networks = _networks_of(inside_ports, router=port.parent)
        dropped = _dropped_matches(tables["Logical_Router_Policy"], router=port.parent)
        for match in _missing_policies(_values(port).get("name"), inside_networks, trusted, dropped):
            yield (
                f"{port.path}: hosts in the physical network can spoof addresses behind the router, "
                f"which ACLs trust; add a policy that drops {match}"
            )


def _values(node: Node) -> dict[str, Any]:
    return {**node.desired.identity, **node.desired.columns}


def _trusted_sources(acls: list[Node]) -> list[str]:
    sources: list[str] = []
    for acl in acls:
        if str(_values(acl).get("action")).startswith("allow"):
            sources += _sources(acl)
    return sources


def _router_ports_in_physical_networks(switch_ports: list[Node]) -> set[Optional[str]]:
    """Return the names of the router ports at switches with a localnet port."""
    links = [port for port in switch_ports if port.desired.columns.get("type") in ("localnet", "router")]
    physical_switches = {port.parent for port in links if port.desired.columns["type"] == "localnet"}
    names = set()
    for port in links:
        if port.parent in physical_switches:
            options = port.desired.columns.get("options") or {}
            names.add(options.get("router-port"))
    return names


def _networks_of(router_ports: list[Node], router: Optional[Node]) -> list[str]:
    networks = set()
    for port in router_ports:
        if port.parent is router:
            for address in _values(port).get("networks") or ():
                networks.add(str(ipaddress.ip_interface(address).network))
    return sorted(networks)


def _dropped_matches(policies: list[Node], router: Optional[Node]) -> list[str]:
    of_router = [_values(policy) for policy in policies if policy.parent is router]
    return [policy["match"] for policy in of_router if policy.get("action") == "drop"]


def _missing_policies(port: Any, inside_networks: list[str], trusted: list[str], dropped: list[str]) -> Iterator[str]:
    """Return the matches that a router must drop at an outside port, one for each IP version."""
    for version in (4, 6):
        field = f"ip{version}.src"
        networks = [network for network in inside_networks if ipaddress.ip_network(network).version == version]
        if not any(_contains(networks, source) for source in trusted):
            continue
        if not any(f'"{port}"' in match and field in match for match in dropped):
            yield f'inport == "{port}" && {field} == {{{", ".join(networks)}}}'


def _sources(acl: Node) -> Iterator[str]:
    """Return the addresses and the names of address sets that an ACL compares with the source of a packet."""
    match = str(_values(acl).get("match", ""))
    if ".src" not in match:  # much faster than the pattern
        return
    for operand in _TRUSTED.findall(match):
        yield from re.split(r"[\s,]+", operand.strip("{} "))


def _contains(networks: list[str], source: str) -> bool:
    """Whether an address is in one of the networks. An address set may have such addresses."""
    if source.startswith("$"):
        if not networks:
            return False
        suffix_of_other_version = "_ip4" if ":" in networks[0] else "_ip6"
        return not source.endswith(suffix_of_other_version)
    try:
        address = ipaddress.ip_network(source, strict=False)
    except ValueError:
        return False
    return any(address.overlaps(ipaddress.ip_network(network)) for network in networks)
