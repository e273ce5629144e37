#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage DNS records."""

from __future__ import annotations

DOCUMENTATION = r"""
module: dns
short_description: Manage DNS records
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(DNS) table of the OVN Northbound database, and attaches them to switches.
  - When a port on these switches queries a name in O(records), OVN answers directly, regardless of which DNS server the
    query was sent to. OVN forwards all other queries.
  - The table has no column for a name. This module stores the name in C(external_ids) under the key
    C(northbound.ovn:name). To name a row that was created by another tool, give O(uuid) and O(name).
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
    description: Name of this set of records. Required unless O(uuid) is given.
    type: str
  records:
    description:
      - Maps domain names to addresses, IPv4 for A queries and IPv6 for AAAA queries. Separate multiple addresses with
        spaces or commas.
      - For PTR queries, give the reversed address, for instance V(11.0.1.10.in-addr.arpa), with one domain name.
        Reversed IPv6 addresses end in C(ip6.arpa).
      - OVN only finds names in lower case without a trailing dot, and only reads addresses that are separated by
        spaces. The module writes records in this form. If a record that you specify is already stored in another form,
        the module corrects it.
      - >-
        If the row has records that are not given, the task fails. To remove them, add C("*": null). To keep them, add
        C("*": keep). O(list_action=add) keeps them too, and also the existing addresses of the given ones.
      - The value V(null) removes a record. A task that only removes records keeps the others.
    type: dict
  options:
    description:
      - Additional settings. If C(ovn-owned) is V(true), OVN refuses queries for a name in O(records) if the name has no
        record of the requested type. Otherwise it forwards such queries.
      - Needs OVN 24.03.
    type: dict
  switches:
    description: Names or UUIDs of the logical switches whose ports get the answers. See also O(list_action).
    type: list
    elements: str
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.logical_switch
  - module: northbound.ovn.dhcp_options
  - name: ovn-nb(5)
    description: The Northbound database, table DNS.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create the switch
  northbound.ovn.logical_switch:
    name: web

- name: Create DNS records for the ports of the switch
  northbound.ovn.dns:
    name: shop
    records:
      web-1.example.org: 10.1.0.11 2001:db8:1::11
      web-2.example.org: 10.1.0.12
      11.0.1.10.in-addr.arpa: web-1.example.org
    switches: [web]

- name: Set one DNS record and keep the others
  northbound.ovn.dns:
    name: shop
    records:
      web-3.example.org: 10.1.0.13
      "*": keep

- name: Change one DNS record and remove all others
  northbound.ovn.dns:
    name: shop
    records:
      web-1.example.org: 10.1.0.21 2001:db8:1::21
      "*": null

- name: Refuse queries of other types for the names in the records
  northbound.ovn.dns:
    name: shop
    options:
      ovn-owned: true

- name: Remove the DNS records
  northbound.ovn.dns:
    name: shop
    state: absent
"""

RETURN = r"""
row:
  description: The records after the task; empty if there are none.
  returned: success
  type: dict
  contains:
    name:
      description: Name of this set of records; C(null) if there is none.
      returned: when the row exists
      type: str
      sample: shop
    records:
      description: Maps domain names to addresses, and reversed addresses to domain names.
      returned: when the row exists
      type: dict
      sample: {web-1.example.org: "10.1.0.11 2001:db8:1::11", 11.0.1.10.in-addr.arpa: web-1.example.org}
    options:
      description: Additional settings.
      returned: when the row exists and the server has the column
      type: dict
      sample: {ovn-owned: "true"}
    external_ids:
      description: Keys and values of other programs, without the name.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
    switches:
      description: Names of the switches whose ports get the answers.
      returned: when the row exists
      type: list
      elements: str
      sample: [web]
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: d1a6c8f3-0b52-4f39-8a55-3f2e1b0c9d03
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.dns import DNS
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(DNS)


if __name__ == "__main__":
    main()
