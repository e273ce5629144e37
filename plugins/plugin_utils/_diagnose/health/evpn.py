# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the connections between logical switches and the fabric by EVPN."""

from __future__ import annotations

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few

from .bgp import report_lost_sessions
from .host_results import VniState
from .report import About, HealthReport
from .site import CheckedSite


def check_connections(report: HealthReport, site: CheckedSite) -> None:
    """Report sessions, devices and tunnels that are missing."""
    for host, speaker in site.speakers.ok.items():
        if not speaker.uses_evpn:
            continue
        if speaker.running:
            report_lost_sessions(report, host, speaker)
        else:
            text = "FRR does not respond, so the fabric does not reach the workloads here."
            remedy = "Start ovn-frr-zebra and ovn-frr-bgpd, or check their journals."
            report.problem("daemon_down", About.BGP, text, host, remedy=remedy)
        for network in speaker.vnis:
            if network.down:
                text = (
                    f"VNI {network.vni}: {few(network.down)} missing or down, so the fabric does not reach the "
                    "workloads here."
                )
                remedy = f"Restart ovn-evpn@{network.vni}."
                report.problem("evpn_devices_down", About.BGP, text, host, remedy=remedy)
            elif speaker.has_session:
                _check_tunnels(report, host, network)


def _check_tunnels(report: HealthReport, host: str, network: VniState) -> None:
    not_flooded = sorted(set(network.tunnels) - set(network.flooded))
    if not_flooded:
        text = f"VNI {network.vni}: broadcasts do not reach {few(not_flooded)}."
        remedy = "Restart ovn-frr-zebra."
        report.problem("evpn_broadcasts_lost", About.BGP, text, host, remedy=remedy)
    elif not network.tunnels:
        text = f"VNI {network.vni}: no switch of the fabric has announced it."
        remedy = "Configure the VNI on a switch, and check its route targets."
        report.warning("evpn_vni_not_announced", About.BGP, text, host, remedy=remedy)


def check_duplicate_announcements(report: HealthReport, site: CheckedSite) -> None:
    """Report workloads that several hosts announce."""
    announcers: dict[tuple[int, str], list[str]] = {}
    for host, speaker in site.speakers.ok.items():
        for network in speaker.vnis:
            for mac in network.announced:
                announcers.setdefault((network.vni, mac), []).append(host)
    for (vni, mac), hosts in announcers.items():
        if len(hosts) > 1:
            text = (
                f"VNI {vni}: {' and '.join(hosts)} announce {mac}, so the fabric may send its packets to the wrong one."
            )
            remedy = (
                "On the host without this workload, run ovn-appctl -t ovn-controller inc-engine/recompute, or stop "
                f"ovn-evpn@{vni} if ovn-controller is stopped."
            )
            report.warning("evpn_mac_announced_twice", About.BGP, text, remedy=remedy)
