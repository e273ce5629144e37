# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what the Southbound says about the ports of workloads: their settings, their pools, and the chassis that has
them.

The drivers write nothing there. Only ovn-controller binds a port, as soon as Open vSwitch has an interface for it.
"""

from __future__ import annotations

import contextlib
import os
import time
from collections.abc import Iterator, Sequence

from . import devices, programs
from .databases import TIMEOUT, Connection, Database, includes, open_vswitch, settings_of
from .port_settings import (
    TLS_OPTIONS,
    Port,
    Problem,
    Row,
    Value,
    Wanted,
    choose_addresses,
    plain,
    read_port,
    with_gateway,
)
from .resolver import split_remotes

RELEASE = 5  # seconds in which another chassis releases the port of a workload that it has stopped
SETTLED = 1.5  # seconds; a chassis that also has an interface for a port takes it back after 0.5


class Plan:
    """How a workload is connected. `subnets` has its addresses with their prefix lengths (ipnet) and gateways."""

    def __init__(self, port: str, mac: str, mtu: str, subnets: list[Row], found: Port) -> None:
        self.port = port
        self.mac = mac
        self.mtu = mtu
        self.subnets = subnets
        self.dns = found.dns
        self.domains = found.domains


class Process:
    """The process of ovn-controller."""

    def __init__(self, pid: int, user: int) -> None:
        self.pid = pid
        self.user = user


def connected_controller(seconds: float) -> Process | None:
    """ovn-controller, if it is connected to the Southbound. One that was killed has left its socket behind."""
    directory = os.environ.get("OVN_RUNDIR") or "/var/run/ovn"
    if not os.path.isdir(directory):
        return None
    for name in os.listdir(directory):
        if name.startswith("ovn-controller.") and name.endswith(".ctl"):
            with (
                contextlib.suppress(OSError),
                contextlib.closing(Connection(f"unix:{directory}/{name}", seconds)) as control,
            ):
                if str(control.call("connection-status", [], seconds)).strip() == "connected":
                    return Process(*control.peer())
    return None


def wait_connected(timeout: int = TIMEOUT) -> Process:
    """Wait until ovn-controller is connected to the Southbound."""
    deadline = time.monotonic() + timeout
    while not (controller := connected_controller(timeout)):
        if time.monotonic() > deadline:
            raise Problem(
                "ovn-controller is not connected to the Southbound; see /var/log/ovn/ovn-controller.log", "controller"
            )
        time.sleep(0.5)  # ovn-controller does not announce it
    return controller


def tls_files(controller: Process) -> list[str]:
    """The private key, the certificate and the CA of ovn-controller.

    Other users than root could run another program in its place.
    """
    pid = controller.pid
    if controller.user or not pid:
        pid = int(programs.run("systemctl", "show", "--property=MainPID", "--value", "ovn-controller"))
    with contextlib.suppress(FileNotFoundError, KeyError), open(f"/proc/{pid}/cmdline", encoding="utf-8") as command:
        given = {}
        for word in command.read().split("\0"):
            for option in TLS_OPTIONS:
                if word.startswith(option):
                    given[option] = word.removeprefix(option)
        return [given[option] for option in TLS_OPTIONS]
    raise Problem(
        "the service ovn-controller is not running with a certificate; run northbound.ovn.deploy", "controller"
    )


def southbound_of(remote: str, controller: Process) -> Database:
    """The Southbound at the remotes of ovn-controller, which can also name the ID of the cluster."""
    remotes, _cluster_ids = split_remotes(remote)
    if not remotes or not all(word.startswith(("ssl:", "tcp:", "unix:")) for word in remotes):
        raise Problem(f"external_ids:ovn-remote of Open vSwitch is not a server: {remote!r}")
    return Database(
        "OVN_Southbound",
        remotes,
        tls_files(controller) if any(word.startswith("ssl:") for word in remotes) else (),
        TIMEOUT,
    )


class Chassis:
    """This host, with its two databases."""

    def __init__(self, switch: Database, controller: Process) -> None:
        self.switch = switch
        self.settings = settings_of(switch)
        self.names = {self.settings[key] for key in ("system-id", "hostname") if key in self.settings}
        self.southbound = southbound_of(self.settings.get("ovn-remote", ""), controller)

    def plan(self, port: str, wanted: Wanted) -> Plan:
        """Read how the workload of a port is connected."""
        found = read_port(self._bindings, port)
        mac, ips = choose_addresses(found.entries, wanted)
        subnets = [with_gateway(ip, wanted, found) for ip in ips]
        mtu = wanted.mtu or found.mtu
        if not mtu:
            tunnel_ips = self.settings.get("ovn-encap-ip", "").replace(" ", "").split(",")
            mtu = str(devices.largest_mtu(tunnel_ips))
        return Plan(port, mac or f"02:{os.urandom(5).hex(':')}", mtu, subnets, found)

    def _bindings(self, condition: Sequence[Value], *columns: str) -> list[Row]:
        """Read ports. Those of a whole switch are only read to find its routers, so this leaves out its workloads."""
        where = [condition]
        if condition[0] == "datapath":
            where.append(["type", "!=", ""])
        return self.southbound.select("Port_Binding", where, *columns)

    def pool_ports(self, pool: str) -> list[str]:
        """The ports of a pool that only this chassis may bind."""
        ports = []
        for name in self.names:
            where = [includes("external_ids", {"pool": pool}), includes("options", {"requested-chassis": name})]
            ports += [row["logical_port"] for row in self.southbound.select("Port_Binding", where, "logical_port")]
        return ports

    def is_in_pool(self, port: str, pool: str) -> bool:
        """Whether a port is still in its pool, in a state of the Southbound in which a chassis has the port.

        See the module port_pool.
        """
        this = ["logical_port", "==", port]
        bound = self.southbound.wait("Port_Binding", [this, ["chassis", "!=", ["set", []]]], RELEASE)
        return bound and bool(
            self.southbound.select("Port_Binding", [this, includes("external_ids", {"pool": pool})], "_uuid")
        )

    def is_requested(self, port: str) -> bool:
        """Whether requested-chassis gives a port to this chassis, also if another one has it.

        Refuse a port that it gives to others.
        """
        for row in self.southbound.select("Port_Binding", [["logical_port", "==", port]], "options"):
            if permitted := row["options"].get("requested-chassis"):
                if not self.names.intersection(permitted.split(",")):
                    raise Problem(f"requested-chassis of the port {port} only permits {permitted}", "chassis")
                return True
        return False


@contextlib.contextmanager
def connected() -> Iterator[Chassis]:
    """This host, as soon as ovn-controller is connected to the Southbound."""
    controller = wait_connected()
    with open_vswitch() as switch:
        chassis = Chassis(switch, controller)
        with contextlib.closing(chassis.southbound):
            yield chassis


class Contest:
    """Decides which chassis gets a port without requested-chassis.

    Two that have an interface for it would take it from each other for ever.

    Each driver watches the binding from before it adds its interface. The first chassis in it keeps the port, and the
    others give way. A server can merge changes, so two drivers can each see their own chassis first. A driver that has
    seen another one thus only succeeds when the port stays with its own.
    """

    def __init__(self, chassis: Chassis, port: str) -> None:
        self._chassis = chassis
        self._port = port
        self._watched: Connection | None = None
        self._holders: list[str] = []  # since the port was last free
        self._since = 0.0  # of the last holder
        self._rival = ""
        self._certain = True  # that no other chassis has had the port

    def wait_free(self) -> None:
        """Refuse a port that another chassis has."""
        deadline = time.monotonic() + RELEASE
        self._read(0)
        while self._holders and not self._is_ours(-1):
            if time.monotonic() > deadline:
                raise self._lost()
            self._read(0.5)
        self._holders = self._holders[-1:]
        self._rival = ""
        self._certain = True

    def wait_bound(self) -> bool:
        """Wait until a chassis has the port, and return whether one does. Give way if it is another one."""
        deadline = time.monotonic() + TIMEOUT
        while not self._holders and time.monotonic() < deadline:
            self._read(1)
        if self._holders and not self._is_ours(0):
            raise self._lost()
        return bool(self._holders)

    def wait_won(self) -> None:
        """Wait until the other chassis have given way."""
        deadline = time.monotonic() + 2 * RELEASE
        self._read(0)
        while not (
            self.wait_bound() and self._is_ours(-1) and (self._certain or time.monotonic() > self._since + SETTLED)
        ):
            if time.monotonic() > deadline:
                raise self._lost()
            self._read(0.25)

    def _is_ours(self, index: int) -> bool:
        return self._holders[index] in self._chassis.names

    def _lost(self) -> Problem:
        if not self._rival:
            return Problem(
                (
                    f"the Southbound does not show that this chassis has the port {self._port}; "
                    "see /var/log/ovn/ovn-controller.log"
                ),
                "controller",
            )
        return Problem(
            (
                f"the port {self._port} is in use on the chassis {self._rival}; stop its workload first, "
                "or set requested-chassis"
            ),
            "used",
        )

    def _read(self, seconds: float) -> None:
        """Wait for a change of the binding, at most for this time, and read all changes."""
        southbound = self._chassis.southbound
        if seconds and self._watched and not self._watched.updates:
            with contextlib.suppress(OSError):
                self._watched.receive(seconds)
        southbound.call("echo", [])  # a server sends its changes before each answer
        self._note_updates()
        if southbound.connection is not self._watched:
            self._certain = self._certain and not self._watched  # changes between two connections are lost
            request = {"Port_Binding": [{"columns": ["chassis"], "where": [["logical_port", "==", self._port]]}]}
            current = southbound.call("monitor_cond", [southbound.name, None, request])
            self._watched = southbound.connection
            self._note(current)
            self._note_updates()

    def _note_updates(self) -> None:
        while self._watched and self._watched.updates:
            self._note(self._watched.updates.pop(0))

    def _note(self, update: Row) -> None:
        for change in update.get("Port_Binding", {}).values():
            (row,) = change.values()
            uuid = plain((row or {}).get("chassis"))
            found = (
                self._chassis.southbound.select("Chassis", [["_uuid", "==", ["uuid", uuid]]], "name") if uuid else []
            )
            self._holders = [*self._holders, found[0]["name"]] if found else []
            self._since = time.monotonic()
            if found and not self._is_ours(-1):
                self._rival = self._holders[-1]
                self._certain = False
