# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: kubernetes_objects
short_description: Apply Kubernetes objects to workloads
version_added: 1.0.0
description:
  - Converts Kubernetes manifests into part of a document for M(northbound.ovn.topology), so that they apply to
    workloads outside Kubernetes.
  - Supports C(NetworkPolicy), C(ClusterNetworkPolicy), C(AdminNetworkPolicy), C(BaselineAdminNetworkPolicy), C(Service)
    and C(EndpointSlice), as well as C(EgressFirewall), C(EgressIP), C(EgressQoS) and C(EgressService) from
    OVN-Kubernetes.
  - Admin policies that select C(nodes) also need the C(Node) manifests.
  - The filter fails for fields without an equivalent in OVN, and for network policies of other kinds, such as those of
    Cilium or Calico.
  - A warning names objects that select no workload, and other objects of unsupported kinds, such as C(Deployment).
author: The northbound.ovn authors (@northbound-ovn)
positional: workloads, namespaces
options:
  _input:
    description: A manifest, a list of manifests, or the output of C(kubectl get -o yaml).
    type: raw
    required: true
  workloads:
    description:
      - The workloads. Each entry contains the logical switch C(port), the C(namespace), the C(labels), and the
        workload's named C(ports).
      - >-
        C(ports) is a list as in a container spec, with C(name), C(containerPort) and C(protocol). You can also write a
        dictionary such as V({http: 8080}), in which each name applies to all protocols.
      - Services and EgressIPs also need the workload's C(addresses). Services use the first address of each IP version.
    type: list
    elements: dict
    required: true
  namespaces:
    description:
      - Labels of each namespace. The C(kubernetes.io/metadata.name) label always exists.
      - This option replaces the labels from C(Namespace) manifests.
    type: dict
    default: {}
  prefix:
    description: Name prefix of all rows. Documents with different owners need different prefixes.
    type: str
    default: np
  switches:
    description: Logical switches whose workloads reach the services.
    type: list
    elements: str
    default: []
  routers:
    description: Logical routers that forward connections to the external addresses and node ports of the services.
    type: list
    elements: str
    default: []
  nodes:
    description: Addresses on which services expose their node ports.
    type: list
    elements: str
    default: []
  health_checks:
    description:
      - Source addresses for health checks, each with its prefix length, such as V(10.1.0.9/24). Ports and routers must
        not use these addresses.
      - OVN checks the TCP and UDP ports of all backends, which must be in these networks. By default, there are no
        health checks.
    type: list
    elements: str
    default: []
  domain:
    description: Domain of the cluster, for the DNS records of headless services.
    type: str
    default: cluster.local
  gateway:
    description:
      - Where packets get the address of an EgressIP. C(router) is a logical router, and C(port) is the router's
        external port, which needs gateway chassis or an HA chassis group.
    type: dict
  outside:
    description:
      - Logical switches between O(routers) and external clients. On these switches, OVN drops packets that a service's
        C(loadBalancerSourceRanges) does not allow.
    type: list
    elements: str
    default: []
  probes_from:
    description: Addresses of the cluster nodes, as workloads see them. No policy blocks connections from these
      addresses, such as kubelet probes.
    type: list
    elements: str
    default: []
  ranges:
    description:
      - Networks from which objects may use addresses. Each key takes a list of networks.
      - C(external_ips) is required for the external IPs and load balancer addresses of Services, and C(egress_ips) is
        required for EgressIPs.
      - C(endpoints) limits the addresses in EndpointSlices. It is required if a Service with an external address or a
        node port has backends that are not in O(workloads).
      - C(cluster_ips) limits the cluster IPs. Without this key, a Service can have any cluster IP.
    type: dict
    default: {}
  cluster_ips_on_routers:
    description:
      - Whether O(routers) also forward connections to cluster IPs, so that every host with a route reaches them.
      - By default, only the workloads of O(switches) can reach cluster IPs.
    type: bool
    default: false
seealso:
  - module: northbound.ovn.topology
  - plugin: northbound.ovn.security_groups
    plugin_type: filter
"""

EXAMPLES = r"""
- name: Apply the network policies of the repository
  northbound.ovn.topology:
    owner: policies
    exact: true
    only_own: false # the ports belong to another owner
    document: "{{ manifests | northbound.ovn.kubernetes_objects(workloads=workloads, namespaces=namespaces) }}"
  vars:
    manifests: "{{ lookup('ansible.builtin.file', 'policies.yml') | from_yaml_all }}"
    workloads:
      - {port: web-1, namespace: shop, labels: {app: web}, ports: {http: 8080}}
      - {port: db-1, namespace: shop, labels: {app: db}}
    namespaces:
      shop: {team: red}

- name: Create the load balancers for the services of a cluster
  northbound.ovn.topology:
    owner: services
    exact: true
    only_own: false
    document: "{{ services | northbound.ovn.kubernetes_objects(workloads=workloads, prefix='services', **places) }}"
  vars:
    services: "{{ lookup('ansible.builtin.file', 'services.yml') | from_yaml }}"
    places:
      switches: [shop]
      routers: [edge]
      ranges: {cluster_ips: [10.96.0.0/16], external_ips: [192.0.2.64/27]}
    workloads:
      - {port: web-1, addresses: 10.1.0.11, namespace: shop, labels: {app: web}, ports: {http: 8080}}
"""

RETURN = r"""
_value:
  description: A partial document with port groups. If the manifests need them, it also contains load balancers, DNS
    records and a logical router with NAT rules.
  type: dict
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text


def kubernetes_objects(
    manifests: Any,
    workloads: Sequence[Mapping[str, Any]],
    namespaces: Mapping[str, Mapping[str, str]] | None = None,
    prefix: str = "np",
    switches: Sequence[str] = (),
    routers: Sequence[str] = (),
    nodes: Sequence[str] = (),
    health_checks: Sequence[str] = (),
    domain: str = "cluster.local",
    gateway: Mapping[str, str] | None = None,
    outside: Sequence[str] = (),
    probes_from: Sequence[str] = (),
    ranges: Mapping[str, Sequence[str]] | None = None,
    cluster_ips_on_routers: bool = False,
) -> dict[str, Any]:
    """The part of a document for manifests."""
    from ansible.utils.display import Display
    from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import InvalidPolicy, expect, listed
    from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.objects import translate
    from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.places import UsableSite
    from ansible_collections.northbound.ovn.plugins.plugin_utils._manage.manifests.ranges import Ranges

    try:
        expect(
            isinstance(cluster_ips_on_routers, bool),
            "cluster_ips_on_routers",
            f"{cluster_ips_on_routers!r} must be true or false",
        )
        places = UsableSite(
            switches=listed(switches),
            routers=listed(routers),
            nodes=listed(nodes),
            probes=listed(health_checks),
            domain=domain,
            outside=listed(outside),
            cluster_ips_on_routers=cluster_ips_on_routers,
            ranges=Ranges.of(ranges or {}),
        )
        translation = translate(
            manifests, workloads, namespaces or {}, prefix, places, gateway or {}, listed(probes_from), strict=True
        )
    except InvalidPolicy as error:
        raise AnsibleFilterError(f"northbound.ovn.kubernetes_objects: {error}.") from error
    except RecursionError:
        raise AnsibleFilterError("northbound.ovn.kubernetes_objects: manifests: are nested too deeply.") from None
    for notice in translation.notices:
        Display().warning(notice.within("northbound.ovn.kubernetes_objects").line)
    return translation.document


class FilterModule:
    """Registers the filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"kubernetes_objects": returns_text(kubernetes_objects)}
