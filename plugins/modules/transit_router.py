#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage transit routers between OVN deployments."""

from __future__ import annotations

DOCUMENTATION = r"""
module: transit_router
short_description: Manage OVN IC transit routers
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Transit_Router) table of the OVN Interconnection Northbound database.
    Needs OVN 26.03.
  - In every deployment, C(ovn-ic) creates a logical router with the same name and ports in the local Northbound. With
    O(wait=sb), these routers exist when the task ends.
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
      - Name of the router.
      - Required unless O(uuid) is given.
    type: str
  ports:
    description:
      - Ports of the router.
      - By default, other ports are removed; see O(list_action). Only the given options of a port are changed.
    type: list
    elements: dict
    suboptions:
      name:
        description: Name of the port, unique in the whole database.
        type: str
        required: true
      mac:
        description: MAC address of the port. Required to create a port.
        type: str
        required: true
      networks:
        description: IP addresses of the port, each with the prefix length of its network. The list replaces the
          existing addresses.
        type: list
        elements: str
      chassis:
        description:
          - Name of the chassis that hosts the port. The port is local in the deployment of this chassis, and remote in
            all others.
          - An empty string clears the chassis.
        type: str
      other_config:
        description: Additional settings.
        type: dict
  other_config:
    description: Additional settings.
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.transit_switch
  - module: northbound.ovn.ic_nb_global
  - name: ovn-ic-nb(5)
    description: The Transit_Router and Transit_Router_Port tables in the Interconnection Northbound database manual.
    link: https://www.ovn.org/support/dist-docs/ovn-ic-nb.5.html
"""

EXAMPLES = r"""
- name: Create a transit router between two deployments, with a port on a gateway chassis in each
  northbound.ovn.transit_router:
    name: tr1
    ports:
      - name: tr1-north
        mac: "02:00:00:00:06:01"
        networks: [192.0.2.1/30]
        chassis: north-gw1
      - name: tr1-south
        mac: "02:00:00:00:06:02"
        networks: [192.0.2.5/30, "2001:db8:6::5/64"]
        chassis: south-gw1

- name: Remove the port that is not in the list
  northbound.ovn.transit_router:
    name: tr1
    ports:
      - name: tr1-north
        mac: "02:00:00:00:06:01"

- name: Remove the transit router and its ports
  northbound.ovn.transit_router:
    name: tr1
    state: absent
"""

RETURN = r"""
row:
  description: The router after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    name:
      description: Name of the router.
      returned: when the row exists
      type: str
      sample: tr1
    ports:
      description: Ports of the router with all of their columns, sorted by name.
      returned: when the row exists
      type: list
      elements: dict
      sample:
        - name: tr1-north
          mac: "02:00:00:00:06:01"
          networks: [192.0.2.1/30]
          chassis: north-gw1
          other_config: {}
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
  sample: 0f7f9c5a-7b92-4f66-9f0e-2d9a6c3b8e41
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.transit_router import TRANSIT_ROUTER
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(TRANSIT_ROUTER)


if __name__ == "__main__":
    main()
