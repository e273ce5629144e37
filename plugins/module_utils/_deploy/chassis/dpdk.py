# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the use of DPDK on a chassis. Pure: from the variables of the role ovn_controller."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

Settings = Mapping[str, Any]


def config(settings: Settings) -> dict[str, Any]:
    """Return the keys for `other_config` of Open vSwitch; none if the chassis does not use DPDK.

    With `try`, ovs-vswitchd also starts without DPDK, so a wrong setting does not disconnect the host.
    """
    given = settings.get("dpdk_config") or {}
    return {"dpdk-init": "try", **given} if given or settings.get("dpdk_devices") else {}


def add_devices(bridges: Mapping[str, dict[str, Any]], settings: Settings) -> None:
    """Add to each bridge the devices of its interfaces."""
    for bridge in bridges.values():
        devices = {
            name: device
            for name, device in (settings.get("dpdk_devices") or {}).items()
            if name in bridge["interfaces"]
        }
        if devices:
            bridge["devices"] = devices


def problems(settings: Settings, bridges: list[dict[str, Any]]) -> Iterator[str]:
    """Yield what is wrong with the variables."""
    if config(settings) and settings.get("datapath") != "netdev":
        yield (
            "ovn_controller_dpdk_config, ovn_controller_dpdk_devices: DPDK needs the userspace datapath; "
            "set ovn_controller_datapath: netdev."
        )
        return
    unused = sorted(set(settings.get("dpdk_devices") or {}).difference(*(bridge["interfaces"] for bridge in bridges)))
    if bridges and unused:
        yield (
            f"ovn_controller_dpdk_devices: no bridge has an interface {', '.join(unused)}."
            " Name it in ovn_controller_underlay_interface or ovn_controller_bridge_mappings."
        )
