#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read tables of any OVSDB database."""

from __future__ import annotations

DOCUMENTATION = r"""
module: row_info
short_description: Read rows of any OVSDB table
version_added: 1.0.0
description:
  - Reads any tables of a database of OVN, Open vSwitch or a hardware VTEP in one consistent snapshot. The server
    evaluates the conditions and sends only the requested rows and columns.
  - Values have native types. Numbers are numbers, sets are lists, maps are dictionaries. An optional column is V(null)
    if it is not set.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.any
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.any
  - northbound.ovn._query
seealso:
  - module: northbound.ovn.row
  - module: northbound.ovn.nb_info
"""

EXAMPLES = r"""
- name: Read the meters of the Northbound and their bands
  northbound.ovn.row_info:
    tables:
      Meter: {}
      Meter_Band:
        columns: [rate, burst_size]

- name: Read the chassis and their Geneve tunnel endpoints
  northbound.ovn.row_info:
    database: OVN_Southbound
    remotes: ["unix:/var/run/ovn/ovnsb_db.sock"]
    tables:
      Chassis:
        columns: [name, encaps]
      Encap:
        conditions:
          - [type, ==, geneve]
        columns: [chassis_name, ip]
    resolve_references: true
  register: southbound

- name: Show the names of the chassis
  ansible.builtin.debug:
    msg: "{{ southbound.tables.Chassis | map(attribute='name') }}"

- name: Read the Open vSwitch ports that have a VLAN tag
  northbound.ovn.row_info:
    database: Open_vSwitch
    remotes: ["unix:/var/run/openvswitch/db.sock"]
    tables:
      Port:
        conditions:
          - [tag, "!=", null]
        columns: [name, tag, interfaces]
    resolve_references: true
"""

RETURN = r"""
tables:
  description: The rows of each requested table. A row is a dictionary of its columns.
  returned: success
  type: dict
  sample:
    Chassis:
      - _uuid: 5e3c58ca-2a53-44e7-9b7a-7f8d1a6c7f5e
        name: hv1
        encaps: [geneve 192.0.2.11]
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._task.module import ANY_SPEC, DATABASE_SPEC
from ansible_collections.northbound.ovn.plugins.module_utils._task.run_query import run_query


def main() -> None:
    """Run the module."""
    run_query({**ANY_SPEC, **DATABASE_SPEC}, lambda params: str(params["database"]))


if __name__ == "__main__":
    main()
