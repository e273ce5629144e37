# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that the hosts respond, and their clocks, certificates and disks."""

from __future__ import annotations

import statistics
from collections.abc import Mapping
from functools import partial

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import playbook

from .host_results import CertificateState
from .report import About, HealthReport
from .site import CheckedSite
from .task_results import TaskFailure
from .thresholds import Thresholds


def report_failures(report: HealthReport, failures: Mapping[str, TaskFailure]) -> None:
    """Report the hosts on which a task has failed. Later tasks fail too, so only the first one of a host counts."""
    for host, failure in failures.items():
        if host in report.failed_hosts:
            continue
        report.failed_hosts.add(host)
        _report_failed_host(report, host, failure)


def _report_failed_host(report: HealthReport, host: str, failure: TaskFailure) -> None:
    problem = partial(report.problem, about=About.HOSTS, where=host, cause=True)
    if failure.lacks_library:
        remedy = (
            "If another system has deployed the host, install the packages python3-openvswitch and python3-netaddr. "
            "Otherwise, deploy it."
        )
        commands = [playbook("deploy", "--limit", host)]
        problem("host_lacks_library", text="it lacks the Python library ovs.", remedy=remedy, commands=commands)
    elif failure.is_disk_full:
        text = "a disk is full, so Ansible cannot run the checks."
        problem("disk_full", text=text, remedy="Free disk space, and check again.")
    elif failure.is_unreachable:
        problem("host_unreachable", text=f"unreachable: {' '.join((failure.message or '').split())}")
    else:
        problem("host_failed", text=f"the check failed: {failure.message or ''}")


def check_hosts_respond(report: HealthReport, site: CheckedSite) -> None:
    """Report the hosts that are unreachable, or not in this run."""
    report_failures(report, site.hosts.failed)
    report_failures(report, site.chassis.failed)
    report_failures(report, site.speakers.failed)
    if site.excluded_hosts:
        report.unknown.append(f"not checked, because this run excludes them: {few(site.excluded_hosts)}")


def check_clocks(report: HealthReport, site: CheckedSite) -> None:
    """Report the clocks that differ from the median of all clocks."""
    seconds_ahead = {host: state.clock for host, state in site.hosts.ok.items() if state.clock is not None}
    if not seconds_ahead:
        return
    median = statistics.median(seconds_ahead.values())
    for host, seconds in seconds_ahead.items():
        skew = seconds - median
        severity = site.thresholds.clock_seconds.severity(abs(skew))
        if severity:
            text = f"the clock differs from the other hosts by {round(skew):+d} s."
            remedy = "Check its time synchronization."
            report.add(severity, "clock_differs", About.CLOCKS, text, host, remedy=remedy, cause=True)


def check_certificates(report: HealthReport, site: CheckedSite) -> None:
    """Report wrong certificates, and certificates and CAs that expire soon."""
    report_failures(report, site.certificates.failed)
    days_left: dict[str, int] = {}
    for host, certificate in site.certificates.ok.items():
        if certificate.problems and host not in site.reinstalled_hosts:
            _report_wrong_certificate(report, host, certificate)
        if certificate.days_left is None:
            continue
        if not certificate.problems:
            days_left[host] = certificate.days_left
            _check_certificate_expiry(report, host, certificate.days_left, site.thresholds)
        _check_ca_expiry(report, certificate, site.thresholds)
    if days_left:
        first = min(days_left, key=lambda host: days_left[host])
        report.state.append(f"the next certificate expires in {days_left[first]} days, on {first}")


def _report_wrong_certificate(report: HealthReport, host: str, certificate: CertificateState) -> None:
    text = f"{'; '.join(certificate.problems)}. New TLS connections of this host can fail."
    commands = []
    if any(signer.days_left < 0 for signer in certificate.signers):
        remedy = "Run northbound.ovn.rotate_certificates with a new CA."
    else:
        remedy = "A deployment replaces the certificate."
        commands.append(playbook("deploy"))
    report.problem("certificate_invalid", About.CERTIFICATES, text, host, remedy=remedy, cause=True, commands=commands)


def _check_certificate_expiry(report: HealthReport, host: str, days_left: int, thresholds: Thresholds) -> None:
    severity = thresholds.certificate_days.severity(days_left)
    if severity:
        text = f"the certificate expires in {days_left} days."
        remedy = "Replace it."
        report.add(
            severity,
            "certificate_expires",
            About.CERTIFICATES,
            text,
            host,
            remedy=remedy,
            commands=[playbook("rotate_certificates")],
        )


def _check_ca_expiry(report: HealthReport, certificate: CertificateState, thresholds: Thresholds) -> None:
    for signer in certificate.signers:
        severity = thresholds.authority_days.severity(signer.days_left)
        if severity:
            text = f"The CA '{signer.common_name}' expires in {signer.days_left} days, and with it all certificates."
            remedy = "Replace it with northbound.ovn.rotate_certificates."
            report.add(severity, "ca_expires", About.CERTIFICATES, text, remedy=remedy)


def check_ca_exists(report: HealthReport, site: CheckedSite) -> None:
    """Warn if no host can issue certificates."""
    hosts = site.stored_cas.ok
    if site.ca_holders or not hosts or site.excluded_hosts or site.stored_cas.failed:
        return
    if not any(certificate.authority for certificate in site.certificates.ok.values()):
        return
    text = "No responding host has the CA, so certificates cannot be issued or renewed."
    remedy = ""
    if site.unreachable_hosts.isdisjoint(site.inventory.central):
        remedy = "Restore your copy on ovn_pki_ca_host. Without a copy, deploy explains how to create a new CA."
    report.warning("ca_missing", About.CERTIFICATES, text, remedy=remedy)


def check_disks(report: HealthReport, site: CheckedSite) -> None:
    """Report database hosts with little free space. A disk that has stopped a server is reported with that server."""
    database_hosts = {*site.inventory.central, *site.inventory.interconnect} - site.hosts_stopped_by_full_disk
    for host, state in site.hosts.ok.items():
        if host not in database_hosts or state.disk_free is None:
            continue
        severity = site.thresholds.disk_percent.severity(state.disk_free)
        if severity:
            text = f"only {state.disk_free} % of the disk with /var/lib/ovn is free."
            remedy = "Free disk space: a full disk stops the databases, and can damage their files."
            report.add(severity, "disk_space_low", About.DISKS, text, host, remedy=remedy, cause=True)
