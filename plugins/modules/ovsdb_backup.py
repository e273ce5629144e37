#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: ovsdb_backup
short_description: Back up OVSDB databases
version_added: 1.0.0
description:
  - Dumps a consistent copy of the database from the running server, compresses it, verifies it by reading it back, and
    stores a checksum beside it. Works with a standalone database and on any member of a Raft cluster. The database
    stays in service.
  - No new backup is made if the newest one has the same schema and the same rows. Sync state that daemons write to the
    Northbound is not compared. See O(force).
  - Do not copy the database file instead. The file of a Raft member can only be used by that member.
  - A backup contains the UUIDs of all rows. The C(northbound.ovn.restore) playbook restores it with these UUIDs.
    Without the playbook, uncompress the backup to get the file of a standalone database.
  - Only the user who runs the module can read the backup. The file gets its final name only when it is complete.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  directory:
    description:
      - Directory of the backups. It is created if it does not exist.
      - A backup is named C(DATABASE-YYYYMMDDTHHMMSSZ.db.gz). Its checksum file, for C(sha256sum --check), is named
        C(DATABASE-YYYYMMDDTHHMMSSZ.db.gz.sha256).
    type: path
    default: /var/backups/ovn
  keep:
    description:
      - Number of backups of this database to keep. Older ones are removed after the new backup is complete. V(0) keeps
        all.
      - Damaged backups are not counted and not removed.
      - The timer of the P(northbound.ovn.ovn_databases#role) role removes old backups from its own directory, so you
        need this option only for other directories.
    type: int
    default: 0
  force:
    description: Make a backup even if the newest one has the same content.
    type: bool
    default: false
  timeout:
    description: Seconds that the server may take to write its copy of the database.
    type: int
    default: 60
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._database
attributes:
  idempotent:
    support: partial
    details: With O(force=true), every run makes a backup.
seealso:
  - module: northbound.ovn.ovsdb_backup_info
"""

EXAMPLES = r"""
- name: Back up the Northbound database
  northbound.ovn.ovsdb_backup:
    database: OVN_Northbound
  register: backup

- name: Copy the backup to the control node
  ansible.builtin.fetch:
    src: "{{ backup.file }}"
    dest: backups/
    flat: true

- name: Back up the Northbound database and keep the last 30 backups
  northbound.ovn.ovsdb_backup:
    database: OVN_Northbound
    directory: /srv/backups/ovn
    keep: 30
"""

RETURN = r"""
action:
  description: V(made) if a backup was made, V(kept) if the newest one already has the same content.
  returned: success
  type: str
  choices: [made, kept]
  sample: made
file:
  description: Path of the newest backup; C(null) in check mode if a backup would be made.
  returned: success
  type: str
  sample: /var/backups/ovn/OVN_Northbound-20260102T030405Z.db.gz
checksum:
  description: SHA-256 checksum of RV(file).
  returned: success
  type: str
  sample: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
content:
  description: Digest of the schema and all rows. Equal databases have equal digests.
  returned: success
  type: str
  sample: 60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752
tables:
  description: Number of rows and their digest, for each table that has rows.
  returned: success
  type: dict
  sample: {Logical_Switch: {rows: 2, digest: 5d41402abc4b2a76b9719d911017c592e14f2d1f5e1ee0c6a2e9c4a6f1c2a9d0}}
schema_version:
  description: Schema version of the database.
  returned: success
  type: str
  sample: 7.11.0
removed:
  description: Backups that were removed because of O(keep).
  returned: success
  type: list
  elements: str
  sample: []
damaged:
  description: Damaged backups, and what is wrong with each. Each one also causes a warning.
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

import os
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.disk import sync_directory
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.backup import (
    Backup,
    backups,
    compress,
    fetch,
    remove,
    store,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.content import Content, read_content
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import (
    ClusterError,
    Database,
    database,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.server import SERVER_SPEC, ask_server
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.workspace import (
    remove_abandoned,
    workspace,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.warning_module import (
    WarningModule,
    warn,
)


def is_same(newest: Backup, digest: str) -> bool:
    """Whether a backup has this content. An unreadable backup does not."""
    try:
        return read_content(newest.file).digest == digest
    except ClusterError:
        return False


def back_up(module: AnsibleModule, db: Database, work: str) -> dict[str, Any]:
    """Fetch the database, store it if its content is new, and remove old backups."""
    params = module.params
    refuse_disconnected(module, db)
    existing = backups(db, params["directory"])
    intact = [backup for backup in existing if not backup.damage]
    fetch(module.run_command, db, f"{work}/plain", params["timeout"])
    content = read_content(f"{work}/plain")
    is_new = params["force"] or not intact or not is_same(intact[-1], content.digest)
    result: dict[str, Any] = {
        "action": "made" if is_new else "kept",
        "file": None,
        "checksum": None,
        "content": content.digest,
        "tables": content.described(),
        "schema_version": content.schema_version,
        "damaged": {backup.file: backup.damage for backup in existing if backup.damage},
    }
    if not is_new:
        result.update(file=intact[-1].file, checksum=intact[-1].checksum)
    elif not module.check_mode:
        result.update(store_verified(db, params["directory"], work, content))

    result["removed"] = remove_old(module, intact, added=int(is_new))
    before = [backup.file for backup in intact]
    after = [file for file in before if file not in result["removed"]]
    if is_new:
        after.append(result["file"] or "a new backup")
    result["changed"] = is_new or bool(result["removed"])
    result["diff"] = {"before": {"backups": before}, "after": {"backups": after}}
    return result


def refuse_disconnected(module: AnsibleModule, db: Database) -> None:
    """Refuse to back up a member whose data may be out of date."""
    server = ask_server(module.run_command, f"unix:{db.socket}", db.name, module.params["timeout"])
    if not server["connected"]:
        raise ClusterError(
            f"{db.name}: this member is disconnected from its cluster, so its data may be out of date. "
            "Make the backup on another member."
        )


def store_verified(db: Database, directory: str, work: str, content: Content) -> dict[str, str]:
    """Compress the fetched database, read it back, and store it. Return the results `file` and `checksum`."""
    checksum = compress(f"{work}/plain", f"{work}/packed")
    if read_content(f"{work}/packed") != content:
        raise ClusterError(
            f"{db.name}: the backup in {directory} differs from the database when it is read back. Check the disk."
        )
    return {"file": store(f"{work}/packed", checksum, db, directory), "checksum": checksum}


def remove_old(module: AnsibleModule, intact: list[Backup], added: int) -> list[str]:
    """Remove the oldest backups, so that `keep` remain with the added ones, and return their files."""
    keep = module.params["keep"]
    surplus = len(intact) + added - keep
    if not keep or surplus <= 0:
        return []
    old = intact[:surplus]
    if not module.check_mode:
        for backup in old:
            remove(backup)
        sync_directory(module.params["directory"])
    return [backup.file for backup in old]


def work_beside(module: AnsibleModule) -> dict[str, Any]:
    """Back up, with a working directory that is removed afterwards."""
    params = module.params
    if params["keep"] < 0:
        raise InvalidValue(f"{params['keep']} must not be negative; 0 keeps all backups", option="keep")
    db = database(params["database"], run_directory=params["run_directory"])
    directory = module.tmpdir if module.check_mode else params["directory"]
    try:
        if not module.check_mode:
            os.makedirs(directory, mode=0o700, exist_ok=True)
            remove_abandoned(directory)
        with workspace(directory, ".making-") as work:
            result = back_up(module, db, work)
    except OSError as error:
        raise ClusterError(f"{db.name}: the backup was not made: {error}") from error
    for file, why in result["damaged"].items():
        warn(module, [Diagnostic("backup_damaged", file, f"is damaged: {why}", "delete the file")])
    return result


def main() -> None:
    module = WarningModule(
        argument_spec={
            **SERVER_SPEC,
            "directory": {"type": "path", "default": "/var/backups/ovn"},
            "keep": {"type": "int", "default": 0},
            "force": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 60},
        },
        supports_check_mode=True,
    )
    guarded(module, lambda: work_beside(module))


if __name__ == "__main__":
    main()
