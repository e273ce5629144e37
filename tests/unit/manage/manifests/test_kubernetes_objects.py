# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter kubernetes_objects with Services, EgressIPs and ordered policies: the fields of manifests, and what OVN
cannot express.
"""

from __future__ import annotations

import random
from typing import Any

import pytest
import yaml
from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.filter.kubernetes_objects import kubernetes_objects
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.check import check

WORKLOADS = [
    {
        "port": "web-1",
        "namespace": "shop",
        "labels": {"app": "web"},
        "ports": {"http": 8080},
        "addresses": ["10.1.0.11", "2001:db8:1::b"],
    },
    {
        "port": "web-2",
        "namespace": "shop",
        "labels": {"app": "web"},
        "ports": {"http": 8081},
        "addresses": ["10.1.0.12"],
    },
    {"port": "old", "namespace": "shop", "labels": {"app": "web", "old": "yes"}, "addresses": "10.1.0.13"},
    {"port": "web-3", "namespace": "test", "labels": {"app": "web"}, "ports": {"http": 80}, "addresses": ["10.2.0.11"]},
    {"port": "bare", "namespace": "lab"},
]
EXTERNAL = ["192.0.2.0/24", "2001:db8::/64"]
OPTIONS: dict[str, Any] = {
    "switches": ["shop"],
    "gateway": {"router": "edge", "port": "edge-public"},
    "ranges": {"external_ips": EXTERNAL, "egress_ips": EXTERNAL},
}
DENY = "{type: Deny, to: {cidrSelector: 0.0.0.0/0}}"


def service(spec: str, **more: Any) -> dict[str, Any]:
    """Return a Service. The text is its `spec`, without the selector."""
    return {
        "kind": "Service",
        "metadata": {"name": "web", "namespace": "shop"},
        "spec": {"selector": {"app": "web"}, **yaml.safe_load(spec)},
        **more,
    }


def egress(name: str, *addresses: str, **spec: Any) -> dict[str, Any]:
    return {
        "kind": "EgressIP",
        "metadata": {"name": name},
        "spec": {"egressIPs": [*addresses], "namespaceSelector": {}, **spec},
    }


def admin(spec: str, kind: str = "AdminNetworkPolicy") -> dict[str, Any]:
    return {
        "kind": kind,
        "metadata": {"name": "no-telnet"},
        "spec": {"subject": {"namespaces": {}}, **yaml.safe_load(spec)},
    }


def firewall(rule: str) -> dict[str, Any]:
    return {
        "kind": "EgressFirewall",
        "metadata": {"name": "default", "namespace": "shop"},
        "spec": {"egress": [yaml.safe_load(rule)]},
    }


def qos(rule: str) -> dict[str, Any]:
    return {**firewall(rule), "kind": "EgressQoS"}


def cluster(spec: str) -> dict[str, Any]:
    return {
        "kind": "ClusterNetworkPolicy",
        "metadata": {"name": "new"},
        "spec": {"tier": "Admin", "subject": {"namespaces": {}}, **yaml.safe_load(spec)},
    }


# The spec of a service, and the backends of its virtual addresses by protocol.
SERVICES: dict[str, tuple[str, dict[str, dict[str, str]]]] = {
    "the port is also that of the backends": (
        "{clusterIP: 10.96.0.1, ports: [{port: 80}]}",
        {"tcp": {"10.96.0.1:80": "10.1.0.13:80,10.1.0.11:80,10.1.0.12:80"}},
    ),
    "another port": (
        "{clusterIP: 10.96.0.1, selector: {old: 'yes'}, ports: [{port: 80, targetPort: 8000}]}",
        {"tcp": {"10.96.0.1:80": "10.1.0.13:8000"}},
    ),
    "only workloads that have the named port": (
        "{clusterIP: 10.96.0.1, ports: [{port: 80, targetPort: http}]}",
        {"tcp": {"10.96.0.1:80": "10.1.0.11:8080,10.1.0.12:8081"}},
    ),
    "no workload has the named port": (
        "{clusterIP: 10.96.0.1, ports: [{port: 80, targetPort: dns}]}",
        {"tcp": {"10.96.0.1:80": ""}},
    ),
    "a load balancer for each protocol": (
        (
            "{clusterIP: 10.96.0.1, selector: {old: 'yes'}, ports: [{port: 53}, {port: 53, protocol: UDP}, {port: 9, "
            "protocol: SCTP}]}"
        ),
        {
            "tcp": {"10.96.0.1:53": "10.1.0.13:53"},
            "udp": {"10.96.0.1:53": "10.1.0.13:53"},
            "sctp": {"10.96.0.1:9": "10.1.0.13:9"},
        },
    ),
    "backends of the same IP version": (
        "{clusterIP: 10.96.0.1, clusterIPs: [10.96.0.1, 'fd00::1'], ports: [{port: 80, targetPort: http}]}",
        {"tcp": {"10.96.0.1:80": "10.1.0.11:8080,10.1.0.12:8081", "[fd00::1]:80": "[2001:db8:1::b]:8080"}},
    ),
    "external addresses": (
        (
            "{clusterIP: 10.96.0.1, selector: {old: 'yes'}, externalIPs: [192.0.2.1], loadBalancerIP: 192.0.2.2, "
            "type: LoadBalancer, ports: [{port: 80}]}"
        ),
        {"tcp": dict.fromkeys(["10.96.0.1:80", "192.0.2.1:80", "192.0.2.2:80", "192.0.2.3:80"], "10.1.0.13:80")},
    ),
}


@pytest.mark.parametrize("case", SERVICES)
def test_virtual_addresses(case: str) -> None:
    spec, wanted = SERVICES[case]
    status = {
        "loadBalancer": {
            "ingress": [{"ip": "192.0.2.3"}, {"ip": "192.0.2.4", "ipMode": "Proxy"}] if "LoadBalancer" in spec else []
        }
    }
    found = kubernetes_objects(service(spec, status=status), WORKLOADS, **OPTIONS)
    assert {
        row["protocol"]: {vip: text for vip, text in row["vips"].items() if vip != "*"}
        for row in found["load_balancers"]
    } == wanted
    assert found["port_groups"] == []


def test_endpoint_slices() -> None:
    """They have the backends of a Service without a selector. Kubernetes derives those of others from its pods."""
    slices = yaml.safe_load("""
        kind: EndpointSliceList
        apiVersion: discovery.k8s.io/v1
        items:
          - metadata: {name: web-1, namespace: shop, labels: {kubernetes.io/service-name: web}}
            addressType: IPv4
            ports: [{name: http, port: 8080, protocol: TCP}, {name: other, port: 9}]
            endpoints:
              - {addresses: [10.1.0.11], conditions: {ready: true}}
              - {addresses: [10.7.0.1]}
              - {addresses: [10.7.0.2], conditions: {ready: false}}
          - metadata: {name: web-2, namespace: shop, labels: {kubernetes.io/service-name: web}}
            addressType: IPv6
            ports: [{name: http, port: 8081}]
            endpoints: [{addresses: ['fd00::7']}]
        """)
    for selector, wanted in (
        (None, ["10.1.0.11:8080,10.7.0.1:8080", "[fd00::7]:8081"]),
        ({"old": "yes"}, ["10.1.0.13:80", ""]),
    ):
        given = service("{clusterIPs: [10.96.0.1, 'fd00::1'], ports: [{name: http, port: 80}]}")
        given["spec"]["selector"] = selector
        (row,) = kubernetes_objects([given, slices], WORKLOADS, health_checks=["10.1.0.1/24"], **OPTIONS)[
            "load_balancers"
        ]
        assert [row["vips"][vip] for vip in ("10.96.0.1:80", "[fd00::1]:80")] == wanted
        assert len(row["ip_port_mappings"]) == 2, "OVN checks workloads, and no others"


def test_node_ports() -> None:
    node_port = service(
        "{type: NodePort, clusterIP: 10.96.0.1, selector: {old: 'yes'}, ports: [{port: 80, nodePort: 30080}]}"
    )
    (row,) = kubernetes_objects(node_port, WORKLOADS, nodes=["192.0.2.9"], **OPTIONS)["load_balancers"]
    assert row["vips"] == {"*": None, "10.96.0.1:80": "10.1.0.13:80", "192.0.2.9:30080": "10.1.0.13:80"}


@pytest.mark.parametrize(
    ("spec", "timeout"),
    [
        ("{}", None),
        ("{sessionAffinity: ClientIP}", "10800"),
        ("{sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}}", "60"),
    ],
)
def test_affinity(spec: str, timeout: str | None) -> None:
    (row,) = kubernetes_objects(
        service(f"{{clusterIP: 10.96.0.1, ports: [{{port: 80}}], {spec[1:]}"), WORKLOADS, **OPTIONS
    )["load_balancers"]
    assert row["options"] == {"reject": "true", "affinity_timeout": timeout}


def test_health_checks() -> None:
    manifest = service("{clusterIP: 10.96.0.1, ports: [{port: 80}, {port: 9, protocol: SCTP}]}")
    tcp, sctp = kubernetes_objects(manifest, WORKLOADS, health_checks=["2001:db8:1::1/64", "10.1.0.1/24"], **OPTIONS)[
        "load_balancers"
    ]
    assert tcp["health_checks"] == [{"vip": "10.96.0.1:80"}]
    sources = {
        "10.1.0.13": "old:10.1.0.1",
        "10.1.0.11": "web-1:10.1.0.1",
        "[2001:db8:1::b]": "web-1:[2001:db8:1::1]",
        "10.1.0.12": "web-2:10.1.0.1",
    }
    assert tcp["ip_port_mappings"] == {"*": None, **sources}
    assert (sctp["health_checks"], sctp["ip_port_mappings"]) == ([], {"*": None})


def test_addresses_of_a_load_balancer() -> None:
    """Only a Service of this type has them, and kubectl prints old ones of others."""
    old = service(
        "{clusterIP: 10.96.0.1, loadBalancerIP: 192.0.2.2, ports: [{port: 80}]}",
        status={"loadBalancer": {"ingress": [{"ip": "192.0.2.3"}]}},
    )
    (row,) = kubernetes_objects(old, WORKLOADS, **OPTIONS)["load_balancers"]
    assert [*row["vips"]] == ["*", "10.96.0.1:80"]


def test_source_ranges() -> None:
    """OVN drops packets of other clients on the switches from which they come.

    The other addresses of the service stay open.
    """
    spec = (
        "{type: LoadBalancer, clusterIP: 10.96.0.1, loadBalancerIP: 192.0.2.2, ports: [{port: 80}, {port: 443}, "
        "{port: 53, protocol: UDP}]"
    )
    field = service(f"{spec}, loadBalancerSourceRanges: [10.0.0.0/8, ' 192.0.2.128/25']}}")
    annotated = service(f"{spec}}}")
    annotated["metadata"]["annotations"] = {
        "service.beta.kubernetes.io/load-balancer-source-ranges": "10.0.0.0/8, 192.0.2.128/25"
    }
    for given in (field, annotated):
        switches = kubernetes_objects(given, WORKLOADS, routers=["edge"], outside=["street"], **OPTIONS)[
            "logical_switches"
        ]
        assert [row["name"] for row in switches] == ["shop", "street"]
        assert [acl["match"] for acl in switches[1]["acls"]] == [
            "ip4.dst == 192.0.2.2 && tcp.dst == {80, 443} && ip4.src != {10.0.0.0/8, 192.0.2.128/25}",
            "ip4.dst == 192.0.2.2 && udp.dst == 53 && ip4.src != {10.0.0.0/8, 192.0.2.128/25}",
        ]
    everybody = service(f"{spec}, loadBalancerSourceRanges: [0.0.0.0/0]}}")
    assert "logical_switches" not in kubernetes_objects(
        everybody, WORKLOADS, routers=["edge"], outside=["street"], **OPTIONS
    )


def test_headless_service() -> None:
    found = kubernetes_objects(
        service("{clusterIP: None, selector: {app: web}, ports: [{port: 80}]}"),
        WORKLOADS,
        **OPTIONS,
        domain="example.org",
    )
    (row,) = found["dns"]
    assert row["records"] == {"*": None, "web.shop.svc.example.org": "10.1.0.13 10.1.0.11 2001:db8:1::b 10.1.0.12"}
    assert "load_balancers" not in found
    (row,) = kubernetes_objects(service("{clusterIP: None, ipFamilies: [IPv6]}"), WORKLOADS, **OPTIONS)["dns"]
    assert row["records"] == {"*": None, "web.shop.svc.cluster.local": "2001:db8:1::b"}


def test_service_without_workloads_has_no_rows() -> None:
    assert kubernetes_objects(service("{clusterIP: 10.96.0.1, selector: {app: none}}"), WORKLOADS) == {
        "port_groups": []
    }


def test_egress_ip() -> None:
    manifests = [
        egress(
            "web",
            "192.0.2.33",
            "2001:db8::33",
            podSelector={"matchLabels": {"app": "web"}},
            namespaceSelector={"matchLabels": {"team": "red"}},
        ),
        egress("test", "192.0.2.44", namespaceSelector={"matchLabels": {"kubernetes.io/metadata.name": "test"}}),
    ]
    (router,) = kubernetes_objects(manifests, WORKLOADS, {"shop": {"team": "red"}}, **OPTIONS)["logical_routers"]
    assert router["name"] == "edge"
    assert {row["logical_ip"]: row["external_ip"] for row in router["nat"]} == {
        "10.1.0.11": "192.0.2.33",
        "2001:db8:1::b": "2001:db8::33",
        "10.1.0.12": "192.0.2.33",
        "10.1.0.13": "192.0.2.33",
        "10.2.0.11": "192.0.2.44",
    }
    assert {(row["type"], row["gateway_port"]) for row in router["nat"]} == {("snat", "edge-public")}


def test_egress_ip_with_several_addresses() -> None:
    """Each workload has one of them, which it keeps unless its own address is removed."""
    workloads = [
        {"port": f"p{number}", "addresses": f"10.1.{number // 250}.{number % 250 + 1}"} for number in range(600)
    ]
    addresses = ["192.0.2.1", "192.0.2.2", "192.0.2.3"]

    def chosen(some: list[dict[str, str]], sources: list[str]) -> dict[str, str]:
        (router,) = kubernetes_objects(egress("all", *sources), some, **OPTIONS)["logical_routers"]
        return {row["logical_ip"]: row["external_ip"] for row in router["nat"]}

    whole = chosen(workloads, addresses)
    assert all(150 < [*whole.values()].count(address) < 250 for address in addresses)
    assert chosen(workloads[::3], addresses[::-1]).items() <= whole.items()
    assert all(whole[own] in (source, "192.0.2.3") for own, source in chosen(workloads, addresses[:2]).items())


def test_tiers() -> None:
    """Each kind of policy has its own tier, and all matches are valid.

    Without the other kinds, a NetworkPolicy needs none.
    """
    rules = """{ingress: [{action: Deny, from: [{namespaces: {}}],
        ports: [{portNumber: {port: 23}}, {namedPort: http}, {portRange: {start: 1, end: 9}}]}],
        egress: [{action: Allow, to: [{networks: ['10.0.0.0/8', '::/0']}, {pods: {podSelector: {}}}]}]}"""
    policy = {"kind": "NetworkPolicy", "metadata": {"name": "all", "namespace": "shop"}, "spec": {"podSelector": {}}}
    given = [admin(f"{{priority: 5, {rules[1:]}"), admin(rules, "BaselineAdminNetworkPolicy"), policy]
    acls = [acl for row in kubernetes_objects(given, WORKLOADS)["port_groups"] for acl in row.get("acls", [])]
    assert all(check(acl["match"]) for acl in acls)
    assert {(acl["tier"], acl["priority"]) for acl in acls} == {
        (0, 32001),
        (0, 31500),
        (1, 1002),
        (1, 1001),
        (2, 32001),
        (2, 32000),
    }
    assert not any("tier" in acl for row in kubernetes_objects(policy, WORKLOADS)["port_groups"] for acl in row["acls"])


def test_order_has_no_meaning() -> None:
    manifests = [
        service("{clusterIP: 10.96.0.1, ports: [{port: 80, targetPort: http}]}"),
        {**service("{clusterIP: None}"), "metadata": {"name": "all", "namespace": "shop"}},
        egress("web", "192.0.2.33", podSelector={"matchLabels": {"app": "web"}}),
        {"kind": "NetworkPolicy", "metadata": {"name": "deny", "namespace": "lab"}, "spec": {"podSelector": {}}},
    ]

    def rows(seed: int) -> set[str]:
        dice = random.Random(seed)
        found = kubernetes_objects(dice.sample(manifests, 4), dice.sample(WORKLOADS, 5), **OPTIONS)
        (router,) = found.pop("logical_routers")
        return {repr(row) for some in [*found.values(), router["nat"]] for row in some}

    assert all(rows(seed) == rows(0) for seed in range(1, 20))


def test_output_of_kubectl() -> None:
    """Fields that the API server and controllers add do not matter."""
    metadata = {
        "name": "web",
        "namespace": "shop",
        "uid": "1",
        "resourceVersion": "7",
        "managedFields": [{"manager": "kubectl"}],
        "annotations": {"a": "b"},
    }
    defaults = """{clusterIP: 10.96.0.1, clusterIPs: [10.96.0.1], internalTrafficPolicy: Cluster,
        externalTrafficPolicy: Local, ipFamilies: [IPv4], ipFamilyPolicy: SingleStack,
        allocateLoadBalancerNodePorts: true, healthCheckNodePort: 31000, sessionAffinity: None, type: LoadBalancer,
        ports: [{name: http, port: 80, protocol: TCP, targetPort: http, nodePort: 30080, appProtocol: http}]}"""
    printed = {"apiVersion": "v1", **service(defaults, status={"loadBalancer": {}}), "metadata": metadata}
    plain = service("{clusterIP: 10.96.0.1, ports: [{port: 80, targetPort: http}]}")
    assert kubernetes_objects(
        {"apiVersion": "v1", "kind": "List", "items": [printed]}, WORKLOADS, **OPTIONS
    ) == kubernetes_objects(plain, WORKLOADS, **OPTIONS)


@pytest.mark.parametrize(
    ("given", "options", "says"),
    [
        (
            service("{type: NodePort, clusterIP: 10.96.0.1}"),
            {},
            "Service shop/web: spec.type: NodePort needs the option nodes",
        ),
        (
            service("{type: Other}"),
            {},
            "Service shop/web: spec.type: 'Other' must be one of ClusterIP, NodePort, LoadBalancer",
        ),
        (
            service("{clusterIP: 10.96.0.300, ports: [{port: 80}]}"),
            {},
            "Service shop/web: spec.clusterIP: '10.96.0.300' is not a valid IP address",
        ),
        (
            service("{clusterIP: 10.96.0.1, ports: [{port: 80, protocol: ICMP}]}"),
            {},
            "Service shop/web: spec.ports[0].protocol: 'ICMP' must be TCP, UDP or SCTP",
        ),
        (
            service("{clusterIP: 10.96.0.1, internalTrafficPolicy: Local}"),
            {},
            "Service shop/web: spec.internalTrafficPolicy: 'Local' must be Cluster",
        ),
        (
            service(
                "{type: LoadBalancer, loadBalancerIP: 192.0.2.2, loadBalancerSourceRanges: [10.0.0.0/8], ports: "
                "[{port: 80}]}"
            ),
            {"routers": ["edge"]},
            "Service shop/web: spec: loadBalancerSourceRanges needs the option outside",
        ),
        (
            [
                service("{clusterIP: 10.96.0.1, ports: [{port: 80}]}"),
                {**qos("{}"), "kind": "EgressService", "metadata": {"name": "web", "namespace": "shop"}},
            ],
            {},
            "EgressService shop/web: spec: egress is not one of network, nodeSelector, sourceIPBy",
        ),
        (qos("{dscp: 64}"), {}, "EgressQoS shop/default: spec.egress[0].dscp: 64 must be between 0 and 63"),
        (qos("{dscp: 1}"), {"switches": []}, "EgressQoS shop/default: needs the option switches"),
        (
            service(
                "{clusterIP: 10.96.0.1, ports: [{port: 80}], sessionAffinity: ClientIP, sessionAffinityConfig: "
                "{clientIP: {timeoutSeconds: 86400}}}"
            ),
            {},
            "Service shop/web: spec.sessionAffinityConfig.clientIP.timeoutSeconds: 86400 must be between 1 and 65535",
        ),
        (service("{clusterIP: 10.96.0.1}"), {"switches": []}, "Service shop/web: needs the option switches or routers"),
        (
            service("{clusterIP: None}"),
            {"switches": [], "routers": ["edge"]},
            "Service shop/web: spec.clusterIP: a headless service needs the option switches",
        ),
        (
            [
                service("{clusterIP: 10.96.0.1, ports: [{port: 80}]}"),
                {
                    **service("{clusterIP: 10.96.0.1, ports: [{port: 80}]}"),
                    "metadata": {"name": "b", "namespace": "shop"},
                },
            ],
            {},
            "Service shop/b: spec: tcp 10.96.0.1:80 also belongs to the Service shop/web",
        ),
        (
            service("{clusterIP: 10.96.0.1, ports: [{port: 80}]}"),
            {"health_checks": ["10.9.0.1/24"]},
            "health_checks: none of the networks has 10.1.0.13",
        ),
        (
            service("{clusterIP: 10.96.0.1, ports: [{port: 80}]}"),
            {"health_checks": ["10.1.0.0.1"]},
            "health_checks: '10.1.0.0.1' is not a valid address",
        ),
        (admin("{}"), {}, "AdminNetworkPolicy no-telnet: spec: needs priority"),
        (admin("{priority: 1001}"), {}, "AdminNetworkPolicy no-telnet: spec.priority: 1001 must be between 0 and 1000"),
        (
            admin("{priority: 1}", "BaselineAdminNetworkPolicy"),
            {},
            "BaselineAdminNetworkPolicy no-telnet: spec: priority is not one of egress, ingress, subject",
        ),
        (
            admin("{priority: 1, ingress: [{action: Deny, from: [{namespaces: {}}], ports: []}]}"),
            {},
            "spec.ingress[0].ports: must not be empty",
        ),
        (
            admin(
                "{priority: 1, egress: [{action: Deny, to: [{networks: [10.0.0.0/8]}], ports: [{namedPort: http}]}]}"
            ),
            {},
            "spec.egress[0].ports: nodes and networks have no named ports",
        ),
        (
            admin("{priority: 1, ingress: [{action: Deny, from: [{namespaces: {}}], ports: [{portNumber: {}}]}]}"),
            {},
            "ports[0].portNumber: needs port",
        ),
        (service("{clusterIP: 10.96.0.1, ports: [{name: http}]}"), {}, "Service shop/web: spec.ports[0]: needs port"),
        (
            admin("{priority: 1, subject: {}}"),
            {},
            "AdminNetworkPolicy no-telnet: spec.subject: must have one of namespaces, pods",
        ),
        (
            admin("{priority: 1, ingress: [{action: Drop}]}"),
            {},
            "AdminNetworkPolicy no-telnet: spec.ingress[0].action: 'Drop' must be one of Allow, Deny, Pass",
        ),
        (
            admin("{ingress: [{action: Pass}]}", "BaselineAdminNetworkPolicy"),
            {},
            "BaselineAdminNetworkPolicy no-telnet: spec.ingress[0].action: 'Pass' must be one of Allow, Deny",
        ),
        (
            admin("{priority: 1, egress: [{action: Deny}]}"),
            {},
            "AdminNetworkPolicy no-telnet: spec.egress[0].to: must not be empty",
        ),
        (
            admin("{priority: 1, egress: [{action: Deny, to: [{nodes: {}}]}]}"),
            {},
            "AdminNetworkPolicy no-telnet: spec.egress[0].to[0].nodes: needs the manifests of the nodes",
        ),
        (
            admin("{priority: 1, ingress: [{action: Deny, from: [{networks: [10.0.0.0/8]}]}]}"),
            {},
            "AdminNetworkPolicy no-telnet: spec.ingress[0].from[0]: networks is not one of",
        ),
        (
            admin("{priority: 1, ingress: [{action: Deny, from: [{namespaces: {}}], ports: [{port: 1}]}]}"),
            {},
            "AdminNetworkPolicy no-telnet: spec.ingress[0].ports[0]: port is not",
        ),
        (cluster("{priority: 1001}"), {}, "ClusterNetworkPolicy new: spec.priority: 1001 must be between 0 and 1000"),
        (
            cluster("{priority: 1, tier: admin}"),
            {},
            "ClusterNetworkPolicy new: spec.tier: 'admin' must be Admin or Baseline",
        ),
        (
            cluster("{priority: 1, ingress: [{action: Allow}]}"),
            {},
            "spec.ingress[0].action: 'Allow' must be one of Accept, Deny, Pass",
        ),
        (
            cluster("{priority: 1, egress: [{action: Deny, to: [{domainNames: [a.org]}]}]}"),
            {},
            "domainNames is not one of namespaces, networks, nodes",
        ),
        (
            cluster(
                "{priority: 1, ingress: [{action: Deny, from: [{namespaces: {}}], protocols: [{tcp: "
                "{destinationPort: {}}}]}]}"
            ),
            {},
            "protocols[0].tcp.destinationPort: must have one of number, range",
        ),
        (
            firewall("{type: allow, to: {cidrSelector: 10.0.0.0/8}}"),
            {},
            "EgressFirewall shop/default: spec.egress[0].type: 'allow' must be Allow or Deny",
        ),
        (
            firewall("{type: Deny, to: {dnsName: a.org}}"),
            {},
            "spec.egress[0].to.dnsName: OVN does not know these addresses; deny them with cidrSelector",
        ),
        (firewall("{type: Deny}"), {}, "spec.egress[0]: needs to"),
        (
            firewall("{type: Deny, to: {cidrSelector: 0.0.0.0/0}, ports: [{protocol: TCP}]}"),
            {},
            "spec.egress[0].ports[0]: needs port",
        ),
        (
            [firewall(DENY), {**firewall(DENY), "metadata": {"name": "more", "namespace": "shop"}}],
            {},
            "EgressFirewall shop/more: the namespace already has the EgressFirewall shop/default",
        ),
        (
            service("{externalIPs: [192.0.2.1], loadBalancerSourceRanges: [10.0.0.0/8], ports: [{port: 80}]}"),
            {},
            "spec.loadBalancerSourceRanges: restricts only the addresses of a load balancer",
        ),
        (service("{externalIPs: [192.0.2.1]}"), {"ranges": {}}, "192.0.2.1 is an external address, but ranges.exter"),
        (
            service("{type: LoadBalancer, loadBalancerIP: '2001:db8::1'}"),
            {"ranges": {"external_ips": None}},
            "as in ranges={'external_ips': ['2001:db8::1/128']}",
        ),
        (
            service("{type: LoadBalancer}", status={"loadBalancer": {"ingress": [{"ip": "192.0.2.3"}]}}),
            {"ranges": None},
            "ranges.external_ips is not set",
        ),
        (egress("all", "192.0.2.1"), {"ranges": {"external_ips": EXTERNAL}}, "ranges.egress_ips is not set"),
        (egress("all", "192.0.2.1"), {}, "EgressIP all: spec: selects the workload bare, which needs addresses"),
        (egress("all"), {}, "EgressIP all: spec.egressIPs: must have at least one address"),
        (
            service("{clusterIP: None}"),
            {"probes_from": ["10.1.0.0/24"]},
            "probes_from: '10.1.0.0/24' is not a valid IP address",
        ),
        (egress("all", "192.0.2.1"), {"gateway": None}, "EgressIP all: needs the option gateway"),
        (
            egress("all", "192.0.2.1"),
            {"gateway": {"router": "edge", "chassis": "gw1"}},
            "gateway: chassis is not one of port, router",
        ),
        (
            [egress(name, "192.0.2.1", podSelector={"matchLabels": {"old": "yes"}}) for name in ("one", "two")],
            {},
            "EgressIP two: spec: selects the workload old, which already has the EgressIP one",
        ),
    ],
)
def test_refused(given: Any, options: dict[str, Any], says: str) -> None:
    with pytest.raises(AnsibleFilterError) as failed:
        kubernetes_objects(given, WORKLOADS, **{**OPTIONS, **options})
    assert says in str(failed.value)


def test_wrong_address_of_a_workload() -> None:
    with pytest.raises(AnsibleFilterError, match=r"workloads\[0\].addresses: '10.1.0.11/24' is not a valid IP address"):
        kubernetes_objects([], [{"port": "web-1", "addresses": ["10.1.0.11/24"]}])
