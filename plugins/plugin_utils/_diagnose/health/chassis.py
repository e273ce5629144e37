# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report the faults that chassis find themselves, and the MTU of workloads."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few, printable
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.daemon_findings import lacks_southbound
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import on_host, playbook
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault, Stops, Trait

from .host_results import ChassisMtu, ChassisState
from .report import About, HealthReport, Severity
from .site import CheckedSite

# All other faults are about the chassis.
_ABOUT = {
    Code.DAEMON_DOWN: About.DAEMONS,
    Code.DAEMON_PAUSED: About.DAEMONS,
    Code.DAEMON_DISCONNECTED: About.DAEMONS,
    Code.NO_LINK: About.INTERFACES,
    Code.TUNNEL_ADDRESS: About.TUNNELS,
    Code.PORT_MOVES: About.PORTS,
}


class _Gateways(NamedTuple):
    """The gateway ports of the site.

    :param active: those that each host carries at the moment.
    :param with_standby: those that another host can take over.
    """

    active: dict[str, list[str]]
    with_standby: set[str]


def _gateways(site: CheckedSite) -> _Gateways:
    gateways = _Gateways({}, set())
    if site.registry.value is None:
        return gateways
    for chassis in site.registry.value.chassis:
        gateways.with_standby.update(gateway.port for gateway in chassis.gateways if not gateway.active)
        host = site.inventory.host_of_chassis.get(chassis.name)
        if host:
            gateways.active[host] = [gateway.port for gateway in chassis.gateways if gateway.active]
    return gateways


def check_identities(report: HealthReport, site: CheckedSite) -> None:
    """Report hosts that use the same chassis name or tunnel address."""
    for key, shared_values in (("system-id", site.shared_system_ids), ("ovn-encap-ip", site.shared_encap_ips)):
        for shared in shared_values:
            text = f"{few(shared.owners)} have the same {key}, {shared.value}, so the Southbound has only one of them."
            remedy = "Give each host its own."
            report.problem("chassis_identity_shared", About.CHASSIS, text, remedy=remedy)


def check_faults_of_each_chassis(report: HealthReport, site: CheckedSite) -> None:
    """Report what controller_info has found. Tunnels that are down are left to `tunnels.check_bfd`."""
    gateways = _gateways(site)
    moving_ports = set()  # both chassis find a port that moves, and one report is enough
    unchecked: dict[str, list[str]] = {}  # the hosts, by the message of a check that has failed
    for host, chassis in site.chassis.ok.items():
        for fault in chassis.faults:
            if fault.code.has(Trait.NOT_CHECKED):
                unchecked.setdefault(fault.message, []).append(host)
                continue
            if fault.code is Code.TUNNEL_DOWN or fault.port in moving_ports or _is_consequence(site, host, fault):
                continue
            if fault.code is Code.PORT_MOVES:
                moving_ports.add(fault.port)
            _report_fault(report, host, fault, gateways)
        _check_uplinks(report, host, chassis)
    for message, hosts in unchecked.items():
        report.unknown.append(printable(f"{few(hosts)}: {message}"))


def _is_consequence(site: CheckedSite, host: str, fault: Fault) -> bool:
    """Return whether a fault only follows from one that an earlier step has reported."""
    if lacks_southbound(fault):
        return host in site.untrusted_hosts or site.all_central_hosts_untrusted or not site.southbound_works
    return fault.code is Code.CHASSIS_NOT_REGISTERED and host in site.hosts_with_same_identity


def _report_fault(report: HealthReport, host: str, fault: Fault, gateways: _Gateways) -> None:
    severity = Severity.PROBLEM
    if fault.network and fault.code in (Code.NO_LINK, Code.UPLINK_DOWN):
        carried = gateways.active.get(host, [])
        if fault.code is Code.NO_LINK and not carried:
            severity = Severity.WARNING
        can_move = not gateways.with_standby.isdisjoint(carried)
        if can_move and not fault.commands:  # OVN does not notice that the gateway is cut off
            remedy = f"{fault.remedy.removesuffix('.')}. Until then, move its gateways."
            fault = replace(fault, remedy=remedy, commands=(playbook("drain_chassis", *extra_vars(ovn_host=host)),))
    report.fault(severity, _ABOUT.get(fault.code, About.CHASSIS), fault, host, cause=fault.stops is Stops.PACKETS)


def _check_uplinks(report: HealthReport, host: str, chassis: ChassisState) -> None:
    """Report what does not stop a physical network yet, or may be intended."""
    for bridge in chassis.dropping:
        text = f"A flow of {bridge} has dropped packets."
        remedy = f"Check whether this is intended: ovs-ofctl dump-flows {bridge}"
        report.warning("flow_drops_packets", About.INTERFACES, text, host, remedy=remedy)
    if chassis.forwards and not chassis.cut_off:
        for interface in chassis.no_link:
            report.warning(
                "no_link",
                About.INTERFACES,
                f"{interface} has no link.",
                host,
                remedy="Check its cable and the switch port.",
            )
    for interface in chassis.no_lacp:
        text = f"{interface} gets no LACP replies."
        remedy = "Configure LACP on its switch port, or set bond: active-backup."
        report.warning("lacp_silent", About.INTERFACES, text, host, remedy=remedy)
    for port in chassis.shadowed:
        text = f"A program or NAT rule has {port}, but host.forward leads it to OVN."
        remedy = "Give one of them another port."
        report.problem("forwarded_port_taken", About.INTERFACES, text, host, remedy=remedy)
    if chassis.uplinks_stopped:
        text = "ovn-uplinks is not running, so a reload of the firewall or the network can take the uplinks down."
        remedy = "Start it."
        report.problem(
            "uplink_service_stopped",
            About.DAEMONS,
            text,
            host,
            remedy=remedy,
            commands=[on_host("systemctl", "start", "ovn-uplinks")],
        )


def check_forwarded_ports(report: HealthReport, site: CheckedSite) -> None:
    """Name the hosts whose forwarded ports lead to no router.

    A network through the host reaches only the routers that have their gateway there.
    """
    active = _gateways(site).active
    gateway_hosts = {host: chassis for host, chassis in site.chassis.ok.items() if active.get(host)}
    for host, chassis in site.chassis.ok.items():
        if host in gateway_hosts:
            continue
        for network, ports in chassis.forwarded.items():
            others = [other for other, gateway in gateway_hosts.items() if network in gateway.forwarded]
            if ports and others:
                report.state.append(
                    f"{host} is not an active gateway, so its forwarded ports {few(ports)} reach no router. "
                    f"The active gateway: {few(others)}"
                )


def check_mtu(report: HealthReport, site: CheckedSite) -> None:
    """Report the largest MTU that workloads can have, and the hosts on which some have a larger one."""
    mtus = {host: chassis.mtu for host, chassis in site.chassis.ok.items() if chassis.mtu}
    if not mtus:
        return
    smallest = min(mtus.values(), key=lambda mtu: mtu.workloads)
    if not site.tunnels.drops_large_packets:
        report.state.append(
            f"workloads can have an MTU of up to {smallest.workloads}: "
            f"the underlay has {smallest.underlay}, and the encapsulation adds {smallest.encapsulation} bytes"
        )
    too_large_for_others = _describe_smaller_underlay(mtus, smallest)
    for host, mtu in mtus.items():
        if not mtu.encapsulation:
            continue
        if mtu.too_large:
            text = (
                f"interfaces of workloads have an MTU above {mtu.workloads}, so large packets to other chassis can "
                "be lost."
            )
            remedy = (
                f"Set the MTU of the workloads to {mtu.workloads}, or that of the underlay to "
                f"{1500 + mtu.encapsulation} or more. controller_info lists the interfaces."
            )
            report.warning("tunnel_mtu_too_small", About.MTU, text, host, remedy=remedy)
        elif mtu.largest > smallest.workloads:
            report.warning("tunnel_mtu_too_small", About.MTU, too_large_for_others, host)


def _describe_smaller_underlay(mtus: Mapping[str, ChassisMtu], smallest: ChassisMtu) -> str:
    hosts = [host for host, mtu in mtus.items() if mtu.underlay == smallest.underlay]
    return (
        f"workloads have an MTU above {smallest.workloads}, so large packets to {few(hosts)} can be lost. "
        "Give the underlay the same MTU on all chassis."
    )


def check_offload(report: HealthReport, site: CheckedSite) -> None:
    """Warn about a match that TC cannot offload."""
    if site.choices.value is None or not site.choices.value.matches_dnat:
        return
    text = (
        "hardware offload is on, but a routing policy matches on ct.dnat, which can keep the traffic of all networks "
        "in software. A network has such a policy if it has both a peer and a load balancer."
    )
    for host, chassis in site.chassis.ok.items():
        if chassis.offloads:
            report.warning("offload_prevented", About.CHASSIS, text, host)
