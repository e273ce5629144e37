#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drain or restore gateway chassis."""

from __future__ import annotations

DOCUMENTATION = r"""
module: chassis_drain
short_description: Drain or restore gateway chassis
version_added: 1.0.0
description:
  - Gives chassis the lowest priority for every gateway that they can carry, and waits until the Southbound shows each
    of these gateways on another chassis. Gateways are the router ports with C(gateway_chassis) and the groups with
    C(ha_chassis) in the OVN Northbound database. All changes are one transaction.
  - The other chassis keep their order. The module stores each changed priority in C(external_ids) of its row, so that
    O(state=absent) can restore it. Other keys there stay unchanged. A priority that someone else has changed in the
    meantime also stays.
  - Playbooks that configure the network can run while a chassis is drained. A task that gives the priority from before
    the drain leaves the chassis drained. A task that gives another priority brings the gateway back.
  - The task fails before any change if a gateway would be left without a running chassis. It also fails for gateways
    that no priority can move, which are gateway routers (C(options:chassis)) and router ports with
    C(options:redirect-chassis).
  - It also fails before any change if a gateway would move to a chassis that does not respond, or that has no bridge
    mapping for its physical network.
  - The module does not move the interfaces of virtual machines and containers. M(northbound.ovn.port_binding_info)
    lists them.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_needed
attributes:
  check_mode:
    details: Chassis are not contacted in check mode. A chassis that has stopped since a task last waited for all
      chassis still counts as running.
options:
  names:
    description: Names of the chassis.
    type: list
    elements: str
    required: true
  state:
    description: V(present) drains the chassis, V(absent) restores their priorities.
    type: str
    choices: [present, absent]
    default: present
seealso:
  - module: northbound.ovn.chassis_info
  - module: northbound.ovn.port_binding_info
  - module: northbound.ovn.ha_chassis_group
  - module: northbound.ovn.logical_router_port
"""

EXAMPLES = r"""
- name: Drain the gateway chassis
  northbound.ovn.chassis_drain:
    names: [gw1]

- name: Restore the gateway chassis
  northbound.ovn.chassis_drain:
    names: [gw1]
    state: absent
"""

RETURN = r"""
gateways:
  description: Priority of each chassis after the task, by router port or group. The running chassis with the highest
    priority carries the gateway.
  returned: success
  type: dict
  sample: {edge-public: {gw2: 10, gw1: 0}}
carriers:
  description: Chassis that carries each port of these gateways; V(null) if there is none. In check mode, this is the
    current state.
  returned: success
  type: dict
  sample: {cr-edge-public: gw2}
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from contextlib import closing
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.drain import move_gateways
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NB_SPEC,
    SB_REMOTES_SPEC,
    STATE_SPEC,
    northbound,
    southbound,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    module = start(
        {**NB_SPEC, **SB_REMOTES_SPEC, **STATE_SPEC, "names": {"type": "list", "elements": "str", "required": True}}
    )
    params = module.params

    def work() -> dict[str, Any]:
        with closing(northbound(params)) as nb, closing(southbound(params, params["timeout"])) as sb:
            changed, plan, carriers = move_gateways(
                nb, sb, sorted(set(params["names"])), params["state"] == "present", module.check_mode
            )
        result = {"changed": changed, "gateways": plan.after, "carriers": carriers}
        if module._diff:
            result["diff"] = {"before": plan.before, "after": plan.after}
        return result

    guarded(module, work)


if __name__ == "__main__":
    main()
