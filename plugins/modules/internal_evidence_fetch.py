#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the logs and the state of a host, or one of its databases, for an archive."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_evidence_fetch
short_description: "Internal: Fetch logs and state for an archive"
version_added: 1.0.0
description:
  - Reads the logs of a host and the state of its daemons, or one of its databases, and removes keys and passwords from
    them. Only the playbook C(northbound.ovn.collect) needs this module.
  - The controller keeps the files in its temporary directory for M(northbound.ovn.internal_evidence_archive).
    For a file that
    cannot be read, it keeps the reason.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
options:
  roles:
    description: Roles of the host, which decide about the daemons to query.
    type: list
    elements: str
    choices: [central, chassis]
    default: []
  database:
    description: Database to fetch instead of logs and state. The task does nothing if another host has provided it.
    type: str
    choices: [OVN_Northbound, OVN_Southbound]
  size:
    description: Maximum size of the compressed files in bytes.
    type: int
    default: 10485760
"""

EXAMPLES = r"""
- name: Fetch the logs and the state of a chassis
  northbound.ovn.internal_evidence_fetch:
    roles: [chassis]
"""

RETURN = r"""
databases:
  description: For a central host, how current each of its databases is.
  returned: success
  type: dict
  sample: {OVN_Northbound: {responds: true, connected: true, leader: false, index: 512}}
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.archive import DATABASES
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.catalog import CENTRAL, CHASSIS
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.host_state import host_state
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.limits import ARCHIVE, MIB, limited
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.snapshot import snapshot, standing
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded

SPEC: dict[str, Any] = {
    "roles": {"type": "list", "elements": "str", "choices": [CENTRAL, CHASSIS], "default": []},
    "database": {"type": "str", "choices": list(DATABASES)},
    "size": {"type": "int", "default": 10 * MIB},
}


def work(module: AnsibleModule) -> dict[str, Any]:
    """Read the files. The action plugin takes them out of the result."""
    params = module.params
    run = module.run_command
    size = limited("size", params["size"], ARCHIVE * MIB)
    if params["database"]:
        return {"changed": False, "databases": {}, **snapshot(run, params["database"]).packed(size, can_cut=False)}
    files = host_state(run, params["roles"], size).packed(size)
    databases = {}
    if CENTRAL in params["roles"]:
        databases = {name: standing(run, name) for name in DATABASES}
    return {"changed": False, "databases": databases, **files}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=SPEC, supports_check_mode=True)
    guarded(module, lambda: work(module))


if __name__ == "__main__":
    main()
