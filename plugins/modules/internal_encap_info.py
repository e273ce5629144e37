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
  - Reports the problems that other tunnel types would cause, for the C(migrate_encap) playbook.
author:
  - The northbound.ovn authors (@northbound-ovn)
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
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_needed
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Check whether all chassis can change to VXLAN
  northbound.ovn.internal_encap_info:
    types: [vxlan]
  register: encap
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
