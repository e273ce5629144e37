#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_ovsdb_member
short_description: "Internal: Create or join an OVSDB cluster"
version_added: 1.0.0
description:
  - Creates the database file of a host, as a standalone database, as the first member of a new Raft cluster, or as a
    member that joins an existing cluster. Also manages the election timer of the cluster and the addresses on which the
    server listens.
  - It never deletes a database file and never replaces the file of a cluster member. A conflicting file is renamed.
  - The task must say whether to create a cluster (O(create)) or to join one (O(join)). The role
    P(northbound.ovn.ovn_databases#role) decides this from the state of all hosts. A missing file alone must never lead
    to a second cluster.
  - The module does not start the server; the service manager does.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  state:
    description:
      - V(present) ensures that the database file exists and has these settings.
      - V(prepared) only writes O(listeners), for a server that gets its database file later.
      - V(absent) leaves the cluster with the agreement of the other members, stops O(unit) and moves the file aside.
    type: str
    choices: [present, prepared, absent]
    default: present
  database:
    description: The database.
    type: str
    choices: [OVN_Northbound, OVN_Southbound, OVN_IC_Northbound, OVN_IC_Southbound]
    required: true
  create:
    description:
      - Create the file if there is none, as a standalone database or, with O(address), as the first member of a new
        cluster.
      - With O(address), an existing standalone database becomes the content of the new cluster.
    type: bool
    default: false
  address:
    description: Raft address of this member, for instance V(ssl:192.0.2.1:6643). Without it the database is standalone.
    type: str
  join:
    description:
      - Raft addresses of the members whose cluster to join. An existing standalone database is moved aside.
    type: list
    elements: str
    default: []
  cid:
    description: ID of the cluster to join. Servers of another cluster are rejected.
    type: str
  election_timer:
    description:
      - Election timer of the cluster in milliseconds. It is set when the cluster is created. Later changes are made by
        the leader, in as many steps as the server requires.
    type: int
  listeners:
    description:
      - Addresses on which the server accepts clients, besides its local socket. All other listeners are removed.
      - If not given, the listeners stay unchanged.
    type: list
    elements: dict
    suboptions:
      targets:
        description: Passive OVSDB connection methods, for instance V(pssl:6641:192.0.2.1) or
          V(ptcp:6641:[2001:db8::1]).
        type: list
        elements: str
        required: true
      role:
        description: RBAC role of the clients of this listener. Empty means all permissions.
        type: str
        default: ""
      inactivity_probe:
        description: Milliseconds without a message after which the server probes a client.
        type: int
        default: 60000
  relay:
    description:
      - The server is a relay, which copies the database of other servers and has no file of its own. Only O(listeners)
        applies to it.
    type: bool
    default: false
  unit:
    description:
      - Systemd unit of the server. It is stopped before the file is moved. By default the unit that runs the server.
    type: str
  schema:
    description: Schema file for a new database. By default the one that the OVN packages install.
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
  - northbound.ovn._attributes
seealso:
  - module: northbound.ovn.internal_ovsdb_member_info
  - module: northbound.ovn.ovsdb_backup
"""

EXAMPLES = r"""
- name: Join the Northbound cluster
  northbound.ovn.internal_ovsdb_member:
    database: OVN_Northbound
    address: ssl:192.0.2.2:6643
    join: ["ssl:192.0.2.1:6643", "ssl:192.0.2.3:6643"]
    cid: f301cd92-bd46-4c11-9fd9-5c8caa3c8d75
    listeners:
      - targets: [pssl:6641:192.0.2.2]

- name: Leave the Northbound cluster
  northbound.ovn.internal_ovsdb_member:
    database: OVN_Northbound
    state: absent
"""

RETURN = r"""
action:
  description: What was done with the database file.
  returned: success
  type: str
  choices: [kept, created, joined, left]
  sample: kept
moved:
  description: New path of the file that was moved aside.
  returned: when a file was moved
  type: str
  sample: /var/lib/ovn/ovnnb_db.db.standalone-20260102T030405Z
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import DATABASES, database, observe
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.membership import keep, prepare, retire
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.workspace import remove_abandoned
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["present", "prepared", "absent"], "default": "present"},
            "database": {"type": "str", "choices": list(DATABASES), "required": True},
            "create": {"type": "bool", "default": False},
            "address": {"type": "str"},
            "join": {"type": "list", "elements": "str", "default": []},
            "cid": {"type": "str"},
            "election_timer": {"type": "int"},
            "listeners": {
                "type": "list",
                "elements": "dict",
                "options": {
                    "targets": {"type": "list", "elements": "str", "required": True},
                    "role": {"type": "str", "default": ""},
                    "inactivity_probe": {"type": "int", "default": 60000},
                },
            },
            "relay": {"type": "bool", "default": False},
            "unit": {"type": "str"},
            "schema": {"type": "path"},
            "data_directory": {"type": "path", "default": "/var/lib/ovn"},
            "run_directory": {"type": "path", "default": "/var/run/ovn"},
        },
        required_if=[("state", "prepared", ["listeners"])],
        supports_check_mode=True,
    )
    db = database(
        module.params["database"],
        module.params["data_directory"],
        module.params["run_directory"],
        relay=module.params["relay"],
    )
    act = {"present": keep, "prepared": prepare, "absent": retire}[module.params["state"]]
    if not module.check_mode:
        remove_abandoned(db.data_directory)
    guarded(
        module, lambda: act(module.run_command, db, observe(module.run_command, db), module.params, module.check_mode)
    )


if __name__ == "__main__":
    main()
