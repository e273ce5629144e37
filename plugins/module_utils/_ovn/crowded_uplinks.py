# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The number of routers that one switch can serve. Open vSwitch gives up on a broadcast after 4,096 resubmits."""

from __future__ import annotations

from collections.abc import Iterator

from .._base.diagnostic import Diagnostic
from .._base.ovsdb.client import Client, Select
from .southbound.read import Row, all_rows, where

_LIMIT = 150  # measured on 25.03; 23.03 and 26.03 serve a few more
_CROWDED = 120
_SWITCHES = Select("Logical_Switch", (), ("name", "ports"))
_ROUTER_PORTS = Select("Logical_Switch_Port", (("type", "==", "router"),), ("_uuid",))
_LOCALNET_PORTS = Select("Logical_Switch_Port", (("type", "==", "localnet"),), ("_uuid",))


def crowded_uplinks(northbound: Client) -> Iterator[Diagnostic]:
    """Warn about each switch of a physical network that has nearly too many routers."""
    physical = {port["_uuid"] for port in all_rows(northbound, _LOCALNET_PORTS)}
    switches = [switch for switch in all_rows(northbound, _SWITCHES) if not physical.isdisjoint(switch["ports"])]
    return _crowded(northbound, switches, 0)


def crowded_by_new_router(northbound: Client, switch: str) -> Iterator[Diagnostic]:
    """Warn if a switch has nearly too many routers after one more has joined it."""
    return _crowded(northbound, all_rows(northbound, where(_SWITCHES, "name", switch)), 1)


def _crowded(northbound: Client, switches: list[Row], joining: int) -> Iterator[Diagnostic]:
    large = [switch for switch in switches if len(switch["ports"]) + joining >= _CROWDED]
    if not large:
        return
    router_ports = {port["_uuid"] for port in all_rows(northbound, _ROUTER_PORTS)}
    for switch in large:
        routers = len(router_ports.intersection(switch["ports"])) + joining
        if routers >= _CROWDED:
            yield Diagnostic(
                "uplink_crowded",
                f"switch {switch['name']}",
                f"{routers} routers share this uplink, and only about {_LIMIT} receive an ARP announcement, so the "
                "others lose traffic when the upstream router changes its MAC address",
                "give further networks an uplink in another VLAN",
            )
