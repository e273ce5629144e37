#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage transit switches between OVN deployments."""

from __future__ import annotations

DOCUMENTATION = r"""
module: transit_switch
short_description: Manage OVN IC transit switches
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Transit_Switch) table of the OVN Interconnection Northbound database.
  - In every deployment, C(ovn-ic) creates a logical switch with the same name in the local Northbound. Connect routers
    to that switch with M(northbound.ovn.logical_switch_port). All these routers are then in the same network. With
    O(wait=sb), the logical switches exist when the task ends.
  - The name is unique in the whole database.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.ic
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.ic
  - northbound.ovn._connection.ic_wait
  - northbound.ovn._state
  - northbound.ovn._state.list_action
options:
  name:
    description:
      - Name of the switch.
      - Required unless O(uuid) is given.
    type: str
  ports:
    description:
      - Ports that C(ovn-ic) creates on the logical switch of every deployment. Needs OVN 26.09.
      - By default, other ports are removed; see O(list_action). Only the given options of a port are changed.
      - Ports that a deployment itself adds to its logical switch are not part of this list, and are kept.
    type: list
    elements: dict
    suboptions:
      name:
        description: Name of the port, unique in the whole database.
        type: str
        required: true
      type:
        description: Empty for the port of a workload, V(router) for a port that connects a router in each deployment
          where the port is local.
        type: str
        choices: ["", router]
      addresses:
        description:
          - Addresses of the port. Each entry is a MAC address and IP addresses, separated by spaces, as in
            O(northbound.ovn.logical_switch_port#module:addresses). An IP address can have a prefix length.
          - The list replaces the existing addresses.
        type: list
        elements: str
      peer:
        description: With O(ports[].type=router), the name of the router port to connect. An empty string clears the
          peer.
        type: str
      chassis:
        description:
          - Name of the chassis that hosts the port. The port is local in the deployment of this chassis, and remote in
            all others.
          - If not given or empty, the port is local in all deployments.
        type: str
      other_config:
        description: Additional settings.
        type: dict
      external_ids:
        description: Keys and values for other programs; OVN ignores them.
        type: dict
  other_config:
    description: Additional settings.
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.transit_router
  - module: northbound.ovn.ic_nb_global
  - name: ovn-ic-nb(5)
    description: The Transit_Switch and Transit_Switch_Port tables in the Interconnection Northbound database manual.
    link: https://www.ovn.org/support/dist-docs/ovn-ic-nb.5.html
"""

EXAMPLES = r"""
- name: Create a transit switch
  northbound.ovn.transit_switch:
    name: ts1

- name: Set an external ID on the transit switch
  northbound.ovn.transit_switch:
    name: ts1
    external_ids:
      owner: network-team

- name: Remove the transit switch
  northbound.ovn.transit_switch:
    name: ts1
    state: absent
"""

RETURN = r"""
row:
  description: The switch after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    name:
      description: Name of the switch.
      returned: when the row exists
      type: str
      sample: ts1
    ports:
      description: Ports of the switch with all of their columns, sorted by name; empty if the server does not support
        ports.
      returned: when the row exists
      type: list
      elements: dict
      sample:
        - name: ts1-p1
          type: ""
          addresses: ["02:00:00:00:05:01 192.0.2.11"]
          peer: ""
          chassis: gw1
          other_config: {}
          external_ids: {}
    other_config:
      description: Additional settings.
      returned: when the row exists
      type: dict
      sample: {}
    external_ids:
      description: Keys and values for other programs.
      returned: when the row exists
      type: dict
      sample: {owner: network-team}
uuid:
  description: The row's UUID. In check mode, this is C(null) for a row that would be created.
  returned: success
  type: str
  sample: 9e1b7d1e-6c9e-4c57-8d8f-5a1d3a4e8b60
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.transit_switch import TRANSIT_SWITCH
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(TRANSIT_SWITCH)


if __name__ == "__main__":
    main()
