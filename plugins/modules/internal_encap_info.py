#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check a tunnel type change."""

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_encap_info
short_description: "Internal: Check a tunnel type change"
version_added: 1.0.0
description:
  - Reads the tunnels of the chassis, and reports the problems that other tunnel types would cause. The playbook
    C(northbound.ovn.migrate_encap) starts with this check.
  - Two chassis use the first of V(geneve), V(stt) and V(vxlan) that both have, and never two types at once. Chassis
    without a common type cannot reach each other.
  - VXLAN between chassis has limits that OVN does not report. It supports 4095 switches and routers, and 2047 ports on
    each of them. Packets for greater numbers arrive at a wrong destination. VXLAN does not carry the port that a packet
    came from, so ACLs for V(to-lport) with C(inport) no longer match.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_needed
options:
  types:
    description: Tunnel types that the chassis are to get.
    type: list
    elements: str
    choices: [geneve, vxlan, stt]
    required: true
  chassis:
    description: Names of the chassis to change. By default, all chassis change.
    type: list
    elements: str
seealso:
  - module: northbound.ovn.chassis
  - module: northbound.ovn.chassis_info
"""

EXAMPLES = r"""
- name: Check whether all chassis can change to VXLAN
  northbound.ovn.internal_encap_info:
    types: [vxlan]
  register: encap

- name: Show the problems of the change
  ansible.builtin.debug:
    var: encap.problems
"""

RETURN = r"""
problems:
  description: Problems that the change would cause, each with its remedy; empty if there are none.
  returned: success
  type: list
  elements: str
gateways:
  description: Names of the chassis that carry gateways or can take them over.
  returned: success
  type: list
  elements: str
  sample: [gw1, gw2]
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from contextlib import closing
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis.controller_keys import BY_OPTION
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.encaps import encap_info
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NB_SPEC,
    SB_REMOTES_SPEC,
    northbound,
    southbound,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    types = {**BY_OPTION["encap_types"].kind.argument(), "required": True}
    module = start({**NB_SPEC, **SB_REMOTES_SPEC, "types": types, "chassis": {"type": "list", "elements": "str"}})
    params = module.params

    def work() -> dict[str, Any]:
        with closing(northbound(params)) as nb, closing(southbound(params, params["timeout"])) as sb:
            return {"changed": False, **encap_info(nb, sb, params["types"], params["chassis"])}

    guarded(module, work)


if __name__ == "__main__":
    main()
