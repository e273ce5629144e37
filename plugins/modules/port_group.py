#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage port groups."""

from __future__ import annotations

DOCUMENTATION = r"""
module: port_group
short_description: Manage port groups
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Port_Group) table of the OVN Northbound database.
  - A port group contains ports from any logical switches, so that one set of ACLs applies to all of them. Match
    expressions refer to the group as V(@web), and to the addresses of its ports as V($web_ip4) and V($web_ip6).
    M(northbound.ovn.acl) manages the group's ACLs.
  - The name is unique in the whole database.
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
    description:
      - Name of the group. It can contain only letters, digits, V(_) and V(.), and cannot begin with a digit, because
        match expressions accept no other names.
      - Required unless O(uuid) is given.
    type: str
  ports:
    description:
      - Names or UUIDs of the logical switch ports in the group. Ports that you do not list are removed from the group,
        unless you set O(list_action).
      - OVN removes a deleted port from the group. If the port is created again, run this task again.
    type: list
    elements: str
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.acl
  - module: northbound.ovn.address_set
  - name: ovn-nb(5)
    description: The Port_Group table in the Northbound database manual.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a switch
  northbound.ovn.logical_switch:
    name: web

- name: Create two switch ports
  northbound.ovn.logical_switch_port:
    switch: web
    name: "{{ item }}"
  loop: [web-1, web-2]

- name: Create a port group with both ports
  northbound.ovn.port_group:
    name: web
    ports: [web-1, web-2]

- name: Remove one port from the group
  northbound.ovn.port_group:
    name: web
    ports: [web-2]
    list_action: remove

- name: Add one port to the group, and keep the others
  northbound.ovn.port_group:
    name: web
    ports: [web-2]
    list_action: add

- name: Remove the group and its ACLs, but not its ports
  northbound.ovn.port_group:
    name: web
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
      sample: web
    ports:
      description: Names of the ports in the group.
      returned: when the row exists
      type: list
      elements: str
      sample: [web-1, web-2]
    external_ids:
      description: Keys and values for other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
uuid:
  description: The row's UUID. In check mode, this is C(null) for a row that would be created.
  returned: success
  type: str
  sample: 6b5f5f0b-8a35-4b46-8c4e-6c3cf3a6f0aa
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.port_group import PORT_GROUP
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(PORT_GROUP)


if __name__ == "__main__":
    main()
