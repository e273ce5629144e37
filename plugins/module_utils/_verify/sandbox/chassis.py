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
from ..._ovn.tables.releases import parse_version, version_in
from .site import QUIET, SandboxServer, wait_for_rows

CHASSIS_PROGRAMS = ("ovs-vswitchd", "ovn-controller")
_INTEGRATION = "br-int"
_TUNNELS = "br-tunnels"
_VLANS = 4094
# ports of a socket: a broadcast reaches all of them, and Open vSwitch queues so many packets. Its work grows with the
# number of sockets
_SHARED = 100
# The daemons are busy at times, and never lose a connection.
_SETTINGS = {
    "ovn-monitor-all": "true",
    "ovn-openflow-probe-interval": "0",
    "ovn-remote-probe-interval": "0",
}
_MONITORED = Select("Interface", (("bfd", "includes", ["map", [["enable", "true"]]]),), ("options", "bfd_status"))
_SCTP = (3, 5)  # a release of Open vSwitch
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
    tunnel: str = "geneve"


class SandboxChassis:
    """A chassis. It starts in steps, so that several can start at once.

    :param number: distinguishes the chassis; from 1.
    :param schema: the schema file of Open vSwitch.
    """

    def __init__(self, daemons: Daemons, programs: Mapping[str, str], schema: str, number: int, place: Place) -> None:
        self._daemons = daemons
        self._programs = programs
        self._folder = f"{daemons.folder}/chassis{number}"
        os.mkdir(self._folder)
        self._server = SandboxServer(daemons, programs, self._folder, schema)
        self.name = place.name
        self._place = place
        self.openflow = f"{self._folder}/{_INTEGRATION}.mgmt"
        self.ip = f"198.18.{number >> 8}.{number & 255}"
        self.mac = f"0e:00:00:00:{number >> 8:02x}:{number & 255:02x}"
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
        with closing(self._server.client("Open_vSwitch")) as database:
            database.transact(self._configuration(southbound))
        self._control = f"{self._folder}/vswitchd.ctl"
        without_interfaces = ["--enable-dummy=system", "--disable-system"]  # none of the machine
        command = [self._programs["ovs-vswitchd"], *QUIET, *without_interfaces, f"--unixctl={self._control}"]
        self._switch = self._daemons.start(self._folder, [*command, self._server.remote])

    def _configuration(self, southbound: str) -> list[Row]:
        """Return the operations that fill the empty database of Open vSwitch."""
        rows = _Rows()
        self._add_workloads(rows)
        rows.bridge(_TUNNELS, [rows.socket(self.tunnels)], other_config=_map({"hwaddr": self.mac}))
        bridges = {name: f"br-{os.path.basename(path)}" for name, path in self.networks.items()}
        for name, bridge in bridges.items():
            rows.bridge(bridge, [rows.socket(self.networks[name])])
        rows.insert(
            "Open_vSwitch",
            next_cfg=1,
            external_ids=_map(self._settings(southbound, bridges)),
            other_config=_map({"vlan-limit": "0"}),  # a frame has the tags of a container and of its port
            bridges=["set", rows.bridges],
        )
        return rows.operations

    def _add_workloads(self, rows: _Rows) -> None:
        """Add the integration bridge, and a bridge that connects each of its ports to a VLAN of a socket."""
        workloads = []
        for name, (_path, vlan) in self.ports.items():
            workloads.append(
                rows.port(f"port{vlan}", _patch(f"host{vlan}"), {"external_ids": _map({"iface-id": name})})
            )
        rows.bridge(_INTEGRATION, workloads, fail_mode="secure", other_config=_map({"controller-queue-size": "512"}))

        tunnel: Row = {"vlan_mode": "dot1q-tunnel", "other_config": _map({"qinq-ethtype": "802.1q"})}
        ports = []
        vlans_by_socket = defaultdict[str, list[int]](list)
        for path, vlan in self.ports.values():
            ports.append(rows.port(f"host{vlan}", _patch(f"port{vlan}"), tag=vlan, **tunnel))
            vlans_by_socket[path].append(vlan)
        ports += [rows.socket(path, trunks=["set", vlans]) for path, vlans in vlans_by_socket.items()]
        # it learns no addresses
        rows.bridge("br-hosts", ports, flood_vlans=["set", [vlan for _path, vlan in self.ports.values()]])

    def _settings(self, southbound: str, bridges: Mapping[str, str]) -> dict[str, str]:
        """Return the settings of ovn-controller.

        :param bridges: by physical network.
        """
        settings = {
            **_SETTINGS,
            "system-id": self.name,
            "hostname": self._place.hostname,
            "ovn-remote": southbound,
            "ovn-encap-type": self._place.tunnel,
            "ovn-encap-ip": self.ip,
            "ovn-bridge-mappings": ",".join(f"{name}:{bridge}" for name, bridge in bridges.items()),
        }
        if self._place.has_router_macs:
            macs = [f"{name}:0e:03:{index:02x}{self.mac[8:]}" for index, name in enumerate(self.networks)]
            settings["ovn-chassis-mac-mappings"] = ",".join(macs)
        return settings

    def join(self, others: Iterable[SandboxChassis]) -> None:
        """Wait for the interfaces, start ovn-controller, and connect the tunnels to other chassis."""
        with (
            closing(self._daemons.connect(self._switch, self._control)) as control,
            closing(self._server.client("Open_vSwitch")) as database,
        ):
            wait_for_rows(database, Select("Open_vSwitch", (), ("cur_cfg",)), [{"cur_cfg": 1}])
            # Without the integration bridge, ovn-controller would only try again after a second.
            self._controller = self._daemons.start(
                self._folder, [self._programs["ovn-controller"], *QUIET, self._server.remote]
            )
            deadline = self._daemons.deadline
            control.call("netdev-dummy/ip4addr", [_TUNNELS, f"{self.ip}/15"], deadline)
            control.call("ovs/route/add", [f"{self.ip}/15", _TUNNELS], deadline)
            for other in others:
                control.call("tnl/neigh/set", [_TUNNELS, other.ip, other.mac], deadline)

    def knows(self, alive: Collection[str]) -> bool:
        """Return whether the tunnels' BFD sessions, by which gateways are chosen, are up to exactly these addresses."""
        with closing(self._server.client("Open_vSwitch")) as database:
            (tunnels,) = native_rows(database, _MONITORED)
        for tunnel in tunnels:
            is_up = tunnel["bfd_status"].get("state") == "up"
            if is_up != (tunnel["options"]["remote_ip"] in alive):
                return False
        return True

    def _call(self, command: str, *arguments: str) -> str:
        """Let ovs-vswitchd run a command, and return its output."""
        with closing(self._daemons.connect(self._switch, self._control)) as control:
            return str(control.call(command, list(arguments), self._daemons.deadline))

    def tracks_sctp(self) -> bool:
        """Return whether connection tracking in user space knows the ports of SCTP."""
        return parse_version(version_in(self._call("version"))) >= _SCTP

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
        """Return how many packets the userspace datapath has dropped since it recirculates at most eight times.

        The kernel has no such limit.
        """
        return int(self._call("coverage/read-counter", "datapath_drop_recirc_error"))

    @property
    def sockets(self) -> set[str]:
        """The sockets of all interfaces."""
        return {self.tunnels, *self.networks.values(), *(path for path, _vlan in self.ports.values())}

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
        internal = self.port(name, {"type": "internal"})
        self.bridges.append(self.insert("Bridge", name=name, ports=["set", [internal, *ports]], **columns))


def _patch(peer: str) -> Row:
    return {"type": "patch", "options": _map({"peer": peer})}


def _map(values: Mapping[str, str]) -> list[Any]:
    return ["map", [list(item) for item in values.items()]]
