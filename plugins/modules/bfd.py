#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage BFD sessions."""

from __future__ import annotations

DOCUMENTATION = r"""
module: bfd
short_description: Manage BFD sessions
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(BFD) table of the OVN Northbound database.
  - A BFD session checks whether a peer of a router port is reachable. Routes and routing policies refer to it in
    O(northbound.ovn.logical_router_static_route#module:bfd) and
    O(northbound.ovn.logical_router_policy#module:bfd_sessions), and are only used while the peer is reachable. OVN does
    not run a session that no route or policy refers to.
  - A session is identified by O(logical_port) and O(dst_ip). Other modules refer to it by both values separated by a
    space, for instance C(edge-outside 192.0.2.1).
  - The peer cannot be another OVN router, because each router would wait for the other to reply first.
  - C(ovn-nbctl lr-route-add --bfd) and C(lr-policy-add --bfd) create sessions implicitly, and C(lr-route-del) removes
    them. In this collection, only this module creates and removes sessions. When a session is removed, its routes and
    policies are used even if the peer is unreachable.
  - M(northbound.ovn.nb_info) reads the state of a session from the C(status) column.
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
options:
  logical_port:
    description:
      - Name of the router port. Required unless O(uuid) is given.
      - With OVN 24.09 or newer, the port must exist, and its router must be enabled. Otherwise C(ovn-northd) would
        crash, and crash again after every restart. When M(northbound.ovn.logical_router_port) or
        M(northbound.ovn.logical_router) removes the port, its sessions are removed as well.
    type: str
  dst_ip:
    description: IP address of the peer, which is the next hop of the route or policy. Required unless O(uuid) is given.
    type: str
  min_tx:
    description: Minimum interval between packets that OVN sends, in milliseconds, at least V(1). If not set, OVN uses
      V(1000).
    type: int
  min_rx:
    description:
      - Minimum interval between packets that OVN can receive, in milliseconds. V(0) asks the peer to send no packets.
        If not set, OVN uses V(1000).
    type: int
  detect_mult:
    description: Number of intervals without a packet from the peer after which the peer counts as unreachable, at least
      V(1). If not set, OVN uses V(5).
    type: int
  options:
    description: Additional settings. OVN has none yet.
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.logical_router_static_route
  - module: northbound.ovn.logical_router_policy
  - name: ovn-nb(5)
    description: The Northbound database, table BFD.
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

- name: Create a BFD session with the provider's router
  northbound.ovn.bfd:
    logical_port: edge-outside
    dst_ip: 192.0.2.1

- name: Use the default route only while the provider's router is reachable
  northbound.ovn.logical_router_static_route:
    router: edge
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    bfd: edge-outside 192.0.2.1

- name: Detect an unreachable router after 3 intervals of 300 milliseconds
  northbound.ovn.bfd:
    logical_port: edge-outside
    dst_ip: 192.0.2.1
    min_tx: 300
    min_rx: 300
    detect_mult: 3

- name: Use the default route without BFD
  northbound.ovn.logical_router_static_route:
    router: edge
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    bfd: ""

- name: Remove the BFD session
  northbound.ovn.bfd:
    logical_port: edge-outside
    dst_ip: 192.0.2.1
    state: absent
"""

RETURN = r"""
row:
  description: The session after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    logical_port:
      description: Name of the router port.
      returned: when the row exists
      type: str
      sample: edge-outside
    dst_ip:
      description: IP address of the peer.
      returned: when the row exists
      type: str
      sample: 192.0.2.1
    min_tx:
      description: Minimum interval between packets that OVN sends, in milliseconds; C(null) if not set, which means
        V(1000).
      returned: when the row exists
      type: int
      sample: 300
    min_rx:
      description: Minimum interval between packets that OVN can receive, in milliseconds; C(null) if not set, which
        means V(1000).
      returned: when the row exists
      type: int
      sample: 300
    detect_mult:
      description: Number of intervals without a packet after which the peer counts as unreachable; C(null) if not set,
        which means V(5).
      returned: when the row exists
      type: int
      sample: 3
    options:
      description: Additional settings.
      returned: when the row exists
      type: dict
      sample: {}
    external_ids:
      description: Keys and values of other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: 5d6ec7de-6c5b-4a90-a46f-7e2b0a1b6d3c
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.bfd import BFD
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(BFD)


if __name__ == "__main__":
    main()
