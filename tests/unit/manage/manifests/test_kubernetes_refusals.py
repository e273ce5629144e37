# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The translation for a controller: a refused object is returned, has no part of its rows, and changes no other
object.
"""

from __future__ import annotations

import copy
import subprocess
import sys
from typing import Any

import pytest
import yaml
from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.filter.kubernetes_objects import kubernetes_objects
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests import selectors
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.objects import Translation, translate
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.places import UsableSite
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.ranges import Ranges
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

WORKLOADS = [
    {"port": name, "labels": {"app": name}, "addresses": f"10.1.0.{number}"}
    for number, name in enumerate(["web", "db"], 11)
]
RANGES = {
    "cluster_ips": "10.96.0.0/16",
    "external_ips": ["192.0.2.64/27"],
    "egress_ips": ["192.0.2.32/28"],
    "endpoints": ["10.1.0.0/24"],
}
PLACES = UsableSite(
    ["n1", "n2", "vms"],
    ["edge"],
    ["192.0.2.1"],
    cluster_ips_on_routers=False,
    ranges=Ranges.of(RANGES),
    node_switches={"h1": "n1", "h2": "n2"},
)


def made(kind: str, spec: str, name: str = "new", **more: Any) -> dict[str, Any]:
    metadata = {
        "name": name,
        "uid": f"uid-{name}",
        "creationTimestamp": "2026-02-01T00:00:00Z" if name == "new" else "2026-01-01T00:00:00Z",
    }
    if kind == "EndpointSlice":
        return {
            "kind": kind,
            "metadata": {**metadata, "labels": {"kubernetes.io/service-name": "old"}},
            "addressType": "IPv4",
            **yaml.safe_load(spec),
        }
    return {"kind": kind, "metadata": metadata, "spec": yaml.safe_load(spec), **more}


def translated(*objects: dict[str, Any], places: UsableSite = PLACES) -> Translation:
    before = copy.deepcopy(objects)
    found = translate(objects, WORKLOADS, {}, "k8s", places, {"router": "edge", "port": "edge-public"})
    assert objects == before
    return found


GOOD = [
    made("Service", "{clusterIP: 10.96.0.1, externalIPs: [192.0.2.65], ports: [{port: 53, protocol: UDP}]}", "old"),
    made("EndpointSlice", "{ports: [{port: 53, protocol: UDP}], endpoints: [{addresses: [10.1.0.11]}]}", "old"),
    made("EgressIP", "{egressIPs: [192.0.2.33], namespaceSelector: {}, podSelector: {matchLabels: {app: db}}}", "old"),
]
BALANCED = {"loadBalancer": {"ingress": [{"ip": "10.1.0.12"}]}}


@pytest.mark.parametrize(
    ("bad", "says"),
    [
        (
            made("Service", "{clusterIP: 10.1.0.12}"),
            "spec.clusterIP: 10.1.0.12 is not in the permitted ranges for cluster_ips (10.96.0.0/16)",
        ),
        (
            made("Service", "{clusterIP: 10.96.0.2, externalIPs: [10.96.0.1]}"),
            "spec.externalIPs: 10.96.0.1 is not in the permitted ranges",
        ),
        (made("Service", "{externalIPs: ['::ffff:192.0.2.66']}"), "is not in the permitted ranges"),
        (
            made("Service", "{type: LoadBalancer, loadBalancerIP: 10.1.0.12}"),
            "spec.loadBalancerIP: 10.1.0.12 is not in",
        ),
        (made("Service", "{type: LoadBalancer}", status=BALANCED), "status.loadBalancer.ingress: 10.1.0.12 is not in"),
        (
            made("Service", "{externalIPs: [192.0.2.65], ports: [{port: 53}, {port: 53, protocol: UDP}]}"),
            "also belongs to the Service default/old",
        ),
        (
            made("Service", "{clusterIP: 10.96.0.2, ports: [{port: 1}], sessionAffinity: Cookie}"),
            "must be None or ClientIP",
        ),
        (made("Service", "{clusterIP: 10.96.0.2, ports: [{port: 1}]}", future=1), "future is not one of"),
        (
            made(
                "EndpointSlice", "{ports: [{port: 53}], endpoints: [{addresses: [10.1.0.12]}, {addresses: [10.9.0.1]}]}"
            ),
            "10.9.0.1 is not in",
        ),
        (
            made("EgressIP", "{egressIPs: [192.0.2.1], namespaceSelector: {}}"),
            "192.0.2.1 is not in the permitted ranges for egress_ips",
        ),
        (
            made("EgressIP", "{egressIPs: [192.0.2.34], namespaceSelector: {}}"),
            "db, which already has the EgressIP old",
        ),
    ],
)
def test_refused_object_has_no_rows(bad: dict[str, Any], says: str) -> None:
    found = translated(bad, *GOOD)
    assert found.document == translated(*GOOD).document
    (refusal,) = found.refused
    assert refusal[:4] == (bad["kind"], "" if bad["kind"] == "EgressIP" else "default", "new", "uid-new")
    assert says in refusal.reason


@pytest.mark.parametrize(
    ("spec", "isolated"),
    [
        ("{podSelector: {matchLabels: {app: db}}, ingress: [{}, {future: 1}]}", {"k8s.INGRESS": ["db"]}),
        (
            "{podSelector: {matchLabels: {app: db}}, ingress: [{from: [{ipBlock: {cidr: 'fe80::%x || ip/64'}}]}]}",
            {"k8s.INGRESS": ["db"]},
        ),
        ("{podSelector: {future: 1}, policyTypes: [Egress], egress: [{}]}", {"k8s.EGRESS": ["web", "db"]}),
        (
            "{podSelector: {matchLabels: {app: db}}, policyTypes: [Future]}",
            {"k8s.INGRESS": ["db"], "k8s.EGRESS": ["db"]},
        ),
    ],
)
def test_refused_policy_only_isolates(spec: str, isolated: dict[str, list[str]]) -> None:
    found = translated(made("NetworkPolicy", spec))
    assert len(found.refused) == 1
    assert {row["name"]: row["ports"] for row in found.document["port_groups"] if row["acls"]} == isolated


def test_policies_beyond_the_limit_of_selectors_isolate(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(selectors, "_MOST", 0)
    found = translated(made("NetworkPolicy", "{ingress: [{}]}"))
    assert "too many selectors" in found.refused[0].reason
    assert [(row["name"], row["ports"]) for row in found.document["port_groups"] if row["acls"]] == [
        ("k8s.INGRESS", ["web", "db"])
    ]


def test_refused_firewall_denies() -> None:
    rules = "{egress: [{type: Allow, to: {cidrSelector: 0.0.0.0/0}}, {type: Deny, to: {dnsName: example.org}}]}"
    acls = [
        acl
        for row in translated(made("EgressFirewall", rules)).document["port_groups"]
        for acl in row["acls"]
        if acl["priority"] <= 32000
    ]
    assert [(acl["match"].partition(" && ")[2], acl["action"]) for acl in acls] == [("ip", "drop")]


def test_local_service() -> None:
    """Only the cluster IP on the switch of a node is local.

    A backend that terminates serves while no other is ready.
    """
    service = made(
        "Service",
        "{clusterIP: 10.96.0.1, type: NodePort, internalTrafficPolicy: Local, ports: [{port: 80, nodePort: 30080}]}",
        "old",
    )
    ends = (
        "[{addresses: [10.1.0.11], nodeName: h1}, {addresses: [10.1.0.12], nodeName: h2, conditions: {ready: false, "
        "terminating: true}}]"
    )
    rows = translated(service, made("EndpointSlice", f"{{ports: [{{port: 81}}], endpoints: {ends}}}")).document[
        "load_balancers"
    ]
    assert {row["name"]: ([*row["vips"].items()][1:], row["switches"] + row["routers"]) for row in rows} == {
        "k8s.default.old.tcp": ([("10.96.0.1:80", "10.1.0.11:81")], ["vms"]),
        "k8s.default.old.tcp.external": ([("192.0.2.1:30080", "10.1.0.11:81")], ["n1", "n2", "vms", "edge"]),
        "k8s.default.old.tcp.node.h1": ([("10.96.0.1:80", "10.1.0.11:81")], ["n1"]),
        "k8s.default.old.tcp.node.h2": ([("10.96.0.1:80", "10.1.0.12:81")], ["n2"]),
    }


@pytest.mark.parametrize(
    ("options", "published"),
    [({}, ["192.0.2.65:53"]), ({"cluster_ips_on_routers": True}, ["10.96.0.1:53", "192.0.2.65:53"])],
)
def test_cluster_ips_are_published_only_on_request(options: dict[str, Any], published: list[str]) -> None:
    document = kubernetes_objects(GOOD[:2], WORKLOADS, switches=["n1"], routers=["edge"], ranges=RANGES, **options)
    (row,) = [row for row in document["load_balancers"] if row["routers"]]
    assert [*row["vips"]] == ["*", *published]


def test_service_that_is_available_nowhere() -> None:
    internal = made("Service", "{clusterIP: 10.96.0.1, selector: {app: web}, ports: [{port: 80}]}")
    (notice,) = translated(internal, places=UsableSite(routers=["edge"])).notices
    assert "need the option switches or cluster_ips_on_routers" in notice.text


def test_published_backends_must_be_workloads_or_in_the_ranges() -> None:
    foreign = made("EndpointSlice", "{ports: [{port: 53, protocol: UDP}], endpoints: [{addresses: [10.1.0.99]}]}")
    options: dict[str, Any] = {"switches": ["n1"], "ranges": {"external_ips": RANGES["external_ips"]}}
    assert kubernetes_objects(GOOD[:2], WORKLOADS, **options)["load_balancers"]
    assert kubernetes_objects([GOOD[0], foreign], WORKLOADS, switches=["n1"], ranges=RANGES)["load_balancers"]
    with pytest.raises(AnsibleFilterError, match=r"would publish 10\.1\.0\.99.*ranges\.endpoints"):
        kubernetes_objects([GOOD[0], foreign], WORKLOADS, **options)


@pytest.mark.parametrize(
    "text",
    [
        "{apiVersion: cilium.io/v2, kind: CiliumNetworkPolicy}",
        "{apiVersion: cilium.io/v2, kind: CiliumClusterwideNetworkPolicyList, items: [{metadata: {name: a}}]}",
        "{apiVersion: cilium.io/v2, kind: CiliumEgressGatewayPolicy}",
        "{apiVersion: projectcalico.org/v3, kind: NetworkPolicy}",
        "{kind: List, items: [{kind: GlobalNetworkPolicy}]}",
        "{apiVersion: crd.antrea.io/v1beta1, kind: ClusterNetworkPolicy}",
        "{apiVersion: k8s.cni.cncf.io/v1beta1, kind: MultiNetworkPolicy}",
        "{apiVersion: network.openshift.io/v1, kind: EgressNetworkPolicy}",
        "{apiVersion: security.istio.io/v1, kind: AuthorizationPolicy}",
        "{apiVersion: kubeovn.io/v1, kind: SecurityGroup}",
        "{apiVersion: networking.k8s.com/v1, kind: NetworkPolicy}",
        "{apiVersion: networking.k8s.io/v1, kind: AdminNetworkPolicy}",
        "{apiVersion: k8s.ovn.io/v1, kind: EgressFirewall}",
        "{apiVersion: v1, kind: NetworkPolcy}",
        "{apiVersion: networking.k8s.io/v1, kind: Policy}",
        "{apiVersion: example.org/v1, kind: TrafficPolicy, spec: {egress: []}}",
        "{kind: Isolation, spec: {podSelector: {}, policyTypes: [Ingress]}}",
    ],
)
def test_unsupported_policy_is_refused(text: str) -> None:
    with pytest.raises(AnsibleFilterError, match="skipping it would allow the traffic"):
        kubernetes_objects(yaml.safe_load(text), WORKLOADS)
    assert translated(yaml.safe_load(text), *GOOD).document == translated(*GOOD).document, "a controller continues"


@pytest.mark.parametrize(
    "text",
    [
        "{apiVersion: apps/v1, kind: Deployment, spec: {selector: {}}}",
        "{apiVersion: v1, kind: ConfigMap, data: {kind: NetworkPolicy}}",
        "{apiVersion: policy/v1, kind: PodDisruptionBudget}",
        "{apiVersion: policy/v1beta1, kind: PodSecurityPolicy, spec: {hostNetwork: false}}",
        "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy}",
        "{apiVersion: kyverno.io/v1, kind: ClusterPolicy, spec: {rules: []}}",
        "{apiVersion: networking.k8s.io/v1, kind: Ingress}",
        "{apiVersion: gateway.networking.k8s.io/v1, kind: BackendTLSPolicy}",
        "{apiVersion: nmstate.io/v1, kind: NodeNetworkConfigurationPolicy}",
        "{apiVersion: k8s.cni.cncf.io/v1, kind: NetworkAttachmentDefinition}",
        "{apiVersion: jaegertracing.io/v1, kind: Jaeger, spec: {ingress: {enabled: true}}}",
        "{apiVersion: serving.knative.dev/v1, kind: Service}",
        "{apiVersion: cilium.io/v2, kind: CiliumNetworkPolicyList, items: []}",
        "{kind: Role, rules: [{resources: [networkpolicies]}]}",
    ],
)
def test_other_objects_are_skipped(text: str) -> None:
    assert kubernetes_objects(yaml.safe_load(text), WORKLOADS) == {"port_groups": []}


def test_namespace_cannot_have_the_name_label_of_another() -> None:
    namespace = {"kind": "Namespace", "metadata": {"name": "default", "labels": {"kubernetes.io/metadata.name": "x"}}}
    policy = made("NetworkPolicy", "{podSelector: {}}")
    assert kubernetes_objects([namespace, policy], WORKLOADS) == kubernetes_objects(policy, WORKLOADS)


@pytest.mark.parametrize(
    ("options", "says"),
    [
        (
            {"ranges": {"external_ips": []}},
            "Service default/old: spec.externalIPs: 192.0.2.65 is not in the permitted ranges for external_ips (none)",
        ),
        (
            {"ranges": {"external": []}},
            "ranges: external is not one of cluster_ips, egress_ips, endpoints, external_ips",
        ),
        ({"ranges": ["10.0.0.0/8"]}, "ranges: must be a dictionary"),
        ({"ranges": {"endpoints": "10.0.0"}}, "ranges.endpoints: '10.0.0' is not a valid network"),
        ({"cluster_ips_on_routers": "no"}, "cluster_ips_on_routers: 'no' must be true or false"),
    ],
)
def test_filter_fails(options: dict[str, Any], says: str) -> None:
    with pytest.raises(AnsibleFilterError) as failed:
        kubernetes_objects(GOOD[:2], WORKLOADS, switches=["n1"], **options)
    assert says in str(failed.value)


def test_only_the_standard_library_is_needed() -> None:
    """A controller imports the translation on hosts without Ansible."""
    subprocess.run(
        [sys.executable, "-S", "-B", "-c", f"import {translate.__module__}"],
        env={"PYTHONPATH": str(ROOT / ".cache")},
        check=True,
    )
