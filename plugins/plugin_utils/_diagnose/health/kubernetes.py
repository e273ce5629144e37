# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the controllers and nodes of a Kubernetes cluster, from what systemd shows of their services."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import on_host

from .report import About, HealthReport
from .site import CheckedSite


def check_services(report: HealthReport, site: CheckedSite) -> None:
    """Report the services that are stopped, failing or waiting."""
    units = {"ovn-kubernetes": site.kubernetes_controllers, "ovn-kubernetes-node": site.kubernetes_nodes}
    for unit, services in units.items():
        for host, service in services.items():
            if not service.running:
                text = f"{unit} is not running."
                remedy = f"See journalctl -u {unit}, and start it."
                report.problem(
                    "daemon_down",
                    About.KUBERNETES,
                    text,
                    host,
                    remedy=remedy,
                    commands=[on_host("systemctl", "start", unit)],
                )
            elif service.is_stuck:
                report.problem("daemon_disconnected", About.KUBERNETES, f"{unit} is {service.status}", host)


def check_active_controller(report: HealthReport, site: CheckedSite) -> None:
    """Name the active controller, and report the objects that it has refused or misses."""
    controllers = site.kubernetes_controllers
    active = {host: controller for host, controller in controllers.items() if controller.is_active}
    if controllers and not active:
        report.unknown.append(f"no active ovn-kubernetes was found on {few(controllers)}; without one, new pods wait")
    for host, controller in active.items():
        report.state.append(f"ovn-kubernetes is active on {host}{controller.figures}")
        if controller.has_refused_objects:
            text = "ovn-kubernetes has refused objects."
            remedy = "List them: kubectl get events -A --field-selector reason=Refused"
            report.warning("kubernetes_objects_refused", About.KUBERNETES, text, remedy=remedy)
        if controller.missing:
            text = f"Switches or workloads of the cluster are {controller.missing}."
            remedy = "Create them, or remove them from the variables."
            report.warning("kubernetes_rows_missing", About.KUBERNETES, text, remedy=remedy)
