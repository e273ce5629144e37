# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connections between pods, nodes, Services, virtual machines and hosts outside."""

from __future__ import annotations

from ansible_collections.northbound.ovn.molecule.kubernetes.checks.cluster import (
    ADDRESSES,
    NBCTL,
    NODES,
    answers,
    applied,
    ask,
    is_dropped,
    is_ready,
    kubectl,
    made,
    on,
    pod,
    pods,
    until,
)


def test_pods_and_virtual_machines() -> None:
    for server in ("web@h1", "web@h2"):
        answers("client@h2", f"{ADDRESSES[server]}:8080", ADDRESSES["client@h2"])
        answers("vm-1", f"{ADDRESSES[server]}:8080", "10.1.0.11")
        answers("h1", f"{ADDRESSES[server]}:8080")
    answers("client@h2", "10.1.0.11:8080", ADDRESSES["client@h2"])


def test_cluster_ips() -> None:
    for client in ("client@h2", "web@h1", "h1", "h2", "vm-1"):
        assert len({answers(client, "10.96.0.80").split()[0] for dummy in range(14)}) == 2
        answers(client, "10.96.0.90", "h1 ")  # a backend in the network of a node
    assert len({answers("client@h2", "10.96.0.81") for dummy in range(8)}) == 1
    for target in ("10.96.0.91", "10.96.9.9"):
        answers("client@h2", target, "refused")


def test_unready_backend() -> None:
    sick, healthy = (one["metadata"]["name"] for one in pods("--selector=app=web"))
    kubectl(f"exec {sick} -- mv /www/ready /www/unready")
    try:
        until(lambda: str({ask("client@h2", "10.96.0.80").split(" ")[0] for dummy in range(14)}), str({healthy}))
    finally:
        kubectl(f"exec {sick} -- mv /www/unready /www/ready")
    is_ready()


def test_dns_and_api_server() -> None:
    until(lambda: kubectl("exec client -- wget -qO- http://web/cgi-bin/who", check=False), "web-")
    assert on("h2", "kubectl --server=https://10.96.0.1 get --raw=/readyz") == "ok"


def test_clients_outside() -> None:
    assert kubectl("get service/web --output=jsonpath={.status.loadBalancer.ingress[0].ip}") == "192.0.2.80"
    for target in ("192.0.2.80", "192.0.2.1:30080"):
        answers("c1", target, "web-", "192.0.2.100")
    answers("c1", kubectl("get service/host --output=jsonpath={.status.loadBalancer.ingress[0].ip}"), "h1 192.0.2.100")
    for client in ("client@h2", "vm-1"):
        answers(client, "192.0.2.80")
    for target in ("10.96.0.80", f"{ADDRESSES['web@h1']}:8080"):
        is_dropped("c1", target)


def test_node_ports_at_the_addresses_of_nodes() -> None:
    own = kubectl("get service/host --output=jsonpath={.spec.ports[0].nodePort}")  # its backend is in the network of h1
    for target in NODES.values():
        for client, source in (
            ("c2", ".3"),
            ("h1", ".3"),
            ("client@h2", ADDRESSES["client@h2"]),
            ("vm-1", "10.1.0.11"),
        ):
            assert answers(client, f"{target}:30080").endswith(source)
            answers(client, f"{target}:{own}", "h1 ")


def test_emptied_rules_return() -> None:
    on("h2", "nft flush chain ip ovn_kubernetes prerouting")
    until(lambda: on("h2", "nft list chain ip ovn_kubernetes prerouting"), "dnat")
    answers("c2", f"{NODES['h2']}:30080")


def test_node_without_forwarding() -> None:
    def node_state() -> str:
        return on("h2", "systemctl show --property=StatusText --value ovn-kubernetes-node")

    on("h2", "sysctl net.ipv4.ip_forward=0")
    try:
        until(node_state, "failing", "ip_forward")
    finally:
        on("h2", "sysctl net.ipv4.ip_forward=1")
    until(node_state, "connected")


def test_session_affinity() -> None:
    """The first connection of each client works too."""
    spec = (
        "{clusterIP: 10.96.0.70, sessionAffinity: ClientIP, selector: {app: web}, ports: [{port: 80, targetPort: "
        "http}]}"
    )
    with applied(made("Service", "sticky", spec)):
        until(
            lambda: on("c1", f"{NBCTL} lb-list ovnk8s.shop.sticky.tcp", check=False),
            ADDRESSES["web@h1"],
            ADDRESSES["web@h2"],
        )
        on("c1", f"{NBCTL} --wait=hv sync")
        for client in ("client@h2", "vm-1"):
            (server,) = {ask(client, "10.96.0.70") for dummy in range(8)}
            assert server.startswith("web-")


def test_nodes_are_closed_to_the_site() -> None:
    with applied(
        {
            **(listener := pod("private", "h1", "httpd -f -p 0.0.0.0:8091 -h /www")),
            "spec": {**listener["spec"], "hostNetwork": True},
        }
    ):
        own = answers("h1", f"{ADDRESSES['web@h1']}:8080").split()[1]
        for target in (NODES["h1"], own):
            answers("client@h2", f"{target}:8091", "h1 ")
            is_dropped("vm-1", f"{target}:8091")


def test_snat_and_egress_ip() -> None:
    answers("client@h2", "192.0.2.100:8080", "c1 192.0.2.1")
    with applied(
        made(
            "EgressIP",
            "client",
            "{egressIPs: [192.0.2.87], namespaceSelector: {}, podSelector: {matchLabels: {app: client}}}",
            "",
        )
    ):
        answers("client@h2", "192.0.2.100:8080", "c1 192.0.2.87")
        answers("client@h2", "10.1.0.11:8080", ADDRESSES["client@h2"])
        answers("web@h1", "192.0.2.100:8080", "c1 192.0.2.1")
