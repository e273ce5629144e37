# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A chassis without a kernel datapath: Open vSwitch, whose interfaces are sockets, and ovn-controller."""

from __future__ import annotations

import os
import signal
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass
from typing import Any, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.client import Select
from ..._base.program.daemons import DaemonFailed, Daemons
from ..._ovn.southbound.read import native_rows
from .site import QUIET, CopyServer, wait_until

PROGRAMS = ("ovs-vswitchd", "ovn-controller")
_INTEGRATION, _TUNNELS = "br-int", "br-tunnels"
_VLANS = 4094
# ports of a socket: a broadcast reaches all of them, and Open vSwitch queues so many packets. Its work grows with the
# number of sockets
_SHARED = 100
# The daemons are busy at times, and never lose a connection.
_SETTINGS = {
    "ovn-encap-type": "geneve",
    "ovn-monitor-all": "true",
    "ovn-openflow-probe-interval": "0",
    "ovn-remote-probe-interval": "0",
}
_MONITORED = Select("Interface", (("bfd", "includes", ["map", [["enable", "true"]]]),), ("options", "bfd_status"))
_SCTP = [3, 5]  # a release of Open vSwitch
Row = dict[str, Any]


@dataclass(frozen=True)
class Place:
    """What a chassis has: its workload ports and its physical networks, by name.

    :param hostname: with which ports can request the chassis, as with its name.
    :param has_router_macs: whether routers use a MAC address of the chassis in physical networks
        (`ovn-chassis-mac-mappings`).
    """

    name: str
    ports: Sequence[str]
    networks: Sequence[str]
    hostname: str
    has_router_macs: bool = True


class CopyChassis:
    """A chassis. It starts in steps, so that several can start at once.

    :param number: distinguishes the chassis; from 1.
    :param schema: the schema file of Open vSwitch.
    """

    def __init__(self, daemons: Daemons, programs: Mapping[str, str], schema: str, number: int, place: Place) -> None:
        self._daemons, self._programs, self._folder = daemons, programs, f"{daemons.folder}/chassis{number}"
        os.mkdir(self._folder)
        self._server = CopyServer(daemons, programs, self._folder, schema)
        self.name, self._place = place.name, place
        self.openflow = f"{self._folder}/{_INTEGRATION}.mgmt"
        self.ip, self.mac = f"198.18.{number >> 8}.{number & 255}", f"0e:00:00:00:{number >> 8:02x}:{number & 255:02x}"
        if len(place.ports) > _VLANS:
            raise InvalidValue(
                f"{len(place.ports)} ports of chassis {place.name} are too many for one test",
                remedy=f"test at most {_VLANS} at once",
            )
        # Each workload port has a VLAN of its own in the socket that it shares with others.
        self.ports = {
            name: (f"{self._folder}/hosts{vlan // _SHARED}", vlan) for vlan, name in enumerate(place.ports, 1)
        }
        self.tunnels = f"{self._folder}/tunnels"
        self.networks = {name: f"{self._folder}/network{index}" for index, name in enumerate(place.networks)}

    def start(self, southbound: str) -> None:
        """Start Open vSwitch.

        :param southbound: the remote of the Southbound.
        """
        bridges = {name: f"br-{os.path.basename(path)}" for name, path in self.networks.items()}
        mappings = ",".join(f"{name}:{bridge}" for name, bridge in bridges.items())
        settings = {
            **_SETTINGS,
            "system-id": self.name,
            "hostname": self._place.hostname,
            "ovn-remote": southbound,
            "ovn-encap-ip": self.ip,
            "ovn-bridge-mappings": mappings,
        }
        if self._place.has_router_macs:
            settings["ovn-chassis-mac-mappings"] = ",".join(
                f"{name}:0e:03:{index:02x}{self.mac[8:]}" for index, name in enumerate(self.networks)
            )
        rows, hosts = _Rows(), defaultdict[str, list[int]](list)
        for path, vlan in self.ports.values():
            hosts[path].append(vlan)
        workloads = [
            rows.port(f"port{vlan}", _patch(f"host{vlan}"), {"external_ids": _map({"iface-id": name})})
            for name, (dummy, vlan) in self.ports.items()
        ]
        rows.bridge(_INTEGRATION, workloads, fail_mode="secure", other_config=_map({"controller-queue-size": "512"}))
        tunnel: Row = {"vlan_mode": "dot1q-tunnel", "other_config": _map({"qinq-ethtype": "802.1q"})}
        ends = [
            rows.port(f"host{vlan}", _patch(f"port{vlan}"), tag=vlan, **tunnel) for dummy, vlan in self.ports.values()
        ]
        ends += [rows.socket(path, trunks=["set", vlans]) for path, vlans in hosts.items()]
        # it learns no addresses
        rows.bridge("br-hosts", ends, flood_vlans=["set", [vlan for dummy, vlan in self.ports.values()]])
        rows.bridge(_TUNNELS, [rows.socket(self.tunnels)], other_config=_map({"hwaddr": self.mac}))
        for name, bridge in bridges.items():
            rows.bridge(bridge, [rows.socket(self.networks[name])])
        both = _map({"vlan-limit": "0"})  # those of containers and of their ports
        rows.insert(
            "Open_vSwitch", next_cfg=1, external_ids=_map(settings), other_config=both, bridges=["set", rows.bridges]
        )
        with closing(self._server.client("Open_vSwitch")) as database:
            database.transact(rows.operations)
        self._control = f"{self._folder}/vswitchd.ctl"
        dummy = ["--enable-dummy=system", "--disable-system"]  # no interface of the machine
        self._switch = self._daemons.start(
            self._folder,
            [self._programs["ovs-vswitchd"], *QUIET, *dummy, f"--unixctl={self._control}", self._server.remote],
        )

    def join(self, others: Iterable[CopyChassis]) -> None:
        """Wait for the interfaces, start ovn-controller, and connect the tunnels to other chassis."""
        with (
            closing(self._daemons.connect(self._switch, self._control)) as control,
            closing(self._server.client("Open_vSwitch")) as database,
        ):
            wait_until(database, Select("Open_vSwitch", (), ("cur_cfg",)), [{"cur_cfg": 1}])
            # Without the integration bridge, ovn-controller would only try again after a second.
            self._controller = self._daemons.start(
                self._folder, [self._programs["ovn-controller"], *QUIET, self._server.remote]
            )
            calls = [["netdev-dummy/ip4addr", _TUNNELS, f"{self.ip}/15"], ["ovs/route/add", f"{self.ip}/15", _TUNNELS]]
            for command, *arguments in [
                *calls,
                *(["tnl/neigh/set", _TUNNELS, other.ip, other.mac] for other in others),
            ]:
                control.call(command, arguments, self._daemons.deadline)

    def knows(self, alive: Collection[str]) -> bool:
        """Return whether the BFD sessions of the tunnels, by which gateways are chosen, tell which other chassis are
        alive.
        """
        with closing(self._server.client("Open_vSwitch")) as database:
            (tunnels,) = native_rows(database, _MONITORED)
        return all(
            (row["bfd_status"].get("state") == "up") == (row["options"]["remote_ip"] in alive) for row in tunnels
        )

    def _call(self, command: str, *arguments: str) -> str:
        """Let ovs-vswitchd run a command, and return its output."""
        with closing(self._daemons.connect(self._switch, self._control)) as control:
            return str(control.call(command, list(arguments), self._daemons.deadline))

    def tracks_sctp(self) -> bool:
        """Return whether connection tracking in user space knows the ports of SCTP."""
        return [int(number) for number in self._call("version").split()[3].split(".")[:2]] >= _SCTP

    def forget(self) -> None:
        """Forget all connections, as if a long time has passed."""
        self._call("dpctl/flush-conntrack")

    def clear_datapath(self) -> None:
        """Remove the cached flows, so that the next packet meets the current OpenFlow tables."""
        self._call("revalidator/purge")

    @property
    def left(self) -> float:
        """The seconds in which the daemons must respond."""
        return self._daemons.left

    def failed(self) -> DaemonFailed:
        """Return the error for an ovs-vswitchd that has ended or does not respond."""
        return self._daemons.failed(self._switch)

    def dropped(self) -> int:
        """Return how many packets were lost because the userspace datapath recirculates a packet eight times at most,
        unlike the kernel.
        """
        return int(self._call("coverage/read-counter", "datapath_drop_recirc_error"))

    @property
    def sockets(self) -> set[str]:
        """The sockets of all interfaces."""
        return {self.tunnels, *self.networks.values(), *(path for path, dummy in self.ports.values())}

    def pause(self) -> None:
        """Stop the daemons. For others, the chassis has failed."""
        for pid in (self._controller, self._switch):
            os.kill(pid, signal.SIGSTOP)

    def resume(self) -> None:
        """Let the daemons continue."""
        for pid in (self._switch, self._controller):
            os.kill(pid, signal.SIGCONT)


class _Rows:
    """The operations that describe bridges."""

    def __init__(self) -> None:
        self.operations: list[Row] = []
        self.bridges: list[list[str]] = []

    def insert(self, table: str, **row: Any) -> list[str]:
        """Add a row, and return the reference to it."""
        name = f"row{len(self.operations)}"
        self.operations.append({"op": "insert", "table": table, "uuid-name": name, "row": row})
        return ["named-uuid", name]

    def port(self, name: str, interface: Row, more: Optional[Row] = None, **columns: Any) -> list[str]:
        """Add a port with one interface."""
        return self.insert(
            "Port", name=name, interfaces=self.insert("Interface", name=name, **interface, **(more or {})), **columns
        )

    def socket(self, path: str, **columns: Any) -> list[str]:
        """Add a port whose packets go through a socket."""
        return self.port(
            os.path.basename(path), {"type": "dummy", "options": _map({"pstream": f"punix:{path}"})}, **columns
        )

    def bridge(self, name: str, ports: Sequence[list[str]], **columns: Any) -> None:
        """Add a bridge."""
        own = self.port(name, {"type": "internal"})
        self.bridges.append(self.insert("Bridge", name=name, ports=["set", [own, *ports]], **columns))


def _patch(peer: str) -> Row:
    return {"type": "patch", "options": _map({"peer": peer})}


def _map(values: Mapping[str, str]) -> list[Any]:
    return ["map", [list(item) for item in values.items()]]
