#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage DHCP options."""

from __future__ import annotations

DOCUMENTATION = r"""
module: dhcp_options
short_description: Manage DHCP options
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(DHCP_Options) table of the OVN Northbound database.
  - DHCP options are the content of OVN's replies to DHCP requests. Ports refer to them by name; see
    O(northbound.ovn.logical_switch_port#module:dhcpv4_options).
  - The table has no column for a name. This module stores the name in C(external_ids) under the key
    C(northbound.ovn:name). To name a row that was created by another tool, give O(uuid) and O(name).
  - Removing DHCP options also removes them from the ports. The ports do not get them back when the options are created
    again.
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
    description: Name of the DHCP options. Required unless O(uuid) is given.
    type: str
  cidr:
    description:
      - Network in CIDR notation. Only ports with an address in this network get a reply.
      - An IPv4 network is for DHCPv4, an IPv6 network for DHCPv6. Required to create a row.
    type: str
  options:
    description:
      - Options to send. DHCPv4 needs C(server_id) (an IPv4 address), C(server_mac) and C(lease_time). DHCPv6 needs
        C(server_id) (a MAC address).
      - Other options include C(router), C(netmask), C(dns_server), C(mtu) and C(domain_name).
      - Write several values as a list, or as V("10.1.0.2, 10.1.0.3"). The module adds the braces that OVN needs around
        them.
      - ovn-nb(5) describes all options. OVN does not answer requests if it cannot parse an option, so the module
        rejects invalid values and unknown names. For an option of a newer OVN release, accept the C(misspelled_key)
        warning.
      - OVN needs double quotes around strings, as in V('"example.com"'). The module adds missing quotes. It also
        converts booleans to V(0) and V(1), as OVN requires.
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.logical_switch_port
  - name: ovn-nb(5)
    description: The Northbound database, table DHCP_Options, with all options.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create DHCPv4 options for the web network
  northbound.ovn.dhcp_options:
    name: web-dhcp
    cidr: 10.1.0.0/24
    options:
      server_id: 10.1.0.1
      server_mac: "02:00:00:00:01:01"
      lease_time: 3600
      router: 10.1.0.1
      dns_server: "{10.1.0.2, 10.1.0.3}"
      domain_name: example.com

- name: Create DHCPv6 options for the web network
  northbound.ovn.dhcp_options:
    name: web-dhcpv6
    cidr: 2001:db8:1::/64
    options:
      server_id: "02:00:00:00:01:01"
      dns_server: 2001:db8:1::2

- name: Create the switch
  northbound.ovn.logical_switch:
    name: web

- name: Create a port that gets DHCP replies
  northbound.ovn.logical_switch_port:
    switch: web
    name: web-1
    addresses: ["02:00:00:00:00:01 10.1.0.11 2001:db8:1::11"]
    dhcpv4_options: web-dhcp
    dhcpv6_options: web-dhcpv6

- name: Change the lease time and remove the domain name
  northbound.ovn.dhcp_options:
    name: web-dhcp
    options:
      lease_time: 86400
      domain_name: null

- name: Remove the DHCPv4 options
  northbound.ovn.dhcp_options:
    name: web-dhcp
    state: absent
"""

RETURN = r"""
row:
  description: The DHCP options after the task; empty if they do not exist.
  returned: success
  type: dict
  contains:
    name:
      description: Name of the DHCP options; C(null) if there is none.
      returned: when the row exists
      type: str
      sample: web-dhcp
    cidr:
      description: Network in CIDR notation.
      returned: when the row exists
      type: str
      sample: 10.1.0.0/24
    options:
      description: Options to send, as OVN stores them.
      returned: when the row exists
      type: dict
      sample: {server_id: 10.1.0.1, server_mac: "02:00:00:00:01:01", lease_time: "3600", domain_name: '"example.com"'}
    external_ids:
      description: Keys and values of other programs, without the name.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: 3c1e8e7f-40d6-4fd0-9d1c-1a3c5f5d3c77
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.dhcp_options import DHCP_OPTIONS
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(DHCP_OPTIONS)


if __name__ == "__main__":
    main()
