#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage address sets."""

from __future__ import annotations

DOCUMENTATION = r"""
module: address_set
short_description: Manage address sets
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Address_Set) table of the OVN Northbound database.
  - An address set is a named list of addresses. Match expressions refer to a set named C(admins) as V($admins).
    M(northbound.ovn.nat) also accepts address set names.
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
    description:
      - Name of the set. It can only contain letters, digits, V(_) and V(.), and cannot begin with a digit, because
        match expressions accept no other names.
      - OVN creates two sets for each port group, with the name of the group followed by V(_ip4) and V(_ip6). Do not use
        these names.
      - Required unless O(uuid) is given.
    type: str
  addresses:
    description:
      - IPv4 addresses or networks, IPv6 addresses or networks, or MAC addresses. Write networks in CIDR notation, or
        with an arbitrary bit mask, such as V(10.0.5.0/255.0.255.0). See also O(list_action).
      - The module rejects a set that mixes address types, because C(ovn-controller) would skip the ACLs that use the
        set. An empty set matches nothing.
    type: list
    elements: str
  options:
    description: Additional settings, for instance C(ic-adv), with which C(ovn-ic) advertises the set to other
      availability zones. Needs OVN 26.09.
    type: dict
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
seealso:
  - module: northbound.ovn.acl
  - module: northbound.ovn.port_group
  - name: ovn-nb(5)
    description: The Northbound database, table Address_Set.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create an address set with the administrators' networks
  northbound.ovn.address_set:
    name: admins
    addresses: [10.9.0.0/24, 192.0.2.7]

- name: Replace the addresses in the set
  northbound.ovn.address_set:
    name: admins
    addresses: [10.9.0.0/24]

- name: Add one address, and keep the others
  northbound.ovn.address_set:
    name: admins
    addresses: [192.0.2.8]
    list_action: add

- name: Remove all addresses from the set
  northbound.ovn.address_set:
    name: admins
    addresses: []

- name: Remove the address set
  northbound.ovn.address_set:
    name: admins
    state: absent
"""

RETURN = r"""
row:
  description: The set after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    name:
      description: Name of the set.
      returned: when the row exists
      type: str
      sample: admins
    addresses:
      description: Addresses in the set.
      returned: when the row exists
      type: list
      elements: str
      sample: [10.9.0.0/24]
    options:
      description: Additional settings.
      returned: when the row exists and the server has the column
      type: dict
      sample: {ic-adv: "true"}
    external_ids:
      description: Keys and values of other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: 2f6b3a0d-9d6f-4b7c-a0f4-2d3bb3b2a9d5
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.address_set import ADDRESS_SET
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(ADDRESS_SET)


if __name__ == "__main__":
    main()
