# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the network devices of this chassis that have the packets of a logical port or a gateway."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ..._base.errors import InvalidValue, NotFound, TaskError
from ..._deploy.vif.namespaces import namespace_of
from ..._ovn.graph.walk import walk

Row = Mapping[str, Any]
_OF_KERNEL = ("", "system", "internal", "tap")  # types of interfaces whose packets pass the kernel
_MAC = re.compile(r"[0-9a-f]{2}(:[0-9a-f]{2}){5}", re.IGNORECASE)


class CaptureFailed(TaskError):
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
    vlan = place["vlan"]
    mac = place["mac"]
    if place["port"]:
        return [CaptureDevice(row["name"], _namespace(row), vlan) for row in _of_port(interfaces, place["port"])]
    if not _MAC.fullmatch(mac or ""):
        raise InvalidValue(
            f"{mac} is not a valid MAC address", option="place.mac", remedy="set that of the router port"
        )
    rows = _of_bridge(interfaces, place["bridge"])
    has_wire = any(row["type"] != "internal" for row in rows)  # a broadcast passes all interfaces, and is needed once
    gateway_devices = []
    for row in rows:
        has_broadcasts = row["type"] != "internal" or not has_wire
        gateway_devices.append(CaptureDevice(row["name"], _namespace(row), vlan or 0, mac, has_broadcasts))
    return gateway_devices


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


def _connected_bridges(interfaces: Sequence[Row], bridge: str) -> Collection[str]:
    """Return a bridge, and those that patch ports of others than OVN connect to it."""
    bridge_of = {row["name"]: row["bridge"] for row in interfaces}
    neighbors: dict[str, list[str]] = {}
    for row in interfaces:
        if row["type"] != "patch" or any(key.startswith("ovn-") for key in row["port"]):
            continue
        peer = row["options"].get("peer")
        if peer in bridge_of:
            neighbors.setdefault(row["bridge"], []).append(bridge_of[peer])
    return walk([bridge], lambda name: neighbors.get(name, ()))


def _of_bridge(interfaces: Sequence[Row], bridge: str) -> list[Row]:
    """Return the interfaces through which packets leave a bridge, or one that is connected to it."""
    bridges = _connected_bridges(interfaces, bridge)
    rows = [row for row in interfaces if row["bridge"] in bridges and row["type"] != "patch"]
    wires = [row for row in rows if row["type"] != "internal"]
    working = [row for row in rows if row["admin_state"] == "up" and not row["error"]]
    if wires and all(row["type"] == "internal" for row in working):
        return wires  # none of them works, and the error then names the interface
    if not working:
        raise NotFound(
            f"the bridge {bridge} has no interface that is up, so the gateway reaches no physical network",
            remedy="add one to the bridge",
            object=bridge,
        )
    return working


def _namespace(row: Row) -> str:
    name = row["name"]
    if row["type"] not in _OF_KERNEL:
        if row["type"].startswith(("dpdk", "afxdp")):
            remedy = "use ovs-tcpdump on the chassis, which adds a mirror port"
        else:
            remedy = "capture at a workload"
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
