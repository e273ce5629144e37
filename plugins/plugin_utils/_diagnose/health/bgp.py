# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check the BGP sessions of gateway chassis, and what they announce."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few

from .report import PROBLEM, WARNING, HealthReport

_HOST_ROUTES = ("/32", "/128")  # floating IPs and load balancers
_ENOUGH = 3  # chassis, of which two still reach each other if one loses its links
# by FRR's state
_REMEDIES = {
    "Idle (PfxCt)": (
        "It has announced more routes than ovn_bgp_evpn_limit allows. Filter them on the neighbor, or raise the limit."
    )
}


def speakers(
    report: HealthReport,
    answers: Mapping[str, Mapping[str, Any]],
    advertised: Sequence[Optional[Mapping[str, Any]]],
    chassis: int,
) -> None:
    """Report sessions that are down, and addresses that the fabric does not learn.

    :param answers: the results of bgp_info, by host.
    :param advertised: what each central host has read of the tables Datapath_Binding and Advertised_Route.
    :param chassis: the number of registered chassis.
    """
    known = next((_prefixes(answer["tables"]) for answer in advertised if answer and "tables" in answer), None)
    for host, answer in answers.items():
        if not answer["running"]:
            report.add(
                PROBLEM,
                "bgp",
                "BIRD does not respond, so the host announces nothing. Start ovn-bgp, or check its journal.",
                host,
            )
            continue
        lost_sessions(report, host, answer)
        announced = {prefix for session in answer["sessions"] for prefix in session["announced"]}
        for table, found in answer["tables"].items():
            stale = sorted(set(found["prefixes"]) - known.get(table, set())) if known is not None else []
            if stale:
                text = (
                    f"routing table {table} has old routes, such as {stale[0]}. Delete them: "
                    f"ip route flush table {table} proto 84"
                )
                report.add(WARNING, "bgp", text, host)
            elif not found["read"]:
                text = (
                    f"BIRD does not announce the router with the routing table {table}. Add it to ovn_bgp_routers, "
                    "or run northbound.ovn.deploy again."
                )
                report.add(WARNING, "bgp", text, host)
            else:
                missing = [
                    prefix for prefix in found["prefixes"] if prefix.endswith(_HOST_ROUTES) and prefix not in announced
                ]
                if missing and any(session["established"] for session in answer["sessions"]):
                    text = (
                        f"{few(missing)} not announced. Add their networks to `prefixes` in ovn_bgp_routers, "
                        "or a neighbor for their IP version."
                    )
                    report.add(WARNING, "bgp", text, host)
    if len(answers) > 1 and chassis < _ENOUGH:
        text = (
            "With only two chassis, no gateway moves if one of them loses all links, "
            "since both believe that they are cut off. Add a third chassis."
        )
        report.add(WARNING, "bgp", text)


def lost_sessions(report: HealthReport, host: str, answer: Mapping[str, Any]) -> None:
    """Report the neighbors without a session."""
    for session in answer["sessions"]:
        if not session["established"]:
            reason = f" ({session['reason']})" if session["reason"] else ""
            remedy = _REMEDIES.get(
                session["reason"], "Check its address, AS number and password, and the session on the neighbor."
            )
            report.add(PROBLEM, "bgp", f"no BGP session with {session['neighbor']}{reason}. {remedy}", host)


def _prefixes(tables: Mapping[str, Any]) -> dict[str, set[str]]:
    """The prefixes that ovn-northd advertises, by the routing table of the kernel: the one that the router requests, or
    that with its number.
    """
    numbers = {
        row["_uuid"]: str(row["external_ids"].get("dynamic-routing-vrf-id", row["tunnel_key"]))
        for row in tables["Datapath_Binding"]
    }
    found: dict[str, set[str]] = {}
    for row in tables["Advertised_Route"]:
        prefix = (
            row["ip_prefix"] if "/" in row["ip_prefix"] else row["ip_prefix"] + _HOST_ROUTES[":" in row["ip_prefix"]]
        )
        found.setdefault(numbers.get(row["datapath"], ""), set()).add(prefix)
    return found
