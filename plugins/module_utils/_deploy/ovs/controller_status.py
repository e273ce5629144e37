# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the configuration of ovn-controller, and its rows in the Southbound."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ..._base.errors import NotFound
from ..._base.ovsdb.client import Client, Select
from . import interfaces as _interfaces
from . import tunnels

Status = dict[str, Any]


def local_status(client: Client) -> Status:
    """Return the configuration keys, the certificates, the bridges and the interfaces of this host."""
    files = Select("SSL", (), ("private_key", "certificate", "ca_cert"))
    rows, bridges, ssl = client.select(
        Select("Open_vSwitch", (), ("external_ids", "other_config")),
        Select("Bridge", (), ("name", "datapath_type")),
        files,
    )
    if not rows:
        raise NotFound(
            "the database Open_vSwitch is empty",
            remedy="start Open vSwitch, which initializes it",
            table="Open_vSwitch",
        )
    keys = client.schema.column("Open_vSwitch", "external_ids").to_native(rows[0]["external_ids"])
    datapaths = {row["name"]: row["datapath_type"] for row in bridges}
    interfaces = _interfaces.everything(client)
    replaced = _interfaces.replaced(one for one in interfaces if datapaths.get(one["bridge"]) == "netdev")
    return {
        "external_ids": keys,
        "restore_wait": dict(rows[0]["other_config"][1]).get("flow-restore-wait", "").lower() == "true",
        "bridges": sorted(datapaths),
        "datapath": datapaths.get(integration_bridge(keys)),
        "interfaces": [{**one, "replaced": one["name"] in replaced} for one in interfaces],
        "ssl": ssl[:1],
    }


def integration_bridge(keys: Mapping[str, str]) -> str:
    """Return the name of the integration bridge."""
    return keys.get("ovn-bridge", "br-int")


def mappings(keys: Mapping[str, str]) -> dict[str, str]:
    """Return the bridge of each physical network."""
    pairs = (pair.partition(":") for pair in keys.get("ovn-bridge-mappings", "").split(","))
    return {network: bridge for network, _colon, bridge in pairs if bridge}


def southbound_remotes(keys: Mapping[str, str]) -> list[str]:
    """Return the configured addresses of the Southbound."""
    return [remote for remote in keys.get("ovn-remote", "").split(",") if remote]


def configured_encaps(keys: Mapping[str, str]) -> list[dict[str, str]]:
    """Return the configured tunnel endpoints: every type with every address.

    Keys with the system-id as suffix take precedence.
    """
    chassis = keys.get("system-id", "")

    def items(key: str) -> list[str]:
        return [item for item in keys.get(f"{key}-{chassis}", keys.get(key, "")).split(",") if item]

    return [{"type": type_, "ip": ip} for type_ in items("ovn-encap-type") for ip in items("ovn-encap-ip")]


def southbound_status(client: Client, keys: Mapping[str, str]) -> Status:
    """Return the Southbound rows of this chassis, and all rows with its tunnel addresses."""
    name = keys.get("system-id", "")
    ips = sorted({encap["ip"] for encap in configured_encaps(keys)})
    columns = ("type", "ip", "chassis_name")
    selects = [
        Select("Chassis", (("name", "==", name),), ("name", "hostname")),
        Select("Encap", (("chassis_name", "==", name),), columns),
    ]
    chassis, own, *others = client.select(*selects, *(Select("Encap", (("ip", "==", ip),), columns) for ip in ips))
    hostname = chassis[0]["hostname"] if chassis else None
    return {
        "registered": bool(chassis),
        "hostname": hostname,
        "encaps": own,
        "encaps_by_ip": [row for rows in others for row in rows],
    }


def number(label: str, text: str) -> int:
    """Return the number after a label in the output of a tool, or 0 if the label is missing."""
    match = re.search(rf"{re.escape(label)}(\d+)", text)
    return int(match[1]) if match else 0


def to_result(status: Status) -> Status:
    """Return the status as a module result."""
    encaps = [{"type": e["type"], "ip": e["ip"]} for e in status.get("encaps", [])]
    names = ("external_ids", "bridges", "release", "connection", "controllers", "flows", "missing_addresses")
    return {
        **{n: status[n] for n in names},
        "registered": status.get("registered", False),
        "hostname": status.get("hostname"),
        "encaps": sorted(encaps, key=str),
        "peers": len({tunnels.peer(one["port"]) for one in status["interfaces"]} - {""}),
        "encrypted": tunnels.encrypted(status["interfaces"]),
        "no_link": [one["name"] for one in physical(status) if _has_no_link(one)],
        "no_lacp": [
            one["name"] for one in physical(status) if one.get("lacp_current") is False and one["link_state"] == "up"
        ],
        "forwarded": status.get("forwarded", {}),
        "shadowed": status.get("shadowed", []),
        "uplinks_stopped": status.get("uplinks_stopped", False),
        "cut_off": _cut_off(status),
        "dropping": status.get("dropping", []),
        "vlans": _vlans(status),
        "vlan_devices": status.get("vlan_devices", []),
        "unclaimed": _unclaimed(status),
    }


def _unclaimed(status: Status) -> dict[str, str]:
    """Return the iface-id of each interface that ovn-controller has not connected, or cannot keep connected."""
    workloads = {one["name"]: one["external_ids"] for one in status["interfaces"] if "iface-id" in one["external_ids"]}
    return {
        name: ids["iface-id"]
        for name, ids in workloads.items()
        if ids.get("ovn-installed") != "true" or not status.get("registered")
    }


def _has_no_link(interface: Mapping[str, Any]) -> bool:
    return bool(interface["admin_state"] == "up" and interface["link_state"] == "down")


def _cut_off(status: Status) -> list[str]:
    """Return the physical networks of which no interface has a link."""
    links = {
        network: [_has_no_link(one) for one in physical(status) if one["bridge"] == bridge]
        for network, bridge in mappings(status["external_ids"]).items()
    }
    return [network for network, missing in links.items() if missing and all(missing)]


def _vlans(status: Status) -> dict[str, list[int]]:
    """Return the VLANs of the physical networks whose interfaces do not transport all."""
    found = {
        network: [one["vlans"] for one in physical(status) if one["bridge"] == bridge]
        for network, bridge in mappings(status["external_ids"]).items()
    }
    return {
        network: sorted({vlan for some in own for vlan in some})
        for network, own in found.items()
        if own and None not in own
    }


def physical(status: Status) -> list[dict[str, Any]]:
    """Return the interfaces on the bridges of physical networks, without those that Open vSwitch itself creates."""
    bridges = set(mappings(status["external_ids"]).values())
    return [
        one for one in status["interfaces"] if one["bridge"] in bridges and one["type"] not in ("internal", "patch")
    ]
