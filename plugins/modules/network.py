#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage a network of subnets, workloads and security groups."""

from __future__ import annotations

DOCUMENTATION = r"""
module: network
short_description: "Start here: Define a network"
version_added: 1.0.0
description:
  - Creates a virtual network with subnets, workloads, load balancers and security groups, in one transaction. The
    module assigns MAC and IP addresses once and keeps them in later runs. Check mode shows the addresses that a real
    run will assign.
  - Workloads get DHCP, router advertisements, DNS names and port security. The uplink gets SNAT, anti-spoofing and
    failover between gateway chassis.
  - The options form the network definition, which describes the whole network. Anything that you remove from the
    definition is removed from the network, because the module generates a document and applies it like
    M(northbound.ovn.topology) with O(northbound.ovn.topology#module:exact). If a change removes something, such as
    workloads, subnets or protections, a warning lists what is removed and shows the rollback command.
  - To manage single rows as C(ovn-nbctl) does, start with M(northbound.ovn.logical_switch) instead.
  - The module reads the gateway chassis and the tunnel types from the Southbound.
  - Wherever a key takes a list, it also takes a single value. Names consist of letters, digits, hyphens, underscores
    and dots.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_remotes
  - northbound.ovn._connection.wait
  - northbound.ovn._match.refuse
  - northbound.ovn._record
options:
  # tools/network-keys generates the options before state.
  name:
    description:
      - The network's name. It is also used as the owner of the network's rows, and as the prefix of their names.
    type: str
    required: true
  port_prefix:
    description:
      - A prefix for the workloads' port names. Port names are global, so each copy of a network needs its own prefix.
    type: str
  uplink:
    description:
      - The router's connection to a physical (provider) network. Without an uplink, the router provides no external
        access.
      - "C(network): The physical network, as named in the bridge mappings of the chassis. Required."
      - "C(vlan): The VLAN in that network. Default: untagged."
      - "C(gateway): The upstream router's address and prefix length, one for each IP version. The IPv6 address can be
        link-local. Required."
      - "C(addresses): The address pool for the router, floating IPs and load balancers. Several networks can share a
        pool. Addresses outside the subnet of C(gateway) must be routed to the router's address, or be listed in the
        chassis's C(host.routed) setting. Required."
      - "C(dns): The DNS servers for internet names. Write C([]) if the guests need none."
      - "C(address): The router's own addresses. Default: chosen from C(addresses)."
      - "C(chassis): The gateway chassis, in order of preference. Default: up to five gateway chassis on the physical
        network or, if there are none, any chassis on it; only one in a site with two chassis."
      - "C(mtu): The physical network's MTU. Larger packets get an ICMP error. Default: C(1500)."
    type: dict
  subnets:
    description:
      - The subnets by name. If the existing network has subnets and you omit this key, the task fails, unless
        C(prune_limit) is C(100%).
      - "C(cidr): An IPv4 subnet, an IPv6 subnet, or one of each. Required."
      - "C(gateway): The guests' default gateway. In an isolated subnet, this is a workload's address. In a physical
        subnet, it is the address of an existing router. Default: the first address."
      - "C(addresses): The address pool for workloads. Required in a physical subnet, unless you set each workload's
        C(address). Default: the whole subnet, or its first 65,535 addresses for IPv6."
      - "C(dns): The guests' DNS servers. Default: the uplink's servers, if the subnet can reach them."
      - "C(domain): The workloads' DNS domain. Default: C(NETWORK.internal)."
      - "C(mtu): The guests' MTU. IPv6 needs at least 1280. Default: the largest that fits the tunnels, up to 1500;
        always 1500 in a physical subnet."
      - "C(outside): How the subnet reaches the uplink. C(nat) uses SNAT, C(routed) uses the subnet's own addresses, and
        C(none) allows external access only through floating IPs. Default: C(nat)."
      - "C(isolated): Whether the subnet is cut off from all others. Default: C(false)."
      - "C(physical): The physical network that the subnet is part of."
      - "C(vlan): The VLAN in that physical network. Default: untagged."
      - "C(link_local): The link-local IPv6 addresses that port security permits. C(any) works with all guests, but lets
        a guest claim a neighbor's address. C(eui64) permits only the address derived from the MAC address. Neither
        value stops a guest's router advertisements. Default: C(any), or C(eui64) in a physical subnet."
      - "C(groups): Security groups for every workload in the subnet. Write C([]) to leave workloads without their own
        groups open on purpose."
      - "C(dhcp): Whether OVN provides DHCP, DHCPv6 and router advertisements. Use a dictionary to change their
        settings. Default: C(true)."
      - "C(outside.ipv4): How IPv4 packets reach the uplink. Default: C(nat)."
      - "C(outside.ipv6): How IPv6 packets reach the uplink. Default: C(nat)."
      - "C(dhcp.server): The IPv4 addresses of the physical network's own DHCP servers and relays, which replace OVN's
        server. You must then set C(mac) and C(address) for each workload."
      - "C(dhcp.router): Whether guests get a default route. Default: C(true)."
      - "C(dhcp.lease_time): The IPv4 lease time in seconds. Default: C(3600)."
      - "C(dhcp.bootfile_name): The file for a network boot."
      - "C(dhcp.bootfile_name_alt): The boot file for clients other than iPXE."
      - "C(dhcp.next_server): The boot server."
      - "C(dhcp.tftp_server): The TFTP server (option 66)."
      - "C(dhcp.tftp_server_address): The TFTP server's address (option 150)."
      - "C(dhcp.path_prefix): The path prefix for PXELINUX (option 210)."
    type: dict
  workloads:
    description:
      - The virtual machine and container interfaces by name. A name with a range, such as C(web-[1:3]), expands to
        several workloads.
      - "C(subnet): The workload's subnet. Required if the network has several subnets. Default: the only subnet."
      - "C(groups): The workload's security groups, in addition to its subnet's. Required here or on the subnet if the
        workload has a floating IP, or if its subnet is routed, physical or shared with a peer. Write C([]) for none,
        which leaves all ports open unless the subnet has groups."
      - "C(floating_ip): The workload's public addresses on the uplink. C(auto) assigns them from the uplink's pool."
      - "C(forward): Forwards ports on the router's public address to ports on the workload."
      - "C(address): The workload's addresses in the subnet. Default: assigned automatically, then kept."
      - "C(mac): The workload's MAC address. Default: assigned automatically, then kept."
      - "C(port): The name of the workload's logical switch port, which must be unique in the site. Default:
        C(port_prefix) followed by the workload's name."
      - "C(chassis): Restricts the workload to these chassis. Omit this key for a virtual machine that migrates."
      - "C(port_security): Additional addresses that the workload may use, such as a VRRP address. C(10.1.0.100/24) is
        one address, and C(10.1.0.0/24) a subnet. C(false) permits all MAC and IP addresses. Default: C(true)."
      - "C(on_demand): Whether the workload runs only occasionally. If C(true), the C(health) playbook does not report
        its port as unused. Default: C(false)."
      - "C(was): The workload's previous name. Set this key to keep the addresses when you rename a workload."
      - "C(routes): The subnets to route to the workload, for example if it is a VPN server. These subnets cannot reach
        the uplink."
      - "C(names): Additional DNS names, which several workloads can share. The domain is not appended to a name that
        contains a dot."
    type: dict
  load_balancers:
    description:
      - The load balancers by name.
      - "C(port): The ports that clients connect to, at most 1,000. Required."
      - "C(to): The backends. Required."
      - "C(protocol): The transport protocol. Default: C(tcp)."
      - "C(address): The load balancer's addresses. Load balancers with different ports can share an address. C(router)
        uses the router's public address. Default: C(auto)."
      - "C(subnet): The subnet that the load balancer gets its address from. Default: the uplink."
      - "C(health_check): Whether to check the backends and send connections only to healthy ones. IPv6 checks need OVN
        23.03. Default: C(true), except for SCTP."
      - "C(was): The load balancer's previous name. Set this key to keep the addresses when you rename a load balancer."
      - "C(names): Additional DNS names."
      - "C(to.group): The security groups whose members are backends."
      - "C(to.workloads): The workloads that are backends."
      - "C(to.port): The backends' port, or one for each of the load balancer's ports. Default: the load balancer's
        ports."
    type: dict
  security_groups:
    description:
      - The list of rules for each group. Traffic that no rule allows is dropped.
      - "C(direction): C(ingress) for connections to the group's members, or C(egress) for connections from them.
        Required."
      - "C(action): C(allow), C(drop) or C(reject). Deny rules override all allow rules. Default: C(allow)."
      - "C(protocol): The IP protocol, such as C(tcp), C(udp), C(icmp) or C(vrrp). Default: all protocols."
      - "C(ports): The destination ports, for TCP, UDP and SCTP. Default: all ports."
      - "C(type): The ICMP type. Default: all types."
      - "C(code): The ICMP code. Default: all codes."
      - "C(from): The sources of an ingress rule. Default: anywhere."
      - "C(to): The destinations of an egress rule. Default: anywhere."
      - "C(except): The sources or destinations to exclude from the rule."
      - "C(family): Limits the rule to C(ipv4) or C(ipv6). Default: both."
      - "C(stateful): Whether an allow rule tracks connections, so that replies pass. Default: C(true)."
      - "C(log): Whether C(ovn-controller) logs the rule's packets. Default: C(false)."
      - "C(severity): The severity of the log lines. Default: C(info)."
      - "C(meter): The meter that rate-limits logging. Default: C(unmatched.rate) for deny rules."
      - "C(name): The rule's name in the log."
      - "C(comment): A note that is stored with the rule."
      - C(from), C(to) and C(except) take addresses, CIDRs, C(internet), and the following keys.
      - "C(from.group): The members of these security groups. Write C(PEER/NAME) for a peer's group. You cannot use a
        peer's group in a deny rule or in C(except)."
      - "C(from.subnet): All addresses in these subnets."
      - "C(from.workload): The addresses of these workloads."
      - "C(from.addresses): Addresses or CIDRs."
      - "C(from.address_set): The addresses in these address sets. For a deny rule or a rule with C(except), you must
        define the sets' addresses in C(document)."
      - "C(from.internet): All public addresses outside the network and its peers."
      - "C(from.groups): The same as C(group)."
      - "C(from.subnets): The same as C(subnet)."
      - "C(from.workloads): The same as C(workload)."
    type: dict
  unmatched:
    description:
      - How to handle packets that no rule allows. Applies only to workloads with a security group.
      - "C(action): C(drop) discards the packets, and C(reject) also notifies the sender. Use C(allow) to audit the
        rules before you enforce them. Default: C(drop)."
      - "C(log): Whether C(ovn-controller) logs these packets. Default: C(false)."
      - "C(rate): The maximum number of log lines per second on each chassis. The limit applies separately to unmatched
        packets and to each deny rule. Default: C(20)."
    type: dict
  peers:
    description:
      - The networks that this one connects to, by name. A link carries packets once both networks name each other.
      - "C(cidr): The addresses that the peer may use. More specific subnets that belong to this network or to other
        peers are excluded. Required."
      - "C(subnets): The subnets of this network to connect to the peer. Default: all subnets that are neither isolated
        nor physical."
      - "C(load_balancers): The peer's load balancers that these subnets use. The load balancers' addresses and backends
        must be reachable over the link."
    type: dict
  document:
    description:
      - Additional rows, in the format of the C(topology) module. A row with the same name as a generated row is merged
        into that row.
    type: dict
  addresses:
    description:
      - The C(addresses) result of an earlier run. Entries that are missing from the Northbound, for example after a
        database loss, are recreated with these addresses.
      - "C(uplink): The router's addresses."
      - "C(subnets): The source address of each subnet's health checks."
      - "C(gateways): The default gateway of each subnet that kept its gateway address when it was enlarged."
      - "C(workloads): Each workload's MAC address and IP addresses."
      - "C(floating_ips): Each workload's floating IPs."
      - "C(load_balancers): Each load balancer's addresses."
    type: dict
  state:
    description: V(absent) removes all rows owned by O(name), and ignores the rest of the network definition.
    type: str
    choices: [present, absent]
    default: present
  expected_peers:
    description:
      - Names of the O(peers) that will add their side of the link later in the same run. The task does not warn that it
        is waiting for these peers. The C(apply) playbook sets this option.
    type: list
    elements: str
    default: []
  managed_elsewhere:
    description:
      - Columns and keys to leave unchanged in existing rows, such as V(options:requested-chassis). See
        O(northbound.ovn.topology#module:managed_elsewhere).
    type: list
    elements: str
  prune_limit:
    description:
      - Maximum number of rows that the task may remove, or a percentage of the network's rows.
      - "By default, the task fails if all three conditions apply: it removes more than ten workloads, most of the
        workloads, and most of the rows. Additions do not offset removals. If the rows were created by
        M(northbound.ovn.topology), removing most of the rows is enough to fail the task, even with O(state=absent)."
    type: str
seealso:
  - module: northbound.ovn.topology
  - module: northbound.ovn.reachability
  - module: northbound.ovn.vif
"""

EXAMPLES = r"""
- name: Create the shop network
  northbound.ovn.network:
    name: shop
    uplink: {network: public, gateway: 192.0.2.254/24, addresses: 192.0.2.10-192.0.2.99, dns: [192.0.2.53]}
    subnets:
      web: {cidr: 10.1.0.0/24}
      db: {cidr: 10.2.0.0/24}
    workloads:
      web-1: {subnet: web, groups: [web], floating_ip: auto}
      db-1: {subnet: db, groups: [db]}
    load_balancers:
      website: {port: 80, to: {group: web}}
    security_groups:
      web: [{direction: ingress, protocol: tcp, ports: [22, 80]}, {direction: egress}]
      db: [{direction: ingress, protocol: tcp, ports: [5432], from: {group: web}}]
  register: shop

- name: Show the website's URL
  ansible.builtin.debug:
    msg: http://{{ shop.load_balancers.website.address }}

- name: Create a dual-stack network, and forward a port from the router's public address
  northbound.ovn.network:
    name: lab
    uplink:
      network: public
      gateway: [192.0.2.254/24, "2001:db8::1/64"]
      addresses: [192.0.2.100, "2001:db8::100"]
      dns: [192.0.2.53]
    subnets:
      main: {cidr: [10.1.0.0/24, "fd00:1::/64"]}
    workloads:
      bastion: {forward: {2222: 22}}

- name: Create a network whose jobs reach the internet and a peer's directory service, but no other private address
  northbound.ovn.network:
    name: ci
    uplink: {network: public, gateway: 192.0.2.254/24, addresses: 192.0.2.10-192.0.2.99, dns: [192.0.2.53]}
    subnets:
      jobs: {cidr: 10.3.0.0/24, groups: [jobs]}
    workloads:
      job-[1:20]: {}
    security_groups:
      jobs:
        - {direction: egress}
        - {direction: egress, action: reject, to: [10.0.0.0/8, 192.168.0.0/16], except: [10.0.0.0/24]}
    peers:
      hub: {cidr: 10.0.0.0/16, load_balancers: [directory]}

- name: Remove the shop network
  northbound.ovn.network:
    name: shop
    state: absent
"""

RETURN = r"""
workloads:
  description:
    - The workloads by name. C(floating_ip) is the first of C(floating_ips), or V(null). IPv4 comes first in all lists.
    - C(libvirt) describes the interface for a virtual machine. Its C(xml) key contains the element for the domain XML,
      and its C(virt_install) key contains the value for C(virt-install --network). Enable C(ovn_controller_libvirt) on
      the chassis to use them.
  returned: success
  type: dict
  sample:
    web-1: {port: web-1, mac: "02:5e:1c:7a:90:3b", addresses: [10.1.0.117], floating_ip: 192.0.2.41, floating_ips:
    [192.0.2.41]}
load_balancers:
  description: The addresses of the load balancers by name.
  returned: success
  type: dict
  sample: {website: {address: 192.0.2.63, addresses: [192.0.2.63]}}
uplink:
  description: The router's uplink addresses, and its gateway chassis in order of preference.
  returned: with O(uplink)
  type: dict
  sample: {address: 192.0.2.28, addresses: [192.0.2.28], chassis: [gw2, gw1]}
addresses:
  description: All addresses of the network, in the form that O(addresses) takes.
  returned: success
  type: dict
  sample:
    uplink: [192.0.2.28]
    workloads: {web-1: ["02:5e:1c:7a:90:3b", 10.1.0.117]}
    floating_ips: {web-1: [192.0.2.41]}
document:
  description: The network's rows, as a document for M(northbound.ovn.topology) or the P(northbound.ovn.diagram#filter)
    filter.
  returned: success
  type: dict
interruptions:
  description: The interruptions that the change causes for running workloads.
  returned: success
  type: list
  elements: dict
  contains:
    network: {description: Name of the network., type: str}
    workload: {description: Name of the workload before the change., type: str}
    chassis: {description: The chassis that runs the workload; empty if unknown., type: str}
    port: {description: The workload's port after the change; empty if the workload is removed., type: str}
    code: {description: "The kind of interruption, such as V(port), V(gateways) or V(removed).", type: str}
    message: {description: "The effect, and how to avoid it.", type: str}
    guarded: {description: Whether O(protect_running) requires a confirmation for it., type: bool}
changes:
  description:
    - A summary of the change in terms of the network definition, with one line for each entry that the task adds
      (C(+)), changes (C(~)) or removes (C(-)). The list is empty if nothing changes. With C(--diff), these lines appear
      before the rows.
    - The summary includes manual changes that the task reverts. A row that is not generated from an entry, such as a
      row from O(document), is listed with its table name. If more than ten workloads change in the same way, they share
      one line.
    - Do not parse these lines, because their wording can change.
  returned: success
  type: list
  elements: str
  sample: ["+ workload web-3, 10.1.0.7, groups web", "- floating IP 192.0.2.20 of web-1"]
counts:
  description: Number of C(created), C(changed) and C(removed) rows in each table.
  returned: success
  type: dict
  sample: {created: {Logical_Switch_Port: 1}, changed: {DNS: 1}, removed: {}}
digest:
  description: A checksum of the change, including the old and new values. Pass it to O(digest) in a later run.
  returned: success
  type: str
  sample: 6f1ed002ab5595859014ebf0951522d9
backup_file:
  description: Path of the backup, on the host that runs the module.
  returned: if a change was written with a backup
  type: str
  sample: /root/.local/state/northbound.ovn/topology/shop/20260114T093012.482113Z-5c1f09ab.7be2d410.json
msg:
  description: The command that rolls back the change.
  returned: if a change was written with a backup
  type: str
unowned:
  description: Rows that were attached to the network's rows manually. The task keeps them.
  returned: success
  type: list
  elements: str
  sample: [ACL to-lport 2000 ip4 in Logical_Switch shop-web]
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import gc

from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.parse import KEYS
from ansible_collections.northbound.ovn.plugins.module_utils._task.document_file import refuse_repeated_keys
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage_network import manage_network
from ansible_collections.northbound.ovn.plugins.module_utils._task.match_options import REFUSE_SPEC
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NB_SPEC,
    OWNER_SPEC,
    RECORD_SPEC,
    STATE_SPEC,
    WAIT_SPEC,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    gc.disable()  # the process is short and keeps its objects to the end
    network: dict[str, dict[str, object]] = {key: {"type": "dict"} for key in KEYS}
    network["name"] = {"type": "str", "required": True}
    network["port_prefix"] = {"type": "str"}
    module = start(
        {
            **NB_SPEC,
            **WAIT_SPEC,
            **STATE_SPEC,
            **RECORD_SPEC,
            **REFUSE_SPEC,
            **network,
            "expected_peers": {"type": "list", "elements": "str", "default": []},
            "managed_elsewhere": OWNER_SPEC["managed_elsewhere"],
        }
    )
    refuse_repeated_keys(module)
    guarded(module, lambda: manage_network(module))


if __name__ == "__main__":
    main()
