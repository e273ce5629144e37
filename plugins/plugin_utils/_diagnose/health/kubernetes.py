# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the controllers and nodes of a cluster, from what systemd shows of their services. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few

from .report import PROBLEM, WARNING, HealthReport


def check(report: HealthReport, hostvars: Mapping[str, Any], groups: Mapping[str, Sequence[str]]) -> None:
    """Report the services that do not work, and the objects that the active controller has refused."""
    central = _states(hostvars, groups["ovn_central"], "ovn-kubernetes")
    nodes = _states(hostvars, groups.get("ovn_kubernetes", ()), "ovn-kubernetes-node")
    for unit, states in (("ovn-kubernetes", central), ("ovn-kubernetes-node", nodes)):
        for host, state in states.items():
            if state is None:
                report.add(
                    PROBLEM,
                    "kubernetes",
                    f"{unit} is not running. See journalctl -u {unit}, and start it: systemctl start {unit}",
                    host,
                )
            elif state.startswith(("failing", "waiting")):
                report.add(PROBLEM, "kubernetes", f"{unit} is {state}", host)
    active = {host: state for host, state in central.items() if state and state.startswith("active")}
    for host, state in active.items():
        figures, dummy, missing = state.partition("; ")
        report.state.append(f"ovn-kubernetes is active on {host}{figures.removeprefix('active')}")
        if " 0 refused" not in figures:
            report.add(
                WARNING,
                "kubernetes",
                "ovn-kubernetes has refused objects. List them: kubectl get events -A --field-selector reason=Refused",
            )
        if missing:
            report.add(
                WARNING,
                "kubernetes",
                f"Switches or workloads of the cluster are {missing}. Create them, or remove them from the variables.",
            )
    if central and not active:
        report.unknown.append(f"no active ovn-kubernetes was found on {few(list(central))}; without one, new pods wait")


def _states(hostvars: Mapping[str, Any], hosts: Sequence[str], unit: str) -> dict[str, Any]:
    """Return the status text of a service on each host that has answered; `None` if it is not running."""
    results = (
        (host, one) for host in hosts for one in hostvars[host].get("__ovn_health_kubernetes", {}).get("results", ())
    )
    shown = {host: one["status"] for host, one in results if one["item"] == unit and "status" in one}
    return {
        host: values.get("StatusText", "") if values.get("SubState") == "running" else None
        for host, values in shown.items()
    }
