# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the uplinks of `ovn_controller_bridge_mappings`, and plan those that the service ovn-uplinks connects. Pure."""

from __future__ import annotations

import hashlib
import re
from abc import ABC, abstractmethod
from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple

from . import host_uplink
from .physical_interfaces import Facts, InvalidMapping, fact, interface_names, is_linux_bridge, known_keys

Row = Mapping[str, Any]

DIRECTORY = "/usr/local/lib/ovn-uplinks"  # of the service, and of its configuration
MARK = "northbound.ovn uplink"  # the start of the alias of its links
BONDS = ("active-backup", "lacp")
NO_BOND = "none"  # the interfaces lead to separate network segments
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


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


class UplinkKind(ABC):
    """A way in which a bridge reaches its physical network. `KINDS` lists the subclasses.

    A `mapping` is an item of `ovn_controller_bridge_mappings`.
    """

    key: str  # selects the kind, in a mapping and in uplinks.json
    packages: tuple[str, ...] = ()

    def is_selected(self, mapping: Row) -> bool:
        """Return whether a mapping asks for this kind."""
        return mapping.get(self.key) not in (None, [])

    @abstractmethod
    def needs_own_bridge(self, mapping: Row) -> bool:
        """Return whether the bridge can serve neither another network nor the underlay."""

    @abstractmethod
    def attach(self, mapping: Row, bridge: dict[str, Any]) -> None:
        """Add the uplink to an item of the option `bridges` of the module chassis."""


class InterfacesKind(UplinkKind):
    """Interfaces of the host are ports of the bridge, or form a bond. A mapping without an uplink has none."""

    key = "interfaces"

    def needs_own_bridge(self, mapping: Row) -> bool:
        return mapping.get("bond") in BONDS

    def attach(self, mapping: Row, bridge: dict[str, Any]) -> None:
        bridge["interfaces"] += [name for name in self.names(mapping) if name not in bridge["interfaces"]]
        if mapping.get("bond"):
            bridge["bond"] = mapping["bond"]

    def names(self, mapping: Row) -> list[str]:
        """Return the interfaces; none if the value is not a list."""
        interfaces = mapping.get(self.key)
        return interfaces if isinstance(interfaces, list) else []

    def check(self, mapping: Row) -> None:
        """Refuse a bond that the interfaces cannot form."""
        name = mapping["network"]
        interfaces = mapping.get(self.key) or []
        if not isinstance(interfaces, list):
            raise InvalidMapping(f"{name}: interfaces: {interfaces} is not a list. Write [{interfaces}].")
        if mapping.get("bond") not in (None, *BONDS, NO_BOND):
            raise InvalidMapping(f"{name}: bond: {mapping['bond']} must be one of {', '.join(BONDS)}, {NO_BOND}.")
        if mapping.get("bond") in BONDS and len(set(interfaces)) < 2:
            raise InvalidMapping(
                f"{name}: bond: {mapping['bond']} needs at least two interfaces. Add one to interfaces, or remove bond."
            )


class PairedKind(UplinkKind):
    """The service ovn-uplinks connects the bridge with a veth pair. An `uplink` is an item of uplinks.json."""

    is_routed = False  # whether it depends on the forwarding and the NAT rules of the host

    def is_selected(self, mapping: Row) -> bool:
        return mapping.get(self.key) is not None

    def needs_own_bridge(self, mapping: Row) -> bool:
        return True

    def attach(self, mapping: Row, bridge: dict[str, Any]) -> None:
        bridge["interfaces"] = [ends(str(mapping["bridge"])).port]

    def among(self, uplinks: Sequence[Row]) -> list[Row]:
        """Return the uplinks of this kind."""
        return [uplink for uplink in uplinks if self.is_selected(uplink)]

    @abstractmethod
    def plan(self, facts: Facts, settings: Row, mapping: Row, earlier: Sequence[Row]) -> dict[str, Any]:
        """Return `mac` and the kind's own key of an uplink. `earlier` has the uplinks that are already planned."""

    @abstractmethod
    def describe(self, uplink: Row) -> str:
        """Return what the packets of an uplink pass through."""


class LinuxBridgeKind(PairedKind):
    """The veth pair leads into a Linux bridge."""

    key = "linux_bridge"

    def plan(self, facts: Facts, settings: Row, mapping: Row, earlier: Sequence[Row]) -> dict[str, Any]:
        return {"mac": _HIGHEST_MAC, self.key: _linux_bridge(facts, str(mapping[self.key]))}

    def describe(self, uplink: Row) -> str:
        return f"the Linux bridge {uplink[self.key]}"


class HostKind(PairedKind):
    """The host routes and masquerades the packets of the veth pair."""

    key = "host"
    packages = ("nftables",)
    is_routed = True

    def plan(self, facts: Facts, settings: Row, mapping: Row, earlier: Sequence[Row]) -> dict[str, Any]:
        # The same on all hosts, so that a router that moves to another gateway still reaches its next hop.
        mac = ":".join(["02", *re.findall("..", _digest(str(mapping["network"]))[:10])])
        return {"mac": mac, self.key: host_uplink.validate(mapping[self.key], settings, self.among(earlier))}

    def describe(self, uplink: Row) -> str:
        return "this host"

    def forwarded_ports(self, uplink: Row) -> list[str]:
        """Return the ports that the host forwards to workloads, such as 2222/tcp."""
        return sorted({f"{forward['port']}/{forward['protocol']}" for forward in uplink[self.key]["forward"]})


INTERFACES = InterfacesKind()
LINUX_BRIDGE = LinuxBridgeKind()
HOST = HostKind()
PAIRED_KINDS = (LINUX_BRIDGE, HOST)
KINDS = (INTERFACES, *PAIRED_KINDS)


def kind_of(mapping: Row) -> UplinkKind:
    """Return the kind of a mapping."""
    for kind in KINDS:
        if kind.is_selected(mapping):
            return kind
    return INTERFACES


def paired_kind_of(uplink: Row) -> PairedKind:
    """Return the kind of an item of uplinks.json."""
    return next(kind for kind in PAIRED_KINDS if kind.is_selected(uplink))


def check(mappings: Sequence[Any], underlay: str, underlay_interface: str = "", devices: Collection[str] = ()) -> None:
    """Refuse mappings whose keys contradict each other, and new bridges that would form a loop.

    :param devices: those of the host. For a bridge that exists, `bridge_ports.compare` decides from its ports.
    """
    for mapping in mappings:
        known_keys("", mapping, ("network", "bridge"), [*(kind.key for kind in KINDS), "bond"])
    bridges = [underlay, *(mapping["bridge"] for mapping in mappings)]
    for mapping in mappings:
        name = mapping["network"]
        keys = [kind.key for kind in KINDS if kind.is_selected(mapping)]
        if len(keys) > 1:
            raise InvalidMapping(f"{name}: {' and '.join(keys)} exclude each other. Set one of them.")
        INTERFACES.check(mapping)  # also refuses a bond beside another kind
        bridge = mapping["bridge"]
        if kind_of(mapping).needs_own_bridge(mapping) and bridges.count(bridge) > 1:
            other_user = "the underlay" if bridge == underlay else "another network"
            raise InvalidMapping(f"{name}: bridge: {bridge} also serves {other_user}. Name a bridge of its own.")
        if bridge not in devices:
            _refuse_loop(bridge, mappings, [underlay_interface] if bridge == underlay else [])


def _refuse_loop(bridge: str, mappings: Sequence[Row], other_interfaces: list[str]) -> None:
    names = set(filter(None, other_interfaces))
    for mapping in mappings:
        if mapping["bridge"] != bridge:
            continue
        if mapping.get("bond"):
            return
        names.update(map(str, INTERFACES.names(mapping)))
    if len(names) > 1:
        raise InvalidMapping(loop_message(bridge, sorted(names)))


def loop_message(bridge: str, interfaces: Sequence[str]) -> str:
    """Return the refusal of a bridge with several interfaces and no `bond`."""
    return (
        f"{bridge} would forward between {' and '.join(interfaces)}, which forms a loop if they lead to the same "
        "network. Add bond: active-backup, or bond: lacp if the switches use LACP. "
        f"If the interfaces lead to separate network segments, add bond: {NO_BOND}."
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
            kind = kind_of(mapping)
            if isinstance(kind, PairedKind):
                uplinks.append(_pair(settings, mapping) | kind.plan(facts, settings, mapping, uplinks))
        except InvalidMapping as e:
            raise InvalidMapping(f"{mapping['network']}: {e}") from e
    return uplinks


def _pair(settings: Row, mapping: Row) -> dict[str, Any]:
    """Return the keys of uplinks.json that do not depend on the kind."""
    pair = ends(str(mapping["bridge"]))
    return {
        "network": str(mapping["network"]),
        "port": pair.port,
        "device": pair.device,
        "datapath": settings.get("datapath") or "system",
    }


def _linux_bridge(facts: Facts, name: str) -> str:
    if is_linux_bridge(facts, name):
        return name
    bridges = [other for other in sorted(interface_names(facts)) if is_linux_bridge(facts, other)]
    problem = f"{name} is not a Linux bridge" if fact(facts, name) else f"this host has no interface {name}"
    raise InvalidMapping(
        f"linux_bridge: {problem} (its Linux bridges: {', '.join(bridges) or 'none'}). "
        "Name one of them, or use host, which needs no bridge."
    )
