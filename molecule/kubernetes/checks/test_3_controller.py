# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controller: unusual objects, its rights, and what it leaves unchanged."""

from __future__ import annotations

import json

from ansible_collections.northbound.ovn.molecule.kubernetes.checks.cluster import (
    CENTRAL,
    NBCTL,
    NODES,
    active,
    address,
    answers,
    applied,
    kubectl,
    made,
    on,
    only,
    playbook,
    pod,
    starts_pods,
    state,
    until,
)


def test_static_pod() -> None:
    on("h1", "cat > /etc/kubernetes/manifests/static.json", given=json.dumps(pod("static")))
    try:
        until(lambda: kubectl("get pod/static-h1", check=False), "1/1")
        answers("vm-1", f"{address('static', 'h1')}:8080", "static")
    finally:
        on("h1", "rm /etc/kubernetes/manifests/static.json")


def test_refused_object_and_missing_port_stop_nothing() -> None:
    on("c1", f"{NBCTL} lsp-del db-1")
    with applied(made("Service", "thief", "{externalIPs: [10.1.0.11], selector: {app: web}, ports: [{port: 8080}]}")):
        until(lambda: kubectl("describe service/thief"), "Refused", "externalIPs: 10.1.0.11")
        until(lambda: state(active()), "1 refused objects; missing in the Northbound: db-1")
        answers("client@h2", "10.1.0.11:8080", "h1 ")
        starts_pods("beside")
    on("c1", f"{NBCTL} lsp-add web db-1 -- lsp-set-addresses db-1 '02:00:00:00:01:12 10.1.0.12'")


def test_no_rule_grows_with_services() -> None:
    def rules() -> list[str]:
        return [on(node, "nft --stateless list ruleset; iptables-legacy-save | grep ^-A || true") for node in NODES]

    before = rules()
    services = [
        made(
            "Service",
            f"more-{n}",
            f"{{type: NodePort, selector: {{app: web}}, ports: [{{port: 8080, nodePort: {31000 + n}}}]}}",
        )
        for n in range(20)
    ]
    with applied(*services, only("client", "{podSelector: {}}")):
        answers("c2", f"{NODES['h1']}:31019")
        assert rules() == before


def test_controller_is_not_root() -> None:
    assert on("c1", "ps -o uid= -p $(systemctl show --property=MainPID --value ovn-kubernetes)") != "0"
    assert [state(host).partition(":")[0] for host in CENTRAL].count("active") == 1


def test_deploy_changes_nothing() -> None:
    assert "changed=0 unreachable=0" in (output := playbook("deploy", "--diff"))
    assert [task for task in output.split("TASK") if "changed: " in task] == []


def test_pods_reach_no_northbound() -> None:
    """h2 is a central host, and pods reach their nodes."""
    probe = "exec client -- sh -c 'nc -w 2 {} {} </dev/null && echo open || echo closed'"
    assert [kubectl(probe.format(NODES["h2"], port)).split()[0] for port in (10250, 6641)] == ["open", "closed"]
