# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what Open vSwitch reports about the interfaces of this host."""

from __future__ import annotations

import socket
from collections.abc import Iterable, Mapping
from contextlib import suppress
from itertools import chain
from typing import Any

from ..._base.errors import NotFound, TaskError
from ..._base.ovsdb.client import Client, Select
from ..._base.untrusted_files import read_text
from .vlans import carried

DEVICE_GONE = "the host no longer has a device of this name"
_STATE = ("error", "ifindex", "admin_state", "link_state", "lacp_current", "bfd_status")
_COLUMNS = {
    "Bridge": ("name", "ports"),
    "Port": ("_uuid", "interfaces", "external_ids", "tag", "trunks", "vlan_mode", "bond_mode", "bond_active_slave"),
    "Interface": ("_uuid", "name", "type", "mac_in_use", "mtu", "ofport", "options", "external_ids", "bfd", *_STATE),
}


def everything(client: Client) -> list[dict[str, Any]]:
    """Return all interfaces with native values, their bridge, and the `external_ids` and VLANs of their port."""
    results = client.select(*(Select(table, (), columns) for table, columns in _COLUMNS.items()))
    tables = {table: [native(client, table, row) for row in rows] for table, rows in zip(_COLUMNS, results)}
    bridge_of_port: dict[str, str] = {}
    for bridge in tables["Bridge"]:
        bridge_of_port.update(dict.fromkeys(bridge["ports"], bridge["name"]))
    port_of_interface: dict[str, dict[str, Any]] = {}
    for port in tables["Port"]:
        port_of_interface.update(dict.fromkeys(port["interfaces"], port))
    for interface in tables["Interface"]:
        port = port_of_interface[interface["_uuid"]]
        interface["bridge"] = bridge_of_port[port["_uuid"]]
        interface["port"] = port["external_ids"]
        interface["vlans"] = carried(port)
        interface["untagged_vlan"] = None if port["vlan_mode"] in ("trunk", "native-tagged") else port["tag"]
        interface["standby"] = _is_standby(interface, port)
    return tables["Interface"]


def native(client: Client, table: str, row: Mapping[str, Any]) -> dict[str, Any]:
    """Return a row with native values."""
    return {column: client.schema.column(table, column).to_native(value) for column, value in row.items()}


def _is_standby(row: Mapping[str, Any], port: Mapping[str, Any]) -> bool:
    """Return whether a bond ignores what this member receives.

    Without LACP partners, it uses only its active member, except in the mode balance-slb.
    """
    is_other = len(port["interfaces"]) > 1 and port["bond_active_slave"] not in (None, row["mac_in_use"])
    return is_other and not row["lacp_current"] and port["bond_mode"] != "balance-slb"


def with_packet_socket() -> set[int]:
    """Return the indexes of the devices whose packets a program receives.

    The socket of a deleted device has the index -1.
    """
    return {int(line.split()[4]) for line in read_text("/proc/net/packet").splitlines()[1:]}


def replaced(rows: Iterable[Mapping[str, Any]]) -> set[str]:
    """Return the interfaces whose device was deleted and created again.

    The userspace datapath keeps the packet socket of the old one.
    """
    with suppress(FileNotFoundError):  # a kernel without packet sockets
        indexes = with_packet_socket()
        if -1 in indexes:
            unread = {name for index, name in socket.if_nameindex() if index not in indexes}
            return {row["name"] for row in rows if row["type"] in ("", "system")} & unread
    return set()


def is_gone(row: Mapping[str, Any]) -> bool:
    """Return whether the host has lost the device of an interface.

    After a device is renamed, Open vSwitch reports no error, but only that it is down.
    """
    had_device = row["type"] in ("", "system") and row["ifindex"]
    if not had_device or row["admin_state"] != "down":
        return False
    try:
        socket.if_nametoindex(row["name"])
    except OSError:
        return True
    return False


def read(client: Client, names: Iterable[str]) -> list[dict[str, Any]]:
    """Return the existing interfaces of these names, with native values."""
    columns = ("name", "type", "ifindex", "error", "admin_state")
    results = client.select(*(Select("Interface", (("name", "==", name),), columns) for name in names))
    return [native(client, "Interface", row) for row in chain.from_iterable(results)]


def down(rows: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the names of the interfaces that are administratively down."""
    return [row["name"] for row in rows if row["admin_state"] == "down" and not is_gone(row)]


def refuse_broken(rows: Iterable[Mapping[str, Any]], option: str) -> None:
    """Fail if Open vSwitch cannot use one of the interfaces, which `option` of the module names."""
    for row in rows:
        if row["error"]:
            raise TaskError(
                f"Open vSwitch cannot use {row['name']}: {row['error']}",
                option=option,
                table="Interface",
                column="error",
                object=row["name"],
                details=row["error"],
            )
        if is_gone(row):
            raise NotFound(
                f"Open vSwitch cannot use {row['name']}: {DEVICE_GONE}",
                option=option,
                remedy="if it was renamed, use the new name",
                object=row["name"],
            )
