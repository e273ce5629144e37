# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that the daemons run, in which releases, and that ovn-northd and ovn-ic do their work."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import Timeout
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.daemon_findings import describe_silence
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import on_host

from .host_results import DaemonInfo, DaemonState
from .report import About, HealthReport, Severity
from .site import CheckedSite

_UNTESTED = "whether changes of the Northbound reach the Southbound was not tested"
# of a daemon of which one instance must be active
_EFFECT_OF_OUTAGE = {
    "ovn-northd": "changes to the Northbound have no effect",
    "ovn-ic": "this site exchanges no changes with other sites",
}


def check_one_northd_is_active(report: HealthReport, site: CheckedSite) -> None:
    """Check the instances of ovn-northd."""
    has_databases = site.databases_work and not site.all_central_hosts_untrusted
    _check_instances(report, site, "ovn-northd", site.inventory.central, has_databases)


def check_one_ovn_ic_is_active(report: HealthReport, site: CheckedSite) -> None:
    """Check the instances of ovn-ic, if the site is connected to others."""
    _check_instances(report, site, "ovn-ic", site.inventory.zone_hosts, has_databases=not site.down_databases)


def _instances(site: CheckedSite, name: str, hosts: Sequence[str]) -> dict[str, DaemonState]:
    """Return the state of a daemon on those of the hosts that could be checked."""
    return {host: site.hosts.ok[host].daemons[name] for host in hosts if host in site.hosts.ok}


def _check_instances(
    report: HealthReport, site: CheckedSite, name: str, hosts: Sequence[str], has_databases: bool
) -> None:
    """Check that exactly one instance of ovn-northd or ovn-ic is active, and that the others can take over.

    :param has_databases: whether the daemon can use its databases. Otherwise no instance can be active.
    """
    about = About(name)
    instances = _instances(site, name, hosts)
    active = [host for host, daemon in instances.items() if daemon.is_active]
    all_on_standby = len(instances) == len(hosts) and {daemon.status for daemon in instances.values()} == {"standby"}
    if len(active) > 1:
        text = f"{name} is active on {' and '.join(active)}."
        remedy = "Connect all instances to the same Southbound."
        report.problem("several_active_daemons", about, text, remedy=remedy)
    elif has_databases and active:
        report.state.append(f"{name} is active on {active[0]}")
    elif has_databases and all_on_standby:
        text = f"No {name} is active, so {_EFFECT_OF_OUTAGE[name]}."
        remedy = f"Check its connections to the databases in /var/log/ovn/{name}.log."
        report.problem("no_active_daemon", about, text, remedy=remedy)

    for host, daemon in instances.items():
        if daemon.status not in ("active", "standby", "not connected", None):
            resume = on_host("ovn-appctl", "-t", name, "resume")
            report.problem(
                "daemon_paused",
                about,
                f"{name} is {daemon.status}.",
                host,
                remedy="Let it continue.",
                commands=[resume],
            )
        elif has_databases:
            _check_connections(report, host, name, daemon, any_is_active=bool(active))


def _check_connections(report: HealthReport, host: str, name: str, daemon: DaemonState, any_is_active: bool) -> None:
    about = About(name)
    if daemon.status == "not connected":
        text = f"{name} is not connected to the interconnection databases."
        remedy = "Check them, then run northbound.ovn.interconnect, which also accepts restored ones."
        report.problem("daemon_disconnected", about, text, host, remedy=remedy)
    elif daemon.disconnected and any_is_active:
        fault = f"{name} is not connected to {' and '.join(daemon.disconnected)}"
        remedy = f"Check /var/log/ovn/{name}.log."
        if daemon.is_active:
            report.problem("no_active_daemon", about, f"{fault}, so {_EFFECT_OF_OUTAGE[name]}.", host, remedy=remedy)
        else:
            report.warning("standby_daemon_unusable", about, f"{fault}, so it cannot take over.", host, remedy=remedy)


def check_changes_reach_southbound(report: HealthReport, site: CheckedSite) -> None:
    """Report whether ovn-northd has written the change of the module sync to the Southbound."""
    if not site.databases_work:
        report.unknown.append(_UNTESTED)
        return
    timeouts = [failure for failure in site.changes.failed.values() if failure.code == Timeout.code]
    rejections = [str(failure.message) for failure in timeouts if failure.table == "SB_Global"]
    if rejections:
        # The message of a module begins with its option, which the reader has not set.
        report.problem("northd_rejects_rows", About.OVN_NORTHD, f"{rejections[0].removeprefix('wait: ').rstrip('.')}.")
    elif any(nb_cfg is not None for nb_cfg in site.changes.ok.values()):
        report.state.append("changes of the Northbound reach the Southbound")
    elif timeouts and _any_northd_is_active(site):
        text = "ovn-northd has not applied a change within 30 seconds."
        remedy = "Check its CPU usage and its log."
        report.warning("changes_stalled", About.OVN_NORTHD, text, remedy=remedy)
    elif any(failure.table == "NB_Global" for failure in timeouts):
        _report_stalled_changes(report)
    else:
        report.unknown.append(_describe_untested_changes(site))


def _report_stalled_changes(report: HealthReport) -> None:
    if any(problem.about is About.OVN_NORTHD for problem in report.groups(Severity.PROBLEM)):
        return
    text = (
        "Changes of the Northbound are stalled: a test change did not reach the Southbound in time, and no checked "
        "host had an active ovn-northd."
    )
    remedy = "Check the other central hosts, and run this check again."
    report.warning("changes_stalled", About.OVN_NORTHD, text, remedy=remedy)


def _describe_untested_changes(site: CheckedSite) -> str:
    if site.changes.ok:
        return f"{_UNTESTED}, because check mode writes nothing"
    for failure in site.changes.failed.values():
        if failure.message:
            return f"{_UNTESTED}: {failure.message}"
    return _UNTESTED


def _any_northd_is_active(site: CheckedSite) -> bool:
    return any(state.daemons["ovn-northd"].is_active for state in site.hosts.ok.values())


class _HostDaemons(NamedTuple):
    """A host, and by name the daemons that it should run."""

    host: str
    state: DaemonInfo
    daemons: dict[str, DaemonState]


def _hosts_of_daemons(site: CheckedSite) -> dict[str, Sequence[str]]:
    """Return the hosts that should run each daemon."""
    inventory = site.inventory
    return {
        "ovn-northd": inventory.central,
        "ovn-ic": inventory.zone_hosts,
        "ovn-controller": inventory.chassis,
        "ovs-vswitchd": inventory.chassis,
        "ovn-controller-vtep": inventory.vtep,
    }


def _daemons_of_hosts(site: CheckedSite) -> Iterator[_HostDaemons]:
    hosts_of_daemons = {name: set(hosts) for name, hosts in _hosts_of_daemons(site).items()}
    for host, state in site.hosts.ok.items():
        daemons = {name: state.daemons[name] for name, hosts in hosts_of_daemons.items() if host in hosts}
        yield _HostDaemons(host, state, daemons)


def check_daemons_of_each_host(report: HealthReport, site: CheckedSite) -> None:
    """Report daemons that do not respond or need a restart, and missing firewall rules."""
    for host, state, daemons in _daemons_of_hosts(site):
        if host in site.reinstalled_hosts:
            continue
        # controller_info tells more about the daemons of a chassis
        has_details = host in site.chassis.ok
        for name, daemon in daemons.items():
            if daemon.running:
                _check_running_daemon(report, site, host, name, daemon)
            elif not (has_details and name in ("ovn-controller", "ovs-vswitchd")):
                _report_silent_daemon(report, site, host, name, daemon)
        _check_settings(report, host, state)
        controller = daemons.get("ovn-controller")
        is_disconnected = controller and controller.running and controller.status != "connected"
        if is_disconnected and site.southbound_works and not has_details:
            text = "ovn-controller is not connected to the Southbound."
            remedy = "Check it with controller_info."
            report.problem("daemon_disconnected", About.DAEMONS, text, host, remedy=remedy)


def _report_silent_daemon(report: HealthReport, site: CheckedSite, host: str, name: str, daemon: DaemonState) -> None:
    silence = describe_silence(name, daemon.fault)
    text = f"{silence.text}."
    remedy = silence.remedy
    if name == "ovn-controller-vtep":  # it does not respond before it has been connected to both databases
        text = f"{name} is not running, or has not reached its databases yet."
        remedy = "Start it, or check its log."
    elif name in _EFFECT_OF_OUTAGE:
        instances = _instances(site, name, _hosts_of_daemons(site)[name])
        if not any(instance.is_active for instance in instances.values()):
            text = f"{silence.text}, and no checked instance is active, so {_EFFECT_OF_OUTAGE[name]}."
    report.problem("daemon_down", About.DAEMONS, text, host, remedy=remedy, commands=silence.commands)


def _check_running_daemon(report: HealthReport, site: CheckedSite, host: str, name: str, daemon: DaemonState) -> None:
    if daemon.replaced:
        text = f"{name} still runs release {daemon.release}, although a new one is installed."
        remedy = "Restart it."
        report.warning("daemon_needs_restart", About.RELEASES, text, host, remedy=remedy)
    if name == "ovn-controller-vtep" and daemon.status == "not connected" and site.southbound_works:
        text = f"{name} is not connected to the Southbound or to the switch."
        remedy = "Check its log."
        report.problem("daemon_disconnected", About.DAEMONS, text, host, remedy=remedy)


def _check_settings(report: HealthReport, host: str, state: DaemonInfo) -> None:
    """Report stored settings that are not in force."""
    for settings in state.waiting:
        text = (
            f"{settings.unit} runs with {', '.join(settings.running)}; "
            f"{', '.join(settings.configured)} takes effect when it restarts."
        )
        report.warning("daemon_needs_restart", About.DAEMONS, text, host)
    if state.unguarded:
        text = "the rules that keep chassis away from the databases were deleted or changed."
        report.problem(
            "database_filter_changed",
            About.FIREWALLS,
            text,
            host,
            commands=[on_host("systemctl", "restart", "northbound-ovn-guard")],
        )


def check_releases(report: HealthReport, site: CheckedSite) -> None:
    """Report the releases of OVN and Open vSwitch, and warn if there are several of one."""
    ovn: dict[str, list[str]] = {}
    open_vswitch: dict[str, list[str]] = {}
    for host, _state, daemons in _daemons_of_hosts(site):
        for name, daemon in daemons.items():
            if daemon.running:
                hosts_by_release = open_vswitch if name == "ovs-vswitchd" else ovn
                hosts_by_release.setdefault(daemon.release, []).append(host)
    _report_releases(report, "OVN", ovn)
    _report_releases(report, "Open vSwitch", open_vswitch)


def _report_releases(report: HealthReport, product: str, hosts_by_release: dict[str, list[str]]) -> None:
    releases = sorted(hosts_by_release)
    if len(releases) == 1:
        report.state.append(f"{product} {releases[0]} on all checked hosts")
    elif releases:
        listing = "; ".join(f"{release} on {few(dict.fromkeys(hosts_by_release[release]))}" for release in releases)
        report.warning(
            "releases_mixed",
            About.RELEASES,
            f"several releases of {product} are running: {listing}.",
            remedy="Finish the upgrade.",
        )
