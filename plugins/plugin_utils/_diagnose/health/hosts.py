# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that the hosts respond, and their clocks and disks."""

from __future__ import annotations

import statistics
from collections.abc import Mapping
from functools import partial

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import playbook

from .report import About, HealthReport
from .site import CheckedSite
from .task_results import TaskFailure

_INSTALL_LIBRARIES = (
    "If another system has deployed the host, install the packages python3-openvswitch and python3-netaddr."
)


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
        remedy = f"{_INSTALL_LIBRARIES} Otherwise, deploy it."
        commands = [playbook("deploy", "--limit", host)]
        problem("host_lacks_library", text="it lacks the Python library ovs.", remedy=remedy, commands=commands)
    elif failure.is_disk_full:
        text = "a disk is full, so Ansible cannot run the checks."
        problem("disk_space_low", text=text, remedy="Free disk space, and check again.")
    elif failure.is_unreachable:
        problem("host_unreachable", text=f"unreachable: {' '.join((failure.message or '').split())}")
    else:
        problem("host_failed", text=f"the check failed: {failure.message or ''}")


def _report_reinstalled_central_hosts(report: HealthReport, site: CheckedSite) -> None:
    """Report that no central host has OVN, although chassis run workloads. A deployment would refuse this."""
    central = site.inventory.central
    without_ovn = {host for host, failure in site.hosts.failed.items() if failure.lacks_library}
    if not without_ovn.issuperset(central):
        return
    if not any(chassis.attached for chassis in site.chassis.ok.values()):
        return
    report.failed_hosts.update(central)
    text = "it lacks the Python library ovs, but the chassis have workloads."
    remedy = f"{_INSTALL_LIBRARIES} If the host was reinstalled, restore the databases."
    commands = [playbook("restore")]
    for host in central:
        report.problem("host_lacks_library", About.HOSTS, text, host, remedy=remedy, cause=True, commands=commands)


def check_hosts_respond(report: HealthReport, site: CheckedSite) -> None:
    """Report the hosts that are unreachable, or not in this run."""
    _report_reinstalled_central_hosts(report, site)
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
