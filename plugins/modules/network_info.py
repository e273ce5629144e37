# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show what is where in a network."""

from __future__ import annotations

DOCUMENTATION = r"""
module: network_info
short_description: Show subnets and workloads
version_added: 1.0.0
description:
  - Lists subnets with their used and free addresses, and workloads with their chassis and state. Also lists routers,
    peers, gateway ports, NAT rules, load balancers with the state of their backends, DNS records and ACLs.
  - Reads any Northbound, including one managed by OpenStack Neutron or Incus, and uses the display names of those
    systems. If several rows of the same kind share a name, the module appends the owner or the OVN name in parentheses.
    A chassis whose name is a UUID is listed under its hostname.
  - The P(northbound.ovn.overview#filter) filter and the C(northbound.ovn.overview) playbook format the result as a page
    or a table.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  network:
    description:
      - Show only the rows of this network or owner, and the switches that they attach to.
      - If no owner matches, the module shows the router of that name with its switches, or the switch of that name with
        its routers.
      - A subnet's used addresses always include the addresses of all owners.
    type: str
  sb_remotes:
    description:
      - Addresses of the Southbound database, which provides the chassis and port states. If the database is
        unreachable, the module warns, and the states are V(unknown).
      - With an empty list, the module does not read the Southbound.
      - If not given, the environment variable E(OVN_SB_DB) is used (comma-separated), as with C(ovn-sbctl).
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovnsb_db.sock"]
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
seealso:
  - plugin: northbound.ovn.overview
    plugin_type: filter
  - module: northbound.ovn.port_binding_info
  - module: northbound.ovn.reachability
"""

EXAMPLES = r"""
- name: Read all networks
  northbound.ovn.network_info:
    timeout: 60
  register: site

- name: List the workloads that no chassis has claimed
  ansible.builtin.debug:
    msg: "{{ site.workloads | selectattr('state', '==', 'unbound') | map(attribute='name') }}"

- name: Fail if a subnet has fewer than ten free addresses
  ansible.builtin.assert:
    that: site.subnets | map(attribute='cidrs') | flatten | selectattr('free', '<', 10) | length == 0
"""

RETURN = r"""
network:
  description: The value of the O(network) option.
  returned: success
  type: str
southbound:
  description: Whether the module has read the Southbound.
  returned: success
  type: bool
subnets:
  description: The switches, each with C(name), its name in OVN as C(switch), and C(owner).
  returned: success
  type: list
  elements: dict
  contains:
    physical:
      description: The physical networks that the switch connects to.
      type: list
      elements: dict
      sample: [{network: public, vlan: 100}]
    other_hosts:
      description: Whether the subnet can contain hosts that OVN does not know about, as a physical network can.
        Addresses that are reported as free may then be in use.
      type: bool
    dhcp:
      description: Whether DHCP is enabled, for a subnet managed by M(northbound.ovn.network); V(null) for other
        switches.
      type: bool
    cidrs:
      description:
        - The switch's IP subnets, derived from its router ports, DHCP options and other rows.
        - An address counts as used if it belongs to a port, NAT rule, load balancer, health check or next hop, or is
          listed in C(exclude_ips).
      type: list
      elements: dict
      sample:
        - {cidr: 10.1.0.0/24, used: 3, free: 251, used_ranges: [10.1.0.1-10.1.0.3], free_ranges: [10.1.0.4-10.1.0.254]}
workloads:
  description: The workload ports, each with C(name), its name in OVN as C(port), C(owner), C(subnet), C(mac),
    C(addresses), C(floating_ips) and C(chassis). C(names) and C(routes) correspond to the same keys in
    M(northbound.ovn.network).
  returned: success
  type: list
  elements: dict
  contains:
    state:
      description:
        - V(up) or V(down), as last reported by the chassis; V(unbound) if no chassis has claimed the port; V(unknown)
          without the Southbound.
        - V(disabled) if the port is disabled; V(remote) if it belongs to another availability zone.
      type: str
    groups:
      description: The workload's security groups, or its port groups if it has no security group.
      type: list
      elements: str
    unfiltered:
      description: The directions, V(ingress) and V(egress), in which no drop or reject ACL applies to this port.
      type: list
      elements: str
routers:
  description: The routers, each with C(name), its name in OVN as C(router), C(owner) and C(enabled).
  returned: success
  type: list
  elements: dict
  contains:
    ports:
      description: The router's ports. Each port connects to a C(subnet) or to another router (C(peer)). C(default_via)
        lists the next hops of default routes.
      type: list
      elements: dict
      sample:
        - port: shop-to-uplink
          addresses: [192.0.2.10/24]
          subnet: public
          peer: null
          enabled: true
          default_via: [192.0.2.254]
    policies:
      description: The router's routing policies, each with C(priority), C(match) and C(action).
      type: list
      elements: dict
peers:
  description:
    - The C(peers) entries from M(northbound.ovn.network), each with its C(network), C(peer) and router C(port).
    - Each link has two entries, one for each side. With O(network), the list includes the entries in which other
      networks name this network as a peer.
  returned: success
  type: list
  elements: dict
  contains:
    state:
      description: V(linked), or V(waiting) while C(peer) does not list C(network).
      type: str
    cidrs:
      description: The addresses that C(peer) may use.
      type: list
      elements: str
    subnets:
      description: The subnets of C(network) that the link carries.
      type: list
      elements: str
    load_balancers:
      description: The peer's load balancers that C(network) lists. C(usable) is V(true) if the peer offers the load
        balancer.
      type: list
      elements: dict
      sample: [{name: sql, usable: true}]
    offered:
      description: The load balancers of C(network) that C(peer) can use.
      type: list
      elements: str
gateways:
  description:
    - The gateway ports, which are active on one chassis at a time. For a gateway router, which is bound to a chassis as
      a whole, C(port) is V(null).
    - C(chassis) lists the gateway chassis in order of preference. C(state) is V(active), V(unbound), V(disabled) or
      V(unknown).
  returned: success
  type: list
  elements: dict
  sample:
    - {router: shop, port: shop-to-uplink, addresses: [192.0.2.10/24], chassis: [gw1, gw2], active: gw1, state: active}
nat:
  description: The NAT rules. Floating IPs have the type V(dnat_and_snat). A C(conditional) rule applies only to some
    packets.
  returned: success
  type: list
  elements: dict
  sample:
    - router: shop
      type: dnat_and_snat
      external_ip: 192.0.2.20
      logical_ip: 10.1.0.2
      workload: web-1
      conditional: false
load_balancers:
  description:
    - One entry for each virtual address of the load balancers that a switch or router uses. C(forward) is V(true) for a
      forwarded port, and C(names) lists additional DNS names. A peer's load balancers appear only in RV(peers).
    - A backend's C(state) is V(online) or V(offline), as its health check reports; V(drained) by
      M(northbound.ovn.backend); V(unreachable) if the other chassis have lost its chassis; V(unchecked) if it gets
      connections without a health check's result; or V(unknown) without the Southbound.
  returned: success
  type: list
  elements: dict
  sample:
    - {name: website, load_balancer: shop-website, owner: shop, forward: false, vip: "192.0.2.80:80", protocol: tcp,
       backends: [{address: "10.1.0.2:80", workload: web-1, state: online}]}
dns:
  description: The names that have a domain, for a DNS server outside the overlay. Each record has C(name), C(type) and
    C(data), as in a zone file.
  returned: success
  type: dict
  contains:
    internal:
      description: The A, AAAA and PTR records with which OVN answers workloads. Use them for clients that have a route
        to the subnets.
      type: list
      elements: dict
      sample: [{name: web-1.shop.internal, type: A, data: 10.1.0.2}]
    public:
      description: The names that have an address in the uplink. This is the address of a load balancer, a workload's
        floating IP, or else the address of its forwarded ports.
      type: list
      elements: dict
      sample: [{name: web-1.shop.internal, type: A, data: 192.0.2.20}]
acls:
  description: The groups and switches that have ACLs, each with C(name) and the names of its C(workloads).
  returned: success
  type: list
  elements: dict
  contains:
    kind:
      description: V(security_group), V(port_group) or V(switch).
      type: str
    purpose:
      description: The purpose of the port group, if a network created it for its built-in filters; otherwise V(null).
      type: str
      sample: uplink filter of network shop
    rules:
      description:
        - The ACLs, each with C(direction) (V(ingress) for C(to-lport), V(egress) for C(from-lport)), C(tier),
          C(priority), C(action), C(log) and C(match).
        - C(after_lb) is V(true) for an egress rule that applies after load balancing.
        - C(traffic) lists C(services) such as V(tcp 5432) with their C(peers), such as V(group web). It is empty if
          this form cannot express the whole match.
        - C(text) describes the security group rule from which a network generated the ACL, or is V(null).
        - C(origin) is V(rule) if the ACL was generated from an entry in the C(written_rules) of any group, V(unmatched)
          if the ACL is a network's default deny, and V(null) otherwise.
      type: list
      elements: dict
    written_rules:
      description: For a security group managed by M(northbound.ovn.network), lists the deny rules, the rules with
        C(except), and the rules that refer to a workload, the internet or a peer's group. Each rule appears once, as
        written by the most recent task.
      type: list
      elements: dict
      sample:
        - direction: egress
          action: reject
          service: any protocol
          peers: [10.0.0.0/8]
          except: [workload mirror]
          text: any protocol to 10.0.0.0/8, except workload mirror
          log: false
          stateless: false
not_enforcing:
  description: The networks that only audit their security groups, because C(unmatched.action) is V(allow).
  returned: success
  type: list
  elements: str
default_drop:
  description: Whether C(options:default_acl_drop) in C(NB_Global) drops packets that match no ACL.
  returned: success
  type: bool
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import gc
from contextlib import closing
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue, TaskError
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.overview.one_network import read_northbound
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.overview.overview import overview
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.overview.read import (
    BindingStates,
)
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.overview.scope import OverviewScope
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.overview.services import checked_pools
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NB_SPEC,
    SB_REMOTES_SPEC,
    northbound,
    southbound,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.warning_module import warn


def main() -> None:
    """Run the module."""
    module = start({**NB_SPEC, **SB_REMOTES_SPEC, "network": {"type": "str"}})
    params = module.params
    gc.disable()  # it would scan all rows again and again

    def bindings(scope: OverviewScope) -> BindingStates:
        try:
            with closing(southbound(params)) as client:
                return BindingStates(client, scope.names.keys(), checked_pools(scope))
        except InvalidValue:
            raise
        except TaskError as e:
            warn(
                module,
                [
                    Diagnostic(
                        "southbound_unreadable",
                        "sb_remotes",
                        f"chassis and states are unknown, because the Southbound cannot be read: {e.message}",
                    )
                ],
            )
            return BindingStates()

    def work() -> dict[str, Any]:
        network = params["network"] or None
        with closing(northbound(params)) as client:
            scope = OverviewScope(read_northbound(client, network), network)
            bound = bindings(scope) if params["sb_remotes"] else BindingStates()
            return {"changed": False, "network": network, **overview(scope, bound)}

    guarded(module, work)


if __name__ == "__main__":
    main()
