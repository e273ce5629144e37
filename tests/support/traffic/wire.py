# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send packets into ports of chassis without a kernel datapath, and find them at the other ports, as in OVN's own
tests.
"""

from __future__ import annotations

import struct
from collections.abc import Mapping
from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.ovn import vswitchd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc

_FILE_HEADER, _PACKET_HEADER = 24, 16  # the sizes of headers in a pcap file


def control(directory: Path) -> Rpc:
    """Return a connection to the control socket of the ovs-vswitchd in this directory."""
    (path,) = directory.glob("ovs-vswitchd.*.ctl")
    return Rpc(path)


def wait_for_cable(directory: Path, port: str) -> None:
    """Wait until a port of the switch in this directory is connected to its socket. Until then, it loses packets."""
    with control(directory) as rpc:
        wait_for(lambda: f"{port}: connected" in rpc.call("netdev-dummy/conn-state"), f"{port} is connected")


class Wire:
    """Ports of one or several Open vSwitches. Their outgoing packets are recorded.

    The records are complete after `barrier.drain`.

    :param ports: the Open vSwitch of each port.
    """

    def __init__(self, ports: Mapping[str, Ovsdb]) -> None:
        self._files = {port: ovs.directory / f"{port}.pcap" for port, ovs in ports.items()}
        for port, ovs in ports.items():
            ovs.ctl("set", "Interface", port, f"options:tx_pcap={self._files[port]}")
        wait_for(lambda: all(path.exists() for path in self._files.values()), "the ports record what they send")
        switches = {directory: control(directory) for directory in {ovs.directory for ovs in ports.values()}}
        self._rpc = {port: switches[ovs.directory] for port, ovs in ports.items()}
        self._taken = dict.fromkeys(ports, _FILE_HEADER)

    def close(self) -> None:
        """Close the connections to the switches."""
        for rpc in self._rpc.values():
            rpc.close()

    def send(self, port: str, data: bytes) -> None:
        """Send a packet from the host at a port."""
        self._rpc[port].call("netdev-dummy/receive", port, data.hex())

    def seen(self, port: str, since: int = 0) -> list[bytes]:
        """Return the packets that the host at a port has received, after the first `since` bytes of its record."""
        with self._files[port].open("rb") as record:
            record.seek(max(since, _FILE_HEADER))
            data = record.read()
        packets = []
        while len(data) >= _PACKET_HEADER:
            (length,) = struct.unpack("=I", data[8:12])
            if len(data) < _PACKET_HEADER + length:  # the switch is still writing it
                break
            packets.append(data[_PACKET_HEADER : _PACKET_HEADER + length])
            data = data[_PACKET_HEADER + length :]
        return packets

    def take(self, port: str) -> list[bytes]:
        """Return the packets that the host at a port has received since the last call."""
        packets = self.seen(port, self._taken[port])
        self._taken[port] += sum(_PACKET_HEADER + len(packet) for packet in packets)
        return packets

    def sizes(self) -> dict[str, int]:
        """Return the length of each port's record."""
        return {port: path.stat().st_size for port, path in self._files.items()}


class Lines:
    """The cables between chassis, and to the hosts of the physical network: a switch `net`, to which each chassis
    connects its bridge `br-phys`.
    """

    def __init__(self, directory: Path) -> None:
        self.directory = directory / "net"
        self.directory.mkdir()
        self.ovs = Ovsdb(self.directory, schemas("vswitch")[0])
        self._daemon = vswitchd(self.directory, self.ovs)
        self.ovs.ctl("add-br", "net")
        self._ends: dict[str, tuple[Rpc, str]] = {}

    def host(self, name: str) -> None:
        """Add a port for a host that does not belong to OVN."""
        self.ovs.ctl("add-port", "net", name, "--", "set", "Interface", name, "type=dummy")

    def connect(self, ovs: Ovsdb, ip: str, mappings: str) -> None:
        """Connect a chassis, whose tunnels end at `ip`."""
        name = ovs.directory.name
        path = self.directory / f"{name}.sock"
        self.ovs.ctl(
            "add-port", "net", name, "--", "set", "Interface", name, "type=dummy", f'options:pstream="punix:{path}"'
        )
        wait_for(path.exists, f"the cable of {name}")
        port = f"{name}-net"
        ovs.ctl("add-br", "br-phys", "--", "set", "Open_vSwitch", ".", f"external_ids:ovn-bridge-mappings={mappings}")
        ovs.ctl(
            "add-port", "br-phys", port, "--", "set", "Interface", port, "type=dummy", f'options:stream="unix:{path}"'
        )
        wait_for(
            lambda: ovs.row("Interface", ["name", "==", "br-phys"])["mac_in_use"] != ["set", []],
            f"the bridge of {name}",
        )
        wait_for_cable(ovs.directory, port)
        rpc = control(ovs.directory)
        rpc.call("netdev-dummy/ip4addr", "br-phys", f"{ip}/24")
        rpc.call("ovs/route/add", f"{ip}/24", "br-phys")
        mac = str(ovs.row("Interface", ["name", "==", "br-phys"])["mac_in_use"])
        for other, neighbor in self._ends.values():
            their, mine = neighbor.split()[0], neighbor.split()[1]
            rpc.call("tnl/neigh/set", "br-phys", their, mine)
            other.call("tnl/neigh/set", "br-phys", ip, mac)
        self._ends[name] = (rpc, f"{ip} {mac}")

    def stop(self) -> None:
        """Disconnect the chassis."""
        for rpc, _end in self._ends.values():
            rpc.close()
        self._daemon.stop()
        self.ovs.stop()
