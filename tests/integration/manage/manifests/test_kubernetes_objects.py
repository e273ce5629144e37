# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Services, policies and EgressIPs in the network of examples/kubernetes-objects: packets between a host with the
workloads, two gateways and the outside.
"""

from __future__ import annotations

import json
import shutil
import sys
import tempfile
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Event
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.filter.kubernetes_objects import kubernetes_objects
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.objects import translate
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.places import UsableSite
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.ranges import Ranges
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import drain, wait_for_flows
from ansible_collections.northbound.ovn.tests.support.traffic.fabric import Answer, Fabric
from ansible_collections.northbound.ovn.tests.support.traffic.frames import packet

EXAMPLE = ROOT / "examples/kubernetes-objects"
PROVIDER = {"source": "192.0.2.1", "source_mac": "02:00:00:00:99:01"}
RANGES = {"external_ips": ["192.0.2.64/27"]}
WORKLOADS = [
    {"port": "rack-web-1", "addresses": "10.6.0.11", "labels": {"app": "web"}, "ports": {"dns": 5353}},
    {"port": "rack-web-2", "addresses": "10.6.0.12", "labels": {"app": "web"}},
]


@pytest.fixture(name="fabric", scope="module", params=suites())
def _fabric(request: pytest.FixtureRequest) -> Iterator[Fabric]:
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    (play,) = yaml.safe_load((EXAMPLE / "network.yml").read_text())
    given = play["vars"]
    objects = kubernetes_objects(
        yaml.safe_load_all((EXAMPLE / "manifests.yml").read_text()),
        given["workloads"],
        given["namespaces"],
        **given["places"],
    )
    plan = {
        "chassis": ["h1", "gw1", "gw2"],
        "places": {"h1": ["rack-web-1", "rack-web-2", "rack-db-1"]},
        "physical_network": "physnet1",
        "behind": {"street-provider": ["world", None]},
        "outside": [{**PROVIDER, "to": "192.0.2.2"}],
        # a busy machine must not cause a failover
        "document": {**given["network"], "nb_global": {"options": {"bfd-mult": 20}}},
        "later": [{"since": "", "document": objects}],
        "claims": {},
        "mirrors": [],
    }
    fabric = Fabric(directory, request.param, plan)
    yield fabric
    fabric.stop()
    shutil.rmtree(directory)


def shown(fabric: Fabric, sender: str, to: str, port: int, protocol: str = "tcp", **more: str) -> Answer:
    """Return where a packet arrives, with its addresses. The module trace must say the same."""
    result, said, seen = fabric.ask({"from": sender, "to": to, "protocol": protocol, "destination_port": port, **more})
    assert said == seen or any("affinity_timeout" in limit for limit in result["limits"]), (
        result["summary"],
        said,
        seen,
    )
    return seen


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("sender", "address", "more"), [("rack-db-1", "10.96.0.10", {}), ("street-provider", "192.0.2.80", PROVIDER)]
)
def test_service(fabric: Fabric, sender: str, address: str, more: dict[str, str]) -> None:
    """Workloads and outside clients reach a web server, and stay on it."""
    # OVN drops the first packet of a client
    dummy, *later = [shown(fabric, sender, address, 80, **more) for dummy in range(6)]
    source = more.get("source", "10.6.0.21")
    assert later[0] in [{(f"rack-web-{number}", f"{source} > 10.6.0.1{number}:8080")} for number in (1, 2)]
    assert all(seen == later[0] for seen in later)


@pytest.mark.parametrize(
    ("sender", "source"), [("rack-web-1", "192.0.2.33"), ("rack-web-2", "192.0.2.33"), ("rack-db-1", "10.6.0.21")]
)
@pytest.mark.slow
def test_egress_ip(fabric: Fabric, sender: str, source: str) -> None:
    assert shown(fabric, sender, "198.51.100.9", 443) == {("street-provider", f"{source} > 198.51.100.9:443")}


def test_between_workloads(fabric: Fabric) -> None:
    assert shown(fabric, "rack-web-1", "rack-db-1", 5432) == {("rack-db-1", "10.6.0.11 > 10.6.0.21:5432")}
    assert shown(fabric, "rack-web-1", "rack-db-1", 22) == set()


def test_headless_service(fabric: Fabric) -> None:
    (row,) = fabric.site.sb.rows("DNS")
    assert row["records"] == ["map", [["db.shop.svc.cluster.local", "10.6.0.21"]]]


def test_changed_service(fabric: Fabric) -> None:
    """Old ports, backends and affinity disappear. A port without backends rejects connections."""
    nb = fabric.site.nb

    def apply(spec: str, workloads: list[dict[str, Any]]) -> None:
        manifest = {
            "kind": "Service",
            "metadata": {"name": "dns"},
            "spec": {"selector": {"app": "web"}, **yaml.safe_load(spec)},
        }
        document = kubernetes_objects(
            manifest, workloads, switches=["rack"], prefix="other", health_checks=["10.6.0.99/24"]
        )
        arguments = {"remotes": nb.remotes, "document": document, "owner": "other", "prune": True}
        assert run_module("topology", arguments)["changed"]
        assert not run_module("topology", arguments)["changed"]
        fabric.site.settle("hv")

    apply(
        (
            "{clusterIP: 10.96.0.53, sessionAffinity: ClientIP, ports: [{port: 53, protocol: UDP, targetPort: dns}, "
            "{port: 54, protocol: UDP}]}"
        ),
        WORKLOADS,
    )
    row = nb.row("Load_Balancer", ["name", "==", "other.default.dns.udp"])
    assert row["vips"] == ["map", [["10.96.0.53:53", "10.6.0.11:5353"], ["10.96.0.53:54", "10.6.0.11:54,10.6.0.12:54"]]]
    wait_for(
        lambda: {monitor["port"] for monitor in fabric.site.sb.rows("Service_Monitor")} == {54, 5353},
        "OVN checks the backends",
    )
    apply("{clusterIP: 10.96.0.53, ports: [{port: 53, protocol: UDP, targetPort: dns}]}", WORKLOADS[1:])
    assert shown(fabric, "rack-db-1", "10.96.0.53", 53, "udp") == {("rack-db-1", "rejected")}
    row = nb.row("Load_Balancer", ["name", "==", "other.default.dns.udp"])
    assert row["vips"] == ["map", [["10.96.0.53:53", ""]]]
    assert row["ip_port_mappings"] == ["map", [["10.6.0.12", "rack-web-2:10.6.0.99"]]]
    assert row["options"] == ["map", [["reject", "true"]]]


@pytest.mark.slow
def test_egress_policy_is_about_backends(fabric: Fabric) -> None:
    """A workload that may only connect to the web servers also reaches them through their service."""
    spec = {
        "podSelector": {"matchLabels": {"app": "db"}},
        "policyTypes": ["Egress"],
        "egress": [{"to": [{"podSelector": {"matchLabels": {"app": "web"}}}]}],
    }
    policy = {"kind": "NetworkPolicy", "metadata": {"name": "out"}, "spec": spec}
    workloads = [*WORKLOADS, {"port": "rack-db-1", "labels": {"app": "db"}}]
    for manifests, outside in (([policy], set()), ([], {("street-provider", "10.6.0.21 > 198.51.100.9:443")})):
        document = kubernetes_objects(manifests, workloads, prefix="out")
        run_module("topology", {"remotes": fabric.site.nb.remotes, "document": document, "owner": "out", "prune": True})
        fabric.site.settle("hv")
        assert shown(fabric, "rack-db-1", "198.51.100.9", 443) == outside
        # OVN may drop the first packet of a client
        seen = [shown(fabric, "rack-db-1", "10.96.0.10", 80) for dummy in range(2)][1]
        assert seen in [{(f"rack-web-{number}", f"10.6.0.21 > 10.6.0.1{number}:8080")} for number in (1, 2)]


@pytest.mark.slow
def test_workload_reaches_itself_through_its_service(fabric: Fabric) -> None:
    """No policy can forbid this. Other workloads stay out."""
    workloads = [{"port": "rack-db-1", "addresses": "10.6.0.21", "labels": {"app": "db"}}, {"port": "rack-web-1"}]
    policy = {"kind": "NetworkPolicy", "metadata": {"name": "closed"}, "spec": {"policyTypes": ["Ingress", "Egress"]}}
    service = {
        "kind": "Service",
        "metadata": {"name": "own"},
        "spec": {"clusterIP": "10.96.0.77", "selector": {"app": "db"}, "ports": [{"port": 80}]},
    }
    for manifests in ([policy, service], []):
        document = kubernetes_objects(manifests, workloads, prefix="own", switches=["rack"])
        run_module("topology", {"remotes": fabric.site.nb.remotes, "document": document, "owner": "own", "prune": True})
        fabric.site.settle("hv")
        if manifests:
            questions = [
                {"from": sender, "to": "10.96.0.77", "protocol": "tcp", "destination_port": 80}
                for sender in ("rack-db-1", "rack-web-1")
            ]
            assert [fabric.ask(question)[2] for question in questions] == [
                {("rack-db-1", "10.96.0.77 > 10.6.0.21:80")},
                set(),
            ]


@pytest.mark.slow
def test_egress_firewall(fabric: Fabric) -> None:
    """Its first matching rule decides about addresses outside, and policies must allow the connection too."""
    rules = """[{type: Allow, to: {cidrSelector: 198.51.100.0/24},
        ports: [{protocol: TCP, port: 443}, {protocol: TCP, port: 22}]},
        {type: Allow, to: {dnsName: example.org}}, {type: Deny, to: {cidrSelector: 0.0.0.0/0}}]"""
    firewall = {"kind": "EgressFirewall", "metadata": {"name": "default"}, "spec": {"egress": yaml.safe_load(rules)}}
    ports = [{"port": port} for port in (443, 80, 5432)]
    policy = {
        "kind": "NetworkPolicy",
        "metadata": {"name": "out"},
        "spec": {"policyTypes": ["Egress"], "egress": [{"ports": ports}]},
    }
    service = {
        "kind": "Service",
        "metadata": {"name": "db"},
        "spec": {"clusterIP": "10.96.0.78", "selector": {"app": "db"}, "ports": [{"port": 5432}]},
    }
    workloads = [
        {"port": "rack-web-2"},
        {"port": "rack-db-1", "addresses": "10.6.0.21", "namespace": "default", "labels": {"app": "db"}},
    ]
    for manifests in ([firewall, policy, service], []):
        document = kubernetes_objects(manifests, workloads, prefix="fire", switches=["rack"])
        run_module(
            "topology", {"remotes": fabric.site.nb.remotes, "document": document, "owner": "fire", "prune": True}
        )
        fabric.site.settle("hv")
        if manifests:
            reached = [shown(fabric, "rack-web-2", "198.51.100.9", port) != set() for port in (443, 80, 22)]
            assert reached == [True, False, False]
            assert shown(fabric, "rack-web-2", "10.96.0.78", 5432) == {("rack-db-1", "10.6.0.12 > 10.6.0.21:5432")}


@pytest.mark.slow
def test_source_ranges_and_marks(fabric: Fabric) -> None:
    """Only some clients reach the address of a load balancer, from outside and inside.

    Packets of a workload are marked by their destination.
    """
    spec = {
        "type": "LoadBalancer",
        "clusterIP": "10.96.0.79",
        "loadBalancerIP": "192.0.2.79",
        "selector": {"app": "two"},
        "ports": [{"port": 80}],
    }
    service = {
        "kind": "Service",
        "metadata": {"name": "few"},
        "spec": {**spec, "loadBalancerSourceRanges": ["192.0.2.0/28", "10.6.0.21/32"]},
    }
    qos = {
        "kind": "EgressQoS",
        "metadata": {"name": "default"},
        "spec": {"egress": [{"dscp": 46, "dstCIDR": "10.6.0.21/32"}, {"dscp": 10}]},
    }
    workloads = [{"port": "rack-web-2", "addresses": "10.6.0.12", "labels": {"app": "two"}}]
    for manifests in ([service, qos], []):
        document = kubernetes_objects(
            manifests, workloads, prefix="few", switches=["rack"], routers=["gate"], outside=["street"], ranges=RANGES
        )
        run_module("topology", {"remotes": fabric.site.nb.remotes, "document": document, "owner": "few", "prune": True})
        fabric.site.settle("hv")
        if manifests:
            reached = {"rack-web-1": False, "rack-db-1": True}
            assert {sender: shown(fabric, sender, "192.0.2.79", 80) != set() for sender in reached} == reached
            assert shown(fabric, "rack-web-1", "10.96.0.79", 80) != set()
            for source, arrives in (("192.0.2.1", True), ("192.0.2.99", False)):
                assert (
                    shown(fabric, "street-provider", "192.0.2.79", 80, **{**PROVIDER, "source": source}) != set()
                ) == arrives
            sizes = fabric.wire.sizes()
            assert shown(fabric, "rack-web-2", "rack-web-1", 80) != set()
            assert {frame[15] >> 2 for frame in fabric.wire.seen("rack-web-1", sizes["rack-web-1"])} == {10}


@pytest.mark.slow
def test_egress_service(fabric: Fabric) -> None:
    """A workload has the address of its load balancer outside, at which clients still reach it."""
    spec = {"type": "LoadBalancer", "loadBalancerIP": "192.0.2.81", "selector": {"app": "db"}, "ports": [{"port": 80}]}
    manifests = [
        {"kind": "Service", "metadata": {"name": "out"}, "spec": spec},
        {"kind": "EgressService", "metadata": {"name": "out"}, "spec": {"sourceIPBy": "LoadBalancerIP"}},
        {
            "kind": "NetworkPolicy",
            "metadata": {"name": "in"},
            "spec": {"ingress": [{"from": [{"ipBlock": {"cidr": "192.0.2.0/24"}}]}]},
        },
    ]
    workloads = [{"port": "rack-db-1", "addresses": "10.6.0.21", "labels": {"app": "db"}}]
    for given, source in ((manifests, "192.0.2.81"), ([], "10.6.0.21")):
        document = kubernetes_objects(
            given,
            workloads,
            prefix="out",
            routers=["gate"],
            gateway={"router": "gate", "port": "gate-street"},
            ranges=RANGES,
        )
        run_module("topology", {"remotes": fabric.site.nb.remotes, "document": document, "owner": "out", "prune": True})
        fabric.site.settle("hv")
        assert shown(fabric, "rack-db-1", "198.51.100.9", 443) == {("street-provider", f"{source} > 198.51.100.9:443")}
        if given:
            assert shown(fabric, "street-provider", "192.0.2.81", 80, **PROVIDER) == {
                ("rack-db-1", "192.0.2.1 > 10.6.0.21:80")
            }


@pytest.fixture(name="apply")
def _apply(fabric: Fabric) -> Iterator[Callable[[dict[str, Any]], None]]:
    """Return a function that replaces the document of the test."""

    def apply(document: dict[str, Any]) -> None:
        run_module(
            "topology",
            {
                "remotes": fabric.site.nb.remotes,
                "document": document,
                "owner": "test",
                "prune": True,
                "prune_limit": "100%",
            },
        )
        fabric.site.settle("hv")

    yield apply
    apply({})


def made(kind: str, name: str, spec: str) -> dict[str, Any]:
    return {"kind": kind, "metadata": {"name": name}, "spec": yaml.safe_load(spec)}


def sliced(service: str, *endpoints: str) -> dict[str, Any]:
    """Return the EndpointSlice of a Service, for the web servers in their order."""
    ends = [{"addresses": [one["addresses"]], **yaml.safe_load(text)} for one, text in zip(WORKLOADS, endpoints)]
    metadata = {"name": service, "labels": {"kubernetes.io/service-name": service}}
    return {
        "kind": "EndpointSlice",
        "metadata": metadata,
        "addressType": "IPv4",
        "ports": [{"port": 80}],
        "endpoints": ends,
    }


def test_cluster_ips_stay_inside(fabric: Fabric, apply: Callable[..., None]) -> None:
    """The option also takes them from a router that has them. The address of the load balancer stays."""
    service = made(
        "Service",
        "in",
        (
            "{type: LoadBalancer, clusterIP: 10.96.0.82, loadBalancerIP: 192.0.2.82, selector: {app: web}, ports: "
            "[{port: 80}]}"
        ),
    )
    for published in (True, False):
        apply(
            kubernetes_objects(
                service,
                WORKLOADS[:1],
                prefix="test",
                switches=["rack"],
                routers=["gate"],
                cluster_ips_on_routers=published,
                ranges=RANGES,
            )
        )
        arrived = {("rack-web-1", "192.0.2.1 > 10.6.0.11:80")}
        assert (shown(fabric, "street-provider", "10.96.0.82", 80, **PROVIDER) == arrived) == published
    assert shown(fabric, "street-provider", "192.0.2.82", 80, **PROVIDER) == arrived
    assert shown(fabric, "rack-db-1", "10.96.0.82", 80) == {("rack-web-1", "10.6.0.21 > 10.6.0.11:80")}


def test_readiness_and_protocols(fabric: Fabric, apply: Callable[..., None]) -> None:
    """A selected workload gets no connections while it is not ready, and none for a named port that it has for another
    protocol.
    """
    workloads = [{**one, "ports": [{"name": "dns", "containerPort": 5353, "protocol": "UDP"}]} for one in WORKLOADS]
    ports = "[{port: 54, targetPort: dns}, {port: 54, protocol: UDP, targetPort: dns}]"
    service = made("Service", "dns", f"{{clusterIP: 10.96.0.83, selector: {{app: web}}, ports: {ports}}}")
    apply(
        kubernetes_objects(
            [service, sliced("dns", "conditions: {ready: false}")], workloads, prefix="test", switches=["rack"]
        )
    )
    assert shown(fabric, "rack-db-1", "10.96.0.83", 54, "udp") == {("rack-web-2", "10.6.0.21 > 10.6.0.12:5353")}
    assert fabric.site.nb.row("Load_Balancer", ["name", "==", "test.default.dns.udp"])["vips"] == [
        "map",
        [["10.96.0.83:54", "10.6.0.12:5353"]],
    ]
    assert shown(fabric, "rack-db-1", "10.96.0.83", 54) == {("rack-db-1", "rejected")}


def test_objects_of_a_cluster(fabric: Fabric, apply: Callable[..., None]) -> None:
    """Refused objects take no address and open nothing, and the others work."""
    objects = [
        made("Service", "thief", "{clusterIP: 10.96.0.84, externalIPs: [10.6.0.11], ports: [{port: 80}]}"),
        sliced("thief", "conditions: {ready: false}", "{}"),
        made(
            "Service",
            "local",
            "{clusterIP: 10.96.0.85, internalTrafficPolicy: Local, selector: {app: web}, ports: [{port: 80}]}",
        ),
        sliced("local", "{nodeName: h1, conditions: {ready: false, terminating: true}}", "nodeName: h2"),
        made("Service", "empty", "{clusterIP: 10.96.0.86, selector: {app: web}, ports: [{port: 80}]}"),
        made(
            "NetworkPolicy", "odd", "{podSelector: {matchLabels: {odd: x}}, ingress: [{}, {ports: [{protocol: ICMP}]}]}"
        ),
    ]
    places = UsableSite(["rack"], ranges=Ranges.of({"external_ips": ["192.0.2.64/27"]}), node_switches={"h1": "rack"})
    found = translate(objects, [WORKLOADS[0], {**WORKLOADS[1], "labels": {"odd": "x"}}], {}, "test", places, {})
    assert [one.name for one in found.refused] == ["thief", "odd"]
    apply(found.document)
    for address in ("10.6.0.11", "10.96.0.85"):
        assert shown(fabric, "rack-db-1", address, 80) == {("rack-web-1", "10.6.0.21 > 10.6.0.11:80")}
    assert shown(fabric, "rack-db-1", "10.96.0.86", 80) == {("rack-db-1", "rejected")}
    assert shown(fabric, "rack-db-1", "10.6.0.12", 80) == set()


# What release 0.1.0 made of the policy in the test below.
EARLIER = """
port_groups:
  - name: move.default.one.INGRESS
    ports: [rack-web-2]
    external_ids: {kubernetes: NetworkPolicy default/one}
    acls:
      - direction: to-lport
        priority: 1002
        match: outport == @move.default.one.INGRESS && tcp.dst == 22 && (ip4.src == $move.default.one.INGRESS0_ip4 ||
          ip6.src == $move.default.one.INGRESS0_ip6)
        action: allow-related
  - {name: move.default.one.INGRESS0, ports: [rack-web-1], external_ids: {kubernetes: NetworkPolicy default/one}}
  - name: move.INGRESS
    ports: [rack-web-2]
    acls:
      - {direction: to-lport, priority: 1002, match: outport == @move.INGRESS && (nd || nd_ra), action: allow}
      - {direction: to-lport, priority: 1001, match: outport == @move.INGRESS && ip, action: drop}
"""


@pytest.mark.slow
def test_policies_of_an_earlier_release(fabric: Fabric) -> None:
    """Its port groups are replaced while packets flow: none is lost, and none gets in."""

    def apply(document: dict[str, Any]) -> None:
        run_module(
            "topology", {"remotes": fabric.site.nb.remotes, "document": document, "owner": "move", "prune": True}
        )
        fabric.site.settle("hv")
        wait_for_flows()

    def send(stopped: Event, sent: list[str]) -> None:
        number = 0
        while not stopped.wait(0.02):
            number += 1
            for sender, ip in (("rack-web-1", 11), ("rack-db-1", 21)):
                fields = {
                    "source": f"10.6.0.{ip}",
                    "source_mac": f"02:00:00:00:06:{ip}",
                    "destination": "10.6.0.12",
                    "destination_mac": "02:00:00:00:06:12",
                }
                sent.append(f"{sender} {number:05}")
                ports = {"source_port": 10000 + number, "destination_port": 22}
                fabric.wire.send(sender, packet({**fields, **ports, "protocol": "tcp", "ttl": 64}, sent[-1].encode()))

    workloads = [
        {"port": "rack-web-1", "labels": {"app": "client"}},
        {"port": "rack-web-2", "labels": {"app": "server"}},
    ]
    rule = {"from": [{"podSelector": {"matchLabels": {"app": "client"}}}], "ports": [{"port": 22}]}
    spec = {"podSelector": {"matchLabels": {"app": "server"}}, "ingress": [rule]}
    apply(yaml.safe_load(EARLIER))
    before, stopped, sent = fabric.wire.sizes()["rack-web-2"], Event(), list[str]()
    with ThreadPoolExecutor() as pool:
        sending = pool.submit(send, stopped, sent)
        apply(
            kubernetes_objects(
                {"kind": "NetworkPolicy", "metadata": {"name": "one"}, "spec": spec}, workloads, prefix="move"
            )
        )
        stopped.set()
        sending.result()
    drain()
    received = b"".join(fabric.wire.seen("rack-web-2", before))
    assert [text for text in sent if text.encode() in received] == [
        text for text in sent if text.startswith("rack-web-1")
    ]
    assert not any("one" in row["name"] for row in fabric.site.nb.rows("Port_Group"))
    apply({})


@pytest.mark.slow
def test_gateway_fails_over(fabric: Fabric) -> None:
    """This test is the last one, since it stops a chassis."""
    outside = {("street-provider", "192.0.2.33 > 198.51.100.9:443")}
    gateway = fabric.site.uuid("gw1")
    fabric.site.until("cr-gate-street", "chassis", gateway)
    fabric.site.chassis.pop("gw1").stop()
    wait_for(
        lambda: (
            fabric.site.sb.row("Port_Binding", ["logical_port", "==", "cr-gate-street"])["chassis"]
            == fabric.site.uuid("gw2")
        ),
        "gw2 takes over",
    )
    fabric.site.nb.ctl("sync")
    wait_for(
        lambda: (
            fabric.ask({"from": "rack-web-1", "to": "198.51.100.9", "protocol": "tcp", "destination_port": 443})[2]
            == outside
        ),
        "the same address",
    )


@pytest.mark.nightly
def test_example(nb: Ovsdb, tmp_path: Path) -> None:
    variables = {"northbound": {"remotes": nb.remotes}, "ansible_python_interpreter": sys.executable}
    for changes in (2, 0):
        [(status, output)] = run_playbooks(tmp_path, [["-e", json.dumps(variables), str(EXAMPLE / "network.yml")]])
        assert status == 0, output
        assert f"changed={changes}" in output


@pytest.mark.slow
def test_notices_are_warnings_of_the_task(tmp_path: Path) -> None:
    filtered = "{{ [{'kind': 'Deployment'}] | northbound.ovn.kubernetes_objects(workloads=[]) }}"
    (tmp_path / "play.yml").write_text(
        yaml.safe_dump(
            [{"hosts": "localhost", "gather_facts": False, "tasks": [{"ansible.builtin.debug": {"msg": filtered}}]}]
        )
    )
    [(status, output)] = run_playbooks(tmp_path, [["play.yml"]])
    assert status == 0, output
    assert "[WARNING]: northbound.ovn.kubernetes_objects: not applied" in output


def test_ordered_policies_need_a_newer_release(bench: Bench) -> None:
    bench.both("ls-add rack", "lsp-add rack web-1")
    spec = {"priority": 1, "subject": {"namespaces": {}}, "ingress": [{"action": "Pass", "from": [{"namespaces": {}}]}]}
    policy = {"kind": "AdminNetworkPolicy", "metadata": {"name": "none"}, "spec": spec}
    document = kubernetes_objects([policy, {"kind": "NetworkPolicy", "metadata": {"name": "all"}}], [{"port": "web-1"}])
    if bench.db.schema["version"] == "7.0.0":
        bench.refused("topology", {"document": document}, "tier: needs OVN 23.06 or newer")
    else:
        assert [bench.module("topology", {"document": document})["changed"] for dummy in range(2)] == [True, False]
