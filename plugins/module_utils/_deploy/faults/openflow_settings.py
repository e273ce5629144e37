# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find OpenFlow settings that stop packets, and that the Open vSwitch database does not show."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple, Optional

from ..._base.program.run import PATIENCE, Run
from ..._ovn.command import on_host
from ..._ovn.fault import Code, Fault, Stops
from ..ovs.controller_status import LocalStatus, Row, integration_bridge, mappings

_BLOCKED = re.compile(r"^ (\d+)\(.*\n +config: +.*\b(NO_FWD|NO_RECV)\b", re.MULTILINE)
_HAS_DROPPED = re.compile(r"n_packets=[1-9].* actions=drop$", re.MULTILINE)


def blocked_ports(run: Run, local: LocalStatus) -> Iterator[Fault]:
    """Yield the interfaces that `ovs-ofctl mod-port` has blocked."""
    networks = {bridge: network for network, bridge in mappings(local.external_ids).items()}
    bridges = {integration_bridge(local.external_ids), *networks}
    for bridge in sorted(bridges.intersection(local.bridges)):
        ports = run(["ovs-ofctl", PATIENCE, "dump-ports-desc", bridge])[1]
        flags = dict(_BLOCKED.findall(ports))
        for interface in local.interfaces:
            flag = flags.get(str(interface["ofport"]))
            if flag and interface["bridge"] == bridge:
                yield _blocked(interface, flag, networks.get(bridge))


def _blocked(interface: Row, flag: str, network: Optional[str]) -> Fault:
    bridge = interface["bridge"]
    if flag == "NO_FWD":
        text = f"{bridge} sends nothing to {interface['name']}."
        setting = "forward"
    else:
        text = f"{bridge} accepts nothing from {interface['name']}."
        setting = "receive"
    seen = f"Its OpenFlow port has the flag {flag}."
    remedy = "Clear the flag."
    command = on_host("ovs-ofctl", "mod-port", bridge, str(interface["ofport"]), setting)
    port = interface["external_ids"].get("iface-id")
    return Fault(
        Code.PORT_BLOCKED, text, seen, remedy, stops=Stops.SOME, port=port, network=network, commands=(command,)
    )


class PhysicalFlows(NamedTuple):
    """The flows in the bridge of a physical network. OVN installs none there.

    :param has_dropped: whether one of them has dropped packets.
    """

    network: str
    bridge: str
    is_empty: bool
    has_dropped: bool


def read_physical_flows(run: Run, local: LocalStatus) -> list[PhysicalFlows]:
    """Read the flows of the existing bridges of physical networks."""
    bridges = []
    for network, bridge in mappings(local.external_ids).items():
        if bridge in local.bridges:
            code, flows, _error = run(["ovs-ofctl", PATIENCE, "dump-flows", bridge])
            is_empty = code == 0 and " actions=" not in flows
            bridges.append(PhysicalFlows(network, bridge, is_empty, has_dropped=bool(_HAS_DROPPED.search(flows))))
    return bridges


def empty_bridges(bridges: Iterable[PhysicalFlows]) -> Iterator[Fault]:
    """Yield the bridges of physical networks without a flow."""
    for flows in bridges:
        if flows.is_empty:
            text = f"Bridge {flows.bridge} has no flows, so it drops all packets."
            seen = f'It connects the physical network "{flows.network}".'
            remedy = "Let it work as a switch again."
            command = on_host("ovs-ofctl", "add-flow", flows.bridge, "priority=0,actions=NORMAL")
            yield Fault(Code.NO_FLOWS, text, seen, remedy, stops=Stops.SOME, network=flows.network, commands=(command,))
