#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage groups of network functions."""

from __future__ import annotations

DOCUMENTATION = r"""
module: network_function_group
short_description: Manage network function groups
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Network_Function_Group) table of the OVN Northbound database. Needs OVN
    26.03.
  - OVN selects one network function in the group that passes its health check. All packets that M(northbound.ovn.acl)
    redirects to the group go through that network function.
  - O(name) and O(id) are unique in the whole database. A group that an ACL uses cannot be removed.
  - C(ovn-northd) writes the active network function to the C(network_function_active) column. You cannot set this
    column, but you can read it with M(northbound.ovn.nb_info).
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
    description: Name of the group. Required unless O(uuid) is given.
    type: str
  id:
    description: Number that identifies the group in OVN's flows, V(1) to V(255). Required to create a group.
    type: int
  mode:
    description:
      - How the group receives packets. Required to create a group.
      - V(inline) redirects packets through a network function. V(vtap) sends it copies (needs OVN 26.09).
    type: str
    choices: [inline, vtap]
  network_function:
    description: Names or UUIDs of the network functions in the group. See also O(list_action).
    type: list
    elements: str
  fallback:
    description:
      - What happens to packets while no network function in the group is healthy. V(fail-open) lets them pass,
        V(fail-close) drops them. If not set, OVN uses V(fail-close).
    type: str
    choices: [fail-open, fail-close]
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.acl
  - module: northbound.ovn.network_function
  - name: ovn-nb(5)
    description: The Northbound database, table Network_Function_Group.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a switch
  northbound.ovn.logical_switch:
    name: web

- name: Create the ports of two firewalls
  northbound.ovn.topology:
    document:
      logical_switches:
        - name: web
          ports:
            - {name: fw1-in, options: {is-nf: true, nf-linked-port: fw1-out}}
            - {name: fw1-out, options: {is-nf: true, nf-linked-port: fw1-in}}
            - {name: fw2-in, options: {is-nf: true, nf-linked-port: fw2-out}}
            - {name: fw2-out, options: {is-nf: true, nf-linked-port: fw2-in}}

- name: Create the firewalls
  northbound.ovn.network_function:
    name: "{{ item }}"
    id: "{{ item[-1] }}"
    inport: "{{ item }}-in"
    outport: "{{ item }}-out"
  loop: [fw1, fw2]

- name: Create a group of both firewalls
  northbound.ovn.network_function_group:
    name: firewalls
    id: 1
    mode: inline
    network_function: [fw1, fw2]

- name: Pass packets while both firewalls are down
  northbound.ovn.network_function_group:
    name: firewalls
    fallback: fail-open

- name: Remove one firewall from the group
  northbound.ovn.network_function_group:
    name: firewalls
    network_function: [fw1]

- name: Remove the group
  northbound.ovn.network_function_group:
    name: firewalls
    state: absent
"""

RETURN = r"""
row:
  description: The group after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    name:
      description: Name of the group.
      returned: when the row exists
      type: str
      sample: firewalls
    id:
      description: Number of the group.
      returned: when the row exists
      type: int
      sample: 1
    mode:
      description: How the group receives packets.
      returned: when the row exists
      type: str
      sample: inline
    network_function:
      description: Names of the network functions in the group.
      returned: when the row exists
      type: list
      elements: str
      sample: [fw1, fw2]
    fallback:
      description: What happens to packets while no network function is healthy; C(null) if not set, which means
        V(fail-close).
      returned: when the row exists
      type: str
      sample: fail-open
    external_ids:
      description: Keys and values of other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: e1f6a3b9-7c24-4e58-a0d7-6b3f9c2d5184
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.network_function_group import (
    NETWORK_FUNCTION_GROUP,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(NETWORK_FUNCTION_GROUP)


if __name__ == "__main__":
    main()
