# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find out who must reach the ports of daemons."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.firewall.rules import merged
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import (
    address_needed,
    default_address,
    is_host_name,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.chassis.settings import chassis_plan
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.firewall.host_rules import GROUPS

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
    management = variables.get("ovn_address") or default_address(variables)
    if not management:
        return []
    settings = {name: variables.get(f"ovn_controller_{name}", default) for name, default in _ENCAP.items()}
    selects_tunnel_addresses = settings["encap_interface"] or settings["encap_network"] or settings["encap_ips"]
    if not is_chassis or not selects_tunnel_addresses:
        return [management]
    settings["underlay_interface"] = variables.get("ovn_controller_underlay_interface", settings["encap_interface"])
    tunnels = settings["encap_ips"] or chassis_plan(variables.get("ansible_facts") or {}, settings)["encap_ips"]
    if not tunnels:
        return []
    return [management, *tunnels]


def firewall_rules(
    ports: Iterable[Mapping[str, Any]],
    groups: Mapping[str, Sequence[str]],
    hostvars: Mapping[str, Any],
    networks: Mapping[str, Sequence[str]] | None = None,
) -> dict[str, Any]:
    """The rules for each group of hosts."""
    sources = {name: list(given) for name, given in (networks or {}).items()}
    unknown = set()
    for name, group in GROUPS.items():
        # The networks of a group replace its hosts. Those of the clients add to them.
        if sources.get(name) and name != "clients":
            continue
        group_addresses: set[str] = set()
        for host in groups.get(group) or []:
            addresses = _addresses(hostvars[host], name == "chassis")
            if addresses and is_host_name(addresses[0]):
                raise InvalidValue(address_needed(f"ovn_address of {host}", addresses[0], "firewall rules"))
            group_addresses.update(addresses)
            if not addresses:
                unknown.add(host)
        sources.setdefault(name, []).extend(merged(group_addresses))

    rules: dict[str, Any] = {name: [] for name in GROUPS if name not in _WITHOUT_PORTS}
    rules["unknown"] = sorted(unknown)
    for port in ports:
        admitted = []
        for name in port["from"]:
            admitted += sources.get(name, [])
        rule = {"port": port.get("port"), "protocol": port.get("protocol", "tcp"), "sources": admitted}
        rules[port["to"]].append(rule)
    return rules
