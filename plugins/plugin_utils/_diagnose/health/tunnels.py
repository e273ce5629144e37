# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report tunnels that drop all packets, some, or the large ones, and slow tunnels."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from itertools import chain
from typing import NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import FEW, few
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.tunnel_findings import (
    OPEN_PORTS,
    wrong_address,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault

from .report import About, HealthReport, Severity
from .site import CheckedSite
from .tunnel_results import TunnelDirection


class _Symptom(NamedTuple):
    """The words before and after a list of tunnels."""

    code: str
    text: str
    remedy: str


_SILENT = "no packet crosses the tunnels"
_FAILED_SENDER = _Symptom(
    "tunnel_silent",
    _SILENT,
    "The test has also failed on the sending host, so read /var/log/openvswitch/ovs-vswitchd.log there first.",
)
_LOSS = _Symptom(
    "tunnel_loss",
    "tunnels lose packets:",
    "Check the interfaces, cables and switches between these hosts for errors and congestion: ip -s link.",
)
_LARGE_PACKETS = _Symptom(
    "tunnel_drops_large_packets",
    "tunnels pass small packets, but drop those of full size:",
    "Raise the MTU of the switches and routers between these hosts, "
    "or lower that of the underlay interfaces and the workloads.",
)
_DELAY = _Symptom(
    "tunnel_delay",
    "tunnels have a long round-trip time:",
    "Check the load of these hosts, and the queues and routes between them. If they are far apart, "
    "raise round_trip_ms in ovn_health_limits.",
)


def check_packets_arrive(report: HealthReport, site: CheckedSite) -> None:
    """Report the tunnels through which no packet has arrived, each with its most likely cause."""
    # Heavy loss can also take the few packets of a tunnel that is not measured.
    lossy_tunnels = _tunnels_of_hosts(_losses(site, Severity.PROBLEM))
    lossy_hosts = {host for host, count in lossy_tunnels.items() if count > 2}
    of_failed_senders = []
    silent = []
    for direction in sorted(site.tunnels.silent):
        # A faulty chassis may lack its end of a tunnel.
        if lossy_hosts.intersection(direction) or direction.sender in site.faulty_chassis_hosts:
            continue
        failure = site.tunnels.arrived.failed.get(direction.sender)
        if failure and failure.message:
            of_failed_senders.append(direction)
        else:
            silent.append(direction)
    _report_tunnels(report, Severity.PROBLEM, _FAILED_SENDER, dict.fromkeys(of_failed_senders))

    involved = _tunnels_of_hosts(silent)
    without_address = {host for host in involved if site.chassis.ok[host].missing_addresses}
    for host in sorted(without_address):
        report.fault(Severity.PROBLEM, About.TUNNELS, wrong_address(site.chassis.ok[host].missing_addresses), host)

    blocked = [direction for direction in silent if without_address.isdisjoint(direction)]
    remedy = _remedy_for_blocked_tunnels(site, [host for host, _count in involved.most_common()])
    _report_tunnels(report, Severity.PROBLEM, _Symptom("tunnel_silent", _SILENT, remedy), dict.fromkeys(blocked))


def _remedy_for_blocked_tunnels(site: CheckedSite, hosts: Iterable[str]) -> str:
    addresses = []
    for host in hosts:
        addresses += [f"{host} has {ip}" for ip in dict.fromkeys(site.chassis.ok[host].tunnel_addresses)]
    sentences = [OPEN_PORTS]
    if any(chassis.encrypted for chassis in site.chassis.ok.values()):
        sentences.append("For IPsec, open 500/udp and 4500/udp, and look at the output of: ipsec status.")
    sentences.append(
        "If they are open, check the tunnel addresses of both ends, and the routes between them: "
        f"{few(addresses) or 'the addresses are unknown'}."
    )
    sentences.append("northbound.ovn.deploy --check names an address that differs from the inventory.")
    return " ".join(sentences)


def check_loss(report: HealthReport, site: CheckedSite) -> None:
    """Report the tunnels that lose small packets."""
    for severity in Severity:
        losses = {direction: f"{percent} %" for direction, percent in _losses(site, severity).items()}
        _report_tunnels(report, severity, _LOSS, losses)


def _losses(site: CheckedSite, severity: Severity) -> dict[TunnelDirection, int]:
    """Return the losses of one severity, in percent."""
    losses = {}
    for direction, quality in site.tunnels.quality.items():
        percent = round(100 * quality.loss)
        if site.thresholds.loss_percent.severity(percent) is severity:
            losses[direction] = percent
    return losses


def check_large_packets(report: HealthReport, site: CheckedSite) -> None:
    """Report the tunnels that drop only packets of full size."""
    sizes = {}
    for direction, quality in site.tunnels.quality.items():
        if quality.smallest_dropped:
            sizes[direction] = f"{quality.smallest_dropped} bytes"
    _report_tunnels(report, Severity.PROBLEM, _LARGE_PACKETS, sizes)


def check_round_trips(report: HealthReport, site: CheckedSite) -> None:
    """Report the slow tunnels, or else the longest round-trip time."""
    threshold = site.thresholds.round_trip_ms
    times = site.tunnels.round_trips()
    if not times:
        return
    for severity in Severity:
        slow = {tunnel: f"{time} ms" for tunnel, time in times.items() if threshold.severity(time) is severity}
        _report_tunnels(report, severity, _DELAY, slow)
    longest = max(times.values())
    if not threshold.severity(longest):
        report.state.append(f"the round-trip time of the measured tunnels is at most {max(longest, 1)} ms")


def check_bfd(report: HealthReport, site: CheckedSite) -> None:
    """Report the tunnels that a chassis itself finds down, unless the reason is already known."""
    explained = site.faulty_chassis_hosts | site.cut_off_hosts
    reported = {frozenset(direction) for direction in site.tunnels.silent}
    for host, chassis in site.chassis.ok.items():
        for fault in chassis.faults:
            if fault.code is not Code.TUNNEL_DOWN or not fault.peer:
                continue
            other = site.inventory.host_of_chassis.get(fault.peer, fault.peer)
            ends = frozenset((host, other))
            if other in explained or ends in reported:
                continue
            reported.add(ends)
            if fault.peer in chassis.bfd_down and ends <= site.tunnels.tested_hosts:
                report.fault(Severity.WARNING, About.TUNNELS, _only_bfd_is_down(fault, other), host)
            else:
                report.fault(Severity.PROBLEM, About.TUNNELS, fault, host)


def _only_bfd_is_down(fault: Fault, other_host: str) -> Fault:
    text = f"test packets cross the tunnel to {other_host}, but OVN treats it as down, which affects gateways."
    remedy = "If this lasts, compare the BFD state on both chassis: ovs-appctl bfd/show"
    return replace(fault, text=text, remedy=remedy)


def summarize_test(report: HealthReport, site: CheckedSite) -> None:
    """Name the chassis that were not tested, and what was measured if all tunnels work."""
    tunnels = site.tunnels
    untested = sorted(site.chassis.ok.keys() - tunnels.tested_hosts)
    if untested and len(site.chassis.ok) > 1:
        text = f"the tunnels of {few(untested)} were not tested"
        error = _first_error(site, untested)
        report.unknown.append(f"{text}: {error}" if error else text)

    has_loss = any(_losses(site, severity) for severity in Severity)
    if tunnels.silent or tunnels.drops_large_packets or has_loss:
        return
    if tunnels.quality and len(tunnels.tested_hosts) > 1:
        text = (
            f"packets cross the tunnels between {len(tunnels.tested_hosts)} chassis; "
            f"{len(tunnels.quality)} directions were measured for loss"
        )
        sizes = [quality.largest_tested for quality in tunnels.quality.values() if quality.largest_tested]
        report.state.append(f"{text}, also with {min(sizes)} bytes" if sizes else text)


def _first_error(site: CheckedSite, hosts: Iterable[str]) -> Optional[str]:
    for host in hosts:
        for failures in (site.tunnels.sent.failed, site.tunnels.arrived.failed):
            if host in failures and failures[host].message:
                return failures[host].message
    return None


def _tunnels_of_hosts(directions: Collection[TunnelDirection]) -> Counter[str]:
    """Count the directions of which each host is an end."""
    counts: Counter[str] = Counter()
    for direction in directions:
        counts.update(direction)
    return counts


def _report_tunnels(
    report: HealthReport, severity: Severity, symptom: _Symptom, values: Mapping[TunnelDirection, Optional[str]]
) -> None:
    """Report each tunnel at the end that has more bad ones, so that one bad host is one finding.

    :param values: the bad tunnels, each with what was measured, such as `3 %`.
    """
    as_any_end = _tunnels_of_hosts(values)
    as_sender = Counter(direction.sender for direction in values)
    by_host: dict[str, list[str]] = {}
    for direction, value in sorted(values.items()):
        suspect = min(direction, key=lambda host: (-as_any_end[host], -as_sender[host], host))
        tunnel = f"from {direction.sender} to {direction.receiver}"
        by_host.setdefault(suspect, []).append(f"{value} {tunnel}" if value else tunnel)

    listings = {host: few(tunnels) for host, tunnels in by_host.items()}
    if len(by_host) > FEW:  # with the same text, they are one finding
        listings = dict.fromkeys(by_host, few(chain.from_iterable(by_host.values())))
    for host, listing in listings.items():
        report.add(severity, symptom.code, About.TUNNELS, f"{symptom.text} {listing}.", host, remedy=symptom.remedy)
