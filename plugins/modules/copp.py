#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage control plane protection."""

from __future__ import annotations

DOCUMENTATION = r"""
module: copp
short_description: Manage control plane protection
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Copp) table of the OVN Northbound database.
  - OVN sends some packets, such as ARP packets and DNS queries, to C(ovn-controller). A control plane protection policy
    limits their rate with a meter for each protocol. It applies to the switches and routers that refer to it in
    O(northbound.ovn.logical_switch#module:copp) and O(northbound.ovn.logical_router#module:copp).
  - The name is unique in the whole database. Removing a policy also removes it from its switches and routers, which
    then have no rate limits.
  - A policy is kept when its last protocol is removed. C(ovn-nbctl copp-del) would remove it.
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
    description: Name of the policy. Required unless O(uuid) is given.
    type: str
  meters:
    description:
      - Maps protocols to the names of the meters that limit them. If a meter does not exist, the protocol is not
        limited. Create meters with M(northbound.ovn.meter).
      - The protocols are V(arp), V(arp-resolve), V(bfd), V(dhcpv4-opts), V(dhcpv4-relay) (needs OVN 25.09),
        V(dhcpv6-opts), V(dns), V(event-elb), V(icmp4-error), V(icmp6-error), V(igmp), V(nd-na), V(nd-ns),
        V(nd-ns-resolve), V(nd-ra-opts), V(reject), V(svc-monitor) and V(tcp-reset).
      - Protocols that are not given stay unchanged. The value V(null) removes a protocol.
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.meter
  - module: northbound.ovn.logical_switch
  - module: northbound.ovn.logical_router
  - name: ovn-nb(5)
    description: The Northbound database, table Copp.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create the meters for ARP and DNS
  northbound.ovn.meter:
    name: "{{ item }}"
    unit: pktps
    fair: true
    bands:
      - rate: 200
  loop: [arp-meter, dns-meter]

- name: Limit ARP packets and DNS queries
  northbound.ovn.copp:
    name: limits
    meters:
      arp: arp-meter
      dns: dns-meter

- name: Apply the limits to the switch
  northbound.ovn.logical_switch:
    name: web
    copp: limits

- name: Remove the limit for DNS queries
  northbound.ovn.copp:
    name: limits
    meters:
      dns: null

- name: Remove the policy and detach it from all switches and routers
  northbound.ovn.copp:
    name: limits
    state: absent
"""

RETURN = r"""
row:
  description: The policy after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    name:
      description: Name of the policy.
      returned: when the row exists
      type: str
      sample: limits
    meters:
      description: Maps protocols to meter names.
      returned: when the row exists
      type: dict
      sample: {arp: arp-meter}
    external_ids:
      description: Keys and values of other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: 98064511-313a-4752-af6a-f23941afa8d4
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.copp import COPP
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(COPP)


if __name__ == "__main__":
    main()
