# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A network between the chassis of a site, so that tunnels carry packets and gateways monitor each other.

It needs no privileges.
"""

from __future__ import annotations

from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.ovn import Chassis, Site, vswitchd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program, schemas
from ansible_collections.northbound.ovn.tests.support.traffic.wire import wait_for_cable

_BRIDGE = "br-phys"


class Underlay:
    """A switch that connects all chassis of a site."""

    def __init__(self, site: Site) -> None:
        self._directory: Path = site.directory / "underlay"
        self._directory.mkdir()
        self._ovs = Ovsdb(self._directory, schemas("vswitch")[0])
        self._vswitchd = vswitchd(self._directory, self._ovs)
        self._ovs.ctl("add-br", "wire")
        numbers = {name: number for number, name in enumerate(site.chassis, 1)}
        for name, number in numbers.items():
            self._plug(site.chassis[name], number)
        for name, number in numbers.items():
            for other in numbers.values():
                if other != number:
                    _appctl(site.chassis[name], "tnl/neigh/set", _BRIDGE, f"192.168.0.{other}", _mac(other))

    def _plug(self, chassis: Chassis, number: int) -> None:
        """Create a bridge with an address on a chassis, connect it to the switch, and use the address for tunnels."""
        socket = self._directory / f"{chassis.name}.wire"
        self._ovs.ctl(
            "add-port", "wire", chassis.name, "--", "set", "Interface", chassis.name, f"options:pstream=punix:{socket}"
        )
        wait_for(socket.exists, f"the cable of {chassis.name}")
        bridge = ["add-br", _BRIDGE, "--", "set", "Bridge", _BRIDGE, f'other-config:hwaddr="{_mac(number)}"']
        chassis.ovs.ctl(
            *bridge,
            "--",
            "add-port",
            _BRIDGE,
            "wire",
            "--",
            "set",
            "Interface",
            "wire",
            f"options:stream=unix:{socket}",
        )
        wait_for(
            lambda: chassis.ovs.row("Interface", ["name", "==", _BRIDGE])["mac_in_use"] == _mac(number),
            f"{chassis.name} has {_BRIDGE}",
        )
        wait_for_cable(chassis.directory, "wire")
        _appctl(chassis, "netdev-dummy/ip4addr", _BRIDGE, f"192.168.0.{number}/24")
        _appctl(chassis, "ovs/route/add", "192.168.0.0/24", _BRIDGE)
        chassis.ovs.ctl("set", "Open_vSwitch", ".", f"external_ids:ovn-encap-ip=192.168.0.{number}")

    def stop(self) -> None:
        """Disconnect all chassis."""
        self._vswitchd.stop()
        self._ovs.stop()


def _mac(number: int) -> str:
    return f"02:00:00:00:ff:{number:02x}"


def _appctl(chassis: Chassis, *command: str) -> None:
    run(program("ovs-appctl"), "-t", chassis.directory / f"ovs-vswitchd.{chassis.vswitchd.pid}.ctl", *command)
