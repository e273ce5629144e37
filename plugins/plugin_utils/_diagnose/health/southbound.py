# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the chassis in the Southbound with the inventory and with each other."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars, extra_vars_text
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import playbook, sbctl

from .report import About, HealthReport
from .site import CheckedSite, shared_values


def check_queries_succeeded(report: HealthReport, site: CheckedSite) -> None:
    """Tell why later steps have no rows to check."""
    unchecked = "ports, addresses and the sync state of the chassis were not checked"
    if not site.databases_work:
        report.unknown.append(f"{unchecked}, because the databases do not work")
    elif site.databases and site.responding_central_host is None:
        report.unknown.append(f"{unchecked}, because no central host has read both databases")
    for query in (site.registry, site.down_ports, site.choices, site.provider_networks, site.load_balancing):
        if query.failure:
            report.problem(
                "southbound_not_checked",
                About.DATABASES,
                f"Chassis and ports were not all checked: {query.failure.message}",
            )


def check_chassis_are_registered(report: HealthReport, site: CheckedSite) -> None:
    """Report the chassis of the inventory that the Southbound lacks."""
    registry = site.registry.value
    if registry is None:
        return
    registered = {chassis.name for chassis in registry.own_chassis}
    for name, host in site.inventory.host_of_chassis.items():
        if name not in registered and host not in site.faulty_chassis_hosts:
            text = "the chassis is not registered in the Southbound."
            remedy = "Start ovn-controller on the host, and check it with controller_info."
            report.problem("chassis_not_registered", About.CHASSIS, text, host, remedy=remedy)


def check_chassis_are_known_and_up_to_date(report: HealthReport, site: CheckedSite) -> None:
    """Report the chassis that the inventory lacks, and those that have not installed the last change."""
    registry = site.registry.value
    if registry is None:
        return
    running_on = {state.system_id: host for host, state in site.hosts.ok.items()}
    unlisted = {chassis.name for chassis in registry.own_chassis} - site.inventory.host_of_chassis.keys()
    up_to_date = 0
    for chassis in registry.own_chassis:
        host = site.inventory.host_of_chassis.get(chassis.name)
        if host is None and chassis.name in running_on:
            text = f"the chassis runs on {running_on[chassis.name]}, which has another name in the inventory."
            remedy = "Set its system-id back, or correct ovn_system_id."
            report.warning("chassis_not_in_inventory", About.CHASSIS, text, chassis.name, remedy=remedy)
        elif host is None:
            name = chassis.name if len(unlisted) == 1 else "NAME"  # several chassis are one finding
            text = "the chassis is not in the inventory."
            remedy = (
                "If its host still runs, add it to the ovn_chassis group: outside that group, it can have full "
                "access to the databases. If it is gone for good, run northbound.ovn.remove_chassis "
                f"{extra_vars_text(ovn_host=name)}"
            )
            report.warning("chassis_not_in_inventory", About.CHASSIS, text, chassis.name, remedy=remedy)
        if host in site.faulty_chassis_hosts:  # the Southbound still has its last state
            continue
        if chassis.late:
            text = f"ovn-controller is behind: it has not installed configuration {registry.nb_cfg} yet."
            remedy = "Check the host, and /var/log/ovn/ovn-controller.log."
            report.problem("chassis_late", About.CHASSIS, text, chassis.name, remedy=remedy)
        else:
            up_to_date += 1
    if up_to_date:
        report.state.append(f"{up_to_date} of {len(registry.own_chassis)} chassis are up to date")


def check_stale_chassis(report: HealthReport, site: CheckedSite) -> None:
    """Report the rows that removed chassis have left."""
    if site.registry.value is None:
        return
    text = "a stale row in Chassis_Private makes ovn-northd wait for this chassis."
    remedy = "Remove it."
    for name in site.registry.value.stale:
        report.warning(
            "chassis_private_stale",
            About.CHASSIS,
            text,
            name,
            remedy=remedy,
            commands=[sbctl("destroy", "Chassis_Private", name)],
        )


def check_chassis_are_distinct(report: HealthReport, site: CheckedSite) -> None:
    """Report registered chassis with the same hostname or tunnel address."""
    if site.registry.value is None:
        return
    own_chassis = site.registry.value.own_chassis
    for shared in shared_values({chassis.name: [chassis.hostname] for chassis in own_chassis}):
        text = f"{few(shared.owners)} have the same hostname, {shared.value}."
        remedy = "Use chassis names in options:requested-chassis."
        report.warning("chassis_hostname_shared", About.CHASSIS, text, remedy=remedy)
    for shared in shared_values({chassis.name: chassis.tunnel_addresses for chassis in own_chassis}):
        text = f"{few(shared.owners)} have the same tunnel address, {shared.value}."
        remedy = "Correct ovn-encap-ip."
        report.problem("chassis_identity_shared", About.CHASSIS, text, remedy=remedy)


def check_hardware_vteps(report: HealthReport, site: CheckedSite) -> None:
    """Report switches with hardware VTEPs that are not registered."""
    if site.registry.value is None:
        return
    registered = {chassis.name for chassis in site.registry.value.chassis if chassis.is_vtep}
    for switch, host in sorted(site.inventory.host_of_switch.items()):
        if switch not in registered:
            text = f"the switch {switch} is not registered in the Southbound."
            remedy = "It must be the only Physical_Switch in its database; see ovn-controller-vtep.log."
            report.problem("vtep_not_registered", About.CHASSIS, text, host, remedy=remedy)


def check_gateways_have_their_networks(report: HealthReport, site: CheckedSite) -> None:
    """Report gateway chassis that lack a physical network. If all lack it, only the active one is reported."""
    registry = site.registry.value
    if registry is None:
        return
    existing = registry.networks
    for chassis in registry.chassis:
        for gateway in chassis.gateways:
            needed = set(registry.gateway_networks.get(gateway.port, ()))
            if not gateway.active:
                needed &= existing
            if not needed or needed & chassis.networks:
                continue
            host = site.inventory.host_of_chassis.get(chassis.name)
            remedy = "Add it to the bridge mappings there."
            commands = []
            if host and needed & site.inventory.physical_networks(host):
                remedy = "The inventory has its bridge mapping, so deploy the host again."
                commands.append(playbook("deploy", "--limit", host))
            text = f"chassis {chassis.name} lacks the physical network {' or '.join(sorted(needed))}."
            if gateway.active:
                report.problem(
                    "physical_network_unmapped",
                    About.PORTS,
                    f"its active {text}",
                    gateway.port,
                    remedy=remedy,
                    commands=commands,
                )
            else:
                report.warning(
                    "physical_network_unmapped",
                    About.PORTS,
                    f"its standby {text}",
                    gateway.port,
                    remedy=remedy,
                    commands=commands,
                )


def check_drained_chassis(report: HealthReport, site: CheckedSite) -> None:
    """Warn about each drained chassis, with the command that undrains it."""
    choices = site.choices.value
    if choices is None:
        return
    for chassis in sorted(choices.drained_chassis):
        host = site.inventory.host_of_chassis.get(chassis)
        commands = [playbook("undrain_chassis", *extra_vars(ovn_host=host))] if host else []
        text = "the chassis is drained."
        remedy = "Undrain it when its maintenance is over."
        report.warning("chassis_drained", About.CHASSIS, text, host or chassis, remedy=remedy, commands=commands)
