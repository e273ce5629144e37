# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Name chassis, and plan their settings and tunnels."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import asdict
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis import offload
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis.chassis_plan import plan
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis.physical_interfaces import address_entries
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.mtu import overhead


def chassis_names(hosts: Iterable[str], hostvars: Mapping[str, Any]) -> list[str]:
    """The chassis name of each host."""
    return [_name(host, hostvars) for host in hosts]


def _name(host: str, hostvars: Mapping[str, Any]) -> str:
    if host not in hostvars:  # hostvars.get() would return an undefined value instead of None
        return host
    variables = hostvars[host]
    return str(variables.get("ovn_controller_system_id") or variables.get("ovn_system_id") or host)


def chassis_plan(facts: Mapping[str, Any], settings: Mapping[str, Any]) -> dict[str, Any]:
    """Plan the settings of a chassis."""
    return plan(facts, settings)


def offload_plan(other_config: Mapping[str, str], settings: Mapping[str, Any]) -> dict[str, Any]:
    """Plan the change of hardware offload on a chassis."""
    return asdict(offload.plan(settings, other_config))


def _items(keys: Mapping[str, str], name: str) -> list[str]:
    return [item for item in keys.get(name, "").split(",") if item]


def _smallest_mtu(facts: Mapping[str, Any], ips: list[str]) -> int:
    """The smallest MTU of the interfaces that have the addresses; 0 if unknown."""
    mtus = []
    for name in facts.get("interfaces") or []:
        fact = facts.get(name.replace("-", "_")) or {}
        entries = address_entries(fact)
        addresses = {str(ipaddress.ip_address(entry["address"])) for entry in entries if entry.get("address")}
        if addresses & set(ips) and fact.get("mtu"):
            mtus.append(int(fact["mtu"]))
    return min(mtus, default=0)


def _too_large(old: int, new: int, room: int, interfaces: list[Mapping[str, Any]]) -> Iterator[str]:
    """The workloads whose packets fit into the old tunnels but not into the new ones."""
    for row in interfaces:
        if "iface-id" in row["external_ids"] and row["mtu"] and row["mtu"] + old <= room < row["mtu"] + new:
            yield f"{row['name']} ({row['mtu']})"


def encap_steps(
    keys: Mapping[str, str],
    types: list[str],
    ips: list[str],
    facts: Mapping[str, Any],
    interfaces: list[Mapping[str, Any]],
) -> dict[str, Any]:
    """Plan the steps to other tunnel types and addresses. They do not depend on how many of them are already done."""
    old_types = _items(keys, "ovn-encap-type")
    old_ips = _items(keys, "ovn-encap-ip")
    default = keys.get("ovn-encap-ip-default", "")
    both = {
        "types": types + [kind for kind in old_types if kind not in types],
        "ips": old_ips + [ip for ip in ips if ip not in old_ips],
    }
    problems = []
    room = _smallest_mtu(facts, ips)
    old = overhead(old_types or types, old_ips)
    new = overhead(types, ips)
    large = sorted(_too_large(old, new, room, interfaces))
    if large:
        problems.append(
            f"{types[0]} needs {new} of the {room} bytes that a packet between chassis can have, "
            f"which is too much for {', '.join(large)}. Increase the MTU of the network between the chassis, "
            f"or set the MTU of these interfaces to {room - new}."
        )
    if set(old_ips) == set(ips):
        return {
            "problems": problems,
            "beside": {**both, "default": default},
            "last": {"types": types, "ips": ips, "default": default},
        }
    return {
        "problems": problems,
        "beside": {**both, "default": default or old_ips[0]},
        "prefer": {**both, "default": ips[0]},
        "last": {"types": types, "ips": ips, "default": ""},
    }
