#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage load balancers."""

from __future__ import annotations

DOCUMENTATION = r"""
module: load_balancer
short_description: Manage load balancers
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Load_Balancer) table of the OVN Northbound database, with their health
    checks, and attaches them to switches and routers.
  - A load balancer distributes the connections to a virtual address among its backends. It handles packets that the
    ports of O(switches) send, and packets that pass through O(routers).
  - The task fails if another load balancer on the same switch or router has the same virtual address, port and
    protocol with other backends.
  - Load balancer names need not be unique in OVN. If several load balancers have the same name, the task fails and
    lists their UUIDs. Give one of them as O(uuid).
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
  - northbound.ovn._state
  - northbound.ovn._state.list_action
options:
  name:
    description: Name of the load balancer. Required unless O(uuid) is given.
    type: str
  vips:
    description:
      - Maps each virtual address to a comma-separated list of backends, for instance V("192.0.2.80:443") to
        V("10.1.0.11:8443,10.1.0.12:8443"). Either the virtual address and all its backends have a port, or none of them
        has one. Write IPv6 addresses with a port in brackets.
      - >-
        If the load balancer has virtual addresses that are not given, the task fails. To remove them, add
        C("*": null). To keep them, add C("*": keep). O(list_action=add) keeps them too, and also the existing backends
        of the given ones.
      - The value V(null) removes a virtual address with its health check. A task that only removes virtual addresses
        keeps the others. An empty string removes the backends of a virtual address.
      - The virtual address must not be in the network of a switch that the load balancer is attached to.
      - Before OVN 22.09, a router's own address only works as a virtual address if an SNAT rule also uses that address.
      - With C(template=true) in O(options), addresses and ports can be template variables, for instance V(^VIP).
    type: dict
  protocol:
    description:
      - Protocol of the ports in O(vips). If not set, OVN uses V(tcp).
      - A service that uses V(tcp) and V(udp) needs two load balancers.
    type: str
    choices: [tcp, udp, sctp]
  ip_port_mappings:
    description:
      - Backends to check, by IP address. The value is the name of the backend's switch port and a source address for
        the health checks in the same network, separated by a colon, for instance V("10.1.0.11") maps to
        V("web-1:10.1.0.2"). Write IPv6 source addresses in brackets.
      - Every backend of a virtual address in O(health_checks) must be listed, or the task fails. OVN would send no
        connections to that backend. IPv6 backends need OVN 23.03.
      - A task that removes a backend also removes its entry, if it sets this option without the entry, or with the
        entry and O(list_action=remove). Other entries stay, so you can take a backend out and add it again.
      - For a backend in another availability zone, add a colon and the name of the zone. Needs OVN 25.09.
      - If C(distributed) in O(options) is V(true), the name of the switch port is enough. Needs OVN 26.03.
    type: dict
  selection_fields:
    description:
      - Packet fields that decide which backend a connection gets. If empty, Open vSwitch uses the datapath hash, which
        is faster.
      - V(ipv6_src) and V(ipv6_dst) need OVN 25.03.
    type: list
    elements: str
    choices: [eth_src, eth_dst, ip_src, ip_dst, ipv6_src, ipv6_dst, tp_src, tp_dst]
  options:
    description:
      - Additional settings, for instance C(reject), C(affinity_timeout), C(skip_snat), C(hairpin_snat_ip),
        C(neighbor_responder) or C(add_route).
      - Since OVN 25.09, C(ovn-northd) crashes if a C(hairpin_snat_ip) with a single IPv4 address is removed or gets an
        IPv6 address. For such a change, the module replaces the row with a copy, which has another UUID.
      - Before OVN 25.03, a router that uses C(skip_snat) or forced SNAT can fail to drop packets to an address that has
        no healthy backends.
      - ovn-nb(5) describes all settings. The module rejects values that OVN cannot parse, and misspelled names.
        It warns about other unknown names.
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
  health_checks:
    description:
      - Virtual addresses whose backends are checked. Backends that do not respond get no connections.
        O(ip_port_mappings) must list the backends.
      - Unless you set O(list_action), other health checks are removed. In the listed ones, only the given options are
        changed.
    type: list
    elements: dict
    suboptions:
      vip:
        description: Virtual address with its port, as in O(vips).
        type: str
        required: true
      options:
        description: Settings of the health check. C(interval) and C(timeout) are in seconds, C(success_count) and
          C(failure_count) are numbers of probes.
        type: dict
      external_ids:
        description: Keys and values for other programs.
        type: dict
  switches:
    description: Names or UUIDs of the logical switches that use the load balancer. See also O(list_action).
    type: list
    elements: str
  routers:
    description:
      - Names or UUIDs of the logical routers that use the load balancer. See also O(list_action).
      - Before OVN 25.03, a router with several gateway ports does not support load balancers.
    type: list
    elements: str
seealso:
  - module: northbound.ovn.logical_switch
  - module: northbound.ovn.logical_router
  - name: ovn-nb(5)
    description: The Northbound database, tables Load_Balancer and Load_Balancer_Health_Check.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create the switch
  northbound.ovn.logical_switch:
    name: web

- name: Create the router
  northbound.ovn.logical_router:
    name: edge

- name: Create a load balancer for two web servers
  northbound.ovn.load_balancer:
    name: www
    vips:
      "192.0.2.80:80": "10.1.0.11:8080,10.1.0.12:8080"
      "[2001:db8::80]:80": "[2001:db8:1::11]:8080,[2001:db8:1::12]:8080"
    protocol: tcp
    switches: [web]
    routers: [edge]

- name: Check the health of the web servers
  northbound.ovn.load_balancer:
    name: www
    ip_port_mappings:
      10.1.0.11: web-1:10.1.0.2
      10.1.0.12: web-2:10.1.0.2
    health_checks:
      - vip: 192.0.2.80:80
        options:
          interval: 5
          timeout: 20
          success_count: 3
          failure_count: 3

- name: Add a third web server and remove all other virtual addresses
  northbound.ovn.load_balancer:
    name: www
    vips:
      "192.0.2.80:80": "10.1.0.11:8080,10.1.0.12:8080,10.1.0.13:8080"
      "*": null
    ip_port_mappings:
      10.1.0.13: web-3:10.1.0.2

# Without switches and routers, which list_action would detach for all backends.
- name: Take one web server out, and keep the other backends
  northbound.ovn.load_balancer:
    name: www
    vips:
      "192.0.2.80:80": ["10.1.0.13:8080"]
    list_action: remove

- name: Remove the health checks and detach the load balancer from all switches
  northbound.ovn.load_balancer:
    name: www
    health_checks: []
    switches: []

- name: Remove the load balancer and detach it from all switches and routers
  northbound.ovn.load_balancer:
    name: www
    state: absent
"""

RETURN = r"""
row:
  description: The load balancer after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    name:
      description: Name of the load balancer.
      returned: when the row exists
      type: str
      sample: www
    vips:
      description: Maps each virtual address to its backends.
      returned: when the row exists
      type: dict
      sample: {"192.0.2.80:80": "10.1.0.11:8080,10.1.0.12:8080"}
    protocol:
      description: Protocol of the ports; C(null) if not set, which means V(tcp).
      returned: when the row exists
      type: str
      sample: udp
    ip_port_mappings:
      description: Backends with their switch port and the source address of health checks.
      returned: when the row exists
      type: dict
      sample: {10.1.0.11: "web-1:10.1.0.2"}
    selection_fields:
      description: Packet fields that decide which backend a connection gets.
      returned: when the row exists
      type: list
      elements: str
      sample: [ip_src]
    options:
      description: Additional settings.
      returned: when the row exists
      type: dict
      sample: {reject: "true"}
    external_ids:
      description: Keys and values of other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
    health_checks:
      description: Virtual addresses whose backends are checked.
      returned: when the row exists
      type: list
      elements: dict
      contains:
        vip:
          description: Virtual address with its port.
          returned: always
          type: str
          sample: 192.0.2.80:80
        options:
          description: Settings of the health check.
          returned: always
          type: dict
          sample: {interval: "5"}
        external_ids:
          description: Keys and values of other programs.
          returned: always
          type: dict
          sample: {}
    switches:
      description: Names of the switches that use the load balancer.
      returned: when the row exists
      type: list
      elements: str
      sample: [web]
    routers:
      description: Names of the routers that use the load balancer.
      returned: when the row exists
      type: list
      elements: str
      sample: [edge]
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: 9f4d0d1c-52f5-4f2a-8f16-3b7f0b6b8b7e
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.load_balancer import LOAD_BALANCER
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(LOAD_BALANCER)


if __name__ == "__main__":
    main()
