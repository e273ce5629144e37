#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_ovsdb_member_info
short_description: "Internal: Show the OVSDB members of a host"
version_added: 1.0.0
description:
  - Reads the database files and the running servers of a host. It works without OVN's tools if there is no file.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  databases:
    description: Databases whose members to show.
    type: list
    elements: str
    choices: [OVN_Northbound, OVN_Southbound, OVN_IC_Northbound, OVN_IC_Southbound]
    default: [OVN_Northbound, OVN_Southbound]
  addresses:
    description: Addresses that the host should have.
    type: list
    elements: str
    default: []
  servers:
    description: Wait until each member has a quorum and knows this many servers. V(0) waits only for the server.
    type: int
    default: 0
  timeout:
    description: Seconds to wait for O(servers). V(0) checks once.
    type: int
    default: 0
  logs:
    description: Also read the last log entry from each member's file. This takes seconds for a large file.
    type: bool
    default: false
  files:
    description: Also check the files with which each running server would restart. This can take seconds.
    type: bool
    default: false
  backup_directory:
    description: Also report whether this directory contains a backup of each database.
    type: path
  data_directory:
    description: Directory of the database files.
    type: path
    default: /var/lib/ovn
  run_directory:
    description: Directory of the servers' sockets.
    type: path
    default: /var/run/ovn
extends_documentation_fragment:
  - northbound.ovn._attributes.info
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Wait until this host's Northbound member has a leader
  northbound.ovn.internal_ovsdb_member_info:
    databases: [OVN_Northbound]
    servers: 3
    timeout: 30
  register: member
  failed_when: not member.members.OVN_Northbound.status.quorate | default(false)
"""

RETURN = r"""
members:
  description: State of each database's file and server.
  returned: success
  type: dict
foreign_addresses:
  description: Addresses of O(addresses) that no interface of the host has.
  returned: success
  type: list
  elements: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import os
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.addresses import split_remote
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.file_format import read_log
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.listeners import (
    active_listeners,
    is_foreign,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import (
    DATABASES,
    database,
    file_state,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member_state import settle
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.unit import tls_problem
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def has_backup(name: str, directory: str) -> bool:
    """Whether a directory contains a backup of a database."""
    from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.backup import backup_files

    return bool(backup_files(name, directory))


def look(module: AnsibleModule) -> dict[str, Any]:
    """The members of this host, and which of the addresses it does not have.

    These keys of a member need an explanation:

    storage: none, standalone, clustered, left (it cannot return), or broken (no server can open it; see `detail`).
    cid: None for a standalone database, and while the member is joining.
    content: whether a standalone Northbound contains rows that an operator created.
    failed: the server runs, but has stopped working after a disk error.
    status: the output of cluster/status, if the server runs as a cluster member.
    replication: for a running standalone server: active, disconnected (until it has the active server's data), or
        replicating (even while the active server is unreachable).
    """
    params = module.params
    members = {}
    for name in params["databases"]:
        db = database(name, params["data_directory"], params["run_directory"])
        member = members[name] = settle(module.run_command, db, params["servers"], params["timeout"])
        if params["logs"] and member["storage"] == "clustered":
            log = read_log(db.file)
            member["log"] = {"term": log.term, "index": log.index}
        if params["files"] and member["running"]:
            member["file_state"] = file_state(module.run_command, db)[0]
            member["tls_problem"] = tls_problem(module.run_command, member["unit"]) if member["unit"] else ""
        member["listeners"] = active_listeners(db.control, db.socket) if member["running"] else None
        member["has_listeners_file"] = os.path.exists(db.listeners_file)
        if params["backup_directory"]:
            member["has_backup"] = has_backup(name, params["backup_directory"])
        # The other members can never again reach a Raft address that the host has lost.
        member["stranded"] = bool(member["address"]) and is_foreign(split_remote(member["address"])[0])
    return {
        "changed": False,
        "members": members,
        "foreign_addresses": [address for address in params["addresses"] if is_foreign(address)],
    }


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "databases": {
                "type": "list",
                "elements": "str",
                "choices": list(DATABASES),
                "default": ["OVN_Northbound", "OVN_Southbound"],
            },
            "addresses": {"type": "list", "elements": "str", "default": []},
            "servers": {"type": "int", "default": 0},
            "timeout": {"type": "int", "default": 0},
            "logs": {"type": "bool", "default": False},
            "files": {"type": "bool", "default": False},
            "backup_directory": {"type": "path"},
            "data_directory": {"type": "path", "default": "/var/lib/ovn"},
            "run_directory": {"type": "path", "default": "/var/run/ovn"},
        },
        supports_check_mode=True,
    )
    guarded(module, lambda: look(module))


if __name__ == "__main__":
    main()
