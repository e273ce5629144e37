# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse interfaces that cannot connect a bridge to a physical network. Pure: from the facts of a host."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

Facts = Mapping[str, Any]


class InvalidMapping(Exception):
    """An item of `ovn_controller_bridge_mappings` is not valid, or does not fit the host."""


def known_keys(place: str, value: Any, required: Sequence[str], optional: Sequence[str]) -> None:
    """Refuse a value that is not a dictionary with these keys."""
    if not isinstance(value, Mapping) or any(value.get(key) is None for key in required):
        raise InvalidMapping(f"{place}{value} must be a dictionary with {' and '.join(required)}.")
    for key in (key for key in value if key not in (*required, *optional)):
        raise InvalidMapping(f"{place}the key {key} must be one of {', '.join([*required, *optional])}.")


def fact(facts: Facts, interface: str) -> Facts:
    """Return the facts of an interface; empty if the host does not have it."""
    found = facts.get(interface.replace("-", "_"))
    return found if isinstance(found, Mapping) and found.get("device") == interface else {}


def refusal(facts: Facts, settings: Mapping[str, Any], name: str, bridge: str) -> str:
    """Return why an interface of the host must not be added to a bridge; empty if it may.

    :param settings: the role's variables, with the addresses that Ansible needs: `address`, `ansible_host` and
        `ssh_connection`.
    """
    # With the userspace datapath, the name may be that of a DPDK port, which the kernel does not have.
    if name not in (facts.get("interfaces") or []) and settings.get("datapath") != "netdev":
        existing = ", ".join(sorted(facts.get("interfaces") or []))
        return (
            f"this host has no interface {name} (it has {existing}). Correct the name, or create the interface first."
        )
    master = fact(facts, name).get("master")
    if master and master != "ovs-system":
        remedy = f"Write linux_bridge: {master}" if fact(facts, master).get("type") == "bridge" else f"Name {master}"
        return f"{name} belongs to {master}, so it cannot join the bridge {bridge}. {remedy} instead."
    what = needed(facts, settings, name)
    other = f"linux_bridge: {name}" if fact(facts, name).get("type") == "bridge" else "host"
    remedy = f"Name an interface that only the physical network uses, or replace interfaces by {other}."
    return what and f"{name} has {what}, which would be unreachable on the bridge {bridge}. {remedy}"


def needed(facts: Facts, settings: Mapping[str, Any], name: str) -> str:
    """Return what an interface has that the host needs for its own connections; empty if it has nothing."""
    return next((what for what, found in _needed(facts, settings, name) if found), "")


def _needed(facts: Facts, settings: Mapping[str, Any], name: str) -> Iterator[tuple[str, bool]]:
    """Yield what the host needs for its own connections, and whether the interface has it."""
    found = fact(facts, name)
    entries = [found.get("ipv4") or {}, *(found.get("ipv4_secondaries") or []), *(found.get("ipv6") or [])]
    own = {_address(entry.get("address")) for entry in entries} - {""}
    yield f"this host's ovn_address {settings.get('address')}", _address(settings.get("address")) in own
    # SSH_CONNECTION contains address and port of the client, then those of the server.
    server = str(settings.get("ssh_connection") or "").split()[2:3]
    for address in [settings.get("ansible_host"), *server]:
        yield f"the address {address}, by which Ansible reaches this host", _address(address) in own
    yield (
        "this host's default route",
        name in [(facts.get(family) or {}).get("interface") for family in ("default_ipv4", "default_ipv6")],
    )


def _address(text: Any) -> str:
    """Return an address in its canonical form without a zone, or an empty string for anything else, such as a host
    name.
    """
    try:
        return str(ipaddress.ip_address(str(text).partition("%")[0]))
    except ValueError:
        return ""
