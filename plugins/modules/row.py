#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage rows of any OVSDB table."""

from __future__ import annotations

DOCUMENTATION = r"""
module: row
short_description: Manage rows of any OVSDB table
version_added: 1.0.0
description:
  - Creates, changes and removes rows of any table in any database of OVN, Open vSwitch or a hardware VTEP, including
    every column in the server's schema. Supports check mode, diff mode and atomic transactions like the single-table
    modules.
  - If a module for the table exists, prefer it. A dedicated module knows what OVN does with the values, uses names
    instead of UUIDs, and rejects values that OVN would silently ignore. This module only knows the types, choices and
    ranges of the server's schema, and writes values as given.
  - Columns that daemons write are rejected, and keys that daemons write in maps stay unchanged; see
    O(overrule_daemons).
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.any
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.any
  - northbound.ovn._connection.sb_remotes
  - northbound.ovn._connection.wait
  - northbound.ovn._state.list_action
options:
  table:
    description: Name of the table, spelled as in the manual of the database.
    type: str
    required: true
  where:
    description:
      - Columns and their values that identify the row, as a dictionary. If no row matches, one is created with these
        values.
      - "In a map column, only the given keys are compared, as in C(external_ids: {owner: shop}). Sets are compared as a
        whole. V(null) matches a column without a value."
      - If several rows match, the task fails and lists their UUIDs.
      - Omit it for a table that can only have one row, such as C(NB_Global), and if O(parent) can only hold one row.
    type: dict
  uuid:
    description: UUID of the row to manage, instead of O(where).
    type: str
  columns:
    description:
      - Columns to set and their values, as a dictionary. Columns that are not given stay unchanged.
      - Numbers are numbers, sets are lists, maps are dictionaries, and booleans are V(true) or V(false). Numbers and
        booleans that a template turned into strings are accepted.
      - A set is replaced by the given list. Maps are merged key by key; a key with the value V(null) is removed. V([]),
        V({}), V(null) and, in an optional column, an empty string clear the column.
      - >-
        The task fails if C(vips) of a load balancer or C(records) of a DNS row has keys that are not given. To remove
        them, add C("*": null). To keep them, set O(list_action=add).
      - A reference is given as the name or the UUID of a row. The name is the C(name) column or, if there is none, the
        columns of the table's unique index, such as the C(target) of a connection. Several columns are separated by
        spaces, as in V(geneve 192.0.2.11). C(DHCP_Options) and C(DNS) of the Northbound have the names that their
        modules use. Rows of all other tables need a UUID. Any value that looks like a UUID is treated as one.
      - Rows that exist only in this column, such as the C(bands) of a C(Meter), can be given as dictionaries of their
        columns. The list is then complete, and all other rows in the column are removed. Rows are matched by the unique
        index of their table if every row specifies the index columns, otherwise by their content. These rows cannot
        contain further rows.
    type: dict
  parent:
    description:
      - The row that holds this row, for tables whose rows exist only while another row refers to them, such as C(ACL).
        It is needed to create such a row, unless there is only one possible parent, such as C(NB_Global) for
        C(Connection).
      - If a row is removed without O(parent), it is removed from all rows that hold it.
    type: dict
    suboptions:
      table:
        description: Table of the parent row.
        type: str
        required: true
      where:
        description: Columns that identify the parent row, as in O(where). Omit it for a table that can only have one
          row.
        type: dict
      uuid:
        description: UUID of the parent row, instead of O(parent.where).
        type: str
      column:
        description: Column of the parent row. Required only if several columns of O(parent.table) can hold rows of
          O(table).
        type: str
      key:
        description: Key of the row, if that column is a map. The key alone identifies the row, so omit O(where).
        type: str
  state:
    description:
      - With V(present), the row is created if it does not exist, and O(columns) are set.
      - With V(absent), the row is removed if it exists. The only row of a table such as C(NB_Global) is never removed.
    type: str
    choices: [present, absent]
    default: present
  overrule_daemons:
    description:
      - Allow writing data that belongs to daemons. By default this is rejected.
      - This includes all rows of V(OVN_Southbound), which C(ovn-northd) and C(ovn-controller) write, and of
        V(OVN_IC_Southbound), which C(ovn-ic) writes. The daemons may overwrite such changes, or malfunction because of
        them. Operators still need this to set C(Connection) and C(SSL), to remove the C(Chassis), C(Chassis_Private) or
        C(Encap) rows of a dead host, or to remove a stale C(MAC_Binding).
      - It also includes columns in which daemons report their state, such as C(status) of C(Connection), C(nb_cfg) of
        C(NB_Global) or C(ofport) of C(Interface), map keys such as C(options:max_tunid) of C(NB_Global), and rows that
        C(ovn-ic) created.
    type: bool
    default: false
notes:
  - O(wait) works with V(OVN_Northbound) and, with the value V(sb), with V(OVN_IC_Northbound). O(sb_remotes) works only
    with V(OVN_Northbound).
  - If C(module_defaults) sets O(remotes) for the Northbound, set O(remotes) in every task for another database.
seealso:
  - module: northbound.ovn.row_info
  - name: ovn-nb(5)
    description: Tables and columns of the Northbound.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
  - name: ovn-sb(5)
    description: Tables and columns of the Southbound.
    link: https://www.ovn.org/support/dist-docs/ovn-sb.5.html
  - name: ovs-vswitchd.conf.db(5)
    description: Open vSwitch tables and columns.
    link: https://www.openvswitch.org/support/dist-docs/ovs-vswitchd.conf.db.5.html
  - name: vtep(5)
    description: Tables and columns of hardware VTEPs.
    link: https://www.openvswitch.org/support/dist-docs/vtep.5.html
"""

EXAMPLES = r"""
- name: Create a switch
  northbound.ovn.row:
    table: Logical_Switch
    where:
      name: web
    columns:
      other_config:
        mcast_flood_unregistered: true

- name: Create an ACL that drops packets to the front ends, identified by owner and rule number
  northbound.ovn.row:
    table: ACL
    where:
      external_ids: {owner: shop, rule: 1}
    parent:
      table: Logical_Switch
      where: {name: web}
    columns:
      direction: from-lport
      priority: 1000
      match: ip4.dst == 10.9.0.0/24
      action: drop

- name: Change the ACL to allow the packets
  northbound.ovn.row:
    table: ACL
    where:
      external_ids: {owner: shop, rule: 1}
    columns:
      action: allow

- name: Create a meter with its bands
  northbound.ovn.row:
    table: Meter
    where:
      name: log
    columns:
      unit: pktps
      bands:
        - {action: drop, rate: 100, burst_size: 10}

- name: Drop packets that match no ACL, on all switches
  northbound.ovn.row:
    table: NB_Global
    columns:
      options: {default_acl_drop: true}

- name: Remove the ACL
  northbound.ovn.row:
    table: ACL
    where:
      external_ids: {owner: shop, rule: 1}
    state: absent

- name: Enable NetFlow on the integration bridge
  northbound.ovn.row:
    database: Open_vSwitch
    remotes: ["unix:/var/run/openvswitch/db.sock"]
    table: NetFlow
    parent:
      table: Bridge
      where: {name: br-int}
    columns:
      targets: ["192.0.2.20:2055"]
      active_timeout: 60

- name: Remove the chassis of a dead host
  northbound.ovn.row:
    database: OVN_Southbound
    remotes: ["unix:/var/run/ovn/ovnsb_db.sock"]
    table: Chassis
    where:
      name: hv9
    state: absent
    overrule_daemons: true
"""

RETURN = r"""
row:
  description:
    - All columns of the row after the task. Empty if the row does not exist.
    - References in the columns that the task sets are names, all others are UUIDs. Map keys that daemons write are
      omitted.
    - If the row is held by a parent row, the name or UUID of the parent is also returned, under its table and column,
      for instance C(Logical_Switch.acls).
  returned: success
  type: dict
  sample:
    name: web
    ports: []
    other_config: {mcast_flood_unregistered: "true"}
    external_ids: {}
uuid:
  description: UUID of the row. C(null) if it does not exist, or if check mode would create it.
  returned: success
  type: str
  sample: 5e3c58ca-2a53-44e7-9b7a-7f8d1a6c7f5e
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.any_table.desired import RowOptions, desired_row
from ansible_collections.northbound.ovn.plugins.module_utils._manage.any_table.owned import refuse_database
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import LIST_SPEC, manage
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    ANY_SPEC,
    DATABASE_SPEC,
    STATE_SPEC,
    UUID_SPEC,
    WAIT_SPEC,
    any_database,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

_PARENT = {
    "table": {"type": "str", "required": True},
    "where": {"type": "dict"},
    "uuid": {"type": "str"},
    "column": {"type": "str"},
    "key": {"type": "str", "no_log": False},
}
_ROW = {
    "table": {"type": "str", "required": True},
    "where": {"type": "dict"},
    "columns": {"type": "dict"},
    "parent": {"type": "dict", "options": _PARENT},
    "overrule_daemons": {"type": "bool", "default": False},
}


def main() -> None:
    """Run the module."""
    module = start({**ANY_SPEC, **DATABASE_SPEC, **WAIT_SPEC, **STATE_SPEC, **UUID_SPEC, **LIST_SPEC, **_ROW})
    params = module.params
    present = params["state"] == "present"
    wanted = RowOptions(
        params["table"],
        params["where"],
        params["uuid"],
        params["columns"],
        params["parent"],
        params["overrule_daemons"],
    )

    def work() -> dict[str, Any]:
        if not wanted.overrule:
            refuse_database(params["database"])
        return manage(
            module,
            any_database(params, params["database"]),
            lambda client, expected: desired_row(client, wanted, present, expected),
        )

    guarded(module, work)


if __name__ == "__main__":
    main()
