# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backups, reviews and the history of changes. Private to the northbound.ovn collection."""

from __future__ import annotations


class ModuleDocFragment:
    """For modules that change all rows of an owner."""

    DOCUMENTATION = r"""
options:
  backup:
    description:
      - Before a change, save the rows of the owner to C(backup_file), with the values that the task changes in other
        rows. A rollback with O(northbound.ovn.topology#module:undo) needs this file.
      - V(true) backs up every change, and changes nothing if that fails.
      - If the task does not have this option, it still backs up a change to the rows of another owner, and, if it
        describes all rows of its owner, a change that removes a row or replaces a value. If that fails, it warns and
        continues. To write no backup at all, set V(false) explicitly.
    type: bool
    default: false
  backup_dir:
    description:
      - Directory for the backups, on the host that runs the module. Each owner has a directory in it. Other users must
        not be able to write there.
    type: path
    default: ~/.local/state/northbound.ovn/topology
  backup_keep:
    description: Number of backups to keep for each owner and site. V(0) keeps all.
    type: int
    default: 20
  digest:
    description:
      - C(digest) of an earlier run in check mode. If the task would now make another change, it fails and writes
        nothing. It succeeds if there is nothing to change.
    type: str
  site:
    description:
      - The site that the task is for. It fails unless this is the name or the UUID of C(NB_Global), which protects
        against a wrong inventory. M(northbound.ovn.nb_global) sets the name.
    type: str
  only_own:
    description:
      - Fail if the task would change an existing row that its owner does not have, such as one of another team or of
        Neutron.
      - Also fail if it would add a rule, route, load balancer or DNS row to a row of another owner, a port to another
        owner's router or to a subnet of M(northbound.ovn.network), or a rule for another owner's port. Without this
        option, these get a warning.
      - The task can still add ports and their ACLs to other switches, and any rows to those without an owner.
    type: bool
    default: false
  protect_running:
    description:
      - Fail before anything is written if the change interrupts a running workload, also in check mode. Without this
        option, the task only warns.
      - It applies to network definitions and their rollbacks, not to topology documents.
    type: bool
    default: false
  allow_interruptions:
    description: The workloads that O(protect_running) lets the task interrupt, by their old names, or V(all).
    type: list
    elements: str
    default: []
  repository:
    description:
      - Name of the repository that has the owner's document. The playbook C(apply) sets it, so that C(drift) finds an
        owner whose directory was deleted.
      - If the owner has another one, the task warns. With O(only_own), it fails if it would also change a row.
      - The Northbound keeps it until the owner has no rows. An empty string removes it, for an owner that the playbook
        no longer manages.
    type: str
  user:
    description:
      - User who makes the change, for the log of the database and for M(northbound.ovn.topology_history_info). The
        default is the user who runs the module, before C(sudo).
    type: str
  comment:
    description: Why the change is made, such as a commit or a ticket, in at most 1,000 characters. It is recorded with
      O(user).
    type: str
"""
