# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the BGP sessions of gateway chassis, and what they announce."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import on_host

from .host_results import KernelRoutes, SpeakerState
from .report import About, HealthReport
from .site import CheckedSite

_HOST_ROUTES = ("/32", "/128")  # floating IPs and load balancers
_ENOUGH = 3  # chassis, of which two still reach each other if one loses its links
_TOO_MANY_ROUTES = "Idle (PfxCt)"  # a state of a session in FRR


def _bird_speakers(site: CheckedSite) -> dict[str, SpeakerState]:
    return {host: speaker for host, speaker in site.speakers.ok.items() if not speaker.uses_evpn}


def check_announcements(report: HealthReport, site: CheckedSite) -> None:
    """Report sessions of BIRD that are down, and addresses that the fabric does not learn."""
    for host, speaker in _bird_speakers(site).items():
        if not speaker.running:
            text = "BIRD does not respond, so the host announces nothing."
            remedy = "Start ovn-bgp, or check its journal."
            report.problem(
                "daemon_down",
                About.BGP,
                text,
                host,
                remedy=remedy,
                commands=[on_host("systemctl", "start", "ovn-bgp")],
            )
            continue
        report_lost_sessions(report, host, speaker)
        for routes in speaker.tables:
            fault = _fault_of_table(speaker, routes, site.advertised_prefixes.value)
            if fault:
                report.warning(fault.code, About.BGP, fault.message, host, remedy=fault.remedy)


def report_lost_sessions(report: HealthReport, host: str, speaker: SpeakerState) -> None:
    """Report the neighbors without a session."""
    for session in speaker.sessions:
        if session.established:
            continue
        if session.reason == _TOO_MANY_ROUTES:
            remedy = (
                "It has announced more routes than ovn_bgp_evpn_limit allows. "
                "Filter them on the neighbor, or raise the limit."
            )
        else:
            remedy = "Check its address, AS number and password, and the session on the neighbor."
        reason = f" ({session.reason})" if session.reason else ""
        report.problem(
            "bgp_session_down", About.BGP, f"no BGP session with {session.neighbor}{reason}.", host, remedy=remedy
        )


def _fault_of_table(
    speaker: SpeakerState, routes: KernelRoutes, advertised: Optional[Mapping[str, set[str]]]
) -> Optional[Diagnostic]:
    """Return what is wrong with a routing table; `None` if nothing is.

    :param advertised: the prefixes that ovn-northd advertises, by routing table; `None` if they are unknown.
    """
    if advertised is not None:
        stale = set(routes.prefixes) - advertised.get(routes.table, set())
        if stale:
            return Diagnostic(
                "bgp_routes_stale",
                "",
                f"routing table {routes.table} has old routes, such as {min(stale)}.",
                f"Delete them: ip route flush table {routes.table} proto 84",
            )
    if not routes.is_read:
        return Diagnostic(
            "bgp_routes_not_announced",
            "",
            f"BIRD does not announce the router with the routing table {routes.table}.",
            "Add it to ovn_bgp_routers, or run northbound.ovn.deploy again.",
        )
    announced: set[str] = set()
    for session in speaker.sessions:
        announced.update(session.announced)
    missing = [prefix for prefix in routes.prefixes if prefix.endswith(_HOST_ROUTES) and prefix not in announced]
    if missing and speaker.has_session:
        return Diagnostic(
            "bgp_routes_not_announced",
            "",
            f"{few(missing)} not announced.",
            "Add their networks to `prefixes` in ovn_bgp_routers, or a neighbor for their IP version.",
        )
    return None


def check_enough_chassis(report: HealthReport, site: CheckedSite) -> None:
    """Warn if two speakers have no third chassis that tells which of them is cut off."""
    registry = site.registry.value
    chassis = registry.chassis if registry and registry.chassis else site.inventory.chassis
    if len(_bird_speakers(site)) > 1 and len(chassis) < _ENOUGH:
        text = (
            "With only two chassis, no gateway moves if one of them loses all links, since both believe that they "
            "are cut off."
        )
        remedy = "Add a third chassis."
        report.warning("gateways_fail_together", About.BGP, text, remedy=remedy)


def count_sessions(report: HealthReport, site: CheckedSite) -> None:
    """Tell how many sessions of BIRD and FRR are established."""
    if not site.speakers.ok:
        return
    sessions = []
    for speaker in site.speakers.ok.values():
        sessions += speaker.sessions
    established = sum(session.established for session in sessions)
    report.state.append(f"{established} of {len(sessions)} BGP sessions are established")
