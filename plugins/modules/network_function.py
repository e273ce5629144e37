#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage network functions."""

from __future__ import annotations

DOCUMENTATION = r"""
module: network_function
short_description: Manage network functions
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Network_Function) table of the OVN Northbound database, with their health
    checks. Needs OVN 26.03.
  - A network function is an appliance, for instance a firewall, through which OVN redirects packets. Packets enter at
    one of its two ports and leave at the other. M(northbound.ovn.network_function_group) groups network functions, and
    M(northbound.ovn.acl) selects the packets to redirect.
  - Both ports need C(is-nf=true) and C(nf-linked-port), set to the name of the other port, in C(options) of
    M(northbound.ovn.logical_switch_port).
  - The appliance must not change packet headers. OVN does not support network functions together with load balancers.
  - O(name) and O(id) are unique in the whole database.
  - A network function that is in a group cannot be removed. After it has left its groups, C(ovn-northd) needs a moment
    to process the change; O(northbound.ovn.network_function_group#module:wait=sb) waits for that.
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
    description: Name of the network function. Required unless O(uuid) is given.
    type: str
  id:
    description: Number that identifies the network function in OVN's flows, V(1) to V(255). Required to create a
      network function.
    type: int
  inport:
    description:
      - Name or UUID of the switch port where packets that match C(from-lport) ACLs enter the network function. Replies
        to packets that match C(to-lport) ACLs also enter here.
      - Required to create a network function.
    type: str
  outport:
    description:
      - Name or UUID of the switch port where packets that match C(to-lport) ACLs enter the network function. Replies to
        packets that match C(from-lport) ACLs also enter here.
      - Required to create a network function. Since OVN 26.09, a network function that only receives copies
        (O(northbound.ovn.network_function_group#module:mode=vtap)) has no O(outport); an empty string removes it.
    type: str
  health_check:
    description:
      - Health check that sends probes through the network function, from one port to the other. Without a health check,
        OVN assumes that the network function works. An empty dictionary removes the health check.
      - The probes need C(svc_monitor_ip) and C(svc_monitor_ip_dst) in C(options) of M(northbound.ovn.nb_global).
    type: dict
    suboptions:
      name:
        description: Name of the health check, unique in the whole database. If not given, a new health check gets the
          name of the network function.
        type: str
      options:
        description: Settings of the health check. C(interval) and C(timeout) are in seconds, and C(success_count) and
          C(failure_count) are numbers of probes.
        type: dict
      external_ids:
        description: Keys and values for other programs; OVN ignores them.
        type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.acl
  - module: northbound.ovn.logical_switch_port
  - module: northbound.ovn.network_function_group
  - name: ovn-nb(5)
    description: The Northbound database, tables Network_Function and Network_Function_Health_Check.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a switch
  northbound.ovn.logical_switch:
    name: web

- name: Create the firewall ports
  northbound.ovn.topology:
    document:
      logical_switches:
        - name: web
          ports:
            - {name: fw-in, options: {is-nf: true, nf-linked-port: fw-out}}
            - {name: fw-out, options: {is-nf: true, nf-linked-port: fw-in}}

- name: Create the firewall
  northbound.ovn.network_function:
    name: fw
    id: 1
    inport: fw-in
    outport: fw-out
    health_check:
      options:
        interval: 5

- name: Mark the firewall as failed only after three failed probes
  northbound.ovn.network_function:
    name: fw
    health_check:
      options:
        failure_count: 3

- name: Remove the firewall's health check
  northbound.ovn.network_function:
    name: fw
    health_check: {}

- name: Remove the firewall
  northbound.ovn.network_function:
    name: fw
    state: absent
"""

RETURN = r"""
row:
  description: The network function after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    name:
      description: Name of the network function.
      returned: when the row exists
      type: str
      sample: fw
    id:
      description: Number of the network function.
      returned: when the row exists
      type: int
      sample: 1
    inport:
      description: Name of the first port.
      returned: when the row exists
      type: str
      sample: fw-in
    outport:
      description: Name of the second port; C(null) if there is none.
      returned: when the row exists
      type: str
      sample: fw-out
    health_check:
      description: Health check of the network function; empty if there is none.
      returned: when the row exists
      type: dict
      contains:
        name:
          description: Name of the health check.
          returned: when there is a health check
          type: str
          sample: fw
        options:
          description: Settings of the health check.
          returned: when there is a health check
          type: dict
          sample: {interval: "5"}
        external_ids:
          description: Keys and values of other programs.
          returned: when there is a health check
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
  sample: c5e8b1d7-04f9-4d3a-b6a2-1f7c9e5d8036
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.network_function import NETWORK_FUNCTION
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(NETWORK_FUNCTION)


if __name__ == "__main__":
    main()
