# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the playbook health reports about the services of the role ovn_kubernetes."""

from __future__ import annotations

from typing import Any

from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.kubernetes import (
    check_active_controller,
    check_services,
)
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.report import HealthReport
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.site import CheckedSite


def lines(**states: str) -> list[str]:
    """Return the report for hosts with these status texts.

    Names of central hosts begin with c; a text after a minus is that of a stopped service.
    """
    hostvars: dict[str, Any] = {"c9": {}}  # unreachable
    for host, text in states.items():
        status = {"SubState": "dead" if text.startswith("-") else "running", "StatusText": text.lstrip("-")}
        unit = "ovn-kubernetes" if host.startswith("c") else "ovn-kubernetes-node"
        observed = {"kubernetes": {"results": [{"item": unit, "status": status}]}}
        hostvars[host] = {"__ovn_health_first": {"observed": observed}}
    groups = {
        "ovn_central": [host for host in hostvars if host.startswith("c")],
        "ovn_kubernetes": [host for host in hostvars if host.startswith("h")],
    }
    site = CheckedSite(hostvars, groups)
    report = HealthReport()
    check_services(report, site)
    check_active_controller(report, site)
    return [" ".join(line.split()).partition(". ")[0] for line in report.result()["lines"][:-1]]


def test_healthy() -> None:
    assert lines() == []
    found = lines(c1="standby", c2="active: 3 pods, 0 refused objects", h1="connected: k8s0 has 10.244.0.2/24")
    assert found == ["ok ovn-kubernetes is active on c2: 3 pods, 0 refused objects"]


def test_warnings() -> None:
    assert lines(c1="active: 3 pods, 10 refused objects; missing in the Northbound: db-1")[1:] == [
        "warning ovn-kubernetes has refused objects",
        "warning Switches or workloads of the cluster are missing in the Northbound: db-1",
    ]


def test_problems() -> None:
    assert lines(c1="-active: 3 pods, 0 refused objects", c2="failing: no answer", h1="waiting: no port") == [
        "unknown no active ovn-kubernetes was found on c1, c2; without one, new pods wait",
        "PROBLEM c1: ovn-kubernetes is not running",
        "PROBLEM c2: ovn-kubernetes is failing: no answer [daemon_disconnected]",
        "PROBLEM h1: ovn-kubernetes-node is waiting: no port [daemon_disconnected]",
    ]
