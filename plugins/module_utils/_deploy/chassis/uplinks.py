# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the uplinks of `ovn_controller_bridge_mappings`, and plan those that the service ovn-uplinks connects. Pure."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from . import host_uplink
from .physical_interfaces import Facts, InvalidMapping, fact, interface_names, is_linux_bridge, known_keys

Row = Mapping[str, Any]

DIRECTORY = "/usr/local/lib/ovn-uplinks"  # of the service, and of its configuration
MARK = "northbound.ovn uplink"  # the start of the alias of its links
BONDS = ("active-backup", "lacp")
_KINDS = ("interfaces", "linux_bridge", "host")
_HIGHEST_MAC = "fe:ff:ff:ff:ff:ff"  # a Linux bridge takes the lowest address of its ports


class VethPair(NamedTuple):
    """The ends of the veth pair of a bridge."""

    port: str  # in Open vSwitch
    device: str  # on the host


def ends(bridge: str) -> VethPair:
    """Return the ends of the veth pair of a bridge. The ifreload of Proxmox VE keeps ports that begin with veth."""
    short = bridge if re.fullmatch(r"[\w-]{1,10}", bridge, re.ASCII) else _digest(bridge)[:10]
    return VethPair(f"up-{short}", f"veth-{short}")


def bond(bridge: str) -> str:
    """Return the name of the bond of a bridge."""
    return f"bond-{bridge}"


def is_paired(mapping: Row) -> bool:
    """Return whether a mapping needs a veth pair."""
    return mapping.get("linux_bridge") is not None or mapping.get("host") is not None


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def check(mappings: Sequence[Any], underlay: str) -> None:
    """Refuse mappings whose keys contradict each other."""
    for mapping in mappings:
        known_keys("", mapping, ("network", "bridge"), (*_KINDS, "bond"))
    bridges = [underlay, *(mapping["bridge"] for mapping in mappings)]
    for mapping in mappings:
        _check_kind(mapping)
        bridge = mapping["bridge"]
        needs_own_bridge = is_paired(mapping) or mapping.get("bond")
        if needs_own_bridge and bridges.count(bridge) > 1:
            other_user = "the underlay" if bridge == underlay else "another network"
            raise InvalidMapping(
                f"{mapping['network']}: bridge: {bridge} also serves {other_user}. Name a bridge of its own."
            )


def _check_kind(mapping: Row) -> None:
    """Refuse several kinds of uplink in one mapping, and a bond that its interfaces cannot form."""
    name = mapping["network"]
    interfaces = mapping.get("interfaces") or []
    kinds = [kind for kind in _KINDS if mapping.get(kind) not in (None, [])]
    if len(kinds) > 1:
        raise InvalidMapping(f"{name}: {' and '.join(kinds)} exclude each other. Set one of them.")
    if not isinstance(interfaces, list):
        raise InvalidMapping(f"{name}: interfaces: {interfaces} is not a list. Write [{interfaces}].")
    if mapping.get("bond") not in (None, *BONDS):
        raise InvalidMapping(f"{name}: bond: {mapping['bond']} must be one of {', '.join(BONDS)}.")
    if mapping.get("bond") and len(set(interfaces)) < 2:
        raise InvalidMapping(
            f"{name}: bond: {mapping['bond']} needs at least two interfaces. Add one to interfaces, or remove bond."
        )


def warnings(mappings: Sequence[Row]) -> Iterator[str]:
    """Yield a warning for each bridge that can form a loop."""
    for mapping in mappings:
        if len(set(mapping.get("interfaces") or [])) > 1 and not mapping.get("bond"):
            yield (
                f"ovn_controller_bridge_mappings: {mapping['network']}: {' and '.join(mapping['interfaces'])} form a "
                "loop if they lead to the same network. Add bond: active-backup, or bond: lacp."
            )


def plan(facts: Facts, settings: Row) -> list[dict[str, Any]]:
    """Return the configuration of the service ovn-uplinks."""
    uplinks: list[dict[str, Any]] = []
    for mapping in settings.get("bridge_mappings") or []:
        try:
            if is_linux_bridge(facts, str(mapping["bridge"])):
                raise InvalidMapping(
                    f"bridge: {mapping['bridge']} is a Linux bridge. Name it in linux_bridge, "
                    "and a new one such as br-ex in bridge."
                )
            if is_paired(mapping):
                uplinks.append(_uplink(facts, settings, mapping, uplinks))
        except InvalidMapping as e:
            raise InvalidMapping(f"{mapping['network']}: {e}") from e
    return uplinks


def _uplink(facts: Facts, settings: Row, mapping: Row, earlier: Sequence[Row]) -> dict[str, Any]:
    """Return the configuration of an uplink into a Linux bridge, or through the host."""
    network = str(mapping["network"])
    pair = ends(str(mapping["bridge"]))
    uplink: dict[str, Any] = {
        "network": network,
        "port": pair.port,
        "device": pair.device,
        "datapath": settings.get("datapath") or "system",
    }
    if mapping.get("linux_bridge") is not None:
        uplink["mac"] = _HIGHEST_MAC
        uplink["linux_bridge"] = _linux_bridge(facts, str(mapping["linux_bridge"]))
    else:
        # The same on all hosts, so that a router that moves to another gateway still reaches its next hop.
        uplink["mac"] = ":".join(["02", *re.findall("..", _digest(network)[:10])])
        uplink["host"] = host_uplink.validate(mapping["host"], settings, earlier)
    return uplink


def _linux_bridge(facts: Facts, name: str) -> str:
    if is_linux_bridge(facts, name):
        return name
    bridges = [other for other in sorted(interface_names(facts)) if is_linux_bridge(facts, other)]
    problem = f"{name} is not a Linux bridge" if fact(facts, name) else f"this host has no interface {name}"
    raise InvalidMapping(
        f"linux_bridge: {problem} (its Linux bridges: {', '.join(bridges) or 'none'}). "
        "Name one of them, or use host, which needs no bridge."
    )
