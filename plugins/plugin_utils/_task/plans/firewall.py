# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find out who must reach the ports of daemons."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.firewall.rules import merged
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import default_address
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.chassis import chassis_plan

GROUPS = {
    "central": "ovn_central",
    "relay": "ovn_sb_relay",
    "chassis": "ovn_chassis",
    "interconnect": "ovn_interconnect",
    "vtep": "ovn_vtep",
    "clients": "ovn_clients",
}
_WITHOUT_PORTS = ("vtep", "clients")
_ENCAP = {  # the variables that select the tunnel addresses, and their defaults in the role ovn_controller
    "encap_interface": "",
    "encap_network": "",
    "encap_ips": [],
    "datapath": "system",
    "underlay_bridge": "br-phy",
}


def _addresses(variables: Mapping[str, Any], is_chassis: bool) -> list[str]:
    """The addresses from which a host connects to others; an empty list if some are unknown."""
    facts = variables.get("ansible_facts") or {}
    management = variables.get("ovn_address") or default_address(variables)
    settings = {name: variables.get(f"ovn_controller_{name}", default) for name, default in _ENCAP.items()}
    if (
        not management
        or not is_chassis
        or not any(settings[name] for name in ("encap_interface", "encap_network", "encap_ips"))
    ):
        return [management] if management else []
    interface = variables.get("ovn_controller_underlay_interface", settings["encap_interface"])
    tunnels = settings["encap_ips"] or chassis_plan(facts, {**settings, "underlay_interface": interface})["encap_ips"]
    return [management, *tunnels] if tunnels else []


def firewall_rules(
    ports: Iterable[Mapping[str, Any]],
    groups: Mapping[str, Sequence[str]],
    hostvars: Mapping[str, Any],
    networks: Mapping[str, Sequence[str]] | None = None,
) -> dict[str, Any]:
    """The rules for each group of hosts."""
    sources = {name: list(given) for name, given in (networks or {}).items()}
    unknown = []
    for name, group in GROUPS.items():
        if name == "clients" or not sources.get(name):  # the setting names clients that are not in the inventory
            found = {host: _addresses(hostvars[host], name == "chassis") for host in groups.get(group) or []}
            unknown += [host for host, addresses in found.items() if not addresses]
            sources[name] = [
                *sources.get(name, []),
                *merged({address for addresses in found.values() for address in addresses}),
            ]
    rules: dict[str, Any] = {
        **{name: [] for name in GROUPS if name not in _WITHOUT_PORTS},
        "unknown": sorted(set(unknown)),
    }
    for port in ports:
        admitted = [address for name in port["from"] for address in sources.get(name, [])]
        rules[port["to"]].append(
            {"port": port.get("port"), "protocol": port.get("protocol", "tcp"), "sources": admitted}
        )
    return rules
