# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter kubernetes_objects with one wrong value anywhere in its input: the result is a document or a message."""

from __future__ import annotations

import copy
from collections.abc import Iterator
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import InvalidPolicy
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.objects import Translation, translate
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.places import UsableSite
from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.ranges import Ranges

MANIFESTS = """
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Namespace
  metadata:
    name: shop
    labels: {team: red}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: a, namespace: shop}
spec:
  podSelector:
    matchLabels: {app: web}
    matchExpressions:
    - key: app
      operator: In
      values: [web]
  policyTypes: [Ingress, Egress]
  ingress:
  - from:
    - ipBlock:
        cidr: 10.0.0.0/8
        except: [10.1.0.0/16]
    - podSelector: {}
      namespaceSelector:
        matchLabels: {team: red}
    ports:
    - {port: http}
    - {port: 1, endPort: 9, protocol: UDP}
  egress:
  - to:
    - podSelector: {}
    ports:
    - {port: http}
---
kind: ClusterNetworkPolicy
metadata: {name: a}
spec:
  tier: Admin
  priority: 1
  subject:
    pods:
      namespaceSelector: {}
      podSelector: {}
  ingress:
  - name: x
    action: Deny
    from:
    - namespaces: {}
    protocols:
    - tcp:
        destinationPort:
          range: {start: 1, end: 9}
    - udp:
        destinationPort: {number: 7}
    - {destinationNamedPort: http}
  egress:
  - action: Pass
    to:
    - networks: [10.0.0.0/8]
---
kind: Service
metadata:
  name: web
  namespace: shop
  annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: 10.0.0.0/8}
spec:
  type: LoadBalancer
  clusterIP: 10.96.0.1
  clusterIPs: [10.96.0.1]
  selector: {app: web}
  loadBalancerSourceRanges: [10.0.0.0/8]
  sessionAffinity: ClientIP
  sessionAffinityConfig:
    clientIP: {timeoutSeconds: 9}
  ports:
  - {name: a, port: 80, targetPort: http, nodePort: 30000, protocol: TCP}
status:
  loadBalancer:
    ingress:
    - {ip: 192.0.2.1, ipMode: VIP}
---
kind: Service
metadata: {name: ext, namespace: shop}
spec:
  clusterIP: 10.96.0.2
  ports:
  - {name: a, port: 80}
---
kind: Service
metadata: {name: head, namespace: shop}
spec:
  clusterIP: None
  selector: {app: db}
  ipFamilies: [IPv4]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: ext-1
  namespace: shop
  labels: {kubernetes.io/service-name: ext}
addressType: IPv4
ports:
- {name: a, port: 8080, protocol: TCP}
endpoints:
- addresses: [10.7.0.1]
  conditions: {ready: true}
---
kind: EgressFirewall
metadata: {name: default, namespace: shop}
spec:
  egress:
  - type: Allow
    to: {cidrSelector: 10.0.0.0/8}
    ports:
    - {protocol: TCP, port: 80}
  - type: Allow
    to: {dnsName: a.org}
---
kind: EgressQoS
metadata: {name: default, namespace: shop}
spec:
  egress:
  - dscp: 4
    dstCIDR: 10.0.0.0/8
    podSelector: {}
---
kind: EgressIP
metadata: {name: a}
spec:
  egressIPs: [192.0.2.7]
  namespaceSelector: {}
  podSelector:
    matchLabels: {app: db}
---
kind: EgressService
metadata: {name: web, namespace: shop}
spec:
  sourceIPBy: LoadBalancerIP
  nodeSelector: {}
"""
WORKLOADS = [
    {"port": "a", "namespace": "shop", "labels": {"app": "web"}, "ports": {"http": 8080}, "addresses": ["10.1.0.1"]},
    {"port": "b", "namespace": "shop", "labels": {"app": "db"}, "addresses": ["10.1.0.2"]},
]
RANGES = Ranges.of({"external_ips": "192.0.2.0/24", "egress_ips": "192.0.2.0/24", "endpoints": "10.0.0.0/8"})
PLACES = UsableSite(["switch"], ["router"], ["192.0.2.9"], ["10.1.0.5/24"], "cluster.local", ["street"], ranges=RANGES)
MISSING = object()


def apply(given: Any, strict: bool) -> Translation:
    """Translate manifests and workloads."""
    return translate(given[0], given[1], {}, "np", PLACES, {"router": "edge", "port": "edge-public"}, strict=strict)


def paths(value: Any, path: tuple[Any, ...] = ()) -> Iterator[tuple[Any, ...]]:
    """Return the place of each value inside of another one."""
    for key, inside in (
        value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    ):
        yield (*path, key)
        yield from paths(inside, (*path, key))


@pytest.mark.parametrize(
    "wrong",
    [MISSING, None, "", 7, True, [None], {"x": 1}],
    ids=lambda wrong: "missing" if wrong is MISSING else repr(wrong),
)
@pytest.mark.slow
def test_one_wrong_value(wrong: Any) -> None:
    whole = [[*yaml.safe_load_all(MANIFESTS)], WORKLOADS]
    assert {*apply(whole, True).document} == {
        "port_groups",
        "load_balancers",
        "dns",
        "logical_routers",
        "logical_switches",
    }
    refused = []
    for *path, last in paths(whole):
        given = inside = copy.deepcopy(whole)
        for key in path:
            inside = inside[key]
        if wrong is MISSING:
            del inside[last]
        else:
            inside[last] = wrong
        if len(given) == 2:
            try:
                apply(given, True)
            except InvalidPolicy as error:
                refused.append((path, given, str(error)))
    assert len(refused) > 20
    for path, given, reason in refused:
        # the content of one object does not stop the others
        if path[:1] == [0] and path[2:3] in (["spec"], ["status"], ["endpoints"], ["ports"]):
            assert reason in [one.reason for one in apply(given, False).refused]
