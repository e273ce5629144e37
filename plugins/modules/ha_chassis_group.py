#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage HA chassis groups."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ha_chassis_group
short_description: Manage HA chassis groups
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(HA_Chassis_Group) table of the OVN Northbound database, with their
    chassis.
  - An HA chassis group provides high availability by failover between its chassis. The running chassis with the highest
    priority serves the router ports and the external switch ports that refer to the group in
    O(northbound.ovn.logical_router_port#module:ha_chassis_group) and
    O(northbound.ovn.logical_switch_port#module:ha_chassis_group).
  - The name is unique in the whole database. A group cannot be removed while a port refers to it.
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
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
  ha_chassis:
    description:
      - Chassis in the group.
      - By default, other chassis are removed; see O(list_action). Only the given options of a chassis are changed.
    type: list
    elements: dict
    suboptions:
      chassis_name:
        description: Name of the chassis, which is its C(external_ids:system-id) in Open vSwitch.
        type: str
        required: true
      priority:
        description:
          - Priority of the chassis, V(0) to V(32767). The highest one is preferred. For a new chassis, the default is
            V(0). Give each chassis a different priority.
        type: int
      external_ids:
        description: Keys and values for other programs.
        type: dict
seealso:
  - module: northbound.ovn.logical_router_port
  - module: northbound.ovn.logical_switch_port
  - name: ovn-nb(5)
    description: The Northbound database, tables HA_Chassis_Group and HA_Chassis.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a group of two gateway chassis
  northbound.ovn.ha_chassis_group:
    name: gateways
    ha_chassis:
      - chassis_name: gw1
        priority: 20
      - chassis_name: gw2
        priority: 10

- name: Create the router
  northbound.ovn.logical_router:
    name: edge

- name: Create an external router port that uses the group
  northbound.ovn.logical_router_port:
    router: edge
    name: edge-outside
    mac: "02:00:00:00:01:02"
    networks: [192.0.2.10/24]
    ha_chassis_group: gateways

- name: Prefer the second gateway chassis
  northbound.ovn.ha_chassis_group:
    name: gateways
    ha_chassis:
      - chassis_name: gw1
      - chassis_name: gw2
        priority: 30

- name: Remove the group from the router port
  northbound.ovn.logical_router_port:
    name: edge-outside
    ha_chassis_group: ""

- name: Remove the group
  northbound.ovn.ha_chassis_group:
    name: gateways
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
      sample: gateways
    external_ids:
      description: Keys and values of other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
    ha_chassis:
      description: Chassis in the group.
      returned: when the row exists
      type: list
      elements: dict
      contains:
        chassis_name:
          description: Name of the chassis.
          returned: always
          type: str
          sample: gw1
        priority:
          description: Priority of the chassis. The highest one is preferred.
          returned: always
          type: int
          sample: 20
        external_ids:
          description: Keys and values of other programs.
          returned: always
          type: dict
          sample: {}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: 2f1c2b64-19a5-4f2c-8a3a-40c4f0a0f6e2
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.ha_chassis_group import HA_CHASSIS_GROUP
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(HA_CHASSIS_GROUP)


if __name__ == "__main__":
    main()
