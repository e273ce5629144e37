# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Traffic continues while parts of the cluster fail."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.molecule.kubernetes.checks.cluster import (
    ADDRESSES,
    CENTRAL,
    NBCTL,
    NODES,
    active,
    answers,
    is_ready,
    keeps_traffic,
    kubectl,
    on,
    playbook,
    podman,
    starts_pods,
    state,
    until,
)


def test_without_controllers() -> None:
    for host in CENTRAL:
        on(host, "systemctl stop ovn-kubernetes")
    try:
        keeps_traffic()
        assert "ovn-kubernetes is not running" in playbook("health", succeeds=False)
        on("c1", f"{NBCTL} lb-del ovnk8s.shop.web.tcp")
    finally:
        for host in CENTRAL:
            on(host, "systemctl start ovn-kubernetes")
    keeps_traffic()
    starts_pods("after-controllers")


def test_loss_of_the_active_controller() -> None:
    """Its host stops without closing connections."""
    host = active()
    podman("pause", f"ovn-kubernetes-{host}")
    try:
        until(lambda: " ".join(state(other) for other in CENTRAL if other != host), "active", seconds=60)
        starts_pods("after-failover")
    finally:
        podman("unpause", f"ovn-kubernetes-{host}")
    until(lambda: str(sorted(state(host)[:6] for host in CENTRAL)), "['active', 'standb', 'standb']")


@pytest.mark.parametrize(
    ("hosts", "units"),
    [(["h1"], "kube-apiserver"), (CENTRAL, "ovn-northd ovn-ovsdb-server-nb ovn-ovsdb-server-sb")],
    ids=["api", "databases"],
)
def test_traffic_stays(hosts: list[str], units: str) -> None:
    for host in hosts:
        on(host, f"systemctl kill --signal=KILL {units.split()[0]}; systemctl stop {units}")
    try:
        on("c1", "systemctl restart ovn-kubernetes")
        until(lambda: state("c1"), "failing")
        keeps_traffic()
    finally:
        for host in hosts:
            on(host, f"systemctl start --no-block {units}")
    until(lambda: kubectl("get --raw=/readyz", check=False)[:2], "ok")
    starts_pods("after-outage")


def test_power_failure_of_the_gateway_node() -> None:
    podman("kill", "ovn-kubernetes-h2")
    try:
        answers("web@h1", "192.0.2.100:8080", "c1 192.0.2.1")
        answers("c1", "192.0.2.80")
    finally:
        podman("start", "ovn-kubernetes-h2")
    answers("h2", f"{ADDRESSES['web@h2']}:8080")  # the pod has its address again, and the node its port
    answers("client@h2", f"{ADDRESSES['web@h1']}:8080")
    is_ready()
    keeps_traffic()
    answers("c2", f"{NODES['h2']}:30080")
