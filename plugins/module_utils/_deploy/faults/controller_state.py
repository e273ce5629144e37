# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what the databases and the daemons of this host say about its chassis."""

from __future__ import annotations

import errno
import os
import re
import time
from collections.abc import Mapping
from contextlib import closing
from dataclasses import dataclass
from typing import Any, NamedTuple, Optional

from ..._base.errors import ConnectFailed, InvalidValue, Timeout, TlsFailed
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.connection import Tls
from ..._base.program.run import PATIENCE, Run
from ..._base.text import printable
from ..._ovn.mtu import limits
from ..ovs import liveness, tunnels
from ..ovs.controller_status import (
    LocalStatus,
    Registration,
    configured_encaps,
    integration_bridge,
    is_installed,
    local_status,
    read_registration,
    southbound_remotes,
)
from ..ovs.host import open_vswitch
from ..ovs.liveness import DaemonReply

# in the words of OpenSSL
_CERTIFICATE_ALERT = re.compile(r"\[SSL: \w*(?:CERTIFICATE|UNKNOWN_CA|DECRYPT_ERROR)\w*\] [^(;]*[^(; ]")


class BridgeFlows(NamedTuple):
    """The flows of the integration bridge.

    :param error: why they cannot be read.
    :param ports_without: the number of tunnels and workloads without a flow, if that is most of them.
    """

    total: int = 0
    error: str = ""
    ports_without: int = 0


class SouthboundAccess(NamedTuple):
    """The outcome of a new connection to the Southbound.

    :param registration: only if ovn-controller is connected too.
    :param refused: whether a certificate is the reason of the error.
    """

    registration: Optional[Registration] = None
    error: str = ""
    refused: bool = False


@dataclass(frozen=True)
class ControllerState:
    """The state of a chassis. A daemon that does not reply is part of it.

    :param vswitchd: the reply to `memory/show`.
    :param controller: the reply to `connection-status`.
    """

    local: LocalStatus
    ovsdb: DaemonReply
    vswitchd: DaemonReply
    controller: DaemonReply
    paused: bool
    flows: BridgeFlows
    southbound: SouthboundAccess

    @property
    def is_connected(self) -> bool:
        """Whether ovn-controller reports a connection to the Southbound."""
        return _is_connected(self.controller)

    @property
    def knows_interfaces(self) -> bool:
        """Whether the state of the interfaces is known: ovs-vswitchd writes it to the database."""
        return not self.vswitchd.fault and not self.ovsdb.fault

    @property
    def openflow_connections(self) -> int:
        """The number of OpenFlow connections of Open vSwitch."""
        return _number_after("ofconns:", self.vswitchd.text)


def read(run: Run, params: Mapping[str, Any], tls: Tls | None) -> ControllerState:
    """Ask the daemons of this host, and the Southbound."""
    ovsdb, local = _ask_ovsdb(params)
    vswitchd = liveness.control(run, "ovs-vswitchd", "memory/show")
    controller = liveness.control(run, "ovn-controller", "connection-status")
    paused = not controller.fault and liveness.control(run, "ovn-controller", "debug/status").text == "paused"
    flows = BridgeFlows() if vswitchd.fault else _read_flows(run, local)
    southbound = _try_southbound(local, controller, params["timeout"], tls)
    return ControllerState(local, ovsdb, vswitchd, controller, paused, flows, southbound)


def _is_connected(controller: DaemonReply) -> bool:
    return not controller.fault and controller.text == "connected"


def _number_after(label: str, output: str) -> int:
    """Return the number after a label in the output of a tool, or 0 if the label is missing."""
    match = re.search(rf"{re.escape(label)}(\d+)", output)
    return int(match[1]) if match else 0


def _ask_ovsdb(params: Mapping[str, Any]) -> tuple[DaemonReply, LocalStatus]:
    """Return whether the ovsdb-server of Open vSwitch replies, and what it contains."""
    local = LocalStatus()

    def question(seconds: int) -> DaemonReply:
        nonlocal local
        try:
            with open_vswitch({**params, "timeout": seconds}) as client:
                client.select(Select("Open_vSwitch", (), ("cur_cfg",)))  # all interfaces may take longer
                client.deadline = time.monotonic() + params["timeout"]
                local = local_status(client)
        except (ConnectFailed, Timeout) as e:
            if e.details == os.strerror(errno.EACCES):
                raise
            return DaemonReply(liveness.STOPPED, printable(e.problem))
        return DaemonReply("", "")

    reply = liveness.ask(f"{liveness.directory('ovsdb-server')}/ovsdb-server.pid", question)
    return reply, local


def _read_flows(run: Run, local: LocalStatus) -> BridgeFlows:
    """Count the flows, and the ports without one in table 0, where all packets begin."""
    bridge = integration_bridge(local.external_ids)
    code, aggregate, error = run(["ovs-ofctl", PATIENCE, "dump-aggregate", bridge])
    if code:
        return BridgeFlows(error=error.strip().rpartition("\n")[2] or "ovs-ofctl got no reply")
    total = _number_after("flow_count=", aggregate)
    ports = _ports_that_need_flows(local, bridge)
    if not total or not ports:
        return BridgeFlows(total)
    without_flows = _count_ports_without_flows(run, bridge, ports)
    if without_flows:
        time.sleep(1)  # so that ovn-controller can install the flows of new ports
        without_flows = _count_ports_without_flows(run, bridge, ports)
    return BridgeFlows(total, ports_without=without_flows)


def _ports_that_need_flows(local: LocalStatus, bridge: str) -> set[int]:
    """Return the OpenFlow ports of the tunnels and of the connected workloads."""
    ports = set()
    for interface in local.interfaces:
        is_usable = interface["bridge"] == bridge and (interface["ofport"] or 0) > 0
        if is_usable and (tunnels.peer(interface["port"]) or is_installed(interface)):
            ports.add(interface["ofport"])
    return ports


def _count_ports_without_flows(run: Run, bridge: str, ports: set[int]) -> int:
    """Return how many ports have no flow in table 0; 0 unless that is most of them."""
    code, flows, _error = run(["ovs-ofctl", PATIENCE, "--no-names", "--no-stats", "dump-flows", bridge, "table=0"])
    if code:
        return 0
    with_flows = {int(port) for port in re.findall(r"\bin_port=(\d+)\S* actions=(?!drop)", flows)}
    missing = len(ports - with_flows)
    return missing if 2 * missing > len(ports) else 0


def _try_southbound(local: LocalStatus, controller: DaemonReply, timeout: int, tls: Tls | None) -> SouthboundAccess:
    """Read the rows of this chassis. If ovn-controller is not connected, a short attempt shows the reason."""
    remotes = southbound_remotes(local.external_ids)
    if not remotes or controller.fault:
        return SouthboundAccess()
    is_connected = _is_connected(controller)
    seconds = min(timeout, 10 if is_connected else liveness.SHORT)
    try:
        with closing(Client("OVN_Southbound", remotes, tls, seconds, leader_only=False)) as client:
            registration = read_registration(client, local.external_ids)
    except InvalidValue:
        if is_connected:
            raise
        return SouthboundAccess()
    except (ConnectFailed, Timeout) as e:
        return _failed_access(e)
    return SouthboundAccess(registration if is_connected else None)


def _failed_access(error: ConnectFailed | Timeout) -> SouthboundAccess:
    alert = _CERTIFICATE_ALERT.search(error.message)
    if alert:
        return SouthboundAccess(error=alert[0], refused=True)
    has_bad_file = isinstance(error, TlsFailed) and not error.remote
    # The module has no option `remotes`: the addresses are those of ovn-remote.
    text = error.explanation if error.option == "remotes" else error.message
    return SouthboundAccess(error=text, refused=has_bad_file)


def mtu(run: Run, local: LocalStatus) -> dict[str, Any] | None:
    """Return the MTU of the underlay and of workloads; `None` if no interface has a tunnel address."""
    encaps = configured_encaps(local.external_ids)
    _code, addresses, _error = run(["ip", "-json", "address", "show"])
    types = [encap.type for encap in encaps]
    possible = limits(addresses, types, {encap.ip for encap in encaps}, tunnels.encrypted(local.interfaces))
    if possible is None:
        return None
    actual = {}
    for interface in local.workloads:
        # After a reboot, an internal interface is back on the host, with the default MTU.
        is_unused = interface["type"] == "internal" and interface["admin_state"] == "down" and interface["mac_in_use"]
        if interface["mtu"] and not is_unused:
            actual[interface["name"]] = interface["mtu"]
    return {
        **possible,
        "largest": max(actual.values(), default=None),
        "too_large": sorted(name for name, size in actual.items() if size > possible["workloads"]),
    }
