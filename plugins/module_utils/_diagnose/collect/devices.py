# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the network devices of this chassis that have the packets of a logical port or a gateway."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ..._base.errors import InvalidValue, NotFound, OvsdbError
from ..._deploy.vif.namespaces import namespace_of

Row = Mapping[str, Any]
_OF_KERNEL = ("", "system", "internal", "tap")  # types of interfaces whose packets pass the kernel
_MAC = re.compile(r"[0-9a-f]{2}(:[0-9a-f]{2}){5}", re.IGNORECASE)


class CaptureFailed(OvsdbError):
    """The packets of an interface cannot be captured."""

    code = "capture_failed"


class CaptureDevice(NamedTuple):
    """A device, the path of its network namespace, and which of its packets are wanted.

    :param vlan: 0 for untagged packets, and `None` for all.
    :param mac: of a gateway, whose packets these are; empty for all.
    :param has_broadcasts: whether a gateway's broadcasts and multicasts are taken from this device.
    """

    name: str
    namespace: str
    vlan: Optional[int]
    mac: str = ""
    has_broadcasts: bool = True


def devices(interfaces: Sequence[Row], place: Row) -> list[CaptureDevice]:
    """Return the devices of a place.

    :param interfaces: all of Open vSwitch.
    :param place: as the module capture_point_info returns it.
    """
    vlan, mac = place["vlan"], place["mac"]
    if place["port"]:
        return [CaptureDevice(row["name"], _namespace(row), vlan) for row in _of_port(interfaces, place["port"])]
    if not _MAC.fullmatch(mac or ""):
        raise InvalidValue(
            f"{mac} is not a valid MAC address", option="place.mac", remedy="set that of the router port"
        )
    rows = _of_bridge(interfaces, place["bridge"])
    has_wire = any(row["type"] != "internal" for row in rows)  # a broadcast passes all interfaces, and is needed once
    return [
        CaptureDevice(row["name"], _namespace(row), vlan or 0, mac, row["type"] != "internal" or not has_wire)
        for row in rows
    ]


def _of_port(interfaces: Sequence[Row], port: str) -> list[Row]:
    """Return the interfaces of a logical port. Open vSwitch can still have the row of a device that is gone."""
    rows = [row for row in interfaces if row["external_ids"].get("iface-id") == port]
    if not rows:
        raise NotFound(
            f"Open vSwitch has no interface for the port {port}",
            remedy="start the workload, or check the chassis with northbound.ovn.health",
            object=port,
        )
    return [row for row in rows if not row["error"]] or rows


def _of_bridge(interfaces: Sequence[Row], bridge: str) -> list[Row]:
    """Return the interfaces through which packets leave a bridge, and the bridges that patch ports of others than OVN
    connect to it.
    """
    places = {row["name"]: row["bridge"] for row in interfaces}
    bridges = [bridge]
    for known in bridges:
        patches = [
            row
            for row in interfaces
            if row["bridge"] == known
            and row["type"] == "patch"
            and not any(key.startswith("ovn-") for key in row["port"])
        ]
        bridges += sorted({places.get(row["options"].get("peer"), known) for row in patches} - set(bridges))
    rows = [row for row in interfaces if row["bridge"] in bridges and row["type"] != "patch"]
    wires = [row for row in rows if row["type"] != "internal"]
    found = [row for row in rows if row["admin_state"] == "up" and not row["error"]]
    if not wires and not found:
        raise NotFound(
            f"the bridge {bridge} has no interface that is up, so the gateway reaches no physical network",
            remedy="add one to the bridge",
            object=bridge,
        )
    # the error then names the interface
    return wires if wires and all(row["type"] == "internal" for row in found) else found


def _namespace(row: Row) -> str:
    name = row["name"]
    if row["type"] not in _OF_KERNEL:
        remedy = (
            "use ovs-tcpdump on the chassis, which adds a mirror port"
            if row["type"].startswith(("dpdk", "afxdp"))
            else "capture at a workload"
        )
        raise CaptureFailed(
            f"the interface {name} has the type {row['type']}, whose packets do not pass the kernel",
            remedy=remedy,
            object=name,
        )
    namespace: Optional[str] = None if row["error"] else namespace_of(name, row["mac_in_use"] or "")
    if namespace is None:
        why = row["error"] or "no network namespace has a device with this name"
        raise CaptureFailed(
            f"the interface {name} has no device ({why})",
            remedy="check the chassis with northbound.ovn.health",
            object=name,
        )
    return namespace
