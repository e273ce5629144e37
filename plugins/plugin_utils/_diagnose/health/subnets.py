# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report subnets that a disabled link cuts off, whose MTU does not fit into the tunnels, or with too many routers."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import nbctl

from .report import About, HealthReport, Severity
from .site import CheckedSite


def check_disabled_links(report: HealthReport, site: CheckedSite) -> None:
    """Warn of disabled routers, and of disabled ports that lead to a router or a physical network."""
    if failure := site.subnets.failure:
        report.unknown.append(f"the links and the MTU of subnets were not checked: {failure.message}")
    if site.subnets.value is None:
        return
    for link in site.subnets.value.disabled:
        about, kind = (About.ROUTERS, "router") if link.table == "Logical_Router" else (About.PORTS, "port")
        text = f"the {kind} is disabled, so {link.effect}."
        remedy = "Enable it, unless this is intended."
        report.warning(
            "port_disabled",
            about,
            text,
            link.name,
            remedy=remedy,
            commands=[nbctl("set", link.table, link.name, "enabled=true")],
        )


def check_routers_on_uplinks(report: HealthReport, site: CheckedSite) -> None:
    """Warn about uplinks that have nearly more routers than OVN can serve."""
    if not site.subnets.value:
        return
    for crowded in site.subnets.value.crowded:
        remedy = "Move some networks to an uplink in another VLAN."
        report.warning(crowded.code, About.ROUTERS, f"{crowded.message}.", crowded.object, remedy=remedy)


def check_mtus_fit_tunnels(report: HealthReport, site: CheckedSite) -> None:
    """Report the chassis whose tunnels carry less than workloads are told to send.

    A switch that the module network has not made may be meant for one host, so it is only a warning.
    """
    if site.subnets.value is None or len(site.inventory.chassis) < 2:
        return
    for host, chassis in site.chassis.ok.items():
        mtu = chassis.mtu
        if mtu is None or not mtu.encapsulation:
            continue
        too_large = [subnet for subnet in site.subnets.value.mtus if subnet.mtu > mtu.workloads]
        if not too_large:
            continue
        largest = max(subnet.mtu for subnet in too_large)
        text = (
            f"its tunnels carry {mtu.workloads} bytes, but workloads get an MTU of up to {largest} in "
            f"{few([subnet.title for subnet in too_large])}, so their large packets to and from this host can be "
            "lost."
        )
        remedy = (
            f"Raise the MTU of its underlay interface from {mtu.underlay} to {largest + mtu.encapsulation}, or lower "
            f"that of these workloads to {mtu.workloads} in their networks."
        )
        severity = Severity.PROBLEM if any(subnet.is_managed for subnet in too_large) else Severity.WARNING
        report.add(severity, "tunnel_mtu_too_small", About.MTU, text, host, remedy=remedy)
