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
  - Reads the state of a host's database files and running servers, with C(ovsdb-tool) and C(ovs-appctl cluster/status).
    Nothing is changed.
  - A host without OVN's tools and without a database file is reported as a host without a member.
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
    description:
      - Addresses on which servers are to listen. Those that no interface of the host has are returned in
        RV(foreign_addresses).
    type: list
    elements: str
    default: []
  servers:
    description:
      - With O(timeout), wait until each member has a quorum and knows this many servers.
      - V(0) only waits until the server is running, as for a standalone database.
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
    description: Also check the files with which each running server would restart. This takes seconds for a large
      database.
    type: bool
    default: false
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
seealso:
  - module: northbound.ovn.internal_ovsdb_member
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
  description: State of each database.
  returned: success
  type: dict
  contains:
    storage:
      description:
        - Type of the database file. V(left) is the file of a member that has left its cluster and cannot return.
        - V(broken) is a file that no server can open, for instance after the disk was full. RV(members.detail) has the
          reason.
      type: str
      sample: clustered
    detail: {description: Reason why the file cannot be read., type: str}
    file: {description: Path of the database file., type: str}
    socket: {description: Path of the server's socket for clients., type: str}
    control: {description: "Path of the server's socket for C(ovs-appctl).", type: str}
    database: {description: Name of the database., type: str}
    cid: {description: Cluster ID; C(null) for a standalone database and while joining., type: str}
    sid: {description: Server ID; C(null) for a standalone database., type: str}
    address: {description: Raft address of this member., type: str}
    listeners:
      description: Where the running server accepts clients; C(null) if it does not respond.
      type: list
      elements: dict
      sample: [{targets: ["pssl:6642:10.0.0.1"], role: ovn-controller}]
    has_listeners_file:
      description: Whether the file exists in which M(northbound.ovn.internal_ovsdb_member) stores the listeners.
      type: bool
    stranded:
      description: Whether no interface of the host has the Raft address any more. The other members can then never
        reach this one again.
      type: bool
    content: {description: Whether a standalone Northbound database contains rows that an operator created., type: bool}
    running: {description: Whether the server responds., type: bool}
    failed:
      description: "Whether the server is running but has stopped working after a disk error. Restart it to continue."
      type: bool
    unit: {description: The systemd unit that runs the server., type: str, sample: ovn-ovsdb-server-nb.service}
    file_state: {description: "V(ok), V(missing) or V(damaged); only with O(files), for a running server.", type: str}
    tls_problem:
      description: "Why the TLS files of its unit are unusable, or empty; only with O(files), for a running server."
      type: str
    status:
      description: Output of C(cluster/status); C(null) unless the server is running as a cluster member.
      type: dict
      sample:
        role: leader
        status: cluster member
        election_timer: 10000
        quorate: true
        servers: [{sid: a1b2, address: "ssl:10.0.0.1:6643", self: true}]
    replication:
      description:
        - V(active) if the server of a standalone database accepts writes. A backup server is V(disconnected) until it
          has the data of the active one, and then V(replicating), also while the active one is unreachable.
        - C(null) for a member of a cluster, and if the server is not running.
      type: str
      sample: active
    log:
      description:
        - Term and index of the last log entry; only with O(logs). Of two members of a cluster, the one with the higher
          term, and then the higher index, has all entries that both have.
      type: dict
      sample: {term: 3, index: 812}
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
    settle,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.unit import tls_problem
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def look(module: AnsibleModule) -> dict[str, Any]:
    """The members of this host, and which of the addresses it does not have."""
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
            "data_directory": {"type": "path", "default": "/var/lib/ovn"},
            "run_directory": {"type": "path", "default": "/var/run/ovn"},
        },
        supports_check_mode=True,
    )
    guarded(module, lambda: look(module))


if __name__ == "__main__":
    main()
