# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run all checks of a chassis, and make the result of controller_info."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from ..._base.program.run import Run
from ..._ovn.fault import Code, Fault
from ..ovs import finding, tunnels
from ..ovs.controller_status import LocalStatus, Registration, Row, is_installed, mappings
from . import (
    conntrack_limits,
    daemon_findings,
    ingress_filter,
    interface_findings,
    openflow_settings,
    port_moves,
    tunnel_findings,
    uplink_findings,
)
from .controller_state import ControllerState, mtu
from .openflow_settings import PhysicalFlows
from .tunnel_findings import Underlay
from .uplink_findings import UplinkService


class Needed(NamedTuple):
    """The logical ports, other chassis and physical networks that a packet needs on this chassis."""

    ports: Collection[str]
    peers: Collection[str]
    networks: Collection[str]


@dataclass
class Examination:
    """The outcome of all checks, and what they have read in addition to the state.

    :param checked: the names of what is fine.
    """

    state: ControllerState
    underlay: Underlay
    uplinks: UplinkService = field(default_factory=UplinkService)
    physical_flows: list[PhysicalFlows] = field(default_factory=list)
    faults: list[Fault] = field(default_factory=list)
    checked: list[str] = field(default_factory=list)

    def add(self, results: finding.Results) -> None:
        """Run a check."""
        for result in results:
            if isinstance(result, Fault):
                self.faults.append(result)
            elif result not in self.checked:
                self.checked.append(result)


def problems(state: ControllerState) -> list[str]:
    """Return the faults of the daemons and of the configuration as texts. This runs no program."""
    results = list(daemon_findings.check(state))
    if state.knows_interfaces:
        results += interface_findings.networks(state.local, needed=())
    return finding.problems(result for result in results if isinstance(result, Fault))


def examine(run: Run, state: ControllerState, needed: Needed, silent: Collection[str]) -> Examination:
    """Find all faults, the most fundamental first.

    :param silent: the chassis whose test packets did not arrive.
    """
    local = state.local
    examination = Examination(state, tunnel_findings.read_underlay(run, local))
    examination.add(daemon_findings.check(state))
    if not state.knows_interfaces:
        return examination

    examination.add(tunnel_findings.check(local, examination.underlay, needed.peers, silent))
    if not daemon_findings.receives_changes(state):  # a missing tunnel only follows from that
        examination.faults = [fault for fault in examination.faults if fault.code is not Code.NO_TUNNEL]
    examination.add(interface_findings.networks(local, needed.networks))
    examination.uplinks = uplink_findings.inspect(run)
    examination.add(uplink_findings.check(examination.uplinks, local, needed.networks))
    examination.add(interface_findings.workloads(local, needed.ports))
    examination.add(openflow_settings.blocked_ports(run, local))
    examination.physical_flows = openflow_settings.read_physical_flows(run, local)
    examination.add(openflow_settings.empty_bridges(examination.physical_flows))
    if daemon_findings.receives_changes(state):  # ovn-controller also logs the claims that the Southbound rejects
        examination.add(port_moves.check(_connected_ports(local)))
    examination.add(conntrack_limits.check(run, local))
    examination.add(ingress_filter.check(run))
    return examination


def _connected_ports(local: LocalStatus) -> dict[str, bool]:
    """Return the logical ports that have an interface here, and whether ovn-controller has connected one of them."""
    connected: dict[str, bool] = {}
    for interface in local.workloads:
        port = interface["external_ids"]["iface-id"]
        connected[port] = connected.get(port, False) or is_installed(interface)
    return connected


def describe_chassis(run: Run, examination: Examination, release: str) -> dict[str, Any]:
    """Return the result `chassis` of controller_info.

    :param release: the OVN release on this host.
    """
    state = examination.state
    local = state.local
    registration = state.southbound.registration or Registration(exists=False, hostname=None, encaps=[], rivals=[])
    peers = tunnels.by_peer(local.interfaces)
    uplinks = local.uplinks(*mappings(local.external_ids).values())
    connection = state.controller.text
    if state.controller.fault:
        connection = f"ovn-controller does not respond: {connection}"
    return {
        "external_ids": local.external_ids,
        "bridges": local.bridges,
        "release": release,
        "connection": connection,
        "controllers": state.openflow_connections,
        "flows": state.flows.total,
        "forwards": daemon_findings.forwards_packets(state),
        "missing_addresses": examination.underlay.missing_addresses,
        "registered": registration.exists,
        "hostname": registration.hostname,
        "wrong_hostname": daemon_findings.has_wrong_hostname(state),
        "encaps": [encap._asdict() for encap in sorted(registration.encaps)],
        "peers": len(peers),
        "bfd_peers": sorted(name for name, peer in peers.items() if peer.monitored),
        "bfd_down": sorted(name for name, peer in peers.items() if peer.is_bfd_down and not peer.has_failed),
        "encrypted": tunnels.encrypted(local.interfaces),
        "no_link": [interface["name"] for interface in uplinks if _has_no_link(interface)],
        "no_lacp": [interface["name"] for interface in uplinks if _has_no_lacp_partner(interface)],
        "forwarded": examination.uplinks.forwarded,
        "shadowed": examination.uplinks.shadowed,
        "uplinks_stopped": examination.uplinks.is_stopped,
        "cut_off": _cut_off_networks(local),
        "dropping": [flows.bridge for flows in examination.physical_flows if flows.has_dropped],
        "vlans": _limited_vlans(local),
        "vlan_devices": [device._asdict() for device in examination.uplinks.vlan_devices],
        "unclaimed": _unclaimed(local, registration.exists),
        "mtu": mtu(run, local),
    }


def _has_no_link(interface: Row) -> bool:
    return bool(interface["admin_state"] == "up" and interface["link_state"] == "down")


def _has_no_lacp_partner(interface: Row) -> bool:
    return bool(interface["lacp_current"] is False and interface["link_state"] == "up")


def _cut_off_networks(local: LocalStatus) -> list[str]:
    """Return the physical networks of which no interface has a link."""
    networks = []
    for network, bridge in mappings(local.external_ids).items():
        uplinks = local.uplinks(bridge)
        if uplinks and all(_has_no_link(interface) for interface in uplinks):
            networks.append(network)
    return networks


def _limited_vlans(local: LocalStatus) -> dict[str, list[int]]:
    """Return the VLANs of the physical networks whose interfaces do not transport all."""
    limited = {}
    for network, bridge in mappings(local.external_ids).items():
        vlans_of_uplinks = [interface["vlans"] for interface in local.uplinks(bridge)]
        if vlans_of_uplinks and None not in vlans_of_uplinks:
            limited[network] = sorted(set().union(*vlans_of_uplinks))
    return limited


def _unclaimed(local: LocalStatus, is_registered: bool) -> dict[str, str]:
    """Return the iface-id of each interface that ovn-controller has not connected, or cannot keep connected."""
    unclaimed = {}
    for interface in local.workloads:
        if not is_installed(interface) or not is_registered:
            unclaimed[interface["name"]] = interface["external_ids"]["iface-id"]
    return unclaimed
