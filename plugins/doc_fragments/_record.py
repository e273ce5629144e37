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
      - Whether to save the owner's rows to C(backup_file) before a change. The backup also includes any values that the
        task changes in other rows. You need this file to roll back with O(northbound.ovn.topology#module:undo).
      - By default, a task that describes all of its owner's rows backs up every change. A partial document gets a
        backup only if it changes another owner's rows, or with V(true). V(false) turns backups off.
      - If the backup fails, the task changes nothing. Only a rollback warns and continues.
    type: bool
  backup_dir:
    description:
      - Directory for the backups, on the host that runs the module. Each owner gets a subdirectory. Other users must
        not be able to write there.
    type: path
    default: ~/.local/state/northbound.ovn/topology
  backup_keep:
    description: Number of backups to keep for each owner and site. V(0) keeps all.
    type: int
    default: 20
  digest:
    description:
      - The C(digest) result of an earlier run in check mode. If the task would now make a different change, it fails
        and writes nothing. If there is nothing to change, it succeeds.
    type: str
  site:
    description:
      - The site that the task is meant for. The task fails unless this value matches the name or UUID of C(NB_Global),
        which protects you from using the wrong inventory. Set the name with M(northbound.ovn.nb_global).
    type: str
  only_own:
    description:
      - Fail if the task would change a row of another owner, or one that Neutron, ovn-kubernetes, Incus or LXD has
        marked. Other rows without an owner can be changed.
      - The task also fails if it would attach a rule, route, load balancer or DNS row to another owner's row, add a
        port to another owner's router or M(northbound.ovn.network) subnet, add a rule for another owner's port, take an
        address that another owner relies on, or change an owner that belongs to a O(repository).
      - The task can still add ports and their ACLs to other switches, and can attach anything to rows without an owner.
      - With V(false), these changes only cause a warning. A task without an owner is not checked.
    type: bool
    default: true
  protect_running:
    description:
      - Fail before writing anything, also in check mode, if the change would cut off a running workload for longer than
        it takes to reconnect. With V(false), the task only warns.
      - Brief interruptions and the explicit removal of all rows only cause a warning. A task without an owner is not
        checked.
    type: bool
    default: true
  allow_interruptions:
    description: Names of the workloads that the task may interrupt despite O(protect_running), or V(all). For a renamed
      workload, use the old name. In a topology document, a workload's name is that of its port.
    type: list
    elements: str
    default: []
  repository:
    description:
      - Name of the repository that contains the owner's document. The C(apply) playbook sets this option, so that the
        C(drift) playbook can detect an owner whose directory was deleted.
      - If a repository is recorded for the owner, a task that omits this option or names another repository cannot
        change the owner's rows; see O(only_own). A task can still roll back a change or remove all rows. A task
        without a change moves the owner to its repository, with a warning.
      - The name is stored in the Northbound for as long as the owner has rows. If the playbook no longer manages the
        owner, pass an empty string to remove the name.
    type: str
  user:
    description:
      - User who makes the change. The name appears in the database log and in M(northbound.ovn.topology_history_info).
        The default is the user who runs the module, before C(sudo).
    type: str
  comment:
    description: Reason for the change, such as a commit or a ticket, in at most 1,000 characters. The comment is
      recorded together with O(user).
    type: str
"""
