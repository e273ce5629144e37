# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Complete the options of the module vif from the name of a logical switch port."""

from __future__ import annotations

import hashlib
import ipaddress
import re
import shutil
from collections.abc import Mapping, Sequence
from contextlib import closing, suppress
from typing import Any, Optional

from ..._base.errors import InvalidValue, NotFound, TaskError
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.connection import Tls
from ..._base.ovsdb.poll import poll
from ..._base.program.run import Run
from ..._base.untrusted_files import read_process
from ..._ovn import mtu
from ..faults import controller_state
from ..ovs.controller_status import LocalStatus, southbound_remotes
from .link import Device
from .port_settings import TLS_OPTIONS, Port, Problem, Row, Wanted, choose_addresses, plain, read_port, with_gateway

_NAME = re.compile(r"[a-zA-Z0-9][a-zA-Z0-9_.-]*")  # suits an interface and a namespace


def with_names(params: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options with the names that follow from `port`, which need no database."""
    port = params["port"]
    if port is None:
        return dict(params)
    if not port:
        raise InvalidValue(
            "empty", option="port", remedy="set it to the name of the logical switch port", object="port"
        )
    if params["iface_id"] not in (None, port):
        raise InvalidValue(
            f"{params['iface_id']} differs from port ({port})",
            option="iface_id",
            remedy="set only one of them",
            object="iface_id",
        )
    short = "vif" + hashlib.sha256(port.encode()).hexdigest()[:12]
    name = port if _NAME.fullmatch(port) else short
    names = {
        "iface_id": port,
        "name": name if len(name) <= 15 else short,
        "netns": name if params["type"] == "internal" else None,
    }
    return {**params, **{option: value for option, value in names.items() if params[option] is None}}


def southbound(run: Run, status: LocalStatus, port: str, tls: Optional[Tls], timeout: float) -> Client:
    """Return a client of the Southbound of this chassis. Without `tls`, it uses the files of ovn-controller."""
    remotes = southbound_remotes(status.external_ids)
    if not remotes:
        raise InvalidValue(
            "this host has no Southbound (external_ids:ovn-remote); deploy it as a chassis first",
            option="port",
            object=port,
        )
    if not tls and any(remote.startswith("ssl:") for remote in remotes):
        tls = _tls_of_controller(run)
    return Client("OVN_Southbound", remotes, tls, timeout, leader_only=False)


def find_port(run: Run, status: LocalStatus, name: str, tls: Optional[Tls], timeout: float, wait: bool) -> Port:
    """Read a port in the Southbound of this chassis. Without an MTU of its own, it has that of the tunnels.

    :param wait: whether to wait for the port, which ovn-northd may not have written yet.
    :raises NotFound: the port does not exist.
    """
    found: list[Port] = []
    missing = NotFound(
        f"the Southbound has no switch port for workloads named {name}",
        option="port",
        remedy="add it to workloads of its network and apply that first, or check the spelling",
        object=name,
    )
    with closing(southbound(run, status, name, tls, timeout)) as client:

        def bindings(where: Sequence[Any], *columns: str) -> list[Row]:
            rows = client.select(Select("Port_Binding", (tuple(where),), columns))[0]
            return [{column: plain(value) for column, value in row.items()} for row in rows]

        def exists() -> bool:
            try:
                found.append(read_port(bindings, name))
            except Problem as problem:
                if problem.about != "port":
                    raise InvalidValue(str(problem), option="port", object=name) from problem
            return bool(found)

        if not exists():  # outside of the wait, which would report a silent server as a missing port
            if not wait:
                raise missing
            poll(client, exists, lambda: missing)
    found[0].mtu = found[0].mtu or str(_tunnel_mtu(run, status))
    return found[0]


def _tls_of_controller(run: Run) -> Tls:
    """Return the files on the command line of ovn-controller.

    Its pidfile is not used, since the user of the daemons can write it.
    """
    words: list[str] = []
    if shutil.which("systemctl"):
        with suppress(OSError, ValueError):
            words = read_process(
                int(run(["systemctl", "show", "--property=MainPID", "--value", "ovn-controller"])[1])
            ).argv
    files = [
        next((word.removeprefix(option) for word in words if word.startswith(option)), "") for option in TLS_OPTIONS
    ]
    if not all(files):
        raise TaskError(
            "the service ovn-controller is not running with a certificate",
            option="port",
            remedy="start it, or set private_key, certificate and ca_cert",
        )
    return Tls(*files)


def _tunnel_mtu(run: Run, status: LocalStatus) -> int:
    """Return the MTU that fits into the tunnels, and at most that of an ordinary network, which other workloads of the
    switch can have.
    """
    limits = controller_state.mtu(run, status)
    return min(mtu.ETHERNET, limits["workloads"]) if limits else mtu.ETHERNET - mtu.OVERHEAD["geneve"]


def complete(given: Device, port: Port, name: str) -> Device:
    """Return the desired device with the settings of its port, where the task has none."""
    try:
        mac, ips = ("", ()) if given.mac and given.addresses is not None else choose_addresses(port.entries, Wanted())
    except Problem as problem:
        raise InvalidValue(f"{name}: {problem}, or set mac and addresses", option="port", object=name) from problem
    addresses = given.addresses
    gateways = given.gateways
    if given.up:  # a device that is down has no routes, and loses its IPv6 addresses
        if addresses is None and ips:
            addresses = tuple(_subnet(ip, port, name, internal=True, remedy="addresses")["ipnet"] for ip in ips)
        if gateways is None and addresses is not None and given.netns:  # the host keeps its own default routes
            gateways = _gateways(addresses, port, name)
    return Device(given.netns, given.mac or mac or None, given.mtu or int(port.mtu), given.up, addresses, gateways)


def _gateways(addresses: Sequence[str], port: Port, name: str) -> tuple[str, ...]:
    """Return the gateway of the first address of each IP version that has one."""
    networks = [
        *(ipaddress.ip_network(subnet) for subnet, _gateway in port.subnets),
        *(router.network for router in port.routers),
    ]
    by_version: dict[int, str] = {}
    for address in addresses:
        ip = ipaddress.ip_interface(address).ip
        if ip.version not in by_version and any(ip in network for network in networks):
            gateway = _subnet(str(ip), port, name, internal=False, remedy="gateways")["gateway"]
            if gateway:
                by_version[ip.version] = gateway
    return tuple(by_version.values())


def _subnet(ip: str, port: Port, name: str, internal: bool, remedy: str) -> Row:
    try:
        return with_gateway(ip, Wanted(internal=internal), port)
    except Problem as problem:
        raise InvalidValue(f"{name}: {problem}", option="port", remedy=f"set {remedy}", object=name) from problem
