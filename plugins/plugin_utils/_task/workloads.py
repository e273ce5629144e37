# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the ports of workloads from the Northbound."""

from __future__ import annotations

from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.addresses import ips_of, macs_of
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client, Select
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.relations import ADDRESS_COLUMNS, address_entries
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.read import native_rows

SWITCHES = Select("Logical_Switch", (), ("name", "ports", "external_ids"))
GROUPS = Select("Port_Group", (), ("name", "ports"))
PORTS = Select(
    "Logical_Switch_Port",
    (("type", "==", ""),),
    ("_uuid", "name", *ADDRESS_COLUMNS, "up", "enabled", "options", "external_ids"),
)


def workloads(client: Client) -> list[dict[str, Any]]:
    """Return the ports of workloads, sorted by name, with their switches, port groups and addresses."""
    switches, groups, ports = native_rows(client, SWITCHES, GROUPS, PORTS)
    switch_of = {}
    for switch in switches:
        switch_of.update(dict.fromkeys(switch["ports"], switch))
    groups_of: dict[str, list[str]] = {}
    for group in sorted(groups, key=lambda row: str(row["name"])):
        for uuid in group["ports"]:
            groups_of.setdefault(uuid, []).append(group["name"])
    ports.sort(key=lambda row: str(row["name"]))
    return [_workload(port, switch_of.get(port["_uuid"]) or {}, groups_of.get(port["_uuid"], [])) for port in ports]


def _workload(port: dict[str, Any], switch: dict[str, Any], groups: list[str]) -> dict[str, Any]:
    entries = address_entries(port)
    return {
        "name": port["name"],
        "switch": switch.get("name"),
        "switch_external_ids": switch.get("external_ids", {}),
        "macs": list(dict.fromkeys(macs_of(entries))),
        "ips": list(dict.fromkeys(ips_of(entries))),
        "up": bool(port["up"]),
        "enabled": port["enabled"] is not False,
        "port_groups": groups,
        "options": port["options"],
        "external_ids": port["external_ids"],
    }
