# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect workloads to logical switch ports, for the drivers of container platforms beside this file. It runs as root.

The Southbound contains the addresses of a port and of the router that is its gateway, so the Northbound decides about
them. The external_ids of the interface in Open vSwitch name its owner, so a driver needs no records of its own.
"""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import ipaddress
import os
import re
import time
from collections.abc import Iterator, Mapping, Sequence

from .. import devices
from ..chassis import Chassis, Contest, Plan
from ..databases import TIMEOUT, Database, includes, open_vswitch, shuffled
from ..port_settings import Problem, Row

LOCK = "/run/ovn-workload-{}.lock"
DEVICE = re.compile("pod[0-9a-f]{11}")  # the names of device_of
RESERVED = (
    "reserved_until"  # in external_ids: the uptime until which a platform can fetch the workload's end of the veth pair
)


class Inside:
    """The network namespace of a workload, with the name of its interface and its routes."""

    def __init__(self, netns: str, name: str, routes: Sequence[Row]) -> None:
        self.netns = netns
        self.name = name
        self.routes = routes


def networks_of(gateways: Sequence[str]) -> list[tuple[str, str | None]]:
    """The networks of gateways, which have a prefix length, such as 10.1.0.1/24."""
    try:
        found = [ipaddress.ip_interface(gateway) for gateway in gateways if gateway.index("/")]
    except (ValueError, AttributeError):
        raise Problem(
            f"{' '.join(map(str, gateways))}: must be an address with its prefix length, such as 10.1.0.1/24", "setting"
        ) from None
    return [(str(gateway.network), str(gateway.ip)) for gateway in found]


def default_routes(subnets: Sequence[Row]) -> list[Row]:
    """The routes through the gateways of a workload to everything else."""
    return [
        {"destination": "::/0" if ":" in subnet["gateway"] else "0.0.0.0/0", "gateway": subnet["gateway"]}
        for subnet in subnets
        if subnet["gateway"]
    ]


def device_of(port: str) -> str:
    """The name of the host's end of the veth pair, which is the same each time the workload starts."""
    return "pod" + hashlib.sha256(port.encode()).hexdigest()[:11]


def peer_of(port: str) -> str:
    """The name of the workload's end, until it is renamed."""
    return f"{device_of(port)}p"


def find(switch: Database, ids: Mapping[str, str]) -> list[Row]:
    """The interfaces of Open vSwitch that have these external_ids."""
    return switch.select("Interface", [includes("external_ids", ids)], "name", "external_ids")


def interfaces(ids: Mapping[str, str]) -> list[Row]:
    """The same, over a connection of its own."""
    with open_vswitch() as switch:
        return find(switch, ids)


@contextlib.contextmanager
def locked(device: str, seconds: float = TIMEOUT) -> Iterator[int]:
    """Let one driver at a time change the interface of a port, and yield the descriptor of the lock file.

    Only root can open it.

    The file is not empty while a driver creates the interface. So it only remains if that driver is killed, and then
    tells the next one.
    """
    path = LOCK.format(device)
    deadline = time.monotonic() + seconds
    while True:
        lock = os.open(path, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600)
        try:
            if try_lock(lock):
                try:
                    yield lock
                finally:
                    if not os.fstat(lock).st_size:
                        os.unlink(path)
                return
        finally:
            os.close(lock)
        if time.monotonic() >= deadline:
            raise Problem(
                (
                    f"another process is changing the interface {device}, and holds {path}; try again, "
                    "or stop that process"
                ),
                "used",
            )
        time.sleep(0.05)  # flock has no time limit


def try_lock(lock: int) -> bool:
    """Lock a file, unless another process holds it, or has removed it meanwhile."""
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return os.fstat(lock).st_nlink > 0


def delete(switch: Database, device: str, lock: int) -> None:
    """Remove an interface from its bridge, and the veth pair.

    It waits for ovs-vswitchd, which would take a new device of this name for the old one.
    """
    for row in switch.select("Port", [["name", "==", device]], "_uuid"):
        port = ["uuid", row["_uuid"]]
        results = switch.transact(
            {
                "op": "mutate",
                "table": "Bridge",
                "where": [["ports", "includes", port]],
                "mutations": [["ports", "delete", port]],
            },
            {"op": "mutate", "table": "Open_vSwitch", "where": [], "mutations": [["next_cfg", "+=", 1]]},
            {"op": "select", "table": "Open_vSwitch", "where": [], "columns": ["next_cfg"]},
        )
        if not switch.wait("Open_vSwitch", [["cur_cfg", ">=", results[2]["rows"][0]["next_cfg"]]]):
            raise Problem(f"ovs-vswitchd did not remove the interface {device}; check that it is running", "controller")
    devices.delete_pair(device)
    os.ftruncate(lock, 0)


def disconnect(owner: Mapping[str, str]) -> None:
    """Remove the interfaces of a workload, which can have another name than at its start."""
    with open_vswitch() as switch:
        for interface in find(switch, owner):
            device = interface["name"]
            if not DEVICE.fullmatch(device):
                continue
            with locked(device) as lock:
                if device in (row["name"] for row in find(switch, owner)):  # a successor may have replaced it
                    delete(switch, device, lock)


class Reservation:
    """A port that no other workload of this host has, or can get meanwhile.

    `owner` identifies the interface that a new one replaces.
    """

    def __init__(self, chassis: Chassis, port: str, owner: Mapping[str, str], lock: int) -> None:
        self.chassis = chassis
        self.port = port
        self.device = device_of(port)
        self._owner = owner
        self._lock = lock
        for row in find(chassis.switch, {"iface-id": port}):
            if devices.exists(row["name"]):
                self._refuse_if_used(row["name"], row["external_ids"])

    def _refuse_if_used(self, name: str, ids: Mapping[str, str]) -> None:
        """Refuse the port, unless its interface is the owner's own, or a leftover: its driver was killed, or no
        workload has its other end.
        """
        remedy = "stop its workload first"
        if name == self.device:
            if self._owner.items() <= ids.items() or os.fstat(self._lock).st_size:
                return
            if devices.exists(peer_of(self.port)):
                left = int(ids.get(RESERVED, 0)) - int(time.monotonic())
                if left <= 0:
                    return
                remedy = f"its workload is starting; otherwise, try again in {left} seconds"
        raise Problem(f"the port {self.port} is in use by the interface {name}; {remedy}", "used")

    def connect(self, made: Plan, notes: Mapping[str, str], inside: Inside | None = None) -> None:
        """Create the interface of the workload, and wait until it works. `notes` are further external_ids.

        Without `inside`, the platform must move the other end of the veth pair itself.
        """
        switch = self.chassis.switch
        contest = None if self.chassis.is_requested(self.port) else Contest(self.chassis, self.port)
        if contest:
            contest.wait_free()
        delete(switch, self.device, self._lock)
        if find(switch, self._owner):  # it had another port
            disconnect(self._owner)
        os.ftruncate(self._lock, 1)
        try:
            this = ["_uuid", "==", self._create(made, {"iface-id": self.port, **self._owner, **notes}, inside)]
            bound = not contest or contest.wait_bound()
            if not bound or not switch.wait("Interface", [this, includes("external_ids", {"ovn-installed": "true"})]):
                raise Problem(
                    f"ovn-controller did not install the flows of the port {self.port}; "
                    "see /var/log/ovn/ovn-controller.log"
                )
            if contest:
                contest.wait_won()
            if not inside:
                keys = ["map", [[RESERVED, str(int(time.monotonic()) + TIMEOUT)]]]
                switch.transact(
                    {
                        "op": "mutate",
                        "table": "Interface",
                        "where": [this],
                        "mutations": [["external_ids", "insert", keys]],
                    }
                )
        except BaseException:
            with contextlib.suppress(Problem):  # the next driver removes the rest
                delete(switch, self.device, self._lock)
            raise
        os.ftruncate(self._lock, 0)

    def _create(self, made: Plan, ids: Mapping[str, str], inside: Inside | None) -> list[str]:
        """Create the devices, and return the uuid of the interface.

        It comes last, so that ovn-controller binds no port for a workload that cannot use it.
        """
        switch = self.chassis.switch
        name = self.chassis.settings["ovn-bridge"]
        bridges = switch.select("Bridge", [["name", "==", name]], "datapath_type")
        if not bridges:
            raise Problem(f"Open vSwitch has no bridge {name}; see /var/log/ovn/ovn-controller.log", "controller")
        devices.add_pair(
            self.device, peer_of(self.port), made.mac, made.mtu, userspace=bridges[0]["datapath_type"] == "netdev"
        )
        if inside:
            devices.move(peer_of(self.port), inside.netns, inside.name, made.subnets, inside.routes)
        results = switch.transact(
            {
                "op": "insert",
                "table": "Interface",
                "row": {"name": self.device, "external_ids": ["map", [*ids.items()]]},
                "uuid-name": "interface",
            },
            {
                "op": "insert",
                "table": "Port",
                "row": {"name": self.device, "interfaces": ["named-uuid", "interface"]},
                "uuid-name": "port",
            },
            {
                "op": "mutate",
                "table": "Bridge",
                "where": [["name", "==", name]],
                "mutations": [["ports", "insert", ["named-uuid", "port"]]],
            },
        )
        return list(results[0]["uuid"])


@contextlib.contextmanager
def reserved(chassis: Chassis, port: str, owner: Mapping[str, str], seconds: float = TIMEOUT) -> Iterator[Reservation]:
    """Reserve a port, or refuse it if another workload of this host has it.

    `seconds` limits the wait for other drivers.
    """
    with locked(device_of(port), seconds) as lock:
        yield Reservation(chassis, port, owner, lock)


def candidates(chassis: Chassis, pool: str) -> Iterator[str]:
    """The ports of a pool on this host, first those without a device. The others can be leftovers."""
    ports = shuffled(chassis.pool_ports(pool))
    others = []
    if not ports:
        raise Problem(f"the pool {pool} has no port whose requested-chassis is this host; create some", "pool")
    for port in ports:
        if devices.exists(device_of(port)):
            others.append(port)
        else:
            yield port
    yield from others
