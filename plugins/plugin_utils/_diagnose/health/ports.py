# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the logical ports: their physical networks, their bindings and their addresses."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.health.records import HopQuery, HopReply
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import nbctl
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault

from .query_results import DownPort, LocalnetPort
from .report import PLACEHOLDER, About, HealthReport, Severity
from .site import CheckedSite


def check_physical_networks_exist(report: HealthReport, site: CheckedSite) -> None:
    """Report ports of physical networks that no chassis has."""
    registry = site.registry.value
    networks = site.provider_networks.value
    if registry is None or networks is None or not registry.chassis:
        return
    existing = registry.networks
    for port in networks.localnet_ports:
        if port.network not in existing:
            text = f'no chassis has the physical network "{port.network}", so the port connects nothing.'
            remedy = "Correct options:network_name, or the bridge mappings."
            report.warning("physical_network_unmapped", About.PORTS, text, port.name, remedy=remedy)


def check_vlans(report: HealthReport, site: CheckedSite) -> None:
    """Report VLANs that the interfaces of a physical network do not transport. A chassis needs some, but not all."""
    networks = site.provider_networks.value
    if site.registry.value is None or networks is None:
        return
    by_network: dict[str, list[LocalnetPort]] = {}
    for port in networks.localnet_ports:
        by_network.setdefault(port.network, []).append(port)
    for host, chassis in site.chassis.ok.items():
        for network, ports in by_network.items():
            faults_of_ports = [chassis.vlans.faults(network, port.name, port.vlan) for port in ports]
            severity = Severity.PROBLEM if all(faults_of_ports) else Severity.WARNING
            for faults in faults_of_ports:
                for fault in faults:
                    report.fault(severity, About.INTERFACES, fault, host)


def check_disabled_ports(report: HealthReport, site: CheckedSite) -> None:
    """Warn of disabled ports whose workload is attached."""
    choices = site.choices.value
    if choices is None:
        return
    text = "the port is disabled, so its attached workload has no network."
    remedy = "Enable it, unless this is intended."
    for chassis in site.chassis.ok.values():
        for port in sorted(choices.disabled_ports.intersection(chassis.attached)):
            report.warning(
                "port_disabled",
                About.PORTS,
                text,
                port,
                remedy=remedy,
                commands=[nbctl("lsp-set-enabled", port, "enabled")],
            )


def check_links_of_workloads(report: HealthReport, site: CheckedSite) -> None:
    """Warn of workloads whose link is down. Those with the same remedy get one warning."""
    explained_ports = _ports_with_reported_fault(site)
    alike: dict[tuple[str, str], list[tuple[str, Fault]]] = {}
    for host, chassis in site.chassis.ok.items():
        for fault in chassis.down_links:
            if host not in site.faulty_chassis_hosts and fault.port not in explained_ports:
                alike.setdefault((fault.seen, fault.remedy), []).append((host, fault))

    for links in alike.values():
        ports = few(sorted(str(fault.port) for _host, fault in links))
        for host, fault in links:
            text = f"The interfaces of {ports} do not work." if len(links) > 1 else fault.text
            report.fault(Severity.WARNING, About.INTERFACES, replace(fault, text=text), host)


class _UnclaimedInterface(NamedTuple):
    """An interface that ovn-controller has not connected."""

    host: str
    name: str
    iface_id: str


def check_some_workload_is_attached(report: HealthReport, site: CheckedSite) -> None:
    """Note that ports wait for workloads and no chassis has any, as after a power loss."""
    if len(site.chassis.ok) < len(site.inventory.chassis):
        return
    down = {port.name for port in site.down_ports.value or () if not port.is_gateway and not port.may_be_down}
    for state in site.chassis.ok.values():
        down.update(str(fault.port) for fault in state.down_links)
    if down and all(down.issuperset(chassis.attached) for chassis in site.chassis.ok.values()):
        report.has_no_attached_workload = True


def check_workloads_have_ports(report: HealthReport, site: CheckedSite) -> None:
    """Report running workloads whose logical port does not exist, as after the loss of the Northbound."""
    if failure := site.missing_ports.failure:
        report.unknown.append(f"whether running workloads have their ports was not checked: {failure.message}")
    for host, failure in site.running_ports.failed.items():
        report.unknown.append(f"whether the workloads of {host} have their ports was not checked: {failure.message}")
    missing = set(site.missing_ports.value or ())
    remedy = (
        "If the port was lost, apply its network definition again, or go back to a backup that has it with "
        "northbound.ovn.restore -e ovn_restore_time=TIME. Otherwise, correct the interface's iface-id, or stop the "
        "workload."
    )
    for host, running in site.running_ports.ok.items():
        text = f"the Northbound has no such port, so its running workload on {host} has no network."
        for port in sorted(missing.intersection(running)):
            report.problem("port_missing", About.PORTS, text, port, remedy=remedy, cause=True)


def check_port_bindings(report: HealthReport, site: CheckedSite) -> None:
    """Report enabled ports that are unbound or not up."""
    choices = site.choices.value
    if choices is None or site.down_ports.value is None:
        return
    explained_ports = choices.disabled_ports | _ports_with_reported_fault(site)
    hosts = site.inventory.host_of_chassis
    faulty_chassis = {name for name, host in hosts.items() if host in site.faulty_chassis_hosts}
    unclaimed = _unclaimed_interfaces(site)
    for port in site.down_ports.value:
        if port.may_be_down or not port.reason or port.name in explained_ports:
            continue
        if port.candidates and faulty_chassis.issuperset(port.candidates):
            continue
        if port.is_gateway and (separated := _separated_hosts(site, port)):
            text = (
                f"down as a consequence of the dead tunnels between {few(separated)}, so its traffic to the outside "
                "is lost. It returns with the tunnels."
            )
            report.problem("port_down", About.PORTS, text, port.name)
            continue
        severity = Severity.PROBLEM if port.is_gateway else Severity.WARNING
        report.add(severity, "port_down", About.PORTS, _describe_down_port(port, unclaimed), port.name)


def _separated_hosts(site: CheckedSite, port: DownPort) -> list[str]:
    """Return the hosts that may claim a port, and have a dead tunnel to another of them."""
    candidates = {site.inventory.host_of_chassis.get(name) for name in port.candidates}
    separated: set[str] = set()
    for direction in site.tunnels.silent:
        if candidates.issuperset(direction) and direction.sender not in site.faulty_chassis_hosts:
            separated.update(direction)
    return sorted(separated)


def _ports_with_reported_fault(site: CheckedSite) -> set[str]:
    """Return the ports that move between chassis, or whose interface is on a faulty one."""
    ports: set[str] = set()
    for host, chassis in site.chassis.ok.items():
        ports.update(fault.port for fault in chassis.faults if fault.code is Code.PORT_MOVES and fault.port)
        if host in site.faulty_chassis_hosts:
            ports.update(chassis.unclaimed.values())
    return ports


def _unclaimed_interfaces(site: CheckedSite) -> dict[str, _UnclaimedInterface]:
    """Return the unclaimed interfaces by the ports for which they may be meant, in lower case."""
    interfaces = {}
    for host, chassis in site.chassis.ok.items():
        for name, iface_id in chassis.unclaimed.items():
            interface = _UnclaimedInterface(host, name, iface_id)
            interfaces[name.lower()] = interface
            interfaces[iface_id.strip().lower()] = interface
    return interfaces


def _describe_down_port(port: DownPort, unclaimed: dict[str, _UnclaimedInterface]) -> str:
    similar = unclaimed.get(port.name.lower())
    if similar and similar.iface_id != port.name and not port.is_bound:
        return (
            f"No chassis has claimed it, and the interface {similar.name} on {similar.host} has the iface-id "
            f'"{similar.iface_id}". If it is meant, set iface-id={port.name}.'
        )
    # the same reason of many ports is one finding
    return port.reason.replace(f"iface-id={port.name}", f"iface-id={PLACEHOLDER}")


def check_address_conflicts(report: HealthReport, site: CheckedSite) -> None:
    """Report address conflicts as warnings, since some are intended."""
    conflicts = site.address_conflicts
    if conflicts.failure:
        report.unknown.append(f"addresses were not checked for conflicts: {conflicts.failure.message}")
    if conflicts.value is None:
        return
    for conflict in conflicts.value:
        report.warning(
            conflict.code, About.ADDRESSES, conflict.message, conflict.object or None, remedy=conflict.remedy
        )
    if not conflicts.value:
        report.state.append("no address conflicts were found in the Northbound")


def check_public_addresses(report: HealthReport, site: CheckedSite) -> None:
    """Report machines in a physical network that answer for an address of a router."""
    for host, replies in site.address_holders.ok.items():
        for hop in site.next_hops.value or ():
            for network, vlan in hop.vlans.items():
                query = HopQuery(network, vlan, hop.address)
                upstream = site.uplinks.ok.get(host, {}).get(query.key, HopReply())  # it may use proxy ARP
                expected = {hop.router_mac, *hop.nat_macs, *upstream.macs}
                for address in hop.public_addresses:
                    reply = replies.get(query._replace(address=address).key, HopReply())
                    for mac in sorted(set(reply.macs) - expected):
                        text = (
                            f'the machine {mac} in the physical network "{network}" also answers for {address}, so '
                            "connections can reach it instead."
                        )
                        remedy = "Change the address of one of them."
                        report.problem("external_address_answers", About.ADDRESSES, text, hop.router, remedy=remedy)
