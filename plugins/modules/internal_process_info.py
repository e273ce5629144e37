#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_process_info
short_description: "Internal: Show OVN processes"
version_added: 1.0.0
description:
  - Finds the running OVN and Open vSwitch daemons for C(take_over), including those in containers and snaps.
  - Only processes of the V(root) and V(openvswitch) users count. The host needs no OVN programs or libraries.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Find the OVN daemons on this host
  northbound.ovn.internal_process_info:
  register: found
"""

RETURN = r"""
processes:
  description: The daemons by process ID, each with its program, release, unit, sockets, database and TLS files.
  returned: success
  type: list
  elements: dict
has_incus:
  description: Whether Incus is set up on the host.
  returned: success
  type: bool
has_libraries:
  description: Whether the host has the C(ovs) and C(netaddr) Python libraries, which most modules need.
  returned: success
  type: bool
external_ids:
  description: The configuration of C(ovn-controller) in the Open vSwitch database.
  returned: success
  type: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import os
import sys
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.compare.processes import controller_keys, processes
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={}, supports_check_mode=True)

    def has_libraries(python: str) -> bool:
        return os.path.exists(python) and module.run_command([python, "-c", "import netaddr, ovs"], cwd="/")[0] == 0

    def work() -> dict[str, Any]:
        found = processes(module.run_command)
        return {
            "changed": False,
            "processes": found,
            "external_ids": controller_keys(found),
            "has_incus": os.path.isdir("/var/lib/incus/database"),
            "has_libraries": any(map(has_libraries, (sys.executable, "/usr/bin/python3"))),
        }

    guarded(module, work)


if __name__ == "__main__":
    main()
