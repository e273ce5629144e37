# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse interfaces that cannot connect a bridge to a physical network. Pure: from the facts of a host."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from typing import Any

Facts = Mapping[str, Any]


class InvalidMapping(Exception):
    """An item of `ovn_controller_bridge_mappings` is not valid, or does not fit the host."""


def known_keys(place: str, value: Any, required: Sequence[str], optional: Sequence[str]) -> None:
    """Refuse a value that is not a dictionary with these keys."""
    if not isinstance(value, Mapping) or any(value.get(key) is None for key in required):
        raise InvalidMapping(f"{place}{value} must be a dictionary with {' and '.join(required)}.")
    known = [*required, *optional]
    for key in value:
        if key not in known:
            raise InvalidMapping(f"{place}the key {key} must be one of {', '.join(known)}.")


def interface_names(facts: Facts) -> list[str]:
    """Return the names of the host's interfaces."""
    return facts.get("interfaces") or []


def fact(facts: Facts, interface: str) -> Facts:
    """Return the facts of an interface; empty if the host does not have it."""
    entry = facts.get(interface.replace("-", "_"))
    if isinstance(entry, Mapping) and entry.get("device") == interface:
        return entry
    return {}


def is_linux_bridge(facts: Facts, interface: str) -> bool:
    """Return whether an interface of the host is a Linux bridge."""
    return bool(fact(facts, interface).get("type") == "bridge")


def address_entries(interface_facts: Facts) -> list[Facts]:
    """Return the facts of each address of an interface, IPv4 before IPv6. The first may be empty."""
    return [
        interface_facts.get("ipv4") or {},
        *(interface_facts.get("ipv4_secondaries") or []),
        *(interface_facts.get("ipv6") or []),
    ]


def refuse_unusable(facts: Facts, settings: Mapping[str, Any], name: str, bridge: str) -> None:
    """Refuse an interface of the host that must not be added to a bridge.

    :param settings: the role's variables, with the addresses that Ansible needs: `address`, `ansible_host` and
        `ssh_connection`.
    """
    # With the userspace datapath, the name may be that of a DPDK port, which the kernel does not have.
    if name not in interface_names(facts) and settings.get("datapath") != "netdev":
        existing = ", ".join(sorted(interface_names(facts)))
        raise InvalidMapping(
            f"this host has no interface {name} (it has {existing}). Correct the name, or create the interface first."
        )
    master = fact(facts, name).get("master")
    if master and master != "ovs-system":
        remedy = f"Write linux_bridge: {master}" if is_linux_bridge(facts, master) else f"Name {master}"
        raise InvalidMapping(f"{name} belongs to {master}, so it cannot join the bridge {bridge}. {remedy} instead.")
    what = needed(facts, settings, name)
    if what:
        other_kind = f"linux_bridge: {name}" if is_linux_bridge(facts, name) else "host"
        raise InvalidMapping(
            f"{name} has {what}, which would be unreachable on the bridge {bridge}. "
            f"Name an interface that only the physical network uses, or replace interfaces by {other_kind}."
        )


def needed(facts: Facts, settings: Mapping[str, Any], name: str) -> str:
    """Return what an interface has that the host needs for its own connections; empty if it has nothing."""
    addresses = {_address(entry.get("address")) for entry in address_entries(fact(facts, name))} - {""}
    if _address(settings.get("address")) in addresses:
        return f"this host's ovn_address {settings.get('address')}"
    # SSH_CONNECTION contains address and port of the client, then those of the server.
    ssh_server = str(settings.get("ssh_connection") or "").split()[2:3]
    for address in [settings.get("ansible_host"), *ssh_server]:
        if _address(address) in addresses:
            return f"the address {address}, by which Ansible reaches this host"
    for family in ("default_ipv4", "default_ipv6"):
        if (facts.get(family) or {}).get("interface") == name:
            return "this host's default route"
    return ""


def _address(text: Any) -> str:
    """Return an address in its canonical form without a zone; empty for anything else, such as a host name."""
    try:
        return str(ipaddress.ip_address(str(text).partition("%")[0]))
    except ValueError:
        return ""
