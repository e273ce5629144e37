# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find ports that connect nothing: patch ports without a peer, and localnet ports of a network that no chassis has."""

from __future__ import annotations

from collections.abc import Iterator

from ..._base.ovsdb.client import MANY, Client, Select
from ..tables.nearest import hint
from .ports import NAMES, BindingRows
from .read import Row, all_rows, items, native_rows, where

CHASSIS_NETWORKS = Select("Chassis", (), ("name", "other_config"))


def unconnected(client: Client, view: BindingRows) -> dict[str, str]:
    """Return the reason for each port that connects nothing, by the port's name."""
    return {**dict(_without_peer(client, view)), **dict(_without_network(client, view))}


def _without_peer(client: Client, view: BindingRows) -> Iterator[tuple[str, str]]:
    ports = [port for port in view.ports if port["type"] == "patch"]
    peers = {port["options"].get("peer", "") for port in ports} - {port["logical_port"] for port in ports}
    selects = [where(NAMES, "logical_port", name) for name in peers] if len(peers) <= MANY else [NAMES]
    missing = peers - {row["logical_port"] for row in all_rows(client, *selects)}
    if not missing:
        return
    patches = [row["logical_port"] for row in native_rows(client, where(NAMES, "type", "patch"))[0]]
    for port in ports:
        name = port["logical_port"]
        peer = port["options"].get("peer", "")
        if peer not in missing:
            continue
        if peer:
            others = [other for other in patches if other != name]
            yield name, f'Its peer "{peer}" does not exist, so it connects nothing{hint(peer, others)}'
        else:
            yield name, _no_peer(port, view)


def _no_peer(port: Row, view: BindingRows) -> str:
    name = port["logical_port"]
    if view.datapath(port).kind == "router":
        return (
            f"It has no peer, so it connects nothing: no switch port of type router has options:router-port={name}, "
            f"and no router port has peer={name}."
        )
    return "It has no peer, so it connects nothing: set options:router-port to the name of a router port."


def _without_network(client: Client, view: BindingRows) -> Iterator[tuple[str, str]]:
    ports = [port for port in view.ports if port["type"] == "localnet"]
    if not ports or not view.chassis:
        return
    networks = set()
    for row in native_rows(client, CHASSIS_NETWORKS)[0]:
        for mapping in items(row["other_config"].get("ovn-bridge-mappings")):
            networks.add(mapping.partition(":")[0].strip())
    for port in ports:
        network = port["options"].get("network_name", "")
        if not network:
            yield (
                port["logical_port"],
                "options:network_name is not set, so it connects nothing: set it to the name of a physical network.",
            )
        elif network not in networks:
            text = f'No chassis has the network "{network}" in its ovn-bridge-mappings, so the port connects nothing'
            yield port["logical_port"], text + hint(network, networks, create="add it with northbound.ovn.chassis")
