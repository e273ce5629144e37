#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage DHCP relays."""

from __future__ import annotations

DOCUMENTATION = r"""
module: dhcp_relay
short_description: Manage DHCP relays
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(DHCP_Relay) table of the OVN Northbound database. The table needs OVN
    24.09.
  - A relay forwards DHCP requests that arrive at a router port to a DHCP server in another network. Router ports refer
    to it by name; see O(northbound.ovn.logical_router_port#module:dhcp_relay). On the clients' switch, set
    C(dhcp_relay_port) in O(northbound.ovn.logical_switch#module:other_config) to the name of the switch port that
    connects to the router.
  - Relay names need not be unique in OVN. If several relays have the same name, the task fails and lists their UUIDs.
    Give one of them as O(uuid).
  - A relay cannot be removed while router ports use it.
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
  name:
    description: Name of the relay. Required unless O(uuid) is given.
    type: str
  servers:
    description:
      - IPv4 address of the DHCP server. OVN supports one server. Required to create a relay.
      - The address cannot be cleared, because C(ovn-northd) would crash on a router port whose relay has no server.
    type: str
  options:
    description: Additional settings. OVN has none yet.
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.logical_router_port
  - module: northbound.ovn.logical_switch
  - module: northbound.ovn.dhcp_options
  - name: ovn-nb(5)
    description: The Northbound database, table DHCP_Relay.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a relay to the DHCP server
  northbound.ovn.dhcp_relay:
    name: campus
    servers: 192.0.2.53

- name: Create a switch that relays DHCP requests through its router port
  northbound.ovn.logical_switch:
    name: web
    other_config:
      dhcp_relay_port: web-up

- name: Create the router
  northbound.ovn.logical_router:
    name: edge

- name: Create a router port that uses the relay
  northbound.ovn.logical_router_port:
    router: edge
    name: edge-web
    mac: "02:00:00:00:01:01"
    networks: [10.1.0.1/24]
    dhcp_relay: campus

- name: Connect the switch to the router port
  northbound.ovn.logical_switch_port:
    switch: web
    name: web-up
    type: router
    addresses: [router]
    options:
      router-port: edge-web

- name: Change the relay's DHCP server
  northbound.ovn.dhcp_relay:
    name: campus
    servers: 192.0.2.54

- name: Remove the relay from the router port
  northbound.ovn.logical_router_port:
    name: edge-web
    dhcp_relay: ""

- name: Remove the relay
  northbound.ovn.dhcp_relay:
    name: campus
    state: absent
"""

RETURN = r"""
row:
  description: The relay after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    name:
      description: Name of the relay.
      returned: when the row exists
      type: str
      sample: campus
    servers:
      description: IPv4 address of the DHCP server.
      returned: when the row exists
      type: str
      sample: 192.0.2.53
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
  sample: 7c2d9e14-6a3b-4d0f-b1c8-5e4f3a2b1c04
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.dhcp_relay import DHCP_RELAY
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(DHCP_RELAY)


if __name__ == "__main__":
    main()
