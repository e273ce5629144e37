# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the physical networks that a chassis needs to carry a gateway.

OVN also binds gateways to chassis that lack them.
"""

from __future__ import annotations

from collections.abc import Iterable

from ..._base.ovsdb.client import Client, Select
from .read import Row, native_rows, where

_PORTS = Select("Port_Binding", (), ("logical_port", "datapath", "options"))


def gateway_networks(client: Client, ports: Iterable[Row]) -> dict[str, list[str]]:
    """Return the physical networks of the switch of each gateway port or external port, if it has some.

    A chassis needs one of them.
    """
    names = {port["logical_port"] for port in ports}
    if not names:
        return {}
    networks: dict[str, list[str]] = {}
    for row in native_rows(client, where(_PORTS, "type", "localnet"))[0]:
        networks.setdefault(row["datapath"], []).append(row["options"].get("network_name", ""))
    if not networks:
        return {}
    patches, pinned, external = native_rows(
        client, where(_PORTS, "type", "patch"), where(_PORTS, "type", "l3gateway"), where(_PORTS, "type", "external")
    )
    switches = {}
    for row in patches:
        switches[f"cr-{row['options'].get('peer')}"] = row["datapath"]
    for row in pinned:
        switches[row["options"].get("peer")] = row["datapath"]
    for row in external:
        switches[row["logical_port"]] = row["datapath"]
    return {name: sorted(networks[switches[name]]) for name in sorted(names) if switches.get(name) in networks}
