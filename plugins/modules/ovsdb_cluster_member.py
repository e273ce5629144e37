#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: ovsdb_cluster_member
short_description: Remove OVSDB cluster members
version_added: 1.0.0
description:
  - Removes a dead server from the Raft cluster of a database, or, with O(leave=true), makes the member on this host
    leave.
  - A member is identified by its server ID. Two servers can have the same address after a disk was wiped and the host
    joined again; the old server still counts toward the majority. The module rejects an address that two servers share.
  - A running server is never removed; it has to leave the cluster itself. A member cannot leave if the remaining
    members would have no majority. A leader hands over the leadership first.
  - To remove a server, run the module on all running members. The leader removes the server, since only the leader
    knows which servers respond; the others wait until it is removed.
  - The database file of a member that has left cannot be used again. In a deployment of this collection, run the
    C(northbound.ovn.remove_member) playbook instead, which also stops the server and moves the file aside.
author:
  - The northbound.ovn authors (@northbound)
options:
  state:
    description: Only V(absent) is supported. To add members, run the C(northbound.ovn.add_member) playbook.
    type: str
    choices: [absent]
    default: absent
  leave:
    description: Makes the member on this host leave its cluster. One of O(leave), O(sid) and O(address) is required.
    type: bool
    default: false
  sid:
    description:
      - The server ID of the dead server, or at least its first four digits, as in
        RV(northbound.ovn.ovsdb_cluster_info#module:cluster.status.servers).
    type: str
  address:
    description: The Raft address of the dead server, such as V(ssl:192.0.2.3:6643). No other server may have the same
      address.
    type: str
  data_directory:
    description: The directory of the database file. If the file is not in this directory, the host has no member to
      remove.
    type: path
    default: /var/lib/ovn
  timeout:
    description: Seconds to wait until the server has left the cluster.
    type: int
    default: 180
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._database
attributes:
  check_mode:
    details: Only the leader predicts the removal of a dead server.
seealso:
  - module: northbound.ovn.ovsdb_cluster_info
"""

EXAMPLES = r"""
- name: Read the state of the cluster
  northbound.ovn.ovsdb_cluster_info:
    database: OVN_Northbound
  register: nb

- name: Remove lost members
  northbound.ovn.ovsdb_cluster_member:
    database: OVN_Northbound
    sid: "{{ item }}"
  loop: "{{ nb.cluster.ghosts }}"

- name: Remove the server of a lost host
  northbound.ovn.ovsdb_cluster_member:
    database: OVN_Northbound
    address: ssl:192.0.2.3:6643

- name: Make the member on this host leave the cluster
  northbound.ovn.ovsdb_cluster_member:
    database: OVN_Northbound
    leave: true
"""

RETURN = r"""
action:
  description: What the module did, or would do in check mode.
  returned: success
  type: str
  choices: [none, left, removed]
  sample: removed
sid:
  description: The ID of the server that left, or the first four digits of the ID of the server that was removed.
  returned: when a server left or was removed
  type: str
  sample: 0db3
servers:
  description: The remaining members.
  returned: success
  type: list
  elements: str
  sample: ["ac8f at ssl:192.0.2.1:6643", "77f0 at ssl:192.0.2.2:6643"]
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import re
import time
from typing import Any, Optional

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._base.time_limit import wait_until
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.change import find_leader, leave
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import (
    ClusterError,
    Database,
    database,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member_state import observe
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.removal import (
    Unsettled,
    find,
    refuse_to_remove,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.server import (
    SERVER_SPEC,
    appctl,
    member_status,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

PAUSE = 0.2  # seconds between two checks


def list_servers(status: dict[str, Any], without: Optional[str] = None) -> list[str]:
    """Return the ids and addresses of a cluster's servers, without the server `without`."""
    return [f"{server['sid']} at {server['address']}" for server in status["servers"] if server["sid"] != without]


def result(action: str, status: dict[str, Any], sid: str) -> dict[str, Any]:
    """Return the module's result for a server that left or was removed."""
    before = list_servers(status)
    after = list_servers(status, without=sid[:4])
    return {
        "action": action,
        "changed": True,
        "sid": sid,
        "servers": after,
        "diff": {"before": {"servers": before}, "after": {"servers": after}},
    }


def let_leave(module: AnsibleModule, db: Database) -> dict[str, Any]:
    """Let the member on this host leave its cluster, if it belongs to one."""
    member = observe(module.run_command, db)
    if member["storage"] in ("none", "standalone", "left") and not member["status"]:
        return {"action": "none", "changed": False, "servers": []}
    status = member_status(module.run_command, db)
    leave(module.run_command, db, module.params["timeout"], module.check_mode)
    return result("left", status, status["sid"])


def remove(module: AnsibleModule, db: Database) -> dict[str, Any]:
    """Remove an unreachable server if this member is the leader, and wait until it is no longer in the cluster."""
    params = module.params
    run = module.run_command
    sid = params["sid"].lower() if params["sid"] else None
    began = time.monotonic()
    removed: dict[str, Any] | None = None
    problem = ""

    def attempt() -> dict[str, Any] | None:
        nonlocal removed, problem
        status = member_status(run, db)
        server, refusal = find(db.name, status, removed["sid"] if removed else sid, params["address"])
        if refusal:
            raise ClusterError(refusal)
        if server is None:
            return removed or {"action": "none", "changed": False, "servers": list_servers(status)}
        assert_other(db, server)
        leads = status["quorate"] and status.get("role") == "leader"
        why = find_leader(status)
        if leads and not removed:
            try:
                refusal = refuse_to_remove(db.name, status, server, 1000 * (time.monotonic() - began))
                if refusal:
                    raise ClusterError(refusal)
                removed = result("removed", status, server["sid"])
                if module.check_mode:
                    return removed
                appctl(run, db, "cluster/kick", db.name, sid or server["sid"])
            except Unsettled as unsettled:
                why = str(unsettled)
        elif module.check_mode:
            return {"action": "none", "changed": False, "servers": list_servers(status)}
        problem = f"{server['sid']} at {server['address']} is still in the cluster after {params['timeout']} s. {why}"
        return None

    outcome = wait_until(attempt, began + params["timeout"], PAUSE)
    if outcome is None:
        raise ClusterError(f"{db.name}: {problem}")
    return outcome


def assert_other(db: Database, server: Any) -> None:
    """Refuse to remove the member on this host, which can leave instead."""
    if server["self"]:
        raise ClusterError(
            f"{db.name}: {server['sid']} at {server['address']} is the member on this host",
            remedy="to let it leave, set leave: true instead of sid or address",
        )


def remove_or_leave(module: AnsibleModule) -> dict[str, Any]:
    """Check the options, and remove the given server or let the member on this host leave."""
    params = module.params
    remedy = "name the server to remove with sid or address, or set leave: true to let the member on this host leave"
    named = [option for option in ("sid", "address") if params[option] is not None]
    if named and params["leave"]:
        raise InvalidValue("only one of them can be given", option=f"{named[0]} and leave", remedy=remedy)
    if not named and not params["leave"]:
        raise InvalidValue("one of them is required", option="sid, address, leave", remedy=remedy)
    if "" in (params["sid"], params["address"]):
        raise InvalidValue("must not be empty", option=named[0], remedy=remedy)
    if params["sid"] and not re.fullmatch(
        r"[0-9a-fA-F]{4}([0-9a-fA-F]{4})?|[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}", params["sid"]
    ):
        raise InvalidValue(
            f"{params['sid']} is not a valid server id",
            option="sid",
            remedy="give its UUID, or the first four or eight digits",
        )
    db = database(params["database"], params["data_directory"], params["run_directory"])
    return let_leave(module, db) if params["leave"] else remove(module, db)


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **SERVER_SPEC,
            "state": {"type": "str", "choices": ["absent"], "default": "absent"},
            "leave": {"type": "bool", "default": False},
            "sid": {"type": "str"},
            "address": {"type": "str"},
            "data_directory": {"type": "path", "default": "/var/lib/ovn"},
            "timeout": {"type": "int", "default": 180},
        },
        mutually_exclusive=[("sid", "address")],
        supports_check_mode=True,
    )
    guarded(module, lambda: remove_or_leave(module))


if __name__ == "__main__":
    main()
