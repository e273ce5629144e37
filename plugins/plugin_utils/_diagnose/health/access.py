# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that no machine has more access to the databases or the tunnels than it needs."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._base.addresses import split_remote
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.removed import merge_removed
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


def check_databases_use_tls(report: HealthReport, site: CheckedSite) -> None:
    """Report the hosts whose servers accept writes or Raft messages from the network without a certificate."""
    text = "the databases accept plain TCP, for clients or Raft, so any machine that reaches them can change them."
    remedy = (
        "Set ovn_tls: true, run northbound.ovn.convert, and switch your other database clients to TLS. If you trust "
        "every such machine, add databases_without_tls to ovn_accept_warnings."
    )
    for host, targets in site.listeners.ok.items():
        remotes = [database.working[host].raft_address for database in site.databases if host in database.working]
        addresses = [split_remote(remote)[0] for remote in remotes if remote.startswith("tcp:")]
        addresses += [_listening_address(target) for target in targets if target.startswith("ptcp:")]
        if not all(address.startswith("127.") or address == "::1" for address in addresses):
            report.problem("databases_without_tls", About.DATABASES, text, host, remedy=remedy)
    for host, failure in site.listeners.failed.items():
        report.unknown.append(f"whether the databases on {host} use TLS was not checked: {failure.message}")


def _listening_address(target: str) -> str:
    """Return the address in `ptcp:PORT:ADDRESS`; empty if the server listens on all."""
    _port, _colon, address = target.removeprefix("ptcp:").partition(":")
    return address.strip("[]")


def check_chassis_certificates(report: HealthReport, site: CheckedSite) -> None:
    """Report chassis whose certificate from the site's own CA opens the Northbound without a reason."""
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
            report.problem(
                "chassis_has_full_access", About.CERTIFICATES, text, host, remedy=remedy, commands=[playbook("deploy")]
            )


def check_removed_hosts_are_locked_out(report: HealthReport, site: CheckedSite) -> None:
    """Report central hosts that have missed a removal. A run updates their servers and CA copy together."""
    records = {host: site.lock_outs.ok[host] for host in site.ca_holders if host in site.lock_outs.ok}
    everywhere = merge_removed(records.values())
    for host, record in records.items():
        missed = sorted(name for name, count in everywhere.items() if record.get(name, 0) < count)
        if missed:
            text = f"its servers still accept the certificates of {few(missed)}, because it has missed the removal."
            report.problem("lock_out_missed", About.CERTIFICATES, text, host, commands=[playbook("deploy")])


def check_tunnels_are_encrypted(report: HealthReport, site: CheckedSite) -> None:
    """Report chassis with IPsec whose tunnels are not encrypted, or could fall back to clear text."""
    for host, failure in site.ipsec_policies.failed.items():
        report.unknown.append(f"the IPsec policies of {host} were not checked: {failure.message}")
    for host, blocks in site.ipsec_policies.ok.items():
        chassis = site.chassis.ok.get(host)
        if chassis is None:
            continue
        is_unencrypted = chassis.has_tunnels and not chassis.encrypted
        if is_unencrypted and blocks:
            text = "the tunnels are down, because IPsec is off in the Northbound, and the chassis blocks clear text."
        elif is_unencrypted:
            text = "the tunnels carry clear text, although the chassis should use IPsec."
        elif not blocks:
            text = "the IPsec policies are missing, so the tunnels carry clear text whenever strongSwan is down."
        else:
            continue
        remedy = "Deploy all chassis with ovn_ipsec: true, or turn encryption off with ovn_ipsec: false."
        report.problem(
            "ipsec_incomplete", About.TUNNELS, text, host, remedy=remedy, cause=True, commands=[playbook("deploy")]
        )
