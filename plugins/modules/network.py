#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage a network of subnets, workloads and security groups."""

from __future__ import annotations

DOCUMENTATION = r"""
module: network
short_description: Manage subnets, workloads and groups
version_added: 1.0.0
description:
  - Creates a virtual network from its subnets, workloads, load balancers and security groups, in one transaction. It
    chooses MAC and IP addresses once, and keeps them. Check mode shows the addresses that the run will give.
  - Workloads get DHCP, router advertisements, DNS names and port security. The uplink gets SNAT, anti-spoofing and
    several gateways.
  - The options describe the whole network. The module generates a document from them, and applies it as
    M(northbound.ovn.topology) does with O(northbound.ovn.topology#module:exact), so it removes what the options no
    longer have. A warning names what the network loses, such as workloads, subnets and protections, and the command
    that undoes the change.
  - It reads the gateways and the tunnel types from the Southbound.
  - Wherever a key takes a list, it also takes a single value. Names consist of letters, digits, hyphens, underscores
    and dots.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_remotes
  - northbound.ovn._connection.wait
  - northbound.ovn._match.refuse
  - northbound.ovn._record
options:
  name:
    description: Name of the network. It is also the owner of its rows, the name of its router, and the name prefix of
      its other rows.
    type: str
    required: true
  state:
    description: With V(absent), remove all rows of the owner O(name). The other keys of the network are then ignored.
    type: str
    choices: [present, absent]
    default: present
  port_prefix:
    description:
      - Begins the name of each workload's port, unless the workload has C(port). Port names are global, so each copy of
        a network needs its own prefix.
    type: str
  uplink:
    description:
      - The connection of the router to a physical (provider) network. Without it, the subnets reach only each other.
      - C(network) is the name of the physical network in the bridge mappings of the chassis, and C(vlan) a VLAN in it.
        The module uses a switch that leads there, or else creates one, which all networks share.
      - C(gateway) is the physical router with its prefix length, such as V(192.0.2.254/24), for each IP version. An
        IPv6 router can be link-local.
      - C(addresses) lists the free addresses for the router, floating IPs and load balancers, as ranges such as
        V(192.0.2.10-192.0.2.99), single addresses or subnets. Several networks can have the same ranges. Addresses
        outside of the subnet of C(gateway) must be routed to the router's address.
      - C(dns) lists the DNS servers for the workloads.
      - C(address) pins the router's own addresses.
      - C(chassis) pins the gateways, the preferred one first. By default, the router gets up to five gateway chassis
        that have the physical network, or any chassis that have it if none is a gateway.
      - C(mtu) is that of the physical network, by default 1500. The router answers packets that are too large for it,
        or for the subnets, with an ICMP error.
    type: dict
  subnets:
    description:
      - The subnets by name. For a network that has some, the task fails without this option, unless
        O(prune_limit=100%).
      - C(cidr) is an IPv4 subnet, an IPv6 subnet, or a list of both.
      - C(gateway) is the address of the router, by default the first one.
      - C(addresses) lists the ranges from which workloads get addresses. The default is the whole subnet, and for IPv6
        its first 65,535 addresses.
      - "C(outside) is V(nat) for SNAT, which is the default, V(routed) if the physical network has a route to the
        subnet, or V(none) if only workloads with a floating IP may open connections to the outside. It can differ by IP
        version, as in V({ipv4: nat, ipv6: routed})."
      - C(isolated=true) connects the subnet to no other one, and gives its workloads no IPv4 default route. C(gateway)
        can then name a workload that is their router.
      - C(physical) names a physical network that the subnet is part of, and C(vlan) a VLAN in it. C(gateway) is then a
        physical router. Without C(vlan), C(addresses) is required.
      - C(dns) replaces the DNS servers of the uplink. C(domain) is the DNS domain, by default O(name) followed by
        V(.internal).
      - C(mtu) replaces the MTU that fits into the tunnels of the site, or 1500 in a physical subnet.
      - C(link_local) tells which link-local IPv6 addresses port security permits. V(any) serves guests that choose a
        random one, such as dhcpcd and NetworkManager, but lets a workload claim that of the router or of a neighbor.
        V(eui64) permits only the one that follows from the MAC address. The default is V(any), and V(eui64) in a
        physical subnet.
      - C(groups) lists security groups that each of its workloads has, beside its own.
      - C(dhcp=false) turns off DHCP, DHCPv6 and router advertisements. As a dictionary, it takes C(router=false) for no
        default route, C(lease_time) in seconds, by default 3600, and OVN's options for a network boot over IPv4, which
        are C(bootfile_name), C(bootfile_name_alt), C(next_server), C(tftp_server), C(tftp_server_address) and
        C(path_prefix).
    type: dict
  workloads:
    description:
      - The virtual machines and containers by name. One with several interfaces has an entry for each.
      - A name with a range, such as V(web-[1:3]), V(node-[01:12]) or V(db-[a:c]), stands for several equal workloads.
        It cannot have the keys that name an address, a port or a previous name.
      - C(subnet) is the name of its subnet. It is optional if there is only one.
      - C(groups) lists its security groups. A workload without a group is not filtered.
      - C(floating_ip) lists the addresses in the uplink at which it is reachable. V(auto) chooses one for each IP
        version that its subnet and the uplink have, but if only one of two is V(routed), that version gets none.
      - "C(forward) maps ports of the router's address in the uplink to its own, as in
        V({2222: 22, 10000-10010/udp: 10000-10010})."
      - C(address) and C(mac) pin its addresses.
      - C(port) is the name of its logical switch port, by default the name of the workload. Port names are global.
      - C(chassis) lists the only hosts that may run it. Omit it for a virtual machine that migrates.
      - C(port_security) lists additional IP addresses or subnets that it may use, as for VRRP or routing. V(false)
        permits all MAC and IP addresses.
      - C(routes) lists the subnets that lie behind it, as behind a VPN server. The router leads there, port security
        permits them, and the uplink passes none of their packets.
      - C(names) lists further DNS names. One with a dot gets no domain, and several workloads can have the same.
      - C(on_demand=true) means that it runs only at times. The playbook C(health) does not report its port as unused.
      - C(was) is its previous name, whose addresses it takes over.
    type: dict
  load_balancers:
    description:
      - The load balancers by name.
      - C(port) lists its ports and ranges such as V(8000-8010), at most 1,000 ports, and C(protocol) is V(tcp), which
        is the default, V(udp) or V(sctp).
      - C(to) has the backends as C(group), a list of security groups, or C(workloads). Its key C(port) has their port
        if it is another one.
      - It gets an address in the uplink, or in the subnet that C(subnet) names. C(address) pins it; V(router) is the
        router's address in the uplink. Load balancers with different ports can share a pinned address.
      - C(health_check=false) sends connections also to backends that do not respond. Before OVN 23.03, only IPv4
        backends are checked. Before OVN 26.09, a backend that has never started gets connections too.
      - C(names) lists further DNS names.
      - C(was) is its previous name, whose addresses it takes over.
    type: dict
  security_groups:
    description:
      - The list of rules of each group, as for the filter P(northbound.ovn.security_groups#filter). Traffic that no
        rule allows is dropped (default deny).
      - "C(from) and C(to) can also have V({subnet: NAME}), V({workload: NAME}), V({group: PEER/NAME}) for a group of a
        peer, and V(internet), which stands for all public addresses outside of the network and its peers."
      - C(action) is V(allow), which is the default, V(drop) or V(reject). The last two win over each rule that allows,
        and also hold for the floating IPs, forwards and load balancers that lead to a workload.
      - C(except) takes addresses out of a rule, with the same words as C(from) and C(to).
      - A rule with C(except), V(drop) or V(reject) cannot name an address set that O(document) does not fill. Neither
        a refusal nor C(except) can name a group of a peer.
    type: dict
  unmatched:
    description:
      - What happens to the packets of workloads with a security group that no rule allows.
      - C(action) is V(drop), which is the default, or V(reject). C(log=true) writes them to the log of ovn-controller.
      - C(rate) limits the lines that each chassis logs in a second, by default 20. It also applies to each logged rule
        that drops or rejects.
    type: dict
  peers:
    description:
      - The other networks to which this one consents to be connected, by name. A link carries packets once both
        networks name each other, and never to a third network or an uplink.
      - C(cidr) lists the addresses that the peer may use. Narrower subnets of this network and of other peers are
        excluded from it.
      - C(subnets) lists the own subnets that the link carries, by default all that are neither isolated nor physical.
        The peer resolves the full DNS names of their workloads and load balancers.
      - C(load_balancers) lists the load balancers of the peer that these subnets use. Their addresses and backends must
        be in subnets that the peer lists.
    type: dict
  expected_peers:
    description:
      - Those of O(peers) whose consent follows in the same run. The task does not warn that it waits for them. The
        playbook C(apply) sets it.
    type: list
    elements: str
    default: []
  document:
    description:
      - Additional rows, as in M(northbound.ovn.topology). A row with the name of a row of the network adds its values
        to this row.
    type: dict
  addresses:
    description:
      - RV(addresses) of an earlier run. Entries that the Northbound does not have get these addresses again, for
        instance after the database was lost.
    type: dict
  managed_elsewhere:
    description:
      - Columns and keys that stay as they are in existing rows, such as V(options:requested-chassis). See
        O(northbound.ovn.topology#module:managed_elsewhere).
    type: list
    elements: str
  prune_limit:
    description:
      - Maximum number of rows that the task may remove, or a percentage of the network's rows.
      - Without it, the task refuses to remove most rows if more than ten workloads and most of them would be removed,
        whatever it adds. If M(northbound.ovn.topology) has made the rows, it always refuses that, also with
        O(state=absent).
    type: str
seealso:
  - module: northbound.ovn.topology
  - module: northbound.ovn.reachability
  - module: northbound.ovn.vif
"""

EXAMPLES = r"""
- name: Create the network of the shop
  northbound.ovn.network:
    name: shop
    only_own: true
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

- name: Show where the website is
  ansible.builtin.debug:
    msg: http://{{ shop.load_balancers.website.address }}

- name: Create a network with IPv6, and forward a port of its only outside address
  northbound.ovn.network:
    name: lab
    uplink:
      network: public
      gateway: [192.0.2.254/24, "2001:db8::1/64"]
      addresses: [192.0.2.100, "2001:db8::100"]
    subnets:
      main: {cidr: [10.1.0.0/24, "fd00:1::/64"]}
    workloads:
      bastion: {forward: {2222: 22}}

- name: Create a network whose jobs reach the internet and the directory of a peer, but no other private address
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

- name: Remove the network of the shop
  northbound.ovn.network:
    name: shop
    state: absent
"""

RETURN = r"""
workloads:
  description:
    - The workloads by name. C(floating_ip) is the first of C(floating_ips), or V(null). IPv4 comes first in all lists.
    - C(libvirt) has the interface of a virtual machine, as the element C(xml) of its definition, and as C(virt_install)
      for C(virt-install --network). The chassis needs C(ovn_controller_libvirt).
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
  description: The router's addresses in the uplink, and its gateways, the preferred one first.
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
  description: The rows of the network, as a document for M(northbound.ovn.topology) or the filter
    P(northbound.ovn.diagram#filter).
  returned: success
  type: dict
changes:
  description:
    - The change in the words of the options, one line for each entry that the task adds (C(+)), changes (C(~)) or
      removes (C(-)). It is empty without a change. With C(--diff), these lines come before the rows.
    - Manual changes that the task resets are included. A row that follows from no entry, such as one of O(document),
      has a line with its table. More than ten workloads with the same change share a line.
    - The lines are for people, and their wording can change.
  returned: in check mode or with C(--diff)
  type: list
  elements: str
  sample: ["+ workload web-3, 10.1.0.7, groups web", "- floating IP 192.0.2.20 of web-1"]
counts:
  description: Number of rows by table, in the keys C(created), C(changed) and C(removed).
  returned: success
  type: dict
  sample: {created: {Logical_Switch_Port: 1}, changed: {DNS: 1}, removed: {}}
digest:
  description: Identifies the change, with the old and new values, for O(digest).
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
  description: Rows that were added to those of the network by hand. The task keeps them.
  returned: success
  type: list
  elements: str
  sample: [ACL to-lport 2000 ip4 in Logical_Switch shop-web]
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import gc

from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.options import KEYS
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
    try:
        guarded(module, lambda: manage_network(module))
    finally:
        gc.freeze()  # otherwise, Python would search all objects for garbage when it exits


if __name__ == "__main__":
    main()
