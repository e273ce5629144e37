#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: ovsdb_election_timer
short_description: Set the Raft election timer
version_added: 1.0.0
description:
  - Sets how long the members of an OVSDB cluster wait for messages from the leader before they elect a new one.
  - Only the leader can change the timer, and can at most double it in one step. The module takes as many steps as
    needed. Lowering the timer takes one step.
  - Run the module on all members. The leader makes the change. The others wait until they have received the new value.
    If it does not arrive, they fail with a message that names the leader. If the leader changes in the meantime, the
    new leader continues.
  - The default of 1 second is too short for a server with a large database, which can be busy for longer.
  - The P(northbound.ovn.ovn_databases#role) role sets the timer of its own clusters, from
    C(ovn_databases_election_timer).
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  election_timer:
    description: Election timer in milliseconds, from 100 to 600000.
    type: int
    required: true
  timeout:
    description: Seconds to wait until this member has the new value.
    type: int
    default: 30
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._database
attributes:
  check_mode:
    details: Only the leader predicts a change.
seealso:
  - module: northbound.ovn.ovsdb_cluster_info
"""

EXAMPLES = r"""
- name: Set the election timer of the Northbound cluster to ten seconds
  northbound.ovn.ovsdb_election_timer:
    database: OVN_Northbound
    election_timer: 10000
"""

RETURN = r"""
election_timer:
  description: Previous election timer in milliseconds.
  returned: success
  type: int
  sample: 1000
steps:
  description: Values that this member set, or would set in check mode, in this order.
  returned: success
  type: list
  elements: int
  sample: [2000, 4000, 8000, 10000]
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.change import reach_election_timer
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import database
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.server import SERVER_SPEC, member_status
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def change(module: AnsibleModule) -> dict[str, Any]:
    """Change the timer in the steps that a server accepts."""
    params = module.params
    wanted = module.params["election_timer"]
    if not 100 <= wanted <= 600000:
        raise InvalidValue(f"{wanted} must be between 100 and 600000 milliseconds", option="election_timer")
    db = database(params["database"], run_directory=params["run_directory"])
    before = member_status(module.run_command, db)["election_timer"]
    steps = reach_election_timer(module.run_command, db, wanted, params["timeout"], module.check_mode)
    diff = {"before": {"election_timer": before}, "after": {"election_timer": wanted if steps else before}}
    return {"changed": bool(steps), "election_timer": before, "steps": steps, "diff": diff}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **SERVER_SPEC,
            "election_timer": {"type": "int", "required": True},
            "timeout": {"type": "int", "default": 30},
        },
        supports_check_mode=True,
    )
    guarded(module, lambda: change(module))


if __name__ == "__main__":
    main()
