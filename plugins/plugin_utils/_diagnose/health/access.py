# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that no chassis has more access to the databases than it needs."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import playbook
from ansible_collections.northbound.ovn.plugins.plugin_utils._ovn.booleans import is_true

from .report import About, HealthReport
from .site import CheckedSite


def check_port_filters(report: HealthReport, site: CheckedSite) -> None:
    """Report database hosts whose stored port filter admits more hosts than their settings do."""
    inventory = site.inventory
    for host, state in site.hosts.ok.items():
        if host not in (*inventory.central, *inventory.interconnect) or host in site.reinstalled_hosts:
            continue
        wanted = inventory.variables[host].get("ovn_firewall_refuse", "unlisted")
        if state.filter_refuses not in ("unlisted", wanted) and wanted != "nobody":
            text = "unlisted hosts reach the unrestricted database ports, so a chassis can write the whole Southbound."
            remedy = "Run deploy, or your playbook with the roles, while all central hosts and clients are reachable."
            report.problem(
                "database_ports_unfiltered", About.FIREWALLS, text, host, remedy=remedy, commands=[playbook("deploy")]
            )


def check_chassis_certificates(report: HealthReport, site: CheckedSite) -> None:
    """Warn about chassis whose certificate from the site's own CA opens the Northbound without a reason."""
    inventory = site.inventory
    own_cas = set(site.stored_cas.ok.values())
    entitled = {*inventory.central, *inventory.interconnect, *inventory.clients}
    for host, certificate in site.certificates.ok.items():
        if host not in inventory.chassis or host in entitled or certificate.authority not in own_cas:
            continue
        if certificate.opens_northbound and not is_true(inventory.variables[host].get("ovn_pki_northbound", False)):
            text = "the certificate of this chassis opens the Northbound."
            remedy = (
                "If a program on the host needs that, add the host to the ovn_clients group. Otherwise, run the "
                "ovn_pki role or deploy."
            )
            report.warning(
                "chassis_has_full_access", About.CERTIFICATES, text, host, remedy=remedy, commands=[playbook("deploy")]
            )
