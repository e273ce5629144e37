# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module path_info with the names of pods, Services and policies.

The scenario kubernetes asks the playbook explain in a real cluster.
"""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.integration.manage.kubernetes.test_cluster_document import (
    NEWEST,
    joined,
    port,
)
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.cluster_objects import (
    backends,
    made,
    pod,
    policy,
    service,
)
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import nbctl, ovn_trace

pytestmark = pytest.mark.nightly
RUNNING = [pod("shop/web", "h1"), *(pod(f"shop/{name}", "h2") for name in ("client", "other", "quiet", "banned"))]
DENY = {"action": "Deny", "to": [{"networks": ["10.1.0.0/24"]}]}
SUBJECT = {"pods": {"namespaceSelector": {}, "podSelector": {"matchLabels": {"app": "banned"}}}}
DNS = service("shop/dns", "10.96.0.10", ports=[{"port": 53, "protocol": "UDP"}])
OBJECTS = [
    *RUNNING,
    pod("shop/waiting", "h1"),
    *(policy("shop/web", "web", "client"), policy("shop/closed", "web"), policy("vms/db", "db")),
    made(
        "NetworkPolicy",
        "shop/quiet",
        spec={"podSelector": {"matchLabels": {"app": "quiet"}}, "policyTypes": ["Egress"]},
    ),
    made("AdminNetworkPolicy", "no-vms", spec={"priority": 1, "subject": SUBJECT, "egress": [DENY]}),
    *(service("shop/web", "10.96.0.80"), backends("shop/web", "10.244.0.4"), service("shop/empty", "10.96.0.81")),
    *(service("shop/stale", "10.96.0.82"), backends("shop/stale", "10.244.0.99")),
    *(
        service("shop/public", "10.96.0.83", 30080, type="LoadBalancer", loadBalancerSourceRanges=["192.0.2.64/26"]),
        backends("shop/public", "10.244.1.5"),
    ),
    service("shop/pending", "10.96.0.84", 30081, type="LoadBalancer", loadBalancerIP="192.0.2.50"),
    *(DNS, {**backends("shop/dns", "10.244.1.5"), "ports": [{"name": "", "port": 53, "protocol": "UDP"}]}),
]


@pytest.fixture(name="site", scope="module")
def _site() -> Iterator[Site]:
    site = Site(Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp")), NEWEST)
    for cluster in joined(site.nb):
        cluster.apply(*OBJECTS)
    nbctl(
        site,
        "ls-add lab",
        "lsp-add lab vm-3",
        'lsp-set-addresses vm-3 "02:00:00:00:02:11 10.2.0.11"',
        "lrp-add edge edge-lab 02:00:00:00:02:01 10.2.0.1/24",
    )
    nbctl(
        site,
        "lsp-add lab lab-edge",
        "set Logical_Switch_Port lab-edge type=router addresses=router options:router-port=edge-lab",
    )
    run_module(
        "dns", {"remotes": site.nb.remotes, "name": "site", "switches": ["web"], "records": {"vm-1": "10.1.0.11"}}
    )
    places = {
        "h1": [port(RUNNING[0]), "vm-1", "vm-2", "vm-3", "ovnk8s-h1_node"],
        "h2": ["outsider", *map(port, RUNNING[1:]), "ovnk8s-h2_node"],
    }
    for chassis, names in places.items():
        site.add(chassis)
        for name in names:
            site.plug(chassis, name)
            site.until(name, "up", True)
    site.settle("hv")
    yield site
    site.stop()
    shutil.rmtree(site.directory)


def explain(site: Site, start: str, end: str, number: int | None, fails: str = "", **options: Any) -> dict[str, Any]:
    databases = {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, "executable": ovn_trace(site.release)}
    result = run_module(
        "path_info",
        {**databases, "from": start, "to": end, "destination_port": number, "answer_by": "simulation", **options},
        fails=fails,
    )
    print("\n".join(result.get("summary", ())))
    return result


@pytest.mark.parametrize(
    ("start", "end", "number", "code", "words"),
    [
        (
            "pod/shop/other",
            "service/shop/web",
            80,
            "acl",
            ["pod/shop/web receive tcp 8080 from pod/shop/other", "shop/closed, shop/web", "targetPort"],
        ),
        (
            "pod/shop/quiet",
            "vm-1",
            22,
            "acl",
            ["pod/shop/quiet send tcp 22 to vm-1", "isolate it: shop/quiet.", "egress rule"],
        ),
        ("pod/shop/client", "vm-2", 22, "acl", ["vm-2 receive", "vms/db"]),
        ("node/h2", "pod/shop/web", 8080, "acl", ["from node/h2"]),
        ("pod/shop/banned", "vm-1", 22, "acl", ["AdminNetworkPolicy no-vms denies"]),
        (
            "pod/shop/client",
            "svc/shop/empty",
            80,
            "no_backend",
            ["Service shop/empty has no usable endpoint", "targetPort"],
        ),
        ("pod/shop/client", "service/shop/stale", 80, "no_neighbor", ["Service shop/stale", "EndpointSlices"]),
        ("pod/shop/client", "10.96.0.80", 81, "no_service", ["tcp 81 at 10.96.0.80", "tcp 80"]),
        ("pod/shop/client", "service/shop/web", 81, "no_service", ["tcp 80 at 10.96.0.80"]),
        ("internet", "service/shop/pending", 80, "no_service", ["tcp 30081 at 192.0.2.1.", "kubectl describe"]),
        ("10.9.0.2", "pod/shop/web", 8080, "acl", ["from node/h2"]),
        ("pod/shop/client", "10.244.9.9", 80, "no_route", ["No pod"]),
        ("vm-3", "service/shop/web", 80, "balancer_bypassed", ["ovn_kubernetes_switches"]),
        ("vm-1", "node/h1", 22, "acl", ["A node only admits"]),
        ("outsider", "pod/shop/other", 80, "acl", ["LoadBalancer or NodePort"]),
        ("internet", "pod/shop/other", 80, "no_address", ["LoadBalancer or NodePort"]),
        ("internet", "service/shop/web", 80, "no_address", ["LoadBalancer or NodePort"]),
        ("outsider", "10.96.0.80", 80, "acl", ["Hosts outside"]),
        (
            "vm-1",
            "pod/shop/waiting",
            80,
            "port_unbound",
            ["pod/shop/waiting is bound to no chassis", "kubectl describe"],
        ),
        ("vm-1", "shop/web", 80, "not_found", ["pod/NAMESPACE/NAME"]),
    ],
)
def test_causes(site: Site, start: str, end: str, number: int, code: str, words: list[str]) -> None:
    result = explain(site, start, end, number)
    report = " ".join(result["summary"])
    assert result["cause"]["code"] == code
    assert [word for word in words if word not in report] == []
    # the controller would undo it
    assert "northbound.ovn." not in report.replace("northbound.ovn.health", "").replace("northbound.ovn.deploy", "")


@pytest.mark.parametrize(
    ("start", "end", "words"),
    [
        ("vm-1", "pod/shop/wep", 'did you mean "web"'),
        ("vm-1", "service/shop/headless", "headless; A headless Service has none"),
        ("vm-1", "service/web", "service/NAMESPACE/NAME"),
        ("service/shop/web", "vm-1", "one of its pods"),
        ("internet", "10.9.0.1", "reach without OVN"),
        ("internet", "node/h1", "reach without OVN"),
    ],
)
def test_no_verdict_about_what_ovn_does_not_see(site: Site, start: str, end: str, words: str) -> None:
    explain(site, start, end, 30080, fails=words)


def test_healthy_paths(site: Site) -> None:
    assert explain(site, "node/h1", "service/shop/web", 80)["cause"] is None
    assert explain(site, "pod/shop/client", "node/h1", 30080)["balancer"] == "ovnk8s.shop.public.tcp.external.nodes"
    assert "pending" not in str(explain(site, "outsider", "192.0.2.1", 30080)["fine"])
    # a routing policy leads to the node
    assert "routes it" not in explain(site, "pod/shop/client", "10.9.0.1", 22)["summary"][1]
    result = explain(site, "pod/shop/client", "service/shop/web", 80)
    assert result["cause"] is None
    assert all(
        word in result["summary"][1]
        for word in ("pod/shop/web is up on h1", "NetworkPolicy shop/web allows", "Service shop/web has")
    )
    # although the switch has DNS records
    assert explain(site, "vm-1", "service/shop/dns", 53, protocol="udp")["cause"] is None


@pytest.mark.parametrize(
    ("start", "number", "address"),
    [("vm-1", 80, "10.96.0.83"), ("internet", 80, "192.0.2.80"), ("internet", 30080, "192.0.2.1")],
)
def test_address_of_a_service(site: Site, start: str, number: int, address: str) -> None:
    assert explain(site, start, "service/shop/public", number)["trace"]["packet"]["destination"] == address
