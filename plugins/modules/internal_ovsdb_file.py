#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_ovsdb_file
short_description: "Internal: Replace an OVSDB database file"
version_added: 1.0.0
description:
  - Stops the server on this host and replaces its database file with a standalone database, made from a backup or from
    the file of a cluster member. All rows keep their UUIDs. Without O(contents), the host has no database file
    afterwards.
  - Use it only for a cluster that is lost or that is to be recreated. This does not involve the other members. To leave
    a running cluster, use M(northbound.ovn.internal_ovsdb_member).
  - The old file is renamed, never deleted.
  - The role P(northbound.ovn.ovn_databases#role) then creates a cluster from the standalone database, and hosts without
    a file join it. The playbooks C(northbound.ovn.restore) and C(northbound.ovn.recover_quorum) do all of these steps.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  contents:
    description:
      - A backup made by M(northbound.ovn.ovsdb_backup) or C(ovsdb-client backup). It is first read completely. If it is
        damaged, nothing is changed.
      - Or the current database file, if it belongs to a Raft member. All of its entries are used, also those
        that were not known to be committed.
    type: path
  unit:
    description: Systemd unit of the server. Required if the server is running. The unit is stopped and not started
      again.
    type: str
  data_directory:
    description: Directory of the database files.
    type: path
    default: /var/lib/ovn
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._database
seealso:
  - module: northbound.ovn.ovsdb_backup
  - module: northbound.ovn.internal_ovsdb_member
"""

EXAMPLES = r"""
- name: Create a standalone database from the file of the last running member
  northbound.ovn.internal_ovsdb_file:
    database: OVN_Northbound
    contents: /var/lib/ovn/ovnnb_db.db
    unit: ovn-ovsdb-server-nb

- name: Move the file of a lost cluster aside
  northbound.ovn.internal_ovsdb_file:
    database: OVN_Northbound
    unit: ovn-ovsdb-server-nb
"""

RETURN = r"""
action:
  description: What was done, or would be done in check mode. V(kept) if the database already equals O(contents), or if
    there is neither a file nor O(contents).
  returned: success
  type: str
  choices: [kept, replaced, removed]
  sample: replaced
moved:
  description: New path of the old file.
  returned: when there was one, and it was moved
  type: str
  sample: /var/lib/ovn/ovnnb_db.db.replaced-20260102T030405Z
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import os
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.disk import sync_directory
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.backup import read_backup, unpack
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.change import move_aside, stop_server
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.content import read_content
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.file_format import (
    extract,
    is_member,
    read_log,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import (
    ClusterError,
    Database,
    database,
    observe,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.server import SERVER_SPEC
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.workspace import (
    remove_abandoned,
    workspace,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def is_there(db: Database, member: dict[str, Any], contents: str) -> bool:
    """Whether the current database already has these contents. Fails if no database can be made from them."""
    if contents == db.file and is_member(contents):
        name = read_log(contents).database
        if name != db.name:
            raise ClusterError(f"{contents} is the file of a member of {name}, not of {db.name}.", option="contents")
        return False
    digest = read_backup(contents, db.name).digest
    return bool(member["storage"] == "standalone" and read_content(db.file).digest == digest)


def replace(module: AnsibleModule, db: Database) -> dict[str, Any]:
    """Compare the contents, stop the server, create the new file beside the old one, and swap them."""
    run = module.run_command
    contents = module.params["contents"]
    member = observe(run, db)
    there = member["storage"] != "none"
    if is_there(db, member, contents) if contents else not (there or member["running"]):
        return {"action": "kept", "changed": False}
    after = "standalone" if contents else "none"
    result = {
        "action": "replaced" if contents else "removed",
        "changed": True,
        "diff": {"before": {"storage": member["storage"]}, "after": {"storage": after}},
    }
    if module.check_mode:
        return result
    if member["running"]:
        stop_server(run, db, module.params["unit"])
    os.makedirs(db.data_directory, exist_ok=True)
    with workspace(db.data_directory, ".replacing-") as work:
        new = make(module, contents, f"{work}/new") if contents else None
        if there:
            result["moved"] = move_aside(db, "replaced", new)
        elif new:
            os.rename(new, db.file)
        sync_directory(db.data_directory)
    return result


def make(module: AnsibleModule, contents: str, target: str) -> str:
    """Write the new standalone database."""
    if is_member(contents):
        extract(module.run_command, contents, target)
        os.chmod(target, 0o600)
    else:
        unpack(contents, target)
    return target


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **SERVER_SPEC,
            "contents": {"type": "path"},
            "unit": {"type": "str"},
            "data_directory": {"type": "path", "default": "/var/lib/ovn"},
        },
        supports_check_mode=True,
    )
    params = module.params
    db = database(params["database"], params["data_directory"], params["run_directory"])

    def work() -> dict[str, Any]:
        try:
            if not module.check_mode:
                remove_abandoned(db.data_directory)
            return replace(module, db)
        except OSError as error:
            raise ClusterError(f"{db.name}: the database file was not replaced: {error}") from error

    guarded(module, work)


if __name__ == "__main__":
    main()
