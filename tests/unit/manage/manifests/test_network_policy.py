# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter kubernetes_objects: forms of manifests, labels, notices and messages.

tests/integration/manage/manifests/test_network_policies.py has the meaning of policies.
"""

from __future__ import annotations

from typing import Any

import pytest
import yaml
from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.filter.kubernetes_objects import kubernetes_objects
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.check import check
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests import selectors as _selectors
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.objects import translate
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.places import UsableSite

WORKLOADS = [
    {"port": "web-1", "namespace": "shop", "labels": {"app": "web"}, "ports": {"http": 8080}},
    {"port": "db 'x'", "namespace": "shop"},
]


def manifest(spec: str = "{podSelector: {}}", **more: Any) -> dict[str, Any]:
    """Return a policy with this `spec`."""
    return {
        "kind": "NetworkPolicy",
        "metadata": {"name": "only-web", "namespace": "shop"},
        "spec": yaml.safe_load(spec),
        **more,
    }


def test_forms_of_manifests() -> None:
    one = kubernetes_objects(manifest(), WORKLOADS)
    assert kubernetes_objects([manifest(), None], WORKLOADS) == one
    assert kubernetes_objects({"kind": "List", "items": [manifest()]}, WORKLOADS) == one
    assert kubernetes_objects(iter([{"kind": "NetworkPolicyList", "items": [manifest()]}]), WORKLOADS) == one
    assert [row["name"] for row in one["port_groups"]] == ["np.INGRESS"]


def test_matches_are_valid() -> None:
    rules = (
        "{podSelector: {}, ingress: [{from: [{podSelector: {}}, {ipBlock: {cidr: '::/0', except: "
        "['2001:db8::/32']}}], ports: [{port: http}, {port: 1}]}]}"
    )
    rows = kubernetes_objects(manifest(rules), WORKLOADS)["port_groups"]
    matches = [acl["match"] for row in rows for acl in row.get("acls", [])]
    assert len(matches) == 4
    assert all(check(match) for match in matches)


def test_policy_without_workloads_has_no_rows() -> None:
    assert kubernetes_objects(manifest("{podSelector: {matchLabels: {app: none}}}"), WORKLOADS) == {"port_groups": []}


def selected(selector: str, labels: str) -> bool:
    """Whether a policy with this `podSelector` selects a workload with these labels."""
    workloads = [{"port": "web-1", "namespace": "shop", "labels": yaml.safe_load(labels)}]
    return bool(kubernetes_objects(manifest(f"{{podSelector: {selector}}}"), workloads)["port_groups"])


def test_labels_are_texts() -> None:
    assert selected("{matchLabels: {release: '2'}}", "{release: 2}")
    assert selected("{matchLabels: {release: 2}}", "{release: '2'}")
    assert selected("{matchExpressions: [{key: release, operator: In, values: ['2']}]}", "{release: 2}")
    assert selected("{matchExpressions: [{key: 2, operator: In, values: web}]}", "{'2': web}")
    assert not selected("{matchLabels: {release: '3'}}", "{release: 2}")
    assert selected("{matchLabels: {app: web}}", "{app: web, release: 1.10}"), (
        "no selector compares the label that YAML has changed"
    )
    assert selected("{matchExpressions: [{key: pci, operator: Exists}]}", "{pci: true}")


@pytest.mark.parametrize("value", ["true", "on", "1.10", "2026-01-01", "null"])
def test_labels_that_yaml_has_changed(value: str) -> None:
    for selector, labels in ((f"'{value}'", value), (value, f"'{value}'")):
        with pytest.raises(AnsibleFilterError, match=r"label tested: .* is not text; put the value in quotes"):
            selected(f"{{matchLabels: {{tested: {selector}}}}}", f"{{tested: {labels}}}")


@pytest.mark.parametrize("value", ["010", "0x1F", "1_000"])
def test_numbers_with_two_spellings(value: str) -> None:
    for selector, labels in ((f"'{value}'", value), (value, f"'{value}'")):
        with pytest.raises(AnsibleFilterError, match=r"workload web-1: label tested: .* put both in quotes"):
            selected(f"{{matchLabels: {{tested: {selector}}}}}", f"{{tested: {labels}}}")


REPOSITORY = """
apiVersion: v1
kind: List
metadata: {resourceVersion: ""}
items:
- apiVersion: v1
  kind: Service
  metadata: {name: kubernetes, namespace: default}
  spec: {clusterIP: 10.96.0.1, type: ClusterIP, ports: [{port: 443}]}
- apiVersion: v1
  kind: Service
  metadata: {name: mail}
  spec: {type: ExternalName, externalName: example.org, selector: {app: web}}
- apiVersion: v1
  kind: Service
  metadata: {name: web, namespace: shop}
  spec: {selector: {app: web}, ports: [{port: 80}]}
- apiVersion: v1
  kind: Namespace
  metadata: {name: shop, labels: {team: red}}
  spec: {finalizers: [kubernetes]}
  status: {phase: Active}
- {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2}}
---
kind: Kustomization
resources: [policy.yml]
---
replicaCount: 2 # values of Helm
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicyList
items:
- metadata: {name: red, namespace: shop, managedFields: [{manager: kubectl}]}
  spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {team: red}}}]}]}
- metadata: {name: lost, namespace: shop}
  spec: {podSelector: {matchLabels: {app: wbe}}}
"""


def test_manifests_of_a_repository() -> None:
    """What has no effect here is named, and all other objects apply."""
    workloads = [{"port": "web-1", "namespace": "shop", "labels": {"app": "web"}, "addresses": "10.1.0.1"}]
    found, notices, dummy = translate(yaml.safe_load_all(REPOSITORY), workloads, {}, "np", UsableSite(["shop"]), {})
    assert [*found] == ["port_groups"]
    assert {row["name"]: row["ports"] for row in found["port_groups"]}["np.INGRESS"] == ["web-1"]
    assert any("ip4.src == $" in acl["match"] for row in found["port_groups"] for acl in row.get("acls", []))
    assert [notice.text.removesuffix(".") for notice in notices] == [
        "not applied, since the filter does not support them: "
        "1 Deployment of apps/v1, 1 Kustomization, 1 document without kind",
        "select no workload: Service default/kubernetes, Service default/mail, NetworkPolicy shop/lost",
        "have no address yet, which kubectl get -o yaml would show: Service shop/web",
    ]


def test_an_empty_file_is_noticed() -> None:
    for text in ("", "---", "# nothing", "kind: List\nitems: []"):
        found = translate(yaml.safe_load_all(text), [], {}, "np", UsableSite(), {})
        assert (found.document, found.refused) == ({"port_groups": []}, [])
        assert [notice.text for notice in found.notices] == ["nothing is applied: the manifests contain no objects."]


def test_types_of_a_policy() -> None:
    """A policy is about egress only if it says so or has rules for it."""
    for spec, groups in {
        "{egress: []}": ["np.INGRESS"],
        "{egress: [{}]}": ["np.INGRESS", "np.EGRESS"],
        "{policyTypes: [], ingress: []}": ["np.INGRESS"],
        "{policyTypes: [Egress], egress: []}": ["np.EGRESS"],
        "{policyTypes: Egress}": ["np.EGRESS"],
    }.items():
        rows = kubernetes_objects(manifest(spec), WORKLOADS)["port_groups"]
        assert [row["name"] for row in rows if row["name"].endswith("GRESS")] == groups, spec


@pytest.mark.parametrize(
    ("given", "says"),
    [
        ("kind: NetworkPolicy", "manifests: are text; parse them with from_yaml_all"),
        (None, "manifests: are empty; check the file"),
        (7, "manifests: must be a Kubernetes object, but is 7"),
        (["policy.yml"], "manifests[0]: must be a Kubernetes object, but is 'policy.yml'"),
        ([{"metadata": {"name": "a"}, "spec": {}}], "manifests[0].kind: None must be the kind of an object"),
        ({"kind": "NetworkPolicy", "spec": {}}, "manifests.metadata: needs name, the name of the NetworkPolicy"),
        (
            {"kind": "NetworkPolicy", "metadata": {"name": "a"}, "ingress": []},
            "manifests (NetworkPolicy a): ingress is not one of apiVersion, kind",
        ),
        (
            manifest(apiVersion="networking.k8s.io/v1", kind="NETWORKPOLICY"),
            "manifests.kind: 'NETWORKPOLICY' must be NetworkPolicy",
        ),
        (manifest(kind="NetworkPolicies"), "manifests.kind: 'NetworkPolicies' must be NetworkPolicy"),
        (
            manifest(apiVersion="networking/v1"),
            "manifests.apiVersion: 'networking/v1' must be networking.k8s.io/v1 for NetworkPolicy",
        ),
        (
            [manifest(), manifest("{ingress: [{}]}")],
            "manifests[1]: NetworkPolicy shop/only-web is given twice, and the contents differ",
        ),
        (
            manifest("{policyTypes: [ingress]}"),
            "NetworkPolicy shop/only-web: spec.policyTypes: 'ingress' must be Ingress or Egress",
        ),
        (manifest("{ingress: {}}"), "spec.ingress: must be a list, but is {}"),
        (manifest("{egress: {}}"), "spec.egress: must be a list, but is {}"),
        (manifest("{ingress: [{from: {}}]}"), "spec.ingress[0].from: must be a list, but is {}"),
        (manifest("{ingress: [{ports: {}}]}"), "spec.ingress[0].ports: must be a list, but is {}"),
        (manifest("{ingress: [{from: ''}]}"), "spec.ingress[0].from[0]: must be a dictionary, but is ''"),
        ({**manifest(), "metadata": {"name": "a", "namspace": "shop"}}, "metadata: namspace is not one of"),
        ({"kind": "List", "item": [manifest()]}, "manifests: item is not one of apiVersion, items"),
        ({"kind": "Template", "objects": [manifest()]}, "manifests.objects: contains network policies"),
        ({"changed": False, "resources": [manifest()]}, "manifests.resources: contains network policies"),
        ({"rc": 0, "stdout": "kind: List"}, "manifests: contain no object with a kind"),
        (manifest("{ingress: ['']}"), "spec.ingress[0]: must be a dictionary, but is ''"),
        (manifest("{ingress: [{from: [{ipBlock: {}}]}]}"), "spec.ingress[0].from[0].ipBlock: needs cidr"),
        (
            manifest("{ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8, except: [11.0.0.0/9]}}]}]}"),
            "except: 11.0.0.0/9 must be a part of 10.0.0.0/8",
        ),
        (manifest("{ingress: [{ports: [{endPort: 8}]}]}"), "spec.ingress[0].ports[0]: needs port"),
        (
            manifest("{ingress: [{ports: [{port: 70000}]}]}"),
            "spec.ingress[0].ports[0].port: 70000 must be between 1 and 65535",
        ),
        (
            manifest("{podSelector: {matchExpressions: [{operator: Exists}]}}"),
            "spec.podSelector.matchExpressions[0]: needs key",
        ),
        (
            manifest("{podSelector: {matchExpressions: [{key: a, operator: In}]}}"),
            "matchExpressions[0].values: must not be empty for In",
        ),
        (
            manifest("{podSelector: {matchExpressions: [{key: a, operator: Exists, values: [b]}]}}"),
            "values: must be omitted for Exists",
        ),
        (
            manifest("{podSelector: {}, ingres: []}"),
            "NetworkPolicy shop/only-web: spec: ingres is not one of egress, ingress, podSelector, policyTypes",
        ),
        (
            manifest("{podSelector: {labels: {}}}"),
            "NetworkPolicy shop/only-web: spec.podSelector: labels is not one of matchExpressions, matchLabels",
        ),
        (
            manifest("{ingress: [{from: [{}]}]}"),
            "NetworkPolicy shop/only-web: spec.ingress[0].from[0]: must have ipBlock, podSelector or namespaceSelector",
        ),
        (
            manifest("{ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/33}}]}]}"),
            "NetworkPolicy shop/only-web: spec.ingress[0].from[0].ipBlock.cidr: '10.0.0.0/33'",
        ),
        (
            manifest("{ingress: [{ports: [{port: 9, endPort: 8}]}]}"),
            "NetworkPolicy shop/only-web: spec.ingress[0].ports[0].endPort: must not be less than 9",
        ),
        (manifest("{ingress: [{ports: [{protocol: ICMP}]}]}"), "ports[0].protocol: 'ICMP' must be TCP, UDP or SCTP"),
    ],
)
def test_wrong_manifests(given: Any, says: str) -> None:
    with pytest.raises(AnsibleFilterError) as failed:
        kubernetes_objects(given, WORKLOADS)
    assert says in str(failed.value)


def test_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    """Too much is refused before it takes long.

    The limit of comparisons is lower here, which saves the test some seconds.
    """
    monkeypatch.setattr(_selectors, "_MOST", 10000)
    itself: list[Any] = []
    itself.append(itself)
    many = [{"port": f"p{number}", "labels": {"number": str(number)}} for number in range(1000)]
    selectors = [
        {"podSelector": {"matchExpressions": [{"key": "number", "operator": "NotIn", "values": [str(number)]}]}}
        for number in range(10)
    ]
    for given, workloads, says in (
        (
            ({"kind": "NetworkPolicy", "metadata": {"name": str(number)}} for number in range(20001)),
            WORKLOADS,
            "manifests: have more than 20000 objects",
        ),
        (itself, WORKLOADS, "manifests: are nested too deeply"),
        (
            {**manifest(), "spec": {"ingress": [{"ports": [{"port": 1}] * 10001}]}},
            WORKLOADS,
            "ingress[0].ports: must have at most 10000 entries",
        ),
        (
            {"kind": "NetworkPolicy", "metadata": {"name": "a"}, "spec": {"ingress": [{"from": selectors}]}},
            many,
            "have too many selectors for 1000 workloads",
        ),
    ):
        with pytest.raises(AnsibleFilterError) as failed:
            kubernetes_objects(given, workloads)
        assert says in str(failed.value)


def test_wrong_workloads() -> None:
    with pytest.raises(AnsibleFilterError, match="needs port, the name of a port"):
        kubernetes_objects(manifest(), [{"namespace": "shop"}])
