#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove stale chassis."""

from __future__ import annotations

DOCUMENTATION = r"""
module: stale_chassis
short_description: Remove stale chassis
version_added: 1.0.0
description:
  - Removes a chassis and its tunnel endpoints from the Southbound database, if its host was lost without a clean
    shutdown. The other chassis then remove their tunnels to it, and OVN no longer waits for it.
  - The task fails if the chassis is still running, has reported recently, or still has ports. The module detects a
    running chassis with the same check as M(northbound.ovn.sync). Removing a running chassis would only interrupt its
    traffic until it registers again.
  - O(sb_remotes) must allow writes without an RBAC role. If you deployed OVN with this collection, use port 16642 or
    the local socket on a central host.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_remotes
attributes:
  check_mode:
    details: In check mode, the module does not check whether the chassis is still running.
options:
  name:
    description: Name of the chassis.
    type: str
    required: true
  min_age:
    description: Seconds that must have passed since the last report of the chassis.
    type: int
    default: 600
  release_ports:
    description: Remove the chassis even if ports are bound to it. The ports stay unbound until their workloads start on
      another chassis.
    type: bool
    default: false
seealso:
  - module: northbound.ovn.chassis_info
  - module: northbound.ovn.port_binding_info
"""

EXAMPLES = r"""
- name: Remove the chassis of a destroyed hypervisor
  northbound.ovn.stale_chassis:
    name: hv7
    release_ports: true
"""

RETURN = r"""
ports:
  description: Ports that were bound to the chassis.
  returned: success
  type: list
  elements: str
  sample: [web-1]
last_seen:
  description: Time of the chassis's last report, in seconds since 1970; C(null) if it never reported or does not exist.
  returned: success
  type: float
  sample: 1797492000.5
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from contextlib import closing
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.remove_chassis import remove
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NB_SPEC,
    SB_REMOTES_SPEC,
    SOUTHBOUND,
    northbound,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    options = {
        "name": {"type": "str", "required": True},
        "min_age": {"type": "int", "default": 600},
        "release_ports": {"type": "bool", "default": False},
    }
    module = start({**NB_SPEC, **SB_REMOTES_SPEC, **options})
    params = module.params

    def work() -> dict[str, Any]:
        with (
            closing(northbound(params)) as nb,
            closing(northbound({**params, "remotes": params["sb_remotes"]}, SOUTHBOUND)) as sb,
        ):
            changed, removed = remove(
                nb, sb, params["name"], params["min_age"], params["release_ports"], module.check_mode
            )
        result = {"changed": changed, "ports": removed.ports, "last_seen": removed.last_report}
        if module._diff:
            result["diff"] = {"before": dict.fromkeys(removed.rows, params["name"]), "after": {}}
        return result

    guarded(module, work)


if __name__ == "__main__":
    main()
