#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage a whole virtual network as one document."""

from __future__ import annotations

DOCUMENTATION = r"""
module: topology
short_description: Manage a network as one document
version_added: 1.0.0
description:
  - Applies a document that describes a virtual network to the OVN Northbound database, in one transaction. Either
    everything is written or nothing.
  - The document is the database as a tree. Its keys are the root tables in plural snake case, such as
    C(logical_switches), C(logical_routers), C(load_balancers), C(dns) or C(nb_global). Each has a list of rows. A row
    has the options of the module for its table, for instance those of M(northbound.ovn.logical_switch).
  - Rows that belong to another row are nested in it, under the name of the column that holds them - C(ports), C(acls),
    C(qos_rules), C(forwarding_groups), C(static_routes), C(policies), C(nat). Rows that a module accepts inline, such
    as the bands of a meter, have the same place in the document.
  - All other references are names of rows in the document or in the database. Rows without a name are referenced by
    UUID. Some modules list the rows that refer to theirs, such as C(switches) of M(northbound.ovn.load_balancer). The
    document can also have the referring column, as in the database, here C(load_balancer) of a switch.
  - A document can be partial. Tables, rows, columns and map keys that it does not contain stay unchanged, unless
    O(exact) or O(prune) is set. The order of lists does not matter.
  - All errors in a document are reported at once, each with its place, before anything is written.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_remotes
  - northbound.ovn._connection.wait
  - northbound.ovn._match
  - northbound.ovn._match.refuse
  - northbound.ovn._record
options:
  document:
    description:
      - Content to apply to the database. Mutually exclusive with O(src).
      - It can also be a JSON string, which Ansible processes faster than a large dictionary. For a file on the
        controller, use C("{{ lookup('ansible.builtin.file', 'network.json') }}").
      - A row can be identified by C(uuid) instead of its usual identifying options. If there is no such row, it is
        created with this UUID. References can then use the name or the UUID. Inline rows and C(nb_global) have no
        C(uuid).
    type: dict
  src:
    description:
      - Path of a YAML or JSON file with the document, on the host that runs the module. O(src), O(document) or O(undo)
        is required. The file is UTF-8, or UTF-16 with a byte order mark.
      - Recommended for large documents, because Ansible processes the value of O(document) several times. JSON is the
        fastest format. A document of 100,000 ports is read in 0.1 seconds as JSON, in 4 seconds as YAML, and in 25
        seconds as YAML if PyYAML lacks libyaml. Applying it takes up to half a minute and 500 MB of memory, so increase
        O(timeout) from 50,000 ports on.
    type: path
  owner:
    description:
      - Owner of the document. Rows that the document creates are marked with this name, in the key
        C(northbound.ovn:owner) of C(external_ids).
      - Existing rows are managed but not marked, so O(prune) never removes them, unless O(adopt) is set. Several owners
        can have ports or ACLs in the same switch.
      - Load balancer groups and static MAC bindings have no C(external_ids). Those of an owner are listed in the key
        C(northbound.ovn:owner:OWNER) of C(NB_Global.external_ids).
      - The modules for single tables return the mark in C(row), and show it in diffs if the task manages
        C(external_ids). Clearing C(external_ids) keeps the mark. Setting the key to V(null) removes it, and the row
        then has no owner.
      - Marks in the document itself, as in exports, are only written without O(owner).
    type: str
  exact:
    description:
      - Make the rows of O(owner) as if this document had created them. This includes O(prune). Columns and keys that
        the document does not name get their defaults, whoever has set them. In check mode, the task then detects drift.
      - These values stay - what OVN's daemons write, rows of others and references to them that others have set, keys
        of C(external_ids) that no document of the owner has set, drained gateways, the keys that the role C(ovn_bgp)
        writes, and O(managed_elsewhere). C(nb_global) is never reset.
      - Rows without an owner stay too. RV(unowned) and a warning name those that were added to the owner's rows by
        hand.
    type: bool
    default: false
  managed_elsewhere:
    description:
      - Columns and keys that O(exact) leaves alone in existing rows, in the form C([TABLE.]COLUMN[:KEY]), for instance
        V(options:requested-chassis) or V(Logical_Switch_Port.enabled). A value in the document then only applies to a
        new row.
      - For a list of nested rows, such as V(Logical_Switch.acls), rows without an owner get no warning.
    type: list
    elements: str
  prune:
    description:
      - Remove rows of O(owner) that the document no longer contains. Rows without a mark and rows of other owners stay.
      - The task fails, and names the rows, if a row to be removed contains rows of another owner, is needed by one, or
        is still referenced by the document. An example is a switch in which another owner has ports.
      - Rows that C(ovn-ic) manages are never removed.
      - A warning names removed ports that are up, and removed ACLs and router policies that drop.
    type: bool
    default: false
  prune_limit:
    description:
      - Maximum number of rows that O(prune) may remove, or a percentage of all rows of O(owner), for instance V(5%). If
        more rows would be removed, the task fails, lists them, and writes nothing.
      - Without it, O(exact) removes at most half of the rows, and O(prune) and O(undo) any number.
    type: str
  undo:
    description:
      - Roll back the last change of O(owner), instead of applying O(document) or O(src). This applies the backup of
        that change with O(exact), and fails if O(backup_dir) on this host does not have it.
      - The rollback is a change with a backup too, so a second one restores the change. If that backup cannot be
        written, the task warns and continues.
      - A warning names later changes, such as a port that was disabled by hand, which the rollback reverts too.
    type: bool
    default: false
  adopt:
    description: Also mark existing rows that have no owner, so that O(prune) removes them when they are no longer in
      the document. Mutually exclusive with O(only_own).
    type: bool
    default: false
  batch:
    description:
      - Write in several transactions of about this many rows, instead of one. Each transaction is complete in itself. A
        root row and everything nested in it are always written together.
      - The whole document is checked first, so a document that O(prune_limit) or another check refuses writes nothing.
        The last transaction prunes. If the task is interrupted, some transactions may be written; run it again.
      - For clusters and documents with tens of thousands of new rows. A single transaction could keep the members busy
        for longer than their election timer.
    type: int
seealso:
  - module: northbound.ovn.network
    description: Generates the document from subnets, workloads and security groups.
  - module: northbound.ovn.topology_info
  - module: northbound.ovn.topology_history_info
  - name: ovn-nb(5)
    description: The Northbound database.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a network with a switch, a router and a load balancer
  northbound.ovn.topology:
    owner: shop
    exact: true
    document: &shop
      address_sets:
        - name: admins
          addresses: [10.9.0.0/24]
      load_balancers:
        - name: www
          vips:
            192.0.2.80:80: 10.1.0.11:80,10.1.0.12:80
      logical_switches:
        - name: web
          ports:
            - {name: web-1, addresses: ["02:00:00:00:00:01 10.1.0.11"], port_security: ["02:00:00:00:00:01 10.1.0.11"]}
            - {name: web-2, addresses: ["02:00:00:00:00:02 10.1.0.12"], port_security: ["02:00:00:00:00:02 10.1.0.12"]}
            - {name: web-edge, type: router, addresses: [router], options: {router-port: edge-web}}
          acls:
            - {direction: to-lport, priority: 1000, match: 'outport == "web-1" && tcp.dst == 22', action: drop}
      logical_routers:
        - name: edge
          load_balancer: [www]
          ports:
            - {name: edge-web, mac: "02:00:00:00:01:01", networks: [10.1.0.1/24]}
            - name: edge-public
              mac: "02:00:00:00:03:01"
              networks: [192.0.2.2/24]
              gateway_chassis: [{chassis_name: gw1, priority: 20}, {chassis_name: gw2, priority: 10}]
          nat:
            - {type: snat, external_ip: 192.0.2.10, logical_ip: 10.1.0.0/24}

- name: Show what a smaller document would remove, and fail if it is more than one row in ten
  northbound.ovn.topology:
    owner: shop
    exact: true
    prune_limit: 10%
    document: "{{ shop | combine({'address_sets': []}) }}"
  vars:
    shop: *shop
  check_mode: true
  register: smaller

- name: Disable one port and keep everything else
  northbound.ovn.topology:
    document:
      logical_switches:
        - name: web
          ports:
            - {name: web-2, enabled: false}

- name: Remove all rows of the owner
  northbound.ovn.topology:
    owner: shop
    exact: true
    prune_limit: 100%
    document: {}
"""

RETURN = r"""
backup_file:
  description: Path of the backup, on the host that runs the module. As O(src) with O(exact), it restores the rows
    before the change.
  returned: if a change was written with a backup, even if the task then fails to wait for it
  type: str
  sample: /root/.local/state/northbound.ovn/topology/shop/20260114T093012.482113Z-5c1f09ab.7be2d410.json
msg:
  description: The command that rolls back the change.
  returned: if a change was written with a backup
  type: str
interruptions:
  description: The running workloads that the rollback interrupts, as in M(northbound.ovn.network).
  returned: when the task restores the backup of a network
  type: list
  elements: dict
changes:
  description: The change in the words of M(northbound.ovn.network), as in its result of the same name. With C(--diff),
    these lines come before the rows.
  returned: in check mode or with C(--diff), if the task rolls back a network by O(undo) or with its backup as O(src)
  type: list
  elements: str
  sample: ["- workload web-3, 10.1.0.7, groups web"]
digest:
  description: Identifies the change, with the old and new values, for O(digest).
  returned: success
  type: str
  sample: 6f1ed002ab5595859014ebf0951522d9
unowned:
  description: Rows inside the rows of O(owner) that have no owner and no C(external_ids), such as an ACL that was added
    by hand. The task keeps them.
  returned: with O(exact)
  type: list
  elements: str
  sample: [ACL to-lport 2000 ip4 in Logical_Switch web]
counts:
  description: Number of rows that were created, changed and removed, or would be in check mode.
  returned: success
  type: dict
  contains:
    created:
      description: Number of created rows, by table.
      returned: success
      type: dict
      sample: {Logical_Switch: 1, Logical_Switch_Port: 3}
    changed:
      description: Number of changed rows, by table.
      returned: success
      type: dict
      sample: {Logical_Switch_Port: 1}
    removed:
      description: Number of removed rows, by table.
      returned: success
      type: dict
      sample: {}
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import gc

from ansible_collections.northbound.ovn.plugins.module_utils._task.manage_document import manage_document
from ansible_collections.northbound.ovn.plugins.module_utils._task.match_options import MATCH_SPEC, REFUSE_SPEC
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NB_SPEC,
    OWNER_SPEC,
    RECORD_SPEC,
    WAIT_SPEC,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    # The process is short and keeps its millions of objects to the end, so garbage collection would only cost time.
    gc.disable()
    module = start(
        {
            **NB_SPEC,
            **WAIT_SPEC,
            "document": {"type": "dict"},
            "src": {"type": "path"},
            **OWNER_SPEC,
            **RECORD_SPEC,
            "adopt": {"type": "bool", "default": False},
            "batch": {"type": "int"},
            "undo": {"type": "bool", "default": False},
            **MATCH_SPEC,
            **REFUSE_SPEC,
        },
        mutually_exclusive=[("document", "src"), ("adopt", "only_own")],
        required_if=[
            (option, True, ("owner",)) for option in ("prune", "exact", "adopt", "only_own", "backup", "undo")
        ],
        required_by={"repository": ("owner",)},
    )
    try:
        guarded(module, lambda: manage_document(module))
    finally:
        gc.freeze()  # otherwise, Python would search all objects for garbage when it exits


if __name__ == "__main__":
    main()
