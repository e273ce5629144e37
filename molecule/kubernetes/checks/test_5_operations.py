# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks that operate the site, and the removal of the cluster's network."""

from __future__ import annotations

import time

from ansible_collections.northbound.ovn.molecule.kubernetes.checks.cluster import (
    ADDRESSES,
    CENTRAL,
    HERE,
    NODES,
    address,
    ansible,
    answers,
    applied,
    is_ready,
    keeps_traffic,
    on,
    playbook,
    pod,
    starts_pods,
    state,
    until,
)


def test_upgrade() -> None:
    """The lab has no package source.

    Replaced programs are enough for the playbook to drain the gateways, and to restart all daemons.
    """
    programs = "$(realpath $(which ovsdb-server ovs-vswitchd ovn-northd ovn-controller))"
    for host in (*CENTRAL, "h1"):
        on(
            host,
            (
                f"rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*; for file in {programs}; "
                "do cp -a $file $file.new && mv $file.new $file; done"
            ),
        )
    playbook("upgrade")
    assert "(deleted)" not in on(
        "h2", "for name in ovs-vswitchd ovn-northd ovn-controller; do readlink /proc/$(pidof $name)/exe; done"
    )
    answers("client@h2", f"{ADDRESSES['web@h1']}:8080")
    for port in ("vm-1", "db-1"):  # unlike pods, their interfaces belong to Open vSwitch
        ansible("ansible", "h1", "--module-name=northbound.ovn.vif", f"--args=port={port}")
    keeps_traffic()
    answers("c2", f"{NODES['h1']}:30080")
    starts_pods("after-upgrade")


def test_restore() -> None:
    """A pod that is newer than the backup gets its port again, with its address."""
    playbook("backup")
    with applied(pod("newer")):
        is_ready("newer")
        playbook(
            "restore",
            f"--extra-vars=ovn_restore_confirm=true ovn_restore_time={time.strftime('%Y%m%dT%H%M%S', time.gmtime())}",
        )
        answers("client@h2", f"{address('newer', 'h1')}:8080", "newer")
    starts_pods("after-restore")


def test_new_ca() -> None:
    playbook("rotate_certificates", "--extra-vars=ovn_rotate_certificates_leaked=true")
    starts_pods("after-rotation")
    until(lambda: str(sorted(state(host)[:6] for host in CENTRAL)), "['active', 'standb', 'standb']")


def test_health() -> None:
    assert "ovn-kubernetes is active on" in playbook("health")
    program = (HERE.parents[1] / "roles/ovn_metrics/files/ovn_metrics.py").read_text()
    metrics = "".join(
        on(host, "python3 - --role=central /run/ovn.prom && cat /run/ovn.prom", given=program) for host in CENTRAL
    )
    assert (metrics.count("\novn_kubernetes_active 1"), metrics.count("\novn_kubernetes_refused_objects 0")) == (1, 1)


def test_absent() -> None:
    playbook("deploy", "--extra-vars=ovn_kubernetes_state=absent", "--tags=ovn_kubernetes_service")
    rows = on("c1", "ovsdb-client dump unix:/run/ovn/ovnnb_db.sock OVN_Northbound").splitlines()
    assert [row for row in rows if "ovnk8s" in row and ":change:" not in row] == []  # the journal names removed rows
    for node in NODES:
        assert "k8s0" not in on(node, "ip link; ovs-vsctl show; nft list ruleset") + (
            rest := on(node, "ip rule; ls /etc/cni/net.d /etc/systemd/system")
        )
        assert not any(word in rest for word in ("6642", "ovn-cluster", "ovn-kubernetes"))
    answers("vm-1", "10.1.0.12:8080", "h1 ")


def test_remove() -> None:
    playbook("deploy", "--tags=ovn_kubernetes_service")
    keeps_traffic()  # the pods have their addresses again
    playbook("remove", "--extra-vars=ovn_remove_confirm=4@10.162.0.11 ovn_remove_ports=true")
    for host in (*CENTRAL, "h1"):
        left = on(
            host,
            (
                "ip link; ip rule; nft list tables; ls /etc/cni/net.d /etc/ovn /etc/systemd/system /usr/local/lib; "
                "pgrep -af 'kubernetes[._][pn]'"
            ),
            check=False,
        )
        assert not any(
            word in left for word in ("k8s0", "6642", "ovn_kubernetes", "ovn-cluster", "ovn-kubernetes", "kubeconfig")
        ), left
