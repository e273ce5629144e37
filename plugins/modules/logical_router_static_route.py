#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage static routes of routers."""

from __future__ import annotations

DOCUMENTATION = r"""
module: logical_router_static_route
short_description: Manage static routes of routers
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Logical_Router_Static_Route) table of the OVN Northbound database.
  - Within its router, a route is identified by O(ip_prefix), O(policy) and O(route_table). A task with another
    O(nexthop) or O(output_port) replaces the route, and clears O(nexthop), O(output_port) and O(bfd) if it omits them.
  - With O(additional), the task adds a route, and the routes share the traffic (ECMP). O(nexthop) and O(output_port)
    then select one of them. If the task could mean several routes, it fails and lists their UUIDs.
  - With O(uuid), you can change any option.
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
  router:
    description: Name or UUID of the logical router. Required unless O(uuid) is given.
    type: str
  ip_prefix:
    description: Network in CIDR notation, or one IP address. Required unless O(uuid) is given.
    type: str
  nexthop:
    description:
      - IP address of the next hop, or V(discard) to drop the packets.
      - Required to create a route, unless O(output_port) is given. A next hop whose IP version differs from
        O(ip_prefix) needs OVN 25.03.
    type: str
  policy:
    description: V(dst-ip) compares O(ip_prefix) with the destination address of packets, V(src-ip) with the source
      address. If not given, it is V(dst-ip).
    type: str
    choices: [dst-ip, src-ip]
  route_table:
    description:
      - Name of the routing table. If not given or empty, the route is in the main table, which all ports use.
      - A port also uses the table that C(route_table) names in O(northbound.ovn.logical_router_port#module:options).
    type: str
  output_port:
    description:
      - Name of the outgoing router port. An empty string means a route without an outgoing port. OVN then uses the port
        whose network contains O(nexthop).
      - If not given, the task matches an existing route regardless of its outgoing port.
    type: str
  selection_fields:
    description: Packet fields that decide which of several equal-cost routes a packet takes. Needs OVN 25.03.
    type: list
    elements: str
    choices: [eth_src, eth_dst, ip_proto, ip_src, ip_dst, ipv6_src, ipv6_dst, tp_src, tp_dst]
  bfd:
    description:
      - BFD session that checks the next hop. OVN uses the route only while the session is up. An empty string removes
        it.
      - Give the router port and the address of the peer separated by a space, for instance V(edge-outside 192.0.2.1),
        or a UUID. The peer is O(nexthop).
      - The session must exist (see M(northbound.ovn.bfd)), and is kept when the route is removed. C(ovn-nbctl
        lr-route-add --bfd) would create it implicitly.
    type: str
  options:
    description:
      - Additional settings. With C(ecmp_symmetric_reply), a gateway router sends replies back on the path of the first
        packet.
      - C(origin) belongs to C(ovn-ic) and cannot be set.
    type: dict
  external_ids:
    description:
      - Keys and values for other programs; OVN ignores them.
      - C(ic-learned-route) belongs to C(ovn-ic) and cannot be set.
    type: dict
  additional:
    description:
      - Set this to add the route beside one to the same network (ECMP), instead of replacing that route.
      - O(selection_fields), and C(ecmp_symmetric_reply) in O(options), also add the route.
      - Without this option, O(state=absent) fails if it finds only a similar route, such as one in another table.
    type: bool
    default: false
    aliases: [ecmp]
seealso:
  - module: northbound.ovn.bfd
  - module: northbound.ovn.logical_router
  - module: northbound.ovn.logical_router_port
  - name: ovn-nb(5)
    description: The Northbound database, table Logical_Router_Static_Route.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create the router
  northbound.ovn.logical_router:
    name: edge

- name: Create the external router port
  northbound.ovn.logical_router_port:
    router: edge
    name: edge-outside
    mac: "02:00:00:00:01:02"
    networks: [192.0.2.10/24]

- name: Create a default route to the provider's router
  northbound.ovn.logical_router_static_route:
    router: edge
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    ecmp: true

- name: Add a second provider's router as next hop
  northbound.ovn.logical_router_static_route:
    router: edge
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.2
    ecmp: true

- name: Create a BFD session with the second next hop
  northbound.ovn.bfd:
    logical_port: edge-outside
    dst_ip: 192.0.2.2

- name: Use the second next hop only while it is reachable
  northbound.ovn.logical_router_static_route:
    router: edge
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.2
    ecmp: true
    bfd: edge-outside 192.0.2.2

- name: Drop packets to a network
  northbound.ovn.logical_router_static_route:
    router: edge
    ip_prefix: 198.51.100.0/24
    nexthop: discard

- name: Remove the first next hop of the default route
  northbound.ovn.logical_router_static_route:
    router: edge
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    state: absent

- name: Remove the route to a network, regardless of its next hop
  northbound.ovn.logical_router_static_route:
    router: edge
    ip_prefix: 198.51.100.0/24
    state: absent
"""

RETURN = r"""
row:
  description: The route after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    router:
      description: Name of the logical router, or its UUID if the UUID was given.
      returned: when the row exists
      type: str
      sample: edge
    ip_prefix:
      description: Network or IP address.
      returned: when the row exists
      type: str
      sample: 0.0.0.0/0
    nexthop:
      description: IP address of the next hop, or V(discard). Empty for a route that only has an outgoing port.
      returned: when the row exists
      type: str
      sample: 192.0.2.1
    policy:
      description: Whether the network is compared with the destination or the source of packets; C(null) if not set,
        which means V(dst-ip).
      returned: when the row exists
      type: str
      sample: src-ip
    route_table:
      description: Name of the routing table; empty for the main table.
      returned: when the row exists
      type: str
      sample: ""
    output_port:
      description: Name of the outgoing router port; C(null) if OVN chooses it.
      returned: when the row exists
      type: str
      sample: edge-outside
    selection_fields:
      description: Packet fields that decide which of several equal-cost routes a packet takes.
      returned: when the row exists and the server has the column
      type: list
      elements: str
      sample: [ip_src, ip_dst]
    bfd:
      description: BFD session that checks the next hop, as router port and peer; C(null) if there is none.
      returned: when the row exists
      type: str
      sample: edge-outside 192.0.2.1
    options:
      description: Additional settings, excluding settings managed by C(ovn-ic).
      returned: when the row exists
      type: dict
      sample: {ecmp_symmetric_reply: "true"}
    external_ids:
      description: Keys and values of other programs, excluding keys managed by C(ovn-ic).
      returned: when the row exists
      type: dict
      sample: {owner: shop}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: e6b0f5f4-1b1a-4fd2-8d6e-7a4ab4ed2c11
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.logical_router_static_route import (
    LOGICAL_ROUTER_STATIC_ROUTE,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(LOGICAL_ROUTER_STATIC_ROUTE)


if __name__ == "__main__":
    main()
