#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage load balancer groups."""

from __future__ import annotations

DOCUMENTATION = r"""
module: load_balancer_group
short_description: Manage load balancer groups
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Load_Balancer_Group) table of the OVN Northbound database.
  - A group contains load balancers that many switches and routers use. The switches and routers refer to the group in
    O(northbound.ovn.logical_switch#module:load_balancer_group) and
    O(northbound.ovn.logical_router#module:load_balancer_group), and use all load balancers in it.
  - A group cannot be removed while switches or routers use it.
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
    description: Name of the group. Required unless O(uuid) is given.
    type: str
  load_balancer:
    description:
      - Names or UUIDs of the load balancers in the group. See also O(list_action).
      - OVN removes a deleted load balancer from its groups. If the load balancer is created again, run this task again.
    type: list
    elements: str
seealso:
  - module: northbound.ovn.load_balancer
  - module: northbound.ovn.logical_switch
  - module: northbound.ovn.logical_router
  - name: ovn-nb(5)
    description: The Northbound database, table Load_Balancer_Group.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create two load balancers
  northbound.ovn.load_balancer:
    name: "{{ item.name }}"
    vips: "{{ {item.vip: item.backends} }}"
  loop:
    - {name: www, vip: "192.0.2.80:80", backends: "10.1.0.11:80,10.1.0.12:80"}
    - {name: mail, vip: "192.0.2.25:25", backends: "10.1.0.25:25"}

- name: Create a group with both load balancers
  northbound.ovn.load_balancer_group:
    name: services
    load_balancer: [www, mail]

- name: Use the group on the switch
  northbound.ovn.logical_switch:
    name: web
    load_balancer_group: [services]

- name: Remove one load balancer from the group
  northbound.ovn.load_balancer_group:
    name: services
    load_balancer: [www]

- name: Remove the group from the switch
  northbound.ovn.logical_switch:
    name: web
    load_balancer_group: []

- name: Remove the group
  northbound.ovn.load_balancer_group:
    name: services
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
      sample: services
    load_balancer:
      description: Load balancers in the group, by name or as they were given.
      returned: when the row exists
      type: list
      elements: str
      sample: [mail, www]
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: 0e9d8c7b-5a49-4837-a6b5-c4d3e2f1a005
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.load_balancer_group import LOAD_BALANCER_GROUP
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(LOAD_BALANCER_GROUP)


if __name__ == "__main__":
    main()
