#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage logical router ports."""

from __future__ import annotations

DOCUMENTATION = r"""
module: logical_router_port
short_description: Manage logical router ports
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Logical_Router_Port) table of the OVN Northbound database.
  - A router port connects to a switch through a switch port of type V(router), or to another router through O(peer).
  - The name is unique in the whole database. To move a port to another router, remove it and create it again.
  - OVN writes the C(status) column, which you can read with M(northbound.ovn.nb_info).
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
  - northbound.ovn._match
  - northbound.ovn._state
  - northbound.ovn._state.list_action
options:
  router:
    description: Name or UUID of the logical router. Required to create a port. An existing port must be in this router.
    type: str
  name:
    description:
      - Name of the port. Required unless O(uuid) is given.
      - Do not give a router port the name of a switch port, because OVN would ignore one of them.
    type: str
  mac:
    description: MAC address of the port. Required to create a port.
    type: str
  networks:
    description:
      - IP addresses of the port, with the prefix length of their network, for instance V(10.1.0.1/24). Before OVN
        25.03, at least one is required.
      - OVN itself adds the IPv6 link-local address derived from O(mac).
    type: list
    elements: str
  peer:
    description:
      - Name of a port on another router, to connect two routers directly. Both ports must refer to each other.
      - Between a gateway router and a distributed router, this needs OVN 25.03. With earlier releases, connect them
        through a switch.
      - Ports that connect to a switch have no peer. An empty string removes the peer.
    type: str
  enabled:
    description: Whether the port forwards packets. If not set, the port is enabled.
    type: bool
  options:
    description:
      - Additional settings, for instance C(gateway_mtu), C(redirect-type), C(reside-on-redirect-chassis) or
        C(requested-chassis).
      - ovn-nb(5) describes all settings. The module rejects values that OVN cannot parse, and misspelled names.
        It warns about other unknown names.
      - C(interconn-tr) belongs to C(ovn-ic) and cannot be set.
    type: dict
  ipv6_ra_configs:
    description:
      - Settings of the IPv6 router advertisements, for instance C(address_mode), C(send_periodic), C(mtu) or C(rdnss).
      - Sending periodic advertisements to a physical network needs OVN 25.03 for a gateway router, and OVN 26.09 for a
        gateway port.
    type: dict
  ipv6_prefix:
    description:
      - IPv6 prefixes that the port has received by prefix delegation.
      - Omit this option if C(prefix) in O(options) is V(true), because OVN then writes the prefixes itself.
    type: list
    elements: str
  ha_chassis_group:
    description:
      - Name or UUID of the HA chassis group that makes the port a gateway port. OVN uses either this option or
        O(gateway_chassis), so only one of them can be set.
      - An empty string removes it.
    type: str
  dhcp_relay:
    description:
      - Name or UUID of the DHCP relay. Needs OVN 24.09. An empty string removes it.
      - Every workload port on the switch then needs a MAC address in its C(addresses). Without one, C(ovn-northd) can
        crash, so the task fails.
    type: str
  external_ids:
    description: Keys and values for other programs. OVN copies them to the Southbound database, where every chassis
      sees them.
    type: dict
  gateway_chassis:
    description:
      - The port's gateway chassis. Setting this option makes the port a gateway port, which is active on the running
        chassis with the highest priority.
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
      options:
        description: Additional settings.
        type: dict
      external_ids:
        description: Keys and values for other programs.
        type: dict
seealso:
  - module: northbound.ovn.logical_router
  - module: northbound.ovn.logical_switch_port
  - module: northbound.ovn.dhcp_relay
  - module: northbound.ovn.static_mac_binding
  - module: northbound.ovn.ha_chassis_group
  - name: ovn-nb(5)
    description: The Northbound database, tables Logical_Router_Port and Gateway_Chassis.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create the router
  northbound.ovn.logical_router:
    name: edge

- name: Create a router port with IPv6 router advertisements
  northbound.ovn.logical_router_port:
    router: edge
    name: edge-web
    mac: "02:00:00:00:01:01"
    networks: [10.1.0.1/24, "2001:db8:1::1/64"]
    ipv6_ra_configs:
      address_mode: slaac
      send_periodic: true

- name: Create the switch
  northbound.ovn.logical_switch:
    name: web

- name: Connect the switch to the router port
  northbound.ovn.logical_switch_port:
    switch: web
    name: web-edge
    type: router
    addresses: [router]
    options:
      router-port: edge-web

- name: Create a gateway port with failover to a second chassis
  northbound.ovn.logical_router_port:
    router: edge
    name: edge-outside
    mac: "02:00:00:00:01:02"
    networks: [192.0.2.10/24]
    gateway_chassis:
      - chassis_name: chassis-1
        priority: 20
      - chassis_name: chassis-2
        priority: 10

- name: Prefer the second chassis for the gateway port
  northbound.ovn.logical_router_port:
    name: edge-outside
    gateway_chassis:
      - chassis_name: chassis-1
        priority: 20
      - chassis_name: chassis-2
        priority: 30

- name: Remove the gateway port
  northbound.ovn.logical_router_port:
    name: edge-outside
    state: absent
"""

RETURN = r"""
row:
  description: The port after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    router:
      description: Name of the logical router, or its UUID if the UUID was given.
      returned: when the row exists
      type: str
      sample: edge
    name:
      description: Name of the port.
      returned: when the row exists
      type: str
      sample: edge-web
    mac:
      description: MAC address of the port.
      returned: when the row exists
      type: str
      sample: "02:00:00:00:01:01"
    networks:
      description: IP addresses of the port, with prefix lengths.
      returned: when the row exists
      type: list
      elements: str
      sample: [10.1.0.1/24]
    peer:
      description: Name of the peer port on another router; C(null) if there is none.
      returned: when the row exists
      type: str
      sample: core-edge
    enabled:
      description: Whether the port forwards packets; C(null) if not set, which means V(true).
      returned: when the row exists
      type: bool
      sample: true
    options:
      description: Additional settings.
      returned: when the row exists
      type: dict
      sample: {gateway_mtu: "1500"}
    ipv6_ra_configs:
      description: Settings of the IPv6 router advertisements.
      returned: when the row exists
      type: dict
      sample: {address_mode: slaac, send_periodic: "true"}
    ipv6_prefix:
      description: IPv6 prefixes that the port has received by prefix delegation.
      returned: when the row exists
      type: list
      elements: str
      sample: ["2001:db8:2::/64"]
    ha_chassis_group:
      description: Name of the HA chassis group; C(null) if there is none.
      returned: when the row exists
      type: str
      sample: outside
    dhcp_relay:
      description: Name of the DHCP relay; C(null) if there is none.
      returned: when the row exists and the server has the column
      type: str
      sample: relay
    external_ids:
      description: Keys and values of other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
    gateway_chassis:
      description: The port's gateway chassis.
      returned: when the row exists
      type: list
      elements: dict
      contains:
        chassis_name:
          description: Name of the chassis.
          returned: always
          type: str
          sample: chassis-1
        priority:
          description: Priority of the chassis. The highest one is preferred.
          returned: always
          type: int
          sample: 20
        options:
          description: Additional settings.
          returned: always
          type: dict
          sample: {}
        external_ids:
          description: Keys and values of other programs.
          returned: always
          type: dict
          sample: {}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: 7d8a58f0-6a1e-4a64-8a7b-58f0e7f5d3c2
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.logical_router_port import LOGICAL_ROUTER_PORT
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(LOGICAL_ROUTER_PORT)


if __name__ == "__main__":
    main()
