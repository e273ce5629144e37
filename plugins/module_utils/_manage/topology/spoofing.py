# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about routers that accept packets from a physical network with addresses that belong behind the router."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterable, Iterator
from typing import Any

from .document import Node

_TRUSTED = re.compile(r"\bip[46]\.src\s*==\s*(\{[^}]*\}|[^\s&|)]+)")


def spoofing_warnings(roots: Iterable[Node]) -> Iterator[str]:
    """Return a warning for each router port in a physical network, if ACLs of the document trust addresses behind the
    router, and no policy drops them.
    """
    tables: dict[str, list[Node]] = {}
    for root in roots:
        for node in root.walk():
            tables.setdefault(node.kind.entity.table, []).append(node)
    trusted = [
        found
        for acl in tables.get("ACL", [])
        if str(_values(acl).get("action")).startswith("allow")
        for found in _sources(acl)
    ]
    if not trusted or "Logical_Router_Port" not in tables:
        return
    switch_ports = [
        port
        for port in tables.get("Logical_Switch_Port", [])
        if port.desired.columns.get("type") in ("localnet", "router")
    ]
    physical = {_above(port) for port in switch_ports if port.desired.columns["type"] == "localnet"}
    outside = {
        (port.desired.columns.get("options") or {}).get("router-port")
        for port in switch_ports
        if _above(port) in physical
    }
    for port in tables["Logical_Router_Port"]:
        name, router = _values(port).get("name"), _above(port)
        if name not in outside:
            continue
        others = [
            other
            for other in tables["Logical_Router_Port"]
            if _above(other) == router and _values(other).get("name") not in outside
        ]
        inside = sorted(
            {
                str(ipaddress.ip_interface(text).network)
                for other in others
                for text in _values(other).get("networks") or ()
            }
        )
        drops = [
            _values(policy)["match"]
            for policy in tables.get("Logical_Router_Policy", [])
            if _above(policy) == router and _drops(policy)
        ]
        for version, field in ((4, "ip4.src"), (6, "ip6.src")):
            networks = [network for network in inside if ipaddress.ip_network(network).version == version]
            if any(_contains(networks, source) for source in trusted) and not any(
                f'"{name}"' in match and field in match for match in drops
            ):
                match = f'inport == "{name}" && {field} == {{{", ".join(networks)}}}'
                yield (
                    f"{port.path}: hosts in the physical network can spoof addresses behind the router, "
                    f"which ACLs trust; add a policy that drops {match}"
                )


def _values(node: Node) -> dict[str, Any]:
    return {**node.desired.identity, **node.desired.columns}


def _above(node: Node) -> str:
    return node.parent[0].path if node.parent else ""


def _drops(policy: Node) -> bool:
    return bool(_values(policy).get("action") == "drop")


def _sources(acl: Node) -> Iterator[str]:
    """Return the addresses and the names of address sets that an ACL compares with the source of a packet."""
    for found in _TRUSTED.findall(str(_values(acl).get("match", ""))):
        yield from re.split(r"[\s,]+", found.strip("{} "))


def _contains(networks: list[str], source: str) -> bool:
    """Whether an address is in one of the networks. An address set may have such addresses."""
    if source.startswith("$"):
        return bool(networks) and not source.endswith("_ip6" if ":" not in networks[0] else "_ip4")
    try:
        address = ipaddress.ip_network(source, strict=False)
    except ValueError:
        return False
    return any(address.overlaps(ipaddress.ip_network(network)) for network in networks)
