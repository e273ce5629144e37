#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage a whole virtual network as one document."""

from __future__ import annotations

DOCUMENTATION = r"""
module: topology
short_description: Manage many rows as one document
version_added: 1.0.0
description:
  - Applies a document that describes a virtual network to the OVN Northbound database. By default, the module uses a
    single transaction, so it writes either everything or nothing.
  - The document represents the database as a tree. Its keys are the root tables in plural snake case, such as
    C(logical_switches), C(logical_routers), C(load_balancers), C(dns) or C(nb_global). Each key contains a list of
    rows. A row takes the options of the module for its table, such as M(northbound.ovn.logical_switch).
  - >-
    Rows that belong to another row are nested in it, under the name of the column that holds them: C(ports), C(acls),
    C(qos_rules), C(forwarding_groups), C(static_routes), C(policies) or C(nat). Rows that a module accepts inline, such
    as the bands of a meter, are written inline in the document too.
  - Refer to any other row by its name in the document or in the database, or by UUID if the row has no name. You can
    write some references on either side. For example, either list C(switches) in a load balancer, as in
    M(northbound.ovn.load_balancer), or set the C(load_balancer) column of each switch, as in the database.
  - Tables, rows, columns and map keys that the document does not contain stay unchanged, unless O(exact) or O(prune) is
    set. The order of lists does not matter.
  - If the document omits existing rows of O(owner), or entries of a C(vips) or C(records) map that it sets, the task
    must state what happens to them, or it fails. O(exact=true) removes them, and O(prune=false) keeps them.
  - The document is validated in stages. The task reports all errors of the first failing stage, each with its location
    in the document, and writes nothing.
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
  - northbound.ovn._match.refuse
  - northbound.ovn._record
options:
  document:
    description:
      - Content to apply to the database. Mutually exclusive with O(src).
      - The document can also be a JSON string, which Ansible processes faster than a large dictionary. For a file on
        the control node, use C("{{ lookup('ansible.builtin.file', 'network.json') }}").
      - A row can be identified by C(uuid) instead of its usual identifying options. If there is no such row, it is
        created with this UUID. References can then use the name or the UUID. Inline rows and C(nb_global) have no
        C(uuid).
    type: dict
  src:
    description:
      - Path of a YAML or JSON file with the document, on the host that runs the module. One of O(src), O(document) and
        O(undo) is required. The file must be encoded in UTF-8, or UTF-16 with a byte order mark.
      - Use this option for large documents, because Ansible processes the value of O(document) several times. JSON is
        the fastest format. A document of 100,000 ports is read in 0.1 seconds as JSON, in 4 seconds as YAML, and in 25
        seconds as YAML if PyYAML lacks libyaml. Applying such a document takes up to half a minute and 500 MB of
        memory, so increase O(timeout) for 50,000 ports or more.
    type: path
  owner:
    description:
      - Owner of the document. Rows that the document creates are marked with this name, in the C(northbound.ovn:owner)
        key of C(external_ids).
      - The module manages existing rows, but does not mark them unless O(adopt) is set. O(prune) never removes an
        unmarked row. Several owners can have ports or ACLs in the same switch.
      - Load balancer groups and static MAC bindings have no C(external_ids), so their ownership is recorded in the
        C(northbound.ovn:owner:OWNER) key of C(NB_Global.external_ids).
      - The single-table modules return the mark in C(row), and show it in diffs if the task manages C(external_ids).
        Clearing C(external_ids) keeps the mark. Setting the key to V(null) removes the mark and leaves the row without
        an owner.
      - If the document itself contains owner marks, as an export does, they are written only when O(owner) is not set.
    type: str
  exact:
    description:
      - Make the rows of O(owner) match the document exactly, as if the document had just created them. This implies
        O(prune). Columns and keys that the document omits are reset to their defaults, no matter who set them. Use this
        option in check mode to detect drift.
      - The module keeps values that OVN's daemons write, the settings of drained gateway chassis, keys that the
        C(ovn_bgp) role writes, and everything in O(managed_elsewhere). C(nb_global) is never reset.
      - The module also keeps rows of other owners and programs, the references that others have set to these rows, and
        C(external_ids) keys that the owner's documents have never set.
      - Rows without an owner are kept too. If such rows were added to the owner's rows by hand, the task warns and
        lists them in RV(unowned).
    type: bool
    default: false
  managed_elsewhere:
    description:
      - Columns and keys that O(exact) leaves alone in existing rows, in the form C([TABLE.]COLUMN[:KEY]), for instance
        V(options:requested-chassis) or V(Logical_Switch_Port.enabled). A value in the document then only applies to a
        new row.
      - If you name a list of nested rows, such as V(Logical_Switch.acls), the task does not warn about unowned rows in
        that list.
    type: list
    elements: str
  prune:
    description:
      - Remove rows of O(owner) that the document no longer contains. Unmarked rows and other owners' rows are kept.
      - Set this option to V(false) for a partial document. If you omit both this option and O(exact), the task fails
        when the owner has such rows.
      - The task fails if a row to be removed contains another owner's rows, is needed by another owner, or is still
        referenced by the document. For example, you cannot prune a switch in which another owner has ports. The error
        message lists the rows.
      - Rows that C(ovn-ic) manages are never removed.
      - The removal of a running port needs a confirmation; see O(protect_running). An empty document with
        O(prune_limit=100%) needs none.
    type: bool
    default: false
  prune_limit:
    description:
      - Maximum number of rows that O(prune) may remove, or a percentage of all rows of O(owner), for instance V(5%). If
        more rows would be removed, the task fails, lists them, and writes nothing.
      - By default, O(exact) may remove at most half of the owner's rows. O(prune) and O(undo) have no default limit.
    type: str
  undo:
    description:
      - Roll back the last change of O(owner), instead of applying O(document) or O(src). The module applies the backup
        from before that change with O(exact). The task fails if the backup is not in O(backup_dir) on this host.
      - If the last change is a rollback, the task changes nothing and returns RV(already_undone).
      - The rollback also reverts later changes, such as a port that was disabled by hand. A warning lists these
        changes.
    type: bool
    default: false
  adopt:
    description: Also mark existing rows that have no owner, so that O(prune) removes them when they are no longer in
      the document.
    type: bool
    default: false
  batch:
    description:
      - Write in several transactions of about this many rows, instead of one. Each transaction is self-contained. A
        root row and everything nested in it are always written together.
      - The whole document is checked first, so nothing is written if it exceeds O(prune_limit) or fails another check.
        Rows are pruned in the last transaction. If the task is interrupted, some transactions may already be committed;
        run the task again.
      - Use this option when you add tens of thousands of rows to a clustered database. A single transaction could keep
        the members busy for longer than their election timer.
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

- name: Show what a smaller document would remove, and fail if that exceeds 10% of the rows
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
  description: Path of the backup, on the host that runs the module. To restore the previous rows, pass this path as
    O(src) with O(exact).
  returned: if a change was written with a backup, even if the task then fails to wait for it
  type: str
  sample: /root/.local/state/northbound.ovn/topology/shop/20260114T093012.482113Z-5c1f09ab.7be2d410.json
msg:
  description: The command that rolls back the change.
  returned: if a change was written with a backup
  type: str
already_undone:
  description: The owner's last change is a rollback, so the task has changed nothing.
  returned: with O(undo), in that case
  type: bool
interruptions:
  description: The running workloads that the change interrupts, as in M(northbound.ovn.network).
  returned: if there are any, and when the task restores the backup of a network
  type: list
  elements: dict
changes:
  description: The change, described as in the C(changes) result of M(northbound.ovn.network). With C(--diff), these
    lines appear before the rows.
  returned: if the task rolls back a network by O(undo) or with its backup as O(src)
  type: list
  elements: str
  sample: ["- workload web-3, 10.1.0.7, groups web"]
digest:
  description: Digest that identifies the change, including the old and new values. You can pass it to O(digest).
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
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import gc

from ansible_collections.northbound.ovn.plugins.module_utils._task.document_file import refuse_repeated_keys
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
        mutually_exclusive=[("document", "src")],
        required_if=[(option, True, ("owner",)) for option in ("prune", "exact", "adopt", "backup", "undo")],
        required_by={"repository": ("owner",)},
    )
    refuse_repeated_keys(module)
    guarded(module, lambda: manage_document(module))


if __name__ == "__main__":
    main()
