#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage static MAC bindings of logical routers."""

from __future__ import annotations

DOCUMENTATION = r"""
module: static_mac_binding
short_description: Manage static MAC bindings
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Static_MAC_Binding) table of the OVN Northbound database.
  - A static MAC binding gives a router the MAC address of a neighbor behind one of its ports, so that the router does
    not need ARP or neighbor discovery.
  - A binding is identified by O(logical_port) and O(ip). This combination is unique in the whole database.
  - Before OVN 24.09, the modules that remove a router port also remove its bindings, since C(ovn-northd) could not
    apply changes otherwise.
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
      - Name of the router port through which the neighbor is reachable. Required unless O(uuid) is given.
      - OVN stores the name as a string and does not check whether the port exists.
    type: str
  ip:
    description: IPv4 or IPv6 address of the neighbor. Required unless O(uuid) is given.
    type: str
  mac:
    description: MAC address of the neighbor. Required to create a binding.
    type: str
  override_dynamic_mac:
    description: Whether the binding overrides the MAC address that the router has learned. If not given, a new binding
      is used only while the router has learned none.
    type: bool
seealso:
  - module: northbound.ovn.logical_router_port
  - name: ovn-nb(5)
    description: The Static_MAC_Binding table in the Northbound database manual.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a router
  northbound.ovn.logical_router:
    name: edge

- name: Create a port on the router
  northbound.ovn.logical_router_port:
    router: edge
    name: edge-wan
    mac: "02:00:00:00:02:01"
    networks: [192.0.2.1/24]

- name: Set the MAC address of a neighbor
  northbound.ovn.static_mac_binding:
    logical_port: edge-wan
    ip: 192.0.2.254
    mac: "02:00:00:00:02:fe"

- name: Override the MAC address that the router has learned for the neighbor
  northbound.ovn.static_mac_binding:
    logical_port: edge-wan
    ip: 192.0.2.254
    override_dynamic_mac: true

- name: Remove the static MAC binding of the neighbor
  northbound.ovn.static_mac_binding:
    logical_port: edge-wan
    ip: 192.0.2.254
    state: absent
"""

RETURN = r"""
row:
  description: The binding after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    logical_port:
      description: Router port through which the neighbor is reachable.
      returned: when the row exists
      type: str
      sample: edge-wan
    ip:
      description: IP address of the neighbor.
      returned: when the row exists
      type: str
      sample: 192.0.2.254
    mac:
      description: MAC address of the neighbor.
      returned: when the row exists
      type: str
      sample: "02:00:00:00:02:fe"
    override_dynamic_mac:
      description: Whether the binding overrides the learned MAC address.
      returned: when the row exists
      type: bool
      sample: false
uuid:
  description: The row's UUID. In check mode, this is C(null) for a row that would be created.
  returned: success
  type: str
  sample: a4b3c2d1-e0f9-4a8b-9c7d-6e5f4a3b2c06
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.static_mac_binding import STATIC_MAC_BINDING
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(STATIC_MAC_BINDING)


if __name__ == "__main__":
    main()
